package request_test

import (
	"errors"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/asynkron/protoactor-go/actor"

	"kmsgateway/actors"
	"kmsgateway/actors/request"
	"kmsgateway/messages"
)

// increasingLatencies returns the states of three parties, each slower than the one before.
func increasingLatencies() []messages.PartyState {
	return []messages.PartyState{
		{Party: 1, Usable: true, P50: 5 * time.Millisecond, P95: 40 * time.Millisecond},
		{Party: 2, Usable: true, P50: 9 * time.Millisecond, P95: 60 * time.Millisecond},
		{Party: 3, Usable: true, P50: 90 * time.Millisecond, P95: 200 * time.Millisecond},
	}
}

func TestSlowPartyIsHedged(t *testing.T) {
	runTest(t, 2, 3, 1, func(t *testing.T, f *fixture) {
		f.states = increasingLatencies()
		f.parties[1].share = silent
		f.decrypt(1, budget)
		f.wait(259 * time.Millisecond)
		if got := f.requestedFrom(false, 0); !slices.Equal(got, []messages.PartyIndex{1, 2}) {
			t.Fatalf("requested from %v before the second is slow", got)
		}
		f.wait(time.Millisecond)
		f.wantSettled(1)
		if last := f.sent[2]; last.party != 3 || last.at != 260*time.Millisecond {
			t.Errorf("hedged by %s after %s", last.party, last.at)
		}
		if len(f.blames()) > 0 {
			t.Error("a slow party was blamed")
		}
	})
}

// If all responses are slow, hedges are sent later. Responses that arrive too late to count are
// measured too.
func TestLateResponsesDelayHedges(t *testing.T) {
	runTest(t, 2, 3, 1, func(t *testing.T, f *fixture) {
		f.states = increasingLatencies()
		f.parties[1].share = silent
		f.decrypt(1, budget)
		f.wait(time.Second)
		f.wantSettled(1)
		f.send(messages.Signed{Request: f.requested.Request, Party: 2, Epoch: 1,
			Kind: messages.ShareOfKeys})
		f.nextRequest()
		before := len(f.sent)
		f.decrypt(1, budget)
		f.wait(260 * time.Millisecond)
		if got := f.requestedFrom(false, before); len(got) != 2 {
			t.Errorf("requested from %v as early as if the last response had been fast", got)
		}
		f.wait(20 * time.Millisecond)
		if got := f.requestedFrom(false, before); len(got) != 3 {
			t.Errorf("requested from %v: the silent party is not replaced", got)
		}
	})
}

func TestAttemptEndsAtItsDeadline(t *testing.T) {
	for name, c := range map[string]struct {
		budget time.Duration
		after  time.Duration
		set    func(*fixture)
		code   messages.Code
		detail string
	}{
		"none left on arrival": {0, 0, func(*fixture) {}, messages.CodeDeadline, "ciphertexts"},
		"parties are silent": {time.Second, time.Second,
			func(f *fixture) { f.onlyHonest([]int{1}, silent) },
			messages.CodeBelowThreshold, "1 of 2 shares, waiting for [party-1 party-3]"},
		"aggregator is silent": {time.Second, time.Second,
			func(f *fixture) { f.aggregate = func(any) any { return nil } },
			messages.CodeDeadline, "aggregator"},
		"more than an attempt may have": {time.Hour, time.Minute,
			func(f *fixture) { f.onlyHonest(nil, silent) },
			messages.CodeBelowThreshold, "0 of 2 shares, waiting for [party-1 party-2 party-3]"},
	} {
		t.Run(name, func(t *testing.T) {
			runTest(t, 2, 3, 1, func(t *testing.T, f *fixture) {
				c.set(f)
				f.decrypt(1, c.budget)
				if c.after > 0 {
					f.wait(c.after - time.Millisecond)
					if len(f.deferrals()) > 0 {
						t.Fatalf("deferred early: %+v", f.deferrals())
					}
					f.wait(time.Millisecond)
				}
				d := f.deferrals()
				if len(d) != 1 || d[0].Code != c.code || !strings.Contains(d[0].Detail, c.detail) {
					t.Errorf("deferred %+v", d)
				}
				for _, a := range f.sent {
					left := c.budget - a.at
					if got := a.message.(messages.SignShare).Budget; got <= 0 || got > left {
						t.Errorf("party was given %s of %s", got, left)
					}
				}
			})
		})
	}
}

func TestLateShareCountsInTheNextAttempt(t *testing.T) {
	runTest(t, 2, 3, 1, func(t *testing.T, f *fixture) {
		f.onlyHonest([]int{0}, silent)
		f.decrypt(1, time.Second)
		f.wait(time.Second)
		f.send(f.parties[2].sign(f, f.sent[0].message.(messages.SignShare)))
		before := len(f.sent)
		f.decrypt(2, budget)
		f.wantSettled(1)
		if len(f.sent) != before {
			t.Error("parties were contacted although t shares were received")
		}
	})
}

func TestAttemptThatCannotStartIsDeferred(t *testing.T) {
	for name, c := range map[string]struct {
		set  func(*fixture)
		code messages.Code
	}{
		"unknown key": {func(f *fixture) { f.requested.Key[0] ^= 1 }, messages.CodeUnknownKey},
		"no such registration": {func(f *fixture) { f.fetchError = errors.New("no log") },
			messages.CodeCiphertextMissing},
		"chain is down": {func(f *fixture) { f.fetchError = messages.ChainUnavailable("read", nil) },
			messages.CodeChainUnavailable},
		"registration of another handle": {func(f *fixture) {
			f.registered[f.requested.Handles[0]] = f.registered[f.requested.Handles[1]]
		}, messages.CodeCiphertextMissing},
		"truncated ciphertext": {func(f *fixture) {
			r := f.registered[f.requested.Handles[0]]
			r.Ciphertext = r.Ciphertext[:messages.CiphertextHead-1]
			f.registered[f.requested.Handles[0]] = r
		}, messages.CodeCiphertextMissing},
		"too many handles": {func(f *fixture) {
			f.requested.Handles = make([]messages.Handle, messages.MaxHandles+1)
		}, messages.CodeMalformedInput},
		"a handle without a block": {func(f *fixture) {
			f.requested.RegisteredAt = f.requested.RegisteredAt[:1]
		}, messages.CodeMalformedInput},
		"invalid key": {func(f *fixture) { f.key.Threshold = 4 }, messages.CodeInternal},
	} {
		t.Run(name, func(t *testing.T) {
			runTest(t, 2, 3, 2, func(t *testing.T, f *fixture) {
				c.set(f)
				f.decrypt(1, budget)
				if d := f.deferrals(); len(d) != 1 || d[0].Code != c.code || d[0].Detail == "" {
					t.Errorf("deferred %+v, want %s", d, c.code)
				}
				if len(f.sent) > 0 {
					t.Error("a party was contacted")
				}
			})
		})
	}
}

// If one of two ciphertexts cannot be fetched, the next attempt fetches both.
func TestFailedFetchIsRepeatedByTheNextAttempt(t *testing.T) {
	runTest(t, 2, 3, 2, func(t *testing.T, f *fixture) {
		last := f.requested.Handles[1]
		found := f.registered[last]
		delete(f.registered, last)
		f.decrypt(1, budget)
		if d := f.deferrals(); len(d) != 1 || d[0].Code != messages.CodeCiphertextMissing {
			t.Fatalf("deferred %+v", d)
		}
		f.registered[last] = found
		f.decrypt(2, budget)
		f.wantSettled(1)
		if len(f.blames()) > 0 {
			t.Errorf("blamed %+v", f.blames())
		}
	})
}

func TestAggregatorErrorDefersTheRequest(t *testing.T) {
	for name, answer := range map[string]any{
		"overloaded":      &messages.GatewayError{Code: messages.CodeOverloaded},
		"blames no party": messages.Blamed{},
	} {
		t.Run(name, func(t *testing.T) {
			runTest(t, 2, 3, 1, func(t *testing.T, f *fixture) {
				f.aggregate = func(any) any {
					switch message := answer.(type) {
					case *messages.GatewayError:
						message.Request = f.requested.Request
						return message
					default:
						return messages.Blamed{Request: f.requested.Request}
					}
				}
				f.decrypt(1, budget)
				if len(f.deferrals()) != 1 {
					t.Fatalf("deferred %+v", f.deferrals())
				}
				f.aggregate = nil
				f.decrypt(2, budget)
				f.wantSettled(1)
				if len(f.sent) != 2 {
					t.Errorf("%d requests, want the two of the first attempt", len(f.sent))
				}
			})
		})
	}
}

func TestNewEpochNeedsNewShares(t *testing.T) {
	runTest(t, 2, 3, 1, func(t *testing.T, f *fixture) {
		f.onlyHonest([]int{0}, silent)
		f.decrypt(1, time.Second)
		f.wait(time.Second)
		late := f.parties[1].sign(f, f.sent[0].message.(messages.SignShare))
		old := f.committee
		f.reshare(2)
		f.decrypt(2, budget)
		f.wait(time.Second) // all three are contacted in the new epoch, one has responded
		f.send(late)        // correct, but of the previous epoch
		if len(f.settlements()) > 0 || len(f.blames()) > 0 {
			t.Errorf("settled %v, blamed %+v by a share of another epoch", f.settlements(), f.blames())
		}
		late = f.parties[1].sign(f, f.sent[len(f.sent)-1].message.(messages.SignShare))
		f.send(late)
		f.wantSettled(1)
		if !f.committee.Check() || !f.committee.Master().Equal(old.Master()) {
			t.Error("resharing changed the master key")
		}
	})
}

func TestClosedStopsTheActor(t *testing.T) {
	runTest(t, 2, 3, 1, func(t *testing.T, f *fixture) {
		f.onlyHonest(nil, silent)
		f.decrypt(1, budget)
		f.send(messages.Closed{Request: f.requested.Request})
		if h := f.requests.Health(); !strings.HasPrefix(h.Detail, "0 live") {
			t.Errorf("health %+v, want no live request", h)
		}
	})
}

func TestStopCancelsTheFetch(t *testing.T) {
	runTest(t, 2, 3, 1, func(t *testing.T, f *fixture) {
		f.fetchHangs = true
		f.decrypt(1, budget)
		if err := f.system.Root.StopFuture(f.pid).Wait(); err != nil {
			t.Fatal(err)
		}
		synctest.Wait() // a running worker would fail the synctest bubble
	})
}

func TestKind(t *testing.T) {
	runTest(t, 2, 3, 1, func(t *testing.T, f *fixture) {
		kind := f.requests.Kind()
		if kind.Name != actors.KindRequest || kind.Idle <= time.Minute || kind.Restarts < 1 {
			t.Errorf("kind %+v", kind)
		}
		invalid := f.system.Root.Spawn(actor.PropsFromProducer(func() actor.Actor {
			return kind.New("not a request id")
		}))
		f.system.Root.Send(invalid, messages.Decrypt{Attempt: 1, Budget: budget})
		if err := f.system.Root.PoisonFuture(invalid).Wait(); err != nil {
			t.Error(err)
		}
		if len(f.deferrals()) > 0 {
			t.Errorf("deferred %+v", f.deferrals())
		}
	})
}

func TestConfigErrorNamesTheMissingField(t *testing.T) {
	_, err := request.New(request.Config{})
	var gatewayError *messages.GatewayError
	if !errors.As(err, &gatewayError) || gatewayError.Code != messages.CodeConfig ||
		gatewayError.Field != "request.router" {
		t.Errorf("got %v", err)
	}
}

// Requests to all parties are lost, as messages between nodes can be. The next Decrypt repeats them
// within the same attempt.
func TestLostRequestsAreRepeated(t *testing.T) {
	runTest(t, 2, 3, 1, func(t *testing.T, f *fixture) {
		f.onlyHonest(nil, silent)
		f.decrypt(1, budget)
		f.wait(time.Second)
		before := len(f.sent)
		f.onlyHonest([]int{0, 1, 2}, nil)
		f.wait(time.Second)
		if len(f.sent) != before {
			t.Fatal("repeated without a new Decrypt")
		}
		f.decrypt(2, budget)
		f.wantSettled(1)
		if d := f.deferrals(); len(d) > 0 {
			t.Errorf("deferred %+v", d)
		}
	})
}

// A node that fails repeatedly causes a new Decrypt each time. One party signed before a denial was
// removed, another after it, and the third is silent: only a new attempt contacts the first again.
func TestExtendedAttemptsEndEventually(t *testing.T) {
	runTest(t, 2, 3, 1, func(_ *testing.T, f *fixture) {
		f.deny(0, f.parties[0])
		f.parties[2].share = silent
		f.decrypt(1, budget)
		f.wait(time.Second)
		f.parties[0].denies = nil
		for attempt := uint32(2); attempt < 20 && len(f.settlements()) == 0; attempt++ {
			f.decrypt(attempt, budget)
			f.wait(budget / 2)
		}
		f.wantSettled(1)
	})
}

// One party refuses because the event is not final yet, and another is silent, so the attempt stays
// active. The next Decrypt repeats the request to the first.
func TestTransientRefusalIsRepeatedWithinTheAttempt(t *testing.T) {
	runTest(t, 2, 3, 1, func(t *testing.T, f *fixture) {
		f.parties[1].share = refuseWith(messages.CodeEventNotFinal)
		f.parties[2].share = silent
		f.decrypt(1, budget)
		f.wait(time.Second)
		f.parties[1].share = nil
		f.decrypt(2, budget)
		f.wait(time.Second)
		f.wantSettled(1)
	})
}

// While gas costs more than was paid, no transaction includes the settlement. It is repeated, but
// after a minute it no longer occupies a place at the dispatcher.
func TestUnsettledRequestFreesItsPlace(t *testing.T) {
	runTest(t, 2, 3, 1, func(t *testing.T, f *fixture) {
		f.decrypt(1, budget)
		f.wait(30 * time.Second)
		f.decrypt(2, budget)
		if d := f.deferrals(); len(d) > 0 {
			t.Errorf("deferred at once: %+v", d)
		}
		f.wait(30 * time.Second)
		f.decrypt(3, budget)
		f.wantSettled(3)
		if d := f.deferrals(); len(d) != 1 || d[0].Attempt != 3 {
			t.Errorf("deferred %+v", d)
		}
	})
}

// So many parties are blamed that the others are no quorum.
func TestRepairedPartiesAreRequestedAgain(t *testing.T) {
	runTest(t, 2, 3, 1, func(t *testing.T, f *fixture) {
		for _, m := range f.parties[:2] {
			m.share = func(f *fixture, message messages.SignShare) any { return withTorsion(m.sign(f, message)) }
		}
		f.decrypt(1, budget)
		if d := f.deferrals(); len(d) != 1 || len(f.blames()) != 2 {
			t.Fatalf("deferred %+v, blamed %+v", d, f.blames())
		}
		f.onlyHonest([]int{0, 1, 2}, nil)
		f.decrypt(2, budget)
		f.wantSettled(1)
	})
}
