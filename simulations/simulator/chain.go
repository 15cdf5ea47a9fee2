package simulator

import (
	"cmp"
	"slices"
	"time"

	"kmsgateway/actors/chain/chaintest"
	"kmsgateway/messages"
	"kmsgateway/simulations/invariants"
)

const (
	// ChainID is the id of the simulated chain.
	ChainID = chaintest.ChainID
	// deployed is the block in which contract and ciphertexts are registered.
	deployed = chaintest.Start
)

// period is the time between blocks.
func (p ChainPlan) period() time.Duration { return cmp.Or(p.Period, time.Second) }

// newChain returns a chain in virtual time. Chains with different names share no block.
func (s *simulation) newChain(name string) *chaintest.Chain {
	plan, deployed := s.plan.Chain, s.contract
	clock := func() time.Time { return time.Now().Add(time.Duration(s.blocksAhead.Load())) }
	return chaintest.NewChainWith(chaintest.Options{Name: name, Clock: clock,
		BlockTime: plan.period(), Safe: cmp.Or(plan.Safe, 4), Finalized: cmp.Or(plan.Finalized, 8),
		Attested: deployed.attested, Proven: deployed.proven, Append: appendEntry})
}

// chainFault is a fault of the chain itself. The zero value means no fault.
type chainFault struct {
	Paused  bool               // governance has paused all releases
	Denied  bool               // the app is on governance's deny list
	BaseFee uint64             // wei per gas
	Stuck   []messages.Address // senders whose transactions stay in the pool
}

// And returns both faults as one.
func (f chainFault) And(g chainFault) chainFault {
	return chainFault{Paused: f.Paused || g.Paused, Denied: f.Denied || g.Denied,
		BaseFee: f.BaseFee + g.BaseFee, Stuck: slices.Concat(f.Stuck, g.Stuck)}
}

// addChainFault starts a fault of the chain, which lasts until heal.
func (s *simulation) addChainFault(fault chainFault) (heal func() error) {
	end := s.chainFaults.add(fault)
	s.applyChainFaults()
	return func() error {
		end()
		s.applyChainFaults()
		return nil
	}
}

// applyChainFaults configures the chain for the faults that are active now.
func (s *simulation) applyChainFaults() {
	s.applying.Lock()
	defer s.applying.Unlock()
	active := s.chainFaults.now()
	s.chain.BaseFee(active.BaseFee)
	policy := messages.Policy{Paused: active.Paused}
	if active.Denied {
		policy.Denied = map[messages.Hash]struct{}{messages.SubjectOf(app): {}}
	}
	s.chain.SetPolicy(policy)
	for _, n := range s.nodes {
		s.chain.Hold(n.sender, slices.Contains(active.Stuck, n.sender))
	}
}

// readChain fills in the part of the history that the chain shows at the end.
func (s *simulation) readChain(h *History) {
	blocks := s.chain.Canonical()
	h.Totals, h.Blocks = s.readTotals(blocks), map[messages.BlockRef]time.Time{}
	for _, b := range blocks {
		h.Blocks[b.Head.Ref] = b.Made
		for _, settle := range b.Settled {
			settlement := s.contract.settlement(settle)
			settlement.Time = b.Head.Time
			h.Settlements = append(h.Settlements, settlement)
		}
		for _, tx := range b.Txs {
			if tx.Settlement() {
				h.Mined = append(h.Mined, transactionOf(tx))
			}
		}
		for _, event := range b.Events {
			if event.Requested != nil {
				h.Requested = append(h.Requested, *event.Requested)
			} else {
				h.Outcomes = append(h.Outcomes, *event.Ended)
			}
		}
	}
	for _, tx := range s.chain.Broadcasts() {
		h.Broadcasts = append(h.Broadcasts, transactionOf(tx))
	}
}

func transactionOf(tx chaintest.Tx) invariants.Transaction {
	t := invariants.Transaction{Sender: tx.Sender, Nonce: tx.Nonce, Hash: tx.Hash}
	for _, settle := range tx.Settles {
		t.Requests = append(t.Requests, settle.Requested.Request)
	}
	return t
}
