package wal

import (
	"bufio"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"time"
)

const (
	// minSegment and maxSegment limit the size of a file in bytes. Each file is twice as large as the
	// one before it, so that the allocated space follows the party's load. 64 MiB are more than
	// 100,000 releases.
	minSegment = 256 << 10
	maxSegment = 64 << 20
	// retryEvery is the time between attempts to allocate a file on a full disk.
	retryEvery = time.Second
	// headerSize is the size of a segment's header: the checksum of the entry before it.
	headerSize = 4
	// frameSize is the size of an entry's frame: checksum and length.
	frameSize = 4 + 4

	suffix      = ".wal"
	spareSuffix = ".spare"
)

var castagnoli = crc32.MakeTable(crc32.Castagnoli)

// segmentName names a file by the number of its first entry.
func segmentName(first uint64) string { return fmt.Sprintf("%020d%s", first, suffix) }

// segments returns the numbers of the first entries of all files, in order.
func segments(folder string) (firsts []uint64, err error) {
	names, err := os.ReadDir(folder)
	if err != nil {
		return nil, err
	}
	for _, name := range names {
		var first uint64
		if !strings.HasSuffix(name.Name(), suffix) {
			continue
		}
		if _, err := fmt.Sscanf(name.Name(), "%d"+suffix, &first); err != nil {
			return nil, fmt.Errorf("%s: not a file of the log", filepath.Join(folder, name.Name()))
		}
		firsts = append(firsts, first)
	}
	slices.Sort(firsts)
	return firsts, nil
}

// place is where an entry of the log begins.
type place struct {
	offset int64  // in its file
	sum    uint32 // checksum of the entry before it
	number uint64
}

// scan reads the entries of a file from a place on, up to the end of the log or visit's first
// error. The place of the first entry has only its number. scan returns where the next entry
// begins.
func scan(file io.ReadSeeker, next place, visit func(at place, entry []byte) error) (place, error) {
	var head [frameSize]byte
	if next.offset == 0 {
		if _, err := io.ReadFull(file, head[:headerSize]); err != nil {
			return next, fmt.Errorf("read the header: %w", err)
		}
		next.offset, next.sum = headerSize, binary.BigEndian.Uint32(head[:])
	}
	if _, err := file.Seek(next.offset, io.SeekStart); err != nil {
		return next, err
	}
	in := bufio.NewReaderSize(file, scanBuffer)
	for entry := []byte(nil); ; {
		if _, err := io.ReadFull(in, head[:]); err != nil {
			return next, ignoreEnd(err)
		}
		size := binary.BigEndian.Uint32(head[4:])
		if size == 0 || size > maxEntry {
			return next, nil
		}
		entry = slices.Grow(entry[:0], int(size))[:size]
		if _, err := io.ReadFull(in, entry); err != nil {
			return next, ignoreEnd(err)
		}
		sum := checksum(next.sum, head[4:], entry)
		if sum != binary.BigEndian.Uint32(head[:]) {
			return next, nil
		}
		if err := visit(next, entry); err != nil {
			return next, err
		}
		next = place{next.offset + frameSize + int64(size), sum, next.number + 1}
	}
}

// scanBuffer has room for some dozens of usual entries. The public log reads the newest ones every
// few seconds.
const scanBuffer = 16 << 10

// ignoreEnd returns nil for the end of a file.
func ignoreEnd(err error) error {
	if errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) {
		return nil
	}
	return err
}

// checksum continues the checksum of the entry before with an entry's length and content.
func checksum(before uint32, length, content []byte) uint32 {
	return crc32.Update(crc32.Update(before, castagnoli, length), castagnoli, content)
}

// frame appends an entry with its frame to b.
func frame(b, entry []byte, sum uint32) ([]byte, uint32) {
	at := len(b)
	b = append(b, 0, 0, 0, 0)
	b = binary.BigEndian.AppendUint32(b, uint32(len(entry)))
	sum = checksum(sum, b[at+4:], entry)
	b = append(b, entry...)
	binary.BigEndian.PutUint32(b[at:], sum)
	return b, sum
}

// allocate creates a file whose blocks are written, so that later writes need no space and a sync
// changes no metadata. It keeps the blocks of an older file: the disk may be full.
func allocate(path string, size int64) (*os.File, error) {
	file, err := os.OpenFile(path, os.O_RDWR|os.O_CREATE, 0o600)
	if err != nil {
		return nil, err
	}
	err = file.Truncate(size)
	zeros := make([]byte, minSegment)
	for at := int64(0); at < size && err == nil; at += int64(len(zeros)) {
		if _, err = file.WriteAt(zeros, at); err == nil {
			err = file.Sync() // in small parts, because other files wait for the disk
		}
	}
	if err != nil {
		return nil, errors.Join(err, file.Close(), os.Remove(path))
	}
	return file, nil
}

// spare allocates the next file while the current one is in use.
type spare struct {
	folder  string
	next    chan *os.File
	failed  chan error            // offers the last error while there is no next file
	short   atomic.Pointer[error] // the same error, nil if there is a next file
	closing chan struct{}
	closed  chan struct{}
}

func newSpare(folder string, size int64) *spare {
	// The last start may have left its next file under either name.
	_ = os.Rename(filepath.Join(folder, "1"+spareSuffix), filepath.Join(folder, "0"+spareSuffix))
	s := &spare{folder: folder, next: make(chan *os.File),
		failed: make(chan error), closing: make(chan struct{}), closed: make(chan struct{})}
	go s.run(size)
	return s
}

func (s *spare) run(size int64) {
	defer close(s.closed)
	for odd := 0; ; {
		// The writer may not have renamed the previous file yet.
		file, err := allocate(filepath.Join(s.folder, fmt.Sprint(odd, spareSuffix)), size)
		if err == nil {
			s.short.Store(nil)
			select {
			case s.next <- file:
				size, odd = min(2*size, maxSegment), 1-odd
				continue
			case <-s.closing:
				_ = file.Close() // it holds nothing
				return
			}
		}
		s.short.Store(&err)
		for again := time.After(retryEvery); again != nil; {
			select {
			case s.failed <- err:
			case <-again:
				again = nil
			case <-s.closing:
				return
			}
		}
	}
}

// take waits for the next file. The error says why it cannot be allocated.
func (s *spare) take() (*os.File, error) {
	select {
	case file := <-s.next:
		return file, nil
	case err := <-s.failed:
		return nil, err
	}
}

func (s *spare) close() {
	close(s.closing)
	<-s.closed
}
