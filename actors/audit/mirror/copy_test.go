package mirror

import (
	"bytes"
	"context"
	"os"
	"path/filepath"
	"testing"

	"go.etcd.io/bbolt"
)

// A copy keeps the newest leaves only. It reads older ones from the party, to serve them and to
// check the index, whose lists are merged from time to time.
func TestCopyIsBounded(t *testing.T) {
	party := newTestParty(t, 1)
	db := must(bbolt.Open(filepath.Join(t.TempDir(), "mirror.db"), 0o600, nil))(t)
	defer func() {
		if err := db.Close(); err != nil {
			t.Error(err)
		}
	}()
	keys := must(os.ReadFile(filepath.Join(party.folder, keysFile)))(t)
	_, of, err := parseKeys(keys)
	if err != nil {
		t.Fatal(err)
	}
	again := 0 // bundles that were read a second time
	files, seen := read(party), map[string]bool{}
	c := must(openCopy(db, "1-test", of, func(ctx context.Context, path string) ([]byte, error) {
		if seen[path] && filepath.Dir(path) == "tile/entries" {
			again++
		}
		seen[path] = true
		content, _, err := files(ctx, party.info, "", path, 0)
		return content, err
	}))(t)
	c.keep = 1
	for round := range 4 {
		all := make([]int, 300)
		for i := range all {
			all[i] = 300*round + i + 1
		}
		party.release(all...)
		await(t, "the leaves are copied", func() bool {
			checkpoint := must(os.ReadFile(filepath.Join(party.folder, "checkpoint")))(t)
			if _, err := c.update(t.Context(), keys, partyFiles{checkpoint, nil, *c.party.Load()}); err != nil {
				t.Fatal(err)
			}
			return c.copy.Size() == uint64(301*(round+1))
		})
	}
	const old = "tile/entries/000"
	want := must(os.ReadFile(filepath.Join(party.folder, old)))(t)
	if c.stored(old) != nil || c.stored("tile/0/001") != nil || c.stored("tile/entries/003") == nil {
		t.Error("old leaves are kept, or new ones are not")
	}
	if got := must(c.read(t.Context(), old))(t); !bytes.Equal(got, want) {
		t.Errorf("%d bytes of old leaves, want %d", len(got), len(want))
	}
	kept := c.kept
	if err := c.load(); err != nil || c.kept != kept || c.first != 3 {
		t.Errorf("%d bytes are kept from bundle %d on, want %d from 3 on: %v", c.kept, c.first, kept, err)
	}
	if c.copy.Fault() != "" || again == 0 {
		t.Errorf("fault %q, %d bundles read again", c.copy.Fault(), again)
	}
}
