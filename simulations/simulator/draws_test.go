package simulator

import (
	"fmt"
	"math"
	"slices"
	"testing"
	"time"
)

func TestDrawsHaveTheirMeanAndSpread(t *testing.T) {
	const n = 20_000
	for distribution, deviation := range map[Distribution]float64{Fixed: 0, Uniform: 1 / math.Sqrt(3), Exponential: 1} {
		random := stream(1, "test")
		var sum, squares float64
		for range n {
			above := (draw(distribution, random, time.Second, 2*time.Second) - time.Second).Seconds()
			if above < 0 {
				t.Fatalf("%s: %v below the least value", distribution, above)
			}
			sum, squares = sum+above, squares+(above-1)*(above-1)
		}
		if mean, have := sum/n, math.Sqrt(squares/n); math.Abs(mean-1) > 0.03 || math.Abs(have-deviation) > 0.03 {
			t.Errorf("%s: mean %.2f and deviation %.2f, want 1 and %.2f", distribution, mean, have, deviation)
		}
	}
}

// TestSmallerPlanKeepsItsDraws tests what comparing and shrinking rely on.
func TestSmallerPlanKeepsItsDraws(t *testing.T) {
	whole := smallPlan(3, 8)
	whole.Draws = Draws{Arrivals: Exponential, Handles: Uniform, Faults: Uniform, Shift: time.Second}
	whole.Load.Handles = 3
	whole.Faults = []Fault{{Kind: FaultCrash, At: time.Second}, {Kind: FaultFreeze, At: time.Second}}
	part := whole
	part.Load.Requests, part.Faults = 4, whole.Faults[1:]
	seen := map[string]bool{}
	for seed := range uint64(50) {
		all, _ := whole.Arrivals(seed)
		first, _ := part.Arrivals(seed)
		at := whole.Shifted(seed).Faults[1].At
		if !slices.Equal(all[:4], first) || at != part.Shifted(seed).Faults[0].At {
			t.Errorf("seed %d draws other values for a part of the plan", seed)
		}
		seen[fmt.Sprint(all)], seen[at.String()] = true, true
	}
	if len(seen) != 2*50 {
		t.Errorf("%d different loads and times of a fault in 50 seeds", len(seen))
	}
}
