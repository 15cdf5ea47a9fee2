package invariants

import (
	"fmt"
	"slices"
	"time"

	"kmsgateway/messages"
)

func noCallTimes(h History) string {
	if h.RequestTimes == nil && slices.ContainsFunc(h.Canonical, isAlarm) {
		return "the times of the calls are unknown"
	}
	return ""
}

func isAlarm(requested messages.Requested) bool { return requested.Kind == messages.KindAlarm }

// alarmsCalledOnce checks invariant 12. An alarm that has not ended is left to invariants 1 and 10.
func alarmsCalledOnce(h History) (violations []violation) {
	calls, ended := map[messages.RequestID]int{}, map[messages.RequestID]time.Time{}
	for _, settlement := range h.Settlements {
		calls[settlement.Request]++
	}
	for _, times := range h.RequestTimes {
		ended[times.Request] = times.Ended
	}
	for _, alarm := range h.Canonical {
		id, at := alarm.Request, ended[alarm.Request]
		if !isAlarm(alarm) || at.IsZero() {
			continue
		}
		if calls[id] != 1 {
			violations = append(violations, violation{12, id, fmt.Sprintf("called %d times", calls[id])})
		}
		if early := time.Unix(int64(alarm.DueAt), 0).Sub(at); early > 0 {
			violations = append(violations, violation{12, id, fmt.Sprintf("called %v early", early)})
		}
	}
	return violations
}
