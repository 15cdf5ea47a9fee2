package party

import (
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
