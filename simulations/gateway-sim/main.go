// Command gateway-sim simulates gateway clusters in virtual time, under the faults of a scenario.
// It is separate from the gateway because virtual time needs package testing, which the gateway
// must not import.
//
//	gateway-sim --list | --schema
//	gateway-sim --scenario NAME|FILE --seed N | --seeds A..B [--policy KEY=VALUE,..] [--brief]
//		[--baseline DIR] [--out DIR] [-o json]
//	gateway-sim --replay DIR [--until EVENT]
//	gateway-sim --shrink DIR [--invariant N] [--out FILE]
//	gateway-sim --request ID --report DIR
//	gateway-sim --compare DIR --with DIR [-o json]
//	gateway-sim --plot DIR REPORT..
//	gateway-sim --latencies FILE --out DIR
//
// Exit status: 0 all invariants hold, 10 one is broken, 11 inconclusive, 64 invalid arguments or
// scenario, 1 the run failed.
package main

import (
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"

	"kmsgateway/bootstrap/admin"
	"kmsgateway/simulations/report"
	"kmsgateway/simulations/scenario"
)

// exitUsage is the exit status for invalid arguments and scenarios.
const exitUsage = 64

// revision is set by the linker.
var revision = report.UnknownRevision

func main() {
	os.Exit(run(os.Args[1:], os.Stdout, os.Stderr))
}

// run executes the command line. For a single seed it does not return: the process exits in the
// bubble.
func run(args []string, out, progress io.Writer) int {
	o, err := parse(args, progress)
	if err != nil {
		fmt.Fprintln(progress, "gateway-sim:", err)
		return exitUsage
	}
	switch {
	case o.list:
		err = list(out, o.json)
	case o.schema:
		err = schema(out)
	case o.request != "":
		err = request(out, o.of, o.request)
	case o.compare != "":
		err = compare(out, o)
	case o.plot != "":
		err = report.Plot(o.plot, o.reports)
	case o.latencies != "":
		err = latencies(o, progress)
	case o.shrink != "":
		return shrink(o, out, progress)
	case o.baseline != "":
		return againstBaseline(o, out, progress)
	case o.seeds != "":
		return sweep(o, out, progress)
	default:
		return single(o, out, progress)
	}
	if err != nil {
		fmt.Fprintln(progress, "gateway-sim:", err)
		return report.ExitFailed
	}
	return 0
}

// list prints the built-in scenarios.
func list(out io.Writer, asJSON bool) error {
	type item struct {
		Name  string `json:"name"`
		About string `json:"about"`
	}
	items := []item{}
	for _, name := range scenario.Names() {
		s, err := scenario.Read(name)
		if err != nil {
			return err
		}
		items = append(items, item{name, s.About})
	}
	if asJSON {
		return json.NewEncoder(out).Encode(items)
	}
	for _, i := range items {
		if _, err := fmt.Fprintf(out, "%-18s %s\n", i.Name, i.About); err != nil {
			return err
		}
	}
	return nil
}

// schema prints the content of simulations/scenario/scenario.schema.json.
func schema(out io.Writer) error {
	text, err := scenario.Schema()
	if err != nil {
		return err
	}
	_, err = out.Write(text)
	return err
}

// request prints what happened to a request as JSON, null if the run has no such request. `gateway
// sim request show` formats it.
func request(out io.Writer, dir, id string) error {
	timeline, err := report.ReadRequest(dir, id)
	if errors.Is(err, admin.ErrNotFound) {
		return json.NewEncoder(out).Encode(nil)
	}
	if err != nil {
		return err
	}
	return json.NewEncoder(out).Encode(timeline)
}

// compare prints what differs between two runs or sweeps.
func compare(out io.Writer, o options) error {
	comparison, err := report.Compare(o.compare, o.with)
	if err != nil {
		return err
	}
	if o.json {
		return json.NewEncoder(out).Encode(comparison)
	}
	_, err = fmt.Fprint(out, comparison)
	return err
}

// newFlags returns the flags, which are parsed into o.
func newFlags(o *options, progress io.Writer) *flag.FlagSet {
	flags := flag.NewFlagSet("gateway-sim", flag.ContinueOnError)
	flags.SetOutput(progress)
	flags.BoolVar(&o.list, "list", false, "list the built-in scenarios")
	flags.BoolVar(&o.schema, "schema", false, "print the JSON Schema of a scenario file")
	flags.StringVar(&o.request, "request", "", "print what happened to a request, as JSON")
	flags.StringVar(&o.of, "report", "", "folder of the run with this request")
	flags.StringVar(&o.replay, "replay", "", "folder of a run to repeat and tell")
	flags.StringVar(&o.until, "until", "", "the last event to tell: its number, name or time")
	flags.StringVar(&o.shrink, "shrink", "", "folder of a run in which something is broken")
	flags.StringVar(&o.invariant, "invariant", "", "number of the one that must stay broken")
	flags.BoolVar(&o.brief, "brief", false, "keep no history and timeline of seeds that held")
	flags.StringVar(&o.compare, "compare", "", "folder of a run or sweep to compare")
	flags.StringVar(&o.with, "with", "", "folder of the other one")
	flags.StringVar(&o.plot, "plot", "", "folder for plots of the runs and sweeps in the arguments")
	flags.StringVar(&o.latencies, "latencies", "", "file for the latencies of all built-in scenarios")
	flags.StringVar(&o.revision, "revision", "", "refuse to run if the program has another revision")
	flags.StringVar(&o.named, "scenario", "", "a built-in name or a file")
	flags.StringVar(&o.policy, "policy", "", "settings of the section policy: KEY=VALUE,..")
	flags.StringVar(&o.baseline, "baseline", "", "folder for the seeds without --policy, to compare")
	flags.StringVar(&o.seed, "seed", "", "one seed; default: the scenario's first")
	flags.StringVar(&o.seeds, "seeds", "", "a sweep: A..B, or N from the scenario's first seed on")
	flags.StringVar(&o.out, "out", "", "folder of the report; default: gateway-data/sim/...")
	flags.StringVar(&o.output, "o", "text", "text or json: json prints one line on stdout")
	return flags
}
