package actorhost_test

import (
	"context"
	"fmt"
	"math/rand/v2"
	"reflect"
	"testing"
	"testing/synctest"
	"time"

	"github.com/asynkron/protoactor-go/actor"

	"kmsgateway/actors"
	"kmsgateway/cluster"
	"kmsgateway/cluster/actorhost"
	"kmsgateway/cluster/transport/transporttest"
	"kmsgateway/messages"
)

// clusterTests run with each implementation of messengers.
var clusterTests = []struct {
	name string
	test func(*testing.T, *testCluster)
}{
	{"messages reach the node of the actor", messagesReachTheOwner},
	{"responses reach the sender", responsesReachTheSender},
	{"singletons follow the leader", singletonsFollowTheLeader},
	{"other messages are refused", otherMessagesAreRefused},
	{"the actors of a failed node are activated elsewhere", actorsOfFailedNodesMove},
	{"rebalancing stops moved actors", rebalancingStopsMovedActors},
}

const requests = 30 // of each test

// runInMemory runs a test in virtual time with messages in memory.
func runInMemory(t *testing.T, m *memoryMessengers, test func(*testing.T, *testCluster)) {
	synctest.Test(t, func(t *testing.T) {
		m.random = rand.New(rand.NewPCG(1, 2)).Float64
		m.endpoints, m.sent = map[string]*memoryMessenger{}, map[string][]int{}
		c := newTestCluster(t, m)
		test(t, c)
		c.close(t)
		transporttest.Wait(time.Second) // delayed messages are dropped
	})
}

func TestMessagesBetweenNodesInMemory(t *testing.T) {
	for _, row := range clusterTests {
		t.Run(row.name, func(t *testing.T) {
			runInMemory(t, &memoryMessengers{delay: 5 * time.Millisecond}, row.test)
		})
	}
}

func messagesReachTheOwner(t *testing.T, c *testCluster) {
	table := c.updateMembers(allMembers...)
	for n := range uint64(requests) {
		from := fmt.Sprintf("n%d", n%3+1)
		c.nodes[from].Send(actors.KindRequest, requestOf(n).String(), decryptOf(n), nil)
	}
	for n := range uint64(requests) {
		id := requestOf(n).String()
		owner := table.Owner(actors.KindRequest, id)
		c.await(t, id+" is received on "+owner, func() bool {
			return c.count(owner, actors.KindRequest, id, "Decrypt") == 1
		})
		if count := c.countAll(actors.KindRequest, id, "Started"); count != 1 {
			t.Errorf("%s was activated %d times", id, count)
		}
	}
}

func responsesReachTheSender(t *testing.T, c *testCluster) {
	table := c.updateMembers(allMembers...)
	proxy := table.Owner(usKind, "1")
	if proxy == "n1" {
		t.Fatal("the proxies of us live in eu")
	}
	remote := 0
	for n := range uint64(requests) {
		id := requestOf(n).String()
		owner := table.Owner(actors.KindRequest, id)
		if owner != proxy {
			remote++
		}
		c.nodes["n1"].Send(actors.KindRequest, id, decryptOf(n), nil)
		c.await(t, id+" has its share", func() bool {
			return c.count(owner, actors.KindRequest, id, "Signed") == 1
		})
	}
	if got := c.count(proxy, usKind, "1", "SignShare"); got != requests || remote == 0 {
		t.Errorf("the proxy received %d requests of %d, %d of them from other nodes", got, requests, remote)
	}
}

func singletonsFollowTheLeader(t *testing.T, c *testCluster) {
	c.updateMembers(allMembers...)
	for _, leader := range []string{"n1", "n3"} {
		c.setLeader(leader)
		for _, s := range c.nodes {
			s.Send(actors.KindDispatch, "", deferredOf(1), nil)
		}
		c.await(t, leader+" receives all three", func() bool {
			return c.count(leader, actors.KindDispatch, "", "DecryptDeferred") == 3
		})
	}
	c.setLeader("")
	c.nodes["n2"].Send(actors.KindDispatch, "", deferredOf(1), nil)
	c.awaitHealth(t, "n2", "1 messages dropped")
	if received := c.countAll(actors.KindDispatch, "", "DecryptDeferred"); received != 6 {
		t.Errorf("%d messages were received, want 6", received)
	}
}

func otherMessagesAreRefused(t *testing.T, c *testCluster) {
	table := c.updateMembers(allMembers...)
	raw := func(e messages.Envelope) []byte {
		encoded, err := messages.EncodeEnvelope(e)
		if err != nil {
			t.Fatal(err)
		}
		return encoded
	}
	id := requestOwnedBy(table, "n2")
	share := messages.ShareRefused{Request: id, Party: 1, Code: messages.CodeDeadline}
	for _, row := range [][]byte{
		nil,
		[]byte("garbage"),
		make([]byte, 1000),
		raw(messages.Envelope{Kind: actors.KindRequest, ID: id.String(), Message: settleOf(1)}),
		raw(messages.Envelope{Kind: actors.KindRequest, ID: id.String(), Message: share}),
		raw(messages.Envelope{Kind: actors.KindDispatch, Message: messages.Closed{Request: id,
			Outcome: messages.OutcomeExpired}}),
		raw(messages.Envelope{Kind: usKind, ID: "1", Message: signShareOf(1), SenderNode: "n3",
			SenderID: "place/request/1#1"}),
		raw(messages.Envelope{Kind: usKind, ID: "1", Message: signShareOf(1), SenderNode: "n2",
			SenderID: "place"}),
		raw(messages.Envelope{ID: "place", Message: decryptOf(1)}),
	} {
		c.nodes["n1"].messenger.Send("n2", row)
	}
	c.awaitHealth(t, "n2", "9 refused")
	// These are well-formed, but the mailboxes accept no responses.
	for _, mailbox := range []string{"place", "deadletter", "place/kms@us/1#1", "unknown"} {
		c.nodes["n1"].messenger.Send("n2", raw(messages.Envelope{ID: mailbox, Message: share}))
	}
	c.awaitHealth(t, "n2", "4 messages dropped")
	// Other messages are not sent either.
	for _, message := range []any{"text", &actor.Stop{}, &actor.PoisonPill{}, messages.Unwound{}, nil} {
		c.nodes["n1"].Send(actors.KindRequest, id.String(), message, nil)
	}
	c.nodes["n1"].system.Root.Send(actor.NewPID("n2", "place"), &actor.PoisonPill{})
	c.nodes["n1"].system.Root.Stop(actor.NewPID("n2", "place"))
	c.awaitHealth(t, "n1", "7 refused")

	c.nodes["n1"].Send(actors.KindRequest, id.String(), decryptOf(id.Number), nil)
	c.await(t, "n2 still works", func() bool {
		return c.count("n2", actors.KindRequest, id.String(), "Signed") == 1
	})
}

// requestOwnedBy returns a request whose actor lives on a node.
func requestOwnedBy(table *actorhost.Placement, node string) messages.RequestID {
	for n := uint64(1); ; n++ {
		if table.Owner(actors.KindRequest, requestOf(n).String()) == node {
			return requestOf(n)
		}
	}
}

func actorsOfFailedNodesMove(t *testing.T, c *testCluster) {
	before := c.updateMembers(allMembers...)
	sendAll := func() {
		for n := range uint64(requests) {
			c.nodes["n1"].Send(actors.KindRequest, requestOf(n).String(), decryptOf(n), nil)
		}
	}
	shares := func(table *actorhost.Placement, moved bool) {
		for n := range uint64(requests) {
			id := requestOf(n).String()
			owner := table.Owner(actors.KindRequest, id)
			if moved && before.Owner(actors.KindRequest, id) == owner {
				continue
			}
			c.await(t, id+" has a share on "+owner, func() bool {
				return c.count(owner, actors.KindRequest, id, "Signed") > 0
			})
		}
	}
	sendAll()
	shares(before, false)
	c.kill(t, "n2")
	after := c.updateMembers("n1@eu", "-n2@us", "n3@us")
	sendAll()
	shares(after, true)
	if got := after.Owner(usKind, "1"); got != "n3" {
		t.Errorf("the proxy lives on %s", got)
	}
}

func rebalancingStopsMovedActors(t *testing.T, c *testCluster) {
	c.updateMembers("n1@eu", "-n2@us", "-n3@us")
	for n := range uint64(requests) {
		c.nodes["n1"].Send(actors.KindRequest, requestOf(n).String(), decryptOf(n), nil)
	}
	c.await(t, "all live on n1", func() bool {
		active, _ := c.nodes["n1"].Counts()
		return active == requests+1 && c.count("n1", usKind, "1", "SignShare") == requests
	})
	table := c.updateMembers(allMembers...)
	stay := 0
	for n := range uint64(requests) {
		if table.Owner(actors.KindRequest, requestOf(n).String()) == "n1" {
			stay++
		}
	}
	if stay == 0 || stay == requests {
		t.Fatalf("%d of %d stay", stay, requests)
	}
	c.await(t, "only its own live on n1", func() bool {
		active, _ := c.nodes["n1"].Counts()
		return active == stay
	})
	for n := range uint64(requests) {
		id := requestOf(n).String()
		stopped := c.count("n1", actors.KindRequest, id, "Stopped") == 1
		if stays := table.Owner(actors.KindRequest, id) == "n1"; stays == stopped {
			t.Errorf("%s stays: %t, was stopped: %t", id, stays, stopped)
		}
	}
}

func TestMovedActorStopsOnlyWhenIdle(t *testing.T) {
	runInMemory(t, &memoryMessengers{}, func(t *testing.T, c *testCluster) {
		id := requestOwnedBy(c.updateMembers(allMembers...), "n2")
		c.updateMembers("n1@eu", "-n2@us", "-n3@us")
		n1 := c.nodes["n1"]
		n1.Send(actors.KindRequest, id.String(), decryptOf(id.Number), nil)
		c.updateMembers(allMembers...)
		self := n1.system.NewLocalPID("place/request/" + id.String() + "#1")
		for range 20 {
			transporttest.Wait(900 * time.Millisecond)
			n1.system.Root.Send(self, messages.Attested{}) // as its workers do
		}
		c.await(t, "it received all messages and was not stopped", func() bool {
			return c.count("n1", actors.KindRequest, id.String(), "Attested") == 20
		})
		c.updateMembers("n1@eu", "-n2@us", "-n3@us") // it belongs to n1 again
		transporttest.Wait(time.Minute)
		n1.system.Root.Send(self, messages.Attested{})
		c.await(t, "it is still there", func() bool {
			return c.count("n1", actors.KindRequest, id.String(), "Attested") == 21
		})
		c.updateMembers(allMembers...)
		transporttest.Wait(4 * time.Second)
		c.await(t, "it stops", func() bool {
			return c.count("n1", actors.KindRequest, id.String(), "Stopped") == 1
		})
	})
}

func TestRetriesSucceedDespiteLossDuplicationAndDelay(t *testing.T) {
	runInMemory(t, &memoryMessengers{loss: 0.3, duplicate: 0.3, delay: 300 * time.Millisecond},
		func(t *testing.T, c *testCluster) {
			table := c.updateMembers(allMembers...)
			for n := range uint64(requests) {
				id := requestOf(n).String()
				owner := table.Owner(actors.KindRequest, id)
				tries := 0
				for c.count(owner, actors.KindRequest, id, "Signed") == 0 {
					if tries++; tries > 100 {
						t.Fatalf("%s has no share after %d tries", id, tries)
					}
					c.nodes["n1"].Send(actors.KindRequest, id, decryptOf(n), nil)
					transporttest.Wait(time.Second)
				}
				if count := c.countAll(actors.KindRequest, id, "Started"); count != 1 {
					t.Errorf("%s was activated %d times", id, count)
				}
			}
		})
}

func TestEachNodeGetsOneMessageForAllItsActors(t *testing.T) {
	m := &memoryMessengers{}
	runInMemory(t, m, func(t *testing.T, c *testCluster) {
		table := c.updateMembers(allMembers...)
		all := []actors.Message{{Kind: actors.KindRequest, ID: requestOwnedBy(table, "n2").String(),
			Body: "it is refused, and the others arrive"}}
		owned := map[string]int{}
		for n := uint64(1); n <= requests; n++ {
			id := requestOf(n).String()
			all = append(all, actors.Message{Kind: actors.KindRequest, ID: id,
				Body: messages.Closed{Request: requestOf(n), Outcome: messages.OutcomeExpired}})
			owned[table.Owner(actors.KindRequest, id)]++
		}
		c.nodes["n1"].SendAll(all)
		for _, one := range all[1:] {
			c.await(t, one.ID+" has its part", func() bool {
				return c.count(table.Owner(one.Kind, one.ID), one.Kind, one.ID, "Closed") == 1
			})
		}
		want := map[string][]int{"n1 n2": {owned["n2"]}, "n1 n3": {owned["n3"]}}
		if !reflect.DeepEqual(m.sent, want) {
			t.Errorf("envelopes in each message: %v, want %v", m.sent, want)
		}
	})
}

// A response is only for the activation that sent the request: a later one would not know it.
func TestResponseToStoppedActorIsDropped(t *testing.T) {
	runInMemory(t, &memoryMessengers{}, func(t *testing.T, c *testCluster) {
		table := c.updateMembers(allMembers...)
		proxy := table.Owner(usKind, "1")
		id := requestOwnedBy(table, "n1")
		m := c.messengers.(*memoryMessengers)
		c.nodes["n1"].Send(actors.KindRequest, id.String(), decryptOf(id.Number), nil)
		c.await(t, "it has its share", func() bool {
			return c.count("n1", actors.KindRequest, id.String(), "Signed") == 1
		})
		m.lock.Lock()
		m.delay = 4 * time.Second // the first random factors are above 0.25
		m.lock.Unlock()
		c.nodes["n1"].Send(actors.KindRequest, id.String(), decryptOf(id.Number), nil)
		c.nodes["n1"].Send(actors.KindRequest, id.String(),
			messages.Closed{Request: id, Outcome: messages.OutcomeExpired}, nil)
		c.await(t, "the proxy gets the second request", func() bool {
			return c.count(proxy, usKind, "1", "SignShare") == 2
		})
		c.awaitHealth(t, "n1", "1 messages dropped")
		if active, _ := c.nodes["n1"].Counts(); active != 0 {
			t.Errorf("%d actors active: the response activated one", active)
		}
	})
}

func TestActorsAreLocalWithoutMembersUp(t *testing.T) {
	runInMemory(t, &memoryMessengers{}, func(t *testing.T, c *testCluster) {
		c.nodes["n1"].Send(actors.KindRequest, "1-1-00", decryptOf(1), nil)
		c.await(t, "it has its share here", func() bool {
			return c.count("n1", actors.KindRequest, "1-1-00", "Signed") == 1
		})
		c.updateMembers("-n1", "-n2", "-n3") // an old table, read at startup
		c.nodes["n1"].Send(actors.KindRequest, "1-1-01", decryptOf(2), nil)
		c.await(t, "it has its share here too", func() bool {
			return c.count("n1", actors.KindRequest, "1-1-01", "Signed") == 1
		})
	})
}

func TestNewRequiresTheNameOfTheActorSystem(t *testing.T) {
	for system, self := range map[string]string{"n1": "n2", "": "n1", "n2": ""} {
		_, err := actorhost.New(actorhost.Config{System: cluster.NewSystem(system), Self: self,
			Messenger: &memoryMessenger{network: &memoryMessengers{}}, Publish: func(context.Context, messages.Fact) {}})
		if err == nil {
			t.Errorf("node %q created a host in the actor system of %q", self, system)
		}
	}
}
