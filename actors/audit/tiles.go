package audit

import (
	"crypto/sha256"
	"strings"

	"github.com/transparency-dev/tessera/api/layout"

	"kmsgateway/messages"
)

// Tiles has the hashes of a log that no complete tile has yet, by level (C2SP tlog-tiles). A hash
// of the next level is the root of a complete tile.
type Tiles [][]byte

const tileSize = layout.TileWidth * sha256.Size

// Add appends the hash of a leaf, and passes each tile that is now complete to put.
func (t *Tiles) Add(number uint64, hash []byte, put func(path string, content []byte)) {
	for level := range uint64(64 / layout.TileHeight) {
		if level == uint64(len(*t)) {
			*t = append(*t, nil)
		}
		tile := append((*t)[level], hash...)
		(*t)[level] = tile
		if len(tile) < tileSize {
			return
		}
		put(layout.TilePath(level, number>>(layout.TileHeight*(level+1)), 0), tile)
		(*t)[level] = nil
		root := rootOfTile(tile)
		hash = root[:]
	}
}

// rootOfTile returns the root over the hashes of a complete tile, or of an aligned half of one.
func rootOfTile(tile []byte) messages.Hash {
	if len(tile) == sha256.Size {
		return messages.Hash(tile)
	}
	return hashOfTwo(rootOfTile(tile[:len(tile)/2]), rootOfTile(tile[len(tile)/2:]))
}

// PartialTiles returns the paths of the incomplete tiles of a log, by level. One without hashes is
// "".
func PartialTiles(size uint64) (paths []string) {
	for level := uint64(0); size>>(layout.TileHeight*level) > 0; level++ {
		index := size >> (layout.TileHeight * (level + 1))
		path := ""
		if partial := layout.PartialTileSize(level, index, size); partial > 0 {
			path = layout.TilePath(level, index, partial)
		}
		paths = append(paths, path)
	}
	return paths
}

// PartialBundle returns the path of the incomplete bundle of leaves, "" if all are complete.
func PartialBundle(size uint64) string {
	if partial := uint8(size % layout.EntryBundleWidth); partial > 0 {
		return layout.EntriesPath(size/layout.EntryBundleWidth, partial)
	}
	return ""
}

// HasTile reports whether a log has a tile, or has had it while its last tile was shorter.
func HasTile(size uint64, path string) bool {
	tile, isTile := strings.CutPrefix(path, "tile/")
	level, index, _ := strings.Cut(tile, "/")
	if level == "entries" {
		level = "0"
	}
	l, i, partial, err := layout.ParseTileLevelIndexPartial(level, index)
	if !isTile || err != nil {
		return false
	}
	hashes := size >> (layout.TileHeight * l)
	if partial > 0 {
		return i == hashes/layout.TileWidth && uint64(partial) <= hashes%layout.TileWidth
	}
	return i < hashes/layout.TileWidth
}
