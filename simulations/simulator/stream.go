package simulator

import (
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"slices"
	"sync"
	"time"
)

// conn is one end of a connection between two processes. Written bytes arrive in order until the
// flow stalls. The connection breaks when either process ends.
type conn struct {
	process *Process
	peer    *conn
	flow    *flow // of what this end writes

	mu       sync.Mutex    // guards the fields below
	read     []byte        // received and not read yet
	err      error         // result of Read once read is empty
	closed   bool          // by this end
	deadline time.Time     // of Read; Write never waits
	changed  chan struct{} // closed and replaced when any of these changes
}

// connect returns both ends of a new connection.
func connect(from, to *Process) (here, there *conn) {
	here = &conn{process: from, flow: &flow{}, changed: make(chan struct{})}
	there = &conn{process: to, flow: &flow{}, changed: make(chan struct{}), peer: here}
	here.peer = there
	from.addConn(here)
	to.addConn(there)
	return here, there
}

func (p *Process) addConn(c *conn) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.conns = append(p.conns, c)
}

func (p *Process) removeConn(c *conn) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.conns = slices.DeleteFunc(p.conns, func(open *conn) bool { return open == c })
}

// notify wakes readers after a change. The caller holds mu.
func (c *conn) notify() {
	close(c.changed)
	c.changed = make(chan struct{})
}

// Read implements net.Conn.
func (c *conn) Read(into []byte) (int, error) {
	for {
		c.mu.Lock()
		changed, deadline, err := c.changed, c.deadline, c.err
		if len(c.read) > 0 && !c.closed {
			n := copy(into, c.read)
			c.read = c.read[n:]
			c.mu.Unlock()
			return n, nil
		}
		c.mu.Unlock()
		if err != nil {
			return 0, err
		}
		var late <-chan time.Time
		if !deadline.IsZero() {
			timer := time.NewTimer(time.Until(deadline))
			defer timer.Stop()
			late = timer.C
		}
		select {
		case <-changed:
		case <-late:
			return 0, os.ErrDeadlineExceeded
		}
	}
}

// Write implements net.Conn. It never waits: there is no flow control, since messages are small.
func (c *conn) Write(data []byte) (int, error) {
	c.mu.Lock()
	closed, err := c.closed, c.err
	c.mu.Unlock()
	if closed {
		return 0, net.ErrClosed
	}
	if err != nil && !errors.Is(err, io.EOF) {
		return 0, err
	}
	sent := append([]byte(nil), data...)
	c.process.net.observe(sent)
	c.changePeer(func(peer *conn) { peer.read = append(peer.read, sent...) })
	return len(data), nil
}

// changePeer applies a change to the other end after the network's delay.
func (c *conn) changePeer(change func(peer *conn)) {
	peer := c.peer
	c.process.net.send(packet{from: c.process.name, sender: c.process, to: peer.process.name,
		flow: c.flow, reliable: true, deliver: func(there *Process) {
			if there != peer.process {
				return
			}
			peer.mu.Lock()
			defer peer.mu.Unlock()
			change(peer)
			peer.notify()
		}})
}

// Close implements net.Conn.
func (c *conn) Close() error {
	c.mu.Lock()
	again := c.closed
	c.closed, c.err = true, net.ErrClosed
	c.notify()
	c.mu.Unlock()
	if again {
		return nil
	}
	c.changePeer(func(peer *conn) {
		if peer.err == nil {
			peer.err = io.EOF
		}
	})
	c.process.removeConn(c)
	return nil
}

// SetDeadline implements net.Conn.
func (c *conn) SetDeadline(at time.Time) error { return c.SetReadDeadline(at) }

// SetReadDeadline implements net.Conn.
func (c *conn) SetReadDeadline(at time.Time) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.deadline = at
	c.notify()
	return nil
}

// SetWriteDeadline implements net.Conn. It does nothing: Write never waits.
func (c *conn) SetWriteDeadline(time.Time) error { return nil }

// LocalAddr implements net.Conn.
func (c *conn) LocalAddr() net.Addr { return c.process.net.addr(c.process.name) }

// RemoteAddr implements net.Conn.
func (c *conn) RemoteAddr() net.Addr { return c.process.net.addr(c.peer.process.name) }

// dial opens a connection to a process that listens. It takes a round trip.
func (p *Process) dial(to string, timeout time.Duration) (net.Conn, error) {
	type result struct {
		conn *conn
		err  error
	}
	results := make(chan result, 1)
	p.net.send(packet{from: p.name, sender: p, to: to, reliable: true,
		deliver: func(there *Process) {
			here, err := p.accept(to, there)
			p.net.send(packet{from: to, sender: there, to: p.name, reliable: true,
				deliver: func(running *Process) {
					if running == p {
						results <- result{here, err}
					}
				}})
		}})
	late := time.NewTimer(timeout)
	defer late.Stop()
	select {
	case r := <-results:
		if r.err != nil {
			return nil, r.err
		}
		return r.conn, nil
	case <-late.C:
		return nil, fmt.Errorf("dial %s: %w", to, os.ErrDeadlineExceeded)
	case <-p.ctx.Done():
		return nil, errProcessEnded
	}
}

// accept is the listening side of dial. It returns the caller's end.
func (p *Process) accept(to string, there *Process) (*conn, error) {
	if there == nil || there.listener() == nil {
		return nil, fmt.Errorf("dial %s: connection refused", to)
	}
	here, accepted := connect(p, there)
	select {
	case there.listener() <- accepted:
		return here, nil
	default:
		_ = accepted.Close() // never fails
		return nil, fmt.Errorf("dial %s: accept queue is full", to)
	}
}
