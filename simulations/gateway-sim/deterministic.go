//go:build replay

package main

import "runtime"

// deterministic tells whether simulations/overlay has built this program.
const deterministic = true

// seedBubble makes the next bubble repeat exactly. The overlay adds the function to Go's runtime.
func seedBubble(seed uint64) { runtime.SeedBubble(seed) }
