package demo

import (
	"context"
	"errors"
	"fmt"
	"math/big"
	"runtime"
	"time"

	"github.com/ethereum/go-ethereum"
	"github.com/ethereum/go-ethereum/common"
	"github.com/ethereum/go-ethereum/common/hexutil"
	"github.com/ethereum/go-ethereum/rpc"
	"golang.org/x/sync/errgroup"

	"kmsgateway/bootstrap/devnet"
	"kmsgateway/messages"
	"kmsgateway/messages/contracts"
)

const (
	// sendInterval is how often due requests are sent, in one batch.
	sendInterval = 10 * time.Millisecond
	// maxBatch bounds the transactions of one JSON-RPC batch.
	maxBatch = 200
	// maxNotesPerBlock bounds the notes in one block, so that their gas is below its limit.
	maxNotesPerBlock = 400
)

// writeNotes writes notes to the chain and signs the transactions that will request them, so that
// neither takes CPU time during the measurement.
func (n *inProcessNetwork) writeNotes(ctx context.Context, count int) (
	notes []value, requests []string, err error) {
	derived, err := n.derive(n.notes)
	if err != nil {
		return nil, nil, err
	}
	notes, writes := make([]value, count), make([]string, count)
	first := n.user.nonce
	workers := runtime.GOMAXPROCS(0)
	var work errgroup.Group
	for worker := range workers {
		work.Go(func() error {
			for i := worker; i < count; i += workers {
				note, ciphertext, err := n.encryptUnder(derived, n.user, n.notes,
					fmt.Appendf(nil, "note %6d of the load", i))
				if err != nil {
					return err
				}
				data := contracts.NewSecretNote().PackWrite(note.salt, n.key.Key, ciphertext)
				if writes[i], err = n.encoded(first+uint64(i), nil, gasRegister, data); err != nil {
					return err
				}
				notes[i] = note
			}
			return nil
		})
	}
	if err := work.Wait(); err != nil {
		return nil, nil, err
	}
	for from := 0; from < count; from += maxNotesPerBlock {
		if err := n.broadcast(ctx, writes[from:min(from+maxNotesPerBlock, count)]); err != nil {
			return nil, nil, err
		}
		n.chain.Mine()
	}
	if requests, err = n.signRequests(notes); err != nil {
		return nil, nil, err
	}
	return notes, requests, n.awaitNonce(ctx, first+uint64(count))
}

// signRequests signs the user's next transactions, which request the notes.
func (n *inProcessNetwork) signRequests(notes []value) (requests []string, err error) {
	requests = make([]string, len(notes))
	for i, note := range notes {
		data := contracts.NewSecretNote().PackOpen(note.salt)
		if requests[i], err = n.encoded(n.user.nonce+uint64(i), n.fee(1), gasRequest, data); err != nil {
			return nil, err
		}
	}
	return requests, nil
}

// encoded signs a transaction of the user to the notes contract and encodes it.
func (n *inProcessNetwork) encoded(nonce uint64, value *big.Int, gas uint64,
	data []byte) (string, error) {
	tx, err := n.user.sign(nonce, &n.notes, value, gas, data)
	if err != nil {
		return "", err
	}
	raw, err := tx.MarshalBinary()
	return hexutil.Encode(raw), err
}

// broadcast sends transactions of the user, in the order of their nonces.
func (n *inProcessNetwork) broadcast(ctx context.Context, encoded []string) error {
	for len(encoded) > 0 {
		calls := make([]rpc.BatchElem, min(len(encoded), maxBatch))
		for i := range calls {
			calls[i] = rpc.BatchElem{Method: "eth_sendRawTransaction", Args: []any{encoded[i]},
				Result: new(common.Hash)}
		}
		err := n.user.client.Client().BatchCallContext(ctx, calls)
		for _, call := range calls {
			err = errors.Join(err, call.Error)
		}
		if err != nil {
			return fmt.Errorf("send transactions: %w", err)
		}
		n.user.nonce += uint64(len(calls))
		encoded = encoded[len(calls):]
	}
	return nil
}

// awaitNonce waits until all transactions of the user below a nonce are mined.
func (n *inProcessNetwork) awaitNonce(ctx context.Context, nonce uint64) error {
	ctx, cancel := context.WithTimeoutCause(ctx, maxWait, devnet.ErrTimeout)
	defer cancel()
	return devnet.WaitFor(ctx, receiptInterval, func() bool {
		mined, err := n.user.client.NonceAt(ctx, n.user.address, nil)
		return err == nil && mined >= nonce
	})
}

// sendOnSchedule sends each request when it is due.
func (n *inProcessNetwork) sendOnSchedule(ctx context.Context, plan schedule,
	requests []string) error {
	tick := time.NewTicker(sendInterval)
	defer tick.Stop()
	for sent := 0; sent < len(requests); {
		due := plan.due(time.Now())
		if err := n.broadcast(ctx, requests[sent:due]); err != nil {
			return err
		}
		sent = due
		select {
		case <-tick.C:
		case <-ctx.Done():
			return context.Cause(ctx)
		}
	}
	return nil
}

// requestBlocks holds the numbers of the blocks in which a request was made and ended; 0 if not
// yet.
type requestBlocks struct{ asked, ended uint64 }

// eventReader reads the events of the gateway contract during a load, each block once.
type eventReader struct {
	client   *dappClient
	next     uint64 // block
	requests []requestBlocks
	byNote   map[messages.Handle]int
	byID     map[messages.RequestID]int
	ended    int
}

// newReader starts at the latest block.
func (n *inProcessNetwork) newReader(ctx context.Context, notes []value) (*eventReader, error) {
	head, err := n.user.client.BlockNumber(ctx)
	if err != nil {
		return nil, fmt.Errorf("read head: %w", err)
	}
	r := &eventReader{client: &n.dappClient, next: head, requests: make([]requestBlocks, len(notes)),
		byNote: make(map[messages.Handle]int), byID: make(map[messages.RequestID]int)}
	for i, note := range notes {
		r.byNote[note.handle] = i
	}
	return r, nil
}

// await reads events until every request has ended or the deadline has passed; what is missing then
// counts as lost.
func (r *eventReader) await(ctx context.Context, deadline time.Time) error {
	within, cancel := context.WithDeadlineCause(ctx, deadline, devnet.ErrTimeout)
	defer cancel()
	var failed error
	err := devnet.WaitFor(within, pollInterval, func() bool {
		failed = r.look(within)
		return failed == nil && r.ended == len(r.requests)
	})
	if errors.Is(err, devnet.ErrTimeout) {
		return ctx.Err()
	}
	return errors.Join(err, failed)
}

// look reads the blocks since the last call.
func (r *eventReader) look(ctx context.Context) error {
	head, err := r.client.user.client.BlockNumber(ctx)
	if err != nil || head < r.next {
		return err
	}
	logs, err := r.client.user.client.FilterLogs(ctx, ethereum.FilterQuery{
		FromBlock: new(big.Int).SetUint64(r.next), ToBlock: new(big.Int).SetUint64(head),
		Addresses: []common.Address{r.client.gateway}})
	if err != nil {
		return fmt.Errorf("read logs: %w", err)
	}
	gateway := contracts.NewGatewayContract()
	for i := range logs {
		if e, err := gateway.UnpackDecryptionRequestedEvent(&logs[i]); err == nil {
			if note, ours := r.byNote[e.Handles[0]]; ours {
				r.byID[requestID(e.RequestId, e.RequestDigest)] = note
				r.requests[note].asked = logs[i].BlockNumber
			}
			continue
		}
		if id, _, ends := endingOf(gateway, &logs[i]); ends {
			if note, ours := r.byID[id]; ours {
				r.requests[note].ended = logs[i].BlockNumber
				r.ended++
			}
		}
	}
	r.next = head + 1
	return nil
}
