package request

import (
	"fmt"
	"slices"
	"time"

	"kmsgateway/messages"
)

// partyStatus is the state of one party in a shareTracker.
type partyStatus uint8

const (
	idle      partyStatus = iota // may be contacted
	requested                    // has not responded yet
	received                     // its share counts
	refused                      // refused in this attempt
	blamed                       // its share was proven wrong, see newAttempt
)

// partyEntry is what a shareTracker knows of one party.
type partyEntry struct {
	status  partyStatus
	answer  messages.Signed       // if received
	denials string                // which shares of the answer governance denies; "" for none
	due     time.Time             // if requested: when the party counts as slow
	refusal messages.ShareRefused // if refused
}

// shareTracker tracks the requests for one answer from each party, and the shares, refusals and
// wrong shares that they return. Messages may arrive in any order and repeatedly; a party counts at
// most once.
//
// A tracker belongs to one epoch of a key: another epoch has other parties and shares.
//
// Honest parties may deny different handles, since they see a change of the deny list at different
// blocks. Their shares do not combine. Then only the largest group that denies the same ones
// counts, so no minority decides anything.
type shareTracker struct {
	key      messages.KeyInfo
	parties  []partyEntry          // the party of share i is at i-1
	arrivals []messages.PartyIndex // parties whose share was received, in order of arrival
}

// newShareTracker returns a tracker of the parties that hold the shares of a key.
func newShareTracker(key messages.KeyInfo) *shareTracker {
	return &shareTracker{key: key, parties: make([]partyEntry, key.Parties)}
}

// reset starts a new attempt that forgets all shares, but not who was blamed.
func (t *shareTracker) reset() {
	t.newAttempt()
	t.arrivals = nil
	for i := range t.parties {
		if t.parties[i].status != blamed {
			t.parties[i] = partyEntry{}
		}
	}
}

// counted returns the largest group of parties that deny the same handles, in order of arrival.
// Callers do not change it.
func (t *shareTracker) counted() []messages.PartyIndex {
	if !slices.ContainsFunc(t.arrivals, func(party messages.PartyIndex) bool {
		return t.entry(party).denials != ""
	}) {
		return t.arrivals // nothing is denied, as nearly always
	}
	groups, largest := map[string][]messages.PartyIndex{}, ""
	for _, party := range t.arrivals {
		denials := t.entry(party).denials
		groups[denials] = append(groups[denials], party)
		if len(groups[denials]) > len(groups[largest]) {
			largest = denials
		}
	}
	return groups[largest]
}

// entry returns the entry of a party. One that holds no share is treated like a blamed one.
func (t *shareTracker) entry(party messages.PartyIndex) *partyEntry {
	share := t.key.ShareOf(party)
	if share == 0 {
		return &partyEntry{status: blamed}
	}
	return &t.parties[share-1]
}

// request records a request to the party, which counts as slow from due on. It returns false if the
// party must not be contacted: a request is pending, or it has signed, refused, been blamed or is
// unknown.
func (t *shareTracker) request(party messages.PartyIndex, due time.Time) bool {
	e := t.entry(party)
	if e.status != idle {
		return false
	}
	e.status, e.due = requested, due
	return true
}

// add counts a party's answer. It returns false for a duplicate and for a blamed or unknown party.
// An answer that was not requested counts too, since this actor may have restarted.
func (t *shareTracker) add(answer messages.Signed) bool {
	e := t.entry(answer.Party)
	if e.status == received || e.status == blamed {
		return false
	}
	e.status, e.answer = received, answer
	if answer.Kind == messages.ShareOfKeys {
		if denied := answer.Denied(); slices.Contains(denied, true) {
			e.denials = fmt.Sprint(denied)
		}
	}
	t.arrivals = append(t.arrivals, answer.Party)
	return true
}

// refuse records a refusal. It returns false if no request to the party is pending.
func (t *shareTracker) refuse(refusal messages.ShareRefused) bool {
	e := t.entry(refusal.Party)
	if e.status != requested {
		return false
	}
	e.status, e.refusal = refused, refusal
	return true
}

// blame removes the party's share and excludes the party, see newAttempt. It returns false if the
// party was blamed before or is unknown.
func (t *shareTracker) blame(party messages.PartyIndex) bool {
	e := t.entry(party)
	if e.status == blamed {
		return false
	}
	*e = partyEntry{status: blamed}
	t.arrivals = slices.DeleteFunc(t.arrivals,
		func(p messages.PartyIndex) bool { return p == party })
	return true
}

// answer returns the party's answer; false if it has none that counts.
func (t *shareTracker) answer(party messages.PartyIndex) (answer messages.Signed, ok bool) {
	if e := t.entry(party); e.status == received {
		return e.answer, true
	}
	return answer, false
}

// newAttempt allows requests to the parties that refused or did not respond. Shares are kept,
// unless some disagree: then all parties are contacted again, since each may have changed its view.
//
// Blamed parties stay excluded as long as the others can reach the threshold. If they cannot, the
// request depends on a blamed party having been repaired, and might never end without it.
func (t *shareTracker) newAttempt() {
	available := t.count()
	disagree := available < len(t.arrivals)
	for i := range t.parties {
		if t.parties[i].status == idle {
			available++
		}
	}
	forgive := available < t.key.Threshold
	if disagree {
		for _, party := range t.arrivals {
			*t.entry(party) = partyEntry{}
		}
		t.arrivals = nil
	}
	for i := range t.parties {
		e := &t.parties[i]
		if e.status == requested || e.status == refused || e.status == blamed && forgive {
			*e = partyEntry{}
		}
	}
}

// retry allows repeated requests within an attempt: to overdue parties, since the request or the
// response may have been lost, and to those that refused for a transient reason. Without the
// latter, one silent party could keep the attempt open while it depends on a party that is ready by
// now. A repeated request costs a party little and returns the same share.
func (t *shareTracker) retry(now time.Time) {
	for i := range t.parties {
		e := &t.parties[i]
		overdue := e.status == requested && !now.Before(e.due)
		if overdue || e.status == refused && !isPermanent(e.refusal.Code) {
			*e = partyEntry{}
		}
	}
}

func isPermanent(code messages.Code) bool {
	return messages.ReasonOf(code).Class == messages.Permanent
}

// isPending reports whether a request to the party is pending.
func (t *shareTracker) isPending(party messages.PartyIndex) bool {
	return t.entry(party).status == requested
}

// canRequest reports whether the party may be contacted.
func (t *shareTracker) canRequest(party messages.PartyIndex) bool {
	return t.entry(party).status == idle
}

// count returns the number of shares that count.
func (t *shareTracker) count() int { return len(t.counted()) }

// quorum returns the first threshold answers that count, in order of party index, so that the same
// signers always form the same set. It returns false below the threshold.
func (t *shareTracker) quorum() (q quorum, ok bool) {
	counted := t.counted()
	if t.key.Threshold < 1 || len(counted) < t.key.Threshold {
		return quorum{}, false
	}
	q = quorum{key: t.key, parties: slices.Clone(counted[:t.key.Threshold]),
		answers: make([]messages.Signed, t.key.Threshold)}
	slices.Sort(q.parties)
	for i, party := range q.parties {
		q.answers[i] = t.entry(party).answer
	}
	return q, true
}

// pending counts the requests without a response: those in time and those that count as slow.
func (t *shareTracker) pending(now time.Time) (inTime, slow int) {
	for i := range t.parties {
		e := &t.parties[i]
		switch {
		case e.status != requested:
		case now.Before(e.due):
			inTime++
		default:
			slow++
		}
	}
	return inTime, slow
}

// nextDue returns when the next pending request becomes slow; false if none will.
func (t *shareTracker) nextDue(now time.Time) (due time.Time, ok bool) {
	for i := range t.parties {
		e := &t.parties[i]
		if e.status == requested && now.Before(e.due) && (!ok || e.due.Before(due)) {
			due, ok = e.due, true
		}
	}
	return due, ok
}

// refusals counts the parties that refused with a code of this kind in this attempt.
func (t *shareTracker) refusals(kind func(messages.Code) bool) (n int) {
	for i := range t.parties {
		if t.parties[i].status == refused && kind(t.parties[i].refusal.Code) {
			n++
		}
	}
	return n
}

// prevented reports whether so many parties refused with a code of this kind that the others are
// fewer than the threshold.
func (t *shareTracker) prevented(kind func(messages.Code) bool) bool {
	return len(t.parties)-t.refusals(kind) < t.key.Threshold
}

// concernsRequest reports whether a refusal depends on the request and the chain, not on the party.
func concernsRequest(code messages.Code) bool {
	return isPermanent(code) || code == messages.CodePaused || code == messages.CodeEventNotFinal
}

// rejected returns the most frequent permanent refusal of this attempt. over reports that the
// parties without a permanent refusal are fewer than the threshold.
func (t *shareTracker) rejected() (most messages.ShareRefused, over bool) {
	highest := 0
	for _, e := range t.parties {
		same := func(code messages.Code) bool { return code == e.refusal.Code }
		if n := t.refusals(same); e.status == refused && isPermanent(e.refusal.Code) && n > highest {
			highest, most = n, e.refusal
		}
	}
	return most, t.prevented(isPermanent)
}

// absent returns the parties that could still send a share, or one that combines with the others,
// and the blamed parties, both in the order of their shares.
func (t *shareTracker) absent() (awaited, excluded []messages.PartyIndex) {
	counted := t.counted()
	for i, e := range t.parties {
		party := t.key.PartyOf(i + 1)
		switch {
		case e.status == received && slices.Contains(counted, party):
		case e.status == blamed:
			excluded = append(excluded, party)
		default:
			awaited = append(awaited, party)
		}
	}
	return awaited, excluded
}
