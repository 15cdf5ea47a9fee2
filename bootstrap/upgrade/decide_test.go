package upgrade

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"kmsgateway/bootstrap/admin"
	"kmsgateway/bootstrap/doctor"
)

// healthy returns what this program, version new, finds at node-1 of a cluster of three nodes and
// four parties that run the version before.
func healthy() *situation {
	before := before()
	s := &situation{now: time.Unix(1000, 0),
		own: admin.Program{Version: "new", Wire: "w2", Entries: 7, Snapshots: 6, ConfigKeys: []string{"a", "b"}},
		status: admin.Status{Kind: admin.KindNode, Name: "node-1", Version: before, Leader: "node-1",
			Keys: []admin.Key{{ID: "0x12345678abcd", Threshold: 3, Parties: 4}}}}
	for i := range 3 {
		name := fmt.Sprint("node-", i+1)
		s.members = append(s.members, admin.Member{Name: name, Format: 6, State: admin.StateUp,
			RaftRole: admin.RoleVoter})
		s.programs = append(s.programs, admin.Program{Name: name, Kind: admin.KindNode, Version: before,
			Wire: "w1", Config: "c", Entries: 6, Snapshots: 5, EntriesUsed: 5, Proven: true})
	}
	s.programs[0].ConfigKeys = []string{"a", "c"}
	for i := range 4 {
		name := fmt.Sprint("party-", i+1)
		s.status.Parties = append(s.status.Parties, admin.Party{Name: name, Usable: true})
		s.programs = append(s.programs, admin.Program{Name: name, Kind: admin.KindParty, Version: before,
			Wire: "w1", Config: "c", Proven: true})
	}
	return s
}

func TestUpgradeIsDecided(t *testing.T) {
	for _, row := range []struct {
		name, check string
		change      func(*situation)
		want        doctor.Verdict
		message     string // a part of it
	}{
		{"changed keys", "configuration", func(*situation) {}, "ok",
			"new keys, which may be left out: b; keys that are gone: c"},
		{"a cluster in order", "nodes", func(*situation) {}, "ok", "works without node-1"},
		{"the ledger is read", "ledger", func(*situation) {}, "ok", "entries up to version 5"},
		{"the way back", "way back", func(*situation) {}, "ok", "until the ledger has an entry of version 7"},
		{"an older program", "ledger", func(s *situation) { s.own.Entries = 4 }, "fail", "some of version 5"},
		{"an older program, and a node that says less", "ledger", func(s *situation) {
			s.own.Entries, s.programs[0].EntriesUsed = 5, 0
		}, "fail", "some of version 6"},
		{"a version that was never tested", "versions", func(s *situation) { s.programs[1].Version = "v0.1" },
			"warn", "node-2 (v0.1)"},
		{"another version that speaks the same", "versions", func(s *situation) {
			s.programs[1].Version, s.programs[1].Wire = "v0.1", "w2"
		}, "ok", ""},
		{"a node is down", "nodes", func(s *situation) { s.members[2].State = admin.StateDown }, "fail",
			"would stop without node-1: node-3 is down"},
		{"no leader", "nodes", func(s *situation) { s.status.Leader = "" }, "fail", "no leader"},
		{"a single node", "nodes", func(s *situation) { s.members = s.members[:1] }, "warn", "only node"},
		{"a party is gone", "parties", func(s *situation) { s.status.Parties[3].Usable = false }, "warn",
			"none may leave"},
		{"a party is gone, and another has no share", "parties", func(s *situation) {
			s.status.Parties[3].Usable = false
			s.status.Parties = append(s.status.Parties, admin.Party{Name: "party-5", Usable: true, NoShare: true})
		}, "warn", "3 can sign with key 0x12345678.., which needs 3: none may leave"},
		{"two parties are gone", "parties", func(s *situation) {
			s.status.Parties[2].Usable, s.status.Parties[3].Usable = false, false
		}, "fail", "requests wait already"},
		{"all parties are needed", "parties", func(s *situation) { s.status.Keys[0].Threshold = 4 }, "warn",
			"requests need all of them"},
		{"the last one is still starting", "canary", func(s *situation) { s.programs[4].Proven = false },
			"fail", "party-2"},
		{"an old node would hold up tallies", "chain.tally", func(s *situation) {
			s.own.Tally, s.members[1].Format = "0x01", 5
		}, "fail", "node-2 cannot read tallies"},
		{"an old node would hold up alarms", "chain.alarm", func(s *situation) {
			s.own.Alarm, s.members[1].Format, s.members[2].Format = "0x01", 7, 7
		}, "fail", "node-2, node-3 cannot read alarms"},
		{"a node serves no tallies", "chain.tally", func(s *situation) {
			s.own.Tally, s.programs[1].Tally = "0xAA", "0xaa"
		}, "warn", "node-3 has another value"},
	} {
		t.Run(row.name, func(t *testing.T) {
			s := healthy()
			row.change(s)
			checks := s.decide()
			at := slices.IndexFunc(checks, func(c doctor.Check) bool { return c.Name == row.check })
			if at < 0 {
				t.Fatalf("no finding about it: %+v", checks)
			}
			found := checks[at]
			if found.Verdict != row.want || !strings.Contains(found.Message, row.message) {
				t.Errorf("%+v, want %s with %q", found, row.want, row.message)
			}
			if (found.Remedy == "") != (found.Verdict == doctor.VerdictOK) {
				t.Errorf("%s has the remedy %q", found.Verdict, found.Remedy)
			}
		})
	}
}

func TestUpgradeOrder(t *testing.T) {
	s := healthy()
	s.programs[5].Version = s.own.Version
	want := "party-1 party-2 party-4 node-2 node-3 node-1"
	if got := strings.Join(s.order(), " "); got != want {
		t.Errorf("order %s, want %s", got, want)
	}
	if r := s.report(s.decide()); r.Answer != AnswerYes || len(r.Members) != 7 || !r.Members[0].Leader {
		t.Errorf("report %+v", r)
	}
}
