package state

import (
	"slices"
	"strings"
	"testing"

	"kmsgateway/messages"
)

// In all tables block n of fork f has hash {n, f, 1}, and request n of fork f has digest {n, f}.

func at(n messages.Height) messages.BlockRef { return fork(n, 0) }

func fork(n messages.Height, f byte) messages.BlockRef {
	return messages.BlockRef{Number: n, Hash: messages.Hash{byte(n), f, 1}}
}

func id(number uint64) messages.RequestID { return forkID(number, 0) }

func forkID(number uint64, f byte) messages.RequestID {
	return messages.RequestID{Chain: 31337, Number: number, Digest: messages.Hash{byte(number), f}}
}

func userID(n byte) messages.RequestID {
	return messages.RequestID{Chain: 31337, Digest: messages.Hash{n, 0xff}}
}

var (
	alice = messages.Address{1}
	bob   = messages.Address{2}
)

// event returns the contract event of a request. Its log index is the request's number.
func event(number uint64, block messages.BlockRef) messages.Event {
	return eventAs(id(number), block)
}

func eventAs(id messages.RequestID, block messages.BlockRef) messages.Event {
	return messages.Event{Requested: &messages.Requested{Request: id,
		Handles: []messages.Handle{{9}}, RegisteredAt: []messages.Height{1},
		Options: messages.Options{Proof: messages.ProofQuorum},
		Log:     messages.LogRef{Block: block, LogIndex: uint32(id.Number)}}}
}

func endedAt(number uint64, block messages.BlockRef) messages.Event {
	return messages.Event{Ended: &messages.Ended{Request: id(number),
		Outcome: messages.OutcomeFulfilled,
		Log:     messages.LogRef{Block: block, LogIndex: 1000 + uint32(number)}}}
}

func admit(from, to messages.BlockRef, events ...messages.Event) messages.Admit {
	return messages.Admit{From: from, To: to, Events: events}
}

func final(e messages.Admit, height messages.Height) messages.Admit {
	e.Final = height
	return e
}

func timed(e messages.Admit, time uint64) messages.Admit {
	e.Time = time
	return e
}

func nonces(e messages.Admit, of messages.Address, count uint64) messages.Admit {
	e.Nonces = append(e.Nonces, messages.SenderNonce{Sender: of, Nonce: count})
	return e
}

func send(sender messages.Address, nonce uint64, requests ...messages.RequestID) messages.Send {
	return messages.Send{Sender: sender, Nonce: nonce, Tx: []byte{1}, Requests: requests,
		Hash: messages.Hash{sender[0], byte(nonce)}}
}

func bump(sender messages.Address, nonce uint64, bump uint32) messages.Bump {
	return messages.Bump{Sender: sender, Nonce: nonce, Bump: bump, Tx: []byte{byte(bump), 2},
		Hash: messages.Hash{sender[0], byte(nonce), byte(bump)}}
}

func closeAt(
	request messages.RequestID, outcome messages.Outcome, at messages.BlockRef,
) messages.Close {
	return messages.Close{Request: request, Outcome: outcome, At: at}
}

// view summarizes a state: open public requests (* if sent), user requests (u), open nonces by
// sender (+ for each bump, ~ if superseded).
func view(s *State) string {
	var parts []string
	for _, r := range s.rows {
		if r.result != nil {
			continue
		}
		mark := ""
		if s.claims[r.requested.Request] > 0 {
			mark = "*"
		}
		digest := r.requested.Request.Digest
		parts = append(parts, "r"+string('0'+digest[0])+strings.Repeat("'", int(digest[1]))+mark)
	}
	for _, u := range s.users {
		if u.result == nil {
			parts = append(parts, "u"+string('0'+u.admitted.Request.Digest[0]))
		}
	}
	for _, tx := range s.Journal() {
		mark := strings.Repeat("+", int(tx.Bump))
		if tx.Superseded {
			mark += "~"
		}
		parts = append(parts, string('A'+tx.Sender[0]-1)+string('0'+byte(tx.Nonce))+mark)
	}
	return strings.Join(parts, " ")
}

// TestApply has one row for each rule: the entries before, the entry, and either the reason for its
// rejection or the state after it.
func TestApply(t *testing.T) {
	for _, row := range slices.Concat(admitRows(), unwindRows(), journalRows(), closeRows()) {
		t.Run(row.name, func(t *testing.T) {
			s := New()
			for i, entry := range row.before {
				if _, err := s.Apply(entry); err != nil {
					t.Fatalf("entry %d before: %v", i, err)
				}
			}
			was := image(t, s)
			_, err := s.Apply(row.entry)
			if row.err != "" {
				if messages.CodeOf(err) != messages.CodeConflict ||
					!strings.Contains(err.Error(), row.err) {
					t.Errorf("error %v, want a CONFLICT with %q", err, row.err)
				}
				if string(image(t, s)) != string(was) {
					t.Error("a rejected entry changed the state")
				}
				return
			}
			if err != nil {
				t.Fatal(err)
			}
			if got := view(s); got != row.after {
				t.Errorf("shows %q, want %q", got, row.after)
			}
			if row.check != nil {
				row.check(t, s)
			}
		})
	}
}

type applyRow struct {
	name   string
	before []messages.Entry
	entry  messages.Entry
	err    string // part of the error
	after  string // as returned by view
	check  func(*testing.T, *State)
}

type entries = []messages.Entry

// setup returns an entry that admits blocks 1 to 10 with the requests 1 and 2, followed by more.
func setup(more ...messages.Entry) entries {
	return append(entries{admit(messages.BlockRef{}, at(10), event(1, at(8)), event(2, at(10)))},
		more...)
}

func wantNext(next uint64) func(*testing.T, *State) {
	return func(t *testing.T, s *State) {
		if s.next != next {
			t.Errorf("the next request is %d, want %d", s.next, next)
		}
	}
}

func admitRows() []applyRow {
	return []applyRow{
		{name: "the first range starts from no block", entry: admit(messages.BlockRef{}, at(10),
			event(1, at(8)), event(2, at(10))), after: "r1 r2", check: wantNext(3)},
		{name: "the next range follows the cursor", before: setup(),
			entry: admit(at(10), at(12), event(3, at(11))), after: "r1 r2 r3"},
		{name: "a range without events moves the cursor", before: setup(),
			entry: admit(at(10), at(50)), after: "r1 r2", check: func(t *testing.T, s *State) {
				if s.cursor != at(50) {
					t.Errorf("cursor %s", s.cursor)
				}
			}},
		{name: "a range from a lower block", before: setup(),
			entry: admit(at(9), at(12)), err: "the cursor is 10"},
		{name: "a range from no block after the first", before: setup(),
			entry: admit(messages.BlockRef{}, at(12)), err: "the cursor is 10"},
		{name: "a range from the same height of another fork", before: setup(),
			entry: admit(fork(10, 1), at(12)), err: "the cursor is 10"},
		{name: "the same range twice", before: setup(),
			entry: setup()[0], err: "the cursor is 10"},
		{name: "a range to the cursor's height on another fork", before: setup(),
			entry: admit(at(10), fork(10, 1)), err: "does not follow"},
		{name: "a range backwards", before: setup(), entry: admit(at(10), at(9)),
			err: "does not follow"},
		{name: "the same block updates finality and nonces", before: setup(send(alice, 0, id(1))),
			entry: nonces(final(admit(at(10), at(10)), 7), alice, 1), after: "r1 r2"},
		{name: "the same block has no new event", before: setup(),
			entry: admit(at(10), at(10), event(3, at(10))), err: "is not in"},
		{name: "a gap in the numbers", before: setup(),
			entry: admit(at(10), at(12), event(4, at(11))), err: "request 4, the next is 3"},
		{name: "a gap inside the range", before: setup(),
			entry: admit(at(10), at(12), event(3, at(11)), event(5, at(12))),
			err:   "request 5, the next is 4"},
		{name: "a number again", before: setup(),
			entry: admit(at(10), at(12), event(2, at(11))), err: "request 2, the next is 3"},
		{name: "the first number is 1", entry: admit(messages.BlockRef{}, at(10),
			event(2, at(8))), err: "request 2, the next is 1"},
		{name: "a request of another chain", before: setup(),
			entry: admit(at(10), at(12), eventAs(messages.RequestID{Chain: 1, Number: 3}, at(11))),
			err:   "chain 1"},
		{name: "an event above the range", before: setup(),
			entry: admit(at(10), at(12), event(3, at(13))), err: "is not in"},
		{name: "an event at the cursor", before: setup(),
			entry: admit(at(10), at(12), event(3, at(10))), err: "is not in"},
		{name: "an event in another fork's last block", before: setup(),
			entry: admit(at(10), at(12), event(3, fork(12, 1))), err: "is not in"},
		{name: "events out of order", before: setup(),
			entry: admit(at(10), at(12), event(3, at(12)), event(4, at(11))),
			err:   "out of order"},
		{name: "events of two blocks of one height", before: setup(),
			entry: admit(at(10), at(12), event(3, at(11)), event(4, fork(11, 1))),
			err:   "out of order"},
		{name: "logs of a block out of order", before: setup(),
			entry: admit(at(10), at(12), event(3, at(11)), endedAt(1, at(11)), event(4, at(11))),
			err:   "out of order"},
		{name: "an event ends a row in the entry that moves the cursor", before: setup(),
			entry: admit(at(10), at(12), endedAt(1, at(11))), after: "r2",
			check: func(t *testing.T, s *State) {
				if s.ended[messages.OutcomeFulfilled] != 1 {
					t.Errorf("%d rows count as fulfilled", s.ended[messages.OutcomeFulfilled])
				}
			}},
		{name: "an event ends a row of the same entry", before: setup(),
			entry: admit(at(10), at(12), event(3, at(11)), endedAt(3, at(12))), after: "r1 r2"},
		{name: "an end under another digest", before: setup(), entry: admit(at(10), at(12),
			messages.Event{Ended: &messages.Ended{Request: forkID(1, 1),
				Outcome: messages.OutcomeFulfilled, Log: messages.LogRef{Block: at(11)}}}),
			err: "another digest"},
		{name: "an end of the same entry under another digest", before: setup(),
			entry: admit(at(10), at(12), eventAs(forkID(3, 1), at(11)), endedAt(3, at(12))),
			err:   "another digest"},
		{name: "an end of an unknown request", before: setup(),
			entry: admit(at(10), at(12), endedAt(3, at(11))), err: "request 3 ended"},
		{name: "an end twice", before: setup(admit(at(10), at(12), endedAt(1, at(11)))),
			entry: admit(at(12), at(14), endedAt(1, at(13))), err: "ended twice"},
		{name: "an end twice in one entry", before: setup(),
			entry: admit(at(10), at(14), endedAt(1, at(11)), endedAt(1, at(13))),
			err:   "ended twice"},
		{name: "an event cannot end a request as answered", before: setup(), entry: admit(at(10), at(12),
			messages.Event{Ended: &messages.Ended{Request: id(1), Outcome: messages.OutcomeAnswered,
				Log: messages.LogRef{Block: at(11)}}}), err: "ended answered"},
		{name: "finality prunes what ended below it", before: setup(send(alice, 0, id(1)),
			nonces(admit(at(10), at(12), endedAt(1, at(11))), alice, 1)),
			entry: final(admit(at(12), at(20)), 12), after: "r2",
			check: func(t *testing.T, s *State) {
				if len(s.rows) != 1 || len(s.accounts[alice].journal) != 0 {
					t.Errorf("keeps %d rows and %d transactions", len(s.rows),
						len(s.accounts[alice].journal))
				}
				if s.ended[messages.OutcomeFulfilled] != 1 || s.accounts[alice].next != 1 {
					t.Error("counters or the next nonce were pruned too")
				}
			}},
		{name: "finality keeps what ended above it", before: setup(send(alice, 0, id(1)),
			nonces(admit(at(10), at(12), endedAt(1, at(11))), alice, 1)),
			entry: final(admit(at(12), at(20)), 10), after: "r2",
			check: func(t *testing.T, s *State) {
				if len(s.rows) != 2 || len(s.accounts[alice].journal) != 1 {
					t.Errorf("keeps %d rows and %d transactions", len(s.rows),
						len(s.accounts[alice].journal))
				}
			}},
		{name: "an end of a pruned request is ignored", before: setup(
			closeAt(id(1), messages.OutcomeFulfilled, at(10)), final(admit(at(10), at(12)), 12)),
			entry: admit(at(12), at(14), endedAt(1, at(13))), after: "r2"},
		{name: "finality does not go back", before: setup(final(admit(at(10), at(20)), 15)),
			entry: final(admit(at(20), at(21)), 5), after: "r1 r2",
			check: func(t *testing.T, s *State) {
				if s.final != 15 {
					t.Errorf("final %d", s.final)
				}
			}},
	}
}

func unwindRows() []applyRow {
	at12 := func(more ...messages.Entry) entries {
		return setup(append(entries{admit(at(10), at(12), event(3, at(11)), event(4, at(12)))},
			more...)...)
	}
	back := func(to messages.Height) messages.Unwind {
		return messages.Unwind{From: at(12), To: at(to)}
	}
	return []applyRow{
		{name: "unwinding drops the requests above", before: at12(), entry: back(11),
			after: "r1 r2 r3", check: wantNext(4)},
		{name: "unwinding drops all requests", before: at12(), entry: back(7), after: "",
			check: wantNext(1)},
		{name: "after unwinding the other fork follows", before: at12(back(10)),
			entry: admit(at(10), fork(12, 1), eventAs(forkID(3, 1), fork(11, 1))),
			after: "r1 r2 r3'"},
		{name: "unwinding from another block", before: at12(),
			entry: messages.Unwind{From: fork(12, 1), To: at(10)}, err: "the cursor is 12"},
		{name: "unwinding upwards", before: at12(),
			entry: messages.Unwind{From: at(12), To: at(13)}, err: "is not below"},
		{name: "unwinding to the cursor", before: at12(),
			entry: messages.Unwind{From: at(12), To: at(12)}, err: "is not below"},
		{name: "unwinding below finalized", before: at12(final(admit(at(12), at(13)), 11)),
			entry: messages.Unwind{From: at(13), To: at(10)}, err: "below the finalized"},
		{name: "unwinding to finalized", before: at12(final(admit(at(12), at(13)), 11)),
			entry: messages.Unwind{From: at(13), To: at(11)}, after: "r1 r2 r3"},
		{name: "unwinding opens rows that ended above", before: setup(
			admit(at(10), at(12), endedAt(1, at(11)), endedAt(2, at(12)))), entry: back(11),
			after: "r2", check: func(t *testing.T, s *State) {
				if s.ended[messages.OutcomeFulfilled] != 1 {
					t.Errorf("%d rows count as fulfilled", s.ended[messages.OutcomeFulfilled])
				}
			}},
		{name: "unwinding drops rows that began and ended above", before: setup(
			admit(at(10), at(12), event(3, at(11)), endedAt(3, at(12)))), entry: back(10),
			after: "r1 r2", check: func(t *testing.T, s *State) {
				if s.ended[messages.OutcomeFulfilled] != 0 || s.retained != 0 {
					t.Error("a dropped request counts as fulfilled")
				}
			}},
		{name: "unwinding opens rows that a Close ended above", before: setup(
			admit(at(10), at(12)), closeAt(id(1), messages.OutcomeExpired, at(12))),
			entry: back(11), after: "r1 r2"},
		{name: "unwinding keeps answered user requests", before: setup(
			messages.AdmitUser{Request: userID(1)}, admit(at(10), at(12)),
			closeAt(userID(1), messages.OutcomeAnswered, at(12))), entry: back(10),
			after: "r1 r2"},
		{name: "unwinding opens nonces that ended above", before: setup(send(alice, 0, id(1)),
			nonces(admit(at(10), at(12), endedAt(1, at(11))), alice, 1)), entry: back(10),
			after: "r1* r2 A0"},
		{name: "unwinding leaves nonces that ended below", before: setup(send(alice, 0, id(1)),
			nonces(admit(at(10), at(11), endedAt(1, at(11))), alice, 1), admit(at(11), at(12))),
			entry: back(11), after: "r2"},
		{name: "a dropped request that was sent leaves its nonce open", before: at12(
			send(alice, 0, id(4), id(1))), entry: back(11), after: "r1* r2 r3 A0",
			check: func(t *testing.T, s *State) {
				if len(s.accounts[alice].journal[0].tx.Requests) != 2 {
					t.Error("the transaction lost its requests")
				}
			}},
		{name: "a dropped request that comes back is still sent", before: at12(send(alice, 0, id(4)),
			back(11)), entry: admit(at(11), fork(12, 1), event(4, fork(12, 1))),
			after: "r1 r2 r3 r4* A0"},
		{name: "another request of the same number is not sent", before: at12(
			send(alice, 0, id(4)), back(11)),
			entry: admit(at(11), fork(12, 1), eventAs(forkID(4, 1), fork(12, 1))),
			after: "r1 r2 r3 r4' A0"},
	}
}

func TestUpdatesAreInOrder(t *testing.T) {
	s := New()
	var got []string
	for _, entry := range setup(
		admit(at(10), at(12), endedAt(1, at(11)), event(3, at(12))),
		closeAt(id(2), messages.OutcomeExpired, at(12)),
		send(alice, 0, id(3)),
		messages.Supersede{Sender: alice},
		admit(at(12), at(13), event(4, at(13))),
		send(bob, 0, id(3), id(4)),
		nonces(admit(at(13), at(14), endedAt(3, at(14))), bob, 1),
		send(bob, 1, id(4)),
		nonces(admit(at(14), at(15), endedAt(4, at(15))), bob, 2),
		messages.Unwind{From: at(15), To: at(11)},
	) {
		updates, err := s.Apply(entry)
		if err != nil {
			t.Fatal(err)
		}
		for _, update := range updates {
			switch u := update.(type) {
			case messages.Admitted:
				got = append(got, "admitted "+string('0'+byte(u.Requested.Request.Number)))
			case messages.Closed:
				got = append(got, u.Outcome.String()+" "+string('0'+byte(u.Request.Number)))
			case messages.Sent:
				got = append(got, "sent "+string('0'+byte(u.Requests[0].Number)))
			case messages.Unsent:
				got = append(got, "unsent "+string('0'+byte(u.Requests[0].Number)))
			case messages.Unwound:
				got = append(got, "unwound "+u.To.String()[:2])
			}
		}
	}
	want := "admitted 1, admitted 2, fulfilled 1, admitted 3, expired 2, sent 3, unsent 3, " +
		"admitted 4, sent 3, fulfilled 3, unsent 4, sent 4, fulfilled 4, unwound 11"
	if got := strings.Join(got, ", "); got != want {
		t.Errorf("updates %s\nwant %s", got, want)
	}
}

// A user with access to one handle can create ended requests as fast as it signs.
func TestEndedUserRequestsAreBounded(t *testing.T) {
	s := New()
	const surplus = 5
	name := func(n int) messages.RequestID {
		digest := messages.Hash{1, byte(n >> 16), byte(n >> 8), byte(n)}
		return messages.RequestID{Chain: 31337, Digest: digest}
	}
	for n := range 100_000 + surplus {
		if _, err := s.Apply(messages.AdmitUser{Request: name(n)}); err != nil {
			t.Fatal(err)
		}
		s.endUser(n, messages.OutcomeAnswered, 10)
	}
	if _, err := s.Apply(admit(messages.BlockRef{}, at(10))); err != nil {
		t.Fatal(err)
	}
	if kept := len(s.users); kept != 100_000 || len(s.userByID) != kept || s.retained != kept {
		t.Errorf("%d are kept, %d by ID", kept, len(s.userByID))
	}
	if s.userByID[name(surplus-1)] != nil || s.userByID[name(surplus)] == nil {
		t.Error("the oldest were not pruned first")
	}
}
