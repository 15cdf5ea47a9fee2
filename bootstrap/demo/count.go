package demo

import (
	"bytes"
	"context"
	"fmt"
	"math/big"

	"github.com/ethereum/go-ethereum"
	"github.com/ethereum/go-ethereum/accounts/abi"
	"github.com/ethereum/go-ethereum/common"
	"github.com/ethereum/go-ethereum/core/types"

	"kmsgateway/bootstrap/devnet"
	"kmsgateway/crypto/bls"
	"kmsgateway/messages"
	"kmsgateway/messages/contracts"
	"kmsgateway/simulations/invariants"
)

// requestEnd is how a request ended on the canonical chain.
type requestEnd struct {
	outcome messages.Outcome
	block   common.Hash
	tx      common.Hash
}

// chainResults is what the canonical chain shows, read by the demo's user from logs. None of it
// comes from the gateway.
type chainResults struct {
	requested   []messages.Requested
	askedIn     map[messages.RequestID]common.Hash // block
	ended       map[messages.RequestID]requestEnd
	order       []messages.Ended
	settlements []invariants.Settlement
	single      map[messages.Proof]common.Hash // a transaction that settled one request alone
}

// read reads all logs of the gateway contract.
func (c *dappClient) read(ctx context.Context) (*chainResults, error) {
	logs, err := c.logs(ctx)
	if err != nil {
		return nil, err
	}
	chain := &chainResults{
		askedIn: make(map[messages.RequestID]common.Hash),
		ended:   make(map[messages.RequestID]requestEnd),
		single:  make(map[messages.Proof]common.Hash),
	}
	lengths := make(map[messages.Handle]int)
	gateway := contracts.NewGatewayContract()
	for i := range logs {
		if registered, err := gateway.UnpackCiphertextRegisteredEvent(&logs[i]); err == nil {
			lengths[registered.Handle] = len(registered.Ciphertext) - messages.CiphertextHead
			continue
		}
		if requested, err := gateway.UnpackDecryptionRequestedEvent(&logs[i]); err == nil {
			chain.request(requested, logs[i])
			continue
		}
		chain.end(gateway, logs[i])
	}
	return chain, c.readSettlements(ctx, chain, lengths)
}

// logRange is the number of blocks per query: the chain times out on longer ranges.
const logRange = 250

// logs returns all logs of the gateway contract.
func (c *dappClient) logs(ctx context.Context) ([]types.Log, error) {
	return c.logsOf(ctx, c.gateway)
}

// logsOf returns all logs of a contract.
func (c *dappClient) logsOf(ctx context.Context, contract common.Address) (
	logs []types.Log, err error) {
	head, err := c.user.client.BlockNumber(ctx)
	if err != nil {
		return nil, fmt.Errorf("read head: %w", err)
	}
	for from := uint64(0); from <= head; from += logRange {
		found, err := c.user.client.FilterLogs(ctx, ethereum.FilterQuery{
			FromBlock: new(big.Int).SetUint64(from),
			ToBlock:   new(big.Int).SetUint64(min(head, from+logRange-1)),
			Addresses: []common.Address{contract}})
		if err != nil {
			return nil, fmt.Errorf("read logs: %w", err)
		}
		logs = append(logs, found...)
	}
	return logs, nil
}

func requestID(number *big.Int, digest [32]byte) messages.RequestID {
	return messages.RequestID{Chain: devnet.ChainID, Number: number.Uint64(), Digest: digest}
}

func (c *chainResults) request(e *contracts.GatewayContractDecryptionRequested, log types.Log) {
	requested := messages.Requested{
		Request: requestID(e.RequestId, e.RequestDigest),
		App:     messages.Address(e.App),
		Key:     e.KeyId,
		Options: messages.Options{Proof: messages.Proof(e.Options.Proof)},
		Log:     logRef(log),
	}
	for _, handle := range e.Handles {
		requested.Handles = append(requested.Handles, handle)
	}
	c.requested = append(c.requested, requested)
	c.askedIn[requested.Request] = log.BlockHash
}

func (c *chainResults) end(gateway *contracts.GatewayContract, log types.Log) {
	id, outcome, ends := endingOf(gateway, &log)
	if !ends {
		return
	}
	c.ended[id] = requestEnd{outcome: outcome, block: log.BlockHash, tx: log.TxHash}
	c.order = append(c.order, messages.Ended{Request: id, Outcome: outcome, Log: logRef(log)})
}

func logRef(log types.Log) messages.LogRef {
	return messages.LogRef{Tx: messages.Hash(log.TxHash), Block: messages.BlockRef{
		Number: messages.Height(log.BlockNumber), Hash: messages.Hash(log.BlockHash)}}
}

// endingOf decodes an event that ends a request; false for any other.
func endingOf(gateway *contracts.GatewayContract, log *types.Log) (
	messages.RequestID, messages.Outcome, bool) {
	if e, err := gateway.UnpackDecryptionFulfilledEvent(log); err == nil {
		return requestID(e.RequestId, e.RequestDigest), messages.OutcomeFulfilled, true
	}
	if e, err := gateway.UnpackDecryptionRejectedEvent(log); err == nil {
		return requestID(e.RequestId, e.RequestDigest), messages.OutcomeRejected, true
	}
	if e, err := gateway.UnpackDecryptionExpiredEvent(log); err == nil {
		return requestID(e.RequestId, e.RequestDigest), messages.OutcomeExpired, true
	}
	return messages.RequestID{}, 0, false
}

// readSettlements decodes the transactions that ended requests.
func (c *dappClient) readSettlements(ctx context.Context, chain *chainResults,
	lengths map[messages.Handle]int) error {
	proofs := make(map[messages.RequestID]messages.Requested)
	for _, requested := range chain.requested {
		proofs[requested.Request] = requested
	}
	settledIn := chain.byTransaction()
	seen := make(map[common.Hash]bool)
	for _, end := range chain.order {
		hash := chain.ended[end.Request].tx
		if seen[hash] || end.Outcome == messages.OutcomeExpired {
			continue
		}
		seen[hash] = true
		tx, _, err := c.user.client.TransactionByHash(ctx, hash)
		if err != nil {
			return fmt.Errorf("read settlement %s: %w", hash, err)
		}
		settled, err := decodeSettlements(tx.Data())
		if err != nil {
			return fmt.Errorf("decode settlement %s: %w", hash, err)
		}
		for _, one := range settled {
			id, known := settledIn[hash][one.RequestId.Uint64()]
			if !known || chain.ended[id].outcome == messages.OutcomeExpired {
				continue // the batch skipped it, or it had expired
			}
			chain.settlements = append(chain.settlements,
				settlement(id, proofs[id], one, lengths))
			if len(settled) == 1 {
				chain.single[proofs[id].Options.Proof] = hash
			}
		}
	}
	return nil
}

// byTransaction maps each transaction to the requests that it ended, by number.
func (c *chainResults) byTransaction() map[common.Hash]map[uint64]messages.RequestID {
	ended := make(map[common.Hash]map[uint64]messages.RequestID)
	for id, end := range c.ended {
		if ended[end.tx] == nil {
			ended[end.tx] = make(map[uint64]messages.RequestID)
		}
		ended[end.tx][id.Number] = id
	}
	return ended
}

func settlement(id messages.RequestID, requested messages.Requested, one contracts.Settlement,
	lengths map[messages.Handle]int) invariants.Settlement {
	out := invariants.Settlement{Request: id, Key: requested.Key, Proof: requested.Options.Proof}
	for _, outcome := range one.Outcomes {
		line := messages.HandleOutcome{Handle: outcome.Handle,
			Status: messages.Status(outcome.Status), InputID: outcome.InputId,
			Seed: outcome.Seed, Plaintext: outcome.Plaintext, RestHash: outcome.RestHash}
		copy(line.C1[:], outcome.C1)
		out.Outcomes = append(out.Outcomes, line)
		out.Lengths = append(out.Lengths, lengths[outcome.Handle])
	}
	if compressed, err := compressG1(one.Attestation); err == nil {
		out.Attestation = compressed
	}
	return out
}

// decodeSettlements decodes the calldata of settle and settleMany.
func decodeSettlements(data []byte) ([]contracts.Settlement, error) {
	gateway, err := contracts.GatewayContractMetaData.ParseABI()
	if err != nil {
		return nil, fmt.Errorf("parse ABI: %w", err)
	}
	method, err := gateway.MethodById(data)
	if err != nil {
		return nil, err
	}
	values, err := method.Inputs.Unpack(data[4:])
	if err != nil {
		return nil, err
	}
	switch method.Name {
	case "settleMany":
		return *abi.ConvertType(values[0], new([]contracts.Settlement)).(*[]contracts.Settlement), nil
	case "settle":
		one := contracts.Settlement{
			RequestId: values[0].(*big.Int),
			Request:   *abi.ConvertType(values[1], new(contracts.Request)).(*contracts.Request),
			Outcomes:  *abi.ConvertType(values[2], new([]contracts.Outcome)).(*[]contracts.Outcome),
		}
		one.Attestation = values[3].([]byte)
		return []contracts.Settlement{one}, nil
	}
	return nil, fmt.Errorf("call of %s", method.Name)
}

// wrong counts the values whose plaintext on the chain is missing or differs from what was
// encrypted.
func (c *chainResults) wrong(secrets []value) int {
	shown := make(map[messages.Handle][]byte)
	for _, settled := range c.settlements {
		for _, outcome := range settled.Outcomes {
			shown[outcome.Handle] = outcome.Plaintext
		}
	}
	wrong := 0
	for _, s := range secrets {
		if plaintext, found := shown[s.handle]; !found || !bytes.Equal(plaintext, s.plaintext) {
			wrong++
		}
	}
	return wrong
}

// compressG1 compresses a G1 point in EIP-2537 encoding: it tries both signs and keeps the one that
// encodes to the same bytes.
func compressG1(point []byte) ([48]byte, error) {
	var out [48]byte
	if len(point) != bls.EVMG1Size {
		return out, bls.ErrMalformed
	}
	copy(out[:], point[16:64])
	for _, flags := range []byte{0x80, 0xa0} {
		out[0] = point[16] | flags
		signature, err := bls.ParseSignature(out[:])
		if err != nil {
			return out, err
		}
		if encoded := signature.EVM(); bytes.Equal(encoded[:], point) {
			return out, nil
		}
	}
	return out, bls.ErrMalformed
}
