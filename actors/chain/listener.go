package chain

import (
	"context"
	"errors"
	"fmt"
	"sync/atomic"
	"time"

	"github.com/asynkron/protoactor-go/actor"

	"kmsgateway/messages"
)

// Wake tells the listener that the chain may have new blocks. It is a hint: the listener polls as
// well.
type Wake struct{}

// ListenerConfig configures a Listener. All fields but Poll are required.
type ListenerConfig struct {
	Source   Source
	Ledger   cursor
	Finality Finality
	Start    messages.Height // first block to read: the one that deployed the gateway contract
	Poll     time.Duration   // pause between scans; 1 s if 0
	Publish  messages.Publish
	Clock    messages.Clock
}

// Listener reads the chain and admits its requests to the ledger. Create one for each leader term,
// with NewListener.
type Listener struct {
	config ListenerConfig
	health atomic.Pointer[messages.Health]
}

// NewListener validates the configuration. The error is a *messages.GatewayError with code CONFIG.
func NewListener(config ListenerConfig) (*Listener, error) {
	switch {
	case config.Source == nil || config.Ledger == nil:
		return nil, messages.BadConfig("listener", "needs a source and a ledger")
	case config.Publish == nil || config.Clock == nil:
		return nil, messages.BadConfig("listener", "needs a publisher and a clock")
	case config.Finality == Finality{}:
		return nil, messages.BadConfig("finality", "want finalized, safe or latest-N")
	}
	if config.Poll <= 0 {
		config.Poll = time.Second
	}
	l := &Listener{config: config}
	l.grade(messages.Healthy, "starting")
	return l, nil
}

// Props describes the actor. Spawn one per Listener.
func (l *Listener) Props() *actor.Props {
	return actor.PropsFromProducer(func() actor.Actor { return &listenerActor{listener: l} })
}

// Health reports the listener's position and what holds it up. It is safe for concurrent use.
func (l *Listener) Health() messages.Health { return *l.health.Load() }

func (l *Listener) grade(grade messages.Grade, detail string) {
	l.health.Store(&messages.Health{Component: messages.ComponentListener, Grade: grade,
		Detail: detail})
}

// listenerActor is the mailbox of a Listener.
//
// Handles: Wake, its timer and the result of its one scan.
// Sends: nothing. It proposes Admit and Unwind to the ledger.
// On restart: continues from the ledger's cursor.
type listenerActor struct {
	listener  *Listener
	workers   *workers
	scan      scan // owned by the worker while scanning is true, else by the mailbox
	scanning  bool
	scanAgain bool // woken during a scan
}

// scanDone is the result of a scan.
type scanDone struct{ err error }

// tick is the message of the poll timer.
type tick struct{}

// Receive handles one message.
func (a *listenerActor) Receive(ctx actor.Context) {
	switch msg := ctx.Message().(type) {
	case *actor.Started:
		a.workers = newWorkers(ctx)
		a.scan = scan{ListenerConfig: a.listener.config, width: initialWidth}
		a.startScan()
	case Wake, tick:
		a.startScan()
	case scanDone:
		a.onScanDone(msg.err)
	case crashed:
		panic(msg.reason)
	case *actor.Stopping, *actor.Restarting:
		if a.workers != nil {
			a.workers.stop()
		}
	}
}

// startScan starts a scan, or schedules another one after the current scan.
func (a *listenerActor) startScan() {
	if a.scanning {
		a.scanAgain = true
		return
	}
	a.scanning, a.scanAgain = true, false
	a.workers.start(func(ctx context.Context) any { return scanDone{a.scan.run(ctx)} })
}

func (a *listenerActor) onScanDone(err error) {
	a.scanning = false
	switch grade, detail := a.scan.health(err); {
	case a.scanAgain:
		a.listener.grade(grade, detail)
		a.startScan()
	default:
		a.listener.grade(grade, detail)
		a.workers.later(a.listener.config.Poll, tick{})
	}
}

// scan reads the chain from the cursor to the final block, and keeps what it needs for the next
// pass. It waits on chain and ledger, so it runs in a worker.
type scan struct {
	ListenerConfig
	recent    recentBlocks
	width     width
	seen      uint64 // highest request number published as seen
	target    messages.Height
	halt      string // reason of the current halt, or ""
	noncesErr string // why the ledger lacks the nonces at the cursor, or ""
}

// run scans until the final block is admitted. It unwinds at most once; a second reorg is left to
// the next pass.
func (s *scan) run(ctx context.Context) error {
	tip, err := s.Source.Tip(ctx)
	if err != nil {
		return s.reportHalt(ctx, s.explain(ctx, err))
	}
	if err := s.syncCursor(ctx, tip); err != nil {
		return s.reportHalt(ctx, err)
	}
	s.target = s.Finality.Height(tip)
	tip.Finalized = unwindLimit(tip, s.target)
	for unwound := false; ; {
		from, to, more := nextRange(s.recent.cursor(), s.Start, s.target, messages.Height(s.width))
		if !more {
			s.halt = ""
			return s.retryNonces(ctx, tip)
		}
		blocks, err := s.Source.Scan(ctx, from, to)
		if err == nil {
			err = checkRange(blocks, s.recent.cursor(), from, to)
		}
		switch {
		case err == nil:
			err = s.admit(ctx, blocks, tip)
		case errors.Is(err, errReorged) && unwound:
			return nil
		case errors.Is(err, errReorged):
			unwound, err = true, s.unwind(ctx)
		case ctx.Err() == nil && s.width.halve():
			err = nil
		}
		if err != nil {
			return s.reportHalt(ctx, err)
		}
	}
}

// explain returns a better error than err if the endpoints serve another chain than the ledger's.
func (s *scan) explain(ctx context.Context, err error) error {
	if other := s.checkHistory(ctx); errors.Is(other, errHalted) {
		return other
	}
	return err
}

// checkHistory compares the ledger's final blocks with the chain.
func (s *scan) checkHistory(ctx context.Context) error {
	err := CheckHistory(ctx, s.Source, s.Ledger.FinalBlocks())
	if messages.CodeOf(err) == messages.CodeChainRestarted {
		return fmt.Errorf("%w: %w", errHalted, err)
	}
	return err
}

// syncCursor takes over the ledger's cursor. The next range shows whether it is still canonical.
// The ledger's final blocks must be; if one is not, the endpoints serve another chain and nothing
// they return may be used.
func (s *scan) syncCursor(ctx context.Context, tip Tip) error {
	cursor := s.Ledger.Cursor()
	if tip.Latest < cursor.Number {
		return s.explain(ctx, messages.ChainInconsistent("read tip", fmt.Sprintf("latest block %d is "+
			"below the cursor %s: the endpoints are behind, or the chain was started again", tip.Latest,
			cursor)))
	}
	if s.recent.cursor() == cursor {
		return nil
	}
	if err := s.checkHistory(ctx); err != nil {
		return err
	}
	s.recent.start(cursor)
	return nil
}

// admit proposes a range that follows the cursor, entry by entry.
func (s *scan) admit(ctx context.Context, blocks BlockRange, tip Tip) error {
	for _, log := range blocks.Quarantined {
		s.publish(ctx, messages.Fact{Name: messages.FactLogQuarantined, Block: log.Ref.Block,
			Digest: log.Ref.Tx, Detail: fmt.Sprintf("log %d: %s", log.Ref.LogIndex, log.Err)})
	}
	next := s.Ledger.NextRequest()
	if cursor := s.Ledger.Cursor(); cursor != s.recent.cursor() {
		return messages.LedgerConflict("admit", "another leader admitted up to "+cursor.String())
	}
	if err := checkNumbers(blocks.Events, next); err != nil {
		return fmt.Errorf("%w: %w", errHalted, err)
	}
	for _, entry := range admitEntries(s.recent.cursor(), blocks, tip.Finalized) {
		s.publishSeen(ctx, entry)
		if entry.To.Number == s.target {
			entry.Nonces = s.nonces(ctx, entry.To)
		}
		started := s.Clock()
		if err := s.propose(ctx, entry); err != nil {
			return err
		}
		s.recent.extend(blocks.Heads, entry.To, entry.Final)
		s.publish(ctx, messages.Fact{Name: messages.FactBlockScanned, Block: entry.To,
			Final: entry.Final, Count: len(entry.Events), Took: s.Clock().Sub(started)})
	}
	s.width.adjust(len(blocks.Events))
	return nil
}

// publishSeen publishes each request of an entry once.
func (s *scan) publishSeen(ctx context.Context, entry messages.Admit) {
	for _, event := range entry.Events {
		if event.Requested == nil || event.Requested.Request.Number <= s.seen {
			continue
		}
		s.seen = event.Requested.Request.Number
		s.publish(ctx, messages.Fact{Name: messages.FactRequestSeen,
			Request: event.Requested.Request, Block: event.Requested.Log.Block,
			Final: s.target, Count: len(event.Requested.Handles)})
	}
}

// nonces reads the senders' transaction counts at the last block of a scan. Older state is not kept
// by every endpoint, and a nonce may as well end one block later. An error therefore does not block
// the admission.
func (s *scan) nonces(ctx context.Context, at messages.BlockRef) []messages.SenderNonce {
	s.noncesErr = ""
	senders := s.Ledger.Senders()
	if len(senders) == 0 {
		return nil
	}
	counts, err := s.Source.Nonces(ctx, senders, at)
	if err != nil {
		s.noncesErr = fmt.Sprintf("no nonces at block %d: %v", at.Number, err)
		return nil
	}
	return counts
}

// retryNonces proposes the nonces that could not be read when their block was admitted, in an entry
// without events.
func (s *scan) retryNonces(ctx context.Context, tip Tip) error {
	cursor := s.recent.cursor()
	if s.noncesErr == "" || cursor.IsZero() {
		return nil
	}
	counts := s.nonces(ctx, cursor)
	if len(counts) == 0 {
		return nil
	}
	return s.propose(ctx, messages.Admit{From: cursor, To: cursor,
		Final: min(tip.Finalized, cursor.Number), Nonces: counts})
}

// propose commits an entry. The nonces that do not fit into it follow in entries without events.
func (s *scan) propose(ctx context.Context, entry messages.Admit) error {
	for rest := entry.Nonces; ; {
		n := min(len(rest), messages.MaxNonces)
		entry.Nonces, rest = rest[:n], rest[n:]
		if err := propose(ctx, s.Ledger, entry); err != nil || len(rest) == 0 {
			return err
		}
		entry = messages.Admit{From: entry.To, To: entry.To, Final: entry.Final}
	}
}

// reportHalt publishes a halt when it begins. A scan that reaches its target ends it.
func (s *scan) reportHalt(ctx context.Context, err error) error {
	if errors.Is(err, errHalted) && s.halt != err.Error() {
		s.halt = err.Error()
		s.publish(ctx, messages.Fact{Name: messages.FactChainHalted, Block: s.recent.cursor(),
			Final: s.Ledger.Final(), Code: messages.CodeChainInconsistent, Detail: s.halt})
	}
	return err
}

// health returns the health after a scan that ended with err.
func (s *scan) health(err error) (messages.Grade, string) {
	at := fmt.Sprintf("at block %d of %d", s.recent.cursor().Number, s.target)
	switch {
	case s.halt != "":
		return messages.Down, s.halt
	case err != nil:
		return messages.Degraded, fmt.Sprintf("%s: %v", at, err)
	case s.noncesErr != "":
		return messages.Degraded, fmt.Sprintf("%s: %s", at, s.noncesErr)
	default:
		return messages.Healthy, at
	}
}

func (s *scan) publish(ctx context.Context, fact messages.Fact) {
	fact.Component, fact.At = messages.ComponentListener, s.Clock()
	s.Publish(ctx, fact)
}

// CatchUp reads the chain into a ledger that no process uses, up to the block that is final at its
// start. It continues at the ledger's cursor, so it can be repeated after an error.
func CatchUp(ctx context.Context, config ListenerConfig) error {
	l, err := NewListener(config)
	if err != nil {
		return err
	}
	s := scan{ListenerConfig: l.config, width: initialWidth}
	return s.run(ctx)
}
