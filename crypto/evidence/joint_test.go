package evidence_test

import (
	"bytes"
	"crypto/ed25519"
	"errors"
	"slices"
	"testing"

	"kmsgateway/crypto/bls"
	"kmsgateway/crypto/evidence"
)

// jointly returns the evidence of answers to so many requests, which the party signs at once.
func (p party) jointly(a evidence.Answer, count int) []evidence.Evidence {
	answers := slices.Repeat([]evidence.Answer{a}, count)
	for i := range answers {
		answers[i].Number += uint64(i)
	}
	all := make([]evidence.Evidence, count)
	for i, signature := range evidence.SignJointly(answers, p.identity) {
		all[i] = evidence.Evidence{Answer: answers[i], Signature: signature,
			Identity: p.identity.Public().(ed25519.PublicKey)}
	}
	return all
}

func TestAJointSignatureProvesEachAnswerAlone(t *testing.T) {
	p, a := honest(t, bls.TransportKey{})
	for count := 1; count <= 2*evidence.MaxJoint+1; count++ {
		all, signatures := p.jointly(a, count), map[string]bool{}
		for i, e := range all {
			signatures[string(e.Signature[:ed25519.SignatureSize])] = true
			if !e.Signed() {
				t.Fatalf("answer %d of %d is not signed", i, count)
			}
			if e.Number++; e.Signed() {
				t.Fatalf("the signature of answer %d of %d fits the next one", i, count)
			}
		}
		if want := (count + evidence.MaxJoint - 1) / evidence.MaxJoint; len(signatures) != want {
			t.Errorf("%d signatures for %d answers, want %d", len(signatures), count, want)
		}
	}
	if alone := p.jointly(a, 1)[0]; !bytes.Equal(alone.Signature, a.Sign(p.identity)) {
		t.Error("a single answer has another signature than older versions verify")
	}
}

func TestAJointSignatureCannotBeChanged(t *testing.T) {
	p, a := honest(t, bls.TransportKey{})
	e := p.jointly(a, 7)[2]
	if _, err := e.Verify(p.random); !errors.Is(err, evidence.ErrValid) {
		t.Errorf("an honest answer: %v", err)
	}
	whole := e.Signature
	for length := range len(whole) {
		if e.Signature = whole[:length]; e.Signed() {
			t.Errorf("its first %d bytes are enough", length)
		}
	}
	for _, at := range []int{ed25519.SignatureSize, ed25519.SignatureSize + 1} { // index and size
		for other := range 256 {
			e.Signature = slices.Clone(whole)
			if e.Signature[at] = byte(other); e.Signed() && byte(other) != whole[at] {
				t.Errorf("byte %d can be changed from %d to %d", at, whole[at], other)
			}
		}
	}
}

func TestAnInvalidShareIsProvenByAJointSignature(t *testing.T) {
	p, a := honest(t, bls.TransportKey{})
	a.Shares[0].Value = a.Shares[1].Value
	e := p.jointly(a, 3)[1]
	checkEveryByte(t, p, e)
	text := must[[]byte](t)(e.Encode())
	if !bytes.Contains(text, []byte(`"kmsgateway/evidence/v4"`)) { // older programs cannot check it
		t.Errorf("another format:\n%s", text)
	}
}
