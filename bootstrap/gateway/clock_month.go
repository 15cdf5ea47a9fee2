//go:build month

package main

import (
	"os"
	"sync/atomic"
	"syscall"
	"time"
	"unsafe"

	"kmsgateway/messages"
)

// processClock returns a clock that make month moves; no other build has it. The file "clock" in
// the working folder says how far it is ahead, in nanoseconds, as an int64 of this machine. All
// processes map the file, so they see a change at once. It also starts collectOnSignal.
func processClock() messages.Clock {
	collectOnSignal()
	file, err := os.Open("clock")
	if err != nil {
		panic(err)
	}
	defer file.Close()
	mapped, err := syscall.Mmap(int(file.Fd()), 0, 8, syscall.PROT_READ, syscall.MAP_SHARED)
	if err != nil {
		panic(err)
	}
	ahead := (*atomic.Int64)(unsafe.Pointer(&mapped[0]))
	return func() time.Time { return time.Now().Add(time.Duration(ahead.Load())) }
}
