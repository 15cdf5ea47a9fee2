package messages

import (
	"fmt"

	"kmsgateway/messages/wire"
)

// ask decodes what three of the requests to a party have in the same fields.
func (p *decoder) ask(w interface {
	GetRequest() *wire.RequestID
	GetParty() uint32
	GetKey() []byte
	GetEpoch() uint32
	GetBudgetMs() uint64
}) (a Ask) {
	a.Request, a.Party = p.requestID(w.GetRequest()), p.party("party", w.GetParty())
	p.fixed("key", a.Key[:], w.GetKey())
	a.Epoch, a.Budget = p.epoch("epoch", w.GetEpoch()), p.budget("budget_ms", w.GetBudgetMs())
	return a
}

// Validate returns the error that the party's decoder would return for a request.
func Validate(request PartyRequest) error {
	w := new(wire.Envelope)
	messageToWire(request, w)
	p := newDecoder("request")
	messageFromWire(p, w)
	return p.err()
}

// AnswersToWire encodes the answers to SignShares or SignUserShares, in the order of the requests.
func AnswersToWire(answers ...Answer) *wire.Answers {
	return &wire.Answers{Answers: encodeList(answers, func(a Answer) *wire.Answer {
		return &wire.Answer{Signed: signedToWire(a.Signed), Refused: refusedToWire(a.Refused)}
	})}
}

// SubjectAnswersToWire encodes the answer to SignOutcomes or DecryptSum.
func SubjectAnswersToWire(answers ...Answer) *wire.SubjectAnswers {
	return &wire.SubjectAnswers{Answers: encodeList(answers, func(a Answer) *wire.SubjectAnswer {
		return &wire.SubjectAnswer{Signed: subjectSignedToWire(a.Signed),
			Refused: refusedToWire(a.Refused)}
	})}
}

func signedToWire(s *Signed) *wire.Signed {
	if s == nil {
		return nil
	}
	return &wire.Signed{Request: requestIDToWire(s.Request), Party: uint32(s.Party),
		Epoch: uint32(s.Epoch), Shares: s.Shares, Signature: s.Signature, Identity: s.Identity}
}

func subjectSignedToWire(s *Signed) *wire.SubjectSigned {
	if s == nil {
		return nil
	}
	return &wire.SubjectSigned{Request: requestIDToWire(s.Request), Party: uint32(s.Party),
		Epoch: uint32(s.Epoch), Subject: s.Subject[:], Shares: s.Shares, Signature: s.Signature,
		Identity: s.Identity}
}

func refusedToWire(r *ShareRefused) *wire.ShareRefused {
	if r == nil {
		return nil
	}
	return &wire.ShareRefused{Request: requestIDToWire(r.Request), Party: uint32(r.Party),
		Code: string(r.Code), Detail: clip(r.Detail), Epoch: uint32(r.Epoch)}
}

// signedOnWire is *wire.Signed or *wire.SubjectSigned.
type signedOnWire interface {
	comparable
	GetRequest() *wire.RequestID
	GetParty() uint32
	GetEpoch() uint32
	GetShares() [][]byte
	GetSignature() []byte
	GetIdentity() []byte
}

// AnswersFromWire decodes the answers of one call, with shares of this kind. One malformed answer
// fails them all.
func AnswersFromWire[S signedOnWire, A interface {
	GetSigned() S
	GetRefused() *wire.ShareRefused
}](kind ShareKind, answers []A) ([]Answer, error) {
	p := newDecoder("reply")
	return finish(p, decodeList(p, "answers", answers, 1, MaxBatch, func(p *decoder, w A) (a Answer) {
		var none S
		switch s, refused := w.GetSigned(), w.GetRefused(); {
		case (s == none) == (refused == nil):
			p.fail("", "want signed or refused")
		case refused != nil:
			a.Refused = shareRefused(p.in("refused", true), refused)
		default:
			a.Signed = signed(p.in("signed", true), kind, s)
		}
		return a
	}))
}

func signed[S signedOnWire](p *decoder, kind ShareKind, w S) *Signed {
	s := &Signed{Kind: kind,
		Request:   p.requestID(w.GetRequest()),
		Party:     p.party("party", w.GetParty()),
		Epoch:     p.epoch("epoch", w.GetEpoch()),
		Signature: p.signature(w.GetSignature()),
	}
	if identity := w.GetIdentity(); len(identity) > 0 {
		s.Identity = p.between("identity", identity, identitySize, identitySize)
	}
	most := MaxHandles
	if about, has := any(w).(*wire.SubjectSigned); has {
		p.fixed("subject", s.Subject[:], about.GetSubject())
		most = 1
	}
	size := kind.Size()
	s.Shares = decodeList(p, "shares", w.GetShares(), 1, most, func(p *decoder, share []byte) []byte {
		return p.between("", share, size, size)
	})
	return s
}

// signature decodes a party's signature of one answer, or a joint one with its path.
func (p *decoder) signature(from []byte) []byte {
	switch len(from) {
	case signatureSize, jointSize + 32, jointSize + 2*32, jointSize + 3*32, jointSize + 4*32:
		return from
	}
	p.fail("signature", fmt.Sprintf("want %d bytes, or %d and 1 to 4 hashes, got %d", signatureSize,
		jointSize, len(from)))
	return nil
}

func shareRefused(p *decoder, w *wire.ShareRefused) *ShareRefused {
	return &ShareRefused{
		Request: p.requestID(w.GetRequest()),
		Party:   p.party("party", w.GetParty()),
		Epoch:   KeyEpoch(w.GetEpoch()),
		Code:    p.code("code", w.GetCode()),
		Detail:  p.text("detail", w.GetDetail(), MaxDetail),
	}
}
