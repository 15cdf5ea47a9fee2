package admin

import (
	"fmt"
	"time"

	"kmsgateway/messages"
)

// Kinds of processes, for Status.
const (
	KindNode  = "node"
	KindParty = "party"
)

// Status is the state of a process.
type Status struct {
	Kind        string      `json:"kind"` // KindNode or KindParty
	Name        string      `json:"name"`
	Region      string      `json:"region"`
	Address     string      `json:"address,omitempty"` // host:port where nodes reach it
	Version     string      `json:"version"`           // of the program
	Draining    bool        `json:"draining,omitempty"`
	Leader      string      `json:"leader,omitempty"` // nodes only; "" without a leader
	Chain       uint64      `json:"chain"`
	Cursor      uint64      `json:"cursor,omitempty"` // nodes only: the last block admitted
	Final       uint64      `json:"final,omitempty"`  // the highest final block by chain.finality
	Requests    Counts      `json:"requests"`
	Components  []Component `json:"components"`
	Keys        []Key       `json:"keys"`
	Parties     []Party     `json:"parties,omitempty"` // nodes only
	Certificate Certificate `json:"certificate"`
}

// Counts is the number of requests by state, in a node's ledger.
type Counts struct {
	Open      int    `json:"open"` // public and user requests in progress
	Sent      int    `json:"sent"` // of those, in a pending transaction
	Fulfilled uint64 `json:"fulfilled"`
	Rejected  uint64 `json:"rejected"`
	Expired   uint64 `json:"expired"`
	Answered  uint64 `json:"answered"`
}

// Component is the health of one component.
type Component struct {
	Component string `json:"component"`
	Grade     string `json:"grade"` // healthy, degraded or down
	Detail    string `json:"detail,omitempty"`
}

// ComponentsOf converts health reports.
func ComponentsOf(health []messages.Health) []Component {
	components := make([]Component, 0, len(health))
	for _, h := range health {
		components = append(components, Component{Component: string(h.Component),
			Grade: h.Grade.String(), Detail: h.Detail})
	}
	return components
}

// Key is a master key that the process serves.
type Key struct {
	ID        string `json:"id"`
	Epoch     uint32 `json:"epoch"`
	Threshold int    `json:"threshold"` // t
	Parties   int    `json:"parties"`   // n
	Dealer    string `json:"dealer,omitempty"`
	// Members are the numbers of the parties that hold shares, 0 for an unknown one.
	Members []uint16 `json:"members,omitempty"`
}

// Party is a KMS party and whether it can sign, as the nodes know together.
type Party struct {
	Index     uint16   `json:"index"`
	Name      string   `json:"name,omitempty"` // in its certificate
	Region    string   `json:"region"`
	Addresses []string `json:"addresses,omitempty"` // host:port, the active one first
	State     string   `json:"state,omitempty"`     // StateUp, StateDown or StateWaits
	Usable    bool     `json:"usable"`              // it has signed within the last seconds
	NoShare   bool     `json:"no_share,omitempty"`  // no request needs it; usable if it answers
	Detail    string   `json:"detail,omitempty"`    // why it is not usable
}

// Certificate is the TLS certificate of the process.
type Certificate struct {
	Name      string    `json:"name"`
	Until     time.Time `json:"until"`               // it ends then, unless it is renewed
	Renewers  []string  `json:"renewers,omitempty"`  // nodes that can renew it now
	Unable    []string  `json:"unable,omitempty"`    // voters that cannot
	Authority string    `json:"authority,omitempty"` // of a voter: AuthorityOwn or AuthorityMissing
	Excluded  string    `json:"excluded,omitempty"`  // why the process is no member any more
}

// States of a voter's own certificate authority.
const (
	AuthorityOwn     = "own"     // the voter renews itself, and others
	AuthorityMissing = "missing" // the cluster's root has not certified it yet
)

// Member is one row of the committed member table.
type Member struct {
	Name         string    `json:"name"`
	Region       string    `json:"region"`
	Incarnation  uint64    `json:"incarnation"`
	Address      string    `json:"address"`
	ActorAddress string    `json:"remote"`
	Format       uint8     `json:"format"` // the highest ledger entry version it reads
	State        string    `json:"state"`  // up, down if the table or gossip says so, or removed
	DownAt       time.Time `json:"down_at,omitzero"`
	Gossip       string    `json:"gossip,omitempty"` // alive, dead, or "" if gossip does not know it
	RaftRole     string    `json:"raft,omitempty"`   // voter, non-voter, or "" without a Raft server
	Leader       bool      `json:"leader"`
	Version      string    `json:"version,omitempty"` // of its program; "" if it does not answer
}

// Internals are what a process does now, for those who look for a fault in it.
type Internals struct {
	Log        string `json:"log"`        // its last lines
	Metrics    string `json:"metrics"`    // in the format of Prometheus
	Goroutines string `json:"goroutines"` // equal ones are counted
}

// Program describes the program of a process, for those who replace it. A member that runs an older
// program than this type has only a name, a kind and perhaps a version.
type Program struct {
	Name    string `json:"name,omitempty"` // of the process
	Kind    string `json:"kind"`           // KindNode or KindParty
	Version string `json:"version,omitempty"`
	Wire    string `json:"wire,omitempty"`   // fingerprint of the messages between processes
	Config  string `json:"config,omitempty"` // fingerprint of the keys of its configuration
	// Entries and Snapshots are the highest versions of the ledger's entries and snapshots that the
	// program reads. EntriesUsed is the highest version in the ledger so far. Only nodes have them.
	Entries     uint8 `json:"entries,omitempty"`
	Snapshots   uint8 `json:"snapshots,omitempty"`
	EntriesUsed uint8 `json:"entries_used,omitempty"`
	// Proven reports that the process has shown since its start that it works: a party has signed a
	// canary, or enough parties have for a node.
	Proven bool `json:"proven,omitempty"`
	// Tally and Alarm are the contracts beside the gateway that the process is configured to serve.
	Tally string `json:"tally,omitempty"`
	Alarm string `json:"alarm,omitempty"`
	// Upkeep is nil of an older program, and while the process waits for its secrets.
	Upkeep *Upkeep `json:"upkeep,omitempty"`
	// ConfigKeys lists the keys of its configuration; only of the process that was asked.
	ConfigKeys []string `json:"config_keys,omitempty"`
}

// Upkeep is what a process consumes, for those who look after all members. Its fields are short:
// older programs ignore a description of more than 1 KiB.
type Upkeep struct {
	Until     time.Time `json:"until,omitzero"`      // end of its certificate
	Overdue   bool      `json:"overdue,omitempty"`   // the certificate should be renewed by now
	Backup    time.Time `json:"backup,omitzero"`     // the last one, zero without any
	Endpoints int       `json:"endpoints,omitempty"` // of the chain, as configured
	Usable    int       `json:"usable,omitempty"`    // of those
	Quorum    int       `json:"quorum,omitempty"`    // how many of them must agree
	DiskFree  uint64    `json:"disk_free,omitempty"` // bytes, in the data folder
	DiskSize  uint64    `json:"disk_size,omitempty"`
	Funds     *Funds    `json:"funds,omitempty"` // nodes only, once they are known
}

// Funds is what the account that pays for a node's settlements could pay when it was last read.
type Funds struct {
	Coins   int64 `json:"coins"`   // whole ones
	Affords int   `json:"affords"` // transactions with one settlement
}

// Spare says how many more parties of a key may fail.
func Spare(parties int) string {
	if parties == 0 {
		return "the next failure stops the service"
	}
	return fmt.Sprintf("%d more may fail", parties)
}

// States of a member. A removed one is down and has no replica of the ledger: an operator has
// removed it, or the leader because it was down for long. Its name stays in the table.
const (
	StateUp      = "up"
	StateDown    = "down"
	StateRemoved = "removed"
	StateWaits   = "waits" // of a party: for its chain
)

// MembersOf joins the committed table with the Raft servers and with gossip's view of which nodes
// are alive. alive may be nil.
func MembersOf(table messages.MemberTable, servers []RaftServer, alive map[string]bool) []Member {
	members := make([]Member, 0, len(table.Members))
	for _, m := range table.Members {
		member := Member{Name: m.Name, Region: string(m.Region), Incarnation: m.Incarnation,
			Address: m.Address, ActorAddress: m.ActorAddress, Format: m.Format, State: StateUp}
		if m.Down {
			member.State, member.DownAt = StateDown, time.UnixMilli(int64(m.DownAt)).UTC()
		}
		if up, known := alive[m.Name]; known {
			member.Gossip = map[bool]string{true: "alive", false: "dead"}[up]
			if !up {
				member.State = StateDown // the table follows within seconds, if there is a leader
			}
		}
		for _, server := range servers {
			if server.Name == m.Name {
				member.RaftRole, member.Leader = server.Kind(), server.Leader
			}
		}
		if m.Down && member.RaftRole == "" {
			member.State = StateRemoved
		}
		members = append(members, member)
	}
	return members
}

// RaftServer is one Raft server of the ledger.
type RaftServer struct {
	Name   string `json:"name"`
	Voter  bool   `json:"voter"`
	Leader bool   `json:"leader"`
}

// Kind is RoleVoter or roleNonVoter.
func (s RaftServer) Kind() string {
	if s.Voter {
		return RoleVoter
	}
	return roleNonVoter
}

// Roles of a Raft server. A non-voter has a replica and no vote.
const (
	RoleVoter    = "voter"
	roleNonVoter = "non-voter"
)

// Rotation is a completed change of the gossip key.
type Rotation struct {
	Key   string   `json:"key"` // fingerprint of the new key
	Nodes []string `json:"nodes"`
}

// Filter selects requests. The zero value selects all.
type Filter struct {
	State string // "open", "closed", or an outcome in lower case such as "rejected"
}

// RequestSummary is one request in a list.
type RequestSummary struct {
	Request string        `json:"request"`
	State   string        `json:"state"` // open, or the outcome in lower case
	Stage   string        `json:"stage"` // its latest fact
	First   time.Time     `json:"first"` // when this process first knew it
	Last    time.Time     `json:"last"`
	Took    time.Duration `json:"took"` // from First to Last, nanoseconds
	Shares  int           `json:"shares"`
	Code    string        `json:"code,omitempty"` // of its latest error, "" once it is closed
}

// Timeline is the history of one request, as the processes in Asked remember it.
type Timeline struct {
	RequestSummary
	Events    []Event         `json:"events"`  // by time
	Responses []PartyResponse `json:"answers"` // the latest response of each party, by index
	Dropped   int             `json:"dropped"` // events dropped to bound memory
	Asked     []string        `json:"asked"`   // nodes that responded
	Silent    []string        `json:"silent"`  // nodes that did not respond
	Callback  Callback        `json:"callback,omitzero"`
}

// Callback says why the app's callback failed.
type Callback struct {
	Explanation string `json:"explanation"`
	Revert      string `json:"revert,omitempty"` // data in hex
}

// Event is one fact about a request.
type Event struct {
	Stage     string        `json:"stage"`
	At        time.Time     `json:"at"`
	Node      string        `json:"node"` // the node that published it
	Component string        `json:"component"`
	Party     uint16        `json:"party,omitempty"`
	Region    string        `json:"region,omitempty"`
	Code      string        `json:"code,omitempty"`
	Detail    string        `json:"detail,omitempty"`
	Took      time.Duration `json:"took,omitempty"` // nanoseconds, ending at At
}

// PartyResponse is the latest response of one party.
type PartyResponse struct {
	Party  uint16        `json:"party"`
	Region string        `json:"region"`
	State  string        `json:"state"` // share, refused, or awaited
	Asked  int           `json:"asked"` // number of requests sent to it
	Code   string        `json:"code,omitempty"`
	Detail string        `json:"detail,omitempty"` // why it sent no share
	Took   time.Duration `json:"took,omitempty"`   // response time, nanoseconds
	At     time.Time     `json:"at"`               // time of its latest event
}

// States of a party's response.
const (
	ResponseShare   = "share"
	ResponseRefused = "refused"
	ResponseAwaited = "awaited"
)
