package ledger

import (
	"context"
	"errors"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/raft"
)

// unreachable is a transport to a node that cannot be reached until some time.
type unreachable struct {
	raft.Transport
	await time.Time
}

var errUnreachable = errors.New("unreachable")

func (a *unreachable) AppendEntries(raft.ServerID, raft.ServerAddress, *raft.AppendEntriesRequest,
	*raft.AppendEntriesResponse) error {
	if time.Now().Before(a.await) {
		return errUnreachable
	}
	return nil
}

func appended(term uint64) *raft.AppendEntriesRequest {
	return &raft.AppendEntriesRequest{Term: term, PrevLogEntry: 7, PrevLogTerm: 1}
}

// TestEntriesArriveSoonAfterANodeIsBack makes a node unreachable for 50 seconds.
func TestEntriesArriveSoonAfterANodeIsBack(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		network := &unreachable{await: time.Now().Add(50 * time.Second)}
		_, p := newRetryTransport(network, time.Second, func() bool { return false })
		if err := p.AppendEntries("n2", "n2", appended(3), nil); err != nil {
			t.Fatal(err)
		}
		if late := time.Since(network.await); late > retryInterval {
			t.Errorf("entries arrive %v after the node is back", late)
		}
	})
}

// TestRetriesEnd checks each reason to stop retrying.
func TestRetriesEnd(t *testing.T) {
	for _, row := range []struct {
		name string
		args *raft.AppendEntriesRequest
		end  func(*retryTransport)
	}{
		{"a heartbeat", &raft.AppendEntriesRequest{Term: 3}, func(*retryTransport) {}},
		{"a minute has passed", appended(3), nil},
		{"this node stops", appended(3), func(p *retryTransport) { p.stop() }},
		{"this node leads again", appended(3), func(p *retryTransport) {
			if err := p.AppendEntries("n3", "n3", &raft.AppendEntriesRequest{Term: 5}, nil); err == nil {
				t.Error("n3 is reachable")
			}
		}},
	} {
		t.Run(row.name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				network := &unreachable{await: time.Now().Add(time.Hour)}
				_, p := newRetryTransport(network, time.Second, func() bool { return false })
				limit := retryTimeout
				var ending sync.WaitGroup
				if row.end != nil {
					limit = time.Second + retryInterval
					ending.Add(1)
					time.AfterFunc(time.Second, func() { defer ending.Done(); row.end(p) })
				}
				began := time.Now()
				if err := p.AppendEntries("n2", "n2", row.args, nil); !errors.Is(err, errUnreachable) {
					t.Errorf("it ends with %v", err)
				}
				if took := time.Since(began); took > limit {
					t.Errorf("it ends after %v", took)
				}
				ending.Wait()
			})
		})
	}
}

// countingTransport counts the requests that pass a connection.
type countingTransport struct {
	*raft.InmemTransport
	requests *atomic.Int64
}

func (n countingTransport) AppendEntries(id raft.ServerID, target raft.ServerAddress,
	args *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse) error {
	n.requests.Add(1)
	return n.InmemTransport.AppendEntries(id, target, args, resp)
}

func (n countingTransport) AppendEntriesPipeline(id raft.ServerID, target raft.ServerAddress) (
	raft.AppendPipeline, error) {
	inner, err := n.InmemTransport.AppendEntriesPipeline(id, target)
	return countingPipeline{inner, n.requests}, err
}

type countingPipeline struct {
	raft.AppendPipeline
	requests *atomic.Int64
}

func (p countingPipeline) AppendEntries(args *raft.AppendEntriesRequest,
	resp *raft.AppendEntriesResponse) (raft.AppendFuture, error) {
	p.requests.Add(1)
	return p.AppendPipeline.AppendEntries(args, resp)
}

// countingRPC counts calls.
type countingRPC struct {
	RPC
	calls *atomic.Int64
}

func (r countingRPC) Call(ctx context.Context, node, topic string, body []byte) ([]byte, error) {
	r.calls.Add(1)
	return r.RPC.Call(ctx, node, topic, body)
}

// TestLedgerAtRestSendsLittle counts requests of a leader to two followers for ten seconds. It must
// also keep its lead.
func TestLedgerAtRestSendsLittle(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var requests, calls atomic.Int64
		tc := newThreeVoters(t, func(c *Config) {
			c.Timing = lan()
			c.Transport = countingTransport{c.Transport.(*raft.InmemTransport), &requests}
			c.RPC = countingRPC{c.RPC, &calls}
		})
		leader := tc.node("n1").ledger
		propose(t, leader, setup(send(alice, 0, id(1)))...)
		tc.awaitAgreement()
		before, term := requests.Load(), leader.replica.raft.CurrentTerm()
		calls.Store(0)
		<-time.After(10 * time.Second)
		if count := calls.Load(); count < 10 || count > 20 {
			t.Errorf("%d calls in ten seconds", count)
		}
		perSecond := float64(requests.Load()-before) / 10 / 2
		if perSecond > 12 {
			t.Errorf("%.1f requests a second to each follower", perSecond)
		}
		if now := leader.replica.raft.CurrentTerm(); now != term || !leader.Leader() {
			t.Errorf("the leader of term %d leads no more in term %d", term, now)
		}
	})
}

// Neither a new entry nor a transfer waits for the end of a rest, whenever it comes.
func TestLedgerAtRestActsAtOnce(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		tc := newThreeVoters(t, func(c *Config) { c.Timing = lan() })
		leader := tc.node("n1").ledger
		propose(t, leader, setup(send(alice, 0, id(1)))...)
		for count := range uint32(10) {
			<-time.After(time.Second + time.Duration(count)*97*time.Millisecond)
			began := time.Now()
			propose(t, tc.node("n2").ledger, bump(alice, 0, count+1))
			if took := time.Since(began); took > 3*commitInterval {
				t.Errorf("a follower has its entry after %s", took)
			}
		}
		<-time.After(time.Second)
		began := time.Now()
		if err := leader.TransferTo(t.Context(), "n2"); err != nil || time.Since(began) > commitInterval {
			t.Errorf("the transfer ends after %s with %v", time.Since(began), err)
		}
	})
}

// slowTransport fails for requests above 1 MiB, like a connection too slow for its timeout.
type slowTransport struct{ *raft.InmemTransport }

func (n slowTransport) AppendEntries(id raft.ServerID, target raft.ServerAddress,
	args *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse) error {
	size := 0
	for _, entry := range args.Entries {
		size += len(entry.Data)
	}
	if size > 1<<20 {
		return errUnreachable
	}
	return n.InmemTransport.AppendEntries(id, target, args, resp)
}

func (slowTransport) AppendEntriesPipeline(raft.ServerID, raft.ServerAddress) (
	raft.AppendPipeline, error) {
	return nil, raft.ErrPipelineReplicationNotSupported
}

func TestSlowConnectionCatchesUpWithLargeEntries(t *testing.T) { synctest.Test(t, catchesUp) }

func catchesUp(t *testing.T) {
	tc := newThreeVoters(t, func(c *Config) {
		c.Transport = slowTransport{c.Transport.(*raft.InmemTransport)}
	})
	first, second := tc.node("n1").ledger, tc.node("n2")
	tc.disconnect(second)
	propose(t, first, setup(send(alice, 0, id(1)))...)
	for count := range uint32(20) {
		large := bump(alice, 0, count+1)
		large.Tx = make([]byte, 100<<10)
		propose(t, first, large)
	}
	tc.connect(second)
	tc.awaitAgreement()
}
