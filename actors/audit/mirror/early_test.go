package mirror

import (
	"context"
	"errors"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"kmsgateway/actors/audit"
	"kmsgateway/crypto/dkg"
	"kmsgateway/messages"
)

// releaseTime logs the share of a time key, by a final block and the party's clock.
func (p *testParty) releaseTime(seconds int64, final messages.Height, clock int64) {
	p.Helper()
	key := messages.TimeKey{Time: uint64(seconds)}
	request := key.Request(1)
	p.log(audit.Release{Request: request, TimeKey: key, Final: final, Time: clock,
		Inputs: []audit.Input{{Identity: request.Digest}}})
}

// Each of the three clocks convicts a party, whatever the other two say.
func TestCheckFolderNamesWhoReleasedATimeKeyEarly(t *testing.T) {
	now := time.Now().Truncate(time.Minute).Unix()
	const tomorrow = 86_400
	for name, row := range map[string]struct {
		key   int64
		final messages.Height
		clock int64
		want  string
	}{
		"in time":                     {now, 7, now, ""},
		"by a block that is not read": {now, 99, now, ""},
		"a clock a little ahead":      {now + 60, 8, now + 60, ""},
		"before its own clock":        {now, 7, now - 1, "its own clock had"},
		"before the chain":            {now, 6, now, "its final block 6 is of"},
		"with both clocks ahead":      {now + tomorrow, 99, now + tomorrow, "others had the leaf by"},
	} {
		t.Run(name, func(t *testing.T) {
			honest, p := newTestParty(t, 1), newTestParty(t, 2)
			honest.releaseTime(now, 7, now)
			p.releaseTime(row.key, row.final, row.clock)
			folder := saveFolder(t, nil, honest, p)
			if err := writeJSON(filepath.Join(folder, chainFile), chainRequests{Saved: now,
				BlockTimes: map[messages.Height]uint64{6: uint64(now) - 1, 7: uint64(now), 8: uint64(now) + 60},
			}); err != nil {
				t.Fatal(err)
			}
			found, err := CheckFolder(t.Context(), folder)
			if row.want == "" && (err != nil || found.Logs[1].Size != 2) {
				t.Errorf("%+v, %v", found, err)
			}
			if row.want != "" && (!errors.Is(err, ErrFalse) || len(found.Faults) != 1 || found.Faults[0].Party != 2 ||
				*found.Faults[0].Leaf != 0 || !strings.Contains(found.Faults[0].Problem, row.want)) {
				t.Errorf("%+v, %v; want party 2 and %q", found.Faults, err, row.want)
			}
		})
	}
}

// Witnesses and anchors show an early release also when its time has passed.
func TestEarlyReleaseStaysProven(t *testing.T) {
	const saved = 2_000_000_000
	check := logCheck{requests: chainRequests{Saved: saved}, log: &checkedLog{Cosigned: time.Unix(saved-100, 0)}}
	check.anchors = []dkg.Anchor{{Size: 5, Time: saved - 300}, {Size: 9, Time: saved - 200}}
	for leaf, want := range map[uint64]int64{4: saved - 300, 5: saved - 200, 9: saved - 100} {
		if got := check.seen(leaf) - clockSkew; got != want {
			t.Errorf("leaf %d was seen %d s before the folder was saved, want %d", leaf, saved-got, saved-want)
		}
	}
}

func TestMirrorNamesAPartyThatReleasesATimeKeyEarly(t *testing.T) {
	now := time.Now().Truncate(time.Minute).Unix()
	p := newTestParty(t, 3)
	p.releaseTime(now, 7, now)
	p.releaseTime(now+3600, 8, now+3600)
	accused := make(chan messages.Fact, 1)
	m := Start(Config{Path: filepath.Join(t.TempDir(), "mirror.db"), Poll: 10 * time.Millisecond,
		Read: read(p), Parties: func() []messages.PartyInfo { return []messages.PartyInfo{p.info} },
		Clock: time.Now, Publish: func(_ context.Context, fact messages.Fact) { accused <- fact }})
	if fact := <-accused; fact.Party != 3 || !strings.Contains(fact.Detail, "leaf 2: it released the key of") {
		t.Errorf("%+v", fact)
	}
	if err := m.Stop(); err != nil {
		t.Error(err)
	}
}
