package audit

import (
	"bytes"
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"math"
	"math/bits"
	"os"
	"path/filepath"
	"slices"
	"sort"

	"github.com/transparency-dev/merkle/rfc6962"

	"kmsgateway/messages"
	"kmsgateway/messages/durable"
)

const (
	// blockSize is the number of labels of the smallest subtree whose hash is kept.
	blockSize = 256
	// placeSize is the number of bytes of a label and the number of its leaf.
	placeSize = len(Label{}) + 8
	// maxInMemory is the number of labels of the longest run that is kept in memory, 650 KB.
	maxInMemory = 64 * blockSize
)

func compareLabels(a, b Label) int { return bytes.Compare(a[:], b[:]) }

// place is a label and the number of its leaf.
type place struct {
	label Label
	leaf  uint64
}

// places is a sorted list of places in placeSize bytes each, as runs store them.
type places []byte

func (p places) size() int { return len(p) / placeSize }

func (p places) part(from, to int) places { return p[from*placeSize : to*placeSize] }

func (p places) label(i int) Label { return Label(p[i*placeSize:]) }

func (p places) leaf(i int) uint64 {
	return binary.BigEndian.Uint64(p[i*placeSize+len(Label{}):])
}

// search returns the position of a label, or that of the next higher one.
func (p places) search(label Label) int {
	return sort.Search(p.size(), func(i int) bool {
		return bytes.Compare(p[i*placeSize:][:len(label)], label[:]) >= 0
	})
}

// hash returns the root of the Merkle tree over the labels. It is the same as that of
// rfc6962.DefaultHasher, which allocates.
func (p places) hash() messages.Hash {
	if p.size() == 1 {
		var node [1 + messages.HashSize]byte
		copy(node[1:], p[:messages.HashSize])
		return sha256.Sum256(node[:])
	}
	middle := split(0, p.size())
	return hashOfTwo(p.part(0, middle).hash(), p.part(middle, p.size()).hash())
}

func hashOfTwo(left, right messages.Hash) messages.Hash {
	node := [1 + 2*messages.HashSize]byte{rfc6962.RFC6962NodeHashPrefix}
	copy(node[copy(node[1:], left[:])+1:], right[:])
	return sha256.Sum256(node[:])
}

// split returns where the left subtree of a range ends.
func split(from, to int) int { return from + 1<<(bits.Len(uint(to-from-1))-1) }

// prove returns the inclusion proof of label i.
func (p places) prove(i int) [][]byte {
	if p.size() == 1 {
		return nil
	}
	middle := split(0, p.size())
	left, right := p.part(0, middle), p.part(middle, p.size())
	if i < middle {
		sibling := right.hash()
		return append(left.prove(i), sibling[:])
	}
	sibling := left.hash()
	return append(right.prove(i-middle), sibling[:])
}

// run is a sorted list of labels with its Merkle tree (RFC 9162). It is never changed. A log has
// billions of labels in the end, so a long run has them in a file.
type run struct {
	size   int
	root   messages.Hash
	first  uint64            // lowest leaf with a label of the run
	starts []Label           // first label of each block of blockSize labels
	kept   [][]messages.Hash // by level: hashes of the subtrees of blockSize << level labels
	memory places            // nil if the labels are in the file, or are read again
	file   *os.File          // the garbage collector closes it
}

// name returns the name of the run's file.
func (r *run) name() string { return hex.EncodeToString(r.root[:]) }

// newRun returns a run of places in memory, in any order. It can only be joined with others.
func newRun(all []place) *run {
	all = slices.Clone(all)
	slices.SortFunc(all, func(a, b place) int { return compareLabels(a.label, b.label) })
	r := &run{size: len(all), memory: make(places, 0, len(all)*placeSize)}
	for _, p := range all {
		r.memory = binary.BigEndian.AppendUint64(append(r.memory, p.label[:]...), p.leaf)
	}
	return r
}

// join returns a run with the labels of others. It writes a file to the folder if there are many
// labels. If it cannot, because the disk is full, it keeps them in memory. Without a folder, it
// always does.
func join(parts []*run, folder string) (*run, error) {
	size := 0
	for _, part := range parts {
		size += part.size
	}
	if size > maxInMemory && folder != "" {
		if r, err := joinInFile(parts, size, folder); err == nil {
			return r, nil
		}
	}
	r := &run{size: size, memory: make(places, 0, size*placeSize)}
	return r, r.build(parts, func(block places) error {
		r.memory = append(r.memory, block...)
		return nil
	})
}

func joinInFile(parts []*run, size int, folder string) (*run, error) {
	if err := durable.MakeFolder(folder); err != nil {
		return nil, err
	}
	file, err := os.CreateTemp(folder, "new-")
	if err != nil {
		return nil, err
	}
	r := &run{size: size, file: file}
	err = r.build(parts, func(block places) error {
		_, err := file.Write(block)
		return err
	})
	if err == nil {
		err = os.Rename(file.Name(), filepath.Join(folder, r.name()))
	}
	if err != nil {
		return nil, errors.Join(err, file.Close(), os.Remove(file.Name()))
	}
	return r, nil
}

// openRun reads a run from its file. The error says so if that is damaged.
func openRun(folder string, size int, root messages.Hash) (*run, error) {
	r := &run{size: size, root: root}
	file, err := os.Open(filepath.Join(folder, r.name()))
	if err != nil {
		return nil, err
	}
	r.file = file
	if size <= maxInMemory {
		r.memory, err = io.ReadAll(file)
		r.file, err = nil, errors.Join(err, file.Close())
		if len(r.memory) != size*placeSize {
			err = errors.Join(err, io.ErrUnexpectedEOF)
		}
	}
	if err == nil {
		err = r.build([]*run{r}, func(places) error { return nil })
	}
	if err == nil && r.root != root {
		err = errors.New("its root has changed")
	}
	if err != nil {
		return nil, fmt.Errorf("read run %s of the index: %w", hex.EncodeToString(root[:]), err)
	}
	return r, nil
}

// build passes the labels of all parts to keep, block by block, and computes the tree.
func (r *run) build(parts []*run, keep func(places) error) error {
	r.first = math.MaxUint64
	var level []messages.Hash
	err := merge(parts, func(block places) error {
		r.starts = append(r.starts, block.label(0))
		if block.size() == blockSize {
			level = append(level, block.hash())
		}
		for i := range block.size() {
			r.first = min(r.first, block.leaf(i))
		}
		return keep(block)
	})
	if err != nil {
		return err
	}
	for len(level) > 0 {
		r.kept = append(r.kept, level)
		next := make([]messages.Hash, len(level)/2)
		for i := range next {
			next[i] = hashOfTwo(level[2*i], level[2*i+1])
		}
		level = next
	}
	r.root, err = r.hash(0, r.size)
	return err
}

// merge passes the labels of all runs in order to use, in blocks of blockSize. The last one can be
// smaller. A block is valid until use returns.
func merge(parts []*run, use func(places) error) (err error) {
	unread := make([]places, len(parts)) // rest of each run's current block
	next := make([]int, len(parts))      // number of its next block
	buffers := make([]blockBuffer, len(parts))
	size := 0
	for _, part := range parts {
		size += part.size
	}
	block := make(places, 0, min(max(size, 1), blockSize)*placeSize)
	for {
		least := -1
		for i, part := range parts {
			if len(unread[i]) == 0 && next[i]*blockSize < part.size {
				if unread[i], err = part.block(next[i], &buffers[i]); err != nil {
					return err
				}
				next[i]++
			}
			if len(unread[i]) > 0 && (least < 0 ||
				bytes.Compare(unread[i][:len(Label{})], unread[least][:len(Label{})]) < 0) {
				least = i
			}
		}
		if least >= 0 {
			block = append(block, unread[least][:placeSize]...)
			unread[least] = unread[least][placeSize:]
		}
		if len(block) == cap(block) || least < 0 && len(block) > 0 {
			if err := use(block); err != nil {
				return err
			}
			block = block[:0]
		}
		if least < 0 {
			return nil
		}
	}
}

// blockBuffer has room for a block. On the stack, it saves 10 KB of garbage for each search.
type blockBuffer [blockSize * placeSize]byte

// block returns a block of labels. That of a file is read into the buffer.
func (r *run) block(number int, buffer *blockBuffer) (places, error) {
	from, to := number*blockSize, min((number+1)*blockSize, r.size)
	if r.file == nil {
		return r.memory.part(from, to), nil
	}
	block := buffer[:(to-from)*placeSize]
	_, err := r.file.ReadAt(block, int64(from*placeSize))
	return block, err
}

// hash returns the hash of the subtree over a range of labels. If it is smaller than a block,
// it lies in one.
func (r *run) hash(from, to int) (messages.Hash, error) {
	size := to - from
	if size < blockSize {
		block, err := r.block(from/blockSize, new(blockBuffer))
		if err != nil {
			return messages.Hash{}, err
		}
		return block.part(from%blockSize, from%blockSize+size).hash(), nil
	}
	if level := bits.Len(uint(size/blockSize)) - 1; size == blockSize<<level {
		return r.kept[level][from/size], nil
	}
	middle := split(from, to)
	left, err := r.hash(from, middle)
	if err != nil {
		return messages.Hash{}, err
	}
	right, err := r.hash(middle, to)
	return hashOfTwo(left, right), err
}

// prove returns the inclusion proof of label i within a range, which begins with a block.
func (r *run) prove(i, from, to int) ([][]byte, error) {
	if to-from <= blockSize {
		block, err := r.block(from/blockSize, new(blockBuffer))
		if err != nil {
			return nil, err
		}
		return block.prove(i - from), nil
	}
	middle := split(from, to)
	if i >= middle {
		sibling, err := r.hash(from, middle)
		if err != nil {
			return nil, err
		}
		path, err := r.prove(i, middle, to)
		return append(path, sibling[:]), err
	}
	sibling, err := r.hash(middle, to)
	if err != nil {
		return nil, err
	}
	path, err := r.prove(i, from, middle)
	return append(path, sibling[:]), err
}

// search returns the position of a label, and its leaf if the run has the label. Otherwise, the
// position is that of the next higher one.
func (r *run) search(label Label) (at int, leaf uint64, found bool, err error) {
	after := sort.Search(len(r.starts), func(i int) bool {
		return compareLabels(r.starts[i], label) > 0
	})
	if after == 0 {
		return 0, 0, false, nil
	}
	block, err := r.block(after-1, new(blockBuffer))
	if err != nil {
		return 0, 0, false, err
	}
	i := block.search(label)
	at = (after-1)*blockSize + i
	if i == block.size() || block.label(i) != label {
		return at, 0, false, nil
	}
	return at, block.leaf(i), true, nil
}

// label returns a label by its position.
func (r *run) label(i int) (Label, error) {
	block, err := r.block(i/blockSize, new(blockBuffer))
	if err != nil {
		return Label{}, err
	}
	return block.label(i % blockSize), nil
}
