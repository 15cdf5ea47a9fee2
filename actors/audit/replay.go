package audit

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"slices"
)

// maxSkew is the difference in seconds that is allowed between the time of an index leaf and those
// of the releases before and after it.
const maxSkew = 60

// maxKeptRun is the number of labels of the longest run that a copy keeps in memory, 80 KB. Short
// runs are merged with nearly every index leaf.
const maxKeptRun = 8 * blockSize

// indexLeaf returns the leaf that commits to all labels before it. entries is how many entries of
// the write-ahead log the leaves before it come from.
func indexLeaf(time int64, entries uint64, index leafIndex) leaf {
	body := binary.BigEndian.AppendUint64(nil, uint64(time))
	body = binary.BigEndian.AppendUint64(body, entries)
	return leaf{kind: kindIndex, body: append(body, index.commitment()...)}
}

// time returns the time of an index leaf in Unix seconds, 0 before the first release.
func (l leaf) time() int64 { return int64(binary.BigEndian.Uint64(l.body)) }

// entries returns how many entries of the write-ahead log the leaves before an index leaf come
// from.
func (l leaf) entries() uint64 { return binary.BigEndian.Uint64(l.body[8:]) }

// Replay follows a log leaf by leaf and checks it: everybody who has the leaves can do so. The zero
// value is before the first leaf.
type Replay struct {
	size    uint64 // leaves so far
	index   leafIndex
	fresh   []place // labels since the last index leaf
	entries uint64  // as of the last index leaf
	time    int64   // of the last index leaf
	claimed []int64 // times of public releases since then

	// own means that the party reads its own log. A false time must not keep it from starting.
	own bool

	// read returns the labels of a range of leaves. If it is not nil, only short runs keep their
	// labels in memory: those of others are read again when they are merged.
	read func(from, to uint64) ([]place, error)
}

// Add checks the next leaf. An error proves that the party is at fault, because it has signed the
// log.
func (r *Replay) Add(encoded []byte) (Statement, error) {
	number := r.size
	l, err := parseLeaf(encoded)
	if err != nil {
		return Statement{}, fmt.Errorf("leaf %d: %w", number, err)
	}
	r.size++
	for _, label := range l.labels {
		r.fresh = append(r.fresh, place{label, number})
	}
	switch l.kind {
	case kindIndex:
		if err := r.checkIndex(l); err != nil {
			return Statement{}, fmt.Errorf("leaf %d: %w", number, err)
		}
	case kindNotice:
		if _, err := parseNotice(l.body, number); err != nil {
			return Statement{}, fmt.Errorf("leaf %d: %w", number, err)
		}
	case kindPublic:
		statement, err := parseStatement(l.body)
		if err != nil {
			return Statement{}, fmt.Errorf("leaf %d: %w", number, err)
		}
		r.claimed = append(r.claimed, statement.Time)
		return statement, nil
	}
	return Statement{}, nil
}

// checkIndex compares an index leaf with the labels and times of the leaves before it.
func (r *Replay) checkIndex(l leaf) error {
	now, entries := l.time(), l.entries()
	for _, at := range append(r.claimed, now) {
		if !r.own && (at < r.time-maxSkew || at > now+maxSkew) {
			return fmt.Errorf("it has a time of %d, between index leaves of %d and %d", at, r.time, now)
		}
	}
	if err := r.addFresh(); err != nil {
		return err
	}
	if entries < r.entries || !bytes.Equal(r.index.commitment(), l.body[indexHead:]) {
		return errors.New("the index does not match the labels before it")
	}
	r.fresh, r.claimed, r.time, r.entries = nil, nil, now, entries
	return nil
}

// addFresh adds the labels since the last index leaf to the index.
func (r *Replay) addFresh() (err error) {
	if r.read == nil || len(r.fresh) == 0 {
		r.index, err = r.index.add(r.fresh)
		return err
	}
	runs, kept := r.index.runs, r.index.merged(len(r.fresh))
	parts := []*run{newRun(r.fresh)}
	for i := kept; i < len(runs); i++ {
		if runs[i].memory != nil {
			parts = append(parts, runs[i])
			continue
		}
		next := r.fresh[0].leaf
		if i+1 < len(runs) {
			next = runs[i+1].first
		}
		again, err := r.readAgain(runs[i], next)
		if err != nil {
			return errReread{err}
		}
		parts = append(parts, again)
	}
	joined, err := join(parts, "")
	if err != nil {
		return err
	}
	if joined.size > maxKeptRun {
		joined = &run{size: joined.size, root: joined.root, first: joined.first}
	}
	r.index = leafIndex{runs: append(slices.Clone(runs[:kept]), joined)}
	return nil
}

// readAgain reads the labels of a run, which are in the leaves before next. The leaves may come
// from the party, so they are compared with the run.
func (r *Replay) readAgain(known *run, next uint64) (*run, error) {
	labels, err := r.read(known.first, next)
	if err != nil {
		return nil, err
	}
	if len(labels) == known.size {
		again, err := join([]*run{newRun(labels)}, "")
		if err != nil || again.root == known.root {
			return again, err
		}
	}
	return nil, fmt.Errorf("%w: leaves from %d on are other ones than before", ErrInvalid, known.first)
}

// errReread means that leaves could not be read again. The party is not at fault.
type errReread struct{ error }

func (e errReread) Unwrap() error { return e.error }
