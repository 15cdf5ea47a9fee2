package api

import (
	"context"
	"net/http"
	"strconv"
	"time"

	"kmsgateway/messages"
	"kmsgateway/messages/problem"
)

// timeKeyWait is the longest time that a node needs for a time key: to read the chain, and to ask
// the parties.
const timeKeyWait = 16 * time.Second

// timeKeys makes the keys of minutes. Its errors are *messages.GatewayError.
type timeKeys interface {
	Key(ctx context.Context, name messages.TimeKey) ([48]byte, error)
}

// TimeKey is the response with the key of a minute.
type TimeKey struct {
	Signature messages.Hex `json:"signature"` // 48 bytes, compressed G1
}

// timeKey returns the key of a minute. A key never changes, so caches may keep it for ever, but
// none of the errors.
func (a *userAPI) timeKey(w http.ResponseWriter, r *http.Request) {
	extendDeadline(w, timeKeyWait)
	ctx, cancel := context.WithCancel(r.Context())
	defer cancel()
	defer context.AfterFunc(a.stopping, cancel)()
	var key [48]byte
	name, err := parseTimeKey(r)
	if err == nil {
		key, err = a.times.Key(ctx, name)
	}
	if err == nil {
		w.Header().Set("Cache-Control", "public, max-age=31536000, immutable")
		reply(w, http.StatusOK, TimeKey{key[:]})
		return
	}
	p := problem.Public(err)
	if p.Retryable { // this clock only advises the caller
		w.Header().Set("Retry-After", retryAfter(max(time.Until(name.At()), time.Second)))
	}
	w.Header().Set("Cache-Control", "no-store")
	p.Write(w)
}

// parseTimeKey reads the name of a time key from path and query.
func parseTimeKey(r *http.Request) (name messages.TimeKey, err error) {
	chain, err := strconv.ParseUint(r.PathValue("chain"), 10, 64)
	if err != nil {
		return name, messages.MalformedField("chain", "want 0 for letters, or the id of the chain")
	}
	name.Chain = messages.ChainID(chain)
	name.Time, _ = strconv.ParseUint(r.PathValue("seconds"), 10, 64) // no time after an error
	if err := messages.CheckTime("seconds", name.Time); err != nil {
		return name, err
	}
	name.Key, err = messages.ParseKeyID(r.URL.Query().Get("key"))
	return name, err
}
