package party

import (
	"context"
	"fmt"
	"slices"
	"time"

	"kmsgateway/actors"
	"kmsgateway/messages"
)

const (
	// maxHeaders limits the cached headers, at 160 bytes each. Requests of one block arrive within
	// seconds.
	maxHeaders = 16 << 10
	// maxEvents limits the cached events of proven blocks, each at most 1 kB.
	maxEvents = 16 << 10
)

// maxAge is the time after which the party reads the heads again, because governance may have
// denied a request since.
const maxAge = time.Second

// chainView is the party's view of one chain through its own endpoints. It belongs to the core.
// Requests do not read the chain themselves; they wait for shared reads. One read of the final
// block serves all requests that wait for it, and so does one read of a block's header. Only for
// requests that come without their receipt does the party read and prove all events of a block.
type chainView struct {
	source  Chain
	wallets *actors.Wallets
	clock   messages.Clock
	heads             // at the last read
	version uint64    // of heads; increases when they change
	tipAt   time.Time // time of the last read of them
	askedAt time.Time // time of the last request

	readingAhead bool // a new block

	policies policies
	permits  map[messages.Hash]*permitCheck // at heads, by the content of the request
	sessions map[messages.Hash]bool         // whose permits have the app's name, by digest

	headers *blockCache[headerInfo] // of final blocks
	events  *blockCache[events]     // of final blocks

	waiting map[any][]*task // by read
}

// headerInfo is what the party needs of a block's header.
type headerInfo struct {
	receipts messages.Hash // root of the receipts trie
	time     uint64        // seconds
}

// events holds a block's requests by log index.
type events map[uint32]messages.Requested

func newChainView(source Chain, wallets *actors.Wallets, clock messages.Clock) *chainView {
	return &chainView{source: source, wallets: wallets, clock: clock,
		permits: map[messages.Hash]*permitCheck{}, sessions: map[messages.Hash]bool{},
		headers: newBlockCache[headerInfo](maxHeaders), events: newBlockCache[events](maxEvents),
		waiting: map[any][]*task{}}
}

// read is a read of the chain that many requests may wait for.
type read struct {
	id     any // comparable; equal reads are shared
	do     readFunc
	wallet bool // runs a user's contract, and waits for a turn in actors.Wallets
}

// readFunc reads outside of the mailbox. The core calls apply to store the result.
type readFunc func(context.Context) (apply func(*chainView), err error)

// tip identifies the read of the heads, rules that of the policies at them, and header that of a
// block's receipts root. A block's BlockRef identifies the read of its events.
type (
	tip    struct{}
	rules  struct{ at heads }
	header struct{ of messages.BlockRef }
)

// missingForApp returns the next read that the decision on an app's request needs, or nil. A block
// counts as not final only after a read of the final block that began after the request arrived. A
// repeated request also needs the current policy, but needs its event only for the block time, or
// if there are denials, which may name the requesting app.
func (s *chainView) missingForApp(t *task, now time.Time, needsTime bool) *read {
	notFinal := t.final(s.final) != nil
	if !t.hasTip && (notFinal || now.Sub(s.tipAt) > maxAge) {
		return &read{id: tip{}, do: s.readTip}
	}
	if notFinal {
		return nil
	}
	if next := s.missingPolicies(t); next != nil {
		return next
	}
	if t.decided != nil && !s.policies.denies() && !needsTime {
		return nil
	}
	return s.missingBlock(t)
}

// missingPolicies returns the read of the policies, or nil if they are at least as new as the heads
// at the request's arrival. Waiting for the newest ones might never end on a fast chain.
func (s *chainView) missingPolicies(t *task) *read {
	if t.heads == 0 {
		t.heads = s.version
	}
	if s.policies.version < t.heads {
		return &read{id: rules{s.heads}, do: s.readPolicies()}
	}
	return nil
}

// missingBlock returns the read that proves a request's event, or nil if it is proven.
func (s *chainView) missingBlock(t *task) *read {
	at := t.Log.Block
	if t.event != nil {
		if _, known := s.headers.get(at); known {
			return nil
		}
		return &read{id: header{at}, do: s.readHeader(at)}
	}
	if _, known := s.events.get(at); known {
		return nil
	}
	return &read{id: at, do: s.readEvents(at)}
}

func (s *chainView) readHeader(at messages.BlockRef) readFunc {
	return func(ctx context.Context) (func(*chainView), error) {
		root, time, err := s.source.ReceiptsRoot(ctx, at)
		return func(s *chainView) { s.headers.put(at, headerInfo{root, time}, 1) }, err
	}
}

func (s *chainView) readEvents(at messages.BlockRef) readFunc {
	return func(ctx context.Context) (func(*chainView), error) {
		requests, err := s.source.Requests(ctx, at)
		found := make(events, len(requests))
		for _, request := range requests {
			found[request.Log.LogIndex] = request
		}
		return func(s *chainView) { s.events.put(at, found, len(found)+1) }, err
	}
}

// event returns the proven event of a request.
func (s *chainView) event(t *task) (messages.Requested, error) {
	if t.event != nil {
		header, _ := s.headers.get(t.Log.Block)
		event := t.event.event
		event.BlockTime = header.time // not in the receipt
		return event, t.event.check(t, header.receipts)
	}
	found, _ := s.events.get(t.Log.Block)
	event := found[t.Log.LogIndex]
	if event.Request != t.Request {
		return event, messages.EventMismatch(t.Request, fmt.Sprintf(
			"log %d of block %d is not this request", t.Log.LogIndex, t.Log.Block.Number))
	}
	return event, nil
}

// wait adds a task to those that wait for a read. It is true if the task is the first of its node.
// The read then starts in that node's pool too, since another node's pool may be busy; the chain's
// client joins equal reads.
func (s *chainView) wait(t *task, id any) bool {
	first := !slices.ContainsFunc(s.waiting[id],
		func(other *task) bool { return other.key.node == t.key.node })
	s.waiting[id] = append(s.waiting[id], t)
	return first
}

// awaited reports whether a task still waits for a read. If not, it removes the read.
func (s *chainView) awaited(id any, still func(*task) bool) bool {
	if slices.ContainsFunc(s.waiting[id], still) {
		return true
	}
	delete(s.waiting, id)
	return false
}

// arrived removes a read and returns the tasks that waited for it.
func (s *chainView) arrived(id any) []*task {
	tasks := s.waiting[id]
	delete(s.waiting, id)
	return tasks
}

// blockCache holds what was read of final blocks, which is immutable, and drops the oldest above a
// limit.
type blockCache[T any] struct {
	limit   int
	size    int
	entries map[messages.BlockRef]blockEntry[T]
	order   []messages.BlockRef // oldest first
}

type blockEntry[T any] struct {
	value T
	size  int
}

func newBlockCache[T any](limit int) *blockCache[T] {
	return &blockCache[T]{limit: limit, entries: map[messages.BlockRef]blockEntry[T]{}}
}

func (c *blockCache[T]) get(at messages.BlockRef) (T, bool) {
	entry, known := c.entries[at]
	return entry.value, known
}

// put adds what was read of a block. A single block may exceed the limit.
func (c *blockCache[T]) put(at messages.BlockRef, value T, size int) {
	if _, known := c.entries[at]; known {
		return
	}
	for len(c.order) > 0 && c.size+size > c.limit {
		c.size -= c.entries[c.order[0]].size
		delete(c.entries, c.order[0])
		c.order = c.order[1:]
	}
	c.entries[at] = blockEntry[T]{value, size}
	c.order = append(c.order, at)
	c.size += size
}
