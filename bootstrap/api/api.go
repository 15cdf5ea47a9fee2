// Package api is the HTTP API of a process. It has two addresses. The one for users has liveness
// and readiness, and on a node the API that openapi.yaml specifies (users.go). The one for
// operators has the console, metrics and status (operators.go). It parses requests strictly and
// passes them to the components that answer them.
package api

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"net/http"
	"sync"
	"time"

	"kmsgateway/messages"
	"kmsgateway/messages/problem"
)

// Timeouts of the server. Responses are small; the write timeout is extended for long polls.
const (
	readTimeout  = 5 * time.Second
	writeTimeout = 10 * time.Second
	idleTimeout  = time.Minute
	maxHeader    = 16 << 10 // bytes
)

// Config configures a Server.
type Config struct {
	Listen    string                   // host:port for users; port 0 picks a free one
	Health    func() []messages.Health // the health of each component, without waiting
	Operators Operators
	Users     users                      // nil if the process serves no users, as a party
	Keys      func() messages.PublicKeys // served with users
	Owners    owners                     // served with users
	Public    publicRequests             // served with users
	Times     timeKeys                   // served with users
	Audit     auditLogs                  // nil if the process has no copies of audit logs, as a party
}

// Server serves the API until Stop.
type Server struct{ users, operators *listening }

// listening is an HTTP server on its address.
type listening struct {
	http     *http.Server
	listener net.Listener
	done     chan error
}

// Start listens for users and for operators, and serves both.
func Start(config Config) (*Server, error) {
	listener, err := net.Listen("tcp", config.Listen)
	if err != nil {
		return nil, fmt.Errorf("listen on %s: %w", config.Listen, err)
	}
	operators, err := config.Operators.listen()
	if err != nil {
		return nil, errors.Join(err, listener.Close())
	}
	stopping, stop := context.WithCancel(context.Background())
	server := &Server{users: serveOn(listener, handler(config, operators.Addr(), stopping)),
		operators: serveOn(operators, config.Operators.handler(stopping))}
	// Long polls and streams end first, so that clients can go to another node.
	server.users.http.RegisterOnShutdown(stop)
	return server, nil
}

func serveOn(listener net.Listener, handler http.Handler) *listening {
	l := &listening{
		http: &http.Server{
			Handler:        handler,
			ReadTimeout:    readTimeout,
			WriteTimeout:   writeTimeout,
			IdleTimeout:    idleTimeout,
			MaxHeaderBytes: maxHeader,
		},
		listener: listener,
		done:     make(chan error, 1),
	}
	go func() { l.done <- l.http.Serve(listener) }()
	return l
}

// Addr returns the address for users.
func (s *Server) Addr() string { return s.users.listener.Addr().String() }

// AdminAddr returns the address for operators.
func (s *Server) AdminAddr() string { return s.operators.listener.Addr().String() }

// Stop waits for requests in progress until ctx ends, then closes their connections. Operators can
// read until the users' requests have ended.
func (s *Server) Stop(ctx context.Context) error {
	return errors.Join(s.users.stop(ctx), s.operators.stop(ctx))
}

func (l *listening) stop(ctx context.Context) error {
	err := l.http.Shutdown(ctx)
	if err != nil {
		err = errors.Join(err, l.http.Close())
	}
	if served := <-l.done; !errors.Is(served, http.ErrServerClosed) {
		err = errors.Join(err, served)
	}
	return err
}

// route is one method and path with its handler.
type route struct {
	method, path string
	handle       http.HandlerFunc
}

// routes lists what every process serves at the address for users, to probes and load balancers.
func routes(config Config) []route {
	return []route{
		{"GET", "/livez", func(w http.ResponseWriter, _ *http.Request) {
			reply(w, http.StatusOK, map[string]string{"status": "alive"})
		}},
		{"GET", "/startupz", func(w http.ResponseWriter, _ *http.Request) {
			// The server starts after the parts that open files. A process that waits for its chain or its
			// cluster has started: Kubernetes kills one that fails its startup probe for long.
			reply(w, http.StatusOK, map[string]string{"status": "started"})
		}},
		{"GET", "/readyz", func(w http.ResponseWriter, _ *http.Request) {
			components := config.Health()
			reply(w, readiness(components), map[string]any{"components": render(components)})
		}},
	}
}

// handler routes the requests at the address for users. stopping ends when the server begins to
// stop.
func handler(config Config, operators net.Addr, stopping context.Context) http.Handler {
	mux := http.NewServeMux()
	for _, r := range append(routes(config), moved(config.Operators, operators)...) {
		mux.HandleFunc(r.method+" "+r.path, r.handle)
	}
	var public []route
	if config.Users != nil {
		public = (&userAPI{users: config.Users, keys: config.Keys, domain: sync.OnceValue(config.Keys),
			owners: config.Owners, public: config.Public, times: config.Times,
			stopping: stopping}).routes()
	}
	if config.Audit != nil {
		public = append(public, (&auditAPI{config.Audit}).routes()...)
	}
	for _, r := range public {
		mux.HandleFunc(r.method+" "+r.path, shared(r.handle))
		mux.HandleFunc("OPTIONS "+r.path, preflight(r.method))
	}
	return known(mux)
}

// known answers requests for unknown paths and methods with a problem (RFC 9457).
func known(mux *http.ServeMux) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if _, pattern := mux.Handler(r); pattern == "" {
			w = unknownRoute{w, r}
		}
		mux.ServeHTTP(w, r)
	})
}

// unknownRoute replaces the plain text that http.ServeMux writes for unknown paths and methods by a
// problem (RFC 9457).
type unknownRoute struct {
	http.ResponseWriter
	request *http.Request
}

// WriteHeader implements http.ResponseWriter: it writes the whole response, with the mux's status.
func (u unknownRoute) WriteHeader(status int) {
	p := problem.Public(fmt.Errorf("%s %s: %w", u.request.Method, u.request.URL.Path,
		problem.ErrNotFound))
	p.Status = status
	p.Write(u.ResponseWriter)
}

// Write implements http.ResponseWriter: it drops the text of the mux.
func (u unknownRoute) Write(text []byte) (int, error) { return len(text), nil }

// readiness returns 503 while any component is down; a degraded component still works.
func readiness(components []messages.Health) int {
	for _, c := range components {
		if c.Grade == messages.Down {
			return http.StatusServiceUnavailable
		}
	}
	return http.StatusOK
}

type componentHealth struct {
	Component string `json:"component"`
	Grade     string `json:"grade"`
	Detail    string `json:"detail,omitempty"`
}

func render(components []messages.Health) []componentHealth {
	out := make([]componentHealth, 0, len(components))
	for _, c := range components {
		out = append(out, componentHealth{string(c.Component), c.Grade.String(), c.Detail})
	}
	return out
}

func reply(w http.ResponseWriter, status int, body any) {
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(status)
	_ = json.NewEncoder(w).Encode(body) // fails only if the client has disconnected
}
