package report

import (
	"fmt"
	"runtime"
	"time"

	"kmsgateway/messages"
	"kmsgateway/simulations/scenario"
	"kmsgateway/simulations/simulator"
)

// Exit statuses of a run. gateway-sim exits with 64 if it cannot run a scenario.
const (
	ExitHeld         = 0
	ExitBroken       = 10 // an invariant or a limit of the scenario is broken
	exitInconclusive = 11 // nothing is broken, but something was not checked
)

// UnknownRevision is the revision of a program that was built without its name.
const UnknownRevision = "unknown"

// Run is a finished run.
type Run struct {
	Scenario scenario.Scenario
	Named    string // the scenario as the user named it: a built-in name or a file, and --policy
	Seed     uint64
	Revision string // of the program
	History  simulator.History
	// Deterministic tells whether the program repeats a seed exactly.
	Deterministic bool
	Testbed       bool // it ran on real processes
}

// replay returns the command that runs a seed again. With another revision it refuses to run.
func replay(named string, seed uint64, revision string) string {
	command := fmt.Sprintf("gateway sim run %s --seed %d", named, seed)
	if revision != UnknownRevision {
		command += " --revision " + revision
	}
	return command
}

// Result is the content of run.json.
type Result struct {
	Scenario string `json:"scenario"`
	Seed     uint64 `json:"seed"`
	Revision string `json:"revision"`
	Go       string `json:"go"`
	// Deterministic tells whether the seed alone reproduces the run exactly.
	Deterministic bool `json:"deterministic"`
	// TraceHash is the SHA-256 of history.jsonl, requests.csv and the digests of the ledgers.
	TraceHash string `json:"trace_hash"`
	Executor  string `json:"executor"` // "virtual time", or "real time" on the testbed
	Exit      int    `json:"exit"`
	Outcome   string `json:"outcome"` // held, broken or inconclusive
	// Reasons says why the outcome is not held, one line for each invariant, limit and error.
	Reasons []Reason `json:"reasons"`

	Verdicts []verdict   `json:"verdicts"`
	Limits   []limit     `json:"limits"`
	Errors   []string    `json:"errors"` // of the simulator itself
	Faults   []faultSpan `json:"faults"`

	Requests  int `json:"requests"`
	Fulfilled int `json:"fulfilled"`
	Rejected  int `json:"rejected"`
	Expired   int `json:"expired"`
	Pending   int `json:"pending"` // includes requests in no canonical block
	Facts     int `json:"facts"`

	P50 float64 `json:"p50_ms"` // from submission to the mined outcome, of requests that ended
	P95 float64 `json:"p95_ms"`
	P99 float64 `json:"p99_ms"`
	// Recovery is the time from the end of the last fault until all requests that were pending then
	// have ended, 0 if none was.
	Recovery float64 `json:"recovery_ms"`
	Virtual  float64 `json:"virtual_s"` // from when the cluster was ready
}

// faultSpan is an injected fault. Times count from when the cluster was ready.
type faultSpan struct {
	Kind  string   `json:"kind"`
	Hosts []string `json:"hosts"`
	From  float64  `json:"from_ms"`
	To    float64  `json:"to_ms"`
}

// resultOf evaluates a run.
func resultOf(run Run) Result {
	h := run.History
	rows := rowsOf(h)
	result := Result{Scenario: run.Scenario.Name, Seed: run.Seed, Revision: run.Revision,
		Go: runtime.Version(), Executor: "virtual time", Requests: len(rows), Facts: len(h.Facts),
		Errors: append([]string{}, h.Errors...), Faults: []faultSpan{},
		Deterministic: run.Deterministic, Virtual: h.Ended.Sub(h.Began).Seconds()}
	if run.Testbed {
		result.Executor = "real time"
	}
	var took []float64
	for _, row := range rows {
		switch row.outcome {
		case messages.OutcomeFulfilled:
			result.Fulfilled++
		case messages.OutcomeRejected:
			result.Rejected++
		case messages.OutcomeExpired:
			result.Expired++
		default:
			result.Pending++
			continue
		}
		took = append(took, millis(row.latency()))
	}
	result.P50, result.P95, result.P99 = quantile(took, 0.5), quantile(took, 0.95),
		quantile(took, 0.99)
	for _, fault := range h.Faults {
		result.Faults = append(result.Faults, faultSpan{Kind: string(fault.Kind),
			Hosts: append([]string{}, fault.Hosts...),
			From:  millis(fault.From.Sub(h.Began)), To: millis(fault.To.Sub(h.Began))})
	}
	result.Recovery = recoveryOf(rows, h)
	result.Verdicts = verdictsOf(run)
	result.Limits = limitsOf(run.Scenario.Assertions, result)
	result.conclude()
	return result
}

func recoveryOf(rows []row, h simulator.History) float64 {
	var healed time.Time
	for _, fault := range h.Faults {
		if fault.To.After(healed) {
			healed = fault.To
		}
	}
	recovered := healed
	for _, row := range rows {
		if row.requested.Before(healed) && row.ends.After(recovered) {
			recovered = row.ends
		}
	}
	return millis(recovered.Sub(healed))
}

func millis(d time.Duration) float64 { return float64(d) / float64(time.Millisecond) }
