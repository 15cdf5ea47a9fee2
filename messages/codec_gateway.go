package messages

import (
	"bytes"
	"fmt"

	"kmsgateway/messages/wire"
)

// RequestedToWire encodes the contract's event.
func RequestedToWire(r Requested) *wire.Requested {
	w := &wire.Requested{Request: requestIDToWire(r.Request), App: r.App[:], Key: r.Key[:],
		Handles: handlesToWire(r.Handles), Selector: r.Selector[:],
		Options: &wire.Options{Proof: wire.Proof(r.Options.Proof),
			CallbackGasLimit: r.Options.CallbackGasLimit, Deadline: r.Options.Deadline,
			RefundTo: r.Options.RefundTo[:]},
		Fee: bytes.TrimLeft(r.Fee[:], "\x00"), BlockTime: r.BlockTime,
		Place: logRefToWire(r.Log), DueAt: r.DueAt}
	if r.Kind > KindSum { // older programs refuse the field
		w.Kind = uint32(r.Kind)
	}
	for _, height := range r.RegisteredAt {
		w.RegisteredAt = append(w.RegisteredAt, uint64(height))
	}
	return w
}

// handlesToWire encodes the handles of a request.
func handlesToWire(handles []Handle) [][]byte {
	return encodeList(handles, func(handle Handle) []byte { return handle[:] })
}

func (p *decoder) handles(from [][]byte) []Handle {
	return decodeList(p, "handles", from, 1, MaxHandles, handleFromWire)
}

func handleFromWire(p *decoder, from []byte) (h Handle) {
	p.fixed("", h[:], from)
	return h
}

// RequestedFromWire decodes the contract's event.
func RequestedFromWire(w *wire.Requested) (Requested, error) {
	p := newDecoder("requested")
	return finish(p, requested(p, w))
}

func requested(p *decoder, w *wire.Requested) (r Requested) {
	r.Request = p.requestID(w.GetRequest())
	p.fixed("app", r.App[:], w.GetApp())
	p.fixed("key", r.Key[:], w.GetKey())
	r.DueAt = w.GetDueAt()
	if w.GetKind() != 0 {
		r.Kind = RequestKind(p.number("kind", uint64(w.GetKind()), uint64(KindSum+1), uint64(KindAlarm)))
		p.number("due_at", r.DueAt, 1, 1<<64-1)
	} else if r.DueAt > 0 {
		r.Kind = KindSum
	}
	if r.DueAt > 0 {
		p.number("request.number", r.Request.Number, 0, 0)
		p.number("handles", uint64(len(w.GetHandles())), 0, 0)
	} else {
		p.number("request.number", r.Request.Number, 1, 1<<64-1)
		r.Handles = p.handles(w.GetHandles())
	}
	if len(w.GetRegisteredAt()) != len(w.GetHandles()) {
		p.fail("registered_at", fmt.Sprintf("want %d, one per handle, got %d",
			len(w.GetHandles()), len(w.GetRegisteredAt())))
	}
	for _, height := range w.GetRegisteredAt() {
		r.RegisteredAt = append(r.RegisteredAt, Height(height))
	}
	p.fixed("selector", r.Selector[:], w.GetSelector())
	r.Options = options(p.in("options", w.GetOptions() != nil), w.GetOptions())
	r.Fee = p.fee(w.GetFee())
	r.BlockTime = w.GetBlockTime()
	r.Log = p.logRef(w.GetPlace())
	return r
}

func options(p *decoder, w *wire.Options) (o Options) {
	o.Proof = Proof(p.number("proof", uint64(w.GetProof()), uint64(ProofOpening),
		uint64(ProofQuorum)))
	o.CallbackGasLimit = w.GetCallbackGasLimit()
	o.Deadline = w.GetDeadline()
	p.fixed("refund_to", o.RefundTo[:], w.GetRefundTo())
	return o
}

// fee decodes an amount without leading zeros, so that each amount has one encoding.
func (p *decoder) fee(from []byte) (fee Wei) {
	from = p.between("fee", from, 0, len(fee))
	if len(from) > 0 && from[0] == 0 {
		p.fail("fee", "leading zeros")
	}
	copy(fee[len(fee)-len(from):], from)
	return fee
}

// outcome decodes the outcome of a request that has ended.
func (p *decoder) outcome(field string, from wire.Outcome) Outcome {
	return Outcome(p.number(field, uint64(from), uint64(OutcomeFulfilled),
		uint64(OutcomeAnswered)))
}

// OutcomeFromWire decodes the outcome of a request that has ended.
func OutcomeFromWire(w wire.Outcome) (Outcome, error) {
	p := newDecoder("outcome")
	return finish(p, p.outcome("value", w))
}

// reason decodes the status of the first handle that did not open; 0 if unknown.
func (p *decoder) reason(from wire.Status) Status {
	return Status(p.number("reason", uint64(from), 0, uint64(StatusPolicy)))
}

func eventToWire(e Event) *wire.Event {
	switch {
	case e.Requested != nil:
		return &wire.Event{Event: &wire.Event_Requested{Requested: RequestedToWire(*e.Requested)}}
	case e.Ended != nil:
		return &wire.Event{Event: &wire.Event_Ended{Ended: &wire.Ended{
			Request: requestIDToWire(e.Ended.Request), Outcome: wire.Outcome(e.Ended.Outcome),
			Called: e.Ended.Called, Place: logRefToWire(e.Ended.Log),
			Reason: wire.Status(e.Ended.Reason)}}}
	default:
		return &wire.Event{}
	}
}

func event(p *decoder, w *wire.Event) (e Event) {
	switch inner := w.GetEvent().(type) {
	case *wire.Event_Requested:
		decoded := requested(p.in("requested", inner.Requested != nil), inner.Requested)
		e.Requested = &decoded
	case *wire.Event_Ended:
		decoded := ended(p.in("ended", inner.Ended != nil), inner.Ended)
		e.Ended = &decoded
	default:
		p.fail("event", "want requested or ended")
	}
	return e
}

func ended(p *decoder, w *wire.Ended) Ended {
	return Ended{
		Request: p.requestID(w.GetRequest()),
		Outcome: p.outcome("outcome", w.GetOutcome()),
		Called:  w.GetCalled(),
		Log:     p.logRef(w.GetPlace()),
		Reason:  p.reason(w.GetReason()),
	}
}

func total(p *decoder, w *wire.Total) Total {
	size := len(w.GetProof())
	if size == 0 || size%TotalShareSize != 0 || size > maxTotalShares*TotalShareSize {
		p.fail("proof", fmt.Sprintf("want 1 to %d shares of %d bytes, got %d bytes", maxTotalShares,
			TotalShareSize, size))
	}
	return Total{Value: p.number("value", w.GetValue(), 0, 1<<40-1), Proof: w.GetProof()}
}

func decryptToWire(d Decrypt) *wire.Decrypt {
	return &wire.Decrypt{Requested: RequestedToWire(d.Requested), Attempt: d.Attempt,
		BudgetMs: budgetToWire(d.Budget)}
}

func decrypt(p *decoder, w *wire.Decrypt) Decrypt {
	return Decrypt{
		Requested: requested(p.in("requested", w.GetRequested() != nil), w.GetRequested()),
		Attempt:   p.attempt(w.GetAttempt()),
		Budget:    p.budget("budget_ms", w.GetBudgetMs()),
	}
}

// attempt decodes a count from 1.
func (p *decoder) attempt(from uint32) uint32 {
	return uint32(p.number("attempt", uint64(from), 1, 1<<32-1))
}

func decryptDeferredToWire(d DecryptDeferred) *wire.DecryptDeferred {
	return &wire.DecryptDeferred{Request: requestIDToWire(d.Request), Attempt: d.Attempt,
		Code: string(d.Code), Detail: clip(d.Detail)}
}

func decryptDeferred(p *decoder, w *wire.DecryptDeferred) DecryptDeferred {
	return DecryptDeferred{
		Request: p.requestID(w.GetRequest()),
		Attempt: p.attempt(w.GetAttempt()),
		Code:    p.code("code", w.GetCode()),
		Detail:  p.text("detail", w.GetDetail(), MaxDetail),
	}
}

// handleOutcomeToWire encodes one outcome of a settlement. Seed and plaintext belong to public
// decryptions only, so nodes may exchange them.
func handleOutcomeToWire(o HandleOutcome) *wire.HandleOutcome {
	return &wire.HandleOutcome{Handle: o.Handle[:], Status: wire.Status(o.Status),
		InputId: o.InputID[:], Seed: o.Seed[:], Plaintext: o.Plaintext, C1: o.C1[:],
		RestHash: o.RestHash[:]}
}

func handleOutcome(p *decoder, w *wire.HandleOutcome) (o HandleOutcome) {
	p.fixed("handle", o.Handle[:], w.GetHandle())
	o.Status = Status(p.number("status", uint64(w.GetStatus()), uint64(StatusOpened),
		uint64(StatusPolicy)))
	p.fixed("input_id", o.InputID[:], w.GetInputId())
	p.fixed("seed", o.Seed[:], w.GetSeed())
	o.Plaintext = p.between("plaintext", w.GetPlaintext(), 0, MaxPlaintext)
	p.fixed("c1", o.C1[:], w.GetC1())
	p.fixed("rest_hash", o.RestHash[:], w.GetRestHash())
	return o
}

// TotalShareSize is the size in bytes of a party's share in the proof of a total (tally.Combine).
const TotalShareSize = 576

// maxTotalShares is how many of them fit an envelope.
const maxTotalShares = 100

func settleToWire(s Settle) *wire.Settle {
	w := &wire.Settle{Requested: RequestedToWire(s.Requested),
		Outcomes: encodeList(s.Outcomes, handleOutcomeToWire)}
	if s.Attestation != nil {
		w.Attestation = s.Attestation[:]
	}
	if len(s.Total.Proof) > 0 {
		w.Total = &wire.Total{Value: s.Total.Value, Proof: s.Total.Proof}
	}
	return w
}

// settle requires one outcome for each handle of the request, in order. A sum has a total, or
// expires.
func settle(p *decoder, w *wire.Settle) Settle {
	s := Settle{
		Requested: requested(p.in("requested", w.GetRequested() != nil), w.GetRequested())}
	if s.Requested.Kind == KindSum {
		if s.Expires = w.GetTotal() == nil; !s.Expires {
			s.Total = total(p.in("total", true), w.GetTotal())
		}
	}
	s.Outcomes = decodeList(p, "outcomes", w.GetOutcomes(), 0, MaxHandles, handleOutcome)
	if len(s.Outcomes) != len(s.Requested.Handles) {
		p.fail("outcomes", fmt.Sprintf("want %d, one per handle, got %d",
			len(s.Requested.Handles), len(s.Outcomes)))
		return s
	}
	for i, outcome := range s.Outcomes {
		if outcome.Handle != s.Requested.Handles[i] {
			p.item("outcomes", i).fail("handle", "want the handle of the request at this index")
		}
	}
	if len(w.GetAttestation()) > 0 {
		s.Attestation = new([48]byte)
		p.fixed("attestation", s.Attestation[:], w.GetAttestation())
	}
	return s
}
