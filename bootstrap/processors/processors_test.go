package processors

import (
	"runtime"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"
)

func TestProcessorsFollowTheLoad(t *testing.T) {
	t.Setenv("GOMAXPROCS", "")
	synctest.Test(t, func(t *testing.T) {
		var used atomic.Int64
		var all atomic.Bool
		l := New()
		l.used, l.use = func() time.Duration { return time.Duration(used.Load()) }, all.Store
		all.Store(true)
		stop := l.Start()
		spend := func(share float64, intervals int) func() {
			return func() {
				for range intervals {
					used.Add(int64(share * float64(interval)))
					<-time.After(interval)
					synctest.Wait()
				}
			}
		}
		for _, step := range []struct {
			name string
			do   func()
			all  bool
		}{
			{"the start", func() {}, false},
			{"little work", spend(0.4, 30), false},
			{"a queue", l.Queued, true},
			{"the time between two blocks", spend(0.1, 12), true},
			{"another queue", l.Queued, true},
			{"nearly enough calm", spend(0.1, calmIntervals-1), true},
			{"enough calm", spend(0.1, 1), false},
			{"work without a queue", spend(0.6, 1), true},
			{"lasting work", spend(3, 2*calmIntervals), true},
			{"no work", spend(0, calmIntervals), false},
			{"the end", stop, true},
		} {
			step.do()
			if synctest.Wait(); all.Load() != step.all {
				t.Errorf("after %s, all processors are used: %t", step.name, all.Load())
			}
		}
	})
}

func TestTheOperatorsNumberStays(t *testing.T) {
	t.Setenv("GOMAXPROCS", "3")
	l := New()
	l.use = func(bool) { t.Error("the number of processors was changed") }
	l.Start()()
}

func TestTheRuntimeFollows(t *testing.T) {
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(0))
	setProcessors(true)
	most, before := runtime.GOMAXPROCS(0), cpuTime()
	if setProcessors(false); runtime.GOMAXPROCS(0) != 1 {
		t.Errorf("%d processors, want 1", runtime.GOMAXPROCS(0))
	}
	if setProcessors(true); runtime.GOMAXPROCS(0) != most {
		t.Errorf("%d processors, want %d again", runtime.GOMAXPROCS(0), most)
	}
	if after := cpuTime(); before <= 0 || after < before {
		t.Errorf("the CPU time was %s and is %s", before, after)
	}
}
