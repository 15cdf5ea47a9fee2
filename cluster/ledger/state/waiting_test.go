package state

import (
	"bytes"
	"slices"
	"testing"

	"kmsgateway/messages"
)

// alarm returns the event of an alarm, whose id is tallyID(n).
func alarm(n byte, block messages.BlockRef, dueAt uint64) messages.Event {
	event := tally(n, block, dueAt)
	event.Requested.Kind = messages.KindAlarm
	return event
}

func firstBytes(requests []messages.Requested) (ids []byte) {
	for _, requested := range requests {
		ids = append(ids, requested.Request.Digest[0])
	}
	return ids
}

// An alarm can be cancelled before its time, and a reorg can undo that.
func TestAlarms(t *testing.T) {
	s := New()
	for _, row := range []struct {
		name         string
		entry        messages.Entry
		waiting, due []byte // waiting: until 500
		version      byte   // of a snapshot
	}{
		{"booked, beside a tally", timed(admit(messages.BlockRef{}, at(1), alarm(1, at(1), 500),
			alarm(2, at(1), 501), tally(3, at(1), 400), alarm(4, at(1), 300)), 100), []byte{1, 3, 4}, nil, 7},
		{"cancelled", timed(admit(at(1), at(2), tallyEnd(4, at(2), messages.OutcomeExpired)), 200),
			[]byte{1, 3}, nil, 7},
		{"a reorg undoes that", messages.Unwind{From: at(2), To: at(1)}, []byte{1, 3, 4}, nil, 7},
		{"sent before its time is final", send(alice, 0, tallyID(4)), []byte{1, 3, 4}, nil, 7},
		{"one is cancelled, one is due", timed(admit(at(1), fork(2, 1),
			tallyEnd(1, fork(2, 1), messages.OutcomeExpired)), 300), []byte{3}, []byte{104}, 7},
		{"the cancelled one is never due", timed(admit(fork(2, 1), fork(3, 1)), 500), nil,
			[]byte{3, 104}, 7},
		{"without alarms an older program reads it", timed(final(admit(fork(3, 1), fork(4, 1),
			tallyEnd(2, fork(4, 1), messages.OutcomeExpired),
			tallyEnd(4, fork(4, 1), messages.OutcomeFulfilled)), 4), 500), nil, []byte{3}, 5},
	} {
		if _, err := s.Apply(row.entry); err != nil {
			t.Fatalf("%s: %v", row.name, err)
		}
		written := image(t, s)
		restored, err := Decode(bytes.NewReader(written))
		if err != nil {
			t.Fatalf("%s: %v", row.name, err)
		}
		for _, one := range []*State{s, restored} {
			waiting, tallies := firstBytes(one.Waiting(500)), firstBytes(one.Unnumbered(messages.KindSum, 1))
			if !slices.Equal(waiting, row.waiting) || !slices.Equal(due(one), row.due) ||
				!slices.Equal(tallies, []byte{3}) || written[0] != row.version {
				t.Errorf("%s: %v wait, %v are due, tallies %v, snapshot of version %d", row.name, waiting,
					due(one), tallies, written[0])
			}
		}
	}
}

// Booking and cancelling costs an attacker no fee, so it must leave nothing in the ledger.
func TestCancelledAlarmsTakeNoMemory(t *testing.T) {
	s, from := New(), messages.BlockRef{}
	for n := range byte(100) {
		height := messages.Height(n) + 1
		if _, err := s.Apply(timed(final(admit(from, at(height), alarm(n, at(height), 1<<30),
			tallyEnd(n, at(height), messages.OutcomeExpired)), height), 100)); err != nil {
			t.Fatal(err)
		}
		from = at(height)
	}
	if len(s.byID)+len(s.waiting)+len(s.over) > 0 {
		t.Errorf("%d rows, %d in the heap, %d ended", len(s.byID), len(s.waiting), len(s.over))
	}
}

// A leader waits with the first alarm until every voter reads this version.
func TestAlarmsNeedVersion8(t *testing.T) {
	for want, event := range map[uint8]messages.Event{6: tally(1, at(1), 9), 8: alarm(1, at(1), 9)} {
		entry := admit(messages.BlockRef{}, at(1), event)
		encoded, err := messages.EncodeEntry(entry)
		if err != nil || encoded[0] != want || messages.FirstVersion(entry) != want {
			t.Errorf("%+v: %x, %v", event.Requested, encoded, err)
		}
	}
}
