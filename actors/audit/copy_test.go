package audit

import (
	"context"
	"errors"
	"iter"
	"strings"
	"testing"

	checkpoints "github.com/transparency-dev/formats/log"
	"github.com/transparency-dev/merkle/rfc6962"
	"github.com/transparency-dev/tessera/api"
	"golang.org/x/mod/sumdb/note"
)

// files are the published files of a log that a dishonest party may have made.
type files struct {
	checkpoint []byte
	leaves     [][]byte
}

func (f *files) ReadCheckpoint(context.Context) ([]byte, error) { return f.checkpoint, nil }

func (f *files) ReadEntryBundle(_ context.Context, bundle uint64, partial uint8) ([]byte, error) {
	size := 256
	if partial > 0 {
		size = int(partial)
	}
	var text []byte
	for _, leaf := range f.leaves[256*bundle:][:size] {
		text = append(text, byte(len(leaf)>>8), byte(len(leaf)))
		text = append(text, leaf...)
	}
	return text, (&api.EntryBundle{}).UnmarshalText(text)
}

// signTree signs the tree of a record as the party of l does, whatever is in it.
func (r *record) signTree(l *testLog) *files {
	r.Helper()
	tree := newTree()
	for _, leaf := range r.leaves {
		if err := tree.Append(rfc6962.DefaultHasher.HashLeaf(leaf), nil); err != nil {
			r.Fatal(err)
		}
	}
	text := string(checkpoints.Checkpoint{Origin: l.known().Signer.Name(), Size: tree.End(),
		Hash: must(rootOf(tree))(r)}.Marshal())
	return &files{leaves: r.leaves, checkpoint: must(note.Sign(&note.Note{Text: text}, l.public.signer))(r)}
}

// Everybody who copies a log finds what is false in it. A copy that keeps no labels finds it too,
// also after restarts.
func TestCopyFindsAFalseIndex(t *testing.T) {
	l := newTestLog(t)
	honest := &record{TB: t}
	log := &files{}
	kept := func(_ context.Context, from, to uint64) iter.Seq2[[]byte, error] {
		return func(yield func([]byte, error) bool) {
			for _, leaf := range log.leaves[from:to] {
				if !yield(leaf, nil) {
					return
				}
			}
		}
	}
	inMemory, state := NewCopy(l.known()), []byte(nil)
	update := func() (string, string) {
		t.Helper()
		nothing := func(uint64, []byte) error { return nil }
		if _, err := inMemory.Update(t.Context(), log, nothing); err != nil {
			t.Fatal(err)
		}
		light := must(ContinueCopy(l.known(), state, kept))(t)
		if _, err := light.Update(t.Context(), log, nothing); err != nil {
			t.Fatal(err)
		}
		state = must(light.State())(t)
		return inMemory.Fault(), light.Fault()
	}
	for k := range 400 {
		honest.add(1, labelOf("a", uint64(k)), released(k, now+k))
		if k%3 == 0 {
			honest.end(now + int64(k))
		}
		if k%20 == 0 {
			honest.end(now + int64(k))
			*log = *honest.signTree(l)
			if heavy, light := update(); heavy+light != "" {
				t.Fatalf("after %d releases: %q, %q", k, heavy, light)
			}
		}
	}
	honest.add(1, labelOf("hidden", 0), released(400, now+400))
	honest.fresh = honest.fresh[:len(honest.fresh)-1]
	honest.end(now + 400)
	*log = *honest.signTree(l)
	heavy, light := update()
	if !strings.Contains(heavy, "index") || heavy != light {
		t.Errorf("a hidden label: %q, %q", heavy, light)
	}
}

// A copy that reads old leaves again, from the party, compares them with what it knows of them.
func TestCopyChecksTheLeavesThatItReadsAgain(t *testing.T) {
	l := newTestLog(t)
	honest := &record{TB: t}
	add := func(from, to uint64) *files {
		for k := from; k < to; k++ {
			honest.add(1, labelOf("a", k), released(int(k), now))
		}
		honest.end(now)
		return honest.signTree(l)
	}
	add(0, 100)
	log := add(100, 101) // the leaf of its label is read again with the next one
	var again []byte
	kept := func(_ context.Context, from, to uint64) iter.Seq2[[]byte, error] {
		return func(yield func([]byte, error) bool) { yield(again, nil) }
	}
	c := must(ContinueCopy(l.known(), nil, kept))(t)
	use := func(uint64, []byte) error { return nil }
	if _, err := c.Update(t.Context(), log, use); err != nil {
		t.Fatal(err)
	}
	c = must(ContinueCopy(l.known(), must(c.State())(t), kept))(t) // it had kept so few labels
	log = add(101, 102)
	for name, labels := range map[string][]Label{"no label": nil, "another label": {labelOf("b", 0)},
		"many labels": make([]Label, 50)} {
		again = leaf{kind: kindUser, labels: labels}.encode()
		if len(labels) == 0 {
			again = honest.leaves[100] // an index leaf
		}
		if _, err := c.Update(t.Context(), log, use); !errors.Is(err, ErrInvalid) || c.Fault() != "" {
			t.Errorf("%s: %v, fault %q", name, err, c.Fault())
		}
	}
	again = honest.leaves[101]
	if _, err := c.Update(t.Context(), log, use); err != nil || c.Fault() != "" {
		t.Errorf("the same leaf: %v, fault %q", err, c.Fault())
	}
}

// A source that invents or withholds leaves is an error, and accuses no party.
func TestCopyDoesNotBelieveItsSource(t *testing.T) {
	l := newTestLog(t)
	honest := &record{TB: t}
	honest.add(1, labelOf("a", 0), released(1, now))
	honest.end(now)
	later := honest.signTree(l)
	honest.add(1, labelOf("a", 1), released(2, now))
	honest.end(now)
	log := honest.signTree(l)
	c := NewCopy(l.known())
	use := func(uint64, []byte) error { return nil }
	if _, err := c.Update(t.Context(), log, use); err != nil {
		t.Fatal(err)
	}
	if _, err := c.Update(t.Context(), later, use); !errors.Is(err, errOlder) {
		t.Errorf("an older checkpoint: %v", err)
	}
	honest.add(1, labelOf("a", 2), released(3, now))
	honest.end(now)
	changed := honest.signTree(l)
	changed.leaves = append(changed.leaves[:4:4], changed.leaves[0], changed.leaves[5])
	if _, err := c.Update(t.Context(), changed, use); err == nil || c.Size() != 4 || c.Fault() != "" {
		t.Errorf("another leaf: %v, %d leaves, fault %q", err, c.Size(), c.Fault())
	}
}

// A party that publishes labels without an index, or announces endless leaves, fills no memory.
func TestCopyIsNotFilledByAParty(t *testing.T) {
	l := newTestLog(t)
	endless := &record{TB: t}
	many := leaf{kind: kindUser, labels: make([]Label, 2000)}.encode()
	for range maxUnindexed/2000 + 1 {
		endless.leaves = append(endless.leaves, many)
	}
	log := endless.signTree(l)
	c := NewCopy(l.known())
	use := func(uint64, []byte) error { return nil }
	if _, err := c.Update(t.Context(), log, use); err != nil ||
		!strings.Contains(c.Fault(), "no index") || len(c.replay.fresh) > 0 {
		t.Errorf("%v, fault %q, %d labels in memory", err, c.Fault(), len(c.replay.fresh))
	}
	text := string(checkpoints.Checkpoint{Origin: l.known().Signer.Name(), Size: 1 << 40,
		Hash: make([]byte, 32)}.Marshal())
	log.checkpoint = must(note.Sign(&note.Note{Text: text}, l.public.signer))(t)
	_, err := c.Update(t.Context(), log, func(uint64, []byte) error {
		t.Fatal("leaves are read")
		return nil
	})
	if !errors.Is(err, ErrInvalid) {
		t.Errorf("a checkpoint of 2^40 leaves: %v", err)
	}
}

// A party may publish fewer leaves than its checkpoint has.
func TestMissingLeavesAreAnError(t *testing.T) {
	one := func(context.Context, uint64, uint8) ([]byte, error) { return []byte{0, 1, 'a'}, nil }
	count, failed := 0, error(nil)
	for _, err := range ReadLeaves(t.Context(), one, 200, 0, 200) {
		if failed = err; err == nil {
			count++
		}
	}
	if count != 1 || !errors.Is(failed, ErrInvalid) {
		t.Errorf("%d leaves, then %v", count, failed)
	}
}
