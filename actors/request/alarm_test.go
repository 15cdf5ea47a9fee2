package request_test

import (
	"testing"

	"kmsgateway/messages"
)

func TestAlarmIsSettledWithoutKeyAndParties(t *testing.T) {
	runPrepared(t, 2, 3, 0, func(f *fixture) {
		f.requested = messages.Requested{Kind: messages.KindAlarm, App: app, DueAt: 100,
			Request: messages.RequestID{Chain: chain, Digest: messages.Hash{7}}}
	}, func(t *testing.T, f *fixture) {
		f.decrypt(1, budget)
		settled := f.settlements()
		if len(settled) != 1 || settled[0].Expires || settled[0].Requested.Request != f.requested.Request ||
			len(f.sent) != 0 {
			t.Errorf("settled %+v; parties were asked %+v", settled, f.sent)
		}
	})
}
