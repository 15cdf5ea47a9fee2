// Package own stands for a researcher's attacks. `make sim-bin ATTACKS=FOLDER` compiles the Go
// files of that folder in place of this one.
package own

import "kmsgateway/simulations/simulator"

// Attacks returns the attacks by the names that scenarios use.
func Attacks() map[string]simulator.Attack { return nil }
