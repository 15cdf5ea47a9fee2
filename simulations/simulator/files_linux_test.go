package simulator

import (
	"bytes"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// TestWhatAPowerLossLeaves replaces a file of two sectors by a rename, and leaves out syncs. It
// expects exactly the contents that POSIX allows, a letter for each sector.
func TestWhatAPowerLossLeaves(t *testing.T) {
	for _, row := range []struct {
		name, syncs, want string
	}{
		{"all synced", "file folder", "bb"},
		{"the name is not synced", "file", "aa bb"},
		{"the content is not synced", "folder", "- .. .b b. bb"},
	} {
		t.Run(row.name, func(t *testing.T) {
			check := func(err error) {
				t.Helper()
				if err != nil {
					t.Fatal(err)
				}
			}
			f := &files{root: filepath.Join(t.TempDir(), "host"), random: stream(1, row.name)}
			defer f.close()
			check(os.Mkdir(f.root, 0o700))
			path, found := filepath.Join(f.root, "file"), map[string]bool{}
			for range 100 {
				check(os.WriteFile(path, bytes.Repeat([]byte("a"), 2*sectorSize), 0o600))
				check(f.syncAll())
				check(os.WriteFile(path+".new", bytes.Repeat([]byte("b"), 2*sectorSize), 0o600))
				if strings.Contains(row.syncs, "file") {
					check(f.sync(path + ".new"))
				}
				check(os.Rename(path+".new", path))
				if strings.Contains(row.syncs, "folder") {
					check(f.sync(f.root))
				}
				left, err := f.survivors()
				check(err)
				check(f.restore(left))
				content, err := os.ReadFile(path)
				check(err)
				sectors := "-"
				if len(content) > 0 {
					sectors = fmt.Sprintf("%c%c", max(content[0], '.'), max(content[sectorSize], '.'))
				}
				found[sectors] = true
			}
			if have := strings.Join(slices.Sorted(maps.Keys(found)), " "); have != row.want {
				t.Errorf("have %s, want %s", have, row.want)
			}
		})
	}
}
