package api

import (
	"context"
	"fmt"
	"strconv"
	"strings"
	"testing"
	"time"

	"kmsgateway/messages"
)

// fakeTimes has the keys of letters under the key "post", until now.
type fakeTimes struct{}

func (fakeTimes) Key(_ context.Context, name messages.TimeKey) ([48]byte, error) {
	switch {
	case name.Key.Name() != "post" || name.Chain != 0:
		return [48]byte{}, messages.UnknownKey(name.Key)
	case name.At().After(time.Now()):
		return [48]byte{}, name.TooEarly("the final block", messages.FirstTime)
	}
	return [48]byte{0xab}, nil
}

func TestCachesKeepTimeKeysAndNoErrors(t *testing.T) {
	t.Parallel()
	s := serve(t)
	defer func() { _ = s.Stop(t.Context()) }() // no request is open
	const past = "/v1/times/0/1767225600"
	got, body := s.do(t, "GET", past+"?key=post", "")
	if got.StatusCode != 200 || !strings.Contains(got.Header.Get("Cache-Control"), "immutable") ||
		body != `{"signature":"0xab`+strings.Repeat("00", 47)+"\"}\n" {
		t.Errorf("%+v: %s", got, body)
	}
	soon := time.Now().Add(time.Hour).Truncate(time.Minute).Unix()
	for path, want := range map[string]struct {
		status int
		text   string
	}{
		fmt.Sprintf("/v1/times/0/%d?key=post", soon): {404, `"code":"TOO_EARLY"`},
		past + "?key=other":                          {404, `"code":"UNKNOWN_KEY"`},
		past:                                         {400, `"field":"key"`},
		"/v1/times/main/1767225600?key=post":         {400, `"field":"chain"`},
		"/v1/times/0/1767225601?key=post":            {400, `"field":"seconds"`},
		"/v1/times/0/1767225540?key=post":            {400, `"field":"seconds"`},
		"/v1/times/0/1767225600000?key=post":         {400, `"field":"seconds"`},
		"/v1/times/0/2040-01-01?key=post":            {400, `"field":"seconds"`},
	} {
		got, body := s.do(t, "GET", path, "")
		wait, _ := strconv.Atoi(got.Header.Get("Retry-After"))
		if got.StatusCode != want.status || !strings.Contains(body, want.text) ||
			got.Header.Get("Cache-Control") != "no-store" || (wait > 3000) != strings.Contains(body, "TOO_EARLY") {
			t.Errorf("%s: %+v: %s", path, got, body)
		}
	}
}
