package audit

import (
	"errors"
	"fmt"
	"strconv"

	"github.com/go-json-experiment/json"
	"google.golang.org/protobuf/proto"

	"kmsgateway/messages"
	"kmsgateway/messages/wire"
)

// Release is an entry of the party's write-ahead log: shares that are about to leave the party.
type Release struct {
	Request messages.RequestID `json:"request"`
	Subject messages.Hash      `json:"subject"` // digest of key and inputs
	Key     messages.KeyID     `json:"key"`
	Inputs  []Input            `json:"inputs"` // whose shares are released; denied ones are left out
	Block   messages.BlockRef  `json:"block"`  // of the request's event; for users the final block
	Final   messages.Height    `json:"final"`  // by which the party decided
	Time    int64              `json:"time"`   // of the party's clock, in Unix seconds

	// Partial reports that governance denied some inputs of the request. When it allows them, a
	// repeated request releases more.
	Partial bool `json:"partial,omitempty"`

	// Unlogged is the number of public releases before this one that have no entry, because the disk
	// was full.
	Unlogged uint64 `json:"unlogged,omitempty"`

	// TimeKey is the key of which a share is released, if it is one of a time. Its only input then has
	// the digest of the request as handle and identity.
	TimeKey messages.TimeKey `json:"timeKey,omitzero"`

	// Permit is the signed permit of a user, encoded as wire.AdmitUser. It is empty if the shares are
	// public. That of a read is followed by a wire.LoggedPermit, see SetRead.
	Permit []byte `json:"permit,omitempty"`
}

// Input is a ciphertext that a share helps to open. The share opens every ciphertext of the same
// identity and app.
type Input struct {
	Handle   messages.Handle  `json:"handle"`
	App      messages.Address `json:"app"`
	Identity messages.Hash    `json:"identity"`

	// Signature is the party's on the identity, with its audit key, if the release is to a user. It
	// marks the release in the public log.
	Signature []byte `json:"signature,omitempty"`
}

// SetPermit stores the permit of a release to a user.
func (r *Release) SetPermit(permit messages.AdmitUser) error {
	encoded, err := proto.Marshal(messages.AdmitUserToWire(permit))
	if err != nil {
		return fmt.Errorf("encode the permit: %w", err)
	}
	r.Permit = encoded
	return nil
}

// SetRead stores a read and the permit of its session, which has this digest. Versions that know no
// sessions see a user's permit, and make the same leaves of it: its Request has the digest, and its
// Signature is that of the session's key over the other fields.
func (r *Release) SetRead(read messages.Read, digest messages.Hash) error {
	access := read.Access(digest)
	access.Signature = read.Signature[:]
	if err := r.SetPermit(access); err != nil {
		return err
	}
	permit, err := proto.Marshal(&wire.LoggedPermit{Permit: messages.ReadPermitToWire(read.Permit)})
	if err != nil {
		return fmt.Errorf("encode the permit of a session: %w", err)
	}
	r.Permit = append(r.Permit, permit...)
	return nil
}

// Read returns the read that a release has answered, and whether it was one under the permit of a
// session.
func (r *Release) Read() (read messages.Read, found bool, err error) {
	var logged wire.LoggedPermit
	if err := proto.Unmarshal(r.Permit, &logged); err != nil {
		return read, false, fmt.Errorf("decode the permit of a session: %w", err)
	}
	if logged.GetPermit() == nil {
		return read, false, nil
	}
	if read.Permit, err = messages.ReadPermitFromWire(logged.GetPermit()); err != nil {
		return read, false, err
	}
	access, _, err := r.User()
	if err != nil || len(access.Signature) != len(read.Signature) {
		return read, false, errors.Join(err, errors.New("the read has no signature"))
	}
	read.Request.Chain, read.TransportKey, read.Key = r.Request.Chain, access.TransportKey, access.Key
	read.Delegator, read.Handles = access.Delegator, access.Handles
	copy(read.Signature[:], access.Signature)
	return read, true, nil
}

// User returns the permit of a release to a user, and whether there is one.
func (r *Release) User() (permit messages.AdmitUser, found bool, err error) {
	if len(r.Permit) == 0 {
		return permit, false, nil
	}
	var encoded wire.AdmitUser
	if err := proto.Unmarshal(r.Permit, &encoded); err != nil {
		return permit, false, fmt.Errorf("decode the permit: %w", err)
	}
	permit, err = messages.AdmitUserFromWire(&encoded)
	return permit, err == nil, err
}

// Encode returns the entry of a release. It is the same as from json.Marshal, which takes several
// times as long.
func (r *Release) Encode() []byte {
	b := make(jsonText, 0, 500+256*len(r.Inputs)+2*len(r.Permit)).request(r.Request)
	b = b.hex(`,"subject":`, r.Subject[:]).hex(`,"key":`, r.Key[:]).raw(`,"inputs":[`)
	for i, input := range r.Inputs {
		b = b.item(i).hex(`{"handle":`, input.Handle[:]).hex(`,"app":`, input.App[:])
		b = b.hex(`,"identity":`, input.Identity[:]).base64(`,"signature":`, input.Signature).raw("}")
	}
	b = b.number(`],"block":{"Number":`, uint64(r.Block.Number)).hex(`,"Hash":`, r.Block.Hash[:])
	b = b.number(`},"final":`, uint64(r.Final)).time(r.Time)
	b = strconv.AppendBool(b.raw(`,"partial":`), r.Partial)
	b = b.number(`,"unlogged":`, r.Unlogged).timeKey(r.TimeKey)
	return b.base64(`,"permit":`, r.Permit).raw("}")
}

// Decode reads an entry.
func Decode(entry []byte) (r Release, err error) {
	if err := json.Unmarshal(entry, &r); err != nil {
		return r, fmt.Errorf("decode a release: %w", err)
	}
	return r, nil
}
