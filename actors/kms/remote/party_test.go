package remote_test

import (
	"context"
	"crypto/ed25519"
	"crypto/rand"
	"log/slog"
	"path/filepath"
	"testing"
	"time"

	"github.com/asynkron/protoactor-go/actor"

	"kmsgateway/actors/kms"
	"kmsgateway/actors/kms/kmstest"
	"kmsgateway/actors/kms/remote"
	"kmsgateway/actors/party"
	"kmsgateway/actors/party/vault"
	"kmsgateway/crypto/bls"
	"kmsgateway/crypto/dkg"
	"kmsgateway/crypto/threshold"
	"kmsgateway/crypto/vetkd"
	"kmsgateway/messages"
)

const (
	chainID = 31337
	index   = messages.PartyIndex(3)
)

var (
	gateway = messages.Address{0xaa}
	keyID   = messages.KeyID{7}
	app     = messages.Address{0xde}
)

// deriver derives without a cache.
type deriver struct{}

func (deriver) Derive(
	master [96]byte, purpose vetkd.Purpose, chain messages.ChainID, app messages.Address,
) (vetkd.Derived, error) {
	key, err := bls.ParsePublicKey(master[:])
	if err != nil {
		return vetkd.Derived{}, err
	}
	return vetkd.DerivePurpose(key, purpose, vetkd.NewAppID(uint64(chain), vetkd.Address(app)))
}

func (deriver) Hash(d vetkd.Derived, id []byte) (bls.HashPoint, error) { return d.Hash(id) }

// oneRequestChain is a chain with one request, final at block 9.
type oneRequestChain struct {
	party.Chain // nil: methods for user requests are not called
	event       messages.Requested
}

func (c oneRequestChain) Final(context.Context) (messages.BlockRef, error) {
	return messages.BlockRef{Number: 9, Hash: messages.Hash{9}}, nil
}

func (c oneRequestChain) Newest(ctx context.Context) (messages.BlockRef, error) {
	return c.Final(ctx)
}

func (c oneRequestChain) Requests(
	context.Context, messages.BlockRef,
) ([]messages.Requested, error) {
	return []messages.Requested{c.event}, nil
}

func (oneRequestChain) Policy(context.Context, messages.BlockRef) (messages.Policy, error) {
	return messages.Policy{}, nil
}

// hint returns the hint of one ciphertext, and its identity.
func hint() (messages.InputHint, vetkd.InputID) {
	h := messages.InputHint{App: app, Owner: messages.Address{0x0e}, Salt: messages.Hash{1},
		C1Hash: messages.Hash{2}, RestHash: messages.Hash{3}, Length: 32}
	id := vetkd.Input{ChainID: chainID, Gateway: vetkd.Address(gateway), App: vetkd.Address(h.App),
		Owner: vetkd.Address(h.Owner), Salt: h.Salt}.ID()
	h.Handle = messages.Handle(vetkd.HandleOfParts(id, vetkd.KeyID(keyID), h.C1Hash, h.RestHash, 32))
	return h, id
}

// runParty starts a real party behind mutual TLS and returns its address.
func runParty(t testing.TB, dealing threshold.Dealing, ca *kmstest.Authority, chain party.Chain,
	change ...func(*party.Config)) string {
	t.Helper()
	dir := t.TempDir()
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	must(vault.NewIdentity(filepath.Join(dir, "identity")))
	lock, err := vault.IdentityLock(filepath.Join(dir, "identity"))
	must(err)
	custody, err := vault.Open(vault.Config{Folder: filepath.Join(dir, "vault"), Lock: lock,
		Rand: rand.Reader})
	must(err)
	must(custody.Add(vault.Share{ShareID: messages.ShareID{Key: keyID, Epoch: 2}, Type: dkg.VetKD,
		Index: uint16(index), Secret: dealing.Shares[index-1].Secret}))
	_, identity, err := ed25519.GenerateKey(rand.Reader)
	must(err)
	info := messages.KeyInfo{Key: keyID, Epoch: 2, Parties: 3, Threshold: 2,
		Master: dealing.Committee.Master().Bytes()}
	for i := range 3 {
		public, _ := dealing.Committee.PublicShare(threshold.Index(i + 1))
		info.Shares = append(info.Shares, public.Bytes())
	}
	settings := party.Config{
		Index: index, Region: "eu-west", Keys: []messages.ServedKey{{Info: info}}, Vault: custody,
		Deployments: []party.Deployment{{Chain: chainID, Gateway: gateway, Source: chain}},
		Journal:     filepath.Join(dir, "journal", "party.db"), Identity: identity,
		Deriver: deriver{}, Publish: func(context.Context, messages.Fact) {}, Clock: time.Now,
		Rand: rand.Reader, AllowBlinded: true, Workers: 2, System: silentSystem(),
		Authorize: func(context.Context) (string, error) { return "node", nil },
	}
	for _, c := range change {
		c(&settings)
	}
	running, err := party.New(settings)
	must(err)
	t.Cleanup(func() {
		ctx, cancel := context.WithTimeout(context.Background(), 10*time.Second)
		defer cancel()
		must(running.Close(ctx))
	})
	return listen(t, ca.Server(t, partyName), running.Register, party.MaxMessage)
}

func silentSystem() *actor.ActorSystem {
	return actor.NewActorSystem(
		actor.WithDeadLetterThrottleInterval(time.Nanosecond),
		actor.WithLoggerFactory(func(*actor.ActorSystem) *slog.Logger {
			return slog.New(slog.DiscardHandler)
		}))
}

// This test covers the whole path from a request to a share: proxy, gRPC over mutual TLS, the
// party's own view of the chain, and the vault.
func TestRealPartySignsAShareThroughProxyAndTLS(t *testing.T) {
	dealing, err := threshold.Dealer{Name: "test"}.Deal(rand.Reader, 2, 3)
	if err != nil {
		t.Fatal(err)
	}
	input, id := hint()
	request := messages.SignShare{Ask: messages.Ask{Party: index, Key: keyID, Epoch: 2,
		Budget:  10 * time.Second,
		Request: messages.RequestID{Chain: chainID, Number: 1, Digest: messages.Hash{4}}},
		Inputs: []messages.InputHint{input},
		Log: messages.LogRef{Tx: messages.Hash{5},
			Block: messages.BlockRef{Number: 8, Hash: messages.Hash{8}}}}
	ca := kmstest.NewAuthority(t)
	address := runParty(t, dealing, ca, oneRequestChain{event: messages.Requested{
		Request: request.Request, App: app, Key: keyID,
		Handles: []messages.Handle{input.Handle}, RegisteredAt: []messages.Height{7}, Log: request.Log,
		Options: messages.Options{Proof: messages.ProofOpening, Deadline: 1 << 40}}})
	send := proxy(t, config(address, ca.Client(t, "node", partyName)))

	signed, ok := send(request).(messages.Signed)
	if !ok || len(signed.Shares) != 1 {
		t.Fatalf("got %+v", signed)
	}
	derived, err := deriver{}.Derive(dealing.Committee.Master().Bytes(), vetkd.PurposeDecrypt, chainID,
		app)
	if err != nil {
		t.Fatal(err)
	}
	h, err := derived.Hash(id[:])
	if err != nil {
		t.Fatal(err)
	}
	share, err := bls.ParseShare(signed.Shares[0])
	if err != nil {
		t.Fatal(err)
	}
	point, err := share.Check()
	if err != nil {
		t.Fatal(err)
	}
	public, _ := dealing.Committee.PublicShare(threshold.Index(index))
	valid, err := bls.CheckShares(rand.Reader, h, derived.Delta(),
		[]bls.ShareClaim{{Point: point, Public: public}})
	if err != nil || !valid {
		t.Errorf("the share does not verify: %v", err)
	}

	request.Request.Digest[0]++
	refused, ok := send(request).(messages.ShareRefused)
	if !ok || refused.Code != messages.CodeEventMismatch || refused.Request != request.Request ||
		refused.Party != index {
		t.Errorf("for a request that is not on the chain: %+v", refused)
	}
}

// proxy starts the proxy of one party and returns a function that sends it a request.
func proxy(t *testing.T, c remote.Config) func(messages.SignShare) any {
	t.Helper()
	root, pid := spawnProxy(t, c)
	return func(request messages.SignShare) any {
		answer, err := root.RequestFuture(pid, request, 10*time.Second).Result()
		if err != nil {
			t.Fatal(err)
		}
		return answer
	}
}

func spawnProxy(t testing.TB, c remote.Config) (*actor.RootContext, *actor.PID) {
	t.Helper()
	party := c.Party
	parties := func() []messages.PartyInfo { return []messages.PartyInfo{party} }
	keys := func() []messages.KeyInfo { return nil }
	system := silentSystem()
	kind := kms.Kind(kms.Config{Parties: parties, Monitor: kms.NewPartyMonitor(parties, keys), Publish: c.Publish,
		Clock: c.Clock, Router: kmstest.Router{Root: system.Root},
		Client: func(one messages.PartyInfo) (kms.Client, error) {
			c.Party = one
			return remote.Dial(c)
		}})
	pid := system.Root.Spawn(actor.PropsFromProducer(func() actor.Actor { return kind.New("3") }))
	t.Cleanup(func() {
		if err := system.Root.PoisonFuture(pid).Wait(); err != nil {
			t.Error(err)
		}
	})
	return system.Root, pid
}
