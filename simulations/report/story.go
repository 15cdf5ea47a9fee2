package report

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"kmsgateway/messages"
	"kmsgateway/simulations/simulator"
)

// traceOf returns the content of history.jsonl, and a hash of it, of all times of the requests and
// of the ledgers.
func traceOf(h simulator.History) (facts []byte, hash string, err error) {
	var lines bytes.Buffer
	if err := writeFacts(&lines, h); err != nil {
		return nil, "", fmt.Errorf("write history: %w", err)
	}
	trace := sha256.New()
	trace.Write(lines.Bytes())
	for _, ledger := range h.Ledgers {
		fmt.Fprintln(trace, ledger.Node, ledger.Prefixes)
	}
	err = writeRequests(trace, h.Began, rowsOf(h))
	return lines.Bytes(), hex.EncodeToString(trace.Sum(nil)), err
}

// event is a line of a run's story: a fact, or the start or end of a fault.
type event struct {
	number int // the fact's line in history.jsonl; 0 for a fault
	at     time.Duration
	fact   messages.Fact
	text   string
}

// String returns the event with its number and time.
func (e event) String() string {
	number := ""
	if e.number > 0 {
		number = strconv.Itoa(e.number)
	}
	return fmt.Sprintf("%6s %9.3fs  %s", number, e.at.Seconds(), e.text)
}

// eventsOf returns facts and faults in the order in which they happened.
func eventsOf(h simulator.History) (events []event) {
	for _, f := range h.Faults {
		text := strings.TrimSpace(fmt.Sprintf("%s %s", f.Kind, strings.Join(f.Hosts, ", ")))
		events = append(events, event{at: f.From.Sub(h.Began), text: "FAULT " + text})
		if f.To.After(f.From) {
			events = append(events, event{at: f.To.Sub(h.Began), text: "END of " + text})
		}
	}
	for i, published := range h.Facts {
		events = append(events, event{i + 1, published.At.Sub(h.Began), published.Fact,
			published.Host + " " + describe(published.Fact)})
	}
	slices.SortStableFunc(events, func(a, b event) int { return cmp.Compare(a.at, b.at) })
	return events
}

// describe returns the name of a fact and what it is about.
func describe(f messages.Fact) string {
	parts := []string{string(f.Name)}
	if !f.Request.IsZero() {
		parts = append(parts, "request "+row{id: f.Request}.name())
	}
	if f.Party != 0 {
		parts = append(parts, simulator.PartyName(f.Party))
	}
	if !f.Block.IsZero() {
		parts = append(parts, fmt.Sprintf("block %d", f.Block.Number))
	}
	if !strings.HasPrefix(f.Detail, string(f.Code)) {
		parts = append(parts, string(f.Code))
	}
	parts = append(parts, strings.Join(strings.Fields(f.Detail), " "))
	return strings.Join(slices.DeleteFunc(parts, func(part string) bool { return part == "" }), ", ")
}

// measures reports whether a fact only measures something that went well.
func measures(f messages.Fact) bool {
	return f.Code == "" && slices.Contains([]messages.FactName{messages.FactCallDone,
		messages.FactDiskSynced, messages.FactEntryApplied, messages.FactBlockScanned,
		messages.FactActorActivated}, f.Name)
}

// cut returns the events up to one that is named by its number, a time, or the name of a fact,
// which means the first such fact. "" means the last.
func cut(events []event, until string) ([]event, error) {
	if until == "" {
		return events, nil
	}
	last := slices.IndexFunc(events, func(e event) bool {
		return e.number > 0 && (strconv.Itoa(e.number) == until || string(e.fact.Name) == until)
	})
	if last >= 0 {
		return events[:last+1], nil
	}
	at, err := time.ParseDuration(until)
	if err != nil {
		return nil, fmt.Errorf("--until: the run has no event %s; want the number of a line in "+
			"history.jsonl, the name of a fact in it, or a time such as 12.5s", until)
	}
	return slices.DeleteFunc(events, func(e event) bool { return e.at > at }), nil
}

// WriteStory prints a history up to an event, see cut. It leaves out facts that only measure.
func WriteStory(out io.Writer, h simulator.History, until string) error {
	events, err := cut(eventsOf(h), until)
	if err != nil {
		return err
	}
	var b strings.Builder
	for i, e := range events {
		if !measures(e.fact) || i == len(events)-1 {
			fmt.Fprintln(&b, e)
		}
	}
	return whole(out, []byte(b.String()))
}

// Repeats returns an error unless a history is that of the report in a folder. The error names the
// first event that differs.
func Repeats(dir string, h simulator.History) error {
	saved, err := ReadResult(dir)
	if err != nil {
		return err
	}
	facts, hash, err := traceOf(h)
	if err != nil || hash == saved.TraceHash {
		return err
	}
	before, err := os.ReadFile(filepath.Join(dir, "history.jsonl"))
	if err != nil {
		return fmt.Errorf("the replay has another trace hash: %w", err)
	}
	same := 0
	for same < min(len(before), len(facts)) && before[same] == facts[same] {
		same++
	}
	return fmt.Errorf("the replay differs from event %d on: the run was made by revision %s with %s",
		bytes.Count(facts[:same], []byte("\n"))+1, saved.Revision, saved.Go)
}
