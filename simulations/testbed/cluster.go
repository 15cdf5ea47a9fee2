package testbed

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"sync"
	"time"

	"github.com/knadh/koanf/parsers/yaml"

	"kmsgateway/bootstrap/config"
	"kmsgateway/bootstrap/devnet"
)

const (
	// readyTimeout bounds the time until the nodes agree, when no fault is active.
	readyTimeout = 2 * time.Minute
	// statusPoll is how often the testbed asks nodes or the chain whether something is done.
	statusPoll = 250 * time.Millisecond
)

// loopback finds the addresses in the configurations of a development network.
var loopback = regexp.MustCompile(`127\.0\.0\.1:\d+`)

// host is a node or a party.
type host struct {
	name    string // in the scenario
	member  devnet.Member
	process devnet.Network // its own copy, whose Plan.Binary is the program of this host
	disk    disk

	mu           sync.Mutex // guards process and the fields below
	down, frozen int        // number of faults that keep it so
}

// isNode reports whether the host is a node.
func (h *host) isNode() bool { return h.member.Role == devnet.RoleNode }

// create lets the first program make a development network, so that contracts, certificates and
// configurations are of its version. It then stops nodes and parties, and gives each its host.
func (r *run) create(ctx context.Context) (err error) {
	t, data := r.plan.Topology, filepath.Join(r.Dir, "network")
	err = execute("", cmp.Or(r.Previous, r.Gateway), "dev", "up", "--data", data,
		"--nodes", strconv.Itoa(len(t.Nodes)), "--parties", strconv.Itoa(len(t.Parties)),
		"--threshold", strconv.Itoa(t.Threshold), "--period", r.plan.Chain.Period.String())
	if err != nil {
		return err
	}
	if r.cluster, err = devnet.Open(data, io.Discard); err != nil {
		return err
	}
	plan := &r.cluster.Plan
	_, port, _ := net.SplitHostPort(plan.Members[0].HTTP)
	if err := r.chain.serve(port); err != nil {
		return err
	}
	owners := map[string]string{plan.Members[0].HTTP: testbedAddress,
		plan.Join: r.network.address(t.Nodes[0].Name)}
	names, regions := t.Hosts()
	for i, name := range names {
		member, address := &plan.Members[1+i], r.network.address(name) // the chain is the first
		owners[member.Listen] = address
		member.HTTP, member.Admin = moved(member.HTTP, address), moved(member.Admin, address)
		member.Region, member.Within = string(regions[i]), r.network.within(name)
		r.hosts = append(r.hosts, &host{name: name, member: *member, process: *r.cluster})
		err = errors.Join(err, r.cluster.Kill(ctx, member.Name))
	}
	for _, h := range r.hosts {
		err = errors.Join(err, r.configure(h, owners), r.clear(h))
	}
	return err
}

// moved returns an address with another IP; "" stays "".
func moved(address, ip string) string {
	_, port, err := net.SplitHostPort(address)
	if err != nil {
		return address
	}
	return net.JoinHostPort(ip, port)
}

// configure changes the configuration of a host. owners has the new IP of the addresses that hosts
// know of each other; all others are the host's own.
func (r *run) configure(h *host, owners map[string]string) error {
	path := r.cluster.Path(devnet.ConfigFile(h.member.Name, h.member.Role))
	text, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	keys, err := yaml.Parser().Unmarshal(loopback.ReplaceAllFunc(text, func(address []byte) []byte {
		return []byte(moved(string(address), cmp.Or(owners[string(address)], r.network.address(h.name))))
	}))
	if err != nil {
		return fmt.Errorf("read %s: %w", path, err)
	}
	set := func(section any, key string, value any) { section.(map[string]any)[key] = value }
	t, confirmations := r.plan.Topology, r.plan.Chain.Parties
	if h.isNode() {
		confirmations = r.plan.Chain.Nodes
		set(keys["cluster"], "voters", t.Voters)
		set(keys["cluster"], "profile", string(t.Profile))
		for i, party := range keys["parties"].([]any) {
			set(party, "region", string(t.Parties[i]))
		}
	}
	set(keys[h.member.Role], "region", h.member.Region)
	set(keys["chain"], "finality", fmt.Sprint("confirmations:", uint64(confirmations)))
	set(keys["log"], "level", "debug") // has all facts
	if text, err = yaml.Parser().Marshal(keys); err != nil {
		return fmt.Errorf("write %s: %w", path, err)
	}
	return os.WriteFile(path, text, 0o600)
}

// clear removes the log of a host, and its ledger, which has the former addresses.
func (r *run) clear(h *host) error {
	ledger := config.LedgerFolder(r.cluster.Path(h.member.Name))
	err := errors.Join(os.Remove(r.cluster.LogPath(h.member.Name)), os.RemoveAll(ledger))
	if err == nil && h.isNode() && hasDiskFaults(r.plan) {
		return h.disk.mount(r.ledgerFolder(h), ledger)
	}
	return err
}

// ledgerFolder returns where the files of a node's ledger are, below any faults.
func (r *run) ledgerFolder(h *host) string {
	if hasDiskFaults(r.plan) {
		return r.cluster.Path(h.member.Name + ".disk")
	}
	return config.LedgerFolder(r.cluster.Path(h.member.Name))
}

// start starts the hosts, and waits until they are ready and all voters vote.
func (r *run) start(ctx context.Context) error {
	for _, h := range r.hosts {
		if err := h.revive(); err != nil {
			return err
		}
	}
	if err := r.cluster.AwaitReady(ctx); err != nil {
		return err
	}
	return r.awaitAgreement(ctx)
}

// awaitAgreement waits until all nodes have the same leader and cursor, and all voters vote.
func (r *run) awaitAgreement(ctx context.Context) error {
	voters := min(r.plan.Topology.Voters, len(r.plan.Topology.Nodes))
	voters -= 1 - voters%2 // their number is odd
	ctx, cancel := context.WithTimeoutCause(ctx, readyTimeout, devnet.ErrTimeout)
	defer cancel()
	var views map[string]bool
	err := devnet.WaitFor(ctx, statusPoll, func() bool {
		all := true
		views = map[string]bool{}
		for _, h := range r.nodes() {
			status, err := r.cluster.Status(ctx, h.member.Name)
			all = all && err == nil && status.Leader != "" && len(status.Voters) >= voters
			views[fmt.Sprint(status.Leader, status.Voters, status.Cursor, err)] = true
		}
		return all && len(views) == 1
	})
	if err != nil {
		return fmt.Errorf("the nodes do not agree on leader, voters and cursor: %w: %v", err, views)
	}
	return nil
}

func (r *run) nodes() []*host { return r.hosts[:len(r.plan.Topology.Nodes)] }

// leaders returns the nodes that consider themselves the leader now.
func (r *run) leaders(ctx context.Context) (names []string) {
	for _, h := range r.nodes() {
		if !h.running() {
			continue
		}
		if status, err := r.cluster.Status(ctx, h.member.Name); err == nil &&
			status.Leader == h.member.Name {
			names = append(names, h.name)
		}
	}
	return names
}
