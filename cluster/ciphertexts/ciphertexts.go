package ciphertexts

import (
	"context"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"github.com/dgraph-io/ristretto/v2"

	"kmsgateway/messages"
)

// Defaults of Config, for values that are zero.
const (
	// defaultTTL is much longer than a request takes. Values that an app uses for longer are fetched
	// again.
	defaultTTL = 24 * time.Hour
	// defaultMemory is in bytes, enough for about 10,000 ciphertexts of the maximum size. Most are
	// decrypted once, soon after they are registered; the file has the others.
	defaultMemory = 16 << 20
	// defaultRecords limits the file to about a gigabyte.
	defaultRecords = 500_000
	// defaultTimeout bounds one fetch from the chain, including the client's failover.
	defaultTimeout = 15 * time.Second
)

const (
	maxFetches    = 256  // concurrent fetches; the chain client has its own limit
	maxUnwritten  = 4096 // registrations queued for the disk; more are kept in memory only
	maxWriteBatch = 256  // registrations in one write transaction, which is one fsync
	itemOverhead  = 256  // bytes of memory for an item besides its ciphertext
	bufferItems   = 64   // BufferItems as recommended by ristretto
)

// Sources of a ciphertext, in the Detail of FactCiphertextFound.
const (
	fromMemory = "memory"
	fromDisk   = "disk"
	FromChain  = "chain"
	FromNode   = "node" // another node: from its cache or its chain
)

// Fetch reads a handle's registration from the chain. at is the block of the registration, 0 if it
// is unknown.
type Fetch func(ctx context.Context, handle messages.Handle, at messages.Height) (
	messages.Registered, error)

// Config configures a store. Path, Fetch, Check and Publish are required; in a cluster also RPC and
// Others.
type Config struct {
	Path    string                          // of the file; created if missing
	Fetch   Fetch                           // from the chain
	Check   func(messages.Registered) error // compares with the handle; see actors.HandleCheck
	TTL     time.Duration                   // how long a registration is kept; 0: defaultTTL
	Memory  int64                           // bytes in memory; 0: defaultMemory
	Records int                             // records on disk; 0: defaultRecords
	Timeout time.Duration                   // of one Fetch; 0: defaultTimeout
	Publish messages.Publish                // receives FactCiphertextFound and FactDiskSynced
	Clock   messages.Clock                  // nil: time.Now
	RPC     rpc                             // nil for a single node
	Others  func() []string                 // other nodes that are up, in the order to call
}

// Store returns ciphertexts by handle. It is safe for concurrent use.
type Store struct {
	config  Config
	memory  *ristretto.Cache[string, cached]
	disk    *store
	queue   chan *messages.Registered // for the disk
	workers sync.WaitGroup
	closing context.Context
	close   context.CancelFunc
	served  [4]atomic.Uint64       // from memory, disk, chain, other nodes
	fault   atomic.Pointer[string] // last write error; nil if it succeeded

	mu        sync.Mutex                              // never held during a fetch or a write
	closed    bool                                    // guarded by mu
	inFlight  map[fetchKey]*sharedFetch               // guarded by mu
	unwritten map[messages.Handle]messages.Registered // guarded by mu: queued, not on disk yet
}

type fetchKey struct {
	handle   messages.Handle
	at       messages.Height
	forOther bool // for another node: from the chain only
}

// sharedFetch is a fetch in flight. fetched is set before done is closed.
type sharedFetch struct {
	done chan struct{}
	fetched
}

// stats counts served ciphertexts by source, since Open.
type stats struct{ Memory, Disk, Chain, Node uint64 }

// Open opens the store. The error is STORAGE if the file cannot be used.
func Open(config Config) (*Store, error) {
	config = withDefaults(config)
	memory, err := ristretto.NewCache(&ristretto.Config[string, cached]{
		// One for each item if all are small. Ristretto recommends 10 times as many, which costs 6 MB.
		NumCounters: max(1, config.Memory/(messages.CiphertextHead+itemOverhead)),
		MaxCost:     config.Memory, BufferItems: bufferItems, IgnoreInternalCost: true,
	})
	if err != nil {
		return nil, messages.BadConfig("content.memory", err.Error())
	}
	disk, err := openStore(config.Path, config.Records, config.Clock())
	if err != nil {
		memory.Close()
		return nil, err
	}
	s := &Store{
		config: config, memory: memory, disk: disk,
		queue:     make(chan *messages.Registered, maxUnwritten),
		inFlight:  map[fetchKey]*sharedFetch{},
		unwritten: map[messages.Handle]messages.Registered{},
	}
	s.closing, s.close = context.WithCancel(context.Background())
	s.workers.Go(s.writeQueued)
	if config.RPC != nil {
		config.RPC.Handle(topicCiphertext, s.handleFetch)
	}
	return s, nil
}

// Fetch returns the registration of a handle from the fastest source that has it. The error is the
// chain client's, CHAIN_INCONSISTENT if the chain returned another registration, OVERLOADED if too
// many fetches are in flight, or DEADLINE. The caller must not modify the ciphertext.
func (s *Store) Fetch(
	ctx context.Context, handle messages.Handle, at messages.Height,
) (messages.Registered, error) {
	return s.fetch(ctx, fetchKey{handle: handle, at: at})
}

func (s *Store) fetch(ctx context.Context, key fetchKey) (messages.Registered, error) {
	started, handle := s.config.Clock(), key.handle
	if c, ok := s.memory.Get(string(handle[:])); ok && c.Handle == handle && started.Unix() < c.until {
		return s.serve(ctx, fromMemory, c.Registered, started), nil
	}
	if registered, ok := s.queued(handle); ok {
		return s.serve(ctx, fromMemory, registered, started), nil
	}
	if registered, ok := s.disk.get(handle, started); ok && s.check(handle, registered) == nil {
		s.remember(registered)
		return s.serve(ctx, fromDisk, registered, started), nil
	}
	fetch, err := s.startFetch(ctx, key)
	if err != nil {
		return messages.Registered{}, err
	}
	select {
	case <-fetch.done:
	case <-ctx.Done():
		return messages.Registered{}, &messages.GatewayError{Code: messages.CodeDeadline,
			Op: "fetch ciphertext", Handle: handle, Cause: ctx.Err()}
	}
	if fetch.err != nil {
		return messages.Registered{}, fetch.err
	}
	return s.serve(ctx, fetch.from, fetch.value, started), nil
}

// Stats returns the number of served ciphertexts by source.
func (s *Store) Stats() stats {
	return stats{Memory: s.served[0].Load(), Disk: s.served[1].Load(), Chain: s.served[2].Load(),
		Node: s.served[3].Load()}
}

// Health is degraded while the file cannot be written. Ciphertexts are then fetched again after a
// restart.
func (s *Store) Health() messages.Health {
	if fault := s.fault.Load(); fault != nil {
		return messages.Health{Component: messages.ComponentCiphertexts, Grade: messages.Degraded,
			Detail: *fault}
	}
	stats := s.Stats()
	return messages.Health{Component: messages.ComponentCiphertexts, Grade: messages.Healthy,
		Detail: fmt.Sprintf("%d from memory, %d from disk, %d from the chain, %d from other nodes",
			stats.Memory, stats.Disk, stats.Chain, stats.Node)}
}

// Close cancels fetches in flight, writes queued registrations and closes the file. Later fetches
// fail with SHUTTING_DOWN.
func (s *Store) Close() error {
	s.mu.Lock()
	if s.closed {
		s.mu.Unlock()
		return nil
	}
	s.closed = true
	s.mu.Unlock()
	s.close()
	s.workers.Wait()
	s.memory.Close()
	if err := s.disk.close(); err != nil {
		return messages.StorageFailed("close ciphertexts", err)
	}
	return nil
}

// startFetch returns the fetch in flight for a key, or starts one. The key includes the height, so
// that a caller with a wrong height does not fail the fetch of another.
func (s *Store) startFetch(ctx context.Context, key fetchKey) (*sharedFetch, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.closed {
		return nil, messages.NewError(messages.CodeShuttingDown, "fetch ciphertext", "")
	}
	if fetch, ok := s.inFlight[key]; ok {
		return fetch, nil
	}
	if len(s.inFlight) >= maxFetches {
		return nil, messages.NewError(messages.CodeOverloaded, "fetch ciphertext",
			fmt.Sprintf("%d fetches are in flight", maxFetches))
	}
	fetch := &sharedFetch{done: make(chan struct{})}
	s.inFlight[key] = fetch
	s.workers.Go(func() { s.runFetch(context.WithoutCancel(ctx), key, fetch) })
	return fetch, nil
}

// runFetch fetches for all waiting callers. It continues if the first caller cancels.
func (s *Store) runFetch(ctx context.Context, key fetchKey, fetch *sharedFetch) {
	ctx, cancel := context.WithTimeout(ctx, s.config.Timeout)
	defer cancel()
	defer context.AfterFunc(s.closing, cancel)()

	fetch.fetched = s.fetchAnywhere(ctx, key)
	if fetch.err == nil {
		s.keep(fetch.value)
	}
	s.mu.Lock()
	delete(s.inFlight, key)
	s.mu.Unlock()
	close(fetch.done)
}

// check returns CHAIN_INCONSISTENT unless the registration belongs to the handle.
func (s *Store) check(handle messages.Handle, registered messages.Registered) error {
	err := s.config.Check(registered)
	if err == nil && registered.Handle == handle {
		return nil
	}
	return &messages.GatewayError{Code: messages.CodeChainInconsistent, Op: "fetch ciphertext",
		Handle: handle, Detail: "another registration was returned", Cause: err}
}

// serve returns a registration after it has counted and published the source.
func (s *Store) serve(
	ctx context.Context, from string, registered messages.Registered, started time.Time,
) messages.Registered {
	switch from {
	case fromMemory:
		s.served[0].Add(1)
	case fromDisk:
		s.served[1].Add(1)
	case FromChain:
		s.served[2].Add(1)
	default:
		s.served[3].Add(1)
	}
	now := s.config.Clock()
	s.config.Publish(ctx, messages.Fact{
		Name: messages.FactCiphertextFound, Component: messages.ComponentCiphertexts, At: now,
		Took: now.Sub(started), Handle: registered.Handle, Detail: from,
	})
	return registered
}

func withDefaults(config Config) Config {
	if config.TTL <= 0 {
		config.TTL = defaultTTL
	}
	if config.Memory <= 0 {
		config.Memory = defaultMemory
	}
	if config.Records <= 0 {
		config.Records = defaultRecords
	}
	if config.Timeout <= 0 {
		config.Timeout = defaultTimeout
	}
	if config.Clock == nil {
		config.Clock = time.Now
	}
	return config
}
