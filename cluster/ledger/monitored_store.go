package ledger

import (
	"context"
	"runtime"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"

	"kmsgateway/messages"
)

const (
	// stallMemory is how long a slow write counts in the node's status without a newer write.
	stallMemory = 30 * time.Second
	// hungAfter is the duration of a write after which the node stops sending as a leader. A disk that
	// is only slow finishes before, and its leader can transfer leadership.
	hungAfter = 5 * time.Second
	// writeRetryInterval is the time between two attempts to write what raft cannot continue without.
	writeRetryInterval = 250 * time.Millisecond
)

// keyProbe is written when a ledger is opened, to check that the disk is writable.
const keyProbe = "Probe"

// monitoredStore is a node's store for raft. It records the duration and the errors of writes, and
// keeps the process alive on a full or read-only disk: raft panics if it cannot write its term, so
// such writes block here until the disk accepts them. The node is silent in that time and continues
// when the disk is back. Errors of log writes are returned; the leader then steps down, and a
// follower receives the log again.
type monitoredStore struct {
	raft.LogStore
	raft.StableStore
	path      string
	clock     messages.Clock
	publish   messages.Publish
	wrote     func(last uint64) // called after each write of logs; set before raft starts
	closing   chan struct{}     // closed by stop
	truncated atomic.Bool       // the end of the log was deleted and not replaced yet
	once      sync.Once         // closes closing

	lock      sync.Mutex
	active    int           // lock; running writes: at most one of logs and one of votes
	startedAt time.Time     // lock; of the first running write; zero if none
	endedAt   time.Time     // lock; of the last write
	took      time.Duration // lock; by the last write
	fault     error         // lock; why the disk is not writable; nil while it is
	full      bool          // lock; fault came from a write that needs space; cleared by another one
}

func newMonitoredStore(store Store, config Config) *monitoredStore {
	return &monitoredStore{LogStore: store.Logs, StableStore: store.Votes, path: store.Path,
		clock: config.Clock, publish: config.Publish, closing: make(chan struct{}),
		wrote: func(uint64) {}}
}

// probe checks that the disk is writable before raft relies on it.
func (s *monitoredStore) probe() error {
	return s.write(false, func() error { return s.StableStore.Set([]byte(keyProbe), []byte{1}) })
}

// boltSyncs is how often bbolt syncs in one transaction: once for its pages, once for its root.
const boltSyncs = 2

// StoreLogs implements raft.LogStore. Each call is one transaction, whatever the number of logs.
func (s *monitoredStore) StoreLogs(logs []*raft.Log) error {
	write := s.write
	if s.truncated.Load() {
		write = s.writeWithRetry
	}
	err := write(true, func() error { return s.LogStore.StoreLogs(logs) })
	if err == nil {
		s.truncated.Store(false)
		if len(logs) > 0 {
			s.wrote(logs[len(logs)-1].Index)
		}
		s.lock.Lock()
		at, took := s.endedAt, s.took
		s.lock.Unlock()
		s.publish(context.Background(), messages.Fact{Name: messages.FactDiskSynced,
			Component: messages.ComponentLedger, At: at, Took: took, Count: boltSyncs})
	}
	return err
}

// StoreLog implements raft.LogStore.
func (s *monitoredStore) StoreLog(log *raft.Log) error { return s.StoreLogs([]*raft.Log{log}) }

// DeleteRange implements raft.LogStore. Raft deletes the end of the log before it writes the
// leader's entries in its place. If only the first succeeded, raft would assume until a restart
// that the deleted entries exist, and would accept no new ones. So the write after a truncation is
// retried until it succeeds.
func (s *monitoredStore) DeleteRange(from, to uint64) error {
	last, err := s.LastIndex()
	if err != nil {
		return err
	}
	err = s.write(false, func() error { return s.LogStore.DeleteRange(from, to) })
	if err == nil && to >= last {
		s.truncated.Store(true)
	}
	return err
}

// Set implements raft.StableStore. It blocks until the write succeeds.
func (s *monitoredStore) Set(key, value []byte) error {
	return s.writeWithRetry(false, func() error { return s.StableStore.Set(key, value) })
}

// SetUint64 implements raft.StableStore. It blocks until the write succeeds.
func (s *monitoredStore) SetUint64(key []byte, value uint64) error {
	return s.writeWithRetry(false, func() error { return s.StableStore.SetUint64(key, value) })
}

// writeWithRetry retries a write until it succeeds. If the ledger closes first, it ends the calling
// goroutine: that is one of raft's, which must neither continue without its term nor panic.
func (s *monitoredStore) writeWithRetry(grows bool, do func() error) error {
	for s.write(grows, do) != nil {
		retry := time.NewTimer(writeRetryInterval)
		select {
		case <-retry.C:
		case <-s.closing:
			retry.Stop()
			runtime.Goexit()
		}
	}
	return nil
}

// write executes a write and records its result. grows means that it needs disk space.
func (s *monitoredStore) write(grows bool, do func() error) error {
	s.begin()
	err := messages.WithPath(s.path, do())
	s.end(grows, err)
	return err
}

func (s *monitoredStore) begin() {
	s.lock.Lock()
	defer s.lock.Unlock()
	if s.active++; s.active == 1 {
		s.startedAt = s.clock()
	}
}

func (s *monitoredStore) end(grows bool, fault error) {
	s.lock.Lock()
	defer s.lock.Unlock()
	s.endedAt = s.clock()
	s.took, s.startedAt = s.endedAt.Sub(s.startedAt), s.endedAt
	if s.active--; s.active == 0 {
		s.startedAt = time.Time{}
	}
	switch {
	case fault != nil:
		s.fault, s.full = fault, s.full || grows
	case grows || !s.full:
		s.fault, s.full = nil, false
	}
}

// err returns why the disk is not writable; nil while it is.
func (s *monitoredStore) err() error {
	s.lock.Lock()
	defer s.lock.Unlock()
	return s.fault
}

// hung reports whether a write has been running for hungAfter.
func (s *monitoredStore) hung() bool {
	s.lock.Lock()
	defer s.lock.Unlock()
	return !s.startedAt.IsZero() && s.clock().Sub(s.startedAt) >= hungAfter
}

// stall returns the duration of the running write, or of the last one within stallMemory, whichever
// is longer. A disk that is not writable counts as stallMemory.
func (s *monitoredStore) stall(now time.Time) time.Duration {
	s.lock.Lock()
	defer s.lock.Unlock()
	if s.fault != nil {
		return stallMemory
	}
	var took time.Duration
	if now.Sub(s.endedAt) < stallMemory {
		took = s.took
	}
	if !s.startedAt.IsZero() {
		took = max(took, now.Sub(s.startedAt))
	}
	return took
}

// stop ends all retries, so that raft can shut down.
func (s *monitoredStore) stop() { s.once.Do(func() { close(s.closing) }) }
