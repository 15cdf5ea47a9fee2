package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/signal"
	"path/filepath"
	"syscall"

	"kmsgateway/simulations/report"
	"kmsgateway/simulations/scenario"
)

// latencySeeds is the number of seeds of each row. Most latencies hardly depend on the seed.
const latencySeeds = 2

// errNotHeld is returned after a page with scenarios in which something did not hold.
var errNotHeld = errors.New("not all scenarios held")

// latencies runs each built-in scenario with keys of three sizes, and writes their latencies to a
// page. The scenario files and the reports of all seeds are in o.out.
func latencies(o options, progress io.Writer) error {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	if err := os.MkdirAll(o.out, 0o755); err != nil {
		return fmt.Errorf("make folder of reports: %w", err)
	}
	var rows []report.LatencyRow
	held := true
	for _, name := range scenario.Names() {
		for _, key := range []struct{ threshold, parties int }{{2, 3}, {5, 7}, {9, 13}} {
			size := fmt.Sprintf("%d-of-%d", key.threshold, key.parties)
			run := options{out: filepath.Join(o.out, name+"-"+size), first: 1, last: latencySeeds}
			run.named = run.out + ".yaml"
			s, err := scenario.Read(name)
			if err != nil {
				return err
			}
			run.scenario = s.WithParties(key.threshold, key.parties)
			text, err := run.scenario.YAML()
			if err != nil {
				return err
			}
			if err := os.WriteFile(run.named, text, 0o600); err != nil {
				return fmt.Errorf("write scenario: %w", err)
			}
			fmt.Fprintln(progress, run.named)
			seeds, err := runSeeds(ctx, run, progress)
			if err != nil {
				return err
			}
			sweep := report.SweepOf(name, run.named, revision, seeds)
			held = held && sweep.Exit == report.ExitHeld
			rows = append(rows, report.LatencyRow{Key: size, Sweep: sweep})
		}
	}
	if err := report.WriteLatencies(o.latencies, revision, rows); err != nil {
		return err
	}
	if !held {
		return errNotHeld
	}
	return nil
}
