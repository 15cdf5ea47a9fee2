package ethereum

import (
	"cmp"
	"errors"
	"fmt"
	"math/big"

	"github.com/ethereum/go-ethereum/common"

	"kmsgateway/actors/chain"
	"kmsgateway/actors/ethereum/endpoint"
	"kmsgateway/messages"
	"kmsgateway/messages/contracts"
)

// topics holds the first topics of the events that this package decodes.
type topics struct {
	registered, requested, fulfilled, rejected, expired common.Hash
	skipped                                             common.Hash // a settlement came too late
	retried                                             common.Hash // a failed callback succeeded
}

// topicsOf takes the topics from the generated bindings, so that they follow a changed event.
func topicsOf(contract *contracts.GatewayContract) topics {
	abi := contract.GetABI()
	id := func(name string) common.Hash { return abi.Events[name].ID }
	return topics{
		registered: id(contracts.GatewayContractCiphertextRegistered{}.ContractEventName()),
		requested:  id(contracts.GatewayContractDecryptionRequested{}.ContractEventName()),
		fulfilled:  id(contracts.GatewayContractDecryptionFulfilled{}.ContractEventName()),
		rejected:   id(contracts.GatewayContractDecryptionRejected{}.ContractEventName()),
		expired:    id(contracts.GatewayContractDecryptionExpired{}.ContractEventName()),
		skipped:    id(contracts.GatewayContractSettlementSkipped{}.ContractEventName()),
		retried:    id(contracts.GatewayContractCallbackRetried{}.ContractEventName()),
	}
}

// gateway is the contract of decryptions.
type gateway struct{ *Client }

func (g gateway) events() events {
	t := g.topics
	return events{common.Address(g.gateway), t.requested,
		[]common.Hash{t.fulfilled, t.rejected, t.expired}, t.retried}
}

// event implements contract. If a log that does not decode begins a request, the event still
// identifies the request, marked as unreadable.
func (g gateway) event(log endpoint.Log) (messages.Event, bool, error) {
	var ended *messages.Ended
	var err error
	switch log.Topics[0] {
	case g.topics.requested:
		requested, err := g.requested(log)
		if err != nil {
			requested = g.undecodedRequest(log)
		}
		return messages.Event{Requested: requested}, true, err
	case g.topics.fulfilled:
		ended, err = g.fulfilled(log)
	case g.topics.rejected:
		ended, err = g.rejected(log)
	case g.topics.expired:
		ended, err = g.expired(log)
	default:
		return messages.Event{}, false, nil
	}
	return messages.Event{Ended: ended}, true, err
}

// state implements contract. Requests of a key with fee rate 0 are free.
func (g gateway) state(requested messages.Requested, at messages.BlockRef, calls *calls,
	state *chain.RequestState) {
	registry := contracts.NewKMSRegistry()
	output := calls.add(g.gateway, g.contract.PackStatusOf(bigOf(requested.Request.Number)), at)
	keyOutput := calls.add(g.registry, registry.PackKeyOf(requested.Key), at)
	calls.decoders = append(calls.decoders, func() error {
		status, err := g.contract.UnpackStatusOf(*output)
		key, keyErr := registry.UnpackKeyOf(*keyOutput)
		if err = cmp.Or(err, keyErr); err != nil {
			return messages.ChainInconsistent("read status", err.Error())
		}
		status.Arg4.FillBytes(state.Fee[:])
		state.Free = key.FeeRate.Sign() == 0
		state.Outcome = outcomeOf(status.Arg0)
		return nil
	})
}

// requested decodes DecryptionRequested. The contract enforces the same bounds. They are checked
// again because all later code relies on them.
func (c *Client) requested(log endpoint.Log) (*messages.Requested, error) {
	raw, err := unpack(&log.Log, fastRequested, c.contract.UnpackDecryptionRequestedEvent)
	if err != nil {
		return nil, fmt.Errorf("decode a request: %w", err)
	}
	id, err := c.requestID(raw.RequestId, raw.RequestDigest)
	if err != nil {
		return nil, err
	}
	n := len(raw.Handles)
	if n == 0 || n > messages.MaxHandles || len(raw.RegisteredAt) != n {
		return nil, fmt.Errorf("decode a request: %d handles registered at %d heights", n,
			len(raw.RegisteredAt))
	}
	proof := messages.Proof(raw.Options.Proof)
	if proof != messages.ProofOpening && proof != messages.ProofQuorum {
		return nil, fmt.Errorf("decode a request: proof %d", raw.Options.Proof)
	}
	requested := &messages.Requested{
		Request: id, App: messages.Address(raw.App), Key: raw.KeyId, Selector: raw.Selector,
		Options: messages.Options{Proof: proof, CallbackGasLimit: raw.Options.CallbackGasLimit,
			Deadline: raw.Options.Deadline, RefundTo: messages.Address(raw.Options.RefundTo)},
		BlockTime: log.Time, Log: log.Ref,
	}
	raw.Fee.FillBytes(requested.Fee[:])
	for i, handle := range raw.Handles {
		requested.Handles = append(requested.Handles, handle)
		requested.RegisteredAt = append(requested.RegisteredAt, messages.Height(raw.RegisteredAt[i]))
	}
	return requested, nil
}

// undecodedRequest builds a request from the parts of its log that are always there: the topics,
// and the digest in the first word of the data. It returns nil if the request's number is missing.
func (c *Client) undecodedRequest(log endpoint.Log) *messages.Requested {
	const topics = 4 // the event's own, number, app, key
	var digest messages.Hash
	if len(log.Topics) != topics || copy(digest[:], log.Data) < len(digest) {
		return nil
	}
	id, err := c.requestID(log.Topics[1].Big(), digest)
	if err != nil {
		return nil
	}
	row := chain.Unreadable(id, messages.Address(log.Topics[2][12:]), messages.KeyID(log.Topics[3]),
		log.Ref, log.Time)
	return &row
}

// fulfilled decodes DecryptionFulfilled: at least one handle was opened.
func (c *Client) fulfilled(log endpoint.Log) (*messages.Ended, error) {
	raw, err := unpack(&log.Log, fastFulfilled, c.contract.UnpackDecryptionFulfilledEvent)
	if err != nil {
		return nil, fmt.Errorf("decode a fulfilment: %w", err)
	}
	id, err := c.requestID(raw.RequestId, raw.RequestDigest)
	return &messages.Ended{Request: id, Outcome: messages.OutcomeFulfilled,
		Called: raw.CallbackSucceeded, Log: log.Ref, Reason: messages.Status(raw.Reason)}, err
}

// rejected decodes DecryptionRejected: no handle was opened.
func (c *Client) rejected(log endpoint.Log) (*messages.Ended, error) {
	raw, err := c.contract.UnpackDecryptionRejectedEvent(&log.Log)
	if err != nil {
		return nil, fmt.Errorf("decode a rejection: %w", err)
	}
	id, err := c.requestID(raw.RequestId, raw.RequestDigest)
	return &messages.Ended{Request: id, Outcome: messages.OutcomeRejected,
		Called: raw.CallbackSucceeded, Log: log.Ref, Reason: messages.Status(raw.Reason)}, err
}

// expired decodes DecryptionExpired. There was no callback.
func (c *Client) expired(log endpoint.Log) (*messages.Ended, error) {
	raw, err := c.contract.UnpackDecryptionExpiredEvent(&log.Log)
	if err != nil {
		return nil, fmt.Errorf("decode an expiry: %w", err)
	}
	id, err := c.requestID(raw.RequestId, raw.RequestDigest)
	return &messages.Ended{Request: id, Outcome: messages.OutcomeExpired, Log: log.Ref}, err
}

// requestID makes the id of an on-chain request. The contract counts from 1; in this system number
// 0 marks user decryptions, so it is refused.
func (c *Client) requestID(number *big.Int, digest [32]byte) (messages.RequestID, error) {
	if !number.IsUint64() || number.Sign() == 0 {
		return messages.RequestID{}, errors.New("decode an event: request number out of range")
	}
	return messages.RequestID{Chain: c.chainID, Number: number.Uint64(), Digest: digest}, nil
}

// registered decodes the registration of a handle. It returns false for any other log.
func (c *Client) registered(log endpoint.Log, handle messages.Handle) (
	messages.Registered, bool, error) {
	if len(log.Topics) < 2 || log.Topics[0] != c.topics.registered ||
		log.Topics[1] != common.Hash(handle) {
		return messages.Registered{}, false, nil
	}
	raw, err := unpack(&log.Log, fastRegistered, c.contract.UnpackCiphertextRegisteredEvent)
	if err != nil {
		return messages.Registered{}, false, fmt.Errorf("decode a registration: %w", err)
	}
	if n := len(raw.Ciphertext); !messages.IsCiphertextSize(n) {
		return messages.Registered{}, false, fmt.Errorf("decode a registration: %d bytes", n)
	}
	return messages.Registered{
		Handle: handle, App: messages.Address(raw.App), Owner: messages.Address(raw.Owner),
		Salt: raw.Salt, Key: raw.KeyId, Ciphertext: raw.Ciphertext, Log: log.Ref,
	}, true, nil
}
