package main

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"strings"

	"kmsgateway/simulations/report"
	"kmsgateway/simulations/scenario"
	"kmsgateway/simulations/simulator"
)

// options is a parsed command line.
type options struct {
	list, schema, json, brief       bool
	named, seed, seeds, output, out string
	request, of                     string // a request, and the run that has it
	replay, until                   string // a run, and the last event of its story
	shrink, invariant               string // a run, and what must stay broken
	policy                          string // settings that replace those of the scenario
	baseline                        string // folder for the same seeds without them
	compare, with                   string // folders
	revision                        string // that the program must have
	plot                            string // folder for plots of the reports
	reports                         []string
	latencies                       string // file for the latencies of all scenarios

	scenario    scenario.Scenario
	plan        simulator.Plan
	first, last uint64 // seeds, both included
}

// parse reads the command line and the scenario it names.
func parse(args []string, progress io.Writer) (o options, err error) {
	flags := newFlags(&o, progress)
	if err := flags.Parse(args); err != nil {
		return o, err
	}
	o.reports = flags.Args()
	switch {
	case o.plot != "" && len(o.reports) == 0:
		return o, errors.New("--plot needs folders of runs or sweeps")
	case o.plot == "" && len(o.reports) > 0:
		return o, fmt.Errorf("unexpected argument %q: use --scenario", flags.Arg(0))
	case o.output != "text" && o.output != "json":
		return o, fmt.Errorf("-o is text or json, not %q", o.output)
	case o.baseline != "" && (o.policy == "" || o.seeds == "" || o.baseline == o.out):
		return o, errors.New("--baseline needs --policy, --seeds, and another folder than --out")
	case o.revision != "" && o.revision != revision:
		return o, fmt.Errorf("--revision: this program is of revision %s, not %s: check that one out "+
			"and run make build sim-bin", revision, o.revision)
	}
	o.json = o.output == "json"
	if o.latencies != "" && o.out == "" {
		return o, errors.New("--latencies needs --out, a folder for the reports")
	}
	if o.latencies != "" || o.list || o.schema || o.request != "" || o.compare != "" || o.plot != "" {
		return o, nil
	}
	if o.shrink != "" {
		o.out = cmp.Or(o.out, filepath.Join(o.shrink, "shrunk.yaml"))
	}
	if dir := cmp.Or(o.replay, o.shrink); dir != "" {
		if err := o.ofRun(dir); err != nil {
			return o, err
		}
	}
	return o.withScenario()
}

// withScenario reads the scenario and chooses seeds and folder.
func (o options) withScenario() (_ options, err error) {
	if o.named == "" {
		return o, errors.New("--scenario is missing; --list shows the built-in ones")
	}
	if o.scenario, err = scenario.Read(o.named); err != nil {
		return o, err
	}
	if o.policy != "" {
		if o.scenario, err = o.scenario.WithPolicy(o.policy); err != nil {
			return o, err
		}
	}
	if o.plan, err = o.scenario.Compile(); err != nil {
		return o, err
	}
	if o.first, o.last, err = o.scenario.SeedRange(o.seed, o.seeds); err != nil {
		return o, err
	}
	if o.out == "" {
		name := strings.TrimSuffix(o.scenario.Name+","+o.policy, ",")
		o.out = filepath.Join("gateway-data", "sim", name)
		if o.seeds == "" {
			o.out = report.SeedFolder(o.out, o.first)
		}
	}
	return o, nil
}

// typed returns the scenario and its policy as the user typed them.
func (o options) typed() string {
	if o.policy == "" {
		return o.named
	}
	return o.named + " --policy " + o.policy
}
