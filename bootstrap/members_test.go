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
