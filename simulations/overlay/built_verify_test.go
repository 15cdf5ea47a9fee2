//go:build verify

package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/rogpeppe/go-internal/testscript"
)

// built is the folder of the simulator that `make sim-bin` has built.
const built = "../../.build"

// TestReplay runs testdata/replay.txtar. It is part of the gate.
func TestReplay(t *testing.T) {
	folder, err := filepath.Abs(built)
	if err != nil {
		t.Fatal(err)
	}
	testscript.Run(t, testscript.Params{Dir: "testdata", Setup: func(env *testscript.Env) error {
		env.Setenv("PATH", folder+string(filepath.ListSeparator)+env.Getenv("PATH"))
		return nil
	}})
}

// TestOrderOfGoroutinesRepeats builds testdata/order with the installed Go and with the next one.
func TestOrderOfGoroutinesRepeats(t *testing.T) {
	for _, toolchain := range []string{"local", "go1.27.3"} {
		t.Run(toolchain, func(t *testing.T) {
			t.Setenv("GOTOOLCHAIN", toolchain)
			program := filepath.Join(t.TempDir(), "order")
			if err := build(overlay{}, "-o", program, "./testdata/order"); err != nil {
				t.Fatal(err)
			}
			traces := map[string]bool{}
			for _, seed := range []string{"1", "2"} {
				for _, collect := range []string{"20", "100", "off"} {
					run := exec.Command(program, seed)
					run.Env = []string{"GOGC=" + collect}
					trace, err := run.Output()
					if err != nil {
						t.Fatal(err)
					}
					traces[string(trace)] = true
				}
			}
			if len(traces) != 2 {
				t.Errorf("two seeds have these traces: %v", traces)
			}
		})
	}
}

// result is a part of run.json. A run that has crashed has exit status 2 and nothing else.
type result struct {
	Exit      int
	TraceHash string `json:"trace_hash"`
	Reasons   []struct{ What, Why string }
}

// simulate runs one seed with a variable of the environment.
func simulate(t *testing.T, program, variable, scenario string, seed int, out string) (r result) {
	t.Helper()
	run := exec.Command(program, "--scenario", scenario, "--seed", fmt.Sprint(seed), "--out", out, "-o", "json")
	var stderr bytes.Buffer
	run.Env, run.Stderr = append(os.Environ(), variable), &stderr
	printed, err := run.Output()
	if json.Unmarshal(printed, &r) != nil {
		t.Logf("%s, seed %d: %v: %.300s", scenario, seed, err, stderr.String())
		r.Exit = run.ProcessState.ExitCode()
	}
	return r
}

// TestHundredSeedsRepeat spreads them over all scenarios. The second run collects garbage all the
// time, and so has other addresses.
func TestHundredSeedsRepeat(t *testing.T) {
	t.Parallel()
	program := filepath.Join(built, "gateway-sim")
	files, _ := filepath.Glob("../scenario/builtin/*.yaml")
	for seed := range 100 {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			t.Parallel()
			scenario, a, b := files[seed%len(files)], t.TempDir(), t.TempDir()
			first, second := simulate(t, program, "GOGC=400", scenario, seed, a), simulate(t, program, "GOMEMLIMIT=1MiB", scenario, seed, b)
			if first.TraceHash == "" || first.TraceHash != second.TraceHash {
				differences, _ := exec.Command("diff", filepath.Join(a, "history.jsonl"), filepath.Join(b, "history.jsonl")).Output()
				t.Errorf("%s, seed %d: %+v, then %+v:\n%.3000s", scenario, seed, first, second, differences)
			}
		})
	}
}

// TestFiftySeedsDiffer compares the latencies of the requests, not values such as keys.
func TestFiftySeedsDiffer(t *testing.T) {
	t.Parallel()
	out, seen := t.TempDir(), map[string]bool{}
	for seed := range 50 {
		simulate(t, filepath.Join(built, "gateway-sim"), "DEFECT=", "leader-crash", seed, out)
		table, err := os.ReadFile(filepath.Join(out, "requests.csv"))
		if err != nil {
			t.Fatal(err)
		}
		latencies := ""
		for row := range strings.Lines(string(table)) {
			latencies += strings.Split(row, ",")[7] + " "
		}
		seen[latencies] = true
	}
	if len(seen) != 50 {
		t.Errorf("%d different histories", len(seen))
	}
}

// TestDefectsAreFoundAndShrunk expects each defect within 50 seeds, and not without the defect.
func TestDefectsAreFoundAndShrunk(t *testing.T) {
	program := filepath.Join(t.TempDir(), "gateway-sim")
	files, err := withDefects()
	if err == nil {
		err = build(files, "-o", program, "../gateway-sim")
	}
	if err != nil {
		t.Fatal(err)
	}
	for _, d := range defects {
		t.Run(d.name, func(t *testing.T) {
			t.Parallel()
			scenario, out := d.scenario, t.TempDir()
			if strings.HasSuffix(scenario, ".yaml") {
				scenario = filepath.Join("testdata", scenario)
			}
			for seed := 1; seed <= 50; seed++ {
				what := d.shows(simulate(t, program, "DEFECT="+d.name, scenario, seed, out))
				if what == "" {
					continue
				}
				t.Logf("seed %d: %s", seed, what)
				if without := d.shows(simulate(t, program, "DEFECT=", scenario, seed, t.TempDir())); without != "" {
					t.Errorf("also without the defect: %s", without)
				}
				if d.invariant > 0 {
					d.shrink(t, program, out)
				}
				return
			}
			t.Error("not found in 50 seeds")
		})
	}
}

// shows returns how a result shows the defect, "" if it does not.
func (d defect) shows(r result) string {
	if d.invariant == 0 && r.Exit != 0 {
		return fmt.Sprintf("%+v", r)
	}
	for _, reason := range r.Reasons {
		if strings.HasPrefix(reason.What, fmt.Sprintf("invariant %d ", d.invariant)) && strings.HasSuffix(reason.What, "broken") {
			return reason.What + ": " + reason.Why
		}
	}
	return ""
}

// shrink expects at most three faults in a scenario file that shows the defect.
func (d defect) shrink(t *testing.T, program, run string) {
	shrink := exec.Command(program, "--shrink", run, "--invariant", fmt.Sprint(d.invariant))
	shrink.Env = append(os.Environ(), "DEFECT="+d.name)
	causes, err := shrink.Output()
	if err != nil {
		t.Fatal(err)
	}
	t.Logf("%v of CPU:\n%s", (shrink.ProcessState.UserTime() + shrink.ProcessState.SystemTime()).Round(time.Second), causes)
	var faults int
	_, smallest, _ := bytes.Cut(causes, []byte("\n# to "))
	if _, err := fmt.Sscanf(string(smallest), "faults: %d", &faults); err != nil || faults > 3 {
		t.Errorf("%d faults, %v", faults, err)
	}
	again := exec.Command(program, "--scenario", filepath.Join(run, "shrunk.yaml"), "--out", t.TempDir(), "-o", "json")
	again.Env = shrink.Env
	printed, _ := again.Output()
	var r result
	if err := json.Unmarshal(printed, &r); err != nil || d.shows(r) == "" {
		t.Errorf("the smallest scenario does not show it: %+v, %v", r, err)
	}
}
