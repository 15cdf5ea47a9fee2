package chaintest

import (
	"errors"

	"kmsgateway/messages"
)

// Book adds the booking of an alarm to the pool, and returns its id. Unlike the contract, the chain
// takes one that is mined after its time. dueAt is a block time.
func (c *Chain) Book(app messages.Address, dueAt uint64, callbackGas uint32) messages.RequestID {
	c.mu.Lock()
	defer c.mu.Unlock()
	booked := messages.Requested{Kind: messages.KindAlarm, App: app, DueAt: dueAt,
		Request: messages.RequestID{Chain: ChainID, Digest: c.unique("alarm")},
		Options: messages.Options{Proof: messages.ProofOpening, CallbackGasLimit: callbackGas,
			Deadline: dueAt + messages.AlarmEndsAfter}}
	c.pool = append(c.pool, Tx{Hash: c.unique("booking"), request: &booked})
	return booked.Request
}

// verifyCall returns why the contract refuses to call an alarm, nil if it does not.
func (r request) verifyCall(settle messages.Settle, time uint64) error {
	if time < r.DueAt || settle.Expires {
		return errors.New("too early")
	}
	return nil
}
