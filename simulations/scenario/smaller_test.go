package scenario

import (
	"slices"
	"testing"
)

func TestShrinkKeepsOnlyWhatTheFailureNeeds(t *testing.T) {
	s, err := Read("rolling-restart")
	if err != nil {
		t.Fatal(err)
	}
	s = s.WithParties(5, 7)
	s.Faults[1].Select = []string{"n3", "n2"}
	stops := func(s *Scenario, host string) bool {
		return slices.ContainsFunc(s.Faults, func(f fault) bool { return slices.Contains(f.Select, host) })
	}
	small := s.Shrink(func(s *Scenario) bool { return stops(s, "n2") && stops(s, "p3") && s.Load.Requests >= 13 })
	top := small.Topology
	if len(small.Faults) != 2 || len(small.Faults[0].Select) != 1 || len(top.Nodes) != 1 || len(top.Parties) != 3 ||
		top.Threshold != 2 || small.Load.Requests != 13 || small.Assertions.Fulfilled != 13 {
		t.Errorf("%+v", small)
	}
	if len(s.Faults) != 6 || len(s.Faults[1].Select) != 2 || len(s.Topology.Nodes) != 3 {
		t.Errorf("the original has changed: %+v", s)
	}
}
