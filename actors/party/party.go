package party

import (
	"context"
	"crypto/ed25519"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"runtime"
	"sync"
	"sync/atomic"
	"time"

	"github.com/asynkron/protoactor-go/actor"

	"kmsgateway/actors"
	"kmsgateway/actors/audit"
	"kmsgateway/actors/party/journal"
	"kmsgateway/actors/party/vault"
	"kmsgateway/actors/party/wal"
	"kmsgateway/crypto/bls"
	"kmsgateway/crypto/dkg"
	"kmsgateway/messages"
)

// Defaults and limits of Config.
const (
	// defaultTimeout limits the work on one request: a read of the chain with one failover, and
	// signing.
	defaultTimeout = 10 * time.Second
	// DefaultCalls is the number of calls served at once, each with at most MaxBatch requests. A node
	// makes at most 81, so two nodes have enough beside one that floods the party.
	DefaultCalls = 512
	// stopTimeout is the time that Close waits for workers after it has cancelled them. The journal
	// refuses later writes.
	stopTimeout = time.Second
	// maxTasks limits the requests in progress, each with at most 20 kB of memory.
	maxTasks = 4096
	// maxReads limits the concurrent reads of the chain for one node: as many as a node requests for
	// users. An endpoint serves those of four nodes.
	maxReads = 32
	// maxWalletCalls limits the concurrent calls of users' contract wallets. An endpoint
	// runs one for up to 50 ms if it uses all its gas, and they keep at most this many cores busy.
	maxWalletCalls = 4
	// maxWalletWaits limits the calls that wait for these: for up to four seconds, at 50 ms each.
	maxWalletWaits = 256
	// maxReleases limits the releases kept in memory. The journal on disk has all of them.
	maxReleases = 8192
)

// Deployment is a gateway contract that this party serves. Requests for others are refused.
type Deployment struct {
	Chain    messages.ChainID
	Gateway  messages.Address
	Registry messages.Address // where the keys of this gateway are registered
	Source   Chain            // the party's own view of this chain
	Tallies  Tallies          // the contract for secret sums; nil if the party decrypts none
	// TrustBlockTime releases time keys by the chain's time alone, also before the machine's clock has
	// reached it. It is for development chains, whose time jumps.
	TrustBlockTime bool
	// Follow calls wake at each new block, until stop is called. It may be nil.
	Follow func(wake func()) (stop func())
}

// Config configures a party. Every field is required unless its comment says otherwise.
type Config struct {
	Index       messages.PartyIndex
	Region      messages.Region
	Deployments []Deployment         // at most one per chain
	Keys        []messages.ServedKey // that it serves until Serve replaces them
	Vault       *vault.Vault         // must hold the share of each key; the party closes it
	Journal     string               // path of the journal's file; the log is in a folder beside it
	Identity    ed25519.PrivateKey   // signs the responses
	Deriver     Deriver
	System      *actor.ActorSystem // the party's own; the caller shuts it down
	Publish     messages.Publish
	Clock       messages.Clock
	Rand        io.Reader // cryptographic; for blinding and batch verification

	// Authorize returns the name of the calling node, or refuses it, by the name and role in its
	// certificate.
	Authorize func(context.Context) (node string, err error)

	// PublishEvery is the time between two publications of the log of releases, at least 100 ms. The
	// log is not published if it is 0.
	PublishEvery time.Duration

	// Padding fills up the releases to users that are published together to a multiple of it. 0 means
	// none.
	Padding int

	// UnloggedPublic makes public releases go on when the log of releases has no space left. The next
	// entry says how many there were.
	UnloggedPublic bool

	// Standby makes the party release shares but sign no attestations. At most one address of a party
	// may attest; its operator decides which.
	Standby bool

	// NextEntry returns the entry that the party wants in the key log, if there is one. It must not
	// block. It is nil if the party takes part in no ceremonies.
	NextEntry func() (dkg.Entry, bool)

	// Anchors finds the anchors of parties' logs in the key log. It may be nil.
	Anchors audit.FindAnchors

	// Fail ends the process, which can only continue after a restart. It may be nil.
	Fail func(error)

	// AllowBlinded allows a build whose multiplication of secret scalars is not constant time.
	AllowBlinded bool

	RateLimit RateLimit // of each node, and of each app; zero fields mean DefaultRateLimit

	Timeout time.Duration // of one request; 0 means defaultTimeout
	Calls   int           // served at once; 0 means DefaultCalls
	Workers int           // for one node; 0 means one per processor
	Queued  func()        // called while longQueue shares wait for workers; may be nil, must not block
}

// settings are shared by mailbox, workers and server. Only the keys change.
type settings struct {
	index       messages.PartyIndex
	region      messages.Region
	first       Deployment // the one that Describe reports
	deployments map[messages.ChainID]Deployment
	wallets     map[messages.ChainID]*actors.Wallets
	keys        atomic.Pointer[keySet] // replaced by Serve
	signer      shareSigner
	identity    ed25519.PrivateKey
	deriver     Deriver
	publish     messages.Publish
	clock       messages.Clock
	rand        io.Reader
	authorize   func(context.Context) (string, error)
	rateLimit   RateLimit
	polls       *callLimiter
	sums        *callLimiter
	times       *callLimiter
	nextEntry   func() (dkg.Entry, bool)
	standby     bool
	draining    atomic.Bool // set by Drain
	timeout     time.Duration
	workers     int
	queued      func() // nil if not wanted
	journal     *journal.Journal
	releases    *wal.Log
	public      *publicLog
	disk        diskUse
	mayOmit     bool // Config.UnloggedPublic
	unlogged    *unlogged
	fail        func(error)
	auditKey    func() (bls.Secret, error) // made at its first use; the caller wipes the copy
	health      *healthState
	stopCtx     context.Context // cancelled when the party stops
	cancelAll   context.CancelFunc
}

// Party is a running party. Register connects it to a gRPC server, Close stops it.
type Party struct {
	*settings
	vault   *vault.Vault
	root    *actor.RootContext
	pid     *actor.PID
	started *fairSlots // calls that may not have arrived completely
	calls   *fairSlots // calls in progress
	once    sync.Once
	ended   error // guarded by once

	unfollow []func() // stop the calls of Deployment.Follow
}

// New starts a party. The error is CONFIG if the build does not multiply secret scalars in constant
// time and that is not allowed, if a deployment is listed twice, or if the vault does not hold the
// right share of a key. It is STORAGE if journal or logs cannot be opened. If New fails, the caller
// still has to close the vault.
func New(config Config) (*Party, error) {
	if !bls.ConstantTime && !config.AllowBlinded {
		return nil, messages.BadConfig("party.allow_blinded",
			"this build (without cgo) does not multiply secret scalars in constant time")
	}
	s, err := settingsOf(config)
	if err != nil {
		return nil, err
	}
	if err := s.openFiles(config.Journal); err != nil {
		return nil, err
	}
	s.keys.Load().limit(s.journal.Since())
	if config.PublishEvery > 0 {
		if err := s.startPublicLog(config); err != nil {
			return nil, errors.Join(err, s.closeFiles())
		}
	}
	calls := orDefault(config.Calls, DefaultCalls)
	p := &Party{
		settings: s, vault: config.Vault,
		started: newFairSlots(2 * calls), calls: newFairSlots(calls),
		root: actor.NewRootContext(config.System, nil).WithGuardian(actor.NewRestartingStrategy()),
	}
	s.stopCtx, s.cancelAll = context.WithCancel(context.Background())
	p.pid = p.root.Spawn(actor.PropsFromProducer(func() actor.Actor { return newMailbox(s) }))
	p.followBlocks(config.Deployments)
	return p, nil
}

// openFiles opens the journal and the log of releases in the folder beside it.
func (s *settings) openFiles(path string) (err error) {
	if s.journal, err = journal.Open(path, s.noteJournal); err != nil {
		return messages.StorageFailed("open journal", err)
	}
	if s.unlogged, err = openUnlogged(filepath.Dir(path)); err == nil {
		s.releases, err = wal.Open(filepath.Join(filepath.Dir(path), "releases"), s.noteLog)
	}
	if err == nil {
		if err = s.indexReleases(); err == nil {
			return nil
		}
		err = errors.Join(err, s.releases.Close())
	}
	return messages.StorageFailed("open the log of releases", errors.Join(err, s.journal.Close()))
}

func (s *settings) closeFiles() error { return errors.Join(s.releases.Close(), s.journal.Close()) }

// settingsOf checks the configuration and the vault.
func settingsOf(config Config) (*settings, error) {
	if err := validate(config); err != nil {
		return nil, err
	}
	s := &settings{
		index: config.Index, region: config.Region, signer: config.Vault,
		auditKey: config.Vault.AuditKey, fail: config.Fail,
		identity: config.Identity, deriver: config.Deriver, publish: config.Publish,
		clock: config.Clock, rand: config.Rand, authorize: config.Authorize,
		mayOmit: config.UnloggedPublic,
		disk:    diskUse{folder: filepath.Dir(config.Journal), clock: config.Clock},
		standby: config.Standby, nextEntry: config.NextEntry,
		rateLimit: RateLimit{Rate: orDefault(config.RateLimit.Rate, DefaultRateLimit.Rate),
			Burst: orDefault(config.RateLimit.Burst, DefaultRateLimit.Burst)},
		timeout: orDefault(config.Timeout, defaultTimeout),
		workers: orDefault(config.Workers, runtime.GOMAXPROCS(0)), queued: config.Queued,
		health: &healthState{}, polls: newCallLimiter(pollRate), sums: newCallLimiter(sumRate),
		times: newCallLimiter(timeRate), public: newPublicLog(filepath.Dir(config.Journal)),

		deployments: make(map[messages.ChainID]Deployment, len(config.Deployments)),
		wallets:     map[messages.ChainID]*actors.Wallets{},
	}
	s.first = config.Deployments[0]
	for _, deployment := range config.Deployments {
		if _, twice := s.deployments[deployment.Chain]; twice {
			return nil, messages.BadConfig("party.deployments",
				fmt.Sprintf("chain %d is listed twice", deployment.Chain))
		}
		s.deployments[deployment.Chain] = deployment
		s.wallets[deployment.Chain] = actors.NewWallets(
			actors.NewLanes(maxWalletCalls, maxWalletWaits), deployment.Source.SignedBy)
	}
	keys, err := newKeySet(config.Vault.Held(), config.Keys, config.Index)
	if err != nil {
		return nil, err
	}
	s.keys.Store(&keys)
	return s, nil
}

// validate returns an error that names the missing field.
func validate(config Config) error {
	switch {
	case config.Index == 0:
		return messages.BadConfig("party.index", "must be at least 1")
	case len(config.Identity) != ed25519.PrivateKeySize:
		return messages.BadConfig("party.identity", "want an Ed25519 private key")
	case len(config.Deployments) == 0:
		return messages.BadConfig("party.deployments", "none is listed")
	case config.Vault == nil:
		return messages.BadConfig("party.vault", "required")
	case config.Authorize == nil:
		return messages.BadConfig("party.authorize", "required: it authorizes the callers")
	case config.Deriver == nil || config.System == nil || config.Publish == nil ||
		config.Clock == nil || config.Rand == nil:
		return messages.BadConfig("party", "deriver, system, publish, clock and rand are required")
	}
	return nil
}

// orDefault replaces the zero value.
func orDefault[T int | time.Duration](value, fallback T) T {
	if value == 0 {
		return fallback
	}
	return value
}

// Close refuses new requests, waits for those in progress until ctx ends, then cancels them. It
// closes journal and vault last. Call it after the gRPC server has stopped. Later calls return the
// same error.
func (p *Party) Close(ctx context.Context) error {
	p.once.Do(func() {
		for _, stop := range p.unfollow {
			stop()
		}
		drained := make(chan struct{})
		p.root.Send(p.pid, drain{done: drained})
		select {
		case <-drained:
		case <-ctx.Done():
			p.cancelAll()
			select {
			case <-drained:
			case <-time.After(stopTimeout):
			}
		}
		p.cancelAll()
		_ = p.root.PoisonFuture(p.pid).Wait() // fails only if the actor has stopped already
		p.public.close()
		p.ended = p.closeFiles()
		p.vault.Close()
	})
	return p.ended
}
