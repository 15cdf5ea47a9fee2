package messages

import (
	"fmt"

	"google.golang.org/protobuf/proto"

	"kmsgateway/messages/wire"
)

// Limits of messages between virtual actors of different nodes.
const (
	// MaxEnvelope is the maximum size in bytes of an envelope with ciphertexts, plaintexts or a read.
	// The largest valid message has 16 ciphertexts and takes less than half of it.
	MaxEnvelope = 64 << 10
	// MaxSlimEnvelope is the maximum size in bytes of an envelope with any other message.
	MaxSlimEnvelope = 16 << 10

	maxKind = 96  // bytes of a kind: "kms@" and a region
	maxID   = 256 // bytes of the id of an actor or mailbox
)

// Envelope carries one message between virtual actors of two nodes.
type Envelope struct {
	Kind       string // of the receiving actor; "" if the message is a reply to a mailbox
	ID         string // of the receiving actor or mailbox
	SenderNode string // the node that expects a reply; "" if none does
	SenderID   string // the mailbox that expects a reply
	Message    any
}

// EncodeEnvelope encodes an envelope. MALFORMED_INPUT for a message that virtual actors, dispatcher
// and submitter do not send each other, or that DecodeEnvelope would reject. Budgets are rounded
// down to whole milliseconds, and long details are truncated.
func EncodeEnvelope(e Envelope) ([]byte, error) {
	w := envelopeToWire(e)
	if _, err := envelopeFromWire(w); err != nil {
		return nil, err
	}
	encoded, err := proto.Marshal(w)
	if err != nil {
		return nil, MalformedField("envelope", err.Error())
	}
	return encoded, checkEnvelope(len(encoded), e.Message)
}

// DecodeEnvelope decodes an envelope. A budget in it starts now.
func DecodeEnvelope(encoded []byte) (Envelope, error) {
	if len(encoded) > MaxEnvelope {
		return Envelope{}, tooLarge(len(encoded), MaxEnvelope)
	}
	w := new(wire.Envelope)
	if err := UnmarshalStrict(encoded, w); err != nil {
		return Envelope{}, err
	}
	e, err := envelopeFromWire(w)
	if err != nil {
		return Envelope{}, err
	}
	return e, checkEnvelope(len(encoded), e.Message)
}

// checkEnvelope limits the size of an envelope, depending on its message.
func checkEnvelope(size int, message any) error {
	limit := MaxSlimEnvelope
	switch message.(type) {
	case SignOutcomes, Settle, SignReadShares, CollectRead:
		limit = MaxEnvelope
	}
	if size > limit {
		return tooLarge(size, limit)
	}
	return nil
}

func tooLarge(size, limit int) error {
	return MalformedField("envelope", fmt.Sprintf("want at most %d bytes, got %d", limit, size))
}

// envelopeToWire encodes an envelope. It omits a message that may not be sent to another node.
func envelopeToWire(e Envelope) *wire.Envelope {
	w := &wire.Envelope{Kind: e.Kind, Id: e.ID, SenderNode: e.SenderNode, SenderId: e.SenderID}
	messageToWire(e.Message, w)
	return w
}

// envelopeFromWire decodes an envelope of any size.
func envelopeFromWire(w *wire.Envelope) (Envelope, error) {
	p := newDecoder("envelope")
	return finish(p, envelope(p, w))
}

// messageToWire sets the field of the message. It sets none for an unknown type, which the decoder
// rejects.
func messageToWire(message any, into *wire.Envelope) {
	switch m := message.(type) {
	case Decrypt:
		into.Message = &wire.Envelope_Decrypt{Decrypt: decryptToWire(m)}
	case DecryptDeferred:
		into.Message = &wire.Envelope_DecryptDeferred{DecryptDeferred: decryptDeferredToWire(m)}
	case SignShare:
		into.Message = &wire.Envelope_SignShare{SignShare: signShareToWire(m)}
	case Signed:
		signedIntoEnvelope(m, into)
	case ShareRefused:
		into.Message = &wire.Envelope_ShareRefused{ShareRefused: refusedToWire(&m)}
	case SignOutcomes:
		into.Message = &wire.Envelope_SignOutcomes{SignOutcomes: SignOutcomesToWire(m)}
	case Settle:
		into.Message = &wire.Envelope_Settle{Settle: settleToWire(m)}
	case DecryptUser:
		into.Message = &wire.Envelope_DecryptUser{DecryptUser: decryptUserToWire(m)}
	case SignUserShares:
		into.Message = &wire.Envelope_SignUserShares{SignUserShares: SignUserSharesToWire(m)}
	case SignReadShares:
		into.Message = &wire.Envelope_SignReadShares{SignReadShares: SignReadSharesToWire(m)}
	case DecryptSum:
		into.Message = &wire.Envelope_DecryptSum{DecryptSum: DecryptSumToWire(m)}
	case SignTime:
		into.Message = &wire.Envelope_SignTime{SignTime: SignTimeToWire(m)}
	case Collect:
		into.Message = &wire.Envelope_Collect{Collect: collectToWire(m)}
	case CollectRead:
		into.Message = &wire.Envelope_CollectRead{CollectRead: collectReadToWire(m)}
	case UserAnswer:
		into.Message = &wire.Envelope_UserAnswer{UserAnswer: userAnswerToWire(m)}
	case Closed:
		into.Message = &wire.Envelope_Closed{Closed: &wire.Close{Request: requestIDToWire(m.Request),
			Outcome: wire.Outcome(m.Outcome), At: BlockRefToWire(m.At), Reason: wire.Status(m.Reason)}}
	}
}

func signedIntoEnvelope(s Signed, into *wire.Envelope) {
	switch s.Kind {
	case ShareOfKeys:
		into.Message = &wire.Envelope_ShareSigned{ShareSigned: signedToWire(&s)}
	case ShareOfOutcomes:
		into.Message = &wire.Envelope_OutcomesSigned{OutcomesSigned: subjectSignedToWire(&s)}
	case ShareForReader:
		into.Message = &wire.Envelope_UserSharesSigned{UserSharesSigned: signedToWire(&s)}
	case ShareOfSum:
		into.Message = &wire.Envelope_SumDecrypted{SumDecrypted: subjectSignedToWire(&s)}
	case ShareOfTime:
		into.Message = &wire.Envelope_TimeSigned{TimeSigned: signedToWire(&s)}
	}
}

func envelope(p *decoder, w *wire.Envelope) Envelope {
	e := Envelope{
		Kind:       p.text("kind", w.GetKind(), maxKind),
		ID:         p.text("id", w.GetId(), maxID),
		SenderNode: p.text("sender_node", w.GetSenderNode(), maxName),
		SenderID:   p.text("sender_id", w.GetSenderId(), maxID),
		Message:    messageFromWire(p, w),
	}
	if (w.GetSenderNode() == "") != (w.GetSenderId() == "") {
		p.fail("sender_id", "want node and mailbox of the sender, or neither")
	}
	if w.GetKind() == "" && w.GetId() == "" {
		p.fail("id", "missing")
	}
	return e
}

func messageFromWire(p *decoder, w *wire.Envelope) any {
	switch inner := w.GetMessage().(type) {
	case *wire.Envelope_Decrypt:
		return decrypt(p.in("decrypt", inner.Decrypt != nil), inner.Decrypt)
	case *wire.Envelope_DecryptDeferred:
		return decryptDeferred(p.in("decrypt_deferred", inner.DecryptDeferred != nil),
			inner.DecryptDeferred)
	case *wire.Envelope_SignShare:
		return signShare(p.in("sign_share", inner.SignShare != nil), inner.SignShare)
	case *wire.Envelope_ShareSigned:
		return *signed(p.in("share_signed", inner.ShareSigned != nil), ShareOfKeys, inner.ShareSigned)
	case *wire.Envelope_ShareRefused:
		return *shareRefused(p.in("share_refused", inner.ShareRefused != nil), inner.ShareRefused)
	case *wire.Envelope_SignOutcomes:
		return signOutcomes(p.in("sign_outcomes", inner.SignOutcomes != nil), inner.SignOutcomes)
	case *wire.Envelope_OutcomesSigned:
		return *signed(p.in("outcomes_signed", inner.OutcomesSigned != nil), ShareOfOutcomes,
			inner.OutcomesSigned)
	case *wire.Envelope_Settle:
		return settle(p.in("settle", inner.Settle != nil), inner.Settle)
	case *wire.Envelope_Closed:
		p = p.in("closed", inner.Closed != nil)
		return Closed{Request: p.requestID(inner.Closed.GetRequest()),
			Outcome: p.outcome("outcome", inner.Closed.GetOutcome()),
			At:      p.blockOrNone("at", inner.Closed.GetAt()),
			Reason:  p.reason(inner.Closed.GetReason())}
	case *wire.Envelope_DecryptUser:
		return decryptUser(p.in("decrypt_user", inner.DecryptUser != nil), inner.DecryptUser)
	case *wire.Envelope_SignUserShares:
		return signUserShares(p.in("sign_user_shares", inner.SignUserShares != nil),
			inner.SignUserShares)
	case *wire.Envelope_SignReadShares:
		return signReadShares(p.in("sign_read_shares", inner.SignReadShares != nil),
			inner.SignReadShares)
	case *wire.Envelope_UserSharesSigned:
		return *signed(p.in("user_shares_signed", inner.UserSharesSigned != nil), ShareForReader,
			inner.UserSharesSigned)
	case *wire.Envelope_DecryptSum:
		return decryptSum(p.in("decrypt_sum", inner.DecryptSum != nil), inner.DecryptSum)
	case *wire.Envelope_SumDecrypted:
		return *signed(p.in("sum_decrypted", inner.SumDecrypted != nil), ShareOfSum,
			inner.SumDecrypted)
	case *wire.Envelope_SignTime:
		return signTime(p.in("sign_time", inner.SignTime != nil), inner.SignTime)
	case *wire.Envelope_TimeSigned:
		return *signed(p.in("time_signed", inner.TimeSigned != nil), ShareOfTime, inner.TimeSigned)
	case *wire.Envelope_Collect:
		return collect(p.in("collect", inner.Collect != nil), inner.Collect)
	case *wire.Envelope_CollectRead:
		return collectRead(p.in("collect_read", inner.CollectRead != nil), inner.CollectRead)
	case *wire.Envelope_UserAnswer:
		return userAnswer(p.in("user_answer", inner.UserAnswer != nil), inner.UserAnswer)
	default:
		p.fail("word", "want a message between virtual actors")
		return nil
	}
}
