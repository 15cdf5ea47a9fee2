package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/signal"
	"path/filepath"
	"slices"
	"strings"
	"syscall"

	"kmsgateway/simulations/report"
	"kmsgateway/simulations/scenario"
	"kmsgateway/simulations/simulator"
)

// shrinkSeeds is how many seeds a smaller scenario gets to fail. Without a fault or a node the same
// seed orders events otherwise, and may miss the failure by chance.
const shrinkSeeds = 3

// shrinker looks for the smallest scenario that breaks the same invariant or limit as a run.
type shrinker struct {
	what     string // such as "invariant 2 (one outcome) broken"
	dir      string // for the runs
	program  string
	progress io.Writer
	runs     int
	err      error // the first; no run starts after it
}

// shrink writes the smallest scenario with the failure of a run to o.out. It runs this one in its
// own bubble, to tell the causes, and so does not return unless it fails.
func shrink(o options, out, progress io.Writer) int {
	s := &shrinker{progress: progress}
	small, err := s.smallest(o)
	if err == nil {
		o.plan, err = small.Compile()
	}
	if err != nil {
		fmt.Fprintln(progress, "gateway-sim:", err)
		return report.ExitFailed
	}
	return inBubble(small.Seeds.First, o.plan, func(history simulator.History, err error) int {
		if err == nil {
			err = s.write(o, small, history, out)
		}
		if err != nil {
			fmt.Fprintln(progress, "gateway-sim:", err)
			return report.ExitFailed
		}
		return 0
	})
}

func (s *shrinker) smallest(o options) (small scenario.Scenario, err error) {
	saved, err := report.ReadResult(o.shrink)
	if err != nil {
		return small, err
	}
	at := slices.IndexFunc(saved.Reasons, func(r report.Reason) bool {
		return o.invariant == "" || strings.HasPrefix(r.What, "invariant "+o.invariant+" ")
	})
	if saved.Exit != report.ExitBroken || at < 0 {
		return small, fmt.Errorf("%s has no such failure: see its summary.md", o.shrink)
	}
	s.what = saved.Reasons[at].What
	if s.program, err = os.Executable(); err != nil {
		return small, fmt.Errorf("find this program: %w", err)
	}
	if s.dir, err = os.MkdirTemp("", "gateway-shrink-"); err != nil {
		return small, err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(s.dir)) }()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	small = o.scenario
	small.Seeds.First, small.Seeds.Count = o.first, 1
	if !s.fails(ctx, &small) {
		return small, errors.Join(s.err, fmt.Errorf("this program does not find: %s", s.what))
	}
	small = small.Shrink(func(smaller *scenario.Scenario) bool { return s.fails(ctx, smaller) })
	return small, s.err
}

// fails reports whether a scenario has the failure. If so, it sets the seed that has it.
func (s *shrinker) fails(ctx context.Context, candidate *scenario.Scenario) bool {
	o := options{named: filepath.Join(s.dir, "smaller.yaml"), out: s.dir}
	text, err := candidate.YAML()
	s.err = errors.Join(s.err, err, os.WriteFile(o.named, text, 0o600))
	for i := uint64(0); i < shrinkSeeds && s.err == nil; i++ {
		row := runSeed(ctx, s.program, o, candidate.Seeds.First+i)
		s.runs++
		if ctx.Err() != nil {
			s.err = errors.New("interrupted")
		}
		same := func(r report.Reason) bool { return r.What == s.what }
		if slices.ContainsFunc(row.Result.Reasons, same) {
			candidate.Seeds.First = row.Seed
			fmt.Fprintf(s.progress, "seed %d fails with %s\n", row.Seed, candidate.Size())
			return true
		}
	}
	return false
}

// write writes the scenario below a comment with the causes, and prints that.
func (s *shrinker) write(
	o options, small scenario.Scenario, h simulator.History, out io.Writer,
) error {
	causes := report.Causes(report.Run{Scenario: small, Seed: small.Seeds.First, History: h}, s.what)
	text, err := small.YAML()
	if err != nil {
		return err
	}
	comment := fmt.Sprintf("# Shrunk from %s\n# to %s, in %d runs.\n#\n", o.scenario.Size(),
		small.Size(), s.runs)
	for _, line := range causes {
		comment += "# " + line + "\n"
	}
	if err := os.WriteFile(o.out, append([]byte(comment), text...), 0o644); err != nil {
		return fmt.Errorf("write scenario: %w", err)
	}
	_, err = fmt.Fprintf(out, "%s\ngateway sim run %s\n", comment, o.out)
	return err
}
