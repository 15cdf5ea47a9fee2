package ciphertexts

import (
	"path/filepath"
	"runtime"
	"testing"
	"testing/synctest"
	"time"

	"kmsgateway/messages"
)

// With ristretto's expiry, each registration took 38 bytes for a day.
func TestEvictedRegistrationsTakeNoMemory(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, err := Open(Config{Path: filepath.Join(t.TempDir(), "content.db"), Memory: 1000 * itemOverhead})
		if err != nil {
			t.Fatal(err)
		}
		defer s.Close()
		var heap [2]runtime.MemStats
		for round := range heap {
			for n := range 40_000 {
				s.remember(messages.Registered{Handle: messages.Handle{byte(round), byte(n), byte(n >> 8)}})
				if n%500 == 0 {
					<-time.After(5 * time.Second)
				}
			}
			runtime.GC()
			runtime.ReadMemStats(&heap[round])
		}
		if grown := int64(heap[1].HeapAlloc - heap[0].HeapAlloc); grown > 400_000 {
			t.Errorf("the full cache has grown by %d bytes", grown)
		}
	})
}
