package actorhost_test

import (
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"kmsgateway/actors"
	"kmsgateway/cluster"
	"kmsgateway/cluster/transport"
	"kmsgateway/cluster/transport/transporttest"
	"kmsgateway/messages"
)

// networks connects the hosts of a testCluster over TLS on loopback.
type networks struct {
	*transporttest.Network
	lock  sync.Mutex
	nodes map[string]cluster.Network // lock
}

func newNetworks(t *testing.T) *networks {
	n := &networks{Network: transporttest.NewNetwork(t), nodes: map[string]cluster.Network{}}
	// A message is lost if the handshake takes longer, as it can on a busy machine.
	n.Configure = func(config *transport.NetworkConfig) { config.Timeout = 15 * time.Second }
	return n
}

func (n *networks) Start(_ testing.TB, node string) cluster.Messenger {
	opened := n.Open(node)
	n.lock.Lock()
	defer n.lock.Unlock()
	n.nodes[node] = opened
	return opened.Messenger()
}

func (n *networks) Stop(t testing.TB, node string) {
	n.lock.Lock()
	defer n.lock.Unlock()
	if err := n.nodes[node].Close(); err != nil {
		t.Error(err)
	}
}

// UpdateMembers passes a table to all nodes, with the address where each listens or listened last.
func (n *networks) UpdateMembers(table messages.MemberTable) {
	n.lock.Lock()
	defer n.lock.Unlock()
	table.Members = slices.Clone(table.Members)
	for i, member := range table.Members {
		if opened := n.nodes[member.Name]; opened != nil {
			table.Members[i].Address, _ = opened.Addresses()
		}
	}
	for _, opened := range n.nodes {
		opened.UpdateMembers(table)
	}
}

func TestMessagesBetweenNodesOverTheNetwork(t *testing.T) {
	for _, row := range clusterTests {
		t.Run(row.name, func(t *testing.T) {
			c := newTestCluster(t, newNetworks(t))
			row.test(t, c)
			c.close(t)
		})
	}
}

// TestHealthNamesUnreachableNodes closes the port of a node, and opens it again.
func TestHealthNamesUnreachableNodes(t *testing.T) {
	connected := newNetworks(t)
	c := newTestCluster(t, connected)
	table := c.updateMembers(allMembers...)
	number := uint64(1)
	for table.Owner(actors.KindRequest, requestOf(number).String()) != "n2" {
		number++
	}
	connected.Stop(t, "n2")
	c.await(t, "n1 reports n2", func() bool {
		c.nodes["n1"].Send(actors.KindRequest, requestOf(number).String(), decryptOf(number), nil)
		health := c.nodes["n1"].Health()
		return health.Grade == messages.Degraded && strings.Contains(health.Detail, "unreachable: n2")
	})
	connected.Start(t, "n2")
	c.await(t, "n1 reconnects to n2", func() bool {
		return c.nodes["n1"].Health().Grade == messages.Healthy
	})
	c.close(t)
}
