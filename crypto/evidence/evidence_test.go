package evidence_test

import (
	"bytes"
	"crypto/ed25519"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"math/rand/v2"
	"slices"
	"testing"

	"kmsgateway/crypto/bls"
	"kmsgateway/crypto/evidence"
	"kmsgateway/crypto/tally"
	"kmsgateway/crypto/threshold"
	"kmsgateway/crypto/vetkd"
)

// party is a party with its identity key and its share of a key.
type party struct {
	identity ed25519.PrivateKey
	secret   bls.Secret
	random   *rand.ChaCha8
}

func must[T any](t *testing.T) func(T, error) T {
	return func(value T, err error) T {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
		return value
	}
}

// honest returns party 2 of 3, and its correct answer for two identities. With to it is encrypted.
func honest(t *testing.T, to bls.TransportKey) (party, evidence.Answer) {
	t.Helper()
	random := rand.NewChaCha8([32]byte{1})
	dealing := must[threshold.Dealing](t)(threshold.Dealer{Name: "test"}.Deal(random, 2, 3))
	public, _ := dealing.Committee.PublicShare(2)
	p := party{identity: ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize)),
		secret: dealing.Shares[1].Secret, random: random}
	a := evidence.Answer{Chain: 1337, Number: 7, Request: [32]byte{8}, Party: 2, KeyID: [32]byte{9},
		Epoch: 1, Master: dealing.Committee.Master().Bytes(), Public: public.Bytes(),
		Purpose: vetkd.PurposeDecrypt}
	if !to.IsZero() {
		a.To = to.Bytes()
	}
	for n := range byte(2) {
		share := evidence.Share{App: [20]byte{0xa, n}, Identity: [32]byte{0xb, n}}
		share.Value = p.share(t, a, share, to)
		a.Shares = append(a.Shares, share)
	}
	return p, a
}

func (p party) share(
	t *testing.T, a evidence.Answer, s evidence.Share, to bls.TransportKey,
) []byte {
	t.Helper()
	master := must[bls.PublicKey](t)(bls.ParsePublicKey(a.Master[:]))
	derived := must[vetkd.Derived](t)(vetkd.DerivePurpose(master, a.Purpose,
		vetkd.NewAppID(a.Chain, s.App)))
	hash := must[bls.HashPoint](t)(derived.Hash(s.Identity[:]))
	if to.IsZero() {
		share := must[bls.Share](t)(p.secret.SignShare(p.random, hash, derived.Delta())).Bytes()
		return share[:]
	}
	sealed := must[bls.EncryptedKey](t)(p.secret.EncryptShare(p.random, hash, derived.Delta(), to)).Bytes()
	return sealed[:]
}

// signed returns the evidence that a node has after the party has signed the answer.
func (p party) signed(a evidence.Answer) evidence.Evidence {
	return evidence.Evidence{Answer: a, Identity: p.identity.Public().(ed25519.PublicKey),
		Signature: a.Sign(p.identity)}
}

func TestAnInvalidShareIsProven(t *testing.T) {
	secret := must[bls.Secret](t)(bls.GenerateSecret(rand.NewChaCha8([32]byte{2})))
	to := must[bls.TransportKey](t)(secret.TransportKey(rand.NewChaCha8([32]byte{3})))
	for name, row := range map[string]struct {
		to    bls.TransportKey
		wrong func(*evidence.Answer)
	}{
		"the share of another identity": {wrong: func(a *evidence.Answer) {
			a.Shares[1].Value = a.Shares[0].Value
		}},
		"not a point":           {wrong: func(a *evidence.Answer) { a.Shares[1].Value[95] ^= 1 }},
		"too short":             {wrong: func(a *evidence.Answer) { a.Shares[1].Value = a.Shares[1].Value[1:] }},
		"encrypted, not points": {to, func(a *evidence.Answer) { a.Shares[1].Value[0] ^= 1 }},
		"encrypted, of another identity": {to, func(a *evidence.Answer) {
			a.Shares[1].Value = a.Shares[0].Value
		}},
	} {
		t.Run(name, func(t *testing.T) {
			p, a := honest(t, row.to)
			if _, err := p.signed(a).Verify(p.random); !errors.Is(err, evidence.ErrValid) {
				t.Errorf("an honest answer: %v", err)
			}
			row.wrong(&a)
			if invalid, err := p.signed(a).Verify(p.random); err != nil || invalid != 1 {
				t.Errorf("share %d is invalid, %v", invalid, err)
			}
		})
	}
}

// Anyone who has an honest answer could otherwise make it look wrong.
func TestAnHonestPartyCannotBeAccused(t *testing.T) {
	p, a := honest(t, bls.TransportKey{})
	other := must[threshold.Dealing](t)(threshold.Dealer{Name: "other"}.Deal(p.random, 2, 3))
	public, _ := other.Committee.PublicShare(2)
	denied := a
	denied.Shares = slices.Clone(a.Shares)
	denied.Shares[1].Value = make([]byte, bls.ShareSize) // governance denies the handle
	if _, err := p.signed(denied).Verify(p.random); !errors.Is(err, evidence.ErrValid) {
		t.Errorf("a denial: %v", err)
	}
	denied.Purpose, denied.Shares = vetkd.PurposeAttest, denied.Shares[1:] // which is never denied
	if invalid, err := p.signed(denied).Verify(p.random); err != nil || invalid != 0 {
		t.Errorf("no share of an attestation: share %d is invalid, %v", invalid, err)
	}
	for name, forge := range map[string]func(*evidence.Evidence){
		"another public share": func(e *evidence.Evidence) { e.Public = public.Bytes() },
		"another master key":   func(e *evidence.Evidence) { e.Master = other.Committee.Master().Bytes() },
		"another contract":     func(e *evidence.Evidence) { e.Shares[0].App[0]++ },
		"another identity":     func(e *evidence.Evidence) { e.Shares[0].Identity[0]++ },
		"another purpose":      func(e *evidence.Evidence) { e.Purpose = vetkd.PurposeAttest },
		"another chain":        func(e *evidence.Evidence) { e.Chain++ },
		"another request":      func(e *evidence.Evidence) { e.Number++ },
		"another party":        func(e *evidence.Evidence) { e.Party++ },
		"another epoch":        func(e *evidence.Evidence) { e.Epoch++ },
		"another share":        func(e *evidence.Evidence) { e.Shares[0].Value = e.Shares[1].Value },
		"a share less":         func(e *evidence.Evidence) { e.Shares = e.Shares[1:] },
		"no identity":          func(e *evidence.Evidence) { e.Identity = nil },
	} {
		e := p.signed(a)
		e.Shares = slices.Clone(a.Shares)
		forge(&e)
		if _, err := e.Verify(p.random); !errors.Is(err, evidence.ErrUnsigned) {
			t.Errorf("%s: %v", name, err)
		}
	}
}

// aboutSum returns the evidence with an honest share in the decryption of a tally's sum.
func aboutSum(t *testing.T) (party, evidence.Evidence) {
	t.Helper()
	p, a := honest(t, bls.TransportKey{})
	secret := p.secret.OnlyG1()
	public := must[bls.Point](t)(secret.PublicG1(p.random))
	sum := tally.EmptySum(public)
	share := must[tally.Share](t)(tally.Decrypt(p.random, secret, public, a.Request, sum)).Bytes()
	encoded, point := sum.Bytes(), public.Bytes()
	a.Purpose, a.Public = 0, [bls.PublicKeySize]byte{}
	copy(a.Public[:], point[:])
	a.Shares = []evidence.Share{{Identity: vetkd.Keccak256(encoded[:]), Value: share[:]}}
	e := p.signed(a)
	e.Sum = encoded[:]
	return p, e
}

func TestAnInvalidShareOfASumIsProven(t *testing.T) {
	p, e := aboutSum(t)
	if _, err := e.Verify(p.random); !errors.Is(err, evidence.ErrValid) {
		t.Errorf("an honest answer: %v", err)
	}
	other := e
	other.Sum = slices.Clone(e.Sum)
	copy(other.Sum[128:], other.Sum[:128]) // two valid points, which the party did not decrypt
	if _, err := other.Verify(p.random); err == nil || errors.Is(err, evidence.ErrValid) {
		t.Errorf("with another sum: %v", err)
	}
	e.Shares[0].Value[31] ^= 1
	sum := e.Sum
	e = p.signed(e.Answer)
	e.Sum = sum
	if _, err := e.Verify(p.random); err != nil {
		t.Errorf("a wrong share: %v", err)
	}
	checkEveryByte(t, p, e)
	text := must[[]byte](t)(e.Encode())
	if !bytes.Contains(text, []byte(`"kmsgateway/evidence/v3"`)) { // older programs cannot check it
		t.Errorf("another format:\n%s", text)
	}
}

func TestEveryByteOfAFileCounts(t *testing.T) {
	p, a := honest(t, bls.TransportKey{})
	a.Shares[1].Value = a.Shares[0].Value
	checkEveryByte(t, p, p.signed(a))
}

func checkEveryByte(t *testing.T, p party, proof evidence.Evidence) {
	t.Helper()
	text := must[[]byte](t)(proof.Encode())
	e := must[evidence.Evidence](t)(evidence.Decode(text))
	if _, err := e.Verify(p.random); err != nil {
		t.Fatal(err)
	}
	for i := range text {
		for _, other := range []byte{text[i] ^ 1, text[i] ^ 0x20} { // another digit, another case
			changed := slices.Clone(text)
			changed[i] = other
			e, err := evidence.Decode(changed)
			if err == nil {
				_, err = e.Verify(p.random)
			}
			if err == nil {
				t.Fatalf("byte %d can be changed from %q to %q", i, text[i], other)
			}
		}
	}
	for name, changed := range map[string][]byte{"": nil, "more": append(slices.Clone(text), '\n'),
		"less": text[:len(text)-1]} {
		if _, err := evidence.Decode(changed); !errors.Is(err, evidence.ErrFile) {
			t.Errorf("%s: %v", name, err)
		}
	}
}

// Parties and nodes of different versions must agree on what is signed.
func TestDigestMatchesItsDefinition(t *testing.T) {
	a := evidence.Answer{Chain: 5, Number: 7, Request: [32]byte{1}, Party: 3, KeyID: [32]byte{2},
		Epoch: 4, Master: [96]byte{5}, Public: [96]byte{6}, Purpose: vetkd.PurposeAttest,
		To: [48]byte{7}, Shares: []evidence.Share{{App: [20]byte{8}, Identity: [32]byte{9}, Value: []byte{10}}}}
	var want []byte
	number := func(n uint64) { want = binary.BigEndian.AppendUint64(want, n) }
	number(22)
	want = append(want, "kmsgateway/evidence/v2"...)
	number(5)
	number(7)
	want = append(want, a.Request[:]...)
	number(3)
	want = append(want, a.KeyID[:]...)
	number(4)
	want = append(append(want, a.Master[:]...), a.Public[:]...)
	number(2)
	want = append(want, a.To[:]...)
	number(1)
	want = append(append(want, a.Shares[0].App[:]...), a.Shares[0].Identity[:]...)
	number(1)
	want = append(want, 10)
	if a.Digest() != sha256.Sum256(want) {
		t.Error("the digest is of other bytes")
	}
}

// An honest share of a random number is invalid for any other purpose, so the party signs that too.
func TestAShareHasAPurposeOfItsOwn(t *testing.T) {
	p, a := honest(t, bls.TransportKey{})
	number := a
	number.Purpose = vetkd.PurposeRandom
	a.Shares[1].Purpose = vetkd.PurposeRandom
	a.Shares[1].Value = p.share(t, number, a.Shares[1], bls.TransportKey{})
	file := must[[]byte](t)(p.signed(a).Encode())
	e := must[evidence.Evidence](t)(evidence.Decode(file))
	if _, err := e.Verify(p.random); !errors.Is(err, evidence.ErrValid) {
		t.Errorf("an honest answer: %v", err)
	}
	for _, purpose := range []vetkd.Purpose{0, vetkd.PurposeDecrypt, vetkd.PurposeAttest} {
		e.Shares[1].Purpose = purpose
		if _, err := e.Verify(p.random); !errors.Is(err, evidence.ErrUnsigned) {
			t.Errorf("as a share for %s: %v", purpose, err)
		}
	}
}
