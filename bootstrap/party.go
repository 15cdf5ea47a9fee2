package bootstrap

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"slices"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/health"
	healthpb "google.golang.org/grpc/health/grpc_health_v1"
	"google.golang.org/grpc/keepalive"

	"kmsgateway/actors/audit"
	"kmsgateway/actors/ceremony"
	"kmsgateway/actors/ethereum"
	"kmsgateway/actors/party"
	"kmsgateway/actors/party/vault"
	"kmsgateway/bootstrap/admin"
	"kmsgateway/bootstrap/api"
	"kmsgateway/bootstrap/chainclient"
	"kmsgateway/bootstrap/config"
	"kmsgateway/bootstrap/console/live"
	"kmsgateway/bootstrap/keys"
	"kmsgateway/bootstrap/telemetry"
	"kmsgateway/bootstrap/upgrade/program"
	"kmsgateway/cluster"
	"kmsgateway/cluster/pki"
	"kmsgateway/messages"
	"kmsgateway/messages/atomicfile"
)

// nodeConnectionAge is the maximum age of a node's connection. Certificates last 24 h and are
// renewed after 16 h, so that no connection outlives the certificate that it was opened with.
const nodeConnectionAge = time.Hour

// Party is a running KMS party.
type Party struct {
	cfg       config.PartyConfig
	identity  *pki.Identity
	telemetry *telemetry.Process
	keys      []messages.KeyInfo
	derive    *Derivations
	chain     *ethereum.Client
	monitor   *chainclient.Monitor
	renewer   certRenewer
	vault     *vault.Vault // the party closes it
	party     *party.Party
	member    *keys.Member // of key ceremonies
	keyLog    *ceremony.Watch
	listener  net.Listener
	server    *grpc.Server
	api       *api.Server
	admin     adminEndpoint
	adminKeys []admin.Key
	lifecycle lifecycle
	*failure
}

// StartParty starts the parts of a party in order.
func StartParty(ctx context.Context, env Env, cfg config.PartyConfig) (*Party, error) {
	p := &Party{cfg: cfg, admin: newAdminEndpoint(cfg.Name(), env), failure: newFailure()}
	err := p.lifecycle.start(ctx, []part{
		{"folder", func(context.Context) error { return p.admin.claim(cfg.Party.Data) }, p.admin.leave},
		{"identity", func(context.Context) error { return p.loadIdentity(env) }, nil},
		{"telemetry", func(ctx context.Context) error { return p.startTelemetry(ctx, env) },
			func(ctx context.Context) error { return p.telemetry.Stop(ctx) }},
		{"membership", func(context.Context) error {
			return p.renewer.start(pki.RenewalConfig{Identity: p.identity, Files: cfg.TLS,
				Publish: p.telemetry.Publish, Clock: env.Clock,
				Addresses: func() []string { return cfg.Join.Servers }})
		}, p.renewer.stop},
		{"caches", p.createCaches, func(context.Context) error { p.derive.Close(); return nil }},
		{"chain client", func(ctx context.Context) error { return p.dial(ctx, env) },
			func(context.Context) error { return p.chain.Close() }},
		{"custody", func(ctx context.Context) error { return p.unseal(ctx, env) }, nil},
		{"party", func(context.Context) error { return p.open(env) }, func(ctx context.Context) error {
			return p.party.Close(ctx)
		}},
		{"key ceremonies", p.takePart, p.leaveCeremonies},
		{"server", p.serve, p.drain},
		{"console", p.startConsole, p.admin.unwatch},
		{"HTTP API", p.startAPI, func(ctx context.Context) error { return p.api.Stop(ctx) }},
		{"admin API", func(context.Context) error { return p.startAdmin(env) }, p.admin.close},
		{"chain monitor", func(ctx context.Context) error { return p.monitor.Start(ctx) },
			func(ctx context.Context) error { return p.monitor.Stop(ctx) }},
		{"announcement", p.announce, nil},
	})
	if err != nil {
		return nil, err
	}
	return p, nil
}

// Addr returns the address for nodes.
func (p *Party) Addr() string { return p.listener.Addr().String() }

// HTTP returns the address of health.
func (p *Party) HTTP() string { return p.api.Addr() }

// AdminAddr returns the address for operators.
func (p *Party) AdminAddr() string { return p.api.AdminAddr() }

// Ready is closed when the party can use its chain. Until then it is alive but not ready.
func (p *Party) Ready() <-chan struct{} { return p.monitor.Ready() }

// Reload applies the log level of a changed configuration, as Node.Reload does.
func (p *Party) Reload(path string) {
	cfg, err := config.LoadParty(path)
	p.telemetry.Reload(cfg.Log, err)
	p.telemetry.ReopenAudit()
}

// Stop drains the party within ctx and stops it. A second call does nothing.
func (p *Party) Stop(ctx context.Context) error { return p.lifecycle.stop(ctx) }

// Kill closes the connections of nodes as a crash does, without finishing calls.
func (p *Party) Kill() { p.server.Stop() }

func (p *Party) loadIdentity(env Env) (err error) {
	p.identity, err = pki.LoadIdentity(p.cfg.TLS.CA, p.cfg.TLS.Certificate, p.cfg.TLS.Key,
		env.Clock)
	if err != nil {
		return err
	}
	for _, path := range p.cfg.Keys {
		key, err := keys.ReadPublicKey(path)
		if err != nil {
			return err
		}
		p.keys = append(p.keys, key)
	}
	p.adminKeys, err = adminKeys(p.keys, p.cfg.Keys)
	return err
}

func (p *Party) startTelemetry(ctx context.Context, env Env) (err error) {
	p.telemetry, err = telemetry.Start(ctx, telemetry.Config{Name: p.cfg.Name(), Build: env.Version,
		Folder: p.cfg.Party.Data, Log: p.cfg.Log, Traces: p.cfg.Telemetry, Out: env.Log,
		Spans: env.Spans, Relay: p.admin.timeline.Relay(env.Relay)})
	return err
}

func (p *Party) createCaches(context.Context) (err error) {
	if p.derive, err = NewDerivations(); err != nil {
		return err
	}
	return p.telemetry.WatchRatios(p.derive.ratios())
}

// dial connects to the chain. If it cannot be reached, the monitor tries again while the party runs
// and refuses requests.
func (p *Party) dial(ctx context.Context, env Env) (err error) {
	p.monitor = &chainclient.Monitor{Fail: p.fail}
	p.chain, err = p.monitor.Open(ctx, p.cfg.Chain, env.Clock, p.telemetry)
	return err
}

// unseal opens the party's secrets. Until it can, the process waits, and says for what.
func (p *Party) unseal(ctx context.Context, env Env) error {
	own := p.cfg.Party
	sealed := sealedProcess{adminEndpoint: &p.admin, role: messages.RoleParty, listen: own.HTTP,
		telemetry: p.telemetry, clock: env.Clock,
		operators: p.operators(func() any {
			return partyStatus{Party: own.Index, Region: own.Region, Version: env.Version,
				Chain: p.cfg.Chain.ID}
		}),
		about: admin.Status{Kind: admin.KindParty, Name: p.cfg.Name(), Region: own.Region,
			Address: own.Advertise, Chain: p.cfg.Chain.ID,
			Certificate: adminCertificate(p.identity, p.renewer.standing())}}
	first := !atomicfile.Exists(keys.JournalOf(p.cfg))
	return sealed.await(ctx, func() (err error) {
		p.vault, err = keys.StartCustody(p.cfg.Custody, first, env.Rand)
		return err
	})
}

// open creates the party, which checks that the custody holds its share of each key.
func (p *Party) open(env Env) error {
	deployment, err := p.deployment()
	if err != nil {
		p.vault.Close()
		return err
	}
	p.member = keys.NewMember(keys.MemberConfig{Party: p.cfg, Vault: p.vault,
		Forgot:     func() bool { return p.party.Forgot() },
		AttestFrom: func(since uint64) error { return p.party.AttestFrom(since) },
		Serve: func(keys []messages.ServedKey) error {
			return p.party.Serve(slices.Concat(p.dealtKeys(), keys))
		},
		Publish: p.telemetry.Publish, Clock: env.Clock, Rand: env.Rand})
	p.party, err = party.New(party.Config{
		Index:       messages.PartyIndex(p.cfg.Party.Index),
		Region:      messages.Region(p.cfg.Party.Region),
		Deployments: []party.Deployment{deployment},
		Keys:        p.dealtKeys(), Vault: p.vault,
		Journal: keys.JournalOf(p.cfg), NextEntry: p.member.NextEntry,
		Anchors:  p.member.Anchors,
		Identity: p.identity.Signer(), Deriver: p.derive, System: cluster.NewSystem(""),
		Publish: p.telemetry.Publish, Clock: env.Clock, Rand: env.Rand, Fail: p.fail,
		Queued:       env.Queued,
		Authorize:    p.identity.NodeOf,
		AllowBlinded: p.cfg.Party.AllowBlinded,
		PublishEvery: audit.DefaultInterval,
		Padding:      p.cfg.Audit.Pad, UnloggedPublic: p.cfg.Audit.UnloggedPublic,
		Standby:   p.cfg.Party.Standby,
		RateLimit: party.RateLimit{Rate: p.cfg.Party.Rate, Burst: p.cfg.Party.Burst},
	})
	if err != nil {
		p.vault.Close()
	}
	return err
}

// deployment returns the contracts that the party serves.
func (p *Party) deployment() (party.Deployment, error) {
	gateway, registry, err := p.cfg.Chain.Contracts()
	if err != nil {
		return party.Deployment{}, err
	}
	served := party.Deployment{Chain: messages.ChainID(p.cfg.Chain.ID), Gateway: gateway,
		Registry: registry, Source: p.chain, Follow: p.chain.Follow,
		TrustBlockTime: p.cfg.Party.TrustBlockTime}
	if tally := p.chain.Tally(); tally != (messages.Address{}) {
		served.Tallies = p.chain.TallyContract(tally)
	}
	return served, nil
}

// dealtKeys returns the keys from files, which a dealer has made.
func (p *Party) dealtKeys() []messages.ServedKey {
	served := make([]messages.ServedKey, len(p.keys))
	for i, key := range p.keys {
		served[i].Info = key
	}
	return served
}

// takePart follows the key log and does the party's part in ceremonies.
func (p *Party) takePart(context.Context) error {
	p.keyLog = ceremony.StartWatch(ceremony.WatchConfig{Client: p.chain, Ready: p.monitor.Ready(),
		Folder: p.cfg.Party.Data, Start: messages.Height(p.cfg.Chain.Start), Poll: p.cfg.Chain.Poll,
		Open: p.member.Open, Use: p.member.Use, Fail: p.fail})
	return nil
}

func (p *Party) leaveCeremonies(ctx context.Context) error {
	return errors.Join(p.keyLog.Stop(ctx), p.member.Close())
}

func (p *Party) serve(context.Context) error {
	if err := config.CheckListen("party.listen", p.cfg.Party.Listen, "party.advertise"); err != nil {
		return err
	}
	listener, err := net.Listen("tcp", p.cfg.Party.Listen)
	if err != nil {
		return fmt.Errorf("listen for nodes: %w", err)
	}
	p.listener = listener
	p.server = grpc.NewServer(append(p.party.Options(),
		grpc.Creds(p.identity.ServerCredentials(messages.RoleNode)), program.Announce(p.program),
		grpc.KeepaliveParams(keepalive.ServerParameters{MaxConnectionAge: nodeConnectionAge}))...)
	p.party.Register(p.server)
	alive := health.NewServer()
	healthpb.RegisterHealthServer(p.server, alive)
	go func() { _ = p.server.Serve(listener) }() // returns after Stop
	return nil
}

// announce tells the nodes where they reach this party.
func (p *Party) announce(context.Context) error {
	own := p.cfg.Party
	p.renewer.announce(pki.Announcement{Party: messages.PartyIndex(own.Index),
		Region: messages.Region(own.Region), Address: cmp.Or(own.Advertise, p.Addr()),
		Standby: own.Standby, Data: own.Data, Accounts: p.vault.Accounts})
	return nil
}

// drain finishes calls in progress within ctx.
func (p *Party) drain(ctx context.Context) error {
	drained := make(chan struct{})
	go func() {
		defer close(drained)
		p.server.GracefulStop()
	}()
	select {
	case <-drained:
		return nil
	case <-ctx.Done():
		p.server.Stop()
		<-drained
		return ctx.Err()
	}
}

func (p *Party) startAPI(context.Context) (err error) {
	if err := errors.Join(p.telemetry.WatchCheckpoint(p.party.CheckpointAge),
		p.telemetry.WatchDisk(p.party.DiskFullIn), p.telemetry.WatchTodo(p.member.Todo),
		p.telemetry.WatchCertificate(p.identity.Leaf)); err != nil {
		return err
	}
	p.api, err = startAPI(api.Config{Listen: p.cfg.Party.HTTP, Operators: p.operators(p.status)},
		p.telemetry, p.chain, p.Health)
	return err
}

// operators configures the address for operators.
func (p *Party) operators(status func() any) api.Operators {
	own := p.cfg.Party
	return api.Operators{Listen: config.AdminAddresses(own.Admin, own.HTTP), Names: own.AdminNames,
		Metrics: p.telemetry.Metrics(), Status: status, Document: p.admin.Document,
		Moved: p.telemetry.Moved}
}

// Health returns the health of every component.
func (p *Party) Health() []messages.Health {
	return slices.Concat(p.renewer.health(), p.member.Health(),
		[]messages.Health{p.party.Health(), p.keyLog.Health(), p.monitor.Health()})
}

func (p *Party) startConsole(context.Context) error {
	p.admin.watch(live.Config{Process: p.operator()}, p.identity)
	return nil
}

func (p *Party) startAdmin(env Env) error {
	return p.admin.open(p.operator(), p.telemetry.Publish, env.Clock)
}

func (p *Party) operator() partyOperator {
	return partyOperator{&p.admin, p, keys.Operator{Member: p.member, Log: p.keyLog,
		Parties: p.renewer.parties, Refresh: p.renewer.refresh}}
}

// Drained is closed when an operator requests a drain. The caller of StartParty then stops the
// party.
func (p *Party) Drained() <-chan struct{} { return p.admin.drained }

// partyStatus is the response of /v1/status.
type partyStatus struct {
	Party   uint16   `json:"party"`
	Region  string   `json:"region"`
	Version string   `json:"version"`
	Chain   uint64   `json:"chain"`
	Keys    []string `json:"keys"`
}

func (p *Party) status() any {
	status := partyStatus{Party: p.cfg.Party.Index, Region: p.cfg.Party.Region,
		Version: p.admin.version, Chain: p.cfg.Chain.ID}
	for _, key := range p.party.Keys() {
		status.Keys = append(status.Keys, key.Info.Key.String())
	}
	status.Keys = slices.Compact(status.Keys) // a key is there once for each epoch
	return status
}

// startAPI starts the HTTP API, with the health added to cfg.
func startAPI(cfg api.Config, t *telemetry.Process, chain *ethereum.Client,
	health func() []messages.Health) (*api.Server, error) {
	cfg.Health = func() []messages.Health { return t.Health(health()) }
	if err := t.WatchHealth(cfg.Health); err != nil {
		return nil, err
	}
	if err := t.WatchEndpoints(chain.Failures); err != nil {
		return nil, err
	}
	return api.Start(cfg)
}
