package ledger

import (
	"sync"
	"time"

	"github.com/hashicorp/raft"

	"kmsgateway/messages/tick"
)

// restTimeouts is the number of heartbeat timeouts between two requests to a follower that knows
// everything. If one fails, the follower has restarted.
const restTimeouts = 3

// pipeline fails while the disk hangs, and leaves out most requests without news. Raft makes one
// after each commitInterval, so that the follower learns what is committed.
type pipeline struct {
	raft.AppendPipeline
	transport *retryTransport
	returned  time.Time // from raft's last request
	sent      time.Time // when the last request was sent
	committed uint64    // what that said
}

// AppendEntries implements raft.AppendPipeline, for one goroutine. Raft does not use the future. A
// request that is left out has no response, so it does not count as contact to the follower.
func (p *pipeline) AppendEntries(args *raft.AppendEntriesRequest,
	resp *raft.AppendEntriesResponse) (raft.AppendFuture, error) {
	// Before it transfers its lead, raft repeats requests without a pause until the follower has all
	// entries. These are sent, because raft would otherwise wait in a busy loop.
	repeated := time.Since(p.returned) < commitInterval
	defer func() { p.returned = time.Now() }()
	news := len(args.Entries) > 0 || args.LeaderCommitIndex != p.committed || repeated
	send := news || p.rest(args)
	if p.transport.hung() {
		return nil, errDiskHung
	}
	if !send {
		return nil, nil
	}
	p.sent, p.committed = time.Now(), args.LeaderCommitIndex
	return p.AppendPipeline.AppendEntries(args, resp)
}

// rest reports whether a request without news is due. If all entries are committed, only a new one
// can be news. Then it waits for that, so that raft's timer does not wake the process.
func (p *pipeline) rest(args *raft.AppendEntriesRequest) (due bool) {
	t := p.transport
	ended, may := t.rests.begin(args.PrevLogEntry)
	if !may || args.LeaderCommitIndex < args.PrevLogEntry {
		return time.Since(p.sent) >= t.timeout
	}
	select {
	case <-tick.After(restTimeouts * t.timeout):
		return true
	case <-ended:
	case <-t.closing:
	}
	return false
}

// rests ends the rests of all pipelines when raft needs their goroutines: for a new entry, and for
// a transfer of its lead. The zero value is ready for use.
type rests struct {
	lock      sync.Mutex
	newest    uint64        // lock; index of the last entry that this process has written
	transfers bool          // lock; raft transfers its lead
	ended     chan struct{} // lock; nil until a pipeline rests
}

// begin returns a channel that is closed at the end of a rest after the entry with this index. It
// returns false if there may be no rest.
func (r *rests) begin(index uint64) (<-chan struct{}, bool) {
	r.lock.Lock()
	defer r.lock.Unlock()
	if r.ended == nil {
		r.ended = make(chan struct{})
	}
	return r.ended, r.newest <= index && !r.transfers
}

// wrote ends all rests, because the log now ends with this index.
func (r *rests) wrote(index uint64) { r.end(func() { r.newest = index }) }

// setTransfers ends all rests, and allows no new one while transfers is true.
func (r *rests) setTransfers(transfers bool) { r.end(func() { r.transfers = transfers }) }

func (r *rests) end(change func()) {
	r.lock.Lock()
	defer r.lock.Unlock()
	change()
	if r.ended != nil {
		close(r.ended)
		r.ended = nil
	}
}
