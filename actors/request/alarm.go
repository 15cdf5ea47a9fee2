package request

import "kmsgateway/messages"

// beginAlarm sets up the actor of an alarm that is due. It has no key and asks no party, so its
// settlement is complete from the start, and none of the steps of a kind is run.
func beginAlarm(r *request) {
	r.receiver = &submitted{request: r, settlement: &messages.Settle{},
		settledAt: r.requests.cfg.Clock()}
}
