package testbed

import (
	"bytes"
	"context"
	"encoding/hex"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httputil"
	"net/url"
	"regexp"
	"slices"
	"sync"
	"time"

	"kmsgateway/bootstrap/demo"
	"kmsgateway/messages"
)

// blockPoll is how often the testbed looks for a new block. A latency is too long by at most this.
const blockPoll = 20 * time.Millisecond

// broadcast finds the transactions in a call or a batch of JSON-RPC.
var broadcast = regexp.MustCompile(`"eth_sendRawTransaction",\s*"params":\s*\["0x([0-9a-f]+)"`)

// chain records what a chain does not keep. It is safe for concurrent use.
type chain struct {
	mu   sync.Mutex  // guards the fields below
	sent [][]byte    // raw transactions
	made []time.Time // when each block was first seen, by height
}

// serve forwards a port of testbedAddress to the same of the chain, until the process ends.
func (c *chain) serve(port string) error {
	listener, err := net.Listen("tcp", net.JoinHostPort(testbedAddress, port))
	if err != nil {
		return fmt.Errorf("forward to the chain: %w", err)
	}
	proxy := &httputil.ReverseProxy{
		Rewrite: func(r *httputil.ProxyRequest) {
			r.SetURL(&url.URL{Scheme: "http", Host: net.JoinHostPort("127.0.0.1", port)})
		},
		ErrorHandler: func(w http.ResponseWriter, _ *http.Request, _ error) {
			w.WriteHeader(http.StatusBadGateway) // no log: hosts are killed during their calls
		}}
	forward := func(w http.ResponseWriter, r *http.Request) {
		if body, err := io.ReadAll(r.Body); err == nil {
			c.record(body)
			r.Body = io.NopCloser(bytes.NewReader(body))
			proxy.ServeHTTP(w, r)
		}
	}
	go func() { _ = http.Serve(listener, http.HandlerFunc(forward)) }() // hosts log its failure
	return nil
}

func (c *chain) record(body []byte) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, found := range broadcast.FindAllSubmatch(body, -1) {
		if raw, err := hex.AppendDecode(nil, found[1]); err == nil {
			c.sent = append(c.sent, raw)
		}
	}
}

// transactions returns all that were sent so far.
func (c *chain) transactions() [][]byte {
	c.mu.Lock()
	defer c.mu.Unlock()
	return slices.Clone(c.sent)
}

// look records the time of new blocks.
func (c *chain) look(ctx context.Context, user *demo.User) error {
	height, err := user.Height(ctx)
	c.mu.Lock()
	defer c.mu.Unlock()
	for err == nil && messages.Height(len(c.made)) <= height {
		c.made = append(c.made, time.Now())
	}
	return err
}

// timeOf returns when a block was made that look has seen.
func (c *chain) timeOf(block messages.BlockRef) time.Time {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.made[block.Number]
}
