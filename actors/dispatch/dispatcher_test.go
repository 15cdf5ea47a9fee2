package dispatch_test

import (
	"context"
	"io"
	"iter"
	"log/slog"
	"math/rand/v2"
	"runtime"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/asynkron/protoactor-go/actor"
	"go.uber.org/goleak"

	"kmsgateway/actors"
	"kmsgateway/actors/dispatch"
	"kmsgateway/messages"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

func newRequest(number uint64, app byte) messages.Requested {
	return messages.Requested{
		Request: messages.RequestID{Chain: 1, Number: number, Digest: messages.Hash{app}},
		App:     messages.Address{app},
		Log:     messages.LogRef{Block: messages.BlockRef{Number: messages.Height(number)}},
	}
}

// testDispatcher runs a dispatcher with itself as ledger, router and publisher.
type testDispatcher struct {
	mu        sync.Mutex
	rows      []messages.Requested
	users     []messages.AdmitUser
	userPosts []messages.DecryptUser
	sent      map[messages.RequestID]bool
	table     messages.MemberTable
	posts     []messages.Decrypt
	at        []time.Duration // time of each post since the start
	together  []int           // number of posts in each call of SendAll
	facts     []messages.Fact
	started   time.Time
	system    *actor.ActorSystem
	pid       *actor.PID
	*dispatch.Dispatcher
}

func (w *testDispatcher) Rows() iter.Seq2[messages.Requested, bool] {
	return func(yield func(messages.Requested, bool) bool) {
		w.mu.Lock()
		defer w.mu.Unlock()
		for _, row := range w.rows {
			if !yield(row, w.sent[row.Request]) {
				return
			}
		}
	}
}

func (w *testDispatcher) Row(id messages.RequestID) (_ messages.Requested, open, sent, known bool) {
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, row := range w.rows {
		if row.Request == id {
			return row, true, w.sent[id], true
		}
	}
	return messages.Requested{}, false, false, false
}

func (w *testDispatcher) Users() []messages.AdmitUser {
	w.mu.Lock()
	defer w.mu.Unlock()
	return slices.Clone(w.users)
}

func (w *testDispatcher) User(id messages.RequestID) (messages.AdmitUser, messages.Outcome, bool) {
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, permit := range w.users {
		if permit.Request == id {
			return permit, 0, true
		}
	}
	return messages.AdmitUser{}, 0, false
}

func (w *testDispatcher) Members() messages.MemberTable {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.table
}

func (w *testDispatcher) Send(kind, id string, msg any, _ *actor.PID) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if user, is := msg.(messages.DecryptUser); is && id == user.Admitted.Request.String() {
		w.userPosts = append(w.userPosts, user)
		return
	}
	decrypt := msg.(messages.Decrypt)
	if kind != actors.KindRequest || id != decrypt.Requested.Request.String() {
		panic("posted to " + kind + " " + id)
	}
	w.posts = append(w.posts, decrypt)
	w.at = append(w.at, time.Since(w.started))
}

func (w *testDispatcher) SendAll(all []actors.Message) {
	for _, m := range all {
		w.Send(m.Kind, m.ID, m.Body, m.Sender)
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	if len(all) > 0 {
		w.together = append(w.together, len(all))
	}
}

func (w *testDispatcher) publish(_ context.Context, fact messages.Fact) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.facts = append(w.facts, fact)
}

// runTest runs a test in virtual time, in a synctest bubble.
func runTest(t *testing.T, test func(*testing.T, *testDispatcher)) {
	synctest.Test(t, func(t *testing.T) {
		w := &testDispatcher{sent: map[messages.RequestID]bool{}, started: time.Now()}
		w.system = actor.NewActorSystem(actor.WithLoggerFactory(
			func(*actor.ActorSystem) *slog.Logger {
				return slog.New(slog.NewTextHandler(io.Discard, nil))
			}))
		defer w.system.Shutdown()
		test(t, w)
		if w.pid != nil {
			if err := w.system.Root.StopFuture(w.pid).Wait(); err != nil {
				t.Error(err)
			}
		}
	})
}

// roundRobin is a placement that spreads requests over the nodes that are up.
func roundRobin(members messages.MemberTable) func(messages.RequestID) string {
	up := members.Up()
	return func(id messages.RequestID) string {
		if len(up) == 0 {
			return ""
		}
		return up[id.Number%uint64(len(up))]
	}
}

func (w *testDispatcher) start(t *testing.T, window int) {
	var err error
	w.Dispatcher, err = dispatch.New(dispatch.Config{Ledger: w, Router: w, Placement: roundRobin,
		Publish: w.publish, Clock: time.Now, Rand: rand.New(rand.NewPCG(1, 2)),
		Window: window})
	if err != nil {
		t.Fatal(err)
	}
	w.pid = w.system.Root.Spawn(w.Props())
	synctest.Wait()
}

// admit adds rows to the ledger without a message to the dispatcher.
func (w *testDispatcher) admit(rows ...messages.Requested) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.rows = append(w.rows, rows...)
}

func (w *testDispatcher) remove(id messages.RequestID) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.rows = slices.DeleteFunc(w.rows, func(r messages.Requested) bool { return r.Request == id })
}

func (w *testDispatcher) send(msgs ...any) {
	for _, msg := range msgs {
		w.system.Root.Send(w.pid, msg)
	}
	synctest.Wait()
}

// wait lets virtual time pass.
func wait(d time.Duration) {
	<-time.After(d)
	synctest.Wait()
}

// posted returns the request numbers and attempts of all posts so far.
func (w *testDispatcher) posted() (numbers []uint64, attempts []uint32) {
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, post := range w.posts {
		numbers = append(numbers, post.Requested.Request.Number)
		attempts = append(attempts, post.Attempt)
	}
	return numbers, attempts
}

func TestRequestsOfABlockArePostedTogether(t *testing.T) {
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1)) // the block is in the mailbox before it is read
	runTest(t, func(t *testing.T, w *testDispatcher) {
		w.start(t, 100)
		var block []any
		for number := range uint64(40) {
			w.admit(newRequest(number+1, 1))
			block = append(block, messages.Admitted{Requested: newRequest(number+1, 1)})
		}
		w.send(block...)
		if numbers, _ := w.posted(); len(numbers) != 40 || len(w.together) > 2 {
			t.Errorf("%d requests were posted, in messages of %v", len(numbers), w.together)
		}
	})
}

func TestAdmittedRequestIsPostedAtOnceAndRepeated(t *testing.T) {
	runTest(t, func(t *testing.T, w *testDispatcher) {
		w.start(t, 10)
		w.admit(newRequest(1, 1))
		w.send(messages.Admitted{Requested: newRequest(1, 1)},
			messages.Admitted{Requested: newRequest(1, 1)})
		wait(10 * time.Minute)
		_, attempts := w.posted()
		for i, attempt := range attempts {
			if attempt != uint32(i+1) {
				t.Fatalf("attempts %v", attempts)
			}
		}
		if w.at[0] != 0 || w.at[1] > time.Second || len(attempts) < 12 || len(attempts) > 30 {
			t.Errorf("posted after %v", w.at)
		}
		if w.posts[0].Budget <= 0 {
			t.Error("posted without a budget")
		}
	})
}

func TestOpenRowsArePostedOnStart(t *testing.T) {
	runTest(t, func(t *testing.T, w *testDispatcher) {
		w.admit(newRequest(1, 1), newRequest(2, 1), newRequest(3, 2))
		w.sent[newRequest(2, 1).Request] = true
		w.start(t, 10)
		if numbers, _ := w.posted(); !slices.Equal(numbers, []uint64{1, 3}) {
			t.Errorf("posted %v", numbers)
		}
	})
}

func TestClosedRequestFreesASlot(t *testing.T) {
	runTest(t, func(t *testing.T, w *testDispatcher) {
		w.admit(newRequest(1, 1), newRequest(2, 2), newRequest(3, 3))
		w.start(t, 2)
		first, _ := w.posted()
		if len(first) != 2 {
			t.Fatalf("posted %v into a window of two", first)
		}
		if h := w.Health(); h.Grade != messages.Degraded || h.Component != messages.ComponentDispatcher {
			t.Errorf("with a full window: %+v", h)
		}
		w.remove(w.rows[first[0]-1].Request)
		w.send(messages.Closed{Request: newRequest(first[0], byte(first[0])).Request})
		if all, _ := w.posted(); len(all) != 3 || all[2] == first[0] || all[2] == first[1] {
			t.Errorf("posted %v", all)
		}
	})
}

func TestDeferredRequestIsPublishedAndRepeated(t *testing.T) {
	runTest(t, func(t *testing.T, w *testDispatcher) {
		w.admit(newRequest(1, 1))
		w.start(t, 10)
		deferred := messages.DecryptDeferred{Request: newRequest(1, 1).Request, Attempt: 1,
			Code: messages.CodeBelowThreshold, Detail: "waiting for [2]"}
		w.send(deferred, deferred)
		wait(time.Second)
		if _, attempts := w.posted(); !slices.Equal(attempts, []uint32{1, 2}) {
			t.Errorf("attempts %v", attempts)
		}
		var published []messages.Fact
		for _, fact := range w.facts {
			if fact.Name == messages.FactDecryptDeferred {
				published = append(published, fact)
			}
		}
		if len(published) != 1 || published[0].Code != messages.CodeBelowThreshold ||
			published[0].Detail != "waiting for [2]" || published[0].Request != deferred.Request {
			t.Errorf("published %+v", published)
		}
	})
}

func TestUnwoundRemovesVoidRowsAndAddsReopened(t *testing.T) {
	runTest(t, func(t *testing.T, w *testDispatcher) {
		w.admit(newRequest(1, 1), newRequest(2, 1))
		w.start(t, 10)
		w.remove(newRequest(2, 1).Request) // void
		w.admit(newRequest(3, 1))          // reopened
		w.send(messages.Unwound{To: messages.BlockRef{Number: 1}})
		if numbers, _ := w.posted(); !slices.Equal(numbers, []uint64{1, 2, 3}) {
			t.Fatalf("posted %v", numbers)
		}
		wait(time.Minute)
		numbers, _ := w.posted()
		if slices.Contains(numbers[3:], 2) || !slices.Contains(numbers[3:], 1) {
			t.Errorf("posted later: %v", numbers[3:])
		}
	})
}

func TestRequestsInFlightAreRepeatedSoonAfterANodeIsLost(t *testing.T) {
	up := messages.Member{MemberUp: messages.MemberUp{Name: "two", Incarnation: 3}}
	down := up
	down.Down = true
	runTest(t, func(t *testing.T, w *testDispatcher) {
		w.table.Members = []messages.Member{up}
		w.admit(newRequest(1, 1))
		w.start(t, 10)
		wait(10 * time.Minute)
		before, start := len(w.posts), time.Now()
		w.send(messages.MemberTable{Members: []messages.Member{up}}) // no member lost
		wait(250 * time.Millisecond)
		if len(w.posts) != before {
			t.Fatalf("posted %s after a table without a lost member", time.Since(start))
		}
		w.send(messages.MemberTable{Members: []messages.Member{down}})
		wait(250 * time.Millisecond)
		if len(w.posts) != before+1 {
			t.Errorf("%d posts soon after a node was lost", len(w.posts)-before)
		}
	})
}

func TestSuccessRetriesDeferredRequestsEarly(t *testing.T) {
	runTest(t, func(t *testing.T, w *testDispatcher) {
		w.admit(newRequest(1, 1), newRequest(2, 2))
		w.start(t, 10)
		for range 40 { // no success for more than ten minutes
			wait(20 * time.Second)
			for _, post := range w.posts {
				w.send(messages.DecryptDeferred{Request: post.Requested.Request,
					Attempt: post.Attempt, Code: messages.CodeBelowThreshold})
			}
		}
		before := len(w.posts)
		w.admit(newRequest(3, 3))
		w.send(messages.Admitted{Requested: newRequest(3, 3)})
		w.mu.Lock()
		w.sent[newRequest(3, 3).Request] = true
		w.mu.Unlock()
		w.send(messages.Sent{Requests: []messages.RequestID{newRequest(3, 3).Request}})
		wait(time.Second)
		if posts := len(w.posts) - before; posts != 3 {
			t.Errorf("%d posts within a second of the first success, want all 3", posts)
		}
	})
}

func TestRereadMakesUpForLostMessages(t *testing.T) {
	runTest(t, func(t *testing.T, w *testDispatcher) {
		w.start(t, 10)
		w.admit(newRequest(1, 1)) // without a message
		wait(30 * time.Second)
		if numbers, _ := w.posted(); !slices.Contains(numbers, 1) {
			t.Error("a row without an Admitted message is never posted")
		}
		w.remove(newRequest(1, 1).Request) // without a message
		wait(time.Minute)
		before := len(w.posts)
		wait(10 * time.Minute)
		if len(w.posts) != before || w.Health().Grade != messages.Healthy {
			t.Errorf("%d posts of an ended request", len(w.posts)-before)
		}
	})
}

func TestSingleRequestIsPostedBeforeAnotherAppsBacklog(t *testing.T) {
	const backlog = 5_000
	runTest(t, func(t *testing.T, w *testDispatcher) {
		for n := range uint64(backlog) {
			w.rows = append(w.rows, newRequest(n+1, 1))
		}
		w.start(t, 100)
		w.admit(newRequest(backlog+1, 2))
		w.send(messages.Admitted{Requested: newRequest(backlog+1, 2)})
		wait(time.Second)
		if numbers, _ := w.posted(); !slices.Contains(numbers, backlog+1) {
			t.Error("not posted within a second")
		}
	})
}

func TestConfigIsValidated(t *testing.T) {
	w := &testDispatcher{}
	whole := dispatch.Config{Ledger: w, Router: w, Placement: roundRobin, Publish: w.publish,
		Clock: time.Now, Rand: rand.New(rand.NewPCG(1, 2))}
	for name, change := range map[string]func(*dispatch.Config){
		"no ledger":         func(c *dispatch.Config) { c.Ledger = nil },
		"no router":         func(c *dispatch.Config) { c.Router = nil },
		"no placement":      func(c *dispatch.Config) { c.Placement = nil },
		"no publisher":      func(c *dispatch.Config) { c.Publish = nil },
		"no clock":          func(c *dispatch.Config) { c.Clock = nil },
		"no randomness":     func(c *dispatch.Config) { c.Rand = nil },
		"a negative window": func(c *dispatch.Config) { c.Window = -1 },
	} {
		config := whole
		change(&config)
		if _, err := dispatch.New(config); messages.CodeOf(err) != messages.CodeConfig {
			t.Errorf("%s: %v", name, err)
		}
	}
	if _, err := dispatch.New(whole); err != nil {
		t.Error(err)
	}
}
