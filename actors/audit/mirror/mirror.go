package mirror

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"strconv"
	"strings"
	"sync"
	"time"

	"go.etcd.io/bbolt"
	"golang.org/x/sync/semaphore"
	"golang.org/x/time/rate"

	"kmsgateway/actors/audit"
	"kmsgateway/messages"
)

// component is the mirror's name in facts and health.
const component messages.Component = "mirror"

const (
	// defaultPoll is the time between two reads of a party's log, which has news as often.
	defaultPoll = 5 * time.Second
	// keysPolls is in how many reads of a log without news its keys are read once.
	keysPolls = 12
	// overloadWait is the time before a file is requested again from a party that limits calls.
	overloadWait = time.Second
	lockTimeout  = time.Second
	// batchesPerPoll is the part of Config.Poll for which a copy waits for those of other parties, so
	// that one transaction writes all: each syncs twice. All logs are read at the same time.
	batchesPerPoll = 50
)

// Config configures a Mirror. Path, Parties, Read, Publish and Clock are required.
type Config struct {
	Path    string // of the file with all copies
	Parties func() []messages.PartyInfo
	// Read reads a file of the log at one address of a party. The error is fs.ErrNotExist if there is
	// no such file. With the checkpoint, it may return files that a copy with size leaves needs next.
	Read func(ctx context.Context, party messages.PartyInfo, address, path string, size uint64) (
		content []byte, next map[string][]byte, err error)

	// Show shows a party the checkpoint of a copy that its log does not follow. It may be nil.
	Show func(ctx context.Context, party messages.PartyInfo, address string, copied []byte) error

	// RPC reaches the nodes that Others names, which are up. It is nil for a single node.
	RPC    RPC
	Node   string // name of this one
	Others func() []string

	Poll    time.Duration // 0 means 5 s
	Publish messages.Publish
	Clock   messages.Clock
}

// Mirror copies the public logs of parties, unless two other nodes do. It checks every leaf, so
// that a party cannot show one log to nodes and another to owners without a trace. It serves all
// logs, also when the party is down. Each address of a party has a log of its own, and a party that
// has lost its log begins another one.
type Mirror struct {
	config Config
	db     *bbolt.DB
	broken error // why there are no copies; the node runs without them
	cancel context.CancelFunc
	work   sync.WaitGroup

	reads     *rate.Limiter       // of Read at parties
	peerReads *semaphore.Weighted // of Read at other nodes

	mu       sync.Mutex
	logs     map[string]*mirrored           // by name; guarded by mu, like the others
	busy     map[string]bool                // addresses whose log is being read
	failures map[string]failure             // by address
	accused  map[messages.PartyIndex]string // of what no log shows by itself; the last time
	peers    map[string]listing             // by node
	left     map[string]bool                // addresses whose log is left to other nodes

	receipts receipts
}

// mirrored is a log with its copy.
type mirrored struct {
	AuditLog
	copy       *logCopy
	updating   sync.Mutex // a party could show one log at two addresses
	place      string     // party and address where it is read; guarded by Mirror.mu, like the others
	keys       []byte     // its file of keys
	checkpoint []byte     // the newest that this process has read
	polls      int        // in which the checkpoint was the same
	published  time.Time  // when the newest checkpoint was found
	// notBefore is when the party last showed the checkpoint before. The newest one may be that old,
	// if the party or this node was away since.
	notBefore time.Time
}

// Start opens the copies and follows the logs until Stop. If the file cannot be used, the mirror
// has no logs, and Health says why.
func Start(config Config) *Mirror {
	if config.Poll == 0 {
		config.Poll = defaultPoll
	}
	m := &Mirror{config: config, logs: map[string]*mirrored{}, busy: map[string]bool{},
		failures: map[string]failure{}, accused: map[messages.PartyIndex]string{},
		peers: map[string]listing{}, left: map[string]bool{},
		receipts:  receipts{parties: map[messages.PartyIndex]*sample{}},
		reads:     rate.NewLimiter(readsPerSecond, readsAtOnce),
		peerReads: semaphore.NewWeighted(peerReads)}
	ctx, cancel := context.WithCancel(context.Background())
	m.cancel = cancel
	if m.broken = m.reopen(); m.broken == nil {
		m.work.Go(func() { m.run(ctx) })
		if config.RPC != nil {
			m.serve(config.RPC)
		}
	}
	return m
}

// reopen opens the copies of the last run, also those of parties that are gone. It removes those
// that cannot be opened: a copy whose first update was interrupted has no keys.
func (m *Mirror) reopen() (err error) {
	m.db, err = bbolt.Open(m.config.Path, 0o600, &bbolt.Options{Timeout: lockTimeout})
	if err != nil {
		return fmt.Errorf("open %s: %w (in use, or broken: it holds copies and may be removed)",
			m.config.Path, err)
	}
	m.db.MaxBatchDelay = m.config.Poll / batchesPerPoll
	var names []string
	err = m.db.View(func(tx *bbolt.Tx) error {
		return tx.ForEach(func(name []byte, _ *bbolt.Bucket) error {
			names = append(names, string(name))
			return nil
		})
	})
	for _, name := range names {
		if name == receiptsBucket {
			continue
		}
		stored := &logCopy{db: m.db, bucket: name}
		number, _, _ := strings.Cut(name, "-")
		party, _ := strconv.ParseUint(number, 10, 16)
		if _, broken := m.open(messages.PartyInfo{Index: messages.PartyIndex(party)},
			stored.stored(keysFile), nothing); broken != nil {
			err = errors.Join(err, stored.remove())
		}
	}
	return err
}

// nothing is the source of a log whose party is gone.
func nothing(context.Context, string) ([]byte, error) { return nil, fs.ErrNotExist }

// Stop ends all reads and closes the file.
func (m *Mirror) Stop() error {
	m.cancel()
	m.work.Wait()
	if m.db == nil {
		return nil
	}
	return m.db.Close()
}

// open returns the copy of a log, which it creates if the log is new.
func (m *Mirror) open(party messages.PartyInfo, encoded []byte, read readFile) (*mirrored, error) {
	if log := m.known(party, encoded); log != nil {
		log.copy.party.Store(&read)
		return log, nil
	}
	keys, of, err := parseKeys(encoded)
	if err != nil {
		return nil, fmt.Errorf("%w: %w", audit.ErrInvalid, err)
	}
	if party.Account != (messages.Address{}) && !party.Owns(keys.Account) {
		return nil, fmt.Errorf("%w: account %s has signed its keys, not the party's", audit.ErrInvalid,
			keys.Account)
	}
	name := NameOf(party.Index, keys)
	m.mu.Lock()
	defer m.mu.Unlock()
	if log, known := m.logs[name]; known {
		log.copy.party.Store(&read)
		log.Account, log.keys = keys.Account, encoded // the party may have renewed its account
		return log, nil
	}
	opened, err := openCopy(m.db, name, of, read)
	if err != nil {
		return nil, err
	}
	log := &mirrored{copy: opened, keys: encoded}
	log.AuditLog = AuditLog{Name: name, Party: party.Index, Account: keys.Account,
		Size: opened.copy.Size(), Fault: opened.copy.Fault()}
	m.logs[name] = log
	return log, nil
}

// known returns the log of a party with these keys, which are checked; nil if it is not known.
func (m *Mirror) known(party messages.PartyInfo, keys []byte) *mirrored {
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, log := range m.logs {
		if log.Party == party.Index && bytes.Equal(log.keys, keys) && party.Owns(log.Account) {
			return log
		}
	}
	return nil
}

// NameOf returns the name of a party's log in paths: the party's number and the end of the name
// that checkpoints have.
func NameOf(party messages.PartyIndex, keys audit.Keys) string {
	origin, _, _ := strings.Cut(keys.Log, "+")
	return fmt.Sprintf("%d-%s", party, origin[strings.LastIndex(origin, "/")+1:])
}
