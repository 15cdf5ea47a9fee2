package invariants

import (
	"bytes"
	"fmt"

	"kmsgateway/crypto/bls"
	"kmsgateway/crypto/vetkd"
	"kmsgateway/messages"
)

// isNumber reports whether an opened outcome is that of a random number, which has no ciphertext.
func isNumber(o messages.HandleOutcome) bool { return o.RestHash == messages.Hash{} }

// oneNumber checks invariant 13: all settlements of a handle have the same number, and that is the
// one which the master key gives it, whichever parties and epoch have signed.
func oneNumber(h History) (violations []violation) {
	first := map[messages.Handle][]byte{}
	for _, s := range h.Settlements {
		for _, o := range s.Outcomes {
			if o.Status != messages.StatusOpened || !isNumber(o) {
				continue
			}
			earlier, settled := first[o.Handle]
			switch {
			case settled && !bytes.Equal(earlier, o.Plaintext):
				violations = append(violations, violation{13, s.Request,
					fmt.Sprintf("handle %s had another number before", o.Handle)})
			case !keyGives(h, s, o):
				violations = append(violations, violation{13, s.Request,
					fmt.Sprintf("the key does not give handle %s this number", o.Handle)})
			default:
				first[o.Handle] = o.Plaintext
			}
		}
	}
	return violations
}

// keyGives reports whether a number is the hash of the key's signature on its handle's identity.
func keyGives(h History, s Settlement, o messages.HandleOutcome) bool {
	master, known := h.master(s.Key)
	signature, err := bls.ParseUncompressed(o.C1)
	if !known || err != nil ||
		o.Handle != vetkd.HandleOfParts(o.InputID, s.Key, [32]byte{}, [32]byte{}, 0) {
		return false
	}
	derived, err := vetkd.DerivePurpose(master, vetkd.PurposeRandom,
		vetkd.NewAppID(uint64(s.Request.Chain), h.Gateway))
	if err != nil {
		return false
	}
	hash, err := derived.Hash(o.InputID[:])
	if err != nil || !bls.Verify(derived.Key(), hash, signature) {
		return false
	}
	number, err := vetkd.Number(derived.Key(), o.InputID[:], signature)
	return err == nil && bytes.Equal(number, o.Plaintext)
}
