package party

import (
	"reflect"
	"testing"

	"kmsgateway/actors/party/journal"
	"kmsgateway/messages"
)

func TestReleaseCacheDropsTheOldest(t *testing.T) {
	m := newReleaseCache()
	for i := range maxReleases + 2 {
		m.put(messages.RequestID{Number: uint64(i)},
			released{proven: journal.Record{Final: messages.Height(i)}})
	}
	m.put(messages.RequestID{Number: 5}, released{proven: journal.Record{Final: 500}})
	for number, want := range map[uint64]bool{0: false, 1: false, 2: true, maxReleases + 1: true} {
		if _, found := m.find(messages.RequestID{Number: number}, messages.Hash{}); found != want {
			t.Errorf("request %d: found %v", number, found)
		}
	}
	if r, _ := m.find(messages.RequestID{Number: 5}, messages.Hash{}); r.proven.Final != 500 {
		t.Errorf("the newer release of a request: %+v", r)
	}
	if len(m.releases) != maxReleases {
		t.Errorf("%d releases", len(m.releases))
	}
}

// A response comes back whole, also after a later decision on the same subject without one.
func TestReleaseCacheKeepsResponses(t *testing.T) {
	id, m := messages.RequestID{Chain: 1, Number: 2, Digest: messages.Hash{3}}, newReleaseCache()
	want := released{journal.Record{Subject: messages.Hash{4}}, result{by: messages.ShareID{Epoch: 5},
		signed: &messages.Signed{Request: id, Party: 6, Epoch: 7, Kind: messages.ShareOfKeys,
			Subject: messages.Hash{8}, Shares: [][]byte{{9, 10}, {0, 0}, {11, 12}}, Signature: []byte{13}}}}
	m.put(id, want)
	want.proven.Final++
	m.put(id, released{proven: want.proven})
	if got, found := m.find(id, want.proven.Subject); !found || !reflect.DeepEqual(got, want) {
		t.Errorf("found %v: %+v, want %+v", found, got.result.signed, want.result.signed)
	}
	m.put(id, released{})
	if got, found := m.find(id, messages.Hash{}); !found || got.result.signed != nil {
		t.Errorf("found %v: the response to another subject, %+v", found, got.result.signed)
	}
}
