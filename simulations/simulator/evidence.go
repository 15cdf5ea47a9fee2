package simulator

import (
	"time"

	"kmsgateway/messages"
	"kmsgateway/simulations/invariants"
)

// Evidence converts the history for the invariants. Only a scenario can set SupersedeDistance and
// Bound.
func (h History) Evidence() invariants.History {
	e := invariants.History{Canonical: h.Requested, Settlements: h.Settlements, Ended: h.Outcomes,
		Keys: h.Keys, Served: h.Served, Gateway: h.Gateway, Healed: h.Healed, Finished: h.Ended,
		Broadcasts: h.Broadcasts, Mined: h.Mined, TimeKeys: h.TimeKeys, Totals: h.Totals}
	for _, published := range h.Facts {
		e.Facts = append(e.Facts, published.Fact)
	}
	for _, l := range h.Ledgers {
		e.Ledgers = append(e.Ledgers, l.evidence())
	}
	submitted := map[messages.Hash]time.Time{}
	for _, request := range h.Submitted {
		submitted[request.Digest] = request.At
	}
	ended := h.EndedAt()
	for _, requested := range h.Requested {
		e.RequestTimes = append(e.RequestTimes, invariants.RequestTimes{Request: requested.Request,
			Submitted: submitted[requested.Request.Digest], Ended: ended[requested.Request]})
	}
	return e
}

// EndedAt returns when the canonical block was made in which each request ended. If it ended twice,
// which violates invariant 2, the first one counts.
func (h History) EndedAt() map[messages.RequestID]time.Time {
	ended := map[messages.RequestID]time.Time{}
	for _, end := range h.Outcomes {
		if _, again := ended[end.Request]; !again {
			ended[end.Request] = h.Blocks[end.Log.Block]
		}
	}
	return ended
}

func (l Ledger) evidence() invariants.Ledger {
	found := invariants.Ledger{Node: l.Node, Prefixes: l.Prefixes}
	for _, entry := range l.Entries {
		encoded, err := messages.EncodeEntry(entry.Entry)
		if err != nil {
			encoded = nil // invariant 7 reports entries that cannot be decoded
		}
		found.Entries = append(found.Entries, invariants.Applied{Index: entry.Index, Entry: encoded})
	}
	return found
}
