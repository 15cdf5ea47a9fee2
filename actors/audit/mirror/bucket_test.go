package mirror

import (
	"bytes"
	"errors"
	"path/filepath"
	"testing"

	"github.com/transparency-dev/tessera/api/layout"
	"go.etcd.io/bbolt"
)

func emptyCopy(t *testing.T) *logCopy {
	db := must(bbolt.Open(filepath.Join(t.TempDir(), "mirror.db"), 0o600, &bbolt.Options{NoSync: true}))(t)
	t.Cleanup(func() {
		if err := db.Close(); err != nil {
			t.Error(err)
		}
	})
	return &logCopy{db: db, bucket: "1-test", pending: map[string][]byte{}}
}

// Complete bundles are not written again with the files after them.
func TestBundlesAreWrittenOnce(t *testing.T) {
	const bundles, size = 20, 75_000
	c := emptyCopy(t)
	for i := range uint64(bundles) {
		for _, partial := range []uint8{1, 0} {
			c.pending[layout.EntriesPath(i, 1)] = nil
			c.pending[layout.EntriesPath(i, partial)] = make([]byte, size)
			if err := c.write(c.db.Update); err != nil {
				t.Fatal(err)
			}
		}
	}
	stats := c.db.Stats()
	if written, want := stats.TxStats.GetPageAlloc(), int64(2*bundles*size); written > want*3/2 {
		t.Errorf("%d bytes were written for files of %d", written, want)
	}
}

// Bundles that the version before has stored are read and removed.
func TestBundlesOfTheVersionBefore(t *testing.T) {
	const path = "tile/entries/000"
	c := emptyCopy(t)
	err := c.db.Update(func(tx *bbolt.Tx) error {
		return must(tx.CreateBucket([]byte(c.bucket)))(t).Put([]byte(path), []byte("leaves"))
	})
	if got := c.stored(path); !bytes.Equal(got, []byte("leaves")) {
		t.Errorf("read %q", got)
	}
	c.pending[path] = nil
	if err := errors.Join(err, c.write(c.db.Update)); err != nil || c.stored(path) != nil {
		t.Errorf("%q is left: %v", c.stored(path), err)
	}
}
