package vetkd

import (
	"errors"

	"kmsgateway/crypto/bls"
)

// TimeID returns the identity of a time in Unix seconds: the number as uint256. Unlike other
// identities it is used for many encryptions, which are all meant to open together.
func TimeID(seconds uint64) [32]byte { return uintWord(seconds) }

// DeriveTime returns the key that signs the times of a chain, or with chain 0 those of letters. Its
// contract is the zero address: what is sealed until a time is public then, so a key for each app
// would protect nothing.
func DeriveTime(master bls.PublicKey, chainID uint64) (Derived, error) {
	return DerivePurpose(master, PurposeTime, NewAppID(chainID, Address{}))
}

// VerifyTime parses the key of a time, 48 bytes, and verifies it with two pairings. The error means
// that it is not this key.
func VerifyTime(master bls.PublicKey, chainID, seconds uint64, key []byte) (bls.Signature, error) {
	signature, err := bls.ParseSignature(key)
	if err != nil {
		return bls.Signature{}, err
	}
	derived, err := DeriveTime(master, chainID)
	if err != nil {
		return bls.Signature{}, err
	}
	id := TimeID(seconds)
	if hash, err := derived.Hash(id[:]); err != nil || !bls.Verify(derived.Key(), hash, signature) {
		return bls.Signature{}, errors.New("the signature is not that of the time")
	}
	return signature, nil
}
