package invariants

import (
	"encoding/json"
	"os"
	"strings"
	"testing"

	"kmsgateway/messages"
)

// numberHistory has a settlement of each number of the vectors, and a second one of the first.
func numberHistory(t *testing.T) (h History) {
	t.Helper()
	var v struct {
		Chain   messages.ChainID
		Gateway messages.Address
		MPK     messages.Hex
		KeyID   messages.KeyID
		Numbers []struct {
			ID                messages.Hash
			Handle            messages.Handle
			Signature, Number messages.Hex
		}
	}
	text, err := os.ReadFile("../../crypto/vetkd/testdata/numbers.json")
	if err == nil {
		err = json.Unmarshal(text, &v)
	}
	if err != nil {
		t.Fatal(err)
	}
	h.Gateway, h.Keys = v.Gateway, []messages.KeyInfo{{Key: v.KeyID, Master: [96]byte(v.MPK)}}
	for _, n := range append(v.Numbers, v.Numbers[0]) {
		h.Settlements = append(h.Settlements, Settlement{Request: messages.RequestID{Chain: v.Chain},
			Key: v.KeyID, Outcomes: []messages.HandleOutcome{{Handle: n.Handle, InputID: n.ID,
				Status: messages.StatusOpened, Plaintext: n.Number, C1: [96]byte(n.Signature)}}})
	}
	return h
}

func TestAHandleHasOneNumber(t *testing.T) {
	if violations := oneNumber(numberHistory(t)); len(violations) != 0 {
		t.Errorf("violations: %v", violations)
	}
	for _, row := range []struct {
		name, detail string
		at           int
		change       func(o *messages.HandleOutcome, other messages.HandleOutcome)
	}{
		{"a second number", "had another number", 4, func(o *messages.HandleOutcome, other messages.HandleOutcome) {
			o.Plaintext = other.Plaintext
		}},
		{"a chosen number", "does not give", 2, func(o *messages.HandleOutcome, other messages.HandleOutcome) {
			o.Plaintext = other.Plaintext
		}},
		{"the number of another handle", "does not give", 2,
			func(o *messages.HandleOutcome, other messages.HandleOutcome) { other.Handle = o.Handle; *o = other }},
	} {
		h := numberHistory(t)
		row.change(&h.Settlements[row.at].Outcomes[0], h.Settlements[1].Outcomes[0])
		if v := oneNumber(h); len(v) != 1 || !strings.Contains(v[0].Detail, row.detail) {
			t.Errorf("%s: %v", row.name, v)
		}
	}
}
