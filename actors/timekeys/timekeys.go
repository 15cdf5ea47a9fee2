// Package timekeys serves the keys of minutes on a node. Such a key opens all that was encrypted
// until its time, and everybody may have it from then on.
//
//	HTTP --Key--> Keys --MakeTimeKey--> request actor of this node --Attested--> Keys --> HTTP
//
// A key is made when it is first asked for, and then kept on disk. The ledger has no part in it:
// the key is unique, so every node gets the same bytes. The checks here spare the parties calls
// that they would refuse. Each party decides by its own clocks.
//
//	timekeys.go    checks a request, limits the work for strangers, and waits for the actor
//	final_time.go  the time of the chain's final block
//	store.go       the keys that were made
package timekeys

import (
	"context"
	"fmt"
	"sync/atomic"
	"time"

	"github.com/asynkron/protoactor-go/actor"
	"golang.org/x/sync/singleflight"
	"golang.org/x/time/rate"

	"kmsgateway/actors"
	"kmsgateway/messages"
)

const (
	// budget limits one attempt: a party's read of the chain, and another party in its place.
	budget = 5 * time.Second
	// replyMargin is the time that the actor has beyond the budget to report a failure.
	replyMargin = time.Second
	// recentRate and oldRate limit the attempts in a second. An attempt costs about as much as a
	// request, but nothing pays for it.
	recentRate = 10
	oldRate    = 3
	// oldBurst lets a page open some old letters at once.
	oldBurst = 10
	// recentBurst lets the keys of a new minute be made at once, for up to 32 master keys.
	recentBurst = 64
	// recentTime is how long a time has the limit of recent ones, in seconds. A flood of requests for
	// old times does not use that up.
	recentTime = 600
	// maxWaiting callers wait at once, each with a connection.
	maxWaiting = 4096
)

// Config configures Keys. Every field is required.
type Config struct {
	Path   string // of the file with the keys
	Chain  messages.ChainID
	Key    func(messages.KeyID) (messages.KeyInfo, bool) // a key that is served; from memory
	Router actors.Router
	System *actor.ActorSystem // of the router's actors
	Clock  messages.Clock

	// FinalTime reads the time of the chain's final block, in Unix seconds.
	FinalTime func(context.Context) (uint64, error)
}

// Keys makes and keeps time keys. It is safe for concurrent use.
type Keys struct {
	cfg         Config
	store       *store
	final       finalTime
	recent, old *rate.Limiter
	making      singleflight.Group // by request
	waiting     atomic.Int64
}

// Open opens the file of the keys. The error is STORAGE.
func Open(cfg Config) (*Keys, error) {
	s, err := openStore(cfg.Path)
	if err != nil {
		return nil, err
	}
	return &Keys{cfg: cfg, store: s, final: finalTime{read: cfg.FinalTime, clock: cfg.Clock},
		recent: rate.NewLimiter(recentRate, recentBurst),
		old:    rate.NewLimiter(oldRate, oldBurst)}, nil
}

// Close closes the file. Attempts in progress end within their budget, and store nothing.
func (k *Keys) Close() error { return k.store.close() }

// Health is degraded while keys cannot be stored. They are then made again for each caller.
func (k *Keys) Health() messages.Health {
	if err := k.store.failed.Load(); err != nil {
		return messages.Health{Component: messages.ComponentTimeKeys, Grade: messages.Degraded,
			Detail: "time keys are not stored: " + (*err).Error()}
	}
	return messages.Health{Component: messages.ComponentTimeKeys, Grade: messages.Healthy}
}

// Key returns the verified key of a time, a compressed point of G1. It waits for at most six
// seconds after a read of the chain. Errors: MALFORMED_INPUT and UNKNOWN_KEY; TOO_EARLY before the
// time; OVERLOADED; those of the chain; PAUSED and BELOW_THRESHOLD if too few parties sign.
func (k *Keys) Key(ctx context.Context, name messages.TimeKey) (key [48]byte, err error) {
	master, err := k.check(name)
	if err != nil {
		return key, err
	}
	if key, found := k.store.get(master, name); found {
		return key, nil
	}
	defer k.waiting.Add(-1)
	if k.waiting.Add(1) > maxWaiting {
		return key, overloaded(fmt.Sprintf("%d callers wait", maxWaiting))
	}
	final, err := k.final.get(ctx)
	if err != nil {
		return key, err
	}
	if final < name.Time {
		return key, name.TooEarly("the chain's final block", final)
	}
	return shared(ctx, &k.making, name.Request(k.cfg.Chain).String(), func() ([48]byte, error) {
		return k.make(master, name, final)
	})
}

// check returns the master key of a time key that this gateway can make.
func (k *Keys) check(name messages.TimeKey) (master [96]byte, err error) {
	if name.Chain != 0 && name.Chain != k.cfg.Chain {
		return master, messages.MalformedField("chain",
			fmt.Sprintf("want 0 for letters, or %d, which this gateway serves", k.cfg.Chain))
	}
	info, served := k.cfg.Key(name.Key)
	if !served || info.Kind != messages.SigningKey {
		return master, messages.UnknownKey(name.Key)
	}
	return info.Master, messages.CheckTime("seconds", name.Time)
}

// make has the parties sign a time that the final block has reached, and stores the key.
func (k *Keys) make(master [96]byte, name messages.TimeKey, final uint64) ([48]byte, error) {
	if key, found := k.store.get(master, name); found { // an attempt has just ended
		return key, nil
	}
	limit := k.recent
	if final-name.Time > recentTime {
		limit = k.old
	}
	if !limit.AllowN(k.cfg.Clock(), 1) {
		return [48]byte{}, overloaded("too many keys are asked for that this node has not made yet")
	}
	future := actor.NewFuture(k.cfg.System, budget+replyMargin)
	k.cfg.Router.Send(actors.KindTimeKey, name.Request(k.cfg.Chain).String(),
		messages.MakeTimeKey{TimeKey: name, Budget: budget}, future.PID())
	switch reply, _ := future.Result(); reply := reply.(type) {
	case messages.Attested:
		k.store.put(master, name, reply.Signature)
		return reply.Signature, nil
	case *messages.GatewayError:
		return [48]byte{}, reply
	default:
		return [48]byte{}, messages.NewError(messages.CodeDeadline, "make a time key",
			"its actor does not reply")
	}
}

// shared calls do once for all concurrent callers with the same name. It goes on if they leave.
func shared[T any](
	ctx context.Context, group *singleflight.Group, name string, do func() (T, error),
) (value T, err error) {
	select {
	case done := <-group.DoChan(name, func() (any, error) { return do() }):
		return done.Val.(T), done.Err
	case <-ctx.Done():
		return value, ctx.Err()
	}
}

func overloaded(detail string) error {
	return messages.NewError(messages.CodeOverloaded, "make a time key", detail)
}
