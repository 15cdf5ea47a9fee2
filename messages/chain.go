package messages

import "time"

// Limits of the contract, which the decoders enforce too.
const (
	MaxHandles     = 16   // handles in one request
	MaxPlaintext   = 1024 // bytes of one plaintext
	CiphertextHead = 136  // bytes of header, c1 and c2
	MaxCiphertext  = CiphertextHead + MaxPlaintext
)

// IsCiphertextSize reports whether the contract registers a handle with so many bytes. That of a
// random number has no bytes.
func IsCiphertextSize(size int) bool {
	return size == 0 || size >= CiphertextHead && size <= MaxCiphertext
}

// Proof is the evidence that a settlement must contain; see "Opening" in crypto/DESIGN.md.
type Proof uint8

const (
	// ProofOpening requires an opening for each handle.
	ProofOpening Proof = iota + 1
	// ProofQuorum also requires a quorum's attestation of all outcomes.
	ProofQuorum
)

// String returns the contract's name of the proof.
func (p Proof) String() string {
	switch p {
	case ProofOpening:
		return "OPENING"
	case ProofQuorum:
		return "QUORUM"
	default:
		return "NONE"
	}
}

// Wei is an amount of the chain's coin, a big-endian 256-bit integer.
type Wei [32]byte

// Options are the requester's choices. The request's digest covers them.
type Options struct {
	Proof            Proof
	CallbackGasLimit uint32
	Deadline         uint64 // block time, seconds
	RefundTo         Address
}

// LogRef is the position of an event on the chain. A LogRef from another process is a hint: the
// receiver reads the block itself.
type LogRef struct {
	Block    BlockRef
	Tx       Hash
	LogIndex uint32 // position in the block
}

// RequestKind says what a request asks of the parties.
type RequestKind uint8

// Kinds of requests.
const (
	KindDecryption RequestKind = iota // of ciphertexts, for everybody
	KindSum                           // of the ballots of a tally
	KindAlarm                         // nothing: the app is called at a time
)

// Requested is an event that begins a request: DecryptionRequested of the gateway contract,
// TallyCreated of the tally contract, or AlarmBooked of the alarm contract. The last two have no
// handles, and can end without a result from Options.Deadline on. A tally has the hash of the tally
// key as Key, an alarm has none.
type Requested struct {
	Kind         RequestKind
	Request      RequestID // without a number if its contract has no consecutive ones
	App          Address   // the requesting contract, which receives the callback
	Key          KeyID
	Handles      []Handle // 1 to MaxHandles
	RegisteredAt []Height // block in which each handle was registered
	Selector     Selector // the callback
	Options      Options
	Fee          Wei
	BlockTime    uint64 // of the event's block, seconds
	Log          LogRef
	DueAt        uint64 // block time from which it can be served, seconds; 0 means at once
}

// Registered is the contract's CiphertextRegistered event.
type Registered struct {
	Handle     Handle
	App        Address // the registering contract, an input of key derivation
	Owner      Address
	Salt       Hash
	Key        KeyID
	Ciphertext []byte
	Log        LogRef
}

// Outcome is how a request ended.
type Outcome uint8

const (
	// OutcomeFulfilled means that at least one handle was opened and the app was called.
	OutcomeFulfilled Outcome = iota + 1
	// OutcomeRejected means that a quorum attested the rejection of every handle.
	OutcomeRejected
	// OutcomeExpired means that deadline and grace period passed and the fee was refunded.
	OutcomeExpired
	// OutcomeAnswered means that a user request was answered.
	OutcomeAnswered
)

// String returns the outcome in lower case.
func (o Outcome) String() string {
	switch o {
	case OutcomeFulfilled:
		return "fulfilled"
	case OutcomeRejected:
		return "rejected"
	case OutcomeExpired:
		return "expired"
	case OutcomeAnswered:
		return "answered"
	default:
		return "open"
	}
}

// Ended is the contract's event that a request of any kind has ended.
type Ended struct {
	Request RequestID
	Outcome Outcome // without a number: fulfilled, or expired, which includes cancelled
	Called  bool    // the app's callback succeeded
	Log     LogRef
	Reason  Status // StatusOpened, or the status of the first handle that did not open; 0 if unknown
}

// Event is one proven log of the contract. Exactly one field is set.
type Event struct {
	Requested *Requested
	Ended     *Ended
}

// Status is the result for one handle.
type Status uint8

const (
	// StatusOpened means that the ciphertext was decrypted.
	StatusOpened Status = iota + 1
	// StatusMalformed means that the ciphertext does not open with the correct key.
	StatusMalformed
	// StatusPolicy means that the deny list forbids the decryption.
	StatusPolicy
)

// ReasonOfEnd returns the code of a request that ended without opening every handle, else "".
func ReasonOfEnd(outcome Outcome, reason Status) Code {
	switch {
	case outcome == OutcomeExpired:
		return CodeExpired
	case reason == StatusMalformed:
		return CodeMalformed
	case reason == StatusPolicy:
		return CodePolicy
	default:
		return ""
	}
}

// FirstUnopened returns the status of the first handle that did not open, StatusOpened if all did.
func FirstUnopened(outcomes []HandleOutcome) Status {
	for _, outcome := range outcomes {
		if outcome.Status != StatusOpened {
			return outcome.Status
		}
	}
	return StatusOpened
}

// HandleOutcome is the part of a settlement that concerns one handle.
type HandleOutcome struct {
	Handle    Handle
	Status    Status
	InputID   Hash
	Seed      [32]byte // public once the request is settled
	Plaintext []byte
	C1        [96]byte // compressed G2 point of the ciphertext; of a number, its signature
	RestHash  Hash     // keccak256(c2 || c3); zero for a number
}

// PartyInfo is what a node knows of one KMS party.
type PartyInfo struct {
	Index     PartyIndex
	Region    Region
	Endpoints []string // host:port, the active one first
	Name      string   // the name in its certificate
	Account   Address  // that signs in the key log; zero if it is not known
	Former    Address  // that Account has replaced, while the party serves its shares; otherwise zero
	Joined    uint64   // as in AnnounceParty; zero if it has not announced itself
}

// Owns reports whether an account is or was the party's, so that it holds the account's shares.
func (p PartyInfo) Owns(account Address) bool {
	return account != (Address{}) && (account == p.Account || account == p.Former)
}

// Clock returns the wall-clock time. Packages read it in no other way.
type Clock func() time.Time
