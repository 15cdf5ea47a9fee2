package chain

import (
	"context"
	"sync"
	"time"

	"kmsgateway/messages"
)

// HeadWatcherConfig configures a HeadWatcher. All fields but Poll are required.
type HeadWatcherConfig struct {
	Tip          func(context.Context) (Tip, error) // as Source.Tip
	Disconnected func() bool                        // all breakers to the chain are open; no blocking
	Poll         time.Duration                      // pause between polls; 1 s if 0
}

// HeadWatcher polls the chain's latest block on every node. The cluster compares these heights to
// choose a leader that sees the chain. It is not an actor.
type HeadWatcher struct {
	config HeadWatcherConfig
	cancel context.CancelFunc
	wg     sync.WaitGroup

	lock         sync.Mutex
	latest       messages.Height // lock
	disconnected bool            // lock
}

// StartHeadWatcher polls the chain until Stop. The error has code CONFIG.
func StartHeadWatcher(config HeadWatcherConfig) (*HeadWatcher, error) {
	if config.Tip == nil || config.Disconnected == nil {
		return nil, messages.BadConfig("head watcher", "needs Tip and Disconnected")
	}
	if config.Poll <= 0 {
		config.Poll = time.Second
	}
	ctx, cancel := context.WithCancel(context.Background())
	w := &HeadWatcher{config: config, cancel: cancel}
	w.wg.Go(func() { w.run(ctx) })
	return w, nil
}

// Seen returns the latest block of the last successful poll (0 before the first), and whether all
// breakers to the chain were open at the last poll. The height may decrease, after a reorg or if an
// endpoint lags. Seen does not block and is safe for concurrent use.
func (w *HeadWatcher) Seen() (latest messages.Height, disconnected bool) {
	w.lock.Lock()
	defer w.lock.Unlock()
	return w.latest, w.disconnected
}

// Stop ends polling and waits for the current poll. It may be called twice.
func (w *HeadWatcher) Stop() {
	w.cancel()
	w.wg.Wait()
}

func (w *HeadWatcher) run(ctx context.Context) {
	next := time.NewTimer(0)
	defer next.Stop()
	for {
		select {
		case <-next.C:
			w.poll(ctx)
			next.Reset(w.config.Poll)
		case <-ctx.Done():
			return
		}
	}
}

// poll reads the tip once. A half-open breaker counts as open until its trial call succeeds, so
// disconnected does not change between polls.
func (w *HeadWatcher) poll(ctx context.Context) {
	tip, err := w.config.Tip(ctx)
	disconnected := err != nil && w.config.Disconnected()
	if ctx.Err() != nil {
		return
	}
	w.lock.Lock()
	defer w.lock.Unlock()
	w.disconnected = disconnected
	if err == nil {
		w.latest = tip.Latest
	}
}
