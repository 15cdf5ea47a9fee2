//go:build verify

package simulator

import (
	"fmt"
	"testing"
)

// crashWhileStopping is a seed that crashes a leader while it transfers its leadership. Raft does not
// complete a transfer after that. The goroutine that waits for it ends with a real process, but
// package synctest reports it as a deadlock and ends all tests.
const crashWhileStopping = 207

func TestManyHandoversSurviveRandomFaults(t *testing.T) {
	for n := range uint64(80) {
		seed := n * handoverSeeds
		if seed == crashWhileStopping {
			continue
		}
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			t.Parallel()
			surviveFaults(t, seed, randomPlan(seed))
		})
	}
}

// Parties decrypt no second sum of a tally, so no reorg may replace what is final for them: the
// reorgs replace at most five blocks. The ceremonies of two keys at a time need longer phases.
func TestManyTalliesSurviveRandomFaults(t *testing.T) {
	for n := range uint64(20) {
		seed := n * handoverSeeds
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			t.Parallel()
			plan := randomPlan(seed)
			plan.Chain.Nodes, plan.Chain.Parties = 6, 6
			plan.Load.Tallies = TallyPlan{Count: 4, Ballots: 25, Closes: 8 * second, Every: 9 * second}
			plan.Keys.Refresh = 200 * second
			surviveFaults(t, seed, plan)
		})
	}
}

func TestManyAlarmsSurviveRandomFaults(t *testing.T) {
	for seed := range uint64(60) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			t.Parallel()
			plan := randomPlan(seed)
			plan.Load.Alarms = AlarmPlan{Count: 12, Due: 2 * second, Every: 3 * second}
			surviveFaults(t, seed, plan)
		})
	}
}
