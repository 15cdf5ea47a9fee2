package commands

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"kmsgateway/bootstrap/cli"
	"kmsgateway/bootstrap/demo"
)

// Defaults of the demo: enough for the timing table, and done within a minute.
const (
	demoRequests  = 12
	demoNodes     = 3
	demoParties   = 3
	demoThreshold = 2
	demoDuration  = 15 * time.Second
	// The ballot loses two parties: one lies, and one is dead.
	ballotParties   = 7
	ballotThreshold = 5
)

// errDemoFailed reports that the demo ran and a check of its results failed.
var errDemoFailed = errors.New("a check failed; see the report")

const demoHelp = "Starts a chain, the contracts, nodes and parties, which make a key together, " +
	"and runs a sealed-bid auction and a number of single decryptions. Exits 1 if a result is " +
	"missing or differs from what was encrypted. Keeps running until interrupted unless " +
	"--once is given.\n\n" +
	"--scenario open-auction has an auction open itself: an alarm requests its bids, and no " +
	"person sends a transaction after the last bid.\n\n" +
	"--scenario private-message sends messages that only their recipient can read, checks " +
	"that all others are refused, and searches the files, logs and metrics of all processes " +
	"for keys and plaintexts.\n\n" +
	"--scenario ballot has 30 members of a DAO vote in secret, with 5 of 7 parties unless flags " +
	"say otherwise. Only the total is decrypted, and it executes the proposal.\n\n" +
	"--load sends requests at a fixed --rate for --duration, or searches for the highest " +
	"rate that the gateway sustains, and reports throughput, latency and CPU time."

func demoCommand() *cobra.Command {
	options := demo.Options{}
	var fault, scenario string
	var once, machine, load bool
	var rate demo.Load
	show := &cobra.Command{
		Use:   "demo",
		Short: "Show sealed bids opened by a threshold of KMS parties on an in-process chain",
		Long:  demoHelp,
		Args:  cli.Exactly(0),
		RunE: func(cmd *cobra.Command, _ []string) error {
			for _, flag := range []string{"rate", "duration"} {
				if cmd.Flags().Changed(flag) && !load {
					return cli.Malformed(flag, "needs --load")
				}
			}
			if load {
				options.Load = &rate
			}
			options.Fault, options.Scenario = demo.Fault(fault), demo.Scenario(scenario)
			if options.Scenario == demo.Ballot && !cmd.Flags().Changed("parties") &&
				!cmd.Flags().Changed("threshold") {
				options.Parties, options.Threshold = ballotParties, ballotThreshold
			}
			options.Log, options.Progress = cmd.ErrOrStderr(), cmd.OutOrStdout()
			if machine {
				options.Progress = cmd.ErrOrStderr()
			}
			if !once && !machine {
				options.Stay = waitForInterrupt(options.Progress)
			}
			report, err := demo.Run(cmd.Context(), options)
			if err != nil {
				return cli.Interrupted(cmd.Context(), err)
			}
			if options.Stay == nil {
				if err := printReport(cmd.OutOrStdout(), report, machine); err != nil {
					return err
				}
			}
			if !report.Passed() {
				return errDemoFailed
			}
			return nil
		},
	}
	flags := show.Flags()
	flags.IntVar(&options.Requests, "requests", demoRequests,
		"number of requests; the auction is one of them")
	flags.IntVar(&options.Parties, "parties", demoParties, "n, the number of KMS parties")
	flags.IntVar(&options.Threshold, "threshold", demoThreshold, "t, the number of parties required")
	flags.IntVar(&options.Nodes, "nodes", demoNodes, "number of gateway nodes")
	flags.StringVar(&scenario, "scenario", string(demo.Auction),
		"auction, open-auction, private-message or ballot")
	flags.StringVar(&options.Friend, "friend", "",
		"write to this file what a program needs to read a private message, or to cast the last ballot")
	flags.BoolVar(&options.Dealer, "dealer", false,
		"deal the key in this process, which is faster; otherwise the parties make it together")
	flags.StringVar(&fault, "fault", "", "party-down, rpc-lies or reorg")
	flags.BoolVar(&load, "load", false, "measure throughput, latency and CPU time under load")
	flags.Float64Var(&rate.Rate, "rate", 0,
		"requests per second; 0 searches for the highest sustained rate")
	flags.DurationVar(&rate.Duration, "duration", demoDuration, "duration of one measurement")
	flags.BoolVar(&once, "once", false, "exit when the scenario has ended")
	flags.BoolVar(&machine, "json", false,
		"print the report as one line of JSON; progress goes to stderr")
	return show
}

func printReport(out io.Writer, report demo.Report, machine bool) error {
	if machine {
		return json.NewEncoder(out).Encode(report)
	}
	_, err := fmt.Fprint(out, summary(report))
	return err
}

// waitForInterrupt returns a function that prints the report and waits until the command is
// interrupted.
func waitForInterrupt(out io.Writer) func(context.Context, string, demo.Report) error {
	return func(ctx context.Context, node string, report demo.Report) error {
		_, err := fmt.Fprintf(out,
			"%s\nThe node keeps running at http://%s/v1/status; press Ctrl-C to stop.\n",
			summary(report), node)
		<-ctx.Done()
		return err
	}
}

// summary formats the report as text.
func summary(r demo.Report) string {
	if r.PrivacyReport != nil {
		return privacySummary(r)
	}
	if r.BallotReport != nil {
		return ballotSummary(r)
	}
	var b strings.Builder
	fmt.Fprintf(&b, "\n%d requests: %d fulfilled, %d rejected, %d expired, %d lost, %d wrong\n",
		r.Requests, r.Fulfilled, r.Rejected, r.Expired, r.Lost, r.Wrong)
	fmt.Fprintf(&b, "request mined to result mined: p50 %.0f ms, p99 %.0f ms; %.1f results/s\n",
		r.P50, r.P99, r.PerSecond)
	if r.LoadReport != nil {
		b.WriteString(loadSummary(r))
	}
	label := "gas"
	if r.SettleGas > 0 {
		fmt.Fprintf(&b, "gas   proof OPENING: %d to verify, %d for the whole settlement\n",
			r.VerifyGas, r.SettleGas)
		label = ""
	}
	fmt.Fprintf(&b, "%-5s proof QUORUM:  %d to verify, %d for the whole settlement of %s\n", label,
		r.QuorumVerifyGas, r.QuorumSettleGas, "three bids")
	fmt.Fprintf(&b, "parties %d, threshold %d, nodes: %d, leader %s, regions %s\n",
		r.Parties, r.Threshold, r.Nodes, r.Leader, strings.Join(r.Regions, " "))
	for _, party := range r.Refused {
		fmt.Fprintf(&b, "refused: %s\n", party)
	}
	for _, party := range r.Blamed {
		fmt.Fprintf(&b, "blamed: %s\n", party)
	}
	if len(r.Broken) == 0 {
		b.WriteString("invariants 1, 2, 3, 5: all hold\n")
	}
	for _, breach := range r.Broken {
		fmt.Fprintf(&b, "broken: %s\n", breach)
	}
	return b.String()
}

// privacySummary formats the report of the private-message scenario.
func privacySummary(r demo.Report) string {
	var b strings.Builder
	fmt.Fprintf(&b,
		"\n%d messages: %d read by their recipient, %d lost, %d wrong; %d other attempts refused\n",
		r.Requests, r.Fulfilled, r.Lost, r.Wrong, len(r.Refusals))
	fmt.Fprintf(&b, "permit signed to message read: p50 %.0f ms, p99 %.0f ms; %.1f messages/s\n",
		r.P50, r.P99, r.PerSecond)
	fmt.Fprintf(&b, "searched %.1f MB of files, logs and metrics for keys and plaintexts: %d found\n",
		float64(r.Searched)/1e6, len(r.Found))
	for _, broken := range append(r.Found, r.Broken...) {
		fmt.Fprintf(&b, "broken: %s\n", broken)
	}
	return b.String()
}

// ballotSummary formats the report of the ballot scenario.
func ballotSummary(r demo.Report) string {
	var b strings.Builder
	fmt.Fprintf(&b, "\n%d ballots, %d for the proposal; %d attempts to cheat refused\n", r.Ballots,
		r.Total, len(r.Refusals))
	fmt.Fprintf(&b, "gas   %d for a ballot, %d for the total, by %d of %d parties\n", r.CastGas,
		r.OpenGas, r.Threshold, r.Parties)
	fmt.Fprintf(&b, "check it while the demo runs: gateway tally verify %v --app %v\n", r.Tally, r.App)
	for _, party := range append(r.Refused, r.Blamed...) {
		fmt.Fprintf(&b, "party at fault: %s\n", party)
	}
	for _, broken := range r.Broken {
		fmt.Fprintf(&b, "broken: %s\n", broken)
	}
	return b.String()
}

// loadSummary formats the results of --load.
func loadSummary(r demo.Report) string {
	var b strings.Builder
	verdict := "sustained"
	if !r.Sustained {
		verdict = "not sustained"
	}
	fmt.Fprintf(&b, "load  %.0f requests/s, %s; %.3f ledger entries and %.2f fsyncs per request\n",
		r.Rate, verdict, r.Entries, r.Fsyncs)
	fmt.Fprintf(&b, "      final to settled: p50 %.0f ms, p95 %.0f ms, p99 %.0f ms\n",
		r.SettleP50, r.SettleP95, r.SettleP99)
	fmt.Fprintf(&b, "      due to settled:   p50 %.0f ms, p99 %.0f ms\n", r.ResponseP50, r.ResponseP99)
	fmt.Fprintf(&b, "      CPU per request:  %.2f ms:", r.CPUEach["process"])
	for _, stage := range []string{"node", "party", "chain", "user"} {
		fmt.Fprintf(&b, " %s %.2f", stage, r.CPUEach[stage])
	}
	b.WriteString("\n")
	return b.String()
}
