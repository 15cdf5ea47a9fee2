package aggregator_test

import (
	"context"
	"crypto/hkdf"
	"crypto/sha256"
	"crypto/subtle"
	"log/slog"
	"math/rand/v2"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/asynkron/protoactor-go/actor"
	bls12381 "github.com/consensys/gnark-crypto/ecc/bls12-381"
	"go.uber.org/goleak"

	"kmsgateway/actors/aggregator"
	"kmsgateway/crypto/bls"
	"kmsgateway/crypto/threshold"
	"kmsgateway/crypto/vetkd"
	"kmsgateway/messages"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

const chain = messages.ChainID(31337)

var (
	gateway = messages.Address{0x6a}
	keyID   = messages.KeyID{0x4e}
)

// plainDeriver derives without a cache. hook, if set, runs first.
type plainDeriver struct{ hook func() }

func (d plainDeriver) Derive(
	master [96]byte, p vetkd.Purpose, chain messages.ChainID, app messages.Address,
) (vetkd.Derived, error) {
	key, err := bls.ParsePublicKey(master[:])
	if err != nil {
		return vetkd.Derived{}, err
	}
	return vetkd.DerivePurpose(key, p, vetkd.NewAppID(uint64(chain), vetkd.Address(app)))
}

func (d plainDeriver) Hash(key vetkd.Derived, id []byte) (bls.HashPoint,
	error) {
	return key.Hash(id)
}

func (d plainDeriver) Coefficients(signers []threshold.Index) (threshold.Coefficients, error) {
	if d.hook != nil {
		d.hook()
	}
	return threshold.NewCoefficients(signers)
}

// testAggregator is an aggregator with a committee that has real keys.
type testAggregator struct {
	t          testing.TB
	random     *rand.ChaCha8
	dealing    threshold.Dealing
	key        messages.KeyInfo
	aggregator *aggregator.Aggregator
	system     *actor.ActorSystem
	pid        *actor.PID
	requests   uint64 // number of requests so far
	queued     atomic.Bool

	mu    sync.Mutex
	facts []messages.Fact
}

// newTestAggregator deals a k-of-n key and creates an aggregator; run starts it.
func newTestAggregator(t testing.TB, k, n int, derive aggregator.Deriver) *testAggregator {
	t.Helper()
	s := &testAggregator{t: t, random: rand.NewChaCha8([32]byte{byte(k), byte(n)})}
	var err error
	if s.dealing, err = (threshold.Dealer{Name: "test"}).Deal(s.random, k, n); err != nil {
		t.Fatal(err)
	}
	s.key = messages.KeyInfo{Key: keyID, Epoch: 1, Parties: n, Threshold: k,
		Master: s.dealing.Committee.Master().Bytes()}
	for i := range n {
		public, _ := s.dealing.Committee.PublicShare(threshold.Index(i + 1))
		s.key.Shares = append(s.key.Shares, public.Bytes())
	}
	s.aggregator, err = aggregator.New(aggregator.Config{
		Derive: derive, Gateway: gateway, Workers: 2, Clock: time.Now,
		Queued: func() { s.queued.Store(true) },
		Rand:   &lockedReader{from: rand.NewChaCha8([32]byte{9})},
		Publish: func(_ context.Context, f messages.Fact) {
			s.mu.Lock()
			defer s.mu.Unlock()
			s.facts = append(s.facts, f)
		},
	})
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// run starts the actor until the test ends.
func (s *testAggregator) run() *testAggregator {
	s.system = actor.NewActorSystem(
		actor.WithDeadLetterThrottleInterval(time.Millisecond), // its goroutine runs this long
		actor.WithLoggerFactory(func(*actor.ActorSystem) *slog.Logger {
			return slog.New(slog.DiscardHandler)
		}))
	s.pid = s.system.Root.Spawn(s.aggregator.Props())
	s.t.Cleanup(func() { _ = s.system.Root.StopFuture(s.pid).Wait() })
	return s
}

// lockedReader makes a deterministic source safe for concurrent use.
type lockedReader struct {
	mu   sync.Mutex
	from *rand.ChaCha8
}

func (l *lockedReader) Read(p []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.from.Read(p)
}

// call sends a message and returns the reply.
func (s *testAggregator) call(msg any) any {
	s.t.Helper()
	reply, err := s.system.Root.RequestFuture(s.pid, msg, time.Minute).Result()
	if err != nil {
		s.t.Fatal(err)
	}
	return reply
}

// callAll sends all messages at once and returns a function for each that waits for its reply.
func (s *testAggregator) callAll(msgs []any) (replies []func() any) {
	for _, msg := range msgs {
		future := s.system.Root.RequestFuture(s.pid, msg, time.Minute)
		replies = append(replies, func() any {
			reply, err := future.Result()
			if err != nil {
				s.t.Fatal(err)
			}
			return reply
		})
	}
	return replies
}

func call[W any](s *testAggregator, msg any) W {
	s.t.Helper()
	reply := s.call(msg)
	typed, ok := reply.(W)
	if !ok {
		s.t.Fatalf("reply %T %v, want %T", reply, reply, typed)
	}
	return typed
}

// testCiphertext is a ciphertext with its identity and plaintext.
type testCiphertext struct {
	app  messages.Address
	id   messages.Hash
	seed vetkd.Seed
	text []byte
	raw  []byte
}

func (s *testAggregator) derived(p vetkd.Purpose, of messages.Address) vetkd.Derived {
	s.t.Helper()
	d, err := plainDeriver{}.Derive(s.key.Master, p, chain, of)
	if err != nil {
		s.t.Fatal(err)
	}
	return d
}

// encrypt encrypts text to the n-th identity, of an app of its own.
func (s *testAggregator) encrypt(n byte, text string) testCiphertext {
	s.t.Helper()
	c := testCiphertext{app: messages.Address{0xa9, n}, id: messages.Hash{n}, seed: vetkd.Seed{n},
		text: []byte(text)}
	ct, err := vetkd.Encrypt(
		s.derived(vetkd.PurposeDecrypt, c.app).Key(), c.id[:], c.seed, c.text)
	if err != nil {
		s.t.Fatal(err)
	}
	c.raw = ct.Bytes()
	return c
}

func (s *testAggregator) secretOf(party messages.PartyIndex) bls.Secret {
	return s.dealing.Shares[s.key.ShareOf(party)-1].Secret
}

// share returns a party's valid share of an identity's key.
func (s *testAggregator) share(d vetkd.Derived, party messages.PartyIndex,
	id messages.Hash) [96]byte {
	s.t.Helper()
	p, err := vetkd.SignShare(s.random, s.secretOf(party), d, id[:])
	if err != nil {
		s.t.Fatal(err)
	}
	return p.Bytes()
}

// combine returns a Combine with valid shares of these parties, for a new request each time.
func (s *testAggregator) combine(parties []messages.PartyIndex,
	inputs ...testCiphertext) messages.Combine {
	s.t.Helper()
	s.requests++
	req := messages.Combine{Request: messages.RequestID{Chain: chain, Number: s.requests}, Key: s.key,
		Parties: parties}
	for i, c := range inputs {
		in := messages.CombineInput{InputID: c.id, Ciphertext: c.raw,
			Hint: messages.InputHint{Handle: messages.Handle{byte(i + 1)}, App: c.app,
				RestHash: vetkd.Keccak256(c.raw)}}
		for _, p := range parties {
			in.Shares = append(in.Shares,
				s.share(s.derived(vetkd.PurposeDecrypt, c.app), p, c.id))
		}
		req.Inputs = append(req.Inputs, in)
	}
	return req
}

// attestation returns a CombineAttestation with valid shares of these parties.
func (s *testAggregator) attestation(number uint64,
	parties []messages.PartyIndex) messages.CombineAttestation {
	s.t.Helper()
	req := messages.CombineAttestation{Request: messages.RequestID{Chain: chain, Number: number},
		Key: s.key, OutcomesDigest: messages.Hash{byte(number)}, Parties: parties}
	id := statement(req).ID()
	for _, p := range parties {
		req.Shares = append(req.Shares, s.share(s.derived(vetkd.PurposeAttest, gateway), p, id))
	}
	return req
}

func statement(req messages.CombineAttestation) vetkd.Attestation {
	return vetkd.Attestation{ChainID: uint64(chain), Gateway: vetkd.Address(gateway),
		RequestID: req.Request.Number, RequestDigest: req.Request.Digest, KeyID: vetkd.KeyID(keyID),
		OutcomesDigest: req.OutcomesDigest}
}

// wantKey fails unless key is the identity's key under its app's derived key.
func (s *testAggregator) wantKey(c testCiphertext, key [48]byte) {
	s.t.Helper()
	d := s.derived(vetkd.PurposeDecrypt, c.app)
	h, err := d.Hash(c.id[:])
	if err != nil {
		s.t.Fatal(err)
	}
	parsed, err := bls.ParseSignature(key[:])
	if err != nil || !bls.Verify(d.Key(), h, parsed) {
		s.t.Errorf("the key of identity %x does not verify: %v", c.id[:1], err)
	}
}

// ---- invalid shares ---------------------------------------------------------------------------

// addPoint adds a point to a share.
func addPoint(share [96]byte, req bls12381.G1Affine) [96]byte {
	var p bls12381.G1Affine
	p.X.SetBytes(share[:48])
	p.Y.SetBytes(share[48:])
	p.Add(&p, &req)
	return p.RawBytes()
}

// torsion returns (0, 2): a point on the curve of order 3, which no pairing equation detects.
func torsion() (p bls12381.G1Affine) {
	p.Y.SetUint64(2)
	return p
}

// generator returns a point of the correct subgroup; added to a share it makes it invalid.
func generator() bls12381.G1Affine {
	_, _, g, _ := bls12381.Generators()
	return g
}

// rigCiphertext rewrites c2 so that the ciphertext opens with the key that these shares combine to.
// An encryptor can do this who knows what will be added to the correct key.
func (s *testAggregator) rigCiphertext(c testCiphertext, parties []messages.PartyIndex,
	shares [][96]byte) testCiphertext {
	s.t.Helper()
	var signers []threshold.Index
	var points []threshold.Share
	for i, p := range parties {
		point, err := bls.ParseShare(shares[i][:])
		if err != nil {
			s.t.Fatal(err)
		}
		signers = append(signers, threshold.Index(p))
		points = append(points, threshold.Share{Index: threshold.Index(p), Point: point})
	}
	co, err := threshold.NewCoefficients(signers)
	if err != nil {
		s.t.Fatal(err)
	}
	key, err := co.Combine(points)
	if err != nil {
		s.t.Fatal(err)
	}
	c1, err := bls.ParsePublicKey(c.raw[8:104])
	if err != nil {
		s.t.Fatal(err)
	}
	gt, err := key.Pair(c1)
	if err != nil {
		s.t.Fatal(err)
	}
	pad, err := hkdf.Key(sha256.New, gt[:], nil, "ic-vetkd-bls12-381-ibe-mask-seed", 32)
	if err != nil {
		s.t.Fatal(err)
	}
	c.raw = append([]byte(nil), c.raw...)
	subtle.XORBytes(c.raw[104:136], c.seed[:], pad)
	return c
}
