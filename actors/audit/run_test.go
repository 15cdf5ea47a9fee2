package audit

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// A log with more labels than memory should hold has them in a file. It gives the same proofs, also
// while the disk is full.
func TestLongIndexIsKeptInAFile(t *testing.T) {
	const batches, each = 20, 1000
	folder := t.TempDir()
	indexes := map[string]leafIndex{"in memory": {}, "in a file": {folder: folder},
		"on a full disk": {folder: filepath.Join(os.DevNull, "index")}}
	for name := range indexes {
		for batch := range uint64(batches) {
			var fresh []place
			for k := batch * each; k < (batch+1)*each; k++ {
				fresh = append(fresh, place{labelOf("a", k), k})
			}
			indexes[name] = must(indexes[name].add(fresh))(t)
		}
	}
	want := indexes["in memory"].commitment()
	reopened := leafIndex{runs: slices.Clone(indexes["in a file"].runs)}
	for i, r := range reopened.runs {
		if r.file != nil {
			reopened.runs[i] = must(openRun(folder, r.size, r.root))(t)
		}
	}
	indexes["in a file that was opened again"] = reopened
	for name, index := range indexes {
		inFile := slices.ContainsFunc(index.runs, func(r *run) bool { return r.file != nil })
		if inFile != strings.HasPrefix(name, "in a file") {
			t.Errorf("%s: labels in a file: %v", name, inFile)
		}
		if !slices.Equal(index.commitment(), want) {
			t.Errorf("%s: another commitment", name)
		}
		for k := uint64(0); k < batches*each; k += 997 {
			if leaf, found, err := index.find(labelOf("a", k)); !found || leaf != k || err != nil {
				t.Fatalf("%s: label %d is at leaf %d, %v, %v", name, k, leaf, found, err)
			}
			absent := labelOf("b", k)
			if err := must(index.absence(absent))(t).verify(absent, want); err != nil {
				t.Fatalf("%s: absent label %d: %v", name, k, err)
			}
		}
	}
}
