package chain

import (
	"context"
	"fmt"
	"time"

	"kmsgateway/messages"
)

// Finality defines which block is final enough to act upon. The zero value is invalid; use
// Finalized, Safe or Confirmations.
type Finality struct {
	measure       measure
	confirmations messages.Height
}

type measure uint8

const (
	measureFinalized measure = iota + 1
	measureSafe
	measureLatest
)

// Finalized takes the block that the chain's consensus calls finalized.
func Finalized() Finality { return Finality{measure: measureFinalized} }

// Safe takes the block that the chain's consensus calls safe.
func Safe() Finality { return Finality{measure: measureSafe} }

// Confirmations takes the block with n blocks on top of it; 0 is the latest block.
func Confirmations(n messages.Height) Finality {
	return Finality{measure: measureLatest, confirmations: n}
}

// Height returns the highest final block, never above the latest.
func (f Finality) Height(tip Tip) messages.Height {
	switch f.measure {
	case measureFinalized:
		return min(tip.Finalized, tip.Latest)
	case measureSafe:
		return min(tip.Safe, tip.Latest)
	case measureLatest:
		return tip.Latest - min(f.confirmations, tip.Latest)
	default:
		return 0
	}
}

// Time reads the time of the highest final block, in Unix seconds. Errors are those of the source.
func (f Finality) Time(ctx context.Context, source Source) (uint64, error) {
	tip, err := source.Tip(ctx)
	if err != nil {
		return 0, err
	}
	head, err := source.Head(ctx, f.Height(tip))
	return head.Time, err
}

const (
	// maxFinalLag is the normal time between the final and the latest block, at most. Ethereum takes
	// 13 to 19 minutes, layer twos on it up to 30.
	maxFinalLag = 40 * time.Minute
	// A chain is idle if it has no new block for maxHeadAge, and for idleBlocks times its usual time
	// between two blocks.
	maxHeadAge = 5 * time.Minute
	idleBlocks = 20
)

// Progress shows how far a chain is final.
type Progress struct {
	Latest Head
	Final  Head // the highest final block by the configured Finality, block 0 without one
}

// Judge returns whether requests become final in time. If err is not nil, its code has a remedy in
// messages.Reasons. A chain without new blocks is healthy while no block waits to become final: it
// may make blocks for transactions only.
func (p Progress) Judge(now time.Time) (grade messages.Grade, err error) {
	latest, final := p.Latest.Ref.Number, p.Final.Ref.Number
	head := time.Unix(int64(p.Latest.Time), 0)
	lag := head.Sub(time.Unix(int64(p.Final.Time), 0))
	idle := maxHeadAge
	if latest > final && final > 0 {
		idle = max(idle, idleBlocks*lag/time.Duration(latest-final))
	}
	trouble := func(code messages.Code, format string, values ...any) error {
		return messages.NewError(code, "watch finality", fmt.Sprintf(format, values...))
	}
	since := head.UTC().Format(time.RFC3339)
	switch {
	case latest > 0 && final == 0:
		return messages.Degraded, trouble(messages.CodeNoFinalBlock, "the chain is at block %d", latest)
	case now.Sub(head) > idle && latest > final:
		return messages.Degraded, trouble(messages.CodeChainIdle,
			"block %d, of %s, is the newest; %d blocks wait to become final", latest, since, latest-final)
	case now.Sub(head) > idle:
		return messages.Healthy, trouble(messages.CodeChainIdle, "block %d, of %s, is the newest", latest,
			since)
	case lag > maxFinalLag:
		return messages.Degraded, trouble(messages.CodeFinalityLate,
			"block %d is final, %v older than the newest", final, lag.Round(time.Minute))
	default:
		return messages.Healthy, nil
	}
}
