package messages_test

import (
	"maps"
	"reflect"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"kmsgateway/messages"
	"kmsgateway/messages/wire"
)

// envelopeMessages returns generators of all messages that nodes may send each other, by name.
func envelopeMessages() map[string]func(*rapid.T) any {
	return map[string]func(*rapid.T) any{
		"Decrypt":         func(t *rapid.T) any { return drawDecrypt(t) },
		"DecryptDeferred": func(t *rapid.T) any { return drawDeferred(t) },
		"SignShare":       func(t *rapid.T) any { return drawSignShare(t) },
		"Signed": func(t *rapid.T) any {
			return drawSigned(messages.ShareKind(rapid.IntRange(1, 5).Draw(t, "kind")))(t)
		},
		"ShareRefused":   func(t *rapid.T) any { return *drawRefused(t) },
		"SignOutcomes":   func(t *rapid.T) any { return drawSignOutcomes(t) },
		"Settle":         func(t *rapid.T) any { return drawSettle(t) },
		"DecryptUser":    func(t *rapid.T) any { return drawDecryptUser(t) },
		"SignUserShares": func(t *rapid.T) any { return drawSignUserShares(t) },
		"SignReadShares": func(t *rapid.T) any { return drawSignReadShares(t) },
		"SignTime":       func(t *rapid.T) any { return drawSignTime(t) },
		"Collect":        func(t *rapid.T) any { return drawCollect(t) },
		"CollectRead":    func(t *rapid.T) any { return drawCollectRead(t) },
		"UserAnswer":     func(t *rapid.T) any { return drawUserAnswer(t) },
		"Closed": func(t *rapid.T) any {
			closed := messages.Closed{Request: drawRequestID(t), Outcome: drawOutcome(t),
				Reason: drawReason(t)}
			if rapid.Bool().Draw(t, "by event") {
				closed.At = drawBlock(t)
			}
			return closed
		},
	}
}

func drawEnvelope(t *rapid.T) messages.Envelope {
	byName := envelopeMessages()
	name := rapid.SampledFrom(slices.Sorted(maps.Keys(byName))).Draw(t, "message")
	e := messages.Envelope{Kind: "request", ID: drawRequestID(t).String(), Message: byName[name](t)}
	if rapid.Bool().Draw(t, "answer") {
		e.Kind = ""
	}
	if rapid.Bool().Draw(t, "expects reply") {
		e.SenderNode, e.SenderID = drawName(t), "place/request/"+drawRequestID(t).String()+"#7"
	}
	return e
}

// envelopeOf returns an envelope with a fixed message of one type.
func envelopeOf(message string) messages.Envelope {
	return messages.Envelope{Kind: "request", ID: "1-2-3",
		Message: rapid.Custom(envelopeMessages()[message]).Example(5)}
}

func TestEnvelopesRoundTrip(t *testing.T) {
	for name, draw := range envelopeMessages() {
		t.Run(name, rapid.MakeCheck(func(t *rapid.T) {
			want := messages.Envelope{Kind: "kms@eu", ID: "1", SenderNode: drawName(t),
				SenderID: "place/request/1#2", Message: draw(t)}
			encoded, err := messages.EncodeEnvelope(want)
			if err != nil {
				t.Fatal(err)
			}
			got, err := messages.DecodeEnvelope(encoded)
			if err != nil {
				t.Fatal(err)
			}
			if !reflect.DeepEqual(got, want) {
				t.Fatalf("got %+v\nwant %+v", got, want)
			}
		}))
	}
}

func TestEnvelopeRejectsOtherMessages(t *testing.T) {
	decrypt := rapid.Custom(drawDecrypt).Example(1)
	for _, message := range []any{nil, "text", 1, struct{}{}, &decrypt, messages.Admitted{},
		messages.Unwound{}, messages.UserAdmitted{}, messages.CombineUser{},
		messages.UserCombined{}, messages.Combine{}, messages.Opened{}, messages.Blamed{},
		messages.Attested{}, messages.NotLeader("ask"), messages.MemberTable{},
		&wire.Decrypt{}} {
		_, err := messages.EncodeEnvelope(messages.Envelope{Kind: "request", ID: "1", Message: message})
		wantField(t, err, "envelope.word")
	}
}

func TestEnvelopeLimits(t *testing.T) {
	for _, row := range []struct {
		name, field string
		corrupt     func(*messages.Envelope)
	}{
		{"a kind of 97 bytes", "kind", func(e *messages.Envelope) {
			e.Kind = strings.Repeat("k", 97)
		}},
		{"an id of 257 bytes", "id", func(e *messages.Envelope) {
			e.ID = strings.Repeat("i", 257)
		}},
		{"no receiver", "id", func(e *messages.Envelope) { e.Kind, e.ID = "", "" }},
		{"a node without a mailbox", "sender_id", func(e *messages.Envelope) {
			e.SenderNode = "n1"
		}},
		{"a mailbox without a node", "sender_id", func(e *messages.Envelope) {
			e.SenderID = "place/request/1#1"
		}},
		{"an invalid message", "sign_share.inputs", func(e *messages.Envelope) {
			e.Message = messages.SignShare{
				Ask: messages.Ask{Request: messages.RequestID{Chain: 1}, Party: 1, Epoch: 1},
				Log: messages.LogRef{Block: messages.BlockRef{Number: 1}}}
		}},
	} {
		t.Run(row.name, func(t *testing.T) {
			e := envelopeOf("Decrypt")
			row.corrupt(&e)
			_, err := messages.EncodeEnvelope(e)
			wantField(t, err, "envelope."+row.field)
		})
	}
}

// largestMessages returns the largest valid messages.
func largestMessages() []any {
	requested := largestRequested(messages.MaxHandles)
	logRef := requested.Log
	hint := messages.InputHint{Length: messages.MaxPlaintext}
	ask := messages.Ask{Request: requested.Request, Party: 1<<16 - 1, Epoch: 1<<32 - 1,
		Budget: messages.MaxBudget}
	share := messages.SignShare{Ask: ask, Log: logRef}
	outcomes := messages.SignOutcomes{Ask: ask, Log: logRef}
	signed := func(kind messages.ShareKind) messages.Signed {
		s := messages.Signed{Request: requested.Request, Party: ask.Party, Epoch: ask.Epoch, Kind: kind,
			Signature: make([]byte, 64), Identity: make([]byte, 32)}
		for range messages.MaxHandles {
			s.Shares = append(s.Shares, make([]byte, kind.Size()))
		}
		return s
	}
	settle := messages.Settle{Requested: requested, Attestation: new([48]byte)}
	for range messages.MaxHandles {
		share.Inputs = append(share.Inputs, hint)
		outcomes.Inputs = append(outcomes.Inputs, messages.InputProof{Hint: hint,
			Ciphertext: make([]byte, messages.MaxCiphertext)})
		settle.Outcomes = append(settle.Outcomes, messages.HandleOutcome{
			Status: messages.StatusOpened, Plaintext: make([]byte, messages.MaxPlaintext)})
	}
	return []any{share, outcomes, settle,
		messages.Decrypt{Requested: requested, Attempt: 1<<32 - 1, Budget: messages.MaxBudget},
		signed(messages.ShareOfKeys), signed(messages.ShareForReader),
		messages.DecryptUser{Admitted: largestPermit(), Attempt: 1<<32 - 1,
			Budget: messages.MaxBudget},
		messages.SignUserShares{Ask: ask, Permit: largestPermit(), Inputs: share.Inputs},
		messages.SignReadShares{Ask: ask, Read: largestRead(), Inputs: share.Inputs},
		messages.UserAnswer{Request: requested.Request,
			Keys:   make([][messages.EncryptedKeySize]byte, messages.MaxHandles),
			Detail: strings.Repeat("x", messages.MaxDetail)},
		messages.ShareRefused{Request: requested.Request, Party: 1, Epoch: 1<<32 - 1,
			Code:   messages.CodeDeadline,
			Detail: strings.Repeat("x", messages.MaxDetail)},
	}
}

func TestLargestMessagesFitHalfOfTheLimit(t *testing.T) {
	for _, message := range largestMessages() {
		encoded, err := messages.EncodeEnvelope(messages.Envelope{
			Kind: strings.Repeat("k", 96), ID: strings.Repeat("i", 256),
			SenderNode: strings.Repeat("n", 128), SenderID: strings.Repeat("i", 256), Message: message})
		limit := messages.MaxSlimEnvelope
		switch message.(type) {
		case messages.SignOutcomes, messages.Settle, messages.SignReadShares:
			limit = messages.MaxEnvelope
		}
		if err != nil || len(encoded) > limit/2 {
			t.Errorf("%T takes %d bytes of %d, error %v", message, len(encoded), limit, err)
		}
	}
}

func TestEnvelopeRejectsExcessAndUnknownBytes(t *testing.T) {
	encoded, err := messages.EncodeEnvelope(envelopeOf("Closed"))
	if err != nil {
		t.Fatal(err)
	}
	_, err = messages.DecodeEnvelope(make([]byte, messages.MaxEnvelope+1))
	wantField(t, err, "envelope")
	_, err = messages.DecodeEnvelope(append(encoded, 0x7a, 1, 'x'))
	wantField(t, err, "Envelope")
	_, err = messages.DecodeEnvelope(encoded[:len(encoded)-1])
	wantField(t, err, "Envelope")
	_, err = messages.DecodeEnvelope(nil)
	wantField(t, err, "envelope.word")
}

func FuzzEnvelope(f *testing.F) {
	for name := range envelopeMessages() {
		encoded, err := messages.EncodeEnvelope(envelopeOf(name))
		if err != nil {
			f.Fatal(err)
		}
		f.Add(encoded)
	}
	f.Fuzz(func(t *testing.T, encoded []byte) {
		e, err := messages.DecodeEnvelope(encoded)
		if err != nil {
			if messages.CodeOf(err) != messages.CodeMalformedInput {
				t.Fatalf("error %v has another code", err)
			}
			return
		}
		again, err := messages.EncodeEnvelope(e)
		if err != nil || len(again) != len(encoded) {
			t.Fatalf("%d bytes became %d, error %v", len(encoded), len(again), err)
		}
		decoded, err := messages.DecodeEnvelope(again)
		if err != nil || !reflect.DeepEqual(decoded, e) {
			t.Fatalf("%+v came back as %+v, error %v", e, decoded, err)
		}
	})
}

func BenchmarkEnvelope(b *testing.B) {
	for _, message := range []string{"SignShare", "Settle"} {
		b.Run(message, func(b *testing.B) {
			e := envelopeOf(message)
			b.ReportAllocs()
			for b.Loop() {
				encoded, err := messages.EncodeEnvelope(e)
				if err != nil {
					b.Fatal(err)
				}
				if _, err := messages.DecodeEnvelope(encoded); err != nil {
					b.Fatal(err)
				}
			}
		})
	}
}
