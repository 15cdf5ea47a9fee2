package audit

import (
	"crypto/sha256"
	"encoding/json"
	"testing"

	"kmsgateway/messages"
)

// now is the time of the party's clock in these tests.
const now = 1_800_000_000

// record is a log without a tree: a list of leaves that an honest or dishonest party makes.
type record struct {
	testing.TB
	index  leafIndex
	fresh  []place // labels that are not in the index yet
	leaves [][]byte
}

// add adds a public release and returns the receipt for it.
func (r *record) add(party messages.PartyIndex, label Label, statement Statement) Receipt {
	r.Helper()
	l := leaf{kind: kindPublic, labels: []Label{label}, body: must(json.Marshal(statement))(r)}
	r.fresh = append(r.fresh, place{label, uint64(len(r.leaves))})
	r.leaves = append(r.leaves, l.encode())
	return Receipt{Party: party, Request: statement.Request}
}

// end adds an index leaf.
func (r *record) end(time int64) {
	r.index, _ = r.index.add(r.fresh) // in memory
	r.fresh = nil
	r.leaves = append(r.leaves, indexLeaf(time, uint64(len(r.leaves)), r.index).encode())
}

func labelOf(name string, k uint64) Label {
	return publicBase(messages.Hash(sha256.Sum256([]byte(name)))).label(k)
}

func released(request, time int) Statement {
	return Statement{Request: requestID(request), Handles: []messages.Handle{{1, byte(request)}}, Time: int64(time)}
}

// replay returns the first error of a log.
func (r *record) replay() error {
	var replay Replay
	for _, encoded := range r.leaves {
		if _, err := replay.Add(encoded); err != nil {
			return err
		}
	}
	return nil
}

// Everybody who has the leaves finds an index that does not match them, and a release with a wrong
// time.
func TestReplayFindsAFalseLog(t *testing.T) {
	for _, row := range []struct {
		name  string
		make  func(r *record)
		valid bool
	}{
		{"honest", func(r *record) {
			r.add(1, labelOf("a", 0), released(1, now-1))
			r.end(now)
			r.add(1, labelOf("a", 1), released(2, now+1))
			r.end(now + 2)
		}, true},
		{"a label left out of the index", func(r *record) {
			r.add(1, labelOf("a", 0), released(1, now))
			r.add(1, labelOf("a", 1), released(2, now))
			r.fresh = r.fresh[:1]
			r.end(now)
		}, false},
		{"a label that no leaf has", func(r *record) {
			r.add(1, labelOf("a", 0), released(1, now))
			r.fresh = append(r.fresh, place{labelOf("b", 0), 0})
			r.end(now)
		}, false},
		{"a release dated back", func(r *record) {
			r.end(now)
			r.add(1, labelOf("a", 0), released(1, now-3600))
			r.end(now + 2)
		}, false},
		{"a release of the future", func(r *record) {
			r.add(1, labelOf("a", 0), released(1, now+3600))
			r.end(now)
		}, false},
		{"an index dated back", func(r *record) { r.end(now); r.end(now - 3600) }, false},
		{"a leaf of an unknown kind", func(r *record) { r.leaves = [][]byte{{9, 0, 0}} }, false},
		{"half a leaf", func(r *record) { r.leaves = [][]byte{{kindUser, 0, 1, 7}} }, false},
	} {
		r := &record{TB: t}
		row.make(r)
		if err := r.replay(); (err == nil) != row.valid {
			t.Errorf("%s: %v", row.name, err)
		}
	}
}

// Five parties with threshold 3. Party 2 gives shares and logs nothing. Party 3 logs under labels
// that nobody looks for. Party 4 releases what nobody has requested. Logs, chain and receipts show
// the first and the last by name.
func TestCompareFindsPartiesThatReleaseWithoutLogging(t *testing.T) {
	const parties, threshold, requests = 5, 3, 20
	records := map[messages.PartyIndex]*record{}
	for party := messages.PartyIndex(1); party <= parties; party++ {
		records[party] = &record{TB: t}
	}
	onChain := map[messages.RequestID]int{}
	var receipts []Receipt
	promised := 0 // by party 2
	for n := range requests {
		onChain[requestID(n)] = threshold
		for k := range threshold {
			party := messages.PartyIndex((n+k)%parties + 1)
			log, label := records[party], labelOf("secret", uint64(n))
			switch party {
			case 2:
				log = &record{TB: t}
				promised++
			case 3:
				label = Label(sha256.Sum256([]byte{byte(n)}))
			}
			receipts = append(receipts, log.add(party, label, released(n, now)))
		}
	}
	records[4].add(4, labelOf("other", 0), released(requests, now))
	onChain[requestID(requests+1)] = 0 // requested, but not settled yet
	compared := NewComparison(receipts...)
	for party, log := range records {
		log.end(now)
		for number, encoded := range log.leaves {
			compared.Add(party, party.String(), uint64(number), encoded)
		}
	}
	var missing, short int
	var unasked []Fault
	faults, unproven := compared.Faults(onChain)
	for _, fault := range append(faults, unproven...) {
		switch {
		case fault.Leaf != nil:
			unasked = append(unasked, fault)
		case fault.Party == 2:
			missing++
		case fault.Party == 0:
			short++
		default:
			t.Errorf("an honest party is accused: %+v", fault)
		}
	}
	if missing != promised || short != promised {
		t.Errorf("%d receipts without a leaf, %d requests in too few logs, want %d", missing, short, promised)
	}
	if len(unasked) != 1 || unasked[0].Party != 4 || unasked[0].Log != "party-4" || unasked[0].Request != requestID(requests) ||
		*unasked[0].Leaf != uint64(len(records[4].leaves)-2) {
		t.Errorf("released without a request: %+v", unasked)
	}
}
