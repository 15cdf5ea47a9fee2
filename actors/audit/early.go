package audit

import (
	"fmt"
	"slices"
	"time"

	"kmsgateway/messages"
)

// Early returns what shows that a party has released the share of a time key before its time, ""
// if nothing does or the release is another one.
//
// The party's own clock is in the statement, and must have reached the time. blockTime is that of
// the block which the statement names, as the chain has it; 0 if it is not known. By the time
// seen, others had the leaf; 0 if that is not known. Both are Unix seconds.
func (s Statement) Early(blockTime uint64, seen int64) string {
	at, proof := int64(s.TimeKey.Time), ""
	switch {
	case s.TimeKey == messages.TimeKey{}:
		return ""
	case s.Time < at:
		proof = "its own clock had " + dateOf(s.Time)
	case blockTime != 0 && blockTime < s.TimeKey.Time:
		proof = fmt.Sprintf("its final block %d is of %s", s.Block, dateOf(int64(blockTime)))
	case seen != 0 && seen < at:
		proof = "others had the leaf by " + dateOf(seen)
	default:
		return ""
	}
	return fmt.Sprintf("it released %s early: %s", s.TimeKey, proof)
}

// timeLeaf is a leaf about the share of a time key.
type timeLeaf struct {
	party messages.PartyIndex
	leafPlace
	Statement
}

// TimeBlocks returns the blocks by which parties say that they have released time keys.
func (c *Comparison) TimeBlocks() (blocks []messages.Height) {
	for _, leaf := range c.times {
		blocks = append(blocks, leaf.Block)
	}
	slices.Sort(blocks)
	return slices.Compact(blocks)
}

// Early returns the releases of time keys before their time. blockTimes has the times of
// TimeBlocks, and seen returns by when others had a leaf, both as in Statement.Early.
func (c *Comparison) Early(
	blockTimes map[messages.Height]uint64, seen func(log string, leaf uint64) int64,
) (faults []Fault) {
	for _, l := range c.times {
		if problem := l.Early(blockTimes[l.Block], seen(l.log, l.number)); problem != "" {
			faults = append(faults, Fault{Party: l.party, Log: l.log, Leaf: &l.number, Problem: problem})
		}
	}
	return faults
}

func dateOf(seconds int64) string { return time.Unix(seconds, 0).UTC().Format(time.RFC3339) }
