package request

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"time"

	"github.com/asynkron/protoactor-go/actor"

	"kmsgateway/actors"
	"kmsgateway/messages"
)

// readParties reads the key's epochs, its parties and their states for a new attempt.
func (r *request) readParties(id messages.KeyID) *messages.GatewayError {
	epochs := r.requests.cfg.Keys.Epochs(id)
	if len(epochs) == 0 {
		return messages.UnknownKey(id)
	}
	for _, key := range epochs {
		if key.Threshold < 1 || key.Threshold > key.Parties || len(key.Shares) != key.Parties {
			return messages.NewError(messages.CodeInternal, "read key", fmt.Sprintf(
				"key %s has threshold %d of %d parties and %d public shares", key.Key, key.Threshold,
				key.Parties, len(key.Shares)))
		}
	}
	turn := r.id.Number
	if turn == 0 { // a request without a number
		turn = uint64(r.id.Digest[0])
	}
	r.parties, r.states = r.requests.cfg.Keys.Parties(id), r.requests.states()
	if r.sentAt == nil {
		r.sentAt = make(map[messages.PartyIndex]time.Time)
	}
	r.committees = nil
	for _, key := range actors.OrderEpochs(epochs, r.requests.cfg.Able) {
		r.committees = append(r.committees, committee{key: key,
			order: preferred(r.parties, r.states, r.requests.cfg.Home, key, turn)})
	}
	return nil
}

// requestShares asks the parties that nextParties chooses. If the threshold is out of reach in one
// epoch, it continues with the next one at once.
func (r *request) requestShares(ctx actor.Context, q *round, now time.Time) progress {
	answers := q.answers
	key, order := answers.key, answers.committees[answers.at].order
	extra := extraParties(key.Threshold, key.Parties, r.requests.failureRate())
	asking := r.requests.cfg.Asking
	if asking.First > 0 {
		extra = max(asking.First-key.Threshold, 0)
	}
	parties, progress := nextParties(answers.shareTracker, order, extra, now)
	questions := make([]actors.Message, 0, len(parties))
	for _, p := range parties {
		slowAfter := cmp.Or(asking.NextAfter, r.requests.slowed(hedgeAfter(r.states, p.Index)))
		if !answers.request(p.Index, now.Add(slowAfter)) {
			continue
		}
		r.sentAt[p.Index] = now
		r.requests.publish(messages.Fact{
			Name: messages.FactShareRequested, Request: r.id, Party: p.Index, Region: p.Region,
			Detail: q.what,
		})
		questions = append(questions, actors.Message{Kind: actors.KindKMS(string(p.Region)),
			ID: strconv.Itoa(int(p.Index)), Sender: ctx.Self(),
			Body: q.message(messages.Ask{Request: r.id, Party: p.Index, Key: key.Key, Epoch: key.Epoch,
				Budget: r.deadline.Sub(now)})})
	}
	r.requests.outbox.send(r, questions)
	if progress == outOfReach && answers.next() {
		return r.requestShares(ctx, q, now)
	}
	return progress
}

// recordLatency records how long a response took. Late responses count too: if only the fastest
// were measured, all other parties would seem slow.
func (r *request) recordLatency(party messages.PartyIndex) {
	if at, sent := r.sentAt[party]; sent {
		delete(r.sentAt, party)
		r.requests.recordLatency(party, r.requests.cfg.Clock().Sub(at), hedgeAfter(r.states, party))
	}
}

func (r *request) regionOf(party messages.PartyIndex) messages.Region {
	for _, p := range r.parties {
		if p.Index == party {
			return p.Region
		}
	}
	return ""
}

// isAbsence reports whether a refusal means that the party is not available, which makes it likely
// to fail the next request too.
func isAbsence(code messages.Code) bool {
	return slices.Contains([]messages.Code{
		messages.CodePartyUnreachable, messages.CodeCircuitOpen, messages.CodePartyGarbage,
		messages.CodeDeadline, messages.CodeOverloaded,
	}, code)
}

// failureCode returns why the threshold is out of reach: PAUSED if so many parties are paused that
// the others are too few, which no minority can claim.
func failureCode(t *shareTracker) messages.Code {
	if t.prevented(func(code messages.Code) bool { return code == messages.CodePaused }) {
		return messages.CodePaused
	}
	return messages.CodeBelowThreshold
}

// missing lists the parties without a share, the codes of their refusals, and the blamed parties.
func missing(id messages.RequestID, t *shareTracker) string {
	awaited, excluded := t.absent()
	text := messages.BelowThreshold(id, t.count(), t.key.Threshold, awaited).Detail
	for _, party := range awaited {
		if code := t.entry(party).refusal.Code; code != "" {
			text += fmt.Sprintf("; %s says %s", party, code)
		}
	}
	if len(excluded) > 0 {
		text += fmt.Sprintf("; blamed %v", excluded)
	}
	return text
}
