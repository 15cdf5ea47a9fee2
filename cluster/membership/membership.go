// Package membership finds the nodes of a cluster by gossip, and has the leader commit which of
// them are up and down. It also manages the keys that encrypt the gossip.
package membership

import (
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"net"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/hashicorp/memberlist"
	"google.golang.org/protobuf/proto"

	"kmsgateway/cluster"
	"kmsgateway/messages"
	"kmsgateway/messages/tick"
)

const (
	// maxKnown bounds the nodes that gossip may report: the size of the member table.
	maxKnown = 1024
	// proposeTimeout bounds one proposal. The next round compares again.
	proposeTimeout = 5 * time.Second
)

// Timing holds the intervals and timeouts of gossip. Zero fields take the value of LANTiming.
type Timing struct {
	Probe     time.Duration // between two probes of this node
	Answer    time.Duration // timeout of a probe; more than the round trip, less than Probe
	Suspicion int           // probe intervals from suspected to dead, times log10 of the members
	Stream    time.Duration // timeout of a full state exchange
	Rejoin    time.Duration // between two attempts to join nodes that gossip does not see
	Grace     time.Duration // until a committed member that gossip has never seen is down
}

// LANTiming is for nodes within a few milliseconds of each other. Two survivors detect a failed
// node within about 0.7 s.
func LANTiming() Timing {
	return Timing{Probe: 200 * time.Millisecond, Answer: 100 * time.Millisecond,
		Suspicion: 2, Stream: 2 * time.Second, Rejoin: time.Second, Grace: 10 * time.Second}
}

// WANTiming is for nodes up to some hundred milliseconds apart. A failed node is detected within
// about 5 s.
func WANTiming() Timing {
	return Timing{Probe: time.Second, Answer: 500 * time.Millisecond, Suspicion: 3,
		Stream: 10 * time.Second, Rejoin: 2 * time.Second, Grace: 30 * time.Second}
}

// Config configures a Membership. All fields but Known, Clock and Timing are required.
type Config struct {
	Node         string
	Region       messages.Region
	Incarnation  uint64
	Address      string // host:port for other nodes
	ActorAddress string // the same, for messages between virtual actors of the version before
	Transport    memberlist.NodeAwareTransport
	Keys         *Keyring
	// Known returns addresses of nodes to join that gossip has not found yet: NAME/host:port, or
	// host:port if the transport knows the name.
	Known   func() []string
	Clock   messages.Clock   // nil: time.Now
	Publish messages.Publish // FactMemberUp, FactMemberDown: for entries that this node committed
	Propose func(context.Context, messages.Entry) error
	Table   func() messages.MemberTable // the committed table, as far as this node knows it
	Leads   func() bool
	Leader  func() string // "" if unknown
	RPC     cluster.RPC   // for the leader's gossip keys while gossip does not see it
	Timing  Timing
}

// Alive is a node that gossip sees.
type Alive struct {
	Name         string
	Incarnation  uint64
	Region       messages.Region
	Address      string
	ActorAddress string
}

// Membership is a node's part in gossip. While this node leads, it proposes entries that update the
// committed member table. Gossip alone changes nothing.
type Membership struct {
	config     Config
	self       messages.MemberUp
	list       *memberlist.Memberlist
	reconciler reconciler    // owned by follow
	changed    chan struct{} // one slot: gossip changed
	cancel     context.CancelFunc
	work       sync.WaitGroup
	joining    sync.Map // addresses that are being joined

	lock   sync.Mutex
	gossip map[string]gossipState // lock; other nodes by name

	stopLock sync.Mutex
	left     bool // stopLock
	stopped  bool // stopLock
}

// Start starts to gossip. It tries to join all known nodes that gossip does not see, every second.
// So nodes can start in any order, and partitions heal however long they last.
func Start(config Config) (*Membership, error) {
	config = withDefaults(config)
	if config.Keys == nil {
		return nil, errors.New("start membership: gossip needs a key")
	}
	m := &Membership{config: config, changed: make(chan struct{}, 1), gossip: map[string]gossipState{}}
	m.self = messages.MemberUp{Name: config.Node, Incarnation: config.Incarnation,
		Region: config.Region, Address: config.Address, ActorAddress: config.ActorAddress,
		Format: messages.EntryVersion}
	m.reconciler = reconciler{self: m.self, grace: config.Timing.Grace}
	meta, err := proto.Marshal(messages.MemberUpToWire(m.self))
	if err != nil {
		return nil, fmt.Errorf("start membership: %w", err)
	}
	if len(meta) > memberlist.MetaMaxSize {
		return nil, fmt.Errorf("start membership: name, region and addresses take %d bytes, at most %d",
			len(meta), memberlist.MetaMaxSize)
	}
	settings := m.listConfig(meta)
	<-tick.After(settings.GossipInterval) // memberlist's tickers begin now, and share later wake-ups
	if m.list, err = memberlist.Create(settings); err != nil {
		return nil, fmt.Errorf("start membership: %w", err)
	}
	ctx, cancel := context.WithCancel(context.Background())
	m.cancel = cancel
	m.work.Go(func() { m.follow(ctx) })
	m.work.Go(func() { m.rejoin(ctx) })
	return m, nil
}

func withDefaults(config Config) Config {
	lan := LANTiming()
	for _, field := range []struct{ of, from *time.Duration }{
		{&config.Timing.Probe, &lan.Probe}, {&config.Timing.Answer, &lan.Answer},
		{&config.Timing.Stream, &lan.Stream}, {&config.Timing.Rejoin, &lan.Rejoin},
		{&config.Timing.Grace, &lan.Grace},
	} {
		if *field.of == 0 {
			*field.of = *field.from
		}
	}
	if config.Timing.Suspicion == 0 {
		config.Timing.Suspicion = lan.Suspicion
	}
	if config.Known == nil {
		config.Known = func() []string { return nil }
	}
	if config.Clock == nil {
		config.Clock = time.Now
	}
	return config
}

// listConfig returns memberlist's configuration. Its log is discarded.
func (m *Membership) listConfig(meta []byte) *memberlist.Config {
	c := memberlist.DefaultLANConfig()
	c.Name, c.Transport, c.Keyring = m.config.Node, m.config.Transport, m.config.Keys.ring
	c.ProbeInterval, c.ProbeTimeout = m.config.Timing.Probe, m.config.Timing.Answer
	c.SuspicionMult, c.TCPTimeout = m.config.Timing.Suspicion, m.config.Timing.Stream
	// A fixed suspicion time, whether or not other nodes confirm it: the leader pings the node again
	// before it changes the table.
	c.SuspicionMaxTimeoutMult = 1
	c.GossipInterval = m.config.Timing.Probe / 2
	// The library would repeat a late ping over TCP. Here all packets use TLS over TCP, and each such
	// ping would cost another handshake while the node is busy.
	c.DisableTcpPings = true
	c.AdvertiseAddr, c.AdvertisePort = hostPort(m.config.Address)
	c.DeadNodeReclaimTime = time.Nanosecond // a restarted node may have another address
	c.EnableCompression = false             // packets are small, and cannot expand on receipt
	c.DNSConfigPath = ""                    // the transport resolves names
	c.LogOutput = io.Discard
	c.Delegate, c.Events = nodeMeta(meta), (*eventDelegate)(m)
	return c
}

// hostPort splits an address. A host name becomes 0.0.0.0, because peers dial by node name.
func hostPort(address string) (host string, port int) {
	host, text, err := net.SplitHostPort(address)
	if err != nil || net.ParseIP(host) == nil {
		host = net.IPv4zero.String()
	}
	port, _ = net.LookupPort("tcp", text) // 0 on error
	return host, port
}

// Alive returns the nodes that gossip sees, including this one, sorted by name.
func (m *Membership) Alive() []Alive {
	m.lock.Lock()
	defer m.lock.Unlock()
	alive := []Alive{aliveOf(m.self)}
	for _, state := range m.gossip {
		if state.alive {
			alive = append(alive, aliveOf(state.MemberUp))
		}
	}
	slices.SortFunc(alive, func(a, b Alive) int { return strings.Compare(a.Name, b.Name) })
	return alive
}

func aliveOf(up messages.MemberUp) Alive {
	return Alive{Name: up.Name, Incarnation: up.Incarnation, Region: up.Region,
		Address: up.Address, ActorAddress: up.ActorAddress}
}

// Health is degraded while gossip does not see a member that is up in the table.
func (m *Membership) Health() messages.Health {
	alive := m.Alive()
	var missing []string
	for _, member := range m.config.Table().Members {
		if !member.Down && !slices.ContainsFunc(alive,
			func(a Alive) bool { return a.Name == member.Name }) {
			missing = append(missing, member.Name)
		}
	}
	health := messages.Health{Component: messages.ComponentMembership, Grade: messages.Healthy,
		Detail: fmt.Sprintf("%d alive", len(alive))}
	m.stopLock.Lock()
	defer m.stopLock.Unlock()
	switch {
	case m.stopped:
		health.Grade, health.Detail = messages.Down, "stopped"
	case missing != nil:
		health.Grade = messages.Degraded
		health.Detail += ", not seen: " + strings.Join(missing, ", ")
	}
	return health
}

// Leave announces a graceful stop, so that other nodes need not detect it. It leaves gossip first,
// which would otherwise report this node as alive again, and then proposes MemberDown through the
// leader. Call Stop afterwards.
func (m *Membership) Leave(ctx context.Context) error {
	m.stopLock.Lock()
	done := m.stopped || m.left
	m.left = true
	m.stopLock.Unlock() // not held while waiting: Health needs it
	if done {
		return nil
	}
	timeout := m.config.Timing.Stream
	if deadline, ok := ctx.Deadline(); ok {
		timeout = min(timeout, max(time.Until(deadline), time.Millisecond))
	}
	if err := m.list.Leave(timeout); err != nil {
		return fmt.Errorf("leave cluster: %w", err)
	}
	if leader := m.config.Leader(); leader != "" && leader != m.config.Node {
		// By then the other nodes have detected the stop anyway.
		detection := m.config.Timing.Probe * time.Duration(m.config.Timing.Suspicion+1)
		ctx, cancel := context.WithTimeout(ctx, detection)
		defer cancel()
		m.propose(ctx, memberDown(messages.Member{MemberUp: m.self}, m.config.Clock()))
	}
	return nil
}

// Stop stops gossip without an announcement, as a crash would. It returns when all goroutines have
// ended, or ctx has.
func (m *Membership) Stop(ctx context.Context) error {
	m.stopLock.Lock()
	m.stopped = true
	m.stopLock.Unlock()
	m.cancel()
	err := m.list.Shutdown()
	done := make(chan struct{})
	go func() {
		m.work.Wait()
		close(done)
	}()
	select {
	case <-done:
		return err
	case <-ctx.Done():
		return errors.Join(err, fmt.Errorf("stop membership: %w", ctx.Err()))
	}
}

// follow updates the committed table from gossip while this node leads. Gossip may notice the death
// of a leader before another is elected. So a node that has a change to propose looks again soon
// whether it leads: until then, requests are sent to the dead node.
func (m *Membership) follow(ctx context.Context) {
	var soon <-chan time.Time
	for {
		select {
		case <-ctx.Done():
			return
		case <-m.changed:
		case <-tick.After(m.config.Timing.Rejoin):
		case <-soon:
		}
		entries := m.entries()
		if soon = nil; !m.config.Leads() {
			if len(entries) > 0 {
				soon = time.After(m.config.Timing.Answer / 2)
			}
			continue
		}
		for _, entry := range m.confirmed(entries) {
			m.propose(ctx, entry)
		}
	}
}

// entries compares gossip with the table. It also forgets dead nodes that are not in the table.
func (m *Membership) entries() []messages.Entry {
	table := m.config.Table()
	m.lock.Lock()
	defer m.lock.Unlock()
	entries := m.reconciler.compare(table, m.gossip, m.config.Clock())
	maps.DeleteFunc(m.gossip, func(name string, state gossipState) bool {
		_, known := table.Find(name)
		return !state.alive && !known
	})
	return entries
}

// confirmed drops the entries that a ping disproves, because gossip learns of changes late: a node
// that has just died is still alive there, and after a partition the isolated node reports all
// others as dead, a moment before they can refute it. When the grace time is over, gossip has
// detected a death, so a node that is alive there needs no ping: it may respond to others only.
func (m *Membership) confirmed(entries []messages.Entry) (confirmed []messages.Entry) {
	table, now := m.config.Table(), m.config.Clock()
	disproved := make([]bool, len(entries))
	var pings sync.WaitGroup
	for i, entry := range entries {
		var name string
		var incarnation uint64
		up := false
		switch entry := entry.(type) {
		case messages.MemberDown:
			name, incarnation = entry.Name, entry.Incarnation
		case messages.MemberUp:
			name, incarnation, up = entry.Name, entry.Incarnation, true
			member, _ := table.Find(name)
			if now.Sub(time.UnixMilli(int64(member.DownAt))) >= m.config.Timing.Grace {
				continue
			}
		}
		m.lock.Lock()
		state := m.gossip[name]
		m.lock.Unlock()
		if name == m.config.Node || state.Incarnation != incarnation {
			continue // this node, or one that gossip has never seen: another process might answer
		}
		pings.Go(func() {
			_, err := m.list.Ping(name, gossipAddr(state.Address))
			disproved[i] = up != (err == nil)
		})
	}
	pings.Wait()
	for i, entry := range entries {
		if !disproved[i] {
			confirmed = append(confirmed, entry)
		}
	}
	return confirmed
}

// propose proposes an entry. If that fails, the next round tries again if the entry still applies.
func (m *Membership) propose(ctx context.Context, entry messages.Entry) {
	ctx, cancel := context.WithTimeout(ctx, proposeTimeout)
	defer cancel()
	if err := m.config.Propose(ctx, entry); err != nil {
		return
	}
	fact := messages.Fact{Component: messages.ComponentMembership, At: m.config.Clock()}
	switch entry := entry.(type) {
	case messages.MemberUp:
		fact.Name, fact.Region = messages.FactMemberUp, entry.Region
		fact.Detail = fmt.Sprintf("%s incarnation %d", entry.Name, entry.Incarnation)
	case messages.MemberDown:
		fact.Name = messages.FactMemberDown
		fact.Detail = fmt.Sprintf("%s incarnation %d", entry.Name, entry.Incarnation)
	}
	m.config.Publish(ctx, fact)
}

// gossipAddr is a host:port as a net.Addr.
type gossipAddr string

// Network implements net.Addr.
func (gossipAddr) Network() string { return "tcp" }

// String implements net.Addr.
func (a gossipAddr) String() string { return string(a) }
