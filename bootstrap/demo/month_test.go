//go:build verify

package demo

import (
	"context"
	"flag"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"runtime/debug"
	"slices"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"
	"time"
	"unsafe"

	"github.com/ethereum/go-ethereum/core/types"
	"golang.org/x/sync/errgroup"

	"kmsgateway/actors/audit"
	"kmsgateway/bootstrap/admin"
	"kmsgateway/bootstrap/config"
	"kmsgateway/bootstrap/devnet"
	"kmsgateway/messages"
	"kmsgateway/messages/contracts"
)

var (
	monthDays = flag.Int("month.days", 30, "days that TestMonth makes")
	monthRate = flag.Float64("month.rate", 10, "requests a minute of these days")
)

const (
	// stepsADay is how often the clock is moved in a day. A certificate is renewed after 16 of its 24
	// hours, so in every second step.
	stepsADay = 3
	// minStep passes between two moves of the clock. Certificates are renewed in it, and nodes copy the
	// public logs, which they would else find to lack releases that seem hours old.
	minStep = 25 * time.Second
	// restTime passes between the last result of a step and the next move of the clock. Parties
	// publish their releases in it.
	restTime = audit.DefaultInterval
	// newDays have new notes. Later days request these again, after every cache has dropped them:
	// encrypting and writing them would take a quarter of the hour.
	newDays = 2
	// burstRate is the rate at which the requests of a step come, a second.
	burstRate = 400
	// maxStep limits the wait for the results of a step, which takes minutes on a busy machine.
	maxStep = 10 * time.Minute
	// refreshDays pass between two refreshes of the key.
	refreshDays = 7
	// chainMemory limits the memory of this process, in bytes. The chain of a month takes half of it.
	chainMemory = 10 << 30
)

// month is three nodes and three parties as processes, with a clock that the test moves. Chain and
// user are in this process.
type month struct {
	*inProcessNetwork
	t       *testing.T
	network *devnet.Network
	ahead   *atomic.Int64 // of the clock of all processes, in nanoseconds
	moved   time.Time     // when that was changed, by the real clock
	sent    int           // requests
	written [][]value     // notes, by step
}

// TestMonth makes what a month of operation leaves behind, and prints how it grows.
func TestMonth(t *testing.T) {
	if *monthDays < 2 || *monthRate <= 0 {
		t.Fatal("want DAYS of 2 or more, and a RATE above 0")
	}
	defer debug.SetGCPercent(debug.SetGCPercent(400))
	defer debug.SetMemoryLimit(debug.SetMemoryLimit(chainMemory))
	t.Setenv("GOGC", "") // nodes and parties collect as services do
	ctx := t.Context()
	m := startMonth(ctx, t)
	perStep := max(int(*monthRate*24*60/stepsADay), 1)
	fmt.Println(monthHeading)
	var days []monthDay
	for day := 1; day <= *monthDays; day++ {
		before := m.cpu()
		for range stepsADay {
			m.step(ctx, perStep)
		}
		if day%refreshDays == 0 {
			m.refresh(ctx)
		}
		today := m.measure(day, (m.cpu()-before)/time.Duration(stepsADay*perStep))
		if day == 1 || day == *monthDays {
			m.awaitHealth(ctx)
			m.restart(ctx, &today)
		}
		fmt.Println(today)
		days = append(days, today)
	}
	judgeGrowth(t, days)
}

// startMonth starts the network, whose parties make a key.
func startMonth(ctx context.Context, t *testing.T) *month {
	n := &inProcessNetwork{started: time.Now(), facts: &recorder{}, options: Options{Nodes: 3,
		Parties: 3, Threshold: 2, Progress: t.Output(), Log: io.Discard}}
	if err := n.makeFolder(ctx); err != nil {
		t.Fatal(err)
	}
	m := &month{inProcessNetwork: n, t: t}
	m.network = must(devnet.Prepare(devnet.Options{Data: n.folder, Nodes: 3, Parties: 3, Threshold: 2,
		Binary: must(filepath.Abs("../../.build/month/gateway"))(t), Period: blockPeriod,
		Progress: io.Discard}))(t)
	t.Cleanup(func() {
		must(m.network.Down(context.WithoutCancel(ctx)))(t)
		if t.Failed() {
			t.Log("the logs are in", n.folder)
			n.folder = ""
		}
		n.close()
	})
	ctx, cancel := context.WithTimeoutCause(ctx, 2*maxWait, devnet.ErrTimeout)
	defer cancel()
	for _, step := range []func(context.Context) error{m.mapClock, n.startChain, n.deploy,
		n.createCluster, m.startMembers, m.network.AwaitVoters, n.makeKey, m.awaitKey, n.deployNotes} {
		if err := step(ctx); err != nil {
			t.Fatal(err)
		}
	}
	return m
}

// mapClock creates the file from which the processes read how far their clock is ahead.
func (m *month) mapClock(context.Context) error {
	if err := os.WriteFile(m.path("clock"), make([]byte, 8), 0o600); err != nil {
		return err
	}
	file, err := os.OpenFile(m.path("clock"), os.O_RDWR, 0)
	if err != nil {
		return err
	}
	defer file.Close()
	mapped, err := syscall.Mmap(int(file.Fd()), 0, 8, syscall.PROT_READ|syscall.PROT_WRITE,
		syscall.MAP_SHARED)
	if err == nil {
		m.ahead = (*atomic.Int64)(unsafe.Pointer(&mapped[0]))
	}
	return err
}

// members returns nodes and parties.
func (m *month) members() []devnet.Member { return m.network.Members()[1:] }

// startMembers joins and starts the processes as gateway dev up does, but without a dealt key.
func (m *month) startMembers(ctx context.Context) error {
	plan, deployed := &m.network.Plan, m.deployment()
	plan.Members[0].HTTP, plan.ChainWS = strings.TrimPrefix(deployed.ChainURL, "http://"), deployed.ChainWS
	plan.Gateway, plan.Registry, plan.Tally = deployed.Gateway, deployed.Registry, deployed.Tally
	senders := m.senders
	for i, member := range m.members() {
		cfg, role := m.network.Config(member), messages.RoleParty
		switch own := cfg.(type) {
		case config.NodeConfig:
			own.Keys, own.Parties = nil, nil
			own.Sender.KeyFile = must(m.writeKey(member.Name, senders[0]))(m.t)
			cfg, role, senders = own, messages.RoleNode, senders[1:]
		case config.PartyConfig:
			own.Keys = nil
			cfg = own
		}
		joins := func() bool { return m.join(ctx, plan.Join, role, member.Name) == nil }
		if i > 0 { // the first node has created the cluster, and is asked until it listens
			if err := devnet.WaitFor(ctx, time.Second, joins); err != nil {
				return err
			}
		}
		if err := devnet.WriteConfig(m.path(devnet.ConfigFile(member.Name, member.Role)), cfg); err != nil {
			return err
		}
		if err := m.network.Start(member.Name); err != nil {
			return err
		}
	}
	return nil
}

// awaitKey waits until all nodes serve the next epoch of the key.
func (m *month) awaitKey(ctx context.Context) error {
	ctx, cancel := context.WithTimeoutCause(ctx, maxWait, devnet.ErrTimeout)
	defer cancel()
	next := m.key.Epoch + 1
	for _, node := range m.network.OfRole(devnet.RoleNode) {
		if err := devnet.WaitFor(ctx, pollInterval, func() bool {
			key, err := servedKey(ctx, node.HTTP, m.key.Key)
			if err == nil && key.Epoch == next {
				m.key = key
			}
			return err == nil && key.Epoch == next
		}); err != nil {
			return fmt.Errorf("%s does not serve epoch %d: %w", node.Name, next, err)
		}
	}
	return nil
}

// refresh gives the parties new shares of the key.
func (m *month) refresh(ctx context.Context) {
	must(devnet.HoldCeremony(ctx, m.operators, admin.Proposal{Key: m.key.Key}))(m.t)
	if err := m.awaitKey(ctx); err != nil {
		m.t.Fatal(err)
	}
}

// step skips some hours, and has their requests made and settled.
func (m *month) step(ctx context.Context, requests int) {
	rest := time.After(max(restTime, time.Until(m.moved.Add(minStep))))
	asks := m.nextRequests(ctx, requests)
	<-rest
	m.moved = time.Now()
	now := m.moved.Add(time.Duration(m.ahead.Add(int64(24 * time.Hour / stepsADay))))
	head := time.Unix(int64(m.chain.BlockChain().CurrentBlock().Time), 0)
	if err := m.chain.AdvanceTime(now.Sub(head)); err != nil {
		m.t.Fatal(err)
	}
	blocks := make(chan []*types.Log)
	defer m.chain.BlockChain().SubscribeLogsEvent(blocks).Unsubscribe()
	plan := schedule{start: time.Now(), rate: burstRate, count: requests}
	work, within := errgroup.WithContext(ctx)
	work.Go(func() error { return m.sendOnSchedule(within, plan, asks) })
	work.Go(func() error { return m.awaitResults(within, blocks, requests) })
	if err := work.Wait(); err != nil {
		m.t.Fatalf("after %d requests: %v", m.sent, err)
	}
	m.sent += requests
}

// awaitResults reads the logs of new blocks until so many requests are fulfilled. The contract
// fulfils a request once, and only with the plaintext of its ciphertext.
func (m *month) awaitResults(ctx context.Context, blocks <-chan []*types.Log, open int) error {
	gateway, timeout := contracts.NewGatewayContract(), time.After(maxStep)
	for open > 0 {
		select {
		case logs := <-blocks:
			for _, log := range logs {
				if id, outcome, ends := endingOf(gateway, log); outcome == messages.OutcomeFulfilled {
					open--
				} else if ends {
					return fmt.Errorf("request %s is %s", id, outcome)
				}
			}
		case <-timeout:
			return fmt.Errorf("%d have no result", open)
		case <-ctx.Done():
			return ctx.Err()
		}
	}
	return nil
}

// nextRequests returns the transactions that request the notes of a step.
func (m *month) nextRequests(ctx context.Context, count int) []string {
	if len(m.written) == newDays*stepsADay {
		return must(m.signRequests(m.written[m.sent/count%len(m.written)]))(m.t)
	}
	notes, asks, err := m.writeNotes(ctx, count)
	if err != nil {
		m.t.Fatal(err)
	}
	m.written = append(m.written, notes)
	return asks
}

// awaitHealth waits until every component of every process is healthy.
func (m *month) awaitHealth(ctx context.Context) {
	ctx, cancel := context.WithTimeoutCause(ctx, maxWait, devnet.ErrTimeout)
	defer cancel()
	for _, member := range m.members() {
		client := must(admin.Dial(m.path(filepath.Join(member.Name, admin.SocketName))))(m.t)
		var unwell []admin.Component
		if err := devnet.WaitFor(ctx, time.Second, func() bool {
			status, err := client.Status(ctx)
			if err == nil {
				unwell = slices.DeleteFunc(status.Components, func(c admin.Component) bool {
					return c.Grade == messages.Healthy.String()
				})
			}
			return err == nil && len(unwell) == 0
		}); err != nil {
			m.t.Errorf("%s: %+v: %v", member.Name, unwell, err) // the figures are still of use
		}
	}
}
