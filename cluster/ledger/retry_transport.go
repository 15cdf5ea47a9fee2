package ledger

import (
	"errors"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"

	"kmsgateway/messages/tick"
)

const (
	// retryInterval is the time between two attempts to reach a node. It bounds the delay of the first
	// entries after a partition or a restart.
	retryInterval = 250 * time.Millisecond
	// retryTimeout is how long failures are hidden from raft. Raft then checks whether the node is
	// still in the cluster. With so few failures, raft's own backoff stays below a second for ten
	// minutes.
	retryTimeout = time.Minute
	// maxAppendBytes bounds the entries of one request, if it has more than one.
	maxAppendBytes = 256 << 10
)

// retryTransport retries AppendEntries at a fixed interval. Raft doubles its delay after each
// failure, up to ten seconds, and does not notice when a node is back: a node that was away for a
// minute would lag for ten more seconds.
//
// It also works around three cases in which hashicorp/raft would have no leader: see RequestVote,
// RequestPreVote and AppendEntries. And it sends fewer heartbeats and empty requests than raft,
// whose intervals for them have no setting: they are most of the work of a cluster at rest.
type retryTransport struct {
	raft.Transport
	timeout         time.Duration  // without a heartbeat until an election
	handleHeartbeat func(raft.RPC) // raft's handler; set once at its start
	calls           chan raft.RPC  // accepted calls, for raft
	check           atomic.Pointer[func(raft.RPC) error]
	hung            func() bool   // the disk of this node hangs
	rests           rests         // of its pipelines
	term            atomic.Uint64 // highest term in which this node led
	closing         chan struct{}
	once            sync.Once // closes closing

	heartbeat atomic.Pointer[raft.AppendEntriesRequest] // first of the latest term

	due     sync.Map                     // times of the next heartbeat, by ID of the follower
	matched sync.Map                     // terms of the last success, by name of the follower
	older   atomic.Pointer[func(string)] // called with a follower whose files are older than before
}

// newRetryTransport wraps a transport. The result supports pre-votes if the transport does.
func newRetryTransport(transport raft.Transport, timeout time.Duration, hung func() bool) (
	raft.Transport, *retryTransport) {
	t := &retryTransport{Transport: transport, timeout: timeout, calls: make(chan raft.RPC),
		hung: hung, closing: make(chan struct{})}
	if inner, ok := transport.(raft.WithPreVote); ok {
		return preVoteTransport{t, inner}, t
	}
	return t, t
}

// preVoteTransport is a retryTransport with pre-votes.
type preVoteTransport struct {
	*retryTransport
	raft.WithPreVote
}

// RequestPreVote implements raft.WithPreVote. A node may reject the candidate because it does not
// know of its promotion yet (see RequestVote). The request is then repeated with the receiver's own
// ID, which it always accepts as a voter's.
func (t preVoteTransport) RequestPreVote(id raft.ServerID, target raft.ServerAddress,
	args *raft.RequestPreVoteRequest, resp *raft.RequestPreVoteResponse) error {
	err := t.WithPreVote.RequestPreVote(id, target, args, resp)
	if err != nil || resp.Granted {
		return err
	}
	retry := *args
	retry.ID = []byte(id)
	return t.WithPreVote.RequestPreVote(id, target, &retry, resp)
}

// RequestVote implements raft.Transport. Raft rejects a candidate whose promotion to voter it has
// not received. If the others committed the promotion and the leader is gone, there might be no
// leader: one node is rejected, the other lacks entries. Raft skips this check if the ID is
// missing, and is as safe without it.
func (t *retryTransport) RequestVote(id raft.ServerID, target raft.ServerAddress,
	args *raft.RequestVoteRequest, resp *raft.RequestVoteResponse) error {
	withoutID := *args // raft shares args between all receivers
	withoutID.ID = nil
	return t.Transport.RequestVote(id, target, &withoutID, resp)
}

// Consumer implements raft.Transport.
func (t *retryTransport) Consumer() <-chan raft.RPC { return t.calls }

// start passes calls of other nodes to raft, except those that check rejects.
func (t *retryTransport) start(check func(raft.RPC) error) {
	t.check.Store(&check)
	go func() {
		for {
			select {
			case call := <-t.Transport.Consumer():
				if t.rejects(call) {
					continue
				}
				select {
				case t.calls <- call:
				case <-t.closing:
					return
				}
			case <-t.closing:
				return
			}
		}
	}()
}

// rejects responds to a call that check rejects, and reports whether it did.
func (t *retryTransport) rejects(call raft.RPC) bool {
	check := t.check.Load()
	if check == nil {
		return false
	}
	err := (*check)(call)
	if err != nil {
		call.Respond(nil, err)
	}
	return err != nil
}

// SetHeartbeatHandler implements raft.Transport.
func (t *retryTransport) SetHeartbeatHandler(handle func(raft.RPC)) {
	t.handleHeartbeat = handle
	t.Transport.SetHeartbeatHandler(func(call raft.RPC) {
		if t.rejects(call) {
			return
		}
		heartbeat, ok := call.Command.(*raft.AppendEntriesRequest)
		if last := t.heartbeat.Load(); ok && (last == nil || heartbeat.Term > last.Term) {
			t.heartbeat.Store(heartbeat)
		}
		handle(call)
	})
}

// lastLeader returns the name of the latest leader that sent a heartbeat; "" before the first.
func (t *retryTransport) lastLeader() string {
	if heartbeat := t.heartbeat.Load(); heartbeat != nil {
		return string(heartbeat.ID)
	}
	return ""
}

// errDiskHung replaces the calls of a leader whose disk hangs.
var errDiskHung = errors.New("the disk does not answer")

// heartbeats are sent in each heartbeat timeout, to all followers in one wake-up. Raft alone would
// send five to ten.
const heartbeats = 3

// awaitHeartbeat returns when the next heartbeat to a follower is due, at once if it is late.
func (t *retryTransport) awaitHeartbeat(follower raft.ServerID) {
	if due, sent := t.due.Load(follower); sent {
		t.pause(time.Until(due.(time.Time)))
	}
	t.due.Store(follower, time.Now().Add(tick.Until(t.timeout/heartbeats)))
}

// AppendEntries implements raft.Transport. Heartbeats are not retried: a leader learns from their
// failure that it is isolated. Other requests are retried until they succeed, this node leads a
// later term, retryTimeout has passed, or the ledger closes. While the disk hangs nothing is sent:
// raft sends heartbeats independently of its writes, so the others would wait for this leader and
// elect no other.
func (t *retryTransport) AppendEntries(id raft.ServerID, target raft.ServerAddress,
	args *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse) error {
	limitSize(args)
	for term := t.term.Load(); term < args.Term && !t.term.CompareAndSwap(term, args.Term); {
		term = t.term.Load()
	}
	if isHeartbeat(args) {
		t.awaitHeartbeat(id)
	}
	for started := time.Now(); ; {
		err := errDiskHung
		if !t.hung() {
			err = t.Transport.AppendEntries(id, target, args, resp)
		}
		if err == nil && !isHeartbeat(args) {
			t.compare(string(id), args, resp)
		}
		if err == nil || isHeartbeat(args) || t.term.Load() > args.Term ||
			time.Since(started) >= retryTimeout {
			return err
		}
		if !t.pause(retryInterval) {
			return err
		}
	}
}

// compare finds a follower whose files are older than before. After its first success in a term,
// raft continues behind the last entry that it has acknowledged. It loses none in this term.
func (t *retryTransport) compare(
	follower string, args *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse,
) {
	older := t.older.Load()
	if older == nil {
		return
	}
	if resp.Success {
		t.matched.Store(follower, args.Term)
		return
	}
	term, _ := t.matched.LoadAndDelete(follower)
	if term == args.Term && resp.LastLog < args.PrevLogEntry {
		(*older)(follower)
	}
}

// pause returns after a time, or false when the ledger closes.
func (t *retryTransport) pause(duration time.Duration) bool {
	select {
	case <-t.closing:
		return false
	case <-time.After(duration):
		return true
	}
}

// AppendEntriesPipeline implements raft.Transport.
func (t *retryTransport) AppendEntriesPipeline(id raft.ServerID, target raft.ServerAddress) (
	raft.AppendPipeline, error) {
	inner, err := t.Transport.AppendEntriesPipeline(id, target)
	if err != nil {
		return nil, err
	}
	return &pipeline{AppendPipeline: inner, transport: t}, nil
}

// limitSize drops entries above maxAppendBytes from a request, so that it passes a slow connection
// before the transport's timeout. Raft puts up to 64 entries of any size into a request, and
// continues after the last one that was sent.
func limitSize(args *raft.AppendEntriesRequest) {
	size := 0
	for i, entry := range args.Entries {
		if size += len(entry.Data); i > 0 && size > maxAppendBytes {
			args.Entries = args.Entries[:i]
			return
		}
	}
}

// isHeartbeat reports whether a request is one of raft's heartbeats, which have a term and no
// entries.
func isHeartbeat(args *raft.AppendEntriesRequest) bool {
	return args.Term != 0 && args.PrevLogEntry == 0 && args.PrevLogTerm == 0 &&
		len(args.Entries) == 0 && args.LeaderCommitIndex == 0
}

// stop ends all retries, so that raft can shut down.
func (t *retryTransport) stop() { t.once.Do(func() { close(t.closing) }) }

// Close implements raft.WithClose. It also closes the wrapped transport if that supports it.
func (t *retryTransport) Close() error {
	t.stop()
	if closer, ok := t.Transport.(raft.WithClose); ok {
		return closer.Close()
	}
	return nil
}

var _ raft.WithClose = (*retryTransport)(nil)
