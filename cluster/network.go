package cluster

import (
	"context"

	"github.com/hashicorp/memberlist"
	"github.com/hashicorp/raft"

	"kmsgateway/messages"
)

// Network is a node's network: real connections in package transport, simulated ones in
// simulations. All methods are safe for concurrent use.
type Network interface {
	// Ledger carries raft's RPCs. A raft.ServerAddress is the NAME of a node.
	Ledger() raft.Transport
	// Gossip carries memberlist's packets and streams.
	Gossip() memberlist.NodeAwareTransport
	// RPC carries requests and responses.
	RPC() RPC
	// Messenger carries messages between virtual actors.
	Messenger() Messenger
	// Addresses returns the host:port where other nodes reach this one. Members of the version before
	// send messages between virtual actors to the second, which is the same without an old port.
	Addresses() (address, actors string)
	// UpdateMembers sets the committed member table, which maps names to addresses. A node that is
	// not in the table is looked up among the configured seeds.
	UpdateMembers(messages.MemberTable)
	// Close closes all connections and returns when all goroutines have ended.
	Close() error
}

// RPC calls other nodes and handles their calls.
type RPC interface {
	// Call sends a request at most once and waits for the response. If the remote handler fails with
	// a *messages.GatewayError, its code, operation, field and detail are preserved.
	Call(ctx context.Context, node, topic string, body []byte) ([]byte, error)
	// Handle registers the handler of a topic. from is the name in the caller's certificate.
	Handle(topic string,
		handler func(ctx context.Context, from string, body []byte) ([]byte, error))
}

// Messenger sends messages to other nodes. Messages may be lost.
type Messenger interface {
	// Send sends envelopes to a member of the table, as one message. It never blocks.
	Send(node string, envelopes ...[]byte)
	// OnMessage registers the handler of received envelopes. from is "" if the implementation does
	// not know the sender.
	OnMessage(handler func(from string, envelope []byte))
}
