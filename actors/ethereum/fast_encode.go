package ethereum

import (
	"encoding/binary"

	"github.com/ethereum/go-ethereum/common"

	"kmsgateway/messages/contracts"
)

// The library encodes calls by reflection, and copies each value once for each struct and array
// around it. This file writes the same bytes for the one call that has a part for each request.

// Words of the structs of settleMany, without the arrays and bytes that they point to.
const (
	settlementWords = 10 // the last two are the positions of outcomes and attestation
	outcomeWords    = 7  // the fifth and sixth are the positions of plaintext and c1
)

// packSettleMany returns the data of a call of settleMany, which has this selector.
func packSettleMany(selector []byte, settlements []contracts.Settlement) []byte {
	const usualSize = 1 << 10 // of a settlement with one short plaintext
	b := append(make(callData, 0, usualSize*(1+len(settlements))), selector...)
	return appendArray(b.number(32), settlements, callData.settlement)
}

// callData is ABI-encoded data. Its methods append a value.
type callData []byte

func (b callData) settlement(s contracts.Settlement) callData {
	start, r := len(b), s.Request
	var id [32]byte
	b = append(b, s.RequestId.FillBytes(id[:])...)
	b = b.address(r.App).padded(r.KeyId[:]).padded(r.Selector[:])
	b = b.number(uint64(r.Options.Proof)).number(uint64(r.Options.CallbackGasLimit))
	b = b.number(r.Options.Deadline).address(r.Options.RefundTo)
	b = appendArray(b.number(32*settlementWords).number(0), s.Outcomes, callData.outcome)
	return b.link(start, settlementWords-1).bytes(s.Attestation)
}

func (b callData) outcome(o contracts.Outcome) callData {
	start := len(b)
	b = b.padded(o.Handle[:]).number(uint64(o.Status)).padded(o.InputId[:]).padded(o.Seed[:])
	b = b.number(32 * outcomeWords).number(0).padded(o.RestHash[:]).bytes(o.Plaintext)
	return b.link(start, outcomeWords-2).bytes(o.C1)
}

// appendArray appends structs of different sizes: their number, their positions, and each of them.
func appendArray[T any](b callData, items []T, appendItem func(callData, T) callData) callData {
	b = b.number(uint64(len(items)))
	start := len(b)
	b = b.zeros(32 * len(items))
	for i, item := range items {
		b = appendItem(b.link(start, i), item)
	}
	return b
}

// link sets a word of the struct or array at start to the position of what is appended next.
func (b callData) link(start, word int) callData {
	binary.BigEndian.PutUint64(b[start+32*word+24:], uint64(len(b)-start))
	return b
}

func (b callData) zeros(count int) callData { return append(b, make([]byte, count)...) }

func (b callData) number(n uint64) callData { return binary.BigEndian.AppendUint64(b.zeros(24), n) }

func (b callData) address(a common.Address) callData { return append(b.zeros(32-len(a)), a[:]...) }

// padded appends bytes, and zeros up to the end of a word.
func (b callData) padded(value []byte) callData {
	return append(b, value...).zeros(-len(value) & 31)
}

func (b callData) bytes(value []byte) callData { return b.number(uint64(len(value))).padded(value) }
