package mirror

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/transparency-dev/tessera/client"

	"kmsgateway/messages"
	"kmsgateway/messages/problem"
)

const (
	// callTime limits one call of a node.
	callTime = 30 * time.Second
	// maxResponse limits a response of a node that is no file of a log, in bytes.
	maxResponse = 256 << 20
)

// Node reads audit logs from a node's HTTP API. Nothing that it returns is checked.
type Node struct {
	URL  string      // such as http://127.0.0.1:8080
	http http.Client // for all but files of logs
	logs http.Client // for files of logs
}

// NewNode returns a client for a node.
func NewNode(address string) (*Node, error) {
	parsed, err := url.Parse(address)
	if err != nil || parsed.Host == "" {
		return nil, messages.MalformedField("--node", "want a URL such as http://127.0.0.1:8080")
	}
	transport := &http.Transport{Proxy: http.ProxyFromEnvironment, ForceAttemptHTTP2: true,
		IdleConnTimeout: time.Minute}
	limited := func(limit int64) http.Client {
		return http.Client{Transport: limitedTransport{transport, limit}}
	}
	return &Node{URL: strings.TrimSuffix(address, "/"), http: limited(maxResponse),
		logs: limited(messages.MaxLogFile)}, nil
}

// Close closes idle connections.
func (n *Node) Close() { n.http.CloseIdleConnections() } // those of both clients

// limitedTransport reads whole responses of at most limit bytes, each in callTime.
type limitedTransport struct {
	*http.Transport
	limit int64
}

// RoundTrip implements http.RoundTripper.
func (t limitedTransport) RoundTrip(request *http.Request) (*http.Response, error) {
	ctx, cancel := context.WithTimeout(request.Context(), callTime)
	defer cancel()
	response, err := t.Transport.RoundTrip(request.WithContext(ctx))
	if err != nil {
		return nil, err
	}
	defer response.Body.Close()
	text, err := io.ReadAll(io.LimitReader(response.Body, t.limit+1))
	if err == nil && int64(len(text)) > t.limit {
		err = fmt.Errorf("the response has more than %d bytes", t.limit)
	}
	if err != nil {
		return nil, err
	}
	response.Body = io.NopCloser(bytes.NewReader(text))
	return response, nil
}

// Logs lists the logs that the node has.
func (n *Node) Logs(ctx context.Context) (logs []AuditLog, err error) {
	return logs, n.Get(ctx, "/audit", &logs)
}

// Receipts returns the shares without a leaf that the node has found. Nodes of older versions look
// for none.
func (n *Node) Receipts(ctx context.Context) (receipts []string, err error) {
	err = n.Get(ctx, "/audit/receipts", &receipts)
	if errors.Is(err, problem.ErrNotFound) {
		return []string{}, nil
	}
	return receipts, err
}

// Keys returns the keys that the gateway serves.
func (n *Node) Keys(ctx context.Context) (keys messages.PublicKeys, err error) {
	return keys, n.Get(ctx, "/v1/keys", &keys)
}

// Get decodes the response for a path of the node's API.
func (n *Node) Get(ctx context.Context, path string, into any) error {
	return n.call(ctx, &n.http, http.MethodGet, path, nil, into)
}

// call makes a request and decodes the response. Errors of the node keep their code.
func (n *Node) call(ctx context.Context, by *http.Client, method, path string, body io.Reader,
	into any) error {
	request, err := http.NewRequestWithContext(ctx, method, n.URL+path, body)
	if err != nil {
		return err
	}
	request.Header.Set("Content-Type", "application/json")
	response, err := by.Do(request)
	if err != nil {
		return err
	}
	defer response.Body.Close()
	text, err := io.ReadAll(response.Body)
	if err != nil {
		return fmt.Errorf("read %s: %w", path, err)
	}
	if response.StatusCode != http.StatusOK {
		return problem.Read(response.StatusCode, text)
	}
	if err := json.Unmarshal(text, into); err != nil {
		return fmt.Errorf("read %s: %w", path, err)
	}
	return nil
}

// files returns the files of a log.
func (n *Node) files(log string) (*client.HTTPFetcher, error) {
	root, err := url.Parse(n.URL + "/audit/" + log + "/")
	if err != nil {
		return nil, err
	}
	return client.NewHTTPFetcher(root, &n.logs)
}

// keysOf returns the keys of a log as the node has them.
func (n *Node) keysOf(ctx context.Context, log string) (keys json.RawMessage, err error) {
	return keys, n.call(ctx, &n.logs, http.MethodGet, "/audit/"+log+"/keys", nil, &keys)
}

// Newest returns the newest checkpoint that the node has of a party's log. Without a name, that is
// the party's log with the most leaves.
func (n *Node) Newest(ctx context.Context, party messages.PartyIndex, name string) ([]byte, error) {
	logs, err := n.Logs(ctx)
	if err != nil {
		return nil, err
	}
	logs = slices.DeleteFunc(logs, func(log AuditLog) bool {
		return log.Party != party || name != "" && log.Name != name
	})
	if len(logs) == 0 {
		return nil, messages.NewError(messages.CodeMalformedInput, "find the log",
			fmt.Sprintf("the node has no log of %s", party))
	}
	newest := slices.MaxFunc(logs, func(a, b AuditLog) int { return cmp.Compare(a.Size, b.Size) })
	files, err := n.files(newest.Name)
	if err != nil {
		return nil, err
	}
	return files.ReadCheckpoint(ctx)
}
