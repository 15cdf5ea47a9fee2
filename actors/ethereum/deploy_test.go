package ethereum_test

import (
	"encoding/json"
	"math/big"
	"strings"
	"testing"
	"time"

	"github.com/ethereum/go-ethereum/accounts/abi/bind/v2"
	"github.com/ethereum/go-ethereum/common"
	"github.com/ethereum/go-ethereum/core/types"
	"github.com/ethereum/go-ethereum/params"

	"kmsgateway/actors/ethereum"
	"kmsgateway/messages"
	"kmsgateway/messages/contracts"
)

// The constants from which later transactions' limits follow are what receipts show.
func TestDeploymentGas(t *testing.T) {
	d := newTestChain(t)
	for nonce, want := range ethereum.DeploymentGas() {
		receipt := d.receiptOf(d.deployer.Address(), uint64(nonce))
		t.Logf("transaction %d: %d gas", nonce, receipt.GasUsed)
		if diff := int64(receipt.GasUsed) - int64(want); diff > int64(want/50) || diff < -int64(want/50) {
			t.Errorf("transaction %d used %d gas, the constants say %d", nonce, receipt.GasUsed, want)
		}
	}
}

// The next fork charges seven times as much for contracts. The transactions after the first get
// their limits in proportion.
func TestDeploymentOnTheNextFork(t *testing.T) {
	d := startTestChain(t, func(t testing.TB, alloc types.GenesisAlloc) chainNode {
		return startWithRules(t, alloc, func(rules *params.ChainConfig) {
			rules.AmsterdamTime = new(uint64)
		})
	})
	if gas := d.receiptOf(d.deployer.Address(), 1).GasUsed; gas < 1<<24 {
		t.Errorf("%d gas: the fork is not active", gas)
	}
}

// receiptOf finds the receipt of an account's transaction.
func (d *testChain) receiptOf(sender messages.Address, nonce uint64) *types.Receipt {
	d.t.Helper()
	signer := types.LatestSignerForChainID(big.NewInt(int64(chainID)))
	for at := uint64(1); at <= uint64(d.latest()); at++ {
		block, err := d.node.BlockByNumber(d.t.Context(), new(big.Int).SetUint64(at))
		if err != nil {
			d.t.Fatal(err)
		}
		for _, tx := range block.Transactions() {
			from, err := types.Sender(signer, tx)
			if err != nil || from != common.Address(sender) || tx.Nonce() != nonce {
				continue
			}
			receipt, err := d.node.TransactionReceipt(d.t.Context(), tx.Hash())
			if err != nil {
				d.t.Fatal(err)
			}
			return receipt
		}
	}
	d.t.Fatalf("no transaction %d", nonce)
	return nil
}

// deployAgain deploys from an account as `chain deploy` does, and returns the lines it reports.
func (d *testChain) deployAgain(from ethereum.SenderKey, keys ...ethereum.NewKey) (
	deployment ethereum.Deployment, lines []string, err error) {
	d.t.Helper()
	client := d.dial(d.endpoint(), func(c *ethereum.Config) { c.Gateway = messages.Address{} })
	old := d.deployer
	d.deployer = from
	stop := d.mineInBackground()
	defer func() { stop(); d.deployer = old }()
	deployment, err = ethereum.Deploy(d.t.Context(), client, from, ethereum.DeployConfig{Keys: keys,
		MinLifetime: time.Minute, Progress: func(line string) { lines = append(lines, line) }})
	return deployment, lines, err
}

// A deployment ended after the contracts. The next one registers the key with them, and one after
// that makes new contracts.
func TestInterruptedDeploymentIsResumed(t *testing.T) {
	d := newTestChain(t)
	first, lines, err := d.deployAgain(d.rival)
	if err != nil || len(lines) != 5 || !strings.Contains(lines[1], first.Registry.String()) {
		t.Fatalf("%q, %v", lines, err)
	}
	second, lines, err := d.deployAgain(d.rival, d.key)
	if err != nil || second.Gateway != first.Gateway || len(lines) != 3 ||
		!strings.Contains(lines[0], "resumes") {
		t.Errorf("%+v after %+v: %q, %v", second, first, lines, err)
	}
	third, _, err := d.deployAgain(d.rival, d.key)
	if err != nil || third.Gateway == first.Gateway {
		t.Errorf("%+v after %+v: %v", third, first, err)
	}
}

// The first transaction of a deployment is the key log's.
func TestDeploymentIsResumedAfterTheKeyLog(t *testing.T) {
	d := newTestChain(t)
	options := d.rival.Transactor(chainID)
	options.GasLimit = 1_000_000
	keyLog, _, err := bind.DeployContract(options, common.FromHex(contracts.KeyLogMetaData.Bin),
		d.node, nil)
	if err != nil {
		t.Fatal(err)
	}
	d.expect(d.rival.Address(), 0)
	d.mine()
	deployment, lines, err := d.deployAgain(d.rival, d.key)
	if err != nil || deployment.KeyLog != messages.Address(keyLog) || len(lines) != 7 ||
		!strings.Contains(lines[0], "resumes") {
		t.Errorf("%+v: %q, %v", deployment, lines, err)
	}
}

// Nothing is paid for before the account is known to be able to finish.
func TestDeploymentNeedsAnIdleAccountWithFunds(t *testing.T) {
	d := newTestChain(t)
	d.delegate(d.sender, common.HexToAddress("0xcafe"))
	if _, lines, err := d.deployAgain(d.sender, d.key); err != nil {
		t.Errorf("by an account with a delegation: %q, %v", lines, err)
	}
	poor, err := ethereum.ParseSenderKey(strings.Repeat("17", 32))
	if err != nil {
		t.Fatal(err)
	}
	if _, lines, err := d.deployAgain(poor); len(lines) != 0 || err == nil ||
		!strings.Contains(err.Error(), "fund it") {
		t.Errorf("without coins: %q, %v", lines, err)
	}
	to := common.Address{1}
	tx, err := types.SignNewTx(d.secrets[d.rival.Address()],
		types.LatestSignerForChainID(big.NewInt(int64(chainID))), &types.DynamicFeeTx{To: &to,
			Gas: 21_000, GasTipCap: big.NewInt(1), GasFeeCap: big.NewInt(params.GWei / 100)})
	if err != nil {
		t.Fatal(err)
	}
	if err := d.node.SendTransaction(t.Context(), tx); err != nil {
		t.Fatal(err)
	}
	d.awaitOffered(d.rival.Address(), 1)
	client := d.dial(d.endpoint(), func(c *ethereum.Config) { c.Gateway = messages.Address{} })
	_, err = ethereum.Deploy(t.Context(), client, d.rival, ethereum.DeployConfig{})
	if err == nil || !strings.Contains(err.Error(), "not mined, the first with nonce 0") {
		t.Errorf("with a pending transaction: %v", err)
	}
}

// Gas costs 50 gwei. By default a node refuses a transaction that could cost more than one coin.
func TestDeploymentStaysBelowTheFeeCapOfNodes(t *testing.T) {
	d := newTestChain(t)
	s := d.endpoint()
	s.setTamper(func(honest rpcCall) json.RawMessage {
		if honest.Method == "eth_maxPriorityFeePerGas" {
			return json.RawMessage(`"0xba43b7400"`)
		}
		return honest.Result
	})
	client := d.dial(s, func(c *ethereum.Config) { c.Gateway = messages.Address{} })
	d.deployer = d.rival
	defer d.mineInBackground()()
	if _, err := ethereum.Deploy(t.Context(), client, d.rival, ethereum.DeployConfig{
		MinLifetime: time.Minute, Keys: []ethereum.NewKey{d.key}}); err != nil {
		t.Error(err)
	}
}

// Faucets give 0.05 coins, several times the real cost. The highest price that a node relays would
// need more.
func TestFaucetPaysForADeployment(t *testing.T) {
	account, err := ethereum.ParseSenderKey(strings.Repeat("19", 32))
	if err != nil {
		t.Fatal(err)
	}
	gift := big.NewInt(params.Ether / 20)
	d := startTestChain(t, func(t testing.TB, alloc types.GenesisAlloc) chainNode {
		alloc[common.Address(account.Address())] = types.Account{Balance: gift}
		return startInProcess(t, alloc)
	})
	if _, lines, err := d.deployAgain(account, d.key); err != nil || len(lines) != 7 {
		t.Fatalf("%q, %v", lines, err)
	}
	left, err := d.node.BalanceAt(t.Context(), common.Address(account.Address()), nil)
	if err != nil {
		t.Fatal(err)
	}
	if spent := new(big.Int).Sub(gift, left); spent.Sign() <= 0 || spent.Cmp(left) > 0 {
		t.Errorf("it cost %s wei of %s: that is not several times the cost", spent, gift)
	}
}
