package simulator

import (
	"math/rand/v2"
	"slices"
	"sync"
	"time"
)

// Attack returns the strategy of the hosts that a fault selects. They run the real code, and
// the strategy decides what becomes of each message that they send. All of them have the same one,
// so its variables are what they know together.
type Attack func(hosts []string, random *rand.Rand) Strategy

// Strategy decides about one message. It is not called concurrently, and must not wait.
type Strategy func(Message) Action

// Message is a call, a response or a message of a host that is attacking.
type Message struct {
	From, To string // such as "n1", "p2", or "rpc-n1" for the chain endpoint of n1
	// Topic is "raft", "gossip", "message" between actors, "rpc NAME" between nodes, "chain", or a
	// method of parties such as wire.Party_SignShares_FullMethodName.
	Topic    string
	Response bool
	// Body is a request or response of package raft, a protobuf of package wire for the methods of
	// parties, or bytes. It must not be changed. That of a call to the chain cannot be read.
	Body any
}

// Action is what becomes of a message. The zero value sends it.
type Action struct {
	Drop  bool
	Delay time.Duration
	// Lie falsifies the shares in a party's response, and signs them with its identity.
	Lie  bool
	Body any // of the same type, sent instead; nil for no change
}

// forgeable is a party's response with the function that falsifies it.
type forgeable struct {
	body  any
	forge func()
}

// coalition is the hosts of one attack.
type coalition struct {
	hosts []string

	mu       sync.Mutex // held during a call of the strategy
	strategy Strategy
}

// attack lets hosts follow a strategy until end.
func (n *Network) attack(hosts []string, strategy Strategy) (end func()) {
	added := &coalition{hosts: hosts, strategy: strategy}
	n.mu.Lock()
	defer n.mu.Unlock()
	n.attacks = append(slices.Clip(n.attacks), added)
	return func() {
		n.mu.Lock()
		defer n.mu.Unlock()
		n.attacks = slices.DeleteFunc(slices.Clone(n.attacks),
			func(c *coalition) bool { return c == added })
	}
}

// post sends a message in a packet, as the strategies of its sender decide. deliver gets its body.
func (n *Network) post(m Message, p packet, deliver func(there *Process, body any)) {
	lie := func() {}
	if response, ok := m.Body.(forgeable); ok {
		m.Body, lie = response.body, sync.OnceFunc(response.forge)
	}
	call, ofRaft := m.Body.(raftRequest)
	if ofRaft {
		m.Body = call.command
	}
	n.mu.Lock()
	attacks := n.attacks
	n.mu.Unlock()
	for _, c := range attacks {
		if !slices.Contains(c.hosts, m.From) {
			continue
		}
		c.mu.Lock()
		action := c.strategy(m)
		c.mu.Unlock()
		if action.Drop {
			return
		}
		if action.Lie {
			lie()
		}
		if action.Body != nil {
			m.Body = action.Body
		}
		p.held += action.Delay
	}
	if ofRaft {
		m.Body = raftRequest{m.Body, call.snapshot}
	}
	n.observe(m.Body)
	p.from, p.to, p.deliver = m.From, m.To, func(there *Process) { deliver(there, m.Body) }
	n.send(p)
}
