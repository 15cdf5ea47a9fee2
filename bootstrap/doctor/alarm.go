package doctor

import (
	"context"
	"math/big"

	"kmsgateway/actors/ethereum"
)

// checkAlarms says whether a node serves alarms, and whether their least fee pays for the call at a
// gas price, in wei.
func (t *target) checkAlarms(ctx context.Context, client *ethereum.Client, price uint64) Check {
	const name = "alarms"
	if t.chain.Alarm == "" {
		return OK(name, "not served, since chain.alarm is empty. A deployment without an alarm "+
			"contract gets one by gateway chain deploy --alarm-for %s", t.chain.Registry)
	}
	rate, waiting, err := client.AlarmTerms(ctx)
	if err != nil {
		return Fail(name, remedyReplace, "%v", err)
	}
	if rate.Cmp(new(big.Int).SetUint64(price)) < 0 {
		return Warn(name, "have the governor raise the rate with setFee of the alarm contract",
			"their fee rate is %s wei and gas costs %d: alarms with the least fee wait", rate, price)
	}
	return OK(name, "%d waiting; their fee rate is %s wei, gas costs %d", waiting, rate, price)
}
