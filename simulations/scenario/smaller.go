package scenario

import (
	"fmt"
	"slices"
)

// Shrink returns a scenario from which no single fault, target, node, party, tally or request can
// be removed without that fails becomes false. fails may change the seed of its argument.
func (s Scenario) Shrink(fails func(*Scenario) bool) Scenario {
	steps := []func(Scenario) []Scenario{Scenario.fewerFaults, Scenario.fewerRequests,
		Scenario.fewerHosts}
	for next, idle := 0, 0; idle < len(steps); {
		shrunk := false
		for _, smaller := range steps[next](s) {
			if shrunk = smaller.check() == nil && fails(&smaller); shrunk {
				s, idle = smaller, 0
				break
			}
		}
		if !shrunk {
			next, idle = (next+1)%len(steps), idle+1
		}
	}
	return s
}

// Size names what Shrink makes smaller.
func (s Scenario) Size() string {
	return fmt.Sprintf("faults: %d, nodes: %d, parties: %d, requests: %d", len(s.Faults),
		len(s.Topology.Nodes), len(s.Topology.Parties), s.Load.Requests+s.Load.Tallies.Count)
}

// without returns a copy of a list without the elements from one index to before another.
func without[T any](list []T, from, to int) []T {
	return slices.Concat(list[:from], list[min(to, len(list)):])
}

// fewerFaults removes all faults, a half, a quarter and so on, as delta debugging does (Zeller and
// Hildebrandt, IEEE Transactions on Software Engineering 28(2), 2002). Then it removes targets.
func (s Scenario) fewerFaults() (all []Scenario) {
	for size := len(s.Faults); size > 0; size /= 2 {
		for from := 0; from < len(s.Faults); from += size {
			smaller := s
			smaller.Faults = without(s.Faults, from, from+size)
			all = append(all, smaller)
		}
	}
	for i, f := range s.Faults {
		for target := range f.Select {
			smaller := s
			smaller.Faults = slices.Clone(s.Faults)
			smaller.Faults[i].Select = without(f.Select, target, target+1)
			all = append(all, smaller)
		}
	}
	return all
}

// fewerRequests removes the last tally, or the last requests: all but one, a half of these and so
// on. As many fewer must be fulfilled.
func (s Scenario) fewerRequests() (all []Scenario) {
	remove := func(requests, tallies int) {
		smaller := s
		smaller.Load.Requests -= requests
		smaller.Load.Tallies.Count -= tallies
		smaller.Assertions.Fulfilled = max(0, s.Assertions.Fulfilled-requests-tallies)
		all = append(all, smaller)
	}
	if s.Load.Tallies.Count > 0 {
		remove(0, 1)
	}
	for n := s.Load.Requests - 1; n > 0; n /= 2 {
		remove(n, 0)
	}
	return all
}

// fewerHosts removes a node, or the last party: alone, or with one of the threshold.
func (s Scenario) fewerHosts() (all []Scenario) {
	t := s.Topology
	for i := len(t.Nodes) - 1; i >= 0 && len(t.Nodes) > 1; i-- {
		smaller := s
		smaller.Topology.Nodes = without(t.Nodes, i, i+1)
		all = append(all, smaller)
	}
	for _, threshold := range []int{t.Threshold, t.Threshold - 1} {
		smaller := s
		smaller.Topology.Parties, smaller.Topology.Threshold = t.Parties[:len(t.Parties)-1], threshold
		smaller.Keys.Members = min(s.Keys.Members, len(t.Parties)-1)
		all = append(all, smaller)
	}
	return all
}
