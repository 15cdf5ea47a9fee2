package simulator

import (
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"syscall"
	"time"

	"github.com/hashicorp/raft"

	"kmsgateway/cluster/ledger"
)

const (
	// maxSyncsToLoss is the max number of the sync during which the power fails. A snapshot, the
	// longest sequence of writes, has about as many.
	maxSyncsToLoss = 6
	// maxWaitForLoss is when the power of a host fails that has not begun so many syncs.
	maxWaitForLoss = time.Second
)

// drive has the real files of a host, in a run with power losses or failing syncs.
type drive struct {
	losing semaphore // held during a power loss

	mu       sync.Mutex // guards the fields below
	files    files
	failures int    // syncs that fail next
	syncs    int    // until the power fails, 0 if it does not
	leave    func() // disconnects the host when the power fails
	off      bool
	left     []survivor // while it is off
}

// onFiles reports whether the plan has faults that need real files and their syncs.
func (p Plan) onFiles() bool {
	return slices.ContainsFunc(p.Faults, func(f Fault) bool {
		return f.Kind == FaultPowerLoss || f.Kind == FaultSyncError
	})
}

// followFiles gives each host a drive. What its folder has now is durable.
func (s *simulation) followFiles() error {
	root, err := filepath.EvalSymlinks(s.dir)
	if err != nil {
		return err
	}
	err = hookSyncs(func(descriptor int) syscall.Errno {
		open := pathOf(uintptr(descriptor))
		path, err := os.Readlink(open)
		s.recordError(err)
		host, _, _ := strings.Cut(strings.TrimPrefix(path, root+"/"), "/")
		d := s.drives[host]
		if d == nil {
			return 0
		}
		status, err := d.sync(open)
		s.recordError(err)
		return status
	})
	for host := range s.endpoints {
		if err == nil {
			s.drives[host] = &drive{losing: newSemaphore(),
				files: files{root: filepath.Join(root, host), random: stream(s.seed, "files "+host)}}
			err = s.drives[host].files.syncAll()
		}
	}
	return err
}

// sync returns the result of a system call that syncs a file or folder.
func (d *drive) sync(path string) (syscall.Errno, error) {
	d.mu.Lock()
	defer d.mu.Unlock()
	switch {
	case d.off:
		return syscall.EIO, nil
	case d.syncs == 1:
		return syscall.EIO, d.switchOff()
	case d.failures > 0:
		d.failures--
		return syscall.EIO, nil
	default:
		d.syncs = max(d.syncs-1, 0)
		return 0, d.files.sync(path)
	}
}

// switchOff decides what survives, unless the power is off already. The caller holds mu.
func (d *drive) switchOff() (err error) {
	if !d.off {
		d.off, d.syncs = true, 0
		d.leave()
		d.left, err = d.files.survivors()
	}
	return err
}

// locked calls a function that uses the drive's fields.
func (d *drive) locked(do func() error) error {
	d.mu.Lock()
	defer d.mu.Unlock()
	return do()
}

// powerLoss crashes a host during one of its next syncs. Computation takes no virtual time, so at
// any fixed time no write would wait for its sync.
func powerLoss(s *simulation, _ Fault, host string) func() error {
	d, off := s.drives[host], make(chan struct{})
	defer d.losing.acquire()()
	s.hold(host)
	_ = d.locked(func() error {
		d.syncs = 1 + d.files.random.IntN(maxSyncsToLoss)
		d.leave = func() {
			s.network.leave(host)
			close(off)
		}
		return nil
	})
	late := time.NewTimer(maxWaitForLoss)
	defer late.Stop()
	select {
	case <-off:
	case <-late.C:
	}
	s.recordError(d.locked(d.switchOff))
	if p := s.party(host); p != nil {
		_ = p.Stop() // it cannot sync any more
	} else {
		_ = s.node(host).Crash()
	}
	s.recordError(d.locked(func() error {
		d.off = false
		return d.files.restore(d.left)
	}))
	return func() error { return s.release(host) }
}

// syncError makes the next sync of a host fail. What it should have kept can still be synced later.
func syncError(s *simulation, _ Fault, host string) func() error {
	d := s.drives[host]
	d.mu.Lock()
	defer d.mu.Unlock()
	d.failures++
	return nothing
}

// leave ends the process of a host, if one runs.
func (n *Network) leave(name string) {
	n.mu.Lock()
	process := n.host(name).process
	n.mu.Unlock()
	if process != nil {
		process.Leave()
	}
}

// stores opens the ledger of a node: on its simulated disk, or in the files of a real node, which
// have the delays and errors of that disk.
func (n *node) stores() (ledger.Store, error) {
	simulated, err := n.disk.Open()
	if err != nil || !n.simulation.plan.onFiles() {
		return simulated, err
	}
	store, err := ledger.Bolt(filepath.Join(n.dir, "ledger"), io.Discard)()
	if err != nil {
		return store, fmt.Errorf("open the files of %s: %w", n.plan.Name, err)
	}
	both := ledgerFiles{store.Logs, store.Votes, simulated.Logs.(*openDisk)}
	n.disk.mu.Lock()
	defer n.disk.mu.Unlock()
	n.disk.files, store.Logs, store.Votes = store.Logs, both, both
	return store, nil
}

// ledgerFiles are raft's real stores, behind the faults of a simulated disk.
type ledgerFiles struct {
	raft.LogStore
	raft.StableStore
	disk *openDisk
}

func (l ledgerFiles) write(grows bool, change func() error) (err error) {
	refused := l.disk.write(grows, func() { err = change() })
	return errors.Join(refused, err)
}

// StoreLog implements raft.LogStore.
func (l ledgerFiles) StoreLog(log *raft.Log) error { return l.StoreLogs([]*raft.Log{log}) }

// StoreLogs implements raft.LogStore.
func (l ledgerFiles) StoreLogs(logs []*raft.Log) error {
	return l.write(true, func() error { return l.LogStore.StoreLogs(logs) })
}

// DeleteRange implements raft.LogStore.
func (l ledgerFiles) DeleteRange(from, to uint64) error {
	return l.write(false, func() error { return l.LogStore.DeleteRange(from, to) })
}

// Set implements raft.StableStore.
func (l ledgerFiles) Set(key, value []byte) error {
	return l.write(false, func() error { return l.StableStore.Set(key, value) })
}

// SetUint64 implements raft.StableStore.
func (l ledgerFiles) SetUint64(key []byte, value uint64) error {
	return l.write(false, func() error { return l.StableStore.SetUint64(key, value) })
}
