//go:build !replay

package main

// deterministic tells whether simulations/overlay has built this program.
const deterministic = false

// seedBubble has no effect: Go's own runtime orders goroutines at random.
func seedBubble(uint64) {}
