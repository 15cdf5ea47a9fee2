// Package problem converts errors to HTTP error responses (application/problem+json, RFC 9457) and
// back, and decodes JSON requests strictly. Status, title and remedy of an error come from the
// table of codes in package messages.
package problem

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"slices"

	"kmsgateway/messages"
)

// mediaType is the content type of an error response (RFC 9457).
const mediaType = "application/problem+json"

// ErrNotFound reports that a named thing does not exist. It is sent as NOT_FOUND, and Read returns
// errors with that code as ErrNotFound.
var ErrNotFound = errors.New("not found")

// Problem is an error response.
type Problem struct {
	Title     string        `json:"title"`
	Status    int           `json:"status"`
	Detail    string        `json:"detail,omitempty"`
	Code      messages.Code `json:"code"` // stable; messages.Reasons lists them
	Op        string        `json:"op,omitempty"`
	Field     string        `json:"field,omitempty"`   // the invalid field of the request
	Request   string        `json:"request,omitempty"` // messages.RequestID
	Handle    string        `json:"handle,omitempty"`
	Party     uint16        `json:"party,omitempty"`
	Region    string        `json:"region,omitempty"`
	Retryable bool          `json:"retryable"` // the same request may succeed later
	Remedy    string        `json:"remedy,omitempty"`
}

// Of converts an error for the operator of the process, with its cause.
func Of(err error) Problem {
	gatewayErr := gatewayErrorOf(err)
	p := render(gatewayErr)
	if gatewayErr.Cause != nil && p.Detail != "" {
		p.Detail += ": "
	}
	if gatewayErr.Cause != nil {
		p.Detail += gatewayErr.Cause.Error()
	}
	return p
}

// Public converts an error for users. It omits causes, and all details of errors that only the
// operator can solve: their texts may name endpoints and files.
func Public(err error) Problem {
	p := render(gatewayErrorOf(err))
	if slices.Contains([]messages.Code{messages.CodeInternal, messages.CodeStorage,
		messages.CodeConfig, messages.CodeChainUnavailable, messages.CodeChainInconsistent,
		messages.CodeCiphertextMissing}, p.Code) {
		p.Op, p.Field, p.Detail = "", "", ""
	}
	return p
}

// gatewayErrorOf finds the GatewayError in err or makes one.
func gatewayErrorOf(err error) *messages.GatewayError {
	var gatewayErr *messages.GatewayError
	switch {
	case errors.Is(err, ErrNotFound):
		return messages.NewError(messages.CodeNotFound, "", err.Error())
	case errors.As(err, &gatewayErr):
		return gatewayErr
	case errors.Is(err, context.DeadlineExceeded), errors.Is(err, context.Canceled):
		return &messages.GatewayError{Code: messages.CodeDeadline, Cause: err}
	default:
		return &messages.GatewayError{Code: messages.CodeInternal, Cause: err}
	}
}

func render(gatewayErr *messages.GatewayError) Problem {
	reason := messages.ReasonOf(gatewayErr.Code)
	p := Problem{Title: reason.Short, Status: StatusOf(gatewayErr.Code), Detail: gatewayErr.Detail,
		Code: gatewayErr.Code, Op: gatewayErr.Op, Field: gatewayErr.Field,
		Party:  uint16(gatewayErr.Party),
		Region: string(gatewayErr.Region), Retryable: reason.Class == messages.Transient,
		Remedy: cmp.Or(gatewayErr.Remedy, reason.Remedy)}
	if !gatewayErr.Request.IsZero() {
		p.Request = gatewayErr.Request.String()
	}
	if gatewayErr.Handle != (messages.Handle{}) {
		p.Handle = gatewayErr.Handle.String()
	}
	return p
}

// StatusOf maps a code to an HTTP status.
func StatusOf(code messages.Code) int {
	switch code {
	case messages.CodeMalformedInput:
		return http.StatusBadRequest
	case messages.CodeIdentityRefused, messages.CodePolicy, messages.CodeACLDenied,
		messages.CodeExpired, messages.CodePermitExpired, messages.CodeBadSignature,
		messages.CodeWalletNotDeployed:
		return http.StatusForbidden
	case messages.CodeNotFound, messages.CodeUnknownKey, messages.CodeTooEarly:
		return http.StatusNotFound
	case messages.CodeConflict:
		return http.StatusConflict
	case messages.CodeOverloaded:
		return http.StatusTooManyRequests
	case messages.CodeDeadline:
		return http.StatusGatewayTimeout
	case messages.CodeNotLeader, messages.CodeNoQuorum, messages.CodePaused,
		messages.CodeEventNotFinal, messages.CodeBelowThreshold, messages.CodeShuttingDown,
		messages.CodeChainUnavailable, messages.CodeChainInconsistent, messages.CodeChainRestarted,
		messages.CodeChainIdle, messages.CodeNoFinalBlock, messages.CodeFinalityLate,
		messages.CodeStorage, messages.CodeInWork:
		return http.StatusServiceUnavailable
	default:
		return http.StatusInternalServerError
	}
}

// Err converts a received problem back to the error that was sent.
func (p Problem) Err() error {
	if p.Code == messages.CodeNotFound {
		return notFound{p.Detail}
	}
	gatewayErr := &messages.GatewayError{Code: p.Code, Op: p.Op, Field: p.Field, Detail: p.Detail,
		Party: messages.PartyIndex(p.Party), Region: messages.Region(p.Region)}
	if p.Op+p.Field+p.Detail == "" {
		gatewayErr.Detail = p.Title // the sender keeps the rest to itself
	}
	if p.Request != "" {
		request, err := messages.ParseRequestID(p.Request)
		if err != nil {
			return fmt.Errorf("parse error response: %w", err)
		}
		gatewayErr.Request = request
	}
	if p.Handle != "" {
		if err := gatewayErr.Handle.UnmarshalText([]byte(p.Handle)); err != nil {
			return fmt.Errorf("parse error response: %w", err)
		}
	}
	return gatewayErr
}

// notFound is an ErrNotFound with the text of the sender.
type notFound struct{ text string }

func (n notFound) Error() string        { return n.text }
func (n notFound) Is(target error) bool { return target == ErrNotFound }

// Write sends the problem as the response.
func (p Problem) Write(w http.ResponseWriter) {
	w.Header().Set("Content-Type", mediaType)
	w.WriteHeader(p.Status)
	_ = json.NewEncoder(w).Encode(p) // fails only if the client has disconnected
}

// Read converts the body of an error response to an error; status is the HTTP status of the
// response.
func Read(status int, body []byte) error {
	var p Problem
	if err := Decode(body, &p); err != nil || p.Title == "" {
		if status == http.StatusNotFound { // the server is older than the path
			return fmt.Errorf("unexpected response: status %d: %w", status, ErrNotFound)
		}
		return fmt.Errorf("unexpected response: status %d", status)
	}
	return p.Err()
}
