package demo

import (
	"cmp"
	"context"
	"fmt"
	"math/big"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/ethereum/go-ethereum"
	"github.com/ethereum/go-ethereum/common"
	"github.com/ethereum/go-ethereum/core/types"

	"kmsgateway/bootstrap/devnet"
	"kmsgateway/messages"
	"kmsgateway/messages/contracts"
)

// blockInterval is the time between blocks when recovery is timed: short compared with the measured
// times, and the shortest that a loaded chain can keep.
const blockInterval = 100 * time.Millisecond

// settlementPoll is how often the tests check for new settlements.
const settlementPoll = 5 * time.Millisecond

// networkTimeout bounds one test.
const networkTimeout = 12 * time.Minute

// testNetwork is a network of processes with what the tests observe of it.
type testNetwork struct{ *devnet.Network }

// startNetworkOf starts a network of processes that stops with the test.
func startNetworkOf(t *testing.T, options devnet.Options) (testNetwork, context.Context) {
	t.Helper()
	return startNetworkWith(t, options, func(testNetwork) {})
}

// startNetworkWith is startNetworkOf with a change of the plan before anything starts.
func startNetworkWith(t *testing.T, options devnet.Options, change func(testNetwork)) (testNetwork, context.Context) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), networkTimeout)
	t.Cleanup(cancel)
	options.Data, options.Binary = t.TempDir(), builtProgram(t)
	options.Period, options.Progress = cmp.Or(options.Period, blockInterval), t.Output()
	start := time.Now()
	network := testNetwork{must(devnet.Prepare(options))(t)}
	change(network)
	if err := network.Up(ctx); err != nil {
		t.Fatal(err)
	}
	t.Logf("%d nodes and %d parties are ready after %.1f s", options.Nodes, options.Parties,
		time.Since(start).Seconds())
	t.Cleanup(func() {
		if t.Failed() {
			for _, member := range network.OfRole(devnet.RoleNode) {
				status, err := network.Status(context.Background(), member.Name)
				t.Logf("%s: led by %q, %d open, %d fulfilled, %v; last log line: %s", member.Name,
					status.Leader, status.Open, status.Fulfilled, err, network.LastLogLine(member.Name))
			}
		}
		for _, end := range must(network.Down(context.Background()))(t) {
			if end.Forced {
				t.Errorf("%s was killed", end.Member)
			}
		}
	})
	return network, ctx
}

// settled is a settlement with the time when the test saw it.
type settled struct {
	request uint64
	from    common.Address
	at      time.Time
}

// traffic is a user who keeps requesting notes and observes the results.
type traffic struct {
	*dappClient
	notes   []value
	started time.Time // before the first request

	mu      sync.Mutex
	asked   []time.Time   // guarded by mu: when each note was requested
	settled []settled     // guarded by mu: in the order of the chain
	seen    []observation // guarded by mu: all observed events, in the order of the chain
	failed  error         // guarded by mu
}

// newTraffic writes notes under the dealt key and starts to observe the chain.
func newTraffic(ctx context.Context, t *testing.T, network testNetwork, requests int) *traffic {
	t.Helper()
	return newTrafficUnder(ctx, t, network, requests, messages.KeyID{})
}

// newTrafficUnder is newTraffic with a key that the parties have made, unless it is zero.
func newTrafficUnder(ctx context.Context, t *testing.T, network testNetwork, requests int,
	key messages.KeyID) *traffic {
	t.Helper()
	user := must(connect(ctx, network.Path(devnet.ConfigFile(devnet.NodeName(1), devnet.RoleNode)),
		network.Path(network.UserAccount())))(t)
	t.Cleanup(user.disconnect)
	if key != (messages.KeyID{}) {
		if err := devnet.WaitFor(ctx, pollInterval, func() (served bool) {
			info, err := servedKey(ctx, network.Plan.Members[1].HTTP, key)
			if served = err == nil; served {
				user.key = info
			}
			return served
		}); err != nil {
			t.Fatal(err)
		}
	}
	notes := must(user.writeNotes(ctx, requests))(t)
	u := &traffic{dappClient: user, notes: notes, started: time.Now()}
	watching, halt := context.WithCancel(ctx)
	done := make(chan struct{})
	go func() { defer close(done); u.watch(watching) }()
	t.Cleanup(func() { halt(); <-done })
	return u
}

// maxOpen bounds the requests in progress. A slow machine then has less throughput, and the tests
// do not measure the length of a queue.
const maxOpen = 50

// flow requests the remaining notes at an interval, while fewer than maxOpen requests are in
// progress, until the last or until stop is called.
func (u *traffic) flow(ctx context.Context, every time.Duration) (stop func()) {
	ctx, halt := context.WithCancel(ctx)
	done := make(chan struct{})
	go func() {
		defer close(done)
		tick := time.NewTicker(every)
		defer tick.Stop()
		for u.atLimit() || u.next(ctx) {
			select {
			case <-ctx.Done():
				return
			case <-tick.C:
			}
		}
	}()
	return func() { halt(); <-done }
}

// atLimit reports whether maxOpen requests are in progress.
func (u *traffic) atLimit() bool {
	opened, ended, _ := u.progress()
	return opened-ended >= maxOpen
}

// next requests one more note and reports whether there are others.
func (u *traffic) next(ctx context.Context) bool {
	u.mu.Lock()
	at := len(u.asked)
	u.mu.Unlock()
	if at == len(u.notes) {
		return false
	}
	now := time.Now()
	_, err := u.openNote(context.WithoutCancel(ctx), u.notes[at])
	u.mu.Lock()
	defer u.mu.Unlock()
	if err != nil {
		u.failed = fmt.Errorf("request note %d: %w", at, err)
		return false
	}
	u.asked = append(u.asked, now)
	return true
}

// watch reads the events of new blocks.
func (u *traffic) watch(ctx context.Context) {
	next, since := uint64(0), time.Now()
	_ = devnet.WaitFor(ctx, 10*time.Millisecond, func() bool { // ends with ctx
		look := time.Now()
		head, err := u.user.client.BlockNumber(ctx)
		if err != nil {
			return false
		}
		if head < next {
			since = look
			return false
		}
		logs, err := u.user.client.FilterLogs(ctx, ethereum.FilterQuery{
			FromBlock: new(big.Int).SetUint64(next), ToBlock: new(big.Int).SetUint64(head),
			Addresses: []common.Address{u.gateway}})
		if err == nil && u.note(ctx, logs, since) == nil {
			next, since = head+1, look
		}
		return false
	})
}

// note records the events in the logs, which happened after since.
func (u *traffic) note(ctx context.Context, logs []types.Log, since time.Time) error {
	now := time.Now()
	var found []settled
	var seen []observation
	for i := range logs {
		one, known := u.decodeLog(&logs[i])
		if !known {
			continue
		}
		one.span = span{since, now}
		if one.eventKind != eventRequested {
			var err error
			if one.tx, err = u.transaction(ctx, logs[i].TxHash); err != nil {
				return err
			}
		}
		if one.eventKind == eventSettled {
			found = append(found, settled{one.request, one.tx.from, now})
		}
		seen = append(seen, one)
	}
	u.mu.Lock()
	defer u.mu.Unlock()
	u.settled, u.seen = append(u.settled, found...), append(u.seen, seen...)
	return nil
}

// decodeLog decodes an event about a request.
func (u *traffic) decodeLog(log *types.Log) (one observation, known bool) {
	gateway := contracts.NewGatewayContract()
	if e, err := gateway.UnpackDecryptionRequestedEvent(log); err == nil {
		return observation{eventKind: eventRequested, request: e.RequestId.Uint64()}, true
	}
	if e, err := gateway.UnpackDecryptionFulfilledEvent(log); err == nil {
		return observation{eventKind: eventSettled, request: e.RequestId.Uint64()}, true
	}
	if e, err := gateway.UnpackSettlementSkippedEvent(log); err == nil {
		return observation{eventKind: eventSkipped, request: e.RequestId.Uint64()}, true
	}
	return observation{}, false
}

// transaction returns the sender and nonce of a transaction.
func (u *traffic) transaction(ctx context.Context, hash common.Hash) (key txKey, err error) {
	tx, _, err := u.user.client.TransactionByHash(ctx, hash)
	if err != nil {
		return key, err
	}
	key.nonce = tx.Nonce()
	key.from, err = types.Sender(types.LatestSignerForChainID(tx.ChainId()), tx)
	return key, err
}

// allAsked reports whether every note was requested, or a request failed.
func (u *traffic) allAsked() bool {
	opened, _, failed := u.progress()
	return opened == len(u.notes) || failed != nil
}

// progress returns the number of requested notes and of settlements.
func (u *traffic) progress() (opened, ended int, failed error) {
	u.mu.Lock()
	defer u.mu.Unlock()
	return len(u.asked), len(u.settled), u.failed
}

// nextSettlement waits for a settlement after a given time by none of the given accounts.
func (u *traffic) nextSettlement(ctx context.Context, after time.Time, not ...common.Address) (
	found settled, err error) {
	ctx, cancel := context.WithTimeoutCause(ctx, maxWait, devnet.ErrTimeout)
	defer cancel()
	err = devnet.WaitFor(ctx, settlementPoll, func() bool {
		u.mu.Lock()
		defer u.mu.Unlock()
		for _, one := range slices.Backward(u.settled) {
			if !one.at.After(after) {
				break
			}
			if !slices.Contains(not, one.from) {
				found = one // the earliest so far
			}
		}
		return !found.at.IsZero()
	})
	return found, err
}

// underWay waits until all requests made before a given time are settled, and returns how long
// after that time the last one was. Requests are numbered in order.
func (u *traffic) underWay(ctx context.Context, moment time.Time) (last time.Duration, err error) {
	ctx, cancel := context.WithTimeoutCause(ctx, maxWait, devnet.ErrTimeout)
	defer cancel()
	var open []int
	err = devnet.WaitFor(ctx, settlementPoll, func() bool {
		u.mu.Lock()
		defer u.mu.Unlock()
		at := map[uint64]time.Time{}
		for _, one := range u.settled {
			at[one.request] = one.at
		}
		last, open = 0, nil
		for i, asked := range u.asked {
			if !asked.Before(moment) {
				break
			}
			if done, is := at[uint64(i+1)]; is {
				last = max(last, done.Sub(moment))
			} else {
				open = append(open, i+1)
			}
		}
		return len(open) == 0
	})
	if err != nil {
		err = fmt.Errorf("requests %v: %w", open, err)
	}
	return last, err
}

// allEnded waits until requests have ended. It gives up only if none ends for maxWait, since a
// loaded machine may be slow.
func (u *traffic) allEnded(ctx context.Context, requests int) error {
	for {
		_, before, _ := u.progress()
		if before >= requests {
			return nil
		}
		bounded, cancel := context.WithTimeoutCause(ctx, maxWait, devnet.ErrTimeout)
		err := devnet.WaitFor(bounded, pollInterval, func() bool { _, ended, _ := u.progress(); return ended > before })
		cancel()
		if err != nil {
			return err
		}
	}
}

// latencies returns the time from request to settlement of each note, sorted.
func (u *traffic) latencies() (took []time.Duration) {
	u.mu.Lock()
	defer u.mu.Unlock()
	for _, one := range u.settled {
		took = append(took, one.at.Sub(u.asked[one.request-1]))
	}
	slices.Sort(took)
	return took
}

// finish waits until all requests have ended and checks that the chain shows each as fulfilled
// once, with the right plaintext.
func (u *traffic) finish(ctx context.Context, t *testing.T) {
	t.Helper()
	opened, _, failed := u.progress()
	if failed != nil {
		t.Fatal(failed)
	}
	err := u.allEnded(ctx, opened)
	chain := must(u.read(ctx))(t)
	endings := map[messages.RequestID]int{}
	for _, end := range chain.order {
		endings[end.Request]++
		if end.Outcome != messages.OutcomeFulfilled {
			t.Errorf("request %d ended %s", end.Request.Number, end.Outcome)
		}
	}
	for _, requested := range chain.requested {
		if endings[requested.Request] != 1 {
			t.Errorf("request %d ended %d times", requested.Request.Number, endings[requested.Request])
		}
	}
	if wrong := chain.wrong(u.notes[:opened]); wrong != 0 || err != nil || len(chain.requested) != opened {
		t.Errorf("of %d notes %d requests are on the chain, %d notes are wrong or missing: %v", opened,
			len(chain.requested), wrong, err)
	}
	if !t.Failed() {
		took := u.latencies()
		t.Logf("%d requests, each ended once: median %.2f s, slowest %.2f s", len(took),
			took[len(took)/2].Seconds(), took[len(took)-1].Seconds())
	}
}

// skipped counts the second settlements that the contract skipped.
func (u *traffic) skipped(ctx context.Context, t *testing.T) (count int) {
	t.Helper()
	logs := must(u.logs(ctx))(t)
	gateway := contracts.NewGatewayContract()
	for i := range logs {
		if _, err := gateway.UnpackSettlementSkippedEvent(&logs[i]); err == nil {
			count++
		}
	}
	return count
}

// senderOf is the account that a node pays from.
func (n testNetwork) senderOf(t *testing.T, name string) common.Address {
	t.Helper()
	member := must(n.Member(name))(t)
	return must(openAccount(n.Path(member.Account), devnet.ChainID))(t).address
}

// report logs durations with median and maximum.
func report(t *testing.T, what string, took []time.Duration) {
	t.Helper()
	sorted := slices.Sorted(slices.Values(took))
	var rounded []time.Duration
	for _, one := range took {
		rounded = append(rounded, one.Round(time.Millisecond))
	}
	if len(sorted) == 0 {
		t.Fatalf("%s: nothing was measured", what)
	}
	t.Logf("%s, %d times: median %.2f s, max %.2f s: %v", what, len(sorted),
		sorted[len(sorted)/2].Seconds(), sorted[len(sorted)-1].Seconds(), rounded)
}
