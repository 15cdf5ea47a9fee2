package ethereum

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/ethereum/go-ethereum/common"
	"github.com/ethereum/go-ethereum/core/types"
	"github.com/ethereum/go-ethereum/crypto"

	"kmsgateway/actors"
	"kmsgateway/actors/chain"
	"kmsgateway/actors/ethereum/endpoint"
	"kmsgateway/crypto/bls"
	"kmsgateway/crypto/dkg"
	"kmsgateway/messages"
	"kmsgateway/messages/contracts"
)

// receiptPoll is the interval between two reads of a receipt.
const receiptPoll = 100 * time.Millisecond

// DeployConfig holds the initial settings of registry and gateway.
type DeployConfig struct {
	Governor messages.Address // of the registry; zero means the sender
	Delay    time.Duration    // between announcement and effect; 0 only on development chains
	Grace    time.Duration    // time after a deadline in which a settlement is still accepted
	// MinLifetime is the least time between a request and its deadline, 1 s to 30 days.
	MinLifetime time.Duration
	Keys        []NewKey // staged immediately, and activated if Delay is 0
	// TallyRate is the fee rate of tallies, as NewKey.FeeRate is that of requests.
	TallyRate messages.Wei
	// AlarmRate is that of alarms; zero means a multiple of the current gas price.
	AlarmRate messages.Wei
	// Progress receives a line for each transaction that is mined; nil receives none.
	Progress func(line string)
}

// NewKey describes a key to be staged in the registry. For a dealer's key, Info.Result, Ceremony
// and Proposer are zero.
type NewKey struct {
	Info        messages.KeyInfo // Key, Master and Result are used
	Ceremony    dkg.CeremonyID   // that made the key
	Proposer    messages.Address // of the ceremony, in whose log it is found
	Certificate bls.Signature    // of the master key on Info.Result
	Treasury    messages.Address // receives the key's fees
	FeeRate     messages.Wei     // per unit of gas; below 2^128
}

// Deployment holds the addresses of the contracts.
type Deployment struct {
	KeyLog   messages.Address
	Registry messages.Address
	Gateway  messages.Address
	Tally    messages.Address
	Alarm    messages.Address
	Block    messages.Height // in which the gateway was deployed; a listener starts there
}

// Deploy deploys the contracts on the client's chain and stages keys. The client's
// config needs no gateway address. Deploy returns when all transactions are mined or ctx ends. The
// account's last deployment is resumed if it was interrupted; see findInterrupted.
func Deploy(
	ctx context.Context, client *Client, key SenderKey, config DeployConfig,
) (Deployment, error) {
	if config.Governor == (messages.Address{}) {
		config.Governor = key.Address()
	}
	state, err := client.idleAccount(ctx, key)
	if err != nil {
		return Deployment{}, err
	}
	config = config.withAlarmRate(state)
	deployment := deploymentAt(key.Address(), state.Nonce)
	txs, err := deployment.transactions(config)
	if err != nil {
		return Deployment{}, err
	}
	done := 0
	if found, mined, err := client.findInterrupted(ctx, key.Address(), state.Nonce, config,
		len(txs)); err != nil {
		return Deployment{}, err
	} else if mined > 0 {
		deployment, done = found, mined
		if txs, err = deployment.transactions(config); err != nil {
			return Deployment{}, err
		}
		config.report("resumes the deployment of registry %s", deployment.Registry)
	}
	heights, err := client.sendAll(ctx, key, state, txs[done:], config.report)
	if err != nil {
		return Deployment{}, err
	}
	deployment.Block = state.Height // without a key there was no request before
	if done < gatewayNumber {
		deployment.Block = heights[gatewayNumber-1-done]
	}
	return deployment, nil
}

// report passes a line to Progress.
func (c DeployConfig) report(format string, values ...any) {
	if c.Progress != nil {
		c.Progress(fmt.Sprintf(format, values...))
	}
}

// A deployment has five contracts; the gateway is the third.
const (
	contractCount = 5
	gatewayNumber = 3
)

// deploymentAt returns the addresses of a deployment whose first transaction has a nonce.
func deploymentAt(sender messages.Address, nonce uint64) Deployment {
	at := func(nonce uint64) messages.Address {
		return messages.Address(crypto.CreateAddress(common.Address(sender), nonce))
	}
	return Deployment{KeyLog: at(nonce), Registry: at(nonce + 1), Gateway: at(nonce + 2),
		Tally: at(nonce + 3), Alarm: at(nonce + 4)}
}

// findInterrupted finds a deployment of the account that lacks its last transactions, of total, and
// returns how many are mined. The contracts have the addresses that follow from the nonces, know
// each other, and have the same governor and delay.
func (c *Client) findInterrupted(
	ctx context.Context, sender messages.Address, nonce uint64, config DeployConfig, total int,
) (Deployment, int, error) {
	for mined := 1; mined < total && uint64(mined) <= nonce; mined++ {
		found := deploymentAt(sender, nonce-uint64(mined))
		is, err := c.isDeployed(ctx, found, config, mined)
		if is || err != nil {
			return found, mined, err
		}
	}
	return Deployment{}, 0, nil
}

// isDeployed reports whether the first mined transactions of a deployment had their effect.
func (c *Client) isDeployed(
	ctx context.Context, d Deployment, config DeployConfig, mined int,
) (bool, error) {
	registry := contracts.NewKMSRegistry()
	word := func(address messages.Address) []byte { return common.LeftPadBytes(address[:], 32) }
	delay := common.BigToHash(bigOf(uint64(config.Delay / time.Second)))
	for _, check := range []struct {
		after      int // so many transactions
		to         messages.Address
		data, want []byte
	}{
		{1, d.KeyLog, contracts.NewKeyLog().PackHeadOf(common.Address{}), make([]byte, 32)},
		{2, d.Registry, registry.PackKeyLog(), word(d.KeyLog)},
		{2, d.Registry, registry.PackGateway(), word(d.Gateway)},
		{2, d.Registry, registry.PackGovernor(), word(config.Governor)},
		{2, d.Registry, registry.PackDelay(), delay[:]},
		{3, d.Gateway, c.contract.PackRegistry(), word(d.Registry)},
		{4, d.Tally, contracts.NewTallyContract().PackRegistry(), word(d.Registry)},
		{5, d.Alarm, c.alarm.PackGovernor(), word(config.Governor)},
	} {
		if mined < check.after {
			break
		}
		output, err := c.callContract(ctx, check.to, check.data, messages.BlockRef{})
		if endpoint.IsServerError(err) || err == nil && !bytes.Equal(output, check.want) {
			return false, nil
		}
		if err != nil {
			return false, err
		}
	}
	if mined <= contractCount {
		return true, nil
	}
	output, err := c.callContract(ctx, d.Registry, registry.PackKeyOf(config.Keys[0].Info.Key),
		messages.BlockRef{})
	if err != nil {
		return false, toGatewayError("read key", err)
	}
	key, err := registry.UnpackKeyOf(output)
	return err == nil && actors.KeyStatus(key.Status) == actors.KeyStaged, nil
}

// idleAccount reads the state of an account that has no pending transaction. Another one with the
// same nonce would be replaced, or hold up the deployment.
func (c *Client) idleAccount(ctx context.Context, key SenderKey) (chain.ChainState, error) {
	state, err := NewTxSender(c, key).ReadState(ctx, nil)
	if err != nil {
		return state, err
	}
	pending, err := endpoint.First(ctx, c.pool, "read pending transactions",
		func(ctx context.Context, e *server) (quantity, error) {
			return endpoint.Call[quantity](ctx, e, "eth_getTransactionCount",
				common.Address(key.Address()), "pending")
		})
	if err != nil {
		return state, err
	}
	if uint64(pending) > state.Nonce {
		return state, messages.BadConfig("sender", fmt.Sprintf("%s has %d transactions that are not "+
			"mined, the first with nonce %d: wait for them, or replace them at a higher price, then "+
			"repeat the command", key.Address(), uint64(pending)-state.Nonce, state.Nonce))
	}
	return state, nil
}

// deployTx is one transaction of a deployment.
type deployTx struct {
	name string
	to   *messages.Address // nil deploys a contract
	data []byte
	gas  uint64 // used on a chain with the rules of Osaka
}

// Gas of a deployment's transactions, by receipts under the rules of Osaka. TestDeploymentGas
// compares them. Only the first transaction can be estimated, because the others depend on it; its
// estimate shows what the chain charges in proportion to these.
const (
	gasKeyLog     = 448_700
	gasRegistry   = 4_960_600
	gasGateway    = 5_208_900
	gasTally      = 4_658_900
	gasAlarm      = 2_111_500
	gasStageKey   = 692_200
	gasActivation = 32_300
)

// transactions returns the transactions in order. Registry and gateway need each other's address,
// which follows from the sender's nonces.
func (d Deployment) transactions(config DeployConfig) ([]deployTx, error) {
	registry, gateway := contracts.NewKMSRegistry(), contracts.NewGatewayContract()
	governor, delay := common.Address(config.Governor), uint64(config.Delay/time.Second)
	construct := registry.PackConstructor(common.Address(d.Gateway), common.Address(d.KeyLog),
		governor, delay)
	txs := []deployTx{
		{name: "key log " + d.KeyLog.String(), gas: gasKeyLog,
			data: common.FromHex(contracts.KeyLogMetaData.Bin)},
		{name: "registry " + d.Registry.String(), gas: gasRegistry,
			data: append(common.FromHex(contracts.KMSRegistryMetaData.Bin), construct...)},
		{name: "gateway " + d.Gateway.String(), gas: gasGateway, data: append(
			common.FromHex(contracts.GatewayContractMetaData.Bin),
			gateway.PackConstructor(common.Address(d.Registry), uint64(config.Grace/time.Second),
				uint64(config.MinLifetime/time.Second))...)},
		{name: "tally contract " + d.Tally.String(), gas: gasTally, data: append(
			common.FromHex(contracts.TallyContractMetaData.Bin),
			contracts.NewTallyContract().PackConstructor(common.Address(d.Registry), governor, delay,
				governor, common.Hash(config.TallyRate).Big())...)},
		alarmTx(d.Alarm, config),
	}
	for _, newKey := range config.Keys {
		stage, err := stageKeyTx(d.Registry, newKey)
		if err != nil {
			return nil, err
		}
		txs = append(txs, stage)
		if config.Delay == 0 {
			txs = append(txs, activateKeyTx(d.Registry, newKey.Info))
		}
	}
	return txs, nil
}

// stageKeyTx announces a key. The registry needs the public key in both encodings and compares
// them. The certificate is verified here too, since a revert would not say what is wrong.
func stageKeyTx(registry messages.Address, newKey NewKey) (deployTx, error) {
	master, err := bls.ParsePublicKey(newKey.Info.Master[:])
	if err != nil {
		return deployTx{}, messages.MalformedField("master key", "not a point of the group")
	}
	if !dkg.VerifyCertificate(master, dkg.Result(newKey.Info.Result), newKey.Certificate) {
		return deployTx{}, messages.MalformedField("certificate",
			"not the master key's signature on the ceremony's result")
	}
	point, certificate := master.EVM(), newKey.Certificate.EVM()
	data, err := contracts.NewKMSRegistry().TryPackStageKey(contracts.KeyConfig{
		KeyId: newKey.Info.Key, Mpk: newKey.Info.Master[:], MpkPoint: point[:],
		Ceremony: newKey.Ceremony, Proposer: common.Address(newKey.Proposer),
		Result: newKey.Info.Result, Certificate: certificate[:],
		Treasury: common.Address(newKey.Treasury), FeeRate: common.Hash(newKey.FeeRate).Big(),
	})
	if err != nil {
		return deployTx{}, fmt.Errorf("encode a key: %w", err)
	}
	return deployTx{name: "registration of key " + newKey.Info.Key.String(), to: &registry, data: data,
		gas: gasStageKey}, nil
}

// activateKeyTx activates a staged key.
func activateKeyTx(contract messages.Address, key messages.KeyInfo) deployTx {
	return deployTx{name: "activation of key " + key.Key.String(), to: &contract, gas: gasActivation,
		data: contracts.NewKMSRegistry().PackActivateKey(key.OnChain())}
}

// sendNext sends one transaction with the sender's next nonce and waits until it is mined.
func (c *Client) sendNext(ctx context.Context, key SenderKey, tx deployTx) error {
	state, err := c.idleAccount(ctx, key)
	if err != nil {
		return err
	}
	_, err = c.sendAll(ctx, key, state, []deployTx{tx}, DeployConfig{}.report)
	return err
}

// sendAll sends all transactions, waits until they are mined, and returns their block heights.
func (c *Client) sendAll(
	ctx context.Context, key SenderKey, state chain.ChainState, txs []deployTx,
	report func(format string, values ...any),
) ([]messages.Height, error) {
	offer, err := c.offer(ctx, key, state, txs)
	if err != nil {
		return nil, err
	}
	hashes := make([]messages.Hash, len(txs))
	for i, tx := range txs {
		signed, err := key.sign(c.chainID, types.DynamicFeeTx{
			Nonce: state.Nonce + uint64(i), To: (*common.Address)(tx.to), Data: tx.data,
			Gas: offer.gas[i], GasTipCap: bigOf(offer.price.Tip), GasFeeCap: bigOf(offer.price.Cap)})
		if err != nil {
			return nil, err
		}
		if err := c.broadcastNext(ctx, signed, hashes[:i]); err != nil {
			return nil, fmt.Errorf("send %s: %w", tx.name, err)
		}
		hashes[i] = messages.Hash(signed.Hash())
	}
	heights := make([]messages.Height, len(txs))
	for i, tx := range txs {
		height, err := c.awaitReceipt(ctx, hashes[i])
		if err != nil {
			return nil, fmt.Errorf("deploy %s: %w", tx.name, err)
		}
		heights[i] = height
		report("%s is in block %d", tx.name, height)
	}
	return heights, nil
}

// broadcastNext broadcasts a transaction. An account with a delegation has to wait until its
// earlier ones are mined.
func (c *Client) broadcastNext(
	ctx context.Context, signed *types.Transaction, earlier []messages.Hash,
) error {
	raw, err := signed.MarshalBinary()
	if err != nil {
		return fmt.Errorf("encode a transaction: %w", err)
	}
	err = c.broadcast(ctx, signed, raw)
	for errors.Is(err, chain.ErrInFlight) && len(earlier) > 0 {
		if _, err := c.awaitReceipt(ctx, earlier[len(earlier)-1]); err != nil {
			return err
		}
		select { // the pool learns of the block a moment later
		case <-ctx.Done():
			return endpoint.DeadlineExceeded("broadcast", ctx.Err())
		case <-time.After(receiptPoll):
		}
		err = c.broadcast(ctx, signed, raw)
	}
	return err
}

// awaitReceipt polls for a receipt and returns its block height.
func (c *Client) awaitReceipt(ctx context.Context, hash messages.Hash) (messages.Height, error) {
	ticker := time.NewTicker(receiptPoll)
	defer ticker.Stop()
	for {
		receipt, err := c.receipt(ctx, hash)
		if err != nil {
			return 0, err
		}
		if receipt != nil && receipt.BlockNumber != nil && receipt.Status != nil {
			if *receipt.Status == 0 {
				return 0, fmt.Errorf("transaction %s reverted", hash)
			}
			return messages.Height(*receipt.BlockNumber), nil
		}
		select {
		case <-ctx.Done():
			return 0, endpoint.DeadlineExceeded("await receipt", ctx.Err())
		case <-ticker.C:
		}
	}
}
