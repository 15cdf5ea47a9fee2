package audit

import (
	"encoding/binary"
	"errors"
	"slices"

	"kmsgateway/messages"
)

// Kinds of leaves in the public log.
const (
	kindPublic byte = 1 // a public release: one label for each identity, and a Statement in the clear
	kindUser   byte = 2 // a release of one identity to a user: its label, and two commitments
	kindIndex  byte = 3 // sizes and roots of the label index, for all leaves before this one
	kindNotice byte = 4 // a Notice, without labels
)

// leafHead is the size of a leaf's kind and number of labels.
const leafHead = 1 + 2

// indexHead is the size of an index leaf's time and number of entries. The commitment to the index
// follows.
const indexHead = 8 + 8

// Label marks one release of one identity in the log. The labels of an identity are numbered, so
// that who can compute them finds all of its releases, and finds that there is no further one.
type Label messages.Hash

// base is what the labels of an identity are computed from.
type base messages.Hash

// publicBase is the base of an identity's public releases. Everybody can compute it.
func publicBase(identity messages.Hash) base {
	return base(hashOf("kmsgateway/audit/public/v1", identity[:]))
}

// userBase is the base of an identity's releases to users. It comes from a unique signature of the
// party (a VRF): only the party can compute it, and it cannot claim another one.
func userBase(signature [48]byte) base {
	return base(hashOf("kmsgateway/audit/user/v1", signature[:]))
}

// label returns the label of an identity's release number k, counted from 0.
func (b base) label(k uint64) Label {
	return Label(hashOf("kmsgateway/audit/label/v1", b[:], binary.BigEndian.AppendUint64(nil, k)))
}

// leaf is an entry of the public log. Its encoding is the kind, the number of labels in two bytes,
// the labels, and the body.
type leaf struct {
	kind   byte
	labels []Label
	body   []byte
}

var errLeaf = errors.New("not a leaf of an audit log")

func (l leaf) encode() []byte {
	b := make([]byte, 0, leafHead+len(l.labels)*len(Label{})+len(l.body))
	b = binary.BigEndian.AppendUint16(append(b, l.kind), uint16(len(l.labels)))
	for _, label := range l.labels {
		b = append(b, label[:]...)
	}
	return append(b, l.body...)
}

func parseLeaf(b []byte) (l leaf, err error) {
	if len(b) < leafHead {
		return l, errLeaf
	}
	labels := int(binary.BigEndian.Uint16(b[1:]))
	body := leafHead + labels*len(Label{})
	isIndex, isRelease := b[0] == kindIndex, b[0] == kindPublic || b[0] == kindUser
	if b[0] < kindPublic || b[0] > kindNotice || isRelease != (labels > 0) || len(b) < body ||
		isIndex && len(b) < body+indexHead {
		return l, errLeaf
	}
	l.kind, l.body = b[0], b[body:]
	for at := leafHead; at < body; at += len(Label{}) {
		l.labels = append(l.labels, Label(b[at:]))
	}
	return l, nil
}

// has reports whether the leaf has a label.
func (l leaf) has(label Label) bool { return slices.Contains(l.labels, label) }
