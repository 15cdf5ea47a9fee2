package ethereum

import (
	"context"
	"fmt"
	"math/big"

	"github.com/ethereum/go-ethereum/accounts/abi"
	"github.com/ethereum/go-ethereum/common"
	"github.com/ethereum/go-ethereum/common/hexutil"
	"github.com/ethereum/go-ethereum/crypto"

	"kmsgateway/actors/chain"
	"kmsgateway/actors/ethereum/endpoint"
	"kmsgateway/messages"
	"kmsgateway/messages/contracts"
)

// alarms is the contract that calls apps at the times they booked.
type alarms struct {
	*contracts.AlarmContract
	client              *Client
	address             messages.Address // zero if the client has none
	booked, rung, ended common.Hash      // first topics of its events
	repeated            common.Hash      // likewise; a failed call succeeded
}

// States of an alarm, numbered as in the contract.
const (
	alarmNone = iota
	alarmBooked
	alarmFailed
	alarmRung
	alarmEnded
)

func newAlarms(client *Client, address messages.Address) alarms {
	contract := contracts.NewAlarmContract()
	declared := contract.GetABI()
	id := func(name string) common.Hash { return declared.Events[name].ID }
	return alarms{AlarmContract: contract, client: client, address: address,
		booked:   id(contracts.AlarmContractAlarmBooked{}.ContractEventName()),
		rung:     id(contracts.AlarmContractAlarmRung{}.ContractEventName()),
		ended:    id(contracts.AlarmContractAlarmEnded{}.ContractEventName()),
		repeated: id(contracts.AlarmContractAlarmRepeated{}.ContractEventName()),
	}
}

// exists reports whether the client has an alarm contract.
func (a alarms) exists() bool { return a.address != messages.Address{} }

// check checks that the configured address has an alarm contract.
func (a alarms) check(ctx context.Context) error {
	if !a.exists() {
		return nil
	}
	_, _, err := a.client.AlarmTerms(ctx)
	return err
}

// AlarmTerms reads the alarm contract at the newest block: its least fee per unit of gas, and how
// many alarms wait. The error is CONFIG if the client has no such contract.
func (c *Client) AlarmTerms(ctx context.Context) (rate *big.Int, waiting uint32, err error) {
	a := c.alarm
	var outputs [2][]byte
	for i, data := range [][]byte{a.PackWaiting(), a.PackFeeRate()} {
		outputs[i], err = c.callContract(ctx, a.address, data, messages.BlockRef{})
		if err != nil && !endpoint.IsServerError(err) {
			return nil, 0, err
		}
	}
	waiting, noCount := a.UnpackWaiting(outputs[0]) // also after a revert
	rate, noRate := a.UnpackFeeRate(outputs[1])
	if noCount != nil || noRate != nil {
		return nil, 0, messages.BadConfig("alarm", "no alarm contract at "+a.address.String())
	}
	return rate, waiting, nil
}

func (a alarms) events() events {
	return events{common.Address(a.address), a.booked, []common.Hash{a.rung, a.ended}, a.repeated}
}

// event implements contract. The first call ends an alarm here, also if the app reverts: what
// follows is the repetition of a callback.
func (a alarms) event(log endpoint.Log) (event messages.Event, match bool, err error) {
	var id [32]byte
	ended := &messages.Ended{Log: log.Ref}
	switch log.Topics[0] {
	case a.booked:
		raw, err := a.UnpackAlarmBookedEvent(&log.Log)
		if err != nil {
			return event, true, fmt.Errorf("decode an alarm: %w", err)
		}
		booked := a.requested(raw.Alarm, raw.App, raw.DueAt, raw.CallbackGas)
		booked.Fee, booked.BlockTime = messages.Wei(common.BigToHash(raw.Fee)), log.Time
		booked.Log = log.Ref
		return messages.Event{Requested: &booked}, true, nil
	case a.rung:
		raw, unpackErr := a.UnpackAlarmRungEvent(&log.Log)
		if err = unpackErr; err == nil {
			id, ended.Outcome, ended.Called = raw.Alarm, messages.OutcomeFulfilled, raw.CallbackSucceeded
		}
	case a.ended:
		raw, unpackErr := a.UnpackAlarmEndedEvent(&log.Log)
		if err = unpackErr; err == nil {
			id, ended.Outcome = raw.Alarm, messages.OutcomeExpired
		}
	default:
		return event, false, nil
	}
	if err != nil {
		return event, true, fmt.Errorf("decode the end of an alarm: %w", err)
	}
	ended.Request = messages.RequestID{Chain: a.client.chainID, Digest: id}
	return messages.Event{Ended: ended}, true, nil
}

// requested returns an alarm as a request. The proof has no meaning, but every request names one.
func (a alarms) requested(id [32]byte, app common.Address, dueAt uint64, gas uint32,
) messages.Requested {
	return messages.Requested{Kind: messages.KindAlarm, App: messages.Address(app), DueAt: dueAt,
		Request: messages.RequestID{Chain: a.client.chainID, Digest: id},
		Options: messages.Options{Proof: messages.ProofOpening, CallbackGasLimit: gas,
			Deadline: dueAt + messages.AlarmEndsAfter}}
}

// pack implements contract. An alarm has a call of its own. The error is a *chain.Unsettleable if
// this node serves no alarms.
func (a alarms) pack(settles []messages.Settle) ([]byte, error) {
	id := settles[0].Requested.Request
	switch {
	case !a.exists():
		return nil, &chain.Unsettleable{Request: id,
			Err: messages.BadConfig("chain.alarm", "is not set on this node, which leads")}
	case settles[0].Expires:
		return a.TryPackExpire(id.Digest)
	default:
		return a.TryPackRing(id.Digest)
	}
}

// packCallback implements contract.
func (a alarms) packCallback(settle messages.Settle) ([]byte, error) {
	return a.TryPackRing(settle.Requested.Request.Digest)
}

// state implements contract. No alarm is free: its fee goes to the account that pays for the call.
// A node that serves no alarms takes each for open, since an error would hold up all settlements.
func (a alarms) state(requested messages.Requested, at messages.BlockRef, calls *calls,
	state *chain.RequestState) {
	if state.Free = !a.exists(); state.Free {
		return
	}
	output := calls.add(a.address, a.PackAlarmOf(requested.Request.Digest), at)
	calls.decoders = append(calls.decoders, func() error {
		stored, err := a.UnpackAlarmOf(*output)
		if err != nil {
			return messages.ChainInconsistent("read alarm", err.Error())
		}
		state.Fee = messages.Wei(common.BigToHash(stored.Fee))
		switch stored.State {
		case alarmFailed, alarmRung:
			state.Outcome = messages.OutcomeFulfilled
		case alarmEnded:
			state.Outcome = messages.OutcomeExpired
		}
		return nil
	})
}

// stored reads an alarm at the newest block.
func (a alarms) stored(ctx context.Context, id messages.Hash) (contracts.Alarm, error) {
	output, err := a.client.callContract(ctx, a.address, a.PackAlarmOf(id), messages.BlockRef{})
	if err != nil {
		return contracts.Alarm{}, err
	}
	stored, err := a.UnpackAlarmOf(output)
	if err != nil {
		return stored, messages.ChainInconsistent("read alarm", err.Error())
	}
	return stored, nil
}

// undelivered implements contract.
func (a alarms) undelivered(ctx context.Context, failed messages.CallbackFailed) (
	*messages.Settle, error) {
	if !a.exists() || failed.Request.Number > 0 {
		return nil, nil
	}
	stored, err := a.stored(ctx, failed.Request.Digest)
	if err != nil || stored.State != alarmFailed {
		return nil, err
	}
	return &messages.Settle{Requested: a.requested(failed.Request.Digest, stored.App,
		stored.DueAt.Uint64(), uint32(stored.CallbackGas.Uint64()))}, nil
}

// AlarmFailure calls the app of a failed alarm again, as of the newest block. The result is nil for
// any other id. Nothing is proven: it is for people.
func (c *Client) AlarmFailure(ctx context.Context, id messages.Hash) (*CallbackFailure, error) {
	if !c.alarm.exists() {
		return nil, nil
	}
	stored, err := c.alarm.stored(ctx, id)
	if err != nil || stored.State != alarmFailed {
		return nil, err
	}
	methods := c.alarm.GetABI().Methods // they have arguments of the same types
	arguments, err := abi.Arguments{methods["ring"].Inputs[0], methods["book"].Inputs[3]}.Pack(
		[32]byte(id), stored.Data)
	if err != nil {
		return nil, fmt.Errorf("encode a callback: %w", err)
	}
	from := common.Address(c.alarm.address)
	call := callMessage{From: &from, To: &stored.App, Value: (*hexutil.Big)(stored.Coins),
		Data: append(crypto.Keccak256([]byte("onAlarm(bytes32,bytes)"))[:4], arguments...)}
	return endpoint.First(ctx, c.pool, "call a failed alarm",
		func(ctx context.Context, e *server) (*CallbackFailure, error) {
			return tryCallback(ctx, e, call, uint32(stored.CallbackGas.Uint64()))
		})
}
