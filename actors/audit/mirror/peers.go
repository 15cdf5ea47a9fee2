package mirror

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"slices"
	"sync"
	"time"

	"kmsgateway/messages"
)

const (
	// copiers is how many nodes copy each log. One may fail, and the log is still there.
	copiers = 2
	// patientPolls is for how many polls a read of a log or a listing of a node counts: a minute. A
	// node that restarts is back sooner, and another one would first have to read all that it lacks.
	patientPolls = 12
	// listWait limits the wait for other nodes before a poll.
	listWait = time.Second
)

// Topics of calls between nodes. Older versions have none of them, and copy every log.
const (
	topicList   = "audit.list"
	topicRead   = "audit.read"
	topicSearch = "audit.search"
)

// RPC calls other nodes, as cluster.RPC does.
type RPC interface {
	Call(ctx context.Context, node, topic string, body []byte) ([]byte, error)
	Handle(topic string, handler func(ctx context.Context, from string, body []byte) ([]byte, error))
}

// held is a copy that a node has, as it tells other nodes.
type held struct {
	AuditLog
	Place   string `json:"place"`   // party and address where the node reads the log
	Current bool   `json:"current"` // it has done so within patientPolls
	node    string
}

// listing has the copies of another node.
type listing struct {
	copies []held
	at     time.Time
}

// serve answers the calls of other nodes.
func (m *Mirror) serve(rpc RPC) {
	rpc.Handle(topicList, func(context.Context, string, []byte) ([]byte, error) {
		m.mu.Lock()
		defer m.mu.Unlock()
		return json.Marshal(m.own())
	})
	rpc.Handle(topicRead, m.handleRead)
	rpc.Handle(topicSearch, m.handleSearch)
}

// isRecent reports whether a time is within patientPolls.
func (m *Mirror) isRecent(at time.Time) bool {
	return m.config.Clock().Sub(at) < patientPolls*m.config.Poll
}

// own returns the copies of this node. m.mu is locked.
func (m *Mirror) own() []held {
	all := make([]held, 0, len(m.logs))
	for _, log := range m.logs {
		if log.Size > 0 {
			all = append(all, held{AuditLog: log.AuditLog, Place: log.place, node: m.config.Node,
				Current: m.isRecent(log.Read) && !m.left[log.place]})
		}
	}
	return all
}

// askPeers learns which copies the other nodes have.
func (m *Mirror) askPeers(ctx context.Context) {
	var others []string
	if m.config.RPC != nil {
		others = m.config.Others()
	}
	ctx, cancel := context.WithTimeout(ctx, listWait)
	defer cancel()
	var asking sync.WaitGroup
	for _, node := range others {
		asking.Go(func() {
			var copies []held
			text, err := m.config.RPC.Call(ctx, node, topicList, nil)
			if err != nil || json.Unmarshal(text, &copies) != nil {
				return // the listing before counts for a while
			}
			for i := range copies {
				copies[i].node = node
			}
			m.mu.Lock()
			defer m.mu.Unlock()
			m.peers[node] = listing{copies, m.config.Clock()}
		})
	}
	asking.Wait()
	m.mu.Lock()
	defer m.mu.Unlock()
	for node, listed := range m.peers {
		if !m.isRecent(listed.at) {
			delete(m.peers, node)
		}
	}
}

// rank orders the nodes for the logs of a party, the lowest first (rendezvous hashing). So a node
// that comes or goes changes the order of no others.
func rank(node string, party messages.PartyIndex) uint64 {
	sum := sha256.Sum256(fmt.Appendf(nil, "%d/%s", party, node))
	return binary.BigEndian.Uint64(sum[:])
}

// leave decides whether this node leaves the log at a place to others, and returns these. It does
// if two nodes of a lower rank copy the log now, and neither has found a fault or missed a leaf.
// A node that is down, is of an older version, or cannot read the log counts for nothing.
func (m *Mirror) leave(party messages.PartyIndex, place string) (to []string) {
	m.mu.Lock()
	defer m.mu.Unlock()
	own := rank(m.config.Node, party)
	for node, listed := range m.peers {
		if rank(node, party) < own && slices.ContainsFunc(listed.copies, func(c held) bool {
			return c.Place == place && c.Current && c.Fault == ""
		}) {
			to = append(to, node)
		}
	}
	if len(to) < copiers || m.receipts.inDoubt(party) {
		delete(m.left, place)
		return nil
	}
	m.left[place] = true
	delete(m.failures, place)
	slices.SortFunc(to, func(a, b string) int { return cmp.Compare(rank(a, party), rank(b, party)) })
	return to
}

// copies returns the copies of all nodes, by party and name. Of one log, the best is first: a
// current one, that of this node or else by rank, so that a reader stays with it. The others follow
// by size.
func (m *Mirror) copies() []held {
	m.mu.Lock()
	all := m.own()
	for _, listed := range m.peers {
		all = append(all, listed.copies...)
	}
	m.mu.Unlock()
	slices.SortFunc(all, func(a, b held) int {
		order := cmp.Or(cmp.Compare(a.Party, b.Party), cmp.Compare(a.Name, b.Name),
			trueFirst(a.Current, b.Current))
		if order != 0 {
			return order
		}
		if !a.Current && a.Size != b.Size {
			return cmp.Compare(b.Size, a.Size)
		}
		return cmp.Or(trueFirst(a.node == m.config.Node, b.node == m.config.Node),
			cmp.Compare(rank(a.node, a.Party), rank(b.node, b.Party)))
	})
	return all
}

func trueFirst(a, b bool) int {
	switch {
	case a == b:
		return 0
	case a:
		return -1
	}
	return 1
}
