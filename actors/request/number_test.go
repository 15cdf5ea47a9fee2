package request_test

import (
	"bytes"
	"testing"

	"kmsgateway/actors"
	"kmsgateway/crypto/evidence"
	"kmsgateway/crypto/vetkd"
	"kmsgateway/messages"
)

// draw adds a random number to the request, and computes it with the master secret.
func (f *fixture) draw() {
	hint := messages.InputHint{App: app, Salt: messages.Hash{0xff}}
	id, key := actors.IdentityOf(chain, gateway, hint), f.derive(vetkd.PurposeRandom, gateway)
	handle := messages.Handle(vetkd.HandleOfParts(id, keyID, [32]byte{}, [32]byte{}, 0))
	f.registered[handle] = messages.Registered{Handle: handle, App: app, Salt: hint.Salt, Key: keyID}
	f.requested.Handles = append(f.requested.Handles, handle)
	f.requested.RegisteredAt = append(f.requested.RegisteredAt, 9)
	share, err := vetkd.SignShare(f.random, f.masterSecret(), key, id[:])
	if err != nil {
		f.t.Fatal(err)
	}
	signature, err := share.Check()
	if err != nil {
		f.t.Fatal(err)
	}
	number, err := vetkd.Number(key.Key(), id[:], signature)
	if err != nil {
		f.t.Fatal(err)
	}
	f.plaintexts = append(f.plaintexts, number)
}

// A party sends a correct share of a secret, and for a number a share under the app's key.
func TestAWrongShareOfANumberIsProvable(t *testing.T) {
	runTest(t, 2, 3, 1, func(t *testing.T, f *fixture) {
		f.draw()
		faulty := f.parties[0]
		faulty.share = func(f *fixture, message messages.SignShare) any {
			signed, id := faulty.sign(f, message), actors.IdentityOf(chain, gateway, message.Inputs[1])
			share, err := vetkd.SignShare(f.random, faulty.secrets[message.Epoch],
				f.derive(vetkd.PurposeDecrypt, app), id[:])
			if err != nil {
				t.Error(err)
			}
			encoded := share.Bytes()
			signed.Shares[1] = encoded[:]
			return faulty.seal(f, signed, about(message.Inputs))
		}
		f.decrypt(1, budget)
		if got := f.wantSettled(1).Outcomes[1].Plaintext; !bytes.Equal(got, f.plaintexts[1]) {
			t.Errorf("the number is %x, want %x", got, f.plaintexts[1])
		}
		f.wantEvidence(t, 1)
		file, err := f.evidence[0].Encode()
		if err != nil {
			t.Fatal(err)
		}
		passed, err := evidence.Decode(file)
		if err != nil {
			t.Fatal(err)
		}
		if invalid, err := passed.Verify(f.random); err != nil || invalid != 1 {
			t.Errorf("the file shows that share %d is invalid, %v", invalid, err)
		}
	})
}
