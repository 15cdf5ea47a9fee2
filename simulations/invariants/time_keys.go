package invariants

import (
	"fmt"
	"slices"

	"kmsgateway/crypto/bls"
	"kmsgateway/crypto/vetkd"
	"kmsgateway/messages"
)

// TimeKey is the key of a minute that a reader has waited for.
type TimeKey struct {
	Name  messages.TimeKey
	Key   [48]byte     // as a node gave it to the reader; zero if none did
	Early []EarlyShare // that parties gave to anybody before the true time
}

// EarlyShare names a share of a time key.
type EarlyShare struct {
	Party messages.PartyIndex
	Epoch messages.KeyEpoch
}

// timeKeysOnTime checks invariant 14. A party whose two clocks are both ahead signs early, so only
// a quorum of one epoch is a violation.
func timeKeysOnTime(h History) (violations []violation) {
	for _, k := range h.TimeKeys {
		at := slices.IndexFunc(h.Keys, func(key messages.KeyInfo) bool { return key.Key == k.Name.Key })
		var problem string
		switch missing := k.Key == [48]byte{}; {
		case at < 0:
			problem = "is of an unknown key"
		case k.mostEarly() >= h.Keys[at].Threshold:
			problem = fmt.Sprintf("was signed by %d parties before its time", k.mostEarly())
		case missing && !h.Healed.IsZero():
			problem = "never came"
		case !missing && !k.verifies(h.Keys[at]):
			problem = "is false"
		default:
			continue
		}
		violations = append(violations, violation{Invariant: 14, Detail: k.Name.String() + " " + problem})
	}
	return violations
}

// mostEarly returns the largest number of parties that signed early in one epoch.
func (k TimeKey) mostEarly() (most int) {
	seen, parties := map[EarlyShare]bool{}, map[messages.KeyEpoch]int{}
	for _, share := range k.Early {
		if !seen[share] {
			seen[share] = true
			parties[share.Epoch]++
			most = max(most, parties[share.Epoch])
		}
	}
	return most
}

func (k TimeKey) verifies(key messages.KeyInfo) bool {
	master, err := bls.ParsePublicKey(key.Master[:])
	if err == nil {
		_, err = vetkd.VerifyTime(master, uint64(k.Name.Chain), k.Name.Time, k.Key[:])
	}
	return err == nil
}
