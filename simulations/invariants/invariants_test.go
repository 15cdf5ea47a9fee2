package invariants

import (
	"crypto/rand"
	"strings"
	"testing"

	"kmsgateway/crypto/threshold"
	"kmsgateway/crypto/vetkd"
	"kmsgateway/messages"
)

// demoHistory is a history without violations, as the demo records it: one request, admitted,
// opened, attested and ended.
func demoHistory(t *testing.T) History {
	t.Helper()
	dealing, err := threshold.Dealer{Name: "test"}.Deal(rand.Reader, 2, 3)
	if err != nil {
		t.Fatal(err)
	}
	master := dealing.Committee.Master()
	key := messages.KeyInfo{Key: messages.KeyID{7}, Epoch: 1, Parties: 3, Threshold: 2,
		Master: master.Bytes()}
	derived, err := vetkd.DerivePurpose(master, vetkd.PurposeDecrypt, vetkd.NewAppID(1, vetkd.Address{1}))
	if err != nil {
		t.Fatal(err)
	}
	seed, err := vetkd.NewSeed(rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	ciphertext, err := vetkd.Encrypt(derived.Key(), []byte("identity"), seed, []byte("hello"))
	if err != nil {
		t.Fatal(err)
	}
	id := messages.RequestID{Chain: 1, Number: 1, Digest: messages.Hash{9}}
	settlement := Settlement{Request: id, Key: key.Key, Proof: messages.ProofQuorum,
		Outcomes: []messages.HandleOutcome{{Handle: messages.Handle{3}, Status: messages.StatusOpened,
			Seed: seed, Plaintext: []byte("hello"), C1: ciphertext.C1(), RestHash: ciphertext.RestHash()}},
		Lengths: []int{5}}
	history := History{Keys: []messages.KeyInfo{key}, Gateway: messages.Address{2},
		Facts:       []messages.Fact{{Name: messages.FactRequestAdmitted, Request: id}},
		Canonical:   []messages.Requested{{Request: id}},
		Ended:       []messages.Ended{{Request: id, Outcome: messages.OutcomeFulfilled}},
		Settlements: []Settlement{settlement}}
	history.Settlements[0].Attestation = attest(t, dealing, history)
	return history
}

// attest signs the first settlement's outcomes with two of the three shares.
func attest(t *testing.T, dealing threshold.Dealing, h History) [48]byte {
	t.Helper()
	s := h.Settlements[0]
	attestation := vetkd.Attestation{ChainID: 1, Gateway: vetkd.Address(h.Gateway),
		RequestID: s.Request.Number, RequestDigest: s.Request.Digest,
		KeyID: vetkd.KeyID(s.Key), OutcomesDigest: s.Digest()}
	derived, err := attestation.Derive(dealing.Committee.Master())
	if err != nil {
		t.Fatal(err)
	}
	id := attestation.ID()
	var shares []threshold.Share
	for _, own := range dealing.Shares[:2] {
		share, err := vetkd.SignShare(rand.Reader, own.Secret, derived, id[:])
		if err != nil {
			t.Fatal(err)
		}
		shares = append(shares, threshold.Share{Index: own.Index, Point: share})
	}
	coefficients, err := threshold.NewCoefficients([]threshold.Index{1, 2})
	if err != nil {
		t.Fatal(err)
	}
	signature, err := coefficients.Combine(shares)
	if err != nil {
		t.Fatal(err)
	}
	return signature.Bytes()
}

func TestInvariantsHold(t *testing.T) {
	if violations := Violations(demoHistory(t)); len(violations) != 0 {
		t.Errorf("violations: %v", violations)
	}
}

// TestViolationsAreDetected changes one thing at a time and expects a violation of one invariant
// only.
func TestViolationsAreDetected(t *testing.T) {
	good := demoHistory(t)
	for _, row := range []struct {
		name      string
		invariant int
		detail    string
		change    func(*History)
	}{
		{"an admitted request never ends", 1, "never ended", func(h *History) { h.Ended = nil }},
		{"a request of the chain was never seen", 1, "on the chain", func(h *History) {
			h.Canonical = append(h.Canonical, messages.Requested{
				Request: messages.RequestID{Chain: 1, Number: 2}})
		}},
		{"a user's request never ends", 1, "for a user", func(h *History) {
			h.Facts = append(h.Facts, messages.Fact{Name: messages.FactRequestAdmitted,
				Request: messages.RequestID{Chain: 1, Digest: messages.Hash{5}}})
		}},
		{"a user's request ends in two ways", 2, "for its user", func(h *History) {
			for _, outcome := range []messages.Outcome{messages.OutcomeAnswered,
				messages.OutcomeRejected} {
				h.Facts = append(h.Facts, messages.Fact{Name: messages.FactRequestClosed,
					Request: messages.RequestID{Chain: 1, Digest: messages.Hash{5}},
					Detail:  outcome.String()})
			}
		}},
		{"an ending comes twice", 2, "more than once", func(h *History) {
			h.Ended = append(h.Ended, h.Ended[0])
		}},
		{"two requests of one number end", 2, "more than once", func(h *History) {
			h.Ended = append(h.Ended, messages.Ended{
				Request: messages.RequestID{Chain: 1, Number: 1, Digest: messages.Hash{8}}})
		}},
		{"another plaintext", 3, "does not open", func(h *History) {
			h.Settlements[0].Outcomes[0].Plaintext = []byte("hellO")
		}},
		{"another cut of seed and plaintext", 3, "does not open", func(h *History) {
			h.Settlements[0].Lengths[0] = 6
		}},
		{"a registration is unknown", 3, "unknown", func(h *History) {
			h.Settlements[0].Lengths = nil
		}},
		{"no attestation", 3, "quorum", func(h *History) {
			h.Settlements[0].Attestation = [48]byte{}
		}},
		{"an attestation of another request", 3, "quorum", func(h *History) {
			h.Gateway = messages.Address{3}
		}},
		{"a rejection without a quorum", 3, "quorum", func(h *History) {
			h.Settlements[0].Proof = messages.ProofOpening
			h.Settlements[0].Outcomes[0].Status = messages.StatusMalformed
		}},
		{"an unknown key", 3, "quorum", func(h *History) { h.Keys = nil }},
		{"a share of what is not final", 4, "final for it was 8", func(h *History) {
			h.Facts = append(h.Facts, messages.Fact{Name: messages.FactShareReleased, Party: 1,
				Request: h.Canonical[0].Request, Final: 8,
				Block: messages.BlockRef{Number: 9, Hash: messages.Hash{9}}})
		}},
		{"settled for an orphaned block", 5, "no such request", func(h *History) {
			h.Canonical[0].Request.Digest = messages.Hash{1}
			h.Ended = append(h.Ended, messages.Ended{Request: h.Canonical[0].Request})
			h.Ended = h.Ended[1:]
		}},
		{"two results of one epoch", 6, "n1 uses result", func(h *History) {
			second, other := h.Keys[0], h.Keys[0]
			second.Epoch, second.Result = 2, messages.Hash{1}
			other.Epoch, other.Result = 2, messages.Hash{2}
			h.Served = []Served{{Host: "p1", Keys: []messages.KeyInfo{h.Keys[0], second}},
				{Host: "n1", Keys: []messages.KeyInfo{h.Keys[0], other}}}
		}},
		{"another master key", 6, "p1 uses another master key in epoch 2", func(h *History) {
			next := h.Keys[0]
			next.Epoch, next.Master = 2, [96]byte{1}
			h.Served = []Served{{Host: "p1", Keys: []messages.KeyInfo{h.Keys[0]}},
				{Host: "p1", Keys: []messages.KeyInfo{next}}}
		}},
	} {
		t.Run(row.name, func(t *testing.T) {
			history := clone(good)
			row.change(&history)
			violations := Violations(history)
			if len(violations) != 1 || violations[0].Invariant != row.invariant ||
				!strings.Contains(violations[0].String(), row.detail) {
				t.Errorf("violations %v, want invariant %d with %q", violations, row.invariant, row.detail)
			}
		})
	}
}

func clone(h History) History {
	h.Facts = append([]messages.Fact(nil), h.Facts...)
	h.Canonical = append([]messages.Requested(nil), h.Canonical...)
	h.Ended = append([]messages.Ended(nil), h.Ended...)
	h.Settlements = append([]Settlement(nil), h.Settlements...)
	first := &h.Settlements[0]
	first.Outcomes = append([]messages.HandleOutcome(nil), first.Outcomes...)
	first.Lengths = append([]int(nil), first.Lengths...)
	return h
}
