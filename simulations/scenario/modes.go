package scenario

import (
	"maps"
	"slices"

	"kmsgateway/simulations/simulator"
)

// mode names a fault in a scenario file. The simulator does not support all of them.
type mode string

// The modes.
const (
	modeCrash        mode = "crash"              // crash; restart at the end
	modeStop         mode = "stop"               // graceful stop; restart at the end
	modeFreeze       mode = "freeze"             // no network traffic until the end
	modePartition    mode = "partition"          // links are cut
	modeLatency      mode = "latency"            // adds delay and jitter to links
	modeLoss         mode = "loss"               // links lose packets
	modeRegionOutage mode = "region-outage"      // hosts and their endpoints crash
	modeSlowDisk     mode = "slow-disk"          // adds delay to each write
	modeFullDisk     mode = "full-disk"          // writes that need space fail
	modeReadOnlyDisk mode = "read-only-disk"     // all writes fail
	modePowerLoss    mode = "power-loss"         // crash that loses what was not synced
	modeSyncError    mode = "sync-error"         // the next sync fails
	modeClockSkew    mode = "clock-skew"         // delay is added to the clock; a party restarts
	modeSilent       mode = "silent"             // a party does not respond
	modeSlow         mode = "slow"               // a party responds with a delay
	modeWrongShare   mode = "wrong-share"        // a party sends invalid shares
	modeResharing    mode = "resharing"          // the key is handed over to these parties
	modeReorg        mode = "reorg"              // replaces depth blocks
	modeTimeJump     mode = "time-jump"          // delay is added to the times of all later blocks
	modePause        mode = "pause"              // governance pauses all releases
	modeDeny         mode = "deny"               // governance puts the app on the deny list
	modeStuck        mode = "stuck-transactions" // a node's transactions stay in the pool
	modeFeeSpike     mode = "fee-spike"          // gas costs a thousand times as much
	modeRPCOutage    mode = "rpc-outage"         // the chain endpoint of a host returns errors
	modeRPCLag       mode = "rpc-lag"            // the endpoint serves an old state of the chain
	modeRPCLies      mode = "rpc-lies"           // the endpoint leaves out logs
	modeRPCHang      mode = "rpc-hang"           // the endpoint does not respond
	modeRPCForeign   mode = "rpc-foreign"        // the endpoint serves another chain

	modeOtherEpoch     mode = "other-epoch-share" // a party sends shares of another epoch
	modeReplayedShare  mode = "replayed-share"    // a party returns an earlier response
	modeAttack         mode = "attack"            // a strategy decides about the messages of hosts
	modeRotation       mode = "rotation"
	modeRollingUpgrade mode = "rolling-upgrade" // one host after the other gets this version
)

// targetKind is the kind of hosts that a mode affects.
type targetKind uint8

const (
	noTarget targetKind = iota
	nodes
	parties
	hosts // nodes, parties and regions
)

// modeSpec describes the keys that a mode uses, and its fault in the simulator.
type modeSpec struct {
	target                     targetKind
	links                      bool // uses others and direction
	delay, jitter, loss, depth bool
	instant                    bool           // has no end
	kind                       simulator.Kind // "" if no executor supports it
}

// modes describes all modes. The checks, the schema and Compile use it.
func modes() map[mode]modeSpec {
	return map[mode]modeSpec{
		modeCrash:     {target: hosts, kind: simulator.FaultCrash},
		modeStop:      {target: hosts, kind: simulator.FaultStop},
		modeFreeze:    {target: hosts, kind: simulator.FaultFreeze},
		modePartition: {target: hosts, links: true, kind: simulator.FaultPartition},
		modeLatency: {target: hosts, links: true, delay: true, jitter: true,
			kind: simulator.FaultDegrade},
		modeLoss:         {target: hosts, links: true, loss: true, kind: simulator.FaultDegrade},
		modeRegionOutage: {target: hosts, kind: simulator.FaultOutage},
		modeSlowDisk:     {target: nodes, delay: true, kind: simulator.FaultDiskSlow},
		modeFullDisk:     {target: nodes, kind: simulator.FaultDiskFull},
		modeReadOnlyDisk: {target: nodes, kind: simulator.FaultDiskReadOnly},
		modePowerLoss:    {target: hosts, kind: simulator.FaultPowerLoss},
		modeSyncError:    {target: hosts, instant: true, kind: simulator.FaultSyncError},
		modeClockSkew:    {target: hosts, delay: true, kind: simulator.FaultClockSkew},
		modeSilent:       {target: parties, kind: simulator.FaultSilent},
		modeSlow:         {target: parties, delay: true, kind: simulator.FaultSlow},
		modeWrongShare:   {target: parties, kind: simulator.FaultWrong},
		modeResharing:    {target: parties, instant: true, kind: simulator.FaultReshare},
		modeReorg:        {depth: true, instant: true, kind: simulator.FaultReorg},
		modeTimeJump:     {delay: true, instant: true, kind: simulator.FaultTimeJump},
		modePause:        {kind: simulator.FaultPause},
		modeDeny:         {kind: simulator.FaultDeny},
		modeStuck:        {target: nodes, kind: simulator.FaultStuck},
		modeFeeSpike:     {kind: simulator.FaultFeeSpike},
		modeRPCOutage:    {target: hosts, kind: simulator.FaultRPCDown},
		modeRPCLag:       {target: hosts, delay: true, kind: simulator.FaultRPCLag},
		modeRPCLies:      {target: nodes, kind: simulator.FaultRPCOmit},
		modeRPCHang:      {target: hosts, kind: simulator.FaultRPCHang},
		modeRPCForeign:   {target: hosts, kind: simulator.FaultRPCForeign},

		modeOtherEpoch:     {target: parties, kind: simulator.FaultEpoch},
		modeReplayedShare:  {target: parties, kind: simulator.FaultReplay},
		modeAttack:         {target: hosts, kind: simulator.FaultAttack},
		modeRotation:       {instant: true},
		modeRollingUpgrade: {target: hosts, instant: true, kind: simulator.FaultUpgrade},
	}
}

func modeNames() (names []string) {
	for _, mode := range slices.Sorted(maps.Keys(modes())) {
		names = append(names, string(mode))
	}
	return names
}
