package request_test

import (
	"crypto/ed25519"
	"slices"

	bls12381 "github.com/consensys/gnark-crypto/ecc/bls12-381"

	"kmsgateway/actors"
	"kmsgateway/crypto/bls"
	"kmsgateway/crypto/vetkd"
	"kmsgateway/messages"
)

// testParty is a party with a real share in each epoch that it serves. It responds correctly unless
// share or outcomes is set; a script that returns nil does not respond.
type testParty struct {
	index    messages.PartyIndex
	secrets  map[messages.KeyEpoch]bls.Secret
	identity ed25519.PrivateKey
	denies   []messages.Handle // handles on its deny list
	share    func(*fixture, messages.SignShare) any
	outcomes func(*fixture, messages.SignOutcomes) any
}

// respond returns the response of the script or of a correct party.
func (m *testParty) respond(f *fixture, message any) any {
	switch message := message.(type) {
	case messages.SignShare:
		switch {
		case !m.serves(message.Epoch):
			return m.otherEpoch(message.Request, message.Epoch)
		case m.share != nil:
			return m.share(f, message)
		}
		return m.sign(f, message)
	case messages.SignReadShares:
		return m.answerRead(f, message)
	case messages.SignUserShares:
		if !m.serves(message.Epoch) {
			return m.otherEpoch(message.Permit.Request, message.Epoch)
		}
		return m.signForUser(f, message)
	case messages.DecryptSum:
		if !m.serves(message.Epoch) {
			return m.otherEpoch(message.Request, message.Epoch)
		}
		return m.decryptSum(f, message)
	case messages.SignOutcomes:
		switch {
		case !m.serves(message.Epoch):
			return m.otherEpoch(message.Request, message.Epoch)
		case m.outcomes != nil:
			return m.outcomes(f, message)
		}
		return m.attest(f, message)
	}
	return nil
}

func (m *testParty) serves(epoch messages.KeyEpoch) bool {
	_, held := m.secrets[epoch]
	return held
}

// otherEpoch refuses a request in an epoch, as the party's proxy passes it on.
func (m *testParty) otherEpoch(id messages.RequestID, epoch messages.KeyEpoch) messages.ShareRefused {
	return messages.ShareRefused{Request: id, Party: m.index, Epoch: epoch,
		Code: messages.CodeWrongEpoch}
}

// sign returns the response of a correct party.
func (m *testParty) sign(f *fixture, message messages.SignShare) messages.Signed {
	out := messages.Signed{Request: message.Request, Party: m.index, Epoch: message.Epoch,
		Kind: messages.ShareOfKeys}
	for _, hint := range message.Inputs {
		if slices.Contains(m.denies, hint.Handle) {
			out.Shares = append(out.Shares, make([]byte, 96))
			continue
		}
		id := actors.IdentityOf(chain, gateway, hint)
		share, err := vetkd.SignShare(f.random, m.secrets[message.Epoch],
			f.derive(actors.SignerOf(gateway, hint)), id[:])
		if err != nil {
			f.t.Error(err)
		}
		encoded := share.Bytes()
		out.Shares = append(out.Shares, encoded[:])
	}
	return m.seal(f, out, about(message.Inputs))
}

func about(inputs []messages.InputHint) actors.About {
	return actors.About{Gateway: gateway, Inputs: inputs}
}

// seal signs an answer with the party's identity key.
func (m *testParty) seal(f *fixture, out messages.Signed, about actors.About) messages.Signed {
	out.Identity = m.identity.Public().(ed25519.PublicKey)
	out.Signature = actors.AnswerOf(out, f.inEpoch(out.Epoch), about).Sign(m.identity)
	return out
}

// attest recomputes the outcomes as a correct party does, and refuses others.
func (m *testParty) attest(f *fixture, message messages.SignOutcomes) any {
	var outcomes vetkd.Outcomes
	for _, in := range message.Inputs {
		o := vetkd.Outcome{Handle: vetkd.Handle(in.Hint.Handle),
			Status: uint8(messages.StatusMalformed), PlaintextHash: vetkd.Keccak256()}
		if in.Denied() && slices.Contains(m.denies, in.Hint.Handle) {
			o.Status = uint8(messages.StatusPolicy)
			outcomes = append(outcomes, o)
			continue
		}
		key, err := bls.ParseSignature(in.Key[:])
		d, id := f.derive(vetkd.PurposeDecrypt, in.Hint.App), inputID(in.Hint)
		h, _ := d.Hash(id[:])
		if err != nil || !bls.Verify(d.Key(), h, key) {
			return messages.ShareRefused{Request: message.Request, Party: m.index,
				Code: messages.CodeOutcomeMismatch}
		}
		if ct, err := vetkd.ParseCiphertext(in.Ciphertext); err == nil {
			if opening, err := vetkd.Decrypt(key, ct); err == nil {
				o.Status = uint8(messages.StatusOpened)
				o.PlaintextHash = vetkd.Keccak256(opening.Plaintext())
			}
		}
		outcomes = append(outcomes, o)
	}
	if outcomes.Digest() != message.OutcomesDigest {
		return messages.ShareRefused{Request: message.Request, Party: m.index,
			Code: messages.CodeOutcomeMismatch}
	}
	return m.attestation(f, message)
}

func (m *testParty) attestation(f *fixture, message messages.SignOutcomes) messages.Signed {
	id := attestation(message.Request, message.OutcomesDigest).ID()
	share, err := vetkd.SignShare(f.random, m.secrets[message.Epoch],
		f.derive(vetkd.PurposeAttest, gateway), id[:])
	if err != nil {
		f.t.Error(err)
	}
	encoded := share.Bytes()
	return m.seal(f, messages.Signed{Request: message.Request, Party: m.index, Epoch: message.Epoch,
		Kind: messages.ShareOfOutcomes, Subject: message.OutcomesDigest, Shares: [][]byte{encoded[:]}},
		about(nil))
}

func attestation(request messages.RequestID, digest messages.Hash) vetkd.Attestation {
	return vetkd.Attestation{ChainID: uint64(chain), Gateway: vetkd.Address(gateway),
		RequestID: request.Number, RequestDigest: request.Digest,
		KeyID: vetkd.KeyID(keyID), OutcomesDigest: digest}
}

// withTorsion adds the 3-torsion point (0, 2), which no pairing detects, to the first share.
func withTorsion(s messages.Signed) messages.Signed {
	var p, torsion bls12381.G1Affine
	p.X.SetBytes(s.Shares[0][:48])
	p.Y.SetBytes(s.Shares[0][48:])
	torsion.Y.SetUint64(2)
	p.Add(&p, &torsion)
	raw := p.RawBytes()
	s.Shares[0] = raw[:]
	return s
}
