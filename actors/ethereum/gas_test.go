package ethereum_test

import (
	"testing"

	"kmsgateway/actors/chain"
	"kmsgateway/actors/ethereum"
	"kmsgateway/messages"
)

// The gas limit must suffice for every batch, even if each callback burns its whole limit. The app
// here is an account without code, so its callbacks burn nothing. The unused gas must therefore
// cover all callback limits and the contract's reserve before the last callback.
func TestGasLimitCoversEverySettlement(t *testing.T) {
	t.Parallel()
	const reserve = 20_000 // Callbacks.RESERVE
	d := newTestChain(t)
	client := d.dial(d.endpoint())
	txSender := ethereum.NewTxSender(client, d.sender)
	type shape struct {
		name              string
		requests, handles int
		size              int
		proof             messages.Proof
		rejected, numbers bool
	}
	for _, s := range []shape{
		{name: "one, empty", requests: 1, handles: 1, proof: messages.ProofOpening},
		{name: "one byte", requests: 1, handles: 1, size: 1, proof: messages.ProofOpening},
		{name: "one kilobyte", requests: 1, handles: 1, size: 1024, proof: messages.ProofOpening},
		{name: "sixteen handles", requests: 1, handles: 16, size: 512, proof: messages.ProofOpening},
		{name: "all that fits", requests: 8, handles: 16, size: 512, proof: messages.ProofOpening},
		{name: "fifty small ones", requests: 50, handles: 1, size: 32, proof: messages.ProofOpening},
		{name: "attested", requests: 1, handles: 1, size: 32, proof: messages.ProofQuorum},
		{name: "attested together", requests: 12, handles: 2, size: 256, proof: messages.ProofQuorum},
		{name: "rejected", requests: 1, handles: 1, proof: messages.ProofOpening, rejected: true},
		{name: "a number", requests: 1, handles: 1, proof: messages.ProofOpening, numbers: true},
		{name: "sixteen numbers", requests: 1, handles: 16, proof: messages.ProofQuorum, numbers: true},
	} {
		var batch []messages.Settle
		callbacks := uint64(0)
		var handles []messages.Handle
		if s.numbers {
			handles = d.drawNumbers(client, s.requests*s.handles)
		} else {
			handles = d.registerInputs(s.requests*s.handles, s.size)
		}
		for i := range s.requests {
			d.request(s.proof, handles[i*s.handles:(i+1)*s.handles]...)
		}
		d.mine()
		events := d.events(client)
		for _, event := range events[len(events)-s.requests:] {
			settle := d.settlement(*event.Requested)
			if s.rejected {
				settle.Outcomes[0].Status = messages.StatusMalformed
			}
			if s.rejected || s.proof == messages.ProofQuorum {
				settle = d.attest(settle)
			}
			limit := uint64(settle.Requested.Options.CallbackGasLimit)
			callbacks += limit + limit/63 + 1
			batch = append(batch, settle)
		}
		receipt := d.post(txSender, batch...)
		limit := chain.GasLimit(batch)
		t.Logf("%s: %d used, limit %d, of which %d for callbacks", s.name, receipt.GasUsed, limit,
			callbacks)
		if receipt.Status != 1 || receipt.GasUsed+callbacks+reserve > limit {
			t.Errorf("%s: status %d, %d used, limit %d, of which %d for callbacks", s.name,
				receipt.Status, receipt.GasUsed, limit, callbacks)
		}
	}
}
