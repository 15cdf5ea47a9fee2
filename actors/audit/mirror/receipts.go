package mirror

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"math"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"sync"
	"time"

	"go.etcd.io/bbolt"

	"kmsgateway/actors/audit"
	"kmsgateway/crypto/evidence"
	"kmsgateway/messages"
)

const (
	// maxReceipts is how many receipts of each party are compared with its log, of those in stuckTime.
	// They are chosen at random, so that the party cannot know which ones. Each has 1 to 4 kB.
	maxReceipts = 32
	// maxCompared is how many are compared at once, with those of nodes that do not copy the log.
	maxCompared = 8 * maxReceipts
	// maxUnlogged is how many receipts without a leaf are kept of each party, as proof.
	maxUnlogged = 8
	// clockSkew is how much the clocks of party, node and chain may differ, in seconds.
	clockSkew = 300
	// receiptsBucket has the receipts without a leaf, by party and digest.
	receiptsBucket = "receipts"
)

// receipt is an answer with a share to everybody, signed by the party. Its log must name the
// request.
type receipt struct {
	evidence.Evidence
	since int64 // when the party may have released it first, in Unix seconds
}

func (r receipt) request() messages.RequestID {
	return messages.RequestID{Chain: messages.ChainID(r.Chain), Number: r.Number, Digest: r.Request}
}

// sample has some receipts of one party.
type sample struct {
	began  time.Time // of the current period
	seen   int       // receipts in it
	open   []receipt // of the current period
	closed []receipt // of the period before, until they are compared
}

// receipts are samples of what parties have signed. The zero value is empty.
type receipts struct {
	mu      sync.Mutex
	parties map[messages.PartyIndex]*sample
}

// of returns the sample of a party, which it begins if that is missing. r.mu is locked.
func (r *receipts) of(party messages.PartyIndex, now time.Time) *sample {
	if r.parties == nil {
		r.parties = map[messages.PartyIndex]*sample{}
	}
	if r.parties[party] == nil {
		r.parties[party] = &sample{began: now}
	}
	return r.parties[party]
}

// KeepReceipt may keep a party's receipt for a request that was made at a block time, in seconds.
// It calls read only then. It does not block.
func (m *Mirror) KeepReceipt(
	party messages.PartyIndex, requested uint64, read func() evidence.Evidence,
) {
	now := m.config.Clock()
	m.receipts.mu.Lock()
	defer m.receipts.mu.Unlock()
	s := m.receipts.of(party, now)
	s.seen++
	at := len(s.open)
	if at == maxReceipts {
		if at = rand.IntN(s.seen); at >= maxReceipts {
			return
		}
		s.open = slices.Delete(s.open, at, at+1)
	}
	s.open = append(s.open, receipt{read(), min(int64(requested), now.Unix()) - clockSkew})
}

// due takes the receipts that the logs of a party must have by now, if all were published at this
// time.
func (r *receipts) due(party messages.PartyIndex, published time.Time) (due []receipt) {
	r.mu.Lock()
	defer r.mu.Unlock()
	s := r.parties[party]
	if s == nil || published.Sub(s.began) < stuckTime {
		return nil
	}
	due, s.closed, s.open, s.seen, s.began = s.closed, s.open, nil, 0, published
	return due
}

// passedReceipt is a receipt on its way to a node that copies the party's log.
type passedReceipt struct {
	File  []byte `json:"file"` // of the evidence
	Since int64  `json:"since"`
}

// passReceipts gives the due receipts of a party to the first of these nodes that takes them. A
// party can compute which node gets its answer, so it must not matter which.
func (m *Mirror) passReceipts(ctx context.Context, party messages.PartyIndex, nodes []string) {
	var passed []passedReceipt
	for _, r := range m.receipts.due(party, m.config.Clock()) {
		if file, err := r.Encode(); err == nil {
			passed = append(passed, passedReceipt{file, r.since})
		}
	}
	for group := range slices.Chunk(passed, maxReceipts) { // a call has at most 1 MiB
		body, _ := json.Marshal(group) // bytes and numbers cannot fail
		m.work.Go(func() {
			for _, node := range nodes {
				ctx, cancel := context.WithTimeout(ctx, readWait)
				_, err := m.config.RPC.Call(ctx, node, topicReceipts, body)
				if cancel(); err == nil {
					return
				}
			}
		})
	}
}

// handleReceipts takes over receipts of another node. They are compared with the next own ones.
func (m *Mirror) handleReceipts(_ context.Context, _ string, body []byte) ([]byte, error) {
	var passed []passedReceipt
	if err := json.Unmarshal(body, &passed); err != nil {
		return nil, messages.MalformedField("receipts", err.Error())
	}
	parties := m.config.Parties()
	for _, r := range passed {
		e, err := evidence.Decode(r.File)
		if err != nil {
			return nil, messages.MalformedField("receipts", err.Error())
		}
		party := messages.PartyIndex(e.Party)
		if slices.ContainsFunc(parties, func(p messages.PartyInfo) bool { return p.Index == party }) {
			m.receipts.add(party, receipt{e, r.Since}, m.config.Clock())
		}
	}
	return nil, nil
}

// add adds a receipt that is due, unless too many are.
func (r *receipts) add(party messages.PartyIndex, due receipt, now time.Time) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if s := r.of(party, now); len(s.closed) < maxCompared {
		s.closed = append(s.closed, due)
	}
}

// checkReceipts compares receipts of a party with its logs, when all of them were published long
// enough after the receipts. It accuses the party only if its logs go back to the request: a
// repeated answer has no leaf of its own, and the first one may be older than the log.
func (m *Mirror) checkReceipts(ctx context.Context, party messages.PartyInfo) error {
	logs, published := m.logsOf(party)
	for _, log := range logs {
		if !log.updating.TryLock() {
			return nil // the next update tries again
		}
		defer log.updating.Unlock()
	}
	due := m.receipts.due(party.Index, published)
	if len(due) == 0 {
		return nil
	}
	wanted, back := map[messages.RequestID]receipt{}, due[0].since
	for _, r := range due {
		wanted[r.request()], back = r, min(back, r.since)
	}
	admitted := uint64(0)
	for i, log := range logs {
		reached, omitted, err := log.copy.find(ctx, wanted, back)
		if err != nil {
			return err
		}
		admitted += omitted
		for id, r := range wanted {
			if r.since < reached && i < len(party.Endpoints) {
				delete(wanted, id)
			}
		}
	}
	if uint64(len(wanted)) <= admitted {
		return nil
	}
	for id, r := range wanted {
		if !r.Signed() {
			continue // it proves nothing to others
		}
		m.accuse(ctx, party.Index, fmt.Sprintf(
			"it has signed a share for request %d, and its log has no leaf about it", id.Number))
		if err := m.keepUnlogged(r); err != nil {
			return err
		}
	}
	return nil
}

// logsOf returns all logs of a party, the current ones first, and since when each address has a
// newer checkpoint. The time is zero if one has none.
func (m *Mirror) logsOf(party messages.PartyInfo) (logs []*mirrored, published time.Time) {
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, log := range m.logs {
		if log.Party == party.Index {
			logs = append(logs, log)
		}
	}
	slices.SortFunc(logs, func(a, b *mirrored) int { return b.published.Compare(a.published) })
	if current := len(party.Endpoints); current > 0 && len(logs) >= current {
		published = logs[current-1].published
	}
	return logs, published
}

// find removes the requests from wanted of which the log has a leaf. It reads from the newest leaf
// back to a time, and returns how far it got, and how many releases the party says it could not log
// because its disk was full. Leaves that are not kept here are not read.
func (c *logCopy) find(ctx context.Context, wanted map[messages.RequestID]receipt, back int64) (
	reached int64, omitted uint64, err error) {
	reached = math.MaxInt64
	for at, err := range newestFirst(c.copy.Size(), c.first, func(bundle uint64) ([][]byte, error) {
		return c.bundleOf(ctx, bundle)
	}) {
		if err != nil {
			return reached, omitted, err
		}
		read, err := audit.ReadLeaf(at.leaf)
		if err != nil {
			return reached, omitted, err
		}
		if read.Notice != nil {
			omitted += read.Notice.Unlogged
		}
		delete(wanted, read.Statement.Request)
		if when := max(read.Statement.Time, read.Time.Unix()); when > 0 {
			reached = min(reached, when)
		}
		if reached <= back {
			break
		}
	}
	return reached, omitted, nil
}

// keepUnlogged stores a receipt without a leaf.
func (m *Mirror) keepUnlogged(r receipt) error {
	text, err := r.Encode()
	if err != nil {
		return err
	}
	return m.db.Update(func(tx *bbolt.Tx) error {
		kept, err := tx.CreateBucketIfNotExists([]byte(receiptsBucket))
		if err != nil {
			return err
		}
		party, count := fmt.Sprintf("%d-", r.Party), 0
		err = kept.ForEach(func(name, _ []byte) error {
			if strings.HasPrefix(string(name), party) {
				count++
			}
			return nil
		})
		if err != nil || count >= maxUnlogged {
			return err
		}
		digest := r.Digest()
		return kept.Put(fmt.Appendf(nil, "%s%x", party, digest[:8]), text)
	})
}

// Receipts implements api.AuditLogs.
func (m *Mirror) Receipts() ([]string, error) {
	all := []string{}
	if m.broken != nil {
		return all, nil
	}
	err := m.db.View(func(tx *bbolt.Tx) error {
		kept := tx.Bucket([]byte(receiptsBucket))
		if kept == nil {
			return nil
		}
		return kept.ForEach(func(_, text []byte) error {
			all = append(all, string(text))
			return nil
		})
	})
	return all, err
}

// readReceipts reads receipts that a node has found, none if the file is missing.
func readReceipts(path string) (all []audit.Receipt, err error) {
	var texts []string
	if _, err := os.Stat(path); errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err := readJSON(path, &texts); err != nil {
		return nil, err
	}
	for _, text := range texts {
		e, err := evidence.Decode([]byte(text))
		if err == nil && !e.Signed() {
			err = evidence.ErrUnsigned
		}
		if err != nil {
			return nil, messages.MalformedField(receiptsFile, err.Error())
		}
		all = append(all, audit.Receipt{Party: messages.PartyIndex(e.Party),
			Request: receipt{Evidence: e}.request(), Signer: e.Identity})
	}
	return all, nil
}
