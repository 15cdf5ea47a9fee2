package transport

import (
	"bufio"
	"context"
	"encoding/binary"
	"errors"
	"io"
	"runtime"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"kmsgateway/cluster"
	"kmsgateway/messages"
)

const (
	// maxQueued messages wait for a peer: a few seconds of a busy node's traffic. More are dropped.
	maxQueued = 1024
	// maxBatch is the size in bytes from which on no further message is added to a write.
	maxBatch = 64 << 10
	// readBuffer is the size in bytes of a TLS record, so that its envelopes are delivered together.
	readBuffer = 16 << 10
	// redialAfter is the pause between two attempts to reach a peer.
	redialAfter = 250 * time.Millisecond
	// probeInterval is the time between two probes. A connection is replaced after two without an
	// answer: TCP alone may need minutes after a partition.
	probeInterval = 5 * time.Second
	// probeLength stands in place of an envelope's length. The peer answers with one byte.
	probeLength = 1<<32 - 1
)

// messenger implements cluster.Messenger. Each member dials one connection to each other, on which
// it sends messages and probes. A message is one envelope after the other, each as its length (4,
// big-endian) and its bytes.
type messenger struct {
	network *tlsNetwork
	handler atomic.Pointer[func(from string, envelope []byte)]
	lost    atomic.Int64

	lock    sync.Mutex
	senders atomic.Pointer[map[string]*messageSender] // up members by name; replaced under lock
}

var _ cluster.Messenger = (*messenger)(nil)

func newMessenger(n *tlsNetwork) *messenger {
	m := &messenger{network: n}
	m.senders.Store(&map[string]*messageSender{})
	return m
}

// OnMessage implements cluster.Messenger.
func (m *messenger) OnMessage(handler func(from string, envelope []byte)) {
	m.handler.Store(&handler)
}

// Send implements cluster.Messenger.
func (m *messenger) Send(node string, envelopes ...[]byte) {
	var message []byte
	for _, envelope := range envelopes {
		if len(envelope) > messages.MaxEnvelope {
			m.lost.Add(1)
			continue
		}
		if message != nil && len(message)+len(envelope) > messages.MaxEnvelope {
			m.enqueue(node, message) // so maxQueued also bounds the bytes that wait
			message = nil
		}
		message = appendEnvelope(message, envelope)
	}
	if message != nil {
		m.enqueue(node, message)
	}
}

func (m *messenger) enqueue(node string, message []byte) {
	if s := (*m.senders.Load())[node]; s != nil {
		select {
		case s.queue <- message:
			return
		default:
		}
	}
	m.lost.Add(1)
}

// Lost returns the number of messages that were not sent: the peer is no member, slow or
// unreachable.
func (m *messenger) Lost() int64 { return m.lost.Load() }

// Unreached returns the members that are up but could not be reached at the last attempt.
func (m *messenger) Unreached() (names []string) {
	for name, s := range *m.senders.Load() {
		if s.failed.Load() {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	return names
}

// updateMembers starts a sender for each member that came up, and ends those of the others.
func (m *messenger) updateMembers(table messages.MemberTable) {
	m.lock.Lock()
	defer m.lock.Unlock()
	before, now := *m.senders.Load(), map[string]*messageSender{}
	for _, member := range table.Members {
		if member.Down || member.Name == m.network.config.Node {
			continue
		}
		s := before[member.Name]
		if s == nil || s.incarnation != member.Incarnation {
			s = &messageSender{messenger: m, peer: member.Name, incarnation: member.Incarnation,
				queue: make(chan []byte, maxQueued)}
			s.ctx, s.cancel = context.WithCancel(m.network.ctx)
			m.network.spawn(s.run)
		}
		now[member.Name] = s
	}
	m.senders.Store(&now)
	for name, s := range before {
		if now[name] != s {
			s.cancel()
		}
	}
}

// serve receives the messages of a peer until it disconnects or is revoked. It drops those of a
// node that is no member.
func (m *messenger) serve(c *peerConn) {
	defer func() {
		_ = c.Close()
		if reason := recover(); reason != nil {
			m.network.publishPanic("a message", c.peer, reason)
		}
	}()
	received := bufio.NewReaderSize(c, readBuffer)
	for {
		checked := received.Buffered() > 0 // with the envelope before
		envelope, err := readEnvelope(received)
		if err != nil {
			return
		}
		if !checked {
			if err := m.network.check(c); err != nil {
				m.network.publishRefused(c.RemoteAddr(), err)
				return
			}
		}
		handler := m.handler.Load()
		switch {
		case envelope == nil:
			_ = c.SetWriteDeadline(time.Now().Add(writeTimeout))
			if _, err := c.Write([]byte{0}); err != nil {
				return
			}
		case handler != nil && (*m.senders.Load())[c.peer] != nil:
			(*handler)(c.peer, envelope)
		}
	}
}

// readEnvelope reads the next envelope, nil for a probe. After an error the connection must be
// closed.
func readEnvelope(from io.Reader) ([]byte, error) {
	var size [4]byte
	if _, err := io.ReadFull(from, size[:]); err != nil {
		return nil, err
	}
	length := binary.BigEndian.Uint32(size[:])
	if length == probeLength {
		return nil, nil
	}
	if length > messages.MaxEnvelope {
		return nil, errors.New("the envelope is too long")
	}
	envelope := make([]byte, length)
	_, err := io.ReadFull(from, envelope)
	return envelope, err
}

func appendEnvelope(to, envelope []byte) []byte {
	return append(binary.BigEndian.AppendUint32(to, uint32(len(envelope))), envelope...)
}

// messageSender sends the messages for one peer in order. conn, closed, dialedAt and batch belong
// to its goroutine.
type messageSender struct {
	messenger   *messenger
	peer        string
	incarnation uint64
	queue       chan []byte
	ctx         context.Context
	cancel      context.CancelFunc
	conn        *peerConn    // nil before the first message and after a failure
	closed      *atomic.Bool // conn was closed, by the peer or here
	dialedAt    time.Time
	batch       []byte      // reused for each write
	failed      atomic.Bool // the last attempt to connect failed
}

// run sends until the peer is no member any more. After a failure it reconnects also without
// messages, or Unreached would list the peer until the next one.
func (s *messageSender) run() {
	defer s.disconnect()
	probe := time.NewTicker(probeInterval)
	defer probe.Stop()
	for {
		var again <-chan time.Time
		if s.failed.Load() {
			again = time.After(redialAfter)
		}
		select {
		case <-s.ctx.Done():
			return
		case <-again:
			s.connect()
		case <-probe.C:
			s.probe()
		case message := <-s.queue:
			s.send(message)
		}
	}
}

// send writes a message together with those that wait behind it: each write costs a system call
// and an encrypted record.
func (s *messageSender) send(message []byte) {
	runtime.Gosched() // actors that are about to send do so first: a tenth less CPU
	count := int64(1)
	s.batch = append(s.batch[:0], message...)
	for ; len(s.queue) > 0 && len(s.batch) < maxBatch && count < maxQueued; count++ {
		s.batch = append(s.batch, <-s.queue...)
	}
	if !s.connect() || !s.write(s.batch) {
		s.messenger.lost.Add(count)
	}
}

func (s *messageSender) write(batch []byte) bool {
	_ = s.conn.SetWriteDeadline(time.Now().Add(writeTimeout))
	_, err := s.conn.Write(batch)
	if err != nil {
		s.disconnect()
	}
	return err == nil
}

// probe asks the peer for an answer. It replaces a connection that is too old, or whose peer did
// not answer the last two probes.
func (s *messageSender) probe() {
	if s.conn == nil {
		return
	}
	if time.Since(s.conn.lastRead()) > 2*probeInterval || time.Since(s.conn.opened) > maxConnAge {
		s.disconnect()
	}
	if s.connect() {
		s.write(binary.BigEndian.AppendUint32(nil, probeLength))
	}
}

// connect reports whether there is a connection that may be used, and opens one if necessary.
func (s *messageSender) connect() bool {
	n := s.messenger.network
	if s.conn != nil && (s.closed.Load() || n.check(s.conn) != nil) {
		s.disconnect()
	}
	if s.conn != nil || time.Since(s.dialedAt) < redialAfter {
		return s.conn != nil
	}
	ctx, cancel := context.WithTimeout(s.ctx, n.config.Timeout)
	defer cancel()
	c, err := n.dial(ctx, protoActors, s.peer, "")
	s.failed.Store(err != nil)
	s.dialedAt = time.Now()
	if err != nil {
		return false
	}
	closed := new(atomic.Bool)
	s.conn, s.closed = c, closed
	return n.spawn(func() { // reads the answers to probes
		_, _ = io.Copy(io.Discard, c)
		closed.Store(true)
		_ = c.Close()
	})
}

func (s *messageSender) disconnect() {
	if s.conn != nil {
		_ = s.conn.Close()
		s.conn = nil
	}
}
