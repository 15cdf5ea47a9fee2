package scenario

import (
	"fmt"

	"kmsgateway/messages"
	"kmsgateway/simulations/attacks"
	"kmsgateway/simulations/simulator"
)

// Compile returns the simulator's plan. It fails if the simulator does not support a fault.
func (s Scenario) Compile() (simulator.Plan, error) {
	plan, err := s.CompileFor("the simulator", func(kind simulator.Kind) bool {
		return kind != simulator.FaultUpgrade
	})
	if err != nil {
		return simulator.Plan{}, err
	}
	if err := plan.Validate(); err != nil {
		return simulator.Plan{}, messages.BadConfig(s.Name, err.Error())
	}
	return plan, nil
}

// CompileFor returns the plan for an executor. It fails if the executor does not support a fault.
func (s Scenario) CompileFor(executor string, supports func(simulator.Kind) bool) (
	simulator.Plan, error) {
	plan := simulator.Plan{Topology: s.Topology, Keys: s.Keys, Chain: s.Chain,
		Load: s.Load, Draws: s.Draws, Policy: s.Policy, Horizon: s.Horizon}
	for i, fault := range s.Faults {
		compiled := fault.compile()
		if compiled.Kind == "" || !supports(compiled.Kind) {
			return simulator.Plan{}, messages.BadConfig(fmt.Sprintf("faults[%d].mode", i),
				fmt.Sprintf("%s does not support the fault %s", executor, fault.Mode))
		}
		plan.Faults = append(plan.Faults, compiled)
	}
	return plan, nil
}

// compile converts one fault. A file gives its end, a plan its duration; 0 means neither.
func (f fault) compile() simulator.Fault {
	spec := modes()[f.Mode]
	compiled := simulator.Fault{Kind: spec.kind, At: f.From, Targets: f.Select, Others: f.Others,
		Depth: f.Depth, Keep: f.Keep, Attack: attacks.All()[f.Strategy]}
	if f.To > 0 {
		compiled.For = f.To - f.From
	}
	switch f.Direction {
	case out:
		compiled.Direction = simulator.DirectionOut
	case in:
		compiled.Direction = simulator.DirectionIn
	}
	if spec.links {
		compiled.Link = simulator.Link{Delay: f.Delay, Jitter: f.Jitter, Loss: f.Loss}
	} else {
		compiled.Delay = f.Delay
	}
	return compiled
}
