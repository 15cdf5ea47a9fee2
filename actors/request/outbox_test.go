package request_test

import (
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/asynkron/protoactor-go/actor"

	"kmsgateway/messages"
)

// another spawns the actor of a further request for the same handles, and returns how to send it
// Decrypt.
func (f *fixture) another(number uint64) (decrypt func()) {
	requested := f.requested
	requested.Request.Number = number
	pid := f.system.Root.Spawn(actor.PropsFromProducer(func() actor.Actor {
		return f.requests.Kind().New(requested.Request.String())
	}))
	f.t.Cleanup(func() { _ = f.system.Root.StopFuture(pid).Wait() })
	return func() {
		f.system.Root.Send(pid, messages.Decrypt{Requested: requested, Attempt: 1, Budget: budget})
		synctest.Wait()
	}
}

// wantQuestions checks how many questions each message to the proxies had.
func (f *fixture) wantQuestions(when string, want ...int) {
	f.t.Helper()
	f.mu.Lock()
	defer f.mu.Unlock()
	if !slices.Equal(f.together, want) {
		f.t.Errorf("%s: messages with %v questions, want %v", when, f.together, want)
	}
}

func TestRequestsOfABlockAskTogether(t *testing.T) {
	runTest(t, 2, 3, 1, func(t *testing.T, f *fixture) {
		second, third := f.another(8), f.another(9)
		f.decrypt(1, budget)
		second()
		f.wantQuestions("while the third prepares")
		third()
		f.wantQuestions("at once after the third", 6)
		if settled := len(f.settlements()); settled != 3 {
			t.Errorf("%d requests were settled, want 3", settled)
		}
	})
}

func TestASlowRequestHoldsUpNoOther(t *testing.T) {
	runTest(t, 2, 3, 1, func(t *testing.T, f *fixture) {
		slow := f.another(8)
		f.decrypt(1, budget)
		f.fetchHangs = true
		slow()
		f.wait(10 * time.Millisecond)
		f.wantQuestions("after 10 ms", 2)
		f.fetchHangs = false
		f.another(9)()
		f.wantQuestions("a later request, at once", 2, 2)
		if settled := len(f.settlements()); settled != 2 {
			t.Errorf("%d requests were settled, want 2", settled)
		}
	})
}

func TestARequestThatFailsIsNotAwaited(t *testing.T) {
	runTest(t, 2, 3, 1, func(_ *testing.T, f *fixture) {
		failing := f.another(8)
		f.decrypt(1, budget)
		f.fetchError = messages.NewError(messages.CodeChainUnavailable, "fetch", "")
		failing()
		f.wantQuestions("at once after the failure", 2)
	})
}
