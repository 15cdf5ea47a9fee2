package devnet

import (
	"encoding/json"
	"errors"
	"fmt"
	"hash/fnv"
	"io"
	"io/fs"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"kmsgateway/crypto/threshold"
	"kmsgateway/messages"
)

// Options configure a network.
type Options struct {
	Data      string        // folder for data, logs and pid files
	Binary    string        // path of the gateway program
	Nodes     int           // 1 to 9
	Parties   int           // n, 1 to 64
	Threshold int           // t
	Votes     bool          // whether the parties make a key for secret votes, too
	Period    time.Duration // time between blocks
	RPC       string        // of a development chain that already runs; "" starts one
	Profile   string        // cluster profile, lan or wan; default lan
	LogLevel  string        // log level of every process; default info
	Progress  io.Writer     // receives progress messages
}

// Validate checks the options; the error names the invalid flag.
func (o Options) Validate() error {
	switch {
	case o.Data == "":
		return messages.MalformedField("--data", "want a folder")
	case o.Nodes < 1 || o.Nodes > MaxNodes:
		return messages.MalformedField("--nodes", fmt.Sprintf("want 1 to %d", MaxNodes))
	case o.Parties < 1 || o.Parties > MaxParties:
		return messages.MalformedField("--parties", fmt.Sprintf("want 1 to %d", MaxParties))
	case o.Period < minPeriod || o.Period > maxPeriod:
		return messages.MalformedField("--period", fmt.Sprintf("want %s to %s", minPeriod, maxPeriod))
	}
	if o.RPC != "" && !strings.HasPrefix(o.RPC, "http://") && !strings.HasPrefix(o.RPC, "https://") {
		return messages.MalformedField("--rpc", "want a URL such as http://127.0.0.1:8545")
	}
	if err := threshold.Validate(o.Threshold, o.Parties, true); err != nil {
		return messages.MalformedField("--threshold", err.Error())
	}
	return nil
}

// Limits of the time between blocks. A chain cannot make blocks faster than the first.
const (
	minPeriod = 20 * time.Millisecond
	maxPeriod = time.Minute
)

// Roles of a network's processes.
const (
	roleChain = "chain"
	RoleNode  = "node"
	RoleParty = "party"
)

// Member is one process of a network.
type Member struct {
	Name   string `json:"name"`
	Role   string `json:"role"`             // chain, node or party
	Region string `json:"region,omitempty"` // "" for the chain
	// host:port of the HTTP API; of the chain, its JSON-RPC
	HTTP string `json:"http"`
	// host:port for operators; "" of the chain
	Admin string `json:"admin,omitempty"`
	// of a party for nodes; of a node for cluster traffic
	Listen string   `json:"listen,omitempty"`
	Args   []string `json:"args"` // arguments of the program
	// command line that runs the program inside something else
	Within  []string `json:"within,omitempty"`
	Account string   `json:"account,omitempty"`
}

// Network is a development chain, nodes and parties that run as processes of this machine. Its
// folder holds all its state, so that other commands can open it again.
type Network struct {
	dir         string
	Plan        Plan      // may be changed between Prepare and Up
	options     Options   // of Prepare; zero after Open
	reservation io.Closer // reserves the ports until Up has started the processes; nil after Open
	progress    io.Writer
	started     time.Time
}

// Plan lists the processes of a network. It is stored in the network's folder.
type Plan struct {
	Binary   string        `json:"binary"`
	Period   time.Duration `json:"period_ns"`
	RPC      string        `json:"rpc,omitempty"`   // of a chain that is not the network's own
	ChainWS  string        `json:"ws,omitempty"`    // the same for WebSockets, if it serves them
	Chain    uint64        `json:"chain,omitempty"` // its id
	Join     string        `json:"join"`            // address of the first node's join service
	Members  []Member      `json:"members"`
	Gateway  string        `json:"gateway,omitempty"` // address of the contract once it is deployed
	Registry string        `json:"registry,omitempty"`
	Tally    string        `json:"tally,omitempty"`
	Alarm    string        `json:"alarm,omitempty"`
	Start    uint64        `json:"start,omitempty"`
}

// planFile holds the Plan and marks a folder as a network's.
const planFile = "fleet.json"

// Open opens the network in a folder. It returns ErrNoNetwork for other folders.
func Open(dir string, progress io.Writer) (*Network, error) {
	dir, err := filepath.Abs(dir)
	if err != nil {
		return nil, fmt.Errorf("find folder: %w", err)
	}
	n := &Network{dir: dir, progress: progress, started: time.Now()}
	text, err := os.ReadFile(n.Path(planFile))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, fmt.Errorf("%s: %w", dir, ErrNoNetwork)
	}
	if err == nil {
		err = json.Unmarshal(text, &n.Plan)
	}
	if err != nil {
		return nil, fmt.Errorf("read %s: %w", planFile, err)
	}
	return n, nil
}

// ErrNoNetwork reports that a folder holds no development network.
var ErrNoNetwork = errors.New("no development network here")

// Members lists the processes: the chain, then nodes, then parties.
func (n *Network) Members() []Member { return slices.Clone(n.Plan.Members) }

// Member returns the process with a name.
func (n *Network) Member(name string) (Member, error) {
	for _, member := range n.Plan.Members {
		if member.Name == name {
			return member, nil
		}
	}
	return Member{}, messages.NewError(messages.CodeMalformedInput, "find member",
		fmt.Sprintf("the network has no process %q", name))
}

// OfRole lists the processes with a role.
func (n *Network) OfRole(role string) (members []Member) {
	for _, member := range n.Plan.Members {
		if member.Role == role {
			members = append(members, member)
		}
	}
	return members
}

// Path returns a path in the network's folder.
func (n *Network) Path(parts ...string) string {
	return filepath.Join(append([]string{n.dir}, parts...)...)
}

func (n *Network) save() error {
	text, err := json.MarshalIndent(n.Plan, "", "  ")
	if err != nil {
		return fmt.Errorf("encode plan: %w", err)
	}
	if err := os.WriteFile(n.Path(planFile), append(text, '\n'), 0o600); err != nil {
		return messages.StorageFailed("write plan", err)
	}
	return nil
}

func (n *Network) logf(format string, args ...any) {
	_, _ = fmt.Fprintf(n.progress, "%6.1fs  %s\n", // progress messages are optional
		time.Since(n.started).Seconds(), fmt.Sprintf(format, args...))
}

// Each network has a block of ports. The blocks are below the range that the system uses for
// outgoing connections, so that a process that was killed finds its ports free when it is started
// again.
const (
	firstPort    = 16384
	portBlock    = 256
	portBlocks   = 64
	reservedPort = 1  // held by the command that starts the network
	nodePorts    = 4  // ports per node, from 4 on: HTTP, join service, cluster, operators
	partyPorts   = 3  // ports per party: HTTP, nodes, operators
	partyOffset  = 40 // first port of the parties
)

// NewPlan assigns regions and ports, beginning with port base. Nodes and parties are distributed
// over the regions in turn.
func NewPlan(options Options, base int) Plan {
	at := func(offset int) string { return net.JoinHostPort("127.0.0.1", strconv.Itoa(base+offset)) }
	plan := Plan{Binary: options.Binary, Period: options.Period, RPC: options.RPC, Chain: ChainID,
		Join: at(nodePorts + 1)}
	if options.RPC == "" {
		plan.Members = append(plan.Members, Member{Name: roleChain, Role: roleChain, HTTP: at(0),
			Args: []string{"dev", "chain", "--listen", at(0), "--period", options.Period.String(),
				"--accounts", accountsFolder, "--count", strconv.Itoa(accountsOf(options))}})
	}
	for i := 1; i <= options.Nodes; i++ {
		name := NodeName(i)
		plan.Members = append(plan.Members, Member{Name: name, Role: RoleNode,
			Region: string(Regions[(i-1)%len(Regions)]), HTTP: at(nodePorts * i),
			Listen: at(nodePorts*i + 2), Admin: at(nodePorts*i + 3), Account: accountFile(i + 2),
			Args: []string{"run", "--config", ConfigFile(name, RoleNode)}})
	}
	for i := 1; i <= options.Parties; i++ {
		name, first := PartyName(i), partyOffset+partyPorts*(i-1)
		plan.Members = append(plan.Members, Member{Name: name, Role: RoleParty,
			Region: string(Regions[(i-1)%len(Regions)]), HTTP: at(first),
			Listen: at(first + 1), Admin: at(first + 2),
			Args: []string{"party", "run", "--config", ConfigFile(name, RoleParty)}})
	}
	return plan
}

// ConfigFile is the path of a process's configuration, relative to the network's folder. init and
// join write it there.
func ConfigFile(name, role string) string { return filepath.Join(name, role+".yaml") }

// choosePlan picks the block of ports that follows from the folder's name, or the next free one, so
// that a folder usually keeps its addresses. The returned listener reserves the block until it is
// closed.
func choosePlan(dir string, options Options) (Plan, io.Closer, error) {
	hash := fnv.New32a()
	_, _ = hash.Write([]byte(dir)) // never fails
	first := int(hash.Sum32() % portBlocks)
	for i := range portBlocks {
		base := firstPort + (first+i)%portBlocks*portBlock
		reservation, err := net.Listen("tcp", net.JoinHostPort("127.0.0.1",
			strconv.Itoa(base+reservedPort)))
		if err != nil {
			continue
		}
		if plan := NewPlan(options, base); plan.free() {
			return plan, reservation, nil
		}
		_ = reservation.Close() // nothing was accepted
	}
	return Plan{}, nil, messages.NewError(messages.CodeOverloaded, "find ports",
		"no block of ports is free on 127.0.0.1")
}

func (p Plan) free() bool {
	addresses := []string{p.Join}
	for _, member := range p.Members {
		addresses = append(addresses, member.HTTP, member.Listen, member.Admin)
	}
	for _, address := range addresses {
		if address == "" {
			continue
		}
		listener, err := net.Listen("tcp", address)
		if err != nil {
			return false
		}
		_ = listener.Close() // nothing was accepted
	}
	return true
}

// accountsOf returns how many accounts a network has: one that deploys the contracts, UserAccount,
// and one for each node.
func accountsOf(options Options) int { return options.Nodes + 2 }

// UserAccount is the key file of a funded account that no process uses.
func (n *Network) UserAccount() string { return accountFile(2) }

// Regions are assigned to nodes and parties in turn.
var Regions = []messages.Region{"eu-west", "us-east", "ap-south"}

// PartyName returns the name of the party with an index, from 1 on.
func PartyName(index int) string { return "party-" + strconv.Itoa(index) }

// NodeName returns the name of the node with an index, from 1 on.
func NodeName(index int) string { return "node-" + strconv.Itoa(index) }

// SettlementGrace is how long after its deadline a request can still be settled.
const SettlementGrace = time.Minute

// TokenTTL is the validity of the join tokens of a network's members.
const TokenTTL = time.Minute

// Limits of the size of a network.
const (
	MaxNodes   = 9
	MaxParties = 64
)
