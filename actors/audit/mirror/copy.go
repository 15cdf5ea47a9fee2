package mirror

import (
	"context"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"fmt"
	"io/fs"
	"iter"
	"math"
	"slices"
	"sync/atomic"

	"github.com/transparency-dev/merkle/rfc6962"
	"github.com/transparency-dev/tessera/api"
	"github.com/transparency-dev/tessera/api/layout"
	"go.etcd.io/bbolt"
	bbolterrors "go.etcd.io/bbolt/errors"

	"kmsgateway/actors/audit"
	"kmsgateway/messages"
)

const (
	// maxKept is how many bytes of leaves and their hashes a node keeps of each log: the last 35,000
	// to 200,000 leaves. It reads older ones from the party when they are requested.
	maxKept = 64 << 20
	// maxPending is how many new files are written in one transaction.
	maxPending = 64
)

// Names of files beside those of the log.
const (
	keysFile  = "keys"  // audit.Keys of the log
	stateFile = "state" // of the copy
)

// readFile reads a file of a log, fs.ErrNotExist if it is missing.
type readFile func(ctx context.Context, path string) ([]byte, error)

// logCopy is a node's copy of one log. One goroutine updates it; files can be read at any time.
type logCopy struct {
	db     *bbolt.DB
	bucket string                   // with a file under each path
	party  atomic.Pointer[readFile] // reads it at the party
	keep   uint64                   // bytes

	log     audit.Log
	copy    *audit.Copy
	added   uint64 // leaves, also those of an update that is not complete
	first   uint64 // oldest complete bundle that is kept
	kept    uint64 // bytes of all complete bundles from there on
	tiles   audit.Tiles
	bundle  []byte            // leaves after the last complete bundle
	pending map[string][]byte // files that are not written yet; nil for one to remove
}

// openCopy opens or creates the copy of a log.
func openCopy(db *bbolt.DB, bucket string, of audit.Log, party readFile) (*logCopy, error) {
	c := &logCopy{db: db, bucket: bucket, log: of, keep: maxKept}
	c.party.Store(&party)
	return c, c.load()
}

// load takes the state from the files.
func (c *logCopy) load() (err error) {
	c.pending, c.tiles, c.bundle = map[string][]byte{}, nil, nil
	if c.copy, err = audit.ContinueCopy(c.log, c.stored(stateFile), c.leaves); err != nil {
		return err
	}
	size := c.copy.Size()
	c.added = size
	for _, path := range audit.PartialTiles(size) {
		c.tiles = append(c.tiles, c.stored(path))
	}
	c.bundle = c.stored(audit.PartialBundle(size))
	c.kept = 0
	for c.first = size / layout.EntryBundleWidth; c.first > 0; c.first-- {
		before := c.sizeOf(c.first - 1)
		if before == 0 {
			break
		}
		c.kept += before
	}
	return nil
}

// sizeOf returns how many bytes a complete bundle takes with its hashes, 0 if it is not kept.
func (c *logCopy) sizeOf(bundle uint64) uint64 {
	path := layout.EntriesPath(bundle, 0)
	size := len(c.pending[path])
	if size == 0 {
		c.view(path, func(content []byte) { size = len(content) })
	}
	if size == 0 {
		return 0
	}
	return uint64(size) + layout.EntryBundleWidth*sha256.Size
}

// stored returns a stored file, nil if it is missing.
func (c *logCopy) stored(path string) (content []byte) {
	c.view(path, func(stored []byte) { content = append(content, stored...) })
	return content
}

// view passes a stored file to use, which must not keep it.
func (c *logCopy) view(path string, use func(content []byte)) {
	_ = c.db.View(func(tx *bbolt.Tx) error { // fails only if the database is closed
		if files := tx.Bucket([]byte(c.bucket)); files != nil && path != "" {
			use(getFile(files, path))
		}
		return nil
	})
}

// read returns a file of the log. The party is asked for what is not kept here.
func (c *logCopy) read(ctx context.Context, path string) ([]byte, error) {
	if content := c.stored(path); content != nil {
		return content, nil
	}
	return (*c.party.Load())(ctx, path)
}

// update copies what is new in the log up to its checkpoint, and its keys. It reports whether the
// checkpoint is another one than before.
func (c *logCopy) update(ctx context.Context, keys []byte, from partyFiles) (
	changed bool, err error) {
	if string(from.checkpoint) == string(c.stored(layout.CheckpointPath)) {
		return false, nil
	}
	before := c.copy.Size()
	_, err = c.copy.Update(ctx, from, c.add)
	if err == nil {
		c.pending[keysFile] = keys
		err = c.save(before)
	}
	if err != nil {
		return false, errors.Join(err, c.load())
	}
	return true, nil
}

// add adds a leaf to the files.
func (c *logCopy) add(number uint64, leaf []byte) error {
	if len(leaf) > math.MaxUint16 {
		return fmt.Errorf("it has %d bytes", len(leaf))
	}
	c.bundle = binary.BigEndian.AppendUint16(c.bundle, uint16(len(leaf)))
	c.bundle = append(c.bundle, leaf...)
	c.added = number + 1
	put := func(path string, content []byte) { c.pending[path] = content }
	c.tiles.Add(number, rfc6962.DefaultHasher.HashLeaf(leaf), put)
	if (number+1)%layout.EntryBundleWidth > 0 {
		return nil
	}
	index := number / layout.EntryBundleWidth
	put(layout.EntriesPath(index, 0), c.bundle)
	c.bundle = make([]byte, 0, len(c.bundle)*9/8) // the next one is about as long
	for c.kept += c.sizeOf(index); c.kept > c.keep && c.first < index; c.first++ {
		c.kept -= c.sizeOf(c.first)
		put(layout.EntriesPath(c.first, 0), nil)
		put(layout.TilePath(0, c.first, 0), nil)
	}
	if len(c.pending) < maxPending {
		return nil
	}
	return c.write(c.db.Update)
}

// save writes the incomplete files, and removes those of the size before. The state is written with
// them: after a crash, the copy continues from the state before.
func (c *logCopy) save(before uint64) error {
	for _, path := range append(audit.PartialTiles(before), audit.PartialBundle(before)) {
		c.pending[path] = nil
	}
	size := c.copy.Size()
	for level, path := range audit.PartialTiles(size) {
		c.pending[path] = c.tiles[level]
	}
	c.pending[audit.PartialBundle(size)] = c.bundle
	state, err := c.copy.State()
	if err != nil {
		return err
	}
	c.pending[stateFile], c.pending[layout.CheckpointPath] = state, c.copy.Checkpoint()
	return c.write(c.db.Batch)
}

// write writes the pending files in a transaction: one of its own with DB.Update, or one with the
// logs of other parties with DB.Batch, which waits for them.
func (c *logCopy) write(transact func(func(*bbolt.Tx) error) error) error {
	err := transact(func(tx *bbolt.Tx) error {
		files, err := tx.CreateBucketIfNotExists([]byte(c.bucket))
		if err != nil {
			return err
		}
		for path, content := range c.pending {
			switch {
			case path == "":
			case content == nil:
				err = deleteFile(files, path)
			default:
				err = putFile(files, path, content)
			}
			if err != nil {
				return err
			}
		}
		return nil
	})
	if err != nil {
		return messages.StorageFailed("copy an audit log", err)
	}
	clear(c.pending)
	return nil
}

// remove removes all files.
func (c *logCopy) remove() error {
	return c.db.Update(func(tx *bbolt.Tx) error {
		err := tx.DeleteBucket([]byte(c.bucket))
		if errors.Is(err, bbolterrors.ErrBucketNotFound) {
			return nil // nothing was written yet
		}
		return err
	})
}

// leaves reads leaves again, also those of an update that is not complete.
func (c *logCopy) leaves(ctx context.Context, from, to uint64) iter.Seq2[[]byte, error] {
	return func(yield func([]byte, error) bool) {
		for at := from; at < to; {
			leaves, err := c.bundleOf(ctx, at/layout.EntryBundleWidth)
			first := at % layout.EntryBundleWidth
			if err == nil && uint64(len(leaves)) <= first {
				err = fmt.Errorf("leaf %d is missing", at)
			}
			if err != nil {
				yield(nil, err)
				return
			}
			for _, leaf := range leaves[first:] {
				if at == to || !yield(leaf, nil) {
					return
				}
				at++
			}
		}
	}
}

// numbered is a leaf with its number.
type numbered struct {
	number uint64
	leaf   []byte
}

// newestFirst reads a log of this size from its last leaf back to a bundle.
func newestFirst(size, first uint64, read func(bundle uint64) ([][]byte, error),
) iter.Seq2[numbered, error] {
	return func(yield func(numbered, error) bool) {
		all := (size + layout.EntryBundleWidth - 1) / layout.EntryBundleWidth
		for bundle := all; bundle > first; {
			bundle--
			leaves, err := read(bundle)
			if err != nil {
				yield(numbered{}, err)
				return
			}
			for i, leaf := range slices.Backward(leaves) {
				if !yield(numbered{bundle*layout.EntryBundleWidth + uint64(i), leaf}, nil) {
					return
				}
			}
		}
	}
}

// bundleOf returns the leaves of a bundle.
func (c *logCopy) bundleOf(ctx context.Context, index uint64) ([][]byte, error) {
	path := layout.EntriesPath(index, 0)
	content := c.pending[path]
	if index == c.added/layout.EntryBundleWidth {
		content = c.bundle
	}
	if content == nil {
		var err error
		content, err = retrying(c.read)(ctx, path)
		if errors.Is(err, fs.ErrNotExist) {
			err = fmt.Errorf("%w: older leaves are missing: %w", audit.ErrInvalid, err)
		}
		if err != nil {
			return nil, err
		}
	}
	var bundle api.EntryBundle
	err := bundle.UnmarshalText(content)
	return bundle.Entries, err
}

// partyFiles is a log at its party, with the checkpoint that was read already.
type partyFiles struct {
	checkpoint []byte
	next       map[string][]byte // files that the party has sent with it
	read       readFile
}

// file returns a file. The party is asked for those that it has not sent.
func (f partyFiles) file(ctx context.Context, path string) ([]byte, error) {
	if content := f.next[path]; len(content) > 0 {
		return content, nil
	}
	return f.read(ctx, path)
}

// ReadCheckpoint implements audit.Source.
func (f partyFiles) ReadCheckpoint(context.Context) ([]byte, error) { return f.checkpoint, nil }

// ReadEntryBundle implements audit.Source. The party may have removed an incomplete bundle when it
// was complete.
func (f partyFiles) ReadEntryBundle(ctx context.Context, index uint64, partial uint8) (
	[]byte, error) {
	content, err := f.file(ctx, layout.EntriesPath(index, partial))
	if partial > 0 && errors.Is(err, fs.ErrNotExist) {
		return f.file(ctx, layout.EntriesPath(index, 0))
	}
	return content, err
}
