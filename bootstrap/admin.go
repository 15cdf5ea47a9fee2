package bootstrap

import (
	"context"
	"encoding/json"
	"fmt"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"kmsgateway/bootstrap/admin"
	"kmsgateway/bootstrap/console"
	"kmsgateway/bootstrap/console/live"
	"kmsgateway/bootstrap/keys"
	"kmsgateway/bootstrap/telemetry"
	"kmsgateway/cluster/ledger"
	"kmsgateway/cluster/pki"
	"kmsgateway/messages"
	"kmsgateway/messages/atomicfile"
)

// RPC topics for operations that only the leader's node can do. The body is the name of a node.
const (
	topicTransfer = "operator.transfer"
	topicRemove   = "operator.remove"
)

// transferPoll is the time between two checks for the new leader after a transfer.
const transferPoll = 10 * time.Millisecond

// adminEndpoint holds the parts of the admin API that nodes and parties share.
type adminEndpoint struct {
	version  string // of this program
	clock    messages.Clock
	timeline *telemetry.Timeline
	console  atomic.Pointer[live.Console] // nil until the process has started
	folder   *admin.FolderLock
	server   *admin.Server
	drain    sync.Once
	drained  chan struct{} // closed by Drain
}

func newAdminEndpoint(name string, env Env) adminEndpoint {
	return adminEndpoint{version: env.Version, clock: env.Clock,
		timeline: telemetry.NewTimeline(name), drained: make(chan struct{})}
}

// claim creates the data folder if it is missing, and locks it until leave.
func (e *adminEndpoint) claim(data string) (err error) {
	if err := atomicfile.MakeFolder(data); err != nil {
		return err
	}
	e.folder, err = admin.ClaimFolder(data)
	return err
}

func (e *adminEndpoint) leave(context.Context) error { return e.folder.Release() }

// open starts the admin API on a socket in the data folder.
func (e *adminEndpoint) open(operator admin.Process, publish messages.Publish,
	clock messages.Clock) (err error) {
	e.server, err = admin.Start(admin.Config{Folder: e.folder, Operator: operator, Publish: publish,
		Clock: clock})
	return err
}

func (e *adminEndpoint) close(ctx context.Context) error { return e.server.Stop(ctx) }

// watch starts to remember what changes, for the console. cfg lacks what all processes have.
func (e *adminEndpoint) watch(cfg live.Config, identity *pki.Identity) {
	cfg.Cluster, cfg.Flow, cfg.Clock = identity.Cluster(), e.timeline.Flow, e.clock
	e.console.Store(live.Start(cfg))
}

func (e *adminEndpoint) unwatch(context.Context) error {
	e.console.Load().Stop()
	return nil
}

// Document returns what the console shows, once it is newer than the document with a number.
func (e *adminEndpoint) Document(ctx context.Context, number int) (console.Revision, error) {
	if shown := e.console.Load(); shown != nil {
		return shown.After(ctx, number)
	}
	return console.Revision{}, messages.NewError(messages.CodeInWork, "console", admin.Sealed)
}

// Console implements admin.Process.
func (e *adminEndpoint) Console(ctx context.Context) (json.RawMessage, error) {
	newest, err := e.Document(ctx, 0)
	return newest.Whole, err
}

// Drain implements admin.Process.
func (e *adminEndpoint) Drain(context.Context) error {
	e.drain.Do(func() { close(e.drained) })
	return nil
}

func (e *adminEndpoint) draining() bool {
	select {
	case <-e.drained:
		return true
	default:
		return false
	}
}

// Requests implements admin.Process.
func (e *adminEndpoint) Requests(_ context.Context, filter admin.Filter, limit int) (
	[]admin.RequestSummary, error) {
	return e.timeline.Requests(filter, limit)
}

// nodeOperator implements the admin API of a node.
type nodeOperator struct {
	*adminEndpoint
	node *Node
}

// Status implements admin.Process.
func (o nodeOperator) Status(context.Context) (admin.Status, error) {
	n := o.node
	counts, now := n.core.ledger.Counts(), n.core.cfg.Clock()
	cursor := n.core.ledger.Cursor().Number
	health := n.Health()
	for i := range health {
		if health[i].Component == messages.ComponentKMS {
			health[i] = n.core.monitor.Summary(now) // the reasons are beside the parties
		}
	}
	status := admin.Status{Kind: admin.KindNode, Name: n.cfg.Node.Name,
		Region: n.cfg.Node.Region, Address: n.ClusterAddr(), Version: o.version,
		Draining: o.draining(), Leader: n.Leader(), Chain: n.cfg.Chain.ID,
		Cursor: uint64(cursor),
		// Only final blocks are processed, some of them since the monitor's last check.
		Final: uint64(max(n.monitor.Final(), cursor)),
		Requests: admin.Counts{Open: counts.Open + counts.OpenUsers, Sent: counts.Sent,
			Fulfilled: counts.Fulfilled, Rejected: counts.Rejected, Expired: counts.Expired,
			Answered: counts.Answered},
		Components:  admin.ComponentsOf(n.telemetry.Health(health)),
		Keys:        servedKeys(n.keySet.AllEpochs(), n.adminKeys),
		Certificate: adminCertificate(n.identity, n.renewer.standing())}
	for _, party := range n.core.monitor.Parties(now) {
		described := admin.Party{Index: uint16(party.Party), Region: string(party.Region),
			State: admin.StateDown, Usable: party.Able, NoShare: !party.Share, Detail: party.Detail}
		switch {
		case party.Able:
			described.State = admin.StateUp
		case party.Code.OfChain():
			described.State = admin.StateWaits
		}
		for _, known := range n.keySet.AllParties() {
			if known.Index == party.Party {
				described.Name, described.Addresses = known.Name, known.Endpoints
			}
		}
		status.Parties = append(status.Parties, described)
	}
	return status, nil
}

// adminCertificate describes the certificate of a process.
func adminCertificate(identity *pki.Identity, standing pki.Standing) admin.Certificate {
	leaf := identity.Leaf()
	certificate := admin.Certificate{Name: leaf.Subject.CommonName, Until: leaf.NotAfter,
		Renewers: standing.Renewers, Unable: standing.Unable, Excluded: standing.Excluded}
	switch {
	case standing.Authority:
		certificate.Authority = admin.AuthorityOwn
	case standing.Missing:
		certificate.Authority = admin.AuthorityMissing
	}
	return certificate
}

// Keys implements admin.Process.
func (o nodeOperator) Keys(context.Context) (admin.Keys, error) {
	n := o.node
	all := keys.Describe(n.keyLog, n.keySet.AllParties())
	keys.AddDealt(&all, n.adminKeys)
	for i := range all.Keys {
		if info, known := n.keySet.Key(all.Keys[i].Key); known {
			able := n.core.monitor.Able(info, n.core.cfg.Clock())
			all.Keys[i].Able = &able
		}
	}
	return all, nil
}

// Members implements admin.Cluster.
func (o nodeOperator) Members(ctx context.Context) ([]admin.Member, error) {
	members, versions := o.node.core.members(), o.node.versions(ctx)
	for i := range members {
		members[i].Version = versions[members[i].Name]
	}
	return members, nil
}

// Servers implements admin.Cluster.
func (o nodeOperator) Servers(context.Context) ([]admin.RaftServer, error) {
	return o.node.core.raftServers(), nil
}

// Snapshot implements admin.Cluster.
func (o nodeOperator) Snapshot(context.Context) error { return o.node.core.ledger.Snapshot() }

// TransferLeader implements admin.Cluster.
func (o nodeOperator) TransferLeader(ctx context.Context, name string) (string, error) {
	core := o.node.core
	before := core.Leader()
	if name == before && name != "" {
		return name, nil
	}
	err := core.atLeader(ctx, topicTransfer, name, core.transfer)
	if err != nil {
		return "", err
	}
	poll := time.NewTicker(transferPoll)
	defer poll.Stop()
	for {
		if now := core.Leader(); now != "" && now != before {
			return now, nil
		}
		select {
		case <-poll.C:
		case <-ctx.Done():
			return "", messages.NewError(messages.CodeDeadline, "transfer leadership",
				"no other node leads yet")
		}
	}
}

// RemoveNode implements admin.Cluster.
func (o nodeOperator) RemoveNode(ctx context.Context, name string) error {
	for _, party := range o.node.core.ledger.Parties() {
		if party.Name != name {
			continue
		}
		if o.node.partyClients.answers(ctx, party) {
			return messages.NewError(messages.CodeConflict, "remove party", name+" runs and would be "+
				"listed again: stop it, or type gateway node revoke "+name)
		}
		return o.node.core.ledger.Propose(ctx, messages.RemoveParty{Name: name})
	}
	if _, known := o.node.core.ledger.Members().Find(name); !known {
		return fmt.Errorf("node %s: %w", name, admin.ErrNotFound)
	}
	return o.node.core.atLeader(ctx, topicRemove, name, o.node.core.ledger.Remove)
}

// RotateKeyring implements admin.Cluster.
func (o nodeOperator) RotateKeyring(ctx context.Context) (admin.Rotation, error) {
	if o.node.network == nil {
		return admin.Rotation{}, messages.NewError(messages.CodeConflict, "rotate keyring",
			"a single node has no gossip")
	}
	others := o.node.core.others()
	if err := o.node.keyring.Rotate(ctx, o.node.network.RPC(), others); err != nil {
		return admin.Rotation{}, err
	}
	return admin.Rotation{Key: o.node.keyring.Fingerprints()[0],
		Nodes: append([]string{o.node.cfg.Node.Name}, others...)}, nil
}

// Sender implements admin.Accounts.
func (o nodeOperator) Sender(ctx context.Context) (admin.Sender, error) {
	return o.node.account.Describe(ctx, o.node.core.ledger)
}

// RotateSender implements admin.Accounts.
func (o nodeOperator) RotateSender(ctx context.Context, keyFile string) (admin.Sender, error) {
	err := o.node.account.Rotate(ctx, keyFile, o.node.core.services.changeSender)
	if err != nil {
		return admin.Sender{}, err
	}
	return o.Sender(ctx)
}

// serveAdminCalls handles the operations that other nodes forward to the leader.
func (c *Core) serveAdminCalls() {
	rpc := c.cfg.Network.RPC()
	for topic, operation := range map[string]func(context.Context, string) error{
		topicTransfer: c.transfer, topicRemove: c.ledger.Remove,
	} {
		rpc.Handle(topic, func(ctx context.Context, _ string, name []byte) ([]byte, error) {
			return nil, operation(ctx, string(name))
		})
	}
}

// atLeader runs an operation here if this node leads, and forwards it to the leader otherwise.
func (c *Core) atLeader(ctx context.Context, topic, name string,
	operation func(context.Context, string) error) error {
	switch leader := c.Leader(); {
	case leader == "":
		return c.noLeader(strings.TrimPrefix(topic, "operator."))
	case leader == c.cfg.Node || c.cfg.Network == nil:
		return operation(ctx, name)
	default:
		_, err := c.cfg.Network.RPC().Call(ctx, leader, topic, []byte(name))
		return err
	}
}

// transfer transfers leadership to the voter called name, or to any voter if name is "".
func (c *Core) transfer(ctx context.Context, name string) error {
	if !c.ledger.Leader() {
		return messages.NotLeader("transfer leadership")
	}
	if name == "" {
		return c.ledger.LeadershipTransfer(ctx)
	}
	isVoter := func(server ledger.Server) bool { return server.Name == name && server.Voter }
	for _, server := range c.ledger.Servers() {
		if isVoter(server) {
			return c.ledger.TransferTo(ctx, name)
		}
	}
	return messages.NewError(messages.CodeConflict, "transfer leadership", name+" is not a voter")
}

// others returns the names of the other members that are up.
func (c *Core) others() (names []string) {
	for _, member := range c.ledger.Members().Members {
		if member.Name != c.cfg.Node && !member.Down {
			names = append(names, member.Name)
		}
	}
	return names
}

// adminKeys describes keys for the admin API. files are their public key files.
func adminKeys(infos []messages.KeyInfo, files []string) (described []admin.Key, err error) {
	for at, key := range infos {
		dealer, err := keys.DealerOf(files[at])
		if err != nil {
			return nil, err
		}
		one := adminKey(key)
		one.Dealer = dealer
		described = append(described, one)
	}
	return described, nil
}

// servedKeys describes keys in all their epochs. dealt are those of adminKeys: their dealer knows
// the key in every epoch.
func servedKeys(keys []messages.KeyInfo, dealt []admin.Key) (described []admin.Key) {
	for _, key := range keys {
		one := adminKey(key)
		for _, configured := range dealt {
			if configured.ID == one.ID {
				one.Dealer = configured.Dealer
			}
		}
		described = append(described, one)
	}
	return described
}

func adminKey(key messages.KeyInfo) admin.Key {
	described := admin.Key{ID: key.Key.String(), Epoch: uint32(key.Epoch), Threshold: key.Threshold,
		Parties: key.Parties}
	for share := 1; share <= key.Parties; share++ {
		described.Members = append(described.Members, uint16(key.PartyOf(share)))
	}
	return described
}
