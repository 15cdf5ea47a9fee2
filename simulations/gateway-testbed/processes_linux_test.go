//go:build verify

package main

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"kmsgateway/bootstrap/devnet"
	"kmsgateway/messages"
	"kmsgateway/simulations/report"
)

// programs is where make testbed has built them.
const programs = "../../.build/"

// margin is how long a fault may take to act, and a fact that was under way to appear, in ms.
const margin = 1000

// fact is a line of history.jsonl.
type fact struct {
	At     float64 `json:"at_ms"`
	Took   float64 `json:"took_ms"`
	Host   string
	Name   messages.FactName
	Region string
	Detail string
}

// finished is a run with its report.
type finished struct {
	report.Result
	dir, progress string
	facts         []fact
}

// simRun runs `gateway sim run` on the testbed, and requires an exit status.
func simRun(t *testing.T, status int, name string, flags ...string) (dir, progress string) {
	t.Helper()
	dir = t.TempDir()
	command := exec.CommandContext(t.Context(), programs+"gateway", append([]string{"sim", "run",
		"testdata/" + name + ".yaml", "--on", "testbed", "--out", dir}, flags...)...)
	output, err := command.CombinedOutput()
	t.Logf("%s", output)
	if command.ProcessState.ExitCode() != status {
		t.Fatalf("%v, want exit status %d", err, status)
	}
	return dir, string(output)
}

// held runs a scenario in which every invariant must be checked and hold.
func held(t *testing.T, name string, flags ...string) (f finished) {
	t.Helper()
	f.dir, f.progress = simRun(t, 0, name, flags...)
	var err error
	if f.Result, err = report.ReadResult(f.dir); err != nil {
		t.Fatal(err)
	}
	for line := range bytes.Lines(f.file(t, "history.jsonl")) {
		var one fact
		if err := json.Unmarshal(line, &one); err != nil {
			t.Fatal(err)
		}
		f.facts = append(f.facts, one)
	}
	return f
}

func (f finished) file(t *testing.T, name string) []byte {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(f.dir, name))
	if err != nil {
		t.Fatal(err)
	}
	return text
}

// during returns the facts with a name, or all for "", while a fault lasted: those of its hosts, and
// those of the others.
func (f finished) during(fault int, name messages.FactName) (own, others []fact) {
	span := f.Faults[fault]
	for _, one := range f.facts {
		switch {
		case one.At < span.From+margin || one.At > span.To || name != "" && one.Name != name:
		case slices.Contains(span.Hosts, one.Host):
			own = append(own, one)
		default:
			others = append(others, one)
		}
	}
	return own, others
}

func (f finished) has(like func(fact) bool) bool { return slices.ContainsFunc(f.facts, like) }

func TestSignalsOnProcesses(t *testing.T) {
	t.Parallel()
	f := held(t, "processes")
	starts := map[string]int{}
	for i, fault := range f.Faults {
		own, _ := f.during(i, "")
		_, settled := f.during(i, messages.FactSettlementSent)
		if len(own) > 0 || len(settled) == 0 {
			t.Errorf("%+v: its hosts published %v; others settled %d times", fault, own, len(settled))
		}
		for _, host := range fault.Hosts {
			if fault.Kind != "freeze" {
				starts[host]++
			}
			if !f.has(func(one fact) bool { return one.Host == host && one.At > fault.To }) {
				t.Errorf("%+v: %s does not come back", fault, host)
			}
		}
	}
	for _, host := range []string{"n1", "n2", "n3", "p1", "p2", "p3"} {
		if have := bytes.Count(f.file(t, "logs/"+host+".log"), []byte("ready: ")); have != 1+starts[host] {
			t.Errorf("%s has started %d times, want %d", host, have, 1+starts[host])
		}
	}
	if len(f.Faults) != 4 || !slices.Equal(f.Faults[3].Hosts, []string{"n2", "p3"}) ||
		!f.has(func(one fact) bool { return one.Name == messages.FactShareReceived && one.Region == "east" }) {
		t.Errorf("the regions are not those of the scenario: %+v", f.Faults)
	}
	if !f.has(func(one fact) bool { return one.Name == messages.FactOutcomeAttested }) {
		t.Error("no request has asked for an attestation")
	}
}

func TestLinksOnProcesses(t *testing.T) {
	t.Parallel()
	f := held(t, "links")
	_, late := f.during(0, messages.FactShareReceived)
	if len(late) == 0 || slices.ContainsFunc(late, func(one fact) bool { return one.Took < 400 }) {
		t.Errorf("with a delay of 400 ms: %v", late)
	}
	if !slices.ContainsFunc(late, func(one fact) bool { return one.Took < 800 }) {
		t.Errorf("both directions have the delay: %v", late)
	}
	// Parties whose own packets are lost still get calls, on the connections that they have.
	for i, called := range map[int]bool{1: true, 2: false, 3: false} {
		released, _ := f.during(i, messages.FactShareReleased)
		_, asked := f.during(i, messages.FactShareRequested)
		_, received := f.during(i, messages.FactShareReceived)
		if len(asked) == 0 || len(released) > 0 != called || len(received) > 0 {
			t.Errorf("%+v: %d shares asked for, %d released, %d received", f.Faults[i], len(asked),
				len(released), len(received))
		}
	}
}

func TestDisksOnProcesses(t *testing.T) {
	t.Parallel()
	f := held(t, "disks")
	applied, _ := f.during(0, messages.FactEntryApplied)
	if len(applied) == 0 || slices.ContainsFunc(applied, func(one fact) bool { return one.Took < 150 }) {
		t.Errorf("with syncs of 150 ms: %v", applied)
	}
	for i, reason := range map[int]string{1: "no space left on device", 2: "read-only file system"} {
		host := f.Faults[i].Hosts[0]
		if own, others := f.during(i, messages.FactRequestAdmitted); len(own) > 0 || len(others) == 0 {
			t.Errorf("%+v: it admitted %d requests, the others %d", f.Faults[i], len(own), len(others))
		}
		if !f.has(func(one fact) bool { return one.Host == host && strings.Contains(one.Detail, reason) }) {
			t.Errorf("%s never says %q", host, reason)
		}
	}
}

func TestUpgradeOnProcesses(t *testing.T) {
	t.Parallel()
	f := held(t, "upgrade", "--previous", os.Getenv("PREVIOUS_GATEWAY"))
	var order []string
	for _, step := range regexp.MustCompile(`(\w+): version "(.+)", before "(.+)"`).
		FindAllStringSubmatch(f.progress, -1) {
		if order = append(order, step[1]); step[2] == step[3] {
			t.Errorf("no other version: %s", step[0])
		}
	}
	if len(order) != 6 || !slices.Equal(order, f.Faults[0].Hosts) {
		t.Errorf("upgraded %v, want %v", order, f.Faults[0].Hosts)
	}
}

// TestSweepWithoutEvidenceOnProcesses has a fault that lasts until the end of each run.
func TestSweepWithoutEvidenceOnProcesses(t *testing.T) {
	t.Parallel()
	dir, _ := simRun(t, 11, "endless", "--seeds", "2")
	result, err := report.ReadResult(report.SeedFolder(dir, 2))
	if err != nil || result.Fulfilled == 0 || result.Pending == 0 || len(result.Errors) > 0 ||
		len(result.Reasons) != 2 || !strings.Contains(result.Reasons[1].Why, "never healed") {
		t.Errorf("%+v, %v", result, err)
	}
}

func TestMissingRightOnProcesses(t *testing.T) {
	t.Parallel()
	command := exec.CommandContext(t.Context(), "setpriv", "--bounding-set", "-net_admin",
		programs+"gateway", "sim", "run", "leader-crash", "--on", "testbed")
	output, err := command.CombinedOutput()
	if command.ProcessState.ExitCode() != 77 || !bytes.Contains(output, []byte("CAP_NET_ADMIN")) ||
		bytes.Contains(output, []byte("CAP_SYS_ADMIN")) {
		t.Errorf("%v: %s", err, output)
	}
}

// TestNothingOutlivesAKillOnProcesses kills the program while a run has processes, links and mounts.
func TestNothingOutlivesAKillOnProcesses(t *testing.T) {
	t.Parallel()
	data := t.TempDir()
	command := exec.CommandContext(t.Context(), programs+"gateway-testbed", "--scenario",
		"testdata/disks.yaml", "--out", t.TempDir())
	command.Env = append(os.Environ(), "TMPDIR="+data)
	progress, err := command.StderrPipe()
	if err != nil || command.Start() != nil {
		t.Fatal("it does not start: run make testbed")
	}
	for lines := bufio.NewScanner(progress); lines.Scan() && !strings.Contains(lines.Text(), "apply"); {
		t.Log(lines.Text())
	}
	var processes []string
	files, _ := filepath.Glob("/proc/[0-9]*/environ")
	for _, file := range files {
		if text, _ := os.ReadFile(file); bytes.Contains(text, []byte(data)) {
			processes = append(processes, filepath.Dir(file))
		}
	}
	if mounts, _ := os.ReadFile("/proc/self/mounts"); len(processes) < 6+15 || bytes.Contains(mounts, []byte(data)) {
		t.Errorf("%d processes run; mounts of the machine:\n%s", len(processes), mounts)
	}
	_, _ = command.Process.Kill(), command.Wait()
	ctx, cancel := context.WithTimeout(t.Context(), 30*time.Second)
	defer cancel()
	var threads []string // also of processes that hang while they exit
	if devnet.WaitFor(ctx, 50*time.Millisecond, func() bool {
		threads = nil
		for _, process := range processes {
			own, _ := filepath.Glob(process + "/task/*")
			threads = append(threads, own...)
		}
		return len(threads) <= 1 // the orphan stays a zombie where init does not reap it
	}) != nil {
		t.Errorf("threads are left: %v", threads)
	}
}
