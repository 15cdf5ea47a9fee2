package vetkd

import "kmsgateway/crypto/bls"

// TimeID returns the identity of a time in Unix seconds: the number as uint256. Unlike other
// identities it is used for many encryptions, which are all meant to open together.
func TimeID(seconds uint64) [32]byte { return uintWord(seconds) }

// DeriveTime returns the key that signs the times of a chain, or with chain 0 those of letters. Its
// contract is the zero address: what is sealed until a time is public then, so a key for each app
// would protect nothing.
func DeriveTime(master bls.PublicKey, chainID uint64) (Derived, error) {
	return DerivePurpose(master, PurposeTime, NewAppID(chainID, Address{}))
}
