package chain

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"kmsgateway/messages"
)

// txMonitor watches every journaled transaction, from any node, until it is mined. Its state lasts
// one leader term. It waits on chain and ledger, so it runs in a worker.
type txMonitor struct {
	SubmitterConfig
	open          map[nonceKey]messages.JournaledTx // at the last check
	unresolved    map[nonceKey]messages.JournaledTx // ended, but no receipt found yet
	broadcasts    map[nonceKey]broadcastState       // of unmined transactions
	lowBalance    bool                              // at the last check
	nonceGapSince messages.Height                   // first block with an unused nonce of ours, or 0
	delegated     bool                              // the account has a delegation
	queued        bool                              // a transaction of ours waits for one before it
}

// nonceKey identifies all transactions of one sender's nonce.
type nonceKey struct {
	sender messages.Address
	nonce  uint64
}

func newTxMonitor(config SubmitterConfig) *txMonitor {
	return &txMonitor{SubmitterConfig: config, open: map[nonceKey]messages.JournaledTx{},
		unresolved: map[nonceKey]messages.JournaledTx{}, broadcasts: map[nonceKey]broadcastState{}}
}

// journalChecked is the result of a journal check.
type journalChecked struct {
	err        error
	fundsErr   error                // set if the balance is low
	expired    []messages.Requested // requests past their deadline
	affordable []messages.Settle    // underpriced before, covered by now
	delegated  bool                 // the account has a delegation
	queued     bool                 // its journaled transactions are broadcast one after the other
}

// check broadcasts unmined transactions again. They may be missing from the mempool after a change
// of leaders, a failed broadcast, a node's restart or a reorg. It supersedes another sender's
// transaction that stays unmined, finds requests to expire, and reviews underpriced settlements.
func (m *txMonitor) check(ctx context.Context, underpriced []messages.Settle,
) (result journalChecked) {
	state, err := batchSender{SubmitterConfig: m.SubmitterConfig}.readState(ctx, underpriced)
	if err != nil && len(underpriced) > 0 { // perhaps too many calls at once; the journal comes first
		underpriced = nil
		state, err = batchSender{SubmitterConfig: m.SubmitterConfig}.readState(ctx, underpriced)
	}
	if err != nil {
		return journalChecked{err: err}
	}
	for i, settle := range underpriced {
		if checkFee(settle, state.Requests[i], state) == nil {
			result.affordable = append(result.affordable, settle)
		}
	}
	result.fundsErr = m.checkBalance(ctx, state)
	// Read next before the journal, which then holds all nonces below it.
	next, _ := m.Ledger.NextNonce(m.TxSender.Sender())
	journal := m.Ledger.Journal() // by sender and nonce, the order in which pools accept them
	m.resolveEnded(ctx, journal, state)
	m.delegated, m.queued = state.Delegated, false
	for _, tx := range journal {
		if err := m.process(ctx, tx, state); err != nil {
			result.err = fmt.Errorf("nonce %d of %s: %w", tx.Nonce, tx.Sender, err)
		}
		if ctx.Err() != nil {
			break
		}
	}
	result.delegated, result.queued = m.delegated, m.queued
	if err := m.fillNonceGaps(ctx, next, state); err != nil {
		result.err = err
	}
	var unreadableIDs []messages.RequestID
	result.expired, unreadableIDs = m.expired(state)
	if err := m.closeUnreadable(ctx, unreadableIDs); err != nil {
		result.err = err
	}
	return result
}

// lowFunds is the number of typical transactions below which a balance is low: one hour's at one a
// block of 12 s.
const lowFunds = 300

// CheckFunds returns how many typical transactions an account can afford, and an error if they are
// too few.
func CheckFunds(sender messages.Address, state ChainState) (transactions int, err error) {
	if transactions = affordableTxs(state); transactions < lowFunds {
		err = messages.NewError(messages.CodeOverloaded, "pay for gas", fmt.Sprintf(
			"%s affords %d more transactions: fund it", sender, transactions))
	}
	return transactions, err
}

// checkBalance publishes how many nonces are unmined, and once if the balance becomes low.
func (m *txMonitor) checkBalance(ctx context.Context, state ChainState) error {
	remaining, err := CheckFunds(m.TxSender.Sender(), state)
	next, _ := m.Ledger.NextNonce(m.TxSender.Sender())
	m.publish(ctx, messages.Fact{Name: messages.FactNonceLag,
		Count: int(next - min(next, state.Nonce))})
	wasLow := m.lowBalance
	m.lowBalance = err != nil
	if err == nil {
		return nil
	}
	if !wasLow {
		m.publish(ctx, messages.Fact{Name: messages.FactSenderLow, Count: remaining, Detail: err.Error()})
	}
	return err
}

// expired returns open requests to expire, and requests whose log does not decode.
func (m *txMonitor) expired(state ChainState) (
	expired []messages.Requested, unreadableIDs []messages.RequestID,
) {
	for row, sent := range m.Ledger.Rows() {
		switch {
		case isUnreadable(row):
			unreadableIDs = append(unreadableIDs, row.Request)
		case !sent && canExpire(row, state):
			expired = append(expired, row)
		}
		if len(expired) == maxWaiting {
			break
		}
	}
	return expired, unreadableIDs
}

// resolveEnded looks up what was mined under each nonce that has ended since the last check. A
// nonce that was journaled and ended between two checks is not looked up.
func (m *txMonitor) resolveEnded(ctx context.Context, journal []messages.JournaledTx,
	state ChainState) {
	open := make(map[nonceKey]messages.JournaledTx, len(journal))
	for _, tx := range journal {
		open[nonceKey{tx.Sender, tx.Nonce}] = tx
		delete(m.unresolved, nonceKey{tx.Sender, tx.Nonce})
	}
	for at, tx := range m.unresolved {
		if state.Height < m.Ledger.Cursor().Number {
			continue // the endpoint lags
		}
		delete(m.unresolved, at)
		if known, err := m.findMined(ctx, tx); err == nil && !known {
			m.publish(ctx, messages.Fact{Name: messages.FactNonceTaken, Detail: fmt.Sprintf(
				"nonce %d of %s was used by a transaction that no node signed: another process uses the key",
				tx.Nonce, tx.Sender)})
		}
	}
	for at, tx := range m.open {
		if _, still := open[at]; still {
			continue
		}
		delete(m.broadcasts, at)
		if known, err := m.findMined(ctx, tx); err != nil || !known {
			m.unresolved[at] = tx
		}
	}
	m.open = open
}

// findMined reports whether any transaction journaled under the nonce, the original or a
// replacement, was mined. It publishes the wasted gas if the transaction settled nothing.
func (m *txMonitor) findMined(ctx context.Context, tx messages.JournaledTx) (bool, error) {
	for _, hash := range hashesOf(tx) {
		gas, settled, err := m.TxSender.Receipt(ctx, hash)
		if err != nil {
			return false, err
		}
		if gas == 0 {
			continue
		}
		if settled == 0 {
			m.publish(ctx, messages.Fact{Name: messages.FactGasWasted, Digest: hash,
				Count: int(gas), Detail: fmt.Sprintf("nonce %d of %s %s", tx.Nonce, tx.Sender,
					m.wasted(tx))})
		}
		return true, nil
	}
	return false, nil
}

// wasted says what a mined transaction did not achieve.
func (c SubmitterConfig) wasted(tx messages.JournaledTx) string {
	if c.isEmpty(tx) && len(tx.Requests) == 0 {
		return "was an empty transfer"
	}
	if c.isCallback(tx) {
		return "repeated a callback, which failed again"
	}
	if entries := c.entriesOf(tx); len(entries) > 0 {
		return fmt.Sprintf("posted none of %d entries to the key log", len(entries))
	}
	return fmt.Sprintf("settled none of %d requests", len(tx.Requests))
}

// isCallback reports whether a journaled transaction calls a failed callback again.
func (c SubmitterConfig) isCallback(tx messages.JournaledTx) bool {
	return len(tx.Requests) == 0 && len(c.entriesOf(tx)) == 0 && !c.isEmpty(tx)
}

// isEmpty reports whether a journaled transaction is an empty transfer.
func (c SubmitterConfig) isEmpty(tx messages.JournaledTx) bool {
	offer, err := c.TxSender.Read(tx.Tx)
	return err == nil && offer.Empty
}

// hashesOf returns the hashes of all transactions of a nonce, latest first.
func hashesOf(tx messages.JournaledTx) []messages.Hash {
	all := append(slices.Clone(tx.Earlier), tx.Hash)
	slices.Reverse(all)
	return all
}

// process takes the next step for one journaled transaction.
func (m *txMonitor) process(ctx context.Context, tx messages.JournaledTx, state ChainState) error {
	if tx.Sender == m.TxSender.Sender() {
		return m.processOwn(ctx, tx, state)
	}
	needed := m.needed(tx)
	if tx.Superseded && needed {
		return nil // its requests leave in another transaction; the loser of a race wastes gas
	}
	at := nonceKey{tx.Sender, tx.Nonce}
	mined, err := m.mined(ctx, tx)
	if mined {
		delete(m.broadcasts, at) // after a reorg its time starts again
	}
	if err != nil || mined {
		return err
	}
	if m.Former != nil && tx.Sender == m.Former.Sender() {
		err = m.processFormer(ctx, tx)
	} else {
		err = m.rebroadcast(ctx, tx)
	}
	switch {
	case ctx.Err() != nil, isUnavailable(err):
		return err
	case tx.Superseded:
		return nil // no request waits for it
	case !needed:
		return err
	}
	return cmp.Or(m.supersedeOverdue(ctx, tx, at, state.Height), err)
}

// mined reports whether a canonical block holds any transaction of the nonce.
func (c SubmitterConfig) mined(ctx context.Context, tx messages.JournaledTx) (bool, error) {
	for _, hash := range hashesOf(tx) {
		if mined, err := c.TxSender.Mined(ctx, hash); mined || err != nil {
			return mined, err
		}
	}
	return false, nil
}

// supersedeOverdue supersedes another sender's transaction if it is overdue. The
// caller has checked that no block up to height before contains it. Its time starts with this
// leader's first broadcast.
func (m *txMonitor) supersedeOverdue(ctx context.Context, tx messages.JournaledTx, at nonceKey,
	before messages.Height) error {
	if overdue(tx, m.Ledger.Cursor().Number, before, m.SupersedeAfter, m.broadcasts[at]) {
		return m.supersede(ctx, tx)
	}
	if m.broadcasts[at].hash == tx.Hash {
		return nil
	}
	latest, err := m.TxSender.Height(ctx)
	if err == nil {
		m.broadcasts[at] = broadcastState{hash: tx.Hash, broadcastAt: latest}
	}
	return err
}

// needed reports whether a request of the transaction is still open. Without requests, a callback
// or the key log waits for it.
func (m *txMonitor) needed(tx messages.JournaledTx) bool {
	if len(tx.Requests) == 0 {
		return true
	}
	for _, id := range tx.Requests {
		if _, open, _, _ := m.Ledger.Row(id); open {
			return true
		}
	}
	return false
}

// rebroadcast broadcasts a journaled transaction. That of a delegated account waits for the one
// before it, which is no error.
func (m *txMonitor) rebroadcast(ctx context.Context, tx messages.JournaledTx) error {
	err := m.TxSender.Broadcast(ctx, tx.Tx)
	if errors.Is(err, ErrInFlight) {
		if tx.Sender == m.TxSender.Sender() {
			m.delegated, m.queued = true, true
		}
		return nil
	}
	if err != nil {
		return err
	}
	m.publishSent(ctx, tx.Requests, tx.Hash, fmt.Sprintf("nonce %d, from the journal", tx.Nonce))
	return nil
}

// supersede marks a transaction's requests as not sent. The dispatcher then requests them again,
// and they leave under a nonce of this leader. A CONFLICT means that the nonce has ended or was
// superseded already; the next check sees it.
func (m *txMonitor) supersede(ctx context.Context, tx messages.JournaledTx) error {
	err := propose(ctx, m.Ledger, messages.Supersede{Sender: tx.Sender, Nonce: tx.Nonce,
		After: m.SupersedeAfter})
	if messages.CodeOf(err) == messages.CodeConflict {
		return nil
	}
	if err != nil {
		return err
	}
	for _, id := range tx.Requests {
		m.publish(ctx, messages.Fact{Name: messages.FactSuperseded, Request: id, Digest: tx.Hash,
			Block: m.Ledger.Cursor(), Detail: fmt.Sprintf("nonce %d of %s, sent at block %d",
				tx.Nonce, tx.Sender, tx.SentAt)})
	}
	return nil
}
