package ethereum

import (
	"cmp"
	"context"
	"fmt"
	"math/big"

	"github.com/ethereum/go-ethereum/common"
	"github.com/ethereum/go-ethereum/common/hexutil"
	"github.com/ethereum/go-ethereum/core/types"
	"github.com/ethereum/go-ethereum/rpc"

	"kmsgateway/actors/chain"
	"kmsgateway/actors/ethereum/endpoint"
	"kmsgateway/messages"
)

// ReadState reads the sender's account, the gas price and the state of each request, in one round
// trip to each endpoint, and merges the results by quorum.
func (s *TxSender) ReadState(
	ctx context.Context, requests []messages.Requested,
) (chain.ChainState, error) {
	if err := s.client.requireCheck(opReadState); err != nil {
		return chain.ChainState{}, err
	}
	states, err := endpoint.Views(ctx, s.client.pool, opReadState,
		func(ctx context.Context, e *server) (chain.ChainState, error) {
			way := func(name string, tipCalls func(*tipQuery) []rpc.BatchElem) stateWay {
				return stateWay{Name: name, Read: func(ctx context.Context) (chain.ChainState, error) {
					q := s.newStateQuery(requests)
					q.batch = append(q.batch, tipCalls(&q.tip)...)
					err := e.Batch(ctx, opReadState, q.batch, func() error { return q.read(s.client) })
					return q.state, cmp.Or(err, q.tip.unsupported(q.batch))
				}}
			}
			return endpoint.FirstSupported(ctx, e, way(methodTip, (*tipQuery).suggestion),
				way("eth_feeHistory", (*tipQuery).paid))
		})
	if err != nil {
		return chain.ChainState{}, toGatewayError(opReadState, err)
	}
	return quorumState(s.client.pool.Quorum(), states), nil
}

const opReadState = "read chain state"

type stateWay = endpoint.Way[chain.ChainState]

// quorumState merges the endpoints' states, each value separately: the highest that a quorum has
// reached. A single endpoint that lags or lies changes nothing.
func quorumState(quorum int, states []chain.ChainState) chain.ChainState {
	number := func(measure func(chain.ChainState) uint64) uint64 {
		return reachedByQuorum(quorum, states, measure)
	}
	wei := func(measure func(chain.ChainState) messages.Wei) messages.Wei {
		return messages.Wei([]byte(reachedByQuorum(quorum, states, func(s chain.ChainState) string {
			amount := measure(s)
			return string(amount[:]) // big-endian, so strings compare like numbers
		})))
	}
	all := chain.ChainState{
		Height: messages.Height(number(func(s chain.ChainState) uint64 {
			return uint64(s.Height)
		})),
		Time:          number(func(s chain.ChainState) uint64 { return s.Time }),
		ExpiredBefore: number(func(s chain.ChainState) uint64 { return s.ExpiredBefore }),
		BlockGas:      number(func(s chain.ChainState) uint64 { return s.BlockGas }),
		GasPrice: chain.Price{Tip: number(func(s chain.ChainState) uint64 { return s.GasPrice.Tip }),
			Cap: number(func(s chain.ChainState) uint64 { return s.GasPrice.Cap })},
		Data: chain.DataFee{PerByte: number(func(s chain.ChainState) uint64 { return s.Data.PerByte }),
			InGas: number(func(s chain.ChainState) uint64 { return flag(s.Data.InGas) }) > 0},
		Nonce:     number(func(s chain.ChainState) uint64 { return s.Nonce }),
		Balance:   wei(func(s chain.ChainState) messages.Wei { return s.Balance }),
		Delegated: number(func(s chain.ChainState) uint64 { return flag(s.Delegated) }) > 0,
	}
	for i := range states[0].Requests {
		all.Requests = append(all.Requests, chain.RequestState{
			Outcome: messages.Outcome(number(func(s chain.ChainState) uint64 {
				return uint64(s.Requests[i].Outcome)
			})),
			Fee:  wei(func(s chain.ChainState) messages.Wei { return s.Requests[i].Fee }),
			Free: number(func(s chain.ChainState) uint64 { return flag(s.Requests[i].Free) }) > 0,
		})
	}
	return all
}

// flag returns 1 for true, so that booleans are merged like numbers.
func flag(set bool) uint64 {
	if set {
		return 1
	}
	return 0
}

// stateQuery is a batch of calls, their results, and the state decoded from them.
type stateQuery struct {
	calls
	nonce   quantity
	balance hexutil.Big
	code    hexutil.Bytes // of the sender
	tip     tipQuery      // its calls are the last
	data    dataFeeQuery
	needed  int // calls that must succeed; those of data and tip follow
	block   latestBlock
	state   chain.ChainState
}

// latestBlock holds the fields of the latest header that ReadState uses. They need no proof: a
// false base fee costs the sender at most its configured maximum price.
type latestBlock struct {
	Number   quantity     `json:"number"`
	Time     quantity     `json:"timestamp"`
	BaseFee  *hexutil.Big `json:"baseFeePerGas"`
	GasLimit quantity     `json:"gasLimit"`
}

func (s *TxSender) newStateQuery(requests []messages.Requested) *stateQuery {
	q, sender := new(stateQuery), common.Address(s.Sender())
	q.batch = []rpc.BatchElem{
		{Method: "eth_getTransactionCount", Result: &q.nonce, Args: []any{sender, "latest"}},
		{Method: "eth_getBalance", Result: &q.balance, Args: []any{sender, "latest"}},
		{Method: "eth_getCode", Result: &q.code, Args: []any{sender, "latest"}},
		{Method: "eth_getBlockByNumber", Result: &q.block, Args: []any{"latest", false}},
	}
	q.state.Requests = s.client.states(requests, messages.BlockRef{}, &q.calls)
	q.needed = len(q.batch)
	q.batch = append(q.batch, q.data.calls()...)
	return q
}

// read decodes the results into q.state.
func (q *stateQuery) read(c *Client) (err error) {
	if err := q.decode(q.needed); err != nil {
		return err
	}
	if q.state.GasPrice, err = gasPriceOf(q.block.BaseFee, &q.tip); err != nil {
		return err
	}
	if q.balance.ToInt().BitLen() > 256 || q.balance.ToInt().Sign() < 0 {
		return messages.ChainInconsistent(opReadState, "balance exceeds 256 bits")
	}
	q.balance.ToInt().FillBytes(q.state.Balance[:])
	q.state.Height, q.state.Nonce = messages.Height(q.block.Number), uint64(q.nonce)
	_, q.state.Delegated = types.ParseDelegation(q.code)
	q.state.Data = q.data.fee()
	q.state.BlockGas, q.state.Time = uint64(q.block.GasLimit), uint64(q.block.Time)
	q.state.ExpiredBefore = uint64(q.block.Time) - min(uint64(q.block.Time), c.grace)
	return nil
}

// gasPriceOf returns the current gas price: the base fee plus the usual tip.
func gasPriceOf(base *hexutil.Big, query *tipQuery) (chain.Price, error) {
	if base == nil {
		return chain.Price{}, messages.ChainInconsistent("read fees", "the block has no base fee")
	}
	tip := query.tip(base.ToInt())
	sum := new(big.Int).Add(base.ToInt(), tip)
	if sum.BitLen() > maxPriceBits {
		return chain.Price{}, messages.ChainInconsistent("read fees",
			"gas price of "+sum.String()+" wei is out of range")
	}
	return chain.Price{Tip: tip.Uint64(), Cap: sum.Uint64()}, nil
}

// maxPriceBits bounds a price, so that twice the price fits 64 bits. It is 4.6 ETH per unit of gas.
const maxPriceBits = 62

// Status reads from the contracts how each request had ended as of a block. The outcome is
// 0 for a pending or unknown one.
func (s *TxSender) Status(
	ctx context.Context, requests []messages.Requested, at messages.BlockRef,
) ([]messages.Outcome, error) {
	if len(requests) == 0 {
		return nil, nil
	}
	outcomes, err := endpoint.Agreed(ctx, s.client.pool, "read status",
		func(outcomes []messages.Outcome) string { return fmt.Sprint(outcomes) },
		func(ctx context.Context, e *server) (outcomes []messages.Outcome, err error) {
			var calls calls
			states := s.client.states(requests, at, &calls)
			err = e.Batch(ctx, "eth_call statusOf", calls.batch, func() error {
				return calls.decode(len(calls.batch))
			})
			for _, state := range states {
				outcomes = append(outcomes, state.Outcome)
			}
			return outcomes, err
		})
	return outcomes, toGatewayError("read status", err)
}
