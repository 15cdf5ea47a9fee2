package mirror

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"maps"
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
	began   time.Time // of the current period
	seen    int       // receipts in it
	open    []receipt // of the current period
	closed  []receipt // of the period before, until they are compared
	doubted bool      // another node has not found the leaf of one of these
}

// receipts are samples of what parties have signed.
type receipts struct {
	mu      sync.Mutex
	parties map[messages.PartyIndex]*sample
}

// KeepReceipt may keep a party's receipt for a request that was made at a block time, in seconds.
// It calls read only then. It does not block.
func (m *Mirror) KeepReceipt(
	party messages.PartyIndex, requested uint64, read func() evidence.Evidence,
) {
	now := m.config.Clock()
	m.receipts.mu.Lock()
	defer m.receipts.mu.Unlock()
	s := m.receipts.parties[party]
	if s == nil {
		s = &sample{began: now}
		m.receipts.parties[party] = s
	}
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
	s.doubted = false
	return due
}

// doubt puts receipts back for which another node has found no leaf.
func (r *receipts) doubt(party messages.PartyIndex, due []receipt) {
	r.mu.Lock()
	defer r.mu.Unlock()
	s := r.parties[party]
	s.closed, s.doubted = append(s.closed, due...), true
}

// inDoubt reports whether this node must compare receipts of a party with a copy of its own.
func (r *receipts) inDoubt(party messages.PartyIndex) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.parties[party] != nil && r.parties[party].doubted
}

// sought is a request of which a party's log must have a leaf.
type sought struct {
	Request messages.RequestID `json:"request"`
	Since   int64              `json:"since"` // as in receipt
}

func soughtFor(due []receipt) (all []sought) {
	for _, r := range due {
		all = append(all, sought{r.request(), r.since})
	}
	return all
}

// search asks a node that copies the logs of a party whether they have the leaves.
type search struct {
	Party  messages.PartyIndex `json:"party"`
	Sought []sought            `json:"sought"`
}

// searchAt has the nodes that copy a party's logs look for the leaves of the due receipts. Unless
// all find all, this node copies the logs and looks itself: it accuses on no other node's word.
func (m *Mirror) searchAt(ctx context.Context, party messages.PartyIndex, nodes []string) {
	due := m.receipts.due(party, m.config.Clock())
	if len(due) == 0 {
		return
	}
	body, _ := json.Marshal(search{party, soughtFor(due)}) // ids and numbers cannot fail
	m.work.Go(func() {
		for _, node := range nodes {
			ctx, cancel := context.WithTimeout(ctx, readWait)
			_, err := m.config.RPC.Call(ctx, node, topicSearch, body)
			cancel()
			if err != nil {
				m.receipts.doubt(party, due)
				return
			}
		}
	})
}

// handleSearch fails if a leaf is missing.
func (m *Mirror) handleSearch(ctx context.Context, _ string, body []byte) ([]byte, error) {
	var s search
	if err := json.Unmarshal(body, &s); err != nil {
		return nil, messages.MalformedField("search", err.Error())
	}
	parties := m.config.Parties()
	at := slices.IndexFunc(parties, func(p messages.PartyInfo) bool { return p.Index == s.Party })
	if at < 0 {
		return nil, messages.MalformedField("search.party", "is unknown")
	}
	logs, _ := m.logsOf(parties[at])
	missing, err := unlogged(ctx, parties[at], logs, s.Sought)
	if err == nil && len(missing) > 0 {
		err = fmt.Errorf("the logs of %s lack %d leaves", s.Party, len(missing))
	}
	return nil, err
}

// checkReceipts compares receipts of a party with its logs, when all of them were published long
// enough after the receipts.
func (m *Mirror) checkReceipts(ctx context.Context, party messages.PartyInfo) error {
	logs, published := m.logsOf(party)
	due := m.receipts.due(party.Index, published)
	missing, err := unlogged(ctx, party, logs, soughtFor(due))
	if err != nil {
		return err
	}
	for _, r := range due {
		if _, found := missing[r.request()]; !found || !r.Signed() { // or it proves nothing to others
			continue
		}
		delete(missing, r.request())
		m.accuse(ctx, party.Index, fmt.Sprintf(
			"it has signed a share for request %d, and its log has no leaf about it", r.Number))
		if err := m.keepUnlogged(r); err != nil {
			return err
		}
	}
	return nil
}

// unlogged returns the requests without a leaf, with their times, unless the party admits as many.
// A request counts only if the logs go back to it: a repeated answer has no leaf of its own, and
// the first one may be older than the log.
func unlogged(ctx context.Context, party messages.PartyInfo, logs []*mirrored, all []sought) (
	map[messages.RequestID]int64, error) {
	if len(all) == 0 {
		return nil, nil
	}
	wanted, back := map[messages.RequestID]int64{}, all[0].Since
	for _, s := range all {
		wanted[s.Request], back = s.Since, min(back, s.Since)
	}
	admitted := uint64(0)
	for i, log := range logs {
		if err := log.awaitUpdate(ctx); err != nil {
			return nil, err
		}
		reached, omitted, err := log.copy.find(ctx, wanted, back)
		log.updating.Unlock()
		if err != nil {
			return nil, err
		}
		admitted += omitted
		if i < len(party.Endpoints) {
			maps.DeleteFunc(wanted, func(_ messages.RequestID, at int64) bool { return at < reached })
		}
	}
	if uint64(len(wanted)) <= admitted {
		return nil, nil
	}
	return wanted, nil
}

// awaitUpdate locks log.updating, unless ctx ends first.
func (log *mirrored) awaitUpdate(ctx context.Context) error {
	for !log.updating.TryLock() {
		if err := pause(ctx); err != nil {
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
func (c *logCopy) find(ctx context.Context, wanted map[messages.RequestID]int64, back int64) (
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
