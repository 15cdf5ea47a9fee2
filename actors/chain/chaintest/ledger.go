package chaintest

import (
	"context"
	"iter"
	"maps"
	"slices"
	"sync"

	ledgerstate "kmsgateway/cluster/ledger/state"
	"kmsgateway/messages"
)

// Ledger is the real ledger's state machine without raft: Propose applies entries directly. It
// implements chain.Cursor and chain.Journal and is safe for concurrent use. Unlike the real ledger
// it remembers requests after they are pruned, so that tests can look them up at their end.
type Ledger struct {
	mu            sync.Mutex
	state         *ledgerstate.State
	admitted      map[messages.RequestID]messages.Requested // without those that a reorg removed
	entries       []messages.Entry
	subscribers   map[int]func(any)
	subscriptions int // ever made; the last one's key in subscribers
	before        func(messages.Entry) error
	after         func(messages.Entry) error
}

// NewLedger returns an empty ledger.
func NewLedger() *Ledger {
	return &Ledger{state: ledgerstate.New(), subscribers: map[int]func(any){},
		admitted: map[messages.RequestID]messages.Requested{}}
}

// Subscribe calls handle with every update, in order, until cancel. The handler must not call the
// ledger.
func (l *Ledger) Subscribe(handle func(update any)) (cancel func()) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.subscriptions++
	key := l.subscriptions
	l.subscribers[key] = handle
	return func() {
		l.mu.Lock()
		defer l.mu.Unlock()
		delete(l.subscribers, key)
	}
}

// Interrupt injects errors into Propose. If before fails, the entry is not applied; if after fails,
// the entry is applied but Propose returns the error. Either may be nil.
func (l *Ledger) Interrupt(before, after func(messages.Entry) error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.before, l.after = before, after
}

// Propose applies an entry and calls the subscribers.
func (l *Ledger) Propose(ctx context.Context, entry messages.Entry) error {
	if err := ctx.Err(); err != nil {
		return err
	}
	if _, err := messages.EncodeEntry(entry); err != nil {
		return err // the real ledger refuses it too
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.before != nil {
		if err := l.before(entry); err != nil {
			return err
		}
	}
	updates, err := l.state.Apply(entry)
	if err != nil {
		return err
	}
	l.entries = append(l.entries, entry)
	for _, update := range updates {
		l.remember(update)
		for _, handle := range l.subscribers {
			handle(update)
		}
	}
	if l.after != nil {
		return l.after(entry)
	}
	return nil
}

// remember keeps the requests that are admitted, until a reorg removes them. The caller holds mu.
func (l *Ledger) remember(update any) {
	switch u := update.(type) {
	case messages.Admitted:
		l.admitted[u.Requested.Request] = u.Requested
	case messages.Unwound:
		maps.DeleteFunc(l.admitted, func(_ messages.RequestID, r messages.Requested) bool {
			return r.Log.Block.Number > u.To.Number
		})
	}
}

// Cursor returns the last admitted block.
func (l *Ledger) Cursor() messages.BlockRef {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.state.Cursor()
}

// Final returns the highest known finalized height.
func (l *Ledger) Final() messages.Height {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.state.Final()
}

// FinalBlocks returns final blocks that identify the chain, the highest first.
func (l *Ledger) FinalBlocks() []messages.BlockRef {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.state.FinalBlocks()
}

// NextRequest returns the number of the next request.
func (l *Ledger) NextRequest() uint64 {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.state.NextRequest()
}

// Senders returns the accounts that ever sent a transaction.
func (l *Ledger) Senders() []messages.Address {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.state.Senders()
}

// NextNonce returns the nonce of an account's next Send.
func (l *Ledger) NextNonce(sender messages.Address) (nonce uint64, known bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.state.NextNonce(sender)
}

// Row looks up a public request, pruned or not.
func (l *Ledger) Row(id messages.RequestID) (r messages.Requested, open, sent, known bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if r, open, sent, known = l.state.Row(id); !known {
		r, known = l.admitted[id]
	}
	return r, open, sent, known
}

// Rows returns the open public requests, and whether an open transaction settles each.
func (l *Ledger) Rows() iter.Seq2[messages.Requested, bool] {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.state.OpenRows()
}

// Waiting returns the open requests that are not due yet, but will be at a block time.
func (l *Ledger) Waiting(until uint64) []messages.Requested {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.state.Waiting(until)
}

// Journal returns the transactions with an open nonce, by sender and nonce.
func (l *Ledger) Journal() []messages.JournaledTx {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.state.Journal()
}

// Entries returns the applied entries in order.
func (l *Ledger) Entries() []messages.Entry {
	l.mu.Lock()
	defer l.mu.Unlock()
	return slices.Clone(l.entries)
}
