package mirror

import (
	"context"
	"crypto/ed25519"
	"encoding/binary"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"kmsgateway/actors/audit"
	"kmsgateway/crypto/evidence"
	"kmsgateway/messages"
)

// signedShare is a party's answer to a request.
func signedShare(party messages.PartyIndex, request int) evidence.Evidence {
	id := requestID(request)
	key := ed25519.NewKeyFromSeed(binary.BigEndian.AppendUint16(make([]byte, 30), uint16(party)))
	answer := evidence.Answer{Chain: uint64(id.Chain), Number: id.Number, Request: id.Digest,
		Party: uint16(party), Purpose: 1, Shares: []evidence.Share{{Value: make([]byte, 96)}}}
	return evidence.Evidence{Answer: answer, Identity: key.Public().(ed25519.PublicKey),
		Signature: answer.Sign(key)}
}

// A party that signs a share without logging it is reported by the node that got the share, which
// keeps the proof. A repeated answer to a request from before the log's beginning is no fault.
func TestMirrorNamesAPartyThatDoesNotLogAShare(t *testing.T) {
	party := newTestParty(t, 3)
	party.release(1)
	var later atomic.Int64 // how far the node's clock is ahead
	later.Store(int64(10 * time.Minute))
	var accused atomic.Int32
	path := filepath.Join(t.TempDir(), "mirror.db")
	config := Config{Path: path, Poll: 10 * time.Millisecond, Read: read(party),
		Clock:   func() time.Time { return time.Now().Add(time.Duration(later.Load())) },
		Parties: func() []messages.PartyInfo { return []messages.PartyInfo{party.info} },
		Publish: func(_ context.Context, fact messages.Fact) {
			if fact.Name != messages.FactLogFalse || fact.Party != 3 || !strings.Contains(fact.Detail, "request 2") {
				t.Errorf("%+v", fact)
			}
			accused.Add(1)
		}}
	m := Start(config)
	for request, requested := range map[int]uint64{1: 1 << 40, 2: 1 << 40, 7: 1} {
		m.KeepReceipt(3, requested, func() evidence.Evidence { return signedShare(3, request) })
	}
	for next := 3; accused.Load() == 0; next++ {
		party.ahead = time.Duration(later.Add(int64(stuckTime)))
		party.release(next)
		await(t, "the log is copied", func() bool {
			logs := m.Logs()
			return len(logs) == 1 && logs[0].Size == uint64(2*next-2) || accused.Load() > 0
		})
		if next == 10 {
			t.Fatal("the party is not accused")
		}
	}
	await(t, "the proof is kept", func() bool { return len(must(m.Receipts())(t)) == 1 })
	if health := m.Health(); health.Grade != messages.Degraded || !strings.Contains(health.Detail, "request 2") {
		t.Errorf("%+v", health)
	}
	if err := m.Stop(); err != nil {
		t.Fatal(err)
	}
	m = Start(config)
	receipts := must(m.Receipts())(t)
	if err := m.Stop(); err != nil || len(receipts) != 1 || accused.Load() != 1 {
		t.Fatalf("%d receipts after a restart, %d accusations, %v", len(receipts), accused.Load(), err)
	}

	requests := map[messages.RequestID]int{requestID(1): 1, requestID(2): 0}
	for next := range 10 {
		requests[requestID(3+next)] = 0
	}
	folder := saveFolder(t, requests, party)
	if err := writeJSON(filepath.Join(folder, receiptsFile), receipts); err != nil {
		t.Fatal(err)
	}
	found, err := CheckFolder(t.Context(), folder)
	if err != nil || len(found.Unproven) != 1 || found.Unproven[0].Party != 3 ||
		found.Unproven[0].Request != requestID(2) {
		t.Errorf("offline, where anybody may have signed: %+v, %v", found, err)
	}
	receipts[0] = strings.Replace(receipts[0], `"request": 2`, `"request": 9`, 1)
	if err := writeJSON(filepath.Join(folder, receiptsFile), receipts); err != nil {
		t.Fatal(err)
	}
	if _, err := CheckFolder(t.Context(), folder); messages.CodeOf(err) != messages.CodeMalformedInput {
		t.Errorf("a receipt that the party has not signed: %v", err)
	}
}

// A party whose disk was full says how many releases it could not log. That many are no fault.
func TestCopyCountsReleasesThatThePartyCouldNotLog(t *testing.T) {
	party := newTestParty(t, 3)
	party.release(1)
	party.log(audit.Release{Request: requestID(3), Time: time.Now().Unix(), Unlogged: 2,
		Inputs: []audit.Input{{Identity: messages.Hash{3}}}})
	parties := []*testParty{party}
	m := startMirror(t, filepath.Join(t.TempDir(), "mirror.db"), parties, parties, ignore)
	await(t, "the log is copied", func() bool { return len(m.Logs()) == 1 })
	logs, _ := m.logsOf(party.info)
	wanted := map[messages.RequestID]int64{requestID(1): 0, requestID(2): 0}
	logs[0].updating.Lock()
	_, omitted, err := logs[0].copy.find(t.Context(), wanted, 0)
	logs[0].updating.Unlock()
	if _, missing := wanted[requestID(2)]; err != nil || omitted != 2 || !missing || len(wanted) != 1 {
		t.Errorf("%d releases are omitted, %d receipts have no leaf, %v", omitted, len(wanted), err)
	}
	if err := m.Stop(); err != nil {
		t.Fatal(err)
	}
}
