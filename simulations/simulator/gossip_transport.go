package simulator

import (
	"fmt"
	"net"
	"strconv"
	"strings"
	"time"

	"github.com/hashicorp/memberlist"
)

const (
	topicGossip = "gossip"
	// gossipPort is the port of all hosts; they differ in their IP addresses.
	gossipPort = 7946
	// gossipQueue is the max number of packets, and of connections, that memberlist has not taken yet.
	// More are dropped.
	gossipQueue = 256
)

// gossipTransport implements memberlist.NodeAwareTransport for one process.
type gossipTransport struct {
	process *Process
	packets chan *memberlist.Packet
	conns   chan net.Conn
}

func newGossipTransport(process *Process) *gossipTransport {
	t := &gossipTransport{process: process, packets: make(chan *memberlist.Packet, gossipQueue),
		conns: make(chan net.Conn, gossipQueue)}
	process.Handle(topicGossip, t.receive)
	process.listen(t.conns)
	return t
}

// address returns the address of a host.
func (n *Network) address(name string) string {
	return net.JoinHostPort(n.addr(name).IP.String(), strconv.Itoa(gossipPort))
}

// addr returns the address of a host. Hosts are numbered in the order of the first call.
func (n *Network) addr(name string) *net.TCPAddr {
	n.mu.Lock()
	defer n.mu.Unlock()
	number, known := n.numbers[name]
	if !known {
		number = len(n.numbers) + 1
		n.numbers[name] = number
		n.names[number] = name
	}
	return &net.TCPAddr{IP: net.IPv4(10, 0, byte(number>>8), byte(number)), Port: gossipPort}
}

// resolve returns the host with an address or a name.
func (n *Network) resolve(address string) (string, error) {
	host, _, err := net.SplitHostPort(address)
	if err != nil {
		host = address
	}
	ip := net.ParseIP(strings.Trim(host, "[]")).To4()
	n.mu.Lock()
	defer n.mu.Unlock()
	if ip == nil {
		if _, known := n.numbers[host]; known {
			return host, nil
		}
		return "", fmt.Errorf("no host %q", address)
	}
	name, known := n.names[int(ip[2])<<8|int(ip[3])]
	if !known {
		return "", fmt.Errorf("no host at %s", address)
	}
	return name, nil
}

// receive queues a packet for memberlist. It drops packets if the queue is full, as a socket does.
func (t *gossipTransport) receive(from string, request any, _ func(any, error)) {
	data, _ := request.([]byte)
	packet := &memberlist.Packet{Buf: data, From: t.process.net.addr(from), Timestamp: time.Now()}
	select {
	case t.packets <- packet:
	default:
	}
}

// FinalAdvertiseAddr implements memberlist.Transport.
func (t *gossipTransport) FinalAdvertiseAddr(string, int) (net.IP, int, error) {
	own := t.process.net.addr(t.process.name)
	return own.IP.To4(), own.Port, nil
}

// WriteTo implements memberlist.Transport.
func (t *gossipTransport) WriteTo(data []byte, address string) (time.Time, error) {
	to, err := t.process.net.resolve(address)
	if err != nil {
		return time.Time{}, err
	}
	t.process.tell(to, topicGossip, append([]byte(nil), data...), packet{sender: t.process})
	return time.Now(), nil
}

// WriteToAddress implements memberlist.NodeAwareTransport.
func (t *gossipTransport) WriteToAddress(data []byte, to memberlist.Address) (time.Time, error) {
	return t.WriteTo(data, to.Addr)
}

// PacketCh implements memberlist.Transport.
func (t *gossipTransport) PacketCh() <-chan *memberlist.Packet { return t.packets }

// DialTimeout implements memberlist.Transport.
func (t *gossipTransport) DialTimeout(address string, timeout time.Duration) (net.Conn, error) {
	to, err := t.process.net.resolve(address)
	if err != nil {
		return nil, err
	}
	return t.process.dial(to, timeout)
}

// DialAddressTimeout implements memberlist.NodeAwareTransport.
func (t *gossipTransport) DialAddressTimeout(to memberlist.Address, timeout time.Duration) (
	net.Conn, error) {
	return t.DialTimeout(to.Addr, timeout)
}

// StreamCh implements memberlist.Transport.
func (t *gossipTransport) StreamCh() <-chan net.Conn { return t.conns }

// Shutdown implements memberlist.Transport. Connections are refused from now on.
func (t *gossipTransport) Shutdown() error {
	t.process.listen(nil)
	return nil
}
