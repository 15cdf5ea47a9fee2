package endpoint

import (
	"bytes"
	"context"
	"errors"
	"fmt"

	"github.com/ethereum/go-ethereum/common"
	"github.com/ethereum/go-ethereum/common/hexutil"
	"github.com/ethereum/go-ethereum/core/types"
	"github.com/ethereum/go-ethereum/crypto"
	"github.com/ethereum/go-ethereum/rlp"
	"github.com/ethereum/go-ethereum/rpc"
	"github.com/ethereum/go-ethereum/trie"

	"kmsgateway/messages"
)

const (
	// maxPathNodes bounds the nodes on the path to a value. Each but the last takes half a byte or
	// more of the key, which has 32 bytes.
	maxPathNodes = 65
	// maxPathNode bounds a node in bytes. The largest has 16 children.
	maxPathNode = 532
)

// stateProof is the result of eth_getProof (EIP-1186). Only the paths are read: what else it says
// is not proven.
type stateProof struct {
	Account []hexutil.Bytes `json:"accountProof"`
	Storage []struct {
		Path []hexutil.Bytes `json:"proof"`
	} `json:"storageProof"`
}

// State returns the hash of an account's code, and storage slots of the account, after a block. The
// state root in the block's header proves them. What does not exist is zero.
func (e *Endpoint) State(
	ctx context.Context, head *Header, account common.Address, slots ...common.Hash,
) (code common.Hash, values []common.Hash, err error) {
	var proof stateProof
	if slots == nil {
		slots = []common.Hash{} // in JSON not null
	}
	call := []rpc.BatchElem{{Method: "eth_getProof", Result: &proof,
		Args: []any{account, slots, StateAt(RefOf(head))}}}
	err = e.Batch(ctx, "eth_getProof", call, func() (err error) {
		if call[0].Error != nil {
			return AsServerError(call[0].Error)
		}
		if code, values, err = proof.open(head.Root, account, slots); err != nil {
			return messages.ChainInconsistent("prove state", err.Error())
		}
		return nil
	})
	return code, values, err
}

// open checks the paths and returns what they lead to.
func (p *stateProof) open(
	root common.Hash, address common.Address, slots []common.Hash,
) (code common.Hash, values []common.Hash, err error) {
	values = make([]common.Hash, len(slots))
	encoded, err := follow(root, address[:], p.Account)
	if err != nil || encoded == nil {
		return code, values, err
	}
	var account types.StateAccount
	if err := rlp.DecodeBytes(encoded, &account); err != nil {
		return code, values, fmt.Errorf("decode an account: %w", err)
	}
	code = common.BytesToHash(account.CodeHash)
	if account.Root == types.EmptyRootHash {
		return code, values, nil
	}
	if len(p.Storage) != len(slots) {
		return code, values, fmt.Errorf("%d paths for %d storage slots", len(p.Storage), len(slots))
	}
	for i, slot := range slots {
		encoded, err := follow(account.Root, slot[:], p.Storage[i].Path)
		if err != nil {
			return code, values, err
		}
		if encoded == nil {
			continue
		}
		_, value, _, err := rlp.Split(encoded)
		if err != nil {
			return code, values, fmt.Errorf("decode a storage slot: %w", err)
		}
		values[i] = common.BytesToHash(value)
	}
	return code, values, nil
}

// follow returns the value of a key in a trie, nil if the trie has none.
func follow(root common.Hash, key []byte, path []hexutil.Bytes) ([]byte, error) {
	if len(path) > maxPathNodes {
		return nil, errors.New("a path is too long")
	}
	unread := make(pathReader, len(path))
	for i, node := range path {
		if len(node) > maxPathNode {
			return nil, errors.New("a node of a path is too long")
		}
		unread[i] = node
	}
	return trie.VerifyProof(root, crypto.Keccak256(key), &unread)
}

// pathReader returns the nodes of a path to trie.VerifyProof, in order, and checks their hashes.
type pathReader [][]byte

// Get implements ethdb.KeyValueReader.
func (r *pathReader) Get(hash []byte) ([]byte, error) {
	if len(*r) == 0 || !bytes.Equal(crypto.Keccak256((*r)[0]), hash) {
		return nil, errors.New("the path does not contain this node")
	}
	node := (*r)[0]
	*r = (*r)[1:]
	return node, nil
}

// Has implements ethdb.KeyValueReader.
func (r *pathReader) Has(hash []byte) (bool, error) {
	return len(*r) > 0 && bytes.Equal(crypto.Keccak256((*r)[0]), hash), nil
}
