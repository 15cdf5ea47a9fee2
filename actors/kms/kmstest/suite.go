package kmstest

import (
	"bytes"
	"context"
	"errors"
	"reflect"
	"sync"
	"testing"
	"time"

	"kmsgateway/actors/kms"
	"kmsgateway/messages"
)

// Factory returns a client of the scripted party. It cleans up when the test ends.
type Factory func(t *testing.T, party *Party) kms.Client

// timeout limits every operation of the suites that should be prompt.
const timeout = 10 * time.Second

// Suite tests the contract of kms.Client.
func Suite(t *testing.T, connect Factory) {
	rows := []struct {
		name string
		test func(t *testing.T, party *Party, client kms.Client)
	}{
		{"answers every request in order", suiteOrder},
		{"supports a full batch", suiteFull},
		{"answers requests of each type", suiteTypes},
		{"returns a canary", suiteCanary},
		{"returns refusals", suiteRefusals},
		{"returns invalid shares of the right format", suiteWrongShare},
		{"returns when its context is cancelled", suiteCancel},
		{"returns at the deadline", suiteDeadline},
		{"reports an unreachable party and recovers", suiteUnreachable},
		{"supports concurrent calls", suiteConcurrent},
		{"supports MaxCalls concurrent calls", suiteMaxCalls},
	}
	for _, row := range rows {
		t.Run(row.name, func(t *testing.T) {
			party := NewParty(3)
			row.test(t, party, connect(t, party))
		})
	}
}

func suiteOrder(t *testing.T, _ *Party, client kms.Client) {
	var requests []messages.PartyRequest
	for n := range 5 {
		requests = append(requests, SignShare(n, 3, n+1))
	}
	wantAnswers(t, client, requests...)
}

// suiteFull sends the largest batch of a proxy in one call.
func suiteFull(t *testing.T, party *Party, client kms.Client) {
	var requests []messages.PartyRequest
	for n := range messages.MaxBatch {
		requests = append(requests, SignShare(n, 3, messages.MaxHandles))
	}
	wantAnswers(t, client, requests...)
	if got := party.Calls(); len(got) != 1 || len(got[0].Requests) != messages.MaxBatch {
		t.Errorf("the party received %d calls", len(got))
	}
}

func suiteTypes(t *testing.T, party *Party, client kms.Client) {
	for n, request := range []messages.PartyRequest{SignShare(1, 3, 2), SignOutcomes(2, 3),
		SignUserShares(3, 3), DecryptSum(4, 3), SignReadShares(5, 3), SignTime(6, 3)} {
		wantAnswers(t, client, request)
		if got := party.Calls(); len(got) != n+1 || !reflect.DeepEqual(got[n].Requests,
			[]messages.PartyRequest{request}) {
			t.Errorf("the party received %+v", got[n:])
		}
	}
}

func suiteRefusals(t *testing.T, party *Party, client kms.Client) {
	party.Fail(Refusing)
	for _, requests := range [][]messages.PartyRequest{{SignShare(1, 3, 1), SignShare(2, 3, 1)},
		{SignOutcomes(1, 3)}, {SignUserShares(1, 3)}, {DecryptSum(1, 3)}, {SignTime(1, 3)}} {
		answers, err := client.Ask(withTimeout(t), requests...)
		if err != nil || len(answers) != len(requests) {
			t.Fatalf("got %+v, %v", answers, err)
		}
		for i, answer := range answers {
			if answer.Refused == nil || answer.Refused.Code != messages.CodeEventNotFinal ||
				answer.Refused.Request != requests[i].Asked().Request ||
				answer.Refused.Detail != "block 9, final 8" {
				t.Errorf("answer %d is %+v", i, answer)
			}
		}
	}
}

// suiteWrongShare checks that a client does not verify shares: the aggregator needs wrong ones as
// evidence.
func suiteWrongShare(t *testing.T, party *Party, client kms.Client) {
	party.Fail(WrongShare)
	request := SignShare(1, 3, 1)
	answers, err := client.Ask(withTimeout(t), request)
	if err != nil || len(answers) != 1 || answers[0].Signed == nil ||
		bytes.Equal(answers[0].Signed.Shares[0], Signed(request).Shares[0]) {
		t.Errorf("got %+v, %v", answers, err)
	}
}

func suiteCancel(t *testing.T, party *Party, client kms.Client) {
	party.Fail(Silent)
	ctx, cancel := context.WithCancel(withTimeout(t))
	returned := make(chan error)
	go func() {
		_, err := client.Ask(ctx, SignShare(1, 3, 1))
		returned <- err
	}()
	if err := party.Await(ctx, 1); err != nil {
		t.Fatal(err)
	}
	cancel()
	if err := <-returned; !errors.Is(err, context.Canceled) {
		t.Errorf("got %v", err)
	}
}

// suiteDeadline uses a deadline far below the client's own timeouts. The client must work
// afterwards.
func suiteDeadline(t *testing.T, party *Party, client kms.Client) {
	party.Fail(Silent)
	ctx, cancel := context.WithTimeout(withTimeout(t), 50*time.Millisecond)
	defer cancel()
	_, err := client.Ask(ctx, SignShare(1, 3, 1))
	if !errors.Is(err, context.DeadlineExceeded) && messages.CodeOf(err) != messages.CodeDeadline {
		t.Errorf("got %v", err)
	}
	party.Fail("")
	wantAnswers(t, client, SignShare(2, 3, 1))
}

func suiteUnreachable(t *testing.T, party *Party, client kms.Client) {
	party.Fail(Unreachable)
	_, err := client.Ask(withTimeout(t), SignShare(1, 3, 1))
	if messages.CodeOf(err) != messages.CodePartyUnreachable {
		t.Errorf("shares: got %v", err)
	}
	_, err = client.Ask(withTimeout(t), SignOutcomes(1, 3))
	if messages.CodeOf(err) != messages.CodePartyUnreachable {
		t.Errorf("outcomes: got %v", err)
	}
	party.Fail("")
	wantAnswers(t, client, SignShare(2, 3, 1))
}

func suiteConcurrent(t *testing.T, _ *Party, client kms.Client) {
	var group sync.WaitGroup
	for n := range 16 {
		group.Go(func() { wantAnswers(t, client, SignShare(n, 3, 2)) })
	}
	group.Wait()
}

func suiteMaxCalls(t *testing.T, party *Party, client kms.Client) {
	party.Fail(Silent)
	ctx, cancel := context.WithCancel(withTimeout(t))
	var group sync.WaitGroup
	for n := range kms.MaxCalls {
		group.Go(func() {
			_, err := client.Ask(ctx, SignShare(n, 3, 1))
			if !errors.Is(err, context.Canceled) {
				t.Errorf("call %d: %v", n, err)
				cancel()
			}
		})
	}
	if err := party.Await(ctx, kms.MaxCalls); err != nil {
		t.Errorf("the party received %d calls of %d", len(party.Calls()), kms.MaxCalls)
	}
	cancel()
	group.Wait()
}

// wantAnswers sends requests in one call and checks every answer.
func wantAnswers(t *testing.T, client kms.Client, requests ...messages.PartyRequest) {
	t.Helper()
	answers, err := client.Ask(withTimeout(t), requests...)
	if err != nil || len(answers) != len(requests) {
		t.Errorf("%d answers to %d requests, %v", len(answers), len(requests), err)
		return
	}
	for i, request := range requests {
		want, got := Signed(request), answers[i].Signed
		if got == nil || answers[i].Refused != nil {
			t.Errorf("answer %d is not signed: %+v", i, answers[i])
			continue
		}
		want.Identity = got.Identity // from the party's certificate, if it has one
		if !reflect.DeepEqual(*got, want) {
			t.Errorf("answer %d is %+v, want %+v", i, *got, want)
		}
	}
}

// withTimeout returns a context that keeps the test from hanging.
func withTimeout(t *testing.T) context.Context {
	ctx, cancel := context.WithTimeout(t.Context(), timeout)
	t.Cleanup(cancel)
	return ctx
}
