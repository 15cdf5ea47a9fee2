package bootstrap

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"
	"unicode/utf8"

	"golang.org/x/sys/unix"

	"kmsgateway/actors/ethereum"
	"kmsgateway/bootstrap/admin"
	"kmsgateway/bootstrap/console"
	"kmsgateway/bootstrap/keys"
	"kmsgateway/bootstrap/telemetry"
	"kmsgateway/bootstrap/upgrade/program"
	"kmsgateway/cluster"
	"kmsgateway/cluster/ledger"
	"kmsgateway/cluster/pki"
	"kmsgateway/messages"
)

// raftServers returns the Raft servers of the ledger.
func (c *Core) raftServers() (servers []admin.RaftServer) {
	for _, server := range c.ledger.Servers() {
		servers = append(servers, admin.RaftServer(server))
	}
	return servers
}

// members returns the committed members, with their Raft roles and whether gossip sees them.
func (c *Core) members() []admin.Member {
	table, servers := c.ledger.Members(), c.raftServers()
	joined := c.joiner.members.Load()
	if joined == nil && (c.Leader() != "" || c.cfg.Network == nil) {
		return admin.MembersOf(table, servers, nil) // there is no gossip yet
	}
	// A node that starts without a leader has not read its table. It knows the servers, and sees none.
	for _, server := range servers {
		if _, known := table.Find(server.Name); !known && joined == nil {
			table.Members = append(slices.Clone(table.Members),
				messages.Member{MemberUp: messages.MemberUp{Name: server.Name}})
		}
	}
	alive := map[string]bool{}
	for _, member := range table.Members {
		alive[member.Name] = member.Name == c.cfg.Node
	}
	if joined != nil {
		for _, seen := range joined.Alive() {
			alive[seen.Name] = true
		}
	}
	return admin.MembersOf(table, servers, alive)
}

// withVoters adds the state of the voters to the health of the membership.
func (c *Core) withVoters(health messages.Health) messages.Health {
	members := c.members()
	if len(members) == 0 {
		return health // this node joins for the first time
	}
	grade, text := admin.GradeMembers(members, c.cfg.Clock())
	health.Grade = max(health.Grade, grade)
	health.Detail = strings.TrimPrefix(text+"; "+health.Detail, "; ")
	return health
}

// withOldVoters adds to the health of the ledger which voters are too old for a kind of request
// that this node is configured to serve. A leader waits at the block of the first one until they
// are upgraded.
func (c *Core) withOldVoters(health messages.Health) messages.Health {
	for _, contract := range c.cfg.Optional {
		old := votersBefore(contract.Kind.FirstVersion(), c.ledger.Servers(), c.ledger.Members())
		if contract.Address != "" && len(old) > 0 {
			health.Grade = max(health.Grade, messages.Degraded)
			health.Detail = fmt.Sprintf("%s is set too early: the first %s will hold up all requests "+
				"until %s can read it: upgrade now; %s", contract.Key, contract.Request,
				strings.Join(old, ", "), health.Detail)
		}
	}
	return health
}

// allReadJoint reports whether all nodes that are up read joint signatures of parties. Others would
// drop the answer when a proxy passes it on.
func allReadJoint(table messages.MemberTable) bool {
	return !slices.ContainsFunc(table.Members, func(member messages.Member) bool {
		return !member.Down && member.Format < messages.JointVersion
	})
}

// votersBefore returns the voters that read no ledger entries of a version.
func votersBefore(version uint8, servers []ledger.Server,
	table messages.MemberTable) (old []string) {
	for _, server := range servers {
		member, known := table.Find(server.Name)
		if server.Voter && known && member.Format < version {
			old = append(old, server.Name)
		}
	}
	return old
}

// noLeader explains why an operation that needs a leader fails: an election is in progress, or too
// few voters are up for one.
func (c *Core) noLeader(op string) error {
	voters := admin.VotersOf(c.members())
	if c.cfg.Network == nil || voters.Quorum() {
		return messages.NotLeader(op)
	}
	_, text := voters.Grade(c.cfg.Clock())
	return messages.NoQuorum(op, text)
}

// topicVersion is the RPC topic on which a node returns the version of its program. Versions are
// in neither gossip nor ledger, because nodes of other versions could not decode a new field.
const topicVersion = "version"

const (
	maxVersion = 128 // bytes
	// versionTimeout limits how long a member that does not answer delays the list.
	versionTimeout = time.Second
)

// serveVersion answers other nodes that ask for this node's version.
func serveVersion(rpc cluster.RPC, version string) {
	rpc.Handle(topicVersion, func(context.Context, string, []byte) ([]byte, error) {
		return []byte(version), nil
	})
}

// versions returns the versions of this node and of all members that are up and answer, by name.
func (n *Node) versions(ctx context.Context) map[string]string {
	found := map[string]string{n.cfg.Node.Name: n.admin.version}
	for name, version := range n.askOthers(ctx, topicVersion) {
		if len(version) <= maxVersion && utf8.Valid(version) {
			found[name] = string(version)
		}
	}
	return found
}

// askOthers calls all other members that are up, and returns the responses by name.
func (n *Node) askOthers(ctx context.Context, topic string) map[string][]byte {
	found := map[string][]byte{}
	if n.network == nil {
		return found
	}
	ctx, cancel := context.WithTimeout(ctx, versionTimeout)
	defer cancel()
	var lock sync.Mutex
	var calls sync.WaitGroup
	for _, name := range n.core.others() {
		calls.Go(func() {
			if response, err := n.network.RPC().Call(ctx, name, topic, nil); err == nil {
				lock.Lock()
				defer lock.Unlock()
				found[name] = response
			}
		})
	}
	calls.Wait()
	return found
}

// topicProgram is the RPC topic on which a node describes its program.
const topicProgram = "program"

// program describes the program of this node.
func (n *Node) program() admin.Program {
	own := program.Describe(messages.RoleNode, n.admin.version)
	own.Name, own.Tally, own.Alarm = n.cfg.Node.Name, n.cfg.Chain.Tally, n.cfg.Chain.Alarm
	own.EntriesUsed = n.core.ledger.EntriesUsed()
	own.Proven = n.Leader() != "" && n.core.monitor.Summary(n.core.cfg.Clock()).Grade != messages.Down
	own.Upkeep = upkeep(n.cfg.Node.Data, n.identity, n.chain, n.core.cfg.Clock())
	own.Upkeep.Funds = n.account.Funds(n.core.cfg.Clock())
	return own
}

// upkeep describes what nodes and parties both consume.
func upkeep(data string, identity *pki.Identity, chain *ethereum.Client,
	now time.Time) *admin.Upkeep {
	leaf := identity.Leaf()
	// A certificate is renewed after two thirds of its time.
	overdue := leaf.NotAfter.Sub(now) < leaf.NotAfter.Sub(leaf.NotBefore)/6
	known := &admin.Upkeep{Until: leaf.NotAfter, Overdue: overdue, Quorum: chain.Quorum()}
	if last, err := keys.LastBackup(data); err == nil && last != nil {
		known.Backup = last.Time
	}
	for _, failure := range chain.Failures() {
		known.Endpoints++
		if failure == "" {
			known.Usable++
		}
	}
	var disk unix.Statfs_t
	if unix.Statfs(data, &disk) == nil {
		known.DiskFree = disk.Bavail * uint64(disk.Bsize)
		known.DiskSize = disk.Blocks * uint64(disk.Bsize)
	}
	return known
}

// serveProgram describes this node's program to other nodes.
func (n *Node) serveProgram() {
	if n.network == nil {
		return
	}
	n.network.RPC().Handle(topicProgram, func(context.Context, string, []byte) ([]byte, error) {
		return program.Encode(n.program())
	})
}

// auditLogs describes the newest copy of each party's audit log.
func (n *Node) auditLogs() map[string]console.Log {
	logs := map[string]console.Log{}
	for _, log := range n.mirror.Logs() {
		name := log.Party.String()
		for _, party := range n.keySet.AllParties() {
			if party.Index == log.Party && party.Name != "" {
				name = party.Name
			}
		}
		if read := log.Read.UnixMilli(); read >= logs[name].Read {
			logs[name] = console.Log{Entries: log.Size, Read: read}
		}
	}
	return logs
}

// maxVotes bounds what the console shows of secret votes, and reads of the chain for it.
const maxVotes = 8

// openVotes returns the secret votes without a result, as of a final block.
func (n *Node) openVotes(ctx context.Context) map[string]console.Vote {
	votes := map[string]console.Vote{}
	for _, requested := range n.core.ledger.Tallies(maxVotes) {
		tally, err := n.core.cfg.Tally(ctx, requested)
		if err == nil && tally.State == messages.TallyTaking {
			votes[requested.Request.Digest.String()] = console.Vote{Ballots: int(tally.Ballots),
				Closes: int64(tally.ClosesAt) * 1000}
		}
	}
	return votes
}

// Internals implements admin.Process.
func (o nodeOperator) Internals(context.Context) (admin.Internals, error) {
	return o.node.telemetry.Internals()
}

// Programs implements admin.Process.
func (o nodeOperator) Programs(ctx context.Context) ([]admin.Program, error) {
	n := o.node
	found := []admin.Program{n.program()}
	described, versions := n.askOthers(ctx, topicProgram), n.versions(ctx)
	for _, name := range n.core.others() {
		found = append(found, program.Decode(described[name], admin.Program{Name: name,
			Kind: admin.KindNode, Version: versions[name]}))
	}
	parties := n.keySet.AllParties()
	answers := make([][]byte, len(parties))
	ctx, cancel := context.WithTimeout(ctx, versionTimeout)
	defer cancel()
	var calls sync.WaitGroup
	for i, party := range parties {
		calls.Go(func() { answers[i] = n.partyClients.program(ctx, party) })
	}
	calls.Wait()
	for i, party := range parties {
		found = append(found, program.Decode(answers[i], admin.Program{Name: party.Name,
			Kind: admin.KindParty}))
	}
	return found, nil
}

// watchMetrics registers the gauges that only nodes have.
func (n *Node) watchMetrics() error {
	return errors.Join(n.telemetry.WatchCluster(n.core.measure),
		n.telemetry.WatchCertificate(n.identity.Leaf),
		n.telemetry.WatchFunds(func() *admin.Funds { return n.account.Funds(n.core.cfg.Clock()) }),
		n.telemetry.WatchBackup(func() time.Time {
			if last, err := keys.LastBackup(n.cfg.Node.Data); err == nil && last != nil {
				return last.Time
			}
			return time.Time{}
		}))
}

// measure returns what this node knows of its cluster, from memory.
func (c *Core) measure() telemetry.Cluster {
	now, counts := c.cfg.Clock(), c.ledger.Counts()
	measured := telemetry.Cluster{Leads: c.ledger.Leader(), Open: counts.Open + counts.OpenUsers}
	for _, member := range c.members() {
		if member.RaftRole != admin.RoleVoter {
			continue
		}
		measured.Voters++
		if member.State == admin.StateUp {
			measured.VotersUp++
		}
	}
	measured.VotersNeeded = measured.Voters/2 + 1
	for request := range c.ledger.Rows() {
		since := time.Unix(int64(max(request.BlockTime, request.DueAt)), 0)
		measured.Oldest = max(measured.Oldest, now.Sub(since))
	}
	for _, key := range c.monitor.Serving(now) {
		measured.Keys = append(measured.Keys, telemetry.Key{
			Name:    cmp.Or(key.Key.Name(), key.Key.String()),
			Parties: key.Parties, Able: c.monitor.Able(key, now), Needed: key.Threshold})
	}
	return measured
}
