package kms_test

import (
	"context"
	"log/slog"
	"testing"

	"github.com/asynkron/protoactor-go/actor"

	"kmsgateway/actors/kms"
	"kmsgateway/actors/kms/kmstest"
	"kmsgateway/messages"
)

// BenchmarkProxy measures a request through a proxy to a party in memory. 2048 requests in flight
// keep the batches full.
func BenchmarkProxy(b *testing.B) {
	const window = 2048
	system := actor.NewActorSystem(actor.WithLoggerFactory(func(*actor.ActorSystem) *slog.Logger {
		return slog.New(slog.DiscardHandler)
	}))
	party := kmstest.NewParty(1)
	one := list(parties[0])
	kind := kms.Kind(kms.Config{Parties: one, Monitor: kms.NewPartyMonitor(one, list[messages.KeyInfo]()),
		Router:  kmstest.Router{Root: system.Root},
		Client:  func(messages.PartyInfo) (kms.Client, error) { return party, nil },
		Publish: func(context.Context, messages.Fact) {}})
	proxy := system.Root.Spawn(actor.PropsFromProducer(func() actor.Actor { return kind.New("1") }))
	responses := make(chan struct{}, window)
	client := system.Root.Spawn(actor.PropsFromFunc(func(ctx actor.Context) {
		if _, ok := ctx.Message().(messages.Signed); ok {
			responses <- struct{}{}
		}
	}))
	request := kmstest.SignShare(1, 1, 1)
	b.ReportAllocs()
	inFlight := 0
	for b.Loop() {
		if inFlight == window {
			<-responses
			inFlight--
		}
		system.Root.RequestWithCustomSender(proxy, request, client)
		inFlight++
	}
	for range inFlight {
		<-responses
	}
	b.StopTimer()
	if err := system.Root.PoisonFuture(proxy).Wait(); err != nil {
		b.Error(err)
	}
}
