package audit

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"strings"

	checkpoints "github.com/transparency-dev/formats/log"
	"github.com/transparency-dev/tessera/api/layout"

	"kmsgateway/messages"
)

// ReadFile returns a file of the public log in a folder, nil if it is missing. path is as in C2SP
// tlog-tiles, or "keys" for the log's Keys. The error is MALFORMED_INPUT for other paths.
func ReadFile(folder, path string) ([]byte, error) {
	if !isPublic(path) {
		return nil, messages.MalformedField("audit_read.path",
			"want checkpoint, keys, or a tile as in C2SP tlog-tiles")
	}
	file, err := os.OpenInRoot(folder, path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("read the public log: %w", err)
	}
	defer file.Close()
	var content []byte
	info, err := file.Stat() // files are replaced, not changed
	if err == nil && info.Size() > messages.MaxLogFile {
		err = fmt.Errorf("%s has more than %d bytes", path, messages.MaxLogFile)
	}
	if err == nil {
		content = make([]byte, info.Size())
		_, err = io.ReadFull(file, content)
	}
	if err != nil {
		return nil, fmt.Errorf("read the public log: %w", err)
	}
	return content, nil
}

// NextFiles returns the files that a copy with size leaves needs to follow the log to a checkpoint,
// by path: the keys, and bundles of leaves. With the checkpoint they have at most
// messages.MaxLogFile bytes. A file that does not fit, cannot be read or is not allowed is left
// out, with all that follow it.
func NextFiles(folder string, checkpoint []byte, size uint64, allowed func() bool) (
	files map[string][]byte) {
	var head checkpoints.Checkpoint
	if _, err := head.Unmarshal(checkpoint); err != nil || size == 0 || size >= head.Size {
		return nil
	}
	files = map[string][]byte{}
	room, path := messages.MaxLogFile-len(checkpoint), keysFile
	for bundle := size / layout.EntryBundleWidth; allowed(); bundle++ {
		content, err := ReadFile(folder, path)
		if err != nil || content == nil || len(content) > room {
			return files
		}
		files[path], room = content, room-len(content)
		if bundle*layout.EntryBundleWidth >= head.Size {
			return files
		}
		path = layout.EntriesPath(bundle, layout.PartialTileSize(0, bundle, head.Size))
	}
	return files
}

// isPublic reports whether a path names a file for everybody. The folder may also have unfinished
// ones.
func isPublic(path string) bool {
	if path == layout.CheckpointPath || path == keysFile {
		return true
	}
	tile, found := strings.CutPrefix(path, "tile/")
	level, index, nested := strings.Cut(tile, "/")
	if !found || !nested {
		return false
	}
	var err error
	if level == "entries" {
		_, _, err = layout.ParseTileIndexPartial(index)
	} else {
		_, _, _, err = layout.ParseTileLevelIndexPartial(level, index)
	}
	return err == nil
}
