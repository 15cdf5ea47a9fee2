package testbed

import (
	"fmt"
	"slices"

	"kmsgateway/bootstrap/devnet"
	"kmsgateway/messages"
	"kmsgateway/simulations/scenario"
	"kmsgateway/simulations/simulator"
)

const (
	// maxParties bounds the processes: each pair of hosts has one for its link.
	maxParties = 16
	// maxCiphertexts bounds the load. All are registered before the run, and must fit into the
	// chain's pool.
	maxCiphertexts = 2000
)

// Compile returns the plan of a scenario. previous is the program before a rolling upgrade, or "".
// The error names the first field that the testbed does not support.
func Compile(s scenario.Scenario, previous string) (simulator.Plan, error) {
	plan, err := s.CompileFor("the testbed", func(kind simulator.Kind) bool {
		return injectors()[kind] != nil
	})
	if err != nil {
		return plan, err
	}
	usual, load := scenario.Defaults().Chain, plan.Load
	const unsupported, finality = "the testbed does not support it", "the testbed's chain has its own"
	upgrades := has(plan, simulator.FaultUpgrade)
	for _, field := range []struct {
		refused  bool
		key, why string
	}{
		{len(plan.Topology.Nodes) > devnet.MaxNodes, "topology.nodes",
			fmt.Sprintf("the testbed has at most %d", devnet.MaxNodes)},
		{len(plan.Topology.Parties) > maxParties, "topology.parties",
			fmt.Sprintf("the testbed has at most %d", maxParties)},
		{plan.Keys.Members > 0, "keys.members", "on the testbed a dealer makes the key"},
		{plan.Chain.Safe != usual.Safe, "chain.safe", finality},
		{plan.Chain.Finalized != usual.Finalized, "chain.finalized", finality},
		{load.Requests*load.Handles > maxCiphertexts, "load.requests",
			fmt.Sprintf("the testbed has at most %d ciphertexts", maxCiphertexts)},
		{load.Numbers > 0, "load.numbers", unsupported},
		{load.Minutes > 0, "load.minutes", unsupported},
		{load.Alarms.Count > 0, "load.alarms", unsupported},
		{plan.Draws.Blocks != simulator.Fixed, "draws.blocks", unsupported},
		{plan.Policy != simulator.Policy{}, "policy", "the programs have no such settings"},
		{upgrades && previous == "", "--previous", "rolling-upgrade needs the older gateway program"},
		{!upgrades && previous != "", "--previous", "the scenario has no rolling-upgrade"},
	} {
		if field.refused {
			return plan, messages.BadConfig(field.key, field.why)
		}
	}
	return plan, nil
}

// has reports whether a plan has a fault of one of these kinds.
func has(plan simulator.Plan, kinds ...simulator.Kind) bool {
	return slices.ContainsFunc(plan.Faults, func(f simulator.Fault) bool {
		return slices.Contains(kinds, f.Kind)
	})
}

// hasDiskFaults reports whether the ledgers need a file system that can fail.
func hasDiskFaults(plan simulator.Plan) bool {
	return has(plan, simulator.FaultDiskSlow, simulator.FaultDiskFull, simulator.FaultDiskReadOnly)
}
