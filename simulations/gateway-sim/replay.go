package main

import (
	"errors"
	"fmt"
	"io"
	"path/filepath"

	"kmsgateway/simulations/report"
	"kmsgateway/simulations/simulator"
)

// ofRun names the scenario and the seed of a report, so that it runs again.
func (o *options) ofRun(dir string) error {
	saved, err := report.ReadResult(dir)
	switch {
	case err != nil:
		return fmt.Errorf("%s is no report of a single seed: %w", dir, err)
	case !deterministic:
		return errors.New("this program does not repeat a run exactly: build it with make sim-bin")
	case !saved.Deterministic:
		return fmt.Errorf("%s was made by a program that does not repeat a run exactly: "+
			"run its seed again", dir)
	}
	o.named, o.seed = filepath.Join(dir, "scenario.yaml"), fmt.Sprint(saved.Seed)
	return nil
}

// tell prints the story of a replay, and returns the exit status.
func tell(o options, history simulator.History, err error, out, progress io.Writer) int {
	if err == nil {
		if err = report.WriteStory(out, history, o.until); err != nil {
			fmt.Fprintln(progress, "gateway-sim:", err)
			return exitUsage
		}
		err = report.Repeats(o.replay, history)
	}
	if err != nil {
		fmt.Fprintln(progress, "gateway-sim:", err)
		return report.ExitFailed
	}
	fmt.Fprintf(progress, "The replay has the trace hash of %s.\n", o.replay)
	return 0
}
