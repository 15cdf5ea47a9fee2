package ethereum

import (
	"bytes"
	"math/big"
	"testing"

	"pgregory.net/rapid"

	"kmsgateway/messages/contracts"
)

// Settlements are encoded as the library does, whatever the numbers and lengths of their parts.
func TestSettlementsAreEncodedAsByTheLibrary(t *testing.T) {
	contract := contracts.NewGatewayContract()
	anyBytes := rapid.SliceOfN(rapid.Byte(), 0, 97)
	anyOutcome := rapid.Custom(func(t *rapid.T) contracts.Outcome {
		outcome := rapid.Make[contracts.Outcome]().Draw(t, "outcome")
		outcome.Plaintext, outcome.C1 = anyBytes.Draw(t, "plaintext"), anyBytes.Draw(t, "c1")
		return outcome
	})
	anySettlement := rapid.Custom(func(t *rapid.T) contracts.Settlement {
		return contracts.Settlement{RequestId: new(big.Int).SetUint64(rapid.Uint64().Draw(t, "id")),
			Request:     rapid.Make[contracts.Request]().Draw(t, "request"),
			Outcomes:    rapid.SliceOfN(anyOutcome, 0, 3).Draw(t, "outcomes"),
			Attestation: anyBytes.Draw(t, "attestation")}
	})
	rapid.Check(t, func(t *rapid.T) {
		settlements := rapid.SliceOfN(anySettlement, 0, 3).Draw(t, "settlements")
		want := contract.PackSettleMany(settlements)
		if got := packSettleMany(want[:4], settlements); !bytes.Equal(got, want) {
			t.Fatalf("%x, by the library %x", got, want)
		}
	})
}
