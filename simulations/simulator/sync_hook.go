//go:build replay && linux

package simulator

import "syscall"

// hookSyncs has a function called in place of each fsync and fdatasync of this process; nil ends
// that. simulations/overlay adds the hook to package syscall.
func hookSyncs(sync func(descriptor int) syscall.Errno) error {
	syscall.SyncHook = sync
	return nil
}
