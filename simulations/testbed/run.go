package testbed

import (
	"context"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"sync"
	"sync/atomic"
	"time"

	"kmsgateway/bootstrap/demo"
	"kmsgateway/bootstrap/devnet"
	"kmsgateway/messages"
	"kmsgateway/simulations/simulator"
)

// Options configure a run.
type Options struct {
	Seed     uint64    // draws load and faults
	Gateway  string    // path of the program of this version
	Previous string    // path of the program before a rolling upgrade; "" without one
	Dir      string    // an empty folder for the data of all processes
	Logs     string    // folder to which their logs are copied at the end
	Progress io.Writer // receives a line for each step
}

// run is a run in progress.
type run struct {
	Options
	plan     simulator.Plan
	arrivals []simulator.Arrival
	network  *network
	cluster  *devnet.Network
	hosts    []*host // nodes, then parties
	chain    chain
	user     *demo.User

	finished atomic.Int64 // faults that have ended
	endless  atomic.Int64 // faults that have begun and last until the end of the run

	mu      sync.Mutex // guards history while load and faults run
	history simulator.History
}

// Run runs a plan from Compile. It must be called once, by a process that Isolate has started, and
// that exits afterwards: this ends all that Run has started.
func Run(ctx context.Context, plan simulator.Plan, options Options) (simulator.History, error) {
	r := &run{Options: options, plan: plan.Shifted(options.Seed)}
	r.history.Seed = r.Seed
	r.arrivals, _ = r.plan.Arrivals(r.Seed)
	began := time.Now()
	for _, step := range []struct {
		name string
		do   func(context.Context) error
	}{
		{"make the network", func(context.Context) (err error) {
			if err = enter(); err == nil {
				r.network, err = newNetwork(r.Dir, r.plan.Topology)
			}
			return err
		}},
		{"create the cluster", r.create},
		{"start it on its hosts", r.start},
		{"register the ciphertexts", r.register},
		{"apply load and faults", r.apply},
		{"read the ledgers", r.readLedgers},
		{"read the logs", r.readFacts},
	} {
		fmt.Fprintf(r.Progress, "%6.1fs  %s\n", time.Since(began).Seconds(), step.name)
		if err := step.do(ctx); err != nil {
			return simulator.History{}, errors.Join(fmt.Errorf("%s: %w", step.name, err), r.keepLogs())
		}
	}
	return r.history, r.keepLogs()
}

// register connects the user, and registers all ciphertexts of the load.
func (r *run) register(ctx context.Context) (err error) {
	if r.user, err = demo.NewUser(ctx, r.cluster); err != nil {
		return err
	}
	count := 0
	for _, arrival := range r.arrivals {
		count += min(arrival.Handles, messages.MaxHandles)
	}
	return r.user.Register(ctx, count)
}

// apply runs load and faults until all is done, or until the horizon. It reads the chain, and then
// ends the faults that still last.
func (r *run) apply(ctx context.Context) error {
	r.readKeys(ctx)
	r.history.Began = time.Now()
	over, end := context.WithCancel(ctx)
	var work sync.WaitGroup
	defer work.Wait()
	defer end()
	work.Go(func() {
		_ = devnet.WaitFor(over, blockPoll, func() bool { // ends with the run
			_ = r.chain.look(over, r.user) // readChain reports a chain that has failed
			return false
		})
	})
	random := rand.New(rand.NewPCG(r.Seed, r.Seed))
	for _, fault := range r.plan.Faults {
		drawn := random.Uint64()
		work.Go(func() {
			r.inject(ctx, over, fault, drawn)
			r.finished.Add(1)
		})
	}
	within, cancel := context.WithTimeout(ctx, r.plan.Horizon)
	defer cancel()
	if err := r.submit(ctx, within); err != nil {
		return err
	}
	_ = devnet.WaitFor(within, statusPoll, func() bool { // the invariants judge what is left
		ended, _ := r.user.Ended(within)
		return ended >= len(r.arrivals) && int(r.finished.Load()+r.endless.Load()) == len(r.plan.Faults)
	})
	r.recordEnd()
	r.readKeys(ctx)
	return r.readChain(ctx)
}

// submit sends each request at its time, until within ends.
func (r *run) submit(ctx, within context.Context) error {
	var due time.Duration
	for n, arrival := range r.arrivals {
		if !r.sleepUntil(within, due) {
			break
		}
		at := time.Now()
		tx, err := r.user.Request(ctx, min(arrival.Handles, messages.MaxHandles), r.plan.Load.Proof(n))
		if err != nil {
			return err
		}
		// readChain replaces the hash of the transaction by the digest of its request.
		r.history.Submitted = append(r.history.Submitted, simulator.SubmittedRequest{At: at, Digest: tx})
		due += arrival.Pause
	}
	return nil
}

// recordEnd records when the run and its last fault have ended, and hosts that have exited.
func (r *run) recordEnd() {
	for _, h := range r.hosts {
		failing := h.disk.full.Load()+h.disk.readOnly.Load() > 0
		if h.running() && !failing && !r.cluster.Alive(h.member.Name) {
			r.recordError(fmt.Errorf("%s has exited: %s", h.name, r.cluster.LastLogLine(h.member.Name)))
		}
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	h := &r.history
	h.Ended = time.Now()
	if len(h.Faults) < len(r.plan.Faults) {
		return
	}
	h.Healed = h.Began
	for _, fault := range h.Faults {
		if fault.To.After(h.Healed) {
			h.Healed = fault.To
		}
	}
}

// sleepUntil waits for a time of the plan. It returns false if ctx ends before.
func (r *run) sleepUntil(ctx context.Context, at time.Duration) bool {
	select {
	case <-time.After(time.Until(r.history.Began.Add(at))):
		return true
	case <-ctx.Done():
		return false
	}
}

// recordError records an error of the testbed itself, which makes the run inconclusive.
func (r *run) recordError(err error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if err != nil {
		r.history.Errors = append(r.history.Errors, err.Error())
	}
}
