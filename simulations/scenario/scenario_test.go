package scenario

import (
	"bytes"
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"kmsgateway/messages"
	"kmsgateway/simulations/simulator"
)

// plain is a valid scenario that tests change.
const plain = `name: plain
topology:
  nodes:
    - {name: n1, region: eu-west}
    - {name: n2, region: us-east}
  parties: [eu-west, us-east, us-east]
  threshold: 2
  links:
    - {from: eu-west, to: us-east, delay: 30ms}
load: {requests: 4}
faults:
  - {select: [leader, us-east], mode: partition, others: [eu-west], direction: out, from: 1s, to: 3s}
  - {mode: reorg, from: 2s, depth: 2, keep: true}
  - {select: [n1], mode: clock-skew, delay: -5s, from: 2s}
`

func TestBuiltInScenariosCompile(t *testing.T) {
	if len(Names()) < 15 {
		t.Fatalf("only the scenarios %v", Names())
	}
	for _, name := range Names() {
		s, err := Read(name)
		if err != nil {
			t.Fatal(err)
		}
		if first, _, _ := strings.Cut(s.About, ". "); !strings.Contains(first, "? ") {
			t.Errorf("%s does not begin with the question that it answers: %q", name, first)
		}
		plan, err := s.Compile()
		if err != nil || s.Name != name || s.About == "" || len(plan.Faults) == 0 {
			t.Errorf("%s: %+v, %v", name, plan, err)
		}
		if _, healed := plan.Healed(); !healed {
			t.Errorf("%s: a fault lasts to the end, so pending requests cannot be checked", name)
		}
	}
}

func TestCompile(t *testing.T) {
	path := filepath.Join(t.TempDir(), "plain.yaml")
	if err := os.WriteFile(path, []byte(plain), 0o600); err != nil {
		t.Fatal(err)
	}
	s, err := Read(path)
	if err != nil {
		t.Fatal(err)
	}
	plan, err := s.Compile()
	if err != nil {
		t.Fatal(err)
	}
	links := plan.Topology.Links
	if len(plan.Topology.Nodes) != 2 || plan.Topology.Nodes[1].Region != "us-east" ||
		len(links) != 1 || links[0].To != "us-east" || links[0].Link.Delay != 30*time.Millisecond ||
		plan.Load.Every != time.Second || plan.Horizon != 5*time.Minute {
		t.Errorf("plan %+v", plan)
	}
	cut, reorg, skew := plan.Faults[0], plan.Faults[1], plan.Faults[2]
	if cut.Kind != simulator.FaultPartition || cut.At != time.Second || cut.For != 2*time.Second ||
		cut.Direction != simulator.DirectionOut || !slices.Equal(cut.Others, []string{"eu-west"}) {
		t.Errorf("partition %+v", cut)
	}
	if reorg.Kind != simulator.FaultReorg || reorg.Depth != 2 || !reorg.Keep {
		t.Errorf("reorg %+v", reorg)
	}
	if skew.Delay != -5*time.Second || skew.For != 0 {
		t.Errorf("skew %+v", skew)
	}
}

// TestErrorsNameKeyAndLine makes the plain file invalid by one replacement each.
func TestErrorsNameKeyAndLine(t *testing.T) {
	for _, row := range []struct{ name, old, new, message string }{
		{"an unknown key", "threshold:", "treshold:", "topology.treshold: unknown key (plain.yaml:7)"},
		{"an unknown key in a list", "name: n2, region", "name: n2, reggion", "topology.nodes[1].reggion: unknown key (plain.yaml:5)"},
		{"a duplicate key", "load: {requests: 4}", "load: {requests: 4, requests: 5}", "load.requests: duplicate key (plain.yaml:10)"},
		{"a string for a number", "requests: 4", "requests: four", `load.requests: want a number, have "four" (plain.yaml:10)`},
		{"a number for a duration", "from: 2s, depth", "from: 2, depth", `faults[1].from: want a duration such as 5s, have "2" (plain.yaml:13)`},
		{"a list for a section", "load: {requests: 4}", "load: [4]", "load: want a section (plain.yaml:10)"},
		{"a string for a list", "select: [n1]", "select: n1", "faults[2].select: want a list (plain.yaml:14)"},
		{"an alias", "name: plain", "name: &a plain\nabout: *a", "about: aliases are not supported (plain.yaml:2)"},
		{"no name", "name: plain\n", "", "name: is missing (plain.yaml:1)"},
		{"a name with a path", "name: plain", "name: ../plain", "name: want lower case letters"},
		{"no requests", "requests: 4", "requests: 0", "load.requests: want min 1, have 0 (plain.yaml:10)"},
		{"a threshold above the parties", "threshold: 2", "threshold: 4", "want 1 to n = 3 (plain.yaml:7)"},
		{"a threshold of all parties", "threshold: 2", "threshold: 3", "topology.threshold: threshold not allowed: threshold t = n = 3"},
		{"two nodes of a name", "name: n2", "name: n1", "topology.nodes[1].name: node name n1 is not unique (plain.yaml:5)"},
		{"a reserved node name", "name: n2", "name: leader", "topology.nodes[1].name: leader is reserved"},
		{"a link from an unknown region", "from: eu-west, to", "from: mars, to", "topology.links[0].from: unknown region mars (plain.yaml:9)"},
		{"too much loss", "delay: 30ms", "loss: 2", "topology.links[0].loss: want max 1, have 2 (plain.yaml:9)"},
		{"an unknown mode", "mode: reorg", "mode: unknown", "faults[1].mode: want one of attack, clock-skew, crash,"},
		{"no mode", "mode: reorg, ", "", "faults[1].mode: is missing (plain.yaml:13)"},
		{"an unknown direction", "direction: out", "direction: up", "faults[0].direction: want one of both out in, have up (plain.yaml:12)"},
		{"no target", "select: [n1], ", "", "faults[2].select: required by clock-skew (plain.yaml:14)"},
		{"an unknown node", "select: [n1]", "select: [n9]", "faults[2].select[0]: unknown target n9 (plain.yaml:14)"},
		{"a fault of nodes on a party", "[n1], mode: clock-skew, delay: -5s", "[p1], mode: full-disk", "faults[2].select[0]: p1 is not a node"},
		{"a fault of nodes on a region", "[n1], mode: clock-skew, delay: -5s", "[eu-west], mode: full-disk", "faults[2].select[0]: eu-west is not a node"},
		{"a fault of parties on a node", "mode: clock-skew, delay: -5s", "mode: silent", "faults[2].select[0]: n1 is not a party"},
		{"an unknown other end", "others: [eu-west]", "others: [eu-south]", "faults[0].others[0]: unknown target eu-south (plain.yaml:12)"},
		{"a key that the mode ignores", "depth: 2", "depth: 2, delay: 1s", "faults[1].delay: not used by reorg (plain.yaml:13)"},
		{"an end of an instant fault", "depth: 2", "depth: 2, to: 4s", "faults[1].to: not used by reorg (plain.yaml:13)"},
		{"a negative delay", "mode: clock-skew, delay: -5s", "mode: slow-disk, delay: -5s", "faults[2].delay: want min 0, have -5s"},
		{"an end before the beginning", "to: 3s", "to: 1s", "faults[0].to: 1s is not after 1s (plain.yaml:12)"},
		{"a fault after the end", "from: 2s, depth", "from: 9m, depth", "faults[1].from: the run ends at 5m0s (plain.yaml:13)"},
		{"a renamed key", "load:", "assertions: {judged: [1]}\nload:", "assertions.judged is now assertions.checked (plain.yaml:10)"},
		{"an unknown invariant", "load:", "assertions: {checked: [1, 9]}\nload:", "assertions.checked[1]: unknown invariant 9 (plain.yaml:10)"},
		{"more fulfilled than requested", "load:", "assertions: {fulfilled: 5}\nload:", "assertions.fulfilled: the load has only 4 requests (plain.yaml:10)"},
		{"more members than parties", "load:", "keys: {members: 4}\nload:", "keys.members: 4, and topology.parties has 3 (plain.yaml:10)"},
		{"tallies with a dealer's key", "load: {requests: 4}", "load: {requests: 4, tallies: {count: 1}}",
			"load.tallies.count: a dealer makes no key for tallies: set keys.members (plain.yaml:10)"},
		{"a tally that closes after the end", "load: {requests: 4}",
			"load: {requests: 4, tallies: {count: 2, every: 5m}}\nkeys: {members: 3}",
			"load.tallies.closes: the last tally closes at 5m30s, and the run ends at 5m0s"},
		{"an alarm after the end", "load: {requests: 4}", "load: {requests: 4, alarms: {count: 2, every: 5m}}",
			"load.alarms.due: the last alarm is due at 5m30s, and the run ends at 5m0s"},
		{"resharing of a dealer's key", "mode: reorg, from: 2s, depth: 2, keep: true",
			"mode: resharing, from: 2s, select: [p1, p2]", "faults[1].select: a dealer has made the key"},
		{"an unknown distribution", "load:", "draws: {arrivals: normal}\nload:", "draws.arrivals: want one of fixed uniform exponential, have normal (plain.yaml:10)"},
		{"a draw without effect", "load:", "draws: {blocks: uniform}\nload:", "draws.blocks: blocks are at least 1s apart"},
		{"fewer parties asked than must sign", "load:", "policy: {ask_first: 1}\nload:", "policy.ask_first: want 2 to 3, have 1 (plain.yaml:10)"},
		{"actors in a region without nodes", "load:", "policy: {proxies_in: mars}\nload:", "policy.proxies_in: no node is in mars"},
		{"an unknown strategy", "mode: clock-skew, delay: -5s", "mode: attack, strategy: bribe", "faults[2].strategy: want one of collude, delay,"},
		{"two documents", "name: plain", "name: first\n---\nname: plain", "want one YAML document"},
		{"no YAML", "name: plain", "name: [", "(plain.yaml:3)"},
	} {
		t.Run(row.name, func(t *testing.T) {
			text := strings.Replace(plain, row.old, row.new, 1)
			if text == plain {
				t.Fatal("nothing was replaced")
			}
			_, err := parse("plain.yaml", []byte(text))
			if messages.CodeOf(err) != messages.CodeConfig || !strings.Contains(err.Error(), row.message) {
				t.Errorf("error %v, want one with %q", err, row.message)
			}
		})
	}
	for name, text := range map[string]string{"empty": "", "a comment": "# nothing\n",
		"too long": "name: plain\n#" + strings.Repeat("x", maxFile)} {
		if _, err := parse("plain.yaml", []byte(text)); messages.CodeOf(err) != messages.CodeConfig {
			t.Errorf("%s: error %v", name, err)
		}
	}
}

func TestUnknownScenarioErrorListsBuiltins(t *testing.T) {
	_, err := Read("no-such")
	if err == nil || !strings.Contains(err.Error(), "leader-crash") {
		t.Errorf("error %v", err)
	}
}

// TestUnsupportedModesDoNotCompile compiles every mode.
func TestUnsupportedModesDoNotCompile(t *testing.T) {
	unsupported := 0
	for _, name := range modeNames() {
		_, err := Scenario{Faults: []fault{{Mode: mode(name)}}}.CompileFor("any",
			func(simulator.Kind) bool { return true })
		if supported := modes()[mode(name)].kind != ""; supported != (err == nil) {
			t.Errorf("%s: %v", name, err)
		} else if !supported {
			unsupported++
		}
	}
	if unsupported == 0 {
		t.Error("every mode is supported")
	}
	for _, mode := range []string{"rotation", "rolling-upgrade, select: [nodes]"} {
		text := strings.Replace(plain, "mode: reorg, from: 2s, depth: 2, keep: true", "from: 2s, mode: "+mode, 1)
		s, err := parse("plain.yaml", []byte(text))
		if err != nil {
			t.Fatal(err)
		}
		if _, err = s.Compile(); err == nil || !strings.Contains(err.Error(), "faults[1].mode") {
			t.Errorf("%s: error %v", mode, err)
		}
	}
}

func TestResolvedScenarioReadsBack(t *testing.T) {
	for _, name := range Names() {
		s, err := Read(name)
		if err != nil {
			t.Fatal(err)
		}
		text, err := s.YAML()
		if err != nil {
			t.Fatal(err)
		}
		again, err := parse("resolved", text)
		if err != nil {
			t.Fatalf("%s: %v\n%s", name, err, text)
		}
		twice, err := again.YAML()
		if err != nil || !bytes.Equal(text, twice) {
			t.Errorf("%s differs when read back: %v", name, err)
		}
	}
}

// TestPublishedSchemaIsCurrent compares the committed schema with Schema, and with the reader's
// rules.
func TestPublishedSchemaIsCurrent(t *testing.T) {
	committed, err := os.ReadFile("scenario.schema.json")
	if err != nil {
		t.Fatal(err)
	}
	schema, err := Schema()
	if err != nil || !bytes.Equal(schema, committed) {
		t.Errorf("gateway-sim --schema writes another scenario.schema.json: %v", err)
	}
	var read struct {
		Additional *bool `json:"additionalProperties"`
		Properties map[string]struct {
			Items struct {
				Properties map[string]struct{ Enum []string }
			}
		}
	}
	if err := json.Unmarshal(schema, &read); err != nil {
		t.Fatal(err)
	}
	if read.Additional == nil || *read.Additional {
		t.Error("the schema accepts unknown keys")
	}
	if got := read.Properties["faults"].Items.Properties["mode"].Enum; !slices.Equal(got, modeNames()) {
		t.Errorf("modes %v", got)
	}
}

func FuzzParse(f *testing.F) {
	f.Add([]byte(plain))
	for _, name := range Names() {
		text, err := readBuiltin(name)
		if err != nil {
			f.Fatal(err)
		}
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text []byte) {
		s, err := parse("fuzz", text)
		if err != nil {
			return
		}
		if _, err := s.Compile(); err != nil && messages.CodeOf(err) != messages.CodeConfig {
			t.Errorf("compile: %v", err)
		}
	})
}
