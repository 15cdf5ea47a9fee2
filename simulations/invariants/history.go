package invariants

import (
	"time"

	"kmsgateway/messages"
)

// History is the evidence of a run. The fields of the first block are required. Those of the second
// are optional: invariants that need a missing one are not checked.
type History struct {
	Facts       []messages.Fact
	Canonical   []messages.Requested // requests on the canonical chain at the end
	Settlements []Settlement         // settlements on the canonical chain at the end
	Ended       []messages.Ended     // outcomes on the canonical chain at the end
	Keys        []messages.KeyInfo
	Gateway     messages.Address
	TimeKeys    []TimeKey // that readers have waited for

	Served            []Served        // by every party and node, each time that it changed
	Ledgers           []Ledger        // one for each node
	Broadcasts        []Transaction   // settlement transactions, each time one entered the pool
	Mined             []Transaction   // settlement transactions on the canonical chain at the end
	SupersedeDistance messages.Height // K: min blocks between two Supersedes of a request
	RequestTimes      []RequestTimes  // one for each of Canonical
	Healed            time.Time       // end of the last fault; zero if one lasted to the end
	Finished          time.Time       // end of the run; zero if it ran until everything had ended
	Bound             time.Duration   // max time until a pending request ends; 0 means no bound
	// Totals are what the votes of each tally make, if it has enough ballots.
	Totals map[messages.RequestID]uint64
}

// Ledger is the log of one node. It includes entries that the ledger's rules rejected.
type Ledger struct {
	Node     string
	Entries  []Applied
	Prefixes []Prefix
}

// Applied is one entry of the log. Entries of a batch share an index.
type Applied struct {
	Index uint64
	Entry []byte // as messages.EncodeEntry writes it
}

// Prefix is the digest of a ledger's log up to an index.
type Prefix struct {
	Index  uint64
	Digest messages.Hash
}

// Transaction is a node's settlement transaction.
type Transaction struct {
	Sender   messages.Address
	Nonce    uint64
	Hash     messages.Hash
	Requests []messages.RequestID
}

// RequestTimes holds when a request was submitted and when its outcome was mined.
type RequestTimes struct {
	Request   messages.RequestID
	Submitted time.Time
	Ended     time.Time // zero while it is pending
}

// Served are the keys that a party served or a node used from a time on, in all their epochs.
type Served struct {
	At   time.Time
	Host string
	Keys []messages.KeyInfo
}
