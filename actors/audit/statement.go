package audit

import (
	"crypto/hkdf"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"fmt"

	"github.com/go-json-experiment/json"

	"kmsgateway/messages"
)

// nonceSize is the size of the random part of a commitment, in bytes.
const nonceSize = 16

// Statement says what a party released. In a public leaf it is in the clear, since all of it is on
// the chain. For a user, the leaf has only a commitment to it. Its encoding must not change,
// because leaves are computed again from their entries.
type Statement struct {
	Request   messages.RequestID `json:"request"`
	Handles   []messages.Handle  `json:"handles"`
	Reader    messages.Address   `json:"reader,omitzero"`    // who received it; zero for everybody
	Delegator messages.Address   `json:"delegator,omitzero"` // whose access the reader used
	Block     messages.Height    `json:"block"`              // final block by which the party decided
	Time      int64              `json:"time"`               // of the party's clock, in Unix seconds

	// The release of a time key names that key, and the hash of Block.
	TimeKey   messages.TimeKey `json:"timeKey,omitzero"`
	BlockHash messages.Hash    `json:"blockHash,omitzero"`
}

// encode returns the same as json.Marshal.
func (s *Statement) encode() []byte {
	b := make(jsonText, 0, 160+70*len(s.Handles)).request(s.Request).raw(`,"handles":[`)
	for i := range s.Handles {
		b = b.item(i).hex("", s.Handles[i][:])
	}
	b = b.raw("]")
	if s.Reader != (messages.Address{}) {
		b = b.hex(`,"reader":`, s.Reader[:])
	}
	if s.Delegator != (messages.Address{}) {
		b = b.hex(`,"delegator":`, s.Delegator[:])
	}
	b = b.number(`,"block":`, uint64(s.Block)).time(s.Time).timeKey(s.TimeKey)
	if s.BlockHash != (messages.Hash{}) {
		b = b.hex(`,"blockHash":`, s.BlockHash[:])
	}
	return b.raw("}")
}

func parseStatement(b []byte) (s Statement, err error) {
	if err := json.Unmarshal(b, &s); err != nil {
		return s, fmt.Errorf("read a statement: %w", err)
	}
	return s, nil
}

// unnumbered is a leaf whose labels have no number yet.
type unnumbered struct {
	kind  byte
	bases []base
	body  []byte
}

// nonces derives the random part of each commitment from the party's secret, so that a leaf can be
// computed again from its entry.
type nonces [32]byte

func newNonces(secret []byte) (nonces, error) {
	key, err := hkdf.Key(sha256.New, secret, nil, "kmsgateway/audit/nonces/v1", len(nonces{}))
	if err != nil {
		return nonces{}, err
	}
	return nonces(key), nil
}

// open returns what opens a commitment: nonce and content.
func (n nonces) open(identity messages.Hash, part string, content []byte) []byte {
	mac := hmac.New(sha256.New, n[:])
	mac.Write([]byte(part))
	mac.Write(identity[:])
	mac.Write(content)
	return append(mac.Sum(nil)[:nonceSize], content...)
}

// leavesOf returns the leaves of a release: one for a public release, and one for each identity of
// a release to a user, so that nobody learns which ciphertexts somebody read together. Before a
// public one, a notice may say how many were not logged.
func (n nonces) leavesOf(r Release) (leaves []unnumbered, openings [][]byte, err error) {
	statement := Statement{Request: r.Request, Block: r.Final, Time: r.Time}
	if r.TimeKey != (messages.TimeKey{}) {
		statement.TimeKey, statement.BlockHash = r.TimeKey, r.Block.Hash
	}
	permit, toUser, err := r.User()
	if err != nil {
		return nil, nil, err
	}
	if !toUser {
		public := unnumbered{kind: kindPublic}
		for _, input := range r.Inputs {
			statement.Handles = append(statement.Handles, input.Handle)
			public.bases = append(public.bases, publicBase(input.Identity))
		}
		if public.body = statement.encode(); r.Unlogged == 0 {
			return []unnumbered{public}, [][]byte{nil}, nil
		}
		notice, err := Notice{Unlogged: r.Unlogged}.leaf()
		return []unnumbered{{kind: notice.kind, body: notice.body}, public}, [][]byte{nil, nil}, err
	}
	statement.Reader, statement.Delegator = permit.User, permit.Delegator
	for _, input := range r.Inputs {
		if len(input.Signature) != len([48]byte{}) {
			return nil, nil, errors.New("a release to a user has no signature for its label")
		}
		statement.Handles = []messages.Handle{input.Handle}
		opening := n.open(input.Identity, "statement", statement.encode())
		// The permit has a commitment of its own, because it names all handles that the user requested,
		// also those of other owners.
		ofPermit := n.open(input.Identity, "permit", r.Permit)
		first, second := sha256.Sum256(opening), sha256.Sum256(ofPermit)
		leaves = append(leaves, unnumbered{kind: kindUser,
			bases: []base{userBase([48]byte(input.Signature))}, body: append(first[:], second[:]...)})
		openings = append(openings, opening)
	}
	return leaves, openings, nil
}

// opens returns the statement behind a user's leaf.
func opens(body, opening []byte) (Statement, error) {
	sum := sha256.Sum256(opening)
	if len(opening) < nonceSize || len(body) != 2*len(sum) || [32]byte(body) != sum {
		return Statement{}, errors.New("the opening is not that of the leaf")
	}
	return parseStatement(opening[nonceSize:])
}

// hashOf hashes parts of fixed size under a tag.
func hashOf(tag string, parts ...[]byte) messages.Hash {
	var space [256]byte // for most
	b := append(binary.BigEndian.AppendUint16(space[:0], uint16(len(tag))), tag...)
	for _, part := range parts {
		b = append(b, part...)
	}
	return sha256.Sum256(b)
}
