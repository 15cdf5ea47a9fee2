package party

import (
	"math/rand/v2"
	"testing"

	"kmsgateway/messages"
)

// skewedParty is how far the two clocks of a party are ahead, in seconds.
type skewedParty struct {
	block, machine int64
	corrupt        bool // it signs everything
}

// skewedCommittee draws parties whose clocks are up to an hour wrong. Up to threshold-1 of them are
// corrupt, or have both clocks ahead. Each other one has the clock of this kind ahead, or that one.
func skewedCommittee(r *rand.Rand) (parties []skewedParty, threshold int) {
	n := 3 + r.IntN(11)
	threshold = n/2 + 1 + r.IntN(n-n/2)
	faulty := r.IntN(threshold)
	for i := range n {
		p := skewedParty{block: r.Int64N(7201) - 3600, machine: r.Int64N(7201) - 3600}
		switch {
		case i < faulty:
			p.corrupt = r.IntN(2) == 0
		case r.IntN(2) == 0:
			p.block = min(p.block, 0)
		default:
			p.machine = min(p.machine, 0)
		}
		parties = append(parties, p)
	}
	return parties, threshold
}

// The rule of the two clocks opens nothing early, and everything an hour after its time. A rule with
// one clock opens early in the same committees.
func TestNothingOpensEarly(t *testing.T) {
	key := messages.TimeKey{Time: messages.FirstTime + 86_400}
	rules := map[string]func(clocks) clocks{
		"both":    func(c clocks) clocks { return c },
		"block":   func(c clocks) clocks { return clocks{c.block, c.block} },
		"machine": func(c clocks) clocks { return clocks{c.machine, c.machine} },
	}
	early := map[string]int{}
	for seed := range uint64(10_000) {
		r := rand.New(rand.NewPCG(seed, 0))
		parties, threshold := skewedCommittee(r)
		opens := func(rule string, now int64) bool {
			shares := 0
			for _, p := range parties {
				seen := rules[rule](clocks{uint64(now + p.block), uint64(now + p.machine)})
				if p.corrupt || seen.check(key) == nil {
					shares++
				}
			}
			return shares >= threshold
		}
		for rule := range rules {
			if opens(rule, int64(key.Time)-1) { // clocks only advance, so this is the easiest moment
				early[rule]++
			}
		}
		if !opens("both", int64(key.Time)+3600) {
			t.Fatalf("seed %d: closed an hour after the time: %d of %+v", seed, threshold, parties)
		}
	}
	if early["both"] > 0 || early["block"] == 0 || early["machine"] == 0 {
		t.Errorf("opened early, by the clocks that count: %v", early)
	}
}
