package party_test

import (
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"kmsgateway/actors"
	"kmsgateway/actors/party"
	"kmsgateway/crypto/vetkd"
	"kmsgateway/messages"
	"kmsgateway/messages/wire"
)

// opensAt is the time of the block opensIn.
const (
	opensAt = messages.FirstTime + 3600
	opensIn = messages.Height(opensAt / 12)
)

var letters = messages.TimeKey{Key: keyID, Time: opensAt}

// timedParty is a party whose clocks the test sets.
type timedParty struct {
	*testParty
	machine *atomic.Int64 // Unix seconds
}

// newTimedParty starts a party whose clocks are both at opensAt.
func newTimedParty(t *testing.T, change ...func(*party.Config)) timedParty {
	machine := new(atomic.Int64)
	p := timedParty{newTestParty(t, append(change, func(c *party.Config) {
		c.Clock = func() time.Time { return time.Unix(machine.Load(), 0) }
	})...), machine}
	p.setClocks(opensIn, opensAt)
	return p
}

func (p timedParty) setClocks(final messages.Height, machine int64) {
	p.chain.set(func(c *fakeChain) { c.final = final })
	p.machine.Store(machine)
}

func timeRequest(key messages.TimeKey) *wire.SignTimeRequest {
	return &wire.SignTimeRequest{Request: messages.SignTimeToWire(messages.SignTime{TimeKey: key,
		Ask: messages.Ask{Request: key.Request(chainID), Party: self, Epoch: epoch,
			Budget: messages.MaxBudget}})}
}

func (p timedParty) signTime(key messages.TimeKey) messages.Answer {
	p.t.Helper()
	reply, err := p.client.SignTime(p.context(), timeRequest(key))
	if err != nil {
		p.t.Fatal(err)
	}
	answers, err := messages.AnswersFromWire(messages.ShareOfTime, reply.Answers)
	if err != nil {
		p.t.Fatal(err)
	}
	return answers[0]
}

// wantRefused checks the code of a refusal, and a part of its text.
func (p timedParty) wantRefused(key messages.TimeKey, code messages.Code, text string) {
	p.t.Helper()
	if got := p.signTime(key).Refused; got == nil || got.Code != code || !strings.Contains(got.Detail, text) {
		p.t.Errorf("%s: refused with %+v, want %s about %q", key, got, code, text)
	}
}

func TestTimeKeyNeedsBothClocks(t *testing.T) {
	p := newTimedParty(t)
	p.setClocks(opensIn-1, opensAt+3600)
	p.chain.set(func(c *fakeChain) { c.newest = &chainState{} }) // past the time, but not final
	p.wantRefused(letters, messages.CodeTooEarly, "final block has 2026-01-01T00:59:48Z")
	p.setClocks(opensIn+300, opensAt-1)
	p.wantRefused(letters, messages.CodeTooEarly, "clock has 2026-01-01T00:59:59Z")
	if logged := p.releasesOnDisk(); len(logged) > 0 {
		t.Errorf("refusals are logged: %+v", logged)
	}
	p.machine.Store(opensAt)
	if answer := p.signTime(letters); answer.Signed == nil {
		t.Errorf("at the time: %+v", answer.Refused)
	}
}

// The party does not wait until its view of the chain is old.
func TestTimeKeyComesWithItsBlock(t *testing.T) {
	p := newTimedParty(t)
	p.setClocks(opensIn-1, opensAt)
	p.wantRefused(letters, messages.CodeTooEarly, "final block")
	p.setClocks(opensIn, opensAt)
	if answer := p.signTime(letters); answer.Signed == nil {
		t.Errorf("in the block of the time: %+v", answer.Refused)
	}
}

func TestDevelopmentChainIsTheOnlyClock(t *testing.T) {
	p := newTimedParty(t, func(c *party.Config) { c.Deployments[0].TrustBlockTime = true })
	p.setClocks(opensIn, opensAt-3600)
	if answer := p.signTime(letters); answer.Signed == nil {
		t.Errorf("after a jump of the chain's time: %+v", answer.Refused)
	}
	p.wantRefused(messages.TimeKey{Key: keyID, Time: opensAt + 60}, messages.CodeTooEarly, "final block")
}

// The share is on disk when it arrives, once for each key, and it opens what was sealed until then.
func TestTimeKeyIsLoggedOnceAndOpens(t *testing.T) {
	p := newTimedParty(t)
	for i, key := range []messages.TimeKey{letters, {Chain: chainID, Key: keyID, Time: opensAt}} {
		signed := p.signTime(key).Signed
		logged := p.releasesOnDisk()
		if signed == nil || len(logged) != i+1 || logged[i].TimeKey != key || logged[i].Final != opensIn ||
			logged[i].Time != opensAt {
			t.Fatalf("%s: answer %+v, log %+v", key, signed, logged)
		}
		p.wantHonest(signed, p.info, actors.About{TimeKey: key})
		derived, err := vetkd.DeriveTime(p.master(), uint64(key.Chain))
		if err != nil {
			t.Fatal(err)
		}
		if id := vetkd.TimeID(opensAt); p.combine(derived, id[:], signed.Shares[0]) != p.combine(derived, id[:], nil) {
			t.Errorf("%s: the share gives another key than those of other parties", key)
		}
	}
	p.signTime(letters)
	p.restart()
	if answer := p.signTime(letters); answer.Signed == nil || len(p.releasesOnDisk()) != 2 {
		t.Errorf("after a restart: %+v, log %+v", answer, p.releasesOnDisk())
	}
}

func TestNoTimeKeyWithoutItsEntry(t *testing.T) {
	p := newTimedParty(t)
	if err := p.party.CloseLog(); err != nil {
		t.Fatal(err)
	}
	p.wantRefused(letters, messages.CodeStorage, "")
}

func TestPauseDelaysATimeKeyAndDenialsDoNot(t *testing.T) {
	p := newTimedParty(t)
	p.chain.set(func(c *fakeChain) { c.newest = &chainState{policy: messages.Policy{Paused: true}} })
	p.wantRefused(letters, messages.CodePaused, "")
	p.setClocks(opensIn+1, opensAt+12)
	p.chain.set(func(c *fakeChain) {
		c.newest, c.policy.Denied = nil, map[messages.Hash]struct{}{{}: {}, letters.Request(chainID).Digest: {}}
	})
	if answer := p.signTime(letters); answer.Signed == nil {
		t.Errorf("after the pause: %+v", answer.Refused)
	}
}

// A node can have no other signature made in the name of a time, and cannot fill the log.
func TestPartySignsOnlyMinutes(t *testing.T) {
	p := newTimedParty(t)
	for field, key := range map[string]messages.TimeKey{
		"sign_time.time":  {Key: keyID, Time: opensAt - 1},
		"time":            {Key: keyID, Time: messages.FirstTime - 60},
		"sign_time.chain": {Chain: chainID + 1, Key: keyID, Time: opensAt}, // whose blocks it does not see
	} {
		_, err := p.client.SignTime(p.context(), timeRequest(key))
		if status.Code(err) != codes.InvalidArgument || !strings.Contains(err.Error(), field) {
			t.Errorf("%s: %v, want an error about %s", key, err, field)
		}
	}
	p.wantRefused(messages.TimeKey{Key: messages.KeyID{9}, Time: opensAt}, messages.CodeUnknownKey, "")
	for range 255 {
		p.signTime(letters)
	}
	p.wantRefused(letters, messages.CodeOverloaded, "node-1")
}
