package chain

import "kmsgateway/messages"

// terms are what differs between the kinds of requests here. Those of a kind are in the file of its
// name.
type terms struct {
	// alone means that its contract takes one settlement at a time, in a transaction of its own.
	alone bool
	// byDeadline means that its contract takes results until the deadline, and then lets it expire.
	byDeadline bool
	// punctual means that it needs nothing but its time, and is sent when the newest block has it.
	punctual bool
	// charged is the gas that the contract charges for, besides that of callback and outcomes.
	charged uint64
	// underpriced says what happens to a settlement whose fee is too low.
	underpriced string
	gas         func(messages.Settle) uint64 // upper bound for the result, without the callback
	size        func(messages.Settle) int    // bytes of the result in the calldata
	check       func(messages.Settle) error  // as the contract does; nil if it is simulated instead
}

// termsOf returns the terms of a settlement's kind.
func termsOf(settle messages.Settle) terms { return kinds[settle.Requested.Kind] }

var kinds = map[messages.RequestKind]terms{
	messages.KindDecryption: decryption,
	messages.KindSum:        sum,
	messages.KindAlarm:      alarm,
}
