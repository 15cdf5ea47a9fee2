package state

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"slices"
	"testing"

	"kmsgateway/messages"
)

func tallyID(n byte) messages.RequestID {
	return messages.RequestID{Chain: 31337, Digest: messages.Hash{n, 0xfe}}
}

// tally returns the event of a tally that closes at a time. Its log index is n.
func tally(n byte, block messages.BlockRef, closesAt uint64) messages.Event {
	return messages.Event{Requested: &messages.Requested{Kind: messages.KindSum, Request: tallyID(n),
		Options: messages.Options{Proof: messages.ProofOpening},
		Log:     messages.LogRef{Block: block, LogIndex: uint32(n)},
		DueAt:   closesAt}}
}

func tallyEnd(n byte, block messages.BlockRef, outcome messages.Outcome) messages.Event {
	return messages.Event{Ended: &messages.Ended{Request: tallyID(n), Outcome: outcome, Called: true,
		Log: messages.LogRef{Block: block, LogIndex: 2000 + uint32(n)}}}
}

// due returns the ids of the tallies that are due, with 100 added if a transaction opens them.
func due(s *State) (ids []byte) {
	for requested, sent := range s.OpenRows() {
		if requested.Request.Number > 0 {
			continue
		}
		id := requested.Request.Digest[0]
		if sent {
			id += 100
		}
		ids = append(ids, id)
	}
	return ids
}

// TestTallies applies one entry after the other. Each row has the tallies that the entry makes due,
// and those that are due after it.
func TestTallies(t *testing.T) {
	s := New()
	for _, row := range []struct {
		name    string
		entry   messages.Entry
		became  []byte
		due     []byte
		version byte // of a snapshot
	}{
		{"no tally yet", timed(admit(messages.BlockRef{}, at(1), event(1, at(1))), 100), nil, nil, 3},
		{"two are created, one has closed", timed(admit(at(1), at(2), tally(1, at(2), 500),
			tally(2, at(2), 150)), 200), []byte{2}, []byte{2}, 5},
		{"a third", timed(admit(at(2), at(3), tally(3, at(3), 300)), 299), nil, []byte{2}, 5},
		{"two close", timed(admit(at(3), at(4)), 500), []byte{1, 3}, []byte{1, 2, 3}, 5},
		{"one is sent", send(alice, 0, tallyID(3)), nil, []byte{1, 2, 103}, 5},
		{"all end, one after too few ballots", timed(admit(at(4), at(5),
			tallyEnd(1, at(5), messages.OutcomeFulfilled), tallyEnd(2, at(5), messages.OutcomeExpired),
			tallyEnd(3, at(5), messages.OutcomeFulfilled)), 501), nil, nil, 5},
		{"a reorg undoes that", messages.Unwind{From: at(5), To: at(4)}, nil, []byte{1, 2, 103}, 5},
		{"and the third tally", messages.Unwind{From: at(4), To: at(2)}, nil, []byte{1, 2}, 5},
		{"which is created again", timed(admit(at(2), fork(3, 1), tally(3, fork(3, 1), 300)), 300),
			[]byte{3}, []byte{1, 2, 103}, 5},
		{"final ends are pruned", timed(final(admit(fork(3, 1), fork(4, 1),
			tallyEnd(1, fork(4, 1), messages.OutcomeFulfilled),
			tallyEnd(2, fork(4, 1), messages.OutcomeExpired),
			tallyEnd(3, fork(4, 1), messages.OutcomeFulfilled)), 4), 302), nil, nil, 3},
		{"an end of an unknown one is ignored", timed(admit(fork(4, 1), fork(5, 1),
			tallyEnd(9, fork(5, 1), messages.OutcomeFulfilled)), 303), nil, nil, 3},
	} {
		updates, err := s.Apply(row.entry)
		if err != nil {
			t.Fatalf("%s: %v", row.name, err)
		}
		var became []byte
		for _, update := range updates {
			if admitted, is := update.(messages.Admitted); is && admitted.Requested.Request.Number == 0 {
				became = append(became, admitted.Requested.Request.Digest[0])
			}
		}
		written := image(t, s)
		restored, err := Decode(bytes.NewReader(written))
		if err != nil {
			t.Fatalf("%s: %v", row.name, err)
		}
		if !slices.Equal(became, row.became) || !slices.Equal(due(s), row.due) ||
			!slices.Equal(due(restored), row.due) || !bytes.Equal(image(t, restored), written) ||
			written[0] != row.version {
			t.Errorf("%s: %v became due, want %v; %v are due, want %v; snapshot %v of version %d, want %d",
				row.name, became, row.became, due(s), row.due, due(restored), written[0], row.version)
		}
	}
	if counts := s.Counts(); counts.Fulfilled != 2 || counts.Expired != 1 || counts.Open != 1 {
		t.Errorf("counts %+v", counts)
	}
}

func TestFalseTalliesAreRejected(t *testing.T) {
	before := timed(admit(messages.BlockRef{}, at(2), tally(1, at(1), 500),
		tallyEnd(1, at(2), messages.OutcomeFulfilled)), 600)
	other := tally(2, at(3), 900)
	other.Requested.Request.Chain = 1
	for name, entry := range map[string]messages.Admit{
		"created before":   admit(at(2), at(3), tally(1, at(3), 500)),
		"created twice":    admit(at(2), at(4), tally(2, at(3), 500), tally(2, at(4), 500)),
		"ended before":     admit(at(2), at(3), tallyEnd(1, at(3), messages.OutcomeExpired)),
		"of another chain": admit(at(2), at(3), other),
		"answered":         admit(at(2), at(3), tallyEnd(1, at(3), messages.OutcomeAnswered)),
		"ended in one range": admit(at(2), at(4), tally(2, at(3), 700),
			tallyEnd(2, at(3), messages.OutcomeExpired), tallyEnd(2, at(4), messages.OutcomeExpired)),
	} {
		s := New()
		if _, err := s.Apply(before); err != nil {
			t.Fatal(err)
		}
		was := image(t, s)
		if _, err := s.Apply(entry); messages.CodeOf(err) != messages.CodeConflict {
			t.Errorf("%s: %v", name, err)
		}
		if !bytes.Equal(image(t, s), was) {
			t.Errorf("%s: the state has changed", name)
		}
	}
}

// Anybody can create tallies, for little gas on a layer two. A block in which none closes must cost
// microseconds nevertheless.
func BenchmarkBlockAmongTallies(b *testing.B) {
	for _, closed := range []bool{false, true} {
		b.Run(fmt.Sprintf("closed=%t", closed), func(b *testing.B) {
			s := New()
			e := timed(admit(messages.BlockRef{}, at(1)), 100)
			for i := range uint32(100_000) {
				created := tally(0, at(1), 1000)
				if closed {
					created = tally(0, at(1), 50)
				}
				binary.BigEndian.PutUint32(created.Requested.Request.Digest[2:], i)
				created.Requested.Log.LogIndex = i
				e.Events = append(e.Events, created)
			}
			apply := func(e messages.Entry) {
				if _, err := s.Apply(e); err != nil {
					b.Fatal(err)
				}
			}
			apply(e)
			for n := uint64(1); b.Loop(); n++ {
				to := at(messages.Height(n + 1))
				apply(timed(admit(s.cursor, to, event(n, to), endedAt(n, to)), 100))
			}
		})
	}
}
