package main

import (
	"encoding/json"
	"fmt"
	"io"
	"os"
	"testing"
	"testing/synctest"

	"kmsgateway/simulations/report"
	"kmsgateway/simulations/simulator"
)

// single runs one seed and exits.
func single(o options, out, progress io.Writer) int {
	return inBubble(o.first, o.plan, func(history simulator.History, err error) int {
		if o.replay != "" {
			return tell(o, history, err, out, progress)
		}
		return conclude(o, history, err, out, progress)
	})
}

// inBubble runs a plan, and exits with the status that finish returns. A synctest bubble needs
// testing.Main, which does not return and exits with 0 or 1 only.
func inBubble(seed uint64, plan simulator.Plan, finish func(simulator.History, error) int) int {
	os.Args = os.Args[:1] // package testing would parse the flags
	testing.Main(func(string, string) (bool, error) { return true, nil },
		[]testing.InternalTest{{Name: "simulation", F: func(t *testing.T) {
			var history simulator.History
			var err error
			seedBubble(seed)
			synctest.Test(t, func(*testing.T) { history, err = simulator.Run(seed, plan) })
			os.Exit(finish(history, err))
		}}}, nil, nil)
	return report.ExitFailed // testing.Main does not return
}

// conclude writes the report, prints the result and returns the exit status.
func conclude(o options, history simulator.History, err error, out, progress io.Writer) int {
	if err != nil {
		fmt.Fprintf(progress, "gateway-sim: seed %d did not start: %v\n", o.first, err)
		return report.ExitFailed
	}
	result, err := report.Write(o.out, report.Run{Scenario: o.scenario, Named: o.typed(),
		Seed: o.first, Revision: revision, Deterministic: deterministic, History: history})
	if err != nil {
		fmt.Fprintf(progress, "gateway-sim: seed %d: %v\n", o.first, err)
		return report.ExitFailed
	}
	if o.json {
		err = json.NewEncoder(out).Encode(result)
	} else {
		err = result.Print(out, o.out)
	}
	if err != nil {
		fmt.Fprintln(progress, "gateway-sim:", err)
		return report.ExitFailed
	}
	return result.Exit
}
