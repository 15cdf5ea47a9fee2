package actors_test

import (
	"math/rand/v2"
	"os"
	"testing"

	"kmsgateway/actors"
	"kmsgateway/crypto/evidence"
	"kmsgateway/messages"
)

// Each file in testdata is evidence against party 1, as nodes kept it before all shares had one
// type. Parties and nodes of different versions run together, so the signed bytes must not change.
func TestEvidenceOfAnEarlierVersionVerifies(t *testing.T) {
	gateway, app := messages.Address{0x6a}, messages.Address{0xa9}
	inputs := []messages.InputHint{{App: app, Salt: messages.Hash{1}, RestHash: messages.Hash{3}},
		{App: app, Salt: messages.Hash{2}, RestHash: messages.Hash{3}}}
	outcomes := messages.Hash{0x88, 0x68, 0x5c, 0xf3, 0x08, 0x06, 0x9b, 0x16, 0x59, 0x85, 0x4b, 0x51,
		0x59, 0x02, 0xf5, 0xc7, 0xc5, 0x71, 0xb4, 0x69, 0x54, 0xfe, 0x14, 0xe3, 0xfd, 0x54, 0xb2, 0x49,
		0xcb, 0xb7, 0xcc, 0xc7}
	for name, row := range map[string]struct {
		kind  messages.ShareKind
		about actors.About
	}{
		"shares":        {messages.ShareOfKeys, actors.About{Gateway: gateway, Inputs: inputs}},
		"attestation":   {messages.ShareOfOutcomes, actors.About{Gateway: gateway}},
		"sealed_shares": {messages.ShareForReader, actors.About{Gateway: gateway, Inputs: inputs}},
		"sum":           {messages.ShareOfSum, actors.About{App: app}},
	} {
		text, err := os.ReadFile("testdata/" + name + ".json")
		if err != nil {
			t.Fatal(err)
		}
		e, err := evidence.Decode(text)
		if err != nil {
			t.Fatal(err)
		}
		signed := messages.Signed{Party: messages.PartyIndex(e.Party), Epoch: messages.KeyEpoch(e.Epoch),
			Request: messages.RequestID{Chain: messages.ChainID(e.Chain), Number: e.Number,
				Digest: e.Request}, Kind: row.kind}
		for _, share := range e.Shares {
			signed.Shares = append(signed.Shares, share.Value)
		}
		key := messages.KeyInfo{Key: e.KeyID, Parties: 1, Master: e.Master, Shares: [][96]byte{e.Public}}
		switch row.kind {
		case messages.ShareOfOutcomes:
			signed.Subject = outcomes
		case messages.ShareOfSum:
			signed.Subject = e.Shares[0].Identity
		case messages.ShareForReader:
			row.about.To = e.To
		}
		e.Answer = actors.AnswerOf(signed, key, row.about)
		if _, err := e.Verify(rand.NewChaCha8([32]byte{})); err != nil {
			t.Errorf("%s: %v", name, err)
		}
	}
}
