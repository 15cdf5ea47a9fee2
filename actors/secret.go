package actors

import (
	"errors"
	"fmt"

	"kmsgateway/crypto/bls"
	"kmsgateway/crypto/vetkd"
	"kmsgateway/messages"
)

// secret is the content of a handle with a ciphertext. The signature is its decryption key, and the
// seed proves the plaintext.
type secret struct{}

func (secret) identity(input vetkd.InputID) vetkd.InputID { return input }

func (secret) signer(_, app messages.Address) (vetkd.Purpose, messages.Address) {
	return vetkd.PurposeDecrypt, app
}

func (secret) open(
	o *messages.HandleOutcome, _ vetkd.Derived, by bls.Signature, ciphertext []byte,
) error {
	return Decrypt(o, by, ciphertext)
}

// Decrypt sets the status of an outcome, with its opening if the ciphertext opens with the key. An
// opening proves itself, so the key need not be verified; any other status needs a verified one.
func Decrypt(o *messages.HandleOutcome, key bls.Signature, ciphertext []byte) error {
	o.Status = messages.StatusMalformed
	if c1, rest, err := vetkd.Split(ciphertext); err == nil {
		o.C1, o.RestHash = [bls.PublicKeySize]byte(c1), vetkd.Keccak256(rest)
	}
	opening, err := vetkd.DecryptBytes(key, ciphertext)
	if errors.Is(err, vetkd.ErrDoesNotOpen) {
		return nil
	}
	if err != nil {
		return fmt.Errorf("open the ciphertext: %w", err)
	}
	o.Status, o.Seed, o.Plaintext = messages.StatusOpened, opening.Seed(), opening.Plaintext()
	return nil
}

// opens checks seed and plaintext against c1, and c1 and the other fields against the handle.
func (secret) opens(key messages.KeyID, o messages.HandleOutcome) bool {
	length := len(o.Plaintext)
	if length > messages.MaxPlaintext || o.Handle !=
		vetkd.HandleOfParts(o.InputID, key, vetkd.Keccak256(o.C1[:]), o.RestHash, uint64(length)) {
		return false
	}
	opening, err := vetkd.NewOpening(o.Seed[:], o.Plaintext)
	return err == nil && opening.Check(o.C1, length)
}

func (secret) proofs(messages.HandleOutcome) []SignatureProof { return nil }
