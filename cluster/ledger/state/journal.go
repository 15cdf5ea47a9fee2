package state

import (
	"cmp"
	"slices"

	"kmsgateway/messages"
)

// account is a sender and its transactions that are not pruned.
type account struct {
	next    uint64       // nonce of its next Send
	journal []*journaled // by ascending nonce
}

// journaled is a signed transaction. Its nonce is open until any transaction with that nonce is on
// chain: the original, a replacement, or a cancellation.
type journaled struct {
	tx    messages.JournaledTx
	ended *messages.Height // block at which the nonce ended; nil while open
}

// claims reports whether the transaction prevents others from settling its requests.
func (j *journaled) claims() bool { return j.ended == nil && !j.tx.Superseded }

// addClaims adds delta (1 or -1) to the claims on each request of a transaction.
func (s *State) addClaims(j *journaled, delta int) {
	for _, id := range j.tx.Requests {
		if s.claims[id] += delta; s.claims[id] == 0 {
			delete(s.claims, id)
		}
	}
}

// send journals a transaction. It checks everything before it changes anything.
func (s *State) send(e messages.Send) error {
	a := s.accounts[e.Sender]
	if a != nil && a.next != e.Nonce {
		return conflict("send", "nonce %d of %s, the next is %d", e.Nonce, e.Sender, a.next)
	}
	for i, id := range e.Requests {
		if r := s.row(id); r == nil || r.result != nil {
			return conflict("send", "request %s is not open", id)
		}
		if s.claims[id] > 0 || slices.Contains(e.Requests[:i], id) {
			return conflict("send", "request %s is sent already", id)
		}
	}
	if a == nil {
		a = &account{}
		s.accounts[e.Sender] = a
	}
	j := &journaled{tx: messages.JournaledTx{Sender: e.Sender, Nonce: e.Nonce, Tx: e.Tx,
		Hash: e.Hash, Requests: e.Requests, SentAt: s.highest}}
	a.next = e.Nonce + 1
	a.journal = append(a.journal, j)
	s.addClaims(j, 1)
	return nil
}

// open returns the slot of a transaction with an open nonce, so that it can be replaced.
func (s *State) open(sender messages.Address, nonce uint64) (**journaled, bool) {
	a := s.accounts[sender]
	if a == nil {
		return nil, false
	}
	i, ok := a.find(nonce)
	if !ok || a.journal[i].ended != nil {
		return nil, false
	}
	return &a.journal[i], true
}

// find locates a transaction by nonce. Pruned transactions leave gaps.
func (a *account) find(nonce uint64) (int, bool) {
	return slices.BinarySearchFunc(a.journal, nonce, func(j *journaled, nonce uint64) int {
		return cmp.Compare(j.tx.Nonce, nonce)
	})
}

// bump replaces an open transaction. Its requests stay claimed even if the replacement is a
// cancellation: only the end of the nonce shows that one of them was mined.
func (s *State) bump(e messages.Bump) error {
	slot, ok := s.open(e.Sender, e.Nonce)
	if !ok {
		return conflict("bump", "nonce %d of %s is not open", e.Nonce, e.Sender)
	}
	tx := (*slot).tx
	if e.Bump != tx.Bump+1 {
		return conflict("bump", "bump %d of nonce %d, the last is %d", e.Bump, e.Nonce, tx.Bump)
	}
	tx.Earlier = append(tx.Earlier[:len(tx.Earlier):len(tx.Earlier)], tx.Hash)
	tx.Bump, tx.Tx, tx.Hash = e.Bump, e.Tx, e.Hash
	*slot = &journaled{tx: tx}
	return nil
}

// supersede releases the requests of a transaction, so that another one can settle them. The nonce
// stays open: the old transaction may still be mined, and the contract then skips its requests.
//
// Two Supersedes of one request are at least e.After blocks apart, even across an Unwind: the
// request must be sent again in between, and SentAt is the highest cursor so far.
func (s *State) supersede(e messages.Supersede) ([]any, error) {
	slot, ok := s.open(e.Sender, e.Nonce)
	if !ok || (*slot).tx.Superseded {
		return nil, conflict("supersede", "nonce %d of %s is not open or superseded", e.Nonce, e.Sender)
	}
	tx := (*slot).tx
	if s.cursor.Number < tx.SentAt || s.cursor.Number-tx.SentAt < e.After {
		return nil, conflict("supersede", "nonce %d of %s was sent at block %d, the cursor is %s, "+
			"want %d blocks", e.Nonce, e.Sender, tx.SentAt, s.cursor, e.After)
	}
	s.addClaims(*slot, -1)
	tx.Superseded = true
	*slot = &journaled{tx: tx}
	return s.unsent(tx.Requests), nil
}

// unsent returns the update for the requests of a transaction that has given up its claims, or none
// if they have all ended.
func (s *State) unsent(requests []messages.RequestID) []any {
	var open []messages.RequestID
	for _, id := range requests {
		if r := s.row(id); r != nil && r.result == nil {
			open = append(open, id)
		}
	}
	if open == nil {
		return nil
	}
	return []any{messages.Unsent{Requests: open}}
}

// endNonces ends all nonces below the account's on-chain nonce at a block. Requests that they left
// open may be sent again.
func (s *State) endNonces(n messages.SenderNonce, at messages.Height) (updates []any) {
	a := s.accounts[n.Sender]
	if a == nil {
		a = &account{}
		s.accounts[n.Sender] = a
	}
	a.next = max(a.next, n.Nonce)
	for i, j := range a.journal {
		if j.tx.Nonce >= n.Nonce {
			break
		}
		if j.ended == nil {
			if j.claims() {
				s.addClaims(j, -1)
				updates = append(updates, s.unsent(j.tx.Requests)...)
			}
			a.journal[i] = &journaled{tx: j.tx, ended: &at}
			s.retained++
		}
	}
	return updates
}

// reopenNonces reopens the nonces that ended above a block.
func (s *State) reopenNonces(a *account, above messages.Height) {
	for i, j := range a.journal {
		if j.ended == nil || *j.ended <= above {
			continue
		}
		reopened := &journaled{tx: j.tx}
		a.journal[i] = reopened
		s.retained--
		if reopened.claims() {
			s.addClaims(reopened, 1)
		}
	}
}

// prune drops the transactions that ended at or below a height and returns their number.
func (a *account) prune(limit messages.Height) int {
	before := len(a.journal)
	a.journal = slices.DeleteFunc(a.journal, func(j *journaled) bool {
		return j.ended != nil && *j.ended <= limit
	})
	return before - len(a.journal)
}
