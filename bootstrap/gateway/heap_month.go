//go:build month

package main

import (
	"errors"
	"os"
	"os/signal"
	"runtime"
	"runtime/debug"
	"runtime/pprof"
	"syscall"
)

// collectOnSignal has the process return its garbage to the system at SIGUSR2, and then write a
// profile of what it keeps to the file "heap" in the working folder: sizes and call stacks.
func collectOnSignal() {
	runtime.MemProfileRate = 128 << 10
	signals := make(chan os.Signal, 1)
	signal.Notify(signals, syscall.SIGUSR2)
	go func() {
		for range signals {
			runtime.GC() // a pool keeps its content for one collection
			debug.FreeOSMemory()
			if err := writeHeap("heap"); err != nil {
				panic(err)
			}
		}
	}()
}

// writeHeap writes a profile, which has its name only when it is complete.
func writeHeap(name string) error {
	file, err := os.Create(name + ".new")
	if err != nil {
		return err
	}
	return errors.Join(pprof.WriteHeapProfile(file), file.Close(), os.Rename(file.Name(), name))
}
