package kms_test

import (
	"bytes"
	"context"
	"slices"
	"strings"
	"testing"
	"time"

	"kmsgateway/actors/kms"
	"kmsgateway/actors/kms/kmstest"
	"kmsgateway/messages"
)

const ms = time.Millisecond

func TestScriptedPartyPassesTheClientSuite(t *testing.T) {
	kmstest.Suite(t, func(_ *testing.T, party *kmstest.Party) kms.Client { return party })
}

func TestProxyReportsEveryFaultOfAScriptedParty(t *testing.T) {
	kmstest.Faults(t, func(_ *testing.T, party *kmstest.Party) kms.Client { return party })
}

func TestProxyBatchesRequests(t *testing.T) {
	runTest(t, nil, func(t *testing.T, f *fixture) {
		one := f.parties["one"]
		one.Delay(10 * ms)
		wantCalls := func(when string, sizes ...int) {
			t.Helper()
			var got []int
			for _, call := range one.Calls() {
				got = append(got, len(call.Requests))
			}
			if !slices.Equal(got, sizes) {
				t.Errorf("%s: calls with %v requests, want %v", when, got, sizes)
			}
		}
		f.send(shares(1, 0, 1)...)
		answers := f.wait(0)
		wantCalls("a single request", 1)
		f.send(shares(1, 1, 10)...)
		answers = append(answers, f.wait(1*ms)...)
		wantCalls("while a call is in flight", 1)
		answers = append(answers, f.wait(1*ms)...)
		wantCalls("after 2 ms", 1, 10)
		f.send(shares(1, 11, 128)...)
		answers = append(answers, f.wait(0)...)
		wantCalls("full batches", 1, 10, 64, 64)
		f.wantShares(append(answers, f.wait(10*ms)...), 0, 139)
		if slices.Sort(f.together); !slices.Equal(f.together, []int{1, 10, 64, 64}) { // three end at once
			t.Errorf("the answers left in messages of %v, want one for each call", f.together)
		}
	})
}

func TestProxySendsABurstInAtMostTwoCalls(t *testing.T) {
	runTest(t, nil, func(t *testing.T, f *fixture) {
		f.parties["one"].Delay(10 * ms)
		f.send(shares(1, 0, 50)...)
		f.wantShares(f.wait(20*ms), 0, 50)
		if calls := len(f.parties["one"].Calls()); calls > 2 {
			t.Errorf("a burst of 50 requests took %d calls", calls)
		}
	})
}

func TestProxyLimitsCallsInFlightAndQueuedRequests(t *testing.T) {
	runTest(t, nil, func(t *testing.T, f *fixture) {
		const queued, calls = 4096, 8
		f.parties["one"].Delay(time.Second)
		f.fillCalls()
		f.send(shares(1, fullCalls, queued+1)...)
		refused := f.wantRefusal(f.wait(ms), kmstest.Request(fullCalls+queued))
		if refused.Code != messages.CodeOverloaded {
			t.Errorf("the request beyond the limit: %+v", refused)
		}
		f.wantShares(f.wait(time.Minute), 0, fullCalls+queued)
		if got := f.parties["one"].MaxInFlight(); got != calls {
			t.Errorf("%d concurrent calls, want the limit of %d", got, calls)
		}
	})
}

// One slow request must not delay the responses to the others of its call.
func TestProxyRepeatsRequestsThatAreInWork(t *testing.T) {
	runTest(t, nil, func(t *testing.T, f *fixture) {
		one := f.parties["one"]
		one.Delay(10 * ms)
		f.send(shares(1, 0, 1)...)
		f.wait(0)
		one.Slow(3)
		f.send(shares(1, 1, 5)...)
		got := f.wait(12 * ms)
		if len(got) != 5 {
			t.Errorf("%d responses, want all but one", len(got))
		}
		f.wantShares(append(got, f.wait(30*ms)...), 0, 6)
		if calls := len(one.Calls()); calls != 3 {
			t.Errorf("%d calls, want one more for the slow request", calls)
		}
	})
}

func TestProxyRefusesInvalidResponsesToShareRequests(t *testing.T) {
	rows := []struct {
		fault  kmstest.Fault
		code   messages.Code
		detail string
	}{
		{kmstest.Silent, messages.CodeDeadline, ""},
		{kmstest.Unreachable, messages.CodePartyUnreachable, "refused"},
		{kmstest.Refusing, messages.CodeEventNotFinal, "block 9, final 8"},
		{kmstest.Empty, messages.CodePartyGarbage, "neither shares nor a refusal"},
		{kmstest.AlwaysInWork, messages.CodePartyGarbage, "left for later"},
		{kmstest.TooFew, messages.CodePartyGarbage, "0 answers to 1 requests"},
		{kmstest.TooMany, messages.CodePartyGarbage, "2 answers to 1 requests"},
		{kmstest.FewShares, messages.CodePartyGarbage, "1 shares for 2 inputs"},
		{kmstest.OtherRequest, messages.CodePartyGarbage, "another request"},
		{kmstest.OtherParty, messages.CodePartyGarbage, "party-2"},
		{kmstest.OtherEpoch, messages.CodePartyGarbage, "epoch 3, requested 2"},
		{kmstest.OtherRefusal, messages.CodePartyGarbage, "another request"},
	}
	for _, row := range rows {
		t.Run(string(row.fault), func(t *testing.T) {
			runTest(t, nil, func(t *testing.T, f *fixture) {
				f.parties["one"].Fail(row.fault)
				f.send(kmstest.SignShare(4, 1, 2))
				refused := f.wantRefusal(f.wait(11*time.Second), kmstest.Request(4))
				if refused.Code != row.code || refused.Party != 1 ||
					!strings.Contains(refused.Detail, row.detail) {
					t.Errorf("got %+v", refused)
				}
				denied := f.factsOf(messages.FactShareDenied)
				if len(denied) != 1 || denied[0].Code != row.code || denied[0].Party != 1 ||
					denied[0].Region != "eu" || denied[0].Request != kmstest.Request(4) {
					t.Errorf("published %+v", denied)
				}
			})
		})
	}
}

func TestProxyChecksAttestationsAgainstTheirRequest(t *testing.T) {
	rows := []struct {
		fault kmstest.Fault
		code  messages.Code
	}{
		{kmstest.Silent, messages.CodeDeadline},
		{kmstest.Unreachable, messages.CodePartyUnreachable},
		{kmstest.Refusing, messages.CodeEventNotFinal},
		{kmstest.Empty, messages.CodePartyGarbage},
		{kmstest.OtherRequest, messages.CodePartyGarbage},
		{kmstest.OtherParty, messages.CodePartyGarbage},
		{kmstest.OtherEpoch, messages.CodePartyGarbage},
		{kmstest.OtherDigest, messages.CodePartyGarbage},
		{kmstest.OtherRefusal, messages.CodePartyGarbage},
	}
	for _, row := range rows {
		t.Run(string(row.fault), func(t *testing.T) {
			runTest(t, nil, func(t *testing.T, f *fixture) {
				f.parties["one"].Fail(row.fault)
				f.send(kmstest.SignOutcomes(4, 1))
				refused := f.wantRefusal(f.wait(11*time.Second), kmstest.Request(4))
				if refused.Code != row.code || refused.Party != 1 {
					t.Errorf("got %+v", refused)
				}
			})
		})
	}
	t.Run("correct", func(t *testing.T) {
		runTest(t, nil, func(t *testing.T, f *fixture) {
			f.send(kmstest.SignOutcomes(4, 1))
			got := f.wait(ms)
			if len(got) != 1 {
				t.Fatalf("got %+v", got)
			}
			if signed, ok := got[0].(messages.Signed); !ok || signed.Request != kmstest.Request(4) {
				t.Errorf("got %+v", got[0])
			}
		})
	})
}

func TestProxyPublishesTheEvidenceOfSignedShares(t *testing.T) {
	runTest(t, nil, func(t *testing.T, f *fixture) {
		f.parties["one"].Delay(30 * ms)
		f.send(kmstest.SignShare(4, 1, 2))
		got := f.wait(time.Second)
		f.wantShares(got, 4, 1)
		facts := f.factsOf(messages.FactShareReceived)
		if len(facts) != 1 {
			t.Fatalf("published %+v", facts)
		}
		fact := facts[0]
		if fact.Request != kmstest.Request(4) || fact.Party != 1 || fact.Region != "eu" ||
			fact.Count != 2 || fact.Took != 30*ms || len(fact.Evidence) != 64 ||
			!bytes.Equal(fact.Evidence, got[0].(messages.Signed).Signature) {
			t.Errorf("published %+v", fact)
		}
	})
}

func TestSlowPartyDoesNotDelayAnother(t *testing.T) {
	runTest(t, nil, func(t *testing.T, f *fixture) {
		f.parties["one"].Fail(kmstest.Silent)
		f.send(shares(1, 0, 1000)...)
		f.send(shares(2, 5000, 100)...)
		f.wantShares(f.wait(5*ms), 5000, 100)
	})
}

func TestProxyRespectsTheBudgetOfARequest(t *testing.T) {
	runTest(t, nil, func(t *testing.T, f *fixture) {
		f.parties["one"].Delay(300 * ms)
		f.fillCalls() // for 300 ms
		short, long := kmstest.SignShare(1000, 1, 1), kmstest.SignShare(1001, 1, 1)
		short.Budget, long.Budget = 200*ms, 10*time.Second
		f.send(short, long)
		f.wait(time.Second)
		late := f.factsOf(messages.FactShareDenied)
		if len(late) != 1 || late[0].Code != messages.CodeDeadline || late[0].Request != short.Request {
			t.Errorf("published %+v", late)
		}
		calls := f.parties["one"].Calls()
		last := calls[len(calls)-1].Requests
		long.Budget = 9700 * ms
		if len(last) != 1 || last[0].Asked() != long.Ask {
			t.Errorf("the party received %+v", last)
		}

		f.parties["one"].Fail(kmstest.Silent)
		request := kmstest.SignShare(2000, 1, 1)
		request.Budget = 100 * ms
		began := time.Now()
		f.send(request)
		if refused := f.wantRefusal(f.wait(200*ms), request.Request); refused.Code != messages.CodeDeadline {
			t.Errorf("got %+v", refused)
		}
		if took := f.at[len(f.at)-1].Sub(began); took > 103*ms {
			t.Errorf("a budget of 100 ms took %s", took)
		}
	})
}

func TestProxyDoesNotSendMalformedRequests(t *testing.T) {
	rows := map[string]func(*messages.SignShare){
		"no inputs":     func(r *messages.SignShare) { r.Inputs = nil },
		"many inputs":   func(r *messages.SignShare) { r.Inputs = make([]messages.InputHint, 17) },
		"no epoch":      func(r *messages.SignShare) { r.Epoch = 0 },
		"another party": func(r *messages.SignShare) { r.Party = 2 },
		"no chain":      func(r *messages.SignShare) { r.Request.Chain = 0 },
	}
	for name, change := range rows {
		t.Run(name, func(t *testing.T) {
			runTest(t, nil, func(t *testing.T, f *fixture) {
				f.parties["one"].Delay(ms)
				bad := kmstest.SignShare(1, 1, 1)
				change(&bad)
				f.root.RequestWithCustomSender(f.proxies[1], bad, f.client)
				f.send(shares(1, 5, 2)...)
				if refused := f.wantRefusal(f.wait(0), bad.Request); refused.Code != messages.CodeMalformedInput {
					t.Errorf("got %+v", refused)
				}
				f.wantShares(f.wait(5*ms), 5, 2)
			})
		})
	}
}

func TestProxyReportsWhyItHasNoClient(t *testing.T) {
	prepare := func(f *fixture) {
		f.config.Client = func(messages.PartyInfo) (kms.Client, error) {
			return nil, messages.BadConfig("tls.ca", "no CA")
		}
	}
	runTest(t, prepare, func(t *testing.T, f *fixture) {
		f.send(kmstest.SignShare(1, 1, 1))
		refused := f.wantRefusal(f.wait(3*ms), kmstest.Request(1))
		if refused.Code != messages.CodePartyUnreachable || !strings.Contains(refused.Detail, "tls.ca") {
			t.Errorf("got %+v", refused)
		}
	})
}

func TestStoppingProxyRefusesQueuedRequests(t *testing.T) {
	runTest(t, nil, func(t *testing.T, f *fixture) {
		f.parties["one"].Fail(kmstest.Silent)
		f.fillCalls()
		f.send(shares(1, fullCalls, 3)...)
		f.wait(3 * ms)
		began := time.Now()
		if err := f.root.StopFuture(f.proxies[1]).Wait(); err != nil {
			t.Fatal(err)
		}
		got := f.wait(0)
		if len(got) != 3 || time.Since(began) > 0 {
			t.Fatalf("%d responses after %s", len(got), time.Since(began))
		}
		for _, answer := range got {
			if answer.(messages.ShareRefused).Code != messages.CodeShuttingDown {
				t.Errorf("got %+v", answer)
			}
		}
		delete(f.proxies, 1)
	})
}

func TestProxyContinuesAfterAPanic(t *testing.T) {
	prepare := func(f *fixture) {
		publish := f.config.Publish
		f.config.Publish = func(ctx context.Context, fact messages.Fact) {
			if fact.Request == kmstest.Request(13) {
				panic("test")
			}
			publish(ctx, fact)
		}
	}
	runTest(t, prepare, func(t *testing.T, f *fixture) {
		f.send(kmstest.SignShare(13, 1, 1))
		f.wait(5 * ms)
		f.send(shares(1, 20, 2)...)
		f.wantShares(f.wait(5*ms), 20, 2)
	})
}
