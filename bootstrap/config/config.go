package config

import (
	"fmt"
	"path/filepath"
	"strconv"
	"time"

	"kmsgateway/actors/ceremony"
	"kmsgateway/actors/party"
	"kmsgateway/cluster/pki"
	"kmsgateway/messages"
)

// NodeConfig configures `gateway run`. The example, node.yaml, lists every key.
type NodeConfig struct {
	Node      NodeSection      `koanf:"node"`
	Chain     ChainSection     `koanf:"chain"`
	Sender    senderSection    `koanf:"sender"`
	Keys      []string         `koanf:"keys" validate:"dive,required" path:"file"` // of a dealer
	Parties   []PartySection   `koanf:"parties" validate:"dive"`                   // see example
	TLS       pki.Files        `koanf:"tls"`
	Join      joinSection      `koanf:"join"`
	Cluster   ClusterSection   `koanf:"cluster"`
	Cache     cacheSection     `koanf:"cache"`
	Log       LogSection       `koanf:"log"`
	Telemetry TelemetrySection `koanf:"telemetry"`
}

// PartyConfig configures `gateway party run`. The example, party.yaml, lists every key.
type PartyConfig struct {
	Party     partyOwnSection  `koanf:"party"`
	Audit     auditSection     `koanf:"audit"`
	Custody   CustodySection   `koanf:"custody"`
	Ceremony  CeremonySection  `koanf:"ceremony"`
	Chain     ChainSection     `koanf:"chain"`
	Keys      []string         `koanf:"keys" validate:"dive,required" path:"file"` // of a dealer
	TLS       pki.Files        `koanf:"tls"`
	Join      renewSection     `koanf:"join"`
	Log       LogSection       `koanf:"log"`
	Telemetry TelemetrySection `koanf:"telemetry"`
}

// NodeSection names the node, its data folder and its HTTP address.
type NodeSection struct {
	Name   string `koanf:"name" validate:"required,hostname_rfc1123"`
	Region string `koanf:"region" validate:"required,hostname_rfc1123"`
	Data   string `koanf:"data" validate:"required" path:"folder"` // created if missing
	HTTP   string `koanf:"http" validate:"required,hostport"`      // of the API and health
	// Admin is the address for operators: see AdminAddresses.
	Admin string `koanf:"admin" validate:"omitempty,hostport"`
	// AdminNames are further names by which browsers may open it.
	AdminNames []string `koanf:"admin_names" validate:"dive,hostname_rfc1123"`
}

// ClusterSection configures how nodes reach each other. Without listen the node runs alone and the
// other keys are ignored.
type ClusterSection struct {
	// Listen is the address for other nodes.
	Listen string `koanf:"listen" validate:"omitempty,hostport"`
	// Advertise is where other nodes reach Listen, if that is another address.
	Advertise string `koanf:"advertise" validate:"omitempty,hostport"`
	// ActorListen is for members of the version before: see cluster/transport/remoting.
	ActorListen string `koanf:"actor_listen" validate:"omitempty,hostport"`
	// ActorAdvertise is where other nodes reach ActorListen, if that is another address.
	ActorAdvertise string        `koanf:"actor_advertise" validate:"omitempty,hostport"`
	First          bool          `koanf:"first"` // creates the ledger if its folder has none
	Seeds          []SeedSection `koanf:"seeds" validate:"dive"`
	// Keyring holds the gossip keys.
	Keyring string `koanf:"keyring" validate:"required_with=Listen" path:"file"`
	Voters  int    `koanf:"voters" validate:"omitempty,oneof=3 5"`
	Profile string `koanf:"profile" validate:"omitempty,oneof=lan wan"`
}

// SeedSection is a node to contact while the committed member table is unknown.
type SeedSection struct {
	Name    string `koanf:"name" validate:"required,hostname_rfc1123"` // in its certificate
	Address string `koanf:"address" validate:"required,hostport"`      // where others reach it
}

// ChainSection names the deployment to serve and the endpoints to reach it.
type ChainSection struct {
	ID        uint64            `koanf:"id" validate:"required"`
	Genesis   string            `koanf:"genesis" validate:"omitempty,hash"` // expected hash of block 0
	Gateway   string            `koanf:"gateway" validate:"required,address"`
	Registry  string            `koanf:"registry" validate:"required,address"`
	Tally     string            `koanf:"tally" validate:"omitempty,address"` // empty: no secret sums
	Alarm     string            `koanf:"alarm" validate:"omitempty,address"` // empty: no alarms
	Start     uint64            `koanf:"start"`                              // deployment block
	Finality  string            `koanf:"finality" validate:"required,finality"`
	Hashes    string            `koanf:"hashes" validate:"omitempty,oneof=computed reported"`
	Poll      time.Duration     `koanf:"poll" validate:"min=10ms,max=1m"`
	Timeout   time.Duration     `koanf:"timeout" validate:"min=100ms,max=2m"` // of one call
	Endpoints []EndpointSection `koanf:"endpoints" validate:"min=1,dive"`
	// Quorum is how many endpoints must return the same block; 0 means a majority of them.
	Quorum int `koanf:"quorum" validate:"min=0"`
	// WSEndpoints are ws or wss URLs that announce new blocks.
	WSEndpoints []string `koanf:"ws_endpoints" validate:"dive,url,startswith=ws"`
}

// EndpointSection is one JSON-RPC endpoint.
type EndpointSection struct {
	URL      string `koanf:"url" validate:"required,url"`
	Operator string `koanf:"operator" validate:"required"` // the organisation that is trusted
}

// senderSection is the account that pays for settlements.
type senderSection struct {
	// KeyFile holds 64 hex digits and has mode 600.
	KeyFile string `koanf:"key_file" validate:"required" path:"file"`
	// MaxGasPrice is the highest price for a unit of gas, in gwei.
	MaxGasPrice uint64 `koanf:"max_gas_price" validate:"min=1,max=1000000000"`
}

// PartySection is a party in a node's configuration.
type PartySection struct {
	Index     uint16   `koanf:"index" validate:"min=1"`
	Region    string   `koanf:"region" validate:"required,hostname_rfc1123"`
	Name      string   `koanf:"name" validate:"required"` // in its certificate
	Endpoints []string `koanf:"endpoints" validate:"min=1,dive,hostport"`
}

// partyOwnSection is the party's own section in its configuration.
type partyOwnSection struct {
	Index  uint16 `koanf:"index" validate:"min=1"`
	Region string `koanf:"region" validate:"required,hostname_rfc1123"`
	// Operator is the organisation that runs the party, for those who choose committees.
	Operator string `koanf:"operator" validate:"omitempty,hostname_rfc1123"`
	Data     string `koanf:"data" validate:"required" path:"folder"`
	Listen   string `koanf:"listen" validate:"required,hostport"`
	// Advertise is where nodes reach Listen, if that is another address.
	Advertise string `koanf:"advertise" validate:"omitempty,hostport"`
	HTTP      string `koanf:"http" validate:"required,hostport"`
	// Admin is the address for operators: see AdminAddresses.
	Admin string `koanf:"admin" validate:"omitempty,hostport"`
	// AdminNames are further names by which browsers may open it.
	AdminNames   []string `koanf:"admin_names" validate:"dive,hostname_rfc1123"`
	AllowBlinded bool     `koanf:"allow_blinded"` // sign without the constant-time library
	Standby      bool     `koanf:"standby"`       // sign shares, attest no outcomes
	// TrustBlockTime releases time keys by the chain's time alone; for development chains.
	TrustBlockTime bool `koanf:"trust_block_time"`
	// Rate and Burst limit new requests of one node, and of one app: a second, and at once.
	Rate  int `koanf:"rate" validate:"min=1"`
	Burst int `koanf:"burst" validate:"min=1"`
}

// auditSection configures the log of what the party releases.
type auditSection struct {
	// Pad fills up the releases to users that are published together to a multiple of it.
	Pad int `koanf:"pad" validate:"min=0,max=256"`
	// UnloggedPublic makes public releases go on when no space is left for the log.
	UnloggedPublic bool `koanf:"unlogged_public"`
}

// CustodySection names the files of the party's secrets: key shares, receiver keys and account.
type CustodySection struct {
	// Folder has one sealed file for each secret.
	Folder string `koanf:"folder" validate:"required" path:"folder"`
	// Identity is the age identity that unseals them.
	Identity string `koanf:"identity" validate:"required" path:"file"`
	// Recipients are further age public keys that can unseal them.
	Recipients []string `koanf:"recipients" validate:"dive,recipient"`
	// Copies are folders that get every file before it counts. They must exist.
	Copies []string `koanf:"copies" validate:"dive,required" path:"folder"`
}

// CeremonySection has the times of key ceremonies: see ceremony.Settings.
type CeremonySection struct {
	Deal    time.Duration `koanf:"deal"`
	Check   time.Duration `koanf:"check"`
	End     time.Duration `koanf:"end"`
	Refresh time.Duration `koanf:"refresh"`
	Erase   time.Duration `koanf:"erase"`
}

// joinSection configures the join service of a node, and the renewal of its own certificate.
type joinSection struct {
	// Listen is an address for the join service alone. It also answers on cluster.listen.
	Listen string `koanf:"listen" validate:"omitempty,hostport"`
	// Advertise is where members reach Listen, if that is another address.
	Advertise string `koanf:"advertise" validate:"omitempty,hostport"`
	// Servers are join services that renew the certificate. The node learns of others from them.
	Servers []string `koanf:"servers" validate:"dive,hostport"`
	// CertificateTTL is the validity of the certificates that this node issues.
	CertificateTTL time.Duration `koanf:"certificate_ttl" validate:"min=10s,max=720h"`
}

// renewSection configures the renewal of a party's certificate.
type renewSection struct {
	// Servers are join services that renew the certificate. The party learns of others from them.
	Servers []string `koanf:"servers" validate:"dive,hostport"`
}

// cacheSection names a cache that the nodes of a region share.
type cacheSection struct {
	// Redis is the URL of its server.
	Redis string `koanf:"redis" validate:"omitempty,redis"`
}

// LogSection configures the structured log on standard error.
type LogSection struct {
	Level  string `koanf:"level" validate:"oneof=debug info warn error"`
	Format string `koanf:"format" validate:"oneof=json text"`
}

// TelemetrySection configures the export of traces. Metrics are always served over HTTP.
type TelemetrySection struct {
	OTLP string `koanf:"otlp" validate:"omitempty,hostport"` // gRPC endpoint of a collector
}

// DefaultNodeConfig returns the defaults of a node's configuration.
func DefaultNodeConfig() NodeConfig {
	return NodeConfig{
		Node:  NodeSection{HTTP: "127.0.0.1:8080"},
		Chain: defaultChain(),
		// 500 gwei is exceeded only in the worst hours of the most expensive chain.
		Sender: senderSection{MaxGasPrice: 500},
		Join:   joinSection{CertificateTTL: 24 * time.Hour},
		Log:    LogSection{Level: "info", Format: "json"},
	}
}

// DefaultPartyConfig returns the defaults of a party's configuration.
func DefaultPartyConfig() PartyConfig {
	return PartyConfig{
		Party: partyOwnSection{Listen: "127.0.0.1:9090", HTTP: "127.0.0.1:9091",
			Rate: party.DefaultRateLimit.Rate, Burst: party.DefaultRateLimit.Burst},
		Ceremony: CeremonySection(ceremony.DefaultSettings()),
		Chain:    defaultChain(),
		Log:      LogSection{Level: "info", Format: "json"},
	}
}

func defaultChain() ChainSection {
	return ChainSection{Finality: "finalized", Hashes: "computed", Poll: time.Second,
		Timeout: 5 * time.Second}
}

// Validate checks each key and the relations between them. The error names the key at fault.
func (c NodeConfig) Validate() error {
	if err := validate(c); err != nil {
		return err
	}
	seen := make(map[uint16]bool)
	for at, party := range c.Parties {
		if seen[party.Index] {
			return messages.BadConfig(fmt.Sprintf("parties[%d].index", at),
				fmt.Sprintf("party %d is listed twice", party.Index))
		}
		seen[party.Index] = true
	}
	if c.Cluster.Listen != "" && !c.Cluster.First && len(c.Cluster.Seeds) == 0 {
		return messages.BadConfig("cluster.seeds", "name a node to join, or set cluster.first")
	}
	if c.Node.Admin == c.Node.HTTP && !anyPort(c.Node.HTTP) {
		return messages.BadConfig("node.admin", "is the same as node.http")
	}
	if err := c.validateAddresses(); err != nil {
		return err
	}
	return c.Chain.validateRelations()
}

// Validate checks each key and the relations between them. The error names the key at fault.
func (c PartyConfig) Validate() error {
	if err := validate(c); err != nil {
		return err
	}
	if c.Party.Listen == c.Party.HTTP && !anyPort(c.Party.Listen) {
		return messages.BadConfig("party.http", "is the same as party.listen")
	}
	if c.Party.Admin == c.Party.HTTP && !anyPort(c.Party.HTTP) {
		return messages.BadConfig("party.admin", "is the same as party.http")
	}
	if err := checkAdvertised("party.advertise", c.Party.Advertise); err != nil {
		return err
	}
	if c.Party.TrustBlockTime && !IsDevChain(c.Chain.ID) {
		return messages.BadConfig("party.trust_block_time", fmt.Sprintf("is for development chains "+
			"only: the producer of the blocks of chain %d could open every letter", c.Chain.ID))
	}
	for at, folder := range c.Custody.Copies {
		if filepath.Clean(folder) == filepath.Clean(c.Custody.Folder) {
			return messages.BadConfig(fmt.Sprintf("custody.copies[%d]", at), "is custody.folder")
		}
	}
	return c.Chain.validateRelations()
}

// Name returns the party's name in logs and in the admin API.
func (c PartyConfig) Name() string { return "party-" + strconv.Itoa(int(c.Party.Index)) }
