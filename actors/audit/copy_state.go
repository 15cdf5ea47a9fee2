package audit

import (
	"context"
	"errors"
	"fmt"
	"iter"

	"github.com/go-json-experiment/json"

	"kmsgateway/messages"
)

// copyState is what Copy.State returns, as JSON.
type copyState struct {
	Size    uint64          `json:"size"`
	Tree    []messages.Hash `json:"tree"` // roots of its largest complete subtrees
	Runs    []savedRun      `json:"runs"`
	Entries uint64          `json:"entries"`
	Time    int64           `json:"time"`
	Fault   string          `json:"fault,omitempty"`
}

// savedRun is a run of the index without its labels.
type savedRun struct {
	Labels int           `json:"labels"`
	Root   messages.Hash `json:"root"`
	First  uint64        `json:"first"` // leaf with a label of the run
}

// leaves reads a range of leaves.
type leaves func(ctx context.Context, from, to uint64) iter.Seq2[[]byte, error]

// ContinueCopy returns a copy from its State, nil for one without leaves. It keeps few labels in
// memory: from time to time it reads older leaves again, which the caller has kept.
func ContinueCopy(of Log, state []byte, kept leaves) (*Copy, error) {
	c := NewCopy(of)
	c.kept = kept
	if state == nil {
		return c, nil
	}
	var saved copyState
	if err := json.Unmarshal(state, &saved); err != nil {
		return nil, fmt.Errorf("read the state of a copy: %w", err)
	}
	var err error
	if c.tree, err = trees.NewRange(0, saved.Size, slicesOf(saved.Tree)); err != nil {
		return nil, fmt.Errorf("read the state of a copy: %w", err)
	}
	c.fault = saved.Fault
	c.replay.size, c.replay.entries, c.replay.time = saved.Size, saved.Entries, saved.Time
	for _, r := range saved.Runs {
		if r.Labels <= 0 || r.First >= saved.Size {
			return nil, errors.New("read the state of a copy: it has an invalid run")
		}
		c.replay.index.runs = append(c.replay.index.runs,
			&run{size: r.Labels, root: r.Root, first: r.First})
	}
	return c, nil
}

// State returns what ContinueCopy needs.
func (c *Copy) State() ([]byte, error) {
	saved := copyState{Size: c.Size(), Tree: hashes(c.tree.Hashes()), Entries: c.replay.entries,
		Time: c.replay.time, Fault: c.fault}
	for _, r := range c.replay.index.runs {
		saved.Runs = append(saved.Runs, savedRun{r.size, r.root, r.first})
	}
	return json.Marshal(saved)
}

// labels reads the labels of a range of leaves again.
func (c *Copy) labels(ctx context.Context) func(from, to uint64) ([]place, error) {
	if c.kept == nil {
		return nil
	}
	return func(from, to uint64) ([]place, error) {
		labels := make([]place, 0, to-from) // most leaves have one
		for encoded, err := range c.kept(ctx, from, to) {
			if err != nil {
				return nil, err
			}
			l, err := parseLeaf(encoded)
			if err != nil {
				return nil, err
			}
			for _, label := range l.labels {
				labels = append(labels, place{label, from})
			}
			from++
		}
		return labels, nil
	}
}
