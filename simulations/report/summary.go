package report

import (
	"fmt"
	"io"
	"strings"

	"kmsgateway/simulations/invariants"
)

// cell escapes a text for a cell of a Markdown table.
func cell(text string) string {
	return strings.NewReplacer("|", `\|`, "\n", " ", "\r", " ", "<", "&lt;").Replace(text)
}

// writeSummary writes the summary.md of one run.
func writeSummary(out io.Writer, run Run, r Result) error {
	var b strings.Builder
	fmt.Fprintf(&b, "# %s, seed %d: %s\n\n", r.Scenario, r.Seed, r.Outcome)
	for _, reason := range r.Reasons {
		fmt.Fprintf(&b, "- %s\n", cell(reason.String()))
	}
	if len(r.Reasons) > 0 {
		b.WriteString("\n")
	}
	if run.Scenario.About != "" {
		fmt.Fprintf(&b, "%s\n\n", cell(run.Scenario.About))
	}
	fmt.Fprintf(&b, "%.1f s of %s, revision %s, %s. Run it again: `%s`\n", r.Virtual, r.Executor,
		cell(r.Revision), r.Go, replay(run.Named, run.Seed, run.Revision))
	if r.Deterministic {
		fmt.Fprintf(&b, "(trace hash %s)\n", r.TraceHash)
	} else {
		b.WriteString("(deterministic: false, so the seed gives the same faults and random numbers, " +
			"not the same order of goroutines)\n")
	}
	b.WriteString("\n## Requests\n\n| submitted | fulfilled | rejected | expired | pending | " +
		"p50 ms | p95 ms | p99 ms |\n|---|---|---|---|---|---|---|---|\n")
	fmt.Fprintf(&b, "| %d | %d | %d | %d | %d | %.0f | %.0f | %.0f |\n", r.Requests, r.Fulfilled,
		r.Rejected, r.Expired, r.Pending, r.P50, r.P95, r.P99)
	b.WriteString("\nLatencies are from submission to the mined outcome; blocks come every " +
		run.Scenario.Chain.Period.String() + ".\n")
	b.WriteString("\n## Invariants\n\nThere is no 9.\n\n" +
		"| | invariant | status | | in full |\n|---|---|---|---|---|\n")
	for _, v := range r.Verdicts {
		fmt.Fprintf(&b, "| %d | %s | %s | %s | %s |\n", v.Invariant, v.Name, v.Status,
			cell(v.Missing), cell(v.Description))
	}
	if len(r.Limits) > 0 {
		b.WriteString("\n## Limits of the scenario\n\n| limit | status | want | have |\n" +
			"|---|---|---|---|\n")
	}
	for _, l := range r.Limits {
		fmt.Fprintf(&b, "| %s | %s | %s | %s |\n", l.Name, l.Status, cell(l.Want), cell(l.Have))
	}
	writeViolations(&b, r)
	if len(r.Faults) > 0 {
		b.WriteString("\n## Faults\n\n| from ms | to ms | fault | hosts |\n|---|---|---|---|\n")
	}
	for _, f := range r.Faults {
		fmt.Fprintf(&b, "| %.0f | %.0f | %s | %s |\n", f.From, f.To, cell(f.Kind),
			cell(strings.Join(f.Hosts, ", ")))
	}
	_, err := io.WriteString(out, b.String())
	return err
}

// writeViolations lists the violations, and the errors of the simulator itself.
func writeViolations(b *strings.Builder, r Result) {
	for _, v := range r.Verdicts {
		if v.Status == invariants.Broken {
			fmt.Fprintf(b, "\nViolations of %s:\n", v.Title())
		}
		for _, violation := range v.Violations {
			fmt.Fprintf(b, "- %s\n", cell(violation))
		}
	}
	if len(r.Errors) > 0 {
		b.WriteString("\nErrors of the simulator itself, which make the results uncertain:\n")
	}
	for _, text := range r.Errors {
		fmt.Fprintf(b, "- %s\n", cell(text))
	}
}

// Print prints the result as text, what did not hold first. dir is the folder of its report.
func (r Result) Print(out io.Writer, dir string) error {
	var b strings.Builder
	fmt.Fprintf(&b, "%s, seed %d: %s\n", r.Scenario, r.Seed, r.Outcome)
	for _, reason := range r.Reasons {
		fmt.Fprintf(&b, "- %s\n", reason)
	}
	fmt.Fprintf(&b, "%d requests: %d fulfilled, %d rejected, %d expired, %d pending; p50 %.0f ms, "+
		"p95 %.0f ms, p99 %.0f ms; %.0f s of %s\n", r.Requests, r.Fulfilled, r.Rejected,
		r.Expired, r.Pending, r.P50, r.P95, r.P99, r.Virtual, r.Executor)
	for _, v := range r.Verdicts {
		fmt.Fprintf(&b, "%-35s %-11s %s\n", v.Title(), v.Status, v.Missing)
		for _, violation := range v.Violations {
			fmt.Fprintf(&b, "    %s\n", violation)
		}
	}
	for _, l := range r.Limits {
		fmt.Fprintf(&b, "%-35s %-11s %s, want %s\n", l.Title(), l.Status, l.Have, l.Want)
	}
	fmt.Fprintf(&b, "report in %s\n", dir)
	_, err := io.WriteString(out, b.String())
	return err
}

// Print prints the sweep as text. dir is the folder of its report.
func (s Sweep) Print(out io.Writer, dir string) error {
	_, err := fmt.Fprintf(out, "%s, %sp50 %.0f ms, p99 %.0f ms\nreport in %s\n%s", s.Scenario, s,
		s.P50.Median, s.P99.Median, dir, strings.Join(append(s.Replays, ""), "\n"))
	return err
}
