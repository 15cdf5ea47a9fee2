package demo

import (
	"context"
	"crypto/rand"
	"encoding/hex"
	"errors"
	"fmt"
	"math/big"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/ethereum/go-ethereum/common"
	"github.com/ethereum/go-ethereum/crypto"
	"github.com/ethereum/go-ethereum/ethclient"

	"kmsgateway/bootstrap"
	"kmsgateway/bootstrap/config"
	"kmsgateway/bootstrap/devnet"
	"kmsgateway/bootstrap/keys"
	"kmsgateway/crypto/bls"
	"kmsgateway/crypto/threshold"
	"kmsgateway/messages"
)

// blockPeriod is the time between blocks. A request is final after one to two blocks.
const blockPeriod = time.Second

// stopTime bounds the time to stop everything.
const stopTime = 20 * time.Second

// inProcessNetwork is a chain, a gateway and its users in this process.
type inProcessNetwork struct {
	options Options
	started time.Time
	folder  string
	facts   *recorder
	log     *logRecorder // log of all processes; only for privateMessage

	chain  *devnet.Chain
	blocks *blockTimes
	forger *forgingProxy // only for the fault rpcLies

	dappClient
	dealing threshold.Dealing // only with Options.Dealer
	parties []*bootstrap.Party
	// operators are those of the parties that made the key; none with Options.Dealer
	operators []devnet.Operator
	killed    messages.PartyIndex // by killParty; 0 for none
	standby   *bootstrap.Party    // standby of party 1; only with Options.Standby
	node      *bootstrap.Node     // the first node, which holds the cluster's authority
	others    []*bootstrap.Node   // the other nodes

	bidders []*account
	senders []*account // the account that each node pays from

	voters   []*account // only for Ballot, like what follows
	tallyKey bls.Point
	// tallyKeyID is its name in the key log.
	tallyKeyID messages.KeyID
	stopLiar   func() // nil before haveAPartyLie
}

// dappClient is a user of a dApp: the contracts' addresses, the public key and an account.
type dappClient struct {
	gateway  common.Address
	registry common.Address
	tallies  common.Address // the contract that adds ballots
	alarms   common.Address // the contract that calls apps at a time
	notes    common.Address // the dApp that stores notes
	key      messages.KeyInfo
	feeRate  *big.Int // of the key, in wei per unit of gas; read by deployNotes
	user     *account // deploys contracts, writes notes and requests them
}

// startNetwork starts everything in order. If a step fails, it stops what has been started.
func startNetwork(ctx context.Context, options Options) (*inProcessNetwork, error) {
	n, err := startWithoutParties(ctx, options)
	if err != nil {
		return nil, err
	}
	return n, n.start(ctx, []startStep{
		{"start the parties", partyWork, n.startParties},
		{"make the key", userWork, n.makeKeys},
		{"deploy the dApp", userWork, n.deployNotes},
		{"inject the fault", userWork, n.injectFault},
	})
}

// startWithoutParties starts the chain, the contracts and the nodes.
func startWithoutParties(ctx context.Context, options Options) (*inProcessNetwork, error) {
	n := &inProcessNetwork{options: options, started: time.Now(), facts: &recorder{}}
	if options.Scenario == privateMessage { // the log is searched at the end
		n.log = &logRecorder{next: options.Log}
		n.options.Log, n.options.LogLevel = n.log, "debug"
	}
	return n, n.start(ctx, []startStep{
		{"make a folder", userWork, n.makeFolder},
		{"start the chain", chainWork, n.startChain},
		{"deal the key", userWork, n.deal},
		{"deploy the contracts", userWork, n.deploy},
		{"create the cluster", userWork, n.createCluster},
		{"start the nodes", nodeWork, n.startNodes},
	})
}

type startStep struct {
	name string
	work string // label of its CPU time
	do   func(context.Context) error
}

// start takes steps in order. After an error, it stops everything.
func (n *inProcessNetwork) start(ctx context.Context, steps []startStep) error {
	for _, step := range steps {
		if err := withLabel(ctx, step.work, step.do); err != nil {
			n.close()
			return fmt.Errorf("%s: %w", step.name, err)
		}
	}
	return nil
}

// close stops everything in reverse order.
func (n *inProcessNetwork) close() {
	ctx, cancel := context.WithTimeout(context.Background(), stopTime)
	defer cancel()
	var failures []error
	for _, node := range slices.Backward(n.nodes()) {
		failures = append(failures, node.Stop(ctx))
	}
	if n.stopLiar != nil {
		n.stopLiar()
	}
	for _, party := range n.parties {
		failures = append(failures, party.Stop(ctx))
	}
	if n.standby != nil {
		failures = append(failures, n.standby.Stop(ctx))
	}
	if n.forger != nil {
		failures = append(failures, n.forger.server.Close())
	}
	if n.chain != nil {
		failures = append(failures, n.chain.Close())
	}
	if n.blocks != nil {
		<-n.blocks.done
		n.user.client.Close()
	}
	if n.folder != "" {
		failures = append(failures, os.RemoveAll(n.folder))
	}
	if err := errors.Join(failures...); err != nil {
		n.logf("stop: %v", err)
	}
}

func (n *inProcessNetwork) makeFolder(context.Context) (err error) {
	n.folder, err = os.MkdirTemp("", "gateway-demo-")
	return err
}

func (n *inProcessNetwork) startChain(ctx context.Context) error {
	var accounts []*account
	own := 4 + n.options.Nodes
	voters := 0
	if n.options.Scenario == Ballot {
		voters = voterCount
	}
	for range own + voters {
		a, err := newAccount()
		if err != nil {
			return err
		}
		accounts = append(accounts, a)
	}
	n.user, n.bidders, n.senders = accounts[0], accounts[1:4], accounts[4:own]
	n.voters = accounts[own:]
	var funded []common.Address
	for _, a := range accounts {
		funded = append(funded, a.address)
	}
	var err error
	if n.chain, err = devnet.StartChain(blockPeriod, funded...); err != nil {
		return err
	}
	client, err := ethclient.DialContext(ctx, n.chain.URL())
	if err != nil {
		return err
	}
	for _, a := range accounts {
		a.client = client
	}
	n.blocks = recordBlockTimes(n.chain)
	n.logf("an EVM chain runs in this process: one block per second, final after one confirmation")
	return nil
}

func (n *inProcessNetwork) path(name string) string { return filepath.Join(n.folder, name) }

func (n *inProcessNetwork) regionNames() []string {
	var out []string
	for i := range min(len(devnet.Regions), n.options.Parties) {
		out = append(out, string(devnet.Regions[i]))
	}
	return out
}

// startParties starts each party with its own certificate, key share, listener and chain client. It
// tells the nodes its address.
func (n *inProcessNetwork) startParties(ctx context.Context) error {
	for range n.options.Parties {
		if err := n.startParty(ctx); err != nil {
			return err
		}
	}
	if n.options.Standby {
		if err := n.startStandby(ctx, true); err != nil {
			return fmt.Errorf("standby of %s: %w", devnet.PartyName(1), err)
		}
	}
	announced := func() bool { return n.facts.count(messages.FactPartyAnnounced) >= len(n.parties) }
	if err := devnet.WaitFor(ctx, pollInterval, announced); err != nil {
		return err
	}
	n.logf("%s up in %v, each with its own certificate, listener and view of the chain",
		plural(len(n.parties), "KMS party", "KMS parties"), n.regionNames())
	if !bls.ConstantTime {
		n.logf("built without cgo: parties sign with the blinded library, not the constant-time one")
	}
	return nil
}

// injectFault begins the faults that last from the start.
func (n *inProcessNetwork) injectFault(context.Context) error {
	switch n.options.Fault {
	case partyDown:
		n.parties[0].Kill()
		n.logf("fault: party 1, the nearest, is not running")
	case rpcLies:
		n.forger.forges.Store(true)
		n.logf("fault: party 1's chain endpoint forges blocks")
	}
	return nil
}

// startParty starts the next party.
func (n *inProcessNetwork) startParty(ctx context.Context) error {
	cfg, err := n.joinParty(ctx, len(n.parties)+1)
	if err != nil {
		return err
	}
	party, err := bootstrap.StartParty(ctx, n.env(), cfg)
	if err != nil {
		return fmt.Errorf("%s: %w", cfg.Name(), err)
	}
	n.parties = append(n.parties, party)
	return nil
}

// joinParty joins a party to the cluster and returns its configuration.
func (n *inProcessNetwork) joinParty(ctx context.Context, index int) (config.PartyConfig, error) {
	if err := n.join(ctx, n.node.JoinAddr(), messages.RoleParty, devnet.PartyName(index)); err != nil {
		return config.PartyConfig{}, err
	}
	return n.partyConfig(index)
}

// partyConfig configures the party with an index, from 1 on.
func (n *inProcessNetwork) partyConfig(index int) (config.PartyConfig, error) {
	cfg := n.deployment().Party(index, regionOf(index), "127.0.0.1:0", "127.0.0.1:0")
	cfg.Join.Servers = []string{n.node.JoinAddr()}
	if n.options.Fault == rpcLies && index == 1 {
		url, err := n.startForgingProxy()
		if err != nil {
			return config.PartyConfig{}, err
		}
		cfg.Chain.Endpoints[0].URL = url
	}
	return cfg, nil
}

// startStandby starts a second address of party 1 in the second region, with the same share and
// identity and its own data folder. With standby false it is the active address.
func (n *inProcessNetwork) startStandby(ctx context.Context, standby bool) error {
	cfg, err := n.partyConfig(1)
	if err != nil {
		return err
	}
	cfg.Party.Region, cfg.Party.Standby = string(devnet.Regions[1]), standby
	cfg.Party.Data = n.path("party-1-standby")
	cfg.Custody.Folder = n.path("keys-standby")
	if n.standby != nil {
		cfg.Party.Listen = n.standby.Addr()
	} else if err := copyShares(keys.Custody(n.path("keys"), 1).Folder,
		cfg.Custody.Folder); err != nil {
		return err
	}
	n.standby, err = bootstrap.StartParty(ctx, n.env(), cfg)
	return err
}

// copyShares copies encrypted shares; the copies are readable by this user only.
func copyShares(from, to string) error {
	files, err := os.ReadDir(from)
	if err != nil {
		return err
	}
	if err := os.Mkdir(to, 0o700); err != nil {
		return err
	}
	for _, file := range files {
		sealed, err := os.ReadFile(filepath.Join(from, file.Name()))
		if err != nil {
			return err
		}
		if err := os.WriteFile(filepath.Join(to, file.Name()), sealed, 0o600); err != nil {
			return err
		}
	}
	return nil
}

// writeKey writes an account's key to a file that only this user can read, and returns the path.
func (n *inProcessNetwork) writeKey(name string, owner *account) (string, error) {
	path := n.path(name + ".key")
	text := hex.EncodeToString(crypto.FromECDSA(owner.key))
	return path, os.WriteFile(path, []byte(text), 0o600)
}

func (n *inProcessNetwork) env() bootstrap.Env {
	return bootstrap.Env{Clock: time.Now, Rand: rand.Reader, Log: n.options.Log,
		Spans: n.options.Spans, Version: "demo",
		Relay: func(_ context.Context, fact messages.Fact) { n.facts.add(fact) }}
}

// deployment is what the configurations of all nodes and parties have in common.
func (n *inProcessNetwork) deployment() devnet.Deployment {
	return devnet.Deployment{Folder: n.folder, Chain: devnet.ChainID, ChainURL: n.chain.URL(),
		ChainWS: "ws" + strings.TrimPrefix(n.chain.URL(), "http"), Finality: devnet.Finality,
		Operator: "demo", Dealt: n.options.Dealer, Gateway: n.gateway.Hex(),
		Registry: n.registry.Hex(), Tally: n.tallies.Hex(), Alarm: n.alarms.Hex(),
		LogLevel: n.options.LogLevel}
}

// regionOf returns the region of the node or party with an index, from 1 on.
func regionOf(index int) string { return string(devnet.Regions[(index-1)%len(devnet.Regions)]) }
