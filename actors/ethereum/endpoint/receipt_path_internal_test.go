package endpoint

import (
	"bytes"
	"slices"
	"testing"

	"github.com/ethereum/go-ethereum/common"
	"github.com/ethereum/go-ethereum/core/types"
	"github.com/ethereum/go-ethereum/rlp"
	"github.com/ethereum/go-ethereum/trie"

	"kmsgateway/messages"
)

// receiptsOf returns the receipts of a block. The contract has a log in every one.
func receiptsOf(count int, contract common.Address) receipts {
	block := make(receipts, count)
	for i := range block {
		block[i] = &receipt{Type: 2, Status: 1, CumulativeGasUsed: 21000, Logs: []*receiptLog{
			{Address: common.Address{0xee}, Topics: []common.Hash{{1}}},
			{Address: contract, Topics: []common.Hash{{2}}, Data: []byte{byte(i), byte(i >> 8)}},
		}}
	}
	return block
}

// checkWithLibrary checks that go-ethereum follows an accepted path to the same logs.
func checkWithLibrary(t *testing.T, proof *messages.ReceiptProof, root common.Hash, logs []types.Log) {
	t.Helper()
	unread := pathReader(append(slices.Clone(proof.Path), proof.Leaf))
	encoded, err := trie.VerifyProof(root, receiptKey(proof.TxIndex), &unread)
	if err != nil || len(encoded) == 0 || len(unread) > 0 {
		t.Fatalf("the library finds %x, leaves %d nodes: %v", encoded, len(unread), err)
	}
	if encoded[0] < 0xc0 {
		encoded = encoded[1:]
	}
	var want receiptRLP
	if err := rlp.DecodeBytes(encoded, &want); err != nil {
		t.Fatal(err)
	}
	if !slices.EqualFunc(logs, want.Logs, func(a types.Log, b *receiptLog) bool {
		return a.Address == b.Address && slices.Equal(a.Topics, b.Topics) && bytes.Equal(a.Data, b.Data)
	}) {
		t.Fatalf("logs %+v, by the library %+v", logs, want.Logs)
	}
}

// The keys of a receipts trie are one to three bytes long, and their order is not that of the
// transactions, so paths differ in length and form.
func TestPathLeadsFromTheRootToEveryReceipt(t *testing.T) {
	contract := common.Address{0xaa}
	for _, count := range []int{1, 2, 16, 17, 127, 128, 129, 300, 1000} {
		block := receiptsOf(count, contract)
		root, paths, err := block.root(contract)
		if err != nil {
			t.Fatal(err)
		}
		logs := logsOf(block, paths, &Header{Header: &types.Header{Number: common.Big1}}, contract)
		if len(logs) != count {
			t.Fatalf("%d logs in %d receipts", len(logs), count)
		}
		for i, log := range logs {
			found, inReceipt, err := OpenReceipt(log.Receipt)
			if err != nil || found != root || len(inReceipt) != 2 || !bytes.Equal(inReceipt[1].Data, log.Data) {
				t.Fatalf("receipt %d of %d: root %s, %+v, %v", i, count, found, inReceipt, err)
			}
			checkWithLibrary(t, log.Receipt, root, inReceipt)
			other := *log.Receipt
			other.TxIndex++
			if found, _, err := OpenReceipt(&other); err == nil && found == root {
				t.Fatalf("receipt %d of %d is accepted as the next one", i, count)
			}
		}
	}
}

// No change of a path leads to the same root.
func TestChangedPathsLeadToNoOtherReceipt(t *testing.T) {
	contract := common.Address{0xaa}
	block := receiptsOf(300, contract)
	root, paths, err := block.root(contract)
	if err != nil {
		t.Fatal(err)
	}
	good := paths.proof(200)
	proves := func(path [][]byte, leaf []byte) bool {
		found, _, err := OpenReceipt(&messages.ReceiptProof{TxIndex: 200, Path: path, Leaf: leaf})
		return err == nil && found == root
	}
	if len(good.Path) < 3 || !proves(good.Path, good.Leaf) {
		t.Fatalf("a path of %d nodes does not lead to the receipt", len(good.Path))
	}
	for i := range good.Path {
		for bit := range 8 * len(good.Path[i]) {
			changed := append([][]byte{}, good.Path...)
			changed[i] = bytes.Clone(changed[i])
			changed[i][bit/8] ^= 1 << (bit % 8)
			if proves(changed, good.Leaf) {
				t.Errorf("accepted with bit %d of node %d changed", bit, i)
			}
		}
		if proves(append(good.Path[:i:i], good.Path[i+1:]...), good.Leaf) {
			t.Errorf("accepted without node %d", i)
		}
	}
	if proves(append(good.Path[:1:1], good.Path...), good.Leaf) || proves(good.Path, paths.proof(201).Leaf) {
		t.Error("accepted with another node")
	}
}

// A true path proves its receipt at one index only, also where keys differ in length or share a start.
func TestPathLeadsToNoOtherIndex(t *testing.T) {
	contract := common.Address{0xaa}
	for _, count := range []int{1, 2, 130, 258} {
		_, paths, err := receiptsOf(count, contract).root(contract)
		if err != nil {
			t.Fatal(err)
		}
		for _, index := range []uint32{0, uint32(count / 2), uint32(count - 1)} {
			proof := paths.proof(index)
			for other := range uint32(600) {
				for _, proof.TxIndex = range []uint32{other, other << 8, other << 16} {
					if _, _, err := OpenReceipt(proof); (err == nil) != (proof.TxIndex == index) {
						t.Fatalf("receipt %d of %d as %d: %v", index, count, proof.TxIndex, err)
					}
				}
			}
		}
	}
}

// Every byte of a receipt and its path comes from an untrusted node. What it invents has a root of its
// own, which no block has.
func FuzzOpenReceipt(f *testing.F) {
	contract := common.Address{0xaa}
	for _, count := range []int{1, 20, 300} {
		_, paths, err := receiptsOf(count, contract).root(contract)
		if err != nil {
			f.Fatal(err)
		}
		proof := paths.proof(uint32(count - 1))
		path := append(append([][]byte{}, proof.Path...), nil, nil)
		f.Add(proof.TxIndex, path[0], path[1], proof.Leaf)
	}
	f.Add(uint32(0), []byte{0xc2, 0x80, 0x80}, []byte{0xc0}, []byte{0xc2, 0x20, 0x01})
	f.Fuzz(func(t *testing.T, index uint32, first, second, leaf []byte) {
		proof := &messages.ReceiptProof{TxIndex: index, Leaf: leaf}
		for _, node := range [][]byte{first, second} {
			if len(node) > 0 {
				proof.Path = append(proof.Path, node)
			}
		}
		root, logs, err := OpenReceipt(proof)
		if err != nil && logs != nil {
			t.Errorf("%d logs despite %v", len(logs), err)
		}
		if root == (common.Hash{}) {
			t.Error("no root")
		}
	})
}
