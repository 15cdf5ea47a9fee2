// Command order prints a hash of everything that is random in a bubble, under garbage collection,
// preemption and system calls. Its argument is the seed.
package main

import (
	"crypto/sha256"
	"fmt"
	"iter"
	"maps"
	old "math/rand"
	"math/rand/v2"
	"os"
	"runtime"
	"strconv"
	"sync"
	"testing"
	"testing/synctest"
	"time"
)

var garbage [][]*int

func main() {
	seed, _ := strconv.ParseUint(os.Args[1], 10, 64)
	os.Args = os.Args[:1]
	testing.Main(func(string, string) (bool, error) { return true, nil },
		[]testing.InternalTest{{Name: "order", F: func(t *testing.T) {
			runtime.SeedBubble(seed)
			synctest.Test(t, func(*testing.T) { race() })
		}}}, nil, nil)
}

func race() {
	trace := sha256.New()
	var mu sync.Mutex
	var all sync.WaitGroup
	ready := make(chan int)
	close(ready)
	pool := sync.Pool{New: func() any { return new(int) }}
	for id := range 300 { // more than the queue of a P holds
		all.Go(func() {
			numbers := map[string]int{}
			for i := range 20 {
				numbers[strconv.Itoa(i)] = i
				time.Sleep(time.Second)
				garbage = append(garbage[len(garbage)/2:], make([]*int, 5000))
				_, _ = os.Stat(".")
				select {
				case <-ready:
					fmt.Fprint(trace, id, rand.Int())
				case <-ready:
					fmt.Fprint(trace, id, old.Int())
				}
				mu.Lock()
				runtime.Gosched()
				next, stop := iter.Pull(maps.Keys(numbers))
				first, _ := next()
				stop()
				fmt.Fprint(trace, id, first)
				mu.Unlock()
			}
		})
	}
	for range 4 {
		uses := pool.Get().(*int)
		*uses++
		fmt.Fprint(trace, *uses)
		pool.Put(uses)
		time.Sleep(5 * time.Second)
	}
	all.Wait()
	fmt.Printf("%x\n", trace.Sum(nil))
}
