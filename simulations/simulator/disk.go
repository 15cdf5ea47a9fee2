package simulator

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"runtime"
	"slices"
	"sync"
	"syscall"
	"time"

	"github.com/hashicorp/raft"

	"kmsgateway/cluster/ledger"
)

const (
	// syncTime is the duration of a synced write.
	syncTime = 500 * time.Microsecond
	// openTime is how long a process takes to open its ledger. During this time the disk does not turn
	// read-only, because the opening process would wait for it without a limit.
	openTime = 50 * time.Millisecond
	// maxSnapshots is the number of snapshots that a real node keeps.
	maxSnapshots = 2
)

// errCrashed is the error of calls from a process that has crashed.
var errCrashed = errors.New("the process of this store has crashed")

// diskFault is a fault of a disk. The zero value means no fault.
type diskFault struct {
	Slow     time.Duration // added to each write
	Full     bool          // writes that need space fail
	ReadOnly bool          // all writes fail
}

// And returns both faults as one.
func (f diskFault) And(g diskFault) diskFault {
	return diskFault{Slow: f.Slow + g.Slow, Full: f.Full || g.Full,
		ReadOnly: f.ReadOnly || g.ReadOnly}
}

// Disk stores one node's ledger. A write is durable when its call returns; a crash drops the writes
// in flight. It is safe for concurrent use.
type Disk struct {
	faults faultSet[diskFault]

	mu        sync.Mutex    // guards the fields below
	owner     *int          // identifies the process that may use the disk
	crashed   chan struct{} // closed when that process crashes
	logs      map[uint64]*raft.Log
	votes     map[string][]byte
	numbers   map[string]uint64
	snapshots []*snapshot   // newest first
	files     raft.LogStore // has the logs instead, if the plan is on files
}

// snapshot is a finished snapshot, or one that is being written.
type snapshot struct {
	meta raft.SnapshotMeta
	data []byte
}

// newDisk returns an empty disk.
func newDisk() *Disk {
	return &Disk{owner: new(int), crashed: make(chan struct{}),
		logs: map[uint64]*raft.Log{}, votes: map[string][]byte{}, numbers: map[string]uint64{}}
}

// Crash disconnects the process that has the disk open: its writes in flight are dropped, and its
// later calls fail.
func (d *Disk) Crash() {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.owner = new(int)
	close(d.crashed)
	d.crashed = make(chan struct{})
}

// Open implements ledger.Stores for a new process. It fails if the disk is read-only.
func (d *Disk) Open() (ledger.Store, error) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.faults.now().ReadOnly {
		return ledger.Store{}, syscall.EROFS
	}
	s := &openDisk{disk: d, owner: d.owner, crashed: d.crashed, opened: time.Now()}
	return ledger.Store{Logs: s, Votes: s, Snapshots: snapshots{s},
		Close: func() error { return nil }, Path: "the simulated disk"}, nil
}

// openDisk is the disk as one process has it open.
type openDisk struct {
	disk    *Disk
	owner   *int
	crashed chan struct{}
	opened  time.Time
}

// write makes a change durable. grows tells that it needs space.
func (s *openDisk) write(grows bool, change func()) error {
	fault := s.disk.faults.now()
	switch {
	case fault.ReadOnly && time.Since(s.opened) > openTime:
		return syscall.EROFS
	case fault.Full && grows:
		return syscall.ENOSPC
	}
	done := time.NewTimer(syncTime + fault.Slow)
	defer done.Stop()
	select {
	case <-done.C:
	case <-s.crashed:
		return errCrashed
	}
	return s.read(change)
}

// read calls a function with the disk locked.
func (s *openDisk) read(do func()) error {
	s.disk.mu.Lock()
	defer s.disk.mu.Unlock()
	if s.disk.owner != s.owner {
		return errCrashed
	}
	do()
	return nil
}

// bounds returns the first and the last log index, zeros for an empty log. The caller holds mu.
func (d *Disk) bounds() (first, last uint64) {
	for index := range d.logs {
		last = max(last, index)
		if first == 0 || index < first {
			first = index
		}
	}
	return first, last
}

// FirstIndex implements raft.LogStore.
func (s *openDisk) FirstIndex() (first uint64, err error) {
	err = s.read(func() { first, _ = s.disk.bounds() })
	return first, err
}

// LastIndex implements raft.LogStore.
func (s *openDisk) LastIndex() (last uint64, err error) {
	err = s.read(func() { _, last = s.disk.bounds() })
	return last, err
}

// GetLog implements raft.LogStore. Raft panics if a log cannot be read. In a process that has
// crashed, GetLog ends the calling goroutine instead.
func (s *openDisk) GetLog(index uint64, into *raft.Log) error {
	found := false
	err := s.read(func() {
		var log *raft.Log
		if log, found = s.disk.logs[index]; found {
			*into = *log
		}
	})
	switch {
	case err != nil:
		runtime.Goexit()
		return err
	case !found:
		return raft.ErrLogNotFound
	default:
		return nil
	}
}

// StoreLog implements raft.LogStore.
func (s *openDisk) StoreLog(log *raft.Log) error { return s.StoreLogs([]*raft.Log{log}) }

// StoreLogs implements raft.LogStore.
func (s *openDisk) StoreLogs(logs []*raft.Log) error {
	return s.write(true, func() {
		for _, log := range logs {
			kept := *log
			kept.Data, kept.Extensions = bytes.Clone(log.Data), bytes.Clone(log.Extensions)
			s.disk.logs[log.Index] = &kept
		}
	})
}

// DeleteRange implements raft.LogStore.
func (s *openDisk) DeleteRange(from, to uint64) error {
	return s.write(false, func() {
		for index := from; index <= to; index++ {
			delete(s.disk.logs, index)
		}
	})
}

// errNotFound has the text that raft compares.
var errNotFound = errors.New("not found")

// Get implements raft.StableStore.
func (s *openDisk) Get(key []byte) (value []byte, err error) {
	found := false
	err = s.read(func() {
		value, found = s.disk.votes[string(key)]
		value = bytes.Clone(value)
	})
	if err == nil && !found {
		err = errNotFound
	}
	return value, err
}

// Set implements raft.StableStore.
func (s *openDisk) Set(key, value []byte) error {
	return s.write(false, func() { s.disk.votes[string(key)] = bytes.Clone(value) })
}

// GetUint64 implements raft.StableStore.
func (s *openDisk) GetUint64(key []byte) (value uint64, err error) {
	found := false
	err = s.read(func() { value, found = s.disk.numbers[string(key)] })
	if err == nil && !found {
		err = errNotFound
	}
	return value, err
}

// SetUint64 implements raft.StableStore.
func (s *openDisk) SetUint64(key []byte, value uint64) error {
	return s.write(false, func() { s.disk.numbers[string(key)] = value })
}

// snapshots implements raft.SnapshotStore.
type snapshots struct{ *openDisk }

// Create implements raft.SnapshotStore.
func (s snapshots) Create(version raft.SnapshotVersion, index, term uint64,
	configuration raft.Configuration, configurationIndex uint64, _ raft.Transport) (
	raft.SnapshotSink, error) {
	if err := s.write(true, func() {}); err != nil {
		return nil, err
	}
	id := fmt.Sprintf("%d-%d-%d", term, index, time.Now().UnixNano())
	return &sink{snapshots: s, snapshot: snapshot{meta: raft.SnapshotMeta{Version: version, ID: id,
		Index: index, Term: term, Configuration: configuration.Clone(),
		ConfigurationIndex: configurationIndex}}}, nil
}

// List implements raft.SnapshotStore.
func (s snapshots) List() (metas []*raft.SnapshotMeta, err error) {
	err = s.read(func() {
		for _, kept := range s.disk.snapshots {
			meta := kept.meta
			metas = append(metas, &meta)
		}
	})
	return metas, err
}

// Open implements raft.SnapshotStore.
func (s snapshots) Open(id string) (meta *raft.SnapshotMeta, from io.ReadCloser, err error) {
	err = s.read(func() {
		for _, kept := range s.disk.snapshots {
			if kept.meta.ID == id {
				found := kept.meta
				meta, from = &found, io.NopCloser(bytes.NewReader(kept.data))
			}
		}
	})
	if err == nil && meta == nil {
		err = fmt.Errorf("no snapshot %s", id)
	}
	return meta, from, err
}

// sink writes a snapshot. A crash before Close drops it.
type sink struct {
	snapshots
	snapshot
	closed bool
}

// Write implements raft.SnapshotSink.
func (s *sink) Write(data []byte) (int, error) {
	s.data = append(s.data, data...)
	return len(data), nil
}

// ID implements raft.SnapshotSink.
func (s *sink) ID() string { return s.meta.ID }

// Cancel implements raft.SnapshotSink.
func (s *sink) Cancel() error {
	s.closed = true
	return nil
}

// Close implements raft.SnapshotSink.
func (s *sink) Close() error {
	if s.closed {
		return nil
	}
	s.closed = true
	s.meta.Size = int64(len(s.data))
	return s.write(true, func() {
		kept := &snapshot{meta: s.meta, data: s.data}
		s.disk.snapshots = slices.Insert(s.disk.snapshots, 0, kept)
		s.disk.snapshots = s.disk.snapshots[:min(maxSnapshots, len(s.disk.snapshots))]
	})
}

// peek reads a log for the simulator, whether or not a process runs.
func (d *Disk) peek(index uint64) (raft.Log, bool) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.files != nil {
		var log raft.Log
		err := d.files.GetLog(index, &log)
		return log, err == nil
	}
	log, found := d.logs[index]
	if !found {
		return raft.Log{}, false
	}
	return *log, true
}
