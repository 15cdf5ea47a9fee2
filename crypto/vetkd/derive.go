package vetkd

import (
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"fmt"
	"io"

	"kmsgateway/crypto/bls"
)

// Domain separators of key derivation, fixed by vetKD.
const (
	appDST     = "ic-vetkd-bls12-381-g2-canister-id"
	contextDST = "ic-vetkd-bls12-381-g2-context"
)

// ErrPurpose is returned for a purpose that is not on the list.
var ErrPurpose = errors.New("unknown purpose")

// Derived is a key derived from a master key: Key = master + Delta*g2. Only Derive and
// DerivePurpose create it; the zero value is no key.
type Derived struct {
	master bls.PublicKey
	key    bls.PublicKey
	delta  bls.Scalar
}

// Key returns the derived public key.
func (d Derived) Key() bls.PublicKey { return d.key }

// Master returns the master key.
func (d Derived) Master() bls.PublicKey { return d.master }

// Delta returns the public scalar that was added to the master key.
func (d Derived) Delta() bls.Scalar { return d.delta }

// Derive derives the key of an application (any bytes) and a context. With an empty context it
// returns the application's key; test vectors need that, the service does not. bls.ErrMalformed if
// master is the zero value.
func Derive(master bls.PublicKey, appID []byte, context string) (Derived, error) {
	if master.IsZero() {
		return Derived{}, bls.ErrMalformed
	}
	delta, key, err := step(master, appID, appDST)
	if err != nil {
		return Derived{}, fmt.Errorf("derive the application's key: %w", err)
	}
	if context != "" {
		var more bls.Scalar
		if more, key, err = step(key, []byte(context), contextDST); err != nil {
			return Derived{}, fmt.Errorf("derive the context's key: %w", err)
		}
		delta = delta.Add(more)
	}
	return Derived{master: master, key: key, delta: delta}, nil
}

// DerivePurpose derives the key of a contract for a purpose. Nodes and parties use no other
// derivation. ErrPurpose if the purpose is not on the list.
func DerivePurpose(master bls.PublicKey, p Purpose, app AppID) (Derived, error) {
	context, ok := p.Context()
	if !ok {
		return Derived{}, fmt.Errorf("%w: %s", ErrPurpose, p)
	}
	return Derive(master, app[:], context)
}

// SubKey derives a context's key from an application's key, for tools that do not have the master
// key. An empty context returns appKey.
func SubKey(appKey bls.PublicKey, context string) (bls.PublicKey, error) {
	if context == "" {
		return appKey, nil
	}
	_, key, err := step(appKey, []byte(context), contextDST)
	return key, err
}

// step derives one level: delta = xmd(lp(compress(k), name)) and the key k + delta*g2.
func step(k bls.PublicKey, name []byte, dst string) (bls.Scalar, bls.PublicKey, error) {
	compressed := k.Bytes()
	delta, err := bls.HashToScalar(lengthPrefixed(compressed[:], name), []byte(dst))
	if err != nil {
		return bls.Scalar{}, bls.PublicKey{}, err
	}
	next, err := k.Tweak(delta)
	return delta, next, err
}

// lengthPrefixed concatenates u64be(len) || bytes of each part, so that different lists of parts
// have different encodings.
func lengthPrefixed(parts ...[]byte) []byte {
	size := 0
	for _, p := range parts {
		size += 8 + len(p)
	}
	out := make([]byte, 0, size)
	for _, p := range parts {
		out = binary.BigEndian.AppendUint64(out, uint64(len(p)))
		out = append(out, p...)
	}
	return out
}

// Hash returns H(dpk, id), the point that parties sign. It takes about 76 us; cache it under
// HashKey. bls.ErrMalformed if d is the zero value.
func (d Derived) Hash(id []byte) (bls.HashPoint, error) { return bls.HashAugmented(d.key, id) }

// SignShare returns a party's share of the signature on id under d: (secret + delta) * H(dpk, id).
// It hashes id itself, so a caller cannot supply a point. rand is used only if bls.ConstantTime is
// false. bls.ErrMalformed if secret or d is the zero value.
func SignShare(rand io.Reader, secret bls.Secret, d Derived, id []byte) (bls.Share, error) {
	h, err := d.Hash(id)
	if err != nil {
		return bls.Share{}, err
	}
	return secret.SignShare(rand, h, d.delta)
}

// CacheKey identifies the arguments of a derivation or hash.
type CacheKey [sha256.Size]byte

// String returns the bytes of k, for caches with string keys.
func (k CacheKey) String() string { return string(k[:]) }

// HashKey returns the cache key of Hash with this identity.
func (d Derived) HashKey(id []byte) CacheKey {
	b := d.key.Bytes()
	return sha256.Sum256(lengthPrefixed([]byte("hash"), b[:], id))
}
