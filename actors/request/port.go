package request

import (
	"context"
	"time"

	"github.com/asynkron/protoactor-go/actor"

	"kmsgateway/actors"
	"kmsgateway/crypto/evidence"
	"kmsgateway/messages"
)

// ciphertexts fetches the registration of a handle, made in the block at height at; 0 if unknown.
type ciphertexts interface {
	Fetch(ctx context.Context, handle messages.Handle, at messages.Height) (
		messages.Registered, error)
}

// keys returns keys and the parties that hold their shares, from memory.
type keys interface {
	// Epochs returns the public data of a key in each epoch that parties may serve, the newest last.
	// It returns none for an unknown key.
	Epochs(messages.KeyID) []messages.KeyInfo
	// Parties returns the parties of all these epochs, in any order.
	Parties(messages.KeyID) []messages.PartyInfo
}

// users is the part of the ledger about users' requests. Reads are from memory and do not block.
type users interface {
	// User returns the permit of a request and its outcome, 0 while it is open.
	User(messages.RequestID) (messages.AdmitUser, messages.Outcome, bool)
	// Cursor returns the last admitted block.
	Cursor() messages.BlockRef
	// Propose commits an entry through the leader.
	Propose(ctx context.Context, entry messages.Entry) error
}

// Asking replaces what a node learns about its parties by fixed values, for simulations.
type Asking struct {
	NextAfter time.Duration // until a pending request counts as slow; 0: by the party's latency
	First     int           // parties contacted at once, at least the threshold; 0: by failure rate
}

// Config holds the dependencies of Requests. Every field but Home, Asking, Tally, KeepEvidence
// and KeepReceipt is required.
type Config struct {
	Router      actors.Router
	Ciphertexts ciphertexts
	Keys        keys
	Users       users
	States      func() []messages.PartyState // from memory
	Able        func(messages.KeyInfo) int   // parties that can sign in this epoch; from memory
	Home        messages.Region              // of this node
	Aggregator  *actor.PID                   // on this node
	Chain       messages.ChainID
	Gateway     messages.Address // the contract
	Publish     messages.Publish
	Clock       messages.Clock
	Asking      Asking

	// Tally reads a tally at a final block; nil if this node serves none.
	Tally func(context.Context, messages.Requested) (messages.StoredTally, error)
	// KeepEvidence keeps the proof that a party signed an invalid share, and returns its name.
	KeepEvidence func(evidence.Evidence) (name string, err error)
	// KeepReceipt is called for each share of a party to everybody, with the block time of the request
	// in seconds. It compares some of them with the party's audit log.
	KeepReceipt func(party messages.PartyIndex, requested uint64, read func() evidence.Evidence)
}

func (c Config) validate() error {
	for _, required := range []struct {
		key     string
		missing bool
	}{
		{"request.router", c.Router == nil},
		{"request.ciphertexts", c.Ciphertexts == nil},
		{"request.keys", c.Keys == nil},
		{"request.users", c.Users == nil},
		{"request.states", c.States == nil},
		{"request.able", c.Able == nil},
		{"request.aggregator", c.Aggregator == nil},
		{"request.chain", c.Chain == 0},
		{"request.gateway", c.Gateway == messages.Address{}},
		{"request.publish", c.Publish == nil},
		{"request.clock", c.Clock == nil},
	} {
		if required.missing {
			return messages.BadConfig(required.key, "is missing")
		}
	}
	return nil
}
