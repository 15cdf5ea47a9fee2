package bootstrap

import (
	"context"
	"errors"
	"slices"
	"sync/atomic"

	"kmsgateway/actors/audit/mirror"
	"kmsgateway/actors/ceremony"
	"kmsgateway/actors/ceremony/keylog"
	"kmsgateway/actors/ethereum"
	"kmsgateway/actors/kms"
	"kmsgateway/actors/kms/remote"
	"kmsgateway/bootstrap/admin"
	"kmsgateway/bootstrap/api"
	"kmsgateway/bootstrap/chainclient"
	"kmsgateway/bootstrap/config"
	"kmsgateway/bootstrap/console/live"
	"kmsgateway/bootstrap/keys"
	"kmsgateway/bootstrap/progress"
	"kmsgateway/bootstrap/sender"
	"kmsgateway/bootstrap/telemetry"
	"kmsgateway/cluster"
	"kmsgateway/cluster/ledger"
	"kmsgateway/cluster/membership"
	"kmsgateway/cluster/pki"
	"kmsgateway/cluster/sharedcache"
	"kmsgateway/messages"
)

// Node is a running node of the cluster.
type Node struct {
	cfg       config.NodeConfig
	identity  *pki.Identity
	keySet    *ceremony.KeySet
	telemetry *telemetry.Process
	derive    *Derivations
	shared    *sharedcache.Cache // nil without cache.redis
	chain     *ethereum.Client
	monitor   *chainclient.Monitor
	account   *sender.Account
	network   cluster.Network     // nil for a single node
	keyring   *membership.Keyring // nil for a single node
	core      *Core
	ledger    atomic.Pointer[ledger.Ledger] // nil until the core has started
	renewer   certRenewer
	joins     atomic.Pointer[pki.JoinService] // nil for a single node without join.listen

	keyLog       *ceremony.Watch
	entries      atomic.Pointer[keylog.Follower] // nil until the chain has been read
	partyClients *partyClients
	mirror       *mirror.Mirror

	stopCosigning func()

	public    *progress.Requests
	api       *api.Server
	stopSync  func() // of revocations; nil for a single node
	admin     adminEndpoint
	adminKeys []admin.Key
	lifecycle lifecycle
}

// StartNode starts the parts of a node in order.
func StartNode(ctx context.Context, env Env, cfg config.NodeConfig) (*Node, error) {
	n := &Node{cfg: cfg, admin: newAdminEndpoint(cfg.Node.Name, env)}
	err := n.lifecycle.start(ctx, []part{
		{"folder", func(context.Context) error { return n.admin.claim(cfg.Node.Data) }, n.admin.leave},
		{"identity", func(context.Context) error { return n.loadIdentity(env) }, nil},
		{"telemetry", func(ctx context.Context) error { return n.startTelemetry(ctx, env) },
			func(ctx context.Context) error { return n.telemetry.Stop(ctx) }},
		{"membership", func(ctx context.Context) error { return n.startRenewal(ctx, env) },
			n.renewer.stop},
		{"caches", n.createCaches, n.closeCaches},
		{"chain client", func(ctx context.Context) error { return n.dial(ctx, env) },
			func(context.Context) error { return n.chain.Close() }},
		{"network", func(context.Context) error { return n.openNetwork(env) }, n.closeNetwork},
		{"keys", func(ctx context.Context) error { return n.followKeys(ctx, env) }, n.stopFollowing},
		{"audit logs", func(context.Context) error { n.startMirror(env.Clock); return nil },
			func(context.Context) error { return n.mirror.Stop() }},
		{"core", func(ctx context.Context) error { return n.startCore(ctx, env) },
			func(ctx context.Context) error { return n.core.Stop(ctx) }},
		{"revocations", func(context.Context) error { return n.syncRevocations(env) },
			func(context.Context) error {
				if n.stopSync != nil {
					n.stopSync()
				}
				return nil
			}},
		{"join service", func(ctx context.Context) error { return n.startJoinService(ctx, env) },
			n.stopJoinService},
		{"console", n.startConsole, n.admin.unwatch},
		{"HTTP API", n.startAPI,
			func(ctx context.Context) error { return n.api.Stop(ctx) }},
		{"admin API", func(context.Context) error { return n.startAdmin(env) }, n.admin.close},
		{"chain monitor", func(ctx context.Context) error { return n.monitor.Start(ctx) },
			func(ctx context.Context) error { return n.monitor.Stop(ctx) }},
	})
	if err != nil {
		return nil, err
	}
	return n, nil
}

// Addr returns the node's HTTP address.
func (n *Node) Addr() string { return n.api.Addr() }

// AdminAddr returns the node's HTTP address for operators.
func (n *Node) AdminAddr() string { return n.api.AdminAddr() }

// ClusterAddr returns the address for other nodes, "" for a single node.
func (n *Node) ClusterAddr() string {
	if n.network == nil {
		return ""
	}
	address, _ := n.network.Addresses()
	return address
}

// Leader returns the name of the leader, "" if this node knows none.
func (n *Node) Leader() string { return n.core.Leader() }

// Joined is closed when the node is a member of its cluster. A single node joins at once.
func (n *Node) Joined() <-chan struct{} { return n.core.Joined() }

// Ready is closed when the node can use its chain. Until then it is alive but not ready.
func (n *Node) Ready() <-chan struct{} { return n.monitor.Ready() }

// Failed is closed when the node cannot continue and must be stopped. Err returns the reason.
func (n *Node) Failed() <-chan struct{} { return n.core.Failed() }

// Err returns why the node cannot continue, nil while it can.
func (n *Node) Err() error { return n.core.Err() }

// Reload applies the log level of a changed configuration. All other changes need a restart. An
// invalid configuration is logged and ignored.
func (n *Node) Reload(path string) {
	cfg, err := config.LoadNode(path)
	n.telemetry.Reload(cfg.Log, err)
	n.telemetry.ReopenAudit()
}

// Stop drains the node within ctx and stops it. A second call does nothing.
func (n *Node) Stop(ctx context.Context) error { return n.lifecycle.stop(ctx) }

// Kill stops the node as a crash does: connections break, and nothing is drained or transferred.
func (n *Node) Kill() error {
	var closed error
	if n.network != nil {
		closed = n.network.Close()
	}
	n.core.killed = true
	ctx, cancel := context.WithCancel(context.Background())
	cancel()
	return errors.Join(closed, n.lifecycle.stop(ctx))
}

func (n *Node) loadIdentity(env Env) (err error) {
	tls := n.cfg.TLS
	if n.identity, err = pki.LoadIdentity(tls.CA, tls.Certificate, tls.Key, env.Clock); err != nil {
		return err
	}
	var infos []messages.KeyInfo
	for _, path := range n.cfg.Keys {
		key, err := keys.ReadPublicKey(path)
		if err != nil {
			return err
		}
		infos = append(infos, key)
	}
	var listed []messages.PartyInfo
	for _, party := range n.cfg.Parties {
		listed = append(listed, messages.PartyInfo{Index: messages.PartyIndex(party.Index),
			Region: messages.Region(party.Region), Endpoints: party.Endpoints, Name: party.Name})
	}
	if n.keySet, err = ceremony.NewKeySet(infos, listed); err != nil {
		return err
	}
	n.adminKeys, err = adminKeys(infos, n.cfg.Keys)
	return err
}

func (n *Node) startConsole(context.Context) error {
	n.account.Funds(n.admin.clock()) // read for the first document
	n.admin.watch(live.Config{Process: nodeOperator{&n.admin, n}, Members: n.core.members,
		Logs: n.auditLogs, Votes: n.openVotes}, n.identity)
	return nil
}

func (n *Node) startAdmin(env Env) error {
	n.serveProgram()
	return n.admin.open(nodeOperator{&n.admin, n}, n.telemetry.Publish,
		env.Clock)
}

// Drained is closed when an operator requests a drain. The caller of StartNode then stops the node.
func (n *Node) Drained() <-chan struct{} { return n.admin.drained }

func (n *Node) startTelemetry(ctx context.Context, env Env) (err error) {
	n.telemetry, err = telemetry.Start(ctx, telemetry.Config{Name: n.cfg.Node.Name, Build: env.Version,
		Folder: n.cfg.Node.Data, Log: n.cfg.Log, Traces: n.cfg.Telemetry, Out: env.Log,
		Spans: env.Spans, Relay: n.admin.timeline.Relay(env.Relay)})
	return err
}

// unseal calls open, which reads a key of the node that may be sealed. While that cannot be opened,
// the process waits, and says for what.
func (n *Node) unseal(ctx context.Context, env Env, open func() error) error {
	own := n.cfg.Node
	sealed := sealedProcess{adminEndpoint: &n.admin, role: messages.RoleNode, listen: own.HTTP,
		telemetry: n.telemetry, clock: env.Clock,
		operators: n.operators(func() any {
			return NodeStatus{Node: own.Name, Region: own.Region, Version: env.Version,
				Chain: n.cfg.Chain.ID}
		}),
		about: admin.Status{Kind: admin.KindNode, Name: own.Name, Region: own.Region,
			Chain: n.cfg.Chain.ID, Certificate: adminCertificate(n.identity, n.renewer.standing())}}
	return sealed.await(ctx, open)
}

func (n *Node) createCaches(context.Context) (err error) {
	if n.derive, err = NewDerivations(); err != nil || n.cfg.Cache.Redis == "" {
		return err
	}
	if n.shared, err = sharedcache.Open(n.cfg.Cache.Redis); err != nil {
		n.derive.Close()
	}
	return err
}

func (n *Node) closeCaches(context.Context) error {
	n.derive.Close()
	if n.shared == nil {
		return nil
	}
	return n.shared.Close()
}

// dial connects to the chain and checks that the registry knows the configured keys. If the chain
// cannot be reached, the monitor tries again while the other parts of the node run: the node votes,
// and serves its operator.
func (n *Node) dial(ctx context.Context, env Env) error {
	var key ethereum.SenderKey
	err := n.unseal(ctx, env, func() (err error) {
		if key, err = ethereum.ReadSenderKey(n.cfg.Sender.KeyFile); err != nil {
			err = messages.BadFile("sender.key_file", err)
		}
		return err
	})
	if err != nil {
		return err
	}
	n.monitor = &chainclient.Monitor{Ledger: n.finalBlocks,
		Fail: func(cause error) { n.core.fail(cause) },
		Check: func(ctx context.Context, client *ethereum.Client) error {
			return keys.CheckRegistered(ctx, client, n.keySet.Keys())
		}}
	if n.shared != nil {
		n.monitor.Shared = n.shared
	}
	n.chain, err = n.monitor.Open(ctx, n.cfg.Chain, env.Clock, n.telemetry)
	if err != nil {
		return err
	}
	n.account = sender.NewAccount(n.chain, key, n.cfg.Sender.KeyFile)
	return nil
}

// finalBlocks returns final blocks that the ledger knows, none before the core has started.
func (n *Node) finalBlocks() []messages.BlockRef {
	if known := n.ledger.Load(); known != nil {
		return known.FinalBlocks()
	}
	return nil
}

// startCore starts the core with this node's files, chain client and network.
func (n *Node) startCore(ctx context.Context, env Env) error {
	gateway, _, err := n.cfg.Chain.Contracts()
	if err != nil {
		return err
	}
	finality, err := n.cfg.Chain.FinalityRule()
	if err != nil {
		return err
	}
	section := n.cfg.Cluster
	n.core, err = StartCore(ctx, CoreConfig{Node: n.cfg.Node.Name,
		Region: messages.Region(n.cfg.Node.Region), Data: n.cfg.Node.Data,
		Chain: messages.ChainID(n.cfg.Chain.ID), Gateway: gateway, Finality: finality,
		Start: messages.Height(n.cfg.Chain.Start), Poll: n.cfg.Chain.Poll,
		Source: n.chain, Follow: n.chain.Follow, TxSender: n.account.TxSender(),
		Fetch: n.chain.Registration, Receipt: n.receipts().Proof, Tally: n.tallyReader(),
		Optional: n.cfg.Chain.Optional(),
		Permits:  n.chain, MaxPrice: n.cfg.Sender.MaxGasPrice * weiInGwei,
		Disconnected: n.chain.Disconnected, Keys: n.keySet, Dial: n.partyClient(env), Derive: n.derive,
		Relay: n.relayConfig(), KeepReceipt: n.mirror.KeepReceipt,
		Network: n.network, Keyring: n.keyring, First: section.First, Seeds: n.seedNames(),
		Voters: section.Voters, Profile: ledger.Profile(section.Profile),
		Publish: n.telemetry.Publish, Clock: env.Clock, Rand: env.Rand, Queued: env.Queued})
	if err != nil {
		return err
	}
	n.ledger.Store(n.core.ledger)
	n.core.ledger.Subscribe(func(update any) { // until the ledger closes
		if _, parties := update.(messages.PartyTable); parties {
			n.keyLog.Wake() // a party may have announced the account of a member
		}
	})
	ratios := n.derive.ratios()
	ratios["ciphertexts"] = n.core.ciphertextRatio
	if n.shared != nil {
		ratios["shared"] = n.shared.HitRatio
	}
	return n.telemetry.WatchRatios(ratios)
}

// partyClient connects to a party over mutual TLS and checks name and role in its certificate.
func (n *Node) partyClient(env Env) kms.Dial {
	return func(party messages.PartyInfo) (kms.Client, error) {
		return remote.Dial(remote.Config{Party: party,
			TLS:     n.identity.ClientTLS(party.Name, messages.RoleParty),
			Publish: n.telemetry.Publish, Clock: env.Clock})
	}
}

// Health returns the health of every component.
func (n *Node) Health() []messages.Health {
	components := []messages.Health{n.monitor.Health(), n.keyLog.Health(), n.mirror.Health()}
	if n.shared != nil {
		components = append(components, n.shared.Health())
	}
	return slices.Concat(components, n.core.Health(), n.trustHealth())
}

const weiInGwei = 1_000_000_000
