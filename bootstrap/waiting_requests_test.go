package bootstrap

import (
	"context"
	"encoding/binary"
	"fmt"
	"math/rand/v2"
	"runtime"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/asynkron/protoactor-go/actor"

	"kmsgateway/actors"
	"kmsgateway/actors/dispatch"
	"kmsgateway/cluster"
	"kmsgateway/cluster/actorhost"
	"kmsgateway/cluster/ledger"
	"kmsgateway/messages"
)

// idleActor is a request's actor that does nothing.
type idleActor struct{}

func (idleActor) Receive(actor.Context) {}

// testPipeline is the part of a leader from the ledger, on a real disk, to the actors.
type testPipeline struct {
	ledger     *ledger.Ledger
	dispatcher *dispatch.Dispatcher
	host       *actorhost.Host
	cursor     messages.BlockRef
	admitted   uint64
	syncs      atomic.Uint64
	entries    atomic.Uint64
}

func (p *testPipeline) publish(_ context.Context, fact messages.Fact) {
	switch fact.Name {
	case messages.FactDiskSynced:
		p.syncs.Add(uint64(fact.Count))
	case messages.FactEntryApplied:
		p.entries.Add(1)
	}
}

func openTestPipeline(tb testing.TB) *testPipeline {
	tb.Helper()
	p := &testPipeline{}
	var err error
	p.ledger, err = ledger.Open(ledger.Config{Dir: tb.TempDir(), Node: "node-1", Clock: time.Now,
		Publish: p.publish})
	if err != nil {
		tb.Fatal(err)
	}
	system := cluster.NewSystem("node-1")
	if p.host, err = actorhost.New(actorhost.Config{System: system, Publish: p.publish}); err != nil {
		tb.Fatal(err)
	}
	if err := p.host.Register(actors.Kind{Name: actors.KindRequest,
		New: func(string) actor.Actor { return idleActor{} }}); err != nil {
		tb.Fatal(err)
	}
	p.dispatcher, err = dispatch.New(dispatch.Config{Ledger: p.ledger, Router: p.host, Placement: Policy{}.requestOwner,
		Publish: p.publish, Clock: time.Now, Rand: rand.New(rand.NewPCG(1, 2))})
	if err != nil {
		tb.Fatal(err)
	}
	pid := system.Root.Spawn(p.dispatcher.Props())
	cancel := p.ledger.Subscribe(func(message any) { system.Root.Send(pid, message) })
	tb.Cleanup(func() {
		cancel()
		_ = system.Root.StopFuture(pid).Wait()
		ctx, done := context.WithTimeout(context.Background(), 10*time.Second)
		defer done()
		if err := p.host.Stop(ctx); err != nil {
			tb.Error(err)
		}
		system.Shutdown()
		if err := p.ledger.Close(); err != nil {
			tb.Error(err)
		}
	})
	if leads := <-p.ledger.Leadership(); !leads {
		tb.Fatal("the only node does not lead")
	}
	return p
}

// admit proposes a scanned range with a number of requests for one handle each.
func (p *testPipeline) admit(tb testing.TB, requests int) {
	tb.Helper()
	to := messages.BlockRef{Number: p.cursor.Number + 1, Hash: messages.Hash{1}}
	entry := messages.Admit{From: p.cursor, To: to}
	for i := range requests {
		p.admitted++
		request := &messages.Requested{
			Request: messages.RequestID{Chain: 1, Number: p.admitted},
			App:     messages.Address{byte(p.admitted)}, Key: messages.KeyID{1},
			Handles: make([]messages.Handle, 1), RegisteredAt: []messages.Height{to.Number},
			Options: messages.Options{Proof: messages.ProofQuorum, CallbackGasLimit: 200_000,
				Deadline: 1 << 40},
			Log: messages.LogRef{Block: to, LogIndex: uint32(i)}}
		binary.BigEndian.PutUint64(request.Request.Digest[:], p.admitted)
		entry.Events = append(entry.Events, messages.Event{Requested: request})
	}
	if err := p.ledger.Propose(context.Background(), entry); err != nil {
		tb.Fatal(err)
	}
	p.cursor = to
}

// waitForDispatcher waits until the dispatcher has all admitted requests.
func (p *testPipeline) waitForDispatcher(tb testing.TB) {
	tb.Helper()
	want := fmt.Sprintf("%d open", p.admitted)
	poll, timeout := time.NewTicker(time.Millisecond), time.After(time.Minute)
	defer poll.Stop()
	for !strings.HasPrefix(p.dispatcher.Health().Detail, want) {
		select {
		case <-poll.C:
		case <-timeout:
			tb.Fatalf("%s, want %s", p.dispatcher.Health().Detail, want)
		}
	}
}

func heap() uint64 {
	var stats runtime.MemStats
	runtime.GC()
	runtime.GC() // the second run frees objects with finalizers
	runtime.ReadMemStats(&stats)
	return stats.HeapAlloc
}

// TestWaitingRequestsHaveNoActors admits 100,000 requests that are never served. All but a few wait
// as ledger rows, which take less than a kilobyte of memory each in ledger and dispatcher together.
// The heap after a garbage collection depends on little else, so that the test can assert its size.
func TestWaitingRequestsHaveNoActors(t *testing.T) {
	const requests, maxActors, batch = 100_000, 4000, 2000
	p := openTestPipeline(t)
	p.admit(t, 1)
	p.waitForDispatcher(t)
	before := heap()
	for range requests / batch {
		p.admit(t, batch)
	}
	p.waitForDispatcher(t)
	alive, _ := p.host.Counts()
	if alive == 0 || alive > maxActors {
		t.Errorf("%d waiting requests have %d actors, want at most %d", requests, alive, maxActors)
	}
	each := (heap() - before) / requests
	if each > 1024 {
		t.Errorf("a waiting request takes %d bytes of memory", each)
	}
	t.Logf("%d actors; a waiting request takes %d bytes of memory", alive, each)
}

// BenchmarkIngestion measures a listener that catches up: ranges of 256 requests pass the ledger,
// on disk, and reach the dispatcher.
func BenchmarkIngestion(b *testing.B) {
	p := openTestPipeline(b)
	syncs, entries := p.syncs.Load(), p.entries.Load()
	for b.Loop() {
		p.admit(b, 256)
	}
	p.waitForDispatcher(b)
	requests := float64(p.admitted)
	b.ReportMetric(requests/b.Elapsed().Seconds(), "requests/s")
	b.ReportMetric(float64(p.entries.Load()-entries)/requests, "entries/request")
	b.ReportMetric(float64(p.syncs.Load()-syncs)/requests, "fsyncs/request")
}
