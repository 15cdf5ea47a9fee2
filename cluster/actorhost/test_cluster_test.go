package actorhost_test

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/asynkron/protoactor-go/actor"

	"kmsgateway/actors"
	"kmsgateway/cluster"
	"kmsgateway/cluster/actorhost"
	"kmsgateway/cluster/transport/transporttest"
	"kmsgateway/messages"
)

// allMembers lists the nodes of a testCluster as name@region.
var allMembers = []string{"n1@eu", "n2@us", "n3@us"}

// usKind is the kind of the KMS proxies that the test requests call.
var usKind = actors.KindKMS("us")

// messengers connects the hosts of a testCluster.
type messengers interface {
	Start(t testing.TB, node string) cluster.Messenger
	Stop(t testing.TB, node string)
	UpdateMembers(table messages.MemberTable)
}

// testNode is one node of a testCluster.
type testNode struct {
	*actorhost.Host
	node      string
	system    *actor.ActorSystem
	messenger cluster.Messenger
}

// testCluster is three hosts and a record of what their actors received. A request actor calls a
// proxy for each Decrypt.
type testCluster struct {
	messengers messengers
	nodes      map[string]*testNode

	lock     sync.Mutex
	leader   string         // lock
	received map[string]int // lock; by "node kind id what"
	changed  chan struct{}  // lock; closed and replaced at every change
}

func newTestCluster(t testing.TB, messengers messengers) *testCluster {
	c := &testCluster{messengers: messengers, nodes: map[string]*testNode{}, received: map[string]int{},
		changed: make(chan struct{})}
	for _, text := range allMembers {
		node, _, _ := strings.Cut(text, "@")
		c.nodes[node] = c.open(t, node)
	}
	return c
}

func (c *testCluster) open(t testing.TB, node string) *testNode {
	t.Helper()
	s := &testNode{node: node, system: cluster.NewSystem(node), messenger: c.messengers.Start(t, node)}
	var err error
	s.Host, err = actorhost.New(actorhost.Config{System: s.system, Self: node,
		Messenger: s.messenger, Leader: c.currentLeader, Publish: func(context.Context, messages.Fact) {}})
	if err != nil {
		t.Fatal(err)
	}
	for kind, receive := range map[string]func(actor.Context, string, string, *testNode){
		actors.KindRequest: c.request, usKind: c.proxy} {
		if err := s.Register(actors.Kind{Name: kind, Idle: time.Hour, New: func(id string) actor.Actor {
			return actor.ReceiveFunc(func(ctx actor.Context) {
				c.record(node, kind, id, ctx.Message())
				receive(ctx, kind, id, s)
			})
		}}); err != nil {
			t.Fatal(err)
		}
	}
	s.Bind(actors.KindDispatch, s.system.Root.Spawn(actor.PropsFromFunc(func(ctx actor.Context) {
		c.record(node, actors.KindDispatch, "", ctx.Message())
	})))
	return s
}

// close stops all hosts, and then their messengers.
func (c *testCluster) close(t testing.TB) {
	t.Helper()
	for node, s := range c.nodes {
		if err := s.Stop(context.Background()); err != nil {
			t.Error(err)
		}
		c.messengers.Stop(t, node)
	}
}

// kill stops a node and its messenger.
func (c *testCluster) kill(t testing.TB, node string) {
	t.Helper()
	c.messengers.Stop(t, node)
	if err := c.nodes[node].Stop(context.Background()); err != nil {
		t.Error(err)
	}
	delete(c.nodes, node)
}

// updateMembers sets the member table of all hosts.
func (c *testCluster) updateMembers(members ...string) *actorhost.Placement {
	table := transporttest.MemberTable(members...)
	c.messengers.UpdateMembers(table)
	for _, s := range c.nodes {
		s.UpdateMembers(table)
	}
	return actorhost.NewPlacement(table)
}

func (c *testCluster) setLeader(node string) {
	c.lock.Lock()
	defer c.lock.Unlock()
	c.leader = node
}

func (c *testCluster) currentLeader() string {
	c.lock.Lock()
	defer c.lock.Unlock()
	return c.leader
}

func (c *testCluster) request(ctx actor.Context, _, _ string, s *testNode) {
	switch message := ctx.Message().(type) {
	case messages.Decrypt:
		s.Send(usKind, "1", signShareOf(message.Requested.Request.Number), ctx.Self())
	case messages.Closed:
		ctx.Stop(ctx.Self())
	}
}

func (c *testCluster) proxy(ctx actor.Context, _, _ string, _ *testNode) {
	if message, ok := ctx.Message().(messages.SignShare); ok && ctx.Sender() != nil {
		ctx.Send(ctx.Sender(), messages.Signed{Request: message.Request, Party: 1, Epoch: 1,
			Kind: messages.ShareOfKeys, Shares: [][]byte{make([]byte, 96)}, Signature: make([]byte, 64)})
	}
}

func (c *testCluster) record(node, kind, id string, message any) {
	c.lock.Lock()
	defer c.lock.Unlock()
	_, what, _ := strings.Cut(fmt.Sprintf("%T", message), ".")
	c.received[strings.Join([]string{node, kind, id, what}, " ")]++
	close(c.changed)
	c.changed = make(chan struct{})
}

// count returns handler often an actor on a node received a message.
func (c *testCluster) count(node, kind, id, what string) int {
	c.lock.Lock()
	defer c.lock.Unlock()
	return c.received[strings.Join([]string{node, kind, id, what}, " ")]
}

// countAll returns handler often an actor received a message, on all nodes together.
func (c *testCluster) countAll(kind, id, what string) (count int) {
	c.lock.Lock()
	defer c.lock.Unlock()
	for key, n := range c.received {
		if strings.HasSuffix(key, strings.Join([]string{"", kind, id, what}, " ")) {
			count += n
		}
	}
	return count
}

// await waits until a condition holds. It is checked at each received message, and every 20 ms.
func (c *testCluster) await(t testing.TB, what string, condition func() bool) {
	t.Helper()
	timeout := time.After(20 * time.Second)
	for {
		c.lock.Lock()
		changed := c.changed
		c.lock.Unlock()
		if condition() {
			return
		}
		select {
		case <-changed:
		case <-time.After(20 * time.Millisecond):
		case <-timeout:
			t.Fatalf("timeout: %s", what)
		}
	}
}

// awaitHealth waits until a host's health contains text.
func (c *testCluster) awaitHealth(t testing.TB, node, text string) {
	t.Helper()
	c.await(t, node+" health: "+text, func() bool {
		return strings.Contains(c.nodes[node].Health().Detail, text)
	})
}

func requestOf(n uint64) messages.RequestID { return messages.RequestID{Chain: 1, Number: n} }

func decryptOf(n uint64) messages.Decrypt {
	return messages.Decrypt{Attempt: 1, Budget: time.Minute, Requested: messages.Requested{
		Request: requestOf(n), Handles: make([]messages.Handle, 1),
		RegisteredAt: []messages.Height{1}, Options: messages.Options{Proof: messages.ProofQuorum},
		Log: messages.LogRef{Block: messages.BlockRef{Number: 1}}}}
}

func signShareOf(n uint64) messages.SignShare {
	return messages.SignShare{
		Ask:    messages.Ask{Request: requestOf(n), Party: 1, Epoch: 1, Budget: time.Minute},
		Log:    messages.LogRef{Block: messages.BlockRef{Number: 1}},
		Inputs: make([]messages.InputHint, 1)}
}

func deferredOf(n uint64) messages.DecryptDeferred {
	return messages.DecryptDeferred{Request: requestOf(n), Attempt: 1,
		Code: messages.CodeBelowThreshold}
}

func settleOf(n uint64) messages.Settle {
	return messages.Settle{Requested: decryptOf(n).Requested,
		Outcomes: []messages.HandleOutcome{{Status: messages.StatusOpened}}}
}

// memoryMessengers connects hosts in memory. It may lose, duplicate and delay envelopes.
type memoryMessengers struct {
	loss, duplicate float64       // shares of all envelopes
	delay           time.Duration // at most

	lock      sync.Mutex
	random    func() float64 // lock
	endpoints map[string]*memoryMessenger
	sent      map[string][]int // lock; by "from to", the number of envelopes in each message
}

// memoryMessenger is the Messenger of one host.
type memoryMessenger struct {
	network *memoryMessengers
	node    string
	handler func(from string, envelope []byte)
}

func (m *memoryMessengers) Start(_ testing.TB, node string) cluster.Messenger {
	m.lock.Lock()
	defer m.lock.Unlock()
	p := &memoryMessenger{network: m, node: node, handler: func(string, []byte) {}}
	m.endpoints[node] = p
	return p
}

func (m *memoryMessengers) Stop(_ testing.TB, node string) {
	m.lock.Lock()
	defer m.lock.Unlock()
	delete(m.endpoints, node)
}

func (m *memoryMessengers) UpdateMembers(messages.MemberTable) {}

// OnMessage implements cluster.Messenger.
func (p *memoryMessenger) OnMessage(handler func(from string, envelope []byte)) {
	p.network.lock.Lock()
	defer p.network.lock.Unlock()
	p.handler = handler
}

// Send implements cluster.Messenger.
func (p *memoryMessenger) Send(node string, envelopes ...[]byte) {
	p.network.lock.Lock()
	defer p.network.lock.Unlock()
	if p.network.endpoints[p.node] != p || p.network.random() < p.network.loss {
		return
	}
	p.network.sent[p.node+" "+node] = append(p.network.sent[p.node+" "+node], len(envelopes))
	copies := 1
	if p.network.random() < p.network.duplicate {
		copies = 2
	}
	for range copies {
		delay := time.Duration(p.network.random() * float64(p.network.delay))
		time.AfterFunc(delay, func() {
			for _, envelope := range envelopes {
				p.network.deliver(p.node, node, envelope)
			}
		})
	}
}

func (m *memoryMessengers) deliver(from, to string, envelope []byte) {
	m.lock.Lock()
	p := m.endpoints[to]
	m.lock.Unlock()
	if p != nil {
		p.handler(from, envelope)
	}
}
