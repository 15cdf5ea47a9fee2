package devnet

import (
	"cmp"
	"path/filepath"
	"time"

	"kmsgateway/bootstrap/config"
	"kmsgateway/bootstrap/keys"
	"kmsgateway/cluster/pki"
	"kmsgateway/crypto/bls"
)

const (
	// Confirmations is the number of blocks on top of a block that counts as final.
	Confirmations = 1
	// Finality is the same in a configuration.
	Finality = "confirmations:1"
	// chainPoll is how often nodes and parties look for new blocks.
	chainPoll = 100 * time.Millisecond
	// keysFolder is the folder of the dealt key, below the folder of the network.
	keysFolder = "keys"
)

// Deployment is what the configurations of all nodes and parties of a network have in common. Each
// member has a data folder of its own name below Folder.
type Deployment struct {
	Folder   string
	Chain    uint64 // id of the chain
	ChainURL string // http
	ChainWS  string // ws; "" if the chain serves no WebSockets
	Finality string // as in a configuration
	Operator string // name of the chain endpoint's operator
	Gateway  string // address of the contract
	Registry string // address of the contract
	Tally    string // address of the contract
	Alarm    string // address of the contract
	Start    uint64 // the first block to read
	LogLevel string // "" for the default
	Dealt    bool   // a dealer has made the key; otherwise the parties make it
}

// Node configures a node that listens for HTTP at http and pays with the key in senderKey. The
// caller adds parties, join service and cluster.
func (d Deployment) Node(name, region, http, senderKey string) config.NodeConfig {
	cfg := config.DefaultNodeConfig()
	cfg.Node = config.NodeSection{Name: name, Region: region, Data: d.path(name), HTTP: http}
	cfg.Chain = d.chain()
	cfg.Sender.KeyFile = senderKey
	cfg.Keys = d.dealtKeys()
	cfg.TLS = d.TLS(name)
	cfg.Log.Level = cmp.Or(d.LogLevel, cfg.Log.Level)
	return cfg
}

// Cluster configures a node as a member of a cluster of several. The first node creates it.
func (d Deployment) Cluster(name, listen string) config.ClusterSection {
	return config.ClusterSection{Listen: listen, First: name == NodeName(1),
		Keyring: d.path(name, "tls", "gossip.key")}
}

// Party configures the party with an index, from 1 on, which listens for nodes at listen.
func (d Deployment) Party(index int, region, listen, http string) config.PartyConfig {
	name := PartyName(index)
	cfg := config.DefaultPartyConfig()
	own := &cfg.Party
	own.Index, own.Region, own.Data = uint16(index), region, d.path(name)
	own.Listen, own.HTTP, own.AllowBlinded = listen, http, !bls.ConstantTime
	own.TrustBlockTime = true // dApp authors move the chain's time
	cfg.Custody = keys.Custody(d.path(keysFolder), index)
	cfg.Chain = d.chain()
	cfg.Keys = d.dealtKeys()
	cfg.TLS = d.TLS(name)
	cfg.Log.Level = cmp.Or(d.LogLevel, cfg.Log.Level)
	return cfg
}

// TLS names the certificate files of a member. The first node holds the cluster's authority and
// reads its certificate from there.
func (d Deployment) TLS(name string) pki.Files {
	files := pki.Files{CA: d.path(name, "tls", "ca.pem"),
		Certificate: d.path(name, "tls", name+".pem"), Key: d.path(name, "tls", name+".key")}
	if name == NodeName(1) {
		files.CA = d.path(name, "ca", "ca.pem")
	}
	return files
}

// PublicKey is the path of the public key file that the dealer writes.
func (d Deployment) PublicKey() string { return d.path(keysFolder, "public.json") }

func (d Deployment) dealtKeys() []string {
	if !d.Dealt {
		return nil
	}
	return []string{d.PublicKey()}
}

func (d Deployment) path(parts ...string) string {
	return filepath.Join(append([]string{d.Folder}, parts...)...)
}

func (d Deployment) chain() config.ChainSection {
	section := config.DefaultNodeConfig().Chain
	section.ID = d.Chain
	section.Gateway, section.Registry, section.Start = d.Gateway, d.Registry, d.Start
	section.Tally, section.Alarm = d.Tally, d.Alarm
	section.Finality = d.Finality
	section.Poll = chainPoll
	section.Endpoints = []config.EndpointSection{{URL: d.ChainURL, Operator: d.Operator}}
	if d.ChainWS != "" {
		section.WSEndpoints = []string{d.ChainWS}
	}
	return section
}
