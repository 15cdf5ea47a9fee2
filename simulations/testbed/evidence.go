package testbed

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/hashicorp/raft"

	"kmsgateway/cluster/ledger"
	"kmsgateway/messages"
	"kmsgateway/simulations/invariants"
	"kmsgateway/simulations/simulator"
)

// readKeys records the key that each node serves now, if it responds.
func (r *run) readKeys(ctx context.Context) {
	for _, h := range r.nodes() {
		if !h.running() {
			continue
		}
		ctx, cancel := context.WithTimeout(ctx, keyTimeout)
		if key, err := r.user.ServedKey(ctx, h.member.HTTP); err == nil {
			r.history.Served = append(r.history.Served,
				invariants.Served{At: time.Now(), Host: h.name, Keys: []messages.KeyInfo{key}})
		}
		cancel()
	}
}

// keyTimeout bounds the wait for a node's key.
const keyTimeout = 2 * time.Second

// readChain records what the chain shows.
func (r *run) readChain(ctx context.Context) error {
	e, err := r.user.Evidence(ctx, r.chain.transactions())
	if err = errors.Join(err, r.chain.look(ctx, r.user)); err != nil {
		return err
	}
	h := &r.history
	h.Requested, h.Outcomes, h.Settlements = e.Canonical, e.Ended, e.Settlements
	h.Keys, h.Gateway, h.Broadcasts, h.Mined = e.Keys, e.Gateway, e.Broadcasts, e.Mined
	h.Blocks = map[messages.BlockRef]time.Time{}
	for _, end := range h.Outcomes {
		h.Blocks[end.Log.Block] = r.chain.timeOf(end.Log.Block)
	}
	for i, submitted := range h.Submitted {
		at := slices.IndexFunc(h.Requested, func(requested messages.Requested) bool {
			return requested.Log.Tx == submitted.Digest
		})
		if at >= 0 {
			h.Submitted[i].Digest = h.Requested[at].Request.Digest
		} else if h.Ended.Sub(submitted.At) > 2*r.plan.Chain.Period {
			r.recordError(fmt.Errorf("request %d of the load is not on the chain", i+1))
		}
	}
	return nil
}

// readLedgers ends all processes, and records the logs of the ledgers. A log does not show what was
// committed. It therefore counts only if all nodes have caught up with one leader, and no snapshot
// has replaced its beginning.
func (r *run) readLedgers(ctx context.Context) (err error) {
	disagree := r.awaitAgreement(ctx)
	r.recordError(disagree)
	for _, h := range r.hosts {
		err = errors.Join(err, r.cluster.Kill(ctx, h.member.Name))
	}
	if err != nil || disagree != nil {
		return err
	}
	var ledgers []simulator.Ledger
	terms := map[uint64]bool{}
	for _, h := range r.nodes() {
		logs, err := readLog(r.ledgerFolder(h))
		if err != nil || len(logs) == 0 {
			return err
		}
		terms[logs[len(logs)-1].Term] = true
		ledgers = append(ledgers, simulator.LedgerOf(h.name, logs))
	}
	if len(terms) == 1 {
		r.history.Ledgers = ledgers
	}
	return nil
}

// readLog returns the whole log in a ledger's folder, or nothing if its beginning is gone.
func readLog(folder string) ([]raft.Log, error) {
	store, err := ledger.Bolt(folder, io.Discard)()
	if err != nil {
		return nil, err
	}
	defer func() { _ = store.Close() }() // it was only read
	first, noFirst := store.Logs.FirstIndex()
	last, noLast := store.Logs.LastIndex()
	if err := errors.Join(noFirst, noLast); err != nil || first != 1 {
		return nil, err
	}
	logs := make([]raft.Log, last)
	for i := range logs {
		if err := store.Logs.GetLog(uint64(i+1), &logs[i]); err != nil {
			return nil, fmt.Errorf("read log %d of %s: %w", i+1, folder, err)
		}
	}
	return logs, nil
}

// readFacts records the facts that hosts have logged until the end of the run. All have one clock.
func (r *run) readFacts(context.Context) error {
	h := &r.history
	for _, host := range r.hosts {
		text, err := os.ReadFile(r.cluster.LogPath(host.member.Name))
		if err != nil {
			return err
		}
		for line := range bytes.Lines(text) {
			if fact, is := factIn(line); is && !fact.At.After(h.Ended) {
				h.Facts = append(h.Facts, simulator.HostFact{Host: host.name, Fact: fact, At: fact.At})
			}
		}
	}
	slices.SortStableFunc(h.Facts, func(a, b simulator.HostFact) int { return a.At.Compare(b.At) })
	for i := range h.Faults {
		if h.Faults[i].To.After(h.Ended) {
			h.Faults[i].To = h.Ended
		}
	}
	return nil
}

// logLine is a fact as bootstrap/telemetry logs it.
type logLine struct {
	Time           time.Time
	Msg            messages.FactName
	Component      messages.Component
	Took           time.Duration
	Request        messages.RequestID
	Handle         messages.Handle
	Party          messages.PartyIndex `json:",string"`
	Region         messages.Region
	Block          string
	Final          messages.Height `json:",string"`
	Digest         messages.Hash
	Count          int `json:",string"`
	Code           messages.Code
	Detail, Reason string
}

// factIn returns the fact in a line of a log, false if it has none.
func factIn(line []byte) (messages.Fact, bool) {
	var l logLine
	if json.Unmarshal(line, &l) != nil || l.Component == "" {
		return messages.Fact{}, false
	}
	fact := messages.Fact{Name: l.Msg, Component: l.Component, At: l.Time, Took: l.Took,
		Request: l.Request, Handle: l.Handle, Party: l.Party, Region: l.Region, Final: l.Final,
		Digest: l.Digest, Count: l.Count, Code: l.Code, Detail: l.Detail, Reason: l.Reason}
	number, hash, hasBlock := strings.Cut(l.Block, ":")
	if !hasBlock {
		return fact, true
	}
	height, err := strconv.ParseUint(number, 10, 64)
	fact.Block.Number = messages.Height(height)
	err = errors.Join(err, fact.Block.Hash.UnmarshalText([]byte(hash)))
	return fact, err == nil
}

// keepLogs copies the log of each host to the report.
func (r *run) keepLogs() error {
	err := os.MkdirAll(r.Logs, 0o755)
	for _, h := range r.hosts {
		if text, missing := os.ReadFile(r.cluster.LogPath(h.member.Name)); missing == nil {
			err = errors.Join(err, os.WriteFile(filepath.Join(r.Logs, h.name+".log"), text, 0o644))
		}
	}
	return err
}
