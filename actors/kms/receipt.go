package kms

import (
	"context"
	"time"

	"golang.org/x/sync/errgroup"

	"kmsgateway/messages"
)

const (
	// receiptWait limits how long a call waits for the receipts of its requests. A party can read them
	// itself.
	receiptWait = 500 * time.Millisecond
	// receiptReads limits the blocks that one call reads at once. Nearly all requests of a call are in
	// one or two blocks, which are read once.
	receiptReads = 8
)

// addReceipts adds to each request the receipt that contains its event, so that the party need not
// read all receipts of the block. Without one the party can still serve the request. That happens
// if the chain cannot be read here, or if the receipts are too large for one call.
func (c Config) addReceipts(ctx context.Context, batch []signRequest) {
	if c.Receipt == nil {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, receiptWait)
	defer cancel()
	receipts := make([]*messages.ReceiptProof, len(batch))
	var group errgroup.Group
	group.SetLimit(receiptReads)
	for i, r := range batch {
		if log, onChain := r.event(); onChain {
			group.Go(func() error {
				ctx := messages.WithRequest(ctx, r.message.Asked().Request)
				receipts[i], _ = c.Receipt(ctx, log) // nil after an error
				return nil
			})
		}
	}
	_ = group.Wait() // always nil
	sent, size := map[*messages.ReceiptProof]bool{nil: true}, 0
	for i, receipt := range receipts {
		if !sent[receipt] {
			if size+receipt.Size() > messages.MaxReceipts {
				continue
			}
			sent[receipt], size = true, size+receipt.Size()
		}
		batch[i].message = withReceipt(batch[i].message, receipt)
	}
}

// allowJoint lets the party sign the answers of a call jointly, if all nodes can read that.
func (c Config) allowJoint(batch []signRequest) {
	joint := c.Joint != nil && c.Joint()
	for i, r := range batch {
		if share, batched := r.message.(messages.SignShare); batched && share.Joint != joint {
			share.Joint = joint
			batch[i].message = share
		}
	}
}

// event returns the position of a request's event. A user's request has none.
func (r signRequest) event() (messages.LogRef, bool) {
	switch m := r.message.(type) {
	case messages.SignShare:
		return m.Log, true
	case messages.SignOutcomes:
		return m.Log, true
	default:
		return messages.LogRef{}, false
	}
}

func withReceipt(
	message messages.PartyRequest, receipt *messages.ReceiptProof,
) messages.PartyRequest {
	switch m := message.(type) {
	case messages.SignShare:
		m.Receipt = receipt
		return m
	case messages.SignOutcomes:
		m.Receipt = receipt
		return m
	default:
		return message
	}
}
