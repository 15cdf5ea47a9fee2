package demo

import (
	"bytes"
	"context"
	"crypto/rand"
	"slices"
	"testing"
	"time"

	"github.com/ethereum/go-ethereum/common"
	"github.com/ethereum/go-ethereum/crypto"

	"kmsgateway/actors/audit/mirror"
	"kmsgateway/bootstrap/devnet"
	"kmsgateway/crypto/bls"
	"kmsgateway/crypto/vetkd"
	"kmsgateway/messages"
	"kmsgateway/messages/contracts"
)

// checkNumbers draws a number for everybody and one for Blaise, who alone can read it. When that is
// published with the quorum's attestation, it is the one that he has read, and the parties' logs
// show him both releases. The account of Ada is the app.
func checkNumbers(ctx context.Context, t *testing.T, n *inProcessNetwork) {
	t.Helper()
	ada, blaise, gateway := n.bidders[0], n.bidders[1], contracts.NewGatewayContract()
	var drawn [2]*contracts.GatewayContractCiphertextRegistered
	var sent [2]common.Hash
	for i := range sent {
		sent[i] = must(ada.send(ctx, &n.gateway, nil, gasRegister,
			gateway.PackDraw(blaise.address, [32]byte{byte(i)}, n.key.Key)))(t)
	}
	for i := range drawn {
		drawn[i] = must(gateway.UnpackCiphertextRegisteredEvent(must(ada.done(ctx, sent[i]))(t).Logs[0]))(t)
	}
	public, private := drawn[0], drawn[1]
	n.publish(ctx, t, ada, public.Handle, messages.ProofOpening)
	must(ada.do(ctx, &n.gateway, nil, gasRegister,
		gateway.PackAllowRead(private.Handle, blaise.address, 1<<40)))(t)

	_, _, err := n.readMessage(ctx, n.user, value{handle: private.Handle})
	if messages.CodeOf(err) != messages.CodeACLDenied {
		t.Errorf("a stranger reads the number of Blaise: %v", err)
	}
	own := n.readNumber(ctx, t, blaise, private)
	n.publish(ctx, t, ada, private.Handle, messages.ProofQuorum)

	settled := n.awaitNumbers(ctx, t, len(drawn))
	if !bytes.Equal(settled[private.Handle], own) || bytes.Equal(settled[public.Handle], own) {
		t.Errorf("Blaise has read %x, the chain has %x", own, settled)
	}
	n.wantReleases(ctx, t, blaise, private.Handle)
}

// publish has an account request a handle, without a callback.
func (c *dappClient) publish(ctx context.Context, t *testing.T, app *account, handle [32]byte,
	proof messages.Proof) {
	t.Helper()
	head := must(app.client.HeaderByNumber(ctx, nil))(t)
	must(app.send(ctx, &c.gateway, c.fee(1), gasRequest, contracts.NewGatewayContract().PackRequestDecryption(
		[][32]byte{handle}, [4]byte{},
		contracts.Options{Proof: uint8(proof), Deadline: head.Time + 86_400, RefundTo: app.address})))(t)
}

// readNumber reads a number with a permit, as the npm package does.
func (n *inProcessNetwork) readNumber(ctx context.Context, t *testing.T, reader *account,
	drawn *contracts.GatewayContractCiphertextRegistered) []byte {
	t.Helper()
	request := must(n.newReadRequest(ctx, reader, value{handle: drawn.Handle}))(t)
	state := must(n.requestKeys(ctx, must(n.body(request, devnet.ChainID))(t)))(t)
	key := must(vetkd.DerivePurpose(must(bls.ParsePublicKey(n.key.Master[:]))(t), vetkd.PurposeRandom,
		vetkd.NewAppID(devnet.ChainID, n.gateway)))(t).Key()
	signature := must(vetkd.DecryptAndVerify(rand.Reader, must(bls.ParseEncryptedKey(state.Keys[0]))(t),
		request.transport, key, drawn.InputId[:]))(t)
	return must(vetkd.Number(key, drawn.InputId[:], signature))(t)
}

// awaitNumbers waits for so many settlements, and returns the number of each handle.
func (n *inProcessNetwork) awaitNumbers(ctx context.Context, t *testing.T, count int) map[messages.Handle][]byte {
	t.Helper()
	if err := n.awaitEnded(ctx, count); err != nil {
		t.Fatal(err)
	}
	numbers := map[messages.Handle][]byte{}
	for _, settlement := range must(n.read(ctx))(t).settlements {
		numbers[settlement.Outcomes[0].Handle] = settlement.Outcomes[0].Plaintext
	}
	return numbers
}

// wantReleases waits until the owner of a handle sees a release to himself and a public one.
func (n *inProcessNetwork) wantReleases(ctx context.Context, t *testing.T, of *account, handle messages.Handle) {
	t.Helper()
	node := must(mirror.NewNode("http://" + n.node.Addr()))(t)
	defer node.Close()
	owner := mirror.Owner{Address: messages.Address(of.address),
		Sign: func(digest [32]byte) ([]byte, error) { return crypto.Sign(digest[:], of.key) }}
	var seen mirror.Readers
	waited := devnet.WaitFor(ctx, time.Second, func() bool { // parties answer an owner once a second
		answers, err := node.Who(ctx, owner, handle)
		if err == nil {
			seen, err = answers.Readers()
		}
		return err == nil && len(seen.Releases) == 2 && seen.Answered >= seen.Needed
	})
	if waited != nil || !slices.ContainsFunc(seen.Releases, func(r mirror.Release) bool { return r.Reader == owner.Address }) ||
		!slices.ContainsFunc(seen.Releases, func(r mirror.Release) bool { return r.Request.Number > 0 }) {
		t.Errorf("the owner of a number sees %+v, %v", seen, waited)
	}
}
