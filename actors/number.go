package actors

import (
	"bytes"
	"errors"
	"fmt"

	"kmsgateway/crypto/bls"
	"kmsgateway/crypto/vetkd"
	"kmsgateway/messages"
)

// number is the content of a handle without a ciphertext: the hash of the signature. The outcome
// has the signature in place of c1. All apps share one derived key, which the registry stores.
type number struct{}

func (number) identity(input vetkd.InputID) vetkd.InputID { return vetkd.NumberID(input) }

func (number) signer(gateway, _ messages.Address) (vetkd.Purpose, messages.Address) {
	return vetkd.PurposeRandom, gateway
}

func (number) open(
	o *messages.HandleOutcome, key vetkd.Derived, by bls.Signature, _ []byte,
) (err error) {
	o.Status, o.C1 = messages.StatusOpened, by.Uncompressed()
	o.Plaintext, err = vetkd.Number(key.Key(), o.InputID[:], by)
	return err
}

func (number) opens(key messages.KeyID, o messages.HandleOutcome) bool {
	return len(o.Plaintext) == vetkd.NumberSize &&
		HashesToHandle(o.InputID, key, messages.InputHint{Handle: o.Handle})
}

func (number) proofs(o messages.HandleOutcome) []SignatureProof {
	return []SignatureProof{func(master bls.PublicKey, chain uint64, gateway messages.Address) (
		bls.Claim, error,
	) {
		signature, err := bls.ParseUncompressed(o.C1)
		if err != nil {
			return bls.Claim{}, fmt.Errorf("the signature of number %s: %w", o.Handle, err)
		}
		key, err := vetkd.DerivePurpose(master, vetkd.PurposeRandom, vetkd.NewAppID(chain, gateway))
		if err != nil {
			return bls.Claim{}, err
		}
		value, err := vetkd.Number(key.Key(), o.InputID[:], signature)
		if err != nil || !bytes.Equal(value, o.Plaintext) {
			return bls.Claim{}, errors.Join(err,
				fmt.Errorf("number %s is not the hash of its signature", o.Handle))
		}
		hash, err := key.Hash(o.InputID[:])
		return bls.Claim{Signature: signature, Hash: hash, Delta: key.Delta()}, err
	}}
}
