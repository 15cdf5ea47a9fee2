package ceremony

import (
	"context"
	"errors"
	"path/filepath"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"kmsgateway/actors"
	"kmsgateway/actors/ceremony/keylog"
	"kmsgateway/messages"
)

// The time between two reads grows to the smaller of these, so that an idle process costs its
// endpoints little. While a ceremony is open, it grows to a quarter of the first, and each block
// that a WebSocket announces is read at once. Without a WebSocket a read takes several calls, and
// the time grows to four times the first while no ceremony is open.
const (
	maxPolls = 16 // times WatchConfig.Poll
	maxPause = 30 * time.Second
)

// Components of processes that take part in key ceremonies, for their health.
const (
	componentKeyLog messages.Component = "keylog"
	Component       messages.Component = "ceremony"
)

// chain is what a Watch reads. actors/ethereum.Client has these methods.
type chain interface {
	keylog.Source
	registry
	Chain() messages.ChainID
	KeyLog(context.Context) (messages.Address, error)
	Final(context.Context) (messages.BlockRef, error)
	Follow(wake func()) (stop func()) // calls wake at each new block
}

// registry has the keys of the contracts.
type registry interface {
	Keys(ctx context.Context, at messages.BlockRef) ([]actors.RegisteredKey, error)
	Tally() messages.Address // zero without a tally contract
	TallyKeys(ctx context.Context, contract messages.Address, at messages.BlockRef) (
		[]actors.RegisteredKey, error)
}

// RegisteredKeys returns all keys of the registry, and then those of the tally contract.
func RegisteredKeys(ctx context.Context, from registry, at messages.BlockRef) (
	[]actors.RegisteredKey, error) {
	keys, err := from.Keys(ctx, at)
	if err != nil || from.Tally() == (messages.Address{}) {
		return keys, err
	}
	tallies, err := from.TallyKeys(ctx, from.Tally(), at)
	return slices.Concat(keys, tallies), err
}

// WatchConfig configures a Watch. Every field is required.
type WatchConfig struct {
	Client chain
	Ready  <-chan struct{} // closed when the client can read the contracts
	Folder string          // for the copy of the key log
	Start  messages.Height // block from which the contracts are read
	Poll   time.Duration   // shortest time between two reads of the final block
	// Open is called once, before the first Use, with the followed log.
	Open func(*keylog.Follower, messages.Address) error
	// Use is called after the log was read, with all keys of the registry, and then those of the tally
	// contract, at the same final block.
	Use  func(context.Context, []actors.RegisteredKey) error
	Fail func(error) // ends the process: no retry can mend the error
}

// Watch follows the keys that parties have made together. The registry lists them, and the key log
// has their epochs and committees.
type Watch struct {
	config   WatchConfig
	follower *keylog.Follower // nil before open; owned by run
	reading  atomic.Pointer[snapshot]
	wake     chan struct{}
	blocks   chan struct{}      // has one element if a block was announced
	asked    chan chan struct{} // run closes each when it has read the log after receiving it
	cancel   context.CancelFunc
	done     chan struct{} // closed when run has ended
	fault    atomic.Pointer[string]
	closed   sync.Once

	announced atomic.Bool // a WebSocket has announced a block
}

// snapshot is the keys of the registry at a final block, and the log that has the rest.
type snapshot struct {
	log        *keylog.Follower
	registered []actors.RegisteredKey
	at         messages.BlockRef
}

// StartWatch starts to follow the key log. It waits for the chain in the background.
func StartWatch(config WatchConfig) *Watch {
	ctx, cancel := context.WithCancel(context.Background())
	w := &Watch{config: config, wake: make(chan struct{}, 1), blocks: make(chan struct{}, 1),
		cancel: cancel, asked: make(chan chan struct{}), done: make(chan struct{})}
	go w.run(ctx)
	return w
}

// Stop ends the reading and closes the copy of the log. A second call does nothing.
func (w *Watch) Stop(context.Context) (err error) {
	w.cancel()
	<-w.done
	w.closed.Do(func() {
		if w.follower != nil {
			err = w.follower.Close()
		}
	})
	return err
}

// Wake has the log read at once, because an operator waits for the result.
func (w *Watch) Wake() { signal(w.wake) }

// signal adds an element to a channel unless it is full.
func signal(channel chan<- struct{}) {
	select {
	case channel <- struct{}{}:
	default:
	}
}

// Refresh has the log read and used, and returns when that is done or ctx ends.
func (w *Watch) Refresh(ctx context.Context) {
	read := make(chan struct{})
	select {
	case w.asked <- read:
	case <-ctx.Done():
		return
	case <-w.done:
		return
	}
	select {
	case <-read:
	case <-ctx.Done():
	case <-w.done:
	}
}

// Keys returns the keys of the contracts at a final block, and the log that has the rest. The log
// is nil before the first read.
func (w *Watch) Keys() (*keylog.Follower, []actors.RegisteredKey) {
	if read := w.reading.Load(); read != nil {
		return read.log, read.registered
	}
	return nil, nil
}

// Health is degraded while the log cannot be read or used. The keys of the last reading serve on.
func (w *Watch) Health() messages.Health {
	health := messages.Health{Component: componentKeyLog, Grade: messages.Healthy}
	if fault := w.fault.Load(); fault != nil {
		health.Grade, health.Detail = messages.Degraded, *fault
	}
	return health
}

func (w *Watch) run(ctx context.Context) {
	defer close(w.done)
	select {
	case <-w.config.Ready:
	case <-ctx.Done():
		return
	}
	defer w.config.Client.Follow(func() { w.announced.Store(true); signal(w.blocks) })()
	var asked chan struct{} // nil unless somebody waits for this read
	for pause := w.config.Poll; ctx.Err() == nil; {
		began := time.Now()
		news, err := w.read(ctx)
		if asked != nil {
			close(asked)
		}
		if err == nil {
			w.fault.Store(nil)
		} else if ctx.Err() == nil {
			text := err.Error()
			w.fault.Store(&text)
		}
		if messages.CodeOf(err) == messages.CodeConfig {
			w.config.Fail(err)
			return
		}
		longest := maxPolls * w.config.Poll
		switch {
		case w.inProgress():
			longest /= 4
		case !w.announced.Load():
			longest *= 4
		}
		if pause = min(4*pause, longest, maxPause); news {
			pause = w.config.Poll
		}
		var woken bool
		if asked, woken = w.wait(ctx, began, pause); woken {
			pause = w.config.Poll
			_, _ = w.config.Client.Final(ctx) // a block may be there before it is announced
		}
	}
}

// wait returns when the log is to be read again. That is after pause, or before it if somebody has
// woken the Watch, or if a ceremony is open and a new block was announced. asked is closed after
// the next read, unless it is nil.
func (w *Watch) wait(ctx context.Context, began time.Time, pause time.Duration) (
	asked chan struct{}, woken bool,
) {
	timer := time.NewTimer(pause)
	defer timer.Stop()
	blocks := w.blocks
	if !w.inProgress() {
		blocks = nil
	}
	for {
		select {
		case <-blocks: // they can follow each other faster than the endpoints are to be read
			timer.Reset(w.config.Poll - time.Since(began))
			blocks = nil
		case <-timer.C:
			return nil, false
		case <-w.wake:
			return nil, true
		case asked = <-w.asked:
			return asked, true
		case <-ctx.Done():
			return nil, false
		}
	}
}

// inProgress reports whether a ceremony of any key is open.
func (w *Watch) inProgress() bool { return w.follower != nil && w.follower.InProgress() }

// read reads the log up to the final block and uses it. It reports whether it should soon be read
// again: a ceremony has moved on, or one is open and waits for final blocks.
func (w *Watch) read(ctx context.Context) (news bool, err error) {
	if w.follower == nil {
		if err := w.open(ctx); err != nil {
			return false, err
		}
	}
	before, _ := w.follower.Final()
	news, err = w.follower.Update(ctx)
	final, _ := w.follower.Final()
	if final.IsZero() {
		return false, err
	}
	last := w.reading.Load()
	if last == nil || last.at != final {
		registered, readErr := RegisteredKeys(ctx, w.config.Client, final)
		if readErr != nil {
			return news, errors.Join(err, readErr)
		}
		w.follower.AddRegistered(registered)
		if last == nil || len(registered) > len(last.registered) { // it never forgets a key
			news, err = w.follower.Update(ctx)
		}
		last = &snapshot{w.follower, registered, final}
		w.reading.Store(last)
	}
	news = news || final != before && w.inProgress()
	return news, errors.Join(err, w.config.Use(ctx, last.registered))
}

func (w *Watch) open(ctx context.Context) error {
	contract, err := w.config.Client.KeyLog(ctx)
	if err != nil {
		return err
	}
	follower, err := keylog.Open(keylog.Config{Source: w.config.Client,
		Folder: filepath.Clean(w.config.Folder), Chain: w.config.Client.Chain(), Contract: contract,
		Start: w.config.Start})
	if err != nil {
		return err
	}
	if err := w.config.Open(follower, contract); err != nil {
		return errors.Join(err, follower.Close())
	}
	w.follower = follower
	return nil
}
