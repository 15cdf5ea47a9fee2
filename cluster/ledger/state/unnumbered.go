package state

import (
	"cmp"
	"container/heap"
	"maps"
	"slices"

	"kmsgateway/messages"
)

// A contract may give its requests no consecutive numbers, and may make one that is due later, such
// as a tally when it closes, or an alarm. The row exists from its event on, because the cursor then
// moves past that event. From DueAt on it is treated like every other. It may end before.

// inRange is what the earlier events of a range say about a request without a number.
type inRange struct{ created, ended bool }

// beginUnnumbered requires a new request.
func (c *rangeCheck) beginUnnumbered(s *State, id messages.RequestID) error {
	if s.byID[id] != nil || c.byID[id].created {
		return conflict("admit", "request %s was created before", id.Digest)
	}
	if c.chain != 0 && id.Chain != c.chain {
		return conflict("admit", "request of chain %d, the ledger's is %d", id.Chain, c.chain)
	}
	c.chain, c.byID[id] = id.Chain, inRange{created: true}
	return nil
}

// endOfUnnumbered requires a request that has not ended. An unknown one is pruned, or was made
// before the nodes were configured to read its contract.
func (c *rangeCheck) endOfUnnumbered(s *State, e messages.Ended) error {
	if e.Outcome != messages.OutcomeFulfilled && e.Outcome != messages.OutcomeExpired {
		return conflict("admit", "request %s ended %s", e.Request.Digest, e.Outcome)
	}
	found, known := s.byID[e.Request]
	if c.byID[e.Request].ended || known && found.result != nil && found.result.byEvent {
		return conflict("admit", "request %s ended twice", e.Request.Digest)
	}
	c.byID[e.Request] = inRange{created: c.byID[e.Request].created, ended: true}
	return nil
}

// laterRows are not due yet, as a heap by the time when they are. Anybody can create very many, so
// most entries look only at the first.
type laterRows []*row

// Len, Less, Swap, Push and Pop implement heap.Interface.
func (w laterRows) Len() int { return len(w) }
func (w laterRows) Less(i, j int) bool {
	return w[i].requested.DueAt < w[j].requested.DueAt
}
func (w laterRows) Swap(i, j int) { w[i], w[j] = w[j], w[i] }

// Push appends a *row.
func (w *laterRows) Push(r any) { *w = append(*w, r.(*row)) }

// Pop removes the last row.
func (w *laterRows) Pop() any {
	last := len(*w) - 1
	r := (*w)[last]
	(*w)[last] = nil
	*w = (*w)[:last]
	return r
}

// addUnnumbered adds a row. reportDue must follow.
func (s *State) addUnnumbered(r *row) {
	s.byID[r.requested.Request] = r
	if r.result == nil {
		heap.Push(&s.waiting, r)
	} else {
		s.over[r.requested.Request] = true
	}
}

// waits reports whether a row of the heap is open. One that ends before its time stays there,
// because finding it would take a search.
func (s *State) waits(r *row) bool { return s.byID[r.requested.Request] == r }

// compactWaiting removes the rows that have ended from the heap when they are most of it. Otherwise
// alarms that are booked and cancelled at once would take memory for months.
func (s *State) compactWaiting() {
	if len(s.waiting) > 2*len(s.byID) {
		s.waiting = slices.DeleteFunc(s.waiting, func(r *row) bool { return !s.waits(r) })
		heap.Init(&s.waiting)
	}
}

// reportDue moves the rows whose time has come from waiting to due, and returns an update for each.
func (s *State) reportDue() (updates []any) {
	var due []*row
	for len(s.waiting) > 0 && s.waiting[0].requested.DueAt <= s.time {
		if r := heap.Pop(&s.waiting).(*row); s.waits(r) {
			s.due[r.requested.Request] = true
			due = append(due, r)
		}
	}
	slices.SortFunc(due, compareLogs)
	for _, r := range due {
		updates = append(updates, messages.Admitted{Requested: r.requested})
	}
	return updates
}

// endUnnumbered replaces a row that has ended.
func (s *State) endUnnumbered(ended *row) {
	id := ended.requested.Request
	s.byID[id], s.over[id] = ended, true
	delete(s.due, id)
}

// dueRows returns the open rows without a number that are due, by block and log.
func (s *State) dueRows() (due []*row) {
	for id := range s.due {
		due = append(due, s.byID[id])
	}
	slices.SortFunc(due, compareLogs)
	return due
}

// Waiting returns the open requests that are not due yet, but will be at a block time, by block and
// log. It visits only these in the heap.
func (s *State) Waiting(until uint64) (open []messages.Requested) {
	var found []*row
	for next := []int{0}; len(next) > 0; next = next[1:] {
		if at := next[0]; at < len(s.waiting) && s.waiting[at].requested.DueAt <= until {
			found, next = append(found, s.waiting[at]), append(next, 2*at+1, 2*at+2)
		}
	}
	slices.SortFunc(found, compareLogs)
	for _, r := range found {
		if s.waits(r) {
			open = append(open, r.requested)
		}
	}
	return open
}

// Unnumbered returns open requests of a kind without numbers, those that are due first: at most
// limit.
func (s *State) Unnumbered(kind messages.RequestKind, limit int) (open []messages.Requested) {
	other := func(r *row) bool { return r.requested.Kind != kind || !s.waits(r) }
	next := slices.DeleteFunc(s.dueRows(), other)
	later := slices.DeleteFunc(slices.Clone(s.waiting), other)
	for heap.Init(&later); len(next) < limit && len(later) > 0; {
		next = append(next, heap.Pop(&later).(*row))
	}
	for _, r := range next[:min(limit, len(next))] {
		open = append(open, r.requested)
	}
	return open
}

// unwindUnnumbered drops the rows that begin above a block, and reopens those that ended above it.
func (s *State) unwindUnnumbered(to messages.Height) {
	all := s.byID
	s.byID, s.waiting = map[messages.RequestID]*row{}, nil
	clear(s.due)
	clear(s.over)
	for _, r := range all { // rows are independent: map order does not matter
		above := r.requested.Log.Block.Number > to
		if r.result != nil && (above || r.result.at > to) {
			s.ended[r.result.outcome]--
			s.retained--
			r = &row{requested: r.requested}
		}
		if !above {
			s.addUnnumbered(r)
		}
	}
	s.reportDue() // the reader of Unwound reads all rows again
}

// sortedUnnumbered returns all rows without a number by block and log.
func (s *State) sortedUnnumbered() []*row {
	return slices.SortedFunc(maps.Values(s.byID), compareLogs)
}

// compareLogs orders rows by their events.
func compareLogs(a, b *row) int {
	one, other := a.requested.Log, b.requested.Log
	return cmp.Or(cmp.Compare(one.Block.Number, other.Block.Number),
		cmp.Compare(one.LogIndex, other.LogIndex))
}
