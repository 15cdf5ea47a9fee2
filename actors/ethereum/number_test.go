package ethereum_test

import (
	"crypto/rand"

	"github.com/ethereum/go-ethereum/common"

	"kmsgateway/actors"
	"kmsgateway/actors/ethereum"
	"kmsgateway/crypto/vetkd"
	"kmsgateway/messages"
	"kmsgateway/messages/contracts"
)

// drawNumbers has the app draw n numbers in one block, and opens each from what the client reads.
func (d *testChain) drawNumbers(client *ethereum.Client, n int) (handles []messages.Handle) {
	d.t.Helper()
	must := func(err error) {
		d.t.Helper()
		if err != nil {
			d.t.Fatal(err)
		}
	}
	parent, err := d.node.HeaderByNumber(d.t.Context(), nil)
	must(err)
	for i := range byte(n) {
		d.send(d.app, contracts.NewGatewayContract().PackDraw(common.Address{0x0f}, [32]byte{i}, keyID))
	}
	d.mine()
	gateway := d.deployment.Gateway
	for i := range byte(n) {
		salt := [32]byte{i}
		id := actors.IdentityOf(chainID, gateway, messages.InputHint{App: d.app.Address(),
			Owner: messages.Address{0x0f}, Salt: vetkd.Keccak256(salt[:], keyID[:], parent.Hash().Bytes())})
		handle := messages.Handle(vetkd.HandleOfParts(id, keyID, [32]byte{}, [32]byte{}, 0))
		registered, err := client.Registration(d.t.Context(), handle, 0)
		must(err)
		hint, err := actors.HintOf(registered)
		must(err)
		key := d.derive(actors.SignerOf(gateway, hint))
		share, err := vetkd.SignShare(rand.Reader, d.master, key, id[:])
		must(err)
		signature, err := share.Check()
		must(err)
		outcome, err := actors.Open(hint, id, key, signature, registered.Ciphertext)
		must(err)
		d.mutex.Lock()
		d.opened[handle] = outcome
		d.mutex.Unlock()
		handles = append(handles, handle)
	}
	return handles
}
