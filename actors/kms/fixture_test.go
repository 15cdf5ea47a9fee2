package kms_test

import (
	"context"
	"fmt"
	"log/slog"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/asynkron/protoactor-go/actor"
	"go.uber.org/goleak"

	"kmsgateway/actors"
	"kmsgateway/actors/kms"
	"kmsgateway/actors/kms/kmstest"
	"kmsgateway/messages"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

// fixture holds the proxies of two scripted parties: party 1 in "eu" with one address, party 2 in
// "us" with an active address and a standby. client records the responses. Time is virtual.
type fixture struct {
	t       *testing.T
	root    *actor.RootContext
	monitor *kms.PartyMonitor
	config  kms.Config
	parties map[string]*kmstest.Party // by address
	proxies map[messages.PartyIndex]*actor.PID
	client  *actor.PID

	mu        sync.Mutex
	responses []any
	together  []int       // number of answers in each call of SendAll
	at        []time.Time // of each response
	facts     []messages.Fact
	dialled   []string // addresses with an open client
	known     []messages.PartyInfo
	keys      []messages.KeyInfo
}

// list returns a function that returns the same items always.
func list[T any](items ...T) func() []T { return func() []T { return items } }

// announce replaces what is known of a party, or adds it.
func (f *fixture) announce(party messages.PartyInfo) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.known = append(slices.DeleteFunc(slices.Clone(f.known),
		func(other messages.PartyInfo) bool { return other.Index == party.Index }), party)
}

func (f *fixture) currentParties() []messages.PartyInfo {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.known
}

func (f *fixture) currentKeys() []messages.KeyInfo {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.keys
}

// testClient adds the optional methods of a kms.Client to a scripted party.
type testClient struct {
	*kmstest.Party
	usable func() bool
	closed func()
}

func (c testClient) Usable() bool { return c.usable() }
func (c testClient) Close() error { c.closed(); return nil }

var parties = []messages.PartyInfo{
	{Index: 1, Region: "eu", Name: "one", Endpoints: []string{"one"}},
	{Index: 2, Region: "us", Name: "two", Endpoints: []string{"two", "standby"}},
}

// runTest runs a test with a fixture; prepare can change the configuration before the proxies
// start.
func runTest(t *testing.T, prepare func(*fixture), test func(t *testing.T, f *fixture)) {
	synctest.Test(t, func(t *testing.T) {
		f := newFixture(t)
		if prepare != nil {
			prepare(f)
		}
		for _, party := range parties {
			f.proxies[party.Index] = f.start(party.Index)
		}
		synctest.Wait()
		test(t, f)
		for _, pid := range f.proxies {
			if err := f.root.PoisonFuture(pid).Wait(); err != nil {
				t.Error(err)
			}
		}
		synctest.Wait()
		if len(f.dialled) != 0 {
			t.Errorf("clients of %v were not closed", f.dialled)
		}
		<-time.After(time.Second) // protoactor's goroutine for a dead letter ends
	})
}

// start starts the proxy of a party.
func (f *fixture) start(party messages.PartyIndex) *actor.PID {
	kind := kms.Kind(f.config)
	return f.root.Spawn(actor.PropsFromProducer(func() actor.Actor {
		return kind.New(fmt.Sprint(int(party)))
	}))
}

func newFixture(t *testing.T) *fixture {
	system := actor.NewActorSystem(actor.WithLoggerFactory(func(*actor.ActorSystem) *slog.Logger {
		return slog.New(slog.DiscardHandler)
	}))
	key, signers := dealt()
	f := &fixture{t: t, root: system.Root, known: parties, keys: []messages.KeyInfo{key},
		proxies: map[messages.PartyIndex]*actor.PID{},
		parties: map[string]*kmstest.Party{"one": kmstest.NewParty(1), "two": kmstest.NewParty(2),
			"standby": kmstest.NewParty(2)}}
	for _, party := range f.parties {
		party.Signer = signers[party.Index]
	}
	f.monitor = kms.NewPartyMonitor(f.currentParties, f.currentKeys)
	f.config = kms.Config{Parties: f.currentParties, Monitor: f.monitor, Client: f.dial,
		Router: router{f},
		Publish: func(_ context.Context, fact messages.Fact) {
			f.mu.Lock()
			defer f.mu.Unlock()
			f.facts = append(f.facts, fact)
		}}
	f.client = system.Root.Spawn(actor.PropsFromFunc(func(ctx actor.Context) {
		switch message := ctx.Message().(type) {
		case messages.Signed, messages.ShareRefused:
			f.mu.Lock()
			defer f.mu.Unlock()
			f.responses = append(f.responses, message)
			f.at = append(f.at, time.Now())
		}
	}))
	return f
}

// SendAll passes on the answers of a proxy.
func (r router) SendAll(answers []actors.Message) {
	r.mu.Lock()
	r.together = append(r.together, len(answers))
	r.mu.Unlock()
	kmstest.Router{Root: r.root}.SendAll(answers)
}

func (f *fixture) dial(party messages.PartyInfo) (kms.Client, error) {
	address := party.Endpoints[0]
	if len(party.Endpoints) != 1 {
		f.t.Errorf("a client was dialled for %v", party.Endpoints)
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	f.dialled = append(f.dialled, address)
	return testClient{Party: f.parties[address], usable: func() bool { return true }, closed: func() {
		f.mu.Lock()
		defer f.mu.Unlock()
		for i, open := range f.dialled {
			if open == address {
				f.dialled = append(f.dialled[:i], f.dialled[i+1:]...)
				return
			}
		}
	}}, nil
}

// send sends requests to the proxies of their parties, from client.
func (f *fixture) send(requests ...any) {
	for _, request := range requests {
		party := messages.PartyIndex(1)
		switch r := request.(type) {
		case messages.SignShare:
			party = r.Party
		case messages.SignOutcomes:
			party = r.Party
		}
		f.root.RequestWithCustomSender(f.proxies[party], request, f.client)
	}
}

// shares returns the share requests n to n+count-1 to a party.
func shares(party messages.PartyIndex, n, count int) (requests []any) {
	for i := range count {
		requests = append(requests, kmstest.SignShare(n+i, party, 1))
	}
	return requests
}

// fullCalls is the number of requests that fill every call to a party, see fillCalls.
const fullCalls = 1 + 7*messages.MaxBatch

// fillCalls starts the maximum number of calls to party 1 with requests 0 to fullCalls-1: the first
// is sent alone, the others fill the remaining calls.
func (f *fixture) fillCalls() {
	f.send(shares(1, 0, 1)...)
	synctest.Wait()
	f.send(shares(1, 1, fullCalls-1)...)
	synctest.Wait()
}

// wait advances the virtual time and returns the responses since the last call.
func (f *fixture) wait(d time.Duration) (responses []any) {
	<-time.After(d)
	synctest.Wait()
	f.mu.Lock()
	defer f.mu.Unlock()
	responses, f.responses = f.responses, nil
	return responses
}

// wantRefusal returns the only response, which must refuse the request.
func (f *fixture) wantRefusal(responses []any, request messages.RequestID) messages.ShareRefused {
	f.t.Helper()
	if len(responses) != 1 {
		f.t.Errorf("want one refusal, got %+v", responses)
		return messages.ShareRefused{}
	}
	refused, ok := responses[0].(messages.ShareRefused)
	if !ok || refused.Request != request {
		f.t.Errorf("want a refusal of %s, got %+v", request, responses[0])
	}
	return refused
}

// wantShares fails the test unless there is one share for each of the requests n to n+count-1.
func (f *fixture) wantShares(responses []any, n, count int) {
	f.t.Helper()
	missing := map[messages.RequestID]bool{}
	for i := range count {
		missing[kmstest.Request(n+i)] = true
	}
	for _, response := range responses {
		signed, ok := response.(messages.Signed)
		if !ok || !missing[signed.Request] {
			f.t.Errorf("unexpected response %+v", response)
		}
		delete(missing, signed.Request)
	}
	if len(missing) > 0 {
		f.t.Errorf("%d of %d requests have no response", len(missing), count)
	}
}

func (f *fixture) factsOf(name messages.FactName) (facts []messages.Fact) {
	f.mu.Lock()
	defer f.mu.Unlock()
	for _, fact := range f.facts {
		if fact.Name == name {
			facts = append(facts, fact)
		}
	}
	return facts
}
