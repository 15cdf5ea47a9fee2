package chain_test

import (
	"testing"
	"testing/synctest"
	"time"

	"kmsgateway/actors/chain"
	"kmsgateway/actors/chain/chaintest"
	"kmsgateway/messages"
)

// newAlarmCluster returns a cluster with an alarm that is due in some time, and whose booking is
// final. The chain's clock is behind the node's by skew. No dispatcher runs.
func newAlarmCluster(t *testing.T, finality messages.Height, in, skew time.Duration) (
	tc *testCluster, dueAt uint64) {
	tc = newTestCluster(t)
	clock := func() time.Time { return time.Now().Add(-skew) }
	tc.c = chaintest.NewChainWith(chaintest.Options{Clock: clock, Safe: finality, Finalized: finality})
	tc.setup = func(s *chaintest.Setup) {
		s.Finality, s.Rebroadcast = chain.Confirmations(finality), 15*time.Second
	}
	tc.c.MineTo(chaintest.Start)
	tc.mineBlocks(int(chaintest.Start)) // until the clock has passed the time of these blocks
	tc.startLeader(1)
	dueAt = uint64(clock().Add(in).Unix())
	tc.c.Book(messages.Address{0xa}, dueAt, 100_000)
	tc.mineBlocks(int(finality) + 1)
	return tc, dueAt
}

// calledAt returns the times of the blocks with a settlement.
func (tc *testCluster) calledAt() (times []uint64) {
	for _, block := range tc.c.Canonical() {
		for range block.Settled {
			times = append(times, block.Head.Time)
		}
	}
	return times
}

// On Ethereum the block with an alarm's time is final a quarter of an hour later. A node whose clock
// is ahead does not call early, and sends nothing else.
func TestAlarmIsCalledBeforeItsTimeIsFinal(t *testing.T) {
	for _, skew := range []time.Duration{0, time.Hour} {
		synctest.Test(t, func(t *testing.T) {
			tc, dueAt := newAlarmCluster(t, 20, 30*blockTime, skew)
			tc.mineBlocks(40)
			next := dueAt + uint64(blockTime/time.Second)
			if called := tc.calledAt(); len(called) != 1 || called[0] != next || tc.sends(1) != 1 ||
				len(tc.harness.Facts.Of(messages.FactSettlementFailed)) > 0 {
				t.Errorf("skew %v: called at %v, want %d; %d transactions", skew, called, next, tc.sends(1))
			}
		})
	}
}

// Such a chain has no block with the alarm's time until somebody sends a transaction. That block
// is not final, so the call does not depend on the dispatcher.
func TestChainWithBlocksForTransactionsOnlyGetsOne(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		tc, dueAt := newAlarmCluster(t, 1, time.Hour, 0)
		for seen := 0; time.Now().Unix() < int64(dueAt)+600; <-time.After(time.Second) {
			if synctest.Wait(); tc.sends(1) > seen {
				seen++
				tc.c.Mine(1)
			}
		}
		if called := tc.calledAt(); len(called) != 1 || called[0] > dueAt+35 || tc.sends(1) != 2 {
			t.Errorf("called at %v, due at %d; %d transactions", called, dueAt, tc.sends(1))
		}
	})
}

func TestChainThatHasStoppedGetsOneTransaction(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		tc, _ := newAlarmCluster(t, 0, time.Minute, 0)
		<-time.After(time.Hour)
		if synctest.Wait(); tc.sends(1) != 1 {
			t.Errorf("%d transactions", tc.sends(1))
		}
	})
}
