package simulator

import (
	"bytes"
	"context"
	"errors"

	"github.com/hashicorp/memberlist"
	"github.com/hashicorp/raft"

	"kmsgateway/cluster"
	"kmsgateway/messages"
)

const (
	topicRPC     = "rpc "
	topicMessage = "message"
)

// transport implements cluster.Network for one process.
type transport struct {
	process *Process
	raft    *raftTransport
	gossip  *gossipTransport
}

// newTransport returns the cluster network of a process. Closing it ends the process.
func newTransport(process *Process) cluster.Network {
	return &transport{process: process, raft: newRaftTransport(process),
		gossip: newGossipTransport(process)}
}

// Ledger implements cluster.Network.
func (t *transport) Ledger() raft.Transport { return t.raft }

// Gossip implements cluster.Network.
func (t *transport) Gossip() memberlist.NodeAwareTransport { return t.gossip }

// RPC implements cluster.Network.
func (t *transport) RPC() cluster.RPC { return t }

// Messenger implements cluster.Network.
func (t *transport) Messenger() cluster.Messenger { return t }

// Addresses implements cluster.Network.
func (t *transport) Addresses() (address, remote string) {
	own := t.process.net.address(t.process.name)
	return own, own
}

// UpdateMembers implements cluster.Network. It does nothing: the simulated network resolves names.
func (t *transport) UpdateMembers(messages.MemberTable) {}

// Close implements cluster.Network.
func (t *transport) Close() error {
	t.process.Leave()
	t.process.Wait()
	return t.raft.Close()
}

// Call implements cluster.RPC.
func (t *transport) Call(ctx context.Context, node, topic string, body []byte) ([]byte, error) {
	value, err := t.process.Call(ctx, node, topicRPC+topic, bytes.Clone(body))
	if err != nil {
		return nil, err
	}
	response, _ := value.([]byte)
	return bytes.Clone(response), nil
}

// Handle implements cluster.RPC.
func (t *transport) Handle(topic string,
	handle func(ctx context.Context, from string, body []byte) ([]byte, error)) {
	t.process.Handle(topicRPC+topic, func(from string, request any, respond func(any, error)) {
		body, _ := request.([]byte)
		t.process.Go(func(ctx context.Context) {
			value, err := handle(ctx, from, body)
			respond(value, remoteError(err))
		})
	})
}

// remoteError returns an error as the caller of an RPC sees it: with code, operation and text,
// without causes.
func remoteError(err error) error {
	var known *messages.GatewayError
	switch {
	case err == nil:
		return nil
	case errors.As(err, &known):
		return messages.NewError(known.Code, known.Op, known.Detail)
	default:
		return messages.NewError(messages.CodeInternal, "answer", err.Error())
	}
}

// Send implements cluster.Messenger.
func (t *transport) Send(node string, envelopes ...[]byte) {
	t.process.Send(node, topicMessage, envelopes)
}

// OnMessage implements cluster.Messenger.
func (t *transport) OnMessage(handle func(from string, envelope []byte)) {
	t.process.Handle(topicMessage, func(from string, message any, _ func(any, error)) {
		envelopes, _ := message.([][]byte)
		for _, envelope := range envelopes {
			handle(from, bytes.Clone(envelope))
		}
	})
}
