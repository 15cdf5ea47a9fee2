package demo

import (
	"context"
	"fmt"

	"github.com/ethereum/go-ethereum/common"

	"kmsgateway/bootstrap/devnet"
	"kmsgateway/bootstrap/keys"
	"kmsgateway/messages/contracts"
)

// deploy deploys the gateway's contracts and registers a dealt key.
func (n *inProcessNetwork) deploy(ctx context.Context) error {
	keyFile, err := n.writeKey("deployer", n.user)
	if err != nil {
		return err
	}
	options := keys.DeployOptions{RPC: []string{n.chain.URL()}, Chain: devnet.ChainID,
		SenderKey: keyFile, Grace: devnet.SettlementGrace}
	if n.options.Dealer {
		options.PublicKey = n.deployment().PublicKey()
	}
	deployed, err := keys.Deploy(ctx, options)
	if err != nil {
		return err
	}
	n.gateway, n.alarms = common.Address(deployed.Gateway), common.Address(deployed.Alarm)
	n.registry, n.tallies = common.Address(deployed.Registry), common.Address(deployed.Tally)
	n.logf("contracts deployed: gateway %s", n.gateway)
	return nil
}

// deployNotes deploys the dApp that stores notes, and reads what a decryption costs.
func (c *dappClient) deployNotes(ctx context.Context) (err error) {
	if c.user.nonce, err = c.user.client.PendingNonceAt(ctx, c.user.address); err != nil {
		return fmt.Errorf("read nonce: %w", err)
	}
	registry := contracts.NewKMSRegistry()
	output, err := c.user.call(ctx, c.registry, registry.PackKeyOf(c.key.Key))
	if err != nil {
		return fmt.Errorf("read the fee rate: %w", err)
	}
	key, err := registry.UnpackKeyOf(output)
	if err != nil {
		return fmt.Errorf("read the fee rate: %w", err)
	}
	c.feeRate = key.FeeRate
	args := contracts.NewSecretNote().PackConstructor(c.gateway)
	c.notes, err = c.user.deploy(ctx, contracts.SecretNoteMetaData.Bin, args)
	return err
}
