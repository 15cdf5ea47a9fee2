package dispatch

import (
	"cmp"
	"math/rand/v2"
	"slices"
	"time"

	"kmsgateway/messages"
)

const (
	// firstRetry is the longest wait before the second attempt. Most messages are lost together with a
	// node, and another node can serve at once.
	firstRetry = time.Second
	// lastRetry is the longest wait between attempts.
	lastRetry = time.Minute
)

// Backoff has the longest waits between attempts: the first, and the last up to which it doubles.
// Zero means firstRetry and lastRetry.
type Backoff struct{ First, Last time.Duration }

// after returns the wait after an attempt (from 1), with jitter over its upper half, so that
// requests that failed together are not retried together.
func (b Backoff) after(attempt uint32, rand *rand.Rand) time.Duration {
	full, last := cmp.Or(b.First, firstRetry), cmp.Or(b.Last, lastRetry)
	for ; attempt > 1 && full < last; attempt-- {
		full *= 2
	}
	full = min(full, last)
	return full/2 + time.Duration(rand.Int64N(int64(full/2)+1))
}

// row is an open row of the ledger, reduced to what decides when it is posted. The rest is read
// from the ledger at that time, since a hundred thousand rows may wait.
type row struct {
	id           messages.RequestID
	source       *source
	key          *key
	due          time.Time
	posted       time.Time // when it last became in flight
	index        int       // in source.waiting, or in nodeQueue.inFlight
	attempt      uint32    // number of the last attempt; 0 before the first
	failed       uint32    // failed attempts since the cluster last changed; sets the backoff
	seen         uint32    // round of the last reading of all rows
	earlyRetries uint8     // early retries left until the next regular one
	stalled      bool      // in key.stalled
	early        bool      // its next attempt is an early retry
	inFlight     bool      // posted, and neither deferred nor sent; uses a slot of its node
	repeated     bool      // posted more than once while in flight
}

func (r *row) when() time.Time { return r.due }
func (r *row) slot() *int      { return &r.index }
func (r *row) before(other any) bool {
	o := other.(*row)
	if r.due.Equal(o.due) {
		return r.id.Number < o.id.Number
	}
	return r.due.Before(o.due)
}

// scheduler decides which request is posted when. It is pure: time and randomness are arguments.
// The mailbox owns it.
type scheduler struct {
	maxInFlight int // upper bound of every node's limit
	rand        *rand.Rand
	backoff     Backoff
	nodeOf      func(messages.RequestID) (node string)
	rows        map[messages.RequestID]*row
	keys        map[messages.KeyID]*key
	queues      []*nodeQueue
	round       uint32
}

func newScheduler(maxInFlight int, rand *rand.Rand,
	nodeOf func(messages.RequestID) string) *scheduler {
	return &scheduler{maxInFlight: maxInFlight, rand: rand, nodeOf: nodeOf,
		rows: map[messages.RequestID]*row{},
		keys: map[messages.KeyID]*key{}}
}

// queue returns the queue of a node and creates it if needed.
func (s *scheduler) queue(node string) *nodeQueue {
	for _, q := range s.queues {
		if q.node == node {
			return q
		}
	}
	q := &nodeQueue{node: node, limiter: newLimiter(s.maxInFlight), apps: map[messages.Address]*app{}}
	s.queues = append(s.queues, q)
	return q
}

// inFlight returns the number of requests in flight and the sum of the current limits.
func (s *scheduler) inFlight() (inFlight, limit int) {
	for _, q := range s.queues {
		inFlight, limit = inFlight+len(q.inFlight.items), limit+q.limiter.size
	}
	return inFlight, limit
}

// add adds a row that is due now, or later if it is sent. A row that is known already is unchanged.
func (s *scheduler) add(requested messages.Requested, from origin, sent bool, now time.Time) {
	if entry := s.rows[requested.Request]; entry != nil {
		entry.seen = s.round
		return
	}
	source := s.queue(s.nodeOf(requested.Request)).source(from)
	added := &row{id: requested.Request, source: source, key: s.key(requested.Key), due: now,
		seen: s.round, index: -1}
	s.rows[requested.Request] = added
	if sent {
		added.due = now.Add(s.backoff.after(lastAttempt, s.rand))
	}
	source.waiting.push(added)
	source.queue.place(source)
}

// lastAttempt is an attempt with the longest backoff.
const lastAttempt = 99

// ended removes a row that has ended. If it was in flight, its node has finished it.
func (s *scheduler) ended(id messages.RequestID, now time.Time) {
	if entry := s.rows[id]; entry != nil && entry.inFlight {
		entry.source.queue.onDone(entry, now)
	}
	s.drop(id)
}

// drop removes a row.
func (s *scheduler) drop(id messages.RequestID) {
	entry := s.rows[id]
	if entry == nil {
		return
	}
	delete(s.rows, id)
	s.releaseSlot(entry)
	entry.source.waiting.remove(entry)
	entry.source.queue.place(entry.source)
}

// beginReread starts a reading of all rows; the caller then adds each. endReread removes the rows
// that were not added.
func (s *scheduler) beginReread() { s.round++ }

func (s *scheduler) endReread() {
	for id, entry := range s.rows {
		if entry.seen != s.round {
			s.drop(id)
		}
	}
	s.prune()
}

// deferred schedules the next attempt after a failed one. It returns false unless attempt is the
// last one posted.
func (s *scheduler) deferred(id messages.RequestID, attempt uint32, now time.Time) bool {
	entry := s.rows[id]
	if entry == nil || !entry.inFlight || entry.attempt != attempt {
		return false
	}
	s.releaseSlot(entry)
	s.wait(entry, now.Add(s.backoff.after(entry.failed, s.rand)))
	entry.stall()
	return true
}

// awaitTx sets a row aside while a transaction settles it.
func (s *scheduler) awaitTx(entry *row, now time.Time) {
	if entry.inFlight {
		entry.source.queue.onDone(entry, now)
	}
	s.releaseSlot(entry)
	s.wait(entry, now.Add(s.backoff.after(lastAttempt, s.rand)))
}

// unsent queues a row again that was set aside for a transaction. The backoff counts from its last
// attempt, so only a request that has needed many attempts waits.
func (s *scheduler) unsent(id messages.RequestID) {
	if entry := s.rows[id]; entry != nil && !entry.inFlight {
		s.wait(entry, entry.posted.Add(s.backoff.after(entry.failed, s.rand)))
	}
}

// releaseSlot frees the node's slot if the row is in flight.
func (s *scheduler) releaseSlot(entry *row) {
	if entry.inFlight {
		entry.source.queue.inFlight.remove(entry)
		entry.inFlight = false
		entry.source.inFlight--
		entry.source.app.inFlight--
	}
}

// wait queues a row that is not in flight at the node that it now belongs to.
func (s *scheduler) wait(entry *row, due time.Time) {
	was := entry.source
	was.waiting.remove(entry)
	entry.due = due
	entry.source = s.queue(s.nodeOf(entry.id)).source(was.origin)
	entry.source.waiting.push(entry)
	entry.source.queue.place(entry.source)
	if entry.source != was {
		was.queue.place(was)
	}
}

// lookup reads a row from the ledger.
type lookup func(messages.RequestID) (requested messages.Requested, open, sent bool)

// post sends a request to its actor, with the number of the attempt.
type post func(requested messages.Requested, attempt uint32)

// pump posts what is due: first repeats of requests in flight, then waiting rows within each node's
// limit.
func (s *scheduler) pump(now time.Time, lookup lookup, post post) {
	for _, q := range slices.Clone(s.queues) {
		for {
			entry, isDue := q.inFlight.firstDue(now)
			if !isDue {
				break
			}
			if s.nodeOf(entry.id) == q.node {
				s.attempt(entry, now, lookup, post)
			} else {
				s.releaseSlot(entry)
				s.wait(entry, now)
			}
		}
	}
	for _, q := range s.queues {
		q.markReady(now)
		q.fill(now, func(entry *row) { s.attempt(entry, now, lookup, post) })
	}
}

// attempt posts a row that is in no source's queue, unless it has ended or is in a transaction.
func (s *scheduler) attempt(entry *row, now time.Time, lookup lookup, post post) {
	requested, open, sent := lookup(entry.id)
	if !open {
		s.drop(entry.id)
		return
	}
	if sent {
		s.awaitTx(entry, now)
		return
	}
	if !entry.early {
		entry.earlyRetries = maxEarlyRetries
	}
	entry.early = false
	flights := &entry.source.queue.inFlight
	entry.repeated = entry.inFlight
	if entry.inFlight {
		flights.remove(entry)
	} else {
		entry.inFlight, entry.posted = true, now
		entry.source.inFlight++
		entry.source.app.inFlight++
	}
	entry.attempt++
	entry.failed++
	backoff := s.backoff.after(entry.failed, s.rand)
	entry.due = now.Add(max(backoff, entry.source.queue.limiter.timeout()))
	flights.push(entry)
	post(requested, entry.attempt)
}

// nextDue returns when the next row is due that has a slot, or false if no row waits.
func (s *scheduler) nextDue() (at time.Time, ok bool) {
	for _, q := range s.queues {
		if due, is := q.nextDue(); is && (!ok || due.Before(at)) {
			at, ok = due, true
		}
	}
	return at, ok
}
