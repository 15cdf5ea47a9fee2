package demo

import (
	"context"
	"path/filepath"
	"strings"
	"testing"

	"kmsgateway/bootstrap/admin"
	"kmsgateway/bootstrap/devnet"
	"kmsgateway/messages"
	"kmsgateway/messages/contracts"
)

// awaitBooking waits until a node shows the alarm of an auction, and returns what it shows.
func (n *inProcessNetwork) awaitBooking(ctx context.Context, t *testing.T, a *auction) admin.Timeline {
	t.Helper()
	id := messages.Hash(must(n.user.call(ctx, a.address, contracts.NewOpenAuction().PackAlarm()))(t))
	node := must(admin.Dial(filepath.Join(n.path(devnet.NodeName(1)), admin.SocketName)))(t)
	defer node.Close()
	var shown admin.Timeline
	var failed error
	if err := devnet.WaitFor(ctx, pollInterval, func() bool {
		shown, failed = node.Request(ctx, id.String())
		return failed == nil
	}); err != nil {
		t.Fatal(failed)
	}
	return shown
}

func TestAuctionOpensItself(t *testing.T) {
	t.Parallel()
	n, ctx := startTestNetwork(t, Options{Scenario: openAuction, Requests: 1, Parties: 3, Threshold: 2})
	a := must(n.startOpenAuction(ctx))(t)
	// On a busy machine its time may have come.
	if shown := n.awaitBooking(ctx, t, a); len(shown.Events) == 0 && !strings.HasPrefix(shown.Stage, "due at ") {
		t.Errorf("the node shows %+v", shown)
	}
	if report := must(n.awaitWinner(ctx, a))(t); !report.Passed() || report.Fulfilled != 1 {
		t.Errorf("a check failed: %+v", report)
	}
}
