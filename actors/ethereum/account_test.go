package ethereum_test

import (
	"encoding/json"
	"math/big"
	"strings"
	"testing"
	"time"

	"github.com/ethereum/go-ethereum/common"
	"github.com/ethereum/go-ethereum/core/types"
	"github.com/ethereum/go-ethereum/params"
	"github.com/holiman/uint256"

	"kmsgateway/actors/chain"
	"kmsgateway/actors/chain/chaintest"
	"kmsgateway/actors/ethereum"
	"kmsgateway/messages"
)

// delegate makes an account run the code at an address (EIP-7702); the zero address ends that.
func (d *testChain) delegate(account ethereum.SenderKey, to common.Address) {
	d.t.Helper()
	key := d.secrets[account.Address()]
	nonce, err := d.node.NonceAt(d.t.Context(), common.Address(account.Address()), nil)
	if err != nil {
		d.t.Fatal(err)
	}
	authorization, err := types.SignSetCode(key, types.SetCodeAuthorization{
		ChainID: *uint256.NewInt(uint64(chainID)), Address: to, Nonce: nonce + 1})
	if err != nil {
		d.t.Fatal(err)
	}
	tx, err := types.SignNewTx(key, types.LatestSignerForChainID(big.NewInt(int64(chainID))),
		&types.SetCodeTx{ChainID: uint256.NewInt(uint64(chainID)), Nonce: nonce, Gas: 200_000,
			GasTipCap: uint256.NewInt(params.GWei), GasFeeCap: uint256.NewInt(100 * params.GWei),
			To: common.Address(account.Address()), AuthList: []types.SetCodeAuthorization{authorization}})
	if err != nil {
		d.t.Fatal(err)
	}
	if err := d.node.SendTransaction(d.t.Context(), tx); err != nil {
		d.t.Fatal(err)
	}
	d.expect(account.Address(), nonce)
	d.mine()
	d.nonces[account.Address()] = nonce + 2 // the authorization uses one
}

// settleAll mines blocks until the harness has seen n requests end. It sends open settlements again,
// as the dispatcher does.
func (d *testChain) settleAll(client *ethereum.Client, harness *chaintest.Harness, n int) {
	d.t.Helper()
	for began := time.Now(); len(chaintest.Updates[messages.Closed](harness.Facts)) < n; {
		if time.Since(began) > 20*time.Second {
			d.t.Fatalf("not settled; health %+v", harness.Submitter.Health())
		}
		for _, requested := range harness.AwaitAdmitted(d.t, d.tip(client)) {
			if _, open, sent, _ := harness.Ledger.Row(requested.Request); open && !sent {
				harness.Settle(d.settlement(requested))
			}
		}
		d.mine()
	}
}

func (d *testChain) submitter(client *ethereum.Client) *chaintest.Harness {
	d.t.Helper()
	return chaintest.NewHarness(d.t, d.setup(client, nil))
}

// setup configures listener and submitter, with a new ledger if it is nil.
func (d *testChain) setup(client *ethereum.Client, ledger *chaintest.Ledger) chaintest.Setup {
	return chaintest.Setup{Source: client, Start: d.deployment.Block, Ledger: ledger,
		TxSender: ethereum.NewTxSender(client, d.sender), Retry: 10 * time.Millisecond,
		Rebroadcast: 50 * time.Millisecond}
}

func checkNoAlarm(t *testing.T, harness *chaintest.Harness) {
	t.Helper()
	for _, name := range []messages.FactName{messages.FactSettlementFailed, messages.FactNonceTaken,
		messages.FactGasWasted, messages.FactNonceCancelled} {
		if found := harness.Facts.Of(name); len(found) != 0 {
			t.Errorf("%+v", found)
		}
	}
	if h := harness.Submitter.Health(); h.Grade != messages.Healthy {
		t.Errorf("health: %+v", h)
	}
}

func TestDelegatedAccountPaysForSettlements(t *testing.T) {
	onEveryChain(t, delegatedAccountPaysForSettlements)
}

// The wallet of the paying account made it a smart account. Five users ask, one after the other.
func delegatedAccountPaysForSettlements(t *testing.T, newChain newChain) {
	d := newChain(t)
	client := d.dial(d.endpoint())
	d.delegate(d.sender, common.HexToAddress("0xcafe"))
	harness := d.submitter(client)
	handles := d.registerInputs(5, 32)
	for _, handle := range handles {
		d.request(messages.ProofOpening, handle)
		d.mine()
		admitted := harness.AwaitAdmitted(t, d.tip(client))
		harness.Settle(d.settlement(admitted[len(admitted)-1]))
	}
	d.settleAll(client, harness, len(handles))
	checkNoAlarm(t, harness)
	if h := harness.Submitter.Health(); !strings.Contains(h.Detail, "EIP-7702") {
		t.Errorf("health: %+v", h)
	}
}

// The owner of the key sent a transaction with it that waits: its maximum is below the base fee.
// anvil refuses such transactions.
func TestForeignTransactionInThePoolIsOutbid(t *testing.T) {
	t.Parallel()
	d := startTestChain(t, startInProcess)
	client := d.dial(d.endpoint())
	txSender := ethereum.NewTxSender(client, d.sender)
	state, err := txSender.ReadState(t.Context(), nil)
	if err != nil {
		t.Fatal(err)
	}
	low := (state.GasPrice.Cap - state.GasPrice.Tip) / 64 // 26 empty blocks lower the base fee to it
	foreign, err := txSender.Sign(chain.UnsignedTx{Nonce: state.Nonce, Gas: 21_000,
		Price: chain.Price{Tip: low, Cap: low}})
	if err != nil {
		t.Fatal(err)
	}
	requested := d.requestNew(client, messages.ProofOpening, 1)
	if err := txSender.Broadcast(t.Context(), foreign.Tx); err != nil {
		t.Fatal(err)
	}
	harness := d.submitter(client)
	harness.AwaitAdmitted(t, d.tip(client))
	harness.Settle(d.settlement(requested))
	harness.Facts.AwaitFact(t, messages.FactFeeRaised, 1) // before blocks lower the base fee
	d.settleAll(client, harness, 1)
	checkNoAlarm(t, harness)
}

func TestFailedCallbackIsCalledAgain(t *testing.T) { onEveryChain(t, failedCallbackIsCalledAgain) }

// The app reverts in its callback when the request is settled, and no longer a little later.
func failedCallbackIsCalledAgain(t *testing.T, newChain newChain) {
	d := newChain(t)
	client := d.dial(d.endpoint())
	d.requestNew(client, messages.ProofOpening, 2)
	d.delegate(d.app, common.Address(d.deployment.Registry)) // it has no such function
	harness := d.submitter(client)
	d.settleAll(client, harness, 1)
	harness.AwaitAdmitted(t, d.tip(client))
	if failed := chaintest.Updates[messages.CallbackFailed](harness.Facts); len(failed) != 1 {
		t.Fatalf("failed: %+v", failed)
	}
	harness.Facts.AwaitFact(t, messages.FactCallbackFailed, 1) // simulated: it costs nothing
	d.delegate(d.app, common.Address{})
	retried := harness.Facts.AwaitFact(t, messages.FactCallbackRetried, 1)
	d.mine()
	gas, called, err := ethereum.NewTxSender(client, d.sender).Receipt(t.Context(), retried.Digest)
	if err != nil || gas == 0 || called != 1 {
		t.Errorf("%d gas, %d called, %v", gas, called, err)
	}
	checkNoAlarm(t, harness)
}

// The layer two's own contracts, known by their code, tell what bytes cost.
func TestDataFeeIsReadFromTheChain(t *testing.T) {
	d := newTestChain(t)
	s := d.endpoint()
	txSender := ethereum.NewTxSender(d.dial(s), d.sender)
	word := func(wei int64) string { return common.BigToHash(big.NewInt(wei)).Hex()[2:] }
	for _, row := range []struct {
		name, contract, result string
		want                   chain.DataFee
	}{
		{"Ethereum", "", "", chain.DataFee{}},
		{"OP stack", "0x420000000000000000000000000000000000000f", word(2_048_000),
			chain.DataFee{PerByte: 2000}},
		{"Arbitrum", "0x000000000000000000000000000000000000006c",
			word(1) + word(3000) + word(3) + word(4) + word(5) + word(6),
			chain.DataFee{PerByte: 3000, InGas: true}},
	} {
		s.setTamper(func(honest rpcCall) json.RawMessage {
			if row.contract == "" || honest.Method != "eth_call" ||
				!strings.Contains(strings.ToLower(string(honest.Params[0])), row.contract) {
				return honest.Result
			}
			return json.RawMessage(`"0x` + row.result + `"`)
		})
		state, err := txSender.ReadState(t.Context(), nil)
		if err != nil || state.Data != row.want {
			t.Errorf("%s: %+v, %v", row.name, state.Data, err)
		}
	}
}
