// Package tick lets periodic work share its wake-ups.
//
// To wake a sleeping process costs several thread switches and cold caches, more than most periodic
// work itself. So such work waits for the next multiple of its period on the wall clock. All whose
// periods are multiples of each other then run in one wake-up.
package tick

import "time"

// Until returns the time until the next multiple of period, above 0 and at most period. A clock
// that is set changes one such time, and does not make it longer than period.
func Until(period time.Duration) time.Duration {
	now := time.Now()
	return now.Truncate(period).Add(period).Sub(now)
}

// After returns a channel that receives at the next multiple of period.
func After(period time.Duration) <-chan time.Time { return time.After(Until(period)) }
