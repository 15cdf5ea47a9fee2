package scenario

import (
	"time"

	"kmsgateway/cluster/ledger"
	"kmsgateway/simulations/invariants"
	"kmsgateway/simulations/simulator"
)

// Scenario is a scenario file. Times count from when the cluster is ready. descriptions documents
// the keys, in the published schema.
type Scenario struct {
	Name       string              `yaml:"name" validate:"required,label"`
	About      string              `yaml:"about,omitempty" validate:"max=500"`
	Topology   simulator.Topology  `yaml:"topology"`
	Keys       simulator.KeyPlan   `yaml:"keys"`
	Chain      simulator.ChainPlan `yaml:"chain"`
	Load       simulator.Load      `yaml:"load"`
	Faults     []fault             `yaml:"faults,omitempty" validate:"max=256,dive"`
	Draws      simulator.Draws     `yaml:"draws"`
	Policy     simulator.Policy    `yaml:"policy"`
	Assertions Assertions          `yaml:"assertions"`
	Horizon    time.Duration       `yaml:"horizon" validate:"min=1s,max=24h"`
	Seeds      seeds               `yaml:"seeds"`
}

// direction is the direction in which a link fails, seen from the selected hosts.
type direction string

// The directions.
const (
	both direction = "both"
	out  direction = "out"
	in   direction = "in"
)

// fault is one fault. Of the keys from Others on, a mode accepts only those that it uses.
type fault struct {
	Select    []string      `yaml:"select,omitempty" validate:"max=64,dive,label"`
	Mode      mode          `yaml:"mode" validate:"required"`
	From      time.Duration `yaml:"from" validate:"min=0,max=24h"`
	To        time.Duration `yaml:"to,omitempty" validate:"min=0,max=24h"`
	Others    []string      `yaml:"others,omitempty" validate:"max=64,dive,label"`
	Direction direction     `yaml:"direction,omitempty" validate:"omitempty,oneof=both out in"`
	Delay     time.Duration `yaml:"delay,omitempty" validate:"min=-1h,max=1h"`
	Jitter    time.Duration `yaml:"jitter,omitempty" validate:"min=0,max=1h"`
	Loss      float64       `yaml:"loss,omitempty" validate:"min=0,max=1"`
	Depth     int           `yaml:"depth,omitempty" validate:"min=0,max=1000"`
	Keep      bool          `yaml:"keep,omitempty"`
	Strategy  string        `yaml:"strategy,omitempty" validate:"omitempty,label"`
}

// Assertions are what a run must achieve besides the invariants.
type Assertions struct {
	Bound      time.Duration `yaml:"bound" validate:"min=0,max=24h"`
	Supersedes uint64        `yaml:"supersede_blocks" validate:"min=1,max=100000"`
	Checked    []int         `yaml:"checked" validate:"max=16"`
	Fulfilled  int           `yaml:"fulfilled" validate:"min=0,max=100000"`
	P99        time.Duration `yaml:"p99,omitempty" validate:"min=0,max=24h"`
}

// WithParties returns the scenario with a key of n parties, of which t must sign. They are in the
// same regions, in turn. If the key is handed over to new parties, there are n of these too.
func (s Scenario) WithParties(t, n int) Scenario {
	regions := s.Topology.Parties
	total := n
	if s.Keys.Members > 0 {
		if len(regions) > s.Keys.Members {
			total = 2 * n
		}
		s.Keys.Members = n
	}
	s.Topology.Threshold, s.Topology.Parties = t, nil
	for i := range total {
		s.Topology.Parties = append(s.Topology.Parties, regions[i%len(regions)])
	}
	return s
}

// seeds are the seeds of a sweep.
type seeds struct {
	First uint64 `yaml:"first"`
	Count int    `yaml:"count" validate:"min=1,max=100000"`
}

// allInvariants returns the numbers of all invariants.
func allInvariants() (numbers []int) {
	for _, invariant := range invariants.All() {
		numbers = append(numbers, invariant.Number)
	}
	return numbers
}

// Defaults returns the values of keys that a file leaves out.
func Defaults() Scenario {
	return Scenario{
		Topology: simulator.Topology{Voters: 3, Profile: ledger.ProfileLAN,
			Near: simulator.Link{Delay: 500 * time.Microsecond, Jitter: 500 * time.Microsecond},
			Far:  simulator.Link{Delay: 20 * time.Millisecond, Jitter: 5 * time.Millisecond}},
		Keys:  simulator.KeyPlan{Refresh: 100 * time.Second},
		Chain: simulator.ChainPlan{Period: time.Second, Safe: 4, Finalized: 8, Nodes: 1, Parties: 1},
		Load: simulator.Load{Every: time.Second, Handles: 1, Tallies: simulator.TallyPlan{
			Ballots: 10, Closes: 30 * time.Second, Every: 10 * time.Second},
			Alarms: simulator.AlarmPlan{Due: 30 * time.Second, Every: 10 * time.Second}},
		Draws: simulator.Draws{Arrivals: simulator.Fixed, Handles: simulator.Fixed,
			Blocks: simulator.Fixed, Faults: simulator.Fixed},
		Assertions: Assertions{Bound: time.Minute, Supersedes: 10, Checked: allInvariants()},
		Horizon:    5 * time.Minute,
		Seeds:      seeds{First: 1, Count: 1},
	}
}
