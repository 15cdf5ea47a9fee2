package simulator

import (
	"context"
	"fmt"
	"sync"
	"time"

	"kmsgateway/messages"
)

// injector starts a fault on a host and returns the function that ends it.
type injector func(s *simulation, f Fault, host string) (end func() error)

// injectors maps each fault of hosts to its injector.
func injectors() map[Kind]injector {
	return map[Kind]injector{
		FaultCrash:        crash,
		FaultStop:         stop,
		FaultFreeze:       freeze,
		FaultPartition:    partition,
		FaultDegrade:      degrade,
		FaultOutage:       outage,
		FaultDiskSlow:     onDisk(func(f Fault) diskFault { return diskFault{Slow: f.Delay} }),
		FaultDiskFull:     onDisk(func(Fault) diskFault { return diskFault{Full: true} }),
		FaultDiskReadOnly: onDisk(func(Fault) diskFault { return diskFault{ReadOnly: true} }),
		FaultPowerLoss:    powerLoss,
		FaultSyncError:    syncError,
		FaultAttack:       func(*simulation, Fault, string) func() error { return nothing }, // see ofAll
		FaultStuck:        stuck,
		FaultClockSkew:    skew,
		FaultSilent:       onParty(func(Fault) partyFault { return partyFault{Silent: true} }),
		FaultSlow:         onParty(func(f Fault) partyFault { return partyFault{Slow: f.Delay} }),
		FaultWrong:        onParty(func(Fault) partyFault { return partyFault{Wrong: true} }),
		FaultEpoch:        onParty(func(Fault) partyFault { return partyFault{Epoch: true} }),
		FaultReplay:       onParty(func(Fault) partyFault { return partyFault{Replay: true} }),
		faultHalf:         onParty(func(Fault) partyFault { return partyFault{Half: true} }),
		FaultRPCDown:      onEndpoint(func(Fault) endpointFault { return endpointFault{Down: true} }),
		FaultRPCLag:       onEndpoint(func(f Fault) endpointFault { return endpointFault{Lag: f.Delay} }),
		FaultRPCHang:      onEndpoint(func(Fault) endpointFault { return endpointFault{Hang: true} }),
		FaultRPCForeign:   onEndpoint(func(Fault) endpointFault { return endpointFault{Foreign: true} }),
		FaultRPCOmit:      onEndpoint(func(Fault) endpointFault { return endpointFault{Omit: true} }),
	}
}

// schedule runs a fault at its time, in a goroutine.
func (s *simulation) schedule(f Fault) {
	random := s.random.Uint64()
	if f.Kind == FaultReshare {
		s.handovers.Add(1)
	}
	s.work.Go(func() {
		if !s.sleep(f.At) {
			return
		}
		injected := InjectedFault{Fault: f, From: time.Now()}
		if f.ofChain() {
			s.runChainFault(f)
			injected.To = time.Now()
			s.recordFault(injected)
			return
		}
		injected.Hosts = s.plan.Resolve(f.Targets, s.leaders(), random)
		f.Targets = injected.Hosts // random targets are drawn once
		if f.Kind == FaultReshare {
			s.reshare(injected.Hosts)
			injected.To = time.Now()
			s.recordFault(injected)
			return
		}
		ends := make([]func() error, len(injected.Hosts))
		s.each(injected.Hosts, func(i int, host string) { ends[i] = injectors()[f.Kind](s, f, host) })
		endOfAll := s.ofAll(f, random)
		over := f.For > 0 && s.sleep(f.For)
		injected.To = time.Now()
		s.recordFault(injected)
		if !over {
			return
		}
		s.each(injected.Hosts, func(i int, _ string) { s.recordError(ends[i]()) })
		s.recordError(endOfAll())
	})
}

// ofAll starts the part of a fault that is not of a single host, and returns what ends it.
func (s *simulation) ofAll(f Fault, random uint64) (end func() error) {
	switch f.Kind {
	case FaultFeeSpike:
		return s.addChainFault(chainFault{BaseFee: spikeFee})
	case FaultAttack:
		return withoutError(s.network.attack(f.Targets, f.Attack(f.Targets, stream(random, "attack"))))
	default:
		return nothing
	}
}

// spikeFee is the base fee of a fee spike: a thousand times what transactions offer before it.
const spikeFee = 1000

// runChainFault runs a fault of the chain and returns when it is over.
func (s *simulation) runChainFault(f Fault) {
	if f.Kind == FaultReorg {
		s.chain.Reorg(f.Depth, f.Keep)
		return
	}
	if f.Kind == FaultTimeJump {
		s.blocksAhead.Add(int64(f.Delay))
		return
	}
	heal := s.addChainFault(chainFault{Paused: f.Kind == FaultPause, Denied: f.Kind == FaultDeny})
	if f.For > 0 && s.sleep(f.For) {
		s.recordError(heal())
	}
}

// each calls a function for all hosts at once and waits.
func (s *simulation) each(hosts []string, do func(i int, host string)) {
	var calls sync.WaitGroup
	for i, host := range hosts {
		calls.Go(func() { do(i, host) })
	}
	calls.Wait()
}

func (s *simulation) recordFault(f InjectedFault) {
	s.history.mu.Lock()
	defer s.history.mu.Unlock()
	if f.To.IsZero() {
		f.To = f.From
	}
	s.history.faults = append(s.history.faults, f)
}

// sleep returns false if the run ends before the time is over.
func (s *simulation) sleep(d time.Duration) bool {
	timer := time.NewTimer(d)
	defer timer.Stop()
	select {
	case <-timer.C:
		return true
	case <-s.ctx.Done():
		return false
	}
}

// leaders returns the nodes that consider themselves the leader now.
func (s *simulation) leaders() (names []string) {
	for _, n := range s.nodes {
		if n.leads() {
			names = append(names, n.plan.Name)
		}
	}
	return names
}

func (s *simulation) node(host string) *node {
	for _, n := range s.nodes {
		if n.plan.Name == host {
			return n
		}
	}
	return nil
}

func (s *simulation) party(host string) *Party {
	for _, p := range s.parties {
		if p.host == host {
			return p
		}
	}
	return nil
}

func nothing() error { return nil }

// hold keeps a host down until release. It restarts when the last of its faults is over.
func (s *simulation) hold(host string) {
	s.holding.Lock()
	defer s.holding.Unlock()
	s.holds[host]++
}

func (s *simulation) release(host string) error {
	s.holding.Lock()
	s.holds[host]--
	held := s.holds[host] > 0
	s.holding.Unlock()
	if held {
		return nil
	}
	if p := s.party(host); p != nil {
		return p.Start()
	}
	return s.node(host).Restart()
}

func (s *simulation) held(host string) bool {
	s.holding.Lock()
	defer s.holding.Unlock()
	return s.holds[host] > 0
}

func crash(s *simulation, _ Fault, host string) func() error {
	s.hold(host)
	if p := s.party(host); p != nil {
		s.recordError(p.Stop())
	} else {
		s.recordError(s.node(host).Crash())
	}
	return func() error { return s.release(host) }
}

func stop(s *simulation, f Fault, host string) func() error {
	n := s.node(host)
	if n == nil {
		return crash(s, f, host)
	}
	s.hold(host)
	ctx, cancel := context.WithTimeout(s.ctx, stopTimeout)
	defer cancel()
	if err := n.Stop(ctx); err != nil {
		s.recordError(fmt.Errorf("stop %s: %w", host, err))
	}
	return func() error { return s.release(host) }
}

// withoutError adapts a function that never fails.
func withoutError(heal func()) func() error {
	return func() error {
		heal()
		return nil
	}
}

func freeze(s *simulation, _ Fault, host string) func() error {
	return withoutError(s.network.Freeze(host))
}

// onLinks applies a fault to the links between a host and the other end, by direction.
func (s *simulation) onLinks(f Fault, host string,
	do func(from, to string) (heal func())) func() error {
	var heals []func()
	for _, link := range s.plan.LinksOf(f, host, s.leaders()) {
		heals = append(heals, do(link[0], link[1]))
	}
	return withoutError(func() {
		for _, heal := range heals {
			heal()
		}
	})
}

func partition(s *simulation, f Fault, host string) func() error {
	return s.onLinks(f, host, s.network.Cut)
}

func degrade(s *simulation, f Fault, host string) func() error {
	return s.onLinks(f, host, func(from, to string) func() {
		return s.network.Degrade(from, to, f.Link)
	})
}

// outage disconnects a host from all others and crashes it.
func outage(s *simulation, f Fault, host string) func() error {
	heal := s.onLinks(Fault{Targets: []string{host}}, host, s.network.Cut)
	restart := crash(s, f, host)
	return func() error {
		_ = heal() // never fails
		return restart()
	}
}

func onDisk(fault func(Fault) diskFault) injector {
	return func(s *simulation, f Fault, host string) func() error {
		n := s.node(host)
		if n == nil {
			return nothing
		}
		heal := n.disk.faults.add(fault(f))
		return func() error {
			heal()
			if s.held(host) {
				return nil
			}
			return n.Restart() // if it stopped because of its disk
		}
	}
}

func skew(s *simulation, f Fault, host string) func() error {
	if p := s.party(host); p != nil {
		s.recordError(p.restartSkewed(f.Delay))
		return func() error { return p.restartSkewed(-f.Delay) }
	}
	n := s.node(host)
	n.skew.Add(int64(f.Delay))
	return withoutError(func() { n.skew.Add(-int64(f.Delay)) })
}

func stuck(s *simulation, _ Fault, host string) func() error {
	n := s.node(host)
	if n == nil {
		return nothing
	}
	return s.addChainFault(chainFault{Stuck: []messages.Address{n.sender}})
}

func onParty(fault func(Fault) partyFault) injector {
	return func(s *simulation, f Fault, host string) func() error {
		p := s.party(host)
		if p == nil {
			return nothing
		}
		return withoutError(p.faults.add(fault(f)))
	}
}

func onEndpoint(fault func(Fault) endpointFault) injector {
	return func(s *simulation, f Fault, host string) func() error {
		return withoutError(s.endpoints[host].faults.add(fault(f)))
	}
}
