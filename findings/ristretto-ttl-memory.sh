#!/usr/bin/env bash
# ristretto v2.4.2 holds memory for an item with a TTL until that time, also after MaxCost has evicted the item. One would expect a
# TTL to lower the memory of a cache, and MaxCost to bound it. A full cache of 10,000 items grows by more than 10 bytes with each
# further item if their TTL is a day, and not at all without one: each five seconds of expiry have a map, which does not shrink.
set -euo pipefail
folder=$(mktemp -d)
trap 'chmod -R u+w "$folder"; rm -rf "$folder"' EXIT
cd "$folder"
cat > finding_test.go <<'GO'
package finding

import (
	"fmt"
	"runtime"
	"testing"
	"testing/synctest"
	"time"

	"github.com/dgraph-io/ristretto/v2"
)

// growth returns the bytes by which each item enlarges a full cache, at 100 items a second of virtual time.
func growth(t *testing.T, ttl time.Duration) (bytes float64) {
	synctest.Test(t, func(t *testing.T) {
		cache, err := ristretto.NewCache(&ristretto.Config[int, int]{NumCounters: 100_000, MaxCost: 10_000,
			BufferItems: 64, IgnoreInternalCost: true})
		if err != nil {
			t.Fatal(err)
		}
		defer cache.Close()
		const items = 200_000
		var heap [2]runtime.MemStats
		for round := range heap {
			for i := range items {
				cache.SetWithTTL(round*items+i, i, 1, ttl)
				time.Sleep(10 * time.Millisecond)
			}
			runtime.GC()
			runtime.ReadMemStats(&heap[round])
		}
		bytes = float64(int64(heap[1].HeapAlloc-heap[0].HeapAlloc)) / items
	})
	return bytes
}

func TestGrowth(t *testing.T) {
	without, with := growth(t, 0), growth(t, 24*time.Hour)
	fmt.Printf("bytes for each further item: %.1f without a TTL, %.1f with a TTL of a day\n", without, with)
	if without > 2 || with < 10 {
		t.Fail()
	}
}
GO
go mod init finding 2> /dev/null
go get github.com/dgraph-io/ristretto/v2@v2.4.2 2> /dev/null
go mod tidy 2> /dev/null
go test
