package party_test

import (
	"bytes"
	"context"
	"crypto/rand"
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"kmsgateway/actors/party"
	"kmsgateway/crypto/bls"
	"kmsgateway/crypto/threshold"
	"kmsgateway/crypto/vetkd"
	"kmsgateway/messages"
	"kmsgateway/messages/wire"
)

var app = messages.Address{0xde, 0xad}

func TestPartySignsSharesThatVerify(t *testing.T) {
	p := newTestParty(t)
	one := p.encrypt(app, "one", nil)
	other := p.encrypt(messages.Address{0xbe}, "two", nil)
	request := p.newRequest(1, one, other)

	response := p.signShares(request)[0]
	if response.Signed == nil {
		t.Fatalf("refused: %+v", response.Refused)
	}
	public, _ := p.dealing.Committee.PublicShare(threshold.Index(self))
	for i, input := range []testInput{one, other} {
		derived, err := deriver{}.Derive(p.info.Master, vetkd.PurposeDecrypt, chainID, input.hint.App)
		if err != nil {
			t.Fatal(err)
		}
		h, err := derived.Hash(input.id[:])
		if err != nil {
			t.Fatal(err)
		}
		share, err := bls.ParseShare(response.Signed.Shares[i])
		if err != nil {
			t.Fatal(err)
		}
		point, err := share.Check()
		if err != nil {
			t.Fatal(err)
		}
		claims := []bls.ShareClaim{{Point: point, Public: public}}
		if valid, err := bls.CheckShares(rand.Reader, h, derived.Delta(), claims); err != nil || !valid {
			t.Errorf("share %d does not verify: %v", i, err)
		}
	}
	p.wantHonest(response.Signed, p.info, about(request.Inputs))
	released := p.facts.byName(messages.FactShareReleased)
	if len(released) != 1 || released[0].Request != request.Request || released[0].Party != self ||
		released[0].Block != request.Log.Block || released[0].Final != 100 {
		t.Errorf("facts: %+v", released)
	}
}

// A node of an older version would drop an answer with a joint signature, also a repeated one.
func TestAnswersOfACallHaveOneSignatureIfTheNodeAllowsIt(t *testing.T) {
	p := newTestParty(t)
	input := p.encrypt(app, "one", nil)
	requests := []messages.SignShare{p.newRequest(1, input), p.newRequest(2, input),
		p.newRequest(3, input)}
	for _, row := range []struct {
		joint            bool
		signatures, size int
	}{{true, 1, 66 + 2*32}, {false, 3, 64}} {
		for i := range requests {
			requests[i].Joint = row.joint
		}
		signatures, size := map[string]bool{}, 0
		for i, answer := range p.signShares(requests...) {
			if answer.Signed == nil {
				t.Fatalf("refused: %+v", answer.Refused)
			}
			p.wantHonest(answer.Signed, p.info, about(requests[i].Inputs))
			signature := answer.Signed.Signature
			signatures[string(signature[:64])], size = true, max(size, len(signature))
		}
		if len(signatures) != row.signatures || size != row.size {
			t.Errorf("joint is %t: %d signatures of up to %d bytes", row.joint, len(signatures), size)
		}
	}
}

// Each case changes one field of a valid request.
func TestPartyRefusesRequestsThatDoNotMatchTheChain(t *testing.T) {
	p := newTestParty(t)
	one, two := p.encrypt(app, "one", nil), p.encrypt(app, "two", nil)
	good := p.newRequest(1, one, two)
	p.newRequest(2, two, one)

	cases := map[string]struct {
		modify func(*messages.SignShare)
		want   messages.Code
	}{
		"another digest": {
			func(a *messages.SignShare) { a.Request.Digest[0] ^= 1 }, messages.CodeEventMismatch},
		"another number": {
			func(a *messages.SignShare) { a.Request.Number = 2 }, messages.CodeEventMismatch},
		"another block at that height": {
			func(a *messages.SignShare) { a.Log.Block.Hash[0] ^= 1 }, messages.CodeEventMismatch},
		"another log index": {
			func(a *messages.SignShare) { a.Log.LogIndex = 77 }, messages.CodeEventMismatch},
		"above the party's final height": {
			func(a *messages.SignShare) { a.Log.Block.Number = 101 }, messages.CodeEventNotFinal},
		"a handle that is not in the event": {
			func(a *messages.SignShare) { a.Inputs[0].Handle[0] ^= 1 }, messages.CodeEventMismatch},
		"handles in another order": {
			func(a *messages.SignShare) { slices.Reverse(a.Inputs) }, messages.CodeEventMismatch},
		"too few handles": {
			func(a *messages.SignShare) { a.Inputs = a.Inputs[:1] }, messages.CodeEventMismatch},
		"another app": {
			func(a *messages.SignShare) { a.Inputs[1].App[0] ^= 1 }, messages.CodeEventMismatch},
		"another owner": {
			func(a *messages.SignShare) { a.Inputs[1].Owner[0] ^= 1 }, messages.CodeEventMismatch},
		"another salt": {
			func(a *messages.SignShare) { a.Inputs[1].Salt[0] ^= 1 }, messages.CodeEventMismatch},
		"another c1 hash": {
			func(a *messages.SignShare) { a.Inputs[1].C1Hash[0] ^= 1 }, messages.CodeEventMismatch},
		"another rest hash": {
			func(a *messages.SignShare) { a.Inputs[1].RestHash[0] ^= 1 }, messages.CodeEventMismatch},
		"another length": {
			func(a *messages.SignShare) { a.Inputs[1].Length++ }, messages.CodeEventMismatch},
		"an unknown key": {
			func(a *messages.SignShare) { a.Key[0] ^= 1 }, messages.CodeUnknownKey},
		"a later epoch": {
			func(a *messages.SignShare) { a.Epoch++ }, messages.CodeWrongEpoch},
		"an unknown chain": {
			func(a *messages.SignShare) { a.Request.Chain++ }, messages.CodeConfig},
		"another party": {
			func(a *messages.SignShare) { a.Party++ }, messages.CodeMalformedInput},
		"no budget": {
			func(a *messages.SignShare) { a.Budget = 0 }, messages.CodeDeadline},
	}
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			modified := good
			modified.Inputs = slices.Clone(good.Inputs)
			c.modify(&modified)
			if got := p.shareRefusal(modified); got != c.want {
				t.Errorf("got %q, want %s", got, c.want)
			}
		})
	}
	if len(p.facts.byName(messages.FactShareReleased)) != 0 {
		t.Error("shares were released")
	}
	if got := p.shareRefusal(good); got != "" {
		t.Errorf("the valid request is refused: %s", got)
	}
}

func TestPartyRefusesAnEventOfAnotherKey(t *testing.T) {
	p := newTestParty(t)
	request := p.newRequest(1, p.encrypt(app, "one", nil))
	p.chain.set(func(c *fakeChain) {
		event := c.events[request.Log]
		event.Key[5] ^= 1
		c.events[request.Log] = event
	})
	if got := p.shareRefusal(request); got != messages.CodeEventMismatch {
		t.Errorf("got %q", got)
	}
}

func TestPartyRefusesWithoutAUsableChain(t *testing.T) {
	p := newTestParty(t)
	request := p.newRequest(1, p.encrypt(app, "one", nil))
	for _, chainErr := range []error{
		messages.ChainUnavailable("read tip", errors.New("connection refused")),
		messages.ChainInconsistent("prove receipts", "another root"),
	} {
		p.chain.set(func(c *fakeChain) { c.err = chainErr })
		response := p.signShares(request)[0].Refused
		if response == nil || response.Code != messages.CodeOf(chainErr) {
			t.Fatalf("got %+v, want %s", response, messages.CodeOf(chainErr))
		}
		if strings.Contains(response.Detail, "connection refused") {
			t.Errorf("the refusal contains the cause: %s", response.Detail)
		}
		if health := p.party.Health(); health.Grade != messages.Degraded {
			t.Errorf("health %+v", health)
		}
	}
	p.chain.set(func(c *fakeChain) { c.err = nil })
	if got := p.shareRefusal(request); got != "" {
		t.Errorf("refused after the chain has recovered: %s", got)
	}
	if health := p.party.Health(); health.Grade != messages.Healthy {
		t.Errorf("health %+v", health)
	}
}

func TestPartyRefusesEventsAboveItsFinalBlock(t *testing.T) {
	p := newTestParty(t)
	request := p.newRequest(1, p.encrypt(app, "one", nil))
	p.chain.set(func(c *fakeChain) { c.final = 49 })
	if got := p.shareRefusal(request); got != messages.CodeEventNotFinal {
		t.Fatalf("got %q", got)
	}
	if n := p.chain.readCount(); n != 0 {
		t.Errorf("%d events were read above the final height", n)
	}
	p.chain.set(func(c *fakeChain) { c.final = 50 })
	if got := p.shareRefusal(request); got != "" {
		t.Errorf("refused at the final height: %s", got)
	}
}

func TestPartyServesRepeatedRequestsWithoutReadingTheChain(t *testing.T) {
	p := newTestParty(t)
	request := p.newRequest(1, p.encrypt(app, "one", nil))
	first := p.signShares(request)[0]
	if first.Signed == nil || p.chain.readCount() != 1 {
		t.Fatalf("%+v after %d reads", first.Refused, p.chain.readCount())
	}
	p.chain.set(func(c *fakeChain) { clear(c.events) }) // so another read would fail
	for _, when := range []string{"from memory", "from the journal after a restart"} {
		repeated := p.signShares(request)[0]
		if repeated.Signed == nil || !bytes.Equal(repeated.Signed.Shares[0], first.Signed.Shares[0]) {
			t.Errorf("%s: %+v", when, repeated)
		}
		modified := request
		modified.Inputs = slices.Clone(request.Inputs)
		modified.Inputs[0].App[0] ^= 1
		if got := p.shareRefusal(modified); got == "" {
			t.Errorf("%s: other inputs of a known request were signed", when)
		}
		p.restart()
	}
}

func TestPartyHandlesEqualRequestsOnce(t *testing.T) {
	p := newTestParty(t)
	request := p.newRequest(1, p.encrypt(app, "one", nil))
	gate, waits := make(chan struct{}), make(chan struct{}, 100)
	p.chain.set(func(c *fakeChain) { c.finalGate, c.finalWaits = gate, waits })
	batch := make([]messages.SignShare, messages.MaxBatch)
	for i := range batch {
		batch[i] = request
	}
	responses := make(chan []messages.Answer, 1)
	go func() { responses <- p.signShares(batch...) }()
	<-waits
	p.chain.set(func(c *fakeChain) { c.finalGate = nil })
	close(gate)
	for i, response := range <-responses {
		if response.Signed == nil {
			t.Fatalf("response %d: %+v", i, response.Refused)
		}
	}
	if n := p.chain.readCount(); n != 1 {
		t.Errorf("the chain was read %d times", n)
	}
}

func TestPartyKeepsTheOrderOfABatch(t *testing.T) {
	p := newTestParty(t)
	var batch []messages.SignShare
	for n := range uint64(messages.MaxBatch) {
		request := p.newRequest(n+1, p.encrypt(app, "one", nil))
		if n%7 == 3 {
			request.Request.Digest[0] ^= 0xff
		}
		batch = append(batch, request)
	}
	for i, response := range p.signShares(batch...) {
		switch {
		case i%7 == 3:
			if response.Refused == nil || response.Refused.Request != batch[i].Request {
				t.Errorf("response %d: %+v", i, response)
			}
		case response.Signed == nil || response.Signed.Request != batch[i].Request:
			t.Errorf("response %d: %+v %+v", i, response.Signed, response.Refused)
		}
	}
}

func TestPartyRefusesWhenTheBudgetIsOver(t *testing.T) {
	p := newTestParty(t)
	request := p.newRequest(1, p.encrypt(app, "one", nil))
	p.chain.set(func(c *fakeChain) {
		c.finalGate, c.finalWaits = make(chan struct{}), make(chan struct{}, 1)
	})
	request.Budget = 20 * time.Millisecond
	if got := p.shareRefusal(request); got != messages.CodeDeadline {
		t.Errorf("got %q", got)
	}
}

func TestPartyStopsWhileTheChainHangs(t *testing.T) {
	p := newTestParty(t, func(c *party.Config) { c.Timeout = time.Hour })
	request := p.newRequest(1, p.encrypt(app, "one", nil))
	waits := make(chan struct{}, 1)
	p.chain.set(func(c *fakeChain) { c.finalGate, c.finalWaits = make(chan struct{}), waits })
	response := make(chan messages.Code, 1)
	go func() { response <- p.shareRefusal(request) }()
	<-waits
	cancelled, cancel := context.WithCancel(context.Background())
	cancel()
	if err := p.party.Close(cancelled); err != nil {
		t.Error(err)
	}
	if got := <-response; got != messages.CodeShuttingDown {
		t.Errorf("got %q", got)
	}
}

func TestPartyRefusesCallersWithoutTheRole(t *testing.T) {
	p := newTestParty(t, func(c *party.Config) {
		c.Authorize = func(context.Context) (string, error) {
			return "", errors.New("role party, want node")
		}
	})
	request := p.newRequest(1, p.encrypt(app, "one", nil))
	batch := messages.SignSharesToWire([]messages.SignShare{request})
	_, shares := p.client.SignShares(p.context(), batch)
	_, outcomes := p.client.SignOutcomes(p.context(), &wire.SignOutcomesRequest{})
	_, describe := p.client.Describe(p.context(), &wire.DescribeRequest{})
	for _, err := range []error{shares, outcomes, describe} {
		if status.Code(err) != codes.PermissionDenied {
			t.Errorf("got %v", err)
		}
	}
}

func TestPartyLimitsConcurrentCalls(t *testing.T) {
	p := newTestParty(t, func(c *party.Config) { c.Calls = 1 })
	request := p.newRequest(1, p.encrypt(app, "one", nil))
	gate, waits := make(chan struct{}), make(chan struct{}, 1)
	p.chain.set(func(c *fakeChain) { c.finalGate, c.finalWaits = gate, waits })
	response := make(chan messages.Code, 1)
	go func() { response <- p.shareRefusal(request) }()
	<-waits
	_, err := p.client.SignShares(p.context(),
		messages.SignSharesToWire([]messages.SignShare{request}))
	if status.Code(err) != codes.ResourceExhausted {
		t.Errorf("the second call: %v", err)
	}
	close(gate)
	if got := <-response; got != "" {
		t.Errorf("the first call: %s", got)
	}
}

func TestPartySurvivesAPanicInItsChainClient(t *testing.T) {
	p := newTestParty(t, func(c *party.Config) { c.Deployments[0].Source = panickingChain{} })
	request := p.newRequest(1, p.encrypt(app, "one", nil))
	if got := p.shareRefusal(request); got != messages.CodeInternal {
		t.Errorf("got %q", got)
	}
	if _, err := p.client.Describe(p.context(), &wire.DescribeRequest{}); status.Code(err) !=
		codes.Internal {
		t.Errorf("describe: %v", err)
	}
}

type panickingChain struct{}

func (panickingChain) Final(context.Context) (messages.BlockRef, error)  { panic("broken client") }
func (panickingChain) Newest(context.Context) (messages.BlockRef, error) { panic("broken client") }
func (panickingChain) Requests(context.Context, messages.BlockRef) ([]messages.Requested, error) {
	panic("broken client")
}
func (panickingChain) ReceiptsRoot(context.Context, messages.BlockRef) (
	messages.Hash, uint64, error) {
	panic("broken client")
}
func (panickingChain) OpenReceipt(*messages.ReceiptProof) (
	messages.Hash, func(messages.RequestID) (messages.Requested, bool), error) {
	panic("broken client")
}
func (panickingChain) UserAccess(context.Context, messages.AdmitUser, messages.BlockRef) (
	messages.UserAccess, error) {
	panic("broken client")
}
func (panickingChain) SignedBy(context.Context, messages.Address, messages.Hash, []byte,
	messages.BlockRef) (bool, error) {
	panic("broken client")
}
func (panickingChain) NameOf(context.Context, messages.Address, messages.BlockRef) (string, error) {
	panic("broken client")
}
func (panickingChain) Policy(context.Context, messages.BlockRef) (messages.Policy, error) {
	panic("broken client")
}

func TestPartyDescribesItself(t *testing.T) {
	p := newTestParty(t)
	reply, err := p.client.Describe(p.context(), &wire.DescribeRequest{})
	if err != nil {
		t.Fatal(err)
	}
	got, err := messages.DescriptionFromWire(reply)
	if err != nil {
		t.Fatal(err)
	}
	if got.Party != self || got.Region != "eu-west" || got.Final != 100 || got.Chain != chainID ||
		got.Gateway != gateway || len(got.Keys) != 1 ||
		got.Keys[0] != (messages.HeldKey{Key: keyID, Epoch: epoch}) {
		t.Errorf("%+v", got)
	}
}
