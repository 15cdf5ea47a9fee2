package state

import (
	"cmp"

	"kmsgateway/messages"
)

// checkAdmit validates a block range and its events before anything is changed.
func (s *State) checkAdmit(e messages.Admit) error {
	if e.From != s.cursor {
		return conflict("admit", "from %s, the cursor is %s", e.From, s.cursor)
	}
	sameBlock := e.To == e.From // only updates finality and nonces
	if e.To.IsZero() || !sameBlock && !e.From.IsZero() && e.To.Number <= e.From.Number {
		return conflict("admit", "to %s does not follow %s", e.To, e.From)
	}
	check := rangeCheck{from: e.From, to: e.To, next: s.next, chain: s.chain,
		ended: map[uint64]bool{}, byID: map[messages.RequestID]inRange{}}
	for _, event := range e.Events {
		if err := check.event(s, event); err != nil {
			return err
		}
	}
	return nil
}

// rangeCheck validates the events of a range one after the other.
type rangeCheck struct {
	from, to messages.BlockRef
	last     *messages.LogRef
	next     uint64
	chain    messages.ChainID
	admitted []messages.RequestID // by earlier events of this range
	ended    map[uint64]bool      // by earlier events of this range
	byID     map[messages.RequestID]inRange
}

// event validates the next event against the state and the events before it.
func (c *rangeCheck) event(s *State, event messages.Event) error {
	switch {
	case event.Requested != nil:
		if err := c.place(event.Requested.Log); err != nil {
			return err
		}
		if event.Requested.Request.Number == 0 {
			return c.beginUnnumbered(s, event.Requested.Request)
		}
		return c.request(event.Requested.Request)
	case event.Ended != nil:
		if err := c.place(event.Ended.Log); err != nil {
			return err
		}
		if event.Ended.Request.Number == 0 {
			return c.endOfUnnumbered(s, *event.Ended)
		}
		return c.end(s, *event.Ended)
	default:
		return conflict("admit", "an empty event")
	}
}

// place requires events inside the range and in chain order.
func (c *rangeCheck) place(place messages.LogRef) error {
	block := place.Block
	if block.Number > c.to.Number || block.Number <= c.from.Number ||
		block.Number == c.to.Number && block.Hash != c.to.Hash {
		return conflict("admit", "event at %s is not in (%s, %s]", block, c.from, c.to)
	}
	if c.last != nil {
		order := cmp.Or(cmp.Compare(c.last.Block.Number, block.Number),
			cmp.Compare(c.last.LogIndex, place.LogIndex))
		if order >= 0 || c.last.Block.Number == block.Number && c.last.Block.Hash != block.Hash {
			return conflict("admit", "event at %s, log %d, is out of order", block, place.LogIndex)
		}
	}
	c.last = &place
	return nil
}

// request requires consecutive numbers. The contract counts requests, so a gap means that an
// endpoint omitted a log.
func (c *rangeCheck) request(id messages.RequestID) error {
	if id.Number != c.next {
		return conflict("admit", "request %d, the next is %d", id.Number, c.next)
	}
	if c.chain != 0 && id.Chain != c.chain {
		return conflict("admit", "request of chain %d, the ledger's is %d", id.Chain, c.chain)
	}
	c.next, c.chain = c.next+1, id.Chain
	c.admitted = append(c.admitted, id)
	return nil
}

// end requires a request that was admitted and has not ended. After a reorg another request may
// have the same number; the digest distinguishes them.
func (c *rangeCheck) end(s *State, e messages.Ended) error {
	number := e.Request.Number
	if number >= c.next || e.Outcome == messages.OutcomeAnswered {
		return conflict("admit", "request %d ended %s, the next is %d", number, e.Outcome, c.next)
	}
	found, ok := c.find(s, number)
	if ok && found.requested.Request != e.Request {
		return conflict("admit", "request %d ended under another digest", number)
	}
	if c.ended[number] || ok && found.result != nil && found.result.byEvent {
		return conflict("admit", "request %d ended twice", number)
	}
	c.ended[number] = true
	return nil
}

// find returns the row of a number, admitted before or by this range. Pruned rows are not found.
func (c *rangeCheck) find(s *State, number uint64) (row, bool) {
	if number >= s.next {
		id := c.admitted[number-s.next]
		return row{requested: messages.Requested{Request: id}}, true
	}
	i, ok := s.find(number)
	if !ok {
		return row{}, false
	}
	return *s.rows[i], true
}

// admit applies a range that checkAdmit accepted. Events are applied before nonces: requests still
// open when a nonce ends were not settled by its transaction.
func (s *State) admit(e messages.Admit) (updates []any) {
	for _, event := range e.Events {
		if r := event.Requested; r != nil {
			s.chain = r.Request.Chain
			if r.Request.Number == 0 {
				s.addUnnumbered(&row{requested: *r})
				continue
			}
			s.rows = append(s.rows, &row{requested: *r})
			s.next = r.Request.Number + 1
			updates = append(updates, messages.Admitted{Requested: *r})
			continue
		}
		if s.endRow(*event.Ended) {
			updates = append(updates, messages.Closed{Request: event.Ended.Request,
				Outcome: event.Ended.Outcome, At: event.Ended.Log.Block,
				Reason: event.Ended.Reason})
		}
		if !event.Ended.Called && event.Ended.Outcome != messages.OutcomeExpired {
			updates = append(updates, messages.CallbackFailed{Request: event.Ended.Request,
				At: event.Ended.Log.Block})
		}
	}
	for _, n := range e.Nonces {
		updates = append(updates, s.endNonces(n, e.To.Number)...)
	}
	s.cursor, s.final = e.To, max(s.final, e.Final)
	s.known.admit(e.To, s.final)
	s.highest, s.time = max(s.highest, e.To.Number), max(s.time, e.Time)
	updates = append(updates, s.reportDue()...)
	updates = append(updates, s.expireUsers(e.To)...)
	s.prune()
	return updates
}
