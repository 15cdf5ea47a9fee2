package vetkd

import (
	"crypto/hkdf"
	"crypto/sha256"
	"fmt"

	"kmsgateway/crypto/bls"
)

// NumberSize is the length of a random number in bytes.
const NumberSize = 32

// NumberID returns the identity of the random number that was drawn for an input:
// keccak256(abi.encode(keccak256("kmsgateway/number/v1"), input)). No ciphertext has this identity.
func NumberID(input InputID) InputID {
	return abiHash(Keccak256([]byte("kmsgateway/number/v1")), input)
}

// Number returns the random number of an identity: the hash of its signature under dpk, as
// VrfOutput of @dfinity/vetkeys computes it. The caller must verify the signature. Only one is
// valid, so the signers cannot choose the number.
func Number(dpk bls.PublicKey, id []byte, signature bls.Signature) ([]byte, error) {
	point, key := signature.Bytes(), dpk.Bytes()
	number, err := hkdf.Key(sha256.New, lengthPrefixed(point[:], key[:], id), nil,
		"ic-vetkd-bls12-381-g2-vrf", NumberSize)
	if err != nil {
		return nil, fmt.Errorf("hash the signature: %w", err)
	}
	return number, nil
}
