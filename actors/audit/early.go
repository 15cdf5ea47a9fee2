package audit

import (
	"fmt"
	"slices"
	"time"

	"kmsgateway/messages"
)

// TimedBlock is a block as the chain has it.
type TimedBlock struct {
	Hash messages.Hash `json:"hash"`
	Time uint64        `json:"time"` // Unix seconds
}

// timeLeaf is a leaf about the share of a time key.
type timeLeaf struct {
	party messages.PartyIndex
	leafPlace
	Statement
}

// ofTimeKey reports whether a public release is that of a time key, for which the chain has no
// request. A party that was rolled back to the version before leaves TimeKey out of its leaves.
func (s Statement) ofTimeKey() bool {
	return s.Request.Number == 0 && len(s.Handles) == 1 &&
		messages.Hash(s.Handles[0]) == s.Request.Digest
}

// TimeBlocks returns the blocks by which parties say that they have released time keys, ascending.
func (c *Comparison) TimeBlocks() (blocks []messages.Height) {
	for _, leaf := range c.times {
		blocks = append(blocks, leaf.Block)
	}
	slices.Sort(blocks)
	return slices.Compact(blocks)
}

// Early returns the releases of time keys before their time, and those by a block that the chain
// does not have. The latter prove nothing, since a deep reorg may have replaced it. blocks has
// those of TimeBlocks that are final. seen returns by when others had a leaf, in Unix seconds.
func (c *Comparison) Early(
	blocks map[messages.Height]TimedBlock, seen func(log string, leaf uint64) int64,
) (faults, unproven []Fault) {
	for _, l := range c.times {
		fault := func(problem string, values ...any) Fault {
			return Fault{Party: l.party, Log: l.log, Leaf: &l.number,
				Problem: fmt.Sprintf("it released %s ", l.TimeKey) + fmt.Sprintf(problem, values...)}
		}
		at, others := int64(l.TimeKey.Time), seen(l.log, l.number)
		switch block, final := blocks[l.Block]; {
		case at == 0: // see ofTimeKey
		case l.Time < at:
			faults = append(faults, fault("early: its own clock had %s", dateOf(l.Time)))
		case others < at:
			faults = append(faults, fault("early: others had the leaf by %s", dateOf(others)))
		case !final:
		case block.Hash != l.BlockHash:
			unproven = append(unproven, fault("by another block %d than the chain has", l.Block))
		case block.Time < l.TimeKey.Time:
			faults = append(faults, fault("early: its final block %d is of %s", l.Block,
				dateOf(int64(block.Time))))
		}
	}
	return faults, unproven
}

func dateOf(seconds int64) string { return time.Unix(seconds, 0).UTC().Format(time.RFC3339) }
