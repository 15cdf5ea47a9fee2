package remoting

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"github.com/asynkron/protoactor-go/actor"

	"kmsgateway/messages"
	"kmsgateway/messages/wire"
)

const (
	// maxQueued messages wait for a peer, and maxUnwritten more wait in the library. Further messages
	// are dropped. Together they are a few seconds of a busy node's traffic.
	maxQueued    = 1024
	maxUnwritten = 256
	// redialAfter is the pause after a failed or closed connection before the next attempt.
	redialAfter = 250 * time.Millisecond
	// keepAliveInterval and keepAliveTimeout detect a peer that disappeared without closing its
	// connection.
	keepAliveInterval = 10 * time.Second
	keepAliveTimeout  = 5 * time.Second

	// maxConnAge is the age at which a connection is replaced, so that a renewed certificate is shown.
	maxConnAge = time.Hour

	passthrough = "passthrough:///" // gRPC passes the rest of the target to the dialer unchanged
)

// peerSender queues messages for one peer and sends them over a single connection. conn, redialAt
// and lastSent belong to its goroutine.
type peerSender struct {
	remoting *Remoting
	member   messages.Member
	queue    chan []byte
	ctx      context.Context
	cancel   context.CancelFunc
	conn     *remoteConn // nil before the first message and after a failure
	redialAt time.Time   // no connection attempt before
	lastSent time.Time   // by the configured clock
	failed   atomic.Bool // the last connection attempt failed
	current  atomic.Bool // the member accepts messages on the port that it shares with Raft
}

// remoteConn is one connection to a peer. It has a unique address in the library, so that the
// library's state for a broken connection does not affect the next one.
type remoteConn struct {
	remoting    *Remoting
	address     string
	mailbox     *actor.PID
	conn        *tls.Conn
	state       tls.ConnectionState
	opened      time.Time
	handshakeAt time.Time     // by the configured clock
	used        atomic.Bool   // the library has it
	slots       chan struct{} // one for each message that the library has not written yet
	closed      chan struct{}
	once        sync.Once
}

// UpdateMembers sets the committed table. Messages are only sent to and accepted from members that
// are up.
func (r *Remoting) UpdateMembers(table messages.MemberTable) {
	r.lock.Lock()
	defer r.lock.Unlock()
	if r.closed {
		return
	}
	before, now := *r.peers.Load(), map[string]*peerSender{}
	for _, member := range table.Members {
		if member.Down || member.Name == r.config.Node {
			continue
		}
		s := before[member.Name]
		if s == nil || s.member.Incarnation != member.Incarnation ||
			s.member.ActorAddress != member.ActorAddress {
			s = &peerSender{remoting: r, member: member, queue: make(chan []byte, maxQueued)}
			s.current.Store(member.ActorAddress == "" || member.ActorAddress == member.Address)
			s.ctx, s.cancel = context.WithCancel(context.Background())
			r.work.Go(s.run)
			r.work.Go(s.ask)
		}
		now[member.Name] = s
	}
	r.peers.Store(&now)
	for name, s := range before {
		if now[name] != s {
			s.cancel()
		}
	}
}

// Send implements cluster.Messenger, with a message for each envelope.
func (r *Remoting) Send(node string, envelopes ...[]byte) {
	s := (*r.peers.Load())[node]
	for _, envelope := range envelopes {
		if s == nil || len(envelope) > messages.MaxEnvelope {
			r.refused.Add(1)
			continue
		}
		select {
		case s.queue <- envelope:
		default:
			r.lost.Add(1)
		}
	}
}

// run sends queued messages until the sender is canceled. After a failure it reconnects even
// without messages: otherwise Unreached would list the peer until the next message to it.
func (s *peerSender) run() {
	defer s.disconnect()
	for {
		var again <-chan time.Time
		if s.failed.Load() {
			again = time.After(redialAfter)
		}
		select {
		case <-s.ctx.Done():
			return
		case <-again:
			if c := s.connect(); c != nil { // the peer closes a connection without messages
				_ = c.close()
				s.conn = nil
			}
		case envelope := <-s.queue:
			if s.send(envelope) {
				s.remoting.sent.Add(1)
			} else {
				s.remoting.lost.Add(1)
			}
		}
	}
}

// send passes a message to the library once its queue has room.
func (s *peerSender) send(envelope []byte) bool {
	c := s.connect()
	if c == nil {
		return false
	}
	select {
	case c.slots <- struct{}{}:
	case <-c.closed:
		return false
	case <-s.ctx.Done():
		return false
	}
	s.lastSent = s.remoting.config.Clock()
	s.remoting.system.Root.Send(c.mailbox,
		&wire.Letter{From: s.remoting.config.Node, Envelope: envelope})
	return true
}

// connect returns the connection to the peer, dialing if necessary, or nil if there is no
// connection now.
func (s *peerSender) connect() *remoteConn {
	if s.conn != nil && (s.conn.isClosed() || s.mustRenew() ||
		s.remoting.checkPeer(s.conn.state) != nil) {
		s.disconnect()
	}
	now := time.Now()
	if s.conn != nil || now.Before(s.redialAt) {
		return s.conn
	}
	c, err := s.remoting.dial(s.ctx, s.member)
	s.failed.Store(err != nil)
	if err != nil {
		s.redialAt = time.Now().Add(redialAfter)
		return nil
	}
	s.conn = c
	return c
}

// mustRenew reports whether the connection is too old. It waits until the connection is idle, so
// that no message is lost.
func (s *peerSender) mustRenew() bool {
	now := s.remoting.config.Clock()
	return now.Sub(s.conn.handshakeAt) > maxConnAge && now.Sub(s.lastSent) > redialAfter
}

// disconnect closes the connection and removes it from the library.
func (s *peerSender) disconnect() {
	if s.conn != nil {
		s.remoting.terminate(s.conn.address)
		_ = s.conn.close()
		s.redialAt = s.conn.opened.Add(redialAfter)
		s.conn = nil
	}
}

// dial connects to a member before the library learns of the connection: the library would keep
// state for a failed attempt.
func (r *Remoting) dial(ctx context.Context, member messages.Member) (*remoteConn, error) {
	ctx, cancel := context.WithTimeout(ctx, r.config.Timeout)
	defer cancel()
	dialer := &net.Dialer{KeepAliveConfig: net.KeepAliveConfig{Enable: true, Idle: 5 * time.Second,
		Interval: 5 * time.Second, Count: 3}}
	raw, err := dialer.DialContext(ctx, "tcp", member.ActorAddress)
	if err != nil {
		return nil, fmt.Errorf("dial %s: %w", member.Name, err)
	}
	conn := tls.Client(raw, forHTTP2(r.config.Client(member.Name)))
	if err := r.handshake(ctx, conn, member.Name); err != nil {
		return nil, errors.Join(fmt.Errorf("dial %s: %w", member.Name, err), raw.Close())
	}
	address := passthrough + strconv.FormatUint(r.serial.Add(1), 10)
	c := &remoteConn{remoting: r, address: address, mailbox: actor.NewPID(address, mailboxID),
		conn: conn, state: conn.ConnectionState(), opened: time.Now(), handshakeAt: r.config.Clock(),
		slots: make(chan struct{}, maxUnwritten), closed: make(chan struct{})}
	r.conns.Store(address, c)
	return c, nil
}

// handshake completes the TLS handshake and checks the name of the peer.
func (r *Remoting) handshake(ctx context.Context, conn *tls.Conn, want string) error {
	if err := conn.HandshakeContext(ctx); err != nil {
		return err
	}
	name, err := r.config.Name(conn.ConnectionState())
	if err == nil && name != want {
		err = messages.IdentityRefused("dial", "the peer's certificate is for "+name)
	}
	if err == nil {
		err = r.checkPeer(conn.ConnectionState())
	}
	return err
}

// checkPeer reports whether an established connection may still be used.
func (r *Remoting) checkPeer(state tls.ConnectionState) error {
	if len(state.PeerCertificates) > 0 &&
		r.config.Clock().After(state.PeerCertificates[0].NotAfter) {
		return messages.IdentityRefused("check connection", "the certificate has expired")
	}
	return r.config.Check(state)
}

// publishRefused counts messages that a peer was not allowed to send, and publishes a fact,
// throttled.
func (r *Remoting) publishRefused(name string, err error) {
	r.refused.Add(1)
	now := r.config.Clock()
	if !r.refusalThrottle.Allow(now) {
		return
	}
	r.config.Publish(context.Background(), messages.Fact{Name: messages.FactMemberRefused,
		Component: messages.ComponentTrust, At: now, Code: messages.CodeIdentityRefused,
		Detail: fmt.Sprintf("messages from %q: %v", name, err)})
}

// dialLibrary is the library's dialer. It returns the connection that was opened for the address,
// once.
func (r *Remoting) dialLibrary(_ context.Context, endpoint string) (net.Conn, error) {
	found, known := r.conns.Load(passthrough + endpoint)
	if !known || found.(*remoteConn).used.Swap(true) {
		return nil, errors.New("unknown connection")
	}
	c := found.(*remoteConn)
	return libraryConn{Conn: c.conn, parent: c}, nil
}

// libraryConn closes its remoteConn when the library closes it.
type libraryConn struct {
	net.Conn
	parent *remoteConn
}

// Close implements net.Conn.
func (c libraryConn) Close() error { return c.parent.close() }

// isClosed reports whether the connection has been closed.
func (c *remoteConn) isClosed() bool {
	select {
	case <-c.closed:
		return true
	default:
		return false
	}
}

// close closes the connection, once.
func (c *remoteConn) close() (err error) {
	c.once.Do(func() {
		close(c.closed)
		c.remoting.conns.Delete(c.address)
		err = c.conn.Close()
	})
	return err
}

// release frees the slots of messages that the library has written.
func (c *remoteConn) release(count int) {
	for range count {
		select {
		case <-c.slots:
		default:
		}
	}
}
