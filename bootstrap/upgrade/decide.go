package upgrade

import (
	"fmt"
	"slices"
	"strings"

	"kmsgateway/bootstrap/admin"
	"kmsgateway/bootstrap/config"
	"kmsgateway/bootstrap/doctor"
)

var ok, warn, fail = doctor.OK, doctor.Warn, doctor.Fail

// decide returns the findings about a running process.
func (s *situation) decide() []doctor.Check {
	checks := []doctor.Check{s.configuration(), s.versions()}
	if s.status.Kind == admin.KindNode {
		checks = append(checks, s.entries(), s.voters())
		checks = append(checks, s.parties()...)
		for _, contract := range optionalOf(s.own) {
			if contract.Address != "" {
				checks = append(checks, s.optional(contract))
			}
		}
	} else {
		checks = append(checks, ok("parties",
			"a party does not see the others: run this at a node, too"))
	}
	return append(checks, s.proven(), s.wayBack())
}

// running returns the program of the process to replace; zero if it is stopped.
func (s *situation) running() admin.Program {
	if len(s.programs) == 0 {
		return admin.Program{}
	}
	return s.programs[0]
}

// configuration names the keys that differ between the running program and this one.
func (s *situation) configuration() doctor.Check {
	const name = "configuration"
	before := s.running().ConfigKeys
	if before == nil {
		return ok(name, "this program accepts it")
	}
	text := "this program accepts it"
	for _, change := range []struct {
		what     string
		from, to []string
	}{{"new keys, which may be left out: ", before, s.own.ConfigKeys},
		{"keys that are gone: ", s.own.ConfigKeys, before}} {
		keys := slices.DeleteFunc(slices.Clone(change.to), func(key string) bool {
			return slices.Contains(change.from, key)
		})
		if len(keys) > 0 {
			text += "; " + change.what + strings.Join(keys, ", ")
		}
	}
	return ok(name, "%s", text)
}

// before returns the start of the commit of the version before, as versions name it.
func before() string {
	const digits = 12
	return previousRevision()[:digits]
}

// tested reports whether this version is tested with another one. Those that tell no version are as
// old as the version before, or do not answer.
func (s *situation) tested(other string) bool {
	return other == "" || other == s.own.Version || strings.Contains(other, before())
}

// versions finds members whose version was never tested with this one. Equal fingerprints show that
// they speak the same all the same.
func (s *situation) versions() doctor.Check {
	const name = "versions"
	var unknown []string
	for _, running := range s.programs {
		if !s.tested(running.Version) && running.Wire != s.own.Wire {
			unknown = append(unknown, running.Name+" ("+running.Version+")")
		}
	}
	if len(unknown) > 0 {
		return warn(name,
			"upgrade them to "+before()+" first, or try both versions on a test network",
			"this version is not tested with that of %s", strings.Join(unknown, ", "))
	}
	return ok(name, "this version works together with those that run")
}

// entries compares what this program reads with what the ledger contains. A program that reads the
// entries reads the snapshots, too.
func (s *situation) entries() doctor.Check {
	const name = "ledger"
	used := s.running().EntriesUsed
	if used == 0 { // an older program: it writes what all nodes read
		used = s.running().Entries
		for _, member := range s.members {
			if member.State != admin.StateRemoved {
				used = min(used, member.Format)
			}
		}
	}
	if s.own.Entries < used {
		return fail(name, "use a version that is at least as new as the running one",
			"this program reads entries up to version %d, and the ledger has some of version %d",
			s.own.Entries, used)
	}
	return ok(name, "this program reads entries up to version %d and snapshots up to version %d; "+
		"the ledger has entries up to version %d", s.own.Entries, s.own.Snapshots, used)
}

// voters tells whether the cluster works while the process is down.
func (s *situation) voters() doctor.Check {
	const name = "nodes"
	others := slices.Clone(s.members)
	at := slices.IndexFunc(others, func(m admin.Member) bool { return m.Name == s.status.Name })
	switch {
	case s.status.Leader == "":
		return fail(name, "run gateway status, which says what is missing", "the cluster has no leader")
	case len(others) < 2:
		return warn(name, "no request is lost: they wait until it is back", "it is the only node")
	case at < 0 || others[at].RaftRole != admin.RoleVoter:
		return ok(name, "%s has no vote, so the cluster can do without it", s.status.Name)
	}
	others[at].State = admin.StateDown
	left := admin.VotersOf(others)
	if !left.Quorum() {
		_, text := admin.VotersOf(s.members).Grade(s.now)
		return fail(name, "start the node that is down, or add one",
			"the cluster would stop without %s: %s", s.status.Name, text)
	}
	return ok(name, "the cluster works without %s", s.status.Name)
}

// parties tells whether one of the parties may leave.
func (s *situation) parties() (checks []doctor.Check) {
	var usable int
	var missing []string
	for _, party := range s.status.Parties {
		switch {
		case party.NoShare: // it makes no difference
		case party.Usable:
			usable++
		default:
			missing = append(missing, nameOf(party))
		}
	}
	for _, key := range s.status.Keys {
		const name = "parties"
		remedy := "have " + strings.Join(missing, ", ") + " started before a party is upgraded"
		text := fmt.Sprintf("%d can sign with key %.10s.., which needs %d", usable, key.ID,
			key.Threshold)
		switch {
		case usable > key.Threshold:
			checks = append(checks, ok(name, "%s: one may leave", text))
		case len(missing) == 0:
			checks = append(checks, warn(name, "no request is lost: they wait while a party is upgraded",
				"%s: requests need all of them", text))
		case usable == key.Threshold:
			checks = append(checks, warn(name, remedy, "%s: none may leave", text))
		default:
			checks = append(checks, fail(name, remedy, "%s: requests wait already", text))
		}
	}
	return checks
}

// optionalOf returns the contracts beside the gateway as a process has them configured.
func optionalOf(program admin.Program) []config.OptionalContract {
	return config.ChainSection{Tally: program.Tally, Alarm: program.Alarm}.Optional()
}

// optional finds nodes that would hold up all requests, or lose one, once a contract beside the
// gateway has its first.
func (s *situation) optional(contract config.OptionalContract) doctor.Check {
	var old, other []string
	for _, member := range s.members {
		if member.Name != s.status.Name && member.RaftRole == admin.RoleVoter &&
			member.Format < contract.Kind.FirstVersion() {
			old = append(old, member.Name)
		}
	}
	same := func(theirs config.OptionalContract) bool {
		return theirs.Kind == contract.Kind && strings.EqualFold(theirs.Address, contract.Address)
	}
	for _, running := range s.programs[1:] {
		if running.Kind == admin.KindNode && running.Config != "" &&
			!slices.ContainsFunc(optionalOf(running), same) {
			other = append(other, running.Name)
		}
	}
	switch name, one := contract.Key, contract.Request; {
	case len(old) > 0:
		return fail(name, "leave it empty until they are upgraded",
			"%s cannot read %s: the first one would hold up all requests", strings.Join(old, ", "),
			contract.Requests)
	case len(other) > 0:
		return warn(name, "set it on all nodes before the first "+one,
			"%s has another value: each %s that it sees as the leader is lost",
			strings.Join(other, ", "), one)
	default:
		return ok(name, "all nodes serve it")
	}
}

// proven finds members that have been replaced and have not shown yet that they work.
func (s *situation) proven() doctor.Check {
	const name = "canary"
	var waiting []string
	for _, running := range s.programs {
		if running.Name != s.status.Name && running.Config != "" && !running.Proven {
			waiting = append(waiting, running.Name)
		}
	}
	if len(waiting) > 0 {
		return fail(name, "wait some seconds, or start them with the program that they had before",
			"%s has not shown since its start that it works", strings.Join(waiting, ", "))
	}
	return ok(name, "no member is still starting")
}

// wayBack tells for how long the running program can return.
func (s *situation) wayBack() doctor.Check {
	const name = "way back"
	entries := s.running().Entries
	if s.status.Kind == admin.KindNode && entries < s.own.Entries {
		return ok(name, "the running program can return until the ledger has an entry of version %d; "+
			"keep it, and set no new keys until then", entries+1)
	}
	return ok(name, "the running program can return: keep it, and set no new keys until you are sure")
}

// order lists the members that run another version: parties, then nodes, the leader last, so that
// leadership changes once.
func (s *situation) order() []string {
	names := []string{}
	rank := func(p admin.Program) int {
		switch {
		case p.Kind == admin.KindParty:
			return 0
		case p.Name != s.status.Leader:
			return 1
		}
		return 2
	}
	programs := slices.Clone(s.programs)
	slices.SortStableFunc(programs, func(a, b admin.Program) int {
		if order := rank(a) - rank(b); order != 0 {
			return order
		}
		return strings.Compare(a.Name, b.Name)
	})
	for _, running := range programs {
		if running.Version != s.own.Version {
			names = append(names, running.Name)
		}
	}
	return names
}
