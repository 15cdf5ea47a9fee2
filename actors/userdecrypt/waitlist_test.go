package userdecrypt_test

import (
	"context"
	"errors"
	"log/slog"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/asynkron/protoactor-go/actor"
	"github.com/decred/dcrd/dcrec/secp256k1/v4"
	"github.com/decred/dcrd/dcrec/secp256k1/v4/ecdsa"
	"go.uber.org/goleak"

	"kmsgateway/actors"
	"kmsgateway/actors/userdecrypt"
	"kmsgateway/crypto/permit"
	"kmsgateway/messages"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

const chainID = messages.ChainID(31337)

var (
	gateway = messages.Address{0x6a}
	keyID   = messages.KeyID{0x4e}
)

// fixture is the service with a fake ledger, a fake chain and fake request actors.
type fixture struct {
	*userdecrypt.UserDecryption
	actors.Router // only Send is called
	system        *actor.ActorSystem
	waitlist      *actor.PID

	mu          sync.Mutex
	rows        map[messages.RequestID]messages.Row
	users       map[messages.RequestID]messages.Address // owner of each row
	secrets     map[messages.RequestID]messages.Handle  // zero if a test does not need it
	apps        map[messages.RequestID]messages.Address // likewise
	order       []messages.RequestID                    // of the rows' admission
	next        uint64                                  // number of the next public request
	admitted    []messages.AdmitUser
	refuse      error               // error of Propose
	access      messages.UserAccess // at the newest block
	chainErr    error               // error of all chain calls
	slow        chan struct{}       // if set, UserAccess blocks until it is closed
	slowRules   chan struct{}       // the same for permits with a delegator
	slowWallets chan struct{}       // if set, SignedBy blocks until it is closed
	accessCalls atomic.Int32        // calls of UserAccess
	walletCalls atomic.Int32        // calls of SignedBy
	wallets     map[messages.Address]bool
	collects    []messages.Collect
	answer      func(messages.Collect) (messages.UserAnswer, bool) // response of the request's actor
	facts       []messages.Fact
}

// run runs a test against a new service in virtual time.
func run(t *testing.T, test func(*testing.T, *fixture)) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		f := &fixture{system: newSystem(), rows: map[messages.RequestID]messages.Row{},
			users: map[messages.RequestID]messages.Address{}, wallets: map[messages.Address]bool{}}
		f.access = messages.UserAccess{Time: now(), Handles: []messages.Access{messages.AccessAllowed}}
		service, err := userdecrypt.New(userdecrypt.Config{Ledger: f, Chain: f, Router: f,
			ServesKey: func(id messages.KeyID) bool { return id == keyID }, ChainID: chainID,
			Gateway: gateway, Clock: time.Now, Publish: func(_ context.Context, fact messages.Fact) {
				f.mu.Lock()
				defer f.mu.Unlock()
				f.facts = append(f.facts, fact)
			}})
		if err != nil {
			t.Fatal(err)
		}
		f.UserDecryption = service
		kind := service.Kind()
		f.waitlist = f.system.Root.Spawn(actor.PropsFromProducer(func() actor.Actor { return kind.New("") }))
		test(t, f)
		<-time.After(2 * time.Minute) // longer than any caller waits
		if err := f.system.Root.StopFuture(f.waitlist).Wait(); err != nil {
			t.Error(err)
		}
		f.system.Shutdown()
	})
}

// newSystem returns an actor system that logs nothing.
func newSystem() *actor.ActorSystem {
	return actor.NewActorSystem(actor.WithLoggerFactory(func(*actor.ActorSystem) *slog.Logger {
		return slog.New(slog.DiscardHandler)
	}))
}

func now() uint64 { return uint64(time.Now().Unix()) }

// Propose implements userdecrypt.Ledger.
func (f *fixture) Propose(_ context.Context, entry messages.Entry) error {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.refuse != nil {
		return f.refuse
	}
	switch e := entry.(type) {
	case messages.Close:
		if f.rows[e.Request].Outcome != 0 {
			return messages.LedgerConflict("close", "not open")
		}
		f.rows[e.Request] = messages.Row{Request: e.Request, Outcome: e.Outcome}
	case messages.AdmitUser:
		if _, known := f.rows[e.Request]; known {
			return messages.LedgerConflict("admit user", "known")
		}
		f.rows[e.Request] = messages.Row{Request: e.Request}
		f.users[e.Request] = e.User
		f.order = append(f.order, e.Request)
		f.admitted = append(f.admitted, e)
	}
	return nil
}

// Users implements userdecrypt.Ledger.
func (f *fixture) Users() (open []messages.AdmitUser) {
	f.mu.Lock()
	defer f.mu.Unlock()
	for _, id := range f.order {
		if f.rows[id].Outcome == 0 {
			open = append(open, messages.AdmitUser{Request: id, App: f.apps[id], Permit: messages.Permit{
				User: f.users[id], Handles: []messages.Handle{f.secrets[id]}}})
		}
	}
	return open
}

// Cursor implements userdecrypt.Ledger.
func (f *fixture) Cursor() messages.BlockRef { return messages.BlockRef{Number: 9} }

// Find implements userdecrypt.Ledger.
func (f *fixture) Find(id messages.RequestID) (messages.Row, bool) {
	f.mu.Lock()
	defer f.mu.Unlock()
	row, known := f.rows[id]
	return row, known
}

// NextRequest implements userdecrypt.Ledger.
func (f *fixture) NextRequest() uint64 { return max(1, f.next) }

// OpenUsers implements userdecrypt.Ledger.
func (f *fixture) OpenUsers() map[messages.Address]int {
	f.mu.Lock()
	defer f.mu.Unlock()
	open := map[messages.Address]int{}
	for id, row := range f.rows {
		if row.Outcome == 0 {
			open[f.users[id]]++
		}
	}
	return open
}

// UserAccess implements userdecrypt.Chain.
func (f *fixture) UserAccess(_ context.Context, p messages.AdmitUser, _ messages.BlockRef) (
	messages.UserAccess, error) {
	f.accessCalls.Add(1)
	if f.slowRules != nil && p.Delegator != (messages.Address{}) {
		<-f.slowRules
	}
	if f.slow != nil {
		<-f.slow
	}
	return f.access, f.chainErr
}

// SignedBy implements userdecrypt.Chain.
func (f *fixture) SignedBy(_ context.Context, wallet messages.Address, _ messages.Hash, _ []byte,
	_ messages.BlockRef) (bool, error) {
	f.walletCalls.Add(1)
	if f.slowWallets != nil {
		<-f.slowWallets
	}
	return f.wallets[wallet], f.chainErr
}

// NameOf implements userdecrypt.Chain.
func (f *fixture) NameOf(context.Context, messages.Address, messages.BlockRef) (string, error) {
	return "", f.chainErr
}

// Send implements actors.Router.
func (f *fixture) Send(kind, id string, message any, sender *actor.PID) {
	if kind == actors.KindUserDecrypt {
		f.system.Root.Send(f.waitlist, message)
		return
	}
	if read, is := message.(messages.CollectRead); is {
		message = messages.Collect{Request: read.Read.Request, Budget: read.Budget}
	}
	collect := message.(messages.Collect)
	if kind != actors.KindRequest || id != collect.Request.String() {
		panic("sent to " + kind + " " + id)
	}
	f.mu.Lock()
	f.collects = append(f.collects, collect)
	response, ok := messages.UserAnswer{}, false
	if f.answer != nil {
		response, ok = f.answer(collect)
	}
	f.mu.Unlock()
	if ok {
		f.system.Root.Send(sender, response)
	}
}

// close ends a request and notifies the service. Like the ledger, it drops a public request first.
func (f *fixture) close(request messages.RequestID, outcome messages.Outcome) {
	f.mu.Lock()
	for id := range f.rows {
		if id.Number > 0 && id.Number == request.Number {
			delete(f.rows, id)
		} else if id == request {
			f.rows[id] = messages.Row{Request: request, Outcome: outcome}
		}
	}
	f.mu.Unlock()
	f.Handle(messages.Closed{Request: request, Outcome: outcome, At: f.Cursor()})
}

// wallet is a user with an account.
type wallet struct{ key *secp256k1.PrivateKey }

func newWallet(t *testing.T) wallet {
	t.Helper()
	key, err := secp256k1.GeneratePrivateKey()
	if err != nil {
		t.Fatal(err)
	}
	return wallet{key}
}

func (w wallet) address() messages.Address { return permit.AddressOf(w.key.PubKey()) }

// signed returns a valid permit. change, if not nil, modifies it before it is signed.
func (w wallet) signed(change func(*messages.Permit)) messages.Permit {
	p := messages.Permit{User: w.address(), TransportKey: generator, Handles: []messages.Handle{{1}},
		Key: keyID, NotBefore: now() - 60, NotAfter: now() + 600}
	if change != nil {
		change(&p)
	}
	p.Signature = w.sign(p, uint64(chainID))
	return p
}

func (w wallet) sign(p messages.Permit, chain uint64) []byte {
	signed := permit.Permit{User: p.User, TransportKey: p.TransportKey, KeyID: p.Key,
		Delegator: p.Delegator, NotBefore: p.NotBefore, NotAfter: p.NotAfter, Nonce: p.Nonce}
	for _, handle := range p.Handles {
		signed.Handles = append(signed.Handles, handle)
	}
	digest := signed.Digest(chain, gateway)
	compact := ecdsa.SignCompact(w.key, digest[:], false)
	return append(compact[1:], compact[0])
}

// generator is g1, a valid transport key; infinity is an invalid one.
var (
	generator = [48]byte{0x97, 0xf1, 0xd3, 0xa7, 0x31, 0x97, 0xd7, 0x94, 0x26, 0x95, 0x63, 0x8c,
		0x4f, 0xa9, 0xac, 0x0f, 0xc3, 0x68, 0x8c, 0x4f, 0x97, 0x74, 0xb9, 0x05, 0xa1, 0x4e, 0x3a,
		0x3f, 0x17, 0x1b, 0xac, 0x58, 0x6c, 0x55, 0xe8, 0x3f, 0xf9, 0x7a, 0x1a, 0xef, 0xfb, 0x3a,
		0xf0, 0x0a, 0xdb, 0x22, 0xc6, 0xbb}
	infinity = [48]byte{0xc0}
)

func TestAPermitIsAdmittedOnce(t *testing.T) {
	run(t, func(t *testing.T, f *fixture) {
		ada := newWallet(t)
		p := ada.signed(nil)
		first, err := f.Submit(t.Context(), p)
		if err != nil {
			t.Fatal(err)
		}
		again, err := f.Submit(t.Context(), p)
		if err != nil || again != first {
			t.Errorf("the same permit is %s, %v; was %s", again, err, first)
		}
		other, err := f.Submit(t.Context(), ada.signed(func(p *messages.Permit) { p.Nonce[0] = 1 }))
		if err != nil || other == first {
			t.Errorf("another permit is %s, %v", other, err)
		}
		if len(f.admitted) != 2 || f.admitted[0].Deadline != p.NotAfter || first.Number != 0 ||
			first.Chain != chainID {
			t.Errorf("admitted: %+v", f.admitted)
		}
		// Another node admits it between this node's check and its proposal.
		lost := ada.signed(func(p *messages.Permit) { p.Nonce[0] = 2 })
		f.refuse = messages.LedgerConflict("admit user", "known")
		if _, err := f.Submit(t.Context(), lost); messages.CodeOf(err) != messages.CodeConflict {
			t.Errorf("what the ledger refuses is %v", err)
		}
	})
}

// The node's endpoints accept 128 calls at once.
func TestPermitChecksLeaveChainCallsToOthers(t *testing.T) {
	run(t, func(t *testing.T, f *fixture) {
		f.slow = make(chan struct{})
		var callers sync.WaitGroup
		for range 200 {
			p := newWallet(t).signed(nil)
			callers.Go(func() {
				if _, err := f.Submit(t.Context(), p); err != nil {
					t.Error(err)
				}
			})
		}
		synctest.Wait()
		if asked := f.accessCalls.Load(); asked > 64 {
			t.Errorf("%d permits call the chain at once", asked)
		}
		close(f.slow)
		callers.Wait()
	})
}

// Anyone can name a slow contract as wallet, without any signature.
func TestSlowContractWalletsDoNotBlockAccounts(t *testing.T) {
	run(t, func(t *testing.T, f *fixture) {
		f.slowWallets = make(chan struct{})
		var callers sync.WaitGroup
		for n := range 300 {
			callers.Go(func() {
				_, err := f.Submit(t.Context(), messages.Permit{User: messages.Address{0xbb, byte(n)},
					TransportKey: generator, Handles: []messages.Handle{{1}}, Key: keyID,
					NotAfter: now() + 600, Signature: []byte{1}})
				if err == nil {
					t.Error("admitted without a signature")
				}
			})
		}
		synctest.Wait()
		if _, err := f.Submit(t.Context(), newWallet(t).signed(nil)); err != nil {
			t.Errorf("an account gets %v", err)
		}
		close(f.slowWallets)
		callers.Wait()
	})
}

// Anyone can register a secret through a contract with a slow rule, and name it as delegator.
func TestSlowRulesDoNotBlockAccounts(t *testing.T) {
	run(t, func(t *testing.T, f *fixture) {
		f.slowRules = make(chan struct{})
		var callers sync.WaitGroup
		for range 300 {
			p := newWallet(t).signed(func(p *messages.Permit) { p.Delegator = messages.Address{0xaa} })
			callers.Go(func() { _, _ = f.Submit(t.Context(), p) })
		}
		synctest.Wait()
		if _, err := f.Submit(t.Context(), newWallet(t).signed(nil)); err != nil {
			t.Errorf("an account gets %v", err)
		}
		close(f.slowRules)
		callers.Wait()
	})
}

// Requests are free for their user.
func TestOneUserCannotFillTheLedger(t *testing.T) {
	run(t, func(t *testing.T, f *fixture) {
		ada, greedy := newWallet(t), newWallet(t)
		for n := range 500 {
			f.users[f.admit(messages.RequestID{Chain: chainID,
				Digest: messages.Hash{1, byte(n >> 8), byte(n)}})] = greedy.address()
		}
		_, err := f.Submit(t.Context(), greedy.signed(nil))
		if messages.CodeOf(err) != messages.CodeOverloaded {
			t.Errorf("with 500 open requests: %v", err)
		}
		if _, err := f.Submit(t.Context(), ada.signed(nil)); err != nil {
			t.Errorf("another user is refused: %v", err)
		}
		for request := range f.users {
			f.close(request, messages.OutcomeAnswered)
		}
		<-time.After(time.Second)
		if _, err := f.Submit(t.Context(), greedy.signed(nil)); err != nil {
			t.Errorf("after they ended: %v", err)
		}
	})
}

func TestInvalidPermitsAreRefusedWithTheirReason(t *testing.T) {
	ada, contract := newWallet(t), messages.Address{0xcc}
	change := func(how func(*messages.Permit)) func(*fixture) messages.Permit {
		return func(*fixture) messages.Permit { return ada.signed(how) }
	}
	for _, row := range []struct {
		name   string
		permit func(*fixture) messages.Permit
		code   messages.Code
		field  string
	}{
		{"expired", change(func(p *messages.Permit) { p.NotAfter = now() - 1 }),
			messages.CodePermitExpired, ""},
		{"ends before it begins", change(func(p *messages.Permit) { p.NotAfter = p.NotBefore - 1 }),
			messages.CodeMalformedInput, "notAfter"},
		{"valid for more than seven days", change(func(p *messages.Permit) {
			p.NotAfter = p.NotBefore + permit.MaxPeriod + 1
		}), messages.CodeMalformedInput, "notAfter"},
		{"void", func(f *fixture) messages.Permit {
			f.access.Void = true
			return ada.signed(nil)
		}, messages.CodePermitExpired, ""},
		{"begins next week", change(func(p *messages.Permit) {
			p.NotBefore, p.NotAfter = now()+7*86400, now()+8*86400
		}), messages.CodeMalformedInput, "notBefore"},
		{"begins in an hour", change(func(p *messages.Permit) {
			p.NotBefore, p.NotAfter = now()+3600, now()+7200
		}), messages.CodeEventNotFinal, ""},
		{"begins in a second", change(func(p *messages.Permit) { p.NotBefore = now() + 1 }),
			messages.CodeEventNotFinal, ""},
		{"invalidated", func(f *fixture) messages.Permit {
			f.access.PermitsFrom = now()
			return ada.signed(nil)
		}, messages.CodePermitExpired, ""},
		{"infinity as transport key", change(func(p *messages.Permit) { p.TransportKey = infinity }),
			messages.CodeMalformedInput, "transportKey"},
		{"no point as transport key", change(func(p *messages.Permit) { p.TransportKey[47]++ }),
			messages.CodeMalformedInput, "transportKey"},
		{"no handle", change(func(p *messages.Permit) { p.Handles = nil }),
			messages.CodeMalformedInput, "handles"},
		{"17 handles", change(func(p *messages.Permit) { p.Handles = make([]messages.Handle, 17) }),
			messages.CodeMalformedInput, "handles"},
		{"no user", change(func(p *messages.Permit) { p.User = messages.Address{} }),
			messages.CodeMalformedInput, "user"},
		{"unknown key", change(func(p *messages.Permit) { p.Key[0]++ }), messages.CodeUnknownKey, ""},
		{"unknown handle", func(f *fixture) messages.Permit {
			f.access.Handles[0] = messages.AccessUnknownHandle
			return ada.signed(nil)
		}, messages.CodeACLDenied, ""},
		{"wrong user, or a revoked grant", func(f *fixture) messages.Permit {
			f.access.Handles[0] = messages.AccessNotGranted
			return ada.signed(nil)
		}, messages.CodeACLDenied, ""},
		{"signed by another user", func(*fixture) messages.Permit {
			return ada.signed(func(p *messages.Permit) { p.User[0]++ })
		}, messages.CodeBadSignature, ""},
		{"for another chain", func(*fixture) messages.Permit {
			p := ada.signed(nil)
			p.Signature = ada.sign(p, 1)
			return p
		}, messages.CodeBadSignature, ""},
		{"changed after it was signed", func(*fixture) messages.Permit {
			p := ada.signed(nil)
			p.NotAfter++
			return p
		}, messages.CodeBadSignature, ""},
		{"no signature", func(*fixture) messages.Permit {
			p := ada.signed(nil)
			p.Signature = nil
			return p
		}, messages.CodeBadSignature, ""},
		{"a signature of 3073 bytes", func(*fixture) messages.Permit {
			p := ada.signed(nil)
			p.Signature = make([]byte, messages.MaxPermitSignature+1)
			return p
		}, messages.CodeMalformedInput, "signature"},
		{"a wallet contract that signed nothing", change(func(p *messages.Permit) { p.User = contract }),
			messages.CodeBadSignature, ""},
		{"chain unavailable", func(f *fixture) messages.Permit {
			f.chainErr = messages.ChainUnavailable("call", errors.New("refused"))
			return ada.signed(nil)
		}, messages.CodeChainUnavailable, ""},
	} {
		t.Run(row.name, func(t *testing.T) {
			run(t, func(t *testing.T, f *fixture) {
				_, err := f.Submit(t.Context(), row.permit(f))
				var refused *messages.GatewayError
				if !errors.As(err, &refused) || refused.Code != row.code || refused.Field != row.field {
					t.Errorf("have %v, want %s %s", err, row.code, row.field)
				}
				last := f.facts[len(f.facts)-1]
				if len(f.admitted) > 0 || last.Name != messages.FactPermitRefused || last.Code != row.code {
					t.Errorf("admitted %v, published %+v", f.admitted, last)
				}
			})
		})
	}
}

// A stranger sends a permit again and again that his contract refuses.
func TestARefusedPermitRunsItsWalletThreeTimesAtMost(t *testing.T) {
	run(t, func(t *testing.T, f *fixture) {
		p := newWallet(t).signed(func(p *messages.Permit) { p.User = messages.Address{0xcc} })
		for range 10 {
			for range 10 {
				if _, err := f.Submit(t.Context(), p); messages.CodeOf(err) != messages.CodeBadSignature {
					t.Errorf("refused with %v", err)
				}
			}
			f.access.Time += 12 // a new block
		}
		if runs := f.walletCalls.Load(); runs > 3 {
			t.Errorf("the wallet ran %d times", runs)
		}
	})
}

func TestAContractWalletSigns(t *testing.T) {
	run(t, func(t *testing.T, f *fixture) {
		contract := messages.Address{0xcc}
		f.wallets[contract] = true
		p := newWallet(t).signed(func(p *messages.Permit) { p.User = contract })
		p.Signature = []byte("in the wallet's own format")
		f.access.Handles[0] = messages.AccessNotGranted
		if _, err := f.Submit(t.Context(), p); err == nil || f.walletCalls.Load() > 0 {
			t.Errorf("the wallet ran for a permit that allows nothing: %v", err)
		}
		f.access.Handles[0] = messages.AccessAllowed
		for _, signature := range []string{"in the wallet's own format", ""} { // "" if approved on chain
			p := newWallet(t).signed(func(p *messages.Permit) { p.User = contract })
			p.Signature = []byte(signature)
			if _, err := f.Submit(t.Context(), p); err != nil {
				t.Errorf("%q: %v", signature, err)
			}
		}
	})
}
