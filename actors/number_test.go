package actors_test

import (
	"bytes"
	"crypto/rand"
	"encoding/json"
	"os"
	"testing"

	"kmsgateway/actors"
	"kmsgateway/crypto/bls"
	"kmsgateway/crypto/vetkd"
	"kmsgateway/messages"
)

// drawn are the random numbers that @dfinity/vetkeys has computed. The contracts and the npm package
// are tested against the same file.
type drawn struct {
	Chain               messages.ChainID
	Gateway, App, Owner messages.Address
	MPK                 messages.Hex
	KeyID               messages.KeyID
	Numbers             []struct {
		Salt, ID          messages.Hash
		Handle            messages.Handle
		Signature, Number messages.Hex
	}
}

func noError(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// openVectors returns the vectors, their master key and the outcome of each number.
func openVectors(t *testing.T) (v drawn, master bls.PublicKey, outcomes []messages.HandleOutcome) {
	t.Helper()
	text, err := os.ReadFile("../crypto/vetkd/testdata/numbers.json")
	noError(t, err)
	noError(t, json.Unmarshal(text, &v))
	master, err = bls.ParsePublicKey(v.MPK)
	noError(t, err)
	for _, n := range v.Numbers {
		registered := messages.Registered{Handle: n.Handle, App: v.App, Owner: v.Owner, Salt: n.Salt,
			Key: v.KeyID}
		noError(t, actors.HandleCheck(v.Chain, v.Gateway)(registered))
		hint, err := actors.HintOf(registered)
		noError(t, err)
		purpose, contract := actors.SignerOf(v.Gateway, hint)
		key, err := vetkd.DerivePurpose(master, purpose, vetkd.NewAppID(uint64(v.Chain), contract))
		noError(t, err)
		signature, err := bls.ParseUncompressed([bls.ShareSize]byte(n.Signature))
		noError(t, err)
		outcome, err := actors.Open(hint, actors.IdentityOf(v.Chain, v.Gateway, hint), key, signature, nil)
		noError(t, err)
		outcomes = append(outcomes, outcome)
	}
	return v, master, outcomes
}

// accepts does with an outcome what the leader does before it pays for a settlement.
func (v drawn) accepts(master bls.PublicKey, outcome messages.HandleOutcome) bool {
	proofs := actors.ProofsOf([]messages.HandleOutcome{outcome})
	if !actors.Opens(v.KeyID, outcome) || len(proofs) != 1 {
		return false
	}
	claim, err := proofs[0](master, uint64(v.Chain), v.Gateway)
	if err != nil {
		return false
	}
	valid, err := bls.VerifyBatch(rand.Reader, master, []bls.Claim{claim})
	return err == nil && valid
}

func TestNumbersAreThoseOfTheNpmPackage(t *testing.T) {
	v, master, outcomes := openVectors(t)
	for i, want := range v.Numbers {
		if got := outcomes[i]; got.InputID != want.ID || !bytes.Equal(got.Plaintext, want.Number) ||
			!v.accepts(master, got) {
			t.Errorf("number %d: %+v", i, got)
		}
	}
}

func TestANodeCannotChooseANumber(t *testing.T) {
	v, master, outcomes := openVectors(t)
	other := outcomes[1]
	for name, forge := range map[string]func(*messages.HandleOutcome){
		"another number":            func(o *messages.HandleOutcome) { o.Plaintext = other.Plaintext },
		"a longer one":              func(o *messages.HandleOutcome) { o.Plaintext = append(o.Plaintext, 0) },
		"no point":                  func(o *messages.HandleOutcome) { o.C1[95] ^= 1 },
		"all of another handle":     func(o *messages.HandleOutcome) { handle := o.Handle; *o = other; o.Handle = handle },
		"as if it had a ciphertext": func(o *messages.HandleOutcome) { o.RestHash[0] = 1 },
		"the hash of another signature": func(o *messages.HandleOutcome) {
			key, err := vetkd.DerivePurpose(master, vetkd.PurposeRandom, vetkd.NewAppID(uint64(v.Chain), v.Gateway))
			noError(t, err)
			signature, err := bls.ParseUncompressed(other.C1)
			noError(t, err)
			*o, err = actors.Open(messages.InputHint{Handle: o.Handle}, o.InputID, key, signature, nil)
			noError(t, err)
		},
	} {
		outcome := outcomes[0]
		if forge(&outcome); v.accepts(master, outcome) {
			t.Errorf("%s is accepted", name)
		}
	}
}

// Parties from before numbers take every hint for a secret's. It must not hash to the handle for
// them, so that they refuse, and release no share under the app's key.
func TestAPartyOfAnEarlierVersionRefusesANumber(t *testing.T) {
	v, _, _ := openVectors(t)
	n := v.Numbers[0]
	asSecret := vetkd.Input{ChainID: uint64(v.Chain), Gateway: v.Gateway, App: v.App, Owner: v.Owner,
		Salt: n.Salt}.ID()
	if actors.HashesToHandle(asSecret, v.KeyID, messages.InputHint{Handle: n.Handle}) {
		t.Error("the identity of a secret hashes to the handle of a number")
	}
}
