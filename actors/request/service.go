package request

import (
	"context"
	"fmt"
	"math"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/asynkron/protoactor-go/actor"

	"kmsgateway/actors"
	"kmsgateway/messages"
)

const (
	// maxBudget limits one attempt, whatever Decrypt says: a few finality delays of a slow party.
	maxBudget = time.Minute
	// idleAfter is longer than any attempt, so that no active request is passivated. It is also longer
	// than the dispatcher's usual backoff, so that most retries find the shares received before.
	idleAfter = 3 * time.Minute
	// restarts within restartWindow quarantine a request: a bug that repeats will not go away.
	restarts      = 3
	restartWindow = time.Minute
	// maxFetches limits the requests of a node that fetch ciphertexts at the same time, and
	// maxHandleFetches the handles that each of them fetches, to protect the chain's RPC endpoints.
	maxFetches       = 64
	maxHandleFetches = 4
	// badShareCooldown is how long other requests avoid a party that sent a wrong share. Finding a
	// wrong share costs ten times as much as an opening, and every request would pay it.
	badShareCooldown = time.Minute
	// openCircuitCooldown is how long a party with an open circuit is avoided: as long as the circuit
	// stays open.
	openCircuitCooldown = 5 * time.Second
	// settleTimeout is how long a settled request keeps its place at the dispatcher while no
	// transaction includes it. If gas costs more than was paid that takes hours, and all other
	// requests would wait, even users' requests, which need no transaction. On a congested chain it
	// takes a few blocks, and the request keeps its place, so that later ones do not queue behind all
	// there are.
	settleTimeout = time.Minute
)

// Requests holds what all requests on a node share: limits, statistics and what they know of
// parties.
type Requests struct {
	cfg      Config
	outbox   *outbox
	fetches  chan struct{} // semaphore of fetches
	live     atomic.Int64  // requests with an actor
	waiting  atomic.Int64  // of these, requests below the threshold
	rate     atomic.Uint64 // failure rate of requests to parties, as the bits of a float64
	slowdown atomic.Uint64 // see nextSlowdown, likewise

	mu      sync.Mutex
	parties map[messages.PartyIndex]partyRecord // guarded by mu
}

// partyRecord is what this node's requests have observed of a party.
type partyRecord struct {
	avoidUntil      time.Time
	mean, deviation time.Duration // of its latency; 0 before the first response
}

// New returns the service. The error is a CONFIG *messages.GatewayError that names a missing field.
func New(cfg Config) (*Requests, error) {
	if err := cfg.validate(); err != nil {
		return nil, err
	}
	return &Requests{cfg: cfg, outbox: newOutbox(cfg.Router), fetches: make(chan struct{}, maxFetches),
		parties: make(map[messages.PartyIndex]partyRecord)}, nil
}

// Kind returns the kind of a request's virtual actor, whose id is RequestID.String().
func (r *Requests) Kind() actors.Kind {
	return actors.Kind{
		Name:     actors.KindRequest,
		New:      func(id string) actor.Actor { return newRequest(r, id) },
		Idle:     idleAfter,
		Restarts: restarts,
		Window:   restartWindow,
	}
}

// Health reports how many requests wait for parties; it is degraded while any does.
func (r *Requests) Health() messages.Health {
	live, waiting := r.live.Load(), r.waiting.Load()
	h := messages.Health{Component: messages.ComponentRequest, Grade: messages.Healthy,
		Detail: fmt.Sprintf("%d live, %d waiting for parties", live, waiting)}
	if waiting > 0 {
		h.Grade = messages.Degraded
	}
	return h
}

// avoid makes all requests prefer other parties for a while.
func (r *Requests) avoid(party messages.PartyIndex, d time.Duration) {
	until := r.cfg.Clock().Add(d)
	r.update(party, func(p *partyRecord) {
		if p.avoidUntil.Before(until) {
			p.avoidUntil = until
		}
	})
}

func (r *Requests) update(party messages.PartyIndex, change func(*partyRecord)) {
	r.mu.Lock()
	defer r.mu.Unlock()
	p := r.parties[party]
	change(&p)
	r.parties[party] = p
}

// states returns the state of each party. Avoided parties are unusable. Only the node that hosts a
// party's proxy has its latency; the others use what their requests have measured.
func (r *Requests) states() []messages.PartyState {
	states, now := slices.Clone(r.cfg.States()), r.cfg.Clock()
	r.mu.Lock()
	defer r.mu.Unlock()
	for i := range states {
		s, p := &states[i], r.parties[states[i].Party]
		s.Usable = s.Usable && !now.Before(p.avoidUntil)
		if s.P50 == 0 {
			s.P50, s.P95 = p.mean, p.mean+2*p.deviation
		}
	}
	return states
}

// observe updates the failure rate with a response or the lack of one.
func (r *Requests) observe(failed bool) {
	updateFloat(&r.rate, func(rate float64) float64 { return nextRate(rate, failed) })
}

// recordLatency updates the slowdown, and the party's latency as TCP does with round trips (RFC
// 6298).
func (r *Requests) recordLatency(party messages.PartyIndex, took, hedgeAfter time.Duration) {
	r.update(party, func(p *partyRecord) {
		if p.mean == 0 {
			p.mean, p.deviation = took, took/2
			return
		}
		p.deviation += ((took - p.mean).Abs() - p.deviation) / 4
		p.mean += (took - p.mean) / 8
	})
	updateFloat(&r.slowdown, func(slowdown float64) float64 {
		return nextSlowdown(slowdown, float64(took)/float64(hedgeAfter))
	})
}

// updateFloat atomically replaces a float64, stored as its bits, by next of it.
func updateFloat(shared *atomic.Uint64, next func(float64) float64) {
	for {
		before := shared.Load()
		after := math.Float64bits(next(math.Float64frombits(before)))
		if shared.CompareAndSwap(before, after) {
			return
		}
	}
}

func (r *Requests) failureRate() float64 { return math.Float64frombits(r.rate.Load()) }

// slowed is the function of this name, with this node's slowdown.
func (r *Requests) slowed(delay time.Duration) time.Duration {
	return slowed(delay, math.Float64frombits(r.slowdown.Load()))
}

// publish completes and publishes a fact.
func (r *Requests) publish(f messages.Fact) {
	f.Component, f.At = messages.ComponentRequest, r.cfg.Clock()
	r.cfg.Publish(context.Background(), f)
}
