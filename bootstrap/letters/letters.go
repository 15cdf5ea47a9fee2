// Package letters writes and opens letters to the future: messages that everybody can read from a
// time on, and no one before. A letter needs neither wallet nor contract. Its format is that of
// encryptUntil and decryptAfter in the npm package kmsgateway.
package letters

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strconv"
	"time"

	"kmsgateway/bootstrap/api"
	"kmsgateway/crypto/bls"
	"kmsgateway/crypto/vetkd"
	"kmsgateway/messages"
)

// maxYears is how far ahead a letter may lie. Milliseconds in place of seconds are beyond it.
const maxYears = 100

// Letter has all that is needed to open a message at its time. None of it is secret.
type Letter struct {
	Time       uint64       `json:"time"` // Unix seconds of a whole minute
	Master     messages.Hex `json:"mpk"`  // the gateway's master public key, 96 bytes
	Ciphertext messages.Hex `json:"ciphertext"`
}

// ParseTime reads the time of a new letter, as Unix seconds. The text is a date, a date with hour
// and minute (both in UTC), a time of RFC 3339, Unix seconds, or a duration from now, which is
// rounded up to a whole minute. The error says what is wanted instead.
func ParseTime(text string, now time.Time) (uint64, error) {
	at, known := parse(text, now)
	switch {
	case !known:
		return 0, errors.New("want a time such as 2040-01-01, 2040-01-01T12:30 (UTC), " +
			"2040-01-01T12:30:00+01:00, or a duration such as 2m")
	case at.After(now.AddDate(maxYears, 0, 0)):
		return 0, fmt.Errorf("want a time within %d years", maxYears)
	case !at.After(now):
		return 0, errors.New("has passed, so everybody could read the letter")
	case !at.Equal(at.Truncate(time.Minute)):
		return 0, errors.New("want a whole minute: other times have no key")
	}
	return uint64(at.Unix()), nil
}

func parse(text string, now time.Time) (at time.Time, known bool) {
	for _, layout := range []string{time.DateOnly, "2006-01-02T15:04", time.RFC3339} {
		if at, err := time.Parse(layout, text); err == nil {
			return at, true
		}
	}
	if seconds, err := strconv.ParseInt(text, 10, 56); err == nil {
		return time.Unix(seconds, 0), true
	}
	wait, err := time.ParseDuration(text)
	if wait > 0 {
		wait += time.Minute - 1
	}
	return now.Add(wait).Truncate(time.Minute), err == nil
}

// Write encrypts a message until a time of ParseTime. It calls nothing. Errors are those of rand,
// which must be cryptographic.
func Write(rand io.Reader, master bls.PublicKey, until uint64, message []byte) (Letter, error) {
	derived, err := vetkd.DeriveTime(master, 0)
	if err != nil {
		return Letter{}, err
	}
	seed, err := vetkd.NewSeed(rand)
	if err != nil {
		return Letter{}, err
	}
	id, encoded := vetkd.TimeID(until), master.Bytes()
	ciphertext, err := vetkd.Encrypt(derived.Key(), id[:], seed, message)
	if err != nil {
		return Letter{}, err
	}
	return Letter{Time: until, Master: encoded[:], Ciphertext: ciphertext.Bytes()}, nil
}

// anyNode is the HTTP API of any node of the gateway. It is not trusted.
type anyNode interface {
	// Keys returns the keys that the gateway serves.
	Keys(context.Context) (messages.PublicKeys, error)
	// Get decodes the response for a path. Errors of the node keep their code.
	Get(ctx context.Context, path string, into any) error
}

// Open returns the message, with the key of its time from a node. Errors: TOO_EARLY before that
// time; MALFORMED_INPUT names a field of the letter; UNKNOWN_KEY if it is for another gateway;
// those of the node.
func (l Letter) Open(ctx context.Context, node anyNode) ([]byte, error) {
	master, err := bls.ParsePublicKey(l.Master)
	if err != nil {
		return nil, messages.MalformedField("mpk", "want a public key of 96 bytes")
	}
	ciphertext, err := vetkd.ParseCiphertext(l.Ciphertext)
	if err != nil {
		return nil, messages.MalformedField("ciphertext", err.Error())
	}
	if err := messages.CheckTime("time", l.Time); err != nil {
		return nil, err
	}
	key, err := l.key(ctx, node, master)
	if err != nil {
		return nil, err
	}
	opening, err := vetkd.Decrypt(key, ciphertext)
	if err != nil {
		return nil, messages.MalformedField("ciphertext",
			"does not open with the key of this time: it was changed, or written until another time")
	}
	return opening.Plaintext(), nil
}

// key fetches and verifies the key of the letter's time.
func (l Letter) key(ctx context.Context, node anyNode, master bls.PublicKey) (
	key bls.Signature, err error) {
	served, err := node.Keys(ctx)
	if err != nil {
		return key, err
	}
	at := slices.IndexFunc(served.Keys, func(k messages.PublicKey) bool {
		return bytes.Equal(k.Master, l.Master)
	})
	if at < 0 {
		return key, &messages.GatewayError{Code: messages.CodeUnknownKey, Op: "open a letter",
			Detail: "this gateway does not have its key", Remedy: "Ask the gateway that it was written for."}
	}
	var response api.TimeKey
	path := fmt.Sprintf("/v1/times/0/%d?key=%s", l.Time, served.Keys[at].ID)
	if err := node.Get(ctx, path, &response); err != nil {
		return key, err
	}
	if key, err = vetkd.VerifyTime(master, 0, l.Time, response.Signature); err != nil {
		return key, errors.New("the node returns a false key for this time: ask another one")
	}
	return key, nil
}
