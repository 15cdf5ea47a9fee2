package request_test

import (
	"bytes"
	"context"
	"crypto/ed25519"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/asynkron/protoactor-go/actor"
	"github.com/consensys/gnark-crypto/ecc/bls12-381/fr"
	"go.uber.org/goleak"

	"kmsgateway/actors"
	"kmsgateway/actors/request"
	"kmsgateway/crypto/bls"
	"kmsgateway/crypto/evidence"
	"kmsgateway/crypto/threshold"
	"kmsgateway/crypto/vetkd"
	"kmsgateway/messages"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

const (
	chain  = messages.ChainID(31337)
	budget = 10 * time.Second
)

var (
	gateway = messages.Address{0x6a}
	app     = messages.Address{0xa9}
	keyID   = messages.KeyID{0x4e}
	regions = []messages.Region{"eu-west", "us-east", "ap-south"}
)

// fixture runs one request with scripted parties and a scripted aggregator, dispatcher and
// submitter, in virtual time, with real keys and ciphertexts.
type fixture struct {
	t          *testing.T
	system     *actor.ActorSystem
	requests   *request.Requests
	pid        *actor.PID
	random     *rand.ChaCha8
	committee  threshold.Committee // of key
	committees map[messages.KeyEpoch]threshold.Committee
	parties    []*testParty
	requested  messages.Requested
	plaintexts [][]byte
	key        messages.KeyInfo   // in its newest epoch
	older      []messages.KeyInfo // its earlier epochs, if the node still uses them
	states     []messages.PartyState
	able       func(messages.KeyInfo) int
	registered map[messages.Handle]messages.Registered
	fetchError error
	fetchHangs bool                  // Fetch waits for its context
	aggregate  func(message any) any // replaces the response of the aggregator
	user       userState
	tally      tallyState
	latency    time.Duration // of parties
	started    time.Time
	derived    sync.Map // results of derive: the master key never changes

	mu       sync.Mutex // guards the following fields
	sent     []sentRequest
	together []int            // number of questions in each call of SendAll
	routed   map[string][]any // messages by kind of the receiver
	combined []any
	facts    []messages.Fact
	evidence []evidence.Evidence
	receipts []evidence.Evidence
}

// sentRequest is one request to a party.
type sentRequest struct {
	party   messages.PartyIndex
	message any
	at      time.Duration // since the start of the test
}

// runTest runs test for a request with this threshold, parties and handles.
func runTest(t *testing.T, threshold, parties, handles int, test func(*testing.T, *fixture)) {
	t.Helper()
	runPrepared(t, threshold, parties, handles, func(*fixture) {}, test)
}

// runPrepared is runTest with a fixture that prepare changes before the request starts.
func runPrepared(
	t *testing.T, threshold, parties, handles int, prepare func(*fixture),
	test func(*testing.T, *fixture),
) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		f := newFixture(t, threshold, parties, handles)
		prepare(f)
		f.start()
		test(t, f)
		if err := f.system.Root.StopFuture(f.pid).Wait(); err != nil &&
			!errors.Is(err, actor.ErrDeadLetter) {
			t.Errorf("stop: %v", err)
		}
		<-time.After(2 * time.Second) // protoactor's goroutine for a dead letter ends
	})
}

func newFixture(t *testing.T, k, n, handles int) *fixture {
	f := &fixture{t: t, routed: map[string][]any{}, random: rand.NewChaCha8([32]byte{byte(k)}),
		registered: map[messages.Handle]messages.Registered{},
		committees: map[messages.KeyEpoch]threshold.Committee{},
		able:       func(key messages.KeyInfo) int { return key.Parties }}
	f.deal(k, n, 1)
	f.requested = messages.Requested{
		Request: messages.RequestID{Chain: chain, Number: 7, Digest: messages.Hash{7}},
		App:     app, Key: keyID,
		Options: messages.Options{Proof: messages.ProofOpening},
		Log:     messages.LogRef{Block: messages.BlockRef{Number: 12}},
	}
	for i := range handles {
		f.encrypt(fmt.Appendf(nil, "bid %d of the auction", i))
	}
	return f
}

// deal creates a new key of an epoch, and its parties.
func (f *fixture) deal(k, n int, epoch messages.KeyEpoch) {
	dealing, err := threshold.Dealer{Name: "test"}.Deal(f.random, k, n)
	if err != nil {
		f.t.Fatal(err)
	}
	f.committee, f.parties = dealing.Committee, nil
	f.key = messages.KeyInfo{Key: keyID, Epoch: epoch, Parties: n, Threshold: k,
		Master: dealing.Committee.Master().Bytes()}
	for _, s := range dealing.Shares {
		public, _ := dealing.Committee.PublicShare(s.Index)
		f.key.Shares = append(f.key.Shares, public.Bytes())
		f.party(messages.PartyIndex(s.Index)).secrets[epoch] = s.Secret
	}
	f.committees[epoch] = f.committee
}

// party returns a party, which may be new.
func (f *fixture) party(index messages.PartyIndex) *testParty {
	for _, m := range f.parties {
		if m.index == index {
			return m
		}
	}
	seed := bytes.Repeat([]byte{byte(index)}, ed25519.SeedSize)
	m := &testParty{index: index, identity: ed25519.NewKeyFromSeed(seed),
		secrets: map[messages.KeyEpoch]bls.Secret{}}
	f.parties = append(f.parties, m)
	return m
}

// reshare moves to another epoch of the same master key. These parties get its shares, in this
// order; by default the members stay.
func (f *fixture) reshare(epoch messages.KeyEpoch, members ...messages.PartyIndex) {
	if len(members) == 0 {
		for i := range f.key.Parties {
			members = append(members, f.key.PartyOf(i+1))
		}
	}
	polynomial := []bls.Secret{f.masterSecret()}
	for range f.key.Threshold - 1 {
		coefficient, err := bls.GenerateSecret(f.random)
		if err != nil {
			f.t.Fatal(err)
		}
		polynomial = append(polynomial, coefficient)
	}
	f.key.Epoch, f.key.Members, f.key.Parties, f.key.Shares = epoch, members, len(members), nil
	var publics []bls.PublicKey
	for i, member := range members {
		secret, err := bls.EvalPolynomial(polynomial, uint64(i+1))
		if err != nil {
			f.t.Fatal(err)
		}
		public, err := secret.Public()
		if err != nil {
			f.t.Fatal(err)
		}
		f.party(member).secrets[epoch] = secret
		publics = append(publics, public)
		f.key.Shares = append(f.key.Shares, public.Bytes())
	}
	var err error
	f.committee, err = threshold.NewCommittee(f.key.Threshold, f.committee.Master(), publics)
	if err != nil {
		f.t.Fatal(err)
	}
	f.committees[epoch] = f.committee
}

// masterSecret interpolates the master secret from the first shares.
func (f *fixture) masterSecret() bls.Secret {
	var sum fr.Element
	for i := 1; i <= f.key.Threshold; i++ {
		raw := f.party(f.key.PartyOf(i)).secrets[f.key.Epoch].Expose()
		term := new(fr.Element).SetBytes(raw[:])
		for j := 1; j <= f.key.Threshold; j++ {
			if j != i {
				var at, distance fr.Element
				at.SetInt64(int64(j))
				term.Mul(term, at.Div(&at, distance.SetInt64(int64(j-i))))
			}
		}
		sum.Add(&sum, term)
	}
	raw := sum.Bytes()
	secret, err := bls.ParseSecret(raw[:])
	if err != nil {
		f.t.Fatal(err)
	}
	return secret
}

// inEpoch returns the key in an epoch, by default in the newest.
func (f *fixture) inEpoch(epoch messages.KeyEpoch) messages.KeyInfo {
	for _, key := range f.older {
		if key.Epoch == epoch {
			return key
		}
	}
	return f.key
}

func (f *fixture) derive(p vetkd.Purpose, of messages.Address) vetkd.Derived {
	type name struct {
		purpose vetkd.Purpose
		of      messages.Address
	}
	if d, known := f.derived.Load(name{p, of}); known {
		return d.(vetkd.Derived)
	}
	d, err := vetkd.DerivePurpose(f.committee.Master(), p,
		vetkd.NewAppID(uint64(chain), vetkd.Address(of)))
	if err != nil {
		f.t.Error(err)
	}
	f.derived.Store(name{p, of}, d)
	return d
}

func inputID(hint messages.InputHint) vetkd.InputID {
	return vetkd.Input{ChainID: uint64(chain), Gateway: vetkd.Address(gateway),
		App: vetkd.Address(hint.App), Owner: vetkd.Address(hint.Owner), Salt: hint.Salt}.ID()
}

// encrypt registers a valid ciphertext of msg and adds its handle to the request.
func (f *fixture) encrypt(msg []byte) {
	salt := messages.Hash{byte(len(f.plaintexts) + 1)}
	id := inputID(messages.InputHint{App: app, Salt: salt})
	ct, err := vetkd.Encrypt(f.derive(vetkd.PurposeDecrypt, app).Key(), id[:],
		vetkd.Seed{salt[0]}, msg)
	if err != nil {
		f.t.Fatal(err)
	}
	f.plaintexts = append(f.plaintexts, msg)
	f.register(salt, ct)
}

// register registers a ciphertext and adds its handle to the request.
func (f *fixture) register(salt messages.Hash, ct vetkd.Ciphertext) {
	id := inputID(messages.InputHint{App: app, Salt: salt})
	handle := messages.Handle(vetkd.HandleOf(id, vetkd.KeyID(keyID), ct))
	f.registered[handle] = messages.Registered{Handle: handle, App: app, Salt: salt, Key: keyID,
		Ciphertext: ct.Bytes()}
	f.requested.Handles = append(f.requested.Handles, handle)
	f.requested.RegisteredAt = append(f.requested.RegisteredAt, 9)
}

// start spawns the aggregator and the request.
func (f *fixture) start() {
	f.system = actor.NewActorSystem(actor.WithLoggerFactory(
		func(*actor.ActorSystem) *slog.Logger { return slog.New(slog.DiscardHandler) }))
	aggregator := f.system.Root.Spawn(actor.PropsFromFunc(f.aggregator))
	f.t.Cleanup(func() { f.system.Root.Stop(aggregator) })
	f.started = time.Now()
	var err error
	f.requests, err = request.New(request.Config{
		Router: f,
		Users:  f, Ciphertexts: f, Keys: f, Tally: f.storedTally, States: f.partyStates, Home: regions[0],
		Able:       func(key messages.KeyInfo) int { return f.able(key) },
		Aggregator: aggregator, Chain: chain, Gateway: gateway, Clock: time.Now,
		Publish: func(_ context.Context, fact messages.Fact) {
			f.mu.Lock()
			defer f.mu.Unlock()
			f.facts = append(f.facts, fact)
		},
		KeepEvidence: func(e evidence.Evidence) (string, error) {
			f.mu.Lock()
			defer f.mu.Unlock()
			f.evidence = append(f.evidence, e)
			return "a file", nil
		},
		KeepReceipt: func(_ messages.PartyIndex, _ uint64, read func() evidence.Evidence) {
			f.mu.Lock()
			defer f.mu.Unlock()
			f.receipts = append(f.receipts, read())
		},
	})
	if err != nil {
		f.t.Fatal(err)
	}
	f.spawn()
}

func (f *fixture) spawn() {
	f.pid = f.system.Root.Spawn(actor.PropsFromProducer(func() actor.Actor {
		return f.requests.Kind().New(f.requested.Request.String())
	}))
}

// nextRequest closes the request and starts another one for the same handles.
func (f *fixture) nextRequest() {
	f.send(messages.Closed{Request: f.requested.Request})
	f.requested.Request.Number++
	f.spawn()
}

// Send implements actors.Router.
func (f *fixture) Send(kind, id string, message any, sender *actor.PID) {
	f.route(time.Since(f.started), kind, id, message, sender)
}

// SendAll implements actors.Router.
func (f *fixture) SendAll(all []actors.Message) {
	for _, m := range all {
		f.Send(m.Kind, m.ID, m.Body, m.Sender)
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	if len(all) > 0 {
		f.together = append(f.together, len(all))
	}
}

// route passes requests to the scripted parties and records all other messages.
func (f *fixture) route(at time.Duration, kind, id string, message any, sender *actor.PID) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if !strings.HasPrefix(kind, "kms@") {
		f.routed[kind] = append(f.routed[kind], message)
		return
	}
	for _, m := range f.parties {
		if strconv.Itoa(int(m.index)) != id || kind != actors.KindKMS(string(f.region(m.index))) {
			continue
		}
		f.sent = append(f.sent, sentRequest{m.index, message, at})
		response := m.respond(f, message)
		switch {
		case response == nil:
		case f.latency > 0:
			time.AfterFunc(f.latency, func() { f.system.Root.Send(sender, response) })
		default:
			f.system.Root.Send(sender, response)
		}
	}
}

func (f *fixture) region(party messages.PartyIndex) messages.Region {
	return regions[(int(party)-1)%len(regions)]
}

// Fetch, Epochs, Parties and partyStates implement the ports of request.Config.

func (f *fixture) Fetch(ctx context.Context, handle messages.Handle, _ messages.Height) (
	messages.Registered, error,
) {
	if f.fetchHangs {
		<-ctx.Done()
		return messages.Registered{}, ctx.Err()
	}
	return f.registered[handle], f.fetchError
}

func (f *fixture) Epochs(id messages.KeyID) []messages.KeyInfo {
	f.mu.Lock()
	defer f.mu.Unlock()
	if id != f.key.OnChain() {
		return nil
	}
	return append(slices.Clone(f.older), f.key)
}

func (f *fixture) Parties(messages.KeyID) (out []messages.PartyInfo) {
	f.mu.Lock()
	defer f.mu.Unlock()
	for _, m := range f.parties {
		out = append(out, messages.PartyInfo{Index: m.index, Region: f.region(m.index)})
	}
	return out
}

func (f *fixture) partyStates() []messages.PartyState { return f.states }

// decrypt sends Decrypt and waits until all actors are idle.
func (f *fixture) decrypt(attempt uint32, budget time.Duration) {
	f.send(messages.Decrypt{Requested: f.requested, Attempt: attempt, Budget: budget})
}

func (f *fixture) send(message any) {
	f.system.Root.Send(f.pid, message)
	synctest.Wait()
}

// update changes the fixture while the request may be active.
func (f *fixture) update(change func()) {
	f.mu.Lock()
	defer f.mu.Unlock()
	change()
}

// wait advances the virtual time and waits until all actors are idle.
func (f *fixture) wait(d time.Duration) {
	<-time.After(d)
	synctest.Wait()
}

// settlements returns the Settle messages so far.
func (f *fixture) settlements() []messages.Settle {
	return routedTo[messages.Settle](f, actors.KindSubmitter)
}

// deferrals returns the DecryptDeferred messages so far.
func (f *fixture) deferrals() []messages.DecryptDeferred {
	return routedTo[messages.DecryptDeferred](f, actors.KindDispatch)
}

func routedTo[M any](f *fixture, kind string) (out []M) {
	f.mu.Lock()
	defer f.mu.Unlock()
	for _, message := range f.routed[kind] {
		out = append(out, message.(M))
	}
	return out
}

// blames returns the FactPartyBlamed facts.
func (f *fixture) blames() []messages.Fact {
	f.mu.Lock()
	defer f.mu.Unlock()
	return slices.DeleteFunc(slices.Clone(f.facts),
		func(fact messages.Fact) bool { return fact.Name != messages.FactPartyBlamed })
}

// requestedFrom returns the parties that got requests for shares, or for attestations, from index
// from of sent on.
func (f *fixture) requestedFrom(outcomes bool, from int) []messages.PartyIndex {
	f.mu.Lock()
	defer f.mu.Unlock()
	set := map[messages.PartyIndex]bool{}
	for _, a := range f.sent[from:] {
		if _, is := a.message.(messages.SignOutcomes); is == outcomes {
			set[a.party] = true
		}
	}
	return slices.Sorted(maps.Keys(set))
}

// wantSettled fails unless there were times settlements and the last one opens every valid
// ciphertext.
func (f *fixture) wantSettled(times int) messages.Settle {
	f.t.Helper()
	all := f.settlements()
	if len(all) != times {
		f.t.Fatalf("settled %d times, want %d; deferred %+v", len(all), times, f.deferrals())
	}
	last := all[len(all)-1]
	for i, want := range f.plaintexts {
		o := last.Outcomes[i]
		if o.Status != messages.StatusOpened || !bytes.Equal(o.Plaintext, want) ||
			o.Handle != f.requested.Handles[i] {
			f.t.Errorf("handle %d: status %d, plaintext %q, want %q", i, o.Status, o.Plaintext, want)
		}
	}
	return last
}
