// Package processors lets a process use one processor while it has little to do, and all of them
// under load.
//
// With a spare processor, Go's scheduler wakes a thread for each goroutine that becomes ready, and
// that thread then spins in search of work. The garbage collector uses spare processors too. A node
// or party that waits most of the time spends more on this than it gains.
package processors

import (
	"context"
	"os"
	"runtime"
	"sync"
	"syscall"
	"time"

	"kmsgateway/messages/tick"
)

const (
	// interval is the time between two looks at the CPU time of the process.
	interval = time.Second
	// busyTime is the CPU time in an interval from which all processors are used. It covers the work
	// that does not call Queued, such as ceremonies and handshakes.
	busyTime = interval / 2
	// calmIntervals without load pass before the process returns to one processor. They are longer
	// than the time between two blocks of Ethereum, whose requests arrive together.
	calmIntervals = 15
)

// Limiter sets GOMAXPROCS. It is safe for concurrent use.
type Limiter struct {
	queued chan struct{} // one slot
	used   func() time.Duration
	use    func(all bool)
}

// New returns a Limiter, which changes nothing before Start.
func New() *Limiter {
	return &Limiter{queued: make(chan struct{}, 1), used: cpuTime, use: setProcessors}
}

// Queued reports that work waits for a processor. It does not block.
func (l *Limiter) Queued() {
	select {
	case l.queued <- struct{}{}:
	default:
	}
}

// Start adapts the number of processors until stop, which restores Go's default. Call it when the
// process has started: its pools of workers then have a goroutine for each processor. It does
// nothing if the variable GOMAXPROCS is set.
func (l *Limiter) Start() (stop func()) {
	ctx, cancel := context.WithCancel(context.Background())
	var running sync.WaitGroup
	if os.Getenv("GOMAXPROCS") == "" {
		running.Go(func() { l.run(ctx) })
	}
	return func() { cancel(); running.Wait() }
}

func (l *Limiter) run(ctx context.Context) {
	defer l.use(true)
	l.use(false)
	left := 0 // intervals until the return to one processor
	for used := l.used(); ; {
		hadAll := left > 0
		select {
		case <-ctx.Done():
			return
		case <-l.queued:
			left = calmIntervals
		case <-tick.After(interval):
			before := used
			used, left = l.used(), max(left-1, 0)
			if used-before > busyTime {
				left = calmIntervals
			}
		}
		if all := left > 0; all != hadAll {
			l.use(all)
		}
	}
}

// setProcessors stops all goroutines for some microseconds. Go's default follows the CPU limit of
// the process's container.
func setProcessors(all bool) {
	if all {
		runtime.SetDefaultGOMAXPROCS()
	} else {
		runtime.GOMAXPROCS(1)
	}
}

// cpuTime returns the processor time that this process has used.
func cpuTime() time.Duration {
	var usage syscall.Rusage
	_ = syscall.Getrusage(syscall.RUSAGE_SELF, &usage) // fails only for other arguments
	return time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
}
