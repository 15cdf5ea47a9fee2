package actors

import (
	"fmt"

	"kmsgateway/crypto/bls"
	"kmsgateway/crypto/vetkd"
	"kmsgateway/messages"
)

// content is what a handle stands for: a secret that somebody encrypted, or a random number. The
// quorum's signature on an identity opens both, so requests, permits and logs treat them alike. All
// that differs is behind the functions of this file.
type content interface {
	identity(input vetkd.InputID) vetkd.InputID
	signer(gateway, app messages.Address) (vetkd.Purpose, messages.Address)
	open(o *messages.HandleOutcome, key vetkd.Derived, by bls.Signature, ciphertext []byte) error
	opens(key messages.KeyID, o messages.HandleOutcome) bool
	proofs(o messages.HandleOutcome) []SignatureProof
}

// contentOf tells a number from a secret by the hash of its ciphertext, which a number lacks.
func contentOf(restHash messages.Hash) content {
	if restHash == (messages.Hash{}) {
		return number{}
	}
	return secret{}
}

// HandleCheck returns the check for registrations with one gateway contract: the ciphertext has the
// format that the contract accepts, and the registration hashes to its handle. Like the contract,
// it does not check that c1 is a curve point; the KMS parties reject such a ciphertext.
func HandleCheck(chain messages.ChainID, gateway messages.Address) func(messages.Registered) error {
	return func(r messages.Registered) error {
		hint, err := HintOf(r)
		if err == nil && !HashesToHandle(IdentityOf(chain, gateway, hint), r.Key, hint) {
			return messages.MalformedField("ciphertext", "does not hash to the handle")
		}
		return err
	}
}

// HintOf returns what a party needs to recompute the handle of a registration. Without a ciphertext
// its hashes are zero. The error is MALFORMED_INPUT if the ciphertext has another format.
func HintOf(r messages.Registered) (messages.InputHint, error) {
	hint := messages.InputHint{Handle: r.Handle, App: r.App, Owner: r.Owner, Salt: r.Salt}
	size := len(r.Ciphertext)
	if size == 0 {
		return hint, nil
	}
	if !messages.IsCiphertextSize(size) {
		return messages.InputHint{}, messages.MalformedField("ciphertext", fmt.Sprintf(
			"want %d to %d bytes, got %d", messages.CiphertextHead, messages.MaxCiphertext, size))
	}
	c1, rest, err := vetkd.Split(r.Ciphertext)
	if err != nil {
		return messages.InputHint{}, messages.MalformedField("ciphertext", "has another header")
	}
	hint.C1Hash, hint.RestHash = vetkd.Keccak256(c1), vetkd.Keccak256(rest)
	hint.Length = uint32(size - messages.CiphertextHead)
	return hint, nil
}

// IdentityOf returns the identity whose signature opens a handle, computed as the contract does.
func IdentityOf(
	chain messages.ChainID, gateway messages.Address, hint messages.InputHint,
) vetkd.InputID {
	return contentOf(hint.RestHash).identity(vetkd.Input{ChainID: uint64(chain), Gateway: gateway,
		App: hint.App, Owner: hint.Owner, Salt: hint.Salt}.ID())
}

// SignerOf returns the purpose and the contract of the derived key that signs a handle's identity.
func SignerOf(gateway messages.Address, hint messages.InputHint) (vetkd.Purpose, messages.Address) {
	return contentOf(hint.RestHash).signer(gateway, hint.App)
}

// HashesToHandle reports whether a hint and its identity hash to its handle under a key.
func HashesToHandle(id vetkd.InputID, key messages.KeyID, hint messages.InputHint) bool {
	return vetkd.HandleOfParts(id, key, hint.C1Hash, hint.RestHash,
		uint64(hint.Length)) == hint.Handle
}

// Open returns the outcome of a handle from the signature on its identity, which the caller has
// verified under the derived key. The outcome is MALFORMED if a ciphertext does not open.
func Open(
	hint messages.InputHint, id vetkd.InputID, key vetkd.Derived, signature bls.Signature,
	ciphertext []byte,
) (messages.HandleOutcome, error) {
	outcome := messages.HandleOutcome{Handle: hint.Handle, InputID: id}
	err := contentOf(hint.RestHash).open(&outcome, key, signature, ciphertext)
	return outcome, err
}

// Opens reports whether an opened outcome belongs to its handle under a key and, but for the
// signatures that ProofsOf returns, is correct. It takes at most 41 us.
func Opens(key messages.KeyID, outcome messages.HandleOutcome) bool {
	return contentOf(outcome.RestHash).opens(key, outcome)
}

// SignatureProof is a signature in an outcome, which the contract verifies with a pairing. It
// returns what must be verified under the master key, or an error if it cannot prove the outcome.
type SignatureProof func(master bls.PublicKey, chain uint64, gateway messages.Address) (
	bls.Claim, error)

// ProofsOf returns the signatures in outcomes. Each costs a settlement as much as an attestation.
func ProofsOf(outcomes []messages.HandleOutcome) (proofs []SignatureProof) {
	for _, outcome := range outcomes {
		if outcome.Status == messages.StatusOpened {
			proofs = append(proofs, contentOf(outcome.RestHash).proofs(outcome)...)
		}
	}
	return proofs
}
