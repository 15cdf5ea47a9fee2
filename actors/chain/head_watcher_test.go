package chain_test

import (
	"context"
	"errors"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"kmsgateway/actors/chain"
	"kmsgateway/actors/chain/chaintest"
	"kmsgateway/messages"
)

func TestHeadWatcherFollowsTheChain(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := chaintest.NewChain()
		var open atomic.Bool
		watcher, err := chain.StartHeadWatcher(chain.HeadWatcherConfig{Tip: c.Tip,
			Disconnected: open.Load,
			Poll:         time.Second})
		if err != nil {
			t.Fatal(err)
		}
		defer watcher.Stop()
		sees := func(what string, height messages.Height, disconnected bool) {
			t.Helper()
			synctest.Wait()
			if latest, is := watcher.Seen(); latest != height || is != disconnected {
				t.Errorf("%s: height %d, disconnected %v; want %d, %v", what, latest, is, height, disconnected)
			}
		}
		sees("at once", 1, false)
		c.Mine(5)
		sees("before the next poll", 1, false)
		<-time.After(time.Second)
		sees("at the next poll", 6, false)
		dead := errors.New("connection refused")
		c.Fault(func(context.Context, chaintest.Call) error { return dead })
		c.Mine(1)
		<-time.After(time.Second)
		sees("one endpoint fails, another may serve", 6, false)
		open.Store(true)
		<-time.After(time.Second)
		sees("all breakers are open", 6, true)
		open.Store(false) // as during a breaker's trial call
		sees("between two polls", 6, true)
		open.Store(true)
		c.Fault(nil)
		<-time.After(time.Second)
		sees("a trial call succeeded", 7, false)
	})
}

func TestHeadWatcherStopsDuringAPoll(t *testing.T) {
	looking := make(chan struct{})
	watcher, err := chain.StartHeadWatcher(chain.HeadWatcherConfig{
		Tip: func(ctx context.Context) (chain.Tip, error) {
			close(looking)
			<-ctx.Done()
			return chain.Tip{}, ctx.Err()
		},
		Disconnected: func() bool { return true }})
	if err != nil {
		t.Fatal(err)
	}
	<-looking
	watcher.Stop()
	watcher.Stop()
	if latest, disconnected := watcher.Seen(); latest != 0 || disconnected {
		t.Errorf("height %d, disconnected %v", latest, disconnected)
	}
}

func TestHeadWatcherConfigIsValidated(t *testing.T) {
	for name, config := range map[string]chain.HeadWatcherConfig{
		"no tip":          {Disconnected: func() bool { return false }},
		"no Disconnected": {Tip: chaintest.NewChain().Tip},
	} {
		if _, err := chain.StartHeadWatcher(config); messages.CodeOf(err) != messages.CodeConfig {
			t.Errorf("%s: %v", name, err)
		}
	}
}
