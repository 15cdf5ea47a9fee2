package bootstrap

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/asynkron/protoactor-go/actor"

	"kmsgateway/actors"
	"kmsgateway/actors/aggregator"
	"kmsgateway/actors/ceremony"
	"kmsgateway/actors/chain"
	"kmsgateway/actors/kms"
	"kmsgateway/actors/relay"
	"kmsgateway/actors/request"
	"kmsgateway/actors/timekeys"
	"kmsgateway/actors/userdecrypt"
	"kmsgateway/bootstrap/config"
	"kmsgateway/cluster"
	"kmsgateway/cluster/actorhost"
	"kmsgateway/cluster/ciphertexts"
	"kmsgateway/cluster/ledger"
	"kmsgateway/cluster/membership"
	"kmsgateway/crypto/evidence"
	"kmsgateway/messages"
	"kmsgateway/messages/atomicfile"
)

// CoreConfig configures a Core. Node passes the real chain, network and parties, the simulator
// passes simulated ones.
type CoreConfig struct {
	Node   string
	Region messages.Region
	Data   string // existing folder for ledger, ciphertexts, time keys and evidence

	Chain    messages.ChainID
	Gateway  messages.Address
	Finality chain.Finality
	Start    messages.Height // deployment block of the contract
	Poll     time.Duration   // between two reads of the chain's head
	Source   chain.Source
	Follow   func(wake func()) (stop func()) // calls wake for each new block; nil to poll only
	TxSender chain.TxSender
	MaxPrice uint64 // of a unit of gas, in wei; 0 for the submitter's default
	Fetch    ciphertexts.Fetch
	Receipt  kms.Receipt
	// Optional has the contracts beside the gateway, for the health of the ledger; it may be nil.
	Optional []config.OptionalContract
	// Tally reads a tally at a final block; nil if this node serves none.
	Tally func(context.Context, messages.Requested) (messages.StoredTally, error)
	// KeepReceipt is as in request.Config; it may be nil.
	KeepReceipt func(messages.PartyIndex, uint64, func() evidence.Evidence)

	Permits userdecrypt.Chain // reads on-chain conditions of permits; nil disables user decryption
	Relay   *relay.Config     // its first three fields; nil if the parties make no keys

	Keys   *ceremony.KeySet
	Dial   kms.Dial
	Derive *Derivations

	Network      cluster.Network     // nil for a single node; the core does not close it
	Keyring      *membership.Keyring // gossip keys; required with Network
	First        bool                // creates the ledger if it is missing
	Seeds        []string            // names of nodes to contact when joining
	Voters       int                 // 3 or 5; 0 means 3
	Profile      ledger.Profile
	Policy       Policy
	Stores       ledger.Stores // nil for files below Data
	Disconnected func() bool   // reports whether no chain endpoint is usable

	Publish messages.Publish
	Clock   messages.Clock
	Rand    io.Reader // cryptographic, safe for concurrent use
	Queued  func()    // as in Env
}

// Core is the part of a node that does not depend on files, sockets and chain client: the ledger
// replica, the ciphertext store, the actors and their host.
type Core struct {
	cfg           CoreConfig
	headWatcher   *chain.HeadWatcher // nil for a single node
	ledger        *ledger.Ledger
	store         *ciphertexts.Store
	system        *actor.ActorSystem
	root          *actor.RootContext // whose actors are always restarted
	host          *actorhost.Host
	monitor       *kms.PartyMonitor
	watch         partyWatch
	requests      *request.Requests
	users         *userdecrypt.UserDecryption // nil without Permits
	timeKeys      *timekeys.Keys
	aggregator    *aggregator.Aggregator
	aggregatorPID *actor.PID
	joiner        *clusterJoiner
	services      *leaderServices
	lifecycle     lifecycle
	updating      sync.Mutex // held by updateParties
	killed        bool       // set by Kill: stop without handover
	// The core fails if this version cannot read a ledger entry, or if another process runs under the
	// node's name.
	*failure
}

// StartCore starts the core. It does not wait for the cluster; Joined is closed when the node is a
// member.
func StartCore(ctx context.Context, cfg CoreConfig) (*Core, error) {
	c := &Core{cfg: cfg, failure: newFailure()}
	c.services = &leaderServices{core: c}
	c.joiner = newClusterJoiner(c)
	err := c.lifecycle.start(ctx, []part{
		{"head watcher", c.startHeadWatcher, c.stopHeadWatcher},
		{"ledger", c.openLedger, func(context.Context) error { return c.ledger.Close() }},
		{"ciphertexts", c.openStore, func(context.Context) error { return c.store.Close() }},
		{"actor host", c.startHost, c.stopHost},
		{"actors", c.createActors, nil},
		{"time keys", c.openTimeKeys, func(context.Context) error { return c.timeKeys.Close() }},
		{"membership", c.joiner.start, c.joiner.stop},
		{"party watch", c.startWatch, c.watch.stop},
		{"leader's services", c.services.start, c.services.stop},
	})
	if err != nil {
		return nil, err
	}
	return c, nil
}

// Stop drains the core within ctx: it transfers leadership, leaves the cluster and finishes the
// work of its actors.
func (c *Core) Stop(ctx context.Context) error { return c.lifecycle.stop(ctx) }

// Kill stops the core as a crash does, without transfer of leadership and without leaving the
// cluster. The caller closes the network first.
func (c *Core) Kill() error {
	c.killed = true
	ctx, cancel := context.WithCancel(context.Background())
	cancel()
	return c.lifecycle.stop(ctx)
}

// Joined is closed when this node is in the committed member table. A single node joins at once.
func (c *Core) Joined() <-chan struct{} { return c.joiner.joined }

// Leader returns the name of the leader, "" if this node knows none.
func (c *Core) Leader() string { return c.ledger.LeaderName() }

// Ledger returns this node's replica.
func (c *Core) Ledger() *ledger.Ledger { return c.ledger }

// TimeKeys returns what makes the keys of minutes on this node.
func (c *Core) TimeKeys() *timekeys.Keys { return c.timeKeys }

// Health returns the health of every component.
func (c *Core) Health() []messages.Health {
	components := []messages.Health{c.withOldVoters(c.ledger.Health()), c.store.Health(),
		c.host.Health(), c.monitor.Health(c.cfg.Clock()), c.requests.Health(), c.aggregator.Health(),
		c.timeKeys.Health()}
	if c.users != nil {
		components = append(components, c.users.Health())
	}
	return slices.Concat(components, c.joiner.health(), c.services.health())
}

// startHeadWatcher watches the chain's head. Nodes in a cluster compare their heads, so that a node
// with working endpoints leads. A second makes no difference for that, also on a chain with faster
// blocks.
func (c *Core) startHeadWatcher(context.Context) (err error) {
	if c.cfg.Network == nil {
		return nil
	}
	c.headWatcher, err = chain.StartHeadWatcher(chain.HeadWatcherConfig{Tip: c.cfg.Source.Tip,
		Disconnected: c.cfg.Disconnected, Poll: max(c.cfg.Poll, time.Second)})
	return err
}

func (c *Core) stopHeadWatcher(context.Context) error {
	if c.headWatcher != nil {
		c.headWatcher.Stop()
	}
	return nil
}

func (c *Core) chainView() ledger.ChainView {
	height, disconnected := c.headWatcher.Seen()
	return ledger.ChainView{Height: height, Disconnected: disconnected}
}

func (c *Core) openLedger(context.Context) (err error) {
	cfg := ledger.Config{Dir: config.LedgerFolder(c.cfg.Data), Node: c.cfg.Node,
		Clock: c.cfg.Clock, Publish: c.cfg.Publish, Stores: c.cfg.Stores,
		Voters: c.cfg.Voters, Profile: c.cfg.Profile, Timing: c.cfg.Policy.Timing,
		SnapshotLogs: c.cfg.Policy.SnapshotLogs}
	if network := c.cfg.Network; network != nil {
		cfg.ChainView = c.chainView
		cfg.Transport, cfg.RPC = network.Ledger(), network.RPC()
		cfg.Bootstrap = c.cfg.First
	}
	c.ledger, err = ledger.Open(cfg)
	return err
}

func (c *Core) openStore(context.Context) (err error) {
	cfg := ciphertexts.Config{Path: filepath.Join(c.cfg.Data, "content.db"),
		Fetch: c.cfg.Fetch, Check: actors.HandleCheck(c.cfg.Chain, c.cfg.Gateway),
		Publish: c.cfg.Publish, Clock: c.cfg.Clock}
	if c.cfg.Network != nil {
		cfg.RPC, cfg.Others = c.cfg.Network.RPC(), c.others
	}
	c.store, err = ciphertexts.Open(cfg)
	return err
}

// ciphertextRatio is the share of ciphertexts that this node had stored, 0 before the first read.
func (c *Core) ciphertextRatio() float64 {
	stats := c.store.Stats()
	stored := stats.Memory + stats.Disk
	if stored == 0 {
		return 0
	}
	return float64(stored) / float64(stored+stats.Chain+stats.Node)
}

func (c *Core) startHost(context.Context) (err error) {
	cfg := actorhost.Config{Self: c.cfg.Node, Leader: c.Leader, Regions: c.cfg.Policy.Regions,
		Publish: c.cfg.Publish, Clock: c.cfg.Clock}
	if c.cfg.Network != nil {
		cfg.Messenger = c.cfg.Network.Messenger()
		c.serveAdminCalls()
	}
	c.system = cluster.NewSystem(c.cfg.Node)
	// By default, the actor library stops an actor at its eleventh panic within ten seconds. This
	// waits longer each time, so that an actor that always panics does not use up the CPU.
	c.root = actor.NewRootContext(c.system, nil).WithGuardian(
		actor.NewExponentialBackoffStrategy(10*time.Second, 10*time.Millisecond))
	cfg.System = c.system
	c.host, err = actorhost.New(cfg)
	return err
}

func (c *Core) stopHost(ctx context.Context) error {
	err := c.host.Stop(ctx)
	if c.aggregatorPID != nil {
		err = errors.Join(err, c.root.StopFuture(c.aggregatorPID).Wait())
	}
	c.system.Shutdown()
	return err
}

// createActors creates the actors of every node: aggregator, party proxies and requests.
func (c *Core) createActors(context.Context) (err error) {
	cfg := c.cfg
	c.aggregator, err = aggregator.New(aggregator.Config{Derive: cfg.Derive, Queued: cfg.Queued,
		Gateway: cfg.Gateway, Publish: cfg.Publish, Clock: cfg.Clock, Rand: cfg.Rand})
	if err != nil {
		return err
	}
	c.aggregatorPID = c.root.Spawn(c.aggregator.Props())
	c.monitor = kms.NewPartyMonitor(cfg.Keys.AllParties, cfg.Keys.AllEpochs)
	c.ledger.Subscribe(func(update any) { // until the ledger closes
		if _, changed := update.(messages.PartyTable); changed {
			c.updateParties()
		}
	})
	c.updateParties()
	proxies := kms.Config{Parties: cfg.Keys.AllParties, Client: cfg.Dial, Receipt: cfg.Receipt,
		Joint: func() bool { return allReadJoint(c.ledger.Members()) }, Router: c.host,
		Monitor: c.monitor, Publish: cfg.Publish, Clock: cfg.Clock, Rand: cfg.Rand}
	if err := c.host.Register(kms.Kind(proxies)); err != nil {
		return err
	}
	c.requests, err = request.New(request.Config{Router: c.host, Ciphertexts: c.store,
		Users: c.ledger, Keys: cfg.Keys, States: c.monitor.States,
		Able: c.able, Asking: cfg.Policy.Asking, Tally: cfg.Tally,
		Home: cfg.Region, Aggregator: c.aggregatorPID, Chain: cfg.Chain, Gateway: cfg.Gateway,
		Publish: cfg.Publish, Clock: cfg.Clock,
		KeepEvidence: evidenceFolder(filepath.Join(cfg.Data, "evidence")).Keep,
		KeepReceipt:  cfg.KeepReceipt})
	if err != nil {
		return err
	}
	if err := c.host.Register(c.requests.Kind()); err != nil {
		return err
	}
	return c.createUserDecryption()
}

// openTimeKeys lets the node make the keys of minutes.
func (c *Core) openTimeKeys(context.Context) (err error) {
	cfg := c.cfg
	if err := c.host.Register(c.requests.TimeKeyKind()); err != nil {
		return err
	}
	final := func(ctx context.Context) (uint64, error) { return cfg.Finality.Time(ctx, cfg.Source) }
	c.timeKeys, err = timekeys.Open(timekeys.Config{Path: filepath.Join(cfg.Data, "times.db"),
		Chain: cfg.Chain, Key: cfg.Keys.Key, FinalTime: final, Router: c.host, System: c.system,
		Clock: cfg.Clock})
	return err
}

// able returns how many parties can use their shares of a key: all, unless canaries say otherwise.
func (c *Core) able(key messages.KeyInfo) int {
	if !key.Kind.HasCanaries() {
		return key.Parties
	}
	return c.monitor.Able(key, c.cfg.Clock())
}

// updateParties passes the parties that have announced themselves to the key set. Calls are
// serialized, and each reads them when its turn comes, so that the newest are passed last.
func (c *Core) updateParties() {
	c.updating.Lock()
	defer c.updating.Unlock()
	c.cfg.Keys.SetParties(c.ledger.Parties())
}

// createUserDecryption creates the user-decryption service if the node can read the on-chain
// conditions of permits.
func (c *Core) createUserDecryption() (err error) {
	cfg := c.cfg
	if cfg.Permits == nil {
		return nil
	}
	serves := func(id messages.KeyID) bool { _, known := cfg.Keys.Key(id); return known }
	c.users, err = userdecrypt.New(userdecrypt.Config{Ledger: c.ledger,
		Chain:  permitChain{cfg.Permits, c.store},
		Router: c.host, ServesKey: serves, ChainID: cfg.Chain, Gateway: cfg.Gateway,
		Publish: cfg.Publish, Clock: cfg.Clock})
	if err != nil {
		return err
	}
	c.ledger.Subscribe(c.users.Handle) // until the ledger closes
	return c.host.Register(c.users.Kind())
}

// permitChain reads the conditions of permits on the chain. It finds the app in the registration of
// the ciphertext, which the request needs next.
type permitChain struct {
	userdecrypt.Chain
	ciphertexts *ciphertexts.Store
}

// findAppTime limits the search for an app. Without the app a permit is admitted all the same.
const findAppTime = 2 * time.Second

// UserAccess implements userdecrypt.Chain.
func (c permitChain) UserAccess(
	ctx context.Context, permit messages.AdmitUser, at messages.BlockRef,
) (messages.UserAccess, error) {
	access, err := c.Chain.UserAccess(ctx, permit, at)
	if err != nil || access.Refusal(permit.Handles, permit.User) != nil {
		return access, err
	}
	ctx, cancel := context.WithTimeout(ctx, findAppTime)
	defer cancel()
	if registered, err := c.ciphertexts.Fetch(ctx, permit.Handles[0], 0); err == nil {
		access.App = registered.App
	}
	return access, nil
}

// maxEvidence is how many files are kept for each party. One proves that it lies; more would only
// fill the disk.
const maxEvidence = 100

// evidenceFolder keeps proofs that a party signed an invalid share, for `gateway party verify`.
type evidenceFolder string

// Keep writes a proof and returns the path of its file. Above maxEvidence it writes none, and
// returns the folder.
func (f evidenceFolder) Keep(e evidence.Evidence) (string, error) {
	text, err := e.Encode()
	if err != nil {
		return "", err
	}
	if err := atomicfile.MakeFolder(string(f)); err != nil {
		return "", err
	}
	files, err := os.ReadDir(string(f))
	if err != nil {
		return "", err
	}
	party, kept := fmt.Sprintf("party-%d-", e.Party), 0
	for _, file := range files {
		if strings.HasPrefix(file.Name(), party) {
			kept++
		}
	}
	if kept >= maxEvidence {
		return string(f), nil
	}
	digest := e.Digest()
	path := filepath.Join(string(f), fmt.Sprintf("%s%x.json", party, digest[:8]))
	return path, atomicfile.Replace(path, text)
}
