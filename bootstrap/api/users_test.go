package api

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"slices"
	"strings"
	"testing"
	"testing/iotest"
	"time"

	"go.uber.org/goleak"

	"kmsgateway/actors/userdecrypt"
	"kmsgateway/bootstrap/progress"
	"kmsgateway/messages"
)

// fakeUsers is an in-memory users.
type fakeUsers struct {
	permits []messages.Permit
	reads   []messages.Read
	answer  userdecrypt.ReadAnswer // to reads
	err     error
	results chan userdecrypt.Answer // returned by Await, which waits for one until its context ends
}

// Submit implements users.
func (u *fakeUsers) Submit(_ context.Context, p messages.Permit) (messages.RequestID, error) {
	if u.err != nil {
		return messages.RequestID{}, u.err
	}
	u.permits = append(u.permits, p)
	return messages.RequestID{Chain: 1337, Digest: messages.Hash{0xd1}}, nil
}

// Await implements users.
func (u *fakeUsers) Await(ctx context.Context, request messages.RequestID, wait time.Duration) (
	userdecrypt.Answer, error) {
	open := userdecrypt.Answer{Row: messages.Row{Request: request}}
	if u.err != nil {
		return open, u.err
	}
	if wait == 0 {
		return open, nil
	}
	select {
	case answer := <-u.results:
		return answer, nil
	case <-ctx.Done():
		return open, nil
	}
}

// Read implements users.
func (u *fakeUsers) Read(_ context.Context, read messages.Read, _ time.Duration) (
	userdecrypt.ReadAnswer, error) {
	u.reads = append(u.reads, read)
	return u.answer, u.err
}

// Retry implements users.
func (u *fakeUsers) Retry() time.Duration { return 7 * time.Second }

// fakeRequests says that a request is pending until the test sends its end.
type fakeRequests chan progress.Progress

// Of implements publicRequests.
func (f fakeRequests) Of(_ context.Context, number uint64) (progress.Progress, error) {
	return progress.Progress{Number: number, State: "pending", Stage: "shares"}, nil
}

// Change implements publicRequests.
func (f fakeRequests) Change(ctx context.Context, shown progress.Progress, _ time.Duration) (
	progress.Progress, error) {
	select {
	case next := <-f:
		return next, nil
	case <-ctx.Done():
		return shown, nil
	}
}

// testServer is a running server with fake users and a client.
type testServer struct {
	*Server
	users  *fakeUsers
	public fakeRequests
	client *http.Client
}

func serve(t *testing.T) *testServer {
	t.Helper()
	s := &testServer{users: &fakeUsers{results: make(chan userdecrypt.Answer, 1)},
		public: make(fakeRequests, 1),
		client: &http.Client{Transport: &http.Transport{DisableKeepAlives: true}}}
	var err error
	s.Server, err = Start(Config{Listen: "127.0.0.1:0", Operators: operators(func() any { return "" }),
		Health: func() []messages.Health { return nil },
		Users:  s.users, Public: s.public, Times: fakeTimes{}, Keys: keysOf(
			messages.PublicKey{ID: messages.KeyID{1}, Epoch: 1, Threshold: 2, Parties: 3, Master: messages.Hex{9}})})
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func keysOf(keys ...messages.PublicKey) func() messages.PublicKeys {
	return func() messages.PublicKeys {
		return messages.PublicKeys{Chain: 1337, Gateway: messages.Address{0xa1}, Keys: keys}
	}
}

// head is the status and header of a response.
type head struct {
	StatusCode int
	Header     http.Header
}

// do sends a request and returns the response with its body.
func (s *testServer) do(t *testing.T, method, path, body string, header ...string) (head, string) {
	t.Helper()
	request, err := http.NewRequestWithContext(t.Context(), method, "http://"+s.Addr()+path,
		strings.NewReader(body))
	if err != nil {
		t.Fatal(err)
	}
	for i := 0; i < len(header); i += 2 {
		request.Header.Set(header[i], header[i+1])
	}
	response, err := s.client.Do(request)
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = response.Body.Close() }() // read to its end
	text, err := io.ReadAll(response.Body)
	if err != nil {
		t.Fatal(err)
	}
	return head{response.StatusCode, response.Header}, string(text)
}

// body returns a valid permit as JSON, after change has modified it.
func body(change func(map[string]any)) string {
	hash := func(digits string) string { return "0x" + strings.Repeat(digits, 32) }
	fields := map[string]any{"chainId": 1337, "gateway": "0xA1" + strings.Repeat("00", 19),
		"user": "0x" + strings.Repeat("0b", 20), "transportKey": "0x" + strings.Repeat("97", 48),
		"handles": []string{hash("01"), hash("02")}, "keyId": hash("03"),
		"delegator": "0x" + strings.Repeat("00", 20), "notBefore": 5, "notAfter": 6,
		"nonce": hash("04"), "signature": "0x0102"}
	if change != nil {
		change(fields)
	}
	text, _ := json.Marshal(fields) // strings and numbers
	return string(text)
}

func TestPermitIsDecoded(t *testing.T) {
	t.Parallel()
	s := serve(t)
	response, text := s.do(t, "POST", "/v1/user-decrypt", body(nil))
	digest := "0xd1" + strings.Repeat("00", 31)
	if response.StatusCode != http.StatusAccepted ||
		response.Header.Get("Location") != "requests/"+digest || !strings.Contains(text, digest) {
		t.Fatalf("%d %v %s", response.StatusCode, response.Header, text)
	}
	got := s.users.permits[0]
	if got.User != (messages.Address)(slices.Repeat([]byte{0x0b}, 20)) || got.TransportKey[47] != 0x97 ||
		len(got.Handles) != 2 || got.Handles[1][31] != 2 || got.Key[0] != 3 || got.Nonce[0] != 4 ||
		got.NotBefore != 5 || got.NotAfter != 6 || !slices.Equal(got.Signature, []byte{1, 2}) {
		t.Errorf("submitted was %+v", got)
	}
	if err := s.Stop(t.Context()); err != nil {
		t.Error(err)
	}
}

// deadlineRecorder is a ResponseRecorder that records its write deadline.
type deadlineRecorder struct {
	*httptest.ResponseRecorder
	until time.Time
}

// SetWriteDeadline is called by http.ResponseController.
func (w *deadlineRecorder) SetWriteDeadline(until time.Time) error {
	w.until = until
	return nil
}

// TestSubmitExtendsTheWriteDeadline: during an election or with a slow chain, Submit may take all
// of its time.
func TestSubmitExtendsTheWriteDeadline(t *testing.T) {
	t.Parallel()
	start := time.Now()
	w := &deadlineRecorder{httptest.NewRecorder(), start.Add(writeTimeout)}
	handler(Config{Operators: operators(nil), Users: &fakeUsers{},
		Keys: keysOf()}, &net.TCPAddr{}, t.Context()).ServeHTTP(w,
		httptest.NewRequest("POST", "/v1/user-decrypt", strings.NewReader(body(nil))))
	if left := w.until.Sub(start); w.Code != http.StatusAccepted || left <= userdecrypt.SubmitTime {
		t.Errorf("status %d; Submit may take %s, the write deadline is after %s", w.Code, userdecrypt.SubmitTime, left)
	}
}

// TestTruncatedBodyIsRetryable: a network failure is not an error of the permit.
func TestTruncatedBodyIsRetryable(t *testing.T) {
	t.Parallel()
	w := httptest.NewRecorder()
	half := io.MultiReader(strings.NewReader(body(nil)[:99]), iotest.ErrReader(os.ErrDeadlineExceeded))
	handler(Config{Operators: operators(nil), Users: &fakeUsers{}}, &net.TCPAddr{}, t.Context()).ServeHTTP(w,
		httptest.NewRequest("POST", "/v1/user-decrypt", half))
	if w.Code != http.StatusGatewayTimeout || w.Header().Get("Retry-After") == "" ||
		!strings.Contains(w.Body.String(), `"retryable":true`) {
		t.Errorf("%d %v %s", w.Code, w.Header(), w.Body)
	}
}

func TestErrorsNameCodeFieldAndRetry(t *testing.T) {
	twice := messages.Handle{1}.String()
	t.Parallel()
	s := serve(t)
	for _, row := range []struct {
		name, method, path, body string
		err                      error
		status                   int
		code, want, retry        string
	}{
		{"no JSON", "POST", "/v1/user-decrypt", "permit", nil, 400, "MALFORMED_INPUT", `"field":"body"`, ""},
		{"too long", "POST", "/v1/user-decrypt", strings.Repeat(" ", 17000), nil, 400, "MALFORMED_INPUT",
			"16384", ""},
		{"unknown field", "POST", "/v1/user-decrypt",
			body(func(m map[string]any) { m["deadline"] = 1 }), nil, 400, "MALFORMED_INPUT",
			`"field":"deadline"`, ""},
		{"a field twice", "POST", "/v1/user-decrypt", `{"chainId":1,"chainId":1337}`, nil, 400,
			"MALFORMED_INPUT", `"field":"chainId"`, ""},
		{"something behind", "POST", "/v1/user-decrypt", body(nil) + "{}", nil, 400, "MALFORMED_INPUT",
			`"field":"body"`, ""},
		{"another chain", "POST", "/v1/user-decrypt", body(func(m map[string]any) { m["chainId"] = 1 }),
			nil, 400, "MALFORMED_INPUT", "serves chain 1337", ""},
		{"another contract", "POST", "/v1/user-decrypt",
			body(func(m map[string]any) { m["gateway"] = m["user"] }), nil, 400, "MALFORMED_INPUT",
			`"field":"gateway"`, ""},
		{"half a transport key", "POST", "/v1/user-decrypt",
			body(func(m map[string]any) { m["transportKey"] = "0x97" }), nil, 400, "MALFORMED_INPUT",
			"want 48 bytes", ""},
		{"a bad handle", "POST", "/v1/user-decrypt",
			body(func(m map[string]any) { m["handles"] = []string{"0x01"} }), nil, 400, "MALFORMED_INPUT",
			`"field":"handles[0]"`, ""},
		{"no leader", "POST", "/v1/user-decrypt", body(nil), messages.NotLeader("propose"), 503,
			"NOT_LEADER", `"retryable":true`, "7"},
		{"full", "POST", "/v1/user-decrypt", body(nil),
			messages.NewError(messages.CodeOverloaded, "submit", "full"), 429, "OVERLOADED", "full", "7"},
		{"not allowed", "POST", "/v1/user-decrypt", body(nil),
			&messages.GatewayError{Code: messages.CodeACLDenied, Handle: messages.Handle{1}}, 403, "ACL_DENIED",
			`"handle":"0x01`, ""},
		{"what lies beneath", "POST", "/v1/user-decrypt", body(nil),
			messages.StorageFailed("propose", errors.New("secret/path")), 503, "STORAGE", `"title"`, "7"},
		{"a secret twice", "POST", "/v1/audit/who", `{"handles": ["` + twice + `", "` + twice + `"]}`, nil, 400,
			"MALFORMED_INPUT", `"field":"handles"`, ""},
		{"no number", "GET", "/v1/requests?id=7", "", nil, 400, "MALFORMED_INPUT", `"field":"number"`, ""},
		{"no name", "GET", "/v1/requests/latest", "", nil, 400, "MALFORMED_INPUT", `"field":"id"`, ""},
		{"wait too long", "GET", "/v1/requests/7?wait=1h", "", nil, 400, "MALFORMED_INPUT",
			`"field":"wait"`, ""},
		{"no such request", "GET", "/v1/requests/7", "",
			&messages.GatewayError{Code: messages.CodeNotFound}, 404, "NOT_FOUND", "remedy", ""},
		{"no such page", "GET", "/v2/keys", "", nil, 404, "NOT_FOUND", "GET /v2/keys", ""},
		{"not so", "DELETE", "/v1/keys", "", nil, 405, "NOT_FOUND", "DELETE /v1/keys", ""},
	} {
		s.users.err = row.err
		response, text := s.do(t, row.method, row.path, row.body)
		if response.StatusCode != row.status || !strings.Contains(text, `"code":"`+row.code+`"`) ||
			!strings.Contains(text, row.want) || response.Header.Get("Retry-After") != row.retry ||
			response.Header.Get("Content-Type") != "application/problem+json" ||
			strings.Contains(text, "secret") {
			t.Errorf("%s: %d, retry after %q, %s", row.name, response.StatusCode,
				response.Header.Get("Retry-After"), text)
		}
	}
	if len(s.users.permits) > 0 {
		t.Errorf("submitted was %+v", s.users.permits)
	}
	if err := s.Stop(t.Context()); err != nil {
		t.Error(err)
	}
}

func answered(request messages.RequestID) userdecrypt.Answer {
	return userdecrypt.Answer{Row: messages.Row{Request: request, Outcome: messages.OutcomeAnswered},
		Keys: [][messages.EncryptedKeySize]byte{{0xe1}}}
}

// The keys come with the time of the chain, which may respond slowly.
func TestOnlyTheRouteOfKeysReadsTheChain(t *testing.T) {
	reads := 0
	routes := handler(Config{Operators: operators(nil), Users: &fakeUsers{}, Keys: func() messages.PublicKeys {
		reads++
		return keysOf()()
	}}, &net.TCPAddr{}, t.Context())
	for range 5 {
		routes.ServeHTTP(httptest.NewRecorder(), httptest.NewRequestWithContext(t.Context(), "POST",
			"/v1/user-decrypt", strings.NewReader(body(func(map[string]any) {}))))
		routes.ServeHTTP(httptest.NewRecorder(),
			httptest.NewRequestWithContext(t.Context(), "GET", "/v1/requests/1", nil))
	}
	if reads != 1 {
		t.Errorf("permits and polls have read the keys %d times", reads)
	}
}

func TestLongPollReturnsTheResult(t *testing.T) {
	t.Parallel()
	s := serve(t)
	response, text := s.do(t, "GET", "/v1/requests/7", "")
	if response.StatusCode != 200 || text != `{"request":"7","state":"open"}`+"\n" ||
		response.Header.Get("Retry-After") != "7" {
		t.Errorf("at once: %d %v %s", response.StatusCode, response.Header, text)
	}
	digest := messages.Hash{0xd1}
	s.users.results <- answered(messages.RequestID{Chain: 1337, Digest: digest})
	response, text = s.do(t, "GET", "/v1/requests/"+digest.String()+"?wait=30s", "")
	if response.StatusCode != 200 || !strings.Contains(text, `"keys":["0xe1`) ||
		!strings.Contains(text, `"state":"answered"`) || response.Header.Get("Cache-Control") != "no-store" {
		t.Errorf("with wait: %d %v %s", response.StatusCode, response.Header, text)
	}
	s.users.results <- userdecrypt.Answer{Code: messages.CodeACLDenied, Detail: "not granted",
		Row: messages.Row{Request: messages.RequestID{Digest: digest}, Outcome: messages.OutcomeRejected}}
	_, text = s.do(t, "GET", "/v1/requests/"+digest.String()+"?wait=30s", "")
	if !strings.Contains(text, `"reason":{"code":"ACL_DENIED"`) || !strings.Contains(text, "not granted") {
		t.Errorf("refused: %s", text)
	}
	if err := s.Stop(t.Context()); err != nil {
		t.Error(err)
	}
}

// TestStreamEndsWithTheRequest reads server-sent events as browsers do.
func TestStreamEndsWithTheRequest(t *testing.T) {
	t.Parallel()
	s := serve(t)
	for _, row := range []struct {
		path, first, last string
		end               func()
	}{
		{"/v1/requests/7", `{"request":"7","state":"open"}`, `{"request":"7","state":"answered"`,
			func() { s.users.results <- answered(messages.RequestID{Number: 7}) }},
		{"/v1/requests?number=7", `{"number":7,"state":"pending","stage":"shares","explanation":""}`,
			`{"number":7,"state":"fulfilled"`,
			func() { s.public <- progress.Progress{Number: 7, State: "fulfilled"} }},
	} {
		request, err := http.NewRequestWithContext(t.Context(), "GET", "http://"+s.Addr()+row.path, nil)
		if err != nil {
			t.Fatal(err)
		}
		request.Header.Set("Accept", "text/event-stream")
		response, err := s.client.Do(request)
		if err != nil {
			t.Fatal(err)
		}
		lines := bufio.NewScanner(response.Body)
		next := func() (event string) {
			for lines.Scan() && lines.Text() != "" {
				event += lines.Text() + "|"
			}
			return event
		}
		if event := next(); event != "event: state|data: "+row.first+"|" {
			t.Errorf("the first event is %s", event)
		}
		row.end()
		if event := next(); !strings.HasPrefix(event, "id: ended|event: state|data: "+row.last) {
			t.Errorf("the second event is %s", event)
		}
		if lines.Scan() {
			t.Errorf("more follows: %s", lines.Text())
		}
		_ = response.Body.Close() // read to its end
		again, _ := s.do(t, "GET", row.path, "", "Accept", "text/event-stream", "Last-Event-ID", "ended")
		if again.StatusCode != http.StatusNoContent {
			t.Errorf("a reconnecting browser gets status %d", again.StatusCode)
		}
	}
	if err := s.Stop(t.Context()); err != nil {
		t.Error(err)
	}
}

// TestStopEndsStreams: clients that wait get the current state.
func TestStopEndsStreams(t *testing.T) {
	defer goleak.VerifyNone(t, goleak.IgnoreCurrent())
	s := serve(t)
	request, err := http.NewRequestWithContext(t.Context(), "GET", "http://"+s.Addr()+"/v1/requests/7", nil)
	if err != nil {
		t.Fatal(err)
	}
	request.Header.Set("Accept", "text/event-stream")
	response, err := s.client.Do(request) // the first event has been sent
	if err != nil {
		t.Fatal(err)
	}
	if err := s.Stop(t.Context()); err != nil {
		t.Error(err)
	}
	text, err := io.ReadAll(response.Body)
	_ = response.Body.Close() // read to its end
	if err != nil || !strings.Contains(string(text), `"state":"open"`) {
		t.Errorf("the stream was %q, %v", text, err)
	}
}

func TestUserRoutesAllowEveryOrigin(t *testing.T) {
	t.Parallel()
	s := serve(t)
	response, _ := s.do(t, "OPTIONS", "/v1/user-decrypt", "", "Origin", "https://dapp.example",
		"Access-Control-Request-Method", "POST", "Access-Control-Request-Headers",
		"content-type,traceparent") // pages with tracing add traceparent
	if response.StatusCode != http.StatusNoContent ||
		response.Header.Get("Access-Control-Allow-Origin") != "*" ||
		response.Header.Get("Access-Control-Allow-Methods") != "POST" ||
		response.Header.Get("Access-Control-Allow-Headers") != "content-type,traceparent" {
		t.Errorf("the preflight is answered %d %v", response.StatusCode, response.Header)
	}
	for path, shared := range map[string]bool{"/v1/keys": true, "/v1/requests/7": true, "/v1/requests?number=7": true,
		"/openapi.yaml": true, "/v1/status": false, "/metrics": false, "/readyz": false} {
		response, text := s.do(t, "GET", path, "", "Origin", "https://dapp.example")
		if got := response.Header.Get("Access-Control-Allow-Origin") == "*"; got != shared {
			t.Errorf("%s may be read by any page: %t", path, got)
		}
		if path == "/v1/keys" && !strings.Contains(text, `"masterPublicKey":"0x09"`) {
			t.Errorf("the keys are %s", text)
		}
		if path == "/openapi.yaml" && !strings.HasPrefix(text, "openapi: 3.1") {
			t.Errorf("openapi.yaml begins %.40s", text)
		}
	}
	if err := s.Stop(t.Context()); err != nil {
		t.Error(err)
	}
}

// readBodyOf returns a valid read as JSON, after change has modified it and its permit.
func readBodyOf(change func(read, permit map[string]any)) string {
	repeated := func(digits string, count int) string { return "0x" + strings.Repeat(digits, count) }
	permit := map[string]any{"appName": "Private messages", "app": repeated("0a", 20),
		"reader": repeated("0b", 20), "secrets": []string{}, "validFrom": 5, "validUntil": 6,
		"readKey": repeated("04", 65), "signature": repeated("51", 8<<10)}
	read := map[string]any{"chainId": 1337, "gateway": "0xA1" + strings.Repeat("00", 19), "permit": permit,
		"transportKey": repeated("97", 48), "keyId": repeated("03", 32), "delegator": repeated("00", 20),
		"handles": []string{repeated("01", 32)}, "signature": repeated("52", 64)}
	if change != nil {
		change(read, permit)
	}
	text, _ := json.Marshal(read) // strings and numbers
	return string(text)
}

func TestReadHasKeysAReasonOrAnError(t *testing.T) {
	t.Parallel()
	s := serve(t)
	id := messages.Hash{0xd1}
	for _, row := range []struct {
		name   string
		body   string
		answer userdecrypt.ReadAnswer
		err    error
		status int
		want   string
	}{
		{"keys", readBodyOf(nil), userdecrypt.ReadAnswer{ID: id,
			Keys: make([][messages.EncryptedKeySize]byte, 1)}, nil, 200, `"keys":["0x00`},
		{"not final", readBodyOf(nil), userdecrypt.ReadAnswer{ID: id, Code: messages.CodeEventNotFinal},
			nil, 202, `"reason":{"code":"EVENT_NOT_FINAL"`},
		{"no access", readBodyOf(nil), userdecrypt.ReadAnswer{},
			messages.NewError(messages.CodeACLDenied, "", ""), 403, `"code":"ACL_DENIED"`},
		{"a short session key", readBodyOf(func(_, permit map[string]any) { permit["readKey"] = "0x04" }),
			userdecrypt.ReadAnswer{}, nil, 400, `"field":"permit.readKey"`},
		{"another chain", readBodyOf(func(read, _ map[string]any) { read["chainId"] = 1 }),
			userdecrypt.ReadAnswer{}, nil, 400, `"field":"chainId"`},
		{"too long", readBodyOf(func(_, permit map[string]any) {
			permit["signature"] = "0x" + strings.Repeat("51", 12<<10)
		}), userdecrypt.ReadAnswer{}, nil, 400, `"field":"body"`},
	} {
		s.users.answer, s.users.err = row.answer, row.err
		response, text := s.do(t, "POST", "/v1/read?wait=30s", row.body)
		if response.StatusCode != row.status || !strings.Contains(text, row.want) {
			t.Errorf("%s: %d %s", row.name, response.StatusCode, text)
		}
		if again := response.Header.Get("Retry-After") != ""; again != (row.status == 202) {
			t.Errorf("%s: Retry-After is there: %t", row.name, again)
		}
	}
	if got := s.users.reads[0]; got.Permit.AppName != "Private messages" || got.Signature[63] != 0x52 ||
		got.Permit.ReadKey[64] != 4 || len(got.Permit.Signature) != messages.MaxReadSignature {
		t.Errorf("the read was %+v", got)
	}
	if err := s.Stop(t.Context()); err != nil {
		t.Error(err)
	}
}
