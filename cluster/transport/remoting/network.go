// Package remoting lets a node exchange messages between virtual actors with members of the version
// before, which use the actor library's remoting on a port of its own.
//
// The next release deletes this folder, and with it the keys cluster.actor_listen and
// cluster.actor_advertise, the address MemberUp.ActorAddress and the library's package remote.
package remoting

import (
	"context"
	"errors"
	"slices"
	"time"

	"kmsgateway/cluster"
	"kmsgateway/cluster/transport"
	"kmsgateway/messages"
)

// network is a node's network with both ports. It sends to a member over the old port until that
// has said that it accepts messages on the shared one.
type network struct {
	cluster.Network
	shared   messenger
	remoting *Remoting
}

// messenger is what the health of a node needs of its Messenger.
type messenger interface {
	cluster.Messenger
	Lost() int64
	Unreached() []string
}

// NewNetwork is transport.NewNetwork with the old port, which is opened at listen unless that is
// empty. Other nodes reach it at advertise; "": the same address.
func NewNetwork(config transport.NetworkConfig, listen, advertise string) (cluster.Network, error) {
	shared, err := transport.NewNetwork(config)
	if err != nil || listen == "" {
		return shared, err
	}
	shared.RPC().Handle(topicCurrent, func(context.Context, string, []byte) ([]byte, error) {
		return nil, nil
	})
	old, err := New(Config{Node: config.Node, Listen: listen, Advertise: advertise,
		Server: config.Server, Client: config.Client, Name: config.Name, Check: config.Check,
		Timeout: config.Timeout, Clock: config.Clock, Publish: config.Publish, RPC: shared.RPC()})
	if err != nil {
		return nil, errors.Join(err, shared.Close())
	}
	return &network{Network: shared, shared: shared.Messenger().(messenger), remoting: old}, nil
}

// Messenger implements cluster.Network.
func (n *network) Messenger() cluster.Messenger { return n }

// Addresses implements cluster.Network.
func (n *network) Addresses() (address, actors string) {
	address, _ = n.Network.Addresses()
	return address, n.remoting.Address()
}

// UpdateMembers implements cluster.Network.
func (n *network) UpdateMembers(table messages.MemberTable) {
	n.Network.UpdateMembers(table)
	n.remoting.UpdateMembers(table)
}

// Close implements cluster.Network.
func (n *network) Close() error { return errors.Join(n.remoting.Close(), n.Network.Close()) }

// Send implements cluster.Messenger.
func (n *network) Send(node string, envelopes ...[]byte) {
	if s := (*n.remoting.peers.Load())[node]; s != nil && !s.current.Load() {
		n.remoting.Send(node, envelopes...)
		return
	}
	n.shared.Send(node, envelopes...)
}

// OnMessage implements cluster.Messenger.
func (n *network) OnMessage(handler func(from string, envelope []byte)) {
	n.shared.OnMessage(handler)
	n.remoting.OnMessage(handler)
}

// Lost returns the number of messages that were not sent, over both ports.
func (n *network) Lost() int64 { return n.shared.Lost() + n.remoting.Lost() }

// Unreached returns the members that could not be reached at the port that they need.
func (n *network) Unreached() []string {
	names := append(n.shared.Unreached(), n.remoting.Unreached()...)
	slices.Sort(names)
	return names
}

const (
	// topicCurrent is the RPC topic on which a node with both ports answers. One of the next version
	// has no old port, and announces none.
	topicCurrent = "messages"
	// askInterval is the time between two questions to a member that has not answered.
	askInterval = time.Second
)

// ask asks the member whether it accepts messages on the shared port, until it answers. Members of
// the version before do not.
func (s *peerSender) ask() {
	for rpc := s.remoting.config.RPC; rpc != nil && !s.current.Load(); {
		ctx, cancel := context.WithTimeout(s.ctx, s.remoting.config.Timeout)
		_, err := rpc.Call(ctx, s.member.Name, topicCurrent, nil)
		cancel()
		s.current.Store(err == nil)
		select {
		case <-s.ctx.Done():
			return
		case <-time.After(askInterval):
		}
	}
}
