package pki

import (
	"cmp"
	"context"
	"crypto/sha256"
	"fmt"
	"math/rand/v2"
	"slices"
	"sync"
	"time"

	"kmsgateway/messages"
)

// memberRPC calls other nodes and serves their calls. from is the name in the caller's certificate.
type memberRPC interface {
	Call(ctx context.Context, node, topic string, body []byte) ([]byte, error)
	Handle(topic string,
		handler func(ctx context.Context, from string, body []byte) ([]byte, error))
}

// Serve returns the lists to nodes that know others. RevocationSync calls them back.
func (r *revocations) Serve(rpc memberRPC) {
	rpc.Handle(revocationsTopic, func(_ context.Context, from string, body []byte) ([]byte, error) {
		if len(body) != sha256.Size {
			return nil, messages.MalformedField("digest", "want 32 bytes")
		}
		known := r.Signed()
		if sha256.Sum256(known) == [sha256.Size]byte(body) {
			return nil, nil
		}
		select {
		case r.callers <- from:
		default:
		}
		return known, nil
	})
}

// fetch takes over the newer lists of another node. A failed call is no error: it says nothing
// about a list, also if the node's certificate is refused.
func (r *revocations) fetch(ctx context.Context, rpc memberRPC, node string) error {
	digest := sha256.Sum256(r.Signed())
	signed, err := rpc.Call(ctx, node, revocationsTopic, digest[:])
	if err != nil || len(signed) == 0 {
		return nil
	}
	return r.Accept(signed)
}

// RevocationSync keeps a node's revocation list current.
type RevocationSync struct {
	Revocations *revocations
	RPC         memberRPC
	Members     func() []string  // names of the other nodes
	Tick        <-chan time.Time // about every second
	Rand        *rand.Rand       // selects the nodes to call
	Publish     messages.Publish
	Clock       messages.Clock
}

// Run keeps the lists current until ctx ends. It reads them from disk and from nodes with other
// lists at every tick, from a few random members at every fifth, and from all members after a
// change. It publishes invalid lists and ignores members that do not respond.
func (s RevocationSync) Run(ctx context.Context) {
	changed := s.Revocations.Changed()
	for tick := 0; ; {
		select {
		case <-ctx.Done():
			return
		case <-s.Tick:
			var members []string
			if tick%syncTicks == 0 {
				members = s.someMembers()
			}
			for range len(s.Revocations.callers) {
				members = append(members, <-s.Revocations.callers)
			}
			tick++
			s.update(ctx, members)
		case <-changed:
			changed = s.Revocations.Changed()
			s.update(ctx, s.Members())
		}
	}
}

// someMembers returns a few random members.
func (s RevocationSync) someMembers() []string {
	members := slices.Clone(s.Members())
	s.Rand.Shuffle(len(members), func(i, j int) { members[i], members[j] = members[j], members[i] })
	return members[:min(syncPeers, len(members))]
}

// update reads the lists from disk and from members.
func (s RevocationSync) update(ctx context.Context, members []string) {
	before := s.Revocations.Sequence()
	refused := make([]error, len(members)+1)
	refused[len(members)] = s.Revocations.Reload()
	calling, cancel := context.WithTimeout(ctx, syncTimeout)
	defer cancel()
	var calls sync.WaitGroup
	for i, member := range members {
		calls.Go(func() {
			switch err := s.Revocations.fetch(calling, s.RPC, member); messages.CodeOf(err) {
			case messages.CodeIdentityRefused, messages.CodeMalformedInput, messages.CodeStorage:
				refused[i] = fmt.Errorf("from %s: %w", member, err)
			}
		})
	}
	calls.Wait()
	publishRevocations(ctx, s.Publish, s.Clock, s.Revocations, before, cmp.Or(refused...))
}

// publishRevocations publishes a newer list than before, and an error.
func publishRevocations(ctx context.Context, publish messages.Publish, now messages.Clock,
	r *revocations, before uint64, refused error) {
	if sequence := r.Sequence(); sequence != before {
		publish(ctx, messages.Fact{Name: messages.FactRevocationsAccepted,
			Component: messages.ComponentTrust, At: now(), Count: int(sequence)})
	}
	if refused != nil {
		publish(ctx, messages.Fact{Name: messages.FactRevocationsRefused,
			Component: messages.ComponentTrust, At: now(), Code: messages.CodeOf(refused),
			Detail: refused.Error()})
	}
}
