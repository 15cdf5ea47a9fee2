package transport_test

import (
	"crypto/tls"
	"encoding/binary"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"kmsgateway/cluster"
	"kmsgateway/cluster/transport"
	"kmsgateway/cluster/transport/transporttest"
	"kmsgateway/messages"
)

// lossy is what a Messenger says of the messages that did not arrive.
type lossy interface {
	Lost() int64
	Unreached() []string
}

// collect returns the messages that a node receives, as "sender text".
func collect(node cluster.Network) <-chan string {
	got := make(chan string, 4096)
	node.Messenger().OnMessage(func(from string, envelope []byte) { got <- from + " " + string(envelope) })
	return got
}

// sendUntilReceived sends a message from n1 to n2 repeatedly until it arrives.
func sendUntilReceived(t *testing.T, n1 cluster.Network, message string, got <-chan string) {
	t.Helper()
	timeout := time.After(20 * time.Second)
	for {
		n1.Messenger().Send("n2", []byte(message))
		select {
		case received := <-got:
			if received == "n1 "+message {
				return
			}
		case <-time.After(50 * time.Millisecond):
		case <-timeout:
			t.Fatalf("%q was not received", message)
		}
	}
}

func TestMessagesKeepTheirOrder(t *testing.T) {
	nodes := transporttest.NewNetwork(t).OpenAll("n1", "n2")
	got := collect(nodes["n2"])
	const total, ahead = 3000, 900 // fewer than may be queued
	next := 0
	receive := func() {
		select {
		case received := <-got:
			if want := fmt.Sprintf("n1 %d", next); received != want {
				t.Fatalf("received %q, want %q", received, want)
			}
			next++
		case <-time.After(20 * time.Second):
			t.Fatalf("received %d messages of %d", next, total)
		}
	}
	for message := range total {
		nodes["n1"].Messenger().Send("n2", fmt.Appendf(nil, "%d", message))
		if message-next >= ahead {
			receive()
		}
	}
	for next < total {
		receive()
	}
	if lost := nodes["n1"].Messenger().(lossy).Lost(); lost != 0 {
		t.Errorf("%d messages were lost", lost)
	}
}

func TestMessagesOfAnySizeArrive(t *testing.T) {
	nodes := transporttest.NewNetwork(t).OpenAll("n1", "n2")
	got := collect(nodes["n2"])
	sizes := []int{1, 100, messages.MaxEnvelope, 5000, messages.MaxEnvelope, 7}
	together := [][]byte{make([]byte, messages.MaxEnvelope+1)} // it alone is lost
	for _, size := range sizes {
		envelope := []byte(strings.Repeat("x", size))
		nodes["n1"].Messenger().Send("n2", envelope)
		together = append(together, envelope)
	}
	nodes["n1"].Messenger().Send("n2", together...)
	for _, size := range slices.Repeat(sizes, 2) {
		if received := <-got; len(received) != len("n1 ")+size {
			t.Errorf("received %d bytes, want %d", len(received)-len("n1 "), size)
		}
	}
}

func TestMessagesGoOnlyToMembers(t *testing.T) {
	network := transporttest.NewNetwork(t)
	nodes := network.OpenAll("n1", "n2")
	got, own := collect(nodes["n2"]), collect(nodes["n1"])
	from := nodes["n1"].Messenger()
	from.Send("n9", []byte("unknown node"))
	from.Send("n1", []byte("to myself"))
	from.Send("n2", make([]byte, messages.MaxEnvelope+1))
	if lost := from.(lossy).Lost(); lost != 3 {
		t.Errorf("%d messages were refused, want 3", lost)
	}
	from.Send("n2", []byte("first"))
	if received := <-got; received != "n1 first" || len(own) > 0 {
		t.Errorf("received %q, and n1 %d messages", received, len(own))
	}
	// Another node listens at the address of n2.
	if err := nodes["n2"].Close(); err != nil {
		t.Fatal(err)
	}
	other := network.OpenAs("n2", network.Authority.Issue(t, "n3", "node", time.Hour))
	other.UpdateMembers(network.Table("n1", "n2"))
	wrong := collect(other)
	transporttest.Eventually(t, 20*time.Second, "n2 is unreachable", func() bool {
		from.Send("n2", []byte("second"))
		return slices.Equal(from.(lossy).Unreached(), []string{"n2"})
	})
	if len(wrong) > 0 {
		t.Error("a message reached the wrong node")
	}
}

// TestMessagesComeOnlyFromMembers has n3 send, whom n2 does not know or knows as down.
func TestMessagesComeOnlyFromMembers(t *testing.T) {
	network := transporttest.NewNetwork(t)
	nodes := network.OpenAll("n1", "n2", "n3")
	got := collect(nodes["n2"])
	address, _ := nodes["n2"].Addresses()
	config := network.Authority.ClientConfig(network.Authority.Issue(t, "n3", "node", time.Hour), "n2")
	config.NextProtos = []string{"kmsgateway-actors"}
	conn, err := tls.Dial("tcp", address, config)
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	// The answer to a probe shows that the message before it was handled.
	send := func(text string) {
		t.Helper()
		message := append(binary.BigEndian.AppendUint32(nil, uint32(len(text))), text...)
		if _, err := conn.Write(append(message, 0xff, 0xff, 0xff, 0xff)); err != nil {
			t.Fatal(err)
		}
		if _, err := conn.Read(make([]byte, 1)); err != nil {
			t.Fatal(err)
		}
	}
	send("member")
	if received := <-got; received != "n3 member" {
		t.Errorf("received %q", received)
	}
	down := network.Table("n1", "n2", "n3")
	down.Members[2].Down = true
	for _, table := range []messages.MemberTable{network.Table("n1", "n2"), down} {
		nodes["n2"].UpdateMembers(table)
		send("stranger")
		if len(got) > 0 {
			t.Errorf("received %q", <-got)
		}
	}
	sendUntilReceived(t, nodes["n1"], "still working", got)
}

func TestMessagesOfRevokedNodesAreRefused(t *testing.T) {
	network := transporttest.NewNetwork(t)
	network.Configure = func(config *transport.NetworkConfig) {
		if config.Node == "n1" {
			config.Check = nil // it does not know of the revocation
		}
	}
	nodes := network.OpenAll("n1", "n2")
	got, back := collect(nodes["n2"]), collect(nodes["n1"])
	sendUntilReceived(t, nodes["n1"], "before", got)
	network.Revoke("n1")
	nodes["n1"].Messenger().Send("n2", []byte("after"))
	network.WaitFact(messages.FactMemberRefused)
	nodes["n2"].Messenger().Send("n1", []byte("after"))
	transporttest.Eventually(t, 20*time.Second, "n2 sends nothing to n1", func() bool {
		return nodes["n2"].Messenger().(lossy).Lost() > 0
	})
	for len(got) > 0 {
		if received := <-got; received == "n1 after" {
			t.Error("a message of a revoked node arrived")
		}
	}
	if len(back) > 0 {
		t.Error("a message was sent to a revoked node")
	}
}

func TestSendDropsMessagesInsteadOfBlocking(t *testing.T) {
	network := transporttest.NewNetwork(t)
	nodes := network.OpenAll("n1", "n2")
	network.Disconnect("n1", "n2") // dialing blocks
	const total = 3000
	start := time.Now()
	for range total {
		nodes["n1"].Messenger().Send("n2", []byte("hello"))
	}
	if took := time.Since(start); took > time.Second {
		t.Errorf("sending %d messages took %s", total, took)
	}
	n1 := nodes["n1"].Messenger().(lossy)
	if lost := n1.Lost(); lost < total-2*1024 {
		t.Errorf("only %d of %d messages were dropped", lost, total)
	}
	transporttest.Eventually(t, 20*time.Second, "all messages are dropped", func() bool { return n1.Lost() == total })
}

// TestMessagesContinueAfterAPartition interrupts a connection without an error, and then restarts
// the peer at another address.
func TestMessagesContinueAfterAPartition(t *testing.T) {
	transporttest.InVirtualTime(t, func(t *testing.T) {
		network := transporttest.NewMemoryNetwork(t)
		nodes := network.OpenAll("n1", "n2")
		got := collect(nodes["n2"])
		sendUntilReceived(t, nodes["n1"], "before", got)
		network.Disconnect("n1", "n2")
		network.Heal() // for new connections
		sendUntilReceived(t, nodes["n1"], "after the partition", got)
		if err := nodes["n2"].Close(); err != nil {
			t.Fatal(err)
		}
		network.SetAddress("n2", "")
		again := network.Open("n2")
		got = collect(again)
		for _, node := range []cluster.Network{nodes["n1"], again} {
			node.UpdateMembers(network.Table("n1", "n2"))
		}
		sendUntilReceived(t, nodes["n1"], "after the restart", got)
		if unreached := nodes["n1"].Messenger().(lossy).Unreached(); unreached != nil {
			t.Errorf("unreachable: %v", unreached)
		}
	})
}

func TestAPanicOnAMessageEndsOnlyItsConnection(t *testing.T) {
	network := transporttest.NewNetwork(t)
	nodes := network.OpenAll("n1", "n2")
	nodes["n2"].Messenger().OnMessage(func(string, []byte) { panic("oh") })
	nodes["n1"].Messenger().Send("n2", []byte("hello"))
	if fact := network.WaitFact(messages.FactActorFailed); fact.Detail != "the handler panicked on a message from n1: oh" {
		t.Errorf("fact about a panic: %q", fact.Detail)
	}
	sendUntilReceived(t, nodes["n1"], "after the panic", collect(nodes["n2"]))
}
