package ledger

import (
	"context"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"

	"kmsgateway/messages"
	"kmsgateway/messages/tick"
)

// restInterval is the time between two rounds while no change is due or expected.
const restInterval = time.Second

// maxLogLag is how many logs a replica may lack and still count as in sync: what a busy leader
// commits between two rounds.
const maxLogLag = 512

// ChainView is a node's view of the chain, by which leaders are compared.
type ChainView struct {
	Height       messages.Height // latest block; 0 before the first was read
	Disconnected bool            // the circuits to all chain endpoints are open
}

// autopilot runs on the leader. It polls every replica, changes at most one raft server per round
// (nextChange), and transfers leadership if another voter would do better (betterLeader). Its state
// lasts one term.
type autopilot struct {
	ledger   *Ledger
	voters   int // wanted
	timing   autopilotTiming
	interval time.Duration

	leadsSince   time.Time            // zero while another node leads
	lastSeen     map[string]time.Time // last response of each node
	inSync       map[string]syncedReplica
	lastTransfer time.Time
	statuses     map[string]messages.ReplicaStatus
	restUntil    time.Time              // no round before, unless a member or this node changes
	members      []messages.Member      // in the last round
	fault        atomic.Pointer[string] // what is wrong with this leader, for Health; nil if nothing
}

// syncedReplica is a replica that responds and is in sync.
type syncedReplica struct {
	since       time.Time
	incarnation uint64 // a restart begins a new period, however short it was
}

func newAutopilot(l *Ledger, config Config) *autopilot {
	return &autopilot{ledger: l, voters: config.Voters,
		timing: autopilotTiming{stabilise: config.PromoteAfter, replace: config.ReplaceAfter,
			settle: stableElections * config.Timing.Election},
		interval: config.Timing.Heartbeat}
}

// run runs rounds until the ledger closes: one per heartbeat interval, or one per restInterval.
func (a *autopilot) run() {
	for {
		select {
		case <-tick.After(a.interval):
		case <-a.ledger.closing:
			return
		}
		if !a.ledger.Leader() {
			a.leadsSince, a.restUntil = time.Time{}, time.Time{}
			a.fault.Store(nil)
			continue
		}
		if a.mayRest() {
			continue
		}
		a.runOnce()
	}
}

// mayRest reports whether this round may be left out.
func (a *autopilot) mayRest() bool {
	return a.ledger.clock().Before(a.restUntil) && leaderFault(a.ledger.status(), nil) == "" &&
		slices.Equal(a.ledger.Members().Members, a.members)
}

// runOnce polls all replicas, then makes at most one change.
func (a *autopilot) runOnce() {
	now := a.ledger.clock()
	if a.leadsSince.IsZero() {
		a.leadsSince = now
		a.lastSeen, a.inSync = map[string]time.Time{}, map[string]syncedReplica{}
	}
	index := a.ledger.Applied()
	servers, table := a.ledger.replica.servers(), a.ledger.Members()
	a.statuses = a.ledger.statuses(servers)
	now = a.ledger.clock()
	for _, server := range servers {
		member, _ := table.Find(string(server.ID))
		a.record(string(server.ID), member.Incarnation, index, now)
	}
	if a.maybeTransfer(servers, now) {
		return
	}
	states := a.serverStates(servers, now)
	what, name := nextChange(states, a.voters, a.timing, now)
	if what != actNone {
		_ = a.ledger.replica.changeServer(what, name) // after an error the next round tries again
	}
	a.members, a.restUntil = table.Members, time.Time{}
	if settled(states) && a.fault.Load() == nil {
		a.restUntil = now.Add(restInterval)
	}
}

// record notes whether a node responded, and since when it is in sync.
func (a *autopilot) record(name string, incarnation, index uint64, now time.Time) {
	status, responds := a.statuses[name]
	if name == a.ledger.replica.node {
		responds, status.Applied = true, index
	}
	if responds {
		a.lastSeen[name] = now
	}
	if !responds || status.Applied+maxLogLag < index {
		delete(a.inSync, name)
	} else if synced, ok := a.inSync[name]; !ok || synced.incarnation != incarnation {
		a.inSync[name] = syncedReplica{since: now, incarnation: incarnation}
	}
}

// maybeTransfer compares this leader with the other voters, and reports whether it transferred
// leadership.
func (a *autopilot) maybeTransfer(servers []raft.Server, now time.Time) bool {
	var others []voter
	for _, server := range servers {
		name := string(server.ID)
		status, responds := a.statuses[name]
		if server.Suffrage != raft.Voter || name == a.ledger.replica.node || !responds {
			continue
		}
		_, inSync := a.inSync[name]
		others = append(others, voter{name: name, inSync: inSync, status: status})
	}
	better, fault := betterLeader(a.ledger.status(), others)
	if fault == "" {
		a.fault.Store(nil)
	} else {
		a.fault.Store(&fault)
	}
	early := now.Sub(a.leadsSince) < a.timing.settle || now.Sub(a.lastTransfer) < transferInterval
	if better == "" || early {
		return false
	}
	a.lastTransfer = now
	return a.ledger.TransferTo(a.ledger.ctx, better) == nil
}

// serverStates merges raft's servers, the member table and the polled statuses.
func (a *autopilot) serverStates(servers []raft.Server, now time.Time) (states []serverState) {
	table := a.ledger.Members()
	inRaft := map[string]bool{}
	for _, server := range servers {
		s := serverState{name: string(server.ID), inRaft: true, voter: server.Suffrage == raft.Voter,
			leads: string(server.ID) == a.ledger.replica.node}
		inRaft[s.name] = true
		if member, ok := table.Find(s.name); ok {
			s.region, s.up = member.Region, !member.Down
		}
		s.inSyncSince = a.inSync[s.name].since
		if seen, ok := a.lastSeen[s.name]; !ok {
			s.silentSince = a.leadsSince
		} else if seen.Before(now) {
			s.silentSince = seen
		}
		states = append(states, s)
	}
	for _, member := range table.Members {
		if !inRaft[member.Name] {
			states = append(states,
				serverState{name: member.Name, region: member.Region, up: !member.Down})
		}
	}
	return states
}

// statuses polls all other servers concurrently. Nodes that do not respond are left out. It takes
// half of the time for which the caller of a join waits, or a silent node would fail every join.
func (l *Ledger) statuses(servers []raft.Server) map[string]messages.ReplicaStatus {
	statuses := map[string]messages.ReplicaStatus{}
	if l.rpc == nil {
		return statuses
	}
	ctx, cancel := context.WithTimeout(l.ctx, l.forwarder.callTimeout/2)
	defer cancel()
	var lock sync.Mutex
	var calls sync.WaitGroup
	for _, server := range servers {
		name := string(server.ID)
		if name == l.replica.node {
			continue
		}
		calls.Go(func() {
			body, err := l.rpc.Call(ctx, name, topicStatus, nil)
			if err != nil {
				return
			}
			status, err := messages.DecodeReplicaStatus(body)
			if err != nil {
				return
			}
			lock.Lock()
			defer lock.Unlock()
			statuses[name] = status
		})
	}
	calls.Wait()
	return statuses
}

// status returns the status of this node's replica.
func (l *Ledger) status() messages.ReplicaStatus {
	s := messages.ReplicaStatus{Applied: l.Applied(),
		StallMS: uint64(l.replica.files.store.stall(l.clock()).Milliseconds())}
	if l.chainView != nil {
		view := l.chainView()
		s.Height, s.Disconnected = view.Height, view.Disconnected
	}
	return s
}
