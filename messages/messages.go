package messages

import "time"

// Admitted reports that the ledger has a new request to serve. A tally is reported when it closes.
type Admitted struct{ Requested Requested }

// Closed reports that the request has ended.
type Closed struct {
	Request RequestID
	Outcome Outcome
	At      BlockRef
	Reason  Status // as in Ended; 0 if no event of the contract ended it
}

// CallbackFailed reports that a request was settled and that the app's callback failed.
type CallbackFailed struct {
	Request RequestID
	At      BlockRef
}

// Sent reports that the ledger has a transaction, signed by Sender, that settles these requests.
type Sent struct {
	Sender   Address
	Requests []RequestID
}

// Unsent reports that these open requests are in no transaction any more: theirs was superseded, or
// its nonce has ended without settling them.
type Unsent struct{ Requests []RequestID }

// Unwound reports that the ledger moved back to a block. Requests above it are removed or open
// again.
type Unwound struct{ To BlockRef }

// Decrypt starts an attempt to decrypt the request's handles.
type Decrypt struct {
	Requested Requested
	Attempt   uint32        // from 1
	Budget    time.Duration // remaining time, which starts on receipt
}

// DecryptDeferred reports that an attempt failed. The dispatcher retries.
type DecryptDeferred struct {
	Request RequestID
	Attempt uint32
	Code    Code
	Detail  string
}

// InputHint holds the inputs of a handle, which the party recomputes:
//
//	inputId = H(chain, gateway, App, Owner, Salt)
//	handle  = H(inputId, key, C1Hash, RestHash, Length)
type InputHint struct {
	Handle   Handle  `json:"handle"`
	App      Address `json:"app"`
	Owner    Address `json:"owner"`
	Salt     Hash    `json:"salt"`
	C1Hash   Hash    `json:"c1Hash"`
	RestHash Hash    `json:"restHash"`
	Length   uint32  `json:"length"` // bytes of the plaintext
}

// ReceiptProof is a receipt with its Merkle path in the receipts trie of its block. Requests whose
// events are in the same receipt have the same pointer, so that a call contains it once.
type ReceiptProof struct {
	TxIndex uint32   // of the transaction in its block
	Path    [][]byte // trie nodes above the leaf, the root first
	Leaf    []byte   // the trie node that contains the receipt
}

// Size returns the size of the proof in bytes.
func (r *ReceiptProof) Size() int {
	size := len(r.Leaf)
	for _, node := range r.Path {
		size += len(node)
	}
	return size
}

// SignShare requests a party's share of every input's decryption key.
type SignShare struct {
	Ask
	Log     LogRef
	Inputs  []InputHint
	Receipt *ReceiptProof // contains the event; added by the node that calls the party, or nil
	Joint   bool          // the answer may have a joint signature; set by that node for a whole call
}

// ShareRefused reports an error of a party, or of the proxy that calls it.
type ShareRefused struct {
	Request RequestID
	Party   PartyIndex
	Epoch   KeyEpoch // that was requested; the proxy sets it. 0 from an older version
	Code    Code
	Detail  string
}

// InputProof is what a party needs to recompute one outcome. See Denied.
type InputProof struct {
	Hint       InputHint
	Key        [48]byte // the combined decryption key K of this input
	Ciphertext []byte
}

// SignOutcomes requests a party's share of the attestation of the outcomes.
type SignOutcomes struct {
	Ask
	Log            LogRef
	Inputs         []InputProof
	OutcomesDigest Hash          // computed by the node; the party recomputes it
	Receipt        *ReceiptProof // as in SignShare
}

// CombineInput is one input of a Combine: its ciphertext and identity, and t shares of its key.
type CombineInput struct {
	Hint       InputHint
	InputID    Hash
	Ciphertext []byte
	Shares     [][96]byte // as many as Combine.Parties, in that order
}

// Combine requests the openings from the aggregator.
type Combine struct {
	Request RequestID
	Key     KeyInfo
	Parties []PartyIndex // t of them
	Inputs  []CombineInput
	Prove   bool // verify keys by pairing even if the ciphertexts open: parties rejected an opening
}

// Opened contains the outcome of every input, opened or malformed, and its verified key K.
type Opened struct {
	Request  RequestID
	Outcomes []HandleOutcome
	Keys     [][48]byte
	Took     time.Duration
}

// Blamed lists the parties whose shares are invalid. The request replaces them by others.
type Blamed struct {
	Request RequestID
	Epoch   KeyEpoch // of the shares
	Parties []PartyIndex
}

// CombineAttestation requests the quorum's signature on the outcomes from the aggregator.
type CombineAttestation struct {
	Request        RequestID
	Key            KeyInfo
	OutcomesDigest Hash
	Parties        []PartyIndex
	Shares         [][96]byte
}

// Attested contains the quorum's signature, verified: an attestation, or a time key.
type Attested struct {
	Request   RequestID
	Signature [48]byte
}

// CombineSum requests the total of a tally from the aggregator.
type CombineSum struct {
	Request RequestID
	Key     KeyInfo      // a tally key
	Sum     [256]byte    // A || B, as the contract has it
	Parties []PartyIndex // t of them
	Shares  [][]byte     // tally.Share of each, in that order
}

// SumCombined contains the total of a tally.
type SumCombined struct {
	Request RequestID
	Total   Total
}

// Total is the total of a tally, with the proof that the contract checks.
type Total struct {
	Value uint64
	Proof []byte
}

// Settle requests the settlement from the submitter. It is repeated until the request is closed.
type Settle struct {
	Requested   Requested
	Outcomes    []HandleOutcome
	Attestation *[48]byte // for ProofQuorum, or if an outcome is a rejection
	Total       Total     // of a tally
	Expires     bool      // it ends the request without a result, and has none of the above
}

// PartyState is a node's measurement of a party. Requests prefer fast parties.
type PartyState struct {
	Party  PartyIndex
	Region Region
	Usable bool          // its circuit breaker is not open
	P50    time.Duration // of recent responses; 0 if unknown
	P95    time.Duration
}
