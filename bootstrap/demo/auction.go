package demo

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"math/big"
	"time"

	"github.com/ethereum/go-ethereum/common"
	"github.com/ethereum/go-ethereum/core/types"
	"github.com/ethereum/go-ethereum/params"

	"kmsgateway/bootstrap/devnet"
	"kmsgateway/crypto/threshold"
	"kmsgateway/crypto/vetkd"
	"kmsgateway/messages"
	"kmsgateway/messages/contracts"
)

// auctionSeconds is how long the auction accepts bids, in block time; a block takes one second.
const auctionSeconds = 8

// Prices of the auction, in coins. All deposits are equal and above every bid, so that they tell
// nothing about the bids.
const (
	reservePrice = 1
	deposit      = 10
)

// pollInterval is how often the chain is checked for results.
const pollInterval = 250 * time.Millisecond

// maxWait bounds the wait for results; what is missing then counts as lost.
const maxWait = 2 * time.Minute

// auction is a deployed sealed-bid auction with its bids.
type auction struct {
	address  common.Address
	closesAt uint64
	bidders  []*account
	amounts  []*big.Int
	bids     []value
}

// openAuction deploys the auction and places three bids.
func (n *inProcessNetwork) openAuction(ctx context.Context) (*auction, error) {
	head, err := n.user.client.HeaderByNumber(ctx, nil)
	if err != nil {
		return nil, fmt.Errorf("read head: %w", err)
	}
	a := &auction{closesAt: head.Time + auctionSeconds, bidders: n.bidders}
	args := contracts.NewSealedBidAuction().PackConstructor(n.gateway, n.user.address, n.key.Key,
		a.closesAt, coins(reservePrice), coins(deposit))
	a.address, err = n.user.deploy(ctx, contracts.SealedBidAuctionMetaData.Bin, args)
	if err != nil {
		return nil, err
	}
	n.logf("sealed-bid auction deployed; it closes in %d seconds", auctionSeconds)
	return a, n.placeBids(ctx, a)
}

// placeBids places three bids, of which the last is the highest.
func (n *inProcessNetwork) placeBids(ctx context.Context, a *auction) error {
	var sent []common.Hash
	for i, bidder := range a.bidders {
		// A random part in wei makes the bids differ, so that there is one winner.
		extra, err := rand.Int(rand.Reader, big.NewInt(params.Ether))
		if err != nil {
			return fmt.Errorf("draw bid: %w", err)
		}
		amount := new(big.Int).Add(coins(int64(i+1)), extra)
		sealed, hash, err := n.bid(ctx, bidder, a.address, amount)
		if err != nil {
			return err
		}
		sent = append(sent, hash)
		a.amounts, a.bids = append(a.amounts, amount), append(a.bids, sealed)
	}
	for i, name := range []string{"Ada", "Blaise", "Charles"} {
		if _, err := a.bidders[i].done(ctx, sent[i]); err != nil {
			return fmt.Errorf("place bid: %w", err)
		}
		n.logf("%s bids; the chain sees 168 bytes and handle %s..", name,
			a.bids[i].handle.String()[:10])
	}
	return nil
}

// opensWith combines the shares of the first few parties and reports whether the result decrypts
// the value.
func (n *inProcessNetwork) opensWith(sealed value, few int) (bool, error) {
	derived, err := n.derive(sealed.app)
	if err != nil {
		return false, err
	}
	input := vetkd.Input{ChainID: devnet.ChainID, Gateway: n.gateway,
		App: sealed.app, Owner: sealed.author.address,
		Salt: sealed.salt}.ID()
	var signers []threshold.Index
	var shares []threshold.Share
	for party := range few {
		index, secret, err := n.share(party + 1)
		if err != nil {
			return false, err
		}
		share, err := vetkd.SignShare(rand.Reader, secret, derived, input[:])
		if err != nil {
			return false, fmt.Errorf("sign share: %w", err)
		}
		signers = append(signers, index)
		shares = append(shares, threshold.Share{Index: index, Point: share})
	}
	coefficients, err := threshold.NewCoefficients(signers)
	if err != nil {
		return false, fmt.Errorf("interpolate: %w", err)
	}
	key, err := coefficients.Combine(shares)
	if err != nil {
		return false, nil // not a point, so it decrypts nothing
	}
	ciphertext, err := n.ciphertextOf(sealed.handle)
	if err != nil {
		return false, err
	}
	_, err = vetkd.Decrypt(key, ciphertext)
	if err != nil && !errors.Is(err, vetkd.ErrDoesNotOpen) {
		return false, fmt.Errorf("decrypt: %w", err)
	}
	return err == nil, nil
}

// requestNotes sends the OPENING requests: the first two one by one, since the first settlement
// under a key costs more gas than the following ones and both are measured, then the others at
// once. A forged result is submitted for the first.
func (n *inProcessNetwork) requestNotes(ctx context.Context) ([]value, error) {
	count := n.options.Requests - 1
	if count == 0 {
		return nil, nil
	}
	var notes []value
	for i := range count {
		note, err := n.writeNote(ctx, n.user, fmt.Appendf(nil, "note %04d, known to its author", i))
		if err != nil {
			return nil, fmt.Errorf("write note: %w", err)
		}
		notes = append(notes, note)
	}
	first, err := n.openNote(ctx, notes[0])
	if err != nil {
		return nil, fmt.Errorf("request note: %w", err)
	}
	if err := n.submitForgery(ctx, first, notes[0]); err != nil {
		return nil, err
	}
	if err := n.awaitEnded(ctx, 1); err != nil {
		return nil, err
	}
	if count == 1 {
		n.killParty()
		return notes, n.reorg(ctx)
	}
	if _, err := n.openNote(ctx, notes[1]); err != nil {
		return nil, fmt.Errorf("request note: %w", err)
	}
	if err := n.awaitEnded(ctx, 2); err != nil {
		return nil, err
	}
	return notes, n.requestOthers(ctx, notes[2:])
}

// requestOthers requests the remaining notes at once and kills a party halfway.
func (n *inProcessNetwork) requestOthers(ctx context.Context, notes []value) error {
	for i, note := range notes {
		if i == len(notes)/2 {
			n.killParty()
		}
		if _, err := n.openNote(ctx, note); err != nil {
			return fmt.Errorf("request note: %w", err)
		}
	}
	if len(notes) == 0 {
		n.killParty()
	}
	n.logf("%s requested at once", plural(len(notes), "more note", "more notes"))
	return n.reorg(ctx)
}

// submitForgery submits a wrong plaintext for a pending request and checks that the contract
// rejects it.
func (n *inProcessNetwork) submitForgery(ctx context.Context, asked common.Hash, note value) error {
	receipt, err := n.user.receipt(ctx, asked)
	if err != nil {
		return err
	}
	gateway := contracts.NewGatewayContract()
	var event *contracts.GatewayContractDecryptionRequested
	for _, log := range receipt.Logs {
		if e, err := gateway.UnpackDecryptionRequestedEvent(log); err == nil {
			event = e
		}
	}
	if event == nil {
		return fmt.Errorf("transaction %s made no request", asked)
	}
	ciphertext, err := n.ciphertextOf(note.handle)
	if err != nil {
		return err
	}
	c1 := ciphertext.C1()
	forged := append([]byte(nil), note.plaintext...)
	forged[0] ^= 1
	input := vetkd.Input{ChainID: devnet.ChainID, Gateway: n.gateway,
		App: note.app, Owner: note.author.address,
		Salt: note.salt}.ID()
	outcome := contracts.Outcome{Handle: note.handle, Status: uint8(messages.StatusOpened),
		InputId: input, Plaintext: forged, C1: c1[:], RestHash: ciphertext.RestHash()}
	data := gateway.PackSettle(event.RequestId, contracts.Request{App: event.App,
		KeyId: event.KeyId, Selector: event.Selector, Options: event.Options},
		[]contracts.Outcome{outcome}, nil)
	reason := n.refusal(ctx, data, receipt.BlockNumber)
	if reason != "GatewayOpeningInvalid" {
		return fmt.Errorf("the chain answered a forged plaintext with %q", reason)
	}
	hash, err := n.bidders[0].send(ctx, &n.gateway, nil, gasSettle, data)
	if err != nil {
		return fmt.Errorf("post forgery: %w", err)
	}
	refused, err := n.bidders[0].receipt(ctx, hash)
	if err != nil {
		return err
	}
	if refused.Status == types.ReceiptStatusSuccessful {
		return errors.New("the contract accepted a forged plaintext")
	}
	n.logf("a forged plaintext was submitted; the contract rejected it: %s", reason)
	return nil
}

// killParty ends the last party as a crash would, if the threshold allows it.
func (n *inProcessNetwork) killParty() {
	last := len(n.parties) - 1
	if n.options.Threshold == n.options.Parties || n.options.Fault != noFault {
		return
	}
	n.parties[last].Kill()
	n.killed = messages.PartyIndex(last + 1)
	n.logf("party %d was killed; %s remain", last+1, plural(last, "party", "parties"))
}

// reorg orphans blocks with requests that the node has admitted; their transactions are mined
// again. Blocks continue to come, so the requests may be deeper than the reorg; then it tries again
// with their current depth.
func (n *inProcessNetwork) reorg(ctx context.Context) error {
	if n.options.Fault != reorg {
		return nil
	}
	ctx, cancel := context.WithTimeoutCause(ctx, maxWait, devnet.ErrTimeout)
	defer cancel()
	requested := n.options.Requests - 1 // all but the auction
	admitted := func() int { return n.facts.count(messages.FactRequestAdmitted) }
	if err := devnet.WaitFor(ctx, pollInterval,
		func() bool { return admitted() >= requested }); err != nil {
		return err
	}
	for {
		before, since := admitted(), n.facts.count(messages.FactCursorUnwound)
		depth := max(reorgDepth, n.depthOfAdmitted()+1) // a block may be made before the reorg
		if err := n.chain.Reorg(depth, true); err != nil {
			return err
		}
		try, end := context.WithTimeout(ctx, reorgTimeout)
		err := devnet.WaitFor(try, pollInterval, func() bool {
			return n.facts.count(messages.FactCursorUnwound) > since && admitted() > before
		})
		end()
		if err == nil {
			n.logf("reorg: %d blocks are orphaned, with requests that were admitted",
				depth)
			return nil
		}
		if ctx.Err() != nil {
			return context.Cause(ctx)
		}
	}
}

// depthOfAdmitted is the number of blocks from the newest admitted request to the head.
func (n *inProcessNetwork) depthOfAdmitted() uint64 {
	var newest messages.Height
	for _, fact := range n.facts.history() {
		if fact.Name == messages.FactRequestAdmitted {
			newest = max(newest, fact.Block.Number)
		}
	}
	return n.chain.Height() - uint64(newest) + 1
}

const (
	// reorgDepth is the minimum depth, more than the one confirmation.
	reorgDepth = 3
	// reorgTimeout is how long the node may take to notice the reorg, also on a busy machine.
	reorgTimeout = 10 * blockPeriod
)

// revealAuction requests all bids in one QUORUM request after the close. It waits until the notes
// have ended, so that the settlement is alone in its transaction and its gas can be measured.
func (n *inProcessNetwork) revealAuction(ctx context.Context, a *auction) error {
	err := n.awaitEnded(ctx, n.options.Requests-1)
	if err != nil && !errors.Is(err, devnet.ErrTimeout) {
		return err
	}
	if err := n.awaitTime(ctx, a.closesAt); err != nil {
		return err
	}
	data := contracts.NewSealedBidAuction().PackReveal()
	if _, err := n.user.do(ctx, &a.address, n.fee(len(a.bids)), gasRequest, data); err != nil {
		return fmt.Errorf("request the bids: %w", err)
	}
	n.logf("the auction is closed; its contract requests all bids with a quorum attestation")
	return nil
}

// settleAuction settles the auction and checks that the highest bid has won.
func (n *inProcessNetwork) settleAuction(ctx context.Context, a *auction, _ *chainResults) error {
	data := contracts.NewSealedBidAuction().PackSettle()
	if _, err := n.user.do(ctx, &a.address, nil, gasSettle, data); err != nil {
		return fmt.Errorf("settle the auction: %w", err)
	}
	paid, err := n.checkWinner(ctx, a)
	if err == nil {
		n.logf("Charles wins at %.3f coins; the auction is settled on the chain", paid)
	}
	return err
}

// checkWinner checks that the highest bid has won, and returns it in coins.
func (n *inProcessNetwork) checkWinner(ctx context.Context, a *auction) (float64, error) {
	dapp := contracts.NewSealedBidAuction()
	raw, err := n.user.call(ctx, a.address, dapp.PackWinner())
	if err != nil {
		return 0, fmt.Errorf("read winner: %w", err)
	}
	winner, err := dapp.UnpackWinner(raw)
	if err != nil {
		return 0, fmt.Errorf("decode winner: %w", err)
	}
	raw, err = n.user.call(ctx, a.address, dapp.PackPrice())
	if err != nil {
		return 0, fmt.Errorf("read price: %w", err)
	}
	price, err := dapp.UnpackPrice(raw)
	if err != nil {
		return 0, fmt.Errorf("decode price: %w", err)
	}
	last := len(a.bidders) - 1
	if winner != a.bidders[last].address || price.Cmp(a.amounts[last]) != 0 {
		return 0, fmt.Errorf("the chain chose %s at %s wei, want %s at %s", winner, price,
			a.bidders[last].address, a.amounts[last])
	}
	paid, _ := new(big.Float).Quo(new(big.Float).SetInt(price), big.NewFloat(params.Ether)).Float64()
	return paid, nil
}
