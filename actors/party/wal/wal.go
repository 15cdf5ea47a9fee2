package wal

import (
	"encoding/binary"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"sync"
	"sync/atomic"

	"kmsgateway/messages/durable"
)

const (
	// maxEntry limits an entry's size in bytes.
	maxEntry = 32 << 10
	// maxGroup limits the bytes that are written with one sync. Every file has room for a group.
	maxGroup = 128 << 10
	// maxAppend limits the bytes of one call of AppendAll.
	maxAppend = maxGroup / 2
	// queueSize limits the groups that wait for the writer; more callers wait.
	queueSize = 4096
	// markEvery is the number of entries between two places that the log remembers.
	markEvery = 1024
)

// errEnd ends a scan.
var errEnd = errors.New("the entries after this one are not durable")

var (
	// ErrClosed is returned for entries that arrive after Close.
	ErrClosed = errors.New("the log is closed")
	// ErrBroken is returned after a failed sync. The kernel may have dropped what was written, so the
	// log accepts nothing more until it is opened again.
	ErrBroken = errors.New("a write to the log is lost")
)

// group is entries that wait to be written with one sync.
type group struct {
	entries [][]byte
	size    int // with their frames
	done    func(first uint64, err error)
}

// Log is an open log. It is safe for concurrent use.
type Log struct {
	folder string
	wrote  func(error) // called with the result of every group
	spare  *spare
	length atomic.Uint64 // durable entries

	marksMutex sync.Mutex
	marks      map[uint64][]place // places that were read, by file; guarded by marksMutex

	mutex  sync.RWMutex // held by callers while they send to queue
	closed bool         // guarded by mutex
	queue  chan group
	ended  chan struct{} // closed after the last write

	// Used by the writer only:
	file   *os.File
	size   int64  // of file
	offset int64  // of the next entry
	sum    uint32 // checksum of the last entry
	framed []byte // entries of the last write, which have no secrets; at most maxGroup bytes
	broken error  // of a sync that failed
	sync   func(*os.File) error
}

// Open opens or creates the log in a folder. wrote is called with the result of every write, from
// one goroutine. The errors are of the file system.
func Open(folder string, wrote func(error)) (*Log, error) {
	l := &Log{folder: folder, wrote: wrote, queue: make(chan group, queueSize),
		ended: make(chan struct{}), sync: syncData, marks: map[uint64][]place{}}
	if err := durable.MakeFolder(folder); err != nil {
		return nil, err
	}
	firsts, err := segments(folder)
	if err != nil {
		return nil, err
	}
	next := int64(minSegment)
	if len(firsts) > 0 {
		err = l.resume(firsts[len(firsts)-1])
		next = min(max(2*l.size, minSegment), maxSegment)
	}
	if err != nil {
		return nil, err
	}
	l.spare = newSpare(folder, next)
	if l.file == nil {
		if err := l.begin(); err != nil {
			l.spare.close()
			return nil, err
		}
	}
	go l.run()
	return l, nil
}

// resume finds the end of the last file. It writes the last entries again: if their sync failed
// before a restart, the kernel may hold them in memory only and report them as written (Rebello et
// al., "Can Applications Recover from fsync Failures?", USENIX ATC 2020).
func (l *Log) resume(first uint64) error {
	path := filepath.Join(l.folder, segmentName(first))
	file, err := os.OpenFile(path, os.O_RDWR, 0)
	if err != nil {
		return err
	}
	info, err := file.Stat()
	var end place
	if err == nil {
		end, err = scan(file, place{number: first}, func(place, []byte) error { return nil })
	}
	if err == nil {
		err = l.writeAgain(file, end.offset)
	}
	if err != nil {
		return errors.Join(fmt.Errorf("%s: %w", path, err), file.Close())
	}
	l.file, l.size, l.offset, l.sum = file, info.Size(), end.offset, end.sum
	l.length.Store(end.number)
	return nil
}

// writeAgain writes the last group of a file again.
func (l *Log) writeAgain(file *os.File, end int64) error {
	last := make([]byte, min(end, maxGroup))
	if _, err := file.ReadAt(last, end-int64(len(last))); err != nil {
		return err
	}
	if _, err := file.WriteAt(last, end-int64(len(last))); err != nil {
		return err
	}
	return l.sync(file)
}

// begin continues in the next file.
func (l *Log) begin() error {
	file, err := l.spare.take()
	if err != nil {
		return err
	}
	defer file.Close() // its name changes
	info, err := file.Stat()
	if err == nil {
		_, err = file.WriteAt(binary.BigEndian.AppendUint32(nil, l.sum), 0)
	}
	if err == nil {
		err = l.sync(file)
	}
	if err != nil {
		return err
	}
	path := filepath.Join(l.folder, segmentName(l.length.Load()))
	err = errors.Join(os.Rename(file.Name(), path), durable.SyncFolder(l.folder))
	next, openErr := os.OpenFile(path, os.O_RDWR, 0)
	if err = errors.Join(err, openErr); err != nil {
		// A restart may find either file last, so that neither may have more entries.
		l.broken = fmt.Errorf("%w: %w", ErrBroken, err)
		return l.broken
	}
	if l.file != nil {
		_ = l.file.Close() // synced
	}
	l.file, l.size, l.offset = next, info.Size(), headerSize
	return nil
}

// Append writes an entry of 1 to maxEntry bytes. It calls done with the entry's number when it is
// durable, or with an error, and may do so before it returns. done must not block.
func (l *Log) Append(content []byte, done func(number uint64, err error)) {
	l.AppendAll([][]byte{content}, done)
}

// AppendAll is Append for several entries, which get consecutive numbers and share a sync. Either
// all are written or none. They have at most 64 KiB.
func (l *Log) AppendAll(entries [][]byte, done func(first uint64, err error)) {
	size := 0
	for _, content := range entries {
		if len(content) == 0 || len(content) > maxEntry {
			done(0, fmt.Errorf("an entry has %d bytes, want 1 to %d", len(content), maxEntry))
			return
		}
		size += frameSize + len(content)
	}
	if size > maxAppend {
		done(0, fmt.Errorf("%d entries have %d bytes, want at most %d", len(entries), size, maxAppend))
		return
	}
	l.mutex.RLock()
	defer l.mutex.RUnlock()
	if l.closed {
		done(0, ErrClosed)
		return
	}
	l.queue <- group{entries, size, done}
}

// Len returns the number of durable entries, which is the number of the next one.
func (l *Log) Len() uint64 { return l.length.Load() }

// Short returns why no next file can be allocated, nil while there is one. The log then continues
// in the current file until that is full.
func (l *Log) Short() error {
	if err := l.spare.short.Load(); err != nil {
		return *err
	}
	return nil
}

// Read calls visit for every durable entry from a number on, in order, and ends at visit's first
// error. visit must not keep the entry.
func (l *Log) Read(from uint64, visit func(number uint64, entry []byte) error) error {
	firsts, err := segments(l.folder)
	if err != nil {
		return err
	}
	end := l.Len() // read later, so that all files but the last one are complete
	for i, first := range firsts {
		if first >= end || i+1 < len(firsts) && firsts[i+1] <= from {
			continue
		}
		last, err := l.readFile(first, from, end, visit)
		if err != nil {
			return err
		}
		if i+1 < len(firsts) && last != firsts[i+1] {
			return fmt.Errorf("%s: entry %d is damaged", l.folder, last)
		}
	}
	return nil
}

// ReadFolder calls visit for every entry of the log in a folder, in order, and ends at visit's
// first error. It changes nothing, and the log may be open elsewhere. visit must not keep the
// entry.
func ReadFolder(folder string, visit func(number uint64, entry []byte) error) error {
	firsts, err := segments(folder)
	if err != nil {
		return err
	}
	for i, first := range firsts {
		file, err := os.Open(filepath.Join(folder, segmentName(first)))
		if err != nil {
			return err
		}
		end, err := scan(file, place{number: first}, func(at place, entry []byte) error {
			return visit(at.number, entry)
		})
		if err = errors.Join(err, file.Close()); err != nil {
			return err
		}
		if i+1 < len(firsts) && end.number != firsts[i+1] {
			return fmt.Errorf("%s: entry %d is damaged", folder, end.number)
		}
	}
	return nil
}

// readFile visits the entries of one file within a range. It returns the number of the entry that
// would follow in the file.
func (l *Log) readFile(first, from, to uint64, visit func(uint64, []byte) error) (uint64, error) {
	file, err := os.Open(filepath.Join(l.folder, segmentName(first)))
	if err != nil {
		return 0, err
	}
	defer file.Close()
	next, err := scan(file, l.mark(first, from), func(at place, entry []byte) error {
		if at.number >= to {
			return errEnd
		}
		if at.number%markEvery == 0 {
			l.addMark(first, at)
		}
		if at.number < from {
			return nil
		}
		return visit(at.number, entry)
	})
	if errors.Is(err, errEnd) {
		err = nil
	}
	return next.number, err
}

// mark returns a place in a file from which an entry can be found soon.
func (l *Log) mark(first, number uint64) place {
	l.marksMutex.Lock()
	defer l.marksMutex.Unlock()
	before := place{number: first}
	for _, mark := range l.marks[first] {
		if mark.number <= number {
			before = mark
		}
	}
	return before
}

// addMark adds a place behind the last mark of a file.
func (l *Log) addMark(first uint64, at place) {
	l.marksMutex.Lock()
	defer l.marksMutex.Unlock()
	marks := l.marks[first]
	if len(marks) == 0 || marks[len(marks)-1].number < at.number {
		l.marks[first] = append(marks, at)
	}
}

// Close writes the waiting entries and closes the log.
func (l *Log) Close() error {
	l.mutex.Lock()
	if !l.closed {
		l.closed = true
		close(l.queue)
	}
	l.mutex.Unlock()
	<-l.ended
	return l.broken
}

// run is the only writer.
func (l *Log) run() {
	defer close(l.ended)
	defer l.spare.close()
	for first := range l.queue {
		groups, size := []group{first}, first.size
		for len(l.queue) > 0 && size+maxAppend <= maxGroup {
			next := <-l.queue
			groups, size = append(groups, next), size+next.size
		}
		number := l.length.Load()
		err := l.write(groups)
		l.wrote(err)
		for _, g := range groups {
			if err != nil {
				g.done(0, err)
				continue
			}
			g.done(number, nil)
			number += uint64(len(g.entries))
		}
	}
	_ = l.file.Close() // every reported entry is synced
}

// write writes groups with one sync. They are in one file.
func (l *Log) write(groups []group) error {
	if l.broken != nil {
		return l.broken
	}
	b, sum, count := l.framed[:0], l.sum, 0
	for _, g := range groups {
		for _, content := range g.entries {
			b, sum = frame(b, content, sum)
		}
		count += len(g.entries)
	}
	l.framed = b
	if l.offset+int64(len(b)) > l.size {
		if err := l.begin(); err != nil {
			return err
		}
	}
	if _, err := l.file.WriteAt(b, l.offset); err != nil {
		return err
	}
	if err := l.sync(l.file); err != nil {
		l.broken = fmt.Errorf("%w: %w", ErrBroken, err)
		return l.broken
	}
	l.offset, l.sum = l.offset+int64(len(b)), sum
	l.length.Add(uint64(count))
	return nil
}
