package bootstrap

import (
	"context"
	"errors"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"kmsgateway/actors"
	"kmsgateway/actors/audit/mirror"
	"kmsgateway/actors/ceremony"
	"kmsgateway/actors/ceremony/keylog"
	"kmsgateway/actors/kms"
	"kmsgateway/actors/kms/remote"
	"kmsgateway/actors/relay"
	"kmsgateway/bootstrap/chainclient"
	"kmsgateway/bootstrap/config"
	"kmsgateway/crypto/dkg"
	"kmsgateway/messages"
)

// followKeys starts to follow the key log as soon as the chain can be read. The core uses the log
// and the connections to parties, so it starts after this and stops before.
func (n *Node) followKeys(_ context.Context, env Env) error {
	n.partyClients = newPartyClients(n.partyClient(env))
	n.keyLog = ceremony.StartWatch(ceremony.WatchConfig{Client: n.chain, Ready: n.monitor.Ready(),
		Folder: config.LedgerFolder(n.cfg.Node.Data), Start: messages.Height(n.cfg.Chain.Start),
		Poll: n.cfg.Chain.Poll,
		Open: func(log *keylog.Follower, _ messages.Address) error {
			n.entries.Store(log)
			return nil
		},
		Use: n.useKeys, Fail: func(cause error) { n.core.fail(cause) }})
	n.stopCosigning = n.carryCosignatures()
	return nil
}

// carryCosignatures brings messages between the public logs of parties until the returned function
// is called.
func (n *Node) carryCosignatures() (stop func()) {
	ctx, cancel := context.WithCancel(context.Background())
	done := make(chan struct{})
	go func() {
		defer close(done)
		relay.CarryCosignatures(ctx, relay.CosignConfig{Parties: n.keySet.AllParties, Leads: n.leads,
			Call: func(ctx context.Context, party messages.PartyInfo, address string,
				in messages.WitnessMessages) (messages.WitnessMessages, error) {
				client, err := n.partyClients.client(party, address)
				if err != nil {
					return messages.WitnessMessages{}, err
				}
				return client.Cosign(ctx, in)
			}})
	}()
	return func() { cancel(); <-done }
}

// leads reports whether this node leads.
func (n *Node) leads() bool {
	known := n.ledger.Load()
	return known != nil && known.Leader()
}

func (n *Node) stopFollowing(ctx context.Context) error {
	n.stopCosigning()
	return errors.Join(n.keyLog.Stop(ctx), n.partyClients.close())
}

// useKeys takes over keys, epochs and committees from registry and log. The log of each party is
// read, so that the relay can check its entries.
func (n *Node) useKeys(_ context.Context, registered []actors.RegisteredKey) error {
	log := n.entries.Load()
	for _, party := range n.keySet.AllParties() {
		if party.Account != (messages.Address{}) {
			log.Follow(party.Account)
		}
	}
	return n.keySet.Follow(log, registered)
}

// tallyReader returns what reads a tally at the chain's final block, nil if the node serves none.
func (n *Node) tallyReader() func(
	context.Context, messages.Requested) (messages.StoredTally, error) {
	if n.chain.Tally() == (messages.Address{}) {
		return nil
	}
	tallies := n.chain.TallyContract(n.chain.Tally())
	return func(ctx context.Context, tally messages.Requested) (messages.StoredTally, error) {
		final, err := n.chain.Final(ctx)
		if err != nil {
			return messages.StoredTally{}, err
		}
		return tallies.Tally(ctx, tally.App, tally.Request.Digest, final)
	}
}

// relayConfig returns what the relay needs of this node.
func (n *Node) relayConfig() *relay.Config {
	return &relay.Config{Parties: n.keySet.AllParties, Next: n.partyClients.next,
		Check: func(entry dkg.Entry) error {
			log := n.entries.Load()
			if log == nil {
				return messages.NewError(messages.CodeChainUnavailable, "check a key log entry",
					"this node has not read the key log yet")
			}
			return log.Check(entry)
		}}
}

// receipts returns what reads the receipts that parties are sent.
func (n *Node) receipts() *chainclient.Receipts {
	r := &chainclient.Receipts{Client: n.chain, Node: n.cfg.Node.Name, Leader: func() string {
		if known := n.ledger.Load(); known != nil {
			return known.LeaderName()
		}
		return ""
	}}
	if n.network != nil {
		r.RPC = n.network.RPC()
	}
	r.Serve()
	return r
}

// startMirror copies this node's part of the parties' public logs.
func (n *Node) startMirror(clock messages.Clock) {
	var rpc mirror.RPC
	if n.network != nil {
		rpc = n.network.RPC()
	}
	others := func() []string {
		if n.ledger.Load() == nil { // the core has not started
			return nil
		}
		return n.core.others()
	}
	n.mirror = mirror.Start(mirror.Config{Path: filepath.Join(n.cfg.Node.Data, "audit.db"),
		Parties: n.keySet.AllParties, Publish: n.telemetry.Publish, Clock: clock,
		RPC: rpc, Node: n.cfg.Node.Name, Others: others,
		Read: func(ctx context.Context, party messages.PartyInfo, address, path string, size uint64) (
			content []byte, next map[string][]byte, err error) {
			client, err := n.partyClients.client(party, address)
			if err != nil {
				return nil, nil, err
			}
			return client.LogFile(ctx, path, size)
		},
		Show: func(ctx context.Context, party messages.PartyInfo, address string, copied []byte) error {
			client, err := n.partyClients.client(party, address)
			if err != nil {
				return err
			}
			return client.ShowLog(ctx, copied)
		}})
}

// questions passes questions of owners to the parties.
func (n *Node) questions() *mirror.Questions {
	cfg := n.core.cfg
	wallets := actors.NewWallets(actors.NewLanes(4, 64), n.chain.SignedBy)
	return &mirror.Questions{Chain: cfg.Chain, Gateway: cfg.Gateway, Keys: n.publicKeys,
		Parties: n.keySet.AllParties, Turns: mirror.QuestionTurns(),
		Find: func(ctx context.Context, handle messages.Handle) (messages.Registered, error) {
			return n.core.store.Fetch(ctx, handle, 0)
		},
		CheckWallet: func(ctx context.Context, signature actors.WalletSignature) error {
			newest, err := n.chain.Newest(ctx)
			if err != nil {
				return err
			}
			return wallets.Check(ctx, signature, newest, newest)
		},
		Ask: func(ctx context.Context, party messages.PartyInfo, address string,
			question messages.WhoQuestion) (keys []byte, answer messages.WhoAnswer, err error) {
			client, err := n.partyClients.client(party, address)
			if err != nil {
				return nil, answer, err
			}
			if answer, err = client.Who(ctx, question); err != nil || answer.Code != "" {
				return nil, answer, err
			}
			keys, _, err = client.LogFile(ctx, "keys", 0)
			return keys, answer, err
		}}
}

// partyClients calls parties for what is not a request: entries of the key log, and audit logs. It
// keeps a connection to each address.
type partyClients struct {
	dial kms.Dial

	mu      sync.Mutex
	clients map[string]*remote.Client // guarded by mu; by party name and address

	asking  sync.Mutex
	readers map[string]reader // guarded by asking; by party name
}

func newPartyClients(dial kms.Dial) *partyClients {
	return &partyClients{dial: dial, clients: map[string]*remote.Client{},
		readers: map[string]reader{}}
}

// askAgain is the time after which a party that did not serve reads is asked again: it may have
// been upgraded.
const askAgain = 5 * time.Second

// reader is what a party has said about reads in sessions.
type reader struct {
	serves bool
	asked  time.Time
}

// serveReads returns the parties that serve reads in sessions. Callers wait for each other, so the
// parties must have answered to this or another node a moment ago.
func (p *partyClients) serveReads(
	ctx context.Context, parties []messages.PartyInfo, now time.Time,
) map[messages.PartyIndex]bool {
	p.asking.Lock()
	defer p.asking.Unlock()
	ctx, cancel := context.WithTimeout(ctx, versionTimeout)
	defer cancel()
	answers := make([]reader, len(parties))
	var calls sync.WaitGroup
	for i, party := range parties {
		answers[i] = p.readers[party.Name]
		if answers[i].serves || now.Sub(answers[i].asked) < askAgain {
			continue
		}
		calls.Go(func() {
			answers[i].asked = now
			client, err := p.client(party, party.Endpoints[0])
			if err == nil {
				described, _ := client.Describe(ctx) // says no after an error
				answers[i].serves = described.Reads
			}
		})
	}
	calls.Wait()
	serving := map[messages.PartyIndex]bool{}
	for i, party := range parties {
		p.readers[party.Name], serving[party.Index] = answers[i], answers[i].serves
	}
	return serving
}

// next returns the next entry of a party, which all of its addresses have: the first one that
// answers is enough.
func (p *partyClients) next(ctx context.Context, party messages.PartyInfo) (
	entry dkg.Entry, wanted bool, err error) {
	for _, address := range party.Endpoints {
		client, dialErr := p.client(party, address)
		if dialErr != nil {
			err = dialErr
			continue
		}
		if entry, wanted, err = client.NextEntry(ctx); err == nil {
			return entry, wanted, nil
		}
	}
	return entry, false, err
}

// program returns how the first address that answers describes its program; nil if none does.
func (p *partyClients) program(ctx context.Context, party messages.PartyInfo) []byte {
	for _, address := range party.Endpoints {
		client, err := p.client(party, address)
		if err != nil {
			continue
		}
		if described, err := client.Program(ctx); err == nil {
			return described
		}
	}
	return nil
}

// answers reports whether a party runs at any of its addresses.
func (p *partyClients) answers(ctx context.Context, party messages.PartyInfo) bool {
	ctx, cancel := context.WithTimeout(ctx, versionTimeout)
	defer cancel()
	return slices.ContainsFunc(party.Endpoints, func(address string) bool {
		client, err := p.client(party, address)
		if err == nil {
			_, err = client.Describe(ctx)
		}
		return err == nil
	})
}

func (p *partyClients) client(party messages.PartyInfo, address string) (*remote.Client, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	name := party.Name + " " + address
	if client, known := p.clients[name]; known {
		return client, nil
	}
	party.Endpoints = []string{address}
	dialled, err := p.dial(party)
	if err != nil {
		return nil, err
	}
	client := dialled.(*remote.Client)
	p.clients[name] = client
	return client, nil
}

// close closes all connections.
func (p *partyClients) close() error {
	p.mu.Lock()
	defer p.mu.Unlock()
	var failures []error
	for _, client := range p.clients {
		failures = append(failures, client.Close())
	}
	p.clients = nil
	return errors.Join(failures...)
}

// topicCanaries is the RPC topic on which a node returns what its proxies know of their parties.
const topicCanaries = "kms.canaries"

// partyWatch runs kms.Watch.
type partyWatch struct {
	cancel context.CancelFunc
	done   chan struct{} // closed when Watch has ended
}

// startWatch starts to watch whether the parties can sign.
func (c *Core) startWatch(context.Context) error {
	config := kms.WatchConfig{Self: c.cfg.Node, Parties: c.cfg.Keys.AllParties, Monitor: c.monitor,
		Router: c.host, Clock: c.cfg.Clock, Owner: c.host.Owner}
	if network := c.cfg.Network; network != nil {
		network.RPC().Handle(topicCanaries, func(context.Context, string, []byte) ([]byte, error) {
			return messages.EncodeCanaryReports(c.monitor.Reports(c.cfg.Clock()))
		})
		config.Ask = func(ctx context.Context, node string) ([]messages.CanaryReport, error) {
			body, err := network.RPC().Call(ctx, node, topicCanaries, nil)
			if err != nil {
				return nil, err
			}
			return messages.DecodeCanaryReports(body)
		}
	}
	ctx, cancel := context.WithCancel(context.Background())
	c.watch = partyWatch{cancel: cancel, done: make(chan struct{})}
	go func() {
		defer close(c.watch.done)
		kms.Watch(ctx, config)
	}()
	return nil
}

// stop returns when Watch has ended; its calls end with their context.
func (w *partyWatch) stop(context.Context) error {
	w.cancel()
	<-w.done
	return nil
}

// mayLeave returns BELOW_THRESHOLD if the other parties cannot sign without the one of this name.
// Otherwise it counts as gone until it signs again.
func (n *Node) mayLeave(name string) error {
	for _, party := range n.keySet.AllParties() {
		if party.Name == name {
			return n.core.monitor.Leave(party.Index, n.core.cfg.Clock())
		}
	}
	return nil
}
