package demo

import (
	"context"
	"fmt"
	"io"
	"math/big"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/ethereum/go-ethereum/common"

	"kmsgateway/actors/kms/kmstest"
	"kmsgateway/bootstrap"
	"kmsgateway/bootstrap/config"
	"kmsgateway/bootstrap/devnet"
	"kmsgateway/cluster/pki"
	"kmsgateway/messages"
	"kmsgateway/messages/contracts"
	"kmsgateway/messages/wire"
	"kmsgateway/simulations/invariants"
)

// startTestNetwork starts a network that stops with the test.
func startTestNetwork(t *testing.T, options Options) (*inProcessNetwork, context.Context) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), testTimeout)
	t.Cleanup(cancel)
	options.Progress, options.Log, options.LogLevel = t.Output(), io.Discard, "error"
	options.Dealer = true
	options.Nodes = max(options.Nodes, 1)
	n, err := startNetwork(ctx, options)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(n.close)
	return n, ctx
}

func must[T any](value T, err error) func(*testing.T) T {
	return func(t *testing.T) T {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
		return value
	}
}

// replace kills a party and runs another server in its place, with the party's certificate.
func (n *inProcessNetwork) replace(t *testing.T, index int, by func(*pki.Identity) wire.PartyServer) {
	t.Helper()
	t.Cleanup(must(n.replaceParty(index, by))(t))
}

// replaceByFake replaces a party by a scripted one.
func (n *inProcessNetwork) replaceByFake(t *testing.T, index int, fault kmstest.Fault) {
	t.Helper()
	scripted := kmstest.NewParty(messages.PartyIndex(index))
	scripted.Fail(fault)
	n.replace(t, index, func(*pki.Identity) wire.PartyServer {
		return &kmstest.Server{Party: scripted}
	})
}

// stopAllButFirst stops every party but the first.
func (n *inProcessNetwork) stopAllButFirst(ctx context.Context, t *testing.T) {
	t.Helper()
	for _, gone := range n.parties[1:] {
		if err := gone.Stop(ctx); err != nil {
			t.Fatal(err)
		}
	}
}

func TestPartyWithWrongSharesIsBlamed(t *testing.T) {
	t.Parallel()
	n, ctx := startTestNetwork(t, Options{Requests: 3, Parties: 5, Threshold: 3})
	n.replaceByFake(t, 1, kmstest.WrongShare)
	report := must(n.runAuction(ctx))(t)
	if !report.Passed() || !slices.Contains(report.Blamed, "party-1") {
		t.Errorf("blamed %v in %+v", report.Blamed, report)
	}
}

func TestSilentPartyDelaysNothing(t *testing.T) {
	t.Parallel()
	n, ctx := startTestNetwork(t, Options{Requests: 3, Parties: 5, Threshold: 3})
	n.replaceByFake(t, 1, kmstest.Silent)
	if report := must(n.runAuction(ctx))(t); !report.Passed() {
		t.Errorf("a check failed: %+v", report)
	}
}

func TestPartyWithoutChainRefuses(t *testing.T) {
	t.Parallel()
	n, ctx := startTestNetwork(t, Options{Requests: 3, Parties: 3, Threshold: 2, Fault: rpcLies})
	if err := n.forger.server.Close(); err != nil {
		t.Fatal(err)
	}
	report := must(n.runAuction(ctx))(t)
	dead := slices.ContainsFunc(report.Refused, func(refused string) bool {
		return refused == "party-1 CHAIN_UNAVAILABLE" || refused == "party-1 CIRCUIT_OPEN"
	})
	if !report.Passed() || !dead {
		t.Errorf("refused %v in %+v", report.Refused, report)
	}
}

// ask registers a value of the user, whose account is the app, and requests it.
func (n *inProcessNetwork) ask(ctx context.Context, t *testing.T, lifetime uint64) (messages.Requested, value) {
	t.Helper()
	sealed, ciphertext, err := n.encrypt(n.user, n.user.address, []byte("a value of the user"))
	if err != nil {
		t.Fatal(err)
	}
	gateway := contracts.NewGatewayContract()
	register := gateway.PackRegister(n.user.address, sealed.salt, n.key.Key, ciphertext)
	must(n.user.do(ctx, &n.gateway, nil, gasRegister, register))(t)
	head := must(n.user.client.HeaderByNumber(ctx, nil))(t)
	request := gateway.PackRequestDecryption([][32]byte{sealed.handle}, [4]byte{},
		n.optionsUntil(head.Time+lifetime))
	receipt := must(n.user.do(ctx, &n.gateway, n.fee(1), gasRequest, request))(t)
	for _, log := range receipt.Logs {
		if e, err := gateway.UnpackDecryptionRequestedEvent(log); err == nil {
			return messages.Requested{Request: requestID(e.RequestId, e.RequestDigest)}, sealed
		}
	}
	t.Fatal("the transaction made no request")
	return messages.Requested{}, value{}
}

// awaitFact waits for a fact about a request whose detail contains all texts.
func (n *inProcessNetwork) awaitFact(ctx context.Context, name messages.FactName, id messages.RequestID,
	want ...string) error {
	return devnet.WaitFor(ctx, pollInterval, func() bool {
		return slices.ContainsFunc(n.facts.history(), func(fact messages.Fact) bool {
			return fact.Name == name && fact.Request == id &&
				!slices.ContainsFunc(want, func(part string) bool {
					return !strings.Contains(fact.Detail, part)
				})
		})
	})
}

func TestBelowThresholdPartiesAreNamedAndTheFeeIsRefunded(t *testing.T) {
	t.Parallel()
	n, ctx := startTestNetwork(t, Options{Requests: 1, Parties: 3, Threshold: 2})
	n.stopAllButFirst(ctx, t)
	requested, sealed := n.ask(ctx, t, 30)
	err := n.awaitFact(ctx, messages.FactDecryptDeferred, requested.Request, "party-2", "party-3")
	if err != nil {
		t.Fatalf("no fact names the parties that the request waits for: %v", err)
	}

	t.Run("expire refunds", func(t *testing.T) {
		gateway := contracts.NewGatewayContract()
		number := new(big.Int).SetUint64(requested.Request.Number)
		must(n.user.do(ctx, &n.gateway, coins(1), gasRequest, gateway.PackBumpFee(number)))(t)
		fee := must(n.statusOf(ctx, requested.Request))(t).Arg4
		if fee.Cmp(coins(1)) <= 0 {
			t.Errorf("the fee is %s wei, want the price and what was added", fee)
		}
		if err := n.chain.AdvanceTime(devnet.SettlementGrace + time.Minute); err != nil {
			t.Fatal(err)
		}
		before := n.credit(ctx, t)
		options := must(n.requestOptions(ctx, requested.Request))(t)
		expire := gateway.PackExpire(number,
			contracts.Request{App: n.user.address, KeyId: n.key.Key, Options: options},
			[][32]byte{sealed.handle})
		must(n.bidders[0].do(ctx, &n.gateway, nil, gasSettle, expire))(t)
		if got := new(big.Int).Sub(n.credit(ctx, t), before); got.Cmp(fee) != 0 {
			t.Errorf("%s wei are credited, want %s", got, fee)
		}
		must(n.user.do(ctx, &n.gateway, nil, gasSettle, gateway.PackWithdraw()))(t)
		err := devnet.WaitFor(ctx, pollInterval, func() bool { return n.node.Status().Expired == 1 })
		if err != nil {
			t.Errorf("the request stays open in the ledger: %+v", n.node.Status())
		}
	})
	t.Run("a party that returns is asked again", func(t *testing.T) {
		pending, _ := n.ask(ctx, t, 3600)
		err := n.awaitFact(ctx, messages.FactDecryptDeferred, pending.Request, "party-2", "party-3")
		if err != nil {
			t.Fatal(err)
		}
		n.restart(ctx, t, 2)
		if err := n.awaitFact(ctx, messages.FactRequestClosed, pending.Request, "fulfilled"); err != nil {
			t.Errorf("the request is not fulfilled: %v", err)
		}
	})
}

func (n *inProcessNetwork) credit(ctx context.Context, t *testing.T) *big.Int {
	t.Helper()
	gateway := contracts.NewGatewayContract()
	raw := must(n.user.call(ctx, n.gateway, gateway.PackCreditOf(n.user.address)))(t)
	return must(gateway.UnpackCreditOf(raw))(t)
}

// requestOptions reads the options of a request from the contract.
func (n *inProcessNetwork) requestOptions(ctx context.Context, id messages.RequestID) (contracts.Options, error) {
	status, err := n.statusOf(ctx, id)
	return n.optionsUntil(status.Arg3), err
}

func (n *inProcessNetwork) statusOf(ctx context.Context, id messages.RequestID) (
	status contracts.StatusOfOutput, err error) {
	gateway := contracts.NewGatewayContract()
	raw, err := n.user.call(ctx, n.gateway, gateway.PackStatusOf(new(big.Int).SetUint64(id.Number)))
	if err != nil {
		return status, err
	}
	return gateway.UnpackStatusOf(raw)
}

// restart starts a stopped party again, with its data and its address.
func (n *inProcessNetwork) restart(
	ctx context.Context, t *testing.T, index int, change ...func(*config.PartyConfig),
) {
	t.Helper()
	cfg := must(n.partyConfig(index))(t)
	cfg.Party.Listen = n.parties[index-1].Addr()
	for _, c := range change {
		c(&cfg)
	}
	n.parties[index-1] = must(bootstrap.StartParty(ctx, n.env(), cfg))(t)
}

func TestManyRequestsAreFulfilledOnce(t *testing.T) {
	t.Parallel()
	const burst = 50
	n, ctx := startTestNetwork(t, Options{Requests: burst + 5, Parties: 3, Threshold: 2})
	var notes []value
	for i := range burst + 5 {
		notes = append(notes, must(n.writeNote(ctx, n.user, fmt.Appendf(nil, "note %03d", i)))(t))
	}
	t.Run("fifty requests in one block", func(t *testing.T) {
		var last common.Hash
		n.chain.MineOnly(func(mine func()) {
			mine() // the notes
			for _, note := range notes[:burst] {
				last = must(n.openNote(ctx, note))(t)
			}
			n.offered(ctx, t)
			mine()
		})
		receipt := must(n.user.receipt(ctx, last))(t)
		block := must(n.user.client.BlockByHash(ctx, receipt.BlockHash))(t)
		if len(block.Transactions()) < burst {
			t.Fatalf("%d transactions share the block", len(block.Transactions()))
		}
		if err := n.awaitEnded(ctx, burst); err != nil {
			t.Fatal(err)
		}
	})
	t.Run("requests while the node is stopped", func(t *testing.T) {
		if err := n.node.Stop(ctx); err != nil {
			t.Fatal(err)
		}
		for _, note := range notes[burst:] {
			must(n.openNote(ctx, note))(t)
		}
		if err := n.startNode(ctx); err != nil {
			t.Fatal(err)
		}
		if err := n.awaitEnded(ctx, burst+5); err != nil {
			t.Fatal(err)
		}
		first := get(t, "http://"+n.node.Addr()+"/v1/requests?number=1") // ended before the node stopped
		if !strings.Contains(first, `"state":"fulfilled"`) || !strings.Contains(first, `"transaction":"0x`) {
			t.Errorf("a page reads of the first request: %s", first)
		}
	})
	chain := must(n.read(ctx))(t)
	if wrong := chain.wrong(notes); wrong != 0 {
		t.Errorf("%d plaintexts are not what was encrypted", wrong)
	}
	if breaches := invariants.Violations(n.historyOf(chain, n.facts.history())); len(breaches) != 0 {
		t.Errorf("violated invariants: %v", breaches)
	}
	if err := devnet.WaitFor(ctx, pollInterval, func() bool { return n.node.Status().Open == 0 }); err != nil {
		t.Errorf("requests stay open: %+v", n.node.Status())
	}
}

func TestInvalidRequestsAreRefusedOrRejected(t *testing.T) {
	t.Parallel()
	n, ctx := startTestNetwork(t, Options{Requests: 1, Parties: 3, Threshold: 2})
	gateway := contracts.NewGatewayContract()
	head := must(n.user.client.HeaderByNumber(ctx, nil))(t)
	options := n.optionsUntil(head.Time + 3600)
	t.Run("an unknown handle", func(t *testing.T) {
		data := gateway.PackRequestDecryption([][32]byte{{1}}, [4]byte{}, options)
		if got := n.refusal(ctx, data, nil); got != "GatewayUnknownHandle" {
			t.Errorf("the contract reverts with %s", got)
		}
	})
	note := must(n.writeNote(ctx, n.user, []byte("a note")))(t)
	t.Run("a handle that the ACL denies", func(t *testing.T) {
		n.chain.Mine()
		data := gateway.PackRequestDecryption([][32]byte{note.handle}, [4]byte{}, options)
		if got := n.refusal(ctx, data, nil); got != "GatewayAclDenied" {
			t.Errorf("the contract reverts with %s", got)
		}
	})
	t.Run("a valid c1 with an invalid c2", func(t *testing.T) {
		sealed, ciphertext, err := n.encrypt(n.user, n.notes, []byte("free option"))
		if err != nil {
			t.Fatal(err)
		}
		ciphertext[messages.CiphertextHead-1] ^= 1 // the last byte of c2
		data := contracts.NewSecretNote().PackWrite(sealed.salt, n.key.Key, ciphertext)
		must(n.user.do(ctx, &n.notes, nil, gasRegister, data))(t)
		must(n.openNote(ctx, sealed))(t)
		if err := n.awaitEnded(ctx, 1); err != nil {
			t.Fatal(err)
		}
		chain := must(n.read(ctx))(t)
		if end := chain.order[0]; end.Outcome != messages.OutcomeRejected {
			t.Errorf("the request ended %s", end.Outcome)
		}
		history := n.historyOf(chain, n.facts.history())
		if breaches := invariants.Violations(history); len(breaches) != 0 {
			t.Errorf("violated invariants: %v", breaches)
		}
		if got := chain.settlements[0].Outcomes[0].Status; got != messages.StatusMalformed {
			t.Errorf("the quorum attested status %d", got)
		}
	})
	t.Run("a copied ciphertext", func(t *testing.T) {
		ciphertext := must(n.ciphertextOf(note.handle))(t)
		other := n.bidders[0]
		copied := value{author: other, app: n.notes, salt: note.salt}
		data := contracts.NewSecretNote().PackWrite(copied.salt, n.key.Key, ciphertext.Bytes())
		must(other.do(ctx, &n.notes, nil, gasRegister, data))(t)
		must(n.openNote(ctx, copied))(t)
		if err := n.awaitEnded(ctx, 2); err != nil {
			t.Fatal(err)
		}
		chain := must(n.read(ctx))(t)
		if end := chain.order[1]; end.Outcome != messages.OutcomeRejected {
			t.Errorf("the copy's request ended %s", end.Outcome)
		}
	})
	t.Run("an app that refuses the results", func(t *testing.T) { n.checkRefusingApp(ctx, t) })
}
