package simulator

import (
	"errors"
	"fmt"
	"os"
	"slices"
	"time"

	"kmsgateway/messages"
)

const (
	// callbackGas is the callback gas limit of requests.
	callbackGas = 100_000
	// noDeadline is later than the end of every run, in block time.
	noDeadline = 1 << 40
)

// app is the dApp that registers all ciphertexts and requests their decryption.
var app = messages.Address{0xa9}

// submit sends the n-th request to the chain.
func (s *simulation) submit(n, handles int) {
	request := messages.Requested{App: app, Key: s.key.Key,
		Selector: messages.Selector{1, 2, 3, 4}, Options: messages.Options{
			Proof: s.plan.Load.Proof(n), CallbackGasLimit: callbackGas, Deadline: noDeadline}}
	for i := range min(handles, len(s.handles)) {
		request.Handles = append(request.Handles, s.handleFor(n, i, handles))
		request.RegisteredAt = append(request.RegisteredAt, deployed)
	}
	s.history.recordSubmitted(s.chain.Submit(request), time.Now())
}

// submitAll submits the load's requests.
func (s *simulation) submitAll(arrivals []Arrival) {
	for n, request := range arrivals {
		s.submit(n, request.Handles)
		if !s.sleep(request.Pause) {
			return
		}
	}
}

// memoryFolder returns a folder in memory if the system has one, otherwise "", the default. The
// real files of a run are synced often and not read afterwards.
func memoryFolder() string {
	const linux = "/dev/shm"
	if info, err := os.Stat(linux); err == nil && info.IsDir() {
		return linux
	}
	return ""
}

// Run runs a plan. It must be called in a synctest bubble, and no goroutine outlives it. It fails
// only if the cluster does not start.
func Run(seed uint64, plan Plan) (_ History, err error) {
	dir, err := os.MkdirTemp(memoryFolder(), "gateway-sim-")
	if err != nil {
		return History{}, fmt.Errorf("make a folder: %w", err)
	}
	defer func() { err = errors.Join(err, os.RemoveAll(dir)) }()
	s, err := New(dir, seed, plan)
	if err != nil {
		return History{}, err
	}
	defer s.Close()
	if err := s.Start(); err != nil {
		return History{}, err
	}
	return s.run(), nil
}

// run applies load and faults to a cluster that is ready.
func (s *simulation) run() History {
	began := time.Now()
	arrivals, loaded := s.plan.Arrivals(s.seed)
	s.work.Go(func() { s.submitAll(arrivals) })
	s.work.Go(s.submitPermits)
	s.submitTallies()
	s.bookAlarms()
	s.askForTimeKeys()
	for _, fault := range s.plan.Faults {
		s.schedule(fault)
	}
	healed, _ := s.plan.Healed()
	loaded = max(loaded, time.Duration(s.plan.Permits)*s.plan.Load.Every)
	if tallies := s.plan.Load.Tallies; tallies.Count > 0 {
		loaded = max(loaded, tallies.ClosesAfter(tallies.Count-1))
	}
	if alarms := s.plan.Load.Alarms; alarms.Count > 0 {
		loaded = max(loaded, alarms.DueAfter(alarms.Count-1))
	}
	s.waitUntil(s.plan.Horizon, func() bool {
		return time.Since(began) > max(healed, loaded) && s.chain.Pending() == 0 && s.idle() &&
			s.handovers.Load() == 0 && s.readers.Load() == 0
	})
	for _, n := range s.nodes {
		n.recordLedger()
	}
	if n := s.handovers.Load(); n > 0 {
		s.recordError(fmt.Errorf("the key was not handed over %d times", n))
	}
	return s.collect(began)
}

// idle reports whether no running node has open requests or nonces.
func (s *simulation) idle() bool {
	for _, n := range s.nodes {
		if p := n.process(); p != nil {
			counts := p.core.Ledger().Counts()
			if counts.Open > 0 || counts.OpenUsers > 0 || counts.Nonces > 0 {
				return false
			}
		}
	}
	return true
}

// collect returns the history of the run.
func (s *simulation) collect(began time.Time) History {
	h := History{Seed: s.seed, Began: began, Ended: time.Now(),
		Keys: []messages.KeyInfo{s.key}, Gateway: s.contract.address}
	s.readChain(&h)
	if healed, all := s.plan.Healed(); all {
		h.Healed = began.Add(healed)
	}
	for _, n := range s.nodes {
		n.mu.Lock()
		h.Ledgers = append(h.Ledgers, Ledger{Node: n.plan.Name, Prefixes: n.applied.prefixes,
			Entries: n.applied.entries})
		n.mu.Unlock()
	}
	r := s.history
	r.mu.Lock()
	defer r.mu.Unlock()
	h.Facts, h.Submitted = slices.Clone(r.facts), slices.Clone(r.submitted)
	h.Served, h.TimeKeys = slices.Clone(r.served), slices.Clone(r.timeKeys)
	h.Faults, h.Errors = slices.Clone(r.faults), slices.Clone(r.errors)
	return h
}
