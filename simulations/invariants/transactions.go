package invariants

import (
	"cmp"
	"fmt"
	"slices"

	"kmsgateway/messages"
)

// Invariant 8. A journaled transaction counts only if it was broadcast: nodes do not broadcast what
// the ledger rejected.

func noJournal(h History) string {
	switch {
	case len(h.Ledgers) == 0:
		return "no ledger was seen"
	case len(h.Broadcasts) == 0:
		return "no transaction was broadcast"
	case h.SupersedeDistance == 0:
		return "the min number of blocks between Supersedes is not set"
	default:
		return ""
	}
}

// senderNonce identifies a nonce of a sender.
type senderNonce struct {
	sender messages.Address
	nonce  uint64
}

// payloadKey identifies a payload: a nonce is journaled again with the next bump.
type payloadKey struct {
	senderNonce
	bump uint32
}

// sendEntry is a Send of the journal.
type sendEntry struct {
	senderNonce
	at       int // position in the log
	hash     messages.Hash
	requests []messages.RequestID
}

// journal is the part of the longest ledger that invariant 8 needs. Positions count entries. It
// also holds rejected entries: callers need evidence that an entry was accepted.
type journal struct {
	payloads   map[messages.Hash]payloadKey
	sends      []sendEntry
	supersedes map[senderNonce][]int
	counts     map[messages.Address][]txCount
	highest    []messages.Height // max height that the cursor may have had, by position
	lowest     []messages.Height // max height that the cursor surely had, by position
}

// txCount is an account's transaction count from an Admit.
type txCount struct {
	at    int
	nonce uint64
}

func readJournal(l Ledger) journal {
	j := journal{payloads: map[messages.Hash]payloadKey{}, supersedes: map[senderNonce][]int{},
		counts: map[messages.Address][]txCount{}}
	var high, low messages.Height
	at := 0
	for entry := range entriesOf(l) {
		switch e := entry.(type) {
		case messages.Admit:
			high, low = max(high, e.To.Number), max(low, e.From.Number)
			for _, n := range e.Nonces {
				j.counts[n.Sender] = append(j.counts[n.Sender], txCount{at, n.Nonce})
			}
		case messages.Send:
			key := senderNonce{e.Sender, e.Nonce}
			j.payloads[e.Hash] = payloadKey{key, 0}
			j.sends = append(j.sends, sendEntry{key, at, e.Hash, e.Requests})
		case messages.Bump:
			j.payloads[e.Hash] = payloadKey{senderNonce{e.Sender, e.Nonce}, e.Bump}
		case messages.Supersede:
			key := senderNonce{e.Sender, e.Nonce}
			j.supersedes[key] = append(j.supersedes[key], at)
		}
		j.highest, j.lowest = append(j.highest, high), append(j.lowest, low)
		at++
	}
	return j
}

// transactionsValid checks invariant 8.
func transactionsValid(h History) []violation {
	if len(h.Ledgers) == 0 {
		return nil
	}
	j := readJournal(longest(h.Ledgers))
	violations := checkPayloads(h, j)
	violations = append(violations, checkResends(h, j)...)
	return append(violations, checkSkips(h, j)...)
}

// checkPayloads checks that every broadcast transaction is in the journal, and that no two payloads
// have the same sender, nonce and bump.
func checkPayloads(h History, j journal) (violations []violation) {
	first := make(map[payloadKey]messages.Hash)
	seen := make(map[messages.Hash]bool)
	for _, tx := range slices.Concat(h.Broadcasts, h.Mined) {
		if seen[tx.Hash] {
			continue
		}
		seen[tx.Hash] = true
		key, known := j.payloads[tx.Hash]
		if !known {
			violations = append(violations, violation{Invariant: 8, Detail: fmt.Sprintf(
				"nonce %d of %s was broadcast and is in no journal", tx.Nonce, tx.Sender)})
			continue
		}
		if other, found := first[key]; found {
			violations = append(violations, violation{Invariant: 8, Detail: fmt.Sprintf(
				"nonce %d of %s, bump %d, has two payloads, %s and %s", key.nonce, key.sender,
				key.bump, other, tx.Hash)})
		}
		first[key] = tx.Hash
	}
	return violations
}

// checkResends checks requests that were sent in more than one transaction. Before the second one,
// the nonce of the first must have ended, or a Supersede must have released the request, K blocks
// after its last Supersede.
func checkResends(h History, j journal) (violations []violation) {
	broadcast := make(map[messages.Hash]bool)
	for _, tx := range h.Broadcasts {
		broadcast[tx.Hash] = true
	}
	last := make(map[messages.RequestID]sendEntry)
	released := make(map[messages.RequestID]int) // position of its last Supersede
	for _, s := range j.sends {
		if !broadcast[s.hash] {
			continue
		}
		for _, id := range s.requests {
			before, again := last[id]
			last[id] = s
			if !again || before.senderNonce == s.senderNonce || j.ended(before, s.at) {
				continue
			}
			at, problem := j.release(before, s.at, released, id, h.SupersedeDistance)
			if problem != "" {
				violations = append(violations, violation{8, id, problem})
				continue
			}
			released[id] = at
		}
	}
	return violations
}

// ended reports whether the ledger saw the nonce of a transaction used before a position.
func (j journal) ended(s sendEntry, before int) bool {
	return slices.ContainsFunc(j.counts[s.sender], func(c txCount) bool {
		return c.at > s.at && c.at < before && c.nonce > s.nonce
	})
}

// release returns the position of the first Supersede that may have released a request from a
// transaction, or why no Supersede did.
func (j journal) release(s sendEntry, before int, released map[messages.RequestID]int,
	id messages.RequestID, distance messages.Height) (int, string) {
	found := false
	for _, at := range j.supersedes[s.senderNonce] {
		if at <= s.at || at >= before {
			continue
		}
		found = true
		earlier, again := released[id]
		if !again || j.highest[at] >= j.lowest[earlier]+distance {
			return at, ""
		}
	}
	if found {
		return 0, fmt.Sprintf("superseded twice within %d blocks", distance)
	}
	return 0, fmt.Sprintf("sent again while nonce %d of %s was open", s.nonce, s.sender)
}

// checkSkips counts, for each request, the mined transactions that contain it but neither settled
// nor expired it.
func checkSkips(h History, j journal) (violations []violation) {
	ended := make(map[messages.RequestID]bool)
	for _, end := range h.Ended {
		ended[end.Request] = true
	}
	skips := make(map[messages.RequestID]int)
	for _, tx := range h.Mined {
		for _, id := range tx.Requests {
			skips[id]++
		}
	}
	// One skip is always allowed: openings are public, so another account may settle a block earlier.
	for id, mined := range skips {
		allowed := 1 + j.supersedesOf(id)
		if ended[id] {
			mined--
		}
		if mined > allowed {
			violations = append(violations, violation{8, id,
				fmt.Sprintf("skipped by %d mined transactions, %d are allowed", mined, allowed)})
		}
	}
	slices.SortFunc(violations, func(a, b violation) int {
		return cmp.Compare(a.Request.String(), b.Request.String())
	})
	return violations
}

// supersedesOf counts the transactions of a request that were superseded.
func (j journal) supersedesOf(id messages.RequestID) int {
	superseded := make(map[senderNonce]bool)
	for _, s := range j.sends {
		if slices.Contains(s.requests, id) && len(j.supersedes[s.senderNonce]) > 0 {
			superseded[s.senderNonce] = true
		}
	}
	return len(superseded)
}
