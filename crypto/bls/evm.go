package bls

import (
	"bytes"
	"slices"

	"github.com/consensys/gnark-crypto/ecc/bls12-381/fp"
)

// Sizes of EIP-2537 encodings: each base-field element is 64 bytes, big-endian, 16 of them zero.
const (
	evmFieldSize = 64
	EVMG1Size    = 2 * evmFieldSize // x, y
	EVMG2Size    = 4 * evmFieldSize // x.c0, x.c1, y.c0, y.c1
)

// EVM returns the point as the precompiles of EIP-2537 take it; unlike the compressed form, x.c0
// comes first.
func (k PublicKey) EVM() (out [EVMG2Size]byte) {
	putField(out[0*evmFieldSize:], &k.p.X.A0)
	putField(out[1*evmFieldSize:], &k.p.X.A1)
	putField(out[2*evmFieldSize:], &k.p.Y.A0)
	putField(out[3*evmFieldSize:], &k.p.Y.A1)
	return out
}

// EVM returns the point as the precompiles of EIP-2537 take it.
func (s Signature) EVM() (out [EVMG1Size]byte) {
	putField(out[:], &s.p.X)
	putField(out[evmFieldSize:], &s.p.Y)
	return out
}

// EVM returns the point as the precompiles of EIP-2537 take it.
func (h HashPoint) EVM() (out [EVMG1Size]byte) { return Signature{p: h.p}.EVM() }

// EVM returns the point as the precompiles of EIP-2537 take it; infinity is all zeros.
func (p Point) EVM() [EVMG1Size]byte { return Signature{p: p.p}.EVM() }

// Uncompressed returns x and y, 48 bytes each. A contract pads them for the precompiles.
func (s Signature) Uncompressed() [ShareSize]byte { return s.p.RawBytes() }

// ParseUncompressed decodes what Uncompressed returns. ErrMalformed for infinity, and for a point
// off the curve or outside the subgroup.
func ParseUncompressed(b [ShareSize]byte) (Signature, error) {
	p, err := decodeShare(b[:])
	if err != nil || !p.IsInSubGroup() {
		return Signature{}, ErrMalformed
	}
	return Signature{p: p}, nil
}

// ParseEVM decodes the 128 bytes of a point of G1 as the precompiles of EIP-2537 take it, infinity
// included. ErrMalformed for any other length, and for a point off the curve or outside the
// subgroup.
func ParseEVM(b []byte) (Point, error) {
	const padding = evmFieldSize - fp.Bytes
	if len(b) != EVMG1Size || !isZero(b[:padding]) || !isZero(b[evmFieldSize:][:padding]) {
		return Point{}, ErrMalformed
	}
	if isZero(b) {
		return Point{}, nil
	}
	p, err := decodeShare(slices.Concat(b[padding:evmFieldSize], b[evmFieldSize+padding:]))
	if err != nil || !p.IsInSubGroup() {
		return Point{}, ErrMalformed
	}
	return Point{p}, nil
}

func isZero(b []byte) bool { return bytes.Count(b, []byte{0}) == len(b) }

func putField(out []byte, e *fp.Element) {
	b := e.Bytes()
	copy(out[evmFieldSize-fp.Bytes:], b[:])
}
