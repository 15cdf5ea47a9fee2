package messages_test

import (
	"bytes"
	"errors"
	"fmt"
	"reflect"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
	"pgregory.net/rapid"

	"kmsgateway/messages"
	"kmsgateway/messages/wire"
)

// codec is the encoder and decoder of one message type.
type codec struct {
	name   string
	root   string // of every path in an error
	draw   func(*rapid.T) any
	blank  func() proto.Message
	encode func(any) proto.Message
	decode func(proto.Message) (any, error)
}

func codecOf[T any, W proto.Message](name string, draw func(*rapid.T) T, to func(T) W,
	from func(W) (T, error)) codec {
	return codec{
		name: name,
		root: name,
		draw: func(t *rapid.T) any { return draw(t) },
		blank: func() proto.Message {
			var none W
			return none.ProtoReflect().New().Interface()
		},
		encode: func(message any) proto.Message { return to(message.(T)) },
		decode: func(w proto.Message) (any, error) { return from(w.(W)) },
	}
}

// inEnvelope is the codec of a message that nodes send each other in an envelope. Its wire form is
// the message alone.
func inEnvelope[T any](name protoreflect.Name, draw func(*rapid.T) T) codec {
	field := new(wire.Envelope).ProtoReflect().Descriptor().Fields().ByName(name)
	return codec{
		name: string(name),
		root: "envelope." + string(name),
		draw: func(t *rapid.T) any { return draw(t) },
		blank: func() proto.Message {
			return new(wire.Envelope).ProtoReflect().NewField(field).Message().Interface()
		},
		encode: func(message any) proto.Message {
			w := envelopeToWire(messages.Envelope{Kind: "request", ID: "1", Message: message})
			return w.ProtoReflect().Get(field).Message().Interface()
		},
		decode: func(w proto.Message) (any, error) {
			envelope := &wire.Envelope{Kind: "request", Id: "1"}
			envelope.ProtoReflect().Set(field, protoreflect.ValueOfMessage(w.ProtoReflect()))
			e, err := envelopeFromWire(envelope)
			return e.Message, err
		},
	}
}

// envelopeToWire and envelopeFromWire turn the codec of envelopes, which works on bytes, into one
// of wire messages.
func envelopeToWire(e messages.Envelope) *wire.Envelope {
	encoded, err := messages.EncodeEnvelope(e)
	if err != nil {
		panic(err)
	}
	w := new(wire.Envelope)
	if err := proto.Unmarshal(encoded, w); err != nil {
		panic(err)
	}
	return w
}

func envelopeFromWire(w *wire.Envelope) (messages.Envelope, error) {
	encoded, err := proto.Marshal(w)
	if err != nil {
		return messages.Envelope{}, err
	}
	return messages.DecodeEnvelope(encoded)
}

// tallyCodec is that of a Requested, for one that stands for a tally.
func tallyCodec() codec {
	c := codecOf("tally", drawTallyCreated, messages.RequestedToWire, messages.RequestedFromWire)
	c.root = "requested"
	return c
}

// answersCodec is that of the replies with shares of one kind.
func answersCodec[W proto.Message](
	name string, kind messages.ShareKind, to func(...messages.Answer) W,
) codec {
	c := codecOf(name, drawList(drawAnswer(kind), 5), func(a []messages.Answer) W { return to(a...) },
		func(w W) ([]messages.Answer, error) {
			if subject, is := any(w).(*wire.SubjectAnswers); is {
				return messages.AnswersFromWire(kind, subject.GetAnswers())
			}
			return messages.AnswersFromWire(kind, any(w).(*wire.Answers).GetAnswers())
		})
	c.root = "reply"
	return c
}

// named returns a codec under another name, if a test has two for one message.
func named(name string, c codec) codec {
	c.name = name
	return c
}

func drawList[T any](draw func(*rapid.T) T, hi int) func(*rapid.T) []T {
	return func(t *rapid.T) []T { return drawMany(t, 1, hi, draw) }
}

func codecs() []codec {
	return []codec{
		codecOf("block_ref", drawBlock, messages.BlockRefToWire, messages.BlockRefFromWire),
		inEnvelope("sign_share", drawSignShare),
		codecOf("sign_shares", drawSignShares, messages.SignSharesToWire, messages.SignSharesFromWire),
		answersCodec("answers", messages.ShareOfKeys, messages.AnswersToWire),
		answersCodec("reader_answers", messages.ShareForReader, messages.AnswersToWire),
		answersCodec("outcome_answers", messages.ShareOfOutcomes, messages.SubjectAnswersToWire),
		answersCodec("sum_answers", messages.ShareOfSum, messages.SubjectAnswersToWire),
		codecOf("sign_outcomes", drawOutcomesCall, messages.SignOutcomesToWire,
			messages.SignOutcomesFromWire),
		codecOf("description", drawDescription, messages.DescriptionToWire,
			messages.DescriptionFromWire),
		codecOf("requested", drawRequested, messages.RequestedToWire, messages.RequestedFromWire),
		tallyCodec(),
		named("settle with a total", inEnvelope("settle", drawSettleTotal)),
		named("decrypt_sum in an envelope", inEnvelope("decrypt_sum", drawDecryptSum)),
		named("sum_decrypted", inEnvelope("sum_decrypted", drawSigned(messages.ShareOfSum))),
		inEnvelope("decrypt", drawDecrypt),
		inEnvelope("decrypt_deferred", drawDeferred),
		inEnvelope("settle", drawSettle),
		codecOf("send", func(t *rapid.T) messages.Send {
			return messages.Send{Sender: drawAddress(t), Nonce: drawNonce(t),
				Tx: drawBytes(t, 1, 200), Hash: drawHash(t),
				Requests: drawMany(t, 1, 5, drawRequestID)}
		}, messages.SendToWire, messages.SendFromWire),
		codecOf("admit_user", drawAdmitUser, messages.AdmitUserToWire, messages.AdmitUserFromWire),
		inEnvelope("decrypt_user", drawDecryptUser),
		codecOf("sign_user_shares", drawSignUserShares, messages.SignUserSharesToWire,
			messages.SignUserSharesFromWire),
		codecOf("read_permit", func(t *rapid.T) messages.ReadPermit { return drawRead(t).Permit },
			messages.ReadPermitToWire, messages.ReadPermitFromWire),
		codecOf("sign_read_shares", drawSignReadShares, messages.SignReadSharesToWire,
			messages.SignReadSharesFromWire),
		codecOf("decrypt_sum", drawDecryptSum, messages.DecryptSumToWire, messages.DecryptSumFromWire),
		codecOf("sign_time", drawSignTime, messages.SignTimeToWire, messages.SignTimeFromWire),
		codecOf("sign_canary", drawSignCanary, messages.SignCanaryToWire, messages.SignCanaryFromWire),
		codecOf("canary_answer", drawCanaryAnswer, messages.CanaryAnswerToWire,
			messages.CanaryAnswerFromWire),
		codecOf("canary_reports", drawList(drawCanaryReport, 5), messages.CanaryReportsToWire,
			messages.CanaryReportsFromWire),
		codecOf("audit_who", drawWhoQuestion, messages.WhoQuestionToWire, messages.WhoQuestionFromWire),
		codecOf("audit_who_answer", drawWhoAnswer, messages.WhoAnswerToWire,
			messages.WhoAnswerFromWire),
		codecOf("audit_relay", drawWitnessMessages, messages.WitnessMessagesToWire,
			messages.WitnessMessagesFromWire),
		codecOf("audit_relay_reply", drawWitnessMessages, messages.WitnessReplyToWire,
			messages.WitnessReplyFromWire),
		inEnvelope("collect", drawCollect),
		inEnvelope("collect_read", drawCollectRead),
		inEnvelope("user_answer", drawUserAnswer),
		codecOf("batch", drawList(drawEntry, 6), batchToWire, batchFromWire),
		codecOf("envelope", drawEnvelope, envelopeToWire, envelopeFromWire),
	}
}

// batchToWire and batchFromWire turn the codec of entries, which works on bytes, into one of wire
// messages.
func batchToWire(entries []messages.Entry) *wire.Batch {
	encoded, err := messages.EncodeEntries(entries)
	if err != nil {
		panic(err)
	}
	batch := new(wire.Batch)
	if err := proto.Unmarshal(encoded[1:], batch); err != nil {
		panic(err)
	}
	return batch
}

func batchFromWire(batch *wire.Batch) ([]messages.Entry, error) {
	encoded, err := proto.Marshal(batch)
	if err != nil {
		return nil, err
	}
	return messages.DecodeEntries(append([]byte{messages.EntryVersion}, encoded...))
}

func TestMessagesRoundTrip(t *testing.T) {
	for _, c := range codecs() {
		t.Run(c.name, rapid.MakeCheck(func(t *rapid.T) {
			want := c.draw(t)
			encoded, err := proto.Marshal(c.encode(want))
			if err != nil {
				t.Fatal(err)
			}
			w := c.blank()
			if err := proto.Unmarshal(encoded, w); err != nil {
				t.Fatal(err)
			}
			got, err := c.decode(w)
			if err != nil {
				t.Fatal(err)
			}
			if !reflect.DeepEqual(got, want) {
				t.Fatalf("got %+v\nwant %+v", got, want)
			}
		}))
	}
}

// variable lists the byte fields of variable length.
var variable = []string{"send.tx", "bump.tx", ".ciphertext", ".plaintext", ".fee",
	"admit_user.signature", "admitted.signature", "permit.signature", "read_permit.signature", ".leaf", ".nodes",
	"audit_who.signature", ".sealed", ".signed_keys", ".body"}

// optional lists the nested messages that may be absent.
var optional = map[string]bool{"admit.from": true, "closed.at": true, ".receipts": true,
	".total": true, ".signed": true, ".refused": true}

// leaf is one field of a message, reached by a path, and a way to set it.
type leaf struct {
	path  string
	field protoreflect.FieldDescriptor
	value protoreflect.Value
	set   func(protoreflect.Value)
	clear func()
}

// leaves visits every field that is set, at any depth.
func leaves(path string, m protoreflect.Message, visit func(leaf)) {
	m.Range(func(field protoreflect.FieldDescriptor, value protoreflect.Value) bool {
		name := path + "." + string(field.Name())
		if field.IsList() {
			for i := range value.List().Len() {
				item, name := value.List().Get(i), fmt.Sprintf("%s[%d]", name, i)
				visit(leaf{name, field, item,
					func(v protoreflect.Value) { value.List().Set(i, v) }, nil})
				if field.Message() != nil {
					leaves(name, item.Message(), visit)
				}
			}
			return true
		}
		visit(leaf{name, field, value, func(v protoreflect.Value) { m.Set(field, v) },
			func() { m.Clear(field) }})
		if field.Message() != nil {
			leaves(name, value.Message(), visit)
		}
		return true
	})
}

// invalidValues returns values of a field that decoders must reject.
func invalidValues(l leaf, root string) []protoreflect.Value {
	switch l.field.Kind() {
	case protoreflect.BytesKind:
		good := l.value.Bytes()
		tooLong := messages.MaxPermitSignature + 1
		if name := root + l.path; strings.HasSuffix(name, "send.tx") || strings.HasSuffix(name, "bump.tx") {
			tooLong = messages.MaxTransaction + 1
		} else if strings.HasSuffix(name, ".leaf") {
			tooLong = messages.MaxReceipts + 1
		} else if strings.HasSuffix(name, ".sealed") {
			tooLong = messages.MaxWhoAnswer + 1
		} else if strings.HasSuffix(name, "read.permit.signature") ||
			name == "read_permit.signature" {
			tooLong = messages.MaxReadSignature + 1
		} else if strings.HasSuffix(name, ".body") {
			tooLong = 16<<10 + 1
		}
		values := []protoreflect.Value{protoreflect.ValueOfBytes(make([]byte, tooLong))}
		field := strings.TrimRight(root+l.path, "[0123456789]")
		for _, name := range variable {
			if strings.HasSuffix(field, name) {
				return values
			}
		}
		return append(values, protoreflect.ValueOfBytes(good[:len(good)-1]),
			protoreflect.ValueOfBytes(append(bytes.Clone(good), 0)))
	case protoreflect.EnumKind:
		return []protoreflect.Value{protoreflect.ValueOfEnum(-1), protoreflect.ValueOfEnum(99)}
	case protoreflect.StringKind:
		return []protoreflect.Value{protoreflect.ValueOfString(strings.Repeat("x", 2000))}
	default:
		return nil
	}
}

// TestErrorsNameTheInvalidField invalidValues each field of a message in turn, at any depth.
func TestErrorsNameTheInvalidField(t *testing.T) {
	for _, c := range codecs() {
		for seed := range 8 {
			w := c.encode(rapid.Custom(c.draw).Example(seed))
			if _, err := c.decode(w); err != nil {
				t.Fatalf("valid message: %v", err)
			}
			leaves("", w.ProtoReflect(), func(l leaf) {
				for _, bad := range invalidValues(l, c.name) {
					l.set(bad)
					wantInvalidField(t, c, w, l.path)
				}
				l.set(l.value)
				if l.field.Message() == nil || l.clear == nil || l.field.ContainingOneof() != nil {
					return
				}
				for name := range optional {
					if strings.HasSuffix(l.path, name) {
						return
					}
				}
				l.clear()
				wantInvalidField(t, c, w, l.path)
				l.set(l.value)
			})
		}
	}
}

func wantInvalidField(t *testing.T, c codec, w proto.Message, path string) {
	t.Helper()
	_, err := c.decode(w)
	var fault *messages.GatewayError
	switch {
	case !errors.As(err, &fault) || fault.Code != messages.CodeMalformedInput:
		t.Errorf("%s%s: error %v, want MALFORMED_INPUT", c.root, path, err)
	case fault.Field != c.root+path:
		t.Errorf("fault in %s, want %s%s", fault.Field, c.root, path)
	}
}

func TestBudgetsOnlyShrink(t *testing.T) {
	for _, row := range []struct {
		name       string
		give, want time.Duration
	}{
		{"whole milliseconds stay", 1500 * time.Millisecond, 1500 * time.Millisecond},
		{"a fraction is dropped", 1999 * time.Microsecond, time.Millisecond},
		{"less than one becomes zero", 999 * time.Microsecond, 0},
		{"a negative budget becomes zero", -time.Second, 0},
		{"too much is clipped", 48 * time.Hour, messages.MaxBudget},
	} {
		t.Run(row.name, func(t *testing.T) {
			message := rapid.Custom(drawSignShare).Example(1)
			message.Budget = row.give
			got, err := messages.SignSharesFromWire(
				messages.SignSharesToWire([]messages.SignShare{message}))
			if err != nil || got[0].Budget != row.want {
				t.Errorf("%v became %v, error %v, want %v", row.give, got, err, row.want)
			}
		})
	}
}

func TestLongDetailsAreTruncatedToValidText(t *testing.T) {
	for _, detail := range []string{strings.Repeat("x", 5000), strings.Repeat("é", 5000),
		"x" + strings.Repeat("é", 5000), "bad \xff bytes"} {
		refused := rapid.Custom(drawRefused).Example(1)
		refused.Detail = detail
		encoded, err := messages.EncodeEnvelope(messages.Envelope{ID: "1", Message: *refused})
		if err != nil {
			t.Fatal(err)
		}
		got, err := messages.DecodeEnvelope(encoded)
		if err != nil {
			t.Fatal(err)
		}
		if n := len(got.Message.(messages.ShareRefused).Detail); n == 0 || n > messages.MaxDetail {
			t.Errorf("%d bytes arrived of %d", n, len(detail))
		}
	}
}
