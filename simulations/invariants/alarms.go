package invariants

import (
	"fmt"
	"slices"

	"kmsgateway/messages"
)

func noCallTimes(h History) string {
	if h.RequestTimes == nil && slices.ContainsFunc(h.Canonical, isAlarm) {
		return "the times of the calls are unknown"
	}
	return ""
}

func isAlarm(requested messages.Requested) bool { return requested.Kind == messages.KindAlarm }

// alarmsCalledOnce checks invariant 12, by the time of the blocks, which may be ahead.
// An alarm that has not ended is left to invariants 1 and 10.
func alarmsCalledOnce(h History) (violations []violation) {
	calls, ended := map[messages.RequestID][]uint64{}, map[messages.RequestID]bool{}
	for _, settlement := range h.Settlements {
		calls[settlement.Request] = append(calls[settlement.Request], settlement.Time)
	}
	for _, times := range h.RequestTimes {
		ended[times.Request] = !times.Ended.IsZero()
	}
	for _, alarm := range h.Canonical {
		switch id, at := alarm.Request, calls[alarm.Request]; {
		case !isAlarm(alarm) || !ended[id]:
		case len(at) != 1:
			violations = append(violations, violation{12, id, fmt.Sprintf("called %d times", len(at))})
		case at[0] < alarm.DueAt:
			violations = append(violations,
				violation{12, id, fmt.Sprintf("called %d s early", alarm.DueAt-at[0])})
		}
	}
	return violations
}
