package dispatch

import (
	"math/rand/v2"
	"runtime"
	"slices"
	"testing"
	"time"

	"pgregory.net/rapid"

	"kmsgateway/messages"
)

var noon = time.Unix(1_800_000_000, 0)

func newRand() *rand.Rand { return rand.New(rand.NewPCG(1, 2)) }

func newRequest(number uint64, app byte) messages.Requested {
	return messages.Requested{
		Request: messages.RequestID{Chain: 1, Number: number, Digest: messages.Hash{app}},
		App:     messages.Address{app}, Handles: make([]messages.Handle, 1),
		RegisteredAt: make([]messages.Height, 1),
	}
}

// testScheduler drives a scheduler like the mailbox, with its own ledger.
type testScheduler struct {
	*scheduler
	sent, closed map[messages.RequestID]bool
	posts        []messages.RequestID // of the last pump
	attempts     map[messages.RequestID]uint32
	known        map[messages.RequestID]messages.Requested
}

// newTestScheduler has one node whose limit is the maximum.
func newTestScheduler(window int) *testScheduler {
	d := newUnprovenScheduler(window, func(messages.RequestID) string { return "" })
	d.queue("").limiter.size = window
	return d
}

// newUnprovenScheduler has nodes with the initial limit.
func newUnprovenScheduler(window int, nodeOf func(messages.RequestID) string) *testScheduler {
	return &testScheduler{scheduler: newScheduler(window, newRand(), nodeOf),
		sent:   map[messages.RequestID]bool{},
		closed: map[messages.RequestID]bool{}, attempts: map[messages.RequestID]uint32{},
		known: map[messages.RequestID]messages.Requested{}}
}

func (d *testScheduler) add(requested messages.Requested, sent bool, now time.Time) {
	d.known[requested.Request] = requested
	d.scheduler.add(requested, origin{app: requested.App}, sent, now)
}

// inFlight returns the number of requests in flight.
func (d *testScheduler) inFlight() int {
	inFlight, _ := d.scheduler.inFlight()
	return inFlight
}

func (d *testScheduler) pump(now time.Time) []messages.RequestID {
	d.posts = nil
	d.scheduler.pump(now,
		func(id messages.RequestID) (messages.Requested, bool, bool) {
			return d.known[id], !d.closed[id], d.sent[id]
		},
		func(requested messages.Requested, attempt uint32) {
			d.posts = append(d.posts, requested.Request)
			d.attempts[requested.Request] = attempt
		})
	return d.posts
}

func TestBackoffDoublesWithinBounds(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		attempt := rapid.Uint32().Draw(t, "attempt")
		full := lastRetry
		for n, d := uint32(1), firstRetry; n < 8; n, d = n+1, 2*d {
			if n == max(attempt, 1) {
				full = min(d, lastRetry)
			}
		}
		got := Backoff{}.after(attempt, rand.New(rand.NewPCG(rapid.Uint64().Draw(t, "seed"), 0)))
		if got < full/2 || got > full {
			t.Fatalf("attempt %d waits %s, want within %s and %s", attempt, got, full/2, full)
		}
	})
}

func TestBackoffHasJitter(t *testing.T) {
	waits := map[time.Duration]bool{}
	random := newRand()
	for range 100 {
		waits[Backoff{}.after(3, random)] = true
	}
	if len(waits) < 90 {
		t.Errorf("100 waits take only %d values", len(waits))
	}
}

func TestRowIsPostedRepeatedlyWithBackoff(t *testing.T) {
	d := newTestScheduler(10)
	one := newRequest(1, 1)
	d.add(one, false, noon)
	d.add(one, false, noon) // repeated
	now := noon
	for attempt := uint32(1); attempt <= 8; attempt++ {
		if posts := d.pump(now); len(posts) != 1 || d.attempts[one.Request] != attempt {
			t.Fatalf("at attempt %d: posted %v, as number %d", attempt, posts,
				d.attempts[one.Request])
		}
		if posts := d.pump(now); len(posts) != 0 {
			t.Fatalf("posted again at once: %v", posts)
		}
		at, ok := d.nextDue()
		if wait := at.Sub(now); !ok || wait < firstRetry/2 || wait > lastRetry {
			t.Fatalf("after attempt %d the next is %v after %s", attempt, ok, wait)
		}
		if posts := d.pump(at.Add(-1)); len(posts) != 0 {
			t.Fatalf("posted before it was due")
		}
		now = at
	}
}

func TestDeferredRowFreesItsSlotAndIsRepeated(t *testing.T) {
	d := newTestScheduler(1)
	d.add(newRequest(1, 1), false, noon)
	d.add(newRequest(2, 2), false, noon)
	if posts := d.pump(noon); len(posts) != 1 || posts[0].Number != 1 {
		t.Fatalf("posted %v into a window of one", posts)
	}
	first := newRequest(1, 1).Request
	if d.deferred(first, 2, noon) || d.deferred(newRequest(9, 9).Request, 1, noon) {
		t.Error("accepted a DecryptDeferred for another attempt")
	}
	if !d.deferred(first, 1, noon) || d.deferred(first, 1, noon) {
		t.Error("did not accept the DecryptDeferred exactly once")
	}
	if posts := d.pump(noon); len(posts) != 1 || posts[0].Number != 2 {
		t.Fatalf("the free slot went to %v", posts)
	}
	d.drop(newRequest(2, 2).Request)
	d.pump(noon)
	at, ok := d.nextDue()
	if !ok {
		t.Fatal("the deferred request is never due")
	}
	if posts := d.pump(at); len(posts) != 1 || posts[0] != first || d.attempts[first] != 2 {
		t.Errorf("when due: posted %v", posts)
	}
}

func TestSentRowsAreNotPosted(t *testing.T) {
	d := newTestScheduler(10)
	d.add(newRequest(1, 1), true, noon)  // added as sent
	d.add(newRequest(2, 1), false, noon) // found to be sent when due
	d.sent[newRequest(1, 1).Request], d.sent[newRequest(2, 1).Request] = true, true
	d.add(newRequest(3, 1), false, noon)
	if posts := d.pump(noon); len(posts) != 1 || posts[0].Number != 3 {
		t.Fatalf("posted %v", posts)
	}
	d.sent[newRequest(3, 1).Request] = true // its settlement was sent
	if posts := d.pump(noon.Add(firstRetry)); len(posts) != 0 || d.inFlight() != 0 {
		t.Fatalf("posted %v, %d in flight", posts, d.inFlight())
	}
	clear(d.sent) // the transaction was superseded
	if posts := d.pump(noon.Add(2 * lastRetry)); len(posts) != 3 {
		t.Errorf("posted %v once unsent", posts)
	}
}

// A transaction is mined in each block, and none settles the request.
func TestUnsentRowIsPostedAtOnceAndThenWithBackoff(t *testing.T) {
	const block = 2 * time.Second
	d, one := newTestScheduler(10), newRequest(1, 1)
	d.add(one, false, noon)
	var posted []time.Duration
	for now := time.Duration(0); now < 2*time.Minute; now += block {
		if len(d.pump(noon.Add(now))) == 1 {
			posted = append(posted, now)
			d.scheduler.sent(one.Request, noon.Add(now))
			d.unsent(one.Request)
		}
	}
	if len(posted) < 3 || len(posted) > 9 || posted[1] != block || posted[2] != 2*block {
		t.Errorf("posted after %v", posted)
	}
}

func TestClosedAndVoidRowsAreRemoved(t *testing.T) {
	d := newTestScheduler(2)
	for n := range uint64(6) {
		d.add(newRequest(n+1, byte(n%2)), false, noon)
	}
	d.pump(noon)
	d.drop(newRequest(1, 0).Request) // in flight
	d.drop(newRequest(3, 0).Request) // waiting
	d.closed[newRequest(5, 0).Request] = true
	var posted []uint64
	for _, id := range d.pump(noon) {
		posted = append(posted, id.Number)
	}
	if !slices.Equal(posted, []uint64{4}) {
		t.Errorf("posted %v", posted)
	}
	d.beginReread()
	d.add(newRequest(2, 1), false, noon) // all that the ledger still has
	d.endReread()
	d.pump(noon)
	if len(d.rows) != 1 || d.inFlight() != 1 || len(d.queue("").apps) != 1 {
		t.Errorf("%d rows, %d in flight, %d apps are left", len(d.rows), d.inFlight(),
			len(d.queue("").apps))
	}
	d.drop(newRequest(2, 1).Request)
	d.pump(noon)
	if _, ok := d.nextDue(); ok || len(d.queue("").apps) != 0 {
		t.Error("the empty scheduler has something due or an app")
	}
}

// The backlog of one app, all due first, must not delay another app's single request, neither in
// the queue nor by using all slots.
func TestBacklogDoesNotDelayAnotherApp(t *testing.T) {
	d := newTestScheduler(defaultWindow)
	const backlog = 50_000
	for n := range uint64(backlog) {
		d.add(newRequest(n+1, 1), false, noon)
	}
	first := len(d.pump(noon))
	if first < defaultWindow/2 || first >= defaultWindow {
		t.Fatalf("a backlog alone takes %d slots of %d", first, defaultWindow)
	}
	single := newRequest(backlog+1, 2)
	d.add(single, false, noon)
	if posts := d.pump(noon); !slices.Contains(posts, single.Request) {
		t.Errorf("the single request waits behind the backlog; posted %d others", len(posts))
	}
}

func TestAppsTakeTurns(t *testing.T) {
	d := newTestScheduler(8)
	for n := range uint64(20) {
		d.add(newRequest(n+1, 1), false, noon)
	}
	for n := range uint64(2) {
		d.add(newRequest(100+n, 2), false, noon.Add(time.Millisecond))
		d.add(newRequest(200+n, 3), false, noon.Add(time.Millisecond))
	}
	var order []byte // the eighth slot stays free for a fourth app
	for _, id := range d.pump(noon.Add(time.Millisecond)) {
		order = append(order, id.Digest[0])
	}
	for _, turn := range [][]byte{order[:3], order[3:6], order[6:]} {
		slices.Sort(turn)
	}
	if want := []byte{1, 2, 3, 1, 2, 3, 1}; !slices.Equal(order, want) {
		t.Errorf("posted rows of the apps %v, want %v", order, want)
	}
}

// Accounts are free: a stranger has a thousand of them read secrets of an app of his own, and one
// that asks a thousand times. Neither delays readers of other apps, nor other readers of the same.
func TestReadersTakeTheTurnsOfTheirApp(t *testing.T) {
	d := newTestScheduler(40)
	read := func(number uint64, app, user uint16, now time.Time) messages.RequestID {
		requested := newRequest(number, byte(app))
		d.known[requested.Request] = requested
		reader := messages.Address{1, byte(user >> 8), byte(user)}
		d.scheduler.add(requested, origin{requested.App, reader}, false, now)
		return requested.Request
	}
	for n := range uint64(1000) {
		read(n+1, 1, uint16(n), noon)
		read(n+1001, 2, 0, noon)
	}
	d.pump(noon)
	later := noon.Add(time.Millisecond)
	other, same := read(3001, 3, 1, later), read(3002, 2, 1, later)
	if posts := d.pump(later); !slices.Contains(posts, other) || !slices.Contains(posts, same) {
		t.Errorf("posted %v, want a reader of another app and another reader of the same", posts)
	}
	for _, owner := range d.queue("").apps {
		if owner.inFlight > 20 {
			t.Errorf("one of two apps has %d of 40 requests in flight", owner.inFlight)
		}
	}
}

// For any order of events: the limit holds, nothing closed or sent is posted, and in the end every
// open row is posted.
func TestSchedulerInvariantsHoldInAnyOrder(t *testing.T) {
	const numbers, apps = 30, 4
	rapid.Check(t, func(t *rapid.T) {
		window := rapid.IntRange(1, 6).Draw(t, "window")
		d, now := newTestScheduler(window), noon
		live := map[messages.RequestID]messages.Requested{}
		ids := func() []messages.Requested {
			var all []messages.Requested
			for n := range uint64(numbers) {
				for app := range byte(apps) {
					if r, ok := live[newRequest(n, app).Request]; ok {
						all = append(all, r)
					}
				}
			}
			return all
		}
		check := func(posts []messages.RequestID) {
			for _, id := range posts {
				if _, ok := live[id]; !ok || d.sent[id] {
					t.Fatalf("posted %s, which has ended or is sent", id)
				}
			}
			if d.inFlight() > window {
				t.Fatalf("%d in flight, window %d", d.inFlight(), window)
			}
		}
		t.Repeat(map[string]func(*rapid.T){
			"admit": func(t *rapid.T) {
				r := newRequest(rapid.Uint64Range(0, numbers-1).Draw(t, "n"),
					rapid.ByteRange(0, apps-1).Draw(t, "app"))
				live[r.Request] = r
				delete(d.closed, r.Request)
				d.add(r, d.sent[r.Request], now)
			},
			"close": func(t *rapid.T) {
				if all := ids(); len(all) > 0 {
					id := rapid.SampledFrom(all).Draw(t, "row").Request
					delete(live, id)
					d.closed[id] = true
					if rapid.Bool().Draw(t, "received") { // the message may be lost
						d.drop(id)
					}
				}
			},
			"send": func(t *rapid.T) {
				if all := ids(); len(all) > 0 {
					id := rapid.SampledFrom(all).Draw(t, "row").Request
					d.sent[id] = !d.sent[id]
				}
			},
			"defer": func(t *rapid.T) {
				if all := ids(); len(all) > 0 {
					id := rapid.SampledFrom(all).Draw(t, "row").Request
					d.deferred(id, d.attempts[id], now)
				}
			},
			"pump": func(t *rapid.T) {
				now = now.Add(time.Duration(rapid.IntRange(0, 5000).Draw(t, "ms")) * time.Millisecond)
				check(d.pump(now))
			},
			"reread": func(*rapid.T) {
				d.beginReread()
				for _, r := range ids() {
					d.add(r, d.sent[r.Request], now)
				}
				d.endReread()
			},
		})
		clear(d.sent)
		before := map[messages.RequestID]uint32{}
		for id, attempt := range d.attempts {
			before[id] = attempt
		}
		for range numbers * apps { // a turn for every row, even with a window of 1
			now = now.Add(lastRetry)
			check(d.pump(now))
			for _, r := range ids() {
				d.deferred(r.Request, d.attempts[r.Request], now)
			}
		}
		for _, r := range ids() {
			if d.attempts[r.Request] == before[r.Request] {
				t.Fatalf("%s is open and never posted", r.Request)
			}
		}
	})
}

func BenchmarkPace(b *testing.B) {
	const rows = 100_000
	for b.Loop() {
		d := newTestScheduler(defaultWindow)
		for n := range uint64(rows) {
			d.add(newRequest(n+1, byte(n%16)), false, noon)
		}
		for posted := 0; posted < rows; {
			posts := d.pump(noon)
			posted += len(posts)
			for _, id := range posts {
				d.drop(id)
			}
		}
	}
	b.ReportMetric(float64(b.Elapsed().Nanoseconds())/float64(b.N)/rows, "ns/row")
}

// BenchmarkWaitingRows measures the memory of waiting rows.
func BenchmarkWaitingRows(b *testing.B) {
	const rows = 100_000
	var before, after runtime.MemStats
	for b.Loop() {
		runtime.GC()
		runtime.ReadMemStats(&before)
		d := newTestScheduler(0)
		for n := range uint64(rows) {
			d.add(newRequest(n+1, byte(n%16)), false, noon)
		}
		runtime.GC()
		runtime.ReadMemStats(&after)
		runtime.KeepAlive(d)
	}
	b.ReportMetric(float64(after.HeapAlloc-before.HeapAlloc)/rows, "heap-B/row")
}
