package bootstrap

import (
	"context"
	"errors"
	"math/rand/v2"
	"sync/atomic"
	"time"

	"github.com/asynkron/protoactor-go/actor"

	"kmsgateway/actors"
	"kmsgateway/actors/chain"
	"kmsgateway/actors/dispatch"
	"kmsgateway/actors/relay"
	"kmsgateway/actors/request"
	"kmsgateway/cluster/actorhost"
	"kmsgateway/cluster/ledger"
	"kmsgateway/messages"
)

// leaderServices runs listener, dispatcher, submitter and relay while this node leads. Each term
// starts new ones, which read their state from the ledger, and waits for them to stop at its end.
type leaderServices struct {
	core   *Core
	actors atomic.Pointer[leaderActors] // nil while another node leads
	fault  atomic.Pointer[string]       // why the actors of this term could not start
	done   chan struct{}                // closed when follow has ended
	halt   chan struct{}                // closed by stop

	changes chan senderChange // of the account that pays
	sender  chain.TxSender    // owned by follow
	former  chain.TxSender    // the account before the last change, or nil; owned by follow
}

// senderChange is a new account that pays.
type senderChange struct {
	to   chain.TxSender
	done chan struct{} // closed when it does
}

// leaderActors are the actors of one term.
type leaderActors struct {
	listener    *chain.Listener
	dispatcher  *dispatch.Dispatcher
	submitter   *chain.Submitter
	relay       *relay.Relay // nil if the parties make no keys
	pids        []*actor.PID // in starting order
	unsubscribe func()       // from the ledger
	unfollow    func()       // closes the subscription to new blocks
}

// start follows the node's leadership until stop.
func (l *leaderServices) start(context.Context) error {
	l.done, l.halt = make(chan struct{}), make(chan struct{})
	l.changes, l.sender = make(chan senderChange), l.core.cfg.TxSender
	go l.follow(l.core.ledger.Leadership())
	return nil
}

func (l *leaderServices) follow(terms <-chan bool) {
	defer close(l.done)
	for leads := false; ; {
		select {
		case <-l.halt:
			l.stopActors()
			return
		case now, open := <-terms:
			l.stopActors()
			if !open {
				return
			}
			if leads = now; leads {
				l.startActors()
			}
		case change := <-l.changes:
			l.stopActors()
			l.sender, l.former = change.to, l.sender
			if leads {
				l.startActors()
			}
			close(change.done)
		}
	}
}

// changeSender pays with another account from now on. If this node leads, its actors begin again,
// as in a new term: the ledger has what the old account has sent.
func (l *leaderServices) changeSender(ctx context.Context, to chain.TxSender) error {
	change := senderChange{to, make(chan struct{})}
	select {
	case l.changes <- change:
		<-change.done
		return nil
	case <-l.done:
		return messages.NewError(messages.CodeShuttingDown, "rotate the sender", "the node stops")
	case <-ctx.Done():
		return ctx.Err()
	}
}

// startActors starts the actors of a term. Their configuration was checked when the node started,
// so an error is a bug. The node then reports them as down.
func (l *leaderServices) startActors() {
	started, err := l.spawn()
	if err != nil {
		l.core.cfg.Publish(context.Background(), messages.Fact{Name: messages.FactActorFailed,
			Component: messages.ComponentActorHost, At: l.core.cfg.Clock(), Detail: err.Error()})
		fault := err.Error()
		l.fault.Store(&fault)
		return
	}
	l.actors.Store(started)
}

func (l *leaderServices) spawn() (*leaderActors, error) {
	c, cfg := l.core, l.core.cfg
	term := &leaderActors{unsubscribe: func() {}, unfollow: func() {}}
	var err error
	term.submitter, err = chain.NewSubmitter(chain.SubmitterConfig{TxSender: l.sender,
		Former: l.former, Ledger: c.ledger, Gateway: cfg.Gateway, Key: cfg.Keys.Key, Rand: cfg.Rand,
		MaxPrice: cfg.MaxPrice, Publish: cfg.Publish, Clock: cfg.Clock})
	if err != nil {
		return nil, err
	}
	term.dispatcher, err = dispatch.New(dispatch.Config{Ledger: c.ledger, Router: c.host,
		Placement: cfg.Policy.requestOwner, Publish: cfg.Publish, Clock: cfg.Clock,
		Budget: cfg.Policy.Attempt, Backoff: cfg.Policy.Backoff,
		Rand: rand.New(rand.NewPCG(rand.Uint64(), rand.Uint64()))})
	if err != nil {
		return nil, err
	}
	term.listener, err = chain.NewListener(chain.ListenerConfig{Source: cfg.Source,
		Ledger: c.ledger, Finality: cfg.Finality, Start: cfg.Start,
		Poll: cfg.Poll, Publish: cfg.Publish, Clock: cfg.Clock})
	if err != nil {
		return nil, err
	}
	root := c.root
	var submitter *actor.PID
	if cfg.Relay != nil {
		config := *cfg.Relay
		config.Submit = func(post actors.PostEntries) { root.Send(submitter, post) }
		config.Publish, config.Clock = cfg.Publish, cfg.Clock
		if term.relay, err = relay.New(config); err != nil {
			return nil, err
		}
	}
	submitter = root.Spawn(term.submitter.Props())
	dispatcher := root.Spawn(term.dispatcher.Props())
	c.host.Bind(actors.KindSubmitter, submitter)
	c.host.Bind(actors.KindDispatch, dispatcher)
	term.unsubscribe = c.ledger.Subscribe(func(message any) {
		l.forward(message, dispatcher, submitter)
	})
	listener := root.Spawn(term.listener.Props())
	term.pids = []*actor.PID{submitter, dispatcher, listener}
	if term.relay != nil {
		term.pids = append(term.pids, root.Spawn(term.relay.Props()))
	}
	if cfg.Follow != nil {
		term.unfollow = cfg.Follow(func() { root.Send(listener, chain.Wake{}) })
	}
	return term, nil
}

// Policy replaces decisions of a core, so that simulations can compare them. A node has the zero
// value.
type Policy struct {
	Asking       request.Asking
	Attempt      time.Duration // time limit of one attempt
	Backoff      dispatch.Backoff
	Regions      actorhost.Regions
	Timing       ledger.Timing
	SnapshotLogs uint64 // as in ledger.Config
}

// requestOwner returns the function that maps a request to the node that hosts its actor.
func (p Policy) requestOwner(members messages.MemberTable) func(messages.RequestID) string {
	table := actorhost.NewPlacement(members).In(p.Regions)
	return func(id messages.RequestID) string {
		return table.Owner(actors.KindRequest, id.String())
	}
}

// forward sends a message of the ledger to dispatcher and submitter, and a closing also to the
// request's actor.
func (l *leaderServices) forward(message any, dispatcher, submitter *actor.PID) {
	root := l.core.root
	root.Send(dispatcher, message)
	root.Send(submitter, message)
	if closed, ok := message.(messages.Closed); ok {
		l.core.host.Send(actors.KindRequest, closed.Request.String(), message, nil)
	}
}

// stopActors stops the actors of the term in reverse order and waits for each.
func (l *leaderServices) stopActors() {
	l.fault.Store(nil)
	term := l.actors.Swap(nil)
	if term == nil {
		return
	}
	term.unfollow()
	term.unsubscribe()
	l.core.host.Unbind(actors.KindSubmitter)
	l.core.host.Unbind(actors.KindDispatch)
	for i := len(term.pids) - 1; i >= 0; i-- {
		_ = l.core.root.StopFuture(term.pids[i]).Wait() // returns at its timeout, too
	}
}

// stop transfers leadership and stops the actors of the term.
func (l *leaderServices) stop(ctx context.Context) error {
	transferred := l.transferLeadership(ctx)
	close(l.halt)
	if l.core.killed {
		ctx = context.Background() // the actors stop at once, because their calls fail
	}
	select {
	case <-l.done:
		return transferred
	case <-ctx.Done():
		return errors.Join(transferred, errors.New("the leader's services did not stop"), ctx.Err())
	}
}

// transferLeadership transfers leadership to another voter, if there is one.
func (l *leaderServices) transferLeadership(ctx context.Context) error {
	if l.core.killed {
		return nil
	}
	err := l.core.ledger.LeadershipTransfer(ctx)
	if messages.CodeOf(err) == messages.CodeConflict {
		return nil
	}
	return err
}

// leaderComponents are the components that run on the leader only.
var leaderComponents = [...]messages.Component{
	messages.ComponentListener, messages.ComponentDispatcher, messages.ComponentSubmitter,
}

// health returns the health of the leader's components, none while another node leads.
func (l *leaderServices) health() []messages.Health {
	if fault := l.fault.Load(); fault != nil {
		var down []messages.Health
		for _, component := range leaderComponents {
			down = append(down, messages.Health{Component: component, Grade: messages.Down,
				Detail: *fault})
		}
		return down
	}
	term := l.actors.Load()
	if term == nil {
		return nil
	}
	components := []messages.Health{term.listener.Health(), term.dispatcher.Health(),
		term.submitter.Health()}
	if term.relay != nil {
		components = append(components, term.relay.Health())
	}
	return components
}
