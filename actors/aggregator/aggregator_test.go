package aggregator_test

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/asynkron/protoactor-go/actor"

	"kmsgateway/actors/aggregator"
	"kmsgateway/crypto/bls"
	"kmsgateway/crypto/threshold"
	"kmsgateway/messages"
)

type parties = []messages.PartyIndex

// quorum picks k of n parties at random.
func quorum(picks *rand.Rand, k, n int) (out parties) {
	for _, i := range picks.Perm(n)[:k] {
		out = append(out, messages.PartyIndex(i+1))
	}
	return out
}

func TestAnyQuorumDecrypts(t *testing.T) {
	for _, c := range []struct{ k, n, inputs int }{{2, 3, 1}, {2, 3, 16}, {9, 13, 2}} {
		t.Run(fmt.Sprintf("%d of %d, %d inputs", c.k, c.n, c.inputs), func(t *testing.T) {
			s := newTestAggregator(t, c.k, c.n, plainDeriver{}).run()
			picks := rand.New(rand.NewPCG(1, uint64(c.n)))
			var inputs []testCiphertext
			for i := range c.inputs {
				// The first is empty, the last has the maximum length.
				inputs = append(inputs, s.encrypt(byte(i+1), strings.Repeat("x", i*1024/15)))
			}
			var keys [][48]byte
			for range 4 {
				req := s.combine(quorum(picks, c.k, c.n), inputs...)
				opened := call[messages.Opened](s, req)
				if opened.Request != req.Request || opened.Took <= 0 {
					t.Errorf("request %v, took %s", opened.Request, opened.Took)
				}
				for i, in := range inputs {
					o := opened.Outcomes[i]
					if o.Status != messages.StatusOpened || !bytes.Equal(o.Plaintext, in.text) ||
						o.Seed != in.seed || o.InputID != in.id || o.Handle != req.Inputs[i].Hint.Handle ||
						!bytes.Equal(o.C1[:], in.raw[8:104]) {
						t.Errorf("outcome %d: %+v", i, o)
					}
					s.wantKey(in, opened.Keys[i])
				}
				if keys != nil && !slices.Equal(keys, opened.Keys) {
					t.Error("two quorums gave different keys")
				}
				keys = opened.Keys
			}
			s.mu.Lock()
			defer s.mu.Unlock()
			if f := s.facts[0]; len(s.facts) != 4 || f.Name != messages.FactRequestOpened || f.Took <= 0 {
				t.Errorf("facts %+v", s.facts)
			}
		})
	}
}

func TestAllInvalidSharesAreBlamedInOneReply(t *testing.T) {
	type forgery struct {
		input int
		party int // position within the quorum
		how   string
	}
	// Of the coefficients of parties 1 to 9 only the last is not a multiple of 3, so the torsion of
	// all others cancels in the sum.
	for name, c := range map[string]struct {
		forgeries []forgery
		want      parties
	}{
		"not a point":   {[]forgery{{0, 1, "garbage"}}, parties{2}},
		"infinity":      {[]forgery{{0, 1, "infinity"}}, parties{2}},
		"torsion":       {[]forgery{{0, 8, "torsion"}}, parties{9}},
		"a wrong point": {[]forgery{{1, 8, "wrong"}}, parties{9}},
		"four in one input": {[]forgery{{0, 0, "wrong"}, {0, 3, "torsion"}, {0, 5, "wrong"},
			{0, 8, "garbage"}}, parties{1, 4, 6, 9}},
		"one in each input":            {[]forgery{{0, 2, "garbage"}, {1, 3, "wrong"}}, parties{3, 4}},
		"one party twice":              {[]forgery{{0, 2, "wrong"}, {1, 2, "wrong"}}, parties{3}},
		"two that cancel in plain sum": {[]forgery{{0, 1, "plus"}, {0, 2, "minus"}}, parties{2, 3}},
	} {
		t.Run(name, func(t *testing.T) {
			s := newTestAggregator(t, 9, 13, plainDeriver{}).run()
			req := s.combine(parties{1, 2, 3, 4, 5, 6, 7, 8, 9}, s.encrypt(1, "one"), s.encrypt(2, "two"))
			for _, l := range c.forgeries {
				share := &req.Inputs[l.input].Shares[l.party]
				g := generator()
				switch l.how {
				case "garbage":
					share[95] ^= 1
				case "infinity":
					*share = [96]byte{0x40}
				case "torsion":
					*share = addPoint(*share, torsion())
				case "minus":
					*share = addPoint(*share, *g.Neg(&g))
				default:
					*share = addPoint(*share, g)
				}
			}
			blamed := call[messages.Blamed](s, req)
			if !slices.Equal(blamed.Parties, c.want) || blamed.Request != req.Request {
				t.Errorf("blamed %v, want %v", blamed.Parties, c.want)
			}
		})
	}
}

// The torsion point in party 1's share is multiplied by nine and cancels, so the key is correct.
func TestTorsionThatCancelsIsHarmless(t *testing.T) {
	s := newTestAggregator(t, 9, 13, plainDeriver{}).run()
	c := s.encrypt(1, "text")
	req := s.combine(parties{1, 2, 3, 4, 5, 6, 7, 8, 9}, c)
	req.Inputs[0].Shares[0] = addPoint(req.Inputs[0].Shares[0], torsion())
	s.wantKey(c, call[messages.Opened](s, req).Keys[0])
}

// Every share is valid by its public share, but they do not combine to a key of the master key. The
// published KeyInfo is inconsistent.
func TestInconsistentKeyBlamesNoParty(t *testing.T) {
	s := newTestAggregator(t, 2, 3, plainDeriver{}).run()
	s.key.Master = base()
	gatewayErr := call[*messages.GatewayError](s, s.combine(parties{1, 3}, s.encrypt(1, "text")))
	if !errors.Is(gatewayErr, threshold.ErrInconsistent) {
		t.Errorf("error %v", gatewayErr)
	}
}

func TestMalformedCiphertextBlamesNoParty(t *testing.T) {
	for name, change := range map[string]func([]byte){
		"corrupt c2":                     func(raw []byte) { raw[104] ^= 1 },
		"corrupt c3":                     func(raw []byte) { raw[136] ^= 1 },
		"another header":                 func(raw []byte) { raw[7]++ },
		"c1 is not a point":              func(raw []byte) { clear(raw[9:104]) },
		"c1 is infinity":                 func(raw []byte) { clear(raw[8:104]); raw[8] = 0xc0 },
		"valid c1 of another ciphertext": func(raw []byte) { c1 := base(); copy(raw[8:104], c1[:]) },
	} {
		t.Run(name, func(t *testing.T) {
			s := newTestAggregator(t, 2, 3, plainDeriver{}).run()
			good, bad := s.encrypt(1, "intact"), s.encrypt(2, "spoiled")
			change(bad.raw)
			opened := call[messages.Opened](s, s.combine(parties{3, 1}, good, bad))
			if opened.Outcomes[0].Status != messages.StatusOpened {
				t.Error("the valid ciphertext does not open")
			}
			o := opened.Outcomes[1]
			if o.Status != messages.StatusMalformed || o.Seed != [32]byte{} || o.Plaintext != nil {
				t.Errorf("outcome %+v", o)
			}
			s.wantKey(bad, opened.Keys[1])

			forged := s.combine(parties{3, 1}, good, bad)
			forged.Inputs[1].Shares[0] = addPoint(forged.Inputs[1].Shares[0], generator())
			if blamed := call[messages.Blamed](s, forged); !slices.Equal(blamed.Parties, parties{3}) {
				t.Errorf("blamed %v", blamed.Parties)
			}
		})
	}
}

// base returns g2, compressed: a valid c1 whose discrete logarithm is 1.
func base() [96]byte {
	c1, err := bls.TimesBase(bls.ScalarFromUint64(1))
	if err != nil {
		panic(err)
	}
	return c1.Bytes()
}

// The encryptor holds party 1's share and made the ciphertext open with the key that its invalid
// share gives. Decryption succeeds; verification finds the invalid share.
func TestProveDetectsARiggedCiphertext(t *testing.T) {
	s := newTestAggregator(t, 2, 3, plainDeriver{}).run()
	signers := parties{1, 2}
	honest := s.combine(signers, s.encrypt(1, "rigged"))
	shares := slices.Clone(honest.Inputs[0].Shares)
	shares[0] = addPoint(shares[0], generator())
	rigged := s.rigCiphertext(s.encrypt(1, "rigged"), signers, shares)

	req := s.combine(signers, rigged)
	req.Inputs[0].Shares = shares
	first := call[messages.Opened](s, req)
	if first.Outcomes[0].Status != messages.StatusOpened {
		t.Fatalf("the rigged ciphertext does not open: %+v", first.Outcomes[0])
	}
	req.Prove = true
	if blamed := call[messages.Blamed](s, req); !slices.Equal(blamed.Parties, parties{1}) {
		t.Errorf("blamed %v", blamed.Parties)
	}
	req = s.combine(parties{2, 3}, rigged)
	req.Prove = true
	last := call[messages.Opened](s, req)
	if last.Outcomes[0].Status != messages.StatusMalformed {
		t.Errorf("status %d, want malformed", last.Outcomes[0].Status)
	}
	s.wantKey(rigged, last.Keys[0])
}

// A repeated request gets the same reply from the cache. Keys that were not verified before are
// verified when Prove asks for it.
func TestResultIsCachedUntilTheRequestEnds(t *testing.T) {
	s := newTestAggregator(t, 2, 3, plainDeriver{}).run()
	req := s.combine(parties{1, 3}, s.encrypt(1, "one"), s.encrypt(2, "two"))
	first := call[messages.Opened](s, req)
	want := func(opened int, when string) {
		t.Helper()
		again := call[messages.Opened](s, req)
		if !slices.EqualFunc(again.Outcomes, first.Outcomes, sameOutcome) ||
			!slices.Equal(again.Keys, first.Keys) {
			t.Errorf("%s: %+v", when, again)
		}
		s.mu.Lock()
		defer s.mu.Unlock()
		if len(s.facts) != opened {
			t.Errorf("%s: opened %d times, want %d", when, len(s.facts), opened)
		}
	}
	want(1, "repeated")
	req.Prove = true
	want(2, "with Prove")
	want(2, "with Prove, repeated")
	req.Prove = false
	want(2, "without Prove, verified before")
	s.system.Root.Send(s.pid, messages.Closed{Request: req.Request})
	want(3, "ended")
}

// Handles that were forbidden at the first request may be allowed later.
func TestCachedResultServesOnlyTheSameHandles(t *testing.T) {
	s := newTestAggregator(t, 2, 3, plainDeriver{}).run()
	req := s.combine(parties{1, 3}, s.encrypt(1, "one"), s.encrypt(2, "two"))
	all := req.Inputs
	for _, allowed := range [][]messages.CombineInput{all[1:], all[:1], all} {
		req.Inputs = allowed
		opened := call[messages.Opened](s, req)
		if !slices.EqualFunc(opened.Outcomes, allowed,
			func(o messages.HandleOutcome, in messages.CombineInput) bool {
				return o.Handle == in.Hint.Handle
			}) {
			t.Errorf("request for %d handles: %+v", len(allowed), opened.Outcomes)
		}
	}
}

func sameOutcome(a, b messages.HandleOutcome) bool {
	return a.Handle == b.Handle && a.Status == b.Status && a.Seed == b.Seed &&
		bytes.Equal(a.Plaintext, b.Plaintext)
}

// Many requests of several apps are verified in one batch with one invalid share.
func TestInvalidShareInABatchAffectsOnlyItsRequest(t *testing.T) {
	open := make(chan struct{})
	s := newTestAggregator(t, 2, 3, plainDeriver{hook: func() { <-open }}).run()
	var requests []any
	for i := range 20 {
		req := s.combine(parties{1, 3}, s.encrypt(byte(2*i), "one"), s.encrypt(byte(2*i+1), "two"))
		req.Prove = true
		if i == 13 {
			req.Inputs[1].Shares[0] = addPoint(req.Inputs[1].Shares[0], generator())
		}
		requests = append(requests, req, s.attestation(uint64(i+1), parties{1, 3}))
	}
	replies := s.callAll(requests)
	close(open)
	for i, reply := range replies {
		switch reply := reply().(type) {
		case messages.Opened:
			if i%2 != 0 || i == 26 || reply.Outcomes[1].Status != messages.StatusOpened {
				t.Errorf("%d: %+v", i, reply)
			}
		case messages.Attested:
			if i%2 != 1 {
				t.Errorf("%d: attested", i)
			}
		case messages.Blamed:
			if i != 26 || !slices.Equal(reply.Parties, parties{1}) {
				t.Errorf("%d: blamed %v", i, reply.Parties)
			}
		default:
			t.Errorf("%d: %v", i, reply)
		}
	}
}

func TestInvalidRequestsReturnErrors(t *testing.T) {
	for name, change := range map[string]func(*messages.Combine){
		"too few parties": func(req *messages.Combine) { req.Parties = req.Parties[:1] },
		"index zero":      func(req *messages.Combine) { req.Parties[0] = 0 },
		"a party twice":   func(req *messages.Combine) { req.Parties[0] = req.Parties[1] },
		"no such party":   func(req *messages.Combine) { req.Parties[0] = 4 },
		"no inputs":       func(req *messages.Combine) { req.Inputs = nil },
		"too many inputs": func(req *messages.Combine) {
			req.Inputs = make([]messages.CombineInput,
				17)
		},
		"a share is missing": func(req *messages.Combine) {
			req.Inputs[0].Shares = req.Inputs[0].Shares[:1]
		},
		"short ciphertext": func(req *messages.Combine) { req.Inputs[0].Ciphertext = []byte("IC IBE") },
		"no master key": func(req *messages.Combine) {
			req.Inputs[0].Ciphertext[104] ^= 1
			req.Key.Master = [96]byte{}
		},
		"no public shares": func(req *messages.Combine) {
			req.Inputs[0].Shares[0][0] ^= 1
			req.Key.Shares[2] = [96]byte{}
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := newTestAggregator(t, 2, 3, plainDeriver{}).run()
			req := s.combine(parties{1, 3}, s.encrypt(1, "text"))
			change(&req)
			gatewayErr := call[*messages.GatewayError](s, req)
			if gatewayErr.Code != messages.CodeInternal || gatewayErr.Request != req.Request ||
				gatewayErr.Cause == nil {
				t.Errorf("error %v", gatewayErr)
			}
		})
	}
}

func TestPanicIsReturnedAsError(t *testing.T) {
	panics := true
	s := newTestAggregator(t, 2, 3, plainDeriver{hook: func() {
		if panics {
			panic("a bug")
		}
	}}).run()
	req := s.combine(parties{1, 3}, s.encrypt(1, "text"))
	for _, msg := range []any{req, s.attestation(1, parties{1, 3})} {
		if gatewayErr := call[*messages.GatewayError](s, msg); gatewayErr.Code != messages.CodeInternal ||
			!strings.Contains(gatewayErr.Error(), "a bug") {
			t.Errorf("error %v", gatewayErr)
		}
	}
	panics = false
	call[messages.Opened](s, req)
}

func TestQueueIsBounded(t *testing.T) {
	open, busy := make(chan struct{}), make(chan struct{}, 8)
	s := newTestAggregator(t, 2, 3, plainDeriver{hook: func() { busy <- struct{}{}; <-open }}).run()
	req := s.combine(parties{1, 3}, s.encrypt(1, "text"))
	var futures []*actor.Future
	send := func() {
		futures = append(futures, s.system.Root.RequestFuture(s.pid, req, time.Minute))
	}
	for range 2 { // one for each worker
		send()
		<-busy
	}
	if s.queued.Load() {
		t.Error("it asks for more processors while each request has a worker")
	}
	req.Parties = nil // these fail quickly
	for range aggregator.QueueLength + 1 {
		send()
	}
	reply, err := futures[len(futures)-1].Result()
	if gatewayErr, ok := reply.(*messages.GatewayError); err != nil || !ok ||
		gatewayErr.Code != messages.CodeOverloaded || gatewayErr.Request != req.Request {
		t.Fatalf("reply %v, %v", reply, err)
	}
	if h := s.aggregator.Health(); h.Grade != messages.Degraded {
		t.Errorf("health %+v with a full queue", h)
	}
	if !s.queued.Load() {
		t.Error("it does not ask for more processors with a full queue")
	}
	close(open)
	for _, f := range futures {
		if _, err := f.Result(); err != nil {
			t.Fatal(err)
		}
	}
	if h := s.aggregator.Health(); h.Grade != messages.Healthy {
		t.Errorf("health %+v with an empty queue", h)
	}
}

func TestStopEndsTheWorkers(t *testing.T) {
	s := newTestAggregator(t, 2, 3, plainDeriver{}).run()
	call[messages.Opened](s, s.combine(parties{1, 3}, s.encrypt(1, "text")))
	if err := s.system.Root.StopFuture(s.pid).Wait(); err != nil {
		t.Fatal(err)
	}
	if h := s.aggregator.Health(); h.Grade != messages.Down {
		t.Errorf("health %+v after the stop", h)
	}
}

func TestConfigIsValidated(t *testing.T) {
	_, err := aggregator.New(aggregator.Config{})
	var gatewayError *messages.GatewayError
	if !errors.As(err, &gatewayError) || gatewayError.Field != "aggregator.derive" {
		t.Errorf("got %v", err)
	}
	good := newTestAggregator(t, 2, 3, plainDeriver{})
	_, err = aggregator.New(aggregator.Config{Derive: plainDeriver{}, Gateway: gateway, Workers: -1,
		Clock: time.Now, Rand: good.random, Publish: func(context.Context, messages.Fact) {}})
	if !errors.As(err, &gatewayError) || gatewayError.Field != "aggregator.workers" {
		t.Errorf("got %v", err)
	}
}
