package chain

import "kmsgateway/messages"

// Gas for the call of an alarm.
const (
	gasAlarm     = 40_000 // its data from storage, and the transfers of coins and fee
	chargedAlarm = 90_000 // as in the contract's feeOf
)

// alarm is a call that an app has booked. It has no proof to check, and is simulated because
// anybody may have made it.
var alarm = terms{
	alone:       true,
	byDeadline:  true,
	punctual:    true,
	charged:     chargedAlarm,
	underpriced: "it waits for cheaper gas; anybody may call ring of the alarm contract",
	gas:         func(messages.Settle) uint64 { return gasAlarm },
	size:        func(messages.Settle) int { return 0 },
}
