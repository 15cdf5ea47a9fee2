package demo

import (
	"context"
	"testing"

	"kmsgateway/messages"
	"kmsgateway/messages/contracts"
)

// register registers a ciphertext of the user, whose account is the app.
func (c *dappClient) register(ctx context.Context, t *testing.T, own value, ciphertext []byte) {
	t.Helper()
	data := contracts.NewGatewayContract().PackRegister(own.author.address, own.salt, c.key.Key,
		ciphertext)
	must(own.author.do(ctx, &c.gateway, nil, gasRegister, data))(t)
}

// sealed encrypts a text with the user's account as app and registers it.
func (c *dappClient) sealed(ctx context.Context, t *testing.T, text string) value {
	t.Helper()
	own, ciphertext, err := c.encrypt(c.user, c.user.address, []byte(text))
	if err != nil {
		t.Fatal(err)
	}
	c.register(ctx, t, own, ciphertext)
	return own
}

// packRequest encodes a request for values of an app that is an account, without callback, with a
// deadline in an hour.
func (c *dappClient) packRequest(ctx context.Context, t *testing.T, proof messages.Proof,
	secrets []value) []byte {
	t.Helper()
	return must(c.requestData(ctx, proof, secrets, 3600))(t)
}
