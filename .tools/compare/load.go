package main

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"math/big"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"time"

	"github.com/ethereum/go-ethereum"
	"github.com/ethereum/go-ethereum/common"
	"github.com/ethereum/go-ethereum/core/types"
	"github.com/ethereum/go-ethereum/ethclient"

	"kmsgateway/bootstrap/devnet"
	"kmsgateway/messages/contracts"
)

// result is what one run measured.
type result struct {
	Rate         float64 // requests a second: those of a busy user come later than planned
	CPU          float64 // of all nodes and parties until settleTime after the last, in ms a request
	Idle         float64 // part of CPU that they use without any request, in ms a request
	IdleNode     float64 // CPU of the average node of an idle network, in ms a second
	IdleParty    float64 // the same of a party
	Calls        float64 // of nodes to the chain, a request
	Latency      float64 // from final block to broadcast, the median in ms
	FirstLatency float64 // Latency of the first second's requests, if a party is silent
	Node, Party  usage
	Lost         int // requests without a result
}

// usage is that of the median process of a role after a run.
type usage struct {
	Memory float64 // resident, in MB
	Mapped float64 // part of Memory that has contents of files
	Disk   float64 // taken by the data folder, in MB
	Open   float64 // files and connections
}

// own returns the memory that the kernel can neither drop nor share with other processes, in MB.
func (u usage) own() float64 { return u.Memory - u.Mapped }

const (
	// warmUp is the number of requests before a run, which open all connections.
	warmUp = 5
	// settleTime is how long CPU time counts after the last request. The user's program reads the whole
	// chain, so it ends later the longer the chain is.
	settleTime = 5 * time.Second
)

// measure starts the processes, has decryptions requested in each round, and stops the processes. It
// passes the result of each round to done.
func (s *side) measure(ctx context.Context, w workload, duration time.Duration, rounds int,
	done func(result)) (err error) {
	defer func() { err = errors.Join(err, s.stop(ctx)) }()
	if err := s.start(ctx); err != nil {
		return err
	}
	if err := s.ask(ctx, s.chain.url, warmUp); err != nil {
		return err
	}
	if w.silent {
		if err := s.Freeze(s.OfRole(devnet.RoleParty)[0].Name); err != nil {
			return err
		}
	}
	for range rounds {
		var r result
		if w.rate == 0 {
			r.IdleNode, r.IdleParty, err = s.idle(ctx, duration)
		} else {
			r, err = s.load(ctx, w, duration)
		}
		if err != nil {
			return err
		}
		r.Node, r.Party = s.usage(devnet.RoleNode), s.usage(devnet.RoleParty)
		done(r)
	}
	return nil
}

// idle returns the CPU time of an average node and party without any request, in ms a second.
func (s *side) idle(ctx context.Context, duration time.Duration) (node, party float64, err error) {
	nodes, parties := s.cpu(devnet.RoleNode), s.cpu(devnet.RoleParty)
	select {
	case <-ctx.Done():
		return 0, 0, ctx.Err()
	case <-time.After(duration):
	}
	average := func(role string, before time.Duration) float64 {
		return milliseconds(s.cpu(role)-before) / duration.Seconds() / float64(len(s.OfRole(role)))
	}
	return average(devnet.RoleNode, nodes), average(devnet.RoleParty, parties), nil
}

func milliseconds(d time.Duration) float64 { return float64(d.Microseconds()) / 1000 }

// load has decryptions requested at the workload's rate, and returns when all have ended.
func (s *side) load(ctx context.Context, w workload, duration time.Duration) (r result, err error) {
	client, err := ethclient.DialContext(ctx, s.chain.url)
	if err != nil {
		return r, err
	}
	defer client.Close()
	before, err := client.BlockNumber(ctx)
	if err != nil {
		return r, err
	}
	requests := w.rate * int(duration/time.Second)
	calls := s.chainCalls()
	pacer := &pacer{side: s, free: requests, tick: time.NewTicker(time.Second / time.Duration(w.rate))}
	defer pacer.tick.Stop()
	target, err := url.Parse(s.chain.url)
	if err != nil {
		return r, err
	}
	pacer.chain = httputil.NewSingleHostReverseProxy(target)
	server := httptest.NewServer(pacer)
	defer server.Close()
	asked := s.ask(ctx, server.URL, requests)
	r.Calls = (s.chainCalls() - calls) / float64(requests)
	first, last, settled, err := pacer.span(requests)
	if err != nil {
		return r, errors.Join(err, asked)
	}
	r.Rate = float64(requests-1) / last.at.Sub(first.at).Seconds()
	r.CPU = milliseconds(settled.cpu-first.cpu) / float64(requests)
	node, party, err := s.idle(ctx, settleTime)
	if err != nil {
		return r, err
	}
	idle := node*float64(w.nodes) + party*float64(w.parties)
	r.Idle = idle * settled.at.Sub(first.at).Seconds() / float64(requests)
	logs, err := client.FilterLogs(ctx, ethereum.FilterQuery{FromBlock: new(big.Int).SetUint64(before + 1),
		Addresses: []common.Address{common.HexToAddress(s.Plan.Gateway)}})
	if err != nil {
		return r, errors.Join(asked, err)
	}
	timeline, err := readTimeline(s.chain.timeline)
	if err != nil {
		return r, err
	}
	latencies := timeline.latencies(logs)
	if r.Lost = requests - len(latencies); len(latencies) == 0 {
		return r, fmt.Errorf("no request was fulfilled: %w", asked)
	}
	r.Latency = median(latencies)
	if w.silent {
		r.FirstLatency = median(latencies[:min(w.rate, len(latencies))])
	}
	return r, nil
}

// ask runs the revision's own program for users, with the chain at the given URL.
func (s *side) ask(ctx context.Context, chain string, requests int) error {
	node := s.OfRole(devnet.RoleNode)[0]
	text, err := os.ReadFile(s.Path(devnet.ConfigFile(node.Name, node.Role)))
	if err != nil {
		return err
	}
	values, err := parse(string(text))
	if err != nil {
		return err
	}
	endpoints := []any{map[string]any{"url": chain, "operator": "compare"}}
	if err := values.Set("chain.endpoints", endpoints); err != nil {
		return err
	}
	file := filepath.Join(node.Name, "user.yaml")
	if err := s.write(file, values); err != nil {
		return err
	}
	_, err = s.gateway(ctx, "dev", "ask", "--config", file, "--sender", s.UserAccount(), "--requests",
		strconv.Itoa(requests))
	return err
}

// cpu returns the processor time that all processes of a role have used.
func (s *side) cpu(role string) (all time.Duration) {
	for _, member := range s.OfRole(role) {
		if process, err := s.Process(member.Name); err == nil {
			all += process.CPU()
		}
	}
	return all
}

// chainCall matches a metric that counts calls to the chain, by their result.
var chainCall = regexp.MustCompile(`(?m)^gateway_call_done_total\{.*component="ethereum".*\} (\d+)$`)

// chainCalls returns how many calls the nodes have made to the chain.
func (s *side) chainCalls() (all float64) {
	for _, node := range s.OfRole(devnet.RoleNode) {
		response, err := http.Get("http://" + cmp.Or(node.Admin, node.HTTP) + "/metrics")
		if err != nil {
			continue // the node has stopped, and the run fails
		}
		metrics, _ := io.ReadAll(response.Body)
		_ = response.Body.Close()
		for _, found := range chainCall.FindAllSubmatch(metrics, -1) {
			count, _ := strconv.ParseFloat(string(found[1]), 64)
			all += count
		}
	}
	return all
}

// usage returns what the median process of a role uses.
func (s *side) usage(role string) usage {
	var memory, mapped, disk, open []float64
	for _, member := range s.OfRole(role) {
		process, err := s.Process(member.Name)
		if err != nil {
			continue // it has stopped, and the run fails
		}
		memory = append(memory, float64(process.Memory())/(1<<20))
		mapped = append(mapped, float64(process.FileMemory())/(1<<20))
		disk = append(disk, float64(diskUsage(s.Path(member.Name)))/(1<<20))
		text, _ := os.ReadFile(s.Path(member.Name + ".pid")) // pid and start time
		pid, _, _ := strings.Cut(string(text), " ")
		descriptors, _ := os.ReadDir(filepath.Join("/proc", pid, "fd"))
		open = append(open, float64(len(descriptors)))
	}
	return usage{median(memory), median(mapped), median(disk), median(open)}
}

// diskUsage returns how many bytes of the disk the files below a folder take.
func diskUsage(folder string) (bytes int64) {
	_ = filepath.WalkDir(folder, func(_ string, entry fs.DirEntry, err error) error {
		if err != nil {
			return nil // a file was removed meanwhile
		}
		if info, err := entry.Info(); err == nil {
			bytes += info.Sys().(*syscall.Stat_t).Blocks * 512 // its unit, see stat(2)
		}
		return nil
	})
	return bytes
}

// pacer passes calls of dev ask to the chain. That program first registers its ciphertexts and then
// requests their decryption, each by a transaction, as fast as the chain accepts them. The pacer lets
// the first ones pass at once and the rest at the rate of its ticks.
type pacer struct {
	side  *side
	chain http.Handler
	free  int // transactions that pass at once
	tick  *time.Ticker

	mu      sync.Mutex
	sent    []moment    // guarded by mu: before each transaction
	settled chan moment // guarded by mu: receives the moment settleTime after the last transaction
	timer   *time.Timer // guarded by mu: sends to settled
}

// moment is a time, with the CPU time that all nodes and parties have used until then.
type moment struct {
	at  time.Time
	cpu time.Duration
}

func (s *side) now() moment {
	return moment{time.Now(), s.cpu(devnet.RoleNode) + s.cpu(devnet.RoleParty)}
}

func (p *pacer) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	body, err := io.ReadAll(r.Body)
	if err != nil {
		return // the client has disconnected
	}
	r.Body = io.NopCloser(bytes.NewReader(body))
	if bytes.Contains(body, []byte("eth_sendRawTransaction")) {
		p.mu.Lock()
		paced := len(p.sent) >= p.free
		p.mu.Unlock()
		if paced {
			<-p.tick.C
		}
		p.mu.Lock()
		p.sent = append(p.sent, p.side.now())
		if p.timer != nil {
			p.timer.Stop()
		}
		settled := make(chan moment, 1)
		p.settled = settled
		p.timer = time.AfterFunc(settleTime, func() { settled <- p.side.now() })
		p.mu.Unlock()
	}
	p.chain.ServeHTTP(w, r)
}

// span returns the moments of the first and the last request and settleTime later. The requests are the
// last transactions.
func (p *pacer) span(requests int) (first, last, settled moment, err error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if len(p.sent) < requests {
		return first, last, settled, fmt.Errorf("%d transactions for %d requests", len(p.sent), requests)
	}
	return p.sent[len(p.sent)-requests], p.sent[len(p.sent)-1], <-p.settled, nil
}

// timeline has the times that the chain process recorded.
type timeline struct {
	blocks map[uint64]time.Time      // when the block was made
	txs    map[common.Hash]time.Time // when the pool accepted the transaction
}

func readTimeline(path string) (t timeline, err error) {
	t = timeline{make(map[uint64]time.Time), make(map[common.Hash]time.Time)}
	file, err := os.Open(path)
	if err != nil {
		return t, err
	}
	defer func() { _ = file.Close() }() // only read from
	for lines := json.NewDecoder(file); ; {
		var event struct {
			Time  time.Time
			Block uint64
			Tx    *common.Hash // nil for a block
		}
		err := lines.Decode(&event)
		switch {
		case errors.Is(err, io.EOF), errors.Is(err, io.ErrUnexpectedEOF): // a line that is being written
			return t, nil
		case err != nil:
			return t, err
		case event.Tx != nil:
			t.txs[*event.Tx] = event.Time
		default:
			t.blocks[event.Block] = event.Time
		}
	}
}

// latencies returns for each fulfilled request, in their order, the time from the block that made it
// final to the transaction with its result, in ms.
func (t timeline) latencies(logs []types.Log) (each []float64) {
	gateway := contracts.NewGatewayContract()
	final, took := make(map[uint64]time.Time), make(map[uint64]time.Duration)
	for i := range logs {
		if event, err := gateway.UnpackDecryptionRequestedEvent(&logs[i]); err == nil {
			final[event.RequestId.Uint64()] = t.blocks[logs[i].BlockNumber+devnet.Confirmations]
		}
		if event, err := gateway.UnpackDecryptionFulfilledEvent(&logs[i]); err == nil {
			id := event.RequestId.Uint64()
			took[id] = t.txs[logs[i].TxHash].Sub(final[id])
		}
	}
	for _, id := range slices.Sorted(maps.Keys(took)) {
		each = append(each, milliseconds(took[id]))
	}
	return each
}
