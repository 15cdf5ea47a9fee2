package invariants

import (
	"testing"
	"time"

	"kmsgateway/messages"
)

func TestAlarmViolationsAreDetected(t *testing.T) {
	id := messages.RequestID{Chain: 1, Digest: messages.Hash{7}}
	for _, row := range []struct {
		calls int
		at    uint64
		want  string
	}{{1, 100, ""}, {1, 99, "called 1 s early"}, {2, 100, "called 2 times"}, {0, 100, "called 0 times"}} {
		h := History{Canonical: []messages.Requested{{Kind: messages.KindAlarm, Request: id, DueAt: 100}},
			RequestTimes: []RequestTimes{{Request: id, Ended: time.Unix(1, 0)}}}
		for range row.calls {
			h.Settlements = append(h.Settlements, Settlement{Request: id, Time: row.at})
		}
		got := ""
		for _, violation := range alarmsCalledOnce(h) {
			got += violation.Detail
		}
		if got != row.want {
			t.Errorf("%+v: %q", row, got)
		}
	}
}
