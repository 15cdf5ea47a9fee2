package state

import (
	"cmp"
	"fmt"
	"slices"

	"kmsgateway/messages"
)

// State is the result of all applied entries. It depends on them alone: no clock, no randomness,
// no map order. Rows and transactions are replaced, never modified, so that a snapshot can be
// encoded while entries are applied.
type State struct {
	Index uint64 // raft log index of the last applied entry; set by the caller of Apply

	cursor   messages.BlockRef
	highest  messages.Height // highest cursor so far; Unwind does not lower it
	final    messages.Height
	known    finalBlocks      // identify the chain
	time     uint64           // timestamp of the newest block read, in seconds; never decreases
	next     uint64           // number of the next request
	chain    messages.ChainID // of all requests; 0 before the first
	ended    outcomeCounts
	rows     []*row                      // by ascending number; blocks never descend
	byID     map[messages.RequestID]*row // those without a number
	waiting  laterRows                   // of these: not due yet; see waits
	due      map[messages.RequestID]bool // of these: due and open
	over     map[messages.RequestID]bool // of these: ended
	users    []*userRow
	userByID map[messages.RequestID]*userRow
	accounts map[messages.Address]*account
	claims   map[messages.RequestID]int // open transactions, not superseded, that settle a request
	retained int                        // ended rows and transactions that are not pruned yet
	members  map[string]messages.Member // by name
	parties  map[messages.PartyIndex]*party
}

// outcomeCounts counts ended requests by outcome, including pruned ones.
type outcomeCounts [messages.OutcomeAnswered + 1]uint64

// row is a public request. It is open while result is nil.
type row struct {
	requested messages.Requested
	result    *rowResult
}

// userRow is a user request. It is open while result is nil.
type userRow struct {
	admitted messages.AdmitUser
	result   *rowResult
}

// rowResult records how and at which block a request ended.
type rowResult struct {
	outcome messages.Outcome
	at      messages.Height
	byEvent bool   // by a contract event, not by a Close entry
	time    uint64 // block time of the end, in seconds; user requests only
}

// New returns the state before the first entry.
func New() *State {
	return &State{
		next:     1,
		byID:     map[messages.RequestID]*row{},
		due:      map[messages.RequestID]bool{},
		over:     map[messages.RequestID]bool{},
		userByID: map[messages.RequestID]*userRow{},
		accounts: map[messages.Address]*account{},
		claims:   map[messages.RequestID]int{},
		members:  map[string]messages.Member{},
		parties:  map[messages.PartyIndex]*party{},
	}
}

// Apply applies an entry and returns the updates for subscribers: messages.Admitted, UserAdmitted,
// Sent, Closed, CallbackFailed, Unwound, MemberTable and PartyTable. An entry that does not fit the
// state is rejected with CONFLICT and changes nothing.
func (s *State) Apply(entry messages.Entry) (updates []any, err error) {
	switch e := entry.(type) {
	case messages.Admit:
		if err := s.checkAdmit(e); err != nil {
			return nil, err
		}
		return s.admit(e), nil
	case messages.Unwind:
		if err := s.checkUnwind(e); err != nil {
			return nil, err
		}
		return s.unwind(e), nil
	case messages.Send:
		if err := s.send(e); err != nil {
			return nil, err
		}
		return []any{messages.Sent{Sender: e.Sender, Requests: e.Requests}}, nil
	case messages.Bump:
		return nil, s.bump(e)
	case messages.Supersede:
		return s.supersede(e)
	case messages.Close:
		return s.close(e)
	case messages.AdmitUser:
		if err := s.admitUser(e); err != nil {
			return nil, err
		}
		return []any{messages.UserAdmitted{Admitted: e}}, nil
	case messages.MemberUp:
		return s.memberUp(e)
	case messages.MemberDown:
		return s.memberDown(e)
	case messages.AnnounceParty:
		return s.announceParty(e)
	case messages.RemoveParty:
		return s.removeParty(e)
	default:
		return nil, conflict("entry", "unknown kind %T", entry)
	}
}

// conflict returns a CONFLICT error for an entry.
func conflict(entry, format string, arguments ...any) error {
	return messages.LedgerConflict(entry, fmt.Sprintf(format, arguments...))
}

// find locates a row by number alone. After a reorg the number may belong to another request.
func (s *State) find(number uint64) (int, bool) {
	return slices.BinarySearchFunc(s.rows, number, func(r *row, number uint64) int {
		return cmp.Compare(r.requested.Request.Number, number)
	})
}

// row returns the public request with this number and digest, or nil.
func (s *State) row(id messages.RequestID) *row {
	if id.Number == 0 {
		return s.byID[id]
	}
	i, ok := s.find(id.Number)
	if !ok || s.rows[i].requested.Request != id {
		return nil
	}
	return s.rows[i]
}

// endRow ends a row by a contract event, which overrides an earlier Close. It reports whether the
// row was open.
func (s *State) endRow(e messages.Ended) bool {
	ended := s.row(e.Request)
	if ended == nil {
		return false
	}
	earlier := ended.result
	if earlier != nil {
		s.ended[earlier.outcome]--
		s.retained--
	}
	s.closeRow(ended, rowResult{outcome: e.Outcome, at: e.Log.Block.Number, byEvent: true})
	return earlier == nil
}

// closeRow replaces an open row with an ended one.
func (s *State) closeRow(open *row, result rowResult) {
	id, ended := open.requested.Request, &row{requested: open.requested, result: &result}
	if id.Number == 0 {
		s.endUnnumbered(ended)
	} else {
		i, _ := s.find(id.Number)
		s.rows[i] = ended
	}
	s.ended[result.outcome]++
	s.retained++
}

// prune drops what ended at or below both the finalized height and the cursor: no reorg can reopen
// it. This also removes the plaintexts, which are part of the transactions.
func (s *State) prune() {
	limit := min(s.final, s.cursor.Number)
	if s.retained == 0 {
		return
	}
	drop := func(r *row) bool {
		final := r.result != nil && r.result.at <= limit
		if final {
			s.retained--
		}
		return final
	}
	s.rows = slices.DeleteFunc(s.rows, drop)
	for id := range s.over {
		if drop(s.byID[id]) {
			delete(s.byID, id)
			delete(s.over, id)
		}
	}
	s.compactWaiting()
	s.pruneUsers()
	for _, a := range s.accounts { // accounts are independent: map order does not matter
		s.retained -= a.prune(limit)
	}
}

// checkUnwind requires an ancestor of the cursor that is not below the finalized block. A reorg
// below finality means that an endpoint is faulty.
func (s *State) checkUnwind(e messages.Unwind) error {
	switch {
	case e.From != s.cursor:
		return conflict("unwind", "from %s, the cursor is %s", e.From, s.cursor)
	case e.To.Number >= e.From.Number:
		return conflict("unwind", "to %s is not below %s", e.To, e.From)
	case e.To.Number < s.final:
		return conflict("unwind", "to %s is below the finalized block %d", e.To, s.final)
	}
	return nil
}

// unwind moves the cursor back to an ancestor. It drops requests above it and reopens what ended
// above it. User requests stay: they do not depend on a block.
func (s *State) unwind(e messages.Unwind) []any {
	firstAbove := len(s.rows)
	for i, r := range s.rows {
		above := r.requested.Log.Block.Number > e.To.Number
		if above {
			firstAbove = min(firstAbove, i) // all later rows are above too
		}
		if r.result != nil && (above || r.result.at > e.To.Number) {
			s.ended[r.result.outcome]--
			s.retained--
			s.rows[i] = &row{requested: r.requested}
		}
	}
	if firstAbove < len(s.rows) {
		s.next = s.rows[firstAbove].requested.Request.Number
		clear(s.rows[firstAbove:])
		s.rows = s.rows[:firstAbove]
	}
	s.unwindUnnumbered(e.To.Number)
	for _, a := range s.accounts { // accounts are independent: map order does not matter
		s.reopenNonces(a, e.To.Number)
	}
	s.cursor = e.To
	s.known.unwind(e.To)
	return []any{messages.Unwound{To: e.To}}
}

// close ends a request that no contract event ends, or whose event is not read yet.
func (s *State) close(e messages.Close) ([]any, error) {
	closed := []any{messages.Closed{Request: e.Request, Outcome: e.Outcome, At: e.At}}
	if u := s.userByID[e.Request]; u != nil {
		if u.result != nil || e.Outcome == messages.OutcomeFulfilled {
			return nil, conflict("close", "user request %s cannot end %s", e.Request, e.Outcome)
		}
		s.endUser(slices.Index(s.users, u), e.Outcome, e.At.Number)
		return closed, nil
	}
	r := s.row(e.Request)
	if r == nil || r.result != nil || e.Outcome == messages.OutcomeAnswered {
		return nil, conflict("close", "request %s is not open or cannot end %s", e.Request,
			e.Outcome)
	}
	if e.At.Number > s.cursor.Number { // a reorg removed the block, and maybe the request's end
		return nil, conflict("close", "as of %s, the cursor is %s", e.At, s.cursor)
	}
	s.closeRow(r, rowResult{outcome: e.Outcome, at: e.At.Number})
	return closed, nil
}
