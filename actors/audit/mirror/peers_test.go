package mirror

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"io/fs"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"kmsgateway/actors/audit"
	"kmsgateway/crypto/evidence"
	"kmsgateway/messages"
)

type handler = func(ctx context.Context, from string, body []byte) ([]byte, error)

// testNodes are four nodes with one party, in virtual time.
type testNodes struct {
	*testing.T
	party   *testParty
	names   []string // by rank
	mirrors []*Mirror

	mu       sync.Mutex
	handlers map[string]handler // by node and topic
	silent   map[string]bool    // nodes that respond to no other
	cutOff   map[string]bool    // nodes that do not reach the party
	readers  map[string]bool    // nodes that have read at the party
	accusers map[string]string  // with what
}

// nodeRPC is the RPC of one of them.
type nodeRPC struct {
	*testNodes
	name string
}

func (r nodeRPC) Handle(topic string, handle handler) {
	r.locked(func() { r.handlers[r.name+topic] = handle })
}

func (r nodeRPC) Call(ctx context.Context, node, topic string, body []byte) ([]byte, error) {
	var handle handler
	r.locked(func() {
		if !r.silent[node] {
			handle = r.handlers[node+topic]
		}
	})
	if handle == nil {
		return nil, errors.New("no response")
	}
	return handle(ctx, r.name, body)
}

func (n *testNodes) locked(do func()) {
	n.mu.Lock()
	defer n.mu.Unlock()
	do()
}

func startNodes(t *testing.T) *testNodes {
	n := &testNodes{T: t, party: newTestParty(t, 3), names: []string{"a", "b", "c", "d"},
		handlers: map[string]handler{}, silent: map[string]bool{}, cutOff: map[string]bool{},
		readers: map[string]bool{}, accusers: map[string]string{}}
	slices.SortFunc(n.names, func(a, b string) int { return cmp.Compare(rank(a, 3), rank(b, 3)) })
	n.party.release(1)
	for i, name := range n.names {
		m := Start(Config{Path: filepath.Join(t.TempDir(), "mirror.db"), Clock: time.Now,
			RPC: nodeRPC{n, name}, Node: name,
			Others:  func() []string { return slices.Concat(n.names[:i], n.names[i+1:]) },
			Parties: func() []messages.PartyInfo { return []messages.PartyInfo{n.party.info} },
			Publish: func(_ context.Context, fact messages.Fact) {
				n.locked(func() { n.accusers[name] = fact.Detail })
			},
			Read: func(ctx context.Context, party messages.PartyInfo, address, path string, size uint64) (
				[]byte, map[string][]byte, error) {
				var reached []*testParty
				n.locked(func() {
					if n.readers[name] = !n.cutOff[name]; n.readers[name] {
						reached = append(reached, n.party)
					}
				})
				return read(reached...)(ctx, party, address, path, size)
			}})
		n.mirrors = append(n.mirrors, m)
		t.Cleanup(func() {
			if err := m.Stop(); err != nil {
				t.Error(err)
			}
		})
	}
	<-time.After(defaultPoll / 2) // what follows happens between two polls
	return n
}

// wantCopiers checks which nodes, by rank, copy a new release when a change has settled.
func (n *testNodes) wantCopiers(when string, request int, want ...int) {
	n.Helper()
	<-time.After(2 * patientPolls * defaultPoll)
	n.locked(func() { clear(n.readers) })
	n.party.release(request)
	<-time.After(2 * defaultPoll)
	var got []int
	n.locked(func() {
		for i, name := range n.names {
			if n.readers[name] {
				got = append(got, i)
			}
		}
	})
	if !slices.Equal(got, want) {
		n.Errorf("%s, nodes %v copy the log, want %v", when, got, want)
	}
	n.wantServed(when)
}

// wantServed checks that every node serves what the party has published.
func (n *testNodes) wantServed(when string) {
	n.Helper()
	for i, m := range n.mirrors {
		logs := m.Logs()
		if len(logs) != 1 {
			n.Fatalf("%s, node %d lists %+v", when, i, logs)
		}
		for _, path := range []string{"keys", "checkpoint", audit.PartialBundle(logs[0].Size)} {
			got, err := m.Read(n.Context(), "3", path)
			if want := must(audit.ReadFile(n.party.folder, path))(n); err != nil || !bytes.Equal(got, want) {
				n.Errorf("%s, node %d serves another %s than the party: %v", when, i, path, err)
			}
		}
	}
}

func TestTwoNodesCopyALogAndAllServeIt(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		n := startNodes(t)
		n.wantCopiers("at first", 2, 0, 1)
		for _, path := range []string{stateFile, "tile/entries/009"} {
			if _, err := n.mirrors[3].Read(t.Context(), "3", path); !errors.Is(err, fs.ErrNotExist) {
				t.Errorf("%s: %v", path, err)
			}
		}
		n.locked(func() { n.silent[n.names[0]] = true })
		n.wantServed("when one has just failed")
		n.wantCopiers("while one is silent, as one of an older version is", 3, 0, 1, 2)
		n.locked(func() { n.cutOff[n.names[1]] = true })
		n.wantCopiers("while another one does not reach the party", 4, 0, 2, 3)
		n.locked(func() { clear(n.silent); clear(n.cutOff) })
		n.wantCopiers("when both are back", 5, 0, 1)
		n.locked(func() {
			for _, name := range n.names {
				n.cutOff[name] = true
			}
		})
		<-time.After(time.Hour)
		n.wantServed("while the party is down")
	})
}

// A party can compute which node gets its answer, and which nodes copy its log. A copier that lies
// can neither hide a missing leaf nor invent one.
func TestAReceiptOfANodeWithoutTheLogIsCompared(t *testing.T) {
	for _, row := range []struct {
		request, accused int
		lie              error
	}{{99, 1, nil}, {2, 0, errors.New("a leaf is missing")}} {
		synctest.Test(t, func(t *testing.T) {
			n := startNodes(t)
			nodeRPC{n, n.names[0]}.Handle(topicSearch,
				func(context.Context, string, []byte) ([]byte, error) { return nil, row.lie })
			<-time.After(stuckTime)
			n.party.release(2)
			for _, request := range []int{2, row.request} {
				n.mirrors[3].KeepReceipt(3, uint64(time.Now().Unix()),
					func() evidence.Evidence { return signedShare(3, request) })
			}
			for next := range 5 {
				<-time.After(stuckTime)
				n.party.release(3 + next)
			}
			n.locked(func() {
				if len(n.accusers) != row.accused ||
					row.accused > 0 && !strings.Contains(n.accusers[n.names[3]], "request 99,") {
					t.Errorf("request %d: accusations: %v", row.request, n.accusers)
				}
			})
			if proofs := must(n.mirrors[3].Receipts())(t); len(proofs) != row.accused {
				t.Errorf("%d proofs, want %d", len(proofs), row.accused)
			}
			n.wantCopiers("after the comparison", 8, 0, 1)
		})
	}
}

func TestReceiptsThatAreFoundNeedNoThirdCopy(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		n := startNodes(t)
		<-time.After(stuckTime)
		n.party.release(2)
		n.mirrors[3].KeepReceipt(3, uint64(time.Now().Unix()),
			func() evidence.Evidence { return signedShare(3, 2) })
		n.locked(func() { clear(n.readers) })
		for next := range 5 {
			<-time.After(stuckTime)
			n.party.release(3 + next)
		}
		n.locked(func() {
			if len(n.readers) != copiers {
				t.Errorf("these nodes have read the log: %v", n.readers)
			}
		})
	})
}
