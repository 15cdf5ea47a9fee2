package chain_test

import (
	"context"
	"errors"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"go.uber.org/goleak"

	"kmsgateway/actors/chain"
	"kmsgateway/actors/chain/chaintest"
	"kmsgateway/messages"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

var ownSender, otherSender = messages.Address{1}, messages.Address{2}

// setupFor returns a harness setup over a chain.
func setupFor(c *chaintest.Chain) chaintest.Setup {
	return chaintest.Setup{Source: c, TxSender: c.TxSender(ownSender), Start: chaintest.Start}
}

func request(t testing.TB, c *chaintest.Chain, requests, handles int) {
	t.Helper()
	if err := c.Request(requests, handles); err != nil {
		t.Fatal(err)
	}
}

func tip(t testing.TB, c *chaintest.Chain) messages.Height {
	t.Helper()
	got, err := c.Tip(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	return got.Latest
}

func numbers(all []messages.Requested) (n []uint64) {
	for _, one := range all {
		n = append(n, one.Request.Number)
	}
	return n
}

func entriesOf[T messages.Entry](ledger *chaintest.Ledger) (found []T) {
	for _, entry := range ledger.Entries() {
		if typed, ok := entry.(T); ok {
			found = append(found, typed)
		}
	}
	return found
}

// awaitGrade polls until health reports a grade, which may lag behind the published facts.
func awaitGrade(t *testing.T, health func() messages.Health, want messages.Grade) string {
	t.Helper()
	for deadline := time.Now().Add(20 * time.Second); time.Now().Before(deadline); {
		if got := health(); got.Grade == want {
			return got.Detail
		}
		<-time.After(time.Millisecond)
	}
	t.Fatalf("health stays %+v, want %s", health(), want)
	return ""
}

func TestFiftyRequestsInOneBlockAreAdmitted(t *testing.T) {
	c := chaintest.NewChain()
	harness := chaintest.NewHarness(t, setupFor(c))
	request(t, c, 50, 1)
	c.Mine(1)
	admitted := harness.AwaitAdmitted(t, tip(t, c))
	for i, one := range admitted {
		if one.Request.Number != uint64(i+1) || one.Log.Block != admitted[0].Log.Block {
			t.Fatalf("admitted %d: %+v", i, one)
		}
	}
	harness.Facts.AwaitFact(t, messages.FactBlockScanned, 1)
	if seen := harness.Facts.Of(messages.FactRequestSeen); len(admitted) != 50 || len(seen) != 50 {
		t.Errorf("admitted %d, seen %d", len(admitted), len(seen))
	}
	var events []int
	for _, entry := range entriesOf[messages.Admit](harness.Ledger) {
		events = append(events, len(entry.Events))
	}
	if !slices.Contains(events, 50) {
		t.Errorf("entries hold %v events", events)
	}
}

func TestGapInRequestNumbersHaltsTheListener(t *testing.T) {
	c := chaintest.NewChain()
	omit := func(e messages.Event) bool {
		return e.Requested != nil &&
			e.Requested.Request.Number == 3
	}
	c.Omit(omit)
	request(t, c, 5, 1)
	c.Mine(1)
	harness := chaintest.NewHarness(t, setupFor(c))
	halt := harness.Facts.AwaitFact(t, messages.FactChainHalted, 1)
	if halt.Code != messages.CodeChainInconsistent || !strings.Contains(halt.Detail, "request 4") {
		t.Errorf("alarm: %+v", halt)
	}
	awaitGrade(t, harness.Listener.Health, messages.Down)
	if got := harness.Admitted(); len(got) != 0 {
		t.Errorf("admitted %v around the gap", numbers(got))
	}
	c.Omit(nil) // another endpoint returns all logs
	if got := harness.AwaitAdmitted(t, tip(t, c)); !slices.Equal(numbers(got),
		[]uint64{1, 2, 3, 4, 5}) {
		t.Errorf("then admitted %v", numbers(got))
	}
	awaitGrade(t, harness.Listener.Health, messages.Healthy)
	if alarms := harness.Facts.Of(messages.FactChainHalted); len(alarms) != 1 {
		t.Errorf("%d alarms of one halt", len(alarms))
	}
}

// pausedSource delays the result of each scan until proceed.
type pausedSource struct {
	chain.Source
	scanned chan<- struct{}
	proceed <-chan struct{}
}

func (l pausedSource) Scan(ctx context.Context, from, to messages.Height) (
	chain.BlockRange, error) {
	blocks, err := l.Source.Scan(ctx, from, to)
	l.scanned <- struct{}{}
	<-l.proceed
	return blocks, err
}

func TestConcurrentAdmitByAnotherLeaderIsNoGap(t *testing.T) {
	c := chaintest.NewChain()
	request(t, c, 5, 1)
	c.Mine(1)
	scanned, proceed := make(chan struct{}, 10), make(chan struct{})
	setup := setupFor(c)
	setup.Source, setup.Ledger = pausedSource{c, scanned, proceed}, chaintest.NewLedger()
	slow := chaintest.NewHarness(t, setup)
	<-scanned
	setup.Source = c
	chaintest.NewHarness(t, setup).AwaitAdmitted(t, tip(t, c))
	close(proceed)
	if detail := awaitGrade(t, slow.Listener.Health, messages.Degraded); !strings.Contains(detail,
		"another leader") {
		t.Errorf("health: %s", detail)
	}
	if alarms := slow.Facts.Of(messages.FactChainHalted); len(alarms) != 0 {
		t.Errorf("alarm: %+v", alarms)
	}
	slow.Wake()
	awaitGrade(t, slow.Listener.Health, messages.Healthy)
}

func TestScanWidthIsHalvedOnErrors(t *testing.T) {
	c := chaintest.NewChain()
	for range 10 {
		request(t, c, 2, 1)
		c.Mine(13)
	}
	var widest, calls atomic.Int64
	c.Fault(func(_ context.Context, call chaintest.Call) error {
		width := int64(call.To-call.From) + 1
		if call.Op != "Scan" {
			return nil
		}
		calls.Add(1)
		if width > 5 {
			return messages.ChainUnavailable("scan", errors.New("response too large"))
		}
		widest.Store(max(widest.Load(), width))
		return nil
	})
	harness := chaintest.NewHarness(t, setupFor(c))
	if got := harness.AwaitAdmitted(t, tip(t, c)); len(got) != 20 {
		t.Errorf("admitted %d", len(got))
	}
	if widest.Load() < 3 || calls.Load() > 150 {
		t.Errorf("%d calls, the widest that worked took %d blocks", calls.Load(), widest.Load())
	}
}

func TestUnreachableEndpointIsReportedAndRetried(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := chaintest.NewChain()
		request(t, c, 1, 1)
		c.Mine(1)
		dead := func(context.Context, chaintest.Call) error {
			return messages.ChainUnavailable("call", errors.New("connection refused"))
		}
		c.Fault(dead)
		setup := setupFor(c)
		setup.Poll = time.Second
		harness := chaintest.NewHarness(t, setup)
		synctest.Wait()
		if h := harness.Listener.Health(); h.Grade != messages.Degraded ||
			!strings.Contains(h.Detail, "connection refused") {
			t.Errorf("health: %+v", h)
		}
		c.Fault(nil)
		<-time.After(time.Second)
		synctest.Wait()
		if got := harness.Admitted(); len(got) != 1 ||
			harness.Listener.Health().Grade != messages.Healthy {
			t.Errorf("a poll later: %d admitted, %+v", len(got), harness.Listener.Health())
		}
	})
}

func TestUndecodableLogIsQuarantined(t *testing.T) {
	c := chaintest.NewChain()
	harness := chaintest.NewHarness(t, setupFor(c))
	request(t, c, 1, 1)
	c.Garble()
	request(t, c, 1, 1)
	c.Mine(1)
	if got := harness.AwaitAdmitted(t, tip(t, c)); !slices.Equal(numbers(got), []uint64{1, 2}) {
		t.Errorf("admitted %v", numbers(got))
	}
	fact := harness.Facts.AwaitFact(t, messages.FactLogQuarantined, 1)
	if fact.Block.Number != tip(t, c) || !strings.Contains(fact.Detail, "log 1: unknown event") {
		t.Errorf("quarantined: %+v", fact)
	}
}

func TestListenerStopsAtTheFinalBlock(t *testing.T) {
	for _, row := range []struct {
		name     string
		finality chain.Finality
		behind   messages.Height
	}{
		{"finalized", chain.Finalized(), 8}, {"safe", chain.Safe(), 4},
		{"latest", chain.Confirmations(0), 0}, {"three confirmations", chain.Confirmations(3), 3},
	} {
		c := chaintest.NewChain()
		c.Mine(20)
		setup := setupFor(c)
		setup.Finality = row.finality
		harness := chaintest.NewHarness(t, setup)
		want := tip(t, c) - row.behind
		harness.AwaitAdmitted(t, want)
		harness.Stop(t)
		if got := harness.Ledger.Cursor().Number; got != want {
			t.Errorf("%s: cursor at %d, want %d", row.name, got, want)
		}
		if got := harness.Ledger.Final(); got > tip(t, c)-8 {
			t.Errorf("%s: final is %d", row.name, got)
		}
	}
}

func TestMissingNoncesDoNotBlockAdmission(t *testing.T) {
	c := chaintest.NewChain()
	harness := chaintest.NewHarness(t, setupFor(c))
	request(t, c, 1, 1)
	c.Mine(1)
	requested := harness.AwaitAdmitted(t, tip(t, c))
	harness.Settle(c.Settlement(requested[0]))
	harness.AwaitSent(t, 1)
	c.Fault(func(_ context.Context, call chaintest.Call) error {
		if call.Op == "Nonces" {
			return messages.ChainUnavailable("read nonces", errors.New("state is pruned"))
		}
		return nil
	})
	c.Mine(1)
	harness.AwaitClosed(t, 1)
	if detail := awaitGrade(t, harness.Listener.Health, messages.Degraded); !strings.Contains(detail,
		"state is pruned") {
		t.Errorf("health: %s", detail)
	}
	if open := harness.Ledger.Journal(); len(open) != 1 {
		t.Fatalf("%d nonces are open", len(open))
	}
	c.Fault(nil)
	harness.Wake() // without a new block
	awaitGrade(t, harness.Listener.Health, messages.Healthy)
	if open := harness.Ledger.Journal(); len(open) != 0 {
		t.Errorf("nonce %d is still open", open[0].Nonce)
	}
}

// The ledger never forgets an account that paid, and an entry holds the nonces of 256.
func TestNoncesOfManyAccountsNeedSeveralEntries(t *testing.T) {
	c := chaintest.NewChain()
	harness := chaintest.NewHarness(t, setupFor(c))
	for i := range messages.MaxNonces + 1 {
		sender := c.TxSender(messages.Address{1, byte(i >> 8), byte(i)})
		tx, err := sender.Sign(chain.UnsignedTx{})
		if err != nil {
			t.Fatal(err)
		}
		if err := harness.Ledger.Propose(t.Context(),
			messages.Send{Sender: sender.Sender(), Tx: tx.Tx, Hash: tx.Hash}); err != nil {
			t.Fatal(err)
		}
		if err := sender.Broadcast(t.Context(), tx.Tx); err != nil {
			t.Fatal(err)
		}
	}
	c.Mine(1)
	harness.Wake()
	harness.Facts.Await(t, "all nonces end", func() bool { return len(harness.Ledger.Journal()) == 0 })
	if got, want := harness.Ledger.Cursor().Number, tip(t, c); got != want {
		t.Errorf("cursor at %d, want %d", got, want)
	}
}

// A chain that does not respond blocks a worker, never the mailbox.
func TestActorsStopWhileChainCallsHang(t *testing.T) {
	c := chaintest.NewChain()
	request(t, c, 1, 1)
	c.Mine(1)
	harness := chaintest.NewHarness(t, setupFor(c))
	requested := harness.AwaitAdmitted(t, tip(t, c))
	hanging := make(chan string, 8)
	var started, returned atomic.Int64 // may include the first journal check
	c.Fault(func(ctx context.Context, call chaintest.Call) error {
		started.Add(1)
		hanging <- call.Op
		<-ctx.Done()
		<-time.After(20 * time.Millisecond) // slow to return after cancellation
		returned.Add(1)
		return ctx.Err()
	})
	harness.Wake()
	harness.Settle(c.Settlement(requested[0]))
	for op := ""; op != "ReadState"; { // the submitter's; those of the listener can come before it
		select {
		case op = <-hanging:
		case <-time.After(10 * time.Second):
			t.Fatal("the submitter calls nothing")
		}
	}
	harness.Wake()
	harness.Stop(t) // fails the test if a mailbox is blocked
	if started.Load() != returned.Load() {
		t.Errorf("%d of %d calls have ended when both actors have", returned.Load(), started.Load())
	}
}

func TestListenerPolls(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := chaintest.NewChain()
		setup := setupFor(c)
		setup.Poll = 2 * time.Second
		harness := chaintest.NewHarness(t, setup)
		synctest.Wait()
		request(t, c, 3, 1)
		c.Mine(1)
		<-time.After(2 * time.Second)
		synctest.Wait()
		if got := harness.Admitted(); len(got) != 3 {
			t.Errorf("admitted %d by the first poll", len(got))
		}
	})
}

// Chains make their blocks at round times. If polls came at round times too, each block could just
// miss one.
func TestPollsAreNotTiedToTheClock(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := chaintest.NewChain()
		setup := setupFor(c)
		setup.Poll = 2 * time.Second
		<-time.After(setup.Poll / 2)
		harness := chaintest.NewHarness(t, setup)
		<-time.After(setup.Poll/2 + time.Millisecond)
		request(t, c, 1, 1)
		c.Mine(1)
		<-time.After(setup.Poll / 2)
		if got := harness.Admitted(); len(got) != 1 {
			t.Errorf("admitted %d, one pause after the listener's start", len(got))
		}
	})
}

func TestListenerConfigIsValidated(t *testing.T) {
	c := chaintest.NewChain()
	facts := chaintest.NewFacts()
	whole := chain.ListenerConfig{Source: c, Ledger: chaintest.NewLedger(),
		Finality: chain.Safe(), Publish: facts.Publish, Clock: time.Now}
	for name, change := range map[string]func(*chain.ListenerConfig){
		"no source":    func(l *chain.ListenerConfig) { l.Source = nil },
		"no ledger":    func(l *chain.ListenerConfig) { l.Ledger = nil },
		"no finality":  func(l *chain.ListenerConfig) { l.Finality = chain.Finality{} },
		"no publisher": func(l *chain.ListenerConfig) { l.Publish = nil },
		"no clock":     func(l *chain.ListenerConfig) { l.Clock = nil },
	} {
		config := whole
		change(&config)
		if _, err := chain.NewListener(config); messages.CodeOf(err) != messages.CodeConfig {
			t.Errorf("%s: %v", name, err)
		}
	}
	if _, err := chain.NewListener(whole); err != nil {
		t.Error(err)
	}
}

// BenchmarkCatchUp measures a listener that is far behind, with a ledger in memory.
func BenchmarkCatchUp(b *testing.B) {
	const blocks, each = 100, 100
	c := chaintest.NewChain()
	for range blocks {
		request(b, c, each, 1)
		c.Mine(1)
	}
	for b.Loop() {
		harness := chaintest.NewHarness(b, setupFor(c))
		harness.AwaitAdmitted(b, blocks)
		harness.Stop(b)
	}
	b.ReportMetric(float64(b.N)*blocks*each/b.Elapsed().Seconds(), "requests/s")
}
