package demo

import (
	"context"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"io"
	"io/fs"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	sdktrace "go.opentelemetry.io/otel/sdk/trace"
	"go.opentelemetry.io/otel/sdk/trace/tracetest"

	"kmsgateway/bootstrap/devnet"
	"kmsgateway/messages"
)

// Every component must contribute health, a metric and a span. The components are read from package
// messages, so that a new one without them fails here.

// components reads the Component constants from their source.
func components(t *testing.T) []string {
	t.Helper()
	file, err := parser.ParseFile(token.NewFileSet(), "../../messages/fact.go", nil, 0)
	if err != nil {
		t.Fatal(err)
	}
	var found []string
	ast.Inspect(file, func(node ast.Node) bool {
		spec, ok := node.(*ast.ValueSpec)
		if !ok || len(spec.Values) != 1 || !strings.HasPrefix(spec.Names[0].Name, "Component") || spec.Names[0].Name == "Component" {
			return true
		}
		if literal, ok := spec.Values[0].(*ast.BasicLit); ok {
			name, err := strconv.Unquote(literal.Value)
			if err != nil {
				t.Fatal(err)
			}
			found = append(found, name)
		}
		return true
	})
	// Custody ends when the secrets are open, before anything else starts.
	found = slices.DeleteFunc(found, func(name string) bool {
		return name == string(messages.ComponentCustody)
	})
	if len(found) < 11 {
		t.Fatalf("found only the components %v", found)
	}
	return found
}

func get(t *testing.T, url string) string {
	t.Helper()
	request, err := http.NewRequestWithContext(t.Context(), http.MethodGet, url, nil)
	if err != nil {
		t.Fatal(err)
	}
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = response.Body.Close() }()
	body, err := io.ReadAll(response.Body)
	if err != nil {
		t.Fatal(err)
	}
	return string(body)
}

// TestChecklist runs the auction and then checks what each component publishes.
func TestChecklist(t *testing.T) {
	t.Parallel()
	spans := tracetest.NewSpanRecorder()
	_, n := runAuctionFor(t, Options{Requests: 3, Parties: 3, Threshold: 2, Nodes: 3,
		Spans: spans})
	readPrivateMessage(t, n)
	if err := devnet.WaitFor(t.Context(), pollInterval, n.allClosed); err != nil {
		t.Fatal(err)
	}
	node, party := "http://"+n.node.Addr(), "http://"+n.parties[0].HTTP()
	minute := time.Now().Add(-time.Minute).Truncate(time.Minute).Unix()
	get(t, fmt.Sprintf("%s/v1/times/0/%d?key=%s", node, minute, n.key.Key))
	everywhere := func(path string) (all string) { // from all nodes: leader services run on one of them
		for _, node := range n.nodes() {
			all += get(t, "http://"+node.Addr()+path)
		}
		return all + get(t, party+path)
	}

	t.Run("health", func(t *testing.T) {
		ctx, cancel := context.WithTimeout(t.Context(), maxWait) // a busy machine may cause an election
		defer cancel()
		var missing []string
		if devnet.WaitFor(ctx, pollInterval, func() bool {
			ready := everywhere("/readyz")
			missing = slices.DeleteFunc(components(t), func(component string) bool {
				return strings.Contains(ready, fmt.Sprintf(`"component":%q`, component))
			})
			return len(missing) == 0
		}) != nil {
			t.Errorf("%v contribute nothing to /readyz", missing)
		}
	})
	t.Run("metric", func(t *testing.T) {
		metrics := everywhere("/metrics")
		for _, component := range components(t) {
			counted := regexp.MustCompile(`(?m)^gateway_\w+_total\{[^}]*component="` + component + `"[^}]*\} [1-9]`)
			if !counted.MatchString(metrics) {
				t.Errorf("no counter of %s has increased", component)
			}
		}
		for _, cache := range []string{"derived_keys", "hashes", "coefficients", "ciphertexts"} {
			if !strings.Contains(metrics, `cache="`+cache+`"`) {
				t.Errorf("there is no hit rate of %s", cache)
			}
		}
	})
	t.Run("span", func(t *testing.T) { checkSpans(t, spans.Ended()) })
	t.Run("stop", func(t *testing.T) {
		ctx, cancel := context.WithTimeout(t.Context(), stopTime)
		defer cancel()
		if err := n.node.Stop(ctx); err != nil {
			t.Errorf("the node stops with %v", err)
		}
		if err := n.parties[0].Stop(ctx); err != nil {
			t.Errorf("the party stops with %v", err)
		}
		for _, address := range []string{strings.TrimPrefix(node, "http://"),
			strings.TrimPrefix(party, "http://"), n.parties[0].Addr()} {
			if connection, err := net.Dial("tcp", address); err == nil {
				_ = connection.Close()
				t.Errorf("%s still listens", address)
			}
		}
	})
}

// readPrivateMessage has a message read by its recipient alone: the other path of a request.
func readPrivateMessage(t *testing.T, n *inProcessNetwork) {
	t.Helper()
	submitted, err := n.sendMessages(t.Context(), n.bidders[0], n.bidders[1])
	if err == nil {
		_, _, err = n.readMessage(t.Context(), n.bidders[1], submitted[0])
	}
	if err != nil {
		t.Fatal(err)
	}
}

// allClosed reports whether every admitted request has been published as closed, which happens a
// while after its result.
func (n *inProcessNetwork) allClosed() bool {
	taken, closed := map[messages.RequestID]bool{}, map[messages.RequestID]bool{}
	for _, fact := range n.facts.history() {
		switch fact.Name {
		case messages.FactRequestSeen, messages.FactPermitAdmitted:
			taken[fact.Request] = true
		case messages.FactRequestClosed:
			closed[fact.Request] = true
		}
	}
	return len(taken) == len(closed)
}

// bypassed are the components that a request does not pass through, by its origin.
var bypassed = map[string][]messages.Component{
	"the chain": {messages.ComponentTrust, messages.ComponentMembership, messages.ComponentUserDecrypt,
		messages.ComponentTimeKeys},
	"a user": {messages.ComponentTrust, messages.ComponentMembership, messages.ComponentListener,
		messages.ComponentSubmitter, messages.ComponentTimeKeys},
}

// checkSpans checks that every component has a span, and that each kind of request has one trace
// through all its components and a party, with all spans below the derived root.
func checkSpans(t *testing.T, spans []sdktrace.ReadOnlySpan) {
	t.Helper()
	seen := make(map[string]bool)
	traces := make(map[string]map[string]bool)
	for _, span := range spans {
		component, _, _ := strings.Cut(span.Name(), " ")
		seen[component] = true
		trace := span.SpanContext().TraceID().String()
		if traces[trace] == nil {
			traces[trace] = make(map[string]bool)
		}
		traces[trace][component] = true
	}
	for _, component := range components(t) {
		if !seen[component] {
			t.Errorf("%s has no span", component)
		}
	}
	for origin, beside := range bypassed {
		whole := slices.ContainsFunc(spans, func(root sdktrace.ReadOnlySpan) bool {
			through := traces[root.SpanContext().TraceID().String()]
			return root.Name() == "request" && childrenOf(root, spans) &&
				!slices.ContainsFunc(components(t), func(component string) bool {
					return !through[component] && !slices.Contains(beside, messages.Component(component))
				})
		})
		if !whole {
			t.Errorf("no trace of a request of %s passes through every component: %v", origin, traces)
		}
	}
}

// childrenOf reports whether every other span of the root's trace is its child.
func childrenOf(root sdktrace.ReadOnlySpan, spans []sdktrace.ReadOnlySpan) bool {
	return !slices.ContainsFunc(spans, func(span sdktrace.ReadOnlySpan) bool {
		return span.SpanContext().TraceID() == root.SpanContext().TraceID() &&
			span.SpanContext().SpanID() != root.SpanContext().SpanID() &&
			span.Parent().SpanID() != root.SpanContext().SpanID()
	})
}

// TestClientsAreBuiltInOnePlace reads the sources: each kind of outgoing connection is made by one
// constructor, in a package that guards its calls with a circuit breaker.
func TestClientsAreBuiltInOnePlace(t *testing.T) {
	dials := map[string][]string{`grpc\.NewClient\(`: nil, `websocket\.Dialer`: nil}
	tree := os.DirFS("../..")
	err := fs.WalkDir(tree, ".", func(path string, entry fs.DirEntry, err error) error {
		skip := strings.HasSuffix(path, "_test.go") || strings.Contains(path, "test/") ||
			strings.HasPrefix(path, "bootstrap/demo") ||
			strings.HasPrefix(path, "bootstrap/dev") || strings.Contains(path, "node_modules") ||
			strings.HasPrefix(path, ".")
		if err != nil || entry.IsDir() || filepath.Ext(path) != ".go" || skip {
			return err
		}
		text, err := fs.ReadFile(tree, path)
		for pattern := range dials {
			if regexp.MustCompile(pattern).Match(text) {
				dials[pattern] = append(dials[pattern], path)
			}
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	for pattern, files := range dials {
		if len(files) != 1 {
			t.Errorf("%s is called in %v, want one place", pattern, files)
			continue
		}
		guarded := false
		siblings, err := fs.Glob(tree, filepath.ToSlash(filepath.Dir(files[0]))+"/*.go")
		if err != nil {
			t.Fatal(err)
		}
		for _, sibling := range siblings {
			text, err := fs.ReadFile(tree, sibling)
			if err != nil {
				t.Fatal(err)
			}
			guarded = guarded || strings.Contains(string(text), "breaker.New(")
		}
		if !guarded {
			t.Errorf("%s dials without a circuit breaker", files[0])
		}
	}
}

// TestDeadEndpointOpensItsCircuitBreaker stops the chain under a running node; the node must stop
// calling it and report it.
func TestDeadEndpointOpensItsCircuitBreaker(t *testing.T) {
	t.Parallel()
	_, n := runAuctionFor(t, Options{Requests: 1, Parties: 3, Threshold: 2})
	if err := n.chain.Close(); err != nil {
		t.Fatal(err)
	}
	n.chain = nil
	opened := func() bool {
		return slices.ContainsFunc(n.facts.history(), func(fact messages.Fact) bool {
			return fact.Name == messages.FactCircuitChanged && fact.Component == messages.ComponentEthereum &&
				fact.Code == messages.CodeCircuitOpen
		})
	}
	if err := devnet.WaitFor(t.Context(), pollInterval, opened); err != nil {
		t.Fatal(err)
	}
	ready := get(t, "http://"+n.node.Addr()+"/readyz")
	if !strings.Contains(ready, `"component":"ethereum","grade":"down"`) {
		t.Errorf("health does not show the dead endpoint: %s", ready)
	}
	metrics := get(t, "http://"+n.node.AdminAddr()+"/metrics")
	for place, text := range map[string]string{"health": ready, "metrics": metrics} {
		if !strings.Contains(text, "connection refused") {
			t.Errorf("%s do not say why the endpoint is dead: %s", place, text)
		}
	}
}
