package audit

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"time"

	"github.com/transparency-dev/merkle/compact"
	"github.com/transparency-dev/merkle/rfc6962"
	"github.com/transparency-dev/tessera/client"

	"kmsgateway/messages"
)

// Source reads the published files of a log. Files that do not exist are fs.ErrNotExist. The
// fetchers of tessera/client implement it.
type Source interface {
	ReadCheckpoint(ctx context.Context) ([]byte, error)
	// ReadEntryBundle returns 256 leaves, or the first partial ones of them if partial is not 0.
	ReadEntryBundle(ctx context.Context, bundle uint64, partial uint8) ([]byte, error)
}

// Copy follows the log of a party and checks all of it: signatures, Merkle root, and each index. It
// is for everybody who does not trust the party.
type Copy struct {
	log    Log
	tree   *compact.Range
	replay Replay
	fault  string // "" while the log is right
	kept   leaves // nil if the labels are in memory

	anchored int // number of anchors that were compared

	checkpoint []byte // the newest one
	earliest   Dated  // of the last update
}

// Dated is a leaf of a public release.
type Dated struct {
	Leaf uint64
	Time int64 // of its statement, in Unix seconds
}

// NewCopy returns a copy without leaves. It keeps all labels in memory, 40 bytes for each release.
func NewCopy(of Log) *Copy { return &Copy{log: of, tree: newTree()} }

var trees = compact.RangeFactory{Hash: rfc6962.DefaultHasher.HashChildren}

func newTree() *compact.Range { return trees.NewEmptyRange(0) }

// copyTree returns a tree that can grow apart from the other one. A tree changes its hashes in
// place.
func copyTree(tree *compact.Range) (*compact.Range, error) {
	return trees.NewRange(0, tree.End(), slices.Clone(tree.Hashes()))
}

// Size returns the number of leaves that were checked.
func (c *Copy) Size() uint64 { return c.tree.End() }

// Fault says what the party has signed although it is false. It is "" while the log is right.
func (c *Copy) Fault() string { return c.fault }

// Checkpoint returns the newest checkpoint that was checked, nil before the first update.
func (c *Copy) Checkpoint() []byte { return c.checkpoint }

// Earliest returns the first public release with the earliest time of those that the last update
// has added, before any fault. It is zero if none has a time.
func (c *Copy) Earliest() Dated { return c.earliest }

var (
	// ErrInvalid means that a source shows a log that is not valid. Its files could be read.
	ErrInvalid = errors.New("the log is not valid")
	// errOlder means that a source has an older checkpoint than the copy.
	errOlder = fmt.Errorf("%w: the checkpoint is older than the one before", ErrInvalid)
)

const (
	// maxUpdate is how many leaves an update reads at most. A log grows by as many in a year with 8
	// releases a second.
	maxUpdate = 1 << 28
	// maxUnindexed is how many labels may follow an index leaf, twice as many as parties publish
	// before the next one.
	maxUnindexed = maxBatch * messages.MaxHandles
)

// Update reads the leaves since the last update up to the newest checkpoint. It passes each to use
// before the root is known to be right. It returns when a quorum of witnesses had cosigned the
// checkpoint, the zero time without witnesses.
//
// After an error the copy stays as it was. It is ErrInvalid if the source has no valid log, or else
// why the source cannot be read. What the party itself did wrong is no error: Fault returns it.
func (c *Copy) Update(ctx context.Context, from Source, use func(number uint64, leaf []byte) error,
) (signed time.Time, err error) {
	next := *c
	next.earliest = Dated{}
	if next.checkpoint, err = from.ReadCheckpoint(ctx); err != nil {
		return signed, fmt.Errorf("read the checkpoint: %w", err)
	}
	checkpoint, signed, err := c.log.open(next.checkpoint)
	if err != nil {
		return signed, fmt.Errorf("%w: %w", ErrInvalid, err)
	}
	if checkpoint.Size < c.Size() {
		return signed, errOlder
	}
	if added := checkpoint.Size - c.Size(); added > maxUpdate {
		return signed, fmt.Errorf("%w: it has %d new leaves, want at most %d", ErrInvalid, added,
			maxUpdate)
	}
	if next.tree, err = copyTree(c.tree); err != nil {
		return signed, err
	}
	next.replay.read = next.labels(ctx)
	for leaf, err := range ReadLeaves(ctx, from.ReadEntryBundle, checkpoint.Size, c.Size(),
		checkpoint.Size) {
		if err == nil {
			err = use(next.Size(), leaf)
		}
		if err == nil {
			err = next.add(leaf)
		}
		if err != nil {
			return signed, fmt.Errorf("copy leaf %d: %w", next.Size(), err)
		}
	}
	root, err := rootOf(next.tree)
	if err != nil {
		return signed, err
	}
	if !bytes.Equal(root, checkpoint.Hash) {
		return signed, fmt.Errorf("%w: the first %d leaves are not those of the checkpoint",
			ErrInvalid, checkpoint.Size)
	}
	if next.fault == "" && len(next.replay.fresh) > 0 {
		next.fault = fmt.Sprintf("leaf %d: the checkpoint does not end with an index", next.Size()-1)
	}
	*c = next
	return signed, nil
}

// add checks the next leaf. After a fault it only follows the tree.
func (c *Copy) add(leaf []byte) error {
	if c.fault == "" {
		statement, err := c.replay.Add(leaf)
		if at := statement.Time; at > 0 && (c.earliest.Time == 0 || at < c.earliest.Time) {
			c.earliest = Dated{c.Size(), at}
		}
		if _, unread := errors.AsType[errReread](err); unread {
			return err
		}
		if err != nil {
			c.fault = err.Error()
		} else if len(c.replay.fresh) > maxUnindexed {
			c.fault = fmt.Sprintf("leaf %d: there is no index for %d labels", c.Size(), maxUnindexed)
		}
		if c.fault != "" {
			c.replay.fresh, c.replay.claimed = nil, nil
		}
	}
	if err := c.tree.Append(rfc6962.DefaultHasher.HashLeaf(leaf), nil); err != nil {
		return err
	}
	return c.checkAnchors()
}

// rootOf returns the root of a tree (RFC 9162).
func rootOf(tree *compact.Range) ([]byte, error) {
	if tree.End() == 0 {
		return rfc6962.DefaultHasher.EmptyRoot(), nil
	}
	return tree.GetRootHash(nil)
}

// ReadLeaves reads leaves of a tree of the given size. The error is ErrInvalid if the source lacks
// them, or else that of read.
func ReadLeaves(ctx context.Context, read client.EntryBundleFetcherFunc, size, from, to uint64,
) func(yield func([]byte, error) bool) {
	return func(yield func([]byte, error) bool) {
		const width = 256 // leaves of a bundle (tlog-tiles)
		var unread error  // of which GetEntryBundle returns only the text
		recorded := func(ctx context.Context, index uint64, partial uint8) (content []byte, err error) {
			content, unread = read(ctx, index, partial)
			return content, unread
		}
		for at := from; at < to; {
			bundle, err := client.GetEntryBundle(ctx, recorded, at/width, size)
			if err == nil && uint64(len(bundle.Entries)) <= at%width {
				err = fmt.Errorf("leaf %d is missing", at)
			}
			if unread != nil && !errors.Is(unread, fs.ErrNotExist) {
				yield(nil, unread)
				return
			}
			if err != nil {
				yield(nil, fmt.Errorf("%w: %w", ErrInvalid, err))
				return
			}
			leaves := bundle.Entries[at%width:] // fewer than requested, if the source says so
			for _, encoded := range leaves[:min(uint64(len(leaves)), to-at)] {
				if !yield(encoded, nil) {
					return
				}
				at++
			}
		}
	}
}
