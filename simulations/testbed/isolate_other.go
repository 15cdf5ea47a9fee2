//go:build !linux

package testbed

import (
	"errors"
	"os/exec"

	"kmsgateway/simulations/simulator"
)

// Missing names what this machine lacks.
func Missing(simulator.Plan) []string { return []string{"Linux"} }

// Isolate fails: other systems have no namespaces.
func Isolate(*exec.Cmd) error { return errors.ErrUnsupported }

func enter() error { return errors.ErrUnsupported }
