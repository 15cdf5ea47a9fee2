package aggregator_test

import (
	"crypto/rand"
	"slices"
	"testing"

	"kmsgateway/crypto/bls"
	"kmsgateway/crypto/vetkd"
	"kmsgateway/messages"
)

// userRequest returns a CombineUser for two handles of two apps, with shares of the first parties.
func userRequest(s *testAggregator, to bls.TransportKey) (messages.CombineUser, []vetkd.Derived) {
	s.t.Helper()
	req := messages.CombineUser{Request: messages.RequestID{Chain: chain, Digest: messages.Hash{1}},
		Key: s.key, TransportKey: to.Bytes()}
	for i := range s.key.Threshold {
		req.Parties = append(req.Parties, s.key.PartyOf(i+1))
	}
	var keys []vetkd.Derived
	for i := range 2 {
		in := messages.CombineUserInput{InputID: messages.Hash{byte(i), 5}}
		in.Hint.App, in.Hint.RestHash = messages.Address{byte(i), 9}, messages.Hash{1}
		derived, err := plainDeriver{}.Derive(s.key.Master, vetkd.PurposeDecrypt, chain, in.Hint.App)
		if err != nil {
			s.t.Fatal(err)
		}
		hash, err := derived.Hash(in.InputID[:])
		if err != nil {
			s.t.Fatal(err)
		}
		for _, party := range req.Parties {
			sealed, err := s.secretOf(party).EncryptShare(rand.Reader, hash, derived.Delta(), to)
			if err != nil {
				s.t.Fatal(err)
			}
			in.Shares = append(in.Shares, sealed.Bytes())
		}
		req.Inputs, keys = append(req.Inputs, in), append(keys, derived)
	}
	return req, keys
}

func newTransportKey(t *testing.T) (bls.Secret, bls.TransportKey) {
	t.Helper()
	secret, err := bls.GenerateSecret(rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	to, err := secret.TransportKey(rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	return secret, to
}

func TestUserCanDecryptTheCombinedKeys(t *testing.T) {
	s := newTestAggregator(t, 3, 5, plainDeriver{}).run()
	secret, to := newTransportKey(t)
	req, keys := userRequest(s, to)
	combined := call[messages.UserCombined](s, req)
	if combined.Request != req.Request || len(combined.Keys) != len(req.Inputs) {
		t.Fatalf("reply %+v", combined)
	}
	for i, in := range req.Inputs {
		sealed, err := bls.ParseEncryptedKey(combined.Keys[i][:])
		if err != nil {
			t.Fatal(err)
		}
		_, err = vetkd.DecryptAndVerify(rand.Reader, sealed, secret, keys[i].Key(), in.InputID[:])
		if err != nil {
			t.Errorf("the user cannot decrypt key %d: %v", i, err)
		}
	}
}

func TestInvalidUserSharesAreBlamed(t *testing.T) {
	s := newTestAggregator(t, 3, 5, plainDeriver{}).run()
	_, to := newTransportKey(t)
	for name, change := range map[string]func(*messages.CombineUser){
		"not a point":     func(req *messages.CombineUser) { req.Inputs[0].Shares[1][0] ^= 0x80 },
		"a negated share": func(req *messages.CombineUser) { req.Inputs[1].Shares[1][144] ^= 0x20 },
		"a share for another input": func(req *messages.CombineUser) {
			req.Inputs[0].Shares[1] = req.Inputs[1].Shares[1]
		},
	} {
		t.Run(name, func(t *testing.T) {
			req, _ := userRequest(s, to)
			change(&req)
			blamed := call[messages.Blamed](s, req)
			if !slices.Equal(blamed.Parties, []messages.PartyIndex{2}) {
				t.Errorf("blamed %v, want party 2", blamed.Parties)
			}
		})
	}
	req, _ := userRequest(s, to)
	req.TransportKey = [48]byte{0xc0}
	if gatewayErr := call[*messages.GatewayError](s, req); gatewayErr.Request != req.Request {
		t.Errorf("infinity as transport key: %v", gatewayErr)
	}
}
