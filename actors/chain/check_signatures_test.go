package chain

import (
	"crypto/rand"
	"testing"

	"kmsgateway/crypto/bls"
	"kmsgateway/crypto/vetkd"
	"kmsgateway/messages"
)

// quorum signs attestations with the whole secret key, like a quorum of parties.
type quorum struct {
	t       *testing.T
	secret  bls.Secret
	gateway messages.Address
	key     messages.KeyInfo
}

func newQuorum(t *testing.T) quorum {
	secret, err := bls.GenerateSecret(rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	public, err := secret.Public()
	if err != nil {
		t.Fatal(err)
	}
	return quorum{t, secret, messages.Address{0xa1},
		messages.KeyInfo{Key: messages.KeyID{7}, Master: public.Bytes()}}
}

// reject returns an attested rejection of a request.
func (q quorum) reject(number uint64) messages.Settle {
	q.t.Helper()
	settle := messages.Settle{
		Requested: messages.Requested{Key: q.key.Key,
			Request: messages.RequestID{Chain: 1, Number: number}},
		Outcomes: []messages.HandleOutcome{{Status: messages.StatusMalformed}},
	}
	statement := vetkd.Attestation{ChainID: 1, Gateway: vetkd.Address(q.gateway),
		RequestID: number, KeyID: vetkd.KeyID(q.key.Key),
		OutcomesDigest: vetkd.Outcomes{{Status: uint8(messages.StatusMalformed),
			PlaintextHash: vetkd.Keccak256()}}.Digest()}
	master, err := q.secret.Public()
	if err != nil {
		q.t.Fatal(err)
	}
	derived, err := statement.Derive(master)
	if err != nil {
		q.t.Fatal(err)
	}
	id := statement.ID()
	share, err := vetkd.SignShare(rand.Reader, q.secret, derived, id[:])
	if err != nil {
		q.t.Fatal(err)
	}
	signature, err := share.Check()
	if err != nil {
		q.t.Fatal(err)
	}
	point := signature.Bytes()
	settle.Attestation = &point
	return settle
}

func TestInvalidAttestationsAreFoundInABatch(t *testing.T) {
	q := newQuorum(t)
	config := SubmitterConfig{Gateway: q.gateway, Rand: rand.Reader,
		Key: func(id messages.KeyID) (messages.KeyInfo, bool) { return q.key, id == q.key.Key }}
	var batch []messages.Settle
	for n := range uint64(9) {
		batch = append(batch, q.reject(n+1))
	}
	if invalid := config.checkSignatures(batch); len(invalid) != 0 {
		t.Fatalf("valid attestations were rejected: %v", invalid)
	}
	batch[2].Attestation = batch[3].Attestation
	batch[5].Outcomes = []messages.HandleOutcome{{Status: messages.StatusPolicy}}
	batch[6].Attestation = &[48]byte{1}
	batch[7].Requested.Key[0]++
	batch[8].Attestation = nil
	want := map[uint64]messages.Code{3: messages.CodeOutcomeMismatch,
		6: messages.CodeOutcomeMismatch, 7: messages.CodeMalformedInput, 8: messages.CodeUnknownKey}
	invalid := config.checkSignatures(batch)
	for _, settle := range batch {
		id := settle.Requested.Request
		if got := invalid[id]; got == nil && want[id.Number] != "" ||
			got != nil && messages.CodeOf(got) != want[id.Number] {
			t.Errorf("request %d: %v, want %s", id.Number, got, want[id.Number])
		}
	}
}
