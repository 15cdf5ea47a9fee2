package simulator

import (
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	"kmsgateway/messages"
	"kmsgateway/simulations/invariants"
)

const (
	// bound is the max time from the last fault to the end of every request: twice the dispatcher's
	// max backoff, since the first retry may meet open circuit breakers, and some seconds for the
	// rest.
	bound = 150 * time.Second
	// supersedeDistance is how many blocks a submitter waits before it sends a request again that
	// another node has sent.
	supersedeDistance = 10
)

// smallPlan has three parties in three regions.
func smallPlan(nodes, requests int) Plan {
	regions := []messages.Region{"eu-west", "us-east", "ap-south"}
	p := Plan{Topology: Topology{Parties: regions, Threshold: 2,
		Near: Link{Delay: 500 * time.Microsecond, Jitter: 500 * time.Microsecond},
		Far:  Link{Delay: 5 * time.Millisecond, Jitter: 5 * time.Millisecond}},
		Chain:   ChainPlan{Nodes: 1, Parties: 1},
		Load:    Load{Requests: requests, Every: time.Second},
		Horizon: 5 * time.Minute}
	for i := range nodes {
		p.Topology.Nodes = append(p.Topology.Nodes, NodePlan{Name: fmt.Sprintf("n%d", i+1),
			Region: regions[i%len(regions)]})
	}
	return p
}

// simulate runs a plan and checks the invariants.
func simulate(t *testing.T, seed uint64, plan Plan) (h History) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		var err error
		if h, err = Run(seed, plan); err != nil {
			t.Fatal(err)
		}
	})
	checkHistory(t, seed, plan, h)
	return h
}

func checkHistory(t *testing.T, seed uint64, plan Plan, h History) {
	t.Helper()
	evidence := h.Evidence()
	evidence.Bound, evidence.SupersedeDistance = bound, supersedeDistance
	for _, verdict := range invariants.Evaluate(evidence) {
		for _, violation := range verdict.Violations {
			t.Errorf("seed %d: %s", seed, violation)
		}
		if verdict.Status == invariants.NotChecked {
			t.Errorf("seed %d: invariant %d: %s", seed, verdict.Invariant, verdict.Missing)
		}
	}
	for _, text := range h.Errors {
		t.Errorf("seed %d: simulator error: %s", seed, text)
	}
	if len(h.Submitted) != plan.Load.Requests+plan.Load.Tallies.Count+plan.Load.Alarms.Count {
		t.Errorf("seed %d: %d requests submitted", seed, len(h.Submitted))
	}
}

func TestNodesSettle(t *testing.T) {
	for _, nodes := range []int{1, 3, 5} {
		t.Run(fmt.Sprint(nodes), func(t *testing.T) {
			plan := smallPlan(nodes, 8)
			plan.Load.Quorum, plan.Load.Handles = 3, 2
			plan.Load.Alarms = AlarmPlan{Count: 3, Due: 3 * time.Second, Every: time.Second}
			h := simulate(t, 1, plan)
			if took := h.Ended.Sub(h.Began); took > 15*time.Second {
				t.Errorf("took %v", took)
			}
			if len(h.Ledgers) != nodes || len(h.Mined) == 0 || len(h.Ledgers[0].Entries) == 0 {
				t.Errorf("%d ledgers, %d transactions", len(h.Ledgers), len(h.Mined))
			}
		})
	}
}

// TestRegionOutageWithSevenParties has four of seven parties sign. Any one of the three regions may
// fail.
func TestRegionOutageWithSevenParties(t *testing.T) {
	for seed, region := range []messages.Region{"eu-west", "us-east", "ap-south"} {
		plan := smallPlan(5, 12)
		plan.Topology.Threshold = 4
		plan.Topology.Parties = []messages.Region{"eu-west", "eu-west", "eu-west", "us-east",
			"us-east", "ap-south", "ap-south"}
		plan.Faults = []Fault{{At: 3 * time.Second, For: 12 * time.Second, Kind: FaultOutage,
			Targets: []string{string(region)}}}
		h := simulate(t, uint64(seed), plan)
		if n := len(factsDuring(h, 0, messages.FactRequestClosed)); n == 0 {
			t.Errorf("no request ends without %s", region)
		}
	}
}
