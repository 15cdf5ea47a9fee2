package kms

import (
	"context"
	"crypto/rand"
	"io"
	"time"

	"github.com/asynkron/protoactor-go/actor"

	"kmsgateway/actors"
	"kmsgateway/messages"
)

// Client calls one address of one party. Its methods are safe for concurrent use and return
// promptly when ctx is cancelled. The codes PARTY_UNREACHABLE, PARTY_GARBAGE, CIRCUIT_OPEN,
// OVERLOADED, DEADLINE and MALFORMED_INPUT of an error are passed on, any other becomes
// PARTY_UNREACHABLE.
//
// A client may also implement Usable() bool, which is false while its circuit is open, and Close()
// error, which the proxy calls when it stops.
type Client interface {
	// Ask returns an answer for each request, in order. There is one request, or up to
	// messages.MaxBatch of type messages.SignShare.
	Ask(ctx context.Context, requests ...messages.PartyRequest) ([]messages.Answer, error)
	// SignCanary returns a share that proves that the party can sign, or the reason why it cannot.
	SignCanary(ctx context.Context, request messages.SignCanary) (messages.CanaryAnswer, error)
}

// Dial returns the client of one address, the only one in party.Endpoints. It must not block.
type Dial func(party messages.PartyInfo) (Client, error)

// Receipt returns the receipt that contains an event of the chain, with its Merkle path. Events in
// one receipt get the same pointer.
type Receipt func(ctx context.Context, event messages.LogRef) (*messages.ReceiptProof, error)

// Config holds the dependencies of the proxies. Timeout, Clock and Rand have defaults, Receipt and
// Joint are optional, and the other fields are required.
type Config struct {
	// Parties returns the current parties. It is called for every call to a party, so it must be fast.
	Parties func() []messages.PartyInfo
	Client  Dial
	Receipt Receipt // nil leaves it to the parties to read the events
	// Joint reports whether all nodes read joint signatures. An answer may be for any of them.
	Joint   func() bool
	Router  actors.Router // takes the answers
	Monitor *PartyMonitor
	Timeout time.Duration // for requests without a budget; 0 means defaultTimeout
	Publish messages.Publish
	Clock   messages.Clock // nil means time.Now
	Rand    io.Reader      // for the challenges of canaries; nil means that of crypto/rand
}

// defaultTimeout is the budget of a request that has none: enough to try two addresses.
const defaultTimeout = 10 * time.Second

// Limit of a proxy's restarts. It is generous, since a proxy has little state to corrupt, and
// without it the node cannot reach the party.
const (
	restarts      = 10
	restartWindow = time.Minute
)

// idleTime is the time without a message after which a proxy is stopped. Watch sends one every
// second to the proxy of each party, except to those in a region that the party has left.
const idleTime = time.Minute

// Kind returns the actor kind of the proxies in all regions; the id is the party's index in
// decimal.
func Kind(config Config) actors.Kind {
	if config.Timeout <= 0 {
		config.Timeout = defaultTimeout
	}
	if config.Clock == nil {
		config.Clock = time.Now
	}
	if config.Rand == nil {
		config.Rand = rand.Reader
	}
	return actors.Kind{
		Name: actors.KindKMS(""), Idle: idleTime, Restarts: restarts, Window: restartWindow,
		New: func(id string) actor.Actor { return newProxy(config, id) },
	}
}
