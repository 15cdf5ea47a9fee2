package main

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"time"

	"kmsgateway/simulations/report"
	"kmsgateway/simulations/scenario"
)

const (
	// parallelSeeds is how many seeds run at once. Each one uses a whole core.
	parallelSeeds = 2
	// seedTimeout is the timeout of one seed, in real time. An hour of virtual time takes minutes.
	seedTimeout = 15 * time.Minute
	// maxTail is the max length of a failed seed's output in the report, in bytes.
	maxTail = 2000
)

// sweep runs several seeds, and writes and prints their summary.
func sweep(o options, out, progress io.Writer) int {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	rows, err := runSeeds(ctx, o, progress)
	if err != nil {
		fmt.Fprintln(progress, "gateway-sim:", err)
		return report.ExitFailed
	}
	total := report.SweepOf(o.scenario.Name, o.typed(), revision, rows)
	err = report.WriteSweep(o.out, total, rows)
	if err == nil && o.json {
		err = json.NewEncoder(out).Encode(total)
	} else if err == nil {
		err = total.Print(out, o.out)
	}
	if err != nil {
		fmt.Fprintln(progress, "gateway-sim:", err)
		return report.ExitFailed
	}
	return total.Exit
}

// againstBaseline runs the seeds without the settings of --policy and with them, and compares.
func againstBaseline(o options, out, progress io.Writer) int {
	base := o
	base.policy, base.out = "", o.baseline
	base, err := base.withScenario()
	if err != nil {
		fmt.Fprintln(progress, "gateway-sim:", err)
		return exitUsage
	}
	status := 0
	for _, side := range []options{base, o} {
		exit := sweep(side, progress, progress)
		if exit == report.ExitFailed {
			return exit
		}
		if status != report.ExitBroken && exit != report.ExitHeld {
			status = exit
		}
	}
	o.compare, o.with = base.out, o.out
	if err := compare(out, o); err != nil {
		fmt.Fprintln(progress, "gateway-sim:", err)
		return report.ExitFailed
	}
	return status
}

// runSeeds runs the seeds, and prints the result of each.
func runSeeds(ctx context.Context, o options, progress io.Writer) ([]report.SeedRow, error) {
	program, err := os.Executable()
	if err != nil {
		return nil, fmt.Errorf("find this program: %w", err)
	}
	stamp, err := stampOf(program, o.scenario)
	if err != nil {
		return nil, err
	}
	rows := make([]report.SeedRow, o.last-o.first+1)
	var running sync.WaitGroup
	var printing sync.Mutex
	next := make(chan int)
	for range parallelSeeds {
		running.Go(func() {
			for i := range next {
				rows[i] = resumeSeed(ctx, program, stamp, o, o.first+uint64(i))
				if ctx.Err() != nil {
					continue
				}
				printing.Lock()
				fmt.Fprintln(progress, rows[i])
				printing.Unlock()
			}
		})
	}
	for i := 0; i < len(rows) && ctx.Err() == nil; i++ {
		next <- i
	}
	close(next)
	running.Wait()
	if ctx.Err() != nil {
		return nil, errors.New("interrupted: the same command goes on with the seeds that are left")
	}
	return rows, nil
}

// stampOf returns a hash of a program and a scenario, which decide the result of a seed.
func stampOf(program string, s scenario.Scenario) ([]byte, error) {
	text, err := s.YAML()
	if err != nil {
		return nil, err
	}
	code, err := os.ReadFile(program)
	if err != nil {
		return nil, fmt.Errorf("read this program: %w", err)
	}
	return fmt.Appendf(nil, "%x %x\n", sha256.Sum256(code), sha256.Sum256(text)), nil
}

// resumeSeed runs a seed, unless an earlier sweep with the same stamp has finished it.
func resumeSeed(
	ctx context.Context, program string, stamp []byte, o options, seed uint64,
) report.SeedRow {
	dir := report.SeedFolder(o.out, seed)
	finished := filepath.Join(dir, ".finished")
	if found, _ := os.ReadFile(finished); bytes.Equal(found, stamp) {
		if result, err := report.ReadResult(dir); err == nil {
			return report.SeedRow{Seed: seed, Result: result}
		}
	}
	row := runSeed(ctx, program, o, seed)
	if row.Failed != "" {
		return row
	}
	err := os.WriteFile(finished, stamp, 0o644)
	if o.brief && row.Result.Exit == report.ExitHeld {
		err = errors.Join(err, os.Remove(filepath.Join(dir, "history.jsonl")),
			os.Remove(filepath.Join(dir, "timeline.html")))
	}
	if err != nil {
		row.Failed = fmt.Sprintf("finish the report: %v", err)
	}
	return row
}

// runSeed runs one seed in its own process, because a run exits in its bubble. It reads the report.
func runSeed(ctx context.Context, program string, o options, seed uint64) report.SeedRow {
	row := report.SeedRow{Seed: seed}
	ctx, cancel := context.WithTimeout(ctx, seedTimeout)
	defer cancel()
	dir := report.SeedFolder(o.out, seed)
	if err := os.RemoveAll(dir); err != nil {
		row.Failed = fmt.Sprintf("clear the report: %v", err)
		return row
	}
	command := exec.CommandContext(ctx, program, "--scenario", o.named, "--policy", o.policy,
		"--seed", strconv.FormatUint(seed, 10), "--out", dir)
	var output bytes.Buffer
	command.Stderr = &output
	err := command.Run()
	var exited *exec.ExitError
	if err != nil && !errors.As(err, &exited) {
		row.Failed = fmt.Sprintf("start: %v", err)
		return row
	}
	result, err := report.ReadResult(dir)
	if err != nil || result.Exit != command.ProcessState.ExitCode() {
		row.Failed = fmt.Sprintf("%v: %s", command.ProcessState, tail(output.String()))
		return row
	}
	row.Result = result
	return row
}

// tail returns the start of a panic in the output, or of the whole output, on one line.
func tail(text string) string {
	if at := strings.Index(text, "panic:"); at >= 0 {
		text = text[at:]
	}
	text = strings.Join(strings.Fields(text), " ")
	return text[:min(len(text), maxTail)]
}
