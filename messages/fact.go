package messages

import (
	"context"
	"sync/atomic"
	"time"
)

// Component identifies a part of the system in facts, health and metrics.
type Component string

// The components of nodes and parties.
const (
	ComponentListener    Component = "listener"
	ComponentSubmitter   Component = "submitter"
	ComponentDispatcher  Component = "dispatch"
	ComponentRequest     Component = "request"
	ComponentAggregator  Component = "aggregator"
	ComponentKMS         Component = "kms"
	ComponentParty       Component = "party"
	ComponentEthereum    Component = "ethereum"
	ComponentLedger      Component = "ledger"
	ComponentCiphertexts Component = "content"
	ComponentActorHost   Component = "place"
	ComponentMembership  Component = "members" // cluster membership
	ComponentTrust       Component = "trust"   // join, certificate renewal and revocation
	ComponentUserDecrypt Component = "intake"  // permits of users
	ComponentTimeKeys    Component = "times"   // keys of minutes
	ComponentCustody     Component = "custody" // secrets that a process opens at its start
)

// FactName identifies a type of fact. The table in bootstrap/observe.go maps each to logs and
// metrics.
type FactName string

// All facts, in the order of a request's processing. The comments name the publishing component and
// the fields that are set.
const (
	FactBlockScanned     FactName = "block_scanned"     // listener: Block, Count events
	FactRequestSeen      FactName = "request_seen"      // listener: a final, proven event
	FactLogQuarantined   FactName = "log_quarantined"   // listener: a log that does not decode
	FactCursorUnwound    FactName = "cursor_unwound"    // listener: Block is the ancestor
	FactChainHalted      FactName = "chain_halted"      // listener: Code, Detail; Block is the cursor
	FactRequestAdmitted  FactName = "request_admitted"  // ledger
	FactEntryRefused     FactName = "entry_refused"     // ledger: Code, Detail
	FactEntryApplied     FactName = "entry_applied"     // ledger: Took from proposal to applied
	FactDecryptPosted    FactName = "decrypt_posted"    // dispatch: Count is the attempt
	FactDecryptDeferred  FactName = "decrypt_deferred"  // dispatch: Code, Detail
	FactCiphertextFound  FactName = "ciphertext_found"  // content: Handle, Took
	FactShareRequested   FactName = "share_asked"       // request: Party, Region
	FactShareReceived    FactName = "share_received"    // kms: Party, Region, Took
	FactShareDenied      FactName = "share_denied"      // kms: Party, Region, Code, Detail
	FactThresholdReached FactName = "threshold_reached" // request: Count shares
	FactThresholdAwaited FactName = "threshold_awaited" // request: Detail names the awaited
	FactRequestOpened    FactName = "request_opened"    // aggregator: Took
	FactPartyBlamed      FactName = "party_blamed"      // request: Party, Evidence
	FactOutcomeAttested  FactName = "outcome_attested"  // aggregator: Digest, Took
	FactSettlementSent   FactName = "settlement_sent"   // submitter: Digest is the tx hash
	FactSettlementFailed FactName = "settlement_failed" // submitter: Code, Detail
	FactKeysSealed       FactName = "keys_sealed"       // aggregator: for a user; Count keys, Took
	FactTimeKeyMade      FactName = "time_key_made"     // times: Detail names it; Took
	FactPermitRejected   FactName = "permit_rejected"   // request: by the parties; Code, Detail
	FactRequestClosed    FactName = "request_closed"    // ledger: Detail is the outcome, Code why
	FactCallbackFailed   FactName = "callback_failed"   // ledger, submitter: Detail says when
	FactCallbackRetried  FactName = "callback_retried"  // submitter: Digest is the tx hash
	FactShareReleased    FactName = "share_released"    // party: Party, Block, Height final
	FactShareRefused     FactName = "share_refused"     // party: Party, Code, Detail
	FactOutcomeSigned    FactName = "outcome_signed"    // party: Party, Digest
	FactSumDecrypted     FactName = "sum_decrypted"     // party: Party, Digest of the sum, Block final
	FactSumChanged       FactName = "sum_changed"       // party: as sum_decrypted; another one before
	FactTimeSigned       FactName = "time_signed"       // party: Party, Block final
	FactAnswersOmitted   FactName = "answers_omitted"   // party: Count results without their own fact
	FactActorActivated   FactName = "actor_activated"   // place: Detail names the actor
	FactActorFailed      FactName = "actor_failed"      // place: Detail
	FactActorQuarantined FactName = "actor_quarantined" // place: Detail
	FactCircuitChanged   FactName = "circuit_changed"   // any client: Detail names it, state; Reason
	FactCallDone         FactName = "call_done"         // any client: Detail names call, Code, Took
	FactEndpointDiffers  FactName = "endpoint_differs"  // ethereum: its block differs from the others
	FactChainChanged     FactName = "chain_changed"     // ethereum: Code, Detail what delays requests

	FactMemberJoined        FactName = "member_joined"        // trust: Detail names role and member
	FactMemberRefused       FactName = "member_refused"       // trust: Code, Detail
	FactCertificateRenewed  FactName = "certificate_renewed"  // trust: Detail names the member
	FactPartyAnnounced      FactName = "party_announced"      // trust: Party, Region, Detail
	FactRevocationsAccepted FactName = "revocations_accepted" // trust: Count is the sequence
	FactRevocationsRefused  FactName = "revocations_refused"  // trust: Code, Detail

	FactOperatorActed FactName = "operator_acted" // admin: Code, Detail names the command, Took
	FactMemberUp      FactName = "member_up"      // members: committed; Detail names it
	FactMemberDown    FactName = "member_down"    // members: committed; Detail names it
	FactSuperseded    FactName = "superseded"     // submitter: Digest is the superseded tx
	FactGasWasted     FactName = "gas_wasted"     // submitter: Digest settled nothing; Count gas
	FactDiskSynced    FactName = "disk_synced"    // any component with files: Count fsyncs, Took
	FactAuditGap      FactName = "audit_gap"      // audit log: Count entries are missing; Detail

	FactSecretsAwaited FactName = "secrets_awaited" // custody: Code, Detail why; "opened" at the end

	FactPermitAdmitted  FactName = "permit_admitted"  // intake: Count handles, Took
	FactPermitRefused   FactName = "permit_refused"   // intake: Code, Detail, Took
	FactAnswerCollected FactName = "answer_collected" // intake: Count keys, Took the wait

	FactFeeRaised      FactName = "fee_raised"      // submitter: Digest replaces the tx
	FactNonceCancelled FactName = "nonce_cancelled" // submitter: Digest is the cancelling tx
	FactNonceTaken     FactName = "nonce_taken"     // submitter: Detail names nonce and account
	FactNonceLag       FactName = "nonce_lag"       // submitter: Count journaled txs are not mined
	FactSenderLow      FactName = "sender_low"      // submitter: it can pay only Count more

	FactCeremonyActed   FactName = "ceremony_acted"    // party: Digest is the ceremony or key; Detail
	FactCeremonyStuck   FactName = "ceremony_stuck"    // party: as ceremony_acted; Detail what to do
	FactAccountMisused  FactName = "account_misused"   // party: Detail is the unknown entry
	FactKeyEntriesSent  FactName = "key_entries_sent"  // submitter: Digest is the tx hash, Count
	FactKeyEntryRefused FactName = "key_entry_refused" // relay: Party, Code, Detail says why

	FactLogFalse FactName = "log_false" // mirror: Party, Detail what its audit log proves against it
)

// Fact describes something that happened. The component where it happened publishes it once. Name,
// Component and At are always set. A fact never contains a share, key, seed or plaintext.
type Fact struct {
	Name      FactName
	Component Component
	At        time.Time
	Took      time.Duration // duration, ending at At; 0 if it has none
	Request   RequestID
	Handle    Handle
	Party     PartyIndex
	Region    Region
	Block     BlockRef
	Final     Height // the finalized height that the publisher relied on, if any
	Digest    Hash
	Count     int
	Code      Code
	Detail    string
	Reason    string // the error behind Code, if Detail does not have it
	Evidence  []byte // a party's signature of what it sent; see actors.AnswerOf
}

// Publish publishes a fact. It does not block for long and cannot fail.
type Publish func(context.Context, Fact)

// ThrottleTime is the minimum time between two facts that a Throttle allows.
const ThrottleTime = time.Second

// Throttle limits facts about unauthenticated peers to one per ThrottleTime, so that a flood cannot
// fill the logs. The zero value is ready to use. It is safe for concurrent use.
type Throttle struct{ last atomic.Int64 } // Unix nanoseconds

// Allow reports whether another fact may be published, and records it. It also allows one if the
// clock was set back since the last.
func (t *Throttle) Allow(now time.Time) bool {
	was := t.last.Load()
	since := time.Duration(now.UnixNano() - was)
	return (since < 0 || since >= ThrottleTime) && t.last.CompareAndSwap(was, now.UnixNano())
}

// Grade is the health of a component.
type Grade uint8

const (
	// Healthy components work.
	Healthy Grade = iota + 1
	// Degraded components work with reduced redundancy.
	Degraded
	// Down components do not work.
	Down
)

// String returns the grade in lower case.
func (g Grade) String() string {
	switch g {
	case Healthy:
		return "healthy"
	case Degraded:
		return "degraded"
	default:
		return "down"
	}
}

// Health is the health of one component.
type Health struct {
	Component Component
	Grade     Grade
	Detail    string // the problem, or other information
	Code      Code   // of the only reason of the problem; "" if Detail names it
}

// requestKey is the context key of WithRequest.
type requestKey struct{}

// WithRequest returns a context for work on a request. Facts published with it refer to the request
// unless they name another.
func WithRequest(ctx context.Context, request RequestID) context.Context {
	return context.WithValue(ctx, requestKey{}, request)
}

// RequestFromContext returns the request of WithRequest, or the zero RequestID.
func RequestFromContext(ctx context.Context) RequestID {
	request, _ := ctx.Value(requestKey{}).(RequestID)
	return request
}
