package messages

import (
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"time"
)

// The times that have a key, in Unix seconds: the whole minutes from FirstTime to lastTime.
const (
	// FirstTime is the beginning of 2026. Strangers can have every key since then made and stored, so
	// there are no earlier ones.
	FirstTime = 1_767_225_600
	// lastTime is the last minute of the year 9999, which RFC 3339 can write.
	lastTime = 253_402_300_740
)

// TimeKey names the key of one minute. The key is the quorum's signature on the time. It opens all
// that was encrypted until then, and is public from then on.
type TimeKey struct {
	Chain ChainID `json:"chain"` // in the derivation; 0 for letters, which outlast a chain
	Key   KeyID   `json:"key"`   // the master key
	Time  uint64  `json:"time"`  // Unix seconds
}

// CheckTime returns a MALFORMED_INPUT error about a field unless a time in Unix seconds has a key.
func CheckTime(field string, seconds uint64) error {
	if seconds%60 != 0 || seconds < FirstTime || seconds > lastTime {
		return MalformedField(field, "want the Unix seconds of a whole minute, in 2026 or later")
	}
	return nil
}

// At returns the time from which on the key is public.
func (k TimeKey) At() time.Time { return time.Unix(int64(k.Time), 0).UTC() }

// String describes the key in words.
func (k TimeKey) String() string {
	of := "letters"
	if k.Chain != 0 {
		of = fmt.Sprintf("chain %d", k.Chain)
	}
	return fmt.Sprintf("the key of %s for %s", k.At().Format(time.RFC3339), of)
}

// Request returns the id of the request for the key. The final blocks of the chain clock show
// whether its time has come.
func (k TimeKey) Request(clock ChainID) RequestID {
	name := binary.BigEndian.AppendUint64([]byte("kmsgateway/time-key/v1"), uint64(k.Chain))
	name = binary.BigEndian.AppendUint64(append(name, k.Key[:]...), k.Time)
	return RequestID{Chain: clock, Digest: sha256.Sum256(name)}
}

// TooEarly returns the error for a key whose time a clock has not reached. The clock shows now, in
// Unix seconds.
func (k TimeKey) TooEarly(clock string, now uint64) *GatewayError {
	return NewError(CodeTooEarly, "check the time", fmt.Sprintf("%s has %s, want %s", clock,
		TimeKey{Time: now}.At().Format(time.RFC3339), k.At().Format(time.RFC3339)))
}

// MakeTimeKey starts an attempt to make a time key, on this node. The reply is Attested, or a
// *GatewayError when Budget is used up or too few parties sign.
type MakeTimeKey struct {
	TimeKey TimeKey
	Budget  time.Duration
}

// SignTime requests a party's share of a time key.
type SignTime struct {
	Ask     // with TimeKey.Request and TimeKey.Key
	TimeKey TimeKey
}

// With implements PartyRequest.
func (s SignTime) With(ask Ask) PartyRequest { s.Ask = ask; return s }

// Wants implements PartyRequest.
func (s SignTime) Wants() (ShareKind, int, Hash) { return ShareOfTime, 1, Hash{} }

// CombineTime requests a time key from the aggregator. The reply is Attested or Blamed.
type CombineTime struct {
	Request RequestID
	Key     KeyInfo
	TimeKey TimeKey
	Parties []PartyIndex // t of them
	Shares  [][96]byte   // in that order
}
