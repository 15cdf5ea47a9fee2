package devchain

import (
	"encoding/json"
	"errors"
	"sync"

	"github.com/ethereum/go-ethereum/common"
	"github.com/ethereum/go-ethereum/common/hexutil"
	"github.com/ethereum/go-ethereum/common/lru"
	"github.com/ethereum/go-ethereum/core/types"
	"github.com/ethereum/go-ethereum/eth/gasprice"
	"github.com/ethereum/go-ethereum/rpc"
)

// receiptBlocks is the number of blocks whose receipts are cached. Clients read blocks at nearly
// the same time.
const receiptBlocks = 16

// eth serves the methods eth_*. Each exported method is one of them.
type eth struct {
	chain   *Chain
	signer  types.Signer
	prices  *gasprice.Oracle
	filters *filters

	// mu is held while receipts are encoded, so that others wait for the same result. Every node and
	// party reads all receipts to verify the receipts root.
	mu       sync.Mutex
	receipts lru.BasicLRU[common.Hash, json.RawMessage] // guarded by mu
}

func newEth(chain *Chain) *eth {
	return &eth{chain: chain, signer: types.LatestSigner(chain.blocks.Config()),
		prices: newPrices(chain), filters: newFilters(),
		receipts: lru.NewBasicLRU[common.Hash, json.RawMessage](receiptBlocks)}
}

func (e *eth) ChainId() hexutil.Uint64     { return ChainID }
func (e *eth) BlockNumber() hexutil.Uint64 { return hexutil.Uint64(e.chain.Height()) }
func (e *eth) Syncing() bool               { return false }
func (e *eth) Accounts() []common.Address  { return []common.Address{} }

// GetBlockByNumber returns null for a block that does not exist.
func (e *eth) GetBlockByNumber(number rpc.BlockNumber, full bool) (object, error) {
	block := e.chain.block(rpc.BlockNumberOrHashWithNumber(number))
	if block == nil {
		return nil, nil
	}
	result, err := blockJSON(block, full, e.signer)
	if err == nil && number == rpc.PendingBlockNumber {
		result["hash"], result["nonce"], result["miner"] = nil, nil, nil // not known yet
	}
	return result, err
}

// GetBlockByHash also returns orphaned blocks.
func (e *eth) GetBlockByHash(hash common.Hash, full bool) (object, error) {
	block := e.chain.blocks.GetBlockByHash(hash)
	if block == nil {
		return nil, nil
	}
	return blockJSON(block, full, e.signer)
}

// GetHeaderByNumber returns null for a block that does not exist.
func (e *eth) GetHeaderByNumber(number rpc.BlockNumber) (object, error) {
	if number == rpc.PendingBlockNumber {
		return nil, nil
	}
	return headerJSON(e.chain.header(rpc.BlockNumberOrHashWithNumber(number)))
}

// GetHeaderByHash also returns headers of orphaned blocks.
func (e *eth) GetHeaderByHash(hash common.Hash) (object, error) {
	return headerJSON(e.chain.blocks.GetHeaderByHash(hash))
}

// GetBlockReceipts returns null for a block that does not exist.
func (e *eth) GetBlockReceipts(at rpc.BlockNumberOrHash) (json.RawMessage, error) {
	block := e.chain.block(at)
	if block == nil {
		return nil, nil
	}
	if number, named := at.Number(); named && number == rpc.PendingBlockNumber {
		return nil, errors.New("a pending block has no receipts")
	}
	e.mu.Lock()
	defer e.mu.Unlock()
	if text, known := e.receipts.Get(block.Hash()); known {
		return text, nil
	}
	result := make([]receiptJSON, len(block.Transactions()))
	for i, receipt := range e.chain.blocks.GetReceiptsByHash(block.Hash()) {
		var err error
		if result[i], err = newReceiptJSON(receipt, block.Transactions()[i], e.signer); err != nil {
			return nil, err
		}
	}
	text, err := json.Marshal(result)
	if err == nil {
		e.receipts.Add(block.Hash(), text)
	}
	return text, err
}

// block returns the block with a number, tag or hash, nil for an unknown one.
func (c *Chain) block(at rpc.BlockNumberOrHash) *types.Block {
	if number, named := at.Number(); named && number == rpc.PendingBlockNumber {
		next, err := c.pending()
		if err != nil {
			return nil
		}
		return next.block
	}
	header := c.header(at)
	if header == nil {
		return nil
	}
	if block, known := c.newBlocks.Peek(header.Hash()); known {
		return block
	}
	return c.blocks.GetBlock(header.Hash(), header.Number.Uint64())
}

// header returns the header with a number, tag or hash, nil for an unknown one. It does not support
// the tag pending.
func (c *Chain) header(at rpc.BlockNumberOrHash) *types.Header {
	if hash, named := at.Hash(); named {
		header := c.blocks.GetHeaderByHash(hash)
		if header != nil && at.RequireCanonical &&
			c.blocks.GetCanonicalHash(header.Number.Uint64()) != hash {
			return nil
		}
		return header
	}
	switch number, _ := at.Number(); number {
	case rpc.LatestBlockNumber:
		return c.blocks.CurrentBlock()
	case rpc.SafeBlockNumber:
		return c.blocks.CurrentSafeBlock()
	case rpc.FinalizedBlockNumber:
		return c.blocks.CurrentFinalBlock()
	case rpc.EarliestBlockNumber:
		return c.blocks.GetHeaderByNumber(0)
	default:
		return c.blocks.GetHeaderByNumber(uint64(number))
	}
}
