package testbed

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"kmsgateway/simulations/scenario"
	"kmsgateway/simulations/simulator"
)

// read returns a scenario of two nodes and three parties with further keys.
func read(t *testing.T, keys string) scenario.Scenario {
	t.Helper()
	if !strings.Contains(keys, "load:") {
		keys += "\nload: {requests: 1}"
	}
	path := filepath.Join(t.TempDir(), "small.yaml")
	err := os.WriteFile(path, []byte(`name: small
topology:
  nodes: [{name: n1, region: eu}, {name: n2, region: us}]
  parties: [eu, us, us]
  threshold: 2
  links: [{from: eu, to: us, delay: 30ms, jitter: 4ms, loss: 0.5}]
`+keys), 0o600)
	if err != nil {
		t.Fatal(err)
	}
	s, err := scenario.Read(path)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func TestWhatIsNotSupportedIsRefusedByName(t *testing.T) {
	const upgrade = "faults: [{select: [nodes], mode: rolling-upgrade, from: 1s}]"
	for _, row := range []struct{ keys, previous, field string }{
		{"faults: [{select: [n1], mode: crash, from: 1s}, {mode: reorg, depth: 1, from: 1s}]", "", "faults[1].mode"},
		{"faults: [{select: [n1], mode: power-loss, from: 1s}]", "", "faults[0].mode"},
		{"keys: {members: 3}", "", "keys.members"},
		{"chain: {safe: 2}", "", "chain.safe"},
		{"chain: {finalized: 20}", "", "chain.finalized"},
		{"load: {requests: 1001, handles: 2}", "", "load.requests"},
		{"load: {requests: 1, numbers: 1}", "", "load.numbers"},
		{"load: {requests: 1, minutes: 1}", "", "load.minutes"},
		{"load: {requests: 1, alarms: {count: 1}}", "", "load.alarms"},
		{"chain: {period: 2s}\ndraws: {blocks: uniform}", "", "draws.blocks"},
		{"policy: {ask_first: 3}", "", "policy"},
		{upgrade, "", "--previous"},
		{"", "older", "--previous"},
		{upgrade, "older", ""},
	} {
		_, err := Compile(read(t, row.keys), row.previous)
		if (err == nil) != (row.field == "") || err != nil && !strings.Contains(err.Error(), row.field) {
			t.Errorf("%s: %v, want an error of %q", row.keys, err, row.field)
		}
	}
}

func TestFaultsOfLinksAddUpByDirection(t *testing.T) {
	plan, err := Compile(read(t, `faults:
  - {select: [n1], mode: latency, delay: 100ms, direction: out, from: 1s}
  - {select: [n2], others: [n1], mode: loss, loss: 0.5, from: 1s}
  - {select: [n1], others: [parties], mode: partition, direction: in, from: 1s}`), "")
	if err != nil {
		t.Fatal(err)
	}
	n := &network{topology: plan.Topology}
	n.hosts, _ = plan.Topology.Hosts()
	for _, f := range plan.Faults {
		n.faults = append(n.faults, &linkFault{links: plan.LinksOf(f, f.Targets[0], nil),
			cut: f.Kind == simulator.FaultPartition, extra: f.Link})
	}
	for _, row := range []struct {
		from, to string
		settings []string
		cut      bool
	}{
		{"n1", "n2", []string{"delay LR132.000+2.000", "loss LR75.000"}, false},
		{"n2", "n1", []string{"delay LR22.500+2.500", "loss LR50.000"}, false},
		{"n1", "p1", []string{"delay LR100.750+0.250", "loss LR0.000"}, false},
		{"p1", "n1", []string{"delay LR0.750+0.250", "loss LR0.000"}, true},
	} {
		link, cut := n.state([2]string{row.from, row.to})
		if have := settings("LR", link); !slices.Equal(have, row.settings) || cut != row.cut {
			t.Errorf("%s to %s: %v, cut: %v", row.from, row.to, have, cut)
		}
	}
}

// TestFactsAreReadFromLogs reads what invariant 4 needs, and no other lines.
func TestFactsAreReadFromLogs(t *testing.T) {
	hash := "0x" + strings.Repeat("ab", 32)
	line := `{"time":"2026-01-02T03:04:05Z","level":"DEBUG","msg":"share_released","component":"party",` +
		`"request":"1337/7/` + hash + `","party":"2","block":"12:` + hash + `","final":"11","took":5000}`
	fact, is := factIn([]byte(line))
	if !is || fact.Name != "share_released" || fact.Request.Number != 7 || fact.Party != 2 ||
		fact.Block.String() != "12:"+hash || fact.Final != 11 || fact.Took != 5*time.Microsecond ||
		fact.At.Second() != 5 {
		t.Errorf("%v: %+v", is, fact)
	}
	for _, other := range []string{line[:90], `{"level":"INFO","msg":"ready"}`, "panic: boom"} {
		if fact, is := factIn([]byte(other)); is {
			t.Errorf("%s is read as %+v", other, fact)
		}
	}
}
