package party

import (
	"sync/atomic"
	"time"

	"github.com/asynkron/protoactor-go/actor"
)

// drain makes the party refuse new requests and closes done when none is in progress.
type drain struct{ done chan<- struct{} }

// mailbox is the actor that does the work of the core: it has the workers, the timers and the
// callers. It handles the events of the core, awaitIdle and drain. It sends results to the callers
// and publishes the facts share_released, share_refused, outcome_signed, sum_decrypted, sum_changed
// and answers_omitted.
type mailbox struct {
	*settings
	core         *core
	reads        nodePools
	walletCalls  nodePools // reads that run users' contracts, and wait for a turn there
	signs        nodePools
	unsigned     atomic.Int64      // cost of the tasks in signs
	summaryTimer *time.Timer       // for the omitted facts; nil while there are none
	drained      chan<- struct{}   // nil unless the party is draining
	awaiting     []chan<- struct{} // closed when no request is in progress
}

func newMailbox(s *settings) *mailbox {
	return &mailbox{settings: s, core: newCore(s), reads: newNodePools(maxReads),
		walletCalls: newNodePools(maxTasks), signs: newNodePools(s.workers)}
}

// Receive handles one message. It never blocks.
func (m *mailbox) Receive(ctx actor.Context) {
	event := ctx.Message()
	switch e := event.(type) {
	case asked:
		m.startTimers(ctx, e)
	case chainRead:
		m.readPool(e.readChain).end()
	case awaitIdle:
		m.awaiting = append(m.awaiting, e.done)
	case drain:
		event, m.drained = draining{}, e.done
	case *actor.Stopping, *actor.Restarting:
		event = flushOmitted{}
	}
	for _, w := range m.core.Step(m.clock(), event) {
		m.do(ctx, w)
	}
	if _, read := event.(chainRead); read {
		m.health.paused.Store(m.core.paused())
	}
	m.reportIdle()
	m.scheduleSummary(ctx)
}

// startTimers has the core learn when the time of a request is over.
func (m *mailbox) startTimers(ctx actor.Context, tasks asked) {
	root, self := ctx.ActorSystem().Root, ctx.Self()
	for _, t := range tasks {
		over := late{t.key, t.until}
		t.waiters[0].timer = time.AfterFunc(t.until.Sub(m.clock()), func() { root.Send(self, over) })
	}
}

// do does what the core wants done, or has a worker do it.
func (m *mailbox) do(ctx actor.Context, w work) {
	root, self := ctx.ActorSystem().Root, ctx.Self()
	switch w := w.(type) {
	case readChain:
		m.readPool(w).start(job{
			run:    func() { root.Send(self, m.readChain(w)) },
			wanted: func() bool { return m.core.wants(w) },
		})
	case sign:
		m.startSigning(w, func(all []granted) { root.Send(self, all) })
	case publish:
		m.publish(w.ctx, w.fact)
	case reply:
		if w.result.shares() > 0 {
			m.health.signed.Store(true)
		}
		for _, to := range w.to {
			to.timer.Stop()
			to.results <- indexedResult{to.index, w.result} // buffered: never blocks
		}
	}
}

// longQueue is the number of shares that one processor signs in about 25 ms.
const longQueue = 128

// startSigning has a worker sign tasks of one node.
func (m *mailbox) startSigning(tasks []*task, grant func([]granted)) {
	cost := int64(0)
	for _, t := range tasks {
		cost += int64(t.cost)
	}
	if m.unsigned.Add(cost) >= longQueue && m.queued != nil {
		m.queued()
	}
	pool := m.signs.of(tasks[0].key.node)
	pool.start(job{
		run: func() {
			m.signAll(tasks, grant)
			m.unsigned.Add(-cost)
			pool.end()
		},
		wanted: func() bool { return true }, // the worker checks each task's time
	})
}

// readPool returns the pool in which a read runs for a node.
func (m *mailbox) readPool(r readChain) *workerPool {
	if r.read.wallet {
		return m.walletCalls.of(r.node)
	}
	return m.reads.of(r.node)
}

// reportIdle answers every awaitIdle once no request is in progress. If the party is draining, it
// then cancels reads that no request waits for, and signals the end of the drain after them.
func (m *mailbox) reportIdle() {
	if len(m.core.tasks) > 0 {
		return
	}
	for _, done := range m.awaiting {
		close(done)
	}
	m.awaiting = nil
	if m.drained == nil {
		return
	}
	m.cancelAll()
	if m.reads.idle() && m.walletCalls.idle() {
		close(m.drained)
		m.drained = nil
	}
}

// scheduleSummary starts the timer for omitted facts.
func (m *mailbox) scheduleSummary(ctx actor.Context) {
	if m.summaryTimer != nil && len(m.core.suppressed) == 0 {
		m.summaryTimer.Stop()
		m.summaryTimer = nil
	}
	if m.summaryTimer == nil && len(m.core.suppressed) > 0 {
		root, self := ctx.ActorSystem().Root, ctx.Self()
		m.summaryTimer = time.AfterFunc(summaryInterval, func() { root.Send(self, flushOmitted{}) })
	}
}
