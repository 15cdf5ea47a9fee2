//go:build verify

package demo

import (
	"context"
	"fmt"
	"io"
	"math/rand/v2"
	"net/http"
	"slices"
	"sync"
	"testing"
	"time"

	"kmsgateway/bootstrap/devnet"
	"kmsgateway/messages"
)

// timeKeyCaller asks the nodes of a network for time keys, in turn.
type timeKeyCaller struct {
	nodes  []devnet.Member
	key    messages.KeyID
	client http.Client
}

// get returns the status of the response, 0 without one.
func (c *timeKeyCaller) get(turn int, seconds uint64) int {
	response, err := c.client.Get(fmt.Sprintf("http://%s/v1/times/0/%d?key=%s",
		c.nodes[turn%len(c.nodes)].HTTP, seconds, c.key))
	if err != nil {
		return 0
	}
	defer response.Body.Close()
	_, _ = io.Copy(io.Discard, response.Body) // so that the connection is used again
	return response.StatusCode
}

// flood asks for 1,000 random minutes of the past in each second. stop counts the responses by
// status.
func (c *timeKeyCaller) flood() (stop func() map[int]int) {
	ctx, halt := context.WithCancel(context.Background())
	var calls sync.WaitGroup
	var mutex sync.Mutex
	statuses, minutes := map[int]int{}, uint64(time.Now().Unix()-messages.FirstTime)/60-60
	calls.Go(func() {
		for turn, began := 0, time.Now(); ctx.Err() == nil; turn++ {
			<-time.After(time.Until(began.Add(time.Duration(turn/10) * 10 * time.Millisecond)))
			calls.Go(func() {
				status := c.get(turn, messages.FirstTime+60*rand.Uint64N(minutes))
				mutex.Lock()
				defer mutex.Unlock()
				statuses[status]++
			})
		}
	})
	return func() map[int]int { halt(); calls.Wait(); return statuses }
}

// TestTimeKeysMeasured prints how soon a time key follows its final block, and how much a flood of
// requests for old minutes delays the requests of contracts. make bench runs it.
func TestTimeKeysMeasured(t *testing.T) {
	const pairs, keys = 3, 100
	network, ctx := startNetworkOf(t, devnet.Options{Nodes: 3, Parties: 13, Threshold: 9, Period: time.Second})
	user := newTraffic(ctx, t, network, 2*pairs*steadyRequests)
	caller := &timeKeyCaller{nodes: network.OfRole(devnet.RoleNode), key: user.key.Key,
		client: http.Client{Transport: &http.Transport{MaxIdleConnsPerHost: 256}}}
	defer caller.client.CloseIdleConnections()
	for range pairs {
		quiet := user.serve(ctx, t, steadyRequests, steadyEvery)
		stop := caller.flood()
		flooded := user.serve(ctx, t, steadyRequests, steadyEvery)
		t.Logf("p99 from a request to its settlement: %.2f s, in a flood %.2f s: %.2f x; responses by status: %v",
			quiet.p99.Seconds(), flooded.p99.Seconds(), flooded.p99.Seconds()/quiet.p99.Seconds(), stop())
	}
	user.finish(ctx, t)
	var took []time.Duration
	for turn := range keys {
		took = append(took, user.awaitTimeKey(ctx, t, caller, turn))
	}
	slices.Sort(took)
	t.Logf("from the final block to its time key, 9-of-13: p50 %v, p99 %v", took[keys/2], took[keys*99/100])
}

// awaitTimeKey moves the chain into its next minute, and returns how long the key takes from the
// block on that makes it final. The caller has asked for it before.
func (u *traffic) awaitTimeKey(ctx context.Context, t *testing.T, caller *timeKeyCaller, turn int) time.Duration {
	t.Helper()
	advance := func(seconds int) {
		if err := u.user.client.Client().CallContext(ctx, nil, "evm_increaseTime", seconds); err != nil {
			t.Fatal(err)
		}
	}
	minute := must(u.user.client.HeaderByNumber(ctx, nil))(t).Time/60*60 + 120
	if status := caller.get(turn, minute); status != http.StatusNotFound {
		t.Fatalf("status %d before the time", status)
	}
	advance(120)
	final := time.Now()
	advance(1)
	if err := devnet.WaitFor(ctx, 20*time.Millisecond, func() bool {
		return caller.get(turn, minute) == http.StatusOK
	}); err != nil {
		t.Fatal(err)
	}
	return time.Since(final)
}
