package ethereum

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"math"
	"slices"
	"time"

	"github.com/ethereum/go-ethereum/common"
	"github.com/ethereum/go-ethereum/rpc"

	"kmsgateway/actors/chain"
	"kmsgateway/actors/ethereum/endpoint"
	"kmsgateway/messages"
)

var _ chain.Source = (*Client)(nil)

// maxTipAge is how long a cached tip is valid while there is no new block. It saves callers that
// poll ten times a second from reading three headers, each with all its transaction hashes. Only
// the safe and finalized blocks can change without a new block.
const maxTipAge = time.Second

// maxTagAge is how old the safe and finalized heights of a tip may be if the client's finality
// counts confirmations. They then decide only how deep a reorg may be.
const maxTagAge = 16 * time.Second

// cachedTip is an endpoint's tip with the time at which all of it was read.
type cachedTip struct {
	chain.Tip
	head   *endpoint.Header  // the latest
	at     time.Time         // of the last read of the latest header
	tagsAt time.Time         // of the last read of safe and finalized heights and the chain's identity
	anchor messages.BlockRef // that identified the chain then; zero if none was known
	pace   pace
	live   bool // the endpoint announces its blocks
	behind bool // it has announced a block that is not in the tip
	heard  int  // number of its announcements
}

// Tip returns the latest, safe and finalized heights that a quorum has reached. A single endpoint
// that runs ahead, or claims to, changes nothing. With a quorum of 1, the first endpoint that
// responds decides. A height is 0 if the chain does not support its tag. Tip is for callers that
// poll: it does not read an endpoint that cannot have a new block yet.
func (c *Client) Tip(ctx context.Context) (chain.Tip, error) {
	if err := c.requireCheck("read tip"); err != nil {
		return chain.Tip{}, err
	}
	return c.tip(ctx, c.polledTip)
}

// Time returns the time of the newest block of Tip, in seconds. Strangers ask for it, so concurrent
// callers share a read.
func (c *Client) Time(ctx context.Context) (uint64, error) {
	if _, err := shareRead(ctx, c, "read the time", c.Tip); err != nil {
		return 0, err
	}
	times := make([]uint64, c.pool.Quorum()) // 0 for endpoints without a tip
	c.tips.Range(func(_, tip any) bool {
		if head := tip.(cachedTip).head; head != nil {
			times = append(times, head.Time)
		}
		return true
	})
	return reachedByQuorum(c.pool.Quorum(), times, func(at uint64) uint64 { return at }), nil
}

// tip merges what read returns for each endpoint, as Tip describes.
func (c *Client) tip(
	ctx context.Context, read func(context.Context, *server) (chain.Tip, error),
) (chain.Tip, error) {
	seen, err := endpoint.Views(ctx, c.pool, "read tip", read)
	if err != nil {
		return chain.Tip{}, err
	}
	height := func(measure func(chain.Tip) messages.Height) messages.Height {
		return reachedByQuorum(c.pool.Quorum(), seen, measure)
	}
	return chain.Tip{
		Latest:    height(func(tip chain.Tip) messages.Height { return tip.Latest }),
		Safe:      height(func(tip chain.Tip) messages.Height { return tip.Safe }),
		Finalized: height(func(tip chain.Tip) messages.Height { return tip.Finalized }),
	}, nil
}

// reachedByQuorum returns the highest value that at least quorum of the endpoints have reached.
func reachedByQuorum[T any, M cmp.Ordered](quorum int, seen []T, measure func(T) M) M {
	values := make([]M, len(seen))
	for i, one := range seen {
		values[i] = measure(one)
	}
	slices.Sort(values)
	return values[len(values)-quorum]
}

// polledTip is endpointTip, but returns the cached tip until a new block may have appeared.
func (c *Client) polledTip(ctx context.Context, e *server) (chain.Tip, error) {
	last, now := c.lastTip(e), c.clock()
	if c.poll > 0 && !last.at.IsZero() && (last.isLive(now) || !last.pace.due(now, c.poll) &&
		last.pace.readAt.UnixNano() > c.headAt.Load()) {
		return last.Tip, nil
	}
	return c.endpointTip(ctx, e)
}

// isLive reports whether the endpoint would have announced a newer block.
func (t cachedTip) isLive(now time.Time) bool { return t.live && !t.behind && !t.pace.late(now) }

// lastTip returns the cached tip of an endpoint, or zero.
func (c *Client) lastTip(e *server) cachedTip {
	last, _ := c.tips.Load(e)
	tip, _ := last.(cachedTip)
	return tip
}

// keepTip caches a tip that was read after last, unless another one has been cached since. The tip
// may lack a block that the endpoint has announced during the read.
func (c *Client) keepTip(e *server, last, tip cachedTip) {
	if now := c.lastTip(e); now.behind && now.heard != last.heard {
		last, tip.live, tip.behind, tip.heard = now, now.live, true, now.heard
	}
	if _, known := c.tips.LoadOrStore(e, tip); known {
		c.tips.CompareAndSwap(e, last, tip)
	}
}

// endpointTip returns an endpoint's tip. While the cached tip is fresh and no block was announced,
// it only checks for a new block.
func (c *Client) endpointTip(ctx context.Context, e *server) (chain.Tip, error) {
	now, last := c.clock(), c.lastTip(e)
	var latest messages.Height
	if !last.at.IsZero() && now.Sub(last.at) < maxTipAge && last.at.UnixNano() > c.headAt.Load() {
		height, err := endpoint.Call[quantity](ctx, e, "eth_blockNumber")
		if err != nil {
			return chain.Tip{}, err
		}
		if latest = messages.Height(height); latest == last.Latest {
			same := last
			same.pace = last.pace.after(now, 0)
			c.keepTip(e, last, same)
			return last.Tip, nil
		}
	}
	tip, err := c.freshTip(ctx, e)
	if err == nil && tip.Latest < latest { // from another of the provider's servers, which lags
		tip, err = c.freshTip(ctx, e)
	}
	return tip.Tip, err
}

// freshTip reads an endpoint's latest header and caches the tip. If the header continues the branch
// of the last one, the endpoint serves the same chain. Only otherwise, and if more than the latest
// height counts, does it read all of the tip.
func (c *Client) freshTip(ctx context.Context, e *server) (tip cachedTip, err error) {
	now, last := c.clock(), c.lastTip(e)
	if c.needsOnlyHead(last, now) {
		tip = last
		if tip.head, err = e.HeaderByTag(ctx, "latest"); err != nil {
			return cachedTip{}, err
		}
		tip.Latest = messages.Height(tip.head.Number.Uint64())
	}
	if tip.head == nil || !c.ancestry.continues(tip.head, last.head) {
		anchor := c.anchor()
		if tip, err = c.readTip(ctx, e); err != nil {
			return cachedTip{}, err
		}
		tip.tagsAt, tip.anchor = now, anchor
	}
	c.ancestry.add(tip.head)
	blocks := tip.Latest - min(tip.Latest, last.Latest)
	tip.at, tip.pace = now, last.pace.after(now, blocks)
	tip.live, tip.behind = last.live && (last.behind || blocks == 0), false
	tip.heard = last.heard
	c.keepTip(e, last, tip)
	return tip, nil
}

// needsOnlyHead reports whether a new header is enough to bring a tip up to date, if it continues
// the branch of the last one.
func (c *Client) needsOnlyHead(last cachedTip, now time.Time) bool {
	return last.head != nil && c.countsConfirmations() && now.Sub(last.tagsAt) < maxTagAge &&
		last.anchor == c.anchor()
}

// anchor returns the block that identifies the chain, zero if none is known.
func (c *Client) anchor() (anchor messages.BlockRef) {
	if known := c.pool.Anchor(); known != nil {
		anchor = *known
	}
	return anchor
}

// countsConfirmations reports whether the latest height alone decides which block is final.
func (c *Client) countsConfirmations() bool {
	return c.finality.Height(chain.Tip{Latest: math.MaxInt64}) > 0
}

// sharedTip is freshTip, but concurrent callers share a read, and a header is not read that the
// endpoint has announced within a time. A party reads the final and the newest block at the same
// time, and needs the same headers for both. Pollers do not use it: after a new block they might
// join a read that began before it.
func (c *Client) sharedTip(
	ctx context.Context, e *server, announced time.Duration,
) (cachedTip, error) {
	if last, now := c.lastTip(e), c.clock(); last.isLive(now) && now.Sub(last.at) < announced {
		return last, nil
	}
	return shareRead(ctx, c, "tip of "+e.Name(), func(ctx context.Context) (cachedTip, error) {
		return c.freshTip(ctx, e)
	})
}

// readTip reads all three headers in one batch, so that they are consistent, together with the
// calls that verify the endpoint's chain.
func (c *Client) readTip(ctx context.Context, e *server) (tip cachedTip, err error) {
	raw := make([]json.RawMessage, 3)
	calls := make([]rpc.BatchElem, len(raw))
	for i, tag := range []string{"latest", "safe", "finalized"} {
		calls[i] = endpoint.HeaderCall(tag, &raw[i])
	}
	identity, checkIdentity := c.pool.Identity(e)
	calls = append(calls, identity...)
	var finalized messages.BlockRef
	err = e.BatchHeaders(ctx, "read tip", calls, func() (err error) {
		if err := checkIdentity(calls[len(raw):]); err != nil {
			return err
		}
		tip, finalized, err = parseTip(e, calls, raw)
		return err
	})
	if err == nil && !finalized.IsZero() {
		c.pool.Finalized(finalized)
	}
	return tip, err
}

// parseTip decodes the three headers. Only the latest is required; a server may not have the other
// two yet.
func parseTip(e *server, calls []rpc.BatchElem, raw []json.RawMessage) (
	tip cachedTip, finalized messages.BlockRef, err error) {
	var refs [3]messages.BlockRef
	for i := range raw {
		if i > 0 && (calls[i].Error != nil || string(raw[i]) == "null") {
			continue
		}
		if calls[i].Error != nil {
			return tip, finalized, calls[i].Error
		}
		head, err := e.ParseHeader(raw[i])
		if err != nil {
			return tip, finalized, err
		}
		if refs[i] = endpoint.RefOf(head); i == 0 {
			tip.head = head
		}
	}
	tip.Tip = chain.Tip{Latest: refs[0].Number, Safe: refs[1].Number, Finalized: refs[2].Number}
	return tip, refs[2], nil
}

// Head reads the canonical header at a height from a quorum. The error is CHAIN_UNAVAILABLE above
// the latest block.
func (c *Client) Head(ctx context.Context, at messages.Height) (chain.Head, error) {
	head, err := c.header(ctx, at)
	if err != nil {
		return chain.Head{}, err
	}
	return headOf(head), nil
}

// BlockTime reads the hash of the canonical block at a height and its time in Unix seconds, as Head
// does.
func (c *Client) BlockTime(ctx context.Context, at messages.Height) (messages.Hash, uint64, error) {
	head, err := c.Head(ctx, at)
	return head.Ref.Hash, head.Time, err
}

// BlockAt returns the canonical block at a height, on which a quorum agrees. It reads nothing if
// the last final block proves it. The error is CHAIN_UNAVAILABLE above the latest block.
func (c *Client) BlockAt(ctx context.Context, at messages.Height) (messages.BlockRef, error) {
	head, err := c.canonicalAt(ctx, at)
	if err != nil {
		return messages.BlockRef{}, err
	}
	return endpoint.RefOf(head), nil
}

// Known reads a block's header by hash, canonical or not. The error is CHAIN_UNAVAILABLE if no
// endpoint has it.
func (c *Client) Known(ctx context.Context, block messages.BlockRef) (chain.Head, error) {
	return endpoint.First(ctx, c.pool, "read known header",
		func(ctx context.Context, e *server) (chain.Head, error) {
			head, err := c.pool.HeaderByHash(ctx, e, block)
			if err != nil {
				return chain.Head{}, err
			}
			return headOf(head), nil
		})
}

// Nonces reads each sender's transaction count as of a block. A sender is left out if the endpoints
// do not have its state there, because it is pruned or the block is no longer canonical. A later
// block then covers its nonces.
func (c *Client) Nonces(
	ctx context.Context, senders []messages.Address, at messages.BlockRef,
) ([]messages.SenderNonce, error) {
	if len(senders) == 0 {
		return nil, nil
	}
	return endpoint.Agreed(ctx, c.pool, "read nonces",
		func(nonces []messages.SenderNonce) string { return fmt.Sprint(nonces) },
		func(ctx context.Context, e *server) (nonces []messages.SenderNonce, err error) {
			counts := make([]quantity, len(senders))
			calls := make([]rpc.BatchElem, len(senders))
			for i, sender := range senders {
				calls[i] = rpc.BatchElem{Method: "eth_getTransactionCount",
					Args: []any{common.Address(sender), endpoint.StateAt(at)}, Result: &counts[i]}
			}
			err = e.Batch(ctx, "eth_getTransactionCount", calls, func() error { return nil })
			for i, call := range calls {
				if err == nil && call.Error == nil {
					nonces = append(nonces,
						messages.SenderNonce{Sender: senders[i], Nonce: uint64(counts[i])})
				}
			}
			return nonces, err
		})
}
