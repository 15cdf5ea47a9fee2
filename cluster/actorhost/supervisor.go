package actorhost

import (
	"context"
	"fmt"
	"strings"
	"time"

	"github.com/asynkron/protoactor-go/actor"

	"kmsgateway/actors"
	"kmsgateway/messages"
	"kmsgateway/messages/tick"
)

// supervisorID is the name of the supervisor in its actor system.
const supervisorID = "place"

// Limits of the supervisor.
const (
	// sweepShare is the number of sweeps for idle actors within the shortest idle timeout.
	sweepShare = 8
	// minSweepInterval and maxSweepInterval bound the time between two sweeps.
	minSweepInterval = 10 * time.Millisecond
	maxSweepInterval = time.Second
	// maxStopsPerSweep keeps a sweep short.
	maxStopsPerSweep = 512
	// maxReasonBytes of the text of a panic are published.
	maxReasonBytes = 256
	// fullReportInterval is the time between two facts about a full host.
	fullReportInterval = time.Second
)

// Messages to the supervisor.
type (
	delivery struct {
		to      actorID
		message any
		sender  *actor.PID
		remote  bool // from another node
	}
	response struct { // from another node, to the mailbox id of one of our actors
		id       string
		delivery delivery
	}
	membersChanged struct{} // actors may belong to other nodes now
	bind           struct {
		kind string
		pid  *actor.PID // nil ends the binding
	}
	register struct {
		kind   actors.Kind
		result chan<- error
	}
	sweep   struct{}
	stopAll struct{}
)

// supervisor is the mailbox of a Host and the parent of its virtual actors.
//
// Handles delivery, response, membersChanged, bind, register, sweep, stopAll, and the termination
// and failure of its actors. Sends each delivered message to its actor. On restart it loses its
// actors, which stop, and keeps kinds and bindings; the next message activates an actor again.
type supervisor struct {
	config         Config
	counts         *counts
	isLocal        func(actorID) bool // whether an actor lives on this node
	stopped        chan<- struct{}
	kinds          map[string]actors.Kind
	bindings       map[string]*actor.PID
	activations    map[actorID]*activation
	byPID          map[string]*activation
	timer          *time.Timer
	serial         uint64 // makes the names of activations unique
	inQuarantine   int    // number of quarantined activations
	stopping       bool
	lastSweep      time.Time
	lastFullReport time.Time // when the last fact about a full host was published
}

func newSupervisor(config Config, counts *counts, isLocal func(actorID) bool,
	stopped chan<- struct{}) *supervisor {
	return &supervisor{
		config: config, counts: counts, isLocal: isLocal, stopped: stopped,
		kinds: map[string]actors.Kind{}, bindings: map[string]*actor.PID{},
		activations: map[actorID]*activation{}, byPID: map[string]*activation{},
	}
}

// Receive implements actor.Actor.
func (s *supervisor) Receive(ctx actor.Context) {
	switch message := ctx.Message().(type) {
	case *actor.Started:
		s.schedule(ctx)
	case *actor.Restarting:
		s.timer.Stop()
		s.reset()
	case *actor.Stopping:
		s.stopping = true
		s.timer.Stop()
	case *actor.Stopped:
		s.counts.stopping.Store(true)
		close(s.stopped)
	case *actor.Terminated:
		s.terminated(ctx, message.Who)
	case delivery:
		s.route(ctx, message)
	case response:
		s.routeResponse(ctx, message)
	case membersChanged:
		for _, a := range s.activations {
			a.setLocal(s.isLocal(a.name), s.config.Rand)
		}
	case bind:
		s.bind(ctx, message)
	case register:
		message.result <- s.register(message.kind)
	case sweep:
		if !s.stopping {
			s.sweep(ctx)
			s.schedule(ctx)
		}
	case stopAll:
		s.stopActors(ctx)
	}
	s.count()
}

func (s *supervisor) register(kind actors.Kind) error {
	if _, known := s.kinds[kind.Name]; known {
		return fmt.Errorf("register kind %q: already registered", kind.Name)
	}
	s.kinds[kind.Name] = kind
	return nil
}

// kindOf returns a registered kind. One registration serves the proxies of all regions, since a
// party may be in a region that is new.
func (s *supervisor) kindOf(name string) (actors.Kind, bool) {
	kind, known := s.kinds[name]
	if !known && strings.HasPrefix(name, actors.KindKMS("")) {
		kind, known = s.kinds[actors.KindKMS("")]
		kind.Name = name
	}
	return kind, known
}

func (s *supervisor) bind(ctx actor.Context, message bind) {
	if before, bound := s.bindings[message.kind]; bound {
		ctx.Unwatch(before)
	}
	if message.pid == nil {
		delete(s.bindings, message.kind)
		return
	}
	s.bindings[message.kind] = message.pid
	ctx.Watch(message.pid)
}

func (s *supervisor) route(ctx actor.Context, message delivery) {
	if message.remote {
		s.counts.unread.Add(-1)
	}
	if s.stopping {
		s.drop()
		return
	}
	if pid, bound := s.bindings[message.to.kind]; bound {
		send(ctx, pid, message)
		return
	}
	a := s.activations[message.to]
	switch {
	case a == nil:
		s.activate(ctx, message.to, message)
	case a.state == active:
		send(ctx, a.pid, message)
	case a.state == quarantined || !a.enqueue(message):
		s.drop()
	}
}

// routeResponse delivers a response to the activation that sent the request. If that has stopped,
// the response is dropped.
func (s *supervisor) routeResponse(ctx actor.Context, message response) {
	s.counts.unread.Add(-1)
	a, known := s.byPID[message.id]
	if !known || !getsResponses(a.name.kind) {
		s.drop()
		return
	}
	send(ctx, a.pid, message.delivery)
}

// activate starts an actor and delivers its first messages.
func (s *supervisor) activate(ctx actor.Context, to actorID, deliveries ...delivery) {
	kind, known := s.kindOf(to.kind)
	if !known {
		s.drop()
		return
	}
	now := s.config.Clock()
	if len(s.byPID) >= s.config.MaxActors {
		s.rejectFull(ctx, now)
		return
	}
	a := newActivation(to, kind, s.config.Rand)
	a.setLocal(s.isLocal(to), s.config.Rand)
	s.activations[to] = a
	if reason := s.spawn(ctx, a); reason != nil {
		s.failed(a, reason)
		s.quarantine(a, now, reason)
		return
	}
	for _, message := range deliveries {
		send(ctx, a.pid, message)
	}
}

// spawn starts the actor of an activation. It returns the reason if the constructor panics, which
// happens on the supervisor's goroutine.
func (s *supervisor) spawn(ctx actor.Context, a *activation) (reason any) {
	defer func() {
		if recovered := recover(); recovered != nil {
			reason = recovered
		}
	}()
	props := actor.PropsFromProducer(func() actor.Actor { return a.kind.New(a.name.id) },
		actor.WithReceiverMiddleware(a.receiverMiddleware()))
	s.serial++
	pid, err := ctx.SpawnNamed(props, fmt.Sprintf("%s/%s#%d", a.name.kind, a.name.id, s.serial))
	if err != nil {
		return err
	}
	a.pid = pid
	s.byPID[pid.Id] = a
	s.publish(a, messages.FactActorActivated, "", "activated")
	return nil
}

// terminated removes a stopped actor, and activates it again if messages are waiting.
func (s *supervisor) terminated(ctx actor.Context, who *actor.PID) {
	for kind, pid := range s.bindings {
		if pid.Equal(who) {
			delete(s.bindings, kind)
		}
	}
	if a, known := s.byPID[who.Id]; known {
		delete(s.byPID, who.Id)
		a.pid = nil
		if a.state != quarantined {
			delete(s.activations, a.name)
		}
		if len(a.waiting) > 0 && !s.stopping {
			s.activate(ctx, a.name, a.waiting...)
		}
	}
	if s.stopping && len(s.byPID) == 0 {
		ctx.Stop(ctx.Self())
	}
}

// sweep stops idle actors and ends quarantines.
func (s *supervisor) sweep(ctx actor.Context) {
	now := s.config.Clock()
	s.lastSweep = now
	count, stopped := len(s.byPID), 0
	for _, a := range s.activations {
		switch {
		case a.state == quarantined && a.pid == nil && !now.Before(a.quarantinedUntil):
			delete(s.activations, a.name)
			s.inQuarantine--
		case stopped < maxStopsPerSweep && a.idle(count, s.config.MaxActors):
			a.state = draining
			ctx.Poison(a.pid) // the actor first handles its queued messages
			stopped++
		}
	}
}

// rejectFull drops a message because the host is full, and stops idle actors to make room.
func (s *supervisor) rejectFull(ctx actor.Context, now time.Time) {
	s.drop()
	if now.Sub(s.lastSweep) >= minSweepInterval {
		s.sweep(ctx)
	}
	if !s.lastFullReport.IsZero() && now.Sub(s.lastFullReport) < fullReportInterval {
		return
	}
	s.lastFullReport = now
	s.config.Publish(context.Background(), messages.Fact{
		Name: messages.FactActorFailed, Component: messages.ComponentActorHost, At: now,
		Code: messages.CodeOverloaded, Count: len(s.byPID),
		Detail: fmt.Sprintf("%d actors are active, no more are activated", len(s.byPID)),
	})
}

func (s *supervisor) stopActors(ctx actor.Context) {
	s.stopping = true
	for _, a := range s.byPID {
		if a.state == active {
			a.state = draining
			ctx.Poison(a.pid)
		}
	}
	if len(s.byPID) == 0 {
		ctx.Stop(ctx.Self())
	}
}

func (s *supervisor) schedule(ctx actor.Context) {
	every := maxSweepInterval
	for _, kind := range s.kinds {
		if kind.Idle > 0 {
			every = min(every, max(kind.Idle/sweepShare, minSweepInterval))
		}
	}
	self, root := ctx.Self(), ctx.ActorSystem().Root
	s.timer = time.AfterFunc(tick.Until(every), func() { root.Send(self, sweep{}) })
}

func (s *supervisor) reset() {
	clear(s.activations)
	clear(s.byPID)
	s.inQuarantine = 0
}

func (s *supervisor) drop() { s.counts.dropped.Add(1) }

func (s *supervisor) count() {
	count := len(s.byPID)
	s.counts.active.Store(int64(count))
	s.counts.full.Store(count >= s.config.MaxActors)
	s.counts.quarantined.Store(int64(s.inQuarantine))
}

func (s *supervisor) publish(a *activation, fact messages.FactName, code messages.Code,
	detail string) {
	request, _ := messages.ParseRequestID(a.name.id) // zero for actors that are not requests
	s.config.Publish(context.Background(), messages.Fact{
		Name: fact, Component: messages.ComponentActorHost, At: s.config.Clock(),
		Request: request, Code: code, Count: len(a.failures),
		Detail: fmt.Sprintf("%s %s: %s", a.name.kind, a.name.id, detail),
	})
}

func send(ctx actor.SenderContext, pid *actor.PID, message delivery) {
	if message.sender == nil {
		ctx.Send(pid, message.message)
		return
	}
	ctx.RequestWithCustomSender(pid, message.message, message.sender)
}

func text(reason any) string {
	full := fmt.Sprint(reason)
	return full[:min(len(full), maxReasonBytes)]
}
