package progress

import (
	"cmp"
	"encoding/hex"
	"fmt"
	"strings"

	"kmsgateway/actors/ethereum"
	"kmsgateway/bootstrap/admin"
	"kmsgateway/messages"
)

// States of a request. A settled one is fulfilled if a handle was opened, and rejected otherwise.
const (
	unknown   = "unknown"
	pending   = "pending"
	fulfilled = "fulfilled"
	rejected  = "rejected"
	expired   = "expired"
)

// Stages of a pending request. It waits until its block is final, then for shares of the key from
// enough parties, then for the transaction that settles it.
const (
	stageFinal    = "final"
	stageShares   = "shares"
	stageSettling = "settling"
)

// stageOf returns the stage of a request if it is pending.
func stageOf(open, sent bool) string {
	switch {
	case sent:
		return stageSettling
	case open:
		return stageShares
	default:
		return stageFinal
	}
}

// explain says how far a request is, why it has not ended as it should, and what to do about that.
func explain(status ethereum.RequestStatus, stage string, delay messages.Code) Progress {
	switch {
	case !status.Known:
		return Progress{State: unknown, Explanation: "the contract has no such request",
			Remedy: "Use the number that the gateway contract returned to the app, on this chain."}
	case status.Outcome == 0:
		return explainPending(stage, delay)
	case status.Outcome == messages.OutcomeExpired:
		return Progress{State: expired, Transaction: status.Transaction,
			Explanation: "not settled before its deadline", Remedy: "Request again. The account that the " +
				"request named in refundTo can withdraw the fee."}
	}
	p := Progress{State: fulfilled, Transaction: status.Transaction}
	if status.Outcome == messages.OutcomeRejected {
		p.State = rejected
	}
	var explanations, remedies []string
	switch status.Reason {
	case messages.StatusMalformed:
		reason := messages.ReasonOf(messages.CodeMalformed)
		explanations, remedies = append(explanations, reason.Short), append(remedies, reason.Remedy)
	case messages.StatusPolicy:
		reason := messages.ReasonOf(messages.CodePolicy)
		explanations, remedies = append(explanations, reason.Short), append(remedies, reason.Remedy)
	}
	if status.CallbackFailed {
		var remedy string
		p.Callback, remedy = explainCallback(status.Callback)
		explanations = append(explanations, "the callback failed: "+p.Callback.Explanation)
		remedies = append(remedies, remedy)
	}
	p.Explanation = cmp.Or(strings.Join(explanations, "; "), "the result was delivered")
	p.Remedy = strings.Join(remedies, " ")
	return p
}

// Callback says why a callback fails.
func Callback(failure *ethereum.CallbackFailure) admin.Callback {
	explained, _ := explainCallback(failure)
	return explained
}

// explainCallback says why a callback fails, and what to do about it.
func explainCallback(failure *ethereum.CallbackFailure) (c admin.Callback, remedy string) {
	const retry = "anyone may call retryCallback of the gateway contract."
	switch {
	case failure == nil:
		return admin.Callback{Explanation: "it reverted or ran out of gas"},
			"To repeat it with more gas, " + retry
	case failure.Reverts && len(failure.Revert) == 0:
		return admin.Callback{Explanation: "it reverts without a reason"},
			"Find out why the app refuses these results. Once it accepts them, " + retry
	case failure.Reverts:
		reason, _ := ethereum.ExplainRevert(failure.Revert, nil) // fails for a wrong artifact only
		return admin.Callback{Explanation: "it reverts with " + reason,
				Revert: "0x" + hex.EncodeToString(failure.Revert)},
			"Find out why the app refuses these results. Once it accepts them, " + retry
	case failure.NeedsGas:
		return admin.Callback{Explanation: fmt.Sprintf(
				"it needs more than the %d gas of callbackGasLimit", failure.GasLimit)},
			"Request with a higher callbackGasLimit. To repeat this callback with more gas, " + retry
	default:
		return admin.Callback{Explanation: "it would succeed now"}, "To repeat it, " + retry
	}
}

func explainPending(stage string, delay messages.Code) Progress {
	p := Progress{State: pending, Stage: stage, Explanation: map[string]string{
		stageFinal:    "the request's block is not final yet",
		stageShares:   "the parties release the key",
		stageSettling: "the transaction with the result is not mined yet",
	}[stage]}
	if delay != "" {
		reason := messages.ReasonOf(delay)
		p.Explanation += "; it is delayed: " + reason.Short
		p.Remedy = reason.Remedy
	}
	return p
}
