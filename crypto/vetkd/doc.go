// Package vetkd implements vetKD (ePrint 2023/616): key derivation and identity-based encryption,
// in the wire formats of the npm package @dfinity/vetkeys 0.4.0. The equations are in
// crypto/DESIGN.md.
//
// A quorum signs an identity under a derived key. That signature is the decryption key of the
// identity.
//
//	NewAppID, DerivePurpose      derive a contract's key for a purpose
//	Derive                       the same for any bytes, for test vectors and tools
//	DeriveTime, TimeID           key and identity of what is sealed until a time; see VerifyTime
//	Derived.Hash                 H(dpk, id), the point that parties sign
//	SignShare                    one party's share, from its secret, a derived key and an identity
//	Encrypt, ParseCiphertext     identity-based encryption
//	Decrypt, Opening.Check       decryption, and the check of its result
//	DecryptAndVerify             the key of an identity, from a key encrypted to one user
//	Input.ID, HandleOf, Split    the identity and the handle of a registered ciphertext
//	NumberID, Number             the identity of a random number, and its value
//	Request, Outcomes, Attestation   what a quorum attests
//
// A party must derive the key and hash the identity itself. SignShare therefore takes a Derived,
// which only Derive creates, and an identity, never a point.
//
// Use an identity for one encryption only. Its key opens everything that was ever encrypted to it,
// including ciphertexts that were replaced or never reached the chain.
package vetkd
