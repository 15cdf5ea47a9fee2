// Command gateway-testbed runs a scenario on real processes, for `gateway sim run --on testbed`.
//
//	gateway-testbed --scenario NAME|FILE [--seed N | --seeds A..B] [--previous PROGRAM] [--out DIR]
//		[-o json]
//
// Exit status: 0 all invariants hold, 10 one is broken, 11 inconclusive, 64 invalid arguments or
// scenario, 77 a right or a program is missing, 1 the run failed.
package main

import (
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"strings"
	"syscall"

	"kmsgateway/bootstrap/cli"
	"kmsgateway/simulations/report"
	"kmsgateway/simulations/scenario"
	"kmsgateway/simulations/simulator"
	"kmsgateway/simulations/testbed"
)

// revision is set by the linker.
var revision = report.UnknownRevision

// options is a parsed command line.
type options struct {
	named, seed, seeds, previous, out, output, revision string
	data                                                string // set only inside the namespaces

	scenario    scenario.Scenario
	plan        simulator.Plan
	first, last uint64 // seeds, both included
}

func main() {
	status, err := run(os.Args[1:], os.Stdout, os.Stderr)
	if err != nil {
		fmt.Fprintln(os.Stderr, "gateway-testbed:", err)
	}
	os.Exit(status)
}

// run executes the command line, and returns the exit status.
func run(args []string, out, progress io.Writer) (int, error) {
	o, err := parse(args, progress)
	if err != nil {
		return cli.ExitUsage, err
	}
	if missing := testbed.Missing(o.plan); len(missing) > 0 {
		return cli.ExitPermission, fmt.Errorf("the testbed needs %s", strings.Join(missing, "; "))
	}
	if o.data != "" {
		if err := o.inside(progress); err != nil {
			return report.ExitFailed, err
		}
		return 0, nil
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	if o.seeds == "" {
		result, err := o.isolated(ctx, o.first, o.out, progress)
		return o.conclude(out, result, result.Exit, err)
	}
	var rows []report.SeedRow
	for i := range o.last - o.first + 1 { // one at a time: they would delay each other
		row := report.SeedRow{Seed: o.first + i}
		row.Result, err = o.isolated(ctx, row.Seed, report.SeedFolder(o.out, row.Seed), progress)
		if ctx.Err() != nil {
			return report.ExitFailed, cli.ErrInterrupted
		} else if err != nil {
			row.Failed = err.Error()
		}
		fmt.Fprintln(progress, row)
		rows = append(rows, row)
	}
	sweep := report.SweepOf(o.scenario.Name, o.typed(), revision, rows)
	return o.conclude(out, sweep, sweep.Exit, report.WriteSweep(o.out, sweep, rows))
}

// parse reads the command line and the scenario that it names.
func parse(args []string, progress io.Writer) (o options, err error) {
	flags := flag.NewFlagSet("gateway-testbed", flag.ContinueOnError)
	flags.SetOutput(progress)
	flags.StringVar(&o.named, "scenario", "", "a built-in name or a file")
	flags.StringVar(&o.seed, "seed", "", "one seed; default: the scenario's first")
	flags.StringVar(&o.seeds, "seeds", "", "a sweep: A..B, or N from the scenario's first seed on")
	flags.StringVar(&o.previous, "previous", "", "the gateway program before a rolling-upgrade")
	flags.StringVar(&o.out, "out", "", "folder of the report; default: gateway-data/testbed/...")
	flags.StringVar(&o.output, "o", "text", "text or json: json prints one line on stdout")
	flags.StringVar(&o.revision, "revision", revision, "refuse to run with another revision")
	flags.StringVar(&o.data, "data", "", "used by this program, when it starts itself for a seed")
	switch err := flags.Parse(args); {
	case err != nil:
		return o, err
	case o.named == "" || flags.NArg() > 0:
		return o, errors.New("want --scenario, and no arguments")
	case o.output != "text" && o.output != "json":
		return o, fmt.Errorf("-o is text or json, not %q", o.output)
	case o.revision != revision:
		return o, fmt.Errorf("--revision: this program is of revision %s, not %s", revision, o.revision)
	}
	if o.scenario, err = scenario.Read(o.named); err != nil {
		return o, err
	}
	if o.plan, err = testbed.Compile(o.scenario, o.previous); err != nil {
		return o, err
	}
	if o.previous != "" {
		if _, err := exec.LookPath(o.previous); err != nil {
			return o, fmt.Errorf("--previous: %w", err)
		}
	}
	o.first, o.last, err = o.scenario.SeedRange(o.seed, o.seeds)
	if o.out == "" {
		if o.out = filepath.Join("gateway-data", "testbed", o.scenario.Name); o.seeds == "" {
			o.out = report.SeedFolder(o.out, o.first)
		}
	}
	return o, err
}

// typed returns the scenario as the command of a report names it.
func (o options) typed() string {
	if o.previous == "" {
		return o.named + " --on testbed"
	}
	return o.named + " --on testbed --previous " + o.previous
}

// isolated starts this program for a seed, in namespaces of its own, and reads its report.
func (o options) isolated(ctx context.Context, seed uint64, out string, progress io.Writer) (
	result report.Result, err error) {
	program, err := os.Executable()
	if err != nil {
		return result, err
	}
	data, err := os.MkdirTemp("", "testbed-")
	if err != nil {
		return result, err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(data)) }()
	command := exec.CommandContext(ctx, program, "--scenario", o.named, "--seed", fmt.Sprint(seed),
		"--previous", o.previous, "--out", out, "--data", data)
	command.Stderr = progress
	if err := testbed.Isolate(command); err != nil {
		return result, fmt.Errorf("seed %d: %w", seed, err)
	}
	return report.ReadResult(out)
}

// inside runs the first seed, and writes its report.
func (o options) inside(progress io.Writer) error {
	gateway, err := cli.Find("gateway", "make build")
	if err != nil {
		return err
	}
	history, err := testbed.Run(context.Background(), o.plan, testbed.Options{Seed: o.first,
		Gateway: gateway, Previous: o.previous, Dir: o.data, Logs: filepath.Join(o.out, "logs"),
		Progress: progress})
	if err == nil {
		_, err = report.Write(o.out, report.Run{Scenario: o.scenario, Named: o.typed(), Seed: o.first,
			Revision: revision, Testbed: true, History: history})
	}
	return err
}

// printable is the result of a run or of a sweep.
type printable interface {
	Print(out io.Writer, dir string) error
}

// conclude prints a result and returns its exit status, unless there is an error.
func (o options) conclude(out io.Writer, result printable, status int, err error) (int, error) {
	if err == nil && o.output == "json" {
		err = json.NewEncoder(out).Encode(result)
	} else if err == nil {
		err = result.Print(out, o.out)
	}
	if err != nil {
		return report.ExitFailed, err
	}
	return status, nil
}
