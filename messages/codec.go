package messages

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"

	"kmsgateway/messages/wire"
)

// Limits of the decoders, in addition to those of the contract (chain.go).
const (
	// MaxBatch is the maximum number of requests in one call to a party.
	MaxBatch = 64
	// MaxDetail is the maximum size in bytes of an error's detail. Encoders truncate it.
	MaxDetail = 1024
	// MaxBudget is the longest time budget that one process may give another. Encoders clip to it.
	MaxBudget = time.Hour

	// MaxPermitSignature is the maximum size in bytes of a permit's signature. An account's has 65. A
	// contract wallet's has up to 800 for each passkey, and its deployment if it does not exist yet
	// (ERC-6492). It has none if the owners approved the permit on chain. The ledger keeps signatures.
	MaxPermitSignature = 3 << 10

	maxRegion     = 64   // bytes
	maxHeldKeys   = 1024 // epochs of all keys of one party: 16 each of 64 keys
	signatureSize = 64   // Ed25519
	identitySize  = 32   // its public key
	jointSize     = 66   // a signature of several answers, without its path
)

// decoder is a position inside the message that is being decoded. It knows its path. The root
// decoder keeps the first error, which is read when the whole message is decoded.
type decoder struct {
	above *decoder
	name  string
	index int           // -1 if the field is not a list
	fault *GatewayError // the first error; set in the root only
}

// newDecoder returns the root decoder of a message. Paths in errors begin with its name.
func newDecoder(name string) *decoder { return &decoder{name: name, index: -1} }

// in descends to a nested message and fails if it is absent. It is short enough to be inlined,
// which keeps most positions on the stack.
func (p *decoder) in(name string, present bool) *decoder {
	if !present {
		p.fail(name, "missing")
	}
	return &decoder{above: p, name: name, index: -1}
}

// item descends to one element of a list.
func (p *decoder) item(name string, index int) *decoder {
	return &decoder{above: p, name: name, index: index}
}

// path is called for errors only, so that decoding a valid message allocates no strings.
func (p *decoder) path() string {
	step := p.name
	if p.index >= 0 {
		step += "[" + strconv.Itoa(p.index) + "]"
	}
	if p.above == nil {
		return step
	}
	return p.above.path() + "." + step
}

// fail records an error in a field, or in the position itself if field is "". want says what is
// valid.
func (p *decoder) fail(field, want string) {
	top := p
	for top.above != nil {
		top = top.above
	}
	if top.fault != nil {
		return
	}
	path := p.path()
	if field != "" {
		path += "." + field
	}
	top.fault = MalformedField(path, want)
}

// err returns the first error. Call it on the root.
func (p *decoder) err() error {
	if p.fault == nil {
		return nil
	}
	return p.fault
}

// finish returns the decoded message, or the zero value and the first error.
func finish[T any](p *decoder, decoded T) (T, error) {
	if err := p.err(); err != nil {
		var zero T
		return zero, err
	}
	return decoded, nil
}

// fixed copies bytes that must have the length of into.
func (p *decoder) fixed(field string, into, from []byte) {
	if len(from) != len(into) {
		p.fail(field, fmt.Sprintf("want %d bytes, got %d", len(into), len(from)))
		return
	}
	copy(into, from)
}

// between returns bytes whose length must be from lo to hi.
func (p *decoder) between(field string, from []byte, lo, hi int) []byte {
	if len(from) < lo || len(from) > hi {
		p.fail(field, fmt.Sprintf("want %d to %d bytes, got %d", lo, hi, len(from)))
		return nil
	}
	return from
}

// number returns a number that must be from lo to hi.
func (p *decoder) number(field string, from, lo, hi uint64) uint64 {
	if from < lo || from > hi {
		p.fail(field, fmt.Sprintf("want %d to %d, got %d", lo, hi, from))
		return 0
	}
	return from
}

// text returns a string of at most limit bytes. Protobuf guarantees that it is UTF-8.
func (p *decoder) text(field, from string, limit int) string {
	if len(from) > limit {
		p.fail(field, fmt.Sprintf("want at most %d bytes, got %d", limit, len(from)))
		return ""
	}
	return from
}

// decodeList decodes a list whose length must be from lo to hi.
func decodeList[W, T any](p *decoder, field string, from []W, lo, hi int,
	one func(*decoder, W) T) []T {
	if len(from) < lo || len(from) > hi {
		p.fail(field, fmt.Sprintf("want %d to %d, got %d", lo, hi, len(from)))
		return nil
	}
	if len(from) == 0 {
		return nil
	}
	items, item := make([]T, len(from)), p.item(field, 0) // one position moves through the list
	for i, w := range from {
		item.index = i
		items[i] = one(item, w)
	}
	return items
}

// encodeList encodes each element of a list.
func encodeList[T, W any](from []T, one func(T) W) []W {
	items := slices.Grow([]W(nil), len(from))
	for _, item := range from {
		items = append(items, one(item))
	}
	return items
}

// code decodes an error code, which must be in the table of reasons: others cannot be explained to
// users.
func (p *decoder) code(field, from string) Code {
	if ReasonOf(Code(from)).Code != Code(from) {
		p.fail(field, "not in the table of reasons")
		return ""
	}
	return Code(from)
}

// party decodes a party's index, which counts from 1.
func (p *decoder) party(field string, from uint32) PartyIndex {
	return PartyIndex(p.number(field, uint64(from), 1, 1<<16-1))
}

// epoch decodes an epoch, which counts from 1.
func (p *decoder) epoch(field string, from uint32) KeyEpoch {
	return KeyEpoch(p.number(field, uint64(from), 1, 1<<32-1))
}

// budget decodes a time budget. Zero is valid: the receiver then reports DEADLINE.
func (p *decoder) budget(field string, from uint64) time.Duration {
	return time.Duration(p.number(field, from, 0, uint64(MaxBudget.Milliseconds()))) *
		time.Millisecond
}

// budgetToWire rounds down to whole milliseconds, so that forwarding a budget never extends it.
func budgetToWire(budget time.Duration) uint64 {
	return uint64(min(max(budget, 0), MaxBudget).Milliseconds())
}

// clip returns detail as valid UTF-8 of at most MaxDetail bytes.
func clip(detail string) string { return clipTo(detail, MaxDetail) }

// clipTo returns text as valid UTF-8 of at most limit bytes.
func clipTo(text string, limit int) string {
	text = strings.ToValidUTF8(text, "?")
	if len(text) <= limit {
		return text
	}
	end := limit
	for !utf8.RuneStart(text[end]) {
		end--
	}
	return text[:end]
}

// requestIDToWire encodes a request's identity.
func requestIDToWire(id RequestID) *wire.RequestID {
	return &wire.RequestID{Chain: uint64(id.Chain), Number: id.Number, Digest: id.Digest[:]}
}

// requestID decodes the field "request" of a message.
func (p *decoder) requestID(w *wire.RequestID) RequestID {
	return requestID(p.in("request", w != nil), w)
}

func requestID(p *decoder, w *wire.RequestID) (id RequestID) {
	id.Chain = ChainID(p.number("chain", w.GetChain(), 1, 1<<64-1))
	id.Number = w.GetNumber()
	p.fixed("digest", id.Digest[:], w.GetDigest())
	return id
}

// BlockRefToWire encodes a block's number and hash; the zero BlockRef becomes nil.
func BlockRefToWire(b BlockRef) *wire.BlockRef {
	if b.IsZero() {
		return nil
	}
	return &wire.BlockRef{Number: uint64(b.Number), Hash: b.Hash[:]}
}

// BlockRefFromWire decodes a block's number and hash; nil becomes the zero BlockRef.
func BlockRefFromWire(w *wire.BlockRef) (BlockRef, error) {
	if w == nil {
		return BlockRef{}, nil
	}
	p := newDecoder("block_ref")
	return finish(p, blockRef(p, w))
}

// block decodes a block reference, which must be present.
func (p *decoder) block(field string, w *wire.BlockRef) BlockRef {
	return blockRef(p.in(field, w != nil), w)
}

// blockOrNone decodes a block reference, which may be absent.
func (p *decoder) blockOrNone(field string, w *wire.BlockRef) BlockRef {
	if w == nil {
		return BlockRef{}
	}
	return p.block(field, w)
}

func blockRef(p *decoder, w *wire.BlockRef) BlockRef {
	b := BlockRef{Number: Height(w.GetNumber())}
	p.fixed("hash", b.Hash[:], w.GetHash())
	return b
}

// logRefToWire encodes the position of an event.
func logRefToWire(logRef LogRef) *wire.EventPlace {
	return &wire.EventPlace{Block: BlockRefToWire(logRef.Block), Tx: logRef.Tx[:],
		LogIndex: logRef.LogIndex}
}

// logRef decodes the position of an event.
func (p *decoder) logRef(w *wire.EventPlace) (logRef LogRef) {
	inner := p.in("place", w != nil)
	logRef.Block = inner.block("block", w.GetBlock())
	inner.fixed("tx", logRef.Tx[:], w.GetTx())
	logRef.LogIndex = w.GetLogIndex()
	return logRef
}
