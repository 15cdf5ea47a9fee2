//go:build npm && verify

package demo

import (
	"context"
	"io"
	"slices"
	"testing"

	"github.com/ethereum/go-ethereum/common"
	"github.com/ethereum/go-ethereum/crypto"

	"kmsgateway/messages/contracts"
)

// TestNumberLatency prints the time from the block with a raffle's draw to the block in which the
// raffle has its winner, with confirmations:1 and blocks of 1 s. make bench runs it.
func TestNumberLatency(t *testing.T) {
	const raffles, ticketSeconds = 21, 20
	ctx, cancel := context.WithTimeout(t.Context(), testTimeout)
	defer cancel()
	n := must(startNetwork(ctx, Options{Requests: raffles, Nodes: 3, Parties: 3, Threshold: 2,
		Log: io.Discard, Progress: io.Discard}))(t)
	defer n.close()
	raffle := contracts.NewRaffle()
	closesAt := must(n.user.client.HeaderByNumber(ctx, nil))(t).Time + ticketSeconds
	code := append(common.FromHex(contracts.RaffleMetaData.Bin),
		raffle.PackConstructor(n.gateway, n.key.Key, common.Big1, closesAt)...)
	apps := make([]common.Address, raffles)
	for i := range apps {
		apps[i] = crypto.CreateAddress(n.user.address, n.user.nonce)
		must(n.user.send(ctx, nil, nil, gasDeploy, code))(t)
		must(n.user.send(ctx, &apps[i], common.Big1, gasRegister, raffle.PackBuy()))(t)
	}
	if err := n.awaitTime(ctx, closesAt); err != nil {
		t.Fatal(err)
	}
	for i := range apps { // one in each block
		must(n.user.do(ctx, &apps[i], n.fee(1), gasRequest, raffle.PackDraw()))(t)
	}
	if err := n.awaitEnded(ctx, raffles); err != nil {
		t.Fatal(err)
	}
	for _, app := range apps {
		if winner := must(raffle.UnpackWinner(must(n.user.call(ctx, app, raffle.PackWinner()))(t)))(t); winner != n.user.address {
			t.Errorf("the winner of %s is %s", app, winner)
		}
	}
	var took []float64
	chain := must(n.read(ctx))(t)
	for id, end := range chain.ended {
		took = append(took, n.blocks.timeOf(end.block).Sub(n.blocks.timeOf(chain.askedIn[id])).Seconds())
	}
	t.Logf("from draw mined to the number in the contract: p50 %.2f s, at most %.2f s, of %d",
		median(took), slices.Max(took), len(took))
}
