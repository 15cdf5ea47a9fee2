package mirror

import (
	"crypto/rand"
	"os"
	"path/filepath"
	"testing"
	"time"

	"kmsgateway/actors"
	"kmsgateway/actors/audit"
	"kmsgateway/crypto/bls"
	"kmsgateway/crypto/vetkd"
	"kmsgateway/messages"
)

// Three parties have a reader's first release, and a fourth one a later release, in which two of them
// took part without new entries. Nobody has hidden anything.
func TestAnEarlierEntryOfAPartyCountsForALaterRelease(t *testing.T) {
	reader, other := messages.Address{1}, messages.Address{2}
	release := func(n byte, reader messages.Address, parties ...messages.PartyIndex) Release {
		return Release{Request: messages.RequestID{Digest: messages.Hash{n}}, Reader: reader, Parties: parties}
	}
	r := Readers{Releases: []Release{release(1, reader, 1, 2, 3), release(2, reader, 4),
		release(3, other, 1)}}
	for i, want := range []int{4, 4, 1} {
		if by := r.LoggedBy(r.Releases[i]); by != want {
			t.Errorf("release %d was logged by %d parties, want %d", i, by, want)
		}
	}
}

// One session may read for several delegators. Each is a release of its own.
func TestReleasesForTwoDelegatorsAreNotOne(t *testing.T) {
	r, statement := Readers{}, audit.Statement{Reader: messages.Address{1}}
	for party := range messages.PartyIndex(3) {
		for delegator := range byte(2) {
			statement.Delegator = messages.Address{delegator}
			r.add(party+1, statement)
		}
	}
	if len(r.Releases) != 2 || len(r.Releases[0].Parties) != 3 || len(r.Releases[1].Parties) != 3 {
		t.Errorf("%+v", r.Releases)
	}
}

// newAnswers returns answers without parties, about a secret with this identity and its point.
func newAnswers(t *testing.T) (a Answers, id messages.Hash, point bls.HashPoint) {
	master := must(must(bls.GenerateSecret(rand.Reader))(t).Public())(t).Bytes()
	a = Answers{Chain: 1, Gateway: messages.Address{1},
		Secret: messages.InputHint{RestHash: messages.Hash{1}, Length: 4},
		Key:    messages.PublicKey{ID: messages.KeyID{2}, Threshold: 2, Parties: 3, Master: master[:]}}
	hint := a.Secret
	a.Secret.Handle = messages.Handle(vetkd.HandleOfParts(actors.IdentityOf(a.Chain, a.Gateway, hint),
		vetkd.KeyID(a.Key.ID), hint.C1Hash, hint.RestHash, uint64(hint.Length)))
	id, point, err := a.identity()
	if err != nil {
		t.Fatal(err)
	}
	return a, id, point
}

func (p *testParty) answer(id messages.Hash, signature [48]byte) partyAnswer {
	p.Helper()
	return partyAnswer{Party: p.info.Index,
		Keys:   must(os.ReadFile(filepath.Join(p.folder, keysFile)))(p),
		Answer: must(p.public.Who(p.Context(), id, signature, audit.MaxReleases))(p)}
}

// An answer has room for 1000 releases. The owner gets the newest, and hears how many are left out.
func TestOwnerOfAPopularSecretGetsTheNewestReleases(t *testing.T) {
	a, id, point := newAnswers(t)
	party := newTestParty(t, 1)
	signature := must(party.secret.Sign(rand.Reader, point))(t).Bytes()
	toUser := audit.Release{Request: messages.RequestID{Chain: 1, Digest: messages.Hash{7}},
		Inputs: []audit.Input{{Handle: a.Secret.Handle, Identity: id, Signature: signature[:]}}}
	if err := toUser.SetPermit(messages.AdmitUser{Request: toUser.Request, Permit: messages.Permit{
		User: messages.Address{9}, Handles: []messages.Handle{a.Secret.Handle}}}); err != nil {
		t.Fatal(err)
	}
	all := []audit.Release{toUser}
	for n := range audit.MaxReleases + 4 {
		all = append(all, audit.Release{Request: requestID(n + 1), Time: int64(n + 1),
			Inputs: []audit.Input{{Handle: a.Secret.Handle, Identity: id}}})
	}
	party.log(all...)
	a.Parties = []partyAnswer{party.answer(id, signature)}
	found := must(a.Readers())(t)
	if len(found.Problems) > 0 || len(found.Releases) != audit.MaxReleases || found.Earlier != 5 {
		t.Fatalf("%d releases, %d earlier ones, %v", len(found.Releases), found.Earlier, found.Problems)
	}
	if first, next := found.Releases[0], found.Releases[1]; first.Reader != (messages.Address{9}) ||
		next.Request.Number != 6 || !next.Time.Equal(found.From) {
		t.Errorf("the oldest are %+v and %+v, from %v", first, next, found.From)
	}
}

// A party that logs a release under a label that the owner cannot find says that there was none.
// The other parties that took part name it all the same.
func TestOwnerFindsAReleaseWithAFalseLabel(t *testing.T) {
	a, id, point := newAnswers(t)
	reader := messages.Address{9}
	for index := messages.PartyIndex(1); index <= 3; index++ {
		party := newTestParty(t, index)
		signature := must(party.secret.Sign(rand.Reader, point))(t).Bytes()
		logged := signature
		if index == 2 {
			logged[1] ^= 1
		}
		r := audit.Release{Request: messages.RequestID{Chain: 1, Digest: messages.Hash{7}},
			Time: time.Now().Unix(), Inputs: []audit.Input{{Handle: a.Secret.Handle, Identity: id,
				Signature: logged[:]}}}
		if err := r.SetPermit(messages.AdmitUser{Request: r.Request, Permit: messages.Permit{User: reader,
			Handles: []messages.Handle{a.Secret.Handle}}}); err != nil {
			t.Fatal(err)
		}
		party.log(r)
		a.Parties = append(a.Parties, party.answer(id, signature))
	}
	found := must(a.Readers())(t)
	if len(found.Problems) > 0 || found.Answered != 3 || len(found.Releases) != 1 ||
		found.Releases[0].Reader != reader || len(found.Releases[0].Parties) != 2 {
		t.Errorf("%+v", found)
	}
}
