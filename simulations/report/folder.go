package report

import (
	"bufio"
	"encoding/csv"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"time"

	"kmsgateway/messages"
	"kmsgateway/simulations/simulator"
)

// Write evaluates a run and writes its report to a folder. It replaces the files of an earlier
// report.
func Write(dir string, run Run) (Result, error) {
	result := resultOf(run)
	rows := rowsOf(run.History)
	resolved, err := run.Scenario.YAML()
	if err != nil {
		return result, err
	}
	facts, hash, err := traceOf(run.History)
	if err != nil {
		return result, err
	}
	result.TraceHash = hash
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return result, fmt.Errorf("make report folder: %w", err)
	}
	for _, file := range []struct {
		name  string
		write func(io.Writer) error
	}{
		{"scenario.yaml", func(out io.Writer) error { return whole(out, resolved) }},
		{"run.json", func(out io.Writer) error { return writeJSON(out, result) }},
		{"history.jsonl", func(out io.Writer) error { return whole(out, facts) }},
		{"requests.csv", func(out io.Writer) error {
			return writeRequests(out, run.History.Began, rows)
		}},
		{"summary.md", func(out io.Writer) error { return writeSummary(out, run, result) }},
		{"timeline.html", func(out io.Writer) error { return writeTimeline(out, run, result) }},
	} {
		if err := create(filepath.Join(dir, file.name), file.write); err != nil {
			return result, err
		}
	}
	return result, nil
}

// create writes a file with a buffered writer.
func create(path string, write func(io.Writer) error) (err error) {
	file, err := os.Create(path)
	if err != nil {
		return fmt.Errorf("create report: %w", err)
	}
	defer func() { err = errors.Join(err, file.Close()) }()
	out := bufio.NewWriter(file)
	if err := write(out); err != nil {
		return fmt.Errorf("write %s: %w", filepath.Base(path), err)
	}
	return out.Flush()
}

func whole(out io.Writer, text []byte) error {
	_, err := out.Write(text)
	return err
}

func writeJSON(out io.Writer, value any) error {
	encoder := json.NewEncoder(out)
	encoder.SetIndent("", "  ")
	return encoder.Encode(value)
}

// ReadResult reads the run.json of a report.
func ReadResult(dir string) (result Result, err error) {
	text, err := os.ReadFile(filepath.Join(dir, "run.json"))
	if err != nil {
		return result, fmt.Errorf("read report: %w", err)
	}
	if err := json.Unmarshal(text, &result); err != nil {
		return result, fmt.Errorf("read report: %w", err)
	}
	return result, nil
}

// readTable reads a CSV file of a report. It has at least the row with the names of the columns.
func readTable(path string) ([][]string, error) {
	file, err := os.Open(path)
	if err != nil {
		return nil, fmt.Errorf("read report: %w", err)
	}
	defer file.Close() //nolint:errcheck // it was only read
	rows, err := csv.NewReader(file).ReadAll()
	if err == nil && len(rows) == 0 {
		err = io.ErrUnexpectedEOF
	}
	if err != nil {
		return nil, fmt.Errorf("read %s: %w", path, err)
	}
	return rows, nil
}

// line is a fact in history.jsonl. Fields that are not set are left out.
type line struct {
	At        float64             `json:"at_ms"`
	Host      string              `json:"host"`
	Name      messages.FactName   `json:"name"`
	Component messages.Component  `json:"component,omitempty"`
	Took      float64             `json:"took_ms,omitempty"`
	Request   *messages.RequestID `json:"request,omitempty"`
	Handle    *messages.Handle    `json:"handle,omitempty"`
	Party     messages.PartyIndex `json:"party,omitempty"`
	Region    messages.Region     `json:"region,omitempty"`
	Block     string              `json:"block,omitempty"`
	Final     messages.Height     `json:"final,omitempty"`
	Digest    *messages.Hash      `json:"digest,omitempty"`
	Count     int                 `json:"count,omitempty"`
	Code      messages.Code       `json:"code,omitempty"`
	Detail    string              `json:"detail,omitempty"`
	Evidence  string              `json:"evidence,omitempty"` // hex
}

// lineOf converts a fact. A zero party, request or block means that it is not set.
func lineOf(began time.Time, published simulator.HostFact) line {
	f := published.Fact
	l := line{At: millis(f.At.Sub(began)), Host: published.Host, Name: f.Name, Component: f.Component,
		Took: millis(f.Took), Party: f.Party, Region: f.Region, Final: f.Final, Count: f.Count,
		Code: f.Code, Detail: f.Detail, Evidence: hex.EncodeToString(f.Evidence)}
	if !f.Request.IsZero() {
		l.Request = &f.Request
	}
	if f.Handle != (messages.Handle{}) {
		l.Handle = &f.Handle
	}
	if !f.Block.IsZero() {
		l.Block = f.Block.String()
	}
	if f.Digest != (messages.Hash{}) {
		l.Digest = &f.Digest
	}
	return l
}

// writeFacts writes the facts in the order of publication, which their times do not show.
func writeFacts(out io.Writer, h simulator.History) error {
	encoder := json.NewEncoder(out)
	for _, published := range h.Facts {
		if err := encoder.Encode(lineOf(h.Began, published)); err != nil {
			return err
		}
	}
	return nil
}
