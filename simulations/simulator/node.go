package simulator

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	"kmsgateway/actors/ceremony"
	"kmsgateway/actors/chain"
	"kmsgateway/actors/chain/chaintest"
	"kmsgateway/bootstrap"
	"kmsgateway/cluster"
	"kmsgateway/cluster/ledger"
	"kmsgateway/messages"
)

// restartEvery is the time between two attempts to restart a node.
const restartEvery = time.Second

// semaphore is a lock that may be held while virtual time passes. A goroutine that waits for a
// sync.Mutex does not count as idle, so the clock of the bubble would stop.
type semaphore chan struct{}

func newSemaphore() semaphore { return make(semaphore, 1) }

// acquire waits for the semaphore and returns the function that releases it.
func (s semaphore) acquire() (release func()) {
	s <- struct{}{}
	return func() { <-s }
}

// node is a node of the cluster. It keeps its disk when its process restarts.
type node struct {
	simulation *simulation
	plan       NodePlan
	dir        string // of its ciphertext store
	disk       *Disk
	sender     messages.Address
	first      bool         // it creates the ledger
	skew       atomic.Int64 // nanoseconds that its clock is ahead

	starting semaphore // held while a process starts or stops
	mu       sync.Mutex
	running  *nodeProcess // guarded by mu; nil while it is down
	applied  ledgerRecord // guarded by mu
}

// nodeProcess is the node between a start and a stop or crash.
type nodeProcess struct {
	process   *Process
	transport cluster.Network
	chain     *client
	core      *bootstrap.Core
	keys      *ceremony.KeySet
	log       *keyWatch // nil if a dealer has made the key
}

func newNode(s *simulation, plan NodePlan, number int) (*node, error) {
	n := &node{simulation: s, plan: plan, starting: newSemaphore(), disk: newDisk(),
		dir:   filepath.Join(s.dir, plan.Name),
		first: number == 0, sender: messages.Address{0x5e, byte(number >> 8), byte(number + 1)}}
	if err := os.MkdirAll(n.dir, 0o700); err != nil {
		return nil, fmt.Errorf("make a node's folder: %w", err)
	}
	return n, nil
}

func (n *node) now() time.Time { return time.Now().Add(time.Duration(n.skew.Load())) }

// Start starts a process on what earlier ones have synced, unless one runs. It does not wait for
// the cluster.
func (n *node) Start() error {
	defer n.starting.acquire()()
	if n.process() != nil {
		return nil
	}
	s := n.simulation
	p := &nodeProcess{process: s.network.Join(n.plan.Name)}
	p.transport = newTransport(p.process)
	p.chain = s.client(p.process, s.plan.Chain.Nodes)
	publish := s.history.publisher(n.plan.Name)
	var seeds []string
	for _, other := range s.plan.Topology.Nodes {
		if other.Name != n.plan.Name {
			seeds = append(seeds, other.Name)
		}
	}
	relays, err := n.followKeys(p)
	if err != nil {
		p.process.Leave()
		return fmt.Errorf("start %s: %w", n.plan.Name, err)
	}
	p.core, err = bootstrap.StartCore(context.Background(), bootstrap.CoreConfig{
		Node: n.plan.Name, Region: n.plan.Region, Data: n.dir, Chain: ChainID,
		Gateway: s.contract.address, Finality: chain.Confirmations(s.plan.Chain.Nodes),
		Start: deployed, Poll: s.plan.Chain.period() / 2, Source: p.chain,
		TxSender: &txSender{p.chain, chaintest.Signer(n.sender)}, Fetch: p.chain.registration,
		Receipt: p.chain.receipt, Tally: p.chain.finalTally, Relay: relays,
		Keys: p.keys, Dial: dialer(p.process, publish), Derive: s.derive, Network: p.transport,
		Keyring: s.keyring, First: n.first, Seeds: seeds, Voters: s.plan.Topology.Voters,
		Profile: s.plan.Topology.Profile, Stores: n.stores, Disconnected: p.chain.disconnected,
		Policy: s.plan.Policy.ofCore(), Publish: publish, Clock: n.now, Rand: s.entropy})
	if err != nil {
		p.process.Leave()
		p.process.Wait()
		return errors.Join(fmt.Errorf("start %s: %w", n.plan.Name, err), p.log.close())
	}
	n.mu.Lock()
	defer n.mu.Unlock()
	n.running = p
	return nil
}

// Restart starts the node, again and again while its disk prevents it, as a service manager does.
// It gives up if a fault holds the node down.
func (n *node) Restart() error {
	for err, told := n.Start(), false; err != nil; err = n.Start() {
		if !told && n.simulation.plan.onFiles() && n.disk.faults.now() == (diskFault{}) &&
			!errors.Is(err, syscall.EIO) {
			told = true
			n.simulation.recordError(err)
		}
		if !n.simulation.sleep(restartEvery) || n.simulation.held(n.plan.Name) {
			return nil
		}
	}
	return nil
}

// process returns the running process, nil while the node is down.
func (n *node) process() *nodeProcess {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.running
}

// removeProcess marks the node as down and returns the process that ran.
func (n *node) removeProcess() *nodeProcess {
	n.recordLedger()
	n.mu.Lock()
	defer n.mu.Unlock()
	p := n.running
	n.running = nil
	return p
}

// Crash ends the process at once: its interfaces fail, and writes that were not synced are lost.
func (n *node) Crash() error {
	if p := n.process(); p != nil { // may be stopping, which holds the semaphore
		n.recordLedger()
		p.process.Leave()
		n.disk.Crash()
	}
	defer n.starting.acquire()()
	p := n.removeProcess()
	if p == nil {
		return nil
	}
	p.process.Leave()
	n.disk.Crash()
	_ = p.core.Kill() // errors of a crashed process do not matter
	return errors.Join(p.transport.Close(), p.log.close())
}

// Stop stops the process gracefully.
func (n *node) Stop(ctx context.Context) error {
	defer n.starting.acquire()()
	p := n.process()
	if p == nil {
		return nil
	}
	err := p.core.Stop(ctx)
	n.removeProcess()
	n.disk.Crash() // no write is in flight any more
	return errors.Join(err, p.transport.Close(), p.log.close())
}

// leads reports whether the node is the leader and ready to act as such.
func (n *node) leads() bool {
	p := n.process()
	return p != nil && p.core.Ledger().Leader()
}

// ready reports whether the node is a member and its ledger has this many voters.
func (n *node) ready(voters int) bool {
	p := n.process()
	if p == nil {
		return false
	}
	select {
	case <-p.core.Joined():
	default:
		return false
	}
	voting := slices.DeleteFunc(p.core.Ledger().Servers(), func(s ledger.Server) bool {
		return !s.Voter
	})
	return len(voting) >= voters
}
