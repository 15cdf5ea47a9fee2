package ethereum

import (
	"context"
	"encoding/binary"
	"time"

	"github.com/ethereum/go-ethereum/common"
	"github.com/ethereum/go-ethereum/crypto"

	"kmsgateway/actors/chain"
	"kmsgateway/actors/ethereum/endpoint"
	"kmsgateway/messages"
	"kmsgateway/messages/contracts"
)

// alarmRateMultiple is the least fee of alarms as a multiple of the gas price at the deployment.
// Gas may cost more by the time of an alarm, and the nodes make no call at a loss.
const alarmRateMultiple = 4

// withAlarmRate returns the settings with a fee rate for alarms.
func (c DeployConfig) withAlarmRate(state chain.ChainState) DeployConfig {
	if c.AlarmRate == (messages.Wei{}) {
		binary.BigEndian.PutUint64(c.AlarmRate[24:], alarmRateMultiple*state.GasPrice.Cap)
	}
	return c
}

// alarmTx deploys an alarm contract, whose treasury is the governor.
func alarmTx(at messages.Address, config DeployConfig) deployTx {
	governor := common.Address(config.Governor)
	return deployTx{name: "alarm contract " + at.String(), gas: gasAlarm, data: append(
		common.FromHex(contracts.AlarmContractMetaData.Bin),
		contracts.NewAlarmContract().PackConstructor(governor, uint64(config.Delay/time.Second),
			governor, common.Hash(config.AlarmRate).Big())...)}
}

// DeployAlarm adds an alarm contract to a deployment that has none, with the governor and the delay
// of its registry. Any account may pay for it. Of config it uses AlarmRate and Progress.
func DeployAlarm(ctx context.Context, client *Client, key SenderKey, registry messages.Address,
	config DeployConfig) (alarm messages.Address, err error) {
	output, err := client.callContract(ctx, registry, contracts.NewKMSRegistry().PackGateway(),
		messages.BlockRef{})
	if endpoint.IsServerError(err) || err == nil && len(output) != common.HashLength {
		return alarm, messages.MalformedField("registry", "no registry at "+registry.String())
	}
	if err != nil {
		return alarm, err
	}
	if config.Governor, config.Delay, err = client.Governance(ctx, registry); err != nil {
		return alarm, err
	}
	state, err := client.idleAccount(ctx, key)
	if err != nil {
		return alarm, err
	}
	alarm = messages.Address(crypto.CreateAddress(common.Address(key.Address()), state.Nonce))
	txs := []deployTx{alarmTx(alarm, config.withAlarmRate(state))}
	_, err = client.sendAll(ctx, key, state, txs, config.report)
	return alarm, err
}
