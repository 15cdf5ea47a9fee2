package simulator

import (
	"testing"
	"time"

	"kmsgateway/messages"
)

// factsOfFirst returns the facts with a name about the request with number 1.
func factsOfFirst(h History, name messages.FactName) (found []HostFact) {
	for _, published := range h.Facts {
		if published.Fact.Name == name && published.Fact.Request.Number == 1 {
			found = append(found, published)
		}
	}
	return found
}

// TestPolicyDecidesWhoIsAskedWhenAndFromWhere has two silent parties among the first four of five.
func TestPolicyDecidesWhoIsAskedWhenAndFromWhere(t *testing.T) {
	plan := smallPlan(3, 1)
	plan.Topology.Parties = []messages.Region{"ap-south", "ap-south", "ap-south", "eu-west", "eu-west"}
	plan.Topology.Threshold = 3
	plan.Faults = []Fault{{Kind: FaultSilent, Targets: []string{"p1", "p2"}, For: 5 * time.Second}}
	plan.Policy = Policy{AskFirst: 4, AskNextAfter: 1300 * time.Millisecond, RequestsIn: "ap-south", ProxiesIn: "us-east"}
	h := simulate(t, 1, plan)
	asked := factsOfFirst(h, messages.FactShareRequested)
	if len(asked) != 5 || !asked[3].At.Equal(asked[0].At) || asked[4].At.Sub(asked[0].At) != plan.Policy.AskNextAfter ||
		asked[0].Host != "n3" {
		t.Errorf("asked: %+v", asked)
	}
	if received := factsOfFirst(h, messages.FactShareReceived); len(received) == 0 || received[0].Host != "n2" {
		t.Errorf("received: %+v", received)
	}
}

func TestPolicyDecidesRetriesAndElections(t *testing.T) {
	plan := smallPlan(3, 1)
	plan.Faults = []Fault{{Kind: FaultCrash, Targets: []string{TargetLeader}, For: time.Second},
		{Kind: FaultSilent, Targets: []string{TargetParties}, For: 25 * time.Second}}
	plan.Policy = Policy{Election: 4 * time.Second, Attempt: time.Second, FirstRetry: 2 * time.Second,
		LastRetry: 2 * time.Second}
	h := simulate(t, 1, plan)
	posted := factsOfFirst(h, messages.FactDecryptPosted)
	if len(posted) < 5 || posted[0].At.Sub(h.Began) < plan.Policy.Election {
		t.Fatalf("began at %v, posted: %+v", h.Began, posted)
	}
	for i, next := range posted[1:] {
		if pause := next.At.Sub(posted[i].At); pause > plan.Policy.Attempt+plan.Policy.LastRetry+time.Second {
			t.Errorf("%v before attempt %d", pause, i+2)
		}
	}
}
