package api

import (
	"context"
	_ "embed"
	"errors"
	"fmt"
	"io"
	"math"
	"net/http"
	"strconv"
	"time"

	"kmsgateway/actors/userdecrypt"
	"kmsgateway/messages"
	"kmsgateway/messages/problem"
)

// Limits of users' requests.
const (
	maxBody = 16 << 10         // bytes; 16 handles and the longest signature take half of it
	maxWait = 60 * time.Second // that a client may request of one long poll
	// longestPoll is the actual limit. nginx ends a response that is silent for 60 s.
	longestPoll = 50 * time.Second
)

// users is what the API needs from the node. Its errors are *messages.GatewayError.
type users interface {
	// Submit admits a permit and returns its request id once the ledger has it. The same permit has
	// the same id, however often it is submitted.
	Submit(ctx context.Context, permit messages.Permit) (messages.RequestID, error)
	// Await returns the state of a request when it has ended or after wait. A request is named by
	// its digest, or by its number alone if it is a public one.
	Await(ctx context.Context, request messages.RequestID, wait time.Duration) (
		userdecrypt.Answer, error)
	// Read answers a read under the permit of a session, at the latest after wait.
	Read(ctx context.Context, read messages.Read, wait time.Duration) (userdecrypt.ReadAnswer, error)
	// Retry is the time after which a refused client should try again.
	Retry() time.Duration
}

// userAPI serves the routes for users.
type userAPI struct {
	users    users
	keys     func() messages.PublicKeys // reads the chain's time
	domain   func() messages.PublicKeys // the same, read once: chain and gateway never change
	owners   owners
	public   publicRequests
	times    timeKeys
	stopping context.Context // ends when the server begins to stop
}

//go:embed openapi.yaml
var openAPI []byte

func (a *userAPI) routes() []route {
	return []route{
		{"POST", "/v1/user-decrypt", a.submit},
		{"GET", "/v1/requests/{id}", a.await},
		{"GET", "/v1/requests", a.progress},
		{"POST", "/v1/read", a.readSecrets},
		{"GET", "/v1/times/{chain}/{seconds}", a.timeKey},
		{"POST", "/v1/audit/who", a.who},
		{"GET", "/v1/keys", func(w http.ResponseWriter, _ *http.Request) {
			reply(w, http.StatusOK, a.keys())
		}},
		{"GET", "/openapi.yaml", func(w http.ResponseWriter, _ *http.Request) {
			w.Header().Set("Content-Type", "application/yaml")
			_, _ = w.Write(openAPI) // fails only if the client has disconnected
		}},
	}
}

// Permit is the body of a user decryption request: the signed typed data (EIP-712) and the
// signature.
type Permit struct {
	Chain        messages.ChainID  `json:"chainId"`
	Gateway      messages.Address  `json:"gateway"`
	User         messages.Address  `json:"user"`
	TransportKey messages.Hex      `json:"transportKey"` // 48 bytes
	Handles      []messages.Handle `json:"handles"`
	Key          messages.KeyID    `json:"keyId"`
	Delegator    messages.Address  `json:"delegator"`
	NotBefore    uint64            `json:"notBefore"`
	NotAfter     uint64            `json:"notAfter"`
	Nonce        messages.Hash     `json:"nonce"`
	Signature    messages.Hex      `json:"signature"`
}

// Admitted is the response to an accepted permit.
type Admitted struct {
	Request string `json:"request"`
}

// submit accepts a permit: 202 with the request's Location once the ledger has it.
func (a *userAPI) submit(w http.ResponseWriter, r *http.Request) {
	extendDeadline(w, userdecrypt.SubmitTime)
	permit, err := a.read(w, r)
	if err == nil {
		var request messages.RequestID
		if request, err = a.users.Submit(r.Context(), permit); err == nil {
			// relative to this route, since a proxy may serve it below a path
			w.Header().Set("Location", "requests/"+formatID(request))
			reply(w, http.StatusAccepted, Admitted{formatID(request)})
			return
		}
	}
	a.refuse(w, err)
}

// readBody reads the body of a request.
func readBody(w http.ResponseWriter, r *http.Request, limit int64) ([]byte, error) {
	text, err := io.ReadAll(http.MaxBytesReader(w, r.Body, limit))
	var tooLong *http.MaxBytesError
	switch {
	case errors.As(err, &tooLong):
		return nil, messages.MalformedField("body", fmt.Sprintf("want at most %d bytes", limit))
	case err != nil: // a network failure, not an error of the client
		return nil, messages.NewError(messages.CodeDeadline, "read request",
			fmt.Sprintf("the body did not arrive within %s", readTimeout))
	}
	return text, nil
}

// checkDomain compares the domain that a user has signed for with this gateway's. The digest is
// that of another message otherwise.
func (a *userAPI) checkDomain(chain messages.ChainID, gateway messages.Address) error {
	switch {
	case chain != a.domain().Chain:
		return messages.MalformedField("chainId",
			fmt.Sprintf("this gateway serves chain %d", a.domain().Chain))
	case gateway != a.domain().Gateway:
		return messages.MalformedField("gateway",
			fmt.Sprintf("this gateway serves %s", a.domain().Gateway))
	}
	return nil
}

// read decodes and checks a permit. It also compares chain and contract with this gateway's, since
// the ledger entry does not hold them.
func (a *userAPI) read(w http.ResponseWriter, r *http.Request) (messages.Permit, error) {
	var zero messages.Permit
	text, err := readBody(w, r, maxBody)
	if err != nil {
		return zero, err
	}
	var p Permit
	if err := problem.Decode(text, &p); err != nil {
		return zero, err
	}
	if err := a.checkDomain(p.Chain, p.Gateway); err != nil {
		return zero, err
	}
	permit := messages.Permit{User: p.User, Handles: p.Handles, Key: p.Key,
		Delegator: p.Delegator, NotBefore: p.NotBefore, NotAfter: p.NotAfter, Nonce: p.Nonce,
		Signature: p.Signature}
	if len(p.TransportKey) != len(permit.TransportKey) {
		return zero, messages.MalformedField("transportKey",
			fmt.Sprintf("want %d bytes", len(permit.TransportKey)))
	}
	copy(permit.TransportKey[:], p.TransportKey)
	return permit, nil
}

// refuse writes an error, with Retry-After if a later attempt may succeed.
func (a *userAPI) refuse(w http.ResponseWriter, err error) {
	p := problem.Public(err)
	if p.Retryable {
		w.Header().Set("Retry-After", retryAfter(a.users.Retry()))
	}
	p.Write(w)
}

// retryAfter formats whole seconds, rounded up (RFC 9110).
func retryAfter(wait time.Duration) string {
	return strconv.Itoa(int(math.Ceil(wait.Seconds())))
}

// State is the state of a request as users read it.
type State struct {
	Request string         `json:"request"`
	State   string         `json:"state"` // open, sent, or the outcome in lower case
	Keys    []messages.Hex `json:"keys,omitempty"`
	Reason  *Reason        `json:"reason,omitempty"`
}

// Reason explains why a request has no key.
type Reason struct {
	Code      messages.Code `json:"code"`
	Title     string        `json:"title"`
	Detail    string        `json:"detail,omitempty"`
	Retryable bool          `json:"retryable"`
	Remedy    string        `json:"remedy"`
}

func stateOf(a userdecrypt.Answer) State {
	s := State{Request: formatID(a.Request), State: a.State(), Keys: hexOf(a.Keys)}
	if a.Code != "" {
		s.Reason = reasonOf(a.Code, a.Detail)
	}
	return s
}

func hexOf(keys [][messages.EncryptedKeySize]byte) (encoded []messages.Hex) {
	for _, key := range keys {
		encoded = append(encoded, key[:])
	}
	return encoded
}

func reasonOf(code messages.Code, detail string) *Reason {
	p := problem.Public(messages.NewError(code, "", detail))
	return &Reason{Code: p.Code, Title: p.Title, Detail: p.Detail, Retryable: p.Retryable,
		Remedy: p.Remedy}
}

// await returns the state of a request: at once, by long poll with ?wait=, or as a stream.
func (a *userAPI) await(w http.ResponseWriter, r *http.Request) {
	request, err := a.parseID(r.PathValue("id"))
	if err != nil {
		a.refuse(w, err)
		return
	}
	wait, err := waitOf(r.URL.Query().Get("wait"))
	if err != nil {
		a.refuse(w, err)
		return
	}
	if wantsEvents(r) {
		a.stream(w, r, func(ctx context.Context, wait time.Duration) (event, error) {
			answer, err := a.users.Await(ctx, request, wait)
			return event{stateOf(answer), answer.Ended()}, err
		})
		return
	}
	ctx, cancel := context.WithCancel(r.Context())
	defer cancel()
	defer context.AfterFunc(a.stopping, cancel)()
	wait = min(wait, longestPoll)
	extendDeadline(w, wait)
	answer, err := a.users.Await(ctx, request, wait)
	if err != nil {
		a.refuse(w, err)
		return
	}
	w.Header().Set("Cache-Control", "no-store") // state changes, and keys are for one reader
	if !answer.Ended() {
		w.Header().Set("Retry-After", retryAfter(a.users.Retry()))
	}
	reply(w, http.StatusOK, stateOf(answer))
}

// extendDeadline extends the write timeout of a response that is waited for.
func extendDeadline(w http.ResponseWriter, wait time.Duration) {
	// It fails only for writers without deadlines, as in tests.
	_ = http.NewResponseController(w).SetWriteDeadline(time.Now().Add(wait + writeTimeout))
}

// waitOf parses the wait parameter: a duration such as 30s; the default is 0.
func waitOf(text string) (time.Duration, error) {
	if text == "" {
		return 0, nil
	}
	wait, err := time.ParseDuration(text)
	if err != nil || wait < 0 || wait > maxWait {
		return 0, messages.MalformedField("wait", fmt.Sprintf("want 0s to %s", maxWait))
	}
	return wait, nil
}

// parseID parses the id in a path: the digest of a user's request or the number of a public one.
func (a *userAPI) parseID(id string) (messages.RequestID, error) {
	request := messages.RequestID{Chain: a.domain().Chain}
	if number, err := strconv.ParseUint(id, 10, 64); err == nil && number > 0 {
		request.Number = number
		return request, nil
	}
	if request.Digest.UnmarshalText([]byte(id)) != nil {
		return request, messages.MalformedField("id",
			"want the number of a public request, or 0x and 64 hex digits of a user's")
	}
	return request, nil
}

// formatID is the inverse of parseID.
func formatID(request messages.RequestID) string {
	if request.Number > 0 {
		return strconv.FormatUint(request.Number, 10)
	}
	return request.Digest.String()
}
