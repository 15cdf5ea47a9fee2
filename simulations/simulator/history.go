package simulator

import (
	"context"
	"crypto/sha256"
	"encoding/binary"
	"reflect"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/hashicorp/raft"

	"kmsgateway/messages"
	"kmsgateway/simulations/invariants"
)

// History is the record of a run, for invariants and reports. Times are virtual, except on the
// testbed.
type History struct {
	Seed   uint64
	Began  time.Time // when the cluster was ready; the times of a Plan count from here
	Healed time.Time // end of the last fault, zero if one lasted until the end
	Ended  time.Time

	Facts     []HostFact // in the order of their publication
	Submitted []SubmittedRequest
	Faults    []InjectedFault // in the order of their end

	// Read from the canonical chain at the end, except Broadcasts.
	Requested   []messages.Requested
	Outcomes    []messages.Ended
	Settlements []invariants.Settlement
	Blocks      map[messages.BlockRef]time.Time // when each was made, which a reorg does late
	Mined       []invariants.Transaction        // settlements
	Broadcasts  []invariants.Transaction        // settlements, each time one entered the pool
	Totals      map[messages.RequestID]uint64   // that the votes make, of tallies with enough ballots

	Keys    []messages.KeyInfo
	Served  []invariants.Served // what nodes and parties used, each time that it changed
	Gateway messages.Address

	TimeKeys []invariants.TimeKey // that readers have waited for

	Ledgers []Ledger // one for each node, in the order of the plan
	Errors  []string // of the simulator itself; there should be none
}

// HostFact is a fact with the host that published it.
type HostFact struct {
	Host string
	Fact messages.Fact
	At   time.Time // of its publication; the fact has the time of its host's clock
}

// SubmittedRequest is a user's request when it entered the chain's pool, or a tally when it closed.
type SubmittedRequest struct {
	At     time.Time
	Digest messages.Hash // of its RequestID
}

// InjectedFault is a fault with the hosts and times at which it was injected.
type InjectedFault struct {
	Fault
	Hosts    []string // the resolved Targets
	From, To time.Time
}

// Ledger is the record of one node's ledger through all its restarts.
type Ledger struct {
	Node string
	// Prefixes are digests of the log up to an index, taken several times. Nodes must have the same
	// digest for the same index.
	Prefixes []invariants.Prefix
	// Entries are the log up to the last prefix, with the entries that the ledger's rules rejected.
	Entries []Entry
}

// Entry is one entry of a log.
type Entry struct {
	Index uint64
	Entry messages.Entry
}

// recorder collects the history while the run lasts.
type recorder struct {
	dir string // of the run's files; facts do not name it, because each run has another

	mu        sync.Mutex // guards the fields below
	facts     []HostFact
	submitted []SubmittedRequest
	votes     map[messages.Hash]vote // by transaction
	faults    []InjectedFault
	served    []invariants.Served
	timeKeys  []invariants.TimeKey
	errors    []string
	logs      map[uint64]raft.Log // as the first node that applied each one had it
}

// publisher returns the messages.Publish of a host.
func (r *recorder) publisher(host string) messages.Publish {
	return func(_ context.Context, fact messages.Fact) {
		fact.Detail = strings.ReplaceAll(fact.Detail, r.dir, ".")
		r.mu.Lock()
		defer r.mu.Unlock()
		r.facts = append(r.facts, HostFact{host, fact, time.Now()})
	}
}

// recordSubmitted records a request, or a tally that will close.
func (r *recorder) recordSubmitted(digest messages.Hash, at time.Time) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.submitted = append(r.submitted, SubmittedRequest{At: at, Digest: digest})
}

// recordVote records what the ballot in a transaction is.
func (r *recorder) recordVote(tx messages.Hash, cast vote) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.votes[tx] = cast
}

// recordKeys records the keys that a host uses from now on.
func (r *recorder) recordKeys(host string, keys []messages.KeyInfo) {
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, last := range slices.Backward(r.served) {
		if last.Host == host {
			if reflect.DeepEqual(last.Keys, keys) {
				return
			}
			break
		}
	}
	r.served = append(r.served, invariants.Served{At: time.Now(), Host: host, Keys: keys})
}

// ledgerRecord follows a node's log while the node runs: later, a snapshot may have replaced
// entries.
type ledgerRecord struct {
	index    uint64
	digest   messages.Hash
	prefixes []invariants.Prefix
	entries  []Entry
}

// recordLedger records the node's log up to what is applied now.
func (n *node) recordLedger() {
	p := n.process()
	if p == nil {
		return
	}
	applied := p.core.Ledger().Applied()
	n.mu.Lock()
	defer n.mu.Unlock()
	r := &n.applied
	if applied <= r.index {
		return
	}
	for index := r.index + 1; index <= applied; index++ {
		log, found := n.disk.peek(index)
		if log, found = n.simulation.history.recordLog(index, log, found); !found {
			return
		}
		r.add(log)
	}
	r.prefixes = append(r.prefixes, invariants.Prefix{Index: r.index, Digest: r.digest})
}

// recordLog records an applied log that a node has found, and returns it. If a snapshot has
// replaced the log there, it returns that of another node.
func (r *recorder) recordLog(index uint64, log raft.Log, found bool) (raft.Log, bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	first, known := r.logs[index]
	if !found {
		return first, known
	}
	if !known {
		r.logs[index] = log
	}
	return log, true
}

// add records the next log.
func (r *ledgerRecord) add(log raft.Log) {
	h := sha256.New()
	h.Write(r.digest[:])
	h.Write(binary.BigEndian.AppendUint64(nil, log.Index))
	h.Write(binary.BigEndian.AppendUint64(nil, log.Term))
	h.Write([]byte{byte(log.Type)})
	h.Write(log.Data)
	r.index, r.digest = log.Index, messages.Hash(h.Sum(nil))
	if log.Type != raft.LogCommand {
		return
	}
	entries, err := messages.DecodeEntries(log.Data)
	if err != nil {
		return // the ledger stops at this log and publishes why
	}
	for _, entry := range entries {
		r.entries = append(r.entries, Entry{Index: log.Index, Entry: entry})
	}
}

// LedgerOf returns the record of a node's log, which must be whole.
func LedgerOf(node string, logs []raft.Log) Ledger {
	var r ledgerRecord
	for _, log := range logs {
		r.add(log)
		r.prefixes = append(r.prefixes, invariants.Prefix{Index: r.index, Digest: r.digest})
	}
	return Ledger{Node: node, Prefixes: r.prefixes, Entries: r.entries}
}
