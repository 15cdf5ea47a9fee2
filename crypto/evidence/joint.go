package evidence

import (
	"crypto/ed25519"
	"crypto/sha256"
	"math/bits"
	"slices"

	"github.com/transparency-dev/merkle/proof"
	"github.com/transparency-dev/merkle/rfc6962"
)

// jointDomain separates joint signatures from those of single answers.
const jointDomain = "kmsgateway/evidence/joint/v1"

const (
	// MaxJoint is the number of answers that one signature covers at most. Their paths have 4 hashes.
	MaxJoint = 16
	// jointHead is the size of a joint signature without its path.
	jointHead = ed25519.SignatureSize + 2
)

// SignJointly signs answers with one Ed25519 signature for every MaxJoint of them. It returns a
// signature for each answer, which proves this answer without the others.
//
// The key signs the number of answers and the root of the Merkle tree over their digests (RFC 6962,
// section 2.1). An answer's signature is that one (64 bytes), the answer's index (1), the number of
// answers (1), and the answer's path (32 each, from the leaf up). A single answer is signed as by
// Answer.Sign.
func SignJointly(answers []Answer, identity ed25519.PrivateKey) [][]byte {
	signatures := make([][]byte, 0, len(answers))
	for group := range slices.Chunk(answers, MaxJoint) {
		if len(group) == 1 {
			signatures = append(signatures, group[0].Sign(identity))
			continue
		}
		joint, size := make([][]byte, len(group)), byte(len(group))
		for i := range joint {
			joint[i] = make([]byte, jointHead, jointHead+sha256.Size*bits.Len8(size-1))
			joint[i][jointHead-2], joint[i][jointHead-1] = byte(i), size
		}
		signature := ed25519.Sign(identity, jointDigest(size, appendPaths(joint, group)))
		for _, one := range joint {
			copy(one, signature)
		}
		signatures = append(signatures, joint...)
	}
	return signatures
}

// appendPaths appends the path of each answer to its signature, and returns the root of their tree.
func appendPaths(signatures [][]byte, answers []Answer) (root []byte) {
	if len(answers) == 1 {
		return answers[0].leaf()
	}
	split := 1 << (bits.Len(uint(len(answers)-1)) - 1) // the largest power of two below their number
	left := appendPaths(signatures[:split], answers[:split])
	right := appendPaths(signatures[split:], answers[split:])
	for i := range signatures {
		sibling := right
		if i >= split {
			sibling = left
		}
		signatures[i] = append(signatures[i], sibling...)
	}
	return rfc6962.DefaultHasher.HashChildren(left, right)
}

func (a Answer) leaf() []byte {
	digest := a.Digest()
	return rfc6962.DefaultHasher.HashLeaf(digest[:])
}

// jointDigest returns what the identity key signs for a tree. It covers the size, because one path
// fits trees of several sizes: a file could be changed unnoticed.
func jointDigest(size byte, root []byte) []byte {
	signed := appendNumber(appendVariable(nil, []byte(jointDomain)), uint64(size))
	digest := sha256.Sum256(append(signed, root...))
	return digest[:]
}

// IsJoint reports whether a signature covers several answers. Nodes of older versions refuse it.
func IsJoint(signature []byte) bool { return len(signature) > ed25519.SignatureSize }

// signedJointly is Signed for a joint signature.
func (e Evidence) signedJointly() bool {
	if len(e.Signature) < jointHead || (len(e.Signature)-jointHead)%sha256.Size != 0 {
		return false
	}
	index, size := e.Signature[jointHead-2], e.Signature[jointHead-1]
	path := slices.Collect(slices.Chunk(e.Signature[jointHead:], sha256.Size))
	root, err := proof.RootFromInclusionProof(rfc6962.DefaultHasher, uint64(index), uint64(size),
		e.leaf(), path)
	return err == nil &&
		ed25519.Verify(e.Identity, jointDigest(size, root), e.Signature[:ed25519.SignatureSize])
}
