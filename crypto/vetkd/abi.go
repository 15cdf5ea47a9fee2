package vetkd

import "encoding/binary"

// wordSize is the size in bytes of a word in Solidity's ABI encoding.
const wordSize = 32

type word [wordSize]byte

func uintWord(n uint64) (w word) {
	binary.BigEndian.PutUint64(w[wordSize-8:], n)
	return w
}

func addressWord(a Address) (w word) {
	copy(w[wordSize-len(a):], a[:])
	return w
}

// selectorWord is a bytes4, which the ABI pads on the right.
func selectorWord(s [4]byte) (w word) {
	copy(w[:], s[:])
	return w
}

// abiHash returns keccak256(abi.encode(words)).
func abiHash(words ...word) [32]byte {
	encoded := make([]byte, 0, 8*wordSize) // on the stack; enough for identities and handles
	for _, w := range words {
		encoded = append(encoded, w[:]...)
	}
	return Keccak256(encoded)
}
