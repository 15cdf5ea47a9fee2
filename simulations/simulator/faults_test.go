package simulator

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"kmsgateway/cluster/ledger"
	"kmsgateway/messages"
)

// factsDuring returns the facts of some names that were published during the n-th fault.
func factsDuring(h History, n int, names ...messages.FactName) (found []HostFact) {
	f := h.Faults[n]
	for _, one := range h.Facts {
		for _, name := range names {
			if one.Fact.Name == name && one.Fact.At.After(f.From) && one.Fact.At.Before(f.To) {
				found = append(found, one)
			}
		}
	}
	return found
}

// expectOtherHost fails unless a host without the first fault publishes a fact within a time.
func expectOtherHost(t *testing.T, h History, name messages.FactName, within time.Duration) {
	t.Helper()
	f := h.Faults[0]
	for _, one := range factsDuring(h, 0, name) {
		if one.Host != f.Hosts[0] && one.Fact.At.Sub(f.From) <= within {
			return
		}
	}
	t.Errorf("seed %d: no host other than %v published %s within %v", h.Seed, f.Hosts, name, within)
}

// expectFact fails if a fact was never published.
func expectFact(t *testing.T, h History, name messages.FactName) {
	t.Helper()
	for _, one := range h.Facts {
		if one.Fact.Name == name {
			return
		}
	}
	t.Errorf("seed %d: never %s", h.Seed, name)
}

// maxFailover is the max time until another node leads, on near links, even if two elections fail.
const maxFailover = 2100 * time.Millisecond

// failsOver expects that another node leads soon, and settles during the fault.
func failsOver(t *testing.T, h History) {
	t.Helper()
	expectOtherHost(t, h, messages.FactBlockScanned, maxFailover)
	expectOtherHost(t, h, messages.FactSettlementSent, time.Minute)
}

// allEndDuringFault expects that another node settles, and that no request waits for the end of the
// fault.
func allEndDuringFault(t *testing.T, h History) {
	t.Helper()
	expectOtherHost(t, h, messages.FactSettlementSent, 20*second)
	ended := map[messages.RequestID]bool{}
	for _, one := range h.Facts {
		if one.Fact.Name == messages.FactRequestClosed && one.Fact.At.Before(h.Faults[0].To) {
			ended[one.Fact.Request] = true
		}
	}
	if len(ended) < len(h.Submitted) {
		t.Errorf("seed %d: %d of %d requests wait", h.Seed, len(h.Submitted)-len(ended), len(h.Submitted))
	}
}

// requestsEnd expects that some requests end during the fault.
func requestsEnd(t *testing.T, h History) {
	t.Helper()
	if len(factsDuring(h, 0, messages.FactRequestClosed)) == 0 {
		t.Errorf("seed %d: no request ends during %s of %v", h.Seed, h.Faults[0].Kind,
			h.Faults[0].Hosts)
	}
}

// partyReported expects that nodes report invalid responses of party 1, and requests end without
// it.
func partyReported(t *testing.T, h History) {
	t.Helper()
	requestsEnd(t, h)
	for _, one := range factsDuring(h, 0, messages.FactShareDenied) {
		if one.Fact.Code == messages.CodePartyGarbage && one.Fact.Party == 1 {
			return
		}
	}
	t.Errorf("seed %d: party 1 is not reported for %s", h.Seed, h.Faults[0].Kind)
}

// endAfterSubmission expects that no request ends before it is submitted, even if a reorg replaces
// blocks.
func endAfterSubmission(t *testing.T, h History) {
	t.Helper()
	submitted := map[messages.Hash]time.Time{}
	for _, request := range h.Submitted {
		submitted[request.Digest] = request.At
	}
	for request, ended := range h.EndedAt() {
		if !ended.After(submitted[request.Digest]) {
			t.Errorf("seed %d: request %d ends at %v, before its submission", h.Seed, request.Number, ended)
		}
	}
}

// published expects a fact.
func published(name messages.FactName) func(*testing.T, History) {
	return func(t *testing.T, h History) {
		t.Helper()
		expectFact(t, h, name)
	}
}

// noSharesWhilePaused expects that parties refuse with PAUSED, and release no share from the block on
// that pauses, long before it is final. A party reads the newest block every second.
func noSharesWhilePaused(t *testing.T, h History) {
	t.Helper()
	paused := false
	for _, one := range factsDuring(h, 0, messages.FactShareRefused, messages.FactShareReleased) {
		paused = paused || one.Fact.Code == messages.CodePaused
		if paused && one.Fact.Name == messages.FactShareReleased &&
			one.Fact.At.After(h.Faults[0].From.Add(3*second)) {
			t.Errorf("seed %d: %s released a share", h.Seed, one.Host)
		}
	}
	if !paused {
		t.Errorf("seed %d: no party refused with PAUSED", h.Seed)
	}
}

// rejectedByPolicy expects that requests of a denied app are rejected with POLICY.
func rejectedByPolicy(t *testing.T, h History) {
	t.Helper()
	for _, ended := range h.Outcomes {
		if ended.Outcome == messages.OutcomeRejected && ended.Reason == messages.StatusPolicy {
			return
		}
	}
	t.Errorf("seed %d: no request was rejected as POLICY", h.Seed)
}

// superseded expects that a leader superseded a transaction of another node.
func superseded(t *testing.T, h History) {
	t.Helper()
	for _, released := range h.Facts {
		if released.Fact.Name == messages.FactSuperseded && !slices.ContainsFunc(h.Facts, func(f HostFact) bool {
			return f.Fact.Name == messages.FactDecryptPosted && f.Fact.Request == released.Fact.Request &&
				f.At.Sub(released.At).Abs() < time.Second
		}) {
			t.Errorf("seed %d: request %d is not dispatched when it is superseded", h.Seed, released.Fact.Request.Number)
		}
	}
	for _, entry := range h.Ledgers[0].Entries {
		if _, is := entry.Entry.(messages.Supersede); is {
			return
		}
	}
	t.Errorf("seed %d: nothing was superseded", h.Seed)
}

// faultCase is a combination of faults, with a check of the history besides the invariants.
type faultCase struct {
	name   string
	faults []Fault
	check  func(*testing.T, History)
}

const second = time.Second

// fault returns a fault of some hosts.
func fault(kind Kind, at, lasts time.Duration, targets ...string) Fault {
	return Fault{Kind: kind, At: at, For: lasts, Targets: targets}
}

// withDelay returns a fault with a delay.
func withDelay(f Fault, delay time.Duration) Fault {
	f.Delay = delay
	return f
}

// builtinCases are the faults of the built-in scenarios.
func builtinCases() []faultCase {
	oneWay := fault(FaultPartition, 3*second, 15*second, TargetLeader)
	oneWay.Others, oneWay.Direction = []string{TargetFollowers}, DirectionOut
	return []faultCase{
		{"leader crash", []Fault{fault(FaultCrash, 3*second, 10*second, TargetLeader)}, failsOver},
		{"region outage", []Fault{fault(FaultOutage, 3*second, 20*second, "us-east")}, requestsEnd},
		{"one-way partition", []Fault{oneWay}, failsOver},
		{"silent parties", []Fault{fault(FaultSilent, 2*second, 15*second, "p1", "p2")},
			published(messages.FactThresholdAwaited)},
		{"reorg", []Fault{{At: 4 * second, Kind: FaultReorg, Depth: 2, Keep: true},
			{At: 9 * second, Kind: FaultReorg, Depth: 3}}, published(messages.FactCursorUnwound)},
		{"slow party", []Fault{withDelay(fault(FaultSlow, 2*second, 15*second, "p1"), 3*second)}, requestsEnd},
	}
}

// otherCases are all other faults.
func otherCases() []faultCase {
	lossy := fault(FaultDegrade, second, 20*second, TargetNodes, TargetParties)
	lossy.Link = Link{Loss: 0.1, Jitter: 20 * time.Millisecond}
	isolated := fault(FaultPartition, 3*second, 12*second, TargetLeader)
	return []faultCase{
		{"partition", []Fault{isolated}, failsOver},
		{"frozen leader", []Fault{fault(FaultFreeze, 3*second, 10*second, TargetLeader)}, failsOver},
		{"wrong shares", []Fault{fault(FaultWrong, second, 15*second, "p1")}, requestsEnd},
		{"shares of another epoch", []Fault{fault(FaultEpoch, second, 15*second, "p1")}, partyReported},
		{"replayed responses", []Fault{fault(FaultReplay, second, 15*second, "p1")}, partyReported},
		{"half responses", []Fault{fault(faultHalf, second, 15*second, "p1")}, partyReported},
		{"a party restarts again and again", []Fault{fault(FaultCrash, 2*second, second, "p1"),
			fault(FaultCrash, 5*second, second, "p1"), fault(FaultCrash, 8*second, second, "p1")}, nil},
		{"wrong shares from two parties", []Fault{fault(FaultWrong, second, 15*second, "p1", "p2")},
			published(messages.FactPartyBlamed)},
		{"full disk", []Fault{fault(FaultDiskFull, 3*second, 10*second, TargetLeader)}, requestsEnd},
		{"read-only disk", []Fault{fault(FaultDiskReadOnly, 3*second, 10*second, TargetLeader)}, requestsEnd},
		{"slow disk", []Fault{withDelay(fault(FaultDiskSlow, 3*second, 10*second, TargetLeader),
			2*second)}, requestsEnd},
		{"hanging disk", []Fault{withDelay(fault(FaultDiskSlow, 3*second, 40*second, TargetLeader),
			40*second)}, allEndDuringFault},
		{"leader without endpoint", []Fault{fault(FaultRPCDown, 3*second, 20*second, TargetLeader)}, requestsEnd},
		{"lagging endpoint", []Fault{withDelay(fault(FaultRPCLag, 3*second, 20*second, TargetLeader),
			15*second)}, requestsEnd},
		{"omitting endpoint", []Fault{fault(FaultRPCOmit, 3*second, 15*second, TargetLeader)}, nil},
		{"hanging endpoint", []Fault{fault(FaultRPCHang, 3*second, 20*second, TargetLeader)}, requestsEnd},
		{"foreign endpoint", []Fault{fault(FaultRPCForeign, 3*second, 20*second, TargetLeader)}, requestsEnd},
		{"skewed clock", []Fault{withDelay(fault(FaultClockSkew, 3*second, 10*second, TargetLeader),
			time.Hour)}, nil},
		{"lossy links", []Fault{lossy}, requestsEnd},
		{"graceful stops", []Fault{fault(FaultStop, 3*second, 5*second, TargetLeader),
			fault(FaultStop, 10*second, 5*second, TargetLeader)}, failsOver},
		{"stuck transactions", []Fault{fault(FaultCrash, 8*second, 20*second, TargetLeader),
			fault(FaultStuck, 2*second, 40*second, TargetLeader)}, superseded},
		{"fee spike", []Fault{fault(FaultStuck, 3*second, 12*second, TargetLeader),
			fault(FaultFeeSpike, 9*second, 30*second)}, published(messages.FactFeeRaised)},
		{"pause", []Fault{{Kind: FaultPause, At: 2 * second, For: 15 * second}}, noSharesWhilePaused},
		{"denied app", []Fault{{Kind: FaultDeny, At: second, For: 15 * second}}, rejectedByPolicy},
		{"all crash", []Fault{fault(FaultCrash, 4*second, 5*second, TargetNodes)}, nil},
		{"parties crash", []Fault{fault(FaultCrash, 2*second, 5*second, TargetParties)}, nil},
	}
}

// simulateAll runs each case with some seeds.
func simulateAll(t *testing.T, cases []faultCase, seeds uint64) {
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			for seed := range seeds {
				plan := smallPlan(3, 10)
				plan.Faults = c.faults
				h := simulate(t, seed, plan)
				endAfterSubmission(t, h)
				if c.check != nil && !t.Failed() {
					c.check(t, h)
				}
			}
		})
	}
}

func TestBuiltinFaults(t *testing.T) { simulateAll(t, builtinCases(), 3) }

func TestOtherFaults(t *testing.T) { simulateAll(t, otherCases(), 2) }

// A reorg is deeper than the nodes wait, and delays the last ballots of a tally. The leader has read
// too few, and its transaction that ends the tally is mined without effect.
func TestTallyGetsItsTotalAfterAReorgAtItsClosing(t *testing.T) {
	plan := smallPlan(3, 2)
	plan.Chain.Parties, plan.Keys.Members = 4, 3
	plan.Load.Tallies = TallyPlan{Count: 1, Ballots: 5, Closes: 10 * second}
	plan.Faults = []Fault{{At: 10500 * time.Millisecond, Kind: FaultReorg, Depth: 3, Keep: true}}
	h := simulate(t, 1, plan)
	sent := map[messages.Hash]bool{}
	for _, one := range h.Facts {
		if _, ok := h.Totals[one.Fact.Request]; ok && one.Fact.Name == messages.FactSettlementSent {
			sent[one.Fact.Digest] = true
		}
	}
	if took := h.Ended.Sub(h.Began); len(sent) != 2 || took > 25*second {
		t.Errorf("totals %v after %v and %d transactions", h.Totals, took, len(sent))
	}
}

// TestFailoverOverWAN crashes the leader, over links with a round trip of 100 ms.
func TestFailoverOverWAN(t *testing.T) {
	for seed := range uint64(3) {
		plan := smallPlan(3, 10)
		plan.Topology.Far = Link{Delay: 50 * time.Millisecond, Jitter: 5 * time.Millisecond}
		plan.Topology.Profile = ledger.ProfileWAN
		plan.Faults = []Fault{fault(FaultCrash, 3*second, 10*second, TargetLeader)}
		expectOtherHost(t, simulate(t, seed, plan), messages.FactBlockScanned, 6*second)
	}
}

// TestSlowLinksAreNoFailure expects no failure reports over healthy links with a round trip of 200
// ms.
func TestSlowLinksAreNoFailure(t *testing.T) {
	plan := smallPlan(5, 12)
	plan.Topology.Far = Link{Delay: 100 * time.Millisecond, Jitter: 10 * time.Millisecond}
	plan.Topology.Profile, plan.Load.Every = ledger.ProfileWAN, 5*second
	for _, one := range simulate(t, 1, plan).Facts {
		if one.Fact.Name == messages.FactMemberDown {
			t.Errorf("%s: %s", one.Host, one.Fact.Detail)
		}
	}
}

// TestPartitionedFollowerIsDown partitions a random follower. The other nodes report it as down.
func TestPartitionedFollowerIsDown(t *testing.T) {
	for seed := range uint64(3) {
		plan := smallPlan(5, 5)
		plan.Faults = []Fault{fault(FaultPartition, second, 5*second, TargetFollower)}
		h := simulate(t, seed, plan)
		if len(factsDuring(h, 0, messages.FactMemberDown)) == 0 {
			t.Errorf("seed %d: %v is not reported as down", seed, h.Faults[0].Hosts)
		}
	}
}

// TestGracefulStopIsAnnounced stops a follower. The other nodes must not need failure detection.
func TestGracefulStopIsAnnounced(t *testing.T) {
	for seed := range uint64(3) {
		plan := smallPlan(5, 5)
		plan.Faults = []Fault{fault(FaultStop, second, 5*second, TargetFollower)}
		h := simulate(t, seed, plan)
		gone := factsDuring(h, 0, messages.FactMemberDown)
		if len(gone) == 0 {
			t.Fatalf("seed %d: %v is not reported as down", seed, h.Faults[0].Hosts)
		}
		if late := gone[0].Fact.At.Sub(h.Faults[0].From); late > 400*time.Millisecond {
			t.Errorf("seed %d: %v is reported as down after %v", seed, h.Faults[0].Hosts, late)
		}
	}
}

// TestFaultsEndIndependently ends a short fault while a longer one of the same hosts lasts. No
// request ends before both are over.
func TestFaultsEndIndependently(t *testing.T) {
	const lasts = 15 * second
	for _, row := range []struct {
		name        string
		long, short Fault
	}{
		{"parties", fault(FaultSilent, 0, lasts, "p1", "p2"), fault(FaultEpoch, second, second, "p1", "p2")},
		{"endpoints", fault(FaultRPCDown, 0, lasts, TargetNodes), fault(FaultRPCLag, second, second,
			TargetNodes)},
		{"disks", fault(FaultDiskFull, 0, lasts, TargetNodes), fault(FaultDiskSlow, second, second,
			TargetNodes)},
		{"governance", Fault{Kind: FaultPause, For: lasts}, Fault{Kind: FaultDeny, At: second,
			For: second}},
	} {
		t.Run(row.name, func(t *testing.T) {
			plan := smallPlan(3, 5)
			plan.Faults = []Fault{row.long, row.short}
			h := simulate(t, 1, plan) // its faults are in the order of their end
			if n := len(factsDuring(h, 1, messages.FactRequestClosed)); n != 0 {
				t.Errorf("%d requests ended", n)
			}
		})
	}
}

func TestInvalidPlansAreRejected(t *testing.T) {
	for _, row := range []struct {
		name   string
		change func(*Plan)
	}{
		{"no node", func(p *Plan) { p.Topology.Nodes = nil }},
		{"a name twice", func(p *Plan) { p.Topology.Nodes[1].Name = "n1" }},
		{"more than all parties", func(p *Plan) { p.Topology.Threshold = 4 }},
		{"no end", func(p *Plan) { p.Horizon = 0 }},
		{"no interval", func(p *Plan) { p.Load.Every = 0 }},
		{"an unknown fault", func(p *Plan) { p.Faults = []Fault{fault("rain", 0, 0, "n1")} }},
		{"an unknown target", func(p *Plan) { p.Faults = []Fault{fault(FaultCrash, 0, 0, "n9")} }},
		{"no target", func(p *Plan) { p.Faults = []Fault{fault(FaultCrash, 0, 0)} }},
		{"an unknown other end", func(p *Plan) {
			p.Faults = []Fault{fault(FaultPartition, 0, 0, "n1")}
			p.Faults[0].Others = []string{"moon"}
		}},
		{"a reorg of nothing", func(p *Plan) { p.Faults = []Fault{{Kind: FaultReorg}} }},
	} {
		plan := smallPlan(3, 2)
		row.change(&plan)
		if err := plan.Validate(); err == nil {
			t.Errorf("%s is valid", row.name)
		}
		if _, err := Run(1, plan); err == nil {
			t.Errorf("%s runs", row.name)
		}
	}
}

// TestSelectorsResolveToHosts counts the hosts of each selector.
func TestSelectorsResolveToHosts(t *testing.T) {
	plan := smallPlan(3, 1)
	for _, selector := range []string{"n2", "us-east", "p3", TargetLeader, TargetFollower,
		TargetFollowers, TargetNode, TargetNodes, TargetParties} {
		plan.Faults = append(plan.Faults, fault(FaultClockSkew, time.Second, time.Second, selector))
	}
	got := map[string]int{}
	for _, injected := range simulate(t, 1, plan).Faults {
		got[fmt.Sprint(injected.Targets)] = len(injected.Hosts)
	}
	want := map[string]int{"[n2]": 1, "[us-east]": 2, "[p3]": 1, "[leader]": 1, "[follower]": 1,
		"[followers]": 2, "[node]": 1, "[nodes]": 3, "[parties]": 3}
	if fmt.Sprint(got) != fmt.Sprint(want) {
		t.Errorf("hosts %v, want %v", got, want)
	}
}
