package devchain

import (
	"errors"
	"fmt"
	"maps"
	"math/big"
	"net/http"
	"sync"
	"sync/atomic"
	"time"

	"github.com/ethereum/go-ethereum/common"
	"github.com/ethereum/go-ethereum/common/lru"
	"github.com/ethereum/go-ethereum/consensus/beacon"
	"github.com/ethereum/go-ethereum/core"
	"github.com/ethereum/go-ethereum/core/rawdb"
	"github.com/ethereum/go-ethereum/core/txpool"
	"github.com/ethereum/go-ethereum/core/txpool/legacypool"
	"github.com/ethereum/go-ethereum/core/types"
	"github.com/ethereum/go-ethereum/ethdb"
	"github.com/ethereum/go-ethereum/params"
	"github.com/ethereum/go-ethereum/rpc"
)

// ChainID is the chain id of development chains, which wallets know as a test chain.
const ChainID = 1337

// EpochBlocks is the number of blocks after which one becomes final. A reorg never crosses a final
// block.
const EpochBlocks = 32

// maxPending is how many transactions wait in the pool, also of one account: a burst must fit. The
// pool drops others without an error.
const maxPending = 1 << 14

// gasLimit is the gas that a block can use. It is five times that of Ethereum, so that the load of
// gateway demo finds the limit of the gateway and not that of the chain: a request and its result
// use 180,000.
const gasLimit = 300_000_000

// Chain is an EVM chain in memory. It makes a block only when a method asks for it.
type Chain struct {
	database  ethdb.Database // in memory
	blocks    *core.BlockChain
	pool      *txpool.TxPool
	newBlocks *lru.Cache[common.Hash, *types.Block] // as built: their transactions know their senders
	tip       atomic.Pointer[tip]
	rpc       *rpc.Server
	client    *rpc.Client   // in process
	closed    chan struct{} // closed by Close

	http   *http.Server  // nil until Listen
	served chan struct{} // closed when http has ended

	mu     sync.Mutex // held while a block is made or replaced
	newest uint64     // guarded by mu; time of the newest block ever made, in Unix seconds
}

// New starts a chain with these accounts and the rules of Osaka, which each change adapts.
func New(accounts types.GenesisAlloc, changes ...func(*params.ChainConfig)) (*Chain, error) {
	return start(genesis(accounts, changes...))
}

func genesis(accounts types.GenesisAlloc, changes ...func(*params.ChainConfig)) *core.Genesis {
	rules := *params.AllDevChainProtocolChanges
	rules.BogotaTime, rules.AmsterdamTime = nil, nil
	for _, change := range changes {
		change(&rules)
	}
	alloc := core.SystemContractAllocs()
	maps.Copy(alloc, accounts)
	return &core.Genesis{Config: &rules, GasLimit: gasLimit, Alloc: alloc,
		BaseFee: big.NewInt(params.InitialBaseFee), Difficulty: new(big.Int)}
}

func start(genesis *core.Genesis) (*Chain, error) {
	config := core.DefaultConfig().WithArchive(true) // clients read the state of old blocks
	// caches of a database that is in memory anyway
	config.TrieCleanLimit, config.SnapshotLimit, config.NoPrefetch = 0, 0, true
	c := &Chain{database: rawdb.NewMemoryDatabase(), closed: make(chan struct{}),
		newBlocks: lru.NewCache[common.Hash, *types.Block](receiptBlocks)}
	var err error
	c.blocks, err = core.NewBlockChain(c.database, genesis, beacon.New(nil), config)
	if err != nil {
		return nil, fmt.Errorf("make chain: %w", err)
	}
	pending := legacypool.DefaultConfig
	pending.Journal, pending.NoLocals = "", true
	pending.AccountQueue, pending.GlobalQueue, pending.GlobalSlots = maxPending, maxPending, maxPending
	// No minimum tip: while blocks are empty, Foundry and others offer 1 wei.
	c.pool, err = txpool.New(0, c.blocks, []txpool.SubPool{legacypool.New(pending, c.blocks)})
	if err != nil {
		c.blocks.Stop()
		return nil, fmt.Errorf("make transaction pool: %w", err)
	}
	c.publish(c.blocks.CurrentBlock())
	if err := c.serve(); err != nil {
		return nil, errors.Join(err, c.Close())
	}
	return c, nil
}

// BlockChain returns the blocks and their state.
func (c *Chain) BlockChain() *core.BlockChain { return c.blocks }

// TxPool returns the transactions that wait for a block.
func (c *Chain) TxPool() *txpool.TxPool { return c.pool }

// Height is the number of the latest block.
func (c *Chain) Height() uint64 { return c.blocks.CurrentBlock().Number.Uint64() }

// Mine makes one block of the pool's transactions and returns its hash.
func (c *Chain) Mine() common.Hash {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.mustMine()
}

// MineOnly runs do, during which only mine makes blocks.
func (c *Chain) MineOnly(do func(mine func())) {
	c.mu.Lock()
	defer c.mu.Unlock()
	do(func() { c.mustMine() })
}

// mustMine makes a block. In memory that fails only if the chain is closed or this code is wrong.
func (c *Chain) mustMine() common.Hash {
	hash, err := c.mine(0)
	if err != nil {
		panic(err)
	}
	return hash
}

// AdvanceTime makes a block whose time is later than that of the latest one. Pending transactions
// get a block of their own before it.
func (c *Chain) AdvanceTime(by time.Duration) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	if pending, _ := c.pool.Stats(); pending > 0 {
		if _, err := c.mine(0); err != nil {
			return err
		}
	}
	_, err := c.mine(c.blocks.CurrentBlock().Time + uint64(by/time.Second))
	return err
}

// mine makes a block with this time or, with 0, the current one. Block time never goes back, not
// even after a reorg.
func (c *Chain) mine(at uint64) (common.Hash, error) {
	if at == 0 {
		at = uint64(time.Now().Unix())
	}
	c.newest = max(at, c.newest+1)
	next, err := c.build(c.newest)
	if err != nil {
		return common.Hash{}, fmt.Errorf("make block: %w", err)
	}
	if err := c.add(next); err != nil {
		return common.Hash{}, fmt.Errorf("add block: %w", err)
	}
	return next.block.Hash(), c.setHead(next.block.Header())
}

// setHead tells clients and the pool of a new head. When it returns, the pool's nonces are right.
func (c *Chain) setHead(head *types.Header) error {
	c.publish(head)
	if err := c.pool.Sync(); err != nil {
		return fmt.Errorf("update transaction pool: %w", err)
	}
	return nil
}

// publish sets the safe and the final block that belong to a head before it tells clients of it.
func (c *Chain) publish(head *types.Header) {
	c.blocks.SetSafe(head)
	final := head.Number.Uint64() / EpochBlocks * EpochBlocks
	c.blocks.SetFinalized(c.blocks.GetHeaderByNumber(final))
	c.announce(head)
}

// Reorg replaces the latest depth blocks by depth+1 new ones. With keep, the orphaned transactions
// are mined again; otherwise they are dropped, also from the pool. If a final block is among the
// latest ones, Reorg first makes more blocks.
func (c *Chain) Reorg(depth uint64, keep bool) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	if depth >= EpochBlocks || depth > c.Height() {
		return fmt.Errorf("reorg of %d blocks on a chain of %d; at most %d", depth, c.Height(),
			EpochBlocks-1)
	}
	for c.Height()%EpochBlocks < depth {
		if _, err := c.mine(0); err != nil {
			return err
		}
	}
	ancestor := c.blocks.GetBlockByNumber(c.Height() - depth)
	if _, err := c.blocks.SetCanonical(ancestor); err != nil {
		return fmt.Errorf("go back to block %d: %w", ancestor.NumberU64(), err)
	}
	if err := c.setHead(ancestor.Header()); err != nil {
		return err
	}
	if !keep {
		c.pool.Clear()
	}
	for range depth + 1 {
		if _, err := c.mine(0); err != nil {
			return err
		}
	}
	return nil
}

// Close stops the chain and its server. Its blocks are lost.
func (c *Chain) Close() error {
	close(c.closed)
	err := c.stopServing()
	err = errors.Join(err, c.pool.Close())
	c.blocks.Stop()
	return err
}
