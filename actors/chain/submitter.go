package chain

import (
	"context"
	"errors"
	"fmt"
	"io"
	"sync/atomic"
	"time"

	"github.com/asynkron/protoactor-go/actor"

	"kmsgateway/actors"
	"kmsgateway/messages"
)

// SubmitterConfig configures a submitter. Durations, MaxGas, MaxPrice and SupersedeAfter have
// defaults.
type SubmitterConfig struct {
	TxSender TxSender
	Former   TxSender // the account that this node paid with before; may be nil
	Ledger   journal
	Gateway  messages.Address                              // the gateway contract
	Key      func(messages.KeyID) (messages.KeyInfo, bool) // finds the key whose quorum attests
	Rand     io.Reader                                     // for batch verification of attestations
	MaxGas   uint64                                        // of a transaction; 3/4 of 2^24 if 0
	// MaxPrice is the highest price offered for a unit of gas, tip included, in wei; 500 gwei if 0.
	MaxPrice uint64
	// Retry is the backoff while the chain is unavailable; 1 s if 0. While too many transactions are
	// unmined, it is an eighth.
	Retry time.Duration
	// Rebroadcast is the interval between checks of the journal's unmined transactions; 15 s if 0.
	Rebroadcast time.Duration
	// SupersedeAfter is the number of blocks after which another sender's unmined transaction is
	// superseded; 10 if 0.
	SupersedeAfter messages.Height
	Publish        messages.Publish
	Clock          messages.Clock
}

// Submitter submits the outcomes of requests to the gateway contract, and entries to the key log.
// Create one for each leader term, with NewSubmitter.
type Submitter struct {
	config      SubmitterConfig
	sendErr     atomic.Pointer[error] // why no transaction can be sent; nil if none failed
	entriesErr  atomic.Pointer[error] // why no key log entry can be sent
	journalErr  atomic.Pointer[error] // why a journaled transaction is held up
	fundsErr    atomic.Pointer[error] // set while the account's balance is low
	underpriced atomic.Int64          // open requests whose fee does not cover their gas
	delegated   atomic.Bool           // the account has a delegation (EIP-7702)
}

// NewSubmitter validates the configuration. The error is a *messages.GatewayError with code CONFIG.
func NewSubmitter(config SubmitterConfig) (*Submitter, error) {
	switch {
	case config.TxSender == nil || config.Ledger == nil:
		return nil, messages.BadConfig("submitter", "needs a TxSender and a ledger")
	case config.Key == nil || config.Rand == nil:
		return nil, messages.BadConfig("submitter", "needs a key lookup and randomness")
	case config.Publish == nil || config.Clock == nil:
		return nil, messages.BadConfig("submitter", "needs a publisher and a clock")
	}
	if config.MaxGas == 0 {
		config.MaxGas = defaultMaxGas
	}
	if config.MaxPrice == 0 {
		config.MaxPrice = defaultMaxPrice
	}
	if config.Retry <= 0 {
		config.Retry = time.Second
	}
	if config.Rebroadcast <= 0 {
		config.Rebroadcast = 15 * time.Second
	}
	if config.SupersedeAfter == 0 {
		config.SupersedeAfter = defaultSupersedeAfter
	}
	return &Submitter{config: config}, nil
}

// Props describes the actor. Spawn one per Submitter.
func (s *Submitter) Props() *actor.Props {
	return actor.PropsFromProducer(func() actor.Actor { return &submitterActor{submitter: s} })
}

// Health reports what holds up settlements and key log entries. It is safe for concurrent use.
func (s *Submitter) Health() messages.Health {
	sender := s.config.TxSender.Sender()
	health := messages.Health{Component: messages.ComponentSubmitter, Grade: messages.Healthy,
		Detail: "sends from " + sender.String()}
	if _, known := s.config.Ledger.NextNonce(sender); !known {
		health.Detail += ", which has sent nothing yet"
	}
	if s.delegated.Load() {
		health.Detail += "; it has a delegation (EIP-7702), so nodes take one transaction at a time"
	}
	if underpriced := s.underpriced.Load(); underpriced > 0 {
		health.Detail += fmt.Sprintf("; %d requests are %s until their fee is bumped or gas is cheaper",
			underpriced, messages.CodeUnderpriced)
	}
	for _, err := range []*error{s.fundsErr.Load(), s.entriesErr.Load(), s.sendErr.Load(),
		s.journalErr.Load()} {
		if err != nil && *err != nil {
			health.Grade, health.Detail = messages.Degraded, (*err).Error()
		}
	}
	return health
}

// submitterActor is the mailbox of a Submitter.
//
// Handles: Settle, PostEntries, Sent, Closed, Unwound, its timers and the results of its
// workers.
// Sends: nothing. It proposes Send, Bump, Supersede and Close to the ledger and broadcasts
// transactions.
// On restart: queued settlements and entries are lost, and dispatcher and relay send them again;
// journaled transactions are broadcast again.
type submitterActor struct {
	submitter  *Submitter
	workers    *workers
	outbox     *outbox
	sending    bool          // a batchSender runs; only one at a time, since nonces are consecutive
	journaled  int           // transactions of our account journaled since it started
	checking   bool          // the txMonitor runs
	monitor    *txMonitor    // owned by the worker while checking is true, else by the mailbox
	checkAgain bool          // the running check may have missed a change
	backingOff bool          // until the retry timer fires
	checkDelay time.Duration // backoff between checks after an error

	// underpriced holds settlements whose fee did not cover their gas at the last attempt.
	underpriced map[messages.RequestID]messages.Settle
	callbacks   failedCallbacks // to be tried again
	entries     entryQueue      // for the key log
	due         dueWatch
}

// Messages of the timers.
type (
	retry          struct{}
	checkJournal   struct{}
	checkDue       struct{}
	findCallbacks  struct{}
	retryCallbacks struct{}
	retryEntries   struct{}
)

// Receive handles one message.
func (a *submitterActor) Receive(ctx actor.Context) {
	switch msg := ctx.Message().(type) {
	case *actor.Started:
		a.start(ctx)
	case messages.Settle:
		a.onSettle(msg)
	case actors.PostEntries:
		for _, entry := range msg.Entries {
			a.entries.add(entry)
		}
		a.sendNext()
	case messages.Sent:
		// A leader whose term has just ended may have journaled it without broadcasting it.
		if a.sending && msg.Sender == a.submitter.config.TxSender.Sender() {
			a.journaled++ // usually by our own batchSender
		} else {
			a.checkJournalAgain()
		}
	case messages.Closed:
		a.outbox.remove(msg.Request)
		a.removeUnderpriced(msg.Request)
	case messages.CallbackFailed:
		a.addCallbacks(failedCallback{CallbackFailed: msg})
	case messages.Unwound:
		a.outbox.unwind(msg.To)
		a.callbacks.unwind(msg.To)
		clear(a.underpriced) // some are void; the dispatcher requests the others again
		a.removeUnderpriced()
		a.checkJournalAgain() // a mined transaction may be gone, and all later nonces wait for it
		a.backingOff = false
		a.sendNext() // ledger and chain may agree about our nonces again
	case retry:
		a.backingOff = false
		a.sendNext()
	case checkJournal:
		a.checkJournal()
	case checkDue:
		a.checkDue()
	case dueChecked:
		a.onDueChecked(msg)
	case blockAsked:
		a.onBlockAsked(msg)
	case findCallbacks:
		a.findCallbacks()
	case retryCallbacks:
		a.sendNext()
	case retryEntries:
		a.entries.paused = false
		a.sendNext()
	case batchResult:
		a.onBatchResult(msg)
	case journalChecked:
		a.onJournalChecked(msg)
	case callbacksFound:
		a.onCallbacksFound(msg)
	case callbackTried:
		a.onCallbackTried(msg)
	case entriesPosted:
		a.onEntriesPosted(msg)
	case crashed:
		panic(msg.reason)
	case *actor.Stopping, *actor.Restarting:
		if a.workers != nil {
			a.workers.stop()
		}
	}
}

func (a *submitterActor) start(ctx actor.Context) {
	a.workers, a.outbox = newWorkers(ctx), newOutbox()
	a.underpriced = map[messages.RequestID]messages.Settle{}
	a.monitor = newTxMonitor(a.submitter.config)
	a.callbacks.pause = a.submitter.config.Rebroadcast
	a.checkJournal()
	a.findCallbacks()
	a.checkDue()
}

func (a *submitterActor) onJournalChecked(result journalChecked) {
	a.checking = false
	a.submitter.fundsErr.Store(&result.fundsErr)
	a.scheduleCheck(result.err)
	if result.err == nil {
		a.submitter.delegated.Store(result.delegated)
	}
	if result.queued {
		a.workers.later(a.submitter.config.Retry, checkJournal{})
	}
	for _, row := range result.expired {
		a.outbox.add(messages.Settle{Requested: row, Expires: true})
	}
	for _, settle := range result.affordable {
		a.outbox.add(settle)
	}
	a.sendNext()
	if a.checkAgain {
		a.checkAgain = false
		a.checkJournal()
	}
}

// sender returns a batchSender with what is known of the account.
func (a *submitterActor) sender() batchSender {
	return batchSender{a.submitter.config, a.submitter.delegated.Load()}
}

// addUnderpriced keeps settlements until their fee is bumped or gas is cheaper.
func (a *submitterActor) addUnderpriced(settles []messages.Settle) {
	for _, settle := range settles {
		if len(a.underpriced) < maxWaiting {
			a.underpriced[settle.Requested.Request] = settle
		}
	}
	a.submitter.underpriced.Store(int64(len(a.underpriced)))
}

// removeUnderpriced removes requests that were sent or have ended.
func (a *submitterActor) removeUnderpriced(ids ...messages.RequestID) {
	for _, id := range ids {
		delete(a.underpriced, id)
	}
	a.submitter.underpriced.Store(int64(len(a.underpriced)))
}

// onSettle queues a settlement if its request is open and not sent.
func (a *submitterActor) onSettle(settle messages.Settle) {
	row, open, sent, known := a.submitter.config.Ledger.Row(settle.Requested.Request)
	if !known || !open || sent {
		return
	}
	settle.Requested = row // messages are hints; the ledger is authoritative
	if a.outbox.add(settle) {
		a.sendNext()
	}
}

// sendNext starts a worker for the next transaction. Failed callbacks take turns with the rest: an
// app whose callbacks always fail must not hold up the settlements of other apps.
func (a *submitterActor) sendNext() {
	if a.sending || a.backingOff {
		return
	}
	sender, settlements := a.sender(), len(a.outbox.waiting) > 0
	othersWait := settlements || a.entries.due(false)
	if callback, due := a.callbacks.take(a.submitter.config.Clock(), othersWait); due {
		a.sending = true
		a.workers.start(func(ctx context.Context) any { return sender.retryCallback(ctx, callback) })
		return
	}
	if a.entries.due(settlements) {
		a.sendEntries()
		return
	}
	batch := a.outbox.take(a.submitter.config.MaxGas)
	if len(batch) == 0 {
		return
	}
	a.entries.overdue = len(a.entries.waiting) > 0
	a.sending, a.journaled = true, 0
	simulate := a.outbox.anySentBefore(batch)
	a.workers.start(func(ctx context.Context) any { return sender.run(ctx, batch, simulate) })
}

func (a *submitterActor) onBatchResult(result batchResult) {
	a.sending = false
	a.submitter.sendErr.Store(&result.err)
	a.outbox.finish(result.batch, result.requeue)
	a.addUnderpriced(result.underpriced)
	a.removeUnderpriced(result.sent...)
	for _, id := range result.sent {
		if _, open, _, _ := a.submitter.config.Ledger.Row(id); open {
			a.outbox.sentBefore[id] = true
		}
	}
	switch {
	case result.rejected:
		a.outbox.limitBatchSize(len(result.sent))
	case result.split > 0:
		a.outbox.shrink(result.split)
	case result.err == nil:
		a.outbox.grow()
	}
	if result.broadcastErr != nil {
		a.checkAgain = a.checking // the running check may have passed it already
		a.scheduleCheck(result.broadcastErr)
	}
	if result.delegated {
		a.submitter.delegated.Store(true)
	}
	if result.check {
		a.checkJournalAgain()
	}
	if a.journaled > min(len(result.sent), 1) {
		a.checkJournalAgain() // one was journaled by an earlier term
	}
	if result.wait {
		a.backingOff = true
		delay := a.submitter.config.Retry
		if errors.Is(result.err, errUnmined) {
			delay /= 8 // or most of the next block's time would be lost
		}
		a.workers.later(delay, retry{})
		return
	}
	a.sendNext()
}

// scheduleCheck sets the time of the next journal check: after Rebroadcast, or with exponential
// backoff from Retry after an error.
func (a *submitterActor) scheduleCheck(err error) {
	a.submitter.journalErr.Store(&err)
	config := a.submitter.config
	a.checkDelay = min(max(2*a.checkDelay, config.Retry), config.Rebroadcast)
	if err == nil {
		a.checkDelay = 0
		a.workers.later(config.Rebroadcast, checkJournal{})
		return
	}
	a.workers.later(a.checkDelay, checkJournal{})
}

// checkJournalAgain ensures a journal check that starts after this call.
func (a *submitterActor) checkJournalAgain() {
	a.checkAgain = a.checking
	a.checkJournal()
}

// checkJournal starts a journal check unless one runs.
func (a *submitterActor) checkJournal() {
	if a.checking {
		return
	}
	a.checking = true
	var underpriced []messages.Settle // a random sample if there are many: map order is random
	for _, settle := range a.underpriced {
		if underpriced = append(underpriced, settle); len(underpriced) == maxBatch {
			break
		}
	}
	a.workers.start(func(ctx context.Context) any { return a.monitor.check(ctx, underpriced) })
}
