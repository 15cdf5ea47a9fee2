package chaintest

import (
	"crypto/sha256"
	"encoding/binary"
	"slices"
	"sync"
	"time"

	"kmsgateway/actors"
	"kmsgateway/actors/chain"
	"kmsgateway/crypto/dkg"
	"kmsgateway/messages"
)

// Start is the block in which a Chain's contract is deployed.
const Start messages.Height = 1

// ChainID is the id of a Chain.
const ChainID messages.ChainID = 31337

// BlockTime is the default time between two blocks of a Chain.
const BlockTime = 12 * time.Second

// Options configure a Chain.
type Options struct {
	// Name makes block hashes unique: chains with different names share no block.
	Name string
	// Clock returns the time of the next block. If nil, each block is BlockTime after its parent and
	// the first one is at time 0.
	Clock func() time.Time
	// BlockTime is the time between blocks without a Clock, and between those of a reorg.
	BlockTime time.Duration
	// Safe and Finalized are how many blocks these heads are behind the latest.
	Safe, Finalized messages.Height
	// Attested verifies the attestation of a settlement. If nil, any attestation is accepted.
	Attested func(messages.Requested, messages.Settle) error
	// Proven verifies a signature in an outcome. If nil, any is accepted.
	Proven func(actors.SignatureProof) error
	// Append returns the new head of an author's log in the key log, and false if its author did not
	// sign the entry for the place after the old head. If nil, no signatures are checked.
	Append func(head messages.Hash, entry dkg.Entry) (messages.Hash, bool)
}

// Chain is a tree of blocks in memory with one canonical branch and one gateway contract. Only
// Mine, MineTo and Reorg make blocks. It implements chain.Source; TxSender implements the other
// port. It is safe for concurrent use.
type Chain struct {
	options Options

	mu        sync.Mutex               // guards everything below
	blocks    map[messages.Hash]*Block // of all branches, unless orphans are forgotten
	heads     []headChange             // canonical heads, ascending in time
	forgets   bool                     // a reorg deletes the orphaned blocks, as anvil does
	pool      []Tx
	broadcast []Tx   // every settlement transaction that entered the pool
	made      uint64 // counts blocks and requests, so that no two hashes are alike
	inputs    []messages.HandleOutcome
	calls     callFaults
	reverting map[messages.RequestID]bool
	held      map[messages.Address]bool
	delegated map[messages.Address]bool
	policy    messages.Policy
	blockGas  uint64
	base      uint64 // base fee of the next block, wei per gas
	balance   uint64 // of every sender, in wei
	lifetime  uint64 // of later requests, in seconds
	fee       uint64 // of later requests; 0 makes the key free

	callbacksFail bool // in later blocks
	dataFee       chain.DataFee
}

// headChange records when a block became the canonical head.
type headChange struct {
	since time.Time
	block *Block
}

// Block is a block with the contract's state after it. It does not change once it is made.
type Block struct {
	Head    chain.Head
	Made    time.Time // later than in Head if a reorg made it
	Txs     []Tx
	Events  []messages.Event
	Settled []messages.Settle // settlements that took effect before their request's deadline
	Policy  messages.Policy

	parent    *Block
	undecoded []chain.UndecodedLog
	state     state
}

// at returns the block of this branch at a height, nil above its head.
func (b *Block) at(height messages.Height) *Block {
	if height > b.Head.Ref.Number {
		return nil
	}
	for b.Head.Ref.Number > height {
		b = b.parent
	}
	return b
}

// Tx is a transaction: a user's request, a ballot, a node's settlement, or one whose log does not
// decode.
type Tx struct {
	Hash   messages.Hash
	Sender messages.Address
	chain.UnsignedTx
	Ended  []messages.RequestID // requests that ended in it, once it is mined
	Called bool                 // it repeated a callback, which succeeded
	Posted []dkg.Entry          // entries that the key log appended
	// Counted is set once a ballot is added to the sum of its tally.
	Counted bool

	request *messages.Requested // number, place and time are set by the block
	votes   *votes              // of a new tally
	ballot  *ballot
	garbled bool // its log does not decode
}

// Settlement reports whether a node signed the transaction.
func (t Tx) Settlement() bool { return t.request == nil && t.ballot == nil && !t.garbled }

// NewChain returns a chain with genesis and the block of the deployment, 12 s apart. Safe is four
// blocks behind the latest, finalized eight.
func NewChain() *Chain {
	return NewChainWith(Options{BlockTime: BlockTime, Safe: 4, Finalized: 8})
}

// NewChainWith returns a chain with genesis and the block of the deployment.
func NewChainWith(options Options) *Chain {
	if options.Append == nil {
		options.Append = appendAny
	}
	c := &Chain{options: options, blocks: map[messages.Hash]*Block{},
		reverting: map[messages.RequestID]bool{}, held: map[messages.Address]bool{},
		delegated: map[messages.Address]bool{},
		blockGas:  60_000_000, balance: 1 << 60, lifetime: 1 << 40}
	genesis := &Block{state: newState(),
		Head: chain.Head{Ref: messages.BlockRef{Hash: c.unique("block")}}}
	if options.Clock != nil {
		genesis.Head.Time = uint64(options.Clock().Unix())
	}
	c.adopt(genesis)
	c.mine()
	return c
}

func (c *Chain) unique(label string) messages.Hash {
	c.made++
	return sha256.Sum256(binary.BigEndian.AppendUint64([]byte(c.options.Name+label), c.made))
}

// latest returns the canonical head.
func (c *Chain) latest() *Block { return c.heads[len(c.heads)-1].block }

// adopt makes a block the canonical head.
func (c *Chain) adopt(b *Block) {
	c.blocks[b.Head.Ref.Hash] = b
	c.heads = append(c.heads, headChange{time.Now(), b})
}

// mine makes the next canonical block.
func (c *Chain) mine() {
	parent := c.latest()
	at := c.timeAfter(parent)
	if c.options.Clock != nil {
		at = max(uint64(c.options.Clock().Unix()), parent.Head.Time+1)
	}
	c.adopt(c.next(parent, at))
}

func (c *Chain) timeAfter(parent *Block) uint64 {
	return parent.Head.Time + max(1, uint64(c.options.BlockTime/time.Second))
}

// next makes the block after parent, with every transaction of the pool that it can include.
func (c *Chain) next(parent *Block, at uint64) *Block {
	b := &Block{parent: parent, state: parent.state, Policy: c.policy, Head: chain.Head{
		Ref:    messages.BlockRef{Number: parent.Head.Ref.Number + 1, Hash: c.unique("block")},
		Parent: parent.Head.Ref.Hash, Time: at}, Made: time.Now()}
	if len(c.pool) > 0 {
		b.state = parent.state.clone()
	}
	slices.SortStableFunc(c.pool, func(a, b Tx) int { // by nonce within a sender
		if !a.Settlement() || !b.Settlement() || a.Sender != b.Sender {
			return 0
		}
		return int(a.Nonce) - int(b.Nonce)
	})
	var left []Tx
	for _, tx := range c.pool {
		waits := tx.Settlement() && (c.held[tx.Sender] || tx.Price.Cap < c.base)
		if !waits && c.include(b, &tx) {
			b.Txs = append(b.Txs, tx)
		} else if tx.Nonce >= b.state.nonces[tx.Sender] {
			left = append(left, tx)
		}
	}
	c.pool = left
	c.blocks[b.Head.Ref.Hash] = b
	return b
}

// Mine makes blocks. The first one includes the transactions of the pool.
func (c *Chain) Mine(blocks int) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for range blocks {
		c.mine()
	}
}

// MineTo makes blocks until the chain has this height.
func (c *Chain) MineTo(height messages.Height) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for c.latest().Head.Ref.Number < height {
		c.mine()
	}
}

// Reorg replaces the newest blocks, but not the deployment, by one block more. If keep is set, the
// first new block includes their transactions; otherwise these and the pool are lost.
func (c *Chain) Reorg(depth int, keep bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	branch := c.latest()
	var orphaned []Tx
	for range depth {
		if branch.Head.Ref.Number <= Start {
			break
		}
		orphaned = append(slices.Clone(branch.Txs), orphaned...)
		if c.forgets {
			delete(c.blocks, branch.Head.Ref.Hash)
		}
		branch = branch.parent
	}
	c.pool = append(orphaned, c.pool...)
	if !keep {
		c.pool = nil
	}
	for range depth + 1 {
		branch = c.next(branch, c.timeAfter(branch))
	}
	c.adopt(branch)
}

// Canonical returns the canonical blocks from genesis on.
func (c *Chain) Canonical() []*Block {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.canonical()
}

func (c *Chain) canonical() (all []*Block) {
	for b := c.latest(); b != nil; b = b.parent {
		all = append(all, b)
	}
	slices.Reverse(all)
	return all
}

// Requested returns the canonical requests in order, whatever faults are set.
func (c *Chain) Requested() (all []messages.Requested) {
	for _, block := range c.Canonical() {
		for _, event := range block.Events {
			if event.Requested != nil {
				all = append(all, *event.Requested)
			}
		}
	}
	return all
}

// Settled counts, for each request, the mined transactions that hold its settlement, and those in
// which it ended.
func (c *Chain) Settled() (held, ended map[messages.RequestID]int) {
	held, ended = map[messages.RequestID]int{}, map[messages.RequestID]int{}
	for _, block := range c.Canonical() {
		for _, tx := range block.Txs {
			for _, settle := range tx.Settles {
				held[settle.Requested.Request]++
			}
			for _, id := range tx.Ended {
				ended[id]++
			}
		}
	}
	return held, ended
}

// Broadcasts returns every settlement transaction that ever entered the pool.
func (c *Chain) Broadcasts() []Tx {
	c.mu.Lock()
	defer c.mu.Unlock()
	return slices.Clone(c.broadcast)
}

// Pending counts the requests that have not ended, those in the pool included.
func (c *Chain) Pending() (open int) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, known := range c.latest().state.requests {
		if known.outcome == 0 {
			open++
		}
	}
	for _, tx := range c.pool {
		if tx.request != nil {
			open++
		}
	}
	return open
}
