// Package invariants checks the gateway's invariants over the history of a run: the facts that
// components published, the entries that the ledgers applied, and the canonical chain at the end.
// All lists the invariants; simulations/DESIGN.md explains them. The package imports only messages
// and crypto, so that the demo and the simulator run the same checks. An invariant without evidence
// is reported as not checked, never as held.
package invariants

import (
	"fmt"
	"slices"

	"kmsgateway/crypto/bls"
	"kmsgateway/crypto/vetkd"
	"kmsgateway/messages"
)

// Settlement is the settlement of one request on the canonical chain.
type Settlement struct {
	Request     messages.RequestID
	Key         messages.KeyID
	Proof       messages.Proof
	Outcomes    []messages.HandleOutcome
	Lengths     []int    // registered plaintext lengths in bytes, in the order of Outcomes
	Attestation [48]byte // zero without an attestation
	Total       uint64   // of a tally, which has no outcomes
	Time        uint64   // of its block, in Unix seconds; 0 if it is not recorded
}

// Digest returns the digest of the outcomes that the quorum signs.
func (s Settlement) Digest() messages.Hash {
	var outcomes vetkd.Outcomes
	for _, o := range s.Outcomes {
		outcomes = append(outcomes, vetkd.Outcome{Handle: o.Handle,
			Status: uint8(o.Status), PlaintextHash: vetkd.Keccak256(o.Plaintext)})
	}
	return outcomes.Digest()
}

// oneOutcome checks invariant 2. Outcomes are counted by request number alone: after a reorg, two
// requests with the same number must not both end on the canonical chain. Tallies have no number.
func oneOutcome(h History) []violation {
	ended := make(map[messages.RequestID]int)
	var violations []violation
	for _, end := range h.Ended {
		id := end.Request
		if id.Number > 0 {
			id.Digest = messages.Hash{}
		}
		ended[id]++
		if ended[id] == 2 {
			violations = append(violations, violation{2, end.Request, "ended more than once"})
		}
	}
	return append(append(violations, conflictingUserOutcomes(h)...), notLinearizable(h)...)
}

// settlementsValid checks invariant 3. It verifies every settlement again instead of trusting the
// contract.
func settlementsValid(h History) []violation {
	var violations []violation
	for _, settlement := range h.Settlements {
		if problem := problemOf(h, settlement); problem != "" {
			violations = append(violations, violation{3, settlement.Request, problem})
		}
	}
	return violations
}

// problemOf returns why a settlement is invalid, "" if it is valid.
func problemOf(h History, s Settlement) string {
	attested := s.Proof == messages.ProofQuorum
	if len(s.Lengths) != len(s.Outcomes) {
		return "a registration is unknown"
	}
	for at, outcome := range s.Outcomes {
		if outcome.Status != messages.StatusOpened {
			attested = true
			continue
		}
		if isNumber(outcome) {
			continue // invariant 13
		}
		opening, err := vetkd.NewOpening(outcome.Seed[:], outcome.Plaintext)
		if err != nil || !opening.Check(outcome.C1, s.Lengths[at]) {
			return fmt.Sprintf("the opening of handle %s does not open its c1", outcome.Handle)
		}
	}
	if attested && !quorumSigned(h, s) {
		return "the outcomes are not signed by a quorum"
	}
	return ""
}

// quorumSigned verifies the attestation under the key that the settlement names. It is false if the
// run has no such key.
func quorumSigned(h History, s Settlement) bool {
	master, known := h.master(s.Key)
	signature, err := bls.ParseSignature(s.Attestation[:])
	if !known || err != nil {
		return false
	}
	return vetkd.Attestation{
		ChainID:        uint64(s.Request.Chain),
		Gateway:        h.Gateway,
		RequestID:      s.Request.Number,
		RequestDigest:  s.Request.Digest,
		KeyID:          s.Key,
		OutcomesDigest: s.Digest(),
	}.Verify(master, signature)
}

// master returns the master public key of a key, and whether the run has a valid one.
func (h History) master(key messages.KeyID) (bls.PublicKey, bool) {
	at := slices.IndexFunc(h.Keys, func(k messages.KeyInfo) bool { return k.Key == key })
	if at < 0 {
		return bls.PublicKey{}, false
	}
	master, err := bls.ParsePublicKey(h.Keys[at].Master[:])
	return master, err == nil
}

// requestsCanonical checks invariant 5. It compares whole ids: after a reorg, the digest differs
// between two requests with the same number.
func requestsCanonical(h History) []violation {
	canonical := make(map[messages.RequestID]bool)
	for _, requested := range h.Canonical {
		canonical[requested.Request] = true
	}
	var violations []violation
	for _, settlement := range h.Settlements {
		if !canonical[settlement.Request] {
			violations = append(violations, violation{5, settlement.Request,
				"settled, but the canonical chain holds no such request"})
		}
	}
	return violations
}
