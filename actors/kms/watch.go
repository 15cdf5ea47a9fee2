package kms

import (
	"context"
	"strconv"
	"sync"
	"time"

	"kmsgateway/actors"
	"kmsgateway/messages"
	"kmsgateway/messages/tick"
)

const (
	// watchInterval is the time between two rounds of Watch.
	watchInterval = time.Second
	// askTimeout limits a round, so that one node that hangs does not delay the news of the others.
	askTimeout = 2 * time.Second
)

// WatchConfig configures Watch. All fields are required.
type WatchConfig struct {
	Self    string                      // name of this node
	Parties func() []messages.PartyInfo // the current ones
	Monitor *PartyMonitor
	Router  actors.Router
	Clock   messages.Clock
	// Owner returns the node on which a virtual actor lives.
	Owner func(kind, id string) (node string)
	// Ask returns the Reports of another node's PartyMonitor.
	Ask func(ctx context.Context, node string) ([]messages.CanaryReport, error)
}

// Watch keeps a PartyMonitor current until ctx ends, also without any request. Each
// party has one proxy in the cluster. The node with the proxy has it call canaries, and the others
// ask that node for the result. So a party signs one canary for the whole cluster, and all nodes
// report the same.
func Watch(ctx context.Context, config WatchConfig) {
	for {
		config.round(ctx)
		select {
		case <-tick.After(watchInterval):
		case <-ctx.Done():
			return
		}
	}
}

// round checks the parties of this node's proxies, and asks every node that has another proxy.
func (c WatchConfig) round(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, askTimeout)
	defer cancel()
	var asking sync.WaitGroup
	asked := map[string]bool{c.Self: true}
	for _, party := range c.Parties() {
		kind, id := actors.KindKMS(string(party.Region)), strconv.Itoa(int(party.Index))
		owner := c.Owner(kind, id)
		if owner == c.Self {
			c.Router.Send(kind, id, CheckParty{}, nil)
		}
		if asked[owner] {
			continue
		}
		asked[owner] = true
		asking.Go(func() {
			if reports, err := c.Ask(ctx, owner); err == nil {
				c.Monitor.Learn(reports, c.Clock())
			}
		})
	}
	asking.Wait()
}
