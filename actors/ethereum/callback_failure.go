package ethereum

import (
	"context"
	"encoding/hex"
	"errors"
	"fmt"
	"strings"

	"github.com/ethereum/go-ethereum/accounts/abi"
	"github.com/ethereum/go-ethereum/common"
	"github.com/ethereum/go-ethereum/common/hexutil"
	"github.com/ethereum/go-ethereum/rpc"

	"kmsgateway/actors/ethereum/endpoint"
	"kmsgateway/messages"
)

// CallbackFailure says how a failed callback ends if it is called again as of the newest block. The
// contract keeps no reason. If neither Reverts nor NeedsGas is set, it would succeed now.
type CallbackFailure struct {
	Reverts  bool   // also with much gas
	Revert   []byte // what it reverts with, at most maxRevert bytes
	NeedsGas bool   // it succeeds with more than GasLimit
	GasLimit uint32 // callbackGasLimit of the request
}

const (
	// muchGas is enough for every callback: the contract allows a limit of 5 million, and the rest
	// pays for the calldata.
	muchGas = 6_000_000
	// maxRevert bounds the data of a revert, which a stranger's contract chooses.
	maxRevert = 1024
)

// callbackFailure calls a failed callback again. Its outcomes are in the transaction that has ended
// the request.
func (g gateway) callbackFailure(
	ctx context.Context, e *server, ended messages.Ended,
) (*CallbackFailure, error) {
	settle, err := g.settlementSent(ctx, e, messages.CallbackFailed{Request: ended.Request,
		At: ended.Log.Block})
	if err != nil || settle == nil {
		return nil, err
	}
	data, err := g.callbackData(*settle)
	if err != nil {
		return nil, err
	}
	from, to := common.Address(g.gateway), common.Address(settle.Requested.App)
	return tryCallback(ctx, e, callMessage{From: &from, To: &to, Data: data},
		settle.Requested.Options.CallbackGasLimit)
}

// tryCallback simulates a contract's call of an app, with much gas and with its limit.
func tryCallback(ctx context.Context, e *server, message callMessage, limit uint32) (
	*CallbackFailure, error) {
	call := func(gas uint64) error {
		message.Gas = hexutil.Uint64(gas)
		_, err := endpoint.CallMayFail[hexutil.Bytes](ctx, e, "eth_call", message, "latest")
		return err
	}
	failure := &CallbackFailure{GasLimit: limit}
	err := call(muchGas)
	if endpoint.IsServerError(err) {
		failure.Reverts, failure.Revert = true, revertOf(err)
		return failure, nil
	}
	if err != nil {
		return nil, err
	}
	if err = call(intrinsicGas(message.Data) + uint64(limit)); endpoint.IsServerError(err) {
		failure.NeedsGas = true
		return failure, nil
	}
	return failure, err
}

// callbackData encodes the call that the contract makes. Its arguments are those of retryCallback
// without the request.
func (g gateway) callbackData(settle messages.Settle) ([]byte, error) {
	of := g.contract.GetABI().Methods["retryCallback"].Inputs
	handles, statuses, plaintexts := delivered(settle)
	packed, err := abi.Arguments{of[0], of[2], of[3], of[4]}.Pack(
		bigOf(settle.Requested.Request.Number), handles, statuses, plaintexts)
	if err != nil {
		return nil, fmt.Errorf("encode a callback: %w", err)
	}
	return append(settle.Requested.Selector[:], packed...), nil
}

// intrinsicGas is what a transaction costs before its call begins.
func intrinsicGas(data []byte) uint64 {
	const transaction, zeroByte, otherByte = 21_000, 4, 16
	gas := uint64(transaction)
	for _, b := range data {
		if b == 0 {
			gas += zeroByte
		} else {
			gas += otherByte
		}
	}
	return gas
}

// revertOf returns the data of a revert, nil if the server's error has none.
func revertOf(err error) []byte {
	var told rpc.DataError
	if !errors.As(err, &told) {
		return nil
	}
	text, _ := told.ErrorData().(string)
	data, _ := hex.DecodeString(strings.TrimPrefix(text, "0x")) // nil if it is no data
	return data[:min(len(data), maxRevert)]
}
