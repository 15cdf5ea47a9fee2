package simulator

import (
	"context"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/asynkron/protoactor-go/actor"
	"github.com/hashicorp/raft"

	"kmsgateway/actors"
	"kmsgateway/actors/chain/chaintest"
	"kmsgateway/bootstrap"
	"kmsgateway/bootstrap/keys"
	"kmsgateway/cluster"
	"kmsgateway/cluster/membership"
	"kmsgateway/crypto/threshold"
	"kmsgateway/crypto/vetkd"
	"kmsgateway/messages"
)

const (
	// readyTimeout bounds the time until every node is a member and the ledger has all its voters.
	readyTimeout = 2 * time.Minute
	// stopTimeout bounds a graceful stop.
	stopTimeout = 20 * time.Second
	// leakTime is how long goroutines of libraries may run after a stop: protoactor's dead letter
	// throttle for two seconds, a memberlist probe for eight of its intervals.
	leakTime = 10 * time.Second
	// pollEvery is the interval at which ledgers are recorded and conditions checked.
	pollEvery = 250 * time.Millisecond
	// maxInputs limits how many ciphertexts are made; requests use them in turns.
	maxInputs = 16
	// plaintextSize is the size of their plaintexts, in bytes.
	plaintextSize = 32
)

// simulation is a cluster with its parties and its chain, in one testing/synctest bubble.
type simulation struct {
	seed     uint64
	plan     Plan
	dir      string
	entropy  io.Reader  // for keys, nodes and parties
	random   *rand.Rand // for the targets of faults
	network  *Network
	system   *actor.ActorSystem // of all parties
	contract *contract
	chain    *chaintest.Chain
	handles  []messages.Handle
	numbers  []messages.Handle // that the app has drawn
	user     user              // owns the handles
	key      messages.KeyInfo  // in its first epoch
	derive   *bootstrap.Derivations
	keyring  *membership.Keyring
	history  *recorder

	nodes     []*node
	parties   []*Party
	endpoints map[string]*endpoint // by the host that calls them
	regions   map[string]messages.Region
	drives    map[string]*drive // by host; none unless the plan is on files

	registered  atomic.Pointer[[]actors.RegisteredKey] // that the parties have made
	handovers   atomic.Int32                           // that are planned or in progress
	readers     atomic.Int32                           // who wait for a time key
	blocksAhead atomic.Int64                           // nanoseconds that block times are ahead
	agreed      atomic.Bool                            // operators hand a key over

	chainFaults faultSet[chainFault]
	applying    sync.Mutex // held while the chain is configured for its faults

	holding sync.Mutex
	holds   map[string]int // guarded by holding; faults that keep a host down

	ctx    context.Context
	cancel context.CancelFunc
	work   sync.WaitGroup
}

// lockedReader makes a reader safe for concurrent use.
type lockedReader struct {
	mu   sync.Mutex
	from *rand.ChaCha8 // guarded by mu
}

// Read implements io.Reader.
func (r *lockedReader) Read(into []byte) (int, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.from.Read(into)
}

// New returns a simulation in which only the chain runs. dir is for the files that are not
// simulated. It must be called in a synctest bubble.
func New(dir string, seed uint64, plan Plan) (*simulation, error) {
	if err := plan.Validate(); err != nil {
		return nil, err
	}
	if plan.Load.Minutes > 0 {
		awaitFirstTime(seed)
	}
	var key [32]byte
	for i := range key {
		key[i] = byte(seed >> (8 * (i % 8)))
	}
	s := &simulation{seed: seed, plan: plan.Shifted(seed), dir: dir,
		entropy: &lockedReader{from: rand.NewChaCha8(key)},
		random:  rand.New(rand.NewPCG(seed, seed)),
		history: &recorder{dir: dir, votes: map[messages.Hash]vote{},
			logs: map[uint64]raft.Log{}},
		endpoints: map[string]*endpoint{}, regions: map[string]messages.Region{},
		holds: map[string]int{}, drives: map[string]*drive{}}
	s.registered.Store(new([]actors.RegisteredKey))
	s.ctx, s.cancel = context.WithCancel(context.Background())
	s.network, s.system = newNetwork(seed, s.link), cluster.NewSystem("parties")
	var err error
	if s.derive, err = bootstrap.NewDerivations(); err != nil {
		return nil, err
	}
	gossip := make([]byte, membership.GossipKeySize)
	if _, err = s.entropy.Read(gossip); err == nil {
		s.keyring, err = membership.NewKeyring(gossip)
	}
	if err == nil {
		err = s.build()
	}
	if err == nil && plan.onFiles() {
		err = s.followFiles()
	}
	if err != nil {
		s.shutdown()
		return nil, err
	}
	return s, nil
}

// link returns the healthy link between two hosts.
func (s *simulation) link(from, to string) Link {
	return s.plan.Topology.Between(s.regions[from], s.regions[to])
}

// endpointOf names the chain endpoint that a host calls.
func endpointOf(host string) string { return "rpc-" + host }

// build makes chain, parties, nodes and, with a dealer, the key.
func (s *simulation) build() error {
	t := s.plan.Topology
	s.contract = &contract{address: messages.Address{0x6a},
		registered: map[messages.Handle]messages.Registered{}}
	shares := make([]*threshold.KeyShare, len(t.Parties))
	if s.plan.Keys.Members == 0 {
		if err := s.deal(shares); err != nil {
			return err
		}
	}
	s.chain = s.newChain("")
	for i, region := range t.Parties {
		index := messages.PartyIndex(i + 1)
		s.addHost(PartyName(index), region)
		p, err := newParty(s, messages.PartyInfo{Index: index, Region: region,
			Endpoints: []string{PartyName(index)}, Name: PartyName(index)}, shares[i])
		if err != nil {
			return fmt.Errorf("make %s: %w", PartyName(index), err)
		}
		s.parties = append(s.parties, p)
	}
	for i, plan := range t.Nodes {
		s.addHost(plan.Name, plan.Region)
		node, err := newNode(s, plan, i)
		if err != nil {
			return err
		}
		s.nodes = append(s.nodes, node)
	}
	s.work.Go(s.mine)
	return nil
}

// deal has a dealer make the key, and a share for each party.
func (s *simulation) deal(shares []*threshold.KeyShare) error {
	dealing, err := threshold.Dealer{Name: "simulation"}.Deal(s.entropy, s.plan.Topology.Threshold,
		len(shares))
	if err != nil {
		return fmt.Errorf("deal the key: %w", err)
	}
	for i := range shares {
		shares[i] = &dealing.Shares[i]
	}
	s.key = keys.KeyInfoOf(keyID, 1, dealing.Committee)
	s.contract.master = dealing.Committee.Master()
	return s.register()
}

// partyInfos returns how nodes reach the parties.
func (s *simulation) partyInfos() (infos []messages.PartyInfo) {
	for _, p := range s.parties {
		infos = append(infos, p.info)
	}
	return infos
}

// addHost puts a host and its chain endpoint into a region.
func (s *simulation) addHost(host string, region messages.Region) {
	s.regions[host], s.regions[endpointOf(host)] = region, region
	foreign := s.newChain(endpointOf(host))
	s.endpoints[host], _ = serveChain(s.network, endpointOf(host), s.chain, foreign)
}

// register encrypts and registers the ciphertexts that requests use, and draws their numbers.
func (s *simulation) register() error {
	derived, err := vetkd.DerivePurpose(s.contract.master, vetkd.PurposeDecrypt,
		vetkd.NewAppID(uint64(ChainID), app))
	if err != nil {
		return fmt.Errorf("derive the app's key: %w", err)
	}
	if s.user, err = newUser(s.entropy); err != nil {
		return err
	}
	owner, load := s.user.address, s.plan.Load
	for n := range min(maxInputs, max(load.Requests*max(1, load.Handles), s.plan.Permits)) {
		salt := messages.Hash{byte(n + 1)}
		id := vetkd.Input{ChainID: uint64(ChainID), Gateway: s.contract.address,
			App: app, Owner: owner, Salt: salt}.ID()
		var seed vetkd.Seed
		plaintext := make([]byte, plaintextSize)
		if _, err := s.entropy.Read(seed[:]); err != nil {
			return err
		}
		if _, err := s.entropy.Read(plaintext); err != nil {
			return err
		}
		sealed, err := vetkd.Encrypt(derived.Key(), id[:], seed, plaintext)
		if err != nil {
			return fmt.Errorf("encrypt input %d: %w", n, err)
		}
		handle := messages.Handle(vetkd.HandleOf(id, s.key.Key, sealed))
		s.contract.registered[handle] = messages.Registered{Handle: handle, App: app, Owner: owner,
			Salt: salt, Key: s.key.Key, Ciphertext: sealed.Bytes()}
		s.handles = append(s.handles, handle)
	}
	s.draw()
	return nil
}

// client returns a process's client of its chain endpoint.
func (s *simulation) client(process *Process, final messages.Height) *client {
	return &client{process: process, host: endpointOf(process.name),
		endpoint: s.endpoints[process.name], contract: s.contract, final: final}
}

// mine makes the blocks. They are at least a second apart, which is the unit of their times.
func (s *simulation) mine() {
	random := stream(s.seed, "blocks")
	for s.sleep(draw(s.plan.Draws.Blocks, random, time.Second, s.plan.Chain.period())) {
		s.chain.Mine(1)
	}
}

// recordError records an error of the simulator itself.
func (s *simulation) recordError(err error) {
	if err == nil {
		return
	}
	s.history.mu.Lock()
	defer s.history.mu.Unlock()
	s.history.errors = append(s.history.errors, err.Error())
}

// Start starts parties and nodes. It returns when every node is a member and the ledger has all its
// voters.
func (s *simulation) Start() error {
	for _, p := range s.parties {
		if err := p.Start(); err != nil {
			return err
		}
	}
	for _, n := range s.nodes {
		if err := n.Start(); err != nil {
			return err
		}
	}
	voters := s.plan.Topology.Voters
	if voters == 0 {
		voters = 3
	}
	voters = min(voters, len(s.nodes))
	ready := s.waitUntil(readyTimeout, func() bool {
		return s.leader() != nil &&
			!slices.ContainsFunc(s.nodes, func(n *node) bool { return !n.ready(voters) })
	})
	if !ready {
		return errors.New("the cluster is not ready: " + s.status())
	}
	if s.plan.Keys.Members > 0 {
		return s.makeKeys()
	}
	return nil
}

// status describes every running node, for errors.
func (s *simulation) status() (text string) {
	for _, n := range s.nodes {
		text += n.plan.Name
		if p := n.process(); p != nil {
			text += fmt.Sprintf(" %+v %+v", p.core.Ledger().Servers(), p.core.Health())
		}
		text += "; "
	}
	return text
}

// waitUntil polls a condition and records the ledgers. It returns false after a timeout.
func (s *simulation) waitUntil(timeout time.Duration, condition func() bool) bool {
	polls := time.NewTicker(pollEvery)
	defer polls.Stop()
	late := time.NewTimer(timeout)
	defer late.Stop()
	for {
		for _, n := range s.nodes {
			n.recordLedger()
		}
		if condition() {
			return true
		}
		select {
		case <-polls.C:
		case <-late.C:
			return false
		}
	}
}

// leader returns the node that leads, nil without a leader.
func (s *simulation) leader() *node {
	for _, n := range s.nodes {
		if n.leads() {
			return n
		}
	}
	return nil
}

// Close stops everything. Faults end first, so that none of them restarts a host.
func (s *simulation) Close() {
	s.cancel()
	s.work.Wait()
	for _, n := range s.nodes {
		s.recordError(n.Crash())
	}
	for _, p := range s.parties {
		s.recordError(p.Stop())
	}
	s.shutdown()
}

// shutdown stops what New started.
func (s *simulation) shutdown() {
	s.cancel()
	s.work.Wait()
	s.system.Shutdown()
	s.derive.Close()
	for _, d := range s.drives {
		_ = hookSyncs(nil) // there are drives only if it works
		d.files.close()
	}
	time.Sleep(leakTime)
}
