package chain

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"kmsgateway/messages"
)

const (
	// idleChecks is how many times Rebroadcast a chain has no new block before it counts as idle:
	// 30 s, more than two slots of Ethereum.
	idleChecks = 2
	// maxPunctual is the length of the outbox from which punctual settlements are left to the
	// dispatcher, where apps take turns. Strangers may book thousands for the same second.
	maxPunctual = maxWaiting / 8
)

// dueWatch follows the requests whose time has come by this node's clock, but not by the final
// block, for which the ledger waits. The clock only says when to read the chain: if it is wrong,
// the ledger reports each request all the same. The mailbox owns it, or the worker while it reads.
type dueWatch struct {
	reached map[messages.RequestID]bool // the newest block has their time
	height  messages.Height             // of the newest block, while a request waits for a later one
	since   time.Time                   // when that block was first seen; zero if none waits
}

// dueChecked is the result of a dueWatch's read.
type dueChecked struct {
	reached []messages.Requested
	idle    bool // a request waits for a block, and the chain makes none
}

// unreached returns those of the requests whose time no block had at the last read. It forgets all
// requests that are not among them.
func (w *dueWatch) unreached(requests []messages.Requested) []messages.Requested {
	before := w.reached
	w.reached = map[messages.RequestID]bool{}
	requests = slices.DeleteFunc(requests, func(requested messages.Requested) bool {
		if before[requested.Request] {
			w.reached[requested.Request] = true
		}
		return before[requested.Request]
	})
	if len(requests) == 0 {
		w.since = time.Time{}
	}
	return requests
}

// compare compares requests with the newest block. It reports an idle chain once in idleAfter.
func (w *dueWatch) compare(requests []messages.Requested, state ChainState, now time.Time,
	idleAfter time.Duration) (result dueChecked) {
	for _, requested := range requests {
		if requested.DueAt <= state.Time {
			w.reached[requested.Request] = true
			result.reached = append(result.reached, requested)
		}
	}
	switch {
	case len(result.reached) == len(requests):
		w.since = time.Time{}
	case w.since.IsZero() || state.Height != w.height:
		w.height, w.since = state.Height, now
	case now.Sub(w.since) >= idleAfter:
		result.idle, w.since = true, now
	}
	return result
}

// checkDue reads the newest block if the time of a request has come.
func (a *submitterActor) checkDue() {
	config, sender := a.submitter.config, a.sender()
	requests := a.due.unreached(config.Ledger.Waiting(uint64(config.Clock().Unix())))
	if len(requests) == 0 {
		a.workers.later(config.Retry, checkDue{})
		return
	}
	a.workers.start(func(ctx context.Context) any {
		state, err := sender.readState(ctx, nil)
		if err != nil {
			return dueChecked{} // the journal check reports it
		}
		return a.due.compare(requests, state, config.Clock(), idleChecks*config.Rebroadcast)
	})
}

// onDueChecked queues the settlements that need no final block, and has an idle chain make one.
func (a *submitterActor) onDueChecked(result dueChecked) {
	a.workers.later(a.submitter.config.Retry, checkDue{})
	for _, requested := range result.reached {
		settle := messages.Settle{Requested: requested}
		if termsOf(settle).punctual && len(a.outbox.waiting) < maxPunctual {
			a.outbox.add(settle)
		}
	}
	a.sendNext()
	if result.idle && !a.sending {
		a.sending = true
		sender := a.sender()
		a.workers.start(func(ctx context.Context) any { return blockAsked{sender.askForBlock(ctx)} })
	}
}

// blockAsked is the result of askForBlock.
type blockAsked struct{ err error }

func (a *submitterActor) onBlockAsked(result blockAsked) {
	a.sending = false
	a.submitter.sendErr.Store(&result.err)
	a.sendNext()
}

// askForBlock sends an empty transfer, for which a chain that makes blocks for transactions only
// makes one. A chain that has stopped gets no second one.
func (b batchSender) askForBlock(ctx context.Context) error {
	state, err := b.readState(ctx, nil)
	if err != nil {
		return err
	}
	nonce, err := b.nonces(state).nextNonce()
	if errors.Is(err, errOneAtATime) || err == nil && nonce > state.Nonce {
		return nil
	}
	if err != nil {
		return err
	}
	price, err := initialPrice(state.GasPrice, b.MaxPrice)
	if err != nil {
		return err
	}
	draft := emptyTransfer(nonce, price, state)
	if !canAfford(state, draft) {
		return b.unaffordable()
	}
	tx, err := b.TxSender.Sign(draft)
	if err != nil {
		return err
	}
	if err := propose(ctx, b.Ledger, messages.Send{Sender: b.TxSender.Sender(), Nonce: nonce,
		Tx: tx.Tx, Hash: tx.Hash}); err != nil {
		return err
	}
	if err := b.TxSender.Broadcast(ctx, tx.Tx); err != nil {
		return fmt.Errorf("send an empty transfer to an idle chain: %w", err)
	}
	return nil
}
