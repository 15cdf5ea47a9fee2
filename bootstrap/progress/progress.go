// Package progress tells pages how far the public requests of contracts are. The contract says how
// a request ended, so the answer is the same at every node and after a restart. The ledger says
// what a pending one waits for.
package progress

import (
	"context"
	"fmt"
	"strconv"
	"sync"
	"time"

	"golang.org/x/sync/singleflight"
	"golang.org/x/time/rate"

	"kmsgateway/actors/ethereum"
	"kmsgateway/bootstrap/admin"
	"kmsgateway/messages"
)

// Anyone may ask for any request, so the limits do not depend on who asks.
const (
	// perSecond requests are read from the chain; each takes a few calls, more if a callback failed.
	// Between two reads, and above the limit, callers get the last answer. As many more may be read
	// that were pending: somebody has paid for each, and strangers cannot hide that it has ended.
	perSecond = 64
	// kept answers are in memory.
	kept = 4096
	// maxFollowing callers wait for changes, each with a connection.
	maxFollowing = 4096
	// readTime limits one read, which all callers share.
	readTime = 5 * time.Second
)

// Progress is how far a request is, as pages read it.
type Progress struct {
	Number      uint64 `json:"number"`
	State       string `json:"state"`
	Stage       string `json:"stage,omitempty"` // while it is pending
	Explanation string `json:"explanation"`
	Remedy      string `json:"remedy,omitempty"`
	// Callback says how a failed callback ends if it is called again now.
	Callback admin.Callback `json:"callback,omitzero"`
	// Transaction ended the request; it is missing if that was long ago.
	Transaction messages.Hash `json:"transaction,omitzero"`
}

// Ended reports whether the request has an outcome.
func (p Progress) Ended() bool { return p.State != unknown && p.State != pending }

// Config has what a Requests reads. All fields are required.
type Config struct {
	Status func(ctx context.Context, number uint64) (ethereum.RequestStatus, error)
	Find   func(messages.RequestID) (messages.Row, bool) // in the ledger
	// Delay returns the code of the error that delays an open request, "" if it has none.
	Delay func(context.Context, messages.RequestID) messages.Code
	Every time.Duration // between two reads of a request that has not ended
}

// Requests answers how far requests are. It is safe for concurrent use.
type Requests struct {
	cfg       Config
	reading   singleflight.Group
	reads     *rate.Limiter
	rereads   *rate.Limiter // of pending requests
	delays    *rate.Limiter // each asks all nodes
	following chan struct{} // a counting semaphore

	lock    sync.Mutex
	answers map[uint64]answer // lock; of request n at n modulo kept
}

type answer struct {
	Progress
	at time.Time
}

// New returns a Requests that has read nothing.
func New(cfg Config) *Requests {
	return &Requests{cfg: cfg, reads: rate.NewLimiter(perSecond, perSecond),
		rereads:   rate.NewLimiter(perSecond, perSecond),
		delays:    rate.NewLimiter(perSecond, perSecond),
		following: make(chan struct{}, maxFollowing), answers: map[uint64]answer{}}
}

// Of returns how far a request is. The error is OVERLOADED if too many requests are read.
func (r *Requests) Of(ctx context.Context, number uint64) (Progress, error) {
	last, known := r.last(number)
	if known && time.Since(last.at) < r.freshness(last.Progress) {
		return last.Progress, nil
	}
	read, err, _ := r.reading.Do(strconv.FormatUint(number, 10), func() (any, error) {
		ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), readTime)
		defer cancel()
		return r.read(ctx, number)
	})
	switch {
	case err == nil:
		return read.(Progress), nil
	case known && messages.CodeOf(err) == messages.CodeOverloaded:
		return last.Progress, nil
	default:
		return Progress{}, err
	}
}

// endedFor is how long an ended request is not read again. A reorg can undo its end.
const endedFor = time.Minute

func (r *Requests) freshness(p Progress) time.Duration {
	if p.Ended() {
		return max(endedFor, r.cfg.Every)
	}
	return r.cfg.Every
}

func (r *Requests) last(number uint64) (answer, bool) {
	r.lock.Lock()
	defer r.lock.Unlock()
	last := r.answers[number%kept]
	return last, last.Number == number
}

// read reads a request. While the ledger has it and no transaction settles it, the contract has
// nothing new.
func (r *Requests) read(ctx context.Context, number uint64) (Progress, error) {
	row, open := r.cfg.Find(messages.RequestID{Number: number})
	open = open && row.Outcome == 0
	last, known := r.last(number)
	limit := r.reads
	if known && last.State == pending {
		limit = r.rereads
	}
	var status ethereum.RequestStatus
	if open && !row.Sent {
		status.Known = true
	} else if !limit.Allow() {
		return Progress{}, messages.NewError(messages.CodeOverloaded, "read request", "too many are read")
	} else {
		var err error
		if status, err = r.cfg.Status(ctx, number); err != nil {
			return Progress{}, err
		}
	}
	stage, delay := stageOf(open, row.Sent), messages.Code("")
	if open && status.Outcome == 0 {
		if r.delays.Allow() {
			delay = r.cfg.Delay(ctx, row.Request)
		} else if known && last.Stage == stage {
			return last.Progress, nil
		}
	}
	p := explain(status, stage, delay)
	p.Number = number
	r.lock.Lock()
	defer r.lock.Unlock()
	r.answers[number%kept] = answer{p, time.Now()}
	return p, nil
}

// Change returns how far a request is as soon as that differs from what the caller has shown, or
// when wait or ctx is over. The error is OVERLOADED if too many callers wait.
func (r *Requests) Change(ctx context.Context, shown Progress, wait time.Duration) (
	Progress, error) {
	select {
	case r.following <- struct{}{}:
		defer func() { <-r.following }()
	default:
		return shown, messages.NewError(messages.CodeOverloaded, "follow request",
			fmt.Sprintf("%d callers wait", maxFollowing))
	}
	ctx, cancel := context.WithTimeout(ctx, wait)
	defer cancel()
	poll := time.NewTicker(r.cfg.Every)
	defer poll.Stop()
	for {
		if now, err := r.Of(ctx, shown.Number); err != nil || now != shown {
			return now, err
		}
		select {
		case <-poll.C:
		case <-ctx.Done():
			return shown, nil
		}
	}
}
