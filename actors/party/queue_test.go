package party_test

import (
	"slices"
	"sync"
	"testing"
	"time"

	"kmsgateway/actors/party"
	"kmsgateway/crypto/bls"
	"kmsgateway/crypto/vetkd"
	"kmsgateway/messages"
)

// heldDeriver holds the workers that hash the identity until open is closed.
type heldDeriver struct {
	deriver
	identity *[32]byte
	open     chan struct{}
}

func (d heldDeriver) Hash(key vetkd.Derived, id []byte) (bls.HashPoint, error) {
	if [32]byte(id) == *d.identity {
		select {
		case <-d.open:
		case <-time.After(10 * time.Second): // the test fails
		}
	}
	return d.deriver.Hash(key, id)
}

func TestPartyReportsALongQueue(t *testing.T) {
	held := heldDeriver{identity: new([32]byte), open: make(chan struct{})}
	p := newTestParty(t, func(c *party.Config) {
		c.Deriver, c.Queued = held, sync.OnceFunc(func() { close(held.open) })
	})
	reported := func() bool {
		select {
		case <-held.open:
			return true
		default:
			return false
		}
	}
	free, slow := p.encrypt(app, "one", nil), p.encrypt(messages.Address{0xbe}, "two", nil)
	*held.identity = slow.id
	var apart, queue []messages.SignShare
	for number := range uint64(8) {
		apart = append(apart, p.newRequest(1+number, slices.Repeat([]testInput{free}, 16)...))
		queue = append(queue, p.newRequest(9+number, slices.Repeat([]testInput{slow}, 16)...))
	}
	for _, request := range apart {
		if code := p.shareRefusal(request); code != "" {
			t.Fatal(code)
		}
	}
	if reported() {
		t.Fatal("it reports a queue of requests that came one after the other")
	}
	if p.signShares(queue...); !reported() {
		t.Error("it does not report that 128 shares wait")
	}
}
