package messages

import "kmsgateway/messages/wire"

// SignTimeToWire encodes a SignTime; its budget is rounded down to whole milliseconds.
func SignTimeToWire(s SignTime) *wire.SignTime {
	return &wire.SignTime{Clock: uint64(s.Request.Chain), Chain: uint64(s.TimeKey.Chain),
		Key: s.TimeKey.Key[:], Time: s.TimeKey.Time, Party: uint32(s.Party), Epoch: uint32(s.Epoch),
		BudgetMs: budgetToWire(s.Budget)}
}

// SignTimeFromWire decodes a SignTime. It computes the request's id, so that no node can name
// another one in a party's log.
func SignTimeFromWire(w *wire.SignTime) (SignTime, error) {
	p := newDecoder("sign_time")
	return finish(p, signTime(p, w))
}

func signTime(p *decoder, w *wire.SignTime) SignTime {
	clock := ChainID(p.number("clock", w.GetClock(), 1, 1<<64-1))
	key := TimeKey{Chain: ChainID(w.GetChain()), Time: w.GetTime()}
	p.fixed("key", key.Key[:], w.GetKey())
	if key.Chain != 0 && key.Chain != clock {
		p.fail("chain", "want 0, or the chain of the clock")
	}
	if CheckTime("time", key.Time) != nil {
		p.fail("time", "want a whole minute, in 2026 or later")
	}
	return SignTime{TimeKey: key, Ask: Ask{Request: key.Request(clock), Key: key.Key,
		Party: p.party("party", w.GetParty()), Epoch: p.epoch("epoch", w.GetEpoch()),
		Budget: p.budget("budget_ms", w.GetBudgetMs())}}
}
