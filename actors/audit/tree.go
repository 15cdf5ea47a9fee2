package audit

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"io/fs"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strconv"

	"github.com/transparency-dev/merkle/compact"
	"github.com/transparency-dev/merkle/rfc6962"
	"github.com/transparency-dev/tessera/api"
	"github.com/transparency-dev/tessera/api/layout"

	"kmsgateway/messages/durable"
)

// tree is the Merkle tree of the party's own log, with its files in the layout of C2SP tlog-tiles.
// Leaves and complete tiles are on disk when add and save return. Incomplete tiles may not be: the
// next start computes them again and replaces those that a power cut has damaged.
type tree struct {
	folder string
	write  func(path string, content []byte, durable bool) error // writeFile, except in tests
	peaks  *compact.Range
	tiles  Tiles
	bundle []byte // leaves after the last complete bundle

	// unwritten has complete files that could not be written when the log was opened, by path. It is
	// nil from the first call of restore that succeeds: then no batch goes on without its files.
	unwritten map[string][]byte
}

func (t *tree) size() uint64 { return t.peaks.End() }

// clone returns a copy to which leaves can be added. If that fails, the tree is still valid. Bundle
// and tiles only grow, so the copy appends to the same memory: only the last copy may be used.
func (t *tree) clone() (*tree, error) {
	next := *t
	next.tiles = slices.Clone(t.tiles)
	var err error
	next.peaks, err = copyTree(t.peaks)
	return &next, err
}

// add appends a leaf, and writes the files that are now complete.
func (t *tree) add(leaf []byte) (err error) {
	if len(leaf) > math.MaxUint16 {
		return fmt.Errorf("a leaf has %d bytes", len(leaf))
	}
	number, hash := t.size(), rfc6962.DefaultHasher.HashLeaf(leaf)
	t.bundle = append(binary.BigEndian.AppendUint16(t.bundle, uint16(len(leaf))), leaf...)
	if (number+1)%layout.EntryBundleWidth == 0 {
		if err := t.complete(layout.EntriesPath(number/layout.EntryBundleWidth, 0),
			t.bundle); err != nil {
			return err
		}
		t.bundle = make([]byte, 0, len(t.bundle)*9/8) // the next one is about as long
	}
	put := func(path string, tile []byte) { err = errors.Join(err, t.complete(path, tile)) }
	t.tiles.Add(number, hash, put)
	return errors.Join(err, t.peaks.Append(hash, nil))
}

// complete writes a file and removes its incomplete versions. Readers then take the complete one.
func (t *tree) complete(path string, content []byte) error {
	err := t.put(path, content, true)
	if err != nil && t.unwritten != nil {
		t.unwritten[path] = content
		return nil
	}
	if err != nil {
		return err
	}
	return os.RemoveAll(filepath.Join(t.folder, path+".p"))
}

// put writes a file unless it is there already.
func (t *tree) put(path string, content []byte, durable bool) error {
	path = filepath.Join(t.folder, path)
	if known, err := os.ReadFile(path); err == nil && bytes.Equal(known, content) {
		return nil
	}
	return t.write(path, content, durable)
}

// save writes the incomplete files, without which the tree cannot be read.
func (t *tree) save() error {
	if path := PartialBundle(t.size()); path != "" {
		if err := t.put(path, t.bundle, true); err != nil {
			return err
		}
	}
	for level, path := range PartialTiles(t.size()) {
		if path == "" {
			continue
		}
		if err := t.put(path, t.tiles[level], false); err != nil {
			return err
		}
	}
	return nil
}

// stored calls visit for each leaf on disk from a number on, in order. After a crash, the last ones
// may be a part of a batch.
func (t *tree) stored(from uint64, visit func(leaf []byte) error) error {
	skipped := int(from % layout.EntryBundleWidth)
	for index := from / layout.EntryBundleWidth; ; index++ {
		content, err := t.newest(layout.EntriesPath(index, 0))
		if content == nil || err != nil {
			return err
		}
		var bundle api.EntryBundle
		if err := bundle.UnmarshalText(content); err != nil {
			return fmt.Errorf("bundle %d: %w", index, err)
		}
		for _, leaf := range bundle.Entries[min(skipped, len(bundle.Entries)):] {
			if err := visit(leaf); err != nil {
				return err
			}
		}
		skipped = 0
		if len(bundle.Entries) < layout.EntryBundleWidth {
			return nil
		}
	}
}

// newest returns a file, or the largest incomplete version of it, or nil.
func (t *tree) newest(path string) ([]byte, error) {
	path = filepath.Join(t.folder, path)
	content, err := os.ReadFile(path)
	if !errors.Is(err, fs.ErrNotExist) {
		return content, err
	}
	partials, err := os.ReadDir(path + ".p")
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	largest := 0
	for _, partial := range partials {
		if width, err := strconv.Atoi(partial.Name()); err == nil {
			largest = max(largest, width)
		}
	}
	if largest == 0 {
		return nil, nil
	}
	return os.ReadFile(filepath.Join(path+".p", strconv.Itoa(largest)))
}

// restore writes the files of the tree and removes those of a batch that was not completed. Their
// leaves must not be mixed with those of the next batch, which may have another order.
func (t *tree) restore() error {
	for path, content := range t.unwritten {
		if err := t.put(path, content, true); err != nil {
			return err
		}
	}
	t.unwritten = nil
	if err := t.save(); err != nil {
		return err // clean would remove files that have leaves of the tree as well
	}
	return t.clean()
}

// clean removes files of leaves that are not in the tree, and unfinished ones. It then makes sure
// that the newest complete files are on disk: a process that was killed may not have synced their
// folder.
func (t *tree) clean() error {
	tiles := filepath.Join(t.folder, "tile")
	err := filepath.WalkDir(tiles, func(path string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		if name, err := filepath.Rel(t.folder, path); err == nil && HasTile(t.size(), name) {
			return nil
		}
		return os.Remove(path)
	})
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil || t.size() == 0 {
		return err
	}
	newest := PartialBundle(t.size())
	if newest == "" {
		newest = layout.EntriesPath((t.size()-1)/layout.EntryBundleWidth, 0)
	}
	for level := uint64(0); newest != ""; level++ {
		err = errors.Join(err, durable.SyncFolder(filepath.Dir(filepath.Join(t.folder, newest))))
		newest = ""
		if complete := t.size() >> (layout.TileHeight * (level + 1)); complete > 0 {
			newest = layout.TilePath(level, complete-1, 0)
		}
	}
	return err
}

// writeFile replaces a file. With sync, the content is on disk when writeFile returns.
func writeFile(path string, content []byte, sync bool) error {
	folder := filepath.Dir(path)
	if err := durable.MakeFolder(folder); err != nil {
		return err
	}
	file, err := os.Create(path + ".new")
	if err != nil {
		return err
	}
	_, err = file.Write(content)
	if err == nil && sync {
		err = file.Sync()
	}
	if err = errors.Join(err, file.Close()); err != nil {
		return err
	}
	if err := os.Rename(file.Name(), path); err != nil || !sync {
		return err
	}
	return durable.SyncFolder(folder)
}
