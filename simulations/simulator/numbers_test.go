package simulator

import (
	"testing"

	"kmsgateway/messages"
)

// Requests with a number and a secret are fulfilled with either proof, and readers are answered,
// while a party lies. simulate checks that each handle has one number.
func TestNumbersAreDrawnWhileAPartyLies(t *testing.T) {
	plan := smallPlan(3, 2*maxNumbers)
	plan.Load.Numbers, plan.Load.Handles, plan.Load.Quorum, plan.Permits = 1, 2, 3, 2
	plan.Faults = []Fault{fault(FaultWrong, 0, 15*second, "p1")}
	h := simulate(t, 1, plan)
	settled := map[string]int{}
	for _, s := range h.Settlements {
		if messages.FirstUnopened(s.Outcomes) == messages.StatusOpened {
			settled[string(s.Outcomes[0].Plaintext)]++
		}
	}
	for number, times := range settled {
		if times != 2 || len(settled) != maxNumbers {
			t.Errorf("number %x of %d was settled %d times", number, len(settled), times)
		}
	}
	answered := map[messages.RequestID]bool{}
	for _, published := range h.Facts {
		if fact := published.Fact; fact.Name == messages.FactRequestClosed &&
			fact.Detail == messages.OutcomeAnswered.String() {
			answered[fact.Request] = true
		}
	}
	if len(settled) == 0 || len(answered) != plan.Permits {
		t.Errorf("%d numbers were settled, %d permits answered", len(settled), len(answered))
	}
}
