package report

import (
	"fmt"
	"slices"
	"strings"

	"kmsgateway/messages"
)

// maxCauses is the max number of facts in the causes of a failure, so that they fit on a screen.
const maxCauses = 24

// Causes tells how a run came to a failure, such as "limit p99 broken": its faults, the first sign
// of each trouble that a host published, and what is broken. A request that is named there has its
// steps too.
func Causes(run Run, what string) (lines []string) {
	broken := Reason{What: what}
	for _, reason := range resultOf(run).Reasons {
		if reason.What == what {
			broken = reason
		}
	}
	type sign struct {
		name messages.FactName
		code messages.Code
	}
	told := map[sign]bool{}
	for _, e := range eventsOf(run.History) {
		first := sign{e.fact.Name, e.fact.Code}
		named := strings.HasPrefix(broken.Why, fmt.Sprintf("request %d:", e.fact.Request.Number))
		switch {
		case e.number == 0:
		case e.at < 0 || told[first] || len(told) == maxCauses || measures(e.fact),
			!named && !troubled(e.fact):
			continue
		default:
			told[first] = true
		}
		lines = append(lines, e.String())
	}
	return append(lines, broken.String())
}

// troubled reports whether a fact is one that a run without faults does not have.
func troubled(f messages.Fact) bool {
	return f.Code != "" || slices.Contains([]messages.FactName{messages.FactCursorUnwound,
		messages.FactThresholdAwaited, messages.FactPartyBlamed, messages.FactSumChanged,
		messages.FactActorFailed, messages.FactCircuitChanged, messages.FactMemberUp,
		messages.FactMemberDown, messages.FactSuperseded, messages.FactGasWasted,
		messages.FactFeeRaised, messages.FactNonceCancelled, messages.FactNonceTaken,
		messages.FactCeremonyStuck, messages.FactAuditGap}, f.Name)
}
