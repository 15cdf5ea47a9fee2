package demo

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"kmsgateway/bootstrap"
	"kmsgateway/bootstrap/admin"
	"kmsgateway/bootstrap/config"
	"kmsgateway/bootstrap/devnet"
	"kmsgateway/messages"
)

// blockingProxy forwards requests to the chain, or aborts them while blocking is set.
type blockingProxy struct {
	*httptest.Server
	blocking atomic.Bool
	blocked  atomic.Int64 // requests that were aborted
	receipts atomic.Int64 // requests that read receipts
}

func newBlockingProxy(t *testing.T, target string) *blockingProxy {
	t.Helper()
	parsed := must(url.Parse(target))(t)
	proxy := httputil.NewSingleHostReverseProxy(parsed)
	g := &blockingProxy{}
	g.Server = httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if g.blocking.Load() {
			g.blocked.Add(1)
			panic(http.ErrAbortHandler)
		}
		if body, err := io.ReadAll(r.Body); err == nil {
			if bytes.Contains(body, []byte("Receipt")) {
				g.receipts.Add(1)
			}
			r.Body = io.NopCloser(bytes.NewReader(body))
		}
		proxy.ServeHTTP(w, r)
	}))
	t.Cleanup(g.Close)
	return g
}

// awaitBreaker waits until a component's circuit breaker changes to a state, ignoring the first
// skip facts.
func (n *inProcessNetwork) awaitBreaker(ctx context.Context, t *testing.T, component messages.Component, state string,
	skip int) messages.Fact {
	t.Helper()
	var changed messages.Fact
	err := devnet.WaitFor(ctx, pollInterval, func() bool {
		facts := n.facts.history()[skip:]
		at := slices.IndexFunc(facts, func(fact messages.Fact) bool {
			return fact.Name == messages.FactCircuitChanged && fact.Component == component &&
				strings.HasSuffix(fact.Detail, " "+state)
		})
		if at >= 0 {
			changed = facts[at]
		}
		return at >= 0
	})
	if err != nil {
		t.Fatalf("no circuit breaker of %s became %s: %v", component, state, err)
	}
	return changed
}

// TestNodeRecoversWhenTheChainReturns blocks the node's endpoint: the circuit breaker opens and
// calls fail fast. When the endpoint works again, so does the node.
func TestNodeRecoversWhenTheChainReturns(t *testing.T) {
	t.Parallel()
	n, ctx := startTestNetwork(t, Options{Requests: 1, Parties: 3, Threshold: 2})
	before := newBlockingProxy(t, n.chain.URL())
	if err := n.node.Stop(ctx); err != nil {
		t.Fatal(err)
	}
	cfg := must(n.nodeConfig(1))(t)
	cfg.Chain.Endpoints[0].URL = before.URL
	n.node = must(bootstrap.StartNode(ctx, n.env(), cfg))(t)

	started := len(n.facts.history())
	before.blocking.Store(true)
	note := must(n.writeNote(ctx, n.user, []byte("requested during the outage")))(t)
	must(n.openNote(ctx, note))(t)
	opened := n.awaitBreaker(ctx, t, messages.ComponentEthereum, "open", started)
	if opened.Code != messages.CodeCircuitOpen {
		t.Errorf("the fact's code is %s", opened.Code)
	}
	err := devnet.WaitFor(ctx, pollInterval, func() bool { // several calls fail without a request
		refused := 0
		for _, fact := range n.facts.history()[started:] {
			if fact.Name == messages.FactCallDone && fact.Code == messages.CodeCircuitOpen {
				refused++
				if fact.Took != 0 {
					t.Errorf("a refused call took %v", fact.Took)
				}
			}
		}
		return refused >= 3
	})
	if err != nil {
		t.Fatalf("calls do not fail fast: %v", err)
	}
	if knocks := before.blocked.Load(); knocks > 20 {
		t.Errorf("%d calls were made to a dead endpoint", knocks)
	}

	blind := len(n.facts.history())
	before.blocking.Store(false)
	n.awaitBreaker(ctx, t, messages.ComponentEthereum, "closed", blind)
	if err := n.awaitEnded(ctx, 1); err != nil {
		t.Fatal(err)
	}
	if wrong := must(n.read(ctx))(t).wrong([]value{note}); wrong != 0 {
		t.Error("the plaintext is not what was encrypted")
	}
	var ready string
	err = devnet.WaitFor(ctx, pollInterval, func() bool { // until the listener has read the chain
		ready = get(t, "http://"+n.node.Addr()+"/readyz")
		return strings.Contains(ready, `"component":"ethereum","grade":"healthy"`)
	})
	if err != nil {
		t.Errorf("health still reports the outage: %s", ready)
	}
}

// checkReason checks that a node's status says once, and briefly, why the second party cannot sign.
func (n *inProcessNetwork) checkReason(ctx context.Context, t *testing.T) {
	t.Helper()
	client := must(admin.Dial(filepath.Join(n.path(devnet.NodeName(1)), admin.SocketName)))(t)
	defer client.Close()
	status := must(client.Status(ctx))(t)
	_, why := status.Grade()
	_, reason, found := strings.Cut(status.Parties[1].Detail, ": ")
	text := fmt.Sprintf("%+v %q", status, why)
	if !found || strings.Count(text, reason) != 1 || strings.Contains(text, "transport:") {
		t.Errorf("the status says %s", text)
	}
}

// TestRequestsResumeWhenAPartyReturns stops one of two parties that are both needed: its circuit
// breaker opens and health names it. When it returns, the pending requests are served. It reads no
// receipts for them: the node sends those that it needs.
func TestRequestsResumeWhenAPartyReturns(t *testing.T) {
	t.Parallel()
	n, ctx := startTestNetwork(t, Options{Requests: 6, Parties: 2, Threshold: 2})
	if err := n.parties[1].Stop(ctx); err != nil {
		t.Fatal(err)
	}
	var notes []value
	for i := range 6 { // one by one: requests at the same time share a call
		note := must(n.writeNote(ctx, n.user, fmt.Appendf(nil, "requested during the outage, %d", i)))(t)
		must(n.openNote(ctx, note))(t)
		notes = append(notes, note)
		n.chain.Mine() // mines the request
		n.chain.Mine() // makes it final
		asked := func() bool { return n.facts.count(messages.FactShareRequested) > 2*i }
		if err := devnet.WaitFor(ctx, receiptInterval, asked); err != nil {
			t.Fatal(err)
		}
	}
	opened := n.awaitBreaker(ctx, t, messages.ComponentKMS, "open", 0)
	if opened.Party != 2 || opened.Region != "us-east" || opened.Code != messages.CodeCircuitOpen {
		t.Errorf("the fact is %+v", opened)
	}
	// The reason is that of a canary, which may come after the circuit has opened.
	withReason := regexp.MustCompile(`party-2 \(us-east\) [\w ]+: `)
	err := devnet.WaitFor(ctx, pollInterval, func() bool {
		ready := get(t, "http://"+n.node.Addr()+"/readyz")
		return strings.Contains(ready, `"component":"kms","grade":"down"`) && withReason.MatchString(ready)
	})
	if err != nil {
		t.Errorf("health does not name the party and a reason: %v", err)
	}
	n.checkReason(ctx, t)
	away := len(n.facts.history())
	endpoint := newBlockingProxy(t, n.chain.URL())
	n.restart(ctx, t, 2, func(cfg *config.PartyConfig) { cfg.Chain.Endpoints[0].URL = endpoint.URL })
	started := endpoint.receipts.Load() // a process checks at its start that the chain has them
	n.awaitBreaker(ctx, t, messages.ComponentKMS, "closed", away)
	if err := n.awaitEnded(ctx, len(notes)); err != nil {
		t.Fatal(err)
	}
	if calls := endpoint.receipts.Load() - started; calls > 0 {
		t.Errorf("the party read receipts in %d calls", calls)
	}
	for _, fact := range n.facts.history() {
		if fact.Name == messages.FactCallDone && fact.Component == messages.ComponentKMS &&
			fact.Code == messages.CodeCircuitOpen && fact.Took != 0 {
			t.Errorf("a refused call took %v", fact.Took)
		}
	}
}
