package request

import (
	"fmt"
	"slices"
	"time"

	"github.com/asynkron/protoactor-go/actor"

	"kmsgateway/actors"
	"kmsgateway/crypto/evidence"
	"kmsgateway/messages"
)

// round is one question to the parties, and their answers. What was received is kept when the
// question is asked again.
type round struct {
	question // zero until it is asked
	answers  *epochTracker
}

// ask has the kind ask its next question. It forgets the one that followed an earlier one like it.
func (r *request) ask() *messages.GatewayError {
	q, err := r.kind.ask(&r.subject)
	if q.then {
		r.rounds[1].question = q
	} else {
		r.rounds[0].question, r.rounds[1].question = q, question{}
	}
	return err
}

// current returns the round of the last question.
func (r *request) current() *round {
	if r.rounds[1].kind != 0 {
		return &r.rounds[1]
	}
	return &r.rounds[0]
}

// gather asks parties, and passes a quorum of answers to the aggregator.
func (r *request) gather(ctx actor.Context, now time.Time) {
	if err := r.ask(); err != nil {
		r.postpone(ctx, err.Code, err.Detail)
		return
	}
	current := r.current()
	switch r.requestShares(ctx, current, now) {
	case reached:
		q, _ := current.answers.quorum()
		r.combining = true
		r.setWaiting(false)
		r.requests.publish(messages.Fact{Name: messages.FactThresholdReached, Request: r.id,
			Count: len(q.parties), Detail: current.what})
		message := r.kind.combine(&r.subject, q)
		if message == nil {
			r.onCombined(ctx, r.id, nil)
			return
		}
		ctx.Request(r.requests.cfg.Aggregator, message)
	case outOfReach:
		r.belowThreshold(ctx, false)
	}
}

// belowThreshold ends the attempt because too few parties answer, unless the kind goes on.
func (r *request) belowThreshold(ctx actor.Context, late bool) {
	answers := r.current().answers
	code, detail := failureCode(answers.shareTracker), answers.missing(r.id)
	end, ok := r.kind.settle(&r.subject, refusals{r.rounds[0].answers, r.rounds[1].answers, late})
	switch {
	case !ok && r.inputs == nil:
		r.rounds = [2]round{}
		r.postpone(ctx, code, detail)
	case !ok:
		_ = r.ask() // late answers are to the question of the next attempt
		r.postpone(ctx, code, detail)
	case end != nil:
		r.end(ctx, *end)
	default:
		r.gather(ctx, r.requests.cfg.Clock())
	}
}

// onCombined takes the aggregator's result.
func (r *request) onCombined(ctx actor.Context, id messages.RequestID, reply any) {
	if id != r.id || !r.combining {
		return
	}
	end, ok := r.kind.settle(&r.subject, reply)
	if !ok {
		return
	}
	r.combining = false
	if end != nil {
		r.end(ctx, *end)
		return
	}
	r.advance(ctx)
}

// onSigned counts an answer without verifying it: the aggregator verifies the combination of a
// quorum, and single shares only if that fails. An answer that does not match its question is
// wrong, unless the question is not pending: it may be a late but honest one about an earlier epoch
// or deny list.
func (r *request) onSigned(ctx actor.Context, s messages.Signed) {
	r.recordLatency(s.Party)
	for i := range r.rounds {
		round := &r.rounds[i]
		if s.Request != r.id || s.Kind != round.kind {
			continue
		}
		answers := round.answers.in(s.Epoch)
		wrong := round.mismatch(s, answers.key.Epoch)
		late := round.outdated != messages.Hash{} && s.Subject == round.outdated
		switch {
		case round.sum != nil && s.Subject != round.subject: // this node's sum may be the outdated one
			answers.refuse(messages.ShareRefused{Party: s.Party, Code: messages.CodeEventMismatch})
		case wrong != "" && !late && answers.isPending(s.Party):
			r.blame(round, s, wrong, false)
		case wrong == "" && answers.add(s):
			r.requests.observe(false)
			r.keepReceipt(round, s)
		}
	}
	r.advance(ctx)
}

// mismatch returns why an answer is not one to the question, or "".
func (q question) mismatch(s messages.Signed, epoch messages.KeyEpoch) string {
	switch {
	case s.Epoch != epoch:
		return fmt.Sprintf("%s of epoch %d, requested %d", q.what, s.Epoch, epoch)
	case len(s.Shares) != q.shares:
		return fmt.Sprintf("%d shares, requested %d", len(s.Shares), q.shares)
	case s.Subject != q.subject:
		return q.what + " of something else"
	default:
		return ""
	}
}

// onRefusal records a refusal of the last question: the message does not say which one was asked,
// and a wrong guess costs one more request.
func (r *request) onRefusal(ctx actor.Context, refusal messages.ShareRefused) {
	if refusal.Code == messages.CodeCircuitOpen { // concerns every request, even if it is late
		r.requests.avoid(refusal.Party, openCircuitCooldown)
	}
	answers := r.current().answers
	if refusal.Request != r.id || answers == nil {
		return
	}
	if answers.in(refusal.Epoch).refuse(refusal) && isAbsence(refusal.Code) {
		r.requests.observe(true)
	}
	r.advance(ctx)
}

// onBlamed excludes the parties whose shares the aggregator found wrong; advance replaces them.
func (r *request) onBlamed(ctx actor.Context, message messages.Blamed) {
	if message.Request != r.id || !r.combining {
		return
	}
	r.combining = false
	progress, current := false, r.current()
	for _, party := range message.Parties {
		answer, ok := current.answers.in(message.Epoch).answer(party)
		progress = ok && r.blame(current, answer, "invalid "+current.what, true) || progress
	}
	if !progress {
		r.postpone(ctx, messages.CodeInternal, "the aggregator blamed no further party")
		return
	}
	r.advance(ctx)
}

// blame excludes a party from all questions in an epoch and publishes its fault. It returns false
// if it is excluded already. provable means that a share in the answer is invalid, which others can
// verify. Other requests avoid the party for a while.
func (r *request) blame(round *round, s messages.Signed, detail string, provable bool) bool {
	first, then := r.rounds[0].answers.in(s.Epoch), r.rounds[1].answers.in(s.Epoch)
	if excluded := first.blame(s.Party); !then.blame(s.Party) && !excluded {
		return false
	}
	e := r.evidenceOf(round, s)
	if provable {
		detail = r.keepEvidence(e, detail)
	}
	r.requests.observe(true)
	r.requests.avoid(s.Party, badShareCooldown)
	r.requests.publish(messages.Fact{
		Name: messages.FactPartyBlamed, Request: r.id, Party: s.Party,
		Region: r.regionOf(s.Party), Code: messages.CodePartyGarbage, Detail: detail,
		Digest: e.Digest(), Evidence: e.Signature,
	})
	return true
}

// evidenceOf returns an answer in the form in which others can verify it.
func (r *request) evidenceOf(round *round, s messages.Signed) evidence.Evidence {
	about := actors.About{Gateway: r.requests.cfg.Gateway, App: r.requested.App,
		Inputs: hints(r.inputs), To: r.permit.TransportKey, TimeKey: r.timeKey}
	return evidence.Evidence{Identity: s.Identity, Signature: s.Signature, Sum: round.sum,
		Answer: actors.AnswerOf(s, round.answers.in(s.Epoch).key, about)}
}

// keepEvidence keeps the proof that a party signed an invalid share. It returns detail, with where
// the proof is. An answer without a valid signature proves nothing to others; detail then says so.
// A party of another version may have signed other content. Signatures are verified only here,
// because a valid share needs none.
func (r *request) keepEvidence(e evidence.Evidence, detail string) string {
	if !e.Signed() {
		return detail + " in an answer without a signature that this version can verify"
	}
	if r.requests.cfg.KeepEvidence == nil {
		return detail
	}
	name, err := r.requests.cfg.KeepEvidence(e)
	if err != nil {
		return fmt.Sprintf("%s; the evidence is not kept: %v", detail, err)
	}
	return detail + "; evidence: " + name
}

// keepReceipt has an answer to everybody compared with the party's public log.
func (r *request) keepReceipt(round *round, s messages.Signed) {
	keep := r.requests.cfg.KeepReceipt
	if keep != nil && s.Kind == messages.ShareOfKeys && slices.Contains(s.Denied(), false) {
		keep(s.Party, r.requested.BlockTime,
			func() evidence.Evidence { return r.evidenceOf(round, s) })
	}
}
