package bootstrap

import (
	"context"
	"time"

	"kmsgateway/actors/userdecrypt"
	"kmsgateway/cluster/ciphertexts"
	"kmsgateway/messages"
)

// createUserDecryption creates the user-decryption service if the node can read the on-chain
// conditions of permits.
func (c *Core) createUserDecryption() (err error) {
	cfg := c.cfg
	if cfg.Permits == nil {
		return nil
	}
	serves := func(id messages.KeyID) bool { _, known := cfg.Keys.Key(id); return known }
	c.users, err = userdecrypt.New(userdecrypt.Config{Ledger: c.ledger,
		Chain:  permitChain{cfg.Permits, c.store},
		Router: c.host, ServesKey: serves, ChainID: cfg.Chain, Gateway: cfg.Gateway,
		Publish: cfg.Publish, Clock: cfg.Clock})
	if err != nil {
		return err
	}
	c.ledger.Subscribe(c.users.Handle) // until the ledger closes
	return c.host.Register(c.users.Kind())
}

// permitChain reads the conditions of permits on the chain. It finds the app in the registration of
// the ciphertext, which the request needs next.
type permitChain struct {
	userdecrypt.Chain
	ciphertexts *ciphertexts.Store
}

// findAppTime limits the search for an app. Without the app a permit is admitted all the same.
const findAppTime = 2 * time.Second

// UserAccess implements userdecrypt.Chain.
func (c permitChain) UserAccess(
	ctx context.Context, permit messages.AdmitUser, at messages.BlockRef,
) (messages.UserAccess, error) {
	access, err := c.Chain.UserAccess(ctx, permit, at)
	if err != nil || access.Refusal(permit.Handles, permit.User) != nil {
		return access, err
	}
	ctx, cancel := context.WithTimeout(ctx, findAppTime)
	defer cancel()
	if registered, err := c.ciphertexts.Fetch(ctx, permit.Handles[0], 0); err == nil {
		access.App = registered.App
	}
	return access, nil
}

// maxEvidence is how many files are kept for each party. One proves that it lies; more would only
// fill the disk.
const maxEvidence = 100
