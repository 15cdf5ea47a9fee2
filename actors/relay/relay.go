package relay

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/asynkron/protoactor-go/actor"

	"kmsgateway/actors"
	"kmsgateway/crypto/dkg"
	"kmsgateway/messages"
	"kmsgateway/messages/tick"
)

// Component is the relay's name in facts and health.
const Component messages.Component = "relay"

const (
	// defaultPoll is short beside the hour that parties have for an entry.
	defaultPoll = time.Second
	// busyPoll is the time between two rounds while a ceremony advances: for busyTime after a new
	// entry. On a chain with a block each second, a ceremony then loses no block here.
	busyPoll = 200 * time.Millisecond
	busyTime = 15 * time.Second
	// quietRounds is the number of rounds in which every party is asked once, when none has had an
	// entry for quietAfter. On chains that are final within seconds no ceremony is open then; on
	// others a second more makes no difference.
	quietRounds = 4
	quietAfter  = 2 * time.Minute
	// callTimeout limits the call of a party. A party has its next entry at hand.
	callTimeout = 5 * time.Second
	// maxCalls bounds the calls in flight, at twice the largest committee.
	maxCalls = 256
)

// Config configures a Relay. All fields but Poll are required.
type Config struct {
	// Parties returns the parties to ask. Each may post for its own account only.
	Parties func() []messages.PartyInfo
	// Next asks a party for the entry that it wants to post next; false if it wants none. It returns
	// soon after the context ends.
	Next func(context.Context, messages.PartyInfo) (entry dkg.Entry, any bool, err error)
	// Check returns why the readers of the log would not use an entry, as of the newest final block.
	Check func(dkg.Entry) error
	// Submit gives entries to the submitter.
	Submit  func(actors.PostEntries)
	Poll    time.Duration // between two rounds while no party has a new entry; 1 s if 0
	Publish messages.Publish
	Clock   messages.Clock
}

// Relay asks the parties for entries. Create one for each leader term, with New.
type Relay struct {
	config   Config
	refusals atomic.Pointer[[]postRefusal]
}

// postRefusal says why the entries of a party are not posted.
type postRefusal struct {
	Party messages.PartyIndex
	Since time.Time
	Err   error // the last reason
}

// lasting reports whether the refusal is more than a difference between two views of the chain.
func (r postRefusal) lasting(now time.Time) bool { return now.Sub(r.Since) >= reportAfter }

// New validates the configuration. The error is a *messages.GatewayError with code CONFIG.
func New(config Config) (*Relay, error) {
	switch {
	case config.Parties == nil || config.Next == nil || config.Check == nil:
		return nil, messages.BadConfig("relay", "needs parties, their next entries and a check")
	case config.Submit == nil || config.Publish == nil || config.Clock == nil:
		return nil, messages.BadConfig("relay", "needs a submitter, a publisher and a clock")
	}
	if config.Poll <= 0 {
		config.Poll = defaultPoll
	}
	r := &Relay{config: config}
	r.refusals.Store(new([]postRefusal))
	return r, nil
}

// Props describes the actor. Spawn one per Relay.
func (r *Relay) Props() *actor.Props {
	return actor.PropsFromProducer(func() actor.Actor { return &relayActor{relay: r} })
}

// Refusals returns the parties whose last entry was refused, by index. It is safe for concurrent
// use.
func (r *Relay) Refusals() []postRefusal { return slices.Clone(*r.refusals.Load()) }

// Health names a party whose entries are refused, and why. Parties that do not respond are reported
// by their proxies, and what holds up transactions by the submitter. It is safe for concurrent use.
func (r *Relay) Health() messages.Health {
	now := r.config.Clock()
	lasting := slices.DeleteFunc(r.Refusals(), func(refusal postRefusal) bool {
		return !refusal.lasting(now)
	})
	if len(lasting) == 0 {
		return messages.Health{Component: Component, Grade: messages.Healthy}
	}
	return messages.Health{Component: Component, Grade: messages.Degraded, Detail: fmt.Sprintf(
		"key log entries of %d parties are refused, those of party %d since %s: %v", len(lasting),
		lasting[0].Party, lasting[0].Since.UTC().Format(time.RFC3339), lasting[0].Err)}
}

// relayActor is the mailbox of a Relay.
//
// Handles: its timer and the answers of the parties.
// Sends: PostEntries to the submitter.
// On restart: asks all parties again.
type relayActor struct {
	relay     *Relay
	root      *actor.RootContext
	self      *actor.PID
	ctx       context.Context // of the calls; ends with the actor
	cancel    context.CancelFunc
	calls     sync.WaitGroup
	inFlight  int // calls
	timer     *time.Timer
	parties   map[messages.PartyIndex]*party
	first     int         // position of the party that is asked next
	due       []dkg.Entry // for the next PostEntries
	busyUntil time.Time
}

// poll starts a round.
type poll struct{}

// answer is what a party has responded.
type answer struct {
	party   messages.PartyIndex
	entry   dkg.Entry
	any     bool
	known   bool // it is in flight
	callErr error
	refused error // why the entry is not to be posted
}

// Receive handles one message.
func (a *relayActor) Receive(ctx actor.Context) {
	switch msg := ctx.Message().(type) {
	case *actor.Started:
		a.root, a.self = ctx.ActorSystem().Root, ctx.Self()
		a.ctx, a.cancel = context.WithCancel(context.Background())
		a.parties = map[messages.PartyIndex]*party{}
		a.poll()
	case poll:
		a.poll()
	case answer:
		a.onAnswer(msg)
	case *actor.Stopping, *actor.Restarting:
		if a.cancel != nil {
			a.cancel()
			a.timer.Stop()
			a.calls.Wait()
		}
	}
}

// poll submits what is due, without waiting for parties that have not responded yet, and asks the
// others again: all of them, or a part of them in turn if no party has had an entry for a while.
func (a *relayActor) poll() {
	a.submit()
	parties := a.relay.config.Parties()
	maps.DeleteFunc(a.parties, func(index messages.PartyIndex, _ *party) bool {
		return !slices.ContainsFunc(parties, func(info messages.PartyInfo) bool {
			return info.Index == index
		})
	})
	a.storeRefusals()
	count := len(parties)
	if a.relay.config.Clock().Sub(a.busyUntil) >= quietAfter {
		count = (count + quietRounds - 1) / quietRounds
	}
	a.askNext(parties, count)
	a.schedule()
}

// askNext calls as many parties as may be called, at most count.
func (a *relayActor) askNext(parties []messages.PartyInfo, count int) {
	for range count {
		if a.inFlight == maxCalls {
			return
		}
		a.first %= len(parties)
		a.ask(parties[a.first])
		a.first++
	}
}

// schedule sets the time of the next round.
func (a *relayActor) schedule() {
	if a.timer != nil {
		a.timer.Stop()
	}
	pause := a.relay.config.Poll
	if a.relay.config.Clock().Before(a.busyUntil) {
		pause = min(pause, busyPoll)
	}
	a.timer = time.AfterFunc(tick.Until(pause), func() { a.send(poll{}) })
}

// ask calls a party unless it has not answered the last call yet.
func (a *relayActor) ask(info messages.PartyInfo) {
	known := a.parties[info.Index]
	if known == nil {
		known = &party{}
		a.parties[info.Index] = known
	}
	if known.asking {
		return
	}
	known.asking = true
	a.inFlight++
	inFlight := known.inFlight(a.relay.config.Clock())
	a.calls.Go(func() { a.send(a.relay.call(a.ctx, info, inFlight)) })
}

func (a *relayActor) send(message any) {
	if a.ctx.Err() == nil {
		a.root.Send(a.self, message)
	}
}

// call asks a party for its next entry and checks it, unless that is the one in flight: a party
// offers each entry until it is final, and to check one costs some milliseconds of CPU.
func (r *Relay) call(
	ctx context.Context, info messages.PartyInfo, inFlight [64]byte,
) (result answer) {
	result.party = info.Index
	defer func() {
		if reason := recover(); reason != nil { // one party must not stop the others
			result.refused = fmt.Errorf("panic: %v", reason)
		}
	}()
	ctx, cancel := context.WithTimeout(ctx, callTimeout)
	defer cancel()
	result.entry, result.any, result.callErr = r.config.Next(ctx, info)
	switch {
	case !result.any || result.callErr != nil:
	case result.entry.Signature == inFlight:
		result.known = true
	case result.entry.Author != info.Account:
		result.refused = messages.MalformedField("author", "want the party's account "+
			info.Account.String())
	default:
		result.refused = r.config.Check(result.entry)
	}
	return result
}

func (a *relayActor) onAnswer(msg answer) {
	a.inFlight--
	if known := a.parties[msg.party]; known != nil {
		known.asking = false
		if msg.callErr == nil {
			a.onOffer(known, msg)
		}
	}
	if a.inFlight == 0 {
		a.submit()
	}
}

// onOffer submits or refuses what a party has offered.
func (a *relayActor) onOffer(from *party, msg answer) {
	now, due, err := a.relay.config.Clock(), false, msg.refused
	if msg.any && !msg.known && err == nil {
		due, err = from.due(msg.entry, now)
	}
	if due {
		a.due = append(a.due, msg.entry)
		wasBusy := now.Before(a.busyUntil)
		a.busyUntil = now.Add(busyTime)
		if !wasBusy { // others have probably entries for the same ceremony
			parties := a.relay.config.Parties()
			a.askNext(parties, len(parties))
			a.schedule()
		}
	}
	if from.refuse(msg.party, err, now) {
		a.relay.config.Publish(a.ctx, messages.Fact{Name: messages.FactKeyEntryRefused,
			Component: Component, At: now, Party: msg.party, Code: messages.CodeOf(err),
			Detail: err.Error()})
	}
}

func (a *relayActor) storeRefusals() {
	var refusals []postRefusal
	for _, known := range a.parties {
		if known.refusal != nil {
			refusals = append(refusals, *known.refusal)
		}
	}
	slices.SortFunc(refusals, func(a, b postRefusal) int { return cmp.Compare(a.Party, b.Party) })
	a.relay.refusals.Store(&refusals)
}

// submit gives all due entries to the submitter.
func (a *relayActor) submit() {
	if len(a.due) > 0 {
		a.relay.config.Submit(actors.PostEntries{Entries: a.due})
		a.due = nil
	}
}
