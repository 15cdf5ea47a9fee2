package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os/exec"
	"slices"
	"syscall"
	"time"

	"github.com/spf13/cobra"

	"kmsgateway/bootstrap/admin"
	"kmsgateway/bootstrap/cli"
)

// executor is a program that runs scenarios, and the command that builds it.
type executor struct{ program, build string }

// The executors are separate programs: virtual time needs package testing, and the testbed has a
// client of a development chain.
var (
	simulator = executor{"gateway-sim", "make sim-bin"}
	testbed   = executor{"gateway-testbed", "make testbed-bin"}
)

// simStopTime is how long the simulations may take to stop after SIGTERM.
const simStopTime = 10 * time.Second

// Exit statuses of simulations.
const (
	exitBroken       = 10 // an invariant or a limit of the scenario is broken
	exitInconclusive = 11 // some invariants could not be checked
)

// simStatus is the exit status of the simulations; the command exits with the same.
type simStatus int

// Error implements error.
func (s simStatus) Error() string {
	switch s {
	case exitBroken:
		return "an invariant or a limit of the scenario is broken; see the report"
	case exitInconclusive:
		return "nothing is broken, but something could not be checked; see the report"
	case cli.ExitPermission:
		return "the testbed lacks a right or a program"
	default:
		return fmt.Sprintf("the simulation ended with status %d", int(s))
	}
}

// exit returns the documented exit statuses unchanged; any other is an error.
func (s simStatus) exit() int {
	switch s {
	case exitBroken, exitInconclusive, cli.ExitUsage, cli.ExitPermission:
		return int(s)
	default:
		return cli.ExitError
	}
}

// simCommand runs the gateway in virtual time.
func simCommand() *cobra.Command {
	sim := &cobra.Command{Use: "sim", Short: "Simulate the gateway in virtual time, with faults",
		Args: cobra.NoArgs}
	list := &cobra.Command{Use: "list", Short: "List the built-in scenarios",
		Args: cli.Exactly(0)}
	var form output
	form.flag(list)
	list.RunE = func(cmd *cobra.Command, _ []string) error {
		return simulator.print(cmd, form, "--list")
	}
	sim.AddCommand(list, simRunCommand(), simReplayCommand(), simShrinkCommand(),
		simRequestCommand(), simCompareCommand(), simPlotCommand())
	return sim
}

func simRunCommand() *cobra.Command {
	run := &cobra.Command{
		Use:   "run NAME|FILE",
		Short: "Run one scenario with one seed or many",
		Long: "Runs the code of nodes and parties and a chain in virtual time with the faults of a " +
			"scenario, checks the invariants and writes a report: run.json, summary.md, requests.csv, " +
			"history.jsonl, timeline.html. Exits 0 if all invariants and the scenario's own limits " +
			"hold, 10 if one is broken, 11 if one could not be checked. After an interruption, the " +
			"same command goes on with the seeds that are left. With --on testbed, nodes and parties " +
			"are processes in network namespaces, in real time, and an interrupted sweep begins again. " +
			"That needs Linux and root; it exits 77 if a right or a program is missing.",
		Args: cli.Exactly(1),
	}
	flags := run.Flags()
	flags.String("seed", "", "a single seed; default: the scenario's first")
	flags.String("seeds", "", "several seeds: A..B, or N seeds from the scenario's first on")
	flags.String("policy", "", "settings of the scenario's section policy, such as ask_next_after=2s")
	flags.String("baseline", "", "folder in which the seeds also run without --policy, to compare")
	flags.String("out", "", "folder of the report; default gateway-data/sim/NAME/seed-N")
	flags.String("revision", "", "refuse to run if the simulator was built from another revision")
	on := flags.String("on", "simulator", "simulator or testbed")
	flags.String("previous", "", "on the testbed: the gateway program before a rolling-upgrade")
	var form output
	form.flag(run)
	run.RunE = func(cmd *cobra.Command, args []string) error {
		options := []string{"--scenario", args[0]}
		chosen, refused := simulator, []string{"previous"}
		if *on == "testbed" {
			chosen, refused = testbed, []string{"policy", "baseline"}
		} else if *on != "simulator" {
			return cli.Usage(fmt.Errorf("--on is simulator or testbed, not %q", *on))
		}
		for _, name := range []string{"seed", "seeds", "policy", "baseline", "out", "revision",
			"previous"} {
			value := flags.Lookup(name).Value.String()
			if value == "" {
				continue
			}
			if slices.Contains(refused, name) {
				return cli.Usage(fmt.Errorf("--%s: the %s does not support it", name, *on))
			}
			options = append(options, "--"+name, value)
		}
		return chosen.print(cmd, form, options...)
	}
	return run
}

// simReplayCommand repeats a run.
func simReplayCommand() *cobra.Command {
	replay := &cobra.Command{
		Use:   "replay RUN",
		Short: "Repeat a run exactly, and print its faults and facts up to an event",
		Long: "RUN is the folder of the run's report. Exits 1 if the replay has another trace hash, " +
			"as after a change of the code, and names the first event that differs.",
		Args: cli.Exactly(1),
	}
	until := replay.Flags().String("until", "", "the last event: the number of a line in "+
		"history.jsonl, a time such as 12.5s, or the first fact with a name such as party_blamed")
	replay.RunE = func(cmd *cobra.Command, args []string) error {
		return simulator.run(cmd, cmd.OutOrStdout(), "--replay", args[0], "--until", *until)
	}
	return replay
}

// simShrinkCommand reduces a failure to its causes.
func simShrinkCommand() *cobra.Command {
	shrink := &cobra.Command{
		Use:   "shrink RUN",
		Short: "Find the smallest scenario that breaks the same invariant or limit as a run",
		Long: "RUN is the folder of the run's report. Removes faults, nodes, parties and requests for " +
			"as long as the failure stays. Writes a scenario file whose comment tells the causes.",
		Args: cli.Exactly(1),
	}
	out := shrink.Flags().String("out", "", "the scenario file; default RUN/shrunk.yaml")
	invariant := shrink.Flags().String("invariant", "", "number of the one that must stay broken; "+
		"default: the first failure in the report")
	shrink.RunE = func(cmd *cobra.Command, args []string) error {
		return simulator.run(cmd, cmd.OutOrStdout(), "--shrink", args[0], "--out", *out,
			"--invariant", *invariant)
	}
	return shrink
}

// simCompareCommand compares two runs or sweeps.
func simCompareCommand() *cobra.Command {
	compare := &cobra.Command{
		Use:   "compare A B",
		Short: "Compare the latencies of two runs or sweeps, seed by seed",
		Long: "A and B are folders of reports. Shows medians over the seeds that both have, with 95 % " +
			"bootstrap intervals. A latency differs if the interval of the difference, B - A of each " +
			"seed, leaves out 0; this needs 6 seeds. Also names the first request that ended otherwise.",
		Args: cli.Exactly(2),
	}
	var form output
	form.flag(compare)
	compare.RunE = func(cmd *cobra.Command, args []string) error {
		return simulator.print(cmd, form, "--compare", args[0], "--with", args[1])
	}
	return compare
}

// simPlotCommand draws runs and sweeps.
func simPlotCommand() *cobra.Command {
	draw := &cobra.Command{
		Use:   "plot RUN..",
		Short: "Draw runs or sweeps for a paper: latency, and availability over time",
		Long: "Writes two SVG files with a line for each folder. latency.svg has the share of requests " +
			"that ended within a time. availability.svg has the share that ended within twice the " +
			"median latency of the first folder, by the time of submission, with its faults shaded.",
		Args: cli.AtLeast(1),
	}
	out := draw.Flags().String("out", ".", "folder for the files")
	draw.RunE = func(cmd *cobra.Command, args []string) error {
		return simulator.run(cmd, cmd.OutOrStdout(), append([]string{"--plot", *out}, args...)...)
	}
	return draw
}

// simRequestCommand shows a request of a simulated run as `gateway request show` does.
func simRequestCommand() *cobra.Command {
	request := subject("request", "Show what became of a request in a run")
	request.Aliases = []string{"requests"}
	show := &cobra.Command{
		Use:   "show RUN ID",
		Short: "Show the history of one request and the response of each party",
		Long: "RUN is the folder of the run's report. ID is a number, the start of a digest (0x and at " +
			"least 8 hex digits), or chain/number/digest.",
		Args: cli.Exactly(2),
	}
	var form output
	form.flag(show)
	show.RunE = func(cmd *cobra.Command, args []string) error {
		if err := form.check(); err != nil {
			return err
		}
		var stdout bytes.Buffer
		err := simulator.run(cmd, &stdout, "--report", args[0], "--request", args[1])
		if err != nil {
			return err
		}
		var timeline *admin.Timeline
		if err := json.Unmarshal(stdout.Bytes(), &timeline); err != nil {
			return fmt.Errorf("read the output of %s: %w", simulator.program, err)
		}
		if timeline == nil {
			return fmt.Errorf("request %s of %s: %w", args[1], args[0], admin.ErrNotFound)
		}
		return form.print(cmd, timeline, func(p *page) { drawTimeline(p, *timeline) })
	}
	request.AddCommand(show)
	return request
}

// print runs the program. It prints text and JSON; YAML is converted here.
func (e executor) print(cmd *cobra.Command, form output, args ...string) error {
	if err := form.check(); err != nil {
		return err
	}
	format := "json"
	if form == outputTable {
		format = "text"
	}
	args = append(args, "-o", format)
	if form != outputYAML {
		return e.run(cmd, cmd.OutOrStdout(), args...)
	}
	var stdout bytes.Buffer
	err := e.run(cmd, &stdout, args...)
	if stdout.Len() > 0 {
		text, yamlErr := yamlOf(stdout.Bytes())
		if yamlErr == nil {
			_, yamlErr = cmd.OutOrStdout().Write(text)
		}
		err = errors.Join(err, yamlErr)
	}
	return err
}

// run runs the program. The error has its exit status.
func (e executor) run(cmd *cobra.Command, stdout io.Writer, args ...string) error {
	program, err := cli.Find(e.program, e.build)
	if err != nil {
		return err
	}
	child := exec.CommandContext(cmd.Context(), program, args...)
	child.Stdout, child.Stderr = stdout, cmd.ErrOrStderr()
	child.Cancel = func() error { return child.Process.Signal(syscall.SIGTERM) }
	child.WaitDelay = simStopTime
	err = child.Run()
	var exited *exec.ExitError
	switch {
	case errors.Is(cmd.Context().Err(), context.Canceled):
		return cli.ErrInterrupted
	case errors.As(err, &exited):
		return simStatus(exited.ExitCode())
	case err != nil:
		return fmt.Errorf("run %s: %w", e.program, err)
	}
	return nil
}
