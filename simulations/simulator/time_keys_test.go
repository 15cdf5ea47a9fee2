package simulator

import (
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"kmsgateway/messages"
	"kmsgateway/simulations/invariants"
)

// timedPlan has readers wait for the keys of two minutes. With the seed timedSeed, the first one is
// ten seconds away.
func timedPlan(faults ...Fault) Plan {
	plan := smallPlan(1, 1)
	plan.Load.Minutes, plan.Faults = 2, faults
	return plan
}

const timedSeed = 48

func ahead(kind Kind, lasting time.Duration, targets ...string) Fault {
	return Fault{Kind: kind, At: time.Second, For: lasting, Targets: targets, Delay: time.Hour}
}

// One wrong clock of each party opens nothing. The invariant notices if both are wrong.
func TestTimeKeysNeedTwoWrongClocks(t *testing.T) {
	const lasting = 20 * time.Second
	simulate(t, timedSeed, timedPlan(ahead(FaultClockSkew, lasting, TargetParties, TargetNodes)))
	h := simulate(t, timedSeed, timedPlan(ahead(FaultTimeJump, 0), ahead(FaultClockSkew, lasting, "p1")))
	if len(h.TimeKeys[0].Early) == 0 {
		t.Error("the party with two wrong clocks has not signed early")
	}
	if slices.ContainsFunc(h.Facts, func(f HostFact) bool { return f.Fact.Name == messages.FactThresholdAwaited }) {
		t.Error("parties that wait for their clocks count as failed")
	}
	synctest.Test(t, func(t *testing.T) {
		h, err := Run(timedSeed, timedPlan(ahead(FaultTimeJump, 0), ahead(FaultClockSkew, lasting, "p1", "p2")))
		found := invariants.Violations(h.Evidence())
		if err != nil || len(found) != 2 || !strings.Contains(found[0].Detail, "signed by 2 parties before its time") {
			t.Errorf("with a quorum whose two clocks are ahead: %v, %v", found, err)
		}
	})
}

// The first party is the nearest. Its false share of the key for letters, whose chain is 0, is proof
// against it.
func TestFalseShareOfATimeKeyIsProven(t *testing.T) {
	plan := timedPlan(Fault{Kind: FaultWrong, At: 7 * time.Second, For: 20 * time.Second, Targets: []string{"p1"}})
	plan.Load.Minutes = 1
	h := simulate(t, timedSeed, plan)
	if !slices.ContainsFunc(h.Facts, func(f HostFact) bool {
		return f.Fact.Name == messages.FactPartyBlamed && f.Fact.Party == 1 &&
			strings.HasPrefix(f.Fact.Detail, "invalid share of a time key; evidence: ")
	}) {
		t.Error("no evidence against the party")
	}
}
