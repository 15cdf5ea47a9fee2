package simulator

import (
	"context"
	"fmt"
	"net"
	"slices"
	"sync"

	"kmsgateway/messages"
)

// Handler handles the calls and messages of one topic. It runs in the network's delivery, so it
// must not wait; long work belongs into Process.Go. respond may be called once, at any time.
type Handler func(from string, request any, respond func(any, error))

// Process is a process on a host of the network. It is safe for concurrent use.
type Process struct {
	name   string // of the host
	net    *Network
	ctx    context.Context // ends with the process
	cancel context.CancelFunc
	work   sync.WaitGroup

	mu       sync.Mutex // guards the fields below
	handlers map[string]Handler
	flows    map[string]*flow // of Send, by destination
	conns    []*conn          // no map: addresses would decide in which order they break
	incoming chan<- net.Conn  // connections from others; nil refuses them
}

// Join starts a process on a host. The host's previous process must have left.
func (n *Network) Join(name string) *Process {
	p := &Process{name: name, net: n, handlers: map[string]Handler{}, flows: map[string]*flow{}}
	p.ctx, p.cancel = context.WithCancel(context.Background())
	n.mu.Lock()
	defer n.mu.Unlock()
	n.host(name).process = p
	return p
}

// Leave ends the process: its connections break, calls to it are refused, and its messages are
// neither sent nor handled any more. Further calls have no effect.
func (p *Process) Leave() {
	p.mu.Lock()
	open := slices.Clone(p.conns)
	p.mu.Unlock()
	for _, c := range open {
		_ = c.Close() // never fails
	}
	p.net.mu.Lock()
	if h := p.net.host(p.name); h.process == p {
		h.process, h.outbox = nil, nil
	}
	p.net.mu.Unlock()
	p.cancel()
}

// Go runs work in a goroutine. Its context ends with the process.
func (p *Process) Go(work func(ctx context.Context)) {
	p.work.Go(func() { work(p.ctx) })
}

// Wait returns when all goroutines of Go have ended.
func (p *Process) Wait() { p.work.Wait() }

// Handle sets the handler of a topic.
func (p *Process) Handle(topic string, handler Handler) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.handlers[topic] = handler
}

// listen sets the channel for connections from others; nil refuses them.
func (p *Process) listen(incoming chan<- net.Conn) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.incoming = incoming
}

func (p *Process) listener() chan<- net.Conn {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.incoming
}

// handler returns the handler of a topic, nil without a handler or a running process.
func (p *Process) handler(topic string) Handler {
	if p == nil {
		return nil
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.handlers[topic]
}

// response is the result of a call.
type response struct {
	value any
	err   error
}

// Call sends a request and waits for the response, until ctx or the process ends. Both values are
// shared and not copied: neither side may change them afterwards.
func (p *Process) Call(ctx context.Context, to, topic string, request any) (any, error) {
	responses := p.call(to, topic, request, nil)
	select {
	case r := <-responses:
		return r.value, r.err
	case <-ctx.Done():
		return nil, fmt.Errorf("call %s at %s: %w", topic, to, ctx.Err())
	case <-p.ctx.Done():
		return nil, errProcessEnded
	}
}

var errProcessEnded = messages.NewError(messages.CodeShuttingDown, "call", "this process has ended")

// call sends a request. With a flow, requests arrive in order.
func (p *Process) call(to, topic string, request any, on *flow) <-chan response {
	responses := make(chan response, 1)
	p.net.post(Message{From: p.name, To: to, Topic: topic, Body: request},
		packet{sender: p, flow: on, reliable: true}, func(there *Process, request any) {
			respond := func(value any, err error) {
				p.net.post(Message{From: to, To: p.name, Topic: topic, Response: true, Body: value},
					packet{sender: there, reliable: true}, func(running *Process, value any) {
						if running == p {
							responses <- response{value, err}
						}
					})
			}
			if handle := there.handler(topic); handle != nil {
				handle(p.name, request, respond)
				return
			}
			respond(nil, fmt.Errorf("call %s at %s: connection refused", topic, to))
		})
	return responses
}

// Send sends a message without a response. Messages to a host arrive in order. They are lost if the
// link is cut.
func (p *Process) Send(to, topic string, message any) {
	p.mu.Lock()
	on := p.flows[to]
	if on == nil || on.broken(p.net) {
		on = &flow{}
		p.flows[to] = on
	}
	p.mu.Unlock()
	p.tell(to, topic, message, packet{sender: p, flow: on, reliable: true})
}

// tell sends a message without a response in a packet.
func (p *Process) tell(to, topic string, message any, in packet) {
	p.net.post(Message{From: p.name, To: to, Topic: topic, Body: message}, in,
		func(there *Process, message any) {
			if handle := there.handler(topic); handle != nil {
				handle(p.name, message, func(any, error) {})
			}
		})
}
