package simulator

import (
	"hash/fnv"
	"sync"
	"sync/atomic"
	"time"
)

// Add returns the link with the problems of another one added.
func (l Link) Add(extra Link) Link {
	return Link{Delay: l.Delay + extra.Delay, Jitter: l.Jitter + extra.Jitter,
		Loss: 1 - (1-l.Loss)*(1-extra.Loss)}
}

const (
	// retransmitAfter is when a lost reliable packet is sent again. It doubles each time, as in TCP.
	retransmitAfter = 200 * time.Millisecond
	// maxRetransmits limits the retransmissions of one packet. Then the connection is broken.
	maxRetransmits = 6
)

// Network connects hosts by name. A host without a process refuses calls; a cut link loses
// everything. It is safe for concurrent use.
type Network struct {
	seed uint64
	base func(from, to string) Link

	mu      sync.Mutex
	hosts   map[string]*host    // guarded by mu
	links   map[[2]string]*link // guarded by mu
	attacks []*coalition        // guarded by mu; replaced, not changed

	observer atomic.Pointer[func(message any)]

	numbers map[string]int // guarded by mu; host numbers, for addresses
	names   map[int]string // guarded by mu
}

// host is a machine. It outlives its processes.
type host struct {
	process *Process // nil while none runs
	frozen  int      // faults that freeze it
	inbox   []func() // packets that arrived while it was frozen or thawing
	outbox  []func()
	thawing bool
}

// link is a directed link with its faults. Its random numbers depend on its own count only, so that
// traffic on other links does not change them.
type link struct {
	base   Link
	extras map[*Link]Link
	cuts   int
	key    uint64
	draws  uint64
}

// newNetwork returns a network without hosts. base returns the healthy link between two hosts.
func newNetwork(seed uint64, base func(from, to string) Link) *Network {
	return &Network{seed: seed, base: base, hosts: map[string]*host{},
		links: map[[2]string]*link{}, numbers: map[string]int{}, names: map[int]string{}}
}

// setObserver sets a function that sees everything that is sent from now on.
func (n *Network) setObserver(observe func(message any)) { n.observer.Store(&observe) }

func (n *Network) observe(message any) {
	if observe := n.observer.Load(); observe != nil {
		(*observe)(message)
	}
}

// host returns the host of a name. The caller holds mu, as for link.
func (n *Network) host(name string) *host {
	h := n.hosts[name]
	if h == nil {
		h = &host{}
		n.hosts[name] = h
	}
	return h
}

func (n *Network) link(from, to string) *link {
	key := [2]string{from, to}
	l := n.links[key]
	if l == nil {
		l = &link{base: n.base(from, to), extras: map[*Link]Link{},
			key: mix(n.seed ^ hashed(from+"\x00"+to))}
		n.links[key] = l
	}
	return l
}

// Cut cuts a directed link until heal. A link with several cuts works again after the last heal.
func (n *Network) Cut(from, to string) (heal func()) {
	n.mu.Lock()
	defer n.mu.Unlock()
	l := n.link(from, to)
	l.cuts++
	return sync.OnceFunc(func() {
		n.mu.Lock()
		defer n.mu.Unlock()
		l.cuts--
	})
}

// Degrade adds delay, jitter and loss to a directed link until heal.
func (n *Network) Degrade(from, to string, extra Link) (heal func()) {
	n.mu.Lock()
	defer n.mu.Unlock()
	l, key := n.link(from, to), &extra
	l.extras[key] = extra
	return func() {
		n.mu.Lock()
		defer n.mu.Unlock()
		delete(l.extras, key)
	}
}

// Freeze queues all packets from and to a host until thaw, which delivers them at once and in
// order. The timers of its process still fire: synctest cannot stop them.
func (n *Network) Freeze(name string) (thaw func()) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.host(name).frozen++
	return sync.OnceFunc(func() { n.thaw(name) })
}

// thaw delivers the queued packets. Packets that arrive during this are queued behind them.
func (n *Network) thaw(name string) {
	n.mu.Lock()
	h := n.host(name)
	h.frozen--
	if h.frozen > 0 || h.thawing {
		n.mu.Unlock()
		return
	}
	h.thawing = true
	for h.frozen == 0 && len(h.inbox)+len(h.outbox) > 0 {
		next := append(h.inbox, h.outbox...)
		h.inbox, h.outbox = nil, nil
		n.mu.Unlock()
		for _, deliver := range next {
			deliver()
		}
		n.mu.Lock()
	}
	h.thawing = false
	n.mu.Unlock()
}

// flow keeps the packets of one connection in order. If one is lost after all retransmissions, the
// flow is stalled and delivers nothing more.
type flow struct {
	order sync.Mutex // held during a delivery, which must not wait

	mu    sync.Mutex // locked after order and Network.mu
	queue []packet   // guarded by mu; in flight, in order

	last    time.Time // guarded by Network.mu; arrival of the newest packet
	stalled bool      // guarded by Network.mu
}

// broken reports whether the flow is stalled.
func (f *flow) broken(n *Network) bool {
	n.mu.Lock()
	defer n.mu.Unlock()
	return f.stalled
}

// deliverNext delivers the oldest packet in flight. Each packet has a timer; timers that are due at
// the same time may fire in any order, so a timer does not belong to a certain packet.
func (f *flow) deliverNext(n *Network) {
	f.order.Lock()
	defer f.order.Unlock()
	f.mu.Lock()
	next := f.queue[0]
	f.queue = f.queue[1:]
	f.mu.Unlock()
	n.arrive(next)
}

// packet is one message in flight.
type packet struct {
	from     string
	sender   *Process // nil if the host itself sends it
	to       string
	flow     *flow          // nil if order does not matter
	reliable bool           // retransmitted when lost
	held     time.Duration  // by a strategy
	deliver  func(*Process) // called with the receiving process, nil if none runs; must not wait
}

// send sends a packet. It does not wait.
func (n *Network) send(p packet) {
	n.mu.Lock()
	defer n.mu.Unlock()
	source := n.host(p.from)
	if p.sender != nil && source.process != p.sender {
		return // the process has ended
	}
	if source.frozen > 0 {
		source.outbox = append(source.outbox, func() { n.send(p) })
		return
	}
	delay, arrives := n.link(p.from, p.to).draw(p.reliable)
	delay += p.held
	on := p.flow
	if on == nil {
		if arrives {
			time.AfterFunc(delay, func() { n.arrive(p) })
		}
		return
	}
	if on.stalled = on.stalled || !arrives; on.stalled {
		return
	}
	now := time.Now()
	if due := now.Add(delay); on.last.Before(due) {
		on.last = due
	}
	on.mu.Lock()
	on.queue = append(on.queue, p)
	on.mu.Unlock()
	time.AfterFunc(on.last.Sub(now), func() { on.deliverNext(n) })
}

// arrive delivers a packet, or queues it if the host is frozen.
func (n *Network) arrive(p packet) {
	n.mu.Lock()
	h := n.host(p.to)
	if h.frozen > 0 || h.thawing {
		h.inbox = append(h.inbox, func() { n.deliver(p) })
		n.mu.Unlock()
		return
	}
	n.mu.Unlock()
	n.deliver(p)
}

func (n *Network) deliver(p packet) {
	n.mu.Lock()
	process := n.host(p.to).process
	n.mu.Unlock()
	p.deliver(process)
}

// draw returns the delay of one packet and whether it arrives.
func (l *link) draw(reliable bool) (delay time.Duration, arrives bool) {
	now := l.base
	for _, extra := range l.extras {
		now = now.Add(extra)
	}
	delay = now.Delay + time.Duration(l.next()*float64(now.Jitter))
	if l.cuts > 0 {
		return 0, false
	}
	wait := retransmitAfter
	for range maxRetransmits {
		if l.next() >= now.Loss {
			return delay, true
		}
		if !reliable {
			return 0, false
		}
		delay += wait
		wait *= 2
	}
	return 0, false
}

// next returns a random number in [0, 1).
func (l *link) next() float64 {
	l.draws++
	return float64(mix(l.key+l.draws*0x9e3779b97f4a7c15)>>11) / (1 << 53)
}

// mix is the output function of splitmix64.
func mix(x uint64) uint64 {
	x ^= x >> 30
	x *= 0xbf58476d1ce4e5b9
	x ^= x >> 27
	x *= 0x94d049bb133111eb
	return x ^ x>>31
}

func hashed(text string) uint64 {
	h := fnv.New64a()
	_, _ = h.Write([]byte(text)) // never fails
	return h.Sum64()
}
