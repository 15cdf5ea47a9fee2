package devnet

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/ethereum/go-ethereum/ethclient"
	"github.com/knadh/koanf/parsers/yaml"
	"github.com/knadh/koanf/providers/structs"
	"github.com/knadh/koanf/v2"

	"kmsgateway/bootstrap/config"
	"kmsgateway/bootstrap/keys"
	"kmsgateway/cluster/pki"
	"kmsgateway/crypto/threshold"
	"kmsgateway/messages"
)

// Start prepares a network and starts all its processes.
func Start(ctx context.Context, options Options) (*Network, error) {
	n, err := Prepare(options)
	if err != nil {
		return nil, err
	}
	if err := n.Up(ctx); err != nil {
		return nil, err
	}
	return n, nil
}

// Up takes the steps of an operator: it deploys the contracts, deals a key, creates a cluster,
// joins all members and starts them. It returns when every process is ready. If a step fails, it
// stops what has been started.
func (n *Network) Up(ctx context.Context) error {
	defer func() { _ = n.reservation.Close() }() // nothing was accepted
	if err := n.save(); err != nil {
		return err
	}
	steps := []struct {
		name string
		do   func(context.Context) error
	}{
		{"start the chain", n.startChain},
		{"deal the key", n.dealKey},
		{"deploy the contracts", n.deployContracts},
		{"write " + DappFile, n.writeDappFile},
		{"create the cluster", n.startFirstNode},
		{"join the members", n.joinMembers},
		{"start the members", n.startMembers},
		{"make the key for votes", n.makeTallyKey},
	}
	for _, step := range steps {
		if err := step.do(ctx); err != nil {
			_, cleared := n.Down(context.WithoutCancel(ctx))
			return errors.Join(fmt.Errorf("%s: %w", step.name, err), cleared)
		}
	}
	n.logf("all %d processes are ready: the gateway serves at http://%s", len(n.Plan.Members),
		n.OfRole(RoleNode)[0].HTTP)
	return nil
}

// Prepare creates the network's folder and assigns the ports. It removes what an earlier network
// left in the folder, and returns CONFLICT if that network still runs or the folder holds other
// files.
func Prepare(options Options) (*Network, error) {
	if err := options.Validate(); err != nil {
		return nil, err
	}
	dir, err := filepath.Abs(options.Data)
	if err != nil {
		return nil, fmt.Errorf("find folder: %w", err)
	}
	earlier, err := Open(dir, options.Progress)
	if err == nil {
		err = earlier.clear()
	} else if errors.Is(err, ErrNoNetwork) {
		err = checkFolder(dir)
	}
	if err != nil {
		return nil, err
	}
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return nil, messages.StorageFailed("make folder", err)
	}
	n := &Network{dir: dir, options: options, progress: options.Progress, started: time.Now()}
	if n.Plan, n.reservation, err = choosePlan(dir, options); err != nil {
		return nil, err
	}
	return n, nil
}

// checkFolder refuses a folder that holds other files.
func checkFolder(dir string) error {
	entries, err := os.ReadDir(dir)
	if err == nil && len(entries) > 0 {
		return messages.NewError(messages.CodeConflict, "start network",
			dir+" is not empty and holds no development network")
	}
	return nil
}

// clear removes the files of an earlier network and no others.
func (n *Network) clear() error {
	for _, member := range n.Plan.Members {
		if n.Alive(member.Name) {
			return messages.NewError(messages.CodeConflict, "start network",
				member.Name+" is running: stop the network first")
		}
	}
	var failures []error
	remove := func(path string) { failures = append(failures, os.RemoveAll(path)) }
	for _, member := range n.Plan.Members {
		remove(n.Path(member.Name))
		remove(n.LogPath(member.Name))
		remove(n.pidPath(member.Name))
	}
	remove(n.Path(accountsFolder))
	remove(n.Path(keysFolder))
	remove(n.Path(DappFile))
	remove(n.Path(planFile))
	if err := errors.Join(failures...); err != nil {
		return messages.StorageFailed("clear folder", err)
	}
	return nil
}

func (n *Network) chainURL() string {
	if n.Plan.RPC != "" {
		return n.Plan.RPC
	}
	return "http://" + n.OfRole(roleChain)[0].HTTP
}

// finality is that of the nodes and parties. A chain that is not the network's own may make blocks
// for transactions only, so nothing would confirm the last one.
func (n *Network) finality() string {
	if n.Plan.RPC != "" {
		return "latest"
	}
	return Finality
}

func (n *Network) startChain(ctx context.Context) error {
	if n.Plan.RPC != "" {
		return n.joinChain(ctx)
	}
	if err := n.Start(roleChain); err != nil {
		return err
	}
	client, err := ethclient.DialContext(ctx, n.chainURL())
	if err != nil {
		return fmt.Errorf("dial chain: %w", err)
	}
	defer client.Close()
	err = n.await(ctx, roleChain, func() bool {
		_, err := client.ChainID(ctx)
		return err == nil
	})
	n.Plan.ChainWS = webSocket(ctx, n.chainURL())
	if err == nil {
		n.logf("an EVM chain runs at %s, a block every %s", n.chainURL(), n.Plan.Period)
	}
	return err
}

func (n *Network) dealKey(context.Context) error {
	dealt, err := keys.Deal(rand.Reader, n.Path(keysFolder), n.Plan.Chain,
		threshold.Dealer{Name: "dev", AllowLarge: true}, n.options.Threshold, n.options.Parties)
	if err != nil {
		return err
	}
	dealt.Wipe()
	n.logf("DEALER KEY: %d shares, any %d of which can sign", n.options.Parties, n.options.Threshold)
	return nil
}

func (n *Network) deployContracts(ctx context.Context) error {
	deployed, err := keys.Deploy(ctx, keys.DeployOptions{RPC: []string{n.chainURL()},
		Chain: n.Plan.Chain, SenderKey: n.Path(accountFile(1)), PublicKey: n.deployment().PublicKey(),
		Grace: SettlementGrace})
	if err != nil {
		return err
	}
	n.Plan.Gateway, n.Plan.Registry = deployed.Gateway.String(), deployed.Registry.String()
	n.Plan.Tally, n.Plan.Alarm = deployed.Tally.String(), deployed.Alarm.String()
	n.Plan.Start = uint64(deployed.Start)
	n.logf("contracts deployed: gateway %s, the key is in its registry", n.Plan.Gateway)
	return n.save()
}

// startFirstNode creates the cluster and starts its first node, which runs the join service.
func (n *Network) startFirstNode(ctx context.Context) error {
	first := n.OfRole(RoleNode)[0]
	_, err := pki.Init(pki.InitConfig{Cluster: "dev", Name: first.Name,
		Region: first.Region, Data: n.Path(first.Name), Join: n.Plan.Join, Configure: config.WriteInitial,
		Clock: time.Now})
	if err != nil {
		return err
	}
	if err := n.configure(first); err != nil {
		return err
	}
	if err := n.Start(first.Name); err != nil {
		return err
	}
	n.logf("%s holds the cluster's authority; its join service listens at %s", first.Name, n.Plan.Join)
	return n.await(ctx, first.Name, func() bool { return n.responds(ctx, first, "/livez") })
}

// joinMembers joins all other nodes and parties, each with a token of its own.
func (n *Network) joinMembers(ctx context.Context) error {
	first := n.OfRole(RoleNode)[0]
	for _, member := range n.Plan.Members {
		if member.Role == roleChain || member.Name == first.Name {
			continue
		}
		if err := n.Join(ctx, member); err != nil {
			return fmt.Errorf("%s: %w", member.Name, err)
		}
	}
	n.logf("%d nodes and %d parties have joined, each with its own token", n.options.Nodes,
		n.options.Parties)
	return nil
}

// Join creates a token for a member, joins it and writes its configuration.
func (n *Network) Join(ctx context.Context, member Member) error {
	role := messages.Role(member.Role)
	invitation, err := pki.CreateToken(n.Path(n.OfRole(RoleNode)[0].Name), pki.TokenConfig{
		Role: role, Name: member.Name, TTL: TokenTTL, Clock: time.Now})
	if err != nil {
		return err
	}
	_, err = pki.Join(ctx, pki.JoinConfig{Address: invitation.Join,
		Token: invitation.Token, Pin: invitation.Pin, Name: member.Name, Role: role,
		Region: member.Region, Data: n.Path(member.Name), Configure: config.WriteInitial,
		Clock: time.Now})
	if err != nil {
		return err
	}
	return n.configure(member)
}

func (n *Network) startMembers(ctx context.Context) error {
	for _, member := range n.Plan.Members {
		if n.Alive(member.Name) {
			continue
		}
		if err := n.Start(member.Name); err != nil {
			return err
		}
	}
	if err := n.AwaitReady(ctx); err != nil {
		return err
	}
	if len(n.OfRole(RoleNode)) >= MinVoters {
		if err := n.AwaitVoters(ctx); err != nil {
			return err
		}
		n.logf("%d nodes vote: the cluster survives the loss of any one node", MinVoters)
	}
	n.logf("%s", n.regionsText())
	return nil
}

// configure writes the configuration of a node or party.
func (n *Network) configure(member Member) error {
	return WriteConfig(n.Path(ConfigFile(member.Name, member.Role)), n.Config(member))
}

// Config returns a member's configuration, a config.NodeConfig or config.PartyConfig. It depends on
// the contracts' addresses in the plan.
func (n *Network) Config(member Member) any {
	if member.Role == RoleParty {
		return n.partyConfig(member)
	}
	return n.nodeConfig(member)
}

// WriteConfig writes a configuration as YAML.
func WriteConfig(path string, cfg any) error {
	layers := koanf.New(".")
	if err := layers.Load(structs.Provider(cfg, "koanf"), nil); err != nil {
		return fmt.Errorf("render configuration: %w", err)
	}
	text, err := layers.Marshal(yaml.Parser())
	if err != nil {
		return fmt.Errorf("render configuration: %w", err)
	}
	if err := os.WriteFile(path, text, 0o600); err != nil {
		return messages.StorageFailed("write configuration", err)
	}
	return nil
}

func (n *Network) deployment() Deployment {
	return Deployment{Folder: n.dir, Chain: n.Plan.Chain, ChainURL: n.chainURL(),
		ChainWS: n.Plan.ChainWS, Finality: n.finality(), Operator: "dev",
		Gateway: n.Plan.Gateway, Registry: n.Plan.Registry, Tally: n.Plan.Tally, Alarm: n.Plan.Alarm,
		Start: n.Plan.Start, LogLevel: n.options.LogLevel, Dealt: true}
}

func (n *Network) nodeConfig(member Member) config.NodeConfig {
	d := n.deployment()
	cfg := d.Node(member.Name, member.Region, member.HTTP, n.Path(member.Account))
	cfg.Node.Admin = member.Admin
	for at, party := range n.OfRole(RoleParty) {
		cfg.Parties = append(cfg.Parties, config.PartySection{Index: uint16(at + 1),
			Region: party.Region, Name: party.Name, Endpoints: []string{party.Listen}})
	}
	if member.Name == NodeName(1) {
		cfg.Join.Listen = n.Plan.Join
	} else {
		cfg.Join.Servers = []string{n.Plan.Join}
	}
	if n.options.Nodes == 1 {
		return cfg
	}
	cfg.Cluster = d.Cluster(member.Name, member.Listen)
	cfg.Cluster.Profile = n.options.Profile
	for _, other := range n.OfRole(RoleNode) {
		if other.Name != member.Name {
			cfg.Cluster.Seeds = append(cfg.Cluster.Seeds,
				config.SeedSection{Name: other.Name, Address: other.Listen})
		}
	}
	return cfg
}

func (n *Network) partyConfig(member Member) config.PartyConfig {
	index := 1 + slices.IndexFunc(n.OfRole(RoleParty), func(party Member) bool {
		return party.Name == member.Name
	})
	cfg := n.deployment().Party(index, member.Region, member.Listen, member.HTTP)
	cfg.Party.Admin = member.Admin
	cfg.Join.Servers = []string{n.Plan.Join}
	return cfg
}
