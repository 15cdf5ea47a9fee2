package simulator

import (
	"errors"
	"fmt"
	"time"

	"kmsgateway/cluster/ledger"
	"kmsgateway/messages"
)

// Plan describes a run. Its times count from when the cluster is ready.
type Plan struct {
	Topology Topology
	Keys     KeyPlan
	Chain    ChainPlan
	Load     Load
	Permits  int // user decryptions of one handle each, at the same interval as requests
	Faults   []Fault
	Draws    Draws
	Policy   Policy
	// Horizon is the max duration of the run. It ends earlier once the load is submitted, all faults
	// are over and every request has ended.
	Horizon time.Duration
}

// Topology describes nodes, parties and the links between their regions. Scenario files contain it,
// as they do ChainPlan and Load.
type Topology struct {
	Nodes     []NodePlan        `yaml:"nodes" validate:"min=1,max=32,dive"`
	Parties   []messages.Region `yaml:"parties" validate:"min=1,max=64,dive,label"`
	Threshold int               `yaml:"threshold" validate:"min=1,max=64"`
	Voters    int               `yaml:"voters" validate:"oneof=3 5"` // 0 means 3
	Profile   ledger.Profile    `yaml:"profile" validate:"oneof=lan wan"`
	Near      Link              `yaml:"near"`
	Far       Link              `yaml:"far"`
	Links     []regionLink      `yaml:"links,omitempty" validate:"max=256,dive"`
}

// NodePlan describes one node.
type NodePlan struct {
	Name   string          `yaml:"name" validate:"required,label"`
	Region messages.Region `yaml:"region" validate:"required,label"`
}

// Link describes one direction of a network link.
type Link struct {
	Delay  time.Duration `yaml:"delay" validate:"min=0,max=1m"`
	Jitter time.Duration `yaml:"jitter,omitempty" validate:"min=0,max=1m"` // max extra delay
	// Loss is the share of lost packets. Reliable messages are sent again, which takes time.
	Loss float64 `yaml:"loss,omitempty" validate:"min=0,max=1"`
}

// regionLink is the link from one region to another.
type regionLink struct {
	From messages.Region `yaml:"from" validate:"required,label"`
	To   messages.Region `yaml:"to" validate:"required,label"`
	Link `yaml:",inline"`
}

// ChainPlan configures the chain.
type ChainPlan struct {
	Period    time.Duration   `yaml:"period" validate:"min=1s,max=1m"`     // 0 means 1 s
	Safe      messages.Height `yaml:"safe" validate:"min=1,max=1000"`      // 0 means 4
	Finalized messages.Height `yaml:"finalized" validate:"min=1,max=1000"` // 0 means 8
	Nodes     messages.Height `yaml:"nodes" validate:"max=1000"`
	Parties   messages.Height `yaml:"parties" validate:"max=1000"`
}

// Load is an open loop: requests come at their times, whether or not earlier ones have ended.
type Load struct {
	Requests int           `yaml:"requests" validate:"min=1,max=100000"`
	Every    time.Duration `yaml:"every" validate:"min=1ms,max=1h"`
	Handles  int           `yaml:"handles" validate:"min=1,max=16"` // 0 means 1
	Quorum   int           `yaml:"quorum" validate:"min=0,max=100000"`
	Numbers  int           `yaml:"numbers" validate:"min=0,max=100000"`
	Minutes  int           `yaml:"minutes" validate:"min=0,max=1000"`
	Tallies  TallyPlan     `yaml:"tallies"`
	Alarms   AlarmPlan     `yaml:"alarms"`
}

// Proof returns what the n-th request asks for, from 0 on.
func (l Load) Proof(n int) messages.Proof {
	if l.Quorum > 0 && (n+1)%l.Quorum == 0 {
		return messages.ProofQuorum
	}
	return messages.ProofOpening
}

// Kind names a fault.
type Kind string

// The faults, with the targets and the fields of Fault that each one needs.
const (
	FaultCrash        Kind = "crash"          // nodes, parties; they restart afterwards
	FaultStop         Kind = "stop"           // nodes: graceful stop; they restart afterwards
	FaultFreeze       Kind = "freeze"         // nodes, parties
	FaultPartition    Kind = "partition"      // Targets from Others, by Direction
	FaultDegrade      Kind = "degrade"        // adds Link between Targets and Others, by Direction
	FaultOutage       Kind = "outage"         // all hosts of regions: crashed and disconnected
	FaultDiskSlow     Kind = "disk-slow"      // nodes, Delay
	FaultDiskFull     Kind = "disk-full"      // nodes
	FaultDiskReadOnly Kind = "disk-read-only" // nodes
	FaultPowerLoss    Kind = "power-loss"     // nodes, parties: a crash that loses what was not synced
	FaultSyncError    Kind = "sync-error"     // nodes, parties: the next sync fails; has no duration
	FaultClockSkew    Kind = "clock-skew"     // nodes, parties; Delay is added to their clocks
	FaultSilent       Kind = "silent"         // parties do not respond
	FaultSlow         Kind = "slow"           // parties, Delay
	FaultWrong        Kind = "wrong-share"    // parties
	FaultEpoch        Kind = "other-epoch"    // parties
	FaultReplay       Kind = "replay"         // parties return the response to an earlier call
	faultHalf         Kind = "half"           // parties return half of a response
	FaultReorg        Kind = "reorg"          // Depth, Keep; has no duration
	FaultTimeJump     Kind = "time-jump"      // Delay is added to block times; has no duration
	FaultPause        Kind = "pause"          // governance pauses all releases
	FaultDeny         Kind = "deny"           // governance puts the app on the deny list
	FaultStuck        Kind = "stuck"          // nodes: their transactions stay in the pool
	FaultFeeSpike     Kind = "fee-spike"      // gas costs a thousand times as much
	FaultRPCDown      Kind = "rpc-down"       // endpoints of nodes and parties
	FaultRPCLag       Kind = "rpc-lag"        // endpoints of nodes and parties, Delay
	FaultRPCHang      Kind = "rpc-hang"       // endpoints of nodes and parties
	FaultRPCOmit      Kind = "rpc-omit"       // endpoints of nodes leave out logs
	FaultRPCForeign   Kind = "rpc-foreign"    // endpoints of nodes and parties serve another chain
	FaultAttack       Kind = "attack"         // nodes, parties; Attack
	FaultReshare      Kind = "resharing"      // parties get the key; has no duration
	FaultUpgrade      Kind = "upgrade"        // nodes, parties; has no duration; on the testbed only
)

// direction is the direction in which a link fails, seen from a fault's Targets.
type direction string

// The directions.
const (
	directionBoth direction = ""
	DirectionOut  direction = "out"
	DirectionIn   direction = "in"
)

// Selectors that Targets and Others may contain besides names of nodes ("n1"), parties ("p1") and
// regions. They are resolved when the fault begins.
const (
	TargetLeader    = "leader"
	TargetFollower  = "follower" // a random one
	TargetFollowers = "followers"
	TargetNode      = "node" // a random one
	TargetNodes     = "nodes"
	TargetParties   = "parties"
	// TargetSpareParties are the last of the key's first parties, as many as may fail.
	TargetSpareParties = "spare-parties"
	// TargetNewParties are those that have no share until the key is handed over to them.
	TargetNewParties = "new-parties"
)

// Fault is one planned fault.
type Fault struct {
	At        time.Duration
	For       time.Duration // 0 means until the end of the run
	Kind      Kind
	Targets   []string
	Others    []string // the other end of links; empty means all other hosts
	Direction direction
	Link      Link
	Delay     time.Duration
	Depth     int
	Keep      bool
	Attack    Attack
}

// ofChain reports whether the fault concerns the chain and no host.
func (f Fault) ofChain() bool {
	return f.Kind == FaultReorg || f.Kind == FaultPause || f.Kind == FaultDeny ||
		f.Kind == FaultTimeJump
}

// ends returns when the fault is over, false if it lasts until the end of the run.
func (f Fault) ends() (time.Duration, bool) {
	return f.At + f.For, f.For > 0 || f.Kind == FaultReorg || f.Kind == FaultReshare ||
		f.Kind == FaultSyncError || f.Kind == FaultTimeJump || f.Kind == FaultUpgrade
}

// PartyName returns the host name of a party.
func PartyName(index messages.PartyIndex) string { return fmt.Sprintf("p%d", index) }

// Healed returns when the last fault is over, false if one lasts until the end of the run.
func (p Plan) Healed() (last time.Duration, all bool) {
	all = true
	for _, fault := range p.Faults {
		end, over := fault.ends()
		last, all = max(last, end), all && over
	}
	return last, all
}

// Validate checks the relations between the fields of a plan.
func (p Plan) Validate() error {
	t := p.Topology
	switch {
	case len(t.Nodes) == 0:
		return errors.New("topology: no node")
	case t.Threshold < 1 || t.Threshold > len(t.Parties):
		return fmt.Errorf("topology: threshold %d of %d parties", t.Threshold, len(t.Parties))
	case p.Keys.Members > len(t.Parties):
		return fmt.Errorf("keys: %d members of %d parties", p.Keys.Members, len(t.Parties))
	case p.Load.Tallies.Count > 0 && p.Keys.Members == 0:
		return errors.New("load: a dealer makes no key for tallies")
	case p.Load.Requests > 1 && p.Load.Every <= 0:
		return errors.New("load: every must be positive")
	case p.Horizon <= 0:
		return errors.New("horizon must be positive")
	}
	names := map[string]bool{}
	for _, node := range t.Nodes {
		if node.Name == "" || names[node.Name] {
			return fmt.Errorf("topology: node name %q is empty or not unique", node.Name)
		}
		names[node.Name] = true
	}
	for i, fault := range p.Faults {
		if err := p.check(fault); err != nil {
			return fmt.Errorf("faults[%d]: %w", i, err)
		}
	}
	return nil
}

func (p Plan) check(f Fault) error {
	if f.Kind == FaultReorg && f.Depth < 1 {
		return errors.New("a reorg needs a depth")
	}
	if f.Kind == FaultAttack && f.Attack == nil {
		return errors.New("an attack needs a strategy")
	}
	if f.ofChain() || f.Kind == FaultFeeSpike {
		return nil
	}
	if _, known := injectors()[f.Kind]; !known && f.Kind != FaultReshare {
		return fmt.Errorf("unknown fault %q", f.Kind)
	}
	if f.Kind == FaultReshare && p.Keys.Members == 0 {
		return errors.New("a dealer's key cannot be handed over")
	}
	if len(f.Targets) == 0 {
		return fmt.Errorf("%s: no targets", f.Kind)
	}
	for _, name := range append(append([]string{}, f.Targets...), f.Others...) {
		if !p.knows(name) {
			return fmt.Errorf("%s: unknown target %q", f.Kind, name)
		}
	}
	return nil
}

// knows reports whether a name selects hosts.
func (p Plan) knows(name string) bool {
	switch name {
	case TargetLeader, TargetFollower, TargetFollowers, TargetNode, TargetNodes, TargetParties,
		TargetSpareParties, TargetNewParties:
		return true
	}
	for _, node := range p.Topology.Nodes {
		if name == node.Name || name == string(node.Region) {
			return true
		}
	}
	for i, region := range p.Topology.Parties {
		if name == PartyName(messages.PartyIndex(i+1)) || name == string(region) {
			return true
		}
	}
	return false
}
