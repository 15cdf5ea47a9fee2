package timekeys

import (
	"context"
	"sync/atomic"
	"time"

	"golang.org/x/sync/singleflight"

	"kmsgateway/messages"
)

const (
	// finalAge is how long the result of a read is used. Strangers thus
	// cause ten reads a second at most, and a key is late by as much.
	finalAge = 100 * time.Millisecond
	// readTimeout limits a read of the chain, with one change of the endpoint.
	readTimeout = 10 * time.Second
)

// finalTime knows the time of the chain's final block. It reads the chain only for callers. It is
// safe for concurrent use.
type finalTime struct {
	read  func(context.Context) (uint64, error)
	clock messages.Clock

	reading singleflight.Group
	last    atomic.Pointer[finalRead] // nil before the first read
}

// finalRead is the result of a read.
type finalRead struct {
	seconds uint64
	err     error
	at      time.Time
}

// get returns the time in Unix seconds.
func (f *finalTime) get(ctx context.Context) (uint64, error) {
	if last := f.last.Load(); last != nil && f.clock().Sub(last.at).Abs() < finalAge {
		return last.seconds, last.err
	}
	return shared(ctx, &f.reading, "", func() (uint64, error) {
		ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), readTimeout)
		defer cancel()
		seconds, err := f.read(ctx)
		f.last.Store(&finalRead{seconds, err, f.clock()})
		return seconds, err
	})
}
