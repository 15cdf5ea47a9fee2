package mirror

import (
	"context"
	"errors"
	"io/fs"
	"slices"
	"strconv"
	"strings"
	"time"

	"kmsgateway/actors/audit"
	"kmsgateway/messages"
)

// Limits of the files that parties are asked for because somebody reads them here. They are half of
// what a party allows a node, so that readers do not stop the copies.
const (
	readsPerSecond = 32
	readsAtOnce    = 256
	readWait       = 5 * time.Second // longest wait of a reader
)

// peerReads is how many files other nodes are asked for at once. Everybody may read here, and the
// ledger's calls use the same connections.
const peerReads = 4

// Logs implements api.AuditLogs. It lists the logs of which this node or another has a copy. A log
// is missing until its first copy is complete.
func (m *Mirror) Logs() []AuditLog {
	all := []AuditLog{}
	for _, c := range m.copies() {
		if len(all) == 0 || all[len(all)-1].Name != c.Name {
			all = append(all, c.AuditLog)
		}
	}
	return all
}

// Read implements api.AuditLogs. path is as in C2SP tlog-tiles, or "keys". The file comes from the
// best copy that has it, of this node or another. The party is asked only for tiles of the copied
// tree that are not kept. The error is OVERLOADED if there are too many such reads.
func (m *Mirror) Read(ctx context.Context, log, path string) (content []byte, err error) {
	copies := m.copies()
	log = resolve(copies, log)
	err = fs.ErrNotExist
	for _, c := range slices.DeleteFunc(copies, func(c held) bool { return c.Name != log }) {
		var failed error
		if c.node == m.config.Node {
			content, failed = m.readOwn(ctx, log, path)
		} else {
			content, failed = m.readPeer(ctx, c.node, log, path)
		}
		if failed == nil || messages.CodeOf(failed) == messages.CodeOverloaded {
			return content, failed // an older copy would be worse than another try
		}
		if !errors.Is(failed, fs.ErrNotExist) {
			err = failed
		}
	}
	return nil, err
}

// resolve returns the name of a log. The number of a party stands for its longest one.
func resolve(copies []held, log string) (name string) {
	name, size := log, uint64(0)
	for _, c := range copies {
		if strconv.Itoa(int(c.Party)) == log && c.Size > size {
			name, size = c.Name, c.Size
		}
	}
	return name
}

// readOwn returns a file by this node's copy.
func (m *Mirror) readOwn(ctx context.Context, log, path string) ([]byte, error) {
	m.mu.Lock()
	found, size := m.logs[log], uint64(0)
	if found != nil {
		size = found.Size
	}
	m.mu.Unlock()
	if size == 0 || path == stateFile {
		return nil, fs.ErrNotExist
	}
	if content := found.copy.stored(path); content != nil {
		return content, nil
	}
	if !audit.HasTile(size, path) {
		return nil, fs.ErrNotExist
	}
	waiting, cancel := context.WithTimeout(ctx, readWait)
	defer cancel()
	if m.reads.Wait(waiting) != nil { // at once if it would take longer
		return nil, overloaded("too many files are read that only the party has")
	}
	return found.copy.read(ctx, path)
}

// readPeer returns a file by the copy of another node.
func (m *Mirror) readPeer(ctx context.Context, node, log, path string) ([]byte, error) {
	waiting, cancel := context.WithTimeout(ctx, readWait)
	defer cancel()
	if m.peerReads.Acquire(waiting, 1) != nil {
		return nil, overloaded("too many files are read that other nodes have")
	}
	defer m.peerReads.Release(1)
	ctx, cancel = context.WithTimeout(ctx, 2*readWait) // that node may wait for the party
	defer cancel()
	content, err := m.config.RPC.Call(ctx, node, topicRead, []byte(log+"/"+path))
	if err == nil && len(content) == 0 {
		return nil, fs.ErrNotExist
	}
	return content, err
}

// handleRead returns a file to another node, nothing if it is missing. The body is LOG/PATH.
func (m *Mirror) handleRead(ctx context.Context, _ string, body []byte) ([]byte, error) {
	log, path, _ := strings.Cut(string(body), "/")
	content, err := m.readOwn(ctx, log, path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	return content, err
}

func overloaded(detail string) error {
	return messages.NewError(messages.CodeOverloaded, "read an audit log", detail)
}
