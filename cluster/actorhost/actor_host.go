// Package actorhost places virtual actors on the nodes of a cluster. It activates an actor on its
// first message, restarts it after a panic, quarantines it after too many, and stops it when it is
// idle. Messages to actors of other nodes are sent through a cluster.Messenger. All messages may be
// lost; senders retry.
package actorhost

import (
	"context"
	"fmt"
	"math/rand/v2"
	"strings"
	"sync/atomic"
	"time"

	"github.com/asynkron/protoactor-go/actor"

	"kmsgateway/actors"
	"kmsgateway/cluster"
	"kmsgateway/messages"
)

// Defaults of Config.
const (
	// defaultMaxActors keeps activation and passivation fast and an idle node below 100 MB.
	defaultMaxActors = 10_000
	// defaultQuarantineTime outlasts a temporary failure of a dependency and gives an operator time to
	// read the log.
	defaultQuarantineTime = 5 * time.Minute
)

// Config configures a Host. System and Publish are required; with a Messenger also Self.
type Config struct {
	System         *actor.ActorSystem
	Self           string            // name of this node, as in System
	Messenger      cluster.Messenger // to other nodes; nil: a single node
	Leader         func() string     // name of the leader, "" if unknown; nil: this node
	MaxActors      int               // limit on active actors; 0: defaultMaxActors
	QuarantineTime time.Duration     // 0: defaultQuarantineTime
	Rand           *rand.Rand        // for jitter; owned by the Host; nil: a new one
	Publish        messages.Publish  // FactActorActivated, FactActorFailed, FactActorQuarantined
	Clock          messages.Clock    // nil: time.Now
	Regions        Regions
}

// Host runs this node's virtual actors. It implements actors.Router. All methods are safe for
// concurrent use.
type Host struct {
	config     Config
	root       *actor.RootContext
	supervisor *actor.PID
	counts     *counts
	table      atomic.Pointer[Placement] // nil before the first
	stopped    chan struct{}
}

// counts is the state that the supervisor shares with other goroutines.
type counts struct {
	active      atomic.Int64
	quarantined atomic.Int64
	dropped     atomic.Int64 // messages that were not delivered, since the start
	sent        atomic.Int64 // messages to other nodes
	received    atomic.Int64 // messages from other nodes
	refused     atomic.Int64 // messages that may not be sent between nodes
	unread      atomic.Int64 // messages from other nodes that the supervisor has not handled yet
	full        atomic.Bool
	stopping    atomic.Bool
}

var _ actors.Router = (*Host)(nil)

// New creates a Host without actors.
func New(config Config) (*Host, error) {
	if config.MaxActors == 0 {
		config.MaxActors = defaultMaxActors
	}
	if config.QuarantineTime == 0 {
		config.QuarantineTime = defaultQuarantineTime
	}
	if config.Rand == nil {
		config.Rand = rand.New(rand.NewPCG(rand.Uint64(), rand.Uint64()))
	}
	if config.Clock == nil {
		config.Clock = time.Now
	}
	if config.Messenger != nil && (config.Self == "" || config.Self != config.System.Address()) {
		return nil, fmt.Errorf("create actor host: node %q in the actor system of %q", config.Self,
			config.System.Address())
	}
	h := &Host{config: config, root: config.System.Root, counts: &counts{},
		stopped: make(chan struct{})}
	s := newSupervisor(config, h.counts, h.isLocal, h.stopped)
	pid, err := h.root.SpawnNamed(actor.PropsFromProducer(func() actor.Actor { return s }),
		supervisorID)
	if err != nil {
		return nil, fmt.Errorf("create actor host: %w", err)
	}
	h.supervisor = pid
	if config.Messenger != nil {
		config.System.ProcessRegistry.RegisterAddressResolver(h.resolve)
		config.Messenger.OnMessage(h.receive)
	}
	return h, nil
}

// Register registers a kind of virtual actor. Registering a name twice is an error.
func (h *Host) Register(kind actors.Kind) error {
	if kind.Name == "" || kind.New == nil {
		return fmt.Errorf("register kind %q: want a name and a constructor", kind.Name)
	}
	result := make(chan error, 1)
	h.toSupervisor(register{kind: kind, result: result})
	select {
	case err := <-result:
		return err
	case <-h.stopped:
		return messages.NewError(messages.CodeShuttingDown, "register kind", kind.Name)
	}
}

// Bind routes all messages to a kind, whatever their ID, to pid. It is for the singletons of a
// leader. The binding ends with Unbind or when pid stops.
func (h *Host) Bind(kind string, pid *actor.PID) { h.toSupervisor(bind{kind: kind, pid: pid}) }

// Unbind ends a binding. Messages to kind are dropped until the next one.
func (h *Host) Unbind(kind string) { h.toSupervisor(bind{kind: kind}) }

// Send implements actors.Router. It drops messages to unknown kinds and quarantined actors, to the
// leader if none is known, and all messages while the host is full or stopping. It also drops
// messages for another node that may not be sent between nodes.
func (h *Host) Send(kind, id string, message any, sender *actor.PID) {
	h.SendAll([]actors.Message{{Kind: kind, ID: id, Body: message, Sender: sender}})
}

// SendAll implements actors.Router. It drops what Send drops.
func (h *Host) SendAll(all []actors.Message) {
	remote := map[string][]actors.Message{}
	for _, m := range all {
		switch node := h.nodeOf(m); node {
		case h.config.Self:
			h.sendLocal(m)
		case "":
			h.counts.dropped.Add(1)
		default:
			remote[node] = append(remote[node], m)
		}
	}
	for node, all := range remote {
		h.sendRemote(node, all...)
	}
}

func (h *Host) sendLocal(m actors.Message) {
	d := delivery{to: actorID{kind: m.Kind, id: m.ID}, message: m.Body, sender: m.Sender}
	if m.ReplyTo != nil {
		send(h.root, m.ReplyTo, d)
	} else {
		h.toSupervisor(d)
	}
}

// UpdateMembers sets the committed member table, which determines where actors live. Before the
// first call all actors live on this node. Actors that now belong to another node are stopped after
// about a second without messages, and activated there.
func (h *Host) UpdateMembers(table messages.MemberTable) {
	h.table.Store(NewPlacement(table).In(h.config.Regions))
	h.toSupervisor(membersChanged{})
}

// Stop lets all actors handle their queued messages and waits until they have stopped. If ctx ends
// first, it stops the rest at once and returns their number in the error.
func (h *Host) Stop(ctx context.Context) error {
	if !h.counts.stopping.Swap(true) {
		h.root.Send(h.supervisor, stopAll{})
	}
	select {
	case <-h.stopped:
		return nil
	case <-ctx.Done():
		left := h.counts.active.Load()
		h.root.Stop(h.supervisor)
		return fmt.Errorf("stop actor host: %d actors did not finish: %w", left, ctx.Err())
	}
}

// Counts returns the numbers of active and quarantined actors.
func (h *Host) Counts() (active, quarantined int) {
	return int(h.counts.active.Load()), int(h.counts.quarantined.Load())
}

// Health is degraded while an actor is in quarantine, the limit on active actors is reached, or a
// member cannot be reached.
func (h *Host) Health() messages.Health {
	active, quarantined := h.Counts()
	var unreached []string
	health := messages.Health{Component: messages.ComponentActorHost, Grade: messages.Healthy,
		Detail: fmt.Sprintf("%d actors, %d in quarantine, %d messages dropped", active, quarantined,
			h.counts.dropped.Load())}
	if h.config.Messenger != nil {
		health.Detail += fmt.Sprintf("; between nodes %d sent, %d received, %d refused",
			h.counts.sent.Load(), h.counts.received.Load(), h.counts.refused.Load())
		if network, ok := h.config.Messenger.(interface {
			Lost() int64
			Unreached() []string
		}); ok {
			health.Detail += fmt.Sprintf(", %d lost", network.Lost())
			unreached = network.Unreached()
		}
	}
	switch {
	case h.counts.stopping.Load():
		health.Grade, health.Detail = messages.Down, "stopping"
	case unreached != nil:
		health.Grade = messages.Degraded
		health.Detail += "; unreachable: " + strings.Join(unreached, ", ")
	case quarantined > 0 || h.counts.full.Load():
		health.Grade = messages.Degraded
	}
	return health
}

func (h *Host) toSupervisor(message any) {
	if !h.counts.stopping.Load() {
		h.root.Send(h.supervisor, message)
	}
}
