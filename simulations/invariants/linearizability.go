package invariants

import (
	"cmp"
	"iter"
	"math"
	"slices"
	"time"

	"github.com/anishathalye/porcupine"

	"kmsgateway/messages"
)

// Part of invariant 2: the facts about a request must have a valid order. It is admitted, sent and
// ended, each once unless the ledger was unwound in between. Porcupine searches for such an order.
// Its time is the position in the log, not the facts' timestamps: nodes publish late and with
// skewed clocks. If races put an entry into the log more than once, its interval spans all its
// positions.

// checkTimeout bounds the linearizability check of one request. A timeout counts as no violation.
const checkTimeout = 10 * time.Second

// event is a fact about a request, from any number of nodes. It has the fields that identify the
// ledger entry behind it.
type event struct {
	name    messages.FactName
	block   messages.BlockRef // of the request, of its outcome, or the target of an unwinding
	digest  messages.Hash     // of a transaction
	outcome string            // of a request
}

// requestModel is the state of a request in the porcupine model.
type requestModel struct {
	phase     phase
	requested messages.Height // block of the request
	ended     messages.Height // block of its outcome
}

type phase uint8

const (
	unknown phase = iota
	admitted
	sent
	closed
)

// notLinearizable returns the requests whose facts have no valid order. It needs the ledgers,
// because facts do not show every unwinding.
func notLinearizable(h History) (violations []violation) {
	if len(h.Ledgers) == 0 {
		return nil
	}
	model := porcupineModel()
	operations := operationsOf(h)
	ids := make([]messages.RequestID, 0, len(operations))
	for id := range operations {
		ids = append(ids, id)
	}
	slices.SortFunc(ids, func(a, b messages.RequestID) int {
		return cmp.Or(cmp.Compare(a.Number, b.Number), slices.Compare(a.Digest[:], b.Digest[:]))
	})
	// One partition a request: the search time is exponential in the operations of a partition.
	for _, id := range ids {
		result := porcupine.CheckOperationsTimeout(model, operations[id], checkTimeout)
		if result == porcupine.Illegal {
			violations = append(violations, violation{2, id,
				"its facts have no valid order: admitted, sent, ended at most once"})
		}
	}
	return violations
}

// porcupineModel is nondeterministic because the log does not show whether an Unwind was accepted.
func porcupineModel() porcupine.Model {
	model := porcupine.NondeterministicModel{
		Init: func() []any { return []any{requestModel{}} },
		Step: func(state, input, _ any) []any {
			var next []any
			for _, one := range step(state.(requestModel), input.(event)) {
				next = append(next, one)
			}
			return next
		},
	}
	return model.ToModel()
}

// step returns the states that may follow an event, none if the event is not possible.
func step(now requestModel, e event) []requestModel {
	switch {
	case e.name == messages.FactRequestAdmitted && now.phase == unknown:
		return []requestModel{{phase: admitted, requested: e.block.Number}}
	case e.name == messages.FactSettlementSent && (now.phase == admitted || now.phase == sent):
		now.phase = sent
		return []requestModel{now}
	case e.name == messages.FactRequestClosed && (now.phase == admitted || now.phase == sent):
		now.phase, now.ended = closed, e.block.Number
		return []requestModel{now}
	case e.name == messages.FactCursorUnwound: // accepted or rejected
		next := []requestModel{now, now.unwound(e.block.Number)}
		if now.requested > e.block.Number { // still canonical: admitted again, with the same event
			next = append(next, requestModel{phase: admitted, requested: now.requested})
		}
		return next
	default:
		return nil
	}
}

// unwound returns the state after an accepted Unwind to a height.
func (r requestModel) unwound(to messages.Height) requestModel {
	if r.requested > to {
		return requestModel{}
	}
	if r.phase == closed && r.ended > to {
		r.phase = sent
	}
	return r
}

// operationsOf returns the events of each request as operations, each event once. Users' requests
// are left out: they have no number and no block.
func operationsOf(h History) map[messages.RequestID][]porcupine.Operation {
	intervals := intervalsOf(longest(h.Ledgers))
	events, unnumbered := make(map[messages.RequestID]map[event]bool), unnumbered(h)
	for _, fact := range h.Facts {
		e := event{name: fact.Name, block: fact.Block, outcome: fact.Detail}
		switch fact.Name {
		case messages.FactRequestAdmitted:
			e.outcome = ""
		case messages.FactSettlementSent:
			e = event{name: fact.Name, digest: fact.Digest}
		case messages.FactRequestClosed:
		default:
			continue
		}
		if fact.Request.Number > 0 || unnumbered[fact.Request] {
			add(events, fact.Request, e)
		}
	}
	// Every node may have crashed before it published an admission; the log still shows it.
	for id, e := range admissions(intervals) {
		if !hasAdmission(events[id]) {
			add(events, id, e)
		}
	}
	all := make(map[messages.RequestID][]porcupine.Operation)
	for id, own := range events {
		all[id] = operations(id, own, intervals)
	}
	return all
}

// admissions returns the first admission of each request in the log.
func admissions(intervals map[logged]interval) map[messages.RequestID]event {
	first := make(map[messages.RequestID]event)
	for of, found := range intervals {
		if of.name != messages.FactRequestAdmitted {
			continue
		}
		earlier, known := first[of.request]
		if !known || found.first < intervals[logged{of.request, earlier}].first {
			first[of.request] = of.event
		}
	}
	return first
}

func add(events map[messages.RequestID]map[event]bool, id messages.RequestID, e event) {
	if events[id] == nil {
		events[id] = make(map[event]bool)
	}
	events[id][e] = true
}

func hasAdmission(events map[event]bool) bool {
	for e := range events {
		if e.name == messages.FactRequestAdmitted {
			return true
		}
	}
	return false
}

// operations returns the events of one request, and the unwindings that affect it, with their
// intervals.
func operations(id messages.RequestID, events map[event]bool,
	intervals map[logged]interval) (all []porcupine.Operation) {
	var highest messages.Height
	for e := range events {
		highest = max(highest, e.block.Number)
		of := logged{request: id, event: e}
		if e.name == messages.FactSettlementSent {
			of.request = messages.RequestID{}
		}
		found, known := intervals[of]
		if !known {
			found = interval{math.MinInt64, math.MaxInt64}
		}
		all = append(all, porcupine.Operation{Input: e, Call: found.first, Return: found.last})
	}
	for of, found := range intervals {
		if of.name == messages.FactCursorUnwound && of.block.Number < highest {
			all = append(all, porcupine.Operation{Input: of.event, Call: found.first,
				Return: found.last})
		}
	}
	return all
}

// logged is an event of the log. The request is zero for unwindings and transactions.
type logged struct {
	request messages.RequestID
	event
}

// interval is the first and the last position of an event in the log.
type interval struct{ first, last int64 }

// intervalsOf returns the intervals of all events of a ledger.
func intervalsOf(l Ledger) map[logged]interval {
	intervals := make(map[logged]interval)
	var at int64
	add := func(id messages.RequestID, e event) {
		of := logged{id, e}
		if known, found := intervals[of]; found {
			intervals[of] = interval{known.first, at}
			return
		}
		intervals[of] = interval{at, at}
	}
	for entry := range entriesOf(l) {
		switch e := entry.(type) {
		case messages.Admit:
			for _, logged := range e.Events {
				if r := logged.Requested; r != nil {
					add(r.Request, event{name: messages.FactRequestAdmitted, block: r.Log.Block})
				} else {
					add(logged.Ended.Request, event{name: messages.FactRequestClosed,
						block: logged.Ended.Log.Block, outcome: logged.Ended.Outcome.String()})
				}
			}
		case messages.Close:
			add(e.Request, event{name: messages.FactRequestClosed, block: e.At,
				outcome: e.Outcome.String()})
		case messages.Send:
			add(messages.RequestID{}, event{name: messages.FactSettlementSent, digest: e.Hash})
		case messages.Bump:
			add(messages.RequestID{}, event{name: messages.FactSettlementSent, digest: e.Hash})
		case messages.Unwind:
			add(messages.RequestID{}, event{name: messages.FactCursorUnwound, block: e.To})
		}
		at++
	}
	return intervals
}

// entriesOf yields the entries of a ledger up to the first that cannot be decoded; invariant 7
// reports that one.
func entriesOf(l Ledger) iter.Seq[messages.Entry] {
	return func(yield func(messages.Entry) bool) {
		for _, applied := range l.Entries {
			entry, err := messages.DecodeEntry(applied.Entry)
			if err != nil || !yield(entry) {
				return
			}
		}
	}
}
