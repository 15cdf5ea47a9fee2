package request

import (
	"context"
	"time"

	"github.com/asynkron/protoactor-go/actor"

	"kmsgateway/actors"
	"kmsgateway/messages"
)

// timeKeyIdle is longer than an attempt to make a time key. It is short, since strangers cause
// these actors.
const timeKeyIdle = 15 * time.Second

// TimeKeyKind returns the kind of the actors that make time keys. Each lives on the node that is
// asked for the key, so that this node has verified what it serves. Its id is that of
// messages.TimeKey.Request.
func (r *Requests) TimeKeyKind() actors.Kind {
	kind := r.Kind()
	kind.Name, kind.Idle = actors.KindTimeKey, timeKeyIdle
	kind.New = func(string) actor.Actor {
		one := &request{requests: r, kind: timeKey{}}
		one.receiver = &replied{request: one}
		return one
	}
	return kind
}

// timeKey is the kind of the key of a minute: the quorum's signature on the time.
type timeKey struct{}

// admit has nothing to read: each party looks at its own clocks.
func (timeKey) admit(context.Context, *Requests, messages.Requested) ([]input, *result, error) {
	return []input{}, nil, nil
}

func (timeKey) ask(s *subject) (question, *messages.GatewayError) {
	return question{kind: messages.ShareOfTime, what: "share of a time key", shares: 1,
		message: func(ask messages.Ask) any {
			return messages.SignTime{Ask: ask, TimeKey: s.timeKey}
		}}, nil
}

func (timeKey) combine(s *subject, q quorum) any {
	message := messages.CombineTime{Request: s.requested.Request, Key: q.key, TimeKey: s.timeKey,
		Parties: q.parties}
	for _, answer := range q.answers {
		message.Shares = append(message.Shares, [96]byte(answer.Shares[0]))
	}
	return message
}

// settle ends the request also if the clocks of parties have not reached the time. Clocks differ by
// some moments, and that is no failure of the parties.
func (timeKey) settle(s *subject, reply any) (*result, bool) {
	switch reply := reply.(type) {
	case messages.Attested:
		return &result{reply: reply}, true
	case refusals:
		early := messages.NewError(messages.CodeTooEarly, "make a time key",
			reply.first.missing(s.requested.Request))
		return &result{reply: early},
			reply.first.refusedAny(func(code messages.Code) bool { return code == early.Code })
	}
	return nil, false
}

// replied passes the result of each attempt to the sender of the last MakeTimeKey. A node has one
// caller at a time for a key, and keeps the key itself.
type replied struct {
	*request
	caller *actor.PID
}

func (r *replied) receive(ctx actor.Context) {
	message, is := ctx.Message().(messages.MakeTimeKey)
	if !is || ctx.Sender() == nil {
		return
	}
	r.caller, r.timeKey = ctx.Sender(), message.TimeKey
	r.id = r.timeKey.Request(r.requests.cfg.Chain)
	r.requested = messages.Requested{Request: r.id, Key: r.timeKey.Key}
	r.start(ctx, message.Budget)
}

// finish implements receiver.
func (r *replied) finish(ctx actor.Context, end result) { ctx.Send(r.caller, end.reply) }

// postponed implements receiver. Nothing waits for the parties until the key is asked for again.
func (r *replied) postponed(ctx actor.Context, code messages.Code, detail string) {
	r.setWaiting(false)
	ctx.Send(r.caller, messages.NewError(code, "make a time key", detail))
}
