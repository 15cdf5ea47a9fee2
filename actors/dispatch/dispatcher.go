package dispatch

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"sync/atomic"
	"time"

	"github.com/asynkron/protoactor-go/actor"

	"kmsgateway/actors"
	"kmsgateway/messages"
)

const (
	// defaultWindow is the number of live request actors that a node holds and passivates without a
	// stall.
	defaultWindow = 4000
	// defaultBudget is a little longer than the slowest party takes.
	defaultBudget = 30 * time.Second
	// defaultReread is the interval of reading all rows, which makes up for lost messages. It takes
	// about 50 ms for 100,000 rows.
	defaultReread = 30 * time.Second
)

// Config configures a Dispatcher. Window, Budget, Reread and Backoff have defaults.
type Config struct {
	Ledger    ledger
	Router    actors.Router
	Placement placement
	Publish   messages.Publish
	Clock     messages.Clock
	Rand      *rand.Rand    // for jitter; not shared
	Window    int           // max requests in flight per node; 4,000 if 0
	Budget    time.Duration // time limit of one attempt; 30 s if 0
	Reread    time.Duration // interval of reading all rows; 30 s if 0
	Backoff   Backoff
}

// Dispatcher sends requests to their actors. Create one for each leader term, with New.
type Dispatcher struct {
	config Config
	counts atomic.Pointer[counts]
}

// counts is the state that Health reports.
type counts struct{ open, inFlight, limit, nodes int }

// New validates the configuration. The error is a *messages.GatewayError with code CONFIG.
func New(config Config) (*Dispatcher, error) {
	switch {
	case config.Ledger == nil || config.Router == nil || config.Placement == nil:
		return nil, messages.BadConfig("dispatch", "needs a ledger, a router and a placement")
	case config.Publish == nil || config.Clock == nil || config.Rand == nil:
		return nil, messages.BadConfig("dispatch", "needs a publisher, a clock and randomness")
	case config.Window < 0:
		return nil, messages.BadConfig("dispatch.window", "must not be negative")
	}
	if config.Window == 0 {
		config.Window = defaultWindow
	}
	if config.Budget <= 0 {
		config.Budget = defaultBudget
	}
	if config.Reread <= 0 {
		config.Reread = defaultReread
	}
	d := &Dispatcher{config: config}
	d.counts.Store(&counts{})
	return d, nil
}

// Props describes the actor. Spawn one per Dispatcher.
func (d *Dispatcher) Props() *actor.Props {
	return actor.PropsFromProducer(func() actor.Actor { return &dispatcherActor{dispatcher: d} })
}

// Health reports how many requests are open and in flight. It is safe for concurrent use.
func (d *Dispatcher) Health() messages.Health {
	now := d.counts.Load()
	health := messages.Health{Component: messages.ComponentDispatcher, Grade: messages.Healthy,
		Detail: fmt.Sprintf("%d open, %d of %d in flight", now.open, now.inFlight, now.limit)}
	if now.inFlight >= d.config.Window*max(1, now.nodes) {
		health.Grade = messages.Degraded
	}
	return health
}

// dispatcherActor is the mailbox of a Dispatcher. It never waits, so it has no workers.
//
// Handles: Admitted, UserAdmitted, Sent, Unsent, Closed, Unwound, MemberTable, DecryptDeferred,
// its timers.
// Sends: Decrypt and DecryptUser to the requests' virtual actors, in one message for each node.
// On restart: reads all open rows from the ledger and sends them as if for the first time.
type dispatcherActor struct {
	dispatcher  *Dispatcher
	scheduler   *scheduler
	members     messages.MemberTable // last received
	root        *actor.RootContext
	self        *actor.PID
	dueTimer    *time.Timer // for the next request
	rereadTimer *time.Timer // for the next reading of all rows
	draining    bool        // mailboxDrained is in the mailbox
}

// Messages that the dispatcher sends to itself.
type (
	tick           struct{} // a request is due
	reread         struct{}
	mailboxDrained struct{} // every message that was in the mailbox has been processed
)

// Receive handles one message.
func (a *dispatcherActor) Receive(ctx actor.Context) {
	now := a.dispatcher.config.Clock()
	switch msg := ctx.Message().(type) {
	case *actor.Started:
		a.root, a.self = ctx.ActorSystem().Root, ctx.Self()
		a.members = a.dispatcher.config.Ledger.Members()
		a.scheduler = newScheduler(a.dispatcher.config.Window, a.dispatcher.config.Rand,
			a.dispatcher.config.Placement(a.members))
		a.scheduler.backoff = a.dispatcher.config.Backoff
		a.readRows(now)
	case messages.Admitted:
		a.scheduler.add(msg.Requested, origin{app: msg.Requested.App}, false, now)
	case messages.UserAdmitted:
		a.addUser(msg.Admitted, now)
	case messages.Sent:
		for _, id := range msg.Requests {
			a.scheduler.sent(id, now)
		}
	case messages.Unsent:
		for _, id := range msg.Requests {
			a.scheduler.unsent(id)
		}
	case messages.Closed:
		a.scheduler.ended(msg.Request, now)
	case messages.Unwound:
		a.readRows(now) // some rows are void, others reopened
	case messages.MemberTable:
		a.onMembers(msg, now)
	case messages.DecryptDeferred:
		a.onDeferred(msg, now)
	case reread:
		a.readRows(now)
	case tick:
	case mailboxDrained:
		a.draining = false
		a.pump(now)
		return
	case *actor.Stopping, *actor.Restarting:
		a.stop()
		return
	default:
		return
	}
	if !a.draining { // the other requests of the block are in the mailbox
		a.draining = true
		ctx.Send(a.self, mailboxDrained{})
	}
}

// readRows replaces the rows by those of the ledger, which is newer than every message so far.
func (a *dispatcherActor) readRows(now time.Time) {
	a.scheduler.beginReread()
	for row, sent := range a.dispatcher.config.Ledger.Rows() {
		a.scheduler.add(row, origin{app: row.App}, sent, now)
	}
	a.readUsers(now)
	a.scheduler.endReread()
	a.rereadTimer = a.later(a.rereadTimer, a.dispatcher.config.Reread, reread{})
}

// onMembers handles a new member table.
func (a *dispatcherActor) onMembers(members messages.MemberTable, now time.Time) {
	if up := members.Up(); !slices.Equal(up, a.members.Up()) {
		a.scheduler.membersChanged(a.dispatcher.config.Placement(members), up, now)
	}
	if memberLost(a.members, members) {
		a.scheduler.retrySoon(now)
	}
	a.members = members
}

func (a *dispatcherActor) onDeferred(msg messages.DecryptDeferred, now time.Time) {
	if a.scheduler.deferred(msg.Request, msg.Attempt, now) {
		a.publish(messages.Fact{Name: messages.FactDecryptDeferred, At: now, Request: msg.Request,
			Count: int(msg.Attempt), Code: msg.Code, Detail: msg.Detail})
	}
}

// pump sends the requests that are due and sets the timer for the next one.
func (a *dispatcherActor) pump(now time.Time) {
	var due []actors.Message
	a.scheduler.pump(now, a.lookup, func(requested messages.Requested, attempt uint32) {
		a.publish(messages.Fact{Name: messages.FactDecryptPosted, At: now,
			Request: requested.Request, Block: requested.Log.Block, Count: int(attempt)})
		due = append(due, actors.Message{Kind: actors.KindRequest, ID: requested.Request.String(),
			Body: a.command(requested, attempt), Sender: a.self})
	})
	a.dispatcher.config.Router.SendAll(due)
	if at, ok := a.scheduler.nextDue(); ok {
		a.dueTimer = a.later(a.dueTimer, max(0, at.Sub(now)), tick{})
	}
	inFlight, limit := a.scheduler.inFlight()
	a.dispatcher.counts.Store(&counts{open: len(a.scheduler.rows), inFlight: inFlight, limit: limit,
		nodes: len(a.scheduler.queues)})
}

func (a *dispatcherActor) publish(fact messages.Fact) {
	fact.Component = messages.ComponentDispatcher
	a.dispatcher.config.Publish(context.Background(), fact)
}

// later sends msg to the mailbox after d, and stops the timer that this one replaces.
func (a *dispatcherActor) later(old *time.Timer, d time.Duration, msg any) *time.Timer {
	if old != nil {
		old.Stop()
	}
	return time.AfterFunc(d, func() { a.root.Send(a.self, msg) })
}

func (a *dispatcherActor) stop() {
	for _, timer := range []*time.Timer{a.dueTimer, a.rereadTimer} {
		if timer != nil {
			timer.Stop()
		}
	}
}
