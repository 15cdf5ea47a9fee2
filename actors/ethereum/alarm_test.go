package ethereum_test

import (
	"math/big"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/ethereum/go-ethereum/common"
	"github.com/ethereum/go-ethereum/params"

	"kmsgateway/actors/chain/chaintest"
	"kmsgateway/actors/ethereum"
	"kmsgateway/messages"
	"kmsgateway/messages/contracts"
)

// alarmGas is the gas of the callbacks of these tests, and alarmFee a fee that covers it.
const (
	alarmGas   = 1_000_000
	alarmFee   = params.Ether / 10
	alarmCoins = 7
)

// bookedAlarm is an alarm that is due in an hour, with a listener and a submitter.
type bookedAlarm struct {
	*testChain
	client  *ethereum.Client
	harness *chaintest.Harness
	sleeper messages.Address // the app
}

// Answers of an app to its alarm, as code that ends the call.
var (
	accepts = []byte{0x00}
	// It reverts unless it had coins before the call: if SELFBALANCE == CALLVALUE, INVALID.
	needsCoins = []byte{0x47, 0x34, 0x14, 0x15, 0x60, sleeperSize + 8, 0x57, 0xfe, 0x5b, 0x00}
	// It passes a simulation, whose gas price is zero, and burns all gas in a block.
	burnsInBlocks = []byte{0x3a, 0x15, 0x60, sleeperSize + 6, 0x57, 0xfe, 0x5b, 0x00}
)

// sleeperSize is the length of an app's code before its answer.
const sleeperSize = 60

// newAlarm books an alarm for an app that runs answer when the alarm contract calls it, and passes
// all other calls on to that contract.
func newAlarm(t *testing.T, newChain newChain, answer []byte, fee int64) *bookedAlarm {
	t.Helper()
	a := &bookedAlarm{testChain: newChain(t)}
	a.client = a.dial(a.endpoint(), func(c *ethereum.Config) { c.Alarm = a.deployment.Alarm })
	a.harness = a.submitter(a.client)
	alarms := a.deployment.Alarm[:]
	a.sleeper = a.wallet(slices.Concat(
		[]byte{0x33, 0x73}, alarms, []byte{0x14, 0x60, sleeperSize - 1, 0x57}, // if it is the caller, jump
		[]byte{0x36, 0x5f, 0x5f, 0x37, 0x5f, 0x5f, 0x36, 0x5f, 0x34, 0x73}, alarms, []byte{0x5a, 0xf1, 0x00},
		[]byte{0x5b}, answer))
	head, err := a.client.Head(t.Context(), a.tip(a.client))
	if err != nil {
		t.Fatal(err)
	}
	a.call(a.sleeper, a.app, fee+alarmCoins, contracts.NewAlarmContract().PackBook(head.Time+3600,
		alarmGas, big.NewInt(alarmCoins), make([]byte, 256), common.Address(treasury)))
	a.mine()
	if open := a.harness.AwaitAdmitted(t, a.tip(a.client)); len(open) != 0 {
		t.Fatalf("due before its time: %+v", open)
	}
	return a
}

// due lets the alarm's time come, and passes it to the submitter as the request's actor does.
func (a *bookedAlarm) due() messages.Requested {
	a.t.Helper()
	a.backend.advanceTime(a.t, time.Hour)
	admitted := a.harness.AwaitAdmitted(a.t, a.tip(a.client))
	if len(admitted) != 1 || admitted[0].Kind != messages.KindAlarm || admitted[0].App != a.sleeper {
		a.t.Fatalf("admitted %+v", admitted)
	}
	a.harness.Settle(messages.Settle{Requested: admitted[0]})
	return admitted[0]
}

// ends mines the submitter's transaction and expects the end of the row.
func (a *bookedAlarm) ends(want messages.Outcome) {
	a.t.Helper()
	a.harness.AwaitSent(a.t, 1)
	a.mine()
	if closed := a.harness.AwaitClosed(a.t, 1); closed[0].Outcome != want {
		a.t.Errorf("closed: %+v, want %s", closed, want)
	}
}

func (a *bookedAlarm) balance(account messages.Address) *big.Int {
	a.t.Helper()
	wei, err := a.node.BalanceAt(a.t.Context(), common.Address(account), nil)
	if err != nil {
		a.t.Fatal(err)
	}
	return wei
}

func inProcess(t testing.TB) *testChain { return newTestChain(t) }

func TestAlarmCallsTheAppAndPaysTheNode(t *testing.T) { onEveryChain(t, alarmCallsTheApp) }

func alarmCallsTheApp(t *testing.T, newChain newChain) {
	a := newAlarm(t, newChain, accepts, alarmFee)
	before := a.balance(a.sender.Address())
	a.due()
	a.ends(messages.OutcomeFulfilled)
	if coins, after := a.balance(a.sleeper), a.balance(a.sender.Address()); coins.Int64() != alarmCoins ||
		after.Cmp(before) <= 0 {
		t.Errorf("the app has %v wei; the node had %v and has %v", coins, before, after)
	}
	checkNoAlarm(t, a.harness)
}

func TestFailedAlarmIsRepeatedByTheNextLeader(t *testing.T) {
	t.Parallel()
	a := newAlarm(t, inProcess, needsCoins, alarmFee)
	id := a.due().Request
	a.ends(messages.OutcomeFulfilled)
	a.harness.Facts.AwaitFact(t, messages.FactCallbackFailed, 1) // simulated: it costs nothing
	if failure, err := a.client.AlarmFailure(t.Context(), id.Digest); err != nil || !failure.Reverts {
		t.Errorf("why it fails: %+v, %v", failure, err)
	}
	a.harness.Stop(t)
	a.harness = chaintest.NewHarness(t, a.setup(a.client, a.harness.Ledger))
	a.call(a.sleeper, a.app, 1, nil)
	a.mine()
	if failure, err := a.client.AlarmFailure(t.Context(), id.Digest); err != nil || failure.Reverts {
		t.Errorf("it would succeed now: %+v, %v", failure, err)
	}
	a.harness.Facts.AwaitFact(t, messages.FactCallbackRetried, 1)
	a.mine()
	if coins := a.balance(a.sleeper); coins.Int64() != alarmCoins+1 {
		t.Errorf("the app has %v wei", coins)
	}
}

// The transaction has the gas to record the failure, so the fee is paid and the row ends.
func TestAlarmThatBurnsGasInBlocksOnlyPaysItsFee(t *testing.T) {
	t.Parallel()
	a := newAlarm(t, inProcess, burnsInBlocks, alarmFee)
	a.due()
	a.ends(messages.OutcomeFulfilled)
	a.harness.Stop(t)
	before := a.balance(a.deployer.Address())
	a.call(a.deployment.Alarm, a.app, 0, contracts.NewAlarmContract().PackWithdrawFees())
	a.mine()
	if after := a.balance(a.deployer.Address()); after.Sub(after, before).Int64() != alarmFee {
		t.Errorf("the treasury got %v wei", after)
	}
}

// The nodes make no call at a loss, say so, and return the coins after 30 days.
func TestUnderpricedAlarmWaitsAndEnds(t *testing.T) {
	t.Parallel()
	a := newAlarm(t, func(t testing.TB) *testChain {
		d, contract := newTestChain(t), contracts.NewAlarmContract()
		action := contract.PackSetFee(common.Address(treasury), new(big.Int))
		d.nonces[d.deployer.Address()] = uint64(len(ethereum.DeploymentGas()))
		d.call(d.deployment.Alarm, d.deployer, 0, contract.PackSchedule(action))
		d.call(d.deployment.Alarm, d.deployer, 0, contract.PackExecute(action))
		d.mine()
		return d
	}, accepts, 0)
	a.due()
	if failed := a.harness.Facts.AwaitFact(t, messages.FactSettlementFailed, 1); failed.Code !=
		messages.CodeUnderpriced {
		t.Errorf("%+v", failed)
	}
	a.backend.advanceTime(t, 30*24*time.Hour+time.Hour)
	a.ends(messages.OutcomeExpired)
	a.call(a.deployment.Alarm, a.app, 0, contracts.NewAlarmContract().PackWithdraw(common.Address(treasury)))
	a.mine()
	if coins := a.balance(treasury); coins.Int64() != alarmCoins {
		t.Errorf("%v wei came back", coins)
	}
}

func TestCancelledAlarmEndsInTheLedger(t *testing.T) {
	t.Parallel()
	a := newAlarm(t, inProcess, accepts, alarmFee)
	id := a.harness.Ledger.Waiting(1 << 40)[0].Request
	a.call(a.sleeper, a.app, 0, contracts.NewAlarmContract().PackCancelAlarm(id.Digest))
	a.mine()
	if closed := a.harness.AwaitClosed(t, 1); closed[0].Request != id ||
		closed[0].Outcome != messages.OutcomeExpired {
		t.Errorf("closed: %+v", closed)
	}
}

func TestAlarmContractIsAddedToADeployment(t *testing.T) {
	t.Parallel()
	d := newTestChain(t)
	governor, client := d.deployer.Address(), d.dial(d.endpoint())
	d.deployer = d.rival // whose transactions are mined
	stop := d.mineInBackground()
	defer stop()
	if _, err := ethereum.DeployAlarm(t.Context(), client, d.rival, d.deployment.Tally,
		ethereum.DeployConfig{}); err == nil || !strings.Contains(err.Error(), "no registry at") {
		t.Errorf("for another contract: %v", err)
	}
	added, err := ethereum.DeployAlarm(t.Context(), client, d.rival, d.deployment.Registry,
		ethereum.DeployConfig{})
	if err != nil {
		t.Fatal(err)
	}
	client = d.dial(d.endpoint(), func(c *ethereum.Config) { c.Alarm = added })
	rate, _, err := client.AlarmTerms(t.Context())
	if governs, _, _ := client.Governance(t.Context(), added); err != nil || governs != governor ||
		rate.Sign() == 0 {
		t.Errorf("%s governs; %+v, %v", governs, rate, err)
	}
	if _, _, err := d.dial(d.endpoint()).AlarmTerms(t.Context()); messages.CodeOf(err) != messages.CodeConfig {
		t.Errorf("without an alarm contract: %v", err)
	}
}
