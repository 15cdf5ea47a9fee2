package audit

import (
	"bytes"
	"testing"

	"github.com/go-json-experiment/json"

	"kmsgateway/messages"
)

// An entry is JSON with all fields of the release.
func TestEntriesAreJSON(t *testing.T) {
	one := Input{Handle: messages.Handle{1}, App: messages.Address{2}, Identity: messages.Hash{3}}
	other := one
	other.Signature = []byte{4, 5}
	for _, r := range []Release{{}, {Request: requestID(6), Subject: messages.Hash{7},
		Key: messages.KeyID{8}, Inputs: []Input{one, other},
		Block: messages.BlockRef{Number: 9, Hash: messages.Hash{10}}, Final: 11, Time: now,
		Partial: true, Unlogged: 12, Permit: []byte{13},
		TimeKey: messages.TimeKey{Chain: 14, Key: messages.KeyID{15}, Time: 16}}} {
		if got, want := r.Encode(), must(json.Marshal(r))(t); !bytes.Equal(got, want) {
			t.Errorf("the entry is\n%s, want\n%s", got, want)
		}
	}
}

// A statement is JSON with all its fields.
func TestStatementsAreJSON(t *testing.T) {
	for _, s := range []Statement{{}, {Request: requestID(1), Handles: []messages.Handle{{2}, {3}},
		Reader: messages.Address{4}, Delegator: messages.Address{5}, Block: 6, Time: -7,
		TimeKey: messages.TimeKey{Chain: 8, Key: messages.KeyID{9}, Time: 10}, BlockHash: messages.Hash{11}}} {
		if got, want := s.encode(), must(json.Marshal(s))(t); !bytes.Equal(got, want) {
			t.Errorf("the statement is\n%s, want\n%s", got, want)
		}
	}
}

// Leaves are computed again from entries, also by later versions. They must stay the same.
func TestLeavesOfAnEntryStayTheSame(t *testing.T) {
	nonces := must(newNonces(bytes.Repeat([]byte{7}, 32)))(t)
	public := Release{Request: requestID(3), Final: 9, Time: now,
		Inputs: []Input{{Handle: messages.Handle{1}, Identity: messages.Hash{2}}}}
	toUser := public
	toUser.Inputs = []Input{{Handle: messages.Handle{1}, Identity: messages.Hash{2},
		Signature: bytes.Repeat([]byte{5}, 48)}}
	if err := toUser.SetPermit(messages.AdmitUser{Permit: messages.Permit{User: reader, Handles: []messages.Handle{{1}}},
		Request: messages.RequestID{Chain: 1, Digest: messages.Hash{3}}}); err != nil {
		t.Fatal(err)
	}
	for _, row := range []struct {
		name    string
		release Release
		want    string
	}{
		{"public", public, "0x29a333b53e84987a752494288d4122ccae6f62facce556aa69c22c1a27c4489c"},
		{"to a user", toUser, "0x861db1c0f6c42e12855880c1193195fe9f293ff5c185e588e81f34f9ba408f9f"},
	} {
		entry := row.release.Encode()
		leaves, _, err := nonces.leavesOf(must(Decode(entry))(t))
		if err != nil || len(leaves) != 1 {
			t.Fatalf("%s: %d leaves, %v", row.name, len(leaves), err)
		}
		l := leaf{kind: leaves[0].kind, labels: []Label{leaves[0].bases[0].label(4)}, body: leaves[0].body}
		if got := hashOf("test", l.encode()).String(); got != row.want {
			t.Errorf("%s: the leaf is %s, want %s", row.name, got, row.want)
		}
	}
}
