package ethereum

import (
	"context"
	"fmt"
	"slices"

	"github.com/ethereum/go-ethereum/common"
	"golang.org/x/sync/errgroup"

	"kmsgateway/actors/chain"
	"kmsgateway/actors/ethereum/endpoint"
	"kmsgateway/messages"
)

// scanWidth is how many blocks' receipts are read concurrently.
const scanWidth = 4

// headOf returns the parts of a header that the listener needs.
func headOf(head *endpoint.Header) chain.Head {
	return chain.Head{Ref: endpoint.RefOf(head), Parent: messages.Hash(head.ParentHash),
		Time: head.Time}
}

// Scan reads the events of the contracts of all kinds in the blocks from..to. It reads headers in
// batches, linked by parent hash, and proven receipts of the blocks whose bloom filter matches. All
// data comes from one endpoint. With a quorum above 1, a quorum must agree on the last header,
// which proves all before it.
func (c *Client) Scan(ctx context.Context, from, to messages.Height) (chain.BlockRange, error) {
	if to < from {
		return chain.BlockRange{}, messages.MalformedField("range",
			fmt.Sprintf("from %d to %d", from, to))
	}
	var last *endpoint.Header // nil if the quorum is 1
	if c.pool.Quorum() > 1 {
		var err error
		if last, err = c.pool.Header(ctx, to); err != nil {
			return chain.BlockRange{}, err
		}
	}
	read := func(ctx context.Context, e *server) (chain.BlockRange, error) {
		heads, err := c.headers(ctx, e, last, from, to)
		if err != nil {
			return chain.BlockRange{}, err
		}
		if last != nil && heads[len(heads)-1].Hash() != last.Hash() {
			return chain.BlockRange{}, messages.ChainInconsistent("scan",
				fmt.Sprintf("block %d differs from the other endpoints'", to))
		}
		logs := make([][]endpoint.Log, len(heads))
		group, groupCtx := errgroup.WithContext(ctx)
		group.SetLimit(scanWidth)
		for i, head := range heads {
			group.Go(func() (err error) {
				logs[i], err = c.scanBlock(groupCtx, e, head)
				return err
			})
		}
		if err := group.Wait(); err != nil {
			return chain.BlockRange{}, err
		}
		return c.decodeBlocks(heads, logs), nil
	}
	return endpoint.First(ctx, c.pool, "scan", read)
}

// headers returns the headers from..to. It reads them unless a header that is known to be canonical
// proves them: last, or without it the endpoint's tip, which the caller has just seen.
func (c *Client) headers(
	ctx context.Context, e *server, last *endpoint.Header, from, to messages.Height,
) ([]*endpoint.Header, error) {
	if last == nil {
		last = c.lastTip(e).head
	}
	if last != nil {
		if heads := c.ancestry.between(last, from, to); heads != nil {
			return heads, nil
		}
	}
	return c.pool.Headers(ctx, e, from, to)
}

// scanBlock reads the logs of the contracts that may have some in a block, in their order.
func (c *Client) scanBlock(
	ctx context.Context, e *server, head *endpoint.Header,
) ([]endpoint.Log, error) {
	var scanned []common.Address
	for _, contract := range c.kinds {
		if events := contract.events(); events.in(head.Bloom) {
			scanned = append(scanned, events.address)
		}
	}
	if scanned == nil {
		return nil, nil
	}
	logs, err := e.Logs(ctx, head, scanned...)
	own := common.Address(c.gateway)
	if err == nil && slices.Contains(scanned, own) { // parties are soon sent their receipts
		c.keepLogs(messages.Hash(head.Hash()), slices.DeleteFunc(slices.Clone(logs),
			func(log endpoint.Log) bool { return log.Address != own }))
	}
	return logs, err
}

// decodeBlocks decodes headers and logs. A log that does not decode is quarantined and does not
// fail the scan. If it begins a request, the request is still returned, because request numbers
// must have no gap.
func (c *Client) decodeBlocks(heads []*endpoint.Header, logs [][]endpoint.Log) chain.BlockRange {
	blocks := chain.BlockRange{Heads: make([]chain.Head, len(heads))}
	for i, head := range heads {
		blocks.Heads[i] = headOf(head)
		for _, log := range logs[i] {
			event, match, err := c.event(log)
			if err != nil {
				blocks.Quarantined = append(blocks.Quarantined,
					chain.UndecodedLog{Ref: log.Ref, Err: err.Error()})
			}
			if match && err == nil || event.Requested != nil {
				blocks.Events = append(blocks.Events, event)
			}
		}
	}
	return blocks
}
