package demo

import (
	"context"
	"fmt"

	"github.com/ethereum/go-ethereum/common"

	"kmsgateway/messages/contracts"
)

// auctionBudget pays for the alarm and the requests of an auction that opens itself, in coins.
const auctionBudget = 1

// runOpenAuction runs the auction that opens itself. It sends no transaction after the last bid.
func (n *inProcessNetwork) runOpenAuction(ctx context.Context) (Report, error) {
	a, err := n.startOpenAuction(ctx)
	if err != nil {
		return Report{}, err
	}
	return n.awaitWinner(ctx, a)
}

// startOpenAuction deploys the auction, which books its alarm, and places three bids.
func (n *inProcessNetwork) startOpenAuction(ctx context.Context) (*auction, error) {
	head, err := n.user.client.HeaderByNumber(ctx, nil)
	if err != nil {
		return nil, fmt.Errorf("read head: %w", err)
	}
	a := &auction{closesAt: head.Time + auctionSeconds, bidders: n.bidders}
	args := contracts.NewOpenAuction().PackConstructor(n.gateway, n.alarms, n.user.address, n.key.Key,
		a.closesAt, coins(reservePrice), coins(deposit))
	receipt, err := n.user.do(ctx, nil, coins(auctionBudget), gasDeploy,
		append(common.FromHex(contracts.OpenAuctionMetaData.Bin), args...))
	if err != nil {
		return nil, fmt.Errorf("deploy the auction: %w", err)
	}
	a.address = receipt.ContractAddress
	n.logf("auction deployed; it has booked an alarm for its closing in %d seconds", auctionSeconds)
	return a, n.placeBids(ctx, a)
}

// awaitWinner waits until the auction is decided, and checks that no person has sent a transaction
// for that.
func (n *inProcessNetwork) awaitWinner(ctx context.Context, a *auction) (Report, error) {
	people := append([]*account{n.user}, a.bidders...)
	var nonces []uint64
	for _, person := range people {
		nonces = append(nonces, person.nonce)
	}
	n.logf("seller and bidders send nothing more")
	n.options.Requests = 1
	chain, err := n.await(ctx)
	if err != nil {
		return Report{}, err
	}
	paid, err := n.checkWinner(ctx, a)
	if err != nil {
		return Report{}, err
	}
	for i, person := range people {
		nonce, err := person.client.PendingNonceAt(ctx, person.address)
		if err != nil {
			return Report{}, fmt.Errorf("read nonce: %w", err)
		}
		if nonce != nonces[i] {
			return Report{}, fmt.Errorf("%s has sent a transaction after the last bid", person.address)
		}
	}
	n.logf("Charles wins at %.3f coins: a node rang the alarm, and the auction requested its bids",
		paid)
	return n.report(ctx, chain, a.bids)
}
