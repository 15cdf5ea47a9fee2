package messages_test

import (
	"pgregory.net/rapid"

	"kmsgateway/messages"
)

func drawTally(t *rapid.T) messages.RequestID {
	id := drawRequestID(t)
	id.Number = 0
	return id
}

func drawDecryptSum(t *rapid.T) messages.DecryptSum {
	s := messages.DecryptSum{Ask: drawAsk(t), App: drawAddress(t)}
	s.Request = drawTally(t)
	return s
}

func drawSignTime(t *rapid.T) messages.SignTime {
	s := messages.SignTime{Ask: drawAsk(t)}
	s.TimeKey = messages.TimeKey{Key: s.Key,
		Chain: rapid.SampledFrom([]messages.ChainID{0, s.Request.Chain}).Draw(t, "chain"),
		Time:  60 * rapid.Uint64Range(messages.FirstTime/60, 1<<31).Draw(t, "minute")}
	s.Request = s.TimeKey.Request(s.Request.Chain)
	return s
}
