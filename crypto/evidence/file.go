package evidence

import (
	"bytes"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"

	"kmsgateway/crypto/vetkd"
)

// format is the value of the field format of an evidence file.
const format = "kmsgateway/evidence/v2"

// formatSum is format if the file has a sum. Programs that do not know sums refuse it.
const formatSum = "kmsgateway/evidence/v3"

// formatJoint is format if the signature is a joint one. Programs that know none refuse it.
const formatJoint = "kmsgateway/evidence/v4"

// formatMixed is format if a share has a purpose of its own.
const formatMixed = "kmsgateway/evidence/v5"

// MaxFile is the maximum size of an evidence file in bytes: 16 encrypted shares take a third of it.
const MaxFile = 32 << 10

// ErrFile is returned for a file that Encode did not write.
var ErrFile = errors.New("not an evidence file")

// file is the JSON form of Evidence.
type file struct {
	Format    string  `json:"format"`
	Party     uint16  `json:"party"`
	Identity  hexText `json:"party_identity"`
	KeyID     hexText `json:"key_id"`
	Epoch     uint32  `json:"epoch"`
	Master    hexText `json:"master_public_key"`
	Public    hexText `json:"public_share"`
	Chain     uint64  `json:"chain"`
	Number    uint64  `json:"request"`
	Request   hexText `json:"request_digest"`
	Purpose   string  `json:"purpose"`
	To        hexText `json:"transport_key"`
	Shares    []entry `json:"shares"`
	Sum       hexText `json:"sum,omitempty"`
	Signature hexText `json:"signature"`
}

// entry is the JSON form of Share.
type entry struct {
	App      hexText `json:"app"`
	Identity hexText `json:"identity"`
	Value    hexText `json:"share"`
	Purpose  string  `json:"purpose,omitempty"`
}

// hexText is 0x and lower-case hex in JSON.
type hexText []byte

// MarshalText implements encoding.TextMarshaler.
func (h hexText) MarshalText() ([]byte, error) { return []byte("0x" + hex.EncodeToString(h)), nil }

// UnmarshalText implements encoding.TextUnmarshaler.
func (h *hexText) UnmarshalText(text []byte) (err error) {
	digits, found := bytes.CutPrefix(text, []byte("0x"))
	if !found {
		return errors.New("want 0x and hex digits")
	}
	*h, err = hex.DecodeString(string(digits))
	return err
}

// Encode returns the content of an evidence file.
func (e Evidence) Encode() ([]byte, error) {
	f := file{Format: format, Party: e.Party, Identity: hexText(e.Identity), KeyID: e.KeyID[:],
		Epoch: e.Epoch, Master: e.Master[:], Public: e.Public[:], Chain: e.Chain, Number: e.Number,
		Request: e.Request[:], Purpose: e.Purpose.String(), To: e.To[:], Sum: e.Sum,
		Signature: e.Signature}
	if e.Sum != nil {
		f.Format = formatSum
	}
	if IsJoint(e.Signature) {
		f.Format = formatJoint
	}
	for _, s := range e.Shares {
		share := entry{App: s.App[:], Identity: s.Identity[:], Value: s.Value}
		if s.Purpose != 0 {
			f.Format, share.Purpose = formatMixed, s.Purpose.String()
		}
		f.Shares = append(f.Shares, share)
	}
	text, err := json.MarshalIndent(f, "", "  ")
	return append(text, '\n'), err
}

// Decode parses an evidence file. It accepts exactly what Encode writes, so that no byte of a file
// can be changed unnoticed. Errors are ErrFile with the reason.
func Decode(text []byte) (Evidence, error) {
	var f file
	if err := json.Unmarshal(text, &f); err != nil {
		return Evidence{}, fmt.Errorf("%w: %w", ErrFile, err)
	}
	if f.Format != format && f.Format != formatSum && f.Format != formatJoint &&
		f.Format != formatMixed {
		return Evidence{}, fmt.Errorf("%w: format %q, want %q to %q", ErrFile, f.Format, format,
			formatMixed)
	}
	e := Evidence{Identity: []byte(f.Identity), Signature: f.Signature, Sum: f.Sum, Answer: Answer{
		Party: f.Party, Epoch: f.Epoch, Chain: f.Chain, Number: f.Number,
		Purpose: purposeNamed(f.Purpose)}}
	copy(e.KeyID[:], f.KeyID)
	copy(e.Master[:], f.Master)
	copy(e.Public[:], f.Public)
	copy(e.Request[:], f.Request)
	copy(e.To[:], f.To)
	for _, s := range f.Shares {
		share := Share{Value: s.Value, Purpose: purposeNamed(s.Purpose)}
		copy(share.App[:], s.App)
		copy(share.Identity[:], s.Identity)
		e.Shares = append(e.Shares, share)
	}
	again, err := e.Encode() // differs too if a field has the wrong length
	if err != nil || !bytes.Equal(again, text) {
		return Evidence{}, fmt.Errorf("%w: it was changed since it was written", ErrFile)
	}
	return e, nil
}

// purposeNamed returns the purpose with a name, or zero.
func purposeNamed(name string) vetkd.Purpose {
	for _, purpose := range vetkd.Purposes() {
		if purpose.String() == name {
			return purpose
		}
	}
	return 0
}
