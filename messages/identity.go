package messages

import (
	"bytes"
	"encoding/hex"
	"fmt"
	"strconv"
	"strings"
)

// Sizes of the fixed-width identities, in bytes.
const (
	HashSize     = 32
	AddressSize  = 20
	selectorSize = 4
)

// Hash is a 32-byte digest: keccak-256 of data on the chain, else SHA-256.
type Hash [HashSize]byte

// Address is a 20-byte EVM account or contract address.
type Address [AddressSize]byte

// Selector is the first four bytes of the keccak-256 of a Solidity function signature.
type Selector [selectorSize]byte

// ChainID is the EVM chain id (EIP-155).
type ChainID uint64

// Height is a block number.
type Height uint64

// Handle identifies a registered ciphertext. The contract computes it from identity, key and
// ciphertext: keccak256(abi.encode(inputId, keyId, keccak256(c1), keccak256(c2 || c3), len)).
type Handle [HashSize]byte

// KeyID identifies a master key of the KMS. Resharing does not change it.
type KeyID [HashSize]byte

// KeyEpoch counts the resharings of a key, from 1. Shares of different epochs do not combine.
type KeyEpoch uint32

// PartyIndex is a party's number, from 1. KeyInfo.ShareOf tells which share of a key it holds.
type PartyIndex uint16

// Region is the location of a party or node, such as "eu-west".
type Region string

// BlockRef identifies a block by number and hash. The zero value means no block.
type BlockRef struct {
	Number Height
	Hash   Hash
}

// RequestID identifies a request. Digest is part of it because the same number may be another
// request after a reorganisation. Number is 0 for user requests and tallies.
type RequestID struct {
	Chain  ChainID
	Number uint64
	Digest Hash
}

// IsZero reports whether b is the zero value.
func (b BlockRef) IsZero() bool { return b == BlockRef{} }

// String returns number and hash, "12:0xab..".
func (b BlockRef) String() string {
	var space [maxText]byte
	text := append(strconv.AppendUint(space[:0], uint64(b.Number), 10), ':')
	return string(appendPrefixed(text, b.Hash[:]))
}

// String returns 0x and lower-case hex.
func (h Hash) String() string { return prefixed(h[:]) }

// String returns 0x and lower-case hex.
func (a Address) String() string { return prefixed(a[:]) }

// String returns 0x and lower-case hex.
func (s Selector) String() string { return prefixed(s[:]) }

// String returns 0x and lower-case hex.
func (h Handle) String() string { return prefixed(h[:]) }

// String returns 0x and lower-case hex.
func (k KeyID) String() string { return prefixed(k[:]) }

// ParseKeyID reads the name of a key, or its id as 0x and 64 hex digits. A name has at most 32
// letters, digits, dots, hyphens and underscores. The id is the name itself, padded with zeros:
// bytes32("auction") in Solidity.
func ParseKeyID(text string) (id KeyID, err error) {
	if strings.HasPrefix(text, "0x") {
		return id, id.UnmarshalText([]byte(text))
	}
	if !isKeyName(text) {
		return id, MalformedField("key", "want a name of at most 32 letters, digits, dots, hyphens and "+
			"underscores, or 0x and 64 hex digits")
	}
	copy(id[:], text)
	return id, nil
}

// Name returns the name that ParseKeyID reads as k, "" if it has no name.
func (k KeyID) Name() string {
	name := strings.TrimRight(string(k[:]), "\x00")
	if strings.HasPrefix(name, "0x") || !isKeyName(name) {
		return ""
	}
	return name
}

func isKeyName(text string) bool {
	return text != "" && len(text) <= HashSize && !strings.ContainsFunc(text, func(r rune) bool {
		return (r < 'a' || r > 'z') && (r < 'A' || r > 'Z') && (r < '0' || r > '9') &&
			!strings.ContainsRune(".-_", r)
	})
}

// String returns "party-3".
func (p PartyIndex) String() string { return "party-" + strconv.Itoa(int(p)) }

// IsZero reports whether r is the zero value.
func (r RequestID) IsZero() bool { return r == RequestID{} }

// String returns "chain/number/digest", which ParseRequestID reads. It is also the id of the
// request's virtual actor.
func (r RequestID) String() string {
	var space [maxText]byte
	text := append(strconv.AppendUint(space[:0], uint64(r.Chain), 10), '/')
	text = append(strconv.AppendUint(text, r.Number, 10), '/')
	return string(appendPrefixed(text, r.Digest[:]))
}

// ParseRequestID parses the result of String.
func ParseRequestID(text string) (RequestID, error) {
	first, rest, _ := strings.Cut(text, "/")
	second, digest, found := strings.Cut(rest, "/")
	if !found || strings.Contains(digest, "/") {
		return RequestID{}, MalformedField("request id", "want chain/number/digest")
	}
	chain, err := strconv.ParseUint(first, 10, 64)
	if err != nil {
		return RequestID{}, MalformedField("request id", "chain is not a number")
	}
	number, err := strconv.ParseUint(second, 10, 64)
	if err != nil {
		return RequestID{}, MalformedField("request id", "number is not a number")
	}
	id := RequestID{Chain: ChainID(chain), Number: number}
	return id, id.Digest.UnmarshalText([]byte(digest))
}

// MarshalText returns 0x and lower-case hex.
func (h Hash) MarshalText() ([]byte, error) { return []byte(h.String()), nil }

// UnmarshalText reads exactly 64 hex digits after 0x.
func (h *Hash) UnmarshalText(text []byte) error { return parseFixed("hash", h[:], text) }

// MarshalText returns 0x and lower-case hex.
func (a Address) MarshalText() ([]byte, error) { return []byte(a.String()), nil }

// UnmarshalText reads exactly 40 hex digits after 0x.
func (a *Address) UnmarshalText(text []byte) error { return parseFixed("address", a[:], text) }

// MarshalText returns 0x and lower-case hex.
func (s Selector) MarshalText() ([]byte, error) { return []byte(s.String()), nil }

// UnmarshalText reads exactly 8 hex digits after 0x.
func (s *Selector) UnmarshalText(text []byte) error { return parseFixed("selector", s[:], text) }

// MarshalText returns 0x and lower-case hex.
func (h Handle) MarshalText() ([]byte, error) { return []byte(h.String()), nil }

// UnmarshalText reads exactly 64 hex digits after 0x.
func (h *Handle) UnmarshalText(text []byte) error { return parseFixed("handle", h[:], text) }

// MarshalText returns 0x and lower-case hex.
func (k KeyID) MarshalText() ([]byte, error) { return []byte(k.String()), nil }

// UnmarshalText reads exactly 64 hex digits after 0x.
func (k *KeyID) UnmarshalText(text []byte) error { return parseFixed("key id", k[:], text) }

// MarshalText returns the result of String.
func (r RequestID) MarshalText() ([]byte, error) { return []byte(r.String()), nil }

// UnmarshalText parses like ParseRequestID.
func (r *RequestID) UnmarshalText(text []byte) (err error) {
	*r, err = ParseRequestID(string(text))
	return err
}

// maxText is the size of the longest text of an identity, a RequestID's. It is built on the stack.
const maxText = 2*len("18446744073709551615/") + 2 + 2*HashSize

func prefixed(b []byte) string {
	var space [maxText]byte
	return string(appendPrefixed(space[:0], b))
}

func appendPrefixed(to, b []byte) []byte { return hex.AppendEncode(append(to, "0x"...), b) }

func parseFixed(field string, into, text []byte) error {
	digits, found := bytes.CutPrefix(text, []byte("0x"))
	if !found || len(digits) != hex.EncodedLen(len(into)) {
		return MalformedField(field, fmt.Sprintf("want 0x and %d hex digits", 2*len(into)))
	}
	if _, err := hex.Decode(into, digits); err != nil {
		return MalformedField(field, "not hexadecimal")
	}
	return nil
}
