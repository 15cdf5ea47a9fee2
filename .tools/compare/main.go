// Command compare measures this tree against an older revision: CPU time, latency and memory. Both run
// in turns against the same chain process, each with its own contracts, nodes and parties.
//
//	make compare BASE=c408d83                       about 90 minutes on an idle machine
//	make compare BASE=HEAD~1 ONLY=latency-1 PAIRS=1 DURATION=5s
//	make soak RATE=80                               this tree alone, for ten minutes
//
//	main.go    flags, builds, pairs and the table
//	side.go    one revision: contracts, configurations and processes
//	load.go    requests at a steady rate, and what they cost
//	program.go what a single program measures: the highest rate, the first start, gas
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"text/tabwriter"
	"time"
)

// workload is a network with requests at a steady rate.
type workload struct {
	name                      string
	nodes, parties, threshold int
	period                    time.Duration // between blocks
	foreign                   int           // transactions of others in each block
	rate                      int           // requests a second; 0 measures idle processes
	silent                    bool          // a party does not respond
	redis                     bool          // compare this tree without and with a shared cache
}

// workloads are those of the targets. Within 15 s the first two make 600 requests.
var workloads = []workload{
	{"busy-chain", 3, 13, 9, time.Second, 300, 40, false, false},
	{"quiet-chain", 3, 13, 9, time.Second, 0, 40, false, false},
	{"higher-rate", 3, 13, 9, time.Second, 0, 80, false, false},
	{"silent-party", 3, 13, 9, time.Second, 0, 40, true, false},
	{"idle", 3, 13, 9, time.Second, 0, 0, false, false},
	{"latency-1", 1, 3, 2, 100 * time.Millisecond, 0, 5, false, false},
	{"latency-3", 3, 3, 2, 100 * time.Millisecond, 0, 5, false, false},
	{"without and with redis", 5, 3, 2, time.Second, 300, 40, false, true},
}

type options struct {
	base, only  string
	pairs, soak int
	duration    time.Duration
}

func main() {
	var o options
	flag.StringVar(&o.base, "base", "", "revision to compare with")
	flag.StringVar(&o.only, "only", "", "a single workload")
	flag.IntVar(&o.pairs, "pairs", 5, "runs of each revision")
	flag.DurationVar(&o.duration, "duration", 15*time.Second, "of the requests in each run")
	flag.IntVar(&o.soak, "soak", 0, "requests a second for this tree alone, in -pairs rounds")
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	run := compare
	if o.soak > 0 {
		run = soak
	}
	if err := run(ctx, o); err != nil {
		fmt.Fprintln(os.Stderr, "compare:", err)
		os.Exit(1)
	}
}

func compare(ctx context.Context, o options) error {
	if o.base == "" || o.pairs < 1 || o.duration < time.Second || o.only != "" && !known(o.only) {
		return errors.New("want -base REVISION, -pairs of 1 or more, -duration of 1s or more, and for " +
			"-only the name of a workload")
	}
	folder, err := os.MkdirTemp("", "compare-")
	if err != nil {
		return err
	}
	worktree, err := checkout(ctx, o.base)
	if err != nil {
		return err
	}
	sources, binaries := []string{worktree, "."}, make([]string, 2)
	if o.only != firstStart && o.only != gasOfResults {
		if binaries, err = build(ctx, folder, sources...); err != nil {
			return err
		}
	}
	table := tabwriter.NewWriter(os.Stdout, 0, 0, 2, ' ', 0)
	fmt.Fprintf(table, "WORKLOAD\tMEASURE\t%s\tTHIS TREE\tRATIO\n", strings.ToUpper(o.base))
	wants := func(name string) bool { return ctx.Err() == nil && (o.only == "" || o.only == name) }
	var failed []error // of parts; the others are still measured and printed
	for _, w := range workloads {
		if wants(w.name) {
			results, err := runPairs(ctx, w, o, binaries, filepath.Join(folder, w.name))
			failed = append(failed, err, report(table, w, results))
		}
	}
	for _, p := range programs {
		if wants(p.name) {
			failed = append(failed, p.compare(ctx, table, o, sources, binaries))
		}
	}
	if wants(gasOfResults) {
		failed = append(failed, reportGas(table))
	}
	failed = append(failed, table.Flush())
	if err := errors.Join(failed...); err != nil {
		return fmt.Errorf("%w; logs are in %s", err, folder)
	}
	return os.RemoveAll(folder)
}

// known reports whether a part of the comparison has this name.
func known(name string) bool {
	return name == gasOfResults ||
		slices.ContainsFunc(workloads, func(w workload) bool { return w.name == name }) ||
		slices.ContainsFunc(programs, func(p program) bool { return p.name == name })
}

// soak requests decryptions in rounds, one after the other, and prints what each took. Latency, CPU,
// memory and open files stay the same if nothing grows. Memory of files is apart: programs and
// databases are mapped, and the kernel drops what it needs for others.
func soak(ctx context.Context, o options) (err error) {
	folder, err := os.MkdirTemp("", "soak-")
	if err != nil {
		return err
	}
	binaries, err := build(ctx, folder, ".")
	if err != nil {
		return err
	}
	w := workload{name: "soak", nodes: 3, parties: 3, threshold: 2, period: time.Second, rate: o.soak}
	c, err := startChain(ctx, binaries[0], filepath.Join(folder, w.name), w)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, c.stop()) }()
	s, err := c.deploy(ctx, binaries[0], 0, w)
	if err != nil {
		return err
	}
	fmt.Println("ROUND  RATE  P50 MS  CPU MS A REQUEST  IDLE WORK  " +
		" NODE MB  + FILES  DISK MB  OPEN FILES  PARTY MB  + FILES  DISK MB  OPEN FILES  LOST")
	round, lost := 0, 0
	err = s.measure(ctx, w, o.duration, o.pairs, func(r result) {
		round, lost = round+1, lost+r.Lost
		fmt.Printf("%5d  %4.0f  %6.0f  %16.1f  %9.1f", round, r.Rate, r.Latency, r.CPU, r.Idle)
		for _, u := range []usage{r.Node, r.Party} {
			fmt.Printf("  %8.0f  %7.0f  %7.1f  %10.0f", u.own(), u.Mapped, u.Disk, u.Open)
		}
		fmt.Printf("  %4d\n", r.Lost)
	})
	switch {
	case err != nil:
		return fmt.Errorf("%w; logs are in %s", err, folder)
	case lost > 0:
		return fmt.Errorf("%d requests were lost; logs are in %s", lost, folder)
	}
	return os.RemoveAll(folder)
}

// checkout returns a git worktree of the base in the cache.
func checkout(ctx context.Context, base string) (string, error) {
	revision, err := output(ctx, "", "git", "rev-parse", "--verify", base+"^{commit}")
	if err != nil {
		return "", err
	}
	cache, err := os.UserCacheDir()
	if err != nil {
		return "", err
	}
	worktree := filepath.Join(cache, "kmsgateway", "compare", strings.TrimSpace(revision))
	if _, err := os.Stat(worktree); err != nil {
		_, err = output(ctx, "", "git", "worktree", "add", "--detach", worktree, base)
		return worktree, err
	}
	return worktree, nil
}

// build builds the programs of each source tree with the same flags, and returns their gateways.
func build(ctx context.Context, folder string, sources ...string) (binaries []string, err error) {
	for i, source := range sources {
		programs := filepath.Join(folder, "programs", strconv.Itoa(i))
		// gateway-dev, which older revisions do not have, lies beside gateway
		_, err := output(ctx, source, "go", "build", "-o", programs+"/", "./bootstrap/gateway...")
		if err != nil {
			return nil, err
		}
		binaries = append(binaries, filepath.Join(programs, "gateway"))
	}
	return binaries, nil
}

// output runs a command in a folder and returns its standard output.
func output(ctx context.Context, folder, name string, args ...string) (string, error) {
	command := exec.CommandContext(ctx, name, args...)
	command.Dir = folder
	text, err := command.Output()
	var failed *exec.ExitError
	if errors.As(err, &failed) {
		err = fmt.Errorf("%w: %s", err, failed.Stderr)
	}
	if err != nil {
		return "", fmt.Errorf("%s %s: %w", filepath.Base(name), strings.Join(args, " "), err)
	}
	return string(text), nil
}

// runPairs measures both revisions in turns against one chain. Each result is that of a pair. An error
// ends the measurement; pairs before it are returned.
func runPairs(ctx context.Context, w workload, o options, binaries []string, folder string) (
	results [][2]result, err error) {
	c, err := startChain(ctx, binaries[1], folder, w)
	if err != nil {
		return nil, err
	}
	defer func() {
		if err = errors.Join(err, c.stop()); err != nil {
			err = fmt.Errorf("%s: %w", w.name, err)
		}
	}()
	var sides [2]*side
	if w.redis {
		binaries = []string{binaries[1], binaries[1]}
		stop, err := c.startRedis()
		if err != nil {
			return nil, err
		}
		defer stop()
	}
	for i := range sides {
		if sides[i], err = c.deploy(ctx, binaries[i], i, w); err != nil {
			return nil, err
		}
	}
	for pair := range o.pairs {
		var both [2]result
		for turn := range both {
			i := (pair + turn) % 2 // the first run of a pair may find another machine than the second
			err := sides[i].measure(ctx, w, o.duration, 1, func(r result) { both[i] = r })
			if err != nil {
				return results, err
			}
			fmt.Fprintf(os.Stderr, "%s, pair %d of %d: %s %+v\n", w.name, pair+1, o.pairs,
				[]string{o.base, "this tree"}[i], both[i])
		}
		results = append(results, both)
	}
	return results, nil
}

// report adds the medians of a workload to the table. The error tells how many requests were lost.
func report(table *tabwriter.Writer, w workload, results [][2]result) error {
	if len(results) == 0 {
		return nil // the first run has failed
	}
	for _, measure := range []struct {
		name string
		of   func(result) float64
	}{
		{fmt.Sprintf("CPU of nodes and parties at %d requests a second, ms a request", w.rate),
			func(r result) float64 { return r.CPU }},
		{"idle work in it, ms a request", func(r result) float64 { return r.Idle }},
		{"requests a second that were reached", func(r result) float64 { return r.Rate }},
		{"CPU of an idle node, ms a second", func(r result) float64 { return r.IdleNode }},
		{"CPU of an idle party, ms a second", func(r result) float64 { return r.IdleParty }},
		{"calls of nodes to the chain, a request", func(r result) float64 { return r.Calls }},
		{"final block to broadcast, p50, ms", func(r result) float64 { return r.Latency }},
		{"the same for requests of the first second", func(r result) float64 { return r.FirstLatency }},
		{"resident memory of a node, MB", func(r result) float64 { return r.Node.Memory }},
		{"the same without pages of files", func(r result) float64 { return r.Node.own() }},
		{"resident memory of a party, MB", func(r result) float64 { return r.Party.Memory }},
		{"the same without pages of files", func(r result) float64 { return r.Party.own() }},
	} {
		var base, this, ratios []float64
		for _, pair := range results {
			a, b := measure.of(pair[0]), measure.of(pair[1])
			base, this, ratios = append(base, a), append(this, b), append(ratios, b/a)
		}
		if median(base) == 0 {
			continue // the base or the workload does not have this
		}
		printRow(table, w.name, measure.name, base, this, ratios)
	}
	var each [2]int
	for _, pair := range results {
		each[0], each[1] = each[0]+pair[0].Lost, each[1]+pair[1].Lost
	}
	fmt.Fprintf(table, "%s\tlost requests\t%d\t%d\t\n", w.name, each[0], each[1])
	if lost := each[0] + each[1]; lost > 0 {
		return fmt.Errorf("%s: %d requests were lost", w.name, lost)
	}
	return nil
}

// printRow adds the medians of a measure to the table. The ratios are those of pairs.
func printRow(table *tabwriter.Writer, name, measure string, base, this, ratios []float64) {
	fmt.Fprintf(table, "%s\t%s\t%.1f\t%.1f\t%.2f\n", name, measure, median(base), median(this),
		median(ratios))
}

// median returns the middle value, the lower one of two.
func median(values []float64) float64 {
	sorted := slices.Sorted(slices.Values(values))
	return sorted[(len(sorted)-1)/2]
}
