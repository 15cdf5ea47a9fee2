//go:build verify

package demo

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"text/tabwriter"
	"time"

	"kmsgateway/bootstrap/devnet"
)

// Load on each network: first a steady rate, then a burst.
const (
	steadyRequests = 300
	steadyEvery    = 50 * time.Millisecond // 20 per second, which every size can handle
	burstRequests  = 300
	burstEvery     = time.Millisecond // as fast as the chain accepts them
)

// loadResult is the result of one load.
type loadResult struct {
	offered float64 // as they were sent
	settled float64 // from the first request to the last settlement
	median  time.Duration
	slowest time.Duration // 95th percentile
	p99     time.Duration
}

// TestNodesCompared prints throughput, latency and memory of 1, 3 and 5 nodes under the same load.
// make bench runs it.
func TestNodesCompared(t *testing.T) {
	var out strings.Builder
	table := tabwriter.NewWriter(&out, 0, 0, 2, ' ', tabwriter.AlignRight)
	_, _ = fmt.Fprint(table, "nodes\tload\toffered/s\tsettled/s\tmedian\tp95\tMB/node\tMB total\t\n")
	for _, nodes := range []int{1, 3, 5} {
		t.Run(fmt.Sprintf("%d nodes", nodes), func(t *testing.T) {
			network, ctx := startNetworkOf(t, devnet.Options{Nodes: nodes, Parties: 3, Threshold: 2})
			user := newTraffic(ctx, t, network, steadyRequests+burstRequests)
			for _, load := range []struct {
				name     string
				requests int
				every    time.Duration
			}{{"steady", steadyRequests, steadyEvery}, {"burst", burstRequests, burstEvery}} {
				did := user.serve(ctx, t, load.requests, load.every)
				each, all := network.nodeMemory(t)
				_, _ = fmt.Fprintf(table, "%d\t%s\t%.0f\t%.0f\t%.2f s\t%.2f s\t%d\t%d\t\n", nodes, load.name,
					did.offered, did.settled, did.median.Seconds(), did.slowest.Seconds(), each>>20, all>>20)
			}
			user.finish(ctx, t)
		})
	}
	_ = table.Flush()
	t.Logf("nodes, parties, chain and user share the machine\n%s", out.String())
}

// serve requests more notes and waits until all of them are settled.
func (u *traffic) serve(ctx context.Context, t *testing.T, requests int, every time.Duration) loadResult {
	t.Helper()
	first, _, _ := u.progress()
	tick := time.NewTicker(every)
	defer tick.Stop()
	for range requests {
		u.next(ctx)
		<-tick.C
	}
	if _, err := u.underWay(ctx, time.Now()); err != nil {
		t.Fatal(err)
	}
	u.mu.Lock()
	defer u.mu.Unlock()
	if u.failed != nil {
		t.Fatal(u.failed)
	}
	started, lastAsked, end := u.asked[first], u.asked[len(u.asked)-1], time.Time{}
	var took []time.Duration
	for _, one := range u.settled {
		if at := int(one.request) - 1; at >= first {
			took = append(took, one.at.Sub(u.asked[at]))
			end = one.at
		}
	}
	slices.Sort(took)
	return loadResult{median: took[len(took)/2], slowest: took[len(took)*95/100],
		p99:     took[len(took)*99/100],
		offered: float64(requests) / lastAsked.Sub(started).Seconds(),
		settled: float64(len(took)) / end.Sub(started).Seconds()}
}

// nodeMemory returns the memory of the median node and of all nodes, in bytes.
func (n testNetwork) nodeMemory(t *testing.T) (median, all int64) {
	t.Helper()
	var sizes []int64
	for _, node := range n.OfRole(devnet.RoleNode) {
		p := must(n.Process(node.Name))(t)
		sizes = append(sizes, p.Memory())
		all += p.Memory()
	}
	slices.Sort(sizes)
	return sizes[len(sizes)/2], all
}
