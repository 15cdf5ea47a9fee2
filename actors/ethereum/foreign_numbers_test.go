package ethereum_test

import (
	"bytes"
	"encoding/json"
	"slices"
	"testing"

	"github.com/ethereum/go-ethereum/common"
	"github.com/ethereum/go-ethereum/common/hexutil"

	"kmsgateway/crypto/vetkd"
	"kmsgateway/messages"
)

// arbitrumChain answers like a server of an Arbitrum chain with a block every quarter of a second.
// Its contracts see the number of Ethereum's block. The provider limits eth_getLogs to ten blocks.
func arbitrumChain(latest, registeredIn messages.Height, event map[string]any) func(string, []json.RawMessage) any {
	return func(method string, params []json.RawMessage) any {
		switch method {
		case "eth_getBlockByNumber":
			number := hexutil.Uint64(latest)
			if string(params[0]) != `"latest"` && (json.Unmarshal(params[0], &number) != nil ||
				messages.Height(number) > latest) {
				return nil
			}
			return map[string]any{"number": number, "l1BlockNumber": hexutil.Uint64(parentOf(messages.Height(number)))}
		case "eth_getLogs":
			var filter struct {
				FromBlock, ToBlock hexutil.Uint64
				Topics             []common.Hash
			}
			if err := json.Unmarshal(params[0], &filter); err != nil {
				return &rpcError{Code: -32602, Message: err.Error()}
			}
			if filter.ToBlock-filter.FromBlock >= 10 {
				return &rpcError{Code: -32600, Message: "up to a 10 block range"}
			}
			found := filter.FromBlock <= hexutil.Uint64(registeredIn) && hexutil.Uint64(registeredIn) <= filter.ToBlock
			if topics := event["topics"].([]common.Hash); found && slices.Equal(topics[:len(filter.Topics)], filter.Topics) {
				return []any{event}
			}
			return []any{}
		}
		return nil
	}
}

// parentOf returns the number of Ethereum's block that contracts see in a block.
func parentOf(block messages.Height) messages.Height { return 15_500_000 + block/48 }

// On Arbitrum, the block number that the contract stores with a ciphertext is not this chain's.
func TestRegistrationIsFoundWhereContractsSeeOtherBlockNumbers(t *testing.T) {
	want := messages.Registered{App: messages.Address{1}, Owner: messages.Address{2}, Salt: messages.Hash{3},
		Key: messages.KeyID{4}, Ciphertext: append([]byte("IC IBE\x00\x01"), bytes.Repeat([]byte{5}, 128+32)...)}
	id := vetkd.Input{ChainID: uint64(chainID), Gateway: vetkd.Address(stubGateway), App: vetkd.Address(want.App),
		Owner: vetkd.Address(want.Owner), Salt: want.Salt}.ID()
	handle := vetkd.HandleOfParts(id, want.Key, vetkd.Keccak256(want.Ciphertext[8:104]),
		vetkd.Keccak256(want.Ciphertext[104:]), 32)
	want.Handle = messages.Handle(handle)
	log := eventLog(t, "CiphertextRegistered", []common.Hash{common.Hash(handle),
		common.BytesToHash(want.App[:]), common.BytesToHash(want.Owner[:])},
		id, [32]byte(want.Salt), [32]byte(want.Key), want.Ciphertext)

	const latest = messages.Height(400_000_000)
	for _, block := range []messages.Height{0, 1, 47, 48, 123_456_789, latest - 1, latest} {
		want.Log = messages.LogRef{Block: messages.BlockRef{Number: block, Hash: messages.Hash{8}},
			Tx: messages.Hash{9}, LogIndex: 3}
		server := newStubChain(t, arbitrumChain(latest, block, map[string]any{
			"address": log.Address, "topics": log.Topics, "data": hexutil.Bytes(log.Data),
			"blockNumber": hexutil.Uint64(block), "blockHash": common.Hash(want.Log.Block.Hash),
			"transactionHash": common.Hash(want.Log.Tx), "logIndex": hexutil.Uint64(want.Log.LogIndex)}))
		client := server.dial(t)
		server.take("eth_getBlockByNumber")
		got, err := client.Registration(t.Context(), want.Handle, parentOf(block))
		if err != nil || !bytes.Equal(got.Ciphertext, want.Ciphertext) || got.Log != want.Log {
			t.Errorf("registered in block %d: %+v, %v", block, got.Log, err)
		}
		headers, logs := server.take("eth_getBlockByNumber"), server.take("eth_getLogs")
		if headers > 200 || logs > 12 {
			t.Errorf("block %d was found after %d headers and %d reads of events", block, headers, logs)
		}
		_, err = client.Registration(t.Context(), messages.Handle{1}, parentOf(block))
		if messages.CodeOf(err) != messages.CodeCiphertextMissing {
			t.Errorf("an unknown handle: %v", err)
		}
	}
}
