//go:build !replay || !linux

package simulator

import (
	"errors"
	"syscall"
)

// hookSyncs fails: Go's own package syscall does not show the syncs of this process.
func hookSyncs(func(descriptor int) syscall.Errno) error {
	return errors.New("power-loss and sync-error need Linux, and the program of make sim-bin")
}
