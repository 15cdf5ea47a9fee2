package kmstest

import (
	"context"
	"log/slog"
	"strconv"
	"testing"
	"time"

	"github.com/asynkron/protoactor-go/actor"

	"kmsgateway/actors/kms"
	"kmsgateway/messages"
)

// Faults tests a proxy of a faulty party over any client: each request is refused with the party's
// index and the reason, retries are limited, and the party is used again as soon as it has
// recovered.
func Faults(t *testing.T, connect Factory) {
	rows := []struct {
		fault Fault
		code  messages.Code
	}{
		{Silent, messages.CodeDeadline},
		{Unreachable, messages.CodePartyUnreachable},
		{Empty, messages.CodePartyGarbage},
		{Half, messages.CodePartyGarbage},
		{Stale, messages.CodePartyGarbage},
		{AlwaysInWork, messages.CodePartyGarbage},
		{TooMany, messages.CodePartyGarbage},
		{FewShares, messages.CodePartyGarbage},
		{OtherParty, messages.CodePartyGarbage},
		{OtherEpoch, messages.CodePartyGarbage},
	}
	for _, row := range rows {
		t.Run(string(row.fault), func(t *testing.T) {
			party := NewParty(3)
			send := proxy(t, connect(t, party))
			const count = 4
			for n, answer := range send(timeout, 0, count) {
				if _, signed := answer.(messages.Signed); !signed {
					t.Fatalf("request %d to a healthy party: %+v", n, answer)
				}
			}
			before := len(party.Calls())
			party.Fail(row.fault)
			for n, answer := range send(300*time.Millisecond, count, count) {
				refused, is := answer.(messages.ShareRefused)
				if !is || refused.Code != row.code || refused.Party != 3 ||
					refused.Request != Request(count+n) {
					t.Errorf("request %d: %+v", n, answer)
				}
			}
			if calls := len(party.Calls()) - before; calls > count {
				t.Errorf("%d requests took %d calls", count, calls)
			}
			party.Fail("")
			for n, answer := range send(timeout, count, count) {
				if _, signed := answer.(messages.Signed); !signed {
					t.Errorf("request %d after the recovery: %+v", n, answer)
				}
			}
		})
	}
}

// proxy starts the proxy of party 3 and returns a function that sends requests first to
// first+count-1 with a budget and returns the responses.
func proxy(
	t *testing.T, client kms.Client,
) func(budget time.Duration, first, count int) []any {
	t.Helper()
	parties := func() []messages.PartyInfo {
		return []messages.PartyInfo{{Index: 3, Region: "eu-west", Name: "three",
			Endpoints: []string{"three"}}}
	}
	keys := func() []messages.KeyInfo { return nil }
	system := actor.NewActorSystem(
		actor.WithDeadLetterThrottleInterval(time.Nanosecond), // its goroutine runs this long
		actor.WithLoggerFactory(func(*actor.ActorSystem) *slog.Logger {
			return slog.New(slog.DiscardHandler)
		}))
	kind := kms.Kind(kms.Config{Parties: parties, Monitor: kms.NewPartyMonitor(parties, keys),
		Publish: func(context.Context, messages.Fact) {}, Router: Router{Root: system.Root},
		Client: func(messages.PartyInfo) (kms.Client, error) {
			return struct{ kms.Client }{client}, nil // hides Close: the Factory closes the client
		}})
	pid := system.Root.Spawn(actor.PropsFromProducer(func() actor.Actor {
		return kind.New(strconv.Itoa(3))
	}))
	t.Cleanup(func() {
		if err := system.Root.PoisonFuture(pid).Wait(); err != nil {
			t.Error(err)
		}
		system.Shutdown()
	})
	return func(budget time.Duration, first, count int) []any {
		futures := make([]*actor.Future, count)
		for i := range futures {
			request := SignShare(first+i, 3, 2)
			request.Budget = budget
			futures[i] = system.Root.RequestFuture(pid, request, timeout)
		}
		responses := make([]any, count)
		for i, future := range futures {
			response, err := future.Result()
			if err != nil {
				t.Fatal(err)
			}
			responses[i] = response
		}
		return responses
	}
}
