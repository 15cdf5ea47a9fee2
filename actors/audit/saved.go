package audit

import (
	"bytes"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"github.com/go-json-experiment/json"
	"github.com/transparency-dev/merkle/rfc6962"
	"github.com/transparency-dev/tessera/api/layout"

	"kmsgateway/messages"
)

const (
	// indexFolder has the runs of the index, each in a file that is named by its root, and stateFile.
	indexFolder = "index"
	stateFile   = "state"
	// saveEvery is the number of leaves after which the state is saved again. A start reads those
	// after it and merges their labels again, in about 40 µs each (BenchmarkOpen).
	saveEvery = 1 << 13
)

// savedTree is the tree of a log at a published checkpoint. The file has its SHA-256 and then JSON.
// The last leaf of the tree names the runs of the index.
type savedTree struct {
	Size  uint64          `json:"size"`
	Tree  []messages.Hash `json:"tree"`  // roots of its largest complete subtrees
	Tiles [][]byte        `json:"tiles"` // incomplete ones by level
}

// reach continues from the end of a batch. If that has merged runs of the index into a file, files
// of older ones are removed.
func (p *PublicLog) reach(b batch) {
	p.state, p.tree = b.state, b.tree
	if runs := p.state.index.runs; len(runs) > 0 && runs[len(runs)-1].file != nil {
		p.removeRuns()
	}
}

// saveNowAndThen saves the state of the checkpoint that was just published, if the last one is old.
// It must end within a bundle, as most do. If saving fails, the next checkpoint is tried.
func (p *PublicLog) saveNowAndThen() {
	size := p.signed.state.size
	if size < p.saved.size+p.config.saveEvery || size%layout.EntryBundleWidth == 0 {
		return
	}
	if p.save(p.signed) == nil {
		p.saved = p.signed.state
		p.removeRuns()
	}
}

// save writes what the next start needs to continue from the end of a batch.
func (p *PublicLog) save(b batch) error {
	folder := filepath.Join(p.config.Folder, indexFolder)
	for _, r := range b.state.index.runs {
		var err error
		if r.file != nil {
			err = r.file.Sync()
		} else {
			err = p.config.write(filepath.Join(folder, r.name()), r.memory, true)
		}
		if err != nil {
			return err
		}
	}
	text, err := json.Marshal(savedTree{b.tree.size(), hashes(b.tree.peaks.Hashes()), b.tree.tiles})
	if err != nil {
		return err
	}
	sum := sha256.Sum256(text)
	return p.config.write(filepath.Join(folder, stateFile), append(sum[:], text...), true)
}

// removeRuns removes the files of runs that no state needs. Who still reads them has them open.
// What cannot be removed now is removed later.
func (p *PublicLog) removeRuns() {
	needed := map[string]bool{stateFile: true}
	for _, index := range []leafIndex{p.state.index, p.signed.state.index, p.saved.index} {
		for _, r := range index.runs {
			needed[r.name()] = true
		}
	}
	folder := filepath.Join(p.config.Folder, indexFolder)
	files, _ := os.ReadDir(folder)
	for _, file := range files {
		if !needed[file.Name()] {
			_ = os.Remove(filepath.Join(folder, file.Name()))
		}
	}
}

// load continues from the saved state, if the log has one that is not newer than the published
// checkpoint. After an error, all leaves have to be read.
func (p *PublicLog) load(published *storedCheckpoint) error {
	folder := filepath.Join(p.config.Folder, indexFolder)
	content, err := os.ReadFile(filepath.Join(folder, stateFile))
	if err != nil {
		return err
	}
	var saved savedTree
	text := content[min(len(content), sha256.Size):]
	if sum := sha256.Sum256(text); !bytes.HasPrefix(content, sum[:]) {
		return errors.New("the saved state is damaged")
	}
	if err := json.Unmarshal(text, &saved); err != nil {
		return err
	}
	if published == nil || saved.Size > published.Size {
		return errors.New("the saved state is newer than the checkpoint")
	}
	next := &tree{folder: p.config.Folder, write: p.config.write, tiles: saved.Tiles}
	if next.peaks, err = trees.NewRange(0, saved.Size, slicesOf(saved.Tree)); err != nil {
		return err
	}
	root, err := rootOf(next.peaks)
	if err != nil || saved.Size == published.Size && !bytes.Equal(root, published.Hash) {
		return errors.Join(err, errors.New("the saved state is that of another checkpoint"))
	}
	last, err := next.readBundle()
	if err != nil {
		return err
	}
	state := Replay{own: true, size: saved.Size, entries: last.entries(), time: last.time(),
		index: leafIndex{folder: folder}}
	const each = 8 + messages.HashSize
	for b := last.body[indexHead:]; len(b) >= each; b = b[each:] {
		r, err := openRun(folder, int(binary.BigEndian.Uint64(b)), messages.Hash(b[8:each]))
		if err != nil {
			return err
		}
		state.index.runs = append(state.index.runs, r)
	}
	p.state, p.tree, p.saved = state, next, state
	return nil
}

// readBundle reads the leaves after the last complete bundle, and returns the last one, which must
// be an index leaf.
func (t *tree) readBundle() (last leaf, err error) {
	start := t.size() - t.size()%layout.EntryBundleWidth
	number := start
	err = t.stored(start, func(encoded []byte) error {
		if number == t.size() {
			return errEnough
		}
		hash := rfc6962.DefaultHasher.HashLeaf(encoded)
		if at := int(number-start) * len(hash); !bytes.HasPrefix(t.tiles[0][at:], hash) {
			return fmt.Errorf("leaf %d is not that of the tree", number)
		}
		t.bundle = append(binary.BigEndian.AppendUint16(t.bundle, uint16(len(encoded))), encoded...)
		number++
		last, err = parseLeaf(encoded)
		return err
	})
	if err != nil && !errors.Is(err, errEnough) {
		return last, err
	}
	if number < t.size() || last.kind != kindIndex {
		return last, fmt.Errorf("leaf %d is missing, or no index", t.size()-1)
	}
	return last, nil
}
