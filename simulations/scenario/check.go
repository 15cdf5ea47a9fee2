package scenario

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"kmsgateway/crypto/threshold"
	"kmsgateway/messages"
	"kmsgateway/simulations/attacks"
	"kmsgateway/simulations/invariants"
	"kmsgateway/simulations/simulator"
)

// problem is an invalid value at a key.
type problem struct{ key, text string }

func invalid(key, format string, arguments ...any) *problem {
	return &problem{key, fmt.Sprintf(format, arguments...)}
}

// check checks the relations between values. It returns nil if they are valid.
func (s Scenario) check() *problem {
	t := s.Topology
	var names []string
	for i, node := range t.Nodes {
		key := fmt.Sprintf("topology.nodes[%d].name", i)
		if slices.Contains(names, node.Name) {
			return invalid(key, "node name %s is not unique", node.Name)
		}
		if s.reserved(node.Name) {
			return invalid(key, "%s is reserved for select", node.Name)
		}
		names = append(names, node.Name)
	}
	if s.Keys.Members > len(t.Parties) {
		return invalid("keys.members", "%d, and topology.parties has %d", s.Keys.Members, len(t.Parties))
	}
	members := cmp.Or(s.Keys.Members, len(t.Parties))
	if err := threshold.Validate(t.Threshold, members, false); err != nil {
		return invalid("topology.threshold", "%v", err)
	}
	for i, link := range t.Links {
		for _, end := range []struct {
			key    string
			region messages.Region
		}{{"from", link.From}, {"to", link.To}} {
			if !s.isRegion(string(end.region)) {
				return invalid(fmt.Sprintf("topology.links[%d].%s", i, end.key),
					"unknown region %s", end.region)
			}
		}
	}
	if s.Chain.Safe > s.Chain.Finalized {
		return invalid("chain.safe", "a block cannot be finalized before it is safe")
	}
	if p := cmp.Or(s.checkDraws(), s.checkPolicy()); p != nil {
		return p
	}
	if p := s.checkTallies(); p != nil {
		return p
	}
	alarms := s.Load.Alarms
	if last := alarms.DueAfter(alarms.Count - 1); alarms.Count > 0 && last >= s.Horizon {
		return invalid("load.alarms.due", "the last alarm is due at %v, and the run ends at %v", last,
			s.Horizon)
	}
	if load := s.Load.Requests + s.Load.Tallies.Count + alarms.Count; s.Assertions.Fulfilled > load {
		return invalid("assertions.fulfilled", "the load has only %d requests", load)
	}
	for i, number := range s.Assertions.Checked {
		if !slices.ContainsFunc(invariants.All(), func(i invariants.Invariant) bool {
			return i.Number == number
		}) {
			return invalid(fmt.Sprintf("assertions.checked[%d]", i), "unknown invariant %d", number)
		}
	}
	for i, fault := range s.Faults {
		if p := s.checkFault(fault); p != nil {
			return invalid(fmt.Sprintf("faults[%d].%s", i, p.key), "%s", p.text)
		}
	}
	return nil
}

// checkDraws refuses a distribution that would always give the same value.
func (s Scenario) checkDraws() *problem {
	switch d := s.Draws; {
	case d.Handles != simulator.Fixed && s.Load.Handles == 1:
		return invalid("draws.handles", "a request has at least 1 handle: set load.handles to more")
	case d.Blocks != simulator.Fixed && s.Chain.Period == time.Second:
		return invalid("draws.blocks", "blocks are at least 1s apart: set chain.period to more")
	case d.Faults != simulator.Fixed && d.Shift == 0:
		return invalid("draws.faults", "set draws.shift, the mean delay of a fault")
	default:
		return nil
	}
}

// checkPolicy refuses a policy that nodes cannot follow.
func (s Scenario) checkPolicy() *problem {
	p, t := s.Policy, s.Topology
	empty := func(region messages.Region) bool {
		return region != "" &&
			!slices.ContainsFunc(t.Nodes, func(n simulator.NodePlan) bool { return n.Region == region })
	}
	switch {
	case p.AskFirst != 0 && (p.AskFirst < t.Threshold || p.AskFirst > len(t.Parties)):
		return invalid("policy.ask_first", "want %d to %d, have %d", t.Threshold, len(t.Parties),
			p.AskFirst)
	case p.LastRetry != 0 && p.LastRetry < p.FirstRetry:
		return invalid("policy.last_retry", "%v is less than first_retry", p.LastRetry)
	case empty(p.RequestsIn):
		return invalid("policy.requests_in", "no node is in %s", p.RequestsIn)
	case empty(p.ProxiesIn):
		return invalid("policy.proxies_in", "no node is in %s", p.ProxiesIn)
	default:
		return nil
	}
}

func (s Scenario) checkTallies() *problem {
	t := s.Load.Tallies
	switch last := t.ClosesAfter(t.Count - 1); {
	case t.Count == 0:
		return nil
	case s.Keys.Members == 0:
		return invalid("load.tallies.count", "a dealer makes no key for tallies: set keys.members")
	case last >= s.Horizon:
		return invalid("load.tallies.closes", "the last tally closes at %v, and the run ends at %v", last,
			s.Horizon)
	}
	return nil
}

func (s Scenario) checkFault(f fault) *problem {
	spec, known := modes()[f.Mode]
	if !known {
		return invalid("mode", "want one of %s, have %s", strings.Join(modeNames(), ", "), f.Mode)
	}
	if f.To != 0 && f.To <= f.From {
		return invalid("to", "%v is not after %v", f.To, f.From)
	}
	if f.From >= s.Horizon || f.To > s.Horizon {
		return invalid("from", "the run ends at %v", s.Horizon)
	}
	if p := f.checkKeys(spec); p != nil {
		return p
	}
	for i, selector := range f.Select {
		if text := s.checkSelector(selector, spec.target); text != "" {
			return invalid(fmt.Sprintf("select[%d]", i), "%s", text)
		}
	}
	if f.Mode == modeResharing {
		if text := s.checkMembers(f.Select); text != "" {
			return invalid("select", "%s", text)
		}
	}
	for i, selector := range f.Others {
		if text := s.checkSelector(selector, hosts); text != "" {
			return invalid(fmt.Sprintf("others[%d]", i), "%s", text)
		}
	}
	return nil
}

// checkMembers returns why the key cannot be handed over to parties, "" if it can.
func (s Scenario) checkMembers(selected []string) string {
	if s.Keys.Members == 0 {
		return "a dealer has made the key: set keys.members"
	}
	members := len(selected)
	switch {
	case slices.Contains(selected, simulator.TargetParties):
		members = len(s.Topology.Parties)
	case slices.Contains(selected, simulator.TargetNewParties):
		members += len(s.Topology.Parties) - s.Keys.Members - 1
	}
	if err := threshold.Validate(s.Topology.Threshold, members, false); err != nil {
		return err.Error()
	}
	return ""
}

// checkKeys checks that a fault has the keys that its mode needs, and none that it ignores.
func (f fault) checkKeys(spec modeSpec) *problem {
	for _, p := range []struct {
		key                string
		set                bool
		required, accepted bool
	}{
		{"select", len(f.Select) > 0, spec.target != noTarget, spec.target != noTarget},
		{"to", f.To != 0, false, !spec.instant},
		{"others", len(f.Others) > 0, false, spec.links},
		{"direction", f.Direction != "", false, spec.links},
		{"delay", f.Delay != 0, spec.delay, spec.delay},
		{"jitter", f.Jitter != 0, false, spec.jitter},
		{"loss", f.Loss != 0, spec.loss, spec.loss},
		{"depth", f.Depth != 0, spec.depth, spec.depth},
		{"keep", f.Keep, false, spec.depth},
		{"strategy", f.Strategy != "", f.Mode == modeAttack, f.Mode == modeAttack},
	} {
		if p.required && !p.set {
			return invalid(p.key, "required by %s", f.Mode)
		}
		if p.set && !p.accepted {
			return invalid(p.key, "not used by %s", f.Mode)
		}
	}
	if known := attacks.All(); f.Strategy != "" && known[f.Strategy] == nil {
		return invalid("strategy", "want one of %s, have %s; make sim-bin ATTACKS=FOLDER adds your own",
			strings.Join(slices.Sorted(maps.Keys(known)), ", "), f.Strategy)
	}
	if f.Delay < 0 && f.Mode != modeClockSkew {
		return invalid("delay", "want min 0, have %v", f.Delay)
	}
	return nil
}

// reserved reports whether a name cannot be a node's, because it selects other hosts.
func (s Scenario) reserved(name string) bool {
	return slices.Contains(nodeSelectors(), name) || s.isParty(name) || s.isRegion(name)
}

// nodeSelectors select nodes by their role.
func nodeSelectors() []string {
	return []string{simulator.TargetLeader, simulator.TargetFollower, simulator.TargetFollowers,
		simulator.TargetNode, simulator.TargetNodes}
}

// isNode reports whether a name selects nodes, by name or role.
func (s Scenario) isNode(name string) bool {
	return slices.Contains(nodeSelectors(), name) ||
		slices.ContainsFunc(s.Topology.Nodes, func(n simulator.NodePlan) bool {
			return n.Name == name
		})
}

// isParty reports whether a name selects parties, by name or role.
func (s Scenario) isParty(name string) bool {
	for i := range s.Topology.Parties {
		if name == simulator.PartyName(messages.PartyIndex(i+1)) {
			return true
		}
	}
	return name == simulator.TargetParties || name == simulator.TargetSpareParties ||
		name == simulator.TargetNewParties
}

// isRegion reports whether a region has nodes or parties.
func (s Scenario) isRegion(name string) bool {
	region := messages.Region(name)
	return slices.Contains(s.Topology.Parties, region) ||
		slices.ContainsFunc(s.Topology.Nodes, func(n simulator.NodePlan) bool {
			return n.Region == region
		})
}

// checkSelector returns why a name cannot select targets of a kind, "" if it can.
func (s Scenario) checkSelector(name string, target targetKind) string {
	node, party, region := s.isNode(name), s.isParty(name), s.isRegion(name)
	switch {
	case !node && !party && !region:
		return fmt.Sprintf("unknown target %s", name)
	case target == nodes && !node:
		return fmt.Sprintf("%s is not a node, and this fault affects nodes", name)
	case target == parties && !party:
		return fmt.Sprintf("%s is not a party, and this fault affects parties", name)
	default:
		return ""
	}
}
