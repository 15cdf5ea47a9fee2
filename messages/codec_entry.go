package messages

import (
	"fmt"
	"slices"

	"google.golang.org/protobuf/proto"

	"kmsgateway/messages/wire"
)

// Limits of a ledger entry.
const (
	// EntryVersion is the highest version of encoded entries, whose first byte is the version. It
	// increases when wire.Batch changes. A reader that finds a higher version must stop and apply
	// nothing, because it would skip unknown fields. It reads all lower versions.
	EntryVersion = 8
	// JointVersion is the first version whose readers take answers with joint signatures from others.
	JointVersion = 8
	// MaxEntry is the maximum size in bytes of an encoded entry. The fullest block fits.
	MaxEntry = 8 << 20
	// MaxEntries is the maximum number of entries that are committed together.
	MaxEntries = 256
	// MaxEvents is the maximum number of events in one Admit. All events of a block go into one entry,
	// so a block with more events would halt the gateway. The cheapest event, the expiry of a request,
	// costs 10,000 gas, so a block of 300 million gas cannot hold more.
	MaxEvents = 32 << 10
	// MaxTransaction is the maximum size in bytes of a transaction that Ethereum nodes relay.
	MaxTransaction = 128 << 10
	// MaxSettled is the maximum number of requests in one transaction.
	MaxSettled = 256
	// MaxNonces is the maximum number of nonces in one Admit. Those of more accounts need further
	// entries.
	MaxNonces = 256
)

// EncodeEntry encodes one entry like EncodeEntries.
func EncodeEntry(entry Entry) ([]byte, error) { return EncodeEntries([]Entry{entry}) }

// DecodeEntry decodes exactly one entry.
func DecodeEntry(encoded []byte) (Entry, error) {
	entries, err := DecodeEntries(encoded)
	if err != nil {
		return nil, err
	}
	if len(entries) != 1 {
		return nil, MalformedField("batch.entries", fmt.Sprintf("want 1, got %d", len(entries)))
	}
	return entries[0], nil
}

// EncodeEntries encodes entries that are committed together: a version byte, then a wire.Batch. The
// version is the lowest that has all fields in use, so that an older program can take over again
// after an upgrade. The error is the one that DecodeEntries would return.
func EncodeEntries(entries []Entry) ([]byte, error) {
	batch := &wire.Batch{Entries: encodeList(entries, entryToWire)}
	if _, err := entriesFromWire(batch); err != nil {
		return nil, err
	}
	version := byte(1)
	for _, entry := range entries {
		version = max(version, versionOf(entry))
	}
	encoded, err := proto.MarshalOptions{Deterministic: true}.MarshalAppend([]byte{version}, batch)
	if err != nil {
		return nil, MalformedField("batch", err.Error())
	}
	return encoded, checkSize(encoded)
}

// JoinEntries concatenates results of EncodeEntries into one encoding. The caller enforces the
// limits.
func JoinEntries(encoded [][]byte) []byte {
	joined := []byte{1}
	for _, one := range encoded {
		joined[0] = max(joined[0], one[0])
		joined = append(joined, one[1:]...) // lists of a message concatenate
	}
	return joined
}

// FirstVersion returns the lowest version that can express an entry. A caller proposes the entry
// only when all voters read that version. Version 3 has the fields of version 2; its readers also
// read snapshots of version 3.
func FirstVersion(entry Entry) uint8 {
	switch e := entry.(type) {
	case Admit:
		first := uint8(1)
		for _, event := range e.Events {
			first = max(first, event.firstVersion())
		}
		return first
	case AnnounceParty, RemoveParty:
		return 5
	case Send:
		if len(e.Requests) == 0 { // it repeats a callback
			return 4
		}
	}
	return 1
}

// FirstVersion returns the lowest version of entries that has requests of this kind.
func (k RequestKind) FirstVersion() uint8 {
	return [...]uint8{KindDecryption: 1, KindSum: 6, KindAlarm: 8}[k]
}

// firstVersion returns the lowest version that can express an event. An end does not name its kind;
// those without a number came with sums.
func (e Event) firstVersion() uint8 {
	switch {
	case e.Requested != nil:
		return e.Requested.Kind.FirstVersion()
	case e.Ended != nil && e.Ended.Request.Number == 0:
		return KindSum.FirstVersion()
	default:
		return 1
	}
}

// versionOf returns the lowest version that has all fields that an entry uses. It is above
// FirstVersion if EntriesAs would omit one of them.
func versionOf(entry Entry) uint8 {
	first := FirstVersion(entry)
	switch e := entry.(type) {
	case Admit:
		if slices.ContainsFunc(e.Events, func(event Event) bool {
			return event.Ended != nil && event.Ended.Reason != 0
		}) {
			return max(first, 2)
		}
	case AnnounceParty:
		if e.Machine.Former != (Address{}) {
			return 6
		}
	case AdmitUser:
		if e.App != (Address{}) {
			return 7
		}
	}
	return first
}

// EntriesAs converts a result of EncodeEntries for readers of an older version. It omits fields
// that the version does not have: version 1 has no reason in Ended, a party's former account came
// with version 6, and the app of a user's request with version 7.
func EntriesAs(version uint8, encoded []byte) ([]byte, error) {
	if version >= encoded[0] {
		return encoded, nil
	}
	batch := new(wire.Batch)
	if err := UnmarshalStrict(encoded[1:], batch); err != nil {
		return nil, err
	}
	for _, entry := range batch.GetEntries() {
		if machine := entry.GetAnnounceParty().GetMachine(); machine != nil && version < 6 {
			machine.FormerAccount = nil
		}
		if admitted := entry.GetAdmitUser(); admitted != nil {
			admitted.App = nil
		}
		for _, event := range entry.GetAdmit().GetEvents() {
			if ended := event.GetEnded(); ended != nil && version < 2 {
				ended.Reason = wire.Status_STATUS_NONE
			}
		}
	}
	return proto.MarshalOptions{Deterministic: true}.MarshalAppend([]byte{version}, batch)
}

// checkSize limits an entry to MaxEntry, because a huge entry would stall the log.
func checkSize(encoded []byte) error {
	if len(encoded) > MaxEntry {
		return MalformedField("batch", fmt.Sprintf("want at most %d bytes, got %d", MaxEntry,
			len(encoded)))
	}
	return nil
}

// CheckEntryVersion returns an error if this program cannot read the entry. It does not decode it.
func CheckEntryVersion(encoded []byte) error {
	if len(encoded) == 0 {
		return MalformedField("version", "missing")
	}
	if encoded[0] == 0 || encoded[0] > EntryVersion {
		return MalformedField("version", fmt.Sprintf("this program reads versions up to %d, not %d",
			EntryVersion, encoded[0]))
	}
	return nil
}

// DecodeEntries decodes entries that were committed together. It rejects unknown fields: if one
// replica ignored a field that another applies, their states would differ.
func DecodeEntries(encoded []byte) ([]Entry, error) {
	if err := CheckEntryVersion(encoded); err != nil {
		return nil, err
	}
	if err := checkSize(encoded); err != nil {
		return nil, err
	}
	batch := new(wire.Batch)
	if err := UnmarshalStrict(encoded[1:], batch); err != nil {
		return nil, err
	}
	return entriesFromWire(batch)
}

// UnmarshalStrict decodes a protobuf message and rejects bytes without meaning: unknown fields,
// repeated scalar fields and padded numbers.
func UnmarshalStrict(encoded []byte, into proto.Message) error {
	name := string(into.ProtoReflect().Descriptor().Name())
	if err := (proto.UnmarshalOptions{DiscardUnknown: true}).Unmarshal(encoded, into); err != nil {
		return MalformedField(name, err.Error())
	}
	// Such bytes are missing from the size of the decoded message.
	if meant := proto.Size(into); meant != len(encoded) {
		return MalformedField(name, fmt.Sprintf("%d bytes of %d mean nothing here",
			len(encoded)-meant, len(encoded)))
	}
	return nil
}

func entriesFromWire(batch *wire.Batch) ([]Entry, error) {
	p := newDecoder("batch")
	return finish(p, decodeList(p, "entries", batch.GetEntries(), 1, MaxEntries, entryFromWire))
}

// entryToWire returns an empty entry for an unknown type, which the decoder rejects.
func entryToWire(entry Entry) *wire.Entry {
	switch e := entry.(type) {
	case Admit:
		return &wire.Entry{Entry: &wire.Entry_Admit{Admit: &wire.Admit{
			From: BlockRefToWire(e.From), To: BlockRefToWire(e.To), Final: uint64(e.Final), Time: e.Time,
			Events: encodeList(e.Events, eventToWire), Nonces: encodeList(e.Nonces, nonceToWire)}}}
	case Unwind:
		return &wire.Entry{Entry: &wire.Entry_Unwind{Unwind: &wire.Unwind{
			From: BlockRefToWire(e.From), To: BlockRefToWire(e.To)}}}
	case Send:
		return &wire.Entry{Entry: &wire.Entry_Send{Send: SendToWire(e)}}
	case Bump:
		return &wire.Entry{Entry: &wire.Entry_Bump{Bump: &wire.Bump{Sender: e.Sender[:],
			Nonce: e.Nonce, Bump: e.Bump, Tx: e.Tx, Hash: e.Hash[:]}}}
	case Supersede:
		return &wire.Entry{Entry: &wire.Entry_Supersede{Supersede: &wire.Supersede{
			Sender: e.Sender[:], Nonce: e.Nonce, After: uint64(e.After)}}}
	case Close:
		return &wire.Entry{Entry: &wire.Entry_Close{Close: &wire.Close{
			Request: requestIDToWire(e.Request), Outcome: wire.Outcome(e.Outcome),
			At: BlockRefToWire(e.At)}}}
	case AdmitUser:
		return &wire.Entry{Entry: &wire.Entry_AdmitUser{AdmitUser: AdmitUserToWire(e)}}
	case MemberUp:
		return &wire.Entry{Entry: &wire.Entry_MemberUp{MemberUp: MemberUpToWire(e)}}
	case MemberDown:
		return &wire.Entry{Entry: &wire.Entry_MemberDown{MemberDown: memberDownToWire(e)}}
	case AnnounceParty:
		return &wire.Entry{Entry: &wire.Entry_AnnounceParty{AnnounceParty: announcePartyToWire(e)}}
	case RemoveParty:
		return &wire.Entry{Entry: &wire.Entry_RemoveParty{
			RemoveParty: &wire.RemoveParty{Name: e.Name}}}
	default:
		return &wire.Entry{}
	}
}

func entryFromWire(p *decoder, w *wire.Entry) Entry {
	switch inner := w.GetEntry().(type) {
	case *wire.Entry_Admit:
		return admit(p.in("admit", inner.Admit != nil), inner.Admit)
	case *wire.Entry_Unwind:
		p = p.in("unwind", inner.Unwind != nil)
		return Unwind{From: p.block("from", inner.Unwind.GetFrom()),
			To: p.block("to", inner.Unwind.GetTo())}
	case *wire.Entry_Send:
		return send(p.in("send", inner.Send != nil), inner.Send)
	case *wire.Entry_Bump:
		return bump(p.in("bump", inner.Bump != nil), inner.Bump)
	case *wire.Entry_Supersede:
		return supersede(p.in("supersede", inner.Supersede != nil), inner.Supersede)
	case *wire.Entry_Close:
		p = p.in("close", inner.Close != nil)
		return Close{Request: p.requestID(inner.Close.GetRequest()),
			Outcome: p.outcome("outcome", inner.Close.GetOutcome()),
			At:      p.block("at", inner.Close.GetAt())}
	case *wire.Entry_AdmitUser:
		return admitUser(p.in("admit_user", inner.AdmitUser != nil), inner.AdmitUser)
	case *wire.Entry_MemberUp:
		return memberUp(p.in("member_up", inner.MemberUp != nil), inner.MemberUp)
	case *wire.Entry_MemberDown:
		return memberDown(p.in("member_down", inner.MemberDown != nil), inner.MemberDown)
	case *wire.Entry_AnnounceParty:
		p = p.in("announce_party", inner.AnnounceParty != nil)
		return announceParty(p, inner.AnnounceParty)
	case *wire.Entry_RemoveParty:
		p = p.in("remove_party", inner.RemoveParty != nil)
		return RemoveParty{Name: p.nodeName("name", inner.RemoveParty.GetName())}
	default:
		p.fail("entry", "want a known ledger entry")
		return nil
	}
}

func nonceToWire(n SenderNonce) *wire.SenderNonce {
	return &wire.SenderNonce{Sender: n.Sender[:], Nonce: n.Nonce}
}

func admit(p *decoder, w *wire.Admit) Admit {
	return Admit{
		From:   p.blockOrNone("from", w.GetFrom()),
		To:     p.block("to", w.GetTo()),
		Final:  Height(w.GetFinal()),
		Time:   w.GetTime(),
		Events: decodeList(p, "events", w.GetEvents(), 0, MaxEvents, event),
		Nonces: decodeList(p, "nonces", w.GetNonces(), 0, MaxNonces,
			func(p *decoder, w *wire.SenderNonce) (n SenderNonce) {
				p.fixed("sender", n.Sender[:], w.GetSender())
				n.Nonce = w.GetNonce()
				return n
			}),
	}
}

// SendToWire encodes a journaled transaction.
func SendToWire(s Send) *wire.Send {
	return &wire.Send{Sender: s.Sender[:], Nonce: s.Nonce, Tx: s.Tx, Hash: s.Hash[:],
		Requests: encodeList(s.Requests, requestIDToWire)}
}

// SendFromWire decodes a journaled transaction.
func SendFromWire(w *wire.Send) (Send, error) {
	p := newDecoder("send")
	return finish(p, send(p, w))
}

func send(p *decoder, w *wire.Send) (s Send) {
	p.fixed("sender", s.Sender[:], w.GetSender())
	s.Nonce = p.nonce(w.GetNonce())
	s.Tx = p.between("tx", w.GetTx(), 1, MaxTransaction)
	p.fixed("hash", s.Hash[:], w.GetHash())
	s.Requests = decodeList(p, "requests", w.GetRequests(), 0, MaxSettled, requestID)
	return s
}

// nonce decodes an account's nonce, which is below 2^64-1 (EIP-2681).
func (p *decoder) nonce(from uint64) uint64 { return p.number("nonce", from, 0, 1<<64-2) }

func bump(p *decoder, w *wire.Bump) (b Bump) {
	p.fixed("sender", b.Sender[:], w.GetSender())
	b.Nonce = p.nonce(w.GetNonce())
	b.Bump = uint32(p.number("bump", uint64(w.GetBump()), 1, 1<<32-1))
	b.Tx = p.between("tx", w.GetTx(), 1, MaxTransaction)
	p.fixed("hash", b.Hash[:], w.GetHash())
	return b
}

func supersede(p *decoder, w *wire.Supersede) (s Supersede) {
	p.fixed("sender", s.Sender[:], w.GetSender())
	s.Nonce = p.nonce(w.GetNonce())
	s.After = Height(p.number("after", w.GetAfter(), 1, 1<<63-1))
	return s
}

// AdmitUserToWire encodes a user request.
func AdmitUserToWire(a AdmitUser) *wire.AdmitUser {
	var app []byte
	if a.App != (Address{}) {
		app = a.App[:]
	}
	return &wire.AdmitUser{App: app, Request: requestIDToWire(a.Request), User: a.User[:],
		TransportKey: a.TransportKey[:], Handles: handlesToWire(a.Handles), Key: a.Key[:],
		Delegator: a.Delegator[:], NotBefore: a.NotBefore, NotAfter: a.NotAfter,
		Nonce: a.Nonce[:], Signature: a.Signature, Deadline: a.Deadline}
}

// AdmitUserFromWire decodes a user request.
func AdmitUserFromWire(w *wire.AdmitUser) (AdmitUser, error) {
	p := newDecoder("admit_user")
	return finish(p, admitUser(p, w))
}

func admitUser(p *decoder, w *wire.AdmitUser) (a AdmitUser) {
	a.Request = p.requestID(w.GetRequest())
	p.number("request.number", a.Request.Number, 0, 0)
	p.fixed("user", a.User[:], w.GetUser())
	p.fixed("transport_key", a.TransportKey[:], w.GetTransportKey())
	a.Handles = p.handles(w.GetHandles())
	p.fixed("key", a.Key[:], w.GetKey())
	p.fixed("delegator", a.Delegator[:], w.GetDelegator())
	a.NotBefore, a.NotAfter = w.GetNotBefore(), w.GetNotAfter()
	p.fixed("nonce", a.Nonce[:], w.GetNonce())
	a.Signature = p.between("signature", w.GetSignature(), 0, MaxPermitSignature)
	a.Deadline = w.GetDeadline()
	if app := w.GetApp(); len(app) > 0 {
		p.fixed("app", a.App[:], app)
	}
	return a
}
