package messages

import (
	"slices"
	"sync"
)

// Code identifies an error. It is stable and the same in CLI, API, logs and the audit log.
type Code string

// Class says whether an error can go away.
type Class uint8

const (
	// Permanent errors do not go away. A quorum may attest them.
	Permanent Class = iota + 1
	// Transient errors are retried and never attested.
	Transient
)

// String returns "permanent" or "transient".
func (c Class) String() string {
	if c == Permanent {
		return "permanent"
	}
	return "transient"
}

// All error codes.
const (
	CodeMalformed         Code = "MALFORMED"
	CodeMalformedInput    Code = "MALFORMED_INPUT"
	CodeACLDenied         Code = "ACL_DENIED"
	CodePolicy            Code = "POLICY"
	CodePaused            Code = "PAUSED"
	CodeExpired           Code = "EXPIRED"
	CodePermitExpired     Code = "PERMIT_EXPIRED"
	CodeBadSignature      Code = "BAD_SIGNATURE"
	CodeWalletNotDeployed Code = "WALLET_NOT_DEPLOYED"
	CodeUnknownKey        Code = "UNKNOWN_KEY"
	CodeWrongEpoch        Code = "WRONG_EPOCH"
	CodeEventMismatch     Code = "EVENT_MISMATCH"
	CodeEquivocation      Code = "EQUIVOCATION"
	CodeOutcomeMismatch   Code = "OUTCOME_MISMATCH"
	CodeEventNotFinal     Code = "EVENT_NOT_FINAL"
	CodeTooEarly          Code = "TOO_EARLY"
	CodeChainUnavailable  Code = "CHAIN_UNAVAILABLE"
	CodeChainInconsistent Code = "CHAIN_INCONSISTENT"
	CodeChainRestarted    Code = "CHAIN_RESTARTED"
	CodeChainIdle         Code = "CHAIN_IDLE"
	CodeNoFinalBlock      Code = "NO_FINAL_BLOCK"
	CodeFinalityLate      Code = "FINALITY_LATE"
	CodePartyUnreachable  Code = "PARTY_UNREACHABLE"
	CodePartyGarbage      Code = "PARTY_GARBAGE"
	CodeCircuitOpen       Code = "CIRCUIT_OPEN"
	CodeBelowThreshold    Code = "BELOW_THRESHOLD"
	CodeCiphertextMissing Code = "CIPHERTEXT_MISSING"
	CodeOverloaded        Code = "OVERLOADED"
	CodeInWork            Code = "IN_WORK"
	CodeDeadline          Code = "DEADLINE"
	CodeNotLeader         Code = "NOT_LEADER"
	CodeNoQuorum          Code = "NO_QUORUM"
	CodeConflict          Code = "CONFLICT"
	CodeUnderpriced       Code = "UNDERPRICED"
	CodeQuarantined       Code = "QUARANTINED"
	CodeShuttingDown      Code = "SHUTTING_DOWN"
	CodeStandby           Code = "STANDBY"
	CodeConfig            Code = "CONFIG"
	CodeStorage           Code = "STORAGE"
	CodeIdentityRefused   Code = "IDENTITY_REFUSED"
	CodeNotFound          Code = "NOT_FOUND"
	CodeInternal          Code = "INTERNAL"
)

// Reason explains a Code to users: what happened, in short and in detail, and what to do.
type Reason struct {
	Code   Code
	Class  Class
	Short  string
	Long   string
	Remedy string
}

// ReasonOf returns the reason of a code, and that of INTERNAL for an unknown code.
func ReasonOf(code Code) Reason {
	if reason, known := reasonsByCode()[code]; known {
		return reason
	}
	return reasonsByCode()[CodeInternal]
}

// reasonsByCode indexes Reasons. It is computed once and never modified.
var reasonsByCode = sync.OnceValue(func() map[Code]Reason {
	reasons := make(map[Code]Reason)
	for _, reason := range Reasons() {
		reasons[reason.Code] = reason
	}
	return reasons
})

// Reasons returns the reasons of all codes, in the order of the constants.
func Reasons() []Reason { return slices.Concat(decisions(), chainFailures(), failures()) }

// decisions are the errors that result from checking a request.
func decisions() []Reason {
	return []Reason{
		{CodeMalformed, Permanent, "the ciphertext does not open",
			"The combined key is correct, but the ciphertext does not decrypt to an opening of its c1.",
			"Encrypt again with the app's derived key and the identity of this registration."},
		{CodeMalformedInput, Permanent, "a value has the wrong form",
			"A field is invalid: wrong length, not canonical, or not a valid point.",
			"Correct the field named in the error."},
		{CodeACLDenied, Permanent, "the ACL does not allow this",
			"The requester has no grant for the handle at the block that was read.",
			"Have the handle's app grant access to the requester, then request again."},
		{CodePolicy, Permanent, "governance forbids this",
			"The handle, its app or the requester is on the registry's deny list.",
			"Contact the registry's governance."},
		{CodePaused, Transient, "governance has paused all releases",
			"The registry is paused, so no party signs.",
			"None; it is retried. The pause ends automatically, see pausedUntil of the registry."},
		{CodeExpired, Permanent, "the request is past its deadline",
			"Deadline and grace period passed before a quorum responded; the fee is refunded.",
			"Request again; check how many parties respond."},
		{CodePermitExpired, Permanent, "the permit is no longer valid",
			"The newest block is later than its notAfter, or the user has made it void; the detail says " +
				"which.",
			"Sign a new permit for the time of the newest block. It may not begin before a time that the " +
				"detail names."},
		{CodeBadSignature, Permanent, "the signature is not the user's",
			"Neither the user's account nor wallet contract signed these fields for this gateway.",
			"Sign again with the gateway's EIP-712 domain (name, version, chainId, verifyingContract)."},
		{CodeWalletNotDeployed, Permanent, "the wallet must be deployed first",
			"To check the signature of a wallet that is not deployed, its deployment is simulated. This " +
				"one changes what others own, such as a balance or a vote, or it costs too much; the detail " +
				"says which. In a simulation anybody could buy a wallet, and sign for it.",
			"Deploy the wallet on this chain, then sign again."},
		{CodeUnknownKey, Permanent, "the key is unknown",
			"This party has no share of the key, or this node does not know it.",
			"Check keyId against the registry."},
		{CodeWrongEpoch, Transient, "the key epoch differs",
			"The party does not serve this epoch of the key, or another one attests requests of this " +
				"time. That happens while a key is refreshed or handed over.",
			"None; the node asks again with another epoch."},
		{CodeEventMismatch, Permanent, "the chain contradicts the request",
			"The event at the given position is another request, or a handle does not match its hash.",
			"If it persists, the requesting node is faulty or malicious; inspect it."},
		{CodeEquivocation, Permanent, "another outcome was attested before",
			"This party has already attested a different outcome for this request.",
			"Inspect the requesting node; a correct one never requests two outcomes."},
		{CodeOutcomeMismatch, Permanent, "the outcomes are wrong",
			"The party computed other outcomes from key and ciphertext.",
			"Inspect the requesting node."},
		{CodeEventNotFinal, Transient, "the event is not final yet",
			"The party's own chain endpoints do not show the event as final yet.",
			"None; it is retried."},
		{CodeTooEarly, Transient, "the time has not come",
			"The key of a time is released when a final block of the chain has reached it, and the " +
				"clocks of the parties' machines too.",
			"Ask again then. Ethereum needs 13 to 19 minutes to make a block final."},
	}
}

// finalityRemedy names the other rule and what it costs.
const finalityRemedy = "Wait if it is temporary. If not, set chain.finality to confirmations:N " +
	"on all nodes and parties: requests then wait for N blocks, and a deeper reorganisation can " +
	"remove a request whose plaintext is known already."

// OfChain reports whether a code is an error of the chain or its endpoints, which nobody else can
// mend.
func (c Code) OfChain() bool {
	return slices.ContainsFunc(chainFailures(), func(r Reason) bool { return r.Code == c })
}

// chainFailures are the errors of the chain and its endpoints.
func chainFailures() []Reason {
	return []Reason{
		{CodeChainUnavailable, Transient, "no chain endpoint responds",
			"Every configured JSON-RPC endpoint failed or its circuit breaker is open.",
			"Check the endpoints in the configuration."},
		{CodeChainInconsistent, Transient, "a chain endpoint contradicts itself",
			"Logs, receipts and headers of the endpoint do not match.",
			"Replace the endpoint; it is faulty or malicious."},
		{CodeChainRestarted, Permanent, "the endpoints serve another chain",
			"The chain has the configured id, but another block where the ledger has a final one.",
			"If chain.endpoints lead to another network, correct them. If a development chain was started " +
				"again, deploy the contracts again, stop all nodes, delete the folder ledger in each data " +
				"folder, and start them."},
		{CodeChainIdle, Transient, "the chain has no new blocks",
			"The chain server does not follow the chain, or the chain makes blocks for transactions only, " +
				"as anvil, Hardhat and geth --dev do.",
			"Check the chain server. On a development chain set chain.finality to latest, or let it make " +
				"blocks at an interval, as anvil --block-time 1 does."},
		{CodeNoFinalBlock, Transient, "no block is final",
			"Requests wait for a final block as chain.finality defines it, and the chain has none. A new " +
				"chain has its first after some minutes; some chains never have one.",
			finalityRemedy},
		{CodeFinalityLate, Transient, "blocks become final late",
			"The newest final block is far behind the newest block. Requests wait that long.",
			finalityRemedy},
	}
}

// failures are the errors that prevent a decision.
func failures() []Reason {
	return []Reason{
		{CodePartyUnreachable, Transient, "the party does not answer",
			"The connection failed or the deadline passed.",
			"Check the party's process and the network."},
		{CodePartyGarbage, Transient, "the party's response is invalid",
			"The response could not be decoded, or the share failed verification.",
			"Inform the party's operator; the evidence is in the audit log."},
		{CodeCircuitOpen, Transient, "calls are paused after failures",
			"A circuit breaker is open after repeated failures and closes automatically.",
			"Check the errors before it opened."},
		{CodeBelowThreshold, Transient, "fewer than t parties respond",
			"Not enough parties have responded; the request waits for the listed ones.",
			"Restore the listed parties; after the grace period anyone may expire the request."},
		{CodeCiphertextMissing, Transient, "the ciphertext was not found",
			"No endpoint returned the registration log of the handle.",
			"None; it is retried."},
		{CodeOverloaded, Transient, "too much is in flight",
			"A limit on concurrent work is reached.",
			"None; it is retried with backoff."},
		{CodeInWork, Transient, "the party is still working on it",
			"The other responses of the call did not wait for this one.",
			"None; the proxy repeats the request immediately."},
		{CodeDeadline, Transient, "the time budget is used up",
			"The work did not finish within its time budget.",
			"None; it is retried."},
		{CodeNotLeader, Transient, "this node is not the leader",
			"Only the Raft leader may do this.",
			"Send the request to the leader. During an election, try again after a second."},
		{CodeNoQuorum, Transient, "too few voters are up",
			"The ledger works only while a majority of its voters is up, so no node leads.",
			"Start the voters that the error names. If they are lost permanently: gateway cluster recover."},
		{CodeConflict, Transient, "the current state does not allow it",
			"The ledger changed after the proposer read it, or a command met what exists already.",
			"None for the ledger: the proposer retries. For a command, the error names what to change."},
		{CodeUnderpriced, Transient, "the fee does not cover the gas",
			"The request's fee is below the current cost of settling it.",
			"Increase the fee, or wait for a lower gas price."},
		{CodeQuarantined, Transient, "the request is quarantined",
			"Its actor failed repeatedly and is paused; the failure is in the log.",
			"Report the failure."},
		{CodeShuttingDown, Transient, "the node is stopping",
			"It finishes current work and accepts no new requests.",
			"Send the request to another node."},
		{CodeStandby, Transient, "this address of the party is a standby",
			"A standby returns shares but attests nothing; only the party's active address does.",
			"If the active address is lost permanently, the operator sets party.standby to false here."},
		{CodeConfig, Permanent, "the configuration is invalid",
			"A key is unknown, missing, or contradicts another.",
			"Correct the key that the error names."},
		{CodeStorage, Transient, "a disk write failed",
			"A write could not be made durable.",
			"Check space, permissions and health of the disk."},
		{CodeIdentityRefused, Transient, "the identity does not allow this",
			"A certificate or join token is unknown, expired, used, revoked, or for another role.",
			"Join again with a new token for the right role. If this is unexpected, find the caller."},
		{CodeNotFound, Permanent, "not found",
			"It does not exist, or it ended so long ago that its record was deleted.",
			"Check the name. A request whose record was deleted can be made again."},
		{CodeInternal, Transient, "unexpected error",
			"An error that no other code describes.",
			"Report it with the debug log."},
	}
}
