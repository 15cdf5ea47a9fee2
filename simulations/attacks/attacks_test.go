package attacks

import (
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"kmsgateway/messages"
	"kmsgateway/simulations/invariants"
	"kmsgateway/simulations/simulator"
)

// TestAttacksShowAndBreakNoInvariant runs each attack for 12 s. Each party is the nearest for one node.
func TestAttacksShowAndBreakNoInvariant(t *testing.T) {
	const lasts = 12 * time.Second
	parties := []string{"p1", "p2"}
	for _, row := range []struct {
		name    string
		hosts   []string
		blamed  []messages.PartyIndex
		slowest time.Duration // at least; a request without faults takes 3 s at most
	}{
		{"withhold", []string{simulator.TargetParties}, nil, lasts},
		{"delay", []string{simulator.TargetParties}, nil, 3500 * time.Millisecond},
		{"equivocate", parties[:1], []messages.PartyIndex{1}, 0},
		{"lie-to-one", parties[1:], []messages.PartyIndex{2}, 0},
		{"collude", parties, []messages.PartyIndex{1, 2}, 0},
		{"stay-in-office", []string{simulator.TargetLeader}, nil, lasts - time.Second},
	} {
		t.Run(row.name, func(t *testing.T) {
			link := simulator.Link{Delay: time.Millisecond}
			plan := simulator.Plan{Horizon: 5 * time.Minute, Chain: simulator.ChainPlan{Nodes: 1, Parties: 1},
				Topology: simulator.Topology{Parties: []messages.Region{"a", "b", "c", "c", "c"}, Threshold: 3,
					Nodes: []simulator.NodePlan{{Name: "n1", Region: "a"}, {Name: "n2", Region: "b"}, {Name: "n3", Region: "c"}},
					Near:  link, Far: link},
				Load: simulator.Load{Requests: 8, Every: time.Second},
				Faults: []simulator.Fault{{Kind: simulator.FaultAttack, Attack: All()[row.name], Targets: row.hosts,
					For: lasts}}}
			if row.blamed != nil { // the liars' shares are among the first
				plan.Policy.AskFirst, plan.Topology.Near.Delay, plan.Topology.Far.Delay = 5, 0, 0
				plan.Faults = append(plan.Faults, simulator.Fault{Kind: simulator.FaultSlow, Targets: []string{"c"},
					Delay: 50 * time.Millisecond, For: lasts})
			}
			var h simulator.History
			synctest.Test(t, func(t *testing.T) {
				var err error
				if h, err = simulator.Run(1, plan); err != nil {
					t.Fatal(err)
				}
			})
			evidence := h.Evidence()
			if violations := invariants.Violations(evidence); len(violations) > 0 || len(h.Outcomes) != 8 {
				t.Errorf("%d outcomes, %v", len(h.Outcomes), violations)
			}
			var blamed []messages.PartyIndex
			for _, fact := range evidence.Facts {
				if fact.Name == messages.FactPartyBlamed {
					blamed = append(blamed, fact.Party)
				}
			}
			var slowest time.Duration
			for _, times := range evidence.RequestTimes {
				slowest = max(slowest, times.Ended.Sub(times.Submitted))
			}
			slices.Sort(blamed)
			if blamed = slices.Compact(blamed); !slices.Equal(blamed, row.blamed) || slowest < row.slowest {
				t.Errorf("blamed %v, and the slowest request took %v", blamed, slowest)
			}
		})
	}
}
