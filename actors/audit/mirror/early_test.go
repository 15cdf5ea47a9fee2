package mirror

import (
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
		Block:  messages.BlockRef{Hash: messages.Hash{byte(final)}},
		Inputs: []audit.Input{{Handle: messages.Handle(request.Digest), Identity: request.Digest}}})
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
		"by a block that is replaced": {now, 5, now, ""},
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
				TimeBlocks: map[messages.Height]audit.TimedBlock{5: {Hash: messages.Hash{55}, Time: uint64(now) - 2},
					6: {Hash: messages.Hash{6}, Time: uint64(now) - 1}, 7: {Hash: messages.Hash{7}, Time: uint64(now)},
					8: {Hash: messages.Hash{8}, Time: uint64(now) + 60}},
			}); err != nil {
				t.Fatal(err)
			}
			found, err := CheckFolder(t.Context(), folder)
			if row.want == "" && (err != nil || found.Logs[1].Size != 2 || (len(found.Unproven) == 1) != (row.final == 5)) {
				t.Errorf("%+v, %v", found, err)
			}
			if row.want != "" && (!errors.Is(err, ErrFalse) || len(found.Faults) != 1 || found.Faults[0].Party != 2 ||
				*found.Faults[0].Leaf != 0 || !strings.Contains(found.Faults[0].Problem, row.want)) {
				t.Errorf("%+v, %v; want party 2 and %q", found.Faults, err, row.want)
			}
		})
	}
}

// Anchors show an early release also when its time has passed. A witness cannot date a leaf back.
func TestEarlyReleaseStaysProven(t *testing.T) {
	const saved = 2_000_000_000
	check := logCheck{requests: chainRequests{Saved: saved}, log: &checkedLog{Cosigned: time.Unix(1, 0)}}
	check.anchors = []dkg.Anchor{{Size: 5, Time: saved - 300}, {Size: 9, Time: saved - 200}}
	for leaf, want := range map[uint64]int64{4: saved - 300, 5: saved - 200, 9: saved} {
		if got := check.seen(leaf) - clockSkew; got != want {
			t.Errorf("leaf %d was seen %d s before the folder was saved, want %d", leaf, saved-got, saved-want)
		}
	}
}

// A time key in a leaf does not excuse a release that the chain has not requested. A party that was
// rolled back leaves the time key out, and is not accused for it.
func TestOnlyLeavesOfTimeKeysNeedNoRequest(t *testing.T) {
	key := messages.TimeKey{Time: messages.FirstTime}
	request, now := key.Request(1), time.Now().Unix()
	rolledBack, hiding := newTestParty(t, 1), newTestParty(t, 2)
	rolledBack.log(audit.Release{Request: request, Time: now,
		Inputs: []audit.Input{{Handle: messages.Handle(request.Digest), Identity: request.Digest}}})
	hiding.log(audit.Release{Request: requestID(9), TimeKey: key, Time: now, Inputs: []audit.Input{{}}})
	found, _ := CheckFolder(t.Context(), saveFolder(t, nil, rolledBack, hiding))
	if len(found.Faults) != 1 || found.Faults[0].Party != 2 || found.Faults[0].Request != requestID(9) {
		t.Errorf("%+v", found)
	}
}
