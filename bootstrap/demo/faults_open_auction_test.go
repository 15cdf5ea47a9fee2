//go:build verify

package demo

import "testing"

// The leader that has seen the booking dies. The next one rings the alarm.
func TestNextLeaderOpensTheAuction(t *testing.T) {
	t.Parallel()
	n, ctx := startTestNetwork(t, Options{Scenario: openAuction, Requests: 1, Parties: 3, Threshold: 2,
		Nodes: 3})
	n.awaitVoters(ctx, t)
	a := must(n.startOpenAuction(ctx))(t)
	n.awaitBooking(ctx, t, a)
	leader := n.leader(ctx, t)
	_ = leader.Kill()     // its error says what a crash leaves behind
	if leader == n.node { // which the report asks
		n.node, n.others[0] = n.others[0], n.node
	}
	if report := must(n.awaitWinner(ctx, a))(t); !report.Passed() || report.Fulfilled != 1 {
		t.Errorf("a check failed: %+v", report)
	}
}
