package keys

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"time"

	"kmsgateway/actors/chain"
	"kmsgateway/actors/ethereum"
	"kmsgateway/bootstrap/config"
	"kmsgateway/messages"
)

// DeployOptions configures Deploy.
type DeployOptions struct {
	RPC       []string      // JSON-RPC endpoints; see dial
	Chain     uint64        // expected chain id; 0 accepts any
	SenderKey string        // key file of the account that deploys and governs the contracts
	PublicKey string        // public key file to register; "" registers none
	Grace     time.Duration // after a deadline, in which settlements are still accepted
	Delay     time.Duration // of governance changes; see delay
	// MinLifetime is the least time between a request and its deadline; see minLifetime.
	MinLifetime time.Duration
	Progress    func(line string) // receives warnings and what is mined; may be nil
}

// realDelay is the default delay of governance changes on real chains, so that users of the
// registry can react to an announced change.
const realDelay = 48 * time.Hour

// delay returns the delay of governance changes. Only development chains default to none, so that
// keys are active at once.
func (d DeployOptions) delay(chain messages.ChainID) time.Duration {
	if d.Delay == 0 && !config.IsDevChain(uint64(chain)) {
		return realDelay
	}
	return d.Delay
}

const (
	// devMinLifetime is enough for the development chain, which finalizes within seconds.
	devMinLifetime = 10 * time.Second
	// maxMinLifetime is the longest lifetime that the contract allows (Limits.sol).
	maxMinLifetime = 30 * 24 * time.Hour
)

// minLifetime returns the least time between a request and its deadline. If it is not set, it is
// measured on real chains.
func (d DeployOptions) minLifetime(
	ctx context.Context, client *ethereum.Client,
) (time.Duration, error) {
	switch {
	case d.MinLifetime != 0 && (d.MinLifetime < time.Second || d.MinLifetime > maxMinLifetime):
		return 0, messages.MalformedField("--min-lifetime", fmt.Sprintf("want 1s to %s", maxMinLifetime))
	case d.MinLifetime != 0:
		return d.MinLifetime, nil
	case config.IsDevChain(uint64(client.Chain())):
		return devMinLifetime, nil
	default:
		return client.MeasureLifetime(ctx)
	}
}

// Deployed describes the deployed contracts, with the keys of a configuration's chain section.
type Deployed struct {
	Chain    messages.ChainID `json:"id"`
	Gateway  messages.Address `json:"gateway"`
	Registry messages.Address `json:"registry"`
	Tally    messages.Address `json:"tally,omitzero"` // zero where secret votes cannot be served
	Alarm    messages.Address `json:"alarm"`
	Start    messages.Height  `json:"start"`
	Hashes   string           `json:"hashes,omitempty"`
	// Endpoints has the endpoints that were used.
	Endpoints []endpoint `json:"endpoints"`
}

// endpoint is a JSON-RPC endpoint in a configuration's chain section.
type endpoint struct {
	URL string `json:"url"`
	// Operator is the host, for the reader to replace. For a single endpoint it is "", so that the
	// file keeps its own.
	Operator string `json:"operator,omitempty"`
}

// open reads the sender's key, connects to the chain and checks that it can run the contracts.
func (d DeployOptions) open(ctx context.Context) (ethereum.SenderKey, *ethereum.Client, error) {
	key, err := ethereum.ReadSenderKey(d.SenderKey)
	if err != nil {
		return key, nil, messages.BadFile("--sender", err)
	}
	client, err := dial(ctx, ethereum.Config{Endpoints: d.RPC,
		ChainID: messages.ChainID(d.Chain), Finality: chain.Finalized(), Clock: time.Now,
		Publish: func(context.Context, messages.Fact) {}})
	if err != nil {
		return key, nil, err
	}
	if client.ReportedHashes() {
		d.report("warning: the block hashes of chain %d do not follow from its headers, and so prove "+
			"nothing. A block is what most of the endpoints report: they must have different operators, "+
			"who could change it together. Secret votes are not served", client.Chain())
	}
	d.checkFinality(ctx, client)
	return key, client, nil
}

// report passes a line to Progress.
func (d DeployOptions) report(format string, values ...any) {
	if d.Progress != nil {
		d.Progress(fmt.Sprintf(format, values...))
	}
}

// checkFinality warns if blocks do not become final in time. That is no error: nodes can serve such
// a chain with another setting of chain.finality, which the warning names.
func (d DeployOptions) checkFinality(ctx context.Context, client *ethereum.Client) {
	progress, err := client.Progress(ctx)
	grade := messages.Degraded
	if err == nil {
		grade, err = progress.Judge(time.Now())
	}
	if grade != messages.Healthy {
		d.report("warning: %v. %s", err, messages.ReasonOf(messages.CodeOf(err)).Remedy)
	}
}

// Preview returns the chain that Deploy would write to and the account that would pay.
func (d DeployOptions) Preview(ctx context.Context) (messages.ChainID, messages.Address, error) {
	key, client, err := d.open(ctx)
	if err != nil {
		return 0, messages.Address{}, err
	}
	return client.Chain(), key.Address(), client.Close()
}

// Deploy deploys key log, registry, gateway, tally and alarm contract, and registers the key.
func Deploy(ctx context.Context, d DeployOptions) (deployed Deployed, err error) {
	key, client, err := d.open(ctx)
	if err != nil {
		return Deployed{}, err
	}
	defer func() { err = errors.Join(err, client.Close()) }()
	least, err := d.minLifetime(ctx, client)
	if err != nil {
		return Deployed{}, err
	}
	cfg := ethereum.DeployConfig{Grace: d.Grace, Delay: d.delay(client.Chain()), MinLifetime: least,
		TallyRate: feeRate(client.Chain()), AlarmRate: feeRate(client.Chain()), Progress: d.Progress}
	if d.PublicKey != "" {
		fresh, err := newKey(d.PublicKey, key.Address(), feeRate(client.Chain()))
		if err != nil {
			return Deployed{}, err
		}
		cfg.Keys = []ethereum.NewKey{fresh}
	}
	contracts, err := ethereum.Deploy(ctx, client, key, cfg)
	deployed = Deployed{Chain: client.Chain(), Gateway: contracts.Gateway,
		Registry: contracts.Registry, Tally: contracts.Tally, Alarm: contracts.Alarm,
		Start: contracts.Block}
	if client.ReportedHashes() {
		deployed.Hashes, deployed.Tally = config.HashesReported, messages.Address{}
	}
	for _, url := range d.RPC {
		deployed.Endpoints = append(deployed.Endpoints, endpoint{URL: url, Operator: hostOf(url)})
	}
	if len(d.RPC) == 1 {
		deployed.Endpoints[0].Operator = ""
	}
	return deployed, err
}

// DeployAlarm adds an alarm contract to the deployment with a registry, and returns its address.
func DeployAlarm(ctx context.Context, d DeployOptions, registry messages.Address) (
	alarm messages.Address, err error) {
	key, client, err := d.open(ctx)
	if err != nil {
		return alarm, err
	}
	defer func() { err = errors.Join(err, client.Close()) }()
	return ethereum.DeployAlarm(ctx, client, key, registry,
		ethereum.DeployConfig{AlarmRate: feeRate(client.Chain()), Progress: d.Progress})
}

// devFeeRate is the fee rate on development chains, in wei per unit of gas, so that an app
// that pays nothing fails there already. It covers the gas of settlements.
const devFeeRate = 5_000_000_000

// feeRate returns the fee rate of a new key, of tallies and of alarms. On a real chain it is 0:
// until setFee for the first two, while that of alarms follows from the gas price.
func feeRate(chain messages.ChainID) (rate messages.Wei) {
	if config.IsDevChain(uint64(chain)) {
		binary.BigEndian.PutUint64(rate[len(rate)-8:], devFeeRate)
	}
	return rate
}

// newKey reads a public key file.
func newKey(path string, treasury messages.Address, fee messages.Wei) (ethereum.NewKey, error) {
	info, err := ReadPublicKey(path)
	if err != nil {
		return ethereum.NewKey{}, err
	}
	certificate, err := readCertificate(path)
	return ethereum.NewKey{Info: info, Certificate: certificate, Treasury: treasury,
		FeeRate: fee}, err
}
