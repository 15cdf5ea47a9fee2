package ethereum

import (
	"context"
	"slices"

	"github.com/ethereum/go-ethereum/common"
	"github.com/ethereum/go-ethereum/common/hexutil"
	"github.com/ethereum/go-ethereum/core/types"
	"github.com/ethereum/go-ethereum/rpc"

	"kmsgateway/actors/chain"
	"kmsgateway/actors/ethereum/endpoint"
	"kmsgateway/messages"
)

// contract begins and ends the requests of one kind: the gateway contract has decryptions, the
// tally contract sums, the alarm contract alarms.
type contract interface {
	// events returns where and by which logs it does so.
	events() events
	// event decodes a log. It returns false for one that neither begins nor ends a request, and an
	// error for one that does not match the contract's ABI or bounds.
	event(log endpoint.Log) (event messages.Event, match bool, err error)
	// state adds the calls that read a request as of a block, the latest if at is zero. Their results
	// are decoded into state.
	state(requested messages.Requested, at messages.BlockRef, calls *calls, state *chain.RequestState)
	// pack returns the data of the call that takes settlements.
	pack(settles []messages.Settle) ([]byte, error)
	// packCallback returns the data of the call that repeats a callback.
	packCallback(settle messages.Settle) ([]byte, error)
	// undelivered returns what a failed callback has to receive. It is nil if the callback has
	// succeeded since, or is another contract's.
	undelivered(ctx context.Context, failed messages.CallbackFailed) (*messages.Settle, error)
}

// events are the first topics of a contract's logs.
type events struct {
	address common.Address // zero if the client has no such contract
	begin   common.Hash
	ends    []common.Hash
	retried common.Hash // a failed callback succeeded
}

// in checks a block's bloom filter for logs that begin or end a request.
func (e events) in(bloom types.Bloom) bool {
	return e.address != common.Address{} && slices.ContainsFunc(append(e.ends, e.begin),
		func(topic common.Hash) bool { return types.BloomLookup(bloom, topic) })
}

// end reports whether a log of a receipt ends a request or repeats its callback.
func (e events) end(log receiptLog) bool {
	return log.Address == e.address && len(log.Topics) > 0 &&
		(slices.Contains(e.ends, log.Topics[0]) || log.Topics[0] == e.retried)
}

// event decodes a log as its contract does.
func (c *Client) event(log endpoint.Log) (messages.Event, bool, error) {
	for _, from := range c.kinds {
		if len(log.Topics) > 0 && log.Address == from.events().address {
			return from.event(log)
		}
	}
	return messages.Event{}, false, nil
}

// settlementCall returns the contract that takes settlements, which are of one kind, and the data
// of the call. The error is a *chain.Unsettleable if one cannot be encoded.
func (c *Client) settlementCall(settles []messages.Settle) (common.Address, []byte, error) {
	if len(settles) == 0 {
		return common.Address{}, nil, messages.MalformedField("settlements", "want at least one")
	}
	to := c.kinds[settles[0].Requested.Kind]
	data, err := to.pack(settles)
	return to.events().address, data, err
}

// callbackCall returns the contract that repeats a callback, and the data of the call.
func (c *Client) callbackCall(settle messages.Settle) (common.Address, []byte, error) {
	to := c.kinds[settle.Requested.Kind]
	data, err := to.packCallback(settle)
	return to.events().address, data, err
}

// calls are read in one batch. Equal ones are made once.
type calls struct {
	batch    []rpc.BatchElem
	known    map[string]*hexutil.Bytes
	decoders []func() error
}

// add adds a call of a contract as of a block and returns its result.
func (c *calls) add(to messages.Address, data []byte, at messages.BlockRef) *hexutil.Bytes {
	key := string(to[:]) + string(data)
	if c.known[key] == nil {
		if c.known == nil {
			c.known = map[string]*hexutil.Bytes{}
		}
		address := common.Address(to)
		c.known[key] = new(hexutil.Bytes)
		c.batch = append(c.batch, rpc.BatchElem{Method: "eth_call", Result: c.known[key],
			Args: []any{callMessage{To: &address, Data: data}, endpoint.StateAt(at)}})
	}
	return c.known[key]
}

// decode decodes the results. It returns the error of the first of the needed calls that failed.
func (c *calls) decode(needed int) error {
	for _, call := range c.batch[:needed] {
		if call.Error != nil {
			return endpoint.AsServerError(call.Error)
		}
	}
	for _, decode := range c.decoders {
		if err := decode(); err != nil {
			return err
		}
	}
	return nil
}

// states adds the calls that read requests as of a block, and returns what decode will fill in.
func (c *Client) states(requests []messages.Requested, at messages.BlockRef, calls *calls,
) []chain.RequestState {
	states := make([]chain.RequestState, len(requests))
	for i, requested := range requests {
		c.kinds[requested.Kind].state(requested, at, calls, &states[i])
	}
	return states
}
