package devchain

import (
	"context"
	"crypto/rand"
	"fmt"
	"math/big"
	"time"

	"github.com/ethereum/go-ethereum/common"
	"github.com/ethereum/go-ethereum/consensus/misc/eip1559"
	"github.com/ethereum/go-ethereum/consensus/misc/eip4844"
	"github.com/ethereum/go-ethereum/core"
	"github.com/ethereum/go-ethereum/core/rawdb"
	"github.com/ethereum/go-ethereum/core/state"
	"github.com/ethereum/go-ethereum/core/txpool"
	"github.com/ethereum/go-ethereum/core/txpool/txorder"
	"github.com/ethereum/go-ethereum/core/types"
	"github.com/ethereum/go-ethereum/core/types/bal"
	"github.com/ethereum/go-ethereum/core/vm"
	"github.com/ethereum/go-ethereum/params"
	"github.com/holiman/uint256"
)

// maxBody bounds the transactions of a block in bytes. The rest of the limit of EIP-7934 is more
// than a header needs.
const maxBody = params.MaxBlockSize - 1<<20

// draft is a block in the making, with the results of its transactions.
type draft struct {
	block    *types.Block // nil until it is complete
	header   *types.Header
	body     types.Body
	receipts types.Receipts
	state    *state.StateDB // after the transactions so far
	evm      *vm.EVM
	accesses *bal.ConstructionBlockAccessList // part of blocks since Amsterdam
}

// build executes the pool's transactions in a block after the latest one, without adding it.
// go-ethereum's miner does the same, but does not return the state, so that adding its block would
// execute the transactions again.
func (c *Chain) build(at uint64) (*draft, error) {
	parent, rules, ctx := c.blocks.CurrentBlock(), c.blocks.Config(), context.Background()
	before, err := c.blocks.StateAt(parent.Root, parent.Number, parent.Time)
	if err != nil {
		return nil, fmt.Errorf("read state: %w", err)
	}
	d := &draft{header: nextHeader(rules, parent, at), state: before,
		body:     types.Body{Withdrawals: types.Withdrawals{}},
		accesses: bal.NewConstructionBlockAccessList()}
	d.evm = c.evm(core.NewEVMBlockContext(d.header, c.blocks, nil), d.state, vm.Config{})
	defer d.evm.Release()
	d.accesses.Merge(core.PreExecution(ctx, d.header.ParentBeaconRoot, parent, rules, d.evm,
		d.header.Number, at))
	d.fill(ctx, c.pool)
	var logs []*types.Log
	for _, receipt := range d.receipts {
		logs = append(logs, receipt.Logs...)
	}
	requests, accesses, err := core.PostExecution(ctx, rules, d.header.Number, at, logs,
		d.body.Withdrawals, d.evm, uint32(len(d.receipts)+1))
	if err != nil {
		return nil, fmt.Errorf("end block: %w", err)
	}
	d.accesses.Merge(accesses)
	hash := types.CalcRequestsHash(requests)
	d.header.RequestsHash = &hash
	d.block = core.AssembleBlock(c.blocks, d.header, d.state, &d.body, d.receipts, d.accesses)
	return d, d.state.Error()
}

// nextHeader returns the header of an empty block after another.
func nextHeader(rules *params.ChainConfig, parent *types.Header, at uint64) *types.Header {
	blobGas := eip4844.CalcExcessBlobGas(rules, parent, at)
	header := &types.Header{ParentHash: parent.Hash(), Time: at, GasLimit: parent.GasLimit,
		Number: new(big.Int).Add(parent.Number, common.Big1), Difficulty: new(big.Int),
		BaseFee: eip1559.CalcBaseFee(rules, parent), BlobGasUsed: new(uint64), ExcessBlobGas: &blobGas,
		ParentBeaconRoot: new(common.Hash)}
	_, _ = rand.Read(header.MixDigest[:]) // never fails
	if rules.IsAmsterdam(header.Number, at) {
		header.SlotNumber = new(uint64)
	}
	return header
}

// fill executes transactions of the pool, those with the highest tips first, until the block is
// full.
func (d *draft) fill(ctx context.Context, pool *txpool.TxPool) {
	rules, gas, size := d.evm.GetRules(), core.NewGasPool(d.header.GasLimit), uint64(0)
	signer := types.MakeSigner(d.evm.ChainConfig(), d.header.Number, d.header.Time)
	filter := txpool.PendingFilter{BaseFee: uint256.MustFromBig(d.header.BaseFee)}
	if !rules.IsAmsterdam {
		filter.GasLimitCap = params.MaxTxGas
	}
	waiting, _ := pool.Pending(filter)
	order := txorder.NewTransactionsByPriceAndNonce(signer, waiting, d.header.BaseFee)
	for next, _ := order.Peek(); next != nil; next, _ = order.Peek() {
		tx := next.Resolve()
		if tx == nil || next.Gas > gas.Available(rules.IsAmsterdam) || size+tx.Size() > maxBody {
			order.Pop() // the account's later transactions wait, too
			continue
		}
		index, stateBefore, gasBefore := len(d.receipts), d.state.Snapshot(), gas.Snapshot()
		d.state.SetTxContext(tx.Hash(), index, uint32(index+1))
		receipt, accesses, err := core.ApplyTransaction(ctx, d.evm, gas, d.state, d.header, tx)
		order.Shift()
		if err != nil { // for example, the account has spent its balance in this block
			d.state.RevertToSnapshot(stateBefore)
			gas.Set(gasBefore)
			continue
		}
		d.accesses.Merge(accesses)
		d.body.Transactions, d.receipts = append(d.body.Transactions, tx), append(d.receipts, receipt)
		d.header.GasUsed = gas.Used()
		size += tx.Size()
	}
}

// add makes a complete block the latest one.
func (c *Chain) add(d *draft) error {
	hash, number := d.block.Hash(), d.block.NumberU64()
	rules := c.blocks.Config().Rules(d.block.Number(), true, d.block.Time())
	root, err := d.state.Commit(rules, number)
	if err != nil {
		return err
	}
	if err := c.blocks.TrieDB().Commit(root, false); err != nil {
		return err
	}
	c.newBlocks.Add(hash, d.block)
	rawdb.WriteBlock(c.database, d.block)
	rawdb.WriteReceipts(c.database, hash, number, d.receipts)
	_, err = c.blocks.SetCanonical(d.block)
	return err
}

// pending returns the block that the pool's transactions would make now.
func (c *Chain) pending() (*draft, error) {
	return c.build(max(uint64(time.Now().Unix()), c.blocks.CurrentBlock().Time+1))
}
