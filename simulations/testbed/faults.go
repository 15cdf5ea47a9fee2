package testbed

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"kmsgateway/simulations/simulator"
)

// injection is a fault at one of its targets.
type injection struct {
	simulator.Fault // with resolved Targets
	run             *run
	host            *host
	leaders         []string // when the fault began
}

// injector starts a fault and returns the function that ends it, also with an error.
type injector func(context.Context, injection) (end func() error, err error)

// injectors has the faults that the testbed supports.
func injectors() map[simulator.Kind]injector {
	return map[simulator.Kind]injector{
		simulator.FaultCrash:     takeDown,
		simulator.FaultStop:      takeDown,
		simulator.FaultOutage:    outage,
		simulator.FaultFreeze:    freeze,
		simulator.FaultPartition: onLinks,
		simulator.FaultDegrade:   onLinks,
		simulator.FaultUpgrade:   upgrade,
		simulator.FaultDiskSlow: func(_ context.Context, i injection) (func() error, error) {
			return i.host.onDisk(&i.host.disk.slow, int64(i.Delay)), nil
		},
		simulator.FaultDiskFull: func(_ context.Context, i injection) (func() error, error) {
			return i.host.onDisk(&i.host.disk.full, 1), nil
		},
		simulator.FaultDiskReadOnly: func(_ context.Context, i injection) (func() error, error) {
			return i.host.onDisk(&i.host.disk.readOnly, 1), nil
		},
	}
}

// inject runs a fault at its time. over ends with the run, and so does a fault that still lasts.
func (r *run) inject(ctx, over context.Context, f simulator.Fault, random uint64) {
	if !r.sleepUntil(over, f.At) {
		r.recordError(fmt.Errorf("the run ended before the fault %s", f.Kind))
		return
	}
	leaders := r.leaders(ctx)
	injected := simulator.InjectedFault{Fault: f, From: time.Now(),
		Hosts: r.plan.Resolve(f.Targets, leaders, random)}
	if f.Targets = injected.Hosts; len(f.Targets) == 0 {
		r.recordError(fmt.Errorf("the fault %s selects no host", f.Kind))
	}
	ends := make([]func() error, len(f.Targets))
	var calls sync.WaitGroup
	for at, name := range f.Targets {
		calls.Go(func() {
			var err error
			ends[at], err = injectors()[f.Kind](ctx,
				injection{f, r, r.hosts[r.network.number(name)-1], leaders})
			r.recordError(err)
		})
		if f.Kind == simulator.FaultUpgrade {
			calls.Wait()
		}
	}
	calls.Wait()
	if f.For > 0 {
		r.sleepUntil(over, f.At+f.For)
	} else if f.Kind != simulator.FaultUpgrade {
		r.endless.Add(1)
		<-over.Done()
	}
	injected.To = time.Now()
	for _, end := range ends {
		r.recordError(end())
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	r.history.Faults = append(r.history.Faults, injected)
}

// running reports whether no fault has stopped or frozen the host.
func (h *host) running() bool {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.down == 0 && h.frozen == 0
}

// change changes the faults of a host, and brings its process into the state that they call for.
func (h *host) change(down, frozen int) error {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.down, h.frozen = h.down+down, h.frozen+frozen
	name := h.member.Name
	if h.down > 0 {
		return nil
	}
	if !h.process.Alive(name) {
		if err := h.process.Start(name); err != nil {
			return err
		}
	}
	if h.frozen > 0 {
		return h.process.Freeze(name)
	}
	return h.process.Thaw(name)
}

// revive starts the process, unless it runs or a fault keeps it down.
func (h *host) revive() error { return h.change(0, 0) }

// takeDown kills a process for a crash or an outage, and otherwise lets it drain.
func takeDown(ctx context.Context, i injection) (end func() error, err error) {
	h, name := i.host, i.host.member.Name
	end = func() error { return h.change(-1, 0) }
	_ = h.change(1, 0) // starts nothing
	if i.Kind == simulator.FaultCrash || i.Kind == simulator.FaultOutage {
		return end, i.run.cluster.Kill(ctx, name)
	}
	forced, err := i.run.cluster.Stop(ctx, name)
	if forced {
		err = errors.Join(err, fmt.Errorf("%s did not stop in time", h.name))
	}
	return end, err
}

// outage also disconnects the host. Otherwise its kernel would tell the others of the crash.
func outage(ctx context.Context, i injection) (func() error, error) {
	links := i.run.plan.LinksOf(simulator.Fault{}, i.host.name, nil)
	heal, notCut := i.run.network.add(linkFault{links: links, cut: true})
	restart, err := takeDown(ctx, i)
	return func() error { return errors.Join(heal(), restart()) }, errors.Join(notCut, err)
}

func freeze(_ context.Context, i injection) (func() error, error) {
	return func() error { return i.host.change(0, -1) }, i.host.change(0, 1)
}

func onLinks(_ context.Context, i injection) (func() error, error) {
	return i.run.network.add(linkFault{links: i.run.plan.LinksOf(i.Fault, i.host.name, i.leaders),
		cut: i.Kind == simulator.FaultPartition, extra: i.Link})
}

// onDisk adds to a fault of the disk. At the end the node restarts, if the fault has stopped it.
func (h *host) onDisk(fault *atomic.Int64, amount int64) (end func() error) {
	fault.Add(amount)
	return func() error {
		fault.Add(-amount)
		return h.revive()
	}
}

// upgrade restarts a host with this version, and waits until it is ready.
func upgrade(ctx context.Context, i injection) (func() error, error) {
	h, cluster := i.host, i.run.cluster
	before, _ := cluster.Status(ctx, h.member.Name) // has no version if the host is down
	restart, err := takeDown(ctx, i)
	h.mu.Lock()
	h.process.Plan.Binary = i.run.Gateway
	h.mu.Unlock()
	if err = errors.Join(err, restart()); err == nil && h.running() {
		err = cluster.AwaitReady(ctx, h.member.Name)
		after, _ := cluster.Status(ctx, h.member.Name)
		fmt.Fprintf(i.run.Progress, "%9s%s: version %q, before %q\n", "", h.name, after.Version,
			before.Version)
	}
	return func() error { return nil }, err
}
