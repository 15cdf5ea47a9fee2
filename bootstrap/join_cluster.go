package bootstrap

import (
	"context"
	"errors"
	"fmt"
	"sync/atomic"
	"time"

	"kmsgateway/bootstrap/config"
	"kmsgateway/cluster"
	"kmsgateway/cluster/ledger"
	"kmsgateway/cluster/membership"
	"kmsgateway/cluster/pki"
	"kmsgateway/messages"
	"kmsgateway/messages/tick"
)

// clusterJoiner makes the node a member of the cluster: it joins the ledger, which assigns an
// incarnation, and starts gossip. It passes every committed member table to network and actor host.
type clusterJoiner struct {
	core        *Core
	joined      chan struct{} // closed when this node is a member
	ctx         context.Context
	cancel      context.CancelFunc
	done        chan struct{} // closed when run has ended
	unsubscribe func()        // from the ledger
	updating    chan struct{} // full while a table is passed on
	incarnation atomic.Uint64 // of this process, 0 before it has joined
	members     atomic.Pointer[membership.Membership]
	failure     atomic.Pointer[string] // why the node could not join
}

func newClusterJoiner(core *Core) *clusterJoiner {
	j := &clusterJoiner{core: core, joined: make(chan struct{}), done: make(chan struct{}),
		updating: make(chan struct{}, 1)}
	j.ctx, j.cancel = context.WithCancel(context.Background())
	return j
}

// start starts to join and returns at once. A single node is joined already.
func (j *clusterJoiner) start(context.Context) error {
	if j.core.cfg.Network == nil {
		close(j.joined)
		close(j.done)
		j.unsubscribe = func() {}
		go j.watchLedger()
		return nil
	}
	j.unsubscribe = j.core.ledger.Subscribe(j.handle)
	j.updateMembers()
	go j.watchLedger()
	go j.run()
	return nil
}

// watchLedger fails the core when the ledger halts.
func (j *clusterJoiner) watchLedger() {
	select {
	case <-j.core.ledger.Halted():
		j.core.fail(errors.New(j.core.ledger.Health().Detail))
	case <-j.ctx.Done():
	}
}

// handle receives the ledger's messages and acts on new member tables.
func (j *clusterJoiner) handle(message any) {
	if _, changed := message.(messages.MemberTable); changed {
		j.updateMembers()
	}
}

// updateMembers passes the current member table to network and actor host. Calls are serialized,
// and each reads the table when its turn comes, so that the newest table is passed last. If the
// table has a newer incarnation of this node, this process ends.
func (j *clusterJoiner) updateMembers() {
	j.updating <- struct{}{}
	defer func() { <-j.updating }()
	table := j.core.ledger.Members()
	j.core.cfg.Network.UpdateMembers(table)
	j.core.host.UpdateMembers(table)
	if incarnation := j.incarnation.Load(); incarnation != 0 &&
		cluster.Fenced(j.core.cfg.Node, incarnation, table) {
		j.fence()
	}
}

// run joins the cluster and then checks for newer incarnations.
func (j *clusterJoiner) run() {
	defer close(j.done)
	if err := j.join(); err != nil {
		if j.ctx.Err() != nil {
			return // stopped before it joined
		}
		text := err.Error()
		j.failure.Store(&text)
		j.core.fail(fmt.Errorf("join the cluster: %w", err))
		return
	}
	close(j.joined)
	j.checkIncarnation()
}

// incarnationInterval is the time between two checks for a leader.
const incarnationInterval = time.Second

// checkIncarnation asks the other nodes for a newer incarnation of this node while there is no
// leader. A newer process may have taken this one's place in the Raft configuration, so that the
// table with the newer incarnation never arrives here.
func (j *clusterJoiner) checkIncarnation() {
	for {
		select {
		case <-j.ctx.Done():
			return
		case <-tick.After(incarnationInterval):
		}
		if j.core.Leader() != "" {
			continue
		}
		if j.core.ledger.LatestIncarnation(j.ctx, j.core.others()) > j.incarnation.Load() {
			j.fence()
			return
		}
	}
}

// fence ends this process, because a newer one runs under its name.
func (j *clusterJoiner) fence() {
	j.core.fail(fmt.Errorf("another process serves as %s by now", j.core.cfg.Node))
}

func (j *clusterJoiner) join() error {
	cfg := j.core.cfg
	began := cfg.Clock()
	address, actorAddress := cfg.Network.Addresses()
	incarnation, err := j.core.ledger.Join(j.ctx, messages.MemberUp{Region: cfg.Region,
		Address: address, ActorAddress: actorAddress}, cfg.Seeds)
	if err != nil {
		return err
	}
	j.incarnation.Store(incarnation)
	members, err := membership.Start(membership.Config{Node: cfg.Node,
		Region: cfg.Region, Incarnation: incarnation, Address: address, ActorAddress: actorAddress,
		Transport: cfg.Network.Gossip(), Keys: cfg.Keyring, Known: j.knownAddresses,
		Clock: cfg.Clock, Publish: cfg.Publish, Propose: j.core.ledger.Propose,
		Table: j.core.ledger.Members, Leads: j.core.ledger.Leader,
		Leader: j.core.ledger.LeaderName, RPC: cfg.Network.RPC(),
		Timing: gossipTiming(cfg.Profile)})
	if err != nil {
		return err
	}
	j.members.Store(members)
	now := cfg.Clock()
	cfg.Publish(j.ctx, messages.Fact{Name: messages.FactMemberUp,
		Component: messages.ComponentMembership, At: now, Took: now.Sub(began), Region: cfg.Region,
		Detail: fmt.Sprintf("%s incarnation %d", cfg.Node, incarnation)})
	j.updateMembers() // a newer process may have joined before incarnation was set
	return nil
}

// gossipTiming returns the timeouts of gossip for the distance between the nodes.
func gossipTiming(profile ledger.Profile) membership.Timing {
	if profile == ledger.ProfileWAN {
		return membership.WANTiming()
	}
	return membership.LANTiming()
}

// knownAddresses lists the other members as name/address, to rejoin gossip after a partition.
func (j *clusterJoiner) knownAddresses() (addresses []string) {
	for _, member := range j.core.ledger.Members().Members {
		if member.Name != j.core.cfg.Node {
			addresses = append(addresses, member.Name+"/"+member.Address)
		}
	}
	return addresses
}

// stop leaves the cluster.
func (j *clusterJoiner) stop(ctx context.Context) error {
	j.cancel()
	<-j.done
	var err error
	if members := j.members.Load(); members != nil {
		// A fenced process must not leave: the newer process has the same name.
		if !j.core.killed && j.core.Err() == nil {
			_ = members.Leave(ctx) // otherwise failure detection removes this node
		}
		err = members.Stop(ctx)
	}
	j.unsubscribe()
	return err
}

// health returns the health of the membership, none for a single node.
func (j *clusterJoiner) health() []messages.Health {
	if j.core.cfg.Network == nil {
		return nil
	}
	if failure := j.failure.Load(); failure != nil {
		return []messages.Health{{Component: messages.ComponentMembership, Grade: messages.Down,
			Detail: *failure}}
	}
	if members := j.members.Load(); members != nil {
		return []messages.Health{j.core.withVoters(members.Health())}
	}
	detail := "joining the cluster"
	if err := j.core.ledger.JoinError(); err != nil {
		detail += ": " + err.Error()
	}
	return []messages.Health{j.core.withVoters(messages.Health{
		Component: messages.ComponentMembership, Grade: messages.Down, Detail: detail})}
}

func (n *Node) startRenewal(ctx context.Context, env Env) error {
	return n.unseal(ctx, env, func() error {
		return n.renewer.start(pki.RenewalConfig{Identity: n.identity, Files: n.cfg.TLS,
			Data: n.cfg.Node.Data, Voter: n.votes, TTL: n.cfg.Join.CertificateTTL,
			Publish: n.telemetry.Publish, Clock: env.Clock, Addresses: n.joinServices})
	})
}

// startJoinService starts the join service. Every node of a cluster runs one on the port for other
// nodes, join.listen adds a port of its own.
func (n *Node) startJoinService(ctx context.Context, env Env) error {
	address := n.ClusterAddr()
	if n.cfg.Join.Listen == "" && address == "" {
		return nil
	}
	err := config.CheckListen("join.listen", n.cfg.Join.Listen, "join.advertise")
	if err != nil {
		return err
	}
	cfg := pki.JoinServiceConfig{Listen: n.cfg.Join.Listen, Data: n.cfg.Node.Data, Root: n.cfg.TLS.CA,
		TTL: n.cfg.Join.CertificateTTL, Parties: n.core.ledger, MayLeave: n.mayLeave,
		Publish: n.telemetry.Publish, Clock: env.Clock}
	if address != "" {
		cfg.Seed = pki.Server{Name: n.cfg.Node.Name, Address: address}
		cfg.Nodes = n.servers
	}
	return n.unseal(ctx, env, func() error {
		joins, err := pki.StartJoinService(cfg)
		if err == nil {
			n.joins.Store(joins)
		}
		return err
	})
}

// servers returns the servers of the ledger with their addresses.
func (n *Node) servers() (servers []pki.Server) {
	table := n.core.ledger.Members()
	for _, server := range n.core.ledger.Servers() {
		member, _ := table.Find(server.Name)
		servers = append(servers, pki.Server{Name: server.Name, Address: member.Address,
			Voter: server.Voter})
	}
	return servers
}

// joinServices returns the configured join services and those of the other voters. The first node
// has none configured, and the others know its key only if it calls them.
func (n *Node) joinServices() []string {
	if n.joins.Load() == nil {
		return n.cfg.Join.Servers
	}
	return pki.RenewalServers(n.cfg.Join.Servers, n.servers(), n.cfg.Node.Name)
}

// votes reports whether this node is a voter, as far as it knows.
func (n *Node) votes() bool {
	joins := n.joins.Load()
	return joins != nil && joins.Votes(n.cfg.Node.Name)
}

func (n *Node) stopJoinService(ctx context.Context) error {
	if joins := n.joins.Load(); joins != nil {
		return joins.Stop(ctx)
	}
	return nil
}

// JoinAddr returns the address of join.listen, "" if it is not set.
func (n *Node) JoinAddr() string {
	if joins := n.joins.Load(); joins != nil {
		return joins.Addr()
	}
	return ""
}

// trustHealth returns the health of the certificate. Without join servers it returns that of the
// node's own join service, if there is one.
func (n *Node) trustHealth() []messages.Health {
	joins := n.joins.Load()
	if health := n.renewer.health(); health != nil || joins == nil {
		return health
	}
	return []messages.Health{joins.Health()}
}
