package request_test

import (
	"context"
	"crypto/ed25519"
	"slices"
	"testing"
	"time"

	"kmsgateway/actors"
	"kmsgateway/crypto/bls"
	"kmsgateway/crypto/tally"
	"kmsgateway/crypto/vetkd"
	"kmsgateway/messages"
)

// tallyState is what the chain has of the tally, and the behaviour of parties.
type tallyState struct {
	stored messages.StoredTally
	total  uint64
	silent bool                                                     // all parties
	change map[messages.PartyIndex]func(*fixture, *messages.Signed) // what liars do
}

// runTallyTest runs test for a tally that has closed with a total of 3. The parties' key becomes a
// tally key with the same secret.
func runTallyTest(t *testing.T, k, n int, test func(*testing.T, *fixture)) {
	t.Helper()
	runPrepared(t, k, n, 0, func(f *fixture) {
		master := f.public(f.masterSecret())
		f.tally = tallyState{total: 3, change: map[messages.PartyIndex]func(*fixture,
			*messages.Signed){}, stored: messages.StoredTally{Time: 200,
			State: messages.TallyTaking, ClosesAt: 100, Ballots: 5, MinBallots: 5}}
		sum := tally.EmptySum(master)
		sum.B = bls.AddPoints(sum.B, times(f.tally.total))
		f.tally.stored.Sum = sum.Bytes()
		f.key = f.asTally(f.key)
		f.requested = messages.Requested{Request: messages.RequestID{Chain: chain,
			Digest: messages.Hash{7}}, App: app, Key: keyID, Kind: messages.KindSum,
			DueAt: 100}
	}, test)
}

func times(n uint64) bls.Point {
	return bls.SumPoints([]bls.Point{bls.BasePoint()}, []bls.Scalar{bls.ScalarFromUint64(n)})
}

func (f *fixture) public(secret bls.Secret) bls.Point {
	public, err := secret.OnlyG1().PublicG1(f.random)
	if err != nil {
		f.t.Fatal(err)
	}
	return public
}

// asTally returns an epoch of the key as that of a tally key.
func (f *fixture) asTally(key messages.KeyInfo) messages.KeyInfo {
	key.Kind, key.Hash, key.Key = messages.TallyKey, messages.Hash(keyID), messages.KeyID{0x7a}
	key.Master, key.Shares = [96]byte{}, nil
	for i := range key.Parties {
		key.Shares = append(key.Shares,
			f.public(f.party(key.PartyOf(i + 1)).secrets[key.Epoch]).Padded())
	}
	return key
}

func (f *fixture) storedTally(context.Context, messages.Requested) (messages.StoredTally, error) {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.tally.stored, nil
}

// decryptSum returns a party's response to DecryptSum.
func (m *testParty) decryptSum(f *fixture, message messages.DecryptSum) any {
	if f.tally.silent {
		return nil
	}
	if message.Key != (messages.KeyID{0x7a}) || message.App != app {
		f.t.Errorf("asked for %+v", message)
	}
	sum, err := tally.ParseCiphertext(f.tally.stored.Sum[:])
	if err != nil {
		f.t.Error(err)
	}
	secret := m.secrets[message.Epoch].OnlyG1()
	share, err := tally.Decrypt(f.random, secret, f.public(secret), tally.ID(message.Request.Digest), sum)
	if err != nil {
		f.t.Error(err)
	}
	encoded := share.Bytes()
	out := messages.Signed{Request: message.Request, Party: m.index, Epoch: message.Epoch,
		Kind: messages.ShareOfSum, Subject: vetkd.Keccak256(f.tally.stored.Sum[:]),
		Shares: [][]byte{encoded[:]}}
	if change := f.tally.change[m.index]; change != nil {
		change(f, &out)
	}
	out.Identity = m.identity.Public().(ed25519.PublicKey)
	out.Signature = actors.AnswerOf(out, f.key, actors.About{App: message.App}).Sign(m.identity)
	return out
}

// combineSum replaces the aggregator. It knows the total.
func (f *fixture) combineSum(message messages.CombineSum) any {
	blamed := messages.Blamed{Request: message.Request, Epoch: message.Key.Epoch}
	sum, err := tally.ParseCiphertext(message.Sum[:])
	if err != nil {
		f.t.Error(err)
	}
	var shares []tally.PartyShare
	for i, party := range message.Parties {
		number := message.Key.ShareOf(party)
		public, err := bls.ParsePoint(message.Key.Shares[number-1][:bls.SignatureSize])
		if err != nil {
			f.t.Error(err)
		}
		share, err := tally.ParseShare(message.Shares[i])
		if err != nil || !share.Check(public, tally.ID(message.Request.Digest), sum) {
			blamed.Parties = append(blamed.Parties, party)
		}
		shares = append(shares, tally.PartyShare{Index: uint64(number), Public: public, Share: share})
	}
	if len(blamed.Parties) > 0 {
		return blamed
	}
	decrypted, err := tally.Combine(sum, shares)
	if err != nil || !decrypted.Point.Equal(times(f.tally.total)) {
		f.t.Errorf("the shares do not decrypt the sum: %v", err)
	}
	return messages.SumCombined{Request: message.Request,
		Total: messages.Total{Value: f.tally.total, Proof: decrypted.Proof}}
}

// wantTotal fails unless the submitter received the total.
func (f *fixture) wantTotal(t *testing.T) {
	t.Helper()
	settled := f.settlements()
	if len(settled) == 0 {
		t.Fatalf("not settled; deferred %+v", f.deferrals())
	}
	last := settled[len(settled)-1]
	if last.Expires || last.Total.Value != f.tally.total || len(last.Total.Proof) == 0 ||
		last.Requested.Request != f.requested.Request {
		t.Errorf("settled %+v", last)
	}
}

func TestTallyIsSettledWithItsTotal(t *testing.T) {
	runTallyTest(t, 3, 5, func(t *testing.T, f *fixture) {
		f.decrypt(1, budget)
		f.wantTotal(t)
		if len(f.sent) != 3 {
			t.Errorf("%d parties were asked, want 3", len(f.sent))
		}
		f.decrypt(2, budget) // the submitter may have lost it
		if n := len(f.settlements()); n != 2 || len(f.sent) != 3 {
			t.Errorf("settled %d times after %d requests to parties", n, len(f.sent))
		}
	})
}

func TestLiarIsNamedAndTheTotalComes(t *testing.T) {
	for name, lie := range map[string]func(*fixture, *messages.Signed){
		"an invalid share": func(_ *fixture, s *messages.Signed) { s.Shares[0][31] ^= 1 },
		"no share":         func(_ *fixture, s *messages.Signed) { clear(s.Shares[0]) },
		"another epoch":    func(_ *fixture, s *messages.Signed) { s.Epoch++ },
	} {
		t.Run(name, func(t *testing.T) {
			runTallyTest(t, 2, 3, func(t *testing.T, f *fixture) {
				f.decrypt(1, budget)
				liar := f.sent[0].party // the nearest, which will be asked again
				f.tally.change[liar] = lie
				f.send(messages.Closed{Request: f.requested.Request})
				f.spawn()
				f.decrypt(1, budget)
				f.wantTotal(t)
				blames := f.blames()
				if len(blames) != 1 || blames[0].Party != liar || blames[0].Request != f.requested.Request {
					t.Errorf("blamed %+v, want %s", blames, liar)
				}
			})
		})
	}
}

// The node cannot tell such a party from an honest one that has seen a reorg before it.
func TestPartyWithAnotherSumIsReplacedAndNotBlamed(t *testing.T) {
	runTallyTest(t, 2, 3, func(t *testing.T, f *fixture) {
		f.decrypt(1, budget)
		f.tally.change[f.sent[0].party] = func(_ *fixture, s *messages.Signed) { s.Subject[0] ^= 1 }
		f.send(messages.Closed{Request: f.requested.Request})
		f.spawn()
		f.decrypt(1, budget)
		if settled := f.settlements(); len(settled) != 2 || len(f.blames()) != 0 {
			t.Errorf("settled %+v, blamed %+v", settled, f.blames())
		}
		f.wantTotal(t)
	})
}

// A reorg adds a ballot after the node has read the tally, and before it is final for the parties.
func TestTallyIsReadAgainAfterAReorg(t *testing.T) {
	for name, ballots := range map[string]uint32{"too few ballots": 4, "another sum": 5} {
		t.Run(name, func(t *testing.T) {
			runTallyTest(t, 2, 3, func(t *testing.T, f *fixture) {
				final := f.tally.stored
				f.tally.stored.Ballots, f.tally.silent = ballots, true
				f.tally.stored.Sum = tally.EmptySum(f.public(f.masterSecret())).Bytes()
				f.decrypt(1, budget)
				f.wait(budget)
				f.update(func() { f.tally.stored, f.tally.silent = final, false })
				f.decrypt(2, budget)
				f.decrypt(3, budget)
				f.wantTotal(t)
				if blames := f.blames(); len(blames) != 0 {
					t.Errorf("blamed %+v", blames)
				}
			})
		})
	}
}

// The parties exchange the key's shares between the closing and the opening.
func TestSumIsDecryptedAfterAReshare(t *testing.T) {
	runTallyTest(t, 2, 3, func(t *testing.T, f *fixture) {
		f.update(func() { f.tally.silent = true })
		f.decrypt(1, budget)
		f.wait(budget)
		f.update(func() {
			f.tally.silent = false
			f.older = []messages.KeyInfo{f.key}
			f.reshare(2, 4, 5, 2)
			f.key = f.asTally(f.key)
			for _, p := range f.parties {
				delete(p.secrets, 1)
			}
		})
		f.decrypt(2, budget)
		f.wantTotal(t)
	})
}

// Too few parties respond for a week. The dispatcher repeats the request.
func TestTotalComesWhenTheQuorumIsBack(t *testing.T) {
	runTallyTest(t, 2, 3, func(t *testing.T, f *fixture) {
		f.update(func() { f.tally.silent = true })
		f.decrypt(1, budget)
		f.wait(budget)
		deferred := f.deferrals()
		if len(deferred) != 1 || deferred[0].Code != messages.CodeBelowThreshold {
			t.Fatalf("deferred %+v", deferred)
		}
		f.wait(7 * 24 * time.Hour)
		f.update(func() { f.tally.silent = false })
		f.decrypt(2, budget)
		f.wantTotal(t)
	})
}

func TestTallyWithTooFewBallotsIsEnded(t *testing.T) {
	runTallyTest(t, 2, 3, func(t *testing.T, f *fixture) {
		f.tally.stored.Ballots = 4
		f.decrypt(1, budget)
		settled := f.settlements()
		if len(settled) != 1 || !settled[0].Expires || settled[0].Requested.Kind != messages.KindSum {
			t.Errorf("settled %+v", settled)
		}
		if len(f.sent) != 0 {
			t.Errorf("parties were asked for the sum of four ballots: %+v", f.sent)
		}
	})
}

// All voters of a tally together can choose their ciphertexts so that nothing is left to decrypt.
func TestSumThatCannotBeDecryptedIsNotRequested(t *testing.T) {
	for code, change := range map[messages.Code]func(*messages.StoredTally){
		messages.CodeEventNotFinal: func(s *messages.StoredTally) { s.Time = 99 },
		messages.CodeConflict:      func(s *messages.StoredTally) { s.State = messages.TallyOpened },
		messages.CodeEventMismatch: func(s *messages.StoredTally) { clear(s.Sum[:128]) },
	} {
		runTallyTest(t, 2, 3, func(t *testing.T, f *fixture) {
			change(&f.tally.stored)
			f.decrypt(1, budget)
			if codes := f.deferrals(); !slices.ContainsFunc(codes, func(d messages.DecryptDeferred) bool {
				return d.Code == code
			}) || len(f.sent) != 0 {
				t.Errorf("deferred %+v, asked %+v; want %s", codes, f.sent, code)
			}
		})
	}
}

// Strangers can have thousands of such tallies wait for 30 days.
func TestSumThatCannotBeDecryptedIsReadOnce(t *testing.T) {
	runTallyTest(t, 2, 3, func(t *testing.T, f *fixture) {
		clear(f.tally.stored.Sum[:128])
		f.decrypt(1, budget)
		f.update(func() { f.tally.stored.Time = 99 }) // a second read would show it
		f.decrypt(2, budget)
		for i, deferred := range f.deferrals() {
			if deferred.Code != messages.CodeEventMismatch {
				t.Errorf("attempt %d: %+v", i+1, deferred)
			}
		}
	})
}
