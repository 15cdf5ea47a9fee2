package ledger

import (
	"context"
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"github.com/hashicorp/raft"

	"kmsgateway/messages"
)

// Server is a node that replicates the ledger.
type Server struct {
	Name   string
	Voter  bool
	Leader bool
}

// Servers returns the servers of the raft cluster as this node knows them.
func (l *Ledger) Servers() (servers []Server) {
	leader := l.LeaderName()
	for _, server := range l.replica.servers() {
		name := string(server.ID)
		servers = append(servers, Server{Name: name, Voter: server.Suffrage == raft.Voter,
			Leader: name == leader})
	}
	return servers
}

// LeaderName returns the name of the leader as this node knows it; "" without a leader.
func (l *Ledger) LeaderName() string { return l.replica.leader() }

// LeadershipTransfer transfers leadership to the most up-to-date voter, for example before a
// graceful stop. On a node that does not lead it does nothing. The errors are CONFLICT if no other
// voter can take over, and DEADLINE.
func (l *Ledger) LeadershipTransfer(ctx context.Context) error {
	return l.transfer(ctx, l.replica.raft.LeadershipTransfer)
}

// TransferTo transfers leadership to one voter. The errors are those of LeadershipTransfer.
func (l *Ledger) TransferTo(ctx context.Context, name string) error {
	to := serverOf(name)
	return l.transfer(ctx, func() raft.Future {
		return l.replica.raft.LeadershipTransferToServer(to.ID, to.Address)
	})
}

// awaitTransfer waits for a running transfer and prevents further ones: raft does not complete a
// transfer after its shutdown.
func (l *Ledger) awaitTransfer() {
	timeout := time.NewTimer(enqueueTimeout)
	defer timeout.Stop()
	select {
	case l.transferring <- struct{}{}: // never released
	case <-timeout.C:
	}
}

// transfer waits for raft, which gives up after its election timeout.
func (l *Ledger) transfer(ctx context.Context, begin func() raft.Future) error {
	if l.replica.raft.State() != raft.Leader {
		return nil
	}
	select {
	case l.transferring <- struct{}{}:
	case <-ctx.Done():
		return expired(ctx)
	}
	done := make(chan error, 1)
	go func() {
		rests := &l.replica.files.retry.rests
		rests.setTransfers(true)
		done <- begin().Error()
		rests.setTransfers(false)
		<-l.transferring
	}()
	select {
	case err := <-done:
		if err != nil && !errors.Is(err, raft.ErrNotLeader) {
			return &messages.GatewayError{Code: messages.CodeConflict, Op: "transfer leadership",
				Cause: err}
		}
		return nil
	case <-ctx.Done():
		return expired(ctx)
	}
}

// Remove marks a node as down in the member table and removes it from the raft cluster. The errors
// are NOT_LEADER on other nodes, and CONFLICT if the remaining voters would have no majority or if
// the node is the leader, which must transfer leadership first.
func (l *Ledger) Remove(ctx context.Context, name string) error {
	if !l.Leader() {
		return messages.NotLeader("remove")
	}
	if name == l.replica.node {
		return messages.LedgerConflict("removal",
			name+" leads: leadership must be handed over first")
	}
	if err := l.checkRemaining(name); err != nil {
		return err
	}
	// The autopilot admits members that are up.
	if err := l.markDown(ctx, name); err != nil {
		return err
	}
	return l.replica.changeServer(actRemove, name)
}

// checkRemaining returns the error CONFLICT if the voters other than name would have no majority.
func (l *Ledger) checkRemaining(name string) error {
	servers := l.replica.servers()
	statuses := l.statuses(servers)
	var states []serverState
	now := l.clock()
	for _, server := range servers {
		s := serverState{name: string(server.ID), voter: server.Suffrage == raft.Voter}
		if _, ok := statuses[s.name]; !ok && s.name != l.replica.node {
			s.silentSince = now
		}
		states = append(states, s)
	}
	return checkRemoval(states, name)
}

// demote takes the vote of a node that lacks entries which it has acknowledged: its files come from
// a snapshot. It may have forgotten votes too, and could vote twice in one term. The autopilot lets
// it vote again when it is in sync.
func (l *Ledger) demote(name string) {
	if l.checkRemaining(name) == nil {
		_ = l.replica.changeServer(actDemote, name) // fails only if another node leads now
	}
}

// markDown marks a member as down unless it is already, or is unknown.
func (l *Ledger) markDown(ctx context.Context, name string) error {
	member, known := l.Members().Find(name)
	if !known || member.Down {
		return nil
	}
	err := l.Propose(ctx, messages.MemberDown{Name: name, Incarnation: member.Incarnation,
		At: uint64(l.clock().UnixMilli())})
	if member, _ = l.Members().Find(name); member.Down {
		return nil // failure detection may have marked it meanwhile
	}
	return err // CONFLICT if it has restarted
}

// Snapshot writes a snapshot and truncates the log. Without new entries it does nothing.
func (l *Ledger) Snapshot() error {
	err := l.replica.raft.Snapshot().Error()
	if err != nil && !errors.Is(err, raft.ErrNothingNewToSnapshot) {
		return messages.StorageFailed("snapshot", err)
	}
	return nil
}

// CheckFiles returns an error if this program cannot read the ledger of a stopped node. It returns
// nil if the folder has none.
func CheckFiles(dir string) error {
	if _, err := os.Stat(filepath.Join(dir, logFile)); errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	store, err := Bolt(dir, io.Discard)()
	if err != nil {
		return messages.StorageFailed("open ledger", err)
	}
	return errors.Join(checkVersions(store.Logs, store.Snapshots), store.Close())
}

// Recover writes a new list of voters into the files of a stopped node. It is for the permanent
// loss of a majority: every remaining node gets the same list, and entries that only the lost nodes
// had are lost. Config is as for Open.
func Recover(config Config, voters []string) error {
	if len(voters) == 0 {
		return messages.BadConfig("voters", "want at least one")
	}
	config = config.withDefaults()
	config.Transport = nil // nothing is sent
	f, err := openFiles(config)
	if err != nil {
		return err
	}
	var servers raft.Configuration
	for _, name := range voters {
		servers.Servers = append(servers.Servers, serverOf(name))
	}
	fsm := newRaftFSM(config.Clock, func(context.Context, messages.Fact) {})
	err = raft.RecoverCluster(raftConfig(config), fsm, f.store, f.store, f.snapshots,
		f.transport, servers)
	if closer, ok := f.transport.(io.Closer); ok {
		err = errors.Join(err, closer.Close())
	}
	if err = errors.Join(err, fsm.err(), f.close()); err != nil {
		return messages.StorageFailed("recover ledger", err)
	}
	return nil
}
