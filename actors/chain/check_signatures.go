package chain

import (
	"errors"

	"kmsgateway/actors"
	"kmsgateway/crypto/bls"
	"kmsgateway/crypto/vetkd"
	"kmsgateway/messages"
)

// claim is one signature of a settlement, ready for verification.
type claim struct {
	requested messages.Requested
	bls.Claim
}

// proofsOf returns the signatures that the contract verifies for a settlement: its attestation, and
// those in its outcomes.
func proofsOf(settle messages.Settle) []actors.SignatureProof {
	proofs := actors.ProofsOf(settle.Outcomes)
	if settle.Attestation != nil {
		proofs = append(proofs, attestationOf(settle))
	}
	return proofs
}

// checkSignatures returns an error for each settlement with a signature that is not by the quorum
// of its request's key. All signatures under one key cost two pairings, plus a search if one is
// invalid.
func (c SubmitterConfig) checkSignatures(batch []messages.Settle) map[messages.RequestID]error {
	invalid := map[messages.RequestID]error{}
	claims := map[messages.KeyID][]claim{}
	masters := map[messages.KeyID]bls.PublicKey{}
	var order []messages.KeyID
	for _, settle := range batch {
		proofs := proofsOf(settle)
		if len(proofs) == 0 {
			continue
		}
		master, items, err := c.claimsOf(settle.Requested, proofs)
		if err != nil {
			invalid[settle.Requested.Request] = err
			continue
		}
		key := settle.Requested.Key
		if _, met := masters[key]; !met {
			masters[key], order = master, append(order, key)
		}
		claims[key] = append(claims[key], items...)
	}
	for _, key := range order {
		c.findInvalid(masters[key], claims[key], invalid)
	}
	return invalid
}

// claimsOf returns a request's master key and the claims of its signatures.
func (c SubmitterConfig) claimsOf(requested messages.Requested, proofs []actors.SignatureProof) (
	master bls.PublicKey, claims []claim, err error,
) {
	info, known := c.Key(requested.Key)
	if !known {
		return master, nil, messages.UnknownKey(requested.Key)
	}
	if master, err = bls.ParsePublicKey(info.Master[:]); err != nil {
		return master, nil, settlementError(requested, messages.CodeMalformedInput,
			"the master key is not a valid point")
	}
	for _, proof := range proofs {
		item, err := proof(master, uint64(requested.Request.Chain), c.Gateway)
		if err != nil {
			return master, nil, settlementError(requested, messages.CodeMalformedInput, err.Error())
		}
		claims = append(claims, claim{requested, item})
	}
	return master, claims, nil
}

// attestationOf returns the attestation of a settlement as a proof.
func attestationOf(settle messages.Settle) actors.SignatureProof {
	return func(master bls.PublicKey, chain uint64, gateway messages.Address) (bls.Claim, error) {
		signature, err := bls.ParseSignature(settle.Attestation[:])
		if err != nil {
			return bls.Claim{}, errors.New("the attestation is not a valid point")
		}
		outcomes := make(vetkd.Outcomes, len(settle.Outcomes))
		for i, outcome := range settle.Outcomes {
			outcomes[i] = vetkd.Outcome{Handle: outcome.Handle,
				Status: uint8(outcome.Status), PlaintextHash: vetkd.Keccak256()}
			if outcome.Status == messages.StatusOpened {
				outcomes[i].PlaintextHash = vetkd.Keccak256(outcome.Plaintext)
			}
		}
		request := settle.Requested.Request
		statement := vetkd.Attestation{ChainID: chain, Gateway: gateway, RequestID: request.Number,
			RequestDigest: request.Digest, KeyID: settle.Requested.Key, OutcomesDigest: outcomes.Digest()}
		derived, err := statement.Derive(master)
		if err != nil {
			return bls.Claim{}, err
		}
		id := statement.ID()
		hash, err := derived.Hash(id[:])
		return bls.Claim{Signature: signature, Hash: hash, Delta: derived.Delta()}, err
	}
}

// findInvalid verifies claims together and, if they fail, in halves, down to the invalid ones.
func (c SubmitterConfig) findInvalid(master bls.PublicKey, claims []claim,
	invalid map[messages.RequestID]error) {
	all := make([]bls.Claim, len(claims))
	for i, item := range claims {
		all[i] = item.Claim
	}
	holds, err := bls.VerifyBatch(c.Rand, master, all)
	switch {
	case holds:
	case err != nil:
		for _, item := range claims {
			invalid[item.requested.Request] = err
		}
	case len(claims) == 1:
		invalid[claims[0].requested.Request] = settlementError(claims[0].requested,
			messages.CodeOutcomeMismatch,
			"a signature is not the quorum's, or is for other outcomes")
	default:
		c.findInvalid(master, claims[:len(claims)/2], invalid)
		c.findInvalid(master, claims[len(claims)/2:], invalid)
	}
}
