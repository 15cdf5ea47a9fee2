package bootstrap

import (
	"strings"
	"testing"

	"kmsgateway/cluster/ledger"
	"kmsgateway/messages"
)

// The first tally holds up all requests while a voter cannot read it, so that the health of a node with
// chain.tally names these voters before.
func TestVotersThatAreTooOldAreNamed(t *testing.T) {
	var table messages.MemberTable
	var servers []ledger.Server
	for name, format := range map[string]uint8{"new": messages.KindSum.FirstVersion(), "old": 5, "replica": 5} {
		table.Members = append(table.Members, messages.Member{MemberUp: messages.MemberUp{Name: name,
			Format: format}})
		servers = append(servers, ledger.Server{Name: name, Voter: name != "replica"})
	}
	if old := strings.Join(votersBefore(messages.KindSum.FirstVersion(), servers, table), " "); old != "old" {
		t.Errorf("%q are too old", old)
	}
}

func TestJointSignaturesWaitForTheLastOlderNode(t *testing.T) {
	node := func(format uint8, down bool) messages.Member {
		return messages.Member{MemberUp: messages.MemberUp{Format: format}, Down: down}
	}
	const older, this = messages.JointVersion - 1, messages.EntryVersion
	for name, row := range map[string]struct {
		members []messages.Member
		want    bool
	}{
		"all have this version": {[]messages.Member{node(this, false), node(this, false)}, true},
		"an older one is up":    {[]messages.Member{node(this, false), node(older, false)}, false},
		"an older one is down":  {[]messages.Member{node(this, false), node(older, true)}, true},
	} {
		if got := allReadJoint(messages.MemberTable{Members: row.members}); got != row.want {
			t.Errorf("%s: %t", name, got)
		}
	}
}
