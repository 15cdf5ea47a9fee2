package letters_test

import (
	"context"
	"crypto/rand"
	"fmt"
	"strings"
	"testing"
	"time"

	"kmsgateway/bootstrap/api"
	"kmsgateway/bootstrap/letters"
	"kmsgateway/crypto/threshold"
	"kmsgateway/crypto/vetkd"
	"kmsgateway/messages"
)

func TestParseTime(t *testing.T) {
	now := time.Date(2026, 12, 25, 18, 30, 10, 0, time.UTC)
	for text, want := range map[string]string{
		"2040-01-01":                "2040-01-01T00:00:00Z",
		"2040-01-01T12:30":          "2040-01-01T12:30:00Z",
		"2040-01-01T12:30:00+01:00": "2040-01-01T11:30:00Z",
		"2208988800":                "2040-01-01T00:00:00Z",
		"2m":                        "2026-12-25T18:33:00Z",
		"50s":                       "2026-12-25T18:31:00Z",
		"2040-01-01T12:30:01Z":      "whole minute",
		"2026-12-25":                "has passed",
		"-5m":                       "has passed",
		"0s":                        "has passed",
		"2208988800000":             "within 100 years",
		"2127-01-01":                "within 100 years",
		"tomorrow":                  "such as 2040-01-01",
	} {
		seconds, err := letters.ParseTime(text, now)
		got := messages.TimeKey{Time: seconds}.At().Format(time.RFC3339)
		if err != nil {
			got = err.Error()
		}
		if !strings.Contains(got, want) {
			t.Errorf("%s: %s, want %s", text, got, want)
		}
	}
}

// node returns the key of one time, whatever it is asked for.
type node struct {
	master, key []byte
}

func (n node) Keys(context.Context) (messages.PublicKeys, error) {
	return messages.PublicKeys{Keys: []messages.PublicKey{{Master: []byte{1}}, {Master: n.master}}}, nil
}

func (n node) Get(_ context.Context, _ string, into any) error {
	into.(*api.TimeKey).Signature = n.key
	return nil
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

// A reader learns whether the node or the letter is at fault.
func TestOpenTrustsNoNode(t *testing.T) {
	const until = messages.FirstTime + 60
	dealing := must(threshold.Dealer{Name: "test"}.Deal(rand.Reader, 2, 3))
	master, id := dealing.Committee.Master(), vetkd.TimeID(until)
	var shares []threshold.Share
	for _, held := range dealing.Shares[:2] {
		share := must(vetkd.SignShare(rand.Reader, held.Secret, must(vetkd.DeriveTime(master, 0)), id[:]))
		shares = append(shares, threshold.Share{Index: held.Index, Point: share})
	}
	key := must(must(threshold.NewCoefficients([]threshold.Index{1, 2})).Combine(shares)).Bytes()
	for want, change := range map[string]func(*letters.Letter, *node){
		"Dear me":              func(*letters.Letter, *node) {},
		"false key":            func(l *letters.Letter, _ *node) { l.Time += 60 },
		"false key for":        func(_ *letters.Letter, n *node) { n.key = n.key[1:] },
		"does not have its":    func(_ *letters.Letter, n *node) { n.master = nil },
		"it was changed":       func(l *letters.Letter, _ *node) { l.Ciphertext[len(l.Ciphertext)-1]++ },
		"a whole minute":       func(l *letters.Letter, _ *node) { l.Time++ },
		"a public key of 96 b": func(l *letters.Letter, _ *node) { l.Master = nil },
	} {
		letter := must(letters.Write(rand.Reader, master, until, []byte("Dear me")))
		from := node{letter.Master, key[:]}
		change(&letter, &from)
		message, err := letter.Open(t.Context(), from)
		if got := fmt.Sprintf("%s %v", message, err); !strings.Contains(got, want) {
			t.Errorf("%s, want %s", got, want)
		}
	}
}
