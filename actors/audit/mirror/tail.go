package mirror

import (
	"context"
	"fmt"
	"time"

	checkpoints "github.com/transparency-dev/formats/log"

	"kmsgateway/actors/audit"
	"kmsgateway/messages"
)

const (
	// tailPoll is the time between two reads of a log that is followed.
	tailPoll = time.Second
	// tailLeaves is how many older leaves Tail begins with.
	tailLeaves = 20
)

// Entry is a release in a party's log, as everybody can read it.
type Entry struct {
	Party   messages.PartyIndex `json:"party"`
	Log     string              `json:"log"`
	Leaf    uint64              `json:"leaf"`
	Time    time.Time           `json:"time"`             // released to everybody, or published
	ToUser  bool                `json:"to_user"`          // to whom and what is not public
	Request messages.RequestID  `json:"request,omitzero"` // of a release to everybody
	Handles []messages.Handle   `json:"handles,omitempty"`
	TimeKey messages.TimeKey    `json:"time_key,omitzero"` // if that was released
	Notice  *audit.Notice       `json:"notice,omitempty"`  // what the party says about its log instead
}

// Tail passes the newest releases to use, and then each new one until ctx ends. party 0 means all.
// It checks no signatures: CheckFolder does.
func (n *Node) Tail(ctx context.Context, party messages.PartyIndex, use func(Entry) error) error {
	next := map[string]uint64{} // leaf by name of the log
	for {
		logs, err := n.Logs(ctx)
		if err != nil {
			return err
		}
		for _, log := range logs {
			if party != 0 && log.Party != party {
				continue
			}
			from, known := next[log.Name]
			if !known {
				from = log.Size - min(log.Size, tailLeaves)
			}
			next[log.Name], err = n.entries(ctx, Entry{Party: log.Party, Log: log.Name}, from, use)
			if err != nil {
				return fmt.Errorf("log %s: %w", log.Name, err)
			}
		}
		select {
		case <-time.After(tailPoll):
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

// entries passes the releases from a leaf on to use, and returns the first leaf that is still to
// come. The index leaf after a release to a user says when it was published.
func (n *Node) entries(ctx context.Context, of Entry, from uint64, use func(Entry) error) (
	next uint64, err error) {
	files, err := n.files(of.Log)
	if err != nil {
		return from, err
	}
	raw, err := files.ReadCheckpoint(ctx)
	if err != nil {
		return from, err
	}
	var head checkpoints.Checkpoint
	if _, err := head.Unmarshal(raw); err != nil {
		return from, err
	}
	var waiting []Entry
	at := from
	for leaf, err := range audit.ReadLeaves(ctx, files.ReadEntryBundle, head.Size, from, head.Size) {
		if err != nil {
			return from, err
		}
		read, err := audit.ReadLeaf(leaf)
		if err != nil {
			return from, fmt.Errorf("leaf %d: %w", at, err)
		}
		entry := of
		entry.Leaf, entry.ToUser, entry.Notice = at, read.ToUser, read.Notice
		entry.Request, entry.Handles = read.Statement.Request, read.Statement.Handles
		entry.Time, entry.TimeKey = time.Unix(read.Statement.Time, 0).UTC(), read.Statement.TimeKey
		at++
		if read.Time.IsZero() {
			waiting = append(waiting, entry)
			continue
		}
		for _, entry := range waiting {
			if entry.ToUser || entry.Notice != nil {
				entry.Time = read.Time.UTC()
			}
			if err := use(entry); err != nil {
				return from, err
			}
		}
		waiting = nil
	}
	return max(from, head.Size), nil
}
