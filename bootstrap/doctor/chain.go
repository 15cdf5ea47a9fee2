package doctor

import (
	"context"
	"fmt"
	"net/url"
	"slices"
	"strings"
	"sync"
	"time"

	"kmsgateway/actors/chain"
	"kmsgateway/actors/ethereum"
	"kmsgateway/bootstrap/chainclient"
	"kmsgateway/bootstrap/config"
	"kmsgateway/bootstrap/keys"
	"kmsgateway/messages"
)

// Tolerated differences between clocks and between endpoints.
const (
	clockAhead    = 2 * time.Second  // ahead of the head; block proposers' clocks differ as much
	clockWrong    = 30 * time.Second // ahead of the head; no valid block is that far in the future
	headStale     = 2 * time.Minute  // age of the head; ten slots without a block are rare
	headsApart    = 5                // blocks between the heads of two endpoints
	remedyReplace = "replace the endpoint, or correct the chain section"
)

// endpointReport is the state of one endpoint.
type endpointReport struct {
	name           string // operator and host; the rest of the URL can contain an API key
	client         *ethereum.Client
	chain.Progress // its latest and final block
	took           time.Duration
	err            error
}

// checkChain calls each endpoint, compares them, and checks clock and keys with the first usable
// one.
func (t *target) checkChain(ctx context.Context) []Check {
	reports := make([]endpointReport, len(t.chain.Endpoints))
	var calls sync.WaitGroup
	for i, endpoint := range t.chain.Endpoints {
		calls.Go(func() { reports[i] = t.callEndpoint(ctx, endpoint) })
	}
	calls.Wait()
	var checks []Check
	var usable []endpointReport
	for _, r := range reports {
		name := "endpoint " + r.name
		if r.err != nil {
			checks = append(checks, Fail(name, remedyReplace, "%v", r.err))
			continue
		}
		defer r.client.Close()
		usable = append(usable, r)
		checks = append(checks, OK(name, "chain %d, block %d, final %d, in %v", t.chain.ID,
			r.Latest.Ref.Number, r.Final.Ref.Number, r.took.Round(time.Millisecond)))
	}
	if len(usable) == 0 {
		return append(checks, Fail("clock", "see the endpoints", "no endpoint tells the time"))
	}
	checks = append(checks, t.compareHeads(ctx, usable)...)
	checks = append(checks, checkQuorum(t.chain.Quorum, len(t.chain.Endpoints), len(usable))...)
	if t.chain.ReportedHashes() {
		checks = append(checks, OK("hashes", "not proven: reported by %d of %d endpoints",
			t.chain.Quorum, len(t.chain.Endpoints)))
	}
	checks = append(checks, t.checkTime(newest(usable))...)
	checks = append(checks, t.checkFunds(ctx, usable[0].client)...)
	return append(checks, t.checkRegistry(ctx, usable[0].client)...)
}

// checkFunds checks whether the account of a node can pay for settlements, and whether alarms pay
// for themselves. checkSender reports an invalid key.
func (t *target) checkFunds(ctx context.Context, client *ethereum.Client) []Check {
	if t.role == messages.RoleParty {
		return nil
	}
	key, err := ethereum.ReadSenderKey(t.node.Sender.KeyFile)
	if err != nil {
		return nil
	}
	const name = "funds"
	state, err := ethereum.NewTxSender(client, key).ReadState(ctx, nil)
	if err != nil {
		return []Check{Fail(name, remedyReplace, "%v", err)}
	}
	alarms := t.checkAlarms(ctx, client, state.GasPrice.Cap)
	transactions, err := chain.CheckFunds(key.Address(), state)
	if err != nil {
		return []Check{Warn(name, "send coins to the account", "%v", err), alarms}
	}
	return []Check{OK(name, "%s affords %d transactions", key.Address(), transactions), alarms}
}

// checkSockets connects to each WebSocket endpoint as the listener does. Without them, new blocks
// are found by polling only.
func (t *target) checkSockets(ctx context.Context) []Check {
	checks := make([]Check, len(t.chain.WSEndpoints))
	var calls sync.WaitGroup
	for i, address := range t.chain.WSEndpoints {
		calls.Go(func() {
			name := "socket " + hostOf(address)
			within, cancel := context.WithTimeout(ctx, t.chain.Timeout)
			defer cancel()
			if err := redact(ethereum.CheckWebSocket(within, address), address); err != nil {
				checks[i] = Warn(name, "replace it, or take it from chain.ws_endpoints", "%v", err)
				return
			}
			checks[i] = OK(name, "announces new blocks")
		})
	}
	calls.Wait()
	return checks
}

func newest(reports []endpointReport) endpointReport {
	return slices.MaxFunc(reports, func(a, b endpointReport) int {
		return int(a.Latest.Time) - int(b.Latest.Time)
	})
}

// callEndpoint connects to one endpoint, which checks chain id, genesis and deployment, and reads
// its head.
func (t *target) callEndpoint(ctx context.Context, endpoint config.EndpointSection) (
	r endpointReport) {
	r.name = endpoint.Operator + " " + hostOf(endpoint.URL)
	section := t.chain
	section.Endpoints, section.Quorum = []config.EndpointSection{endpoint}, 1
	began := time.Now()
	r.client, r.err = chainclient.Dial(ctx, section, t.clock, discard)
	if r.err == nil {
		if r.Progress, r.err = r.client.Progress(ctx); r.err != nil {
			_ = r.client.Close() // it never fails
		}
	}
	r.took = time.Since(began)
	r.err = redact(r.err, endpoint.URL)
	return r
}

// dev reports whether the chain is a development chain, where some risks are acceptable.
func (t *target) dev() bool { return config.IsDevChain(t.chain.ID) }

// discard ignores facts.
func discard(context.Context, messages.Fact) {}

func hostOf(text string) string {
	parsed, err := url.Parse(text)
	if err != nil {
		return "?"
	}
	return parsed.Host
}

// redactedError is the text of an error without the endpoint's URL.
type redactedError struct{ text string }

func (e redactedError) Error() string { return e.text }

// redact removes an endpoint's URL, which can contain an API key, from an error.
func redact(err error, address string) error {
	if err == nil {
		return nil
	}
	text := strings.Join(strings.Fields(err.Error()), " ")
	forms := []string{address}
	if parsed, bad := url.Parse(address); bad == nil {
		forms = append(forms, parsed.String(), parsed.Redacted())
	}
	for _, form := range forms {
		text = strings.ReplaceAll(text, form, config.RedactURL(address))
	}
	return redactedError{text}
}

// compareHeads checks that the endpoints are on one chain and at about the same block.
func (t *target) compareHeads(ctx context.Context, usable []endpointReport) []Check {
	if len(usable) == 1 && t.dev() {
		return []Check{OK("heads", "one endpoint, of a development chain")}
	}
	if len(usable) == 1 {
		return []Check{Warn("heads", "add an endpoint of another operator",
			"a single endpoint is trusted")}
	}
	highest := slices.MaxFunc(usable, byHeight)
	lowest := slices.MinFunc(usable, byHeight)
	checks := []Check{OK("heads", "%d endpoints within %d blocks", len(usable),
		highest.Latest.Ref.Number-lowest.Latest.Ref.Number)}
	if apart := highest.Latest.Ref.Number - lowest.Latest.Ref.Number; apart > headsApart {
		checks[0] = Warn("heads", "wait until it has caught up, or replace it",
			"%s is %d blocks behind %s", lowest.name, apart, highest.name)
	}
	want := lowest.Latest.Ref
	for _, r := range usable {
		head, err := r.client.Head(ctx, want.Number)
		if err == nil && head.Ref.Hash != want.Hash {
			checks = append(checks, Warn("heads", "check again; if it stays, one of them is on a fork",
				"%s and %s have different blocks %d", lowest.name, r.name, want.Number))
		}
	}
	return checks
}

// checkQuorum compares the quorum with the number of listed endpoints and of usable ones. A single
// endpoint has no finding.
func checkQuorum(quorum, listed, usable int) []Check {
	const name = "agreement"
	switch {
	case listed == 1:
		return nil
	case usable < quorum:
		return []Check{Fail(name, "repair the endpoints, or add others",
			"%d endpoints must agree, %d can be used", quorum, usable)}
	case quorum == 1:
		return []Check{Warn(name, "raise chain.quorum", "each of the %d endpoints is trusted alone",
			listed)}
	case quorum == listed:
		return []Check{Warn(name, "add an endpoint of another operator",
			"all %d endpoints must agree: if one fails, the process cannot work", listed)}
	default:
		return []Check{OK(name, "%d of %d endpoints must agree", quorum, listed)}
	}
}

func byHeight(a, b endpointReport) int {
	return int(a.Latest.Ref.Number) - int(b.Latest.Ref.Number)
}

// checkTime compares the clock with the chain and checks whether blocks become final. A development
// chain may make a block for each transaction: then its head is old, or, since each block is at
// least a second later than its parent, ahead of the time. Neither tells anything about the clock.
func (t *target) checkTime(r endpointReport) []Check {
	finality := checkFinality(r.Progress, t.clock())
	age := t.clock().Sub(time.Unix(int64(r.Latest.Time), 0))
	if t.dev() && (age > headStale || age < -clockAhead) {
		return []Check{OK("clock", "not compared: a development chain sets the time of its blocks"),
			finality}
	}
	return []Check{checkClock(r.Latest, t.clock()), finality}
}

// checkFinality checks whether requests become final in time.
func checkFinality(progress chain.Progress, now time.Time) Check {
	const name = "finality"
	grade, delay := progress.Judge(now)
	switch {
	case delay == nil:
		return OK(name, "block %d is final, and %v old", progress.Final.Ref.Number,
			max(0, now.Sub(time.Unix(int64(progress.Final.Time), 0)).Round(time.Second)))
	case grade == messages.Healthy:
		return OK(name, "%v", delay)
	default:
		return Warn(name, messages.ReasonOf(messages.CodeOf(delay)).Remedy, "%v", delay)
	}
}

// checkClock compares the clock with the time of the chain's head. Only a wrong clock explains a
// head in the future. An old head can also have other reasons.
func checkClock(head chain.Head, now time.Time) Check {
	age := now.Sub(time.Unix(int64(head.Time), 0)).Round(time.Second)
	const remedy = "set the clock by NTP"
	switch {
	case age < -clockWrong:
		return Fail("clock", remedy, "%v behind the head of the chain", -age)
	case age < -clockAhead:
		return Warn("clock", remedy, "%v behind the head of the chain", -age)
	case age > headStale:
		return Warn("clock", remedy+", or check whether the chain has new blocks",
			"%v ahead of the head of the chain", age)
	default:
		return OK("clock", "the head of the chain is %v old", age)
	}
}

// checkRegistry compares the key files with the registry. Keys that parties have made need none.
func (t *target) checkRegistry(ctx context.Context, client *ethereum.Client) []Check {
	if len(t.keys) == 0 {
		return nil
	}
	var infos []messages.KeyInfo
	for _, path := range t.keys {
		if key, err := keys.ReadPublicKey(path); err == nil { // checkKeyFiles reports invalid files
			infos = append(infos, key)
		}
	}
	if len(infos) == 0 {
		return []Check{Fail("registry", "see the key files", "there is no key to compare")}
	}
	if err := keys.CheckRegistered(ctx, client, infos); err != nil {
		return []Check{Fail("registry",
			"register the key, or configure the file of the registered one", "%v", err)}
	}
	return []Check{OK("registry", "%s as on the chain", counted(len(infos), "key"))}
}

func counted(n int, what string) string {
	if n == 1 {
		return "1 " + what
	}
	return fmt.Sprintf("%d %ss", n, what)
}
