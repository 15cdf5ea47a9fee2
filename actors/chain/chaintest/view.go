package chaintest

import (
	"bytes"
	"crypto/sha256"
	"encoding/binary"
	"encoding/gob"
	"errors"
	"fmt"
	"slices"
	"time"

	"kmsgateway/actors/chain"
	"kmsgateway/messages"
)

// View reads the chain as an endpoint does whose newest block is the view's head.
type View struct {
	chain *Chain
	head  *Block
}

// Latest returns the view from the canonical head.
func (c *Chain) Latest() View {
	c.mu.Lock()
	defer c.mu.Unlock()
	return View{c, c.latest()}
}

// ViewAt returns the view from the block that was the canonical head at a time.
func (c *Chain) ViewAt(at time.Time) View {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, change := range slices.Backward(c.heads) {
		if !change.since.After(at) {
			return View{c, change.block}
		}
	}
	return View{c, c.heads[0].block}
}

// Tip returns the latest, safe and finalized heights.
func (v View) Tip() chain.Tip {
	v.chain.mu.Lock()
	defer v.chain.mu.Unlock()
	latest := v.head.Head.Ref.Number
	return chain.Tip{Latest: latest, Safe: latest - min(latest, v.chain.options.Safe),
		Finalized: latest - min(latest, v.chain.options.Finalized)}
}

// Head returns the header at a height.
func (v View) Head(at messages.Height) (chain.Head, error) {
	if found := v.head.at(at); found != nil {
		return found.Head, nil
	}
	return chain.Head{}, fmt.Errorf("no block %d", at)
}

// Known returns the header of a block of any branch by its hash.
func (v View) Known(block messages.BlockRef) (chain.Head, error) {
	v.chain.mu.Lock()
	defer v.chain.mu.Unlock()
	if found := v.chain.blocks[block.Hash]; found != nil {
		return found.Head, nil
	}
	return chain.Head{}, fmt.Errorf("no block %s", block)
}

// Block returns a block of the view's branch, the head if the reference is zero.
func (v View) Block(at messages.BlockRef) (*Block, error) {
	if at.IsZero() {
		return v.head, nil
	}
	if found := v.head.at(at.Number); found != nil && found.Head.Ref == at {
		return found, nil
	}
	return nil, fmt.Errorf("no block %s", at)
}

// Scan returns the blocks from..to, both inclusive.
func (v View) Scan(from, to messages.Height) (chain.BlockRange, error) {
	last := v.head.at(to)
	if from > to || last == nil {
		return chain.BlockRange{}, fmt.Errorf("no blocks %d to %d", from, to)
	}
	blocks := make([]*Block, to-from+1)
	for i := range blocks {
		blocks[len(blocks)-1-i], last = last, last.parent
	}
	var scanned chain.BlockRange
	for _, b := range blocks {
		scanned.Heads = append(scanned.Heads, b.Head)
		scanned.Events = append(scanned.Events, b.Events...)
		scanned.Quarantined = append(scanned.Quarantined, b.undecoded...)
	}
	return scanned, nil
}

// Nonces returns the senders' transaction counts after a block.
func (v View) Nonces(senders []messages.Address, at messages.BlockRef) (
	counts []messages.SenderNonce, err error) {
	block, err := v.Block(at)
	if err != nil {
		return nil, err
	}
	for _, sender := range senders {
		counts = append(counts, messages.SenderNonce{Sender: sender,
			Nonce: block.state.nonces[sender]})
	}
	return counts, nil
}

// State returns the account of a sender, the gas price, and the state of each request.
func (v View) State(sender messages.Address, requests []messages.Requested) chain.ChainState {
	v.chain.mu.Lock()
	defer v.chain.mu.Unlock()
	now := v.head.Head.Time
	found := chain.ChainState{Height: v.head.Head.Ref.Number, Nonce: v.head.state.nonces[sender],
		Time: now, ExpiredBefore: now - min(now, gracePeriod), BlockGas: v.chain.blockGas,
		GasPrice: chain.Price{Tip: 1, Cap: v.chain.base + 1}, Delegated: v.chain.delegated[sender],
		Data: v.chain.dataFee}
	binary.BigEndian.PutUint64(found.Balance[24:], v.chain.balance)
	for _, requested := range requests {
		known := v.head.state.requests[placeOf(requested.Request)]
		one := chain.RequestState{Outcome: known.outcome, Free: known.fee == 0}
		binary.BigEndian.PutUint64(one.Fee[24:], known.fee)
		found.Requests = append(found.Requests, one)
	}
	return found
}

// Status returns the outcome of each request after a block. Like the contract, it looks requests up
// by number alone.
func (v View) Status(requests []messages.Requested, at messages.BlockRef) (
	[]messages.Outcome, error) {
	block, err := v.Block(at)
	if err != nil {
		return nil, err
	}
	outcomes := make([]messages.Outcome, len(requests))
	for i, requested := range requests {
		outcomes[i] = block.state.requests[placeOf(requested.Request)].outcome
	}
	return outcomes, nil
}

// Gas of a mined transaction, of each settlement in it, and of each that is skipped.
const (
	gasTransaction = 21_000
	gasSettled     = 100_000
	gasSkipped     = 10_000
)

// Simulate executes settlements after the head and returns the gas that they need. If they would
// revert, the error is a *chain.Unsettleable.
func (v View) Simulate(settles []messages.Settle) (gas uint64, err error) {
	v.chain.mu.Lock()
	defer v.chain.mu.Unlock()
	if id, err := v.chain.check(v.head.state, settles, v.head.Head.Time); err != nil {
		return 0, &chain.Unsettleable{Request: id, Err: err}
	}
	return gasSettled * uint64(len(settles)), nil
}

// Broadcast adds a transaction to the pool unless the chain knows it. It replaces one with the same
// nonce only if it offers 10 % more, as geth requires.
func (v View) Broadcast(raw []byte) error {
	decoded, err := decode(raw)
	if err != nil {
		return err
	}
	tx := Tx{Hash: sha256.Sum256(raw), Sender: decoded.Sender, UnsignedTx: decoded.UnsignedTx}
	c := v.chain
	c.mu.Lock()
	defer c.mu.Unlock()
	latest := View{c, c.latest()}
	if latest.Mined(tx.Hash) || slices.ContainsFunc(c.pool, tx.same) {
		return nil
	}
	if tx.Nonce < latest.head.state.nonces[tx.Sender] {
		return errors.New("nonce too low")
	}
	at := slices.IndexFunc(c.pool, func(t Tx) bool {
		return t.Settlement() && t.Sender == tx.Sender && t.Nonce == tx.Nonce
	})
	switch {
	case at < 0 && c.delegated[tx.Sender] && tx.Nonce != latest.head.state.nonces[tx.Sender]:
		return chain.ErrInFlight
	case at < 0:
		c.pool = append(c.pool, tx)
	case tx.outbids(c.pool[at].Price):
		c.pool[at] = tx
	default:
		return chain.ErrOutbid
	}
	c.broadcast = append(c.broadcast, tx)
	return nil
}

func (t Tx) same(other Tx) bool { return t.Hash == other.Hash }

func (t Tx) outbids(old chain.Price) bool {
	return t.Price.Tip > old.Tip && t.Price.Cap > old.Cap &&
		10*t.Price.Tip >= 11*old.Tip && 10*t.Price.Cap >= 11*old.Cap
}

// find returns a mined transaction, nil if the view's branch does not hold it.
func (v View) find(hash messages.Hash) *Tx {
	for b := v.head; b != nil; b = b.parent {
		if at := slices.IndexFunc(b.Txs, (Tx{Hash: hash}).same); at >= 0 {
			return &b.Txs[at]
		}
	}
	return nil
}

// Mined reports whether the view's branch holds a transaction.
func (v View) Mined(hash messages.Hash) bool { return v.find(hash) != nil }

// Receipt returns the gas that a transaction used and how many requests ended in it, or entries it
// posted; zeros if it is not mined.
func (v View) Receipt(hash messages.Hash) (gas uint64, settled int) {
	tx := v.find(hash)
	if tx == nil {
		return 0, 0
	}
	if settled = len(tx.Ended) + len(tx.Posted); tx.Called {
		settled++
	}
	return gasTransaction + gasSettled*uint64(settled) +
		gasSkipped*uint64(len(tx.Settles)+len(tx.Entries)-len(tx.Ended)-len(tx.Posted)), settled
}

// FailedCallbacks returns the callbacks that failed in the blocks from..to.
func (v View) FailedCallbacks(from, to messages.Height) (
	failed []messages.CallbackFailed, err error) {
	blocks, err := v.Scan(from, to)
	for _, event := range blocks.Events {
		if event.Ended != nil && !event.Ended.Called && event.Ended.Outcome != messages.OutcomeExpired {
			failed = append(failed, messages.CallbackFailed{Request: event.Ended.Request,
				At: event.Ended.Log.Block})
		}
	}
	return failed, err
}

// RetryCallback simulates a failed callback. The result is nil if it has succeeded since.
func (v View) RetryCallback(failed messages.CallbackFailed) (*messages.Settle, uint64, error) {
	v.chain.mu.Lock()
	defer v.chain.mu.Unlock()
	known := v.head.state.requests[placeOf(failed.Request)]
	if known.failed == nil || known.Request != failed.Request {
		return nil, 0, nil
	}
	if v.chain.callbacksFail {
		return nil, 0, &chain.Unsettleable{Request: failed.Request, Err: errors.New("callback failed")}
	}
	return known.failed, gasSettled, nil
}

// signedTx is what the bytes of a transaction encode.
type signedTx struct {
	Sender messages.Address
	chain.UnsignedTx
}

func decode(raw []byte) (tx signedTx, err error) {
	if err := gob.NewDecoder(bytes.NewReader(raw)).Decode(&tx); err != nil {
		return tx, fmt.Errorf("decode transaction: %w", err)
	}
	return tx, nil
}

// Signer makes the transactions of one account. It implements the methods of chain.TxSender that do
// not call the chain.
type Signer messages.Address

// Sender implements chain.TxSender.
func (s Signer) Sender() messages.Address { return messages.Address(s) }

// Sign implements chain.TxSender.
func (s Signer) Sign(tx chain.UnsignedTx) (chain.SignedTx, error) {
	var raw bytes.Buffer
	if err := gob.NewEncoder(&raw).Encode(signedTx{s.Sender(), tx}); err != nil {
		return chain.SignedTx{}, fmt.Errorf("encode transaction: %w", err)
	}
	return chain.SignedTx{Tx: raw.Bytes(), Hash: sha256.Sum256(raw.Bytes())}, nil
}

// Replace implements chain.TxSender.
func (s Signer) Replace(raw []byte, price chain.Price) (chain.SignedTx, error) {
	tx, err := decode(raw)
	if err != nil {
		return chain.SignedTx{}, err
	}
	tx.Price = price
	return s.Sign(tx.UnsignedTx)
}

// Read implements chain.TxSender.
func (s Signer) Read(raw []byte) (chain.Bid, error) {
	tx, err := decode(raw)
	return chain.Bid{Price: tx.Price, Entries: tx.Entries,
		Empty: len(tx.Settles)+len(tx.Entries) == 0 && tx.Callback == nil}, err
}
