package state

import (
	"bytes"
	"math/rand/v2"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"kmsgateway/messages"
)

// fataler is implemented by testing.TB and rapid.T.
type fataler interface {
	Helper()
	Fatal(...any)
}

// image returns the encoded state.
func image(t fataler, s *State) []byte {
	t.Helper()
	return encoded(t, s.Snapshot())
}

// encoded returns the bytes of a snapshot.
func encoded(t fataler, s Snapshot) []byte {
	t.Helper()
	var b bytes.Buffer
	if err := s.Encode(&b); err != nil {
		t.Fatal(err)
	}
	return b.Bytes()
}

// drawEntry draws an entry that mostly fits the state; some are late, duplicated or out of order.
func drawEntry(t *rapid.T, s *State) messages.Entry {
	number := rapid.Uint64Range(1, s.next).Draw(t, "number")
	request := id(number)
	if i, ok := s.find(number); ok {
		request = s.rows[i].requested.Request
	}
	sender := rapid.SampledFrom([]messages.Address{alice, bob}).Draw(t, "sender")
	nonce := rapid.Uint64Range(0, 4).Draw(t, "nonce")
	if a := s.accounts[sender]; a != nil {
		nonce = a.next - min(a.next, rapid.Uint64Range(0, 3).Draw(t, "nonce back"))
	}
	switch rapid.IntRange(0, 14).Draw(t, "kind") {
	case 0, 1, 2:
		return drawAdmit(t, s, sender, nonce)
	case 3:
		down := messages.Height(rapid.IntRange(0, 4).Draw(t, "down"))
		to := s.cursor.Number - min(s.cursor.Number, down)
		return messages.Unwind{From: s.cursor, To: at(to)}
	case 4, 5:
		return messages.Send{Sender: sender, Nonce: nonce, Tx: []byte{byte(nonce), 7},
			Hash: messages.Hash{byte(nonce)}, Requests: []messages.RequestID{request}}
	case 6:
		return bump(sender, nonce, rapid.Uint32Range(1, 2).Draw(t, "bump"))
	case 7:
		return messages.Supersede{Sender: sender, Nonce: nonce,
			After: messages.Height(rapid.IntRange(0, 4).Draw(t, "after"))}
	case 8:
		outcome := messages.Outcome(rapid.IntRange(1, 4).Draw(t, "outcome"))
		switch rapid.IntRange(0, 2).Draw(t, "kind of request") {
		case 0:
			request = userID(byte(rapid.IntRange(0, 3).Draw(t, "user id")))
		case 1:
			request = tallyID(byte(rapid.IntRange(0, 3).Draw(t, "tally id")))
		}
		return closeAt(request, outcome, s.cursor)
	case 9:
		return messages.MemberUp{Name: rapid.SampledFrom([]string{"a", "b"}).Draw(t, "name"),
			Incarnation: rapid.Uint64Range(1, 3).Draw(t, "incarnation"), Region: "eu", Format: 1}
	case 10:
		return messages.MemberDown{Name: rapid.SampledFrom([]string{"a", "b"}).Draw(t, "name"),
			Incarnation: rapid.Uint64Range(1, 3).Draw(t, "incarnation"), At: 3}
	case 11, 12:
		address := rapid.SampledFrom([]string{"x:1", "y:1", "z:1"})
		return messages.AnnounceParty{Party: messages.PartyIndex(rapid.IntRange(1, 2).Draw(t, "party")),
			Name: rapid.SampledFrom([]string{"p", "q"}).Draw(t, "name"), Joined: 3,
			Previous: address.Draw(t, "previous"), Machine: messages.PartyMachine{
				Address: address.Draw(t, "address"), Standby: rapid.Bool().Draw(t, "standby"),
				Account: messages.Address{byte(rapid.IntRange(0, 2).Draw(t, "account"))},
				Former:  messages.Address{byte(rapid.IntRange(0, 2).Draw(t, "former"))}}}
	case 13:
		return messages.RemoveParty{Name: rapid.SampledFrom([]string{"p", "q"}).Draw(t, "name")}
	default:
		return messages.AdmitUser{Request: userID(byte(rapid.IntRange(0, 3).Draw(t, "user id"))),
			Permit: messages.Permit{Handles: []messages.Handle{{1}}, Signature: []byte{1}}}
	}
}

func drawAdmit(t *rapid.T, s *State, sender messages.Address, nonce uint64) messages.Admit {
	length := messages.Height(rapid.IntRange(1, 4).Draw(t, "blocks"))
	variant := byte(rapid.IntRange(0, 1).Draw(t, "fork"))
	to := fork(s.cursor.Number+length, variant)
	e := messages.Admit{From: s.cursor, To: to,
		Final: to.Number - min(to.Number, messages.Height(rapid.IntRange(2, 9).Draw(t, "final")))}
	next := s.next
	for range rapid.IntRange(0, 3).Draw(t, "requests") {
		e.Events = append(e.Events, eventAs(forkID(next, variant), to))
		next++
	}
	if len(s.rows) > 0 && rapid.Bool().Draw(t, "ends") {
		r := s.rows[rapid.IntRange(0, len(s.rows)-1).Draw(t, "row")]
		ended := endedAt(r.requested.Request.Number, to)
		ended.Ended.Request = r.requested.Request
		e.Events = append(e.Events, ended)
	}
	if rapid.Bool().Draw(t, "has a tally") {
		n := byte(rapid.IntRange(0, 3).Draw(t, "tally"))
		created := tally(n, to, rapid.Uint64Range(1, 9).Draw(t, "closes"))
		created.Requested.Log.LogIndex += 3000
		e.Events, e.Time = append(e.Events, created), rapid.Uint64Range(0, 9).Draw(t, "time")
	}
	if len(s.byID) > 0 && rapid.Bool().Draw(t, "ends a tally") {
		ended := tallyEnd(byte(rapid.IntRange(0, 3).Draw(t, "ended tally")), to, messages.OutcomeExpired)
		ended.Ended.Log.LogIndex += 3000
		e.Events = append(e.Events, ended)
	}
	if rapid.Bool().Draw(t, "counts nonces") {
		e.Nonces = []messages.SenderNonce{{Sender: sender, Nonce: nonce}}
	}
	return e
}

// checkDerived recomputes the fields that are derived from others.
func checkDerived(t *rapid.T, s *State) {
	retained, claims := 0, map[messages.RequestID]int{}
	last := uint64(0)
	for _, r := range s.rows {
		if n := r.requested.Request.Number; n <= last || n >= s.next {
			t.Fatalf("row %d after %d, the next is %d", n, last, s.next)
		}
		last = r.requested.Request.Number
		if r.requested.Log.Block.Number > s.cursor.Number {
			t.Fatalf("row %d is above the cursor", last)
		}
		if r.result != nil {
			retained++
		}
	}
	for id, r := range s.byID {
		if r.requested.Log.Block.Number > s.cursor.Number {
			t.Fatal("a tally is above the cursor")
		}
		closed := r.requested.DueAt <= s.time
		if s.due[id] != (closed && r.result == nil) || s.over[id] != (r.result != nil) ||
			slices.Contains(s.waiting, r) != (!closed && r.result == nil) {
			t.Fatalf("a tally is due: %t, over: %t", s.due[id], s.over[id])
		}
		if r.result != nil {
			retained++
		}
	}
	for _, u := range s.users {
		if s.userByID[u.admitted.Request] != u {
			t.Fatal("a user request is not found by ID")
		}
		if u.result != nil {
			retained++
		}
	}
	for _, a := range s.accounts {
		for _, j := range a.journal {
			if j.ended != nil {
				retained++
			} else if !j.tx.Superseded {
				for _, request := range j.tx.Requests {
					claims[request]++
				}
			}
		}
	}
	if retained != s.retained || len(claims) != len(s.claims) {
		t.Fatalf("retained %d, want %d; %d claims, want %d", s.retained, retained, len(s.claims),
			len(claims))
	}
	for request, count := range claims {
		if s.claims[request] != count {
			t.Fatalf("request %s is claimed %d times, want %d", request, s.claims[request], count)
		}
	}
}

// TestSameLogSameState applies one log to two states, one of which is encoded and decoded at a
// random point. Results, updates and bytes must be equal.
func TestSameLogSameState(t *testing.T) {
	accepted := 0
	rapid.Check(t, func(t *rapid.T) {
		one, other := New(), New()
		steps := rapid.IntRange(1, 40).Draw(t, "steps")
		restart := rapid.IntRange(0, steps).Draw(t, "restart")
		for step := range steps {
			entry := drawEntry(t, one)
			updates, err := one.Apply(entry)
			otherUpdates, otherErr := other.Apply(entry)
			if (err == nil) != (otherErr == nil) || len(updates) != len(otherUpdates) {
				t.Fatalf("%T: %d updates, error %v; and %d, %v", entry, len(updates), err,
					len(otherUpdates), otherErr)
			}
			if err == nil {
				accepted++
			}
			checkDerived(t, one)
			if step == restart {
				restored, err := Decode(bytes.NewReader(image(t, other)))
				if err != nil {
					t.Fatal(err)
				}
				other = restored
			}
		}
		if !bytes.Equal(image(t, one), image(t, other)) {
			t.Fatal("the snapshots differ")
		}
	})
	if accepted == 0 {
		t.Error("no entry was accepted")
	}
}

// TestSnapshotIsImmutable applies entries after a snapshot is taken and before it is encoded.
func TestSnapshotIsImmutable(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		s := New()
		for range rapid.IntRange(0, 20).Draw(t, "before") {
			_, _ = s.Apply(drawEntry(t, s)) // rejected entries are part of the log
		}
		want, snapshot := image(t, s), s.Snapshot()
		for range rapid.IntRange(1, 20).Draw(t, "after") {
			_, _ = s.Apply(drawEntry(t, s))
		}
		if !bytes.Equal(encoded(t, snapshot), want) {
			t.Fatal("the snapshot contains later entries")
		}
	})
}

// TestReflectsMatchesApply checks that Reflects is false before an accepted entry and true after
// it.
func TestReflectsMatchesApply(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		s := New()
		for range rapid.IntRange(0, 30).Draw(t, "before") {
			_, _ = s.Apply(drawEntry(t, s))
		}
		entry := drawEntry(t, s)
		reflected := s.Reflects(entry)
		_, err := s.Apply(entry)
		if err == nil && reflected {
			t.Fatalf("%+v is reflected before it is applied", entry)
		}
		if err == nil && !s.Reflects(entry) {
			t.Fatalf("%+v is not reflected after it is applied", entry)
		}
	})
}

// TestSupersedesAreApart checks that between two Supersedes of one request the cursor rises by at
// least the second one's After, even across Unwinds.
func TestSupersedesAreApart(t *testing.T) {
	twice := 0
	rapid.Check(t, func(t *rapid.T) {
		s := New()
		if _, err := s.Apply(setup()[0]); err != nil {
			t.Fatal(err)
		}
		var last *messages.Height
		for step := range rapid.IntRange(1, 60).Draw(t, "steps") {
			entry := drawSending(t, s, byte(step))
			e, ok := entry.(messages.Supersede)
			if _, err := s.Apply(entry); err != nil || !ok {
				continue
			}
			cursor := s.cursor.Number
			if last != nil && cursor < *last+e.After {
				t.Fatalf("superseded at block %d and at %d, after %d", *last, cursor, e.After)
			}
			if last != nil {
				twice++
			}
			last = &cursor
		}
	})
	if twice == 0 {
		t.Error("no request was superseded twice")
	}
}

// drawSending draws entries for a request that is repeatedly sent, each time by another sender, and
// superseded.
func drawSending(t *rapid.T, s *State, step byte) messages.Entry {
	switch rapid.IntRange(0, 6).Draw(t, "kind") {
	case 0, 3, 4:
		return admit(s.cursor, fork(s.cursor.Number+1, step))
	case 1:
		down := messages.Height(rapid.IntRange(1, 4).Draw(t, "down"))
		return messages.Unwind{From: s.cursor, To: at(max(10, s.cursor.Number-down))}
	case 2:
		return send(messages.Address{step}, 0, id(1))
	default:
		open := s.Journal()
		if len(open) == 0 {
			return send(messages.Address{step}, 0, id(1))
		}
		tx := rapid.SampledFrom(open).Draw(t, "tx")
		return supersede(tx.Sender, tx.Nonce, messages.Height(rapid.IntRange(1, 3).Draw(t, "after")))
	}
}

// FuzzApply applies two arbitrary logs to a state with two requests.
func FuzzApply(f *testing.F) {
	encode := func(all ...messages.Entry) []byte {
		encoded, err := messages.EncodeEntries(all)
		if err != nil {
			f.Fatal(err)
		}
		return encoded
	}
	send := encode(send(alice, 0, id(1)))
	for _, entry := range []messages.Entry{bump(alice, 0, 1),
		messages.Supersede{Sender: alice, After: 1},
		nonces(admit(at(10), at(12), endedAt(1, at(11))), alice, 1),
		messages.Unwind{From: at(10), To: at(9)}, closeAt(id(2), messages.OutcomeExpired, at(9)),
		messages.AdmitUser{Request: userID(1), Permit: messages.Permit{Handles: []messages.Handle{{1}},
			Signature: []byte{1}}},
		messages.MemberUp{Name: "a", Incarnation: 1, Format: 1},
		announce(1, "p", "x:1")} {
		f.Add(send, encode(entry))
	}
	rows := encode(setup()...)
	f.Fuzz(func(t *testing.T, first, second []byte) {
		s := New()
		for _, encoded := range [][]byte{rows, first, second} {
			entries, err := messages.DecodeEntries(encoded)
			if err == nil && len(entries) == 0 {
				t.Fatal("a log without entries is accepted")
			}
			for _, entry := range entries {
				_, _ = s.Apply(entry) // rejected entries are part of the log
			}
		}
		restored, err := Decode(bytes.NewReader(image(t, s)))
		if err != nil {
			t.Fatal(err)
		}
		if !bytes.Equal(image(t, restored), image(t, s)) {
			t.Fatal("the decoded state differs")
		}
	})
}

func FuzzDecodeState(f *testing.F) {
	s := New()
	for _, entry := range setup(send(alice, 0, id(1)), messages.AdmitUser{Request: userID(1),
		Permit: messages.Permit{Handles: []messages.Handle{{1}}, Signature: []byte{1}}}) {
		if _, err := s.Apply(entry); err != nil {
			f.Fatal(err)
		}
	}
	whole := image(f, s)
	f.Add(whole)
	random := rand.New(rand.NewPCG(1, 1))
	for range 16 {
		cut := bytes.Clone(whole[:random.IntN(len(whole))])
		f.Add(cut)
	}
	f.Fuzz(func(t *testing.T, encoded []byte) {
		s, err := Decode(bytes.NewReader(encoded))
		if err != nil {
			return
		}
		again, err := Decode(bytes.NewReader(image(t, s)))
		if err != nil || !bytes.Equal(image(t, again), image(t, s)) {
			t.Fatalf("the decoded state differs: %v", err)
		}
	})
}

func TestTruncatedSnapshotIsRejected(t *testing.T) {
	s := New()
	for _, entry := range setup(send(alice, 0, id(1))) {
		if _, err := s.Apply(entry); err != nil {
			t.Fatal(err)
		}
	}
	whole := image(t, s)
	for length := range whole {
		if _, err := Decode(bytes.NewReader(whole[:length])); err == nil {
			t.Errorf("%d of %d bytes are accepted", length, len(whole))
		}
	}
	newer := bytes.Clone(whole)
	newer[0] = SnapshotVersion + 1
	if _, err := Decode(bytes.NewReader(newer)); messages.CodeOf(err) !=
		messages.CodeMalformedInput {
		t.Errorf("a newer snapshot gives %v", err)
	}
}
