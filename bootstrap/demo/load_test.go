package demo

import (
	"bytes"
	"context"
	"encoding/json"
	"io"
	"runtime/pprof"
	"slices"
	"testing"
	"time"

	"github.com/ethereum/go-ethereum/common/hexutil"
	"github.com/ethereum/go-ethereum/ethclient"
	"github.com/ethereum/go-ethereum/params"
	"github.com/google/pprof/profile"

	"kmsgateway/bootstrap/devnet"
)

// maxEntries bounds the ledger entries per request in a burst, besides one a block: nodes wait for
// each entry, so one must hold many requests.
const maxEntries = 0.09

// TestBurstIsFulfilled sends a burst of requests as fast as the chain accepts them, so that one or
// two blocks contain them however slow the machine is. It counts the results on the chain.
func TestBurstIsFulfilled(t *testing.T) {
	t.Parallel()
	ctx, cancel := context.WithTimeout(t.Context(), testTimeout)
	t.Cleanup(cancel)
	load := Load{Rate: 1000, Duration: 200 * time.Millisecond}
	n, err := startNetwork(ctx, Options{Nodes: 1, Dealer: true, Parties: 3, Threshold: 2, Load: &load,
		Log: io.Discard, LogLevel: "error", Progress: t.Output()})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(n.close)
	var report Report
	if err := withLabel(ctx, userWork, func(ctx context.Context) error { // like Run
		report, err = n.runLoad(ctx)
		checkLabels(t)
		return err
	}); err != nil {
		t.Fatal(err)
	}
	want := int(load.Rate*load.Duration.Seconds()) + warmUpRequests
	if !report.Passed() || report.Requests != want || report.Fulfilled != want {
		t.Errorf("%d requests asked, want all of %d fulfilled: %+v", report.Requests, want, report)
	}
	blocks := report.P99 / millis(blockPeriod) / float64(want-warmUpRequests) // while the burst was open, a request
	if most := maxEntries + blocks; report.Entries <= 0 || report.Entries > most {
		t.Errorf("%.3f entries a request, want at most %.3f", report.Entries, most)
	}
	if report.SettleP50 <= 0 || report.SettleP50 > report.SettleP95 ||
		report.SettleP95 > report.SettleP99 || report.ResponseP50 <= report.SettleP50 {
		t.Errorf("latencies out of order: %+v", report.LoadReport)
	}
	checkKeys(t, report, "requests", "fulfilled", "rejected", "lost", "p50_ms", "p99_ms",
		"settle_p50_ms", "settle_p95_ms", "settle_p99_ms", "entries_per_request",
		"fsyncs_per_request", "throughput_per_s", "cpu_ms", "verify_gas", "settle_gas",
		"quorum_verify_gas", "quorum_settle_gas", "parties", "threshold", "nodes", "regions", "leader")
	if report.CPU[chainWork] <= 0 || report.CPU["process"] <= report.CPU[chainWork] {
		t.Errorf("CPU time is %v", report.CPU)
	}
}

// checkLabels fails for each component without labelled goroutines. Its CPU time may be zero in a
// short run, since it is sampled.
func checkLabels(t *testing.T) {
	t.Helper()
	var goroutines bytes.Buffer
	if err := pprof.Lookup("goroutine").WriteTo(&goroutines, 0); err != nil {
		t.Fatal(err)
	}
	parsed := must(profile.Parse(&goroutines))(t)
	for _, component := range []string{nodeWork, partyWork, chainWork, userWork} {
		if !slices.ContainsFunc(parsed.Sample, func(s *profile.Sample) bool {
			return slices.Contains(s.Label[componentLabel], component)
		}) {
			t.Errorf("no goroutine is labelled as %s", component)
		}
	}
}

// checkKeys fails for each missing key of the JSON report, and for zeros where none are expected:
// scripts rely on them.
func checkKeys(t *testing.T, report Report, keys ...string) {
	t.Helper()
	text, err := json.Marshal(report)
	if err != nil {
		t.Fatal(err)
	}
	var shown map[string]any
	if err := json.Unmarshal(text, &shown); err != nil {
		t.Fatal(err)
	}
	for _, key := range keys {
		value, known := shown[key]
		if !known || value == 0.0 && key != "lost" && key != "rejected" {
			t.Errorf("%s is %v in %s", key, value, text)
		}
	}
}

// TestChainKeepsAllTransactionsOfABurst sends many transactions of one account while blocks are
// made as fast as possible.
func TestChainKeepsAllTransactionsOfABurst(t *testing.T) {
	user := must(newAccount())(t)
	chain := must(devnet.StartChain(time.Millisecond, user.address))(t)
	defer func() {
		if err := chain.Close(); err != nil {
			t.Error(err)
		}
	}()
	user.client = must(ethclient.Dial(chain.URL()))(t)
	defer user.client.Close()
	burst := make([]string, 10*maxBatch)
	for i := range burst {
		tx := must(user.sign(uint64(i), &user.address, nil, params.TxGas, nil))(t)
		burst[i] = hexutil.Encode(must(tx.MarshalBinary())(t))
	}
	ctx, cancel := context.WithTimeout(t.Context(), 30*time.Second)
	defer cancel()
	n := &inProcessNetwork{dappClient: dappClient{user: user}}
	if err := n.broadcast(ctx, burst); err != nil {
		t.Fatal(err)
	}
	if err := n.awaitNonce(ctx, uint64(len(burst))); err != nil {
		t.Errorf("the chain has lost a transaction: %v", err)
	}
}
