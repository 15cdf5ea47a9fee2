// Package demo runs scenarios on a gateway in this process: a chain, contracts, KMS parties and
// nodes, each with its own listener, certificate and chain client, and a user who encrypts values,
// requests their decryption and compares the results on the chain.
package demo

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"time"

	sdktrace "go.opentelemetry.io/otel/sdk/trace"

	"kmsgateway/bootstrap/devnet"
	"kmsgateway/crypto/bls"
	"kmsgateway/crypto/threshold"
	"kmsgateway/messages"
	"kmsgateway/simulations/invariants"
)

// Scenario names what the demo runs.
type Scenario string

// The scenarios.
const (
	Auction        Scenario = "auction"         // sealed bids that are revealed to everybody
	openAuction    Scenario = "open-auction"    // the same, without a closing transaction of a person
	privateMessage Scenario = "private-message" // messages that only their recipient can read
	Ballot         Scenario = "ballot"          // a secret vote of which only the total is decrypted
)

// Options configure Run.
type Options struct {
	Scenario  Scenario // empty means Auction
	Requests  int      // in total; the auction is one of them. Ballot and open-auction have one
	Nodes     int
	Standby   bool // party 1 has a standby address in another region
	Parties   int
	Threshold int
	Dealer    bool // this process deals the key; otherwise the parties make it together
	Fault     Fault
	Load      *Load // if set, measures load instead; Requests is ignored
	// file for what a program needs to read one more message, or to cast the last ballot; "" for none
	Friend   string
	Log      io.Writer              // the processes' structured logs
	LogLevel string                 // lowest level; default error
	Progress io.Writer              // receives progress messages
	Spans    sdktrace.SpanProcessor // receives every span; may be nil
	// Stay, if set, is called after the scenario and before anything stops.
	Stay func(ctx context.Context, node string, report Report) error
}

// Fault is a fault that the demo injects.
type Fault string

// The faults.
const (
	noFault   Fault = ""
	partyDown Fault = "party-down" // a party is never started
	rpcLies   Fault = "rpc-lies"   // a party's chain endpoint forges blocks
	reorg     Fault = "reorg"      // blocks with requests are orphaned
)

// Limits of Options.
const (
	maxRequests = 100_000
)

// Validate checks the options; the error names the invalid flag.
func (o Options) Validate() error {
	switch {
	case o.Requests < 1 || o.Requests > maxRequests:
		return messages.MalformedField("--requests", fmt.Sprintf("want 1 to %d", maxRequests))
	case o.Nodes < 1 || o.Nodes > devnet.MaxNodes:
		return messages.MalformedField("--nodes", fmt.Sprintf("want 1 to %d", devnet.MaxNodes))
	case o.Parties < 1 || o.Parties > devnet.MaxParties:
		return messages.MalformedField("--parties", fmt.Sprintf("want 1 to %d", devnet.MaxParties))
	}
	if err := o.validateScenario(); err != nil {
		return err
	}
	if o.Load != nil {
		if err := o.Load.validate(o.Fault); err != nil {
			return err
		}
	}
	if err := threshold.Validate(o.Threshold, o.Parties, true); err != nil {
		return messages.MalformedField("--threshold", err.Error())
	}
	switch o.Fault {
	case noFault, reorg:
	case partyDown, rpcLies:
		if o.Threshold == o.Parties {
			return messages.MalformedField("--fault",
				string(o.Fault)+" needs a party to spare: threshold below parties")
		}
	default:
		return messages.MalformedField("--fault", "want party-down, rpc-lies or reorg")
	}
	return nil
}

// validateScenario checks that the scenario fits the other options.
func (o Options) validateScenario() error {
	switch o.Scenario {
	case "", Auction:
		if o.Friend != "" {
			return messages.MalformedField("--friend", "needs --scenario private-message or ballot")
		}
		return nil
	case openAuction:
		if o.Fault == reorg || o.Load != nil || o.Friend != "" {
			return messages.MalformedField("--scenario",
				"open-auction does not support --load, --friend and --fault reorg")
		}
		return nil
	case privateMessage:
		if o.Fault == reorg || o.Load != nil {
			return messages.MalformedField("--scenario",
				"private-message does not support --load and --fault reorg")
		}
		if o.Friend != "" && o.Requests < 2 { // the first message is revoked at the end
			return messages.MalformedField("--requests", "want 2 or more for --friend")
		}
		return nil
	case Ballot:
		if o.Fault != noFault || o.Load != nil {
			return messages.MalformedField("--scenario",
				"ballot has faults of its own, and supports neither --load nor --fault")
		}
		if o.Parties < o.Threshold+2 {
			return messages.MalformedField("--threshold",
				"ballot needs two parties to spare: one lies, and one is dead")
		}
		return nil
	default:
		return messages.MalformedField("--scenario",
			"want auction, open-auction, private-message or ballot")
	}
}

// Run runs the scenario and reports. An error means that it could not be completed; failed checks
// are in the report.
func Run(ctx context.Context, options Options) (Report, error) {
	if err := options.Validate(); err != nil {
		return Report{}, err
	}
	if options.LogLevel == "" {
		options.LogLevel = "error"
	}
	started := time.Now()
	n, err := startNetwork(ctx, options)
	if err != nil {
		return Report{}, err
	}
	defer n.close()
	var report Report
	if err := withLabel(ctx, userWork, func(ctx context.Context) error {
		report, err = n.measure(ctx)
		return err
	}); err != nil {
		return Report{}, err
	}
	report.Seconds = time.Since(started).Seconds()
	if options.Stay == nil {
		return report, nil
	}
	page, stop, err := serveLetters(ctx, n.node.Addr())
	if err != nil {
		return report, err
	}
	defer stop()
	n.logf("write a letter to the future at %s", page)
	return report, options.Stay(ctx, n.node.AdminAddr(), report)
}

// measure runs the scenario and adds its CPU time; a load measures its own.
func (n *inProcessNetwork) measure(ctx context.Context) (Report, error) {
	if n.options.Load != nil {
		return n.runLoad(ctx)
	}
	var meter cpuProfile
	if err := meter.start(); err != nil {
		return Report{}, fmt.Errorf("sample the CPU: %w", err)
	}
	run := n.runAuction
	switch n.options.Scenario {
	case openAuction:
		run = n.runOpenAuction
	case privateMessage:
		run = n.runMessages
	case Ballot:
		run = n.runBallot
	}
	report, runErr := run(ctx)
	var err error
	report.CPU, err = meter.stop()
	return report, errors.Join(runErr, err)
}

// runAuction runs the auction scenario.
func (n *inProcessNetwork) runAuction(ctx context.Context) (Report, error) {
	auction, err := n.openAuction(ctx)
	if err != nil {
		return Report{}, err
	}
	if err := n.checkBelowThreshold(auction.bids[0]); err != nil {
		return Report{}, err
	}
	notes, err := n.requestNotes(ctx)
	if err != nil {
		return Report{}, err
	}
	if err := n.revealAuction(ctx, auction); err != nil {
		return Report{}, err
	}
	secrets := append(notes, auction.bids...)
	chain, err := n.await(ctx)
	if err != nil {
		return Report{}, err
	}
	if err := n.settleAuction(ctx, auction, chain); err != nil {
		return Report{}, err
	}
	return n.report(ctx, chain, secrets)
}

// checkBelowThreshold checks that t-1 shares do not decrypt a bid.
func (n *inProcessNetwork) checkBelowThreshold(bid value) error {
	few := n.options.Threshold - 1
	if few == 0 {
		n.logf("threshold 1: any single party can decrypt everything, so there is nothing to check")
		return nil
	}
	opened, err := n.opensWith(bid, few)
	if err != nil {
		return err
	}
	if opened {
		return fmt.Errorf("%d of %d parties decrypted a bid below the threshold", few, n.options.Parties)
	}
	n.logf("%s of the key combined, one below the threshold: a bid does not decrypt",
		plural(few, "share", "shares"))
	return nil
}

// report counts results on the chain, measures gas from receipts and checks the invariants.
func (n *inProcessNetwork) report(ctx context.Context, chain *chainResults, secrets []value) (
	Report, error) {
	report := n.newReport()
	if err := n.awaitNews(ctx, &report); err != nil {
		return report, err
	}
	facts := n.facts.history()
	var latencies []float64
	for _, requested := range chain.requested {
		end, known := chain.ended[requested.Request]
		switch {
		case !known:
			continue
		case end.outcome == messages.OutcomeFulfilled:
			report.Fulfilled++
		case end.outcome == messages.OutcomeRejected:
			report.Rejected++
		default:
			report.Expired++
		}
		asked, done := n.blocks.timeOf(chain.askedIn[requested.Request]), n.blocks.timeOf(end.block)
		if !asked.IsZero() && !done.IsZero() {
			latencies = append(latencies, millis(done.Sub(asked)))
		}
	}
	report.Lost = report.Requests - report.Fulfilled - report.Rejected - report.Expired
	report.Wrong = chain.wrong(secrets)
	report.P50, report.P99 = quantile(latencies, 0.5), quantile(latencies, 0.99)
	report.PerSecond = n.throughput(chain)
	report.Blamed, report.Refused = refusals(facts)
	for _, breach := range invariants.Violations(n.historyOf(chain, facts)) {
		report.Broken = append(report.Broken, breach.String())
	}
	if err := n.measureGas(ctx, chain, &report); err != nil {
		return report, err
	}
	return report, writeTimings(n.options.Progress, facts)
}

// awaitNews waits until the nodes know their leader, whom an election may be choosing, and have
// noticed that a party was killed. They notice it by a request, or by the next canary if the
// requests needed other parties only.
func (n *inProcessNetwork) awaitNews(ctx context.Context, report *Report) error {
	ctx, cancel := context.WithTimeoutCause(ctx, maxWait, devnet.ErrTimeout)
	defer cancel()
	return devnet.WaitFor(ctx, pollInterval, func() bool {
		report.Leader = n.node.Leader()
		return report.Leader != "" && (n.killed == 0 ||
			slices.ContainsFunc(n.facts.history(), func(fact messages.Fact) bool {
				return fact.Party == n.killed && unreachable(fact)
			}))
	})
}

// unreachable reports whether a fact is about a call that did not reach a party.
func unreachable(fact messages.Fact) bool {
	return fact.Name == messages.FactCallDone && fact.Party != 0 &&
		fact.Code == messages.CodePartyUnreachable
}

// newReport returns a report with the parameters of the run.
func (n *inProcessNetwork) newReport() Report {
	return Report{
		Scenario: string(cmp.Or(n.options.Scenario, Auction)), Fault: string(n.options.Fault),
		Requests: n.options.Requests, Dealer: n.options.Dealer,
		Parties: n.options.Parties, Threshold: n.options.Threshold,
		Nodes: n.options.Nodes, Regions: n.regionNames(),
		ConstantTime: bls.ConstantTime, Broken: []string{},
	}
}

// historyOf collects what the invariants are checked against.
func (n *inProcessNetwork) historyOf(chain *chainResults,
	facts []messages.Fact) invariants.History {
	return invariants.History{
		Facts: facts, Canonical: chain.requested, Settlements: chain.settlements,
		Ended: chain.order, Keys: []messages.KeyInfo{n.key},
		Gateway: messages.Address(n.gateway),
	}
}

// refusals names the parties that were blamed, and those that refused or were away with their
// codes, without duplicates.
func refusals(facts []messages.Fact) (blamed, refused []string) {
	seen := make(map[string]bool)
	note := func(list []string, text string) []string {
		if seen[text] {
			return list
		}
		seen[text] = true
		return append(list, text)
	}
	for _, fact := range facts {
		switch fact.Name {
		case messages.FactPartyBlamed:
			blamed = note(blamed, fact.Party.String())
		case messages.FactShareRefused, messages.FactShareDenied:
			refused = note(refused, fmt.Sprintf("%s %s", fact.Party, fact.Code))
		case messages.FactCallDone:
			if unreachable(fact) {
				refused = note(refused, fmt.Sprintf("%s %s", fact.Party, fact.Code))
			}
		}
	}
	return blamed, refused
}

func (n *inProcessNetwork) logf(format string, args ...any) {
	_, _ = fmt.Fprintf(n.options.Progress, "%6.1fs  %s\n", // progress messages are optional
		time.Since(n.started).Seconds(), fmt.Sprintf(format, args...))
}

func plural(n int, one, many string) string {
	if n == 1 {
		return "1 " + one
	}
	return fmt.Sprintf("%d %s", n, many)
}
