package endpoint

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"

	"github.com/ethereum/go-ethereum/common"
	"github.com/ethereum/go-ethereum/core/types"
	"github.com/ethereum/go-ethereum/crypto"
	"github.com/ethereum/go-ethereum/rlp"

	"kmsgateway/messages"
)

// receiptKey returns the key of a transaction's receipt in the receipts trie.
func receiptKey(index uint32) []byte { return rlp.AppendUint64(nil, uint64(index)) }

// pathRecorder keeps the trie nodes on the paths to some receipts while the receipts root is
// computed. A node's position is the part of the key that leads to it, one half byte in each byte.
type pathRecorder map[string][]byte // by position; nil before the node is complete

// want makes the recorder keep the path to a receipt.
func (r pathRecorder) want(index uint32) {
	for _, position := range positions(index) {
		r[position] = nil
	}
}

// record implements trie.OnTrieNode. The trie reuses both slices.
func (r pathRecorder) record(position []byte, _ common.Hash, node []byte) {
	if _, wanted := r[string(position)]; wanted {
		r[string(position)] = bytes.Clone(node)
	}
}

// proof returns a wanted receipt with its path. No receipt is short enough to be embedded in the
// node above it.
func (r pathRecorder) proof(index uint32) *messages.ReceiptProof {
	var path [][]byte
	for _, position := range positions(index) {
		if node := r[position]; node != nil {
			path = append(path, node)
		}
	}
	leaf := len(path) - 1
	return &messages.ReceiptProof{TxIndex: index, Path: path[:leaf], Leaf: path[leaf]}
}

// positions returns all positions at which a node of the path to a receipt can be, the root first.
func positions(index uint32) []string {
	halves := appendHalves(nil, receiptKey(index))
	all := make([]string, len(halves)+1)
	for n := range all {
		all[n] = string(halves[:n])
	}
	return all
}

// appendHalves appends each half of each byte as a byte.
func appendHalves(halves, whole []byte) []byte {
	for _, b := range whole {
		halves = append(halves, b>>4, b&0xf)
	}
	return halves
}

// OpenReceipt returns the logs of a receipt, and the receipts root to which its path leads. The
// receipt is proven once the caller knows that a block has this root. All bytes may come from an
// attacker. The decoder of messages bounds them, and each is hashed once. The data of the logs are
// parts of the proof.
//
// trie.VerifyProof would copy each node twice, and each party opens a receipt for each request.
func OpenReceipt(proof *messages.ReceiptProof) (root common.Hash, logs []types.Log, err error) {
	key := appendHalves(make([]byte, 0, maxKeyHalves), receiptKey(proof.TxIndex))
	var next []byte // hash of the next node, or the receipt
	for i := range len(proof.Path) + 1 {
		node, last := proof.Leaf, i == len(proof.Path)
		if !last {
			node = proof.Path[i]
		}
		hash := crypto.Keccak256Hash(node)
		if i == 0 {
			root, next = hash, hash[:]
		}
		linked, leaf := bytes.Equal(next, hash[:]), false
		if next, key, leaf = descend(node, key); !linked || len(next) == 0 || leaf != last {
			return root, nil, fmt.Errorf("the path does not lead to receipt %d", proof.TxIndex)
		}
	}
	if logs, err = decodeLogs(next); err != nil {
		return root, nil, fmt.Errorf("decode a receipt: %w", err)
	}
	return root, logs, nil
}

const (
	// maxKeyHalves is the length of the longest receiptKey, in half bytes.
	maxKeyHalves = 10
	// branchItems are those of a branch of the trie: a child for each half byte, and a value.
	branchItems = 17
)

// descend follows a key, in half bytes, through a trie node (Yellow Paper, appendices C and D). It
// returns the value of a leaf, or else the hash of a child with the rest of the key. next is empty
// if the node is malformed or has nothing for the key. No receipt's key is the start of another, so
// branches have no values.
func descend(node, key []byte) (next, rest []byte, leaf bool) {
	list, _, err := rlp.SplitList(node)
	if err != nil {
		return nil, nil, false
	}
	items, _ := splitItems(list, make([][]byte, 0, branchItems))
	if len(items) == branchItems && len(key) > 0 {
		return items[key[0]], key[1:], false
	}
	if len(items) != 2 || len(items[0]) == 0 || len(items[0]) > 1+maxKeyHalves/2 {
		return nil, nil, false
	}
	// The first half byte has two flags. The second is padding, unless oddFlag is set.
	const oddFlag, leafFlag = 1, 2
	part := appendHalves(make([]byte, 0, 2+maxKeyHalves), items[0])
	leaf = part[0]&leafFlag != 0
	rest, found := bytes.CutPrefix(key, part[2-part[0]&oddFlag:])
	if !found || leaf && len(rest) > 0 {
		return nil, nil, false
	}
	return items[1], rest, leaf
}

// splitItems appends the contents of the items in an RLP list's content to space. It fails if they
// do not fit.
func splitItems(content []byte, space [][]byte) ([][]byte, error) {
	for len(content) > 0 {
		_, item, rest, err := rlp.Split(content)
		if err != nil || len(space) == cap(space) {
			return nil, cmp.Or(err, errors.New("a list is too long"))
		}
		space, content = append(space, item), rest
	}
	return space, nil
}

// decodeLogs decodes the logs of a receipt of any chain: see receiptRLP.
func decodeLogs(encoded []byte) (logs []types.Log, err error) {
	const firstList = 0xc0 // lower first bytes are transaction types
	const logsField, maxFields = 3, 6
	if encoded[0] < firstList {
		encoded = encoded[1:]
	}
	list, _, err := rlp.SplitList(encoded)
	if err != nil {
		return nil, err
	}
	fields, err := splitItems(list, make([][]byte, 0, maxFields))
	if len(fields) <= logsField {
		return nil, cmp.Or(err, errors.New("it has no list of logs"))
	}
	for rest := fields[logsField]; len(rest) > 0; {
		if list, rest, err = rlp.SplitList(rest); err != nil {
			return nil, err
		}
		log, err := decodeLog(list)
		if err != nil {
			return nil, err
		}
		logs = append(logs, log)
	}
	return logs, nil
}

// decodeLog decodes the content of a log's RLP list: see receiptLog.
func decodeLog(content []byte) (types.Log, error) {
	fields, err := splitItems(content, make([][]byte, 0, 3))
	if len(fields) != 3 || len(fields[0]) != common.AddressLength {
		return types.Log{}, cmp.Or(err, errors.New("a log is not address, topics and data"))
	}
	log := types.Log{Address: common.Address(fields[0]), Data: fields[2],
		Topics: make([]common.Hash, 0, len(fields[1])/common.HashLength)}
	for rest := fields[1]; len(rest) > 0; {
		var topic []byte
		if topic, rest, err = rlp.SplitString(rest); len(topic) != common.HashLength {
			return types.Log{}, cmp.Or(err, errors.New("a topic is not 32 bytes"))
		}
		log.Topics = append(log.Topics, common.Hash(topic))
	}
	return log, nil
}
