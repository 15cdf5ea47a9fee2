package chain

import (
	"fmt"

	"kmsgateway/actors"
	"kmsgateway/messages"
)

// Gas for the outcomes of a request.
const (
	gasOpening        = 40_000  // per opening: precompile, hashing, calldata of the fixed part
	gasSignature      = 180_000 // one pairing check and the hash to the curve
	chargedSettlement = 70_000  // as in the contract's estimateFee
)

// decryption is a request of the gateway contract.
var decryption = terms{
	byDeadline:  true,
	charged:     chargedSettlement,
	underpriced: "bumpFee adds to it",
	gas: func(settle messages.Settle) (gas uint64) {
		for _, outcome := range settle.Outcomes {
			gas += gasOpening + gasByte*uint64(len(outcome.Plaintext))
		}
		return gas + gasSignature*uint64(len(proofsOf(settle)))
	},
	size: func(settle messages.Settle) (size int) {
		for _, outcome := range settle.Outcomes {
			size += bytesOutcome + padded(outcome.Plaintext)
		}
		return size
	},
	check: checkSettlement,
}

// checkSettlement repeats the contract's checks: each outcome belongs to the request's handle at
// its position, and each opening matches that handle's commitment. Settlements are hints from other
// nodes; an invalid one must cost a few microseconds here and no gas. Takes about 41 us a handle.
func checkSettlement(settle messages.Settle) error {
	request := settle.Requested
	if len(settle.Outcomes) != len(request.Handles) || len(settle.Outcomes) == 0 {
		return settlementError(request, messages.CodeMalformedInput, fmt.Sprintf(
			"%d outcomes for %d handles", len(settle.Outcomes), len(request.Handles)))
	}
	attested := settle.Attestation != nil
	if !attested && request.Options.Proof == messages.ProofQuorum {
		return settlementError(request, messages.CodeMalformedInput, "QUORUM without an attestation")
	}
	for i, outcome := range settle.Outcomes {
		if outcome.Handle != request.Handles[i] {
			return settlementError(request, messages.CodeMalformedInput, "outcome of another handle")
		}
		switch outcome.Status {
		case messages.StatusOpened:
			if !actors.Opens(request.Key, outcome) {
				return settlementError(request, messages.CodeOutcomeMismatch,
					"opening does not match "+outcome.Handle.String())
			}
		case messages.StatusMalformed, messages.StatusPolicy:
			if !attested {
				return settlementError(request, messages.CodeMalformedInput,
					"rejection without an attestation")
			}
		default:
			return settlementError(request, messages.CodeMalformedInput, "outcome without a status")
		}
	}
	return nil
}

func settlementError(request messages.Requested, code messages.Code, detail string) error {
	err := messages.NewError(code, "check settlement", detail)
	err.Request = request.Request
	return err
}
