// Package upgrade decides whether this program can replace the one that a node or party runs now.
// The version before this one is named in the file previous; make upgrade tests both together.
package upgrade

import (
	"cmp"
	"context"
	_ "embed" // previous
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"kmsgateway/bootstrap/admin"
	"kmsgateway/bootstrap/config"
	"kmsgateway/bootstrap/doctor"
	"kmsgateway/bootstrap/upgrade/program"
	"kmsgateway/cluster/ledger"
	"kmsgateway/messages"
)

//go:embed previous
var previous string

// previousRevision returns the commit of the version before this one.
func previousRevision() string { return strings.TrimSpace(previous) }

// Answers to the question whether this program can replace the running one.
const (
	AnswerYes      = "yes"
	AnswerDegraded = "degraded" // yes, but a check warns
	answerNo       = "no"
)

// Report is the result of a check.
type Report struct {
	Answer  string         `json:"answer"`  // yes, degraded or no
	Process string         `json:"process"` // the name of the one to replace; "" if it is stopped
	Program admin.Program  `json:"program"` // this program
	Members []Member       `json:"members"` // what runs now, the asked process first
	Order   []string       `json:"order"`   // members that run another version, the next one first
	Checks  []doctor.Check `json:"checks"`
}

// Member is a process of the cluster and the program that it runs.
type Member struct {
	admin.Program
	Leader bool `json:"leader,omitempty"`
}

// Config configures Check.
type Config struct {
	Path    string // of the configuration of the process to replace
	Version string // of this program
	Clock   messages.Clock
}

// Check compares this program with the running ones, or with the files of a stopped process. It
// changes nothing. An error means that the question could not be answered.
func Check(ctx context.Context, cfg Config) (Report, error) {
	role, err := config.RoleOf(cfg.Path)
	if err != nil {
		return Report{}, err
	}
	s := situation{now: cfg.Clock(), own: program.Describe(role, cfg.Version)}
	data, err := s.load(role, cfg.Path)
	if err != nil {
		return s.report([]doctor.Check{fail("configuration",
			"correct it as the message says; the running program keeps what it has loaded",
			"this program refuses it: %v", err)}), nil
	}
	client, err := admin.Dial(filepath.Join(data, admin.SocketName))
	if errors.Is(err, admin.ErrNotRunning) {
		return s.report([]doctor.Check{s.configuration(), checkFiles(role, data)}), nil
	}
	if err != nil {
		return Report{}, err
	}
	defer client.Close()
	if err := s.ask(ctx, client); err != nil {
		return Report{}, err
	}
	return s.report(s.decide()), nil
}

// load reads the configuration as this program does when it starts.
func (s *situation) load(role messages.Role, path string) (data string, err error) {
	if role == messages.RoleParty {
		cfg, err := config.LoadParty(path)
		s.own.Tally = cfg.Chain.Tally
		return cfg.Party.Data, err
	}
	cfg, err := config.LoadNode(path)
	s.own.Tally, s.own.Alarm = cfg.Chain.Tally, cfg.Chain.Alarm
	return cfg.Node.Data, err
}

// ask reads the state of the process and, through a node, that of the cluster.
func (s *situation) ask(ctx context.Context, client *admin.Client) (err error) {
	if s.status, err = client.Status(ctx); err != nil {
		return err
	}
	if s.status.Kind == admin.KindNode {
		if s.members, err = client.Members(ctx); err != nil {
			return err
		}
	}
	s.programs, err = client.Programs(ctx)
	if errors.Is(err, admin.ErrNotFound) { // it is older than the question
		s.programs, err = s.fromMembers(), nil
	}
	return err
}

// fromMembers returns what processes of older versions tell about their programs.
func (s *situation) fromMembers() []admin.Program {
	found := []admin.Program{{Name: s.status.Name, Kind: s.status.Kind, Version: s.status.Version}}
	for _, member := range s.members {
		at := slices.IndexFunc(found, func(p admin.Program) bool { return p.Name == member.Name })
		if at < 0 {
			at, found = len(found), append(found, admin.Program{Name: member.Name, Kind: admin.KindNode,
				Version: member.Version})
		}
		found[at].Entries = member.Format
	}
	for _, party := range s.status.Parties {
		found = append(found, admin.Program{Name: nameOf(party), Kind: admin.KindParty})
	}
	return found
}

// nameOf returns the name of a party. Nodes of older versions know only its number.
func nameOf(party admin.Party) string {
	return cmp.Or(party.Name, fmt.Sprint("party ", party.Index))
}

// checkFiles checks that this program reads the files of a stopped process.
func checkFiles(role messages.Role, data string) doctor.Check {
	const name = "files"
	if role == messages.RoleParty {
		return ok(name, "the party is stopped; gateway doctor checks its secrets")
	}
	claim, err := admin.ClaimFolder(data)
	if err != nil {
		return fail(name, "see what runs there", "%v", err)
	}
	defer func() { _ = claim.Release() }() // nothing was written
	if err := ledger.CheckFiles(filepath.Join(data, "ledger")); err != nil {
		return fail(name, "start the node with the program that wrote them, or a newer one", "%v", err)
	}
	return ok(name, "the node is stopped, and this program reads its ledger")
}

func (s *situation) report(checks []doctor.Check) Report {
	r := Report{Process: s.status.Name, Program: s.own, Checks: checks, Order: s.order(),
		Members: []Member{}}
	for _, running := range s.programs {
		running.ConfigKeys = nil
		r.Members = append(r.Members, Member{Program: running, Leader: running.Name == s.status.Leader})
	}
	r.Program.ConfigKeys = nil
	r.Answer = map[doctor.Verdict]string{doctor.VerdictOK: AnswerYes,
		doctor.VerdictWarn: AnswerDegraded, doctor.VerdictFail: answerNo}[doctor.Worst(checks)]
	return r
}

// situation is what a decision depends on.
type situation struct {
	now      time.Time
	own      admin.Program // this one, as the configuration sets it up
	status   admin.Status  // of the process to replace; zero if it is stopped
	members  []admin.Member
	programs []admin.Program // that run now, the process to replace first
}
