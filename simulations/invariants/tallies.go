package invariants

import (
	"fmt"

	"kmsgateway/messages"
)

// unnumbered returns the tallies and alarms that a history shows. Like users' requests they have no
// number, but they begin in a block. Invariants 1, 2, 5 and 10 treat them as requests that begin
// when they are due.
func unnumbered(h History) map[messages.RequestID]bool {
	found := make(map[messages.RequestID]bool)
	for _, requested := range h.Canonical {
		if requested.Request.Number == 0 {
			found[requested.Request] = true
		}
	}
	for _, fact := range h.Facts {
		if fact.Name == messages.FactRequestAdmitted && fact.Request.Number == 0 && !fact.Block.IsZero() {
			found[fact.Request] = true
		}
	}
	return found
}

func noTotals(h History) string {
	if h.Totals == nil && len(unnumbered(h)) > 0 {
		return "nobody knows the votes"
	}
	return ""
}

// onlyTotalsDecrypted checks invariant 11. Shares for two sums of a tally reveal the difference,
// which can be a single ballot.
func onlyTotalsDecrypted(h History) (violations []violation) {
	sums := make(map[messages.RequestID]messages.Hash)
	for _, fact := range h.Facts {
		if fact.Name != messages.FactSumDecrypted {
			continue
		}
		if sum, known := sums[fact.Request]; known && sum != fact.Digest {
			violations = append(violations, violation{11, fact.Request, fmt.Sprintf(
				"%s decrypted the sum %s, and %s was decrypted before", fact.Party, fact.Digest, sum)})
			continue
		}
		sums[fact.Request] = fact.Digest
		if _, enough := h.Totals[fact.Request]; h.Totals != nil && !enough {
			violations = append(violations, violation{11, fact.Request, fmt.Sprintf(
				"%s decrypted the sum of too few ballots", fact.Party)})
		}
	}
	opened := make(map[messages.RequestID]bool)
	for _, s := range h.Settlements {
		if want, known := h.Totals[s.Request]; known {
			opened[s.Request] = true
			if s.Total != want {
				violations = append(violations, violation{11, s.Request,
					fmt.Sprintf("its total is %d, the votes make %d", s.Total, want)})
			}
		}
	}
	for _, end := range h.Ended {
		if _, enough := h.Totals[end.Request]; enough && !opened[end.Request] {
			violations = append(violations, violation{11, end.Request, "ended without its total"})
		}
	}
	return violations
}
