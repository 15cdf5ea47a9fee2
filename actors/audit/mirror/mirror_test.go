package mirror

import (
	"bytes"
	"context"
	"crypto/hkdf"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	checkpoints "github.com/transparency-dev/formats/log"
	"github.com/transparency-dev/merkle/rfc6962"
	"go.etcd.io/bbolt"
	"golang.org/x/mod/sumdb/note"

	"kmsgateway/messages"
)

// startMirror starts a mirror of parties. Of them, running can be reached.
func startMirror(t testing.TB, path string, parties, running []*testParty, publish messages.Publish,
) *Mirror {
	t.Helper()
	return Start(Config{Path: path, Parties: func() (all []messages.PartyInfo) {
		for _, p := range parties {
			all = append(all, p.info)
		}
		return all
	}, Read: read(running...), Poll: 20 * time.Millisecond, Publish: publish, Clock: time.Now})
}

func ignore(context.Context, messages.Fact) {}

// Nodes serve exactly what the party has published, also after a restart and when the party is down.
func TestMirrorServesTheWholeLog(t *testing.T) {
	party := newTestParty(t, 3)
	path := filepath.Join(t.TempDir(), "mirror.db")
	parties := []*testParty{party}
	size := func(m *Mirror) uint64 {
		if logs := m.Logs(); len(logs) == 1 {
			return logs[0].Size
		}
		return 0
	}
	released := 0
	for _, releases := range []int{5, 600} {
		m := startMirror(t, path, parties, parties, ignore)
		before := size(m)
		all := make([]int, releases)
		for i := range all {
			released++
			all[i] = released
		}
		party.release(all...)
		await(t, "the leaves are copied", func() bool { return size(m) == before+uint64(releases)+1 })
		if err := m.Stop(); err != nil {
			t.Fatal(err)
		}
	}
	m := startMirror(t, path, parties, nil, ignore)
	defer func() {
		if err := m.Stop(); err != nil {
			t.Error(err)
		}
	}()
	if size(m) != 607 || m.Health().Grade != messages.Healthy {
		t.Fatalf("%+v, %+v", m.Logs(), m.Health())
	}
	for _, path := range []string{"keys", "tile/entries/000", "tile/entries/001",
		"tile/entries/002.p/95", "tile/0/000", "tile/0/001", "tile/0/002.p/95", "tile/1/000.p/2"} {
		want := must(os.ReadFile(filepath.Join(party.folder, path)))(t)
		for _, log := range []string{"3", m.Logs()[0].Name} {
			got, err := m.Read(t.Context(), log, path)
			if err != nil || !bytes.Equal(got, want) {
				t.Errorf("%s of %s: %d bytes, want %d, %v", path, log, len(got), len(want), err)
			}
		}
	}
	if _, err := m.Read(t.Context(), "4", "checkpoint"); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("the log of another party: %v", err)
	}
}

// A node starts after its first copy of a log was interrupted, and copies the log again.
func TestMirrorStartsAfterAnInterruptedCopy(t *testing.T) {
	party := newTestParty(t, 3)
	party.release(1)
	path := filepath.Join(t.TempDir(), "mirror.db")
	db := must(bbolt.Open(path, 0o600, nil))(t)
	name := NameOf(3, party.public.Keys())
	interrupted := &logCopy{db: db, bucket: name, pending: map[string][]byte{"tile/0/000": {1}}}
	if err := errors.Join(interrupted.write(db.Update), db.Close()); err != nil {
		t.Fatal(err)
	}
	parties := []*testParty{party}
	m := startMirror(t, path, parties, parties, ignore)
	await(t, "the log is copied", func() bool { return len(m.Logs()) == 1 && m.Logs()[0].Size == 2 })
	if health := m.Health(); health.Grade != messages.Healthy {
		t.Errorf("%+v", health)
	}
	if err := m.Stop(); err != nil {
		t.Fatal(err)
	}
}

// A file that is no database degrades the node, which runs without copies.
func TestMirrorStartsWithABrokenFile(t *testing.T) {
	path := filepath.Join(t.TempDir(), "mirror.db")
	if err := os.WriteFile(path, bytes.Repeat([]byte("broken"), 10_000), 0o600); err != nil {
		t.Fatal(err)
	}
	m := startMirror(t, path, nil, nil, ignore)
	if health := m.Health(); health.Grade != messages.Degraded || !strings.Contains(health.Detail, path) {
		t.Errorf("%+v", health)
	}
	if _, err := m.Read(t.Context(), "1", "keys"); !errors.Is(err, fs.ErrNotExist) {
		t.Error(err)
	}
	if err := m.Stop(); err != nil {
		t.Fatal(err)
	}
}

// A party that signs a false index is named by each node. Its log is still served, as proof.
func TestMirrorNamesAPartyWithAFalseIndex(t *testing.T) {
	honest, liar := newTestParty(t, 1), newTestParty(t, 2)
	honest.release(1)
	secret := liar.secret.Expose()
	seed := must(hkdf.Key(sha256.New, secret[:], nil, "kmsgateway/audit/log/v1", 32))(t)
	name, _, _ := strings.Cut(liar.public.Keys().Log, "+")
	private, _, err := note.GenerateKey(bytes.NewReader(seed), name)
	if err != nil {
		t.Fatal(err)
	}
	leaf := binary.BigEndian.AppendUint64([]byte{3, 0, 0}, uint64(time.Now().Unix())) // kindIndex
	leaf = append(leaf, make([]byte, 8+8+32)...)                                      // of labels that no leaf has
	text := checkpoints.Checkpoint{Origin: name, Size: 1, Hash: rfc6962.DefaultHasher.HashLeaf(leaf)}
	signed := must(note.Sign(&note.Note{Text: string(text.Marshal())},
		must(note.NewSigner(private))(t)))(t)
	for path, content := range map[string][]byte{"checkpoint": signed,
		"tile/entries/000.p/1": append([]byte{0, byte(len(leaf))}, leaf...)} {
		path = filepath.Join(liar.folder, path)
		if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, content, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	var accused atomic.Uint32
	parties := []*testParty{honest, liar}
	m := startMirror(t, filepath.Join(t.TempDir(), "mirror.db"), parties, parties,
		func(_ context.Context, fact messages.Fact) {
			if fact.Name != messages.FactLogFalse || !strings.Contains(fact.Detail, "leaf 0") {
				t.Errorf("%+v", fact)
			}
			accused.Store(uint32(fact.Party))
		})
	defer func() {
		if err := m.Stop(); err != nil {
			t.Error(err)
		}
	}()
	await(t, "the party is accused", func() bool { return accused.Load() == 2 })
	if health := m.Health(); health.Grade != messages.Degraded || !strings.Contains(health.Detail, "party-2") {
		t.Errorf("%+v", health)
	}
	if proof, err := m.Read(t.Context(), "2", "checkpoint"); err != nil || !bytes.Equal(proof, signed) {
		t.Errorf("the false log is not served: %v", err)
	}
}

// A log without news costs one small read in each round.
func TestMirrorReadsLittleWithoutNews(t *testing.T) {
	party := newTestParty(t, 3)
	party.release(1)
	files, checkpoints, others := read(party), atomic.Int32{}, atomic.Int32{}
	m := Start(Config{Path: filepath.Join(t.TempDir(), "mirror.db"), Poll: time.Millisecond,
		Clock: time.Now, Parties: func() []messages.PartyInfo { return []messages.PartyInfo{party.info} },
		Publish: ignore,
		Read: func(ctx context.Context, info messages.PartyInfo, address, path string, size uint64) (
			[]byte, map[string][]byte, error) {
			if path == "checkpoint" {
				checkpoints.Add(1)
			} else {
				others.Add(1)
			}
			return files(ctx, info, address, path, size)
		}})
	await(t, "the log is copied", func() bool { return len(m.Logs()) == 1 })
	before, first := others.Load(), checkpoints.Load()
	await(t, "60 rounds", func() bool { return checkpoints.Load() >= first+60 })
	if more := others.Load() - before; more > 10 {
		t.Errorf("%d other reads in 60 rounds", more)
	}
	if err := m.Stop(); err != nil {
		t.Error(err)
	}
}

// A node reads what is new in a log with the checkpoint. A party of an earlier version sends only the
// checkpoint, and its log is copied as well.
func TestMirrorReadsNewLeavesWithTheCheckpoint(t *testing.T) {
	for _, earlier := range []bool{false, true} {
		party := newTestParty(t, 3)
		party.release(1)
		files, leaves := read(party), atomic.Int32{}
		m := Start(Config{Path: filepath.Join(t.TempDir(), "mirror.db"), Poll: 10 * time.Millisecond,
			Clock: time.Now, Parties: func() []messages.PartyInfo { return []messages.PartyInfo{party.info} },
			Publish: ignore,
			Read: func(ctx context.Context, info messages.PartyInfo, address, path string, size uint64) (
				[]byte, map[string][]byte, error) {
				if strings.HasPrefix(path, "tile/entries/") {
					leaves.Add(1)
				}
				content, next, err := files(ctx, info, address, path, size)
				if earlier {
					next = nil
				}
				return content, next, err
			}})
		has := func(size uint64) func() bool {
			return func() bool { return len(m.Logs()) == 1 && m.Logs()[0].Size == size }
		}
		await(t, "the log is copied", has(2))
		before := leaves.Load()
		more := make([]int, 600)
		for i := range more {
			more[i] = i + 2
		}
		party.release(more...)
		await(t, "the new leaves are copied", has(603))
		if calls := leaves.Load() - before; (calls > 0) != earlier {
			t.Errorf("earlier version: %t; %d calls for new leaves", earlier, calls)
		}
		if err := m.Stop(); err != nil {
			t.Error(err)
		}
	}
}

// A party that cannot be reached for a while is not accused.
func TestMirrorAccusesNobodyOfTimeouts(t *testing.T) {
	party := newTestParty(t, 3)
	party.release(1)
	files, failed := read(party), atomic.Int32{}
	m := Start(Config{Path: filepath.Join(t.TempDir(), "mirror.db"), Poll: 10 * time.Millisecond,
		Clock: time.Now, Parties: func() []messages.PartyInfo { return []messages.PartyInfo{party.info} },
		Publish: func(_ context.Context, fact messages.Fact) { t.Errorf("%+v", fact) },
		Read: func(ctx context.Context, info messages.PartyInfo, address, path string, size uint64) (
			[]byte, map[string][]byte, error) {
			if strings.HasPrefix(path, "tile/") && failed.Add(1) <= 2*suspicious {
				return nil, nil, messages.NewError(messages.CodeDeadline, "read", "no answer")
			}
			return files(ctx, info, address, path, size)
		}})
	await(t, "the log is copied", func() bool { return len(m.Logs()) == 1 })
	if health := m.Health(); health.Grade != messages.Healthy {
		t.Errorf("%+v", health)
	}
	if err := m.Stop(); err != nil {
		t.Error(err)
	}
}

// A party that begins log after log does not fill the disks of nodes, which keep the newest ones.
func TestMirrorLimitsTheLogsOfAParty(t *testing.T) {
	var current atomic.Pointer[testParty]
	begin := func() string {
		party := newTestParty(t, 3)
		party.info.Account = messages.Address{} // each has another one here
		party.release(1)
		current.Store(party)
		return NameOf(3, party.public.Keys())
	}
	first := begin()
	m := Start(Config{Path: filepath.Join(t.TempDir(), "mirror.db"), Poll: 10 * time.Millisecond,
		Clock: time.Now, Publish: ignore,
		Parties: func() []messages.PartyInfo { return []messages.PartyInfo{current.Load().info} },
		Read: func(ctx context.Context, info messages.PartyInfo, address, path string, size uint64) (
			[]byte, map[string][]byte, error) {
			return read(current.Load())(ctx, info, address, path, size)
		}})
	has := func(name string) bool {
		return slices.ContainsFunc(m.Logs(), func(log AuditLog) bool { return log.Name == name })
	}
	await(t, "the first log is copied", func() bool { return has(first) })
	m.mu.Lock()
	lost := m.logs[first].copy
	m.mu.Unlock()
	for range 1 + maxLost {
		name := begin()
		await(t, "the next log is copied", func() bool { return has(name) })
	}
	await(t, "the first log is removed", func() bool { return !has(first) })
	if _, err := (*lost.party.Load())(t.Context(), "checkpoint"); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("a file of the next log is taken for one of the first: %v", err)
	}
	if logs := m.Logs(); len(logs) != 1+maxLost {
		t.Errorf("%d logs are kept: %+v", len(logs), logs)
	}
	if err := m.Stop(); err != nil {
		t.Error(err)
	}
}

// A release that is dated long before a checkpoint without it was published late, or is dated back.
// One from before the party was away is not, also if the party returns with a checkpoint of that time
// that the node has not seen.
func TestMirrorNamesAPartyThatDatesAReleaseBack(t *testing.T) {
	party := newTestParty(t, 3)
	var later atomic.Int64 // how far the node's clock is ahead
	var away, missed, accused atomic.Bool
	m := Start(Config{Path: filepath.Join(t.TempDir(), "mirror.db"), Poll: 10 * time.Millisecond,
		Read: func(ctx context.Context, info messages.PartyInfo, address, path string, size uint64) (
			[]byte, map[string][]byte, error) {
			if away.Load() {
				missed.Store(true)
				return nil, nil, errors.New("away")
			}
			return read(party)(ctx, info, address, path, size)
		},
		Parties: func() []messages.PartyInfo { return []messages.PartyInfo{party.info} },
		Clock:   func() time.Time { return time.Now().Add(time.Duration(later.Load())) },
		Publish: func(_ context.Context, fact messages.Fact) {
			if fact.Name != messages.FactLogFalse || !strings.Contains(fact.Detail, "leaf 6 is dated") {
				t.Errorf("%+v", fact)
			}
			accused.Store(true)
		}})
	copied := func(releases int) {
		await(t, "the log is copied", func() bool {
			logs := m.Logs()
			return len(logs) == 1 && logs[0].Size == uint64(2*releases)
		})
	}
	party.release(1)
	copied(1)
	away.Store(true)
	await(t, "the node misses the party", missed.Load)
	party.release(2)
	later.Store(int64(time.Hour))
	away.Store(false)
	copied(2)
	party.release(3) // its checkpoint is the first that is known to be an hour later
	copied(3)
	party.release(4)
	await(t, "the party is accused", accused.Load)
	if health := m.Health(); health.Grade != messages.Degraded || !strings.Contains(health.Detail, "leaf 6") {
		t.Errorf("%+v", health)
	}
	if err := m.Stop(); err != nil {
		t.Error(err)
	}
}

// A log stays the party's when the party has renewed its account.
func TestMirrorFollowsARenewedAccount(t *testing.T) {
	party, renewed := newTestParty(t, 3), newAccount(t)
	party.info.Account, party.info.Former = renewed.Address, party.info.Account
	parties := []*testParty{party}
	m := startMirror(t, filepath.Join(t.TempDir(), "mirror.db"), parties, parties, ignore)
	party.release(1)
	is := func(account messages.Address) func() bool {
		return func() bool { return len(m.Logs()) == 1 && m.Logs()[0].Account == account }
	}
	await(t, "the log is copied", is(party.info.Former))
	if err := party.public.SetAccount(renewed); err != nil {
		t.Fatal(err)
	}
	await(t, "the log has the new account", is(renewed.Address))
	if err := m.Stop(); err != nil {
		t.Error(err)
	}
}

// A client that reads a file that the node does not keep causes one call of the party at most, and
// none if there are too many such reads.
func TestMirrorAsksAPartyOnceForAReader(t *testing.T) {
	party := newTestParty(t, 3)
	party.release(1)
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	files, copied, calls := read(party), atomic.Bool{}, atomic.Int32{}
	m := Start(Config{Path: filepath.Join(t.TempDir(), "mirror.db"), Poll: 10 * time.Millisecond,
		Clock: time.Now, Parties: func() []messages.PartyInfo { return []messages.PartyInfo{party.info} },
		Publish: ignore,
		Read: func(ctx context.Context, info messages.PartyInfo, address, path string, size uint64) (
			[]byte, map[string][]byte, error) {
			if copied.Load() && strings.HasPrefix(path, "tile/") {
				if calls.Add(1) > 1 {
					cancel()
				}
				return nil, nil, messages.NewError(messages.CodeOverloaded, "read", "too many calls")
			}
			return files(ctx, info, address, path, size)
		}})
	await(t, "the log is copied", func() bool { return len(m.Logs()) == 1 && m.Logs()[0].Size == 2 })
	copied.Store(true)
	for _, burst := range []int{1, 0} {
		m.reads.SetBurst(burst)
		_, err := m.Read(ctx, "3", "tile/entries/000.p/1")
		if messages.CodeOf(err) != messages.CodeOverloaded || calls.Load() != 1 {
			t.Errorf("burst %d: %v after %d calls", burst, err, calls.Load())
		}
	}
	if err := m.Stop(); err != nil {
		t.Error(err)
	}
}
