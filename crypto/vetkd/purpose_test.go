package vetkd_test

import (
	"crypto/rand"
	"fmt"
	"testing"

	"kmsgateway/crypto/bls"
	"kmsgateway/crypto/vetkd"
)

// A signature on one identity is valid for its own purpose, chain and contract only. The deltas are
// public, so an attacker may also move it to the other key; it remains one on another point.
func TestPurposesAreApart(t *testing.T) {
	secret := must[bls.Secret](t)(bls.GenerateSecret(rand.Reader))
	master, id := must[bls.PublicKey](t)(secret.Public()), []byte("one identity")
	keys := map[string]vetkd.Derived{}
	for _, p := range vetkd.Purposes() {
		for i, app := range []vetkd.AppID{vetkd.NewAppID(1, a(1)), vetkd.NewAppID(1, a(2)),
			vetkd.NewAppID(2, a(1))} {
			keys[fmt.Sprint(p, " ", i)] = must[vetkd.Derived](t)(vetkd.DerivePurpose(master, p, app))
		}
	}
	sign := func(h bls.HashPoint, under vetkd.Derived) bls.Signature {
		share := must[bls.Share](t)(secret.SignShare(rand.Reader, h, under.Delta()))
		return must[bls.Signature](t)(share.Check())
	}
	for name, signed := range keys {
		h := must[bls.HashPoint](t)(signed.Hash(id))
		signature := sign(h, signed)
		for otherName, other := range keys {
			wanted := must[bls.HashPoint](t)(other.Hash(id))
			valid := bls.Verify(other.Key(), wanted, signature) ||
				bls.Verify(other.Key(), wanted, sign(h, other))
			if valid != (name == otherName) {
				t.Errorf("a signature for %s is valid for %s: %t", name, otherName, valid)
			}
		}
	}
}
