//go:build replay

package main

import (
	"math"
	"runtime"
	"runtime/debug"
)

// deterministic tells whether simulations/overlay has built this program.
const deterministic = true

// collectAbove is the memory of a run above which garbage is collected, in bytes, unless GOMEMLIMIT
// sets another limit. Most runs then spend no time on it.
const collectAbove = 1 << 30

// seedBubble makes the next bubble repeat exactly. The overlay adds the function to Go's runtime.
func seedBubble(seed uint64) {
	debug.SetGCPercent(-1)
	if debug.SetMemoryLimit(-1) == math.MaxInt64 {
		debug.SetMemoryLimit(collectAbove)
	}
	runtime.SeedBubble(seed)
}
