package actorhost

import (
	"cmp"
	"crypto/sha256"
	"encoding/binary"
	"strings"

	"kmsgateway/actors"
	"kmsgateway/messages"
)

// Placement determines on which node a virtual actor lives: on the up member with the highest
// random weight for it (rendezvous hashing: Thaler and Ravishankar, IEEE/ACM Transactions on
// Networking 6(1), 1998). It depends only on the names and regions of the up members. So all nodes
// with the same committed table agree, and when a member joins or leaves, only the actors that it
// gains or loses move. Nodes of different versions must agree too: the weights never change. A
// Placement is immutable.
type Placement struct {
	candidates []candidate
	regions    Regions
}

// Regions says where actors live while the region has an up member. Simulations set it, the same on
// all nodes.
type Regions struct {
	Requests messages.Region // "": anywhere
	Proxies  messages.Region // "": the region of each one's party
}

// candidate is an up member.
type candidate struct {
	name   string
	region messages.Region
	hash   uint64
}

// NewPlacement returns the placement for a committed table.
func NewPlacement(members messages.MemberTable) *Placement {
	p := &Placement{}
	for _, member := range members.Members {
		if !member.Down {
			sum := sha256.Sum256([]byte(member.Name))
			p.candidates = append(p.candidates, candidate{name: member.Name, region: member.Region,
				hash: binary.BigEndian.Uint64(sum[:])})
		}
	}
	return p
}

// In returns the placement with other regions.
func (p *Placement) In(regions Regions) *Placement { return &Placement{p.candidates, regions} }

// Up reports whether the node is an up member.
func (p *Placement) Up(node string) bool {
	for _, c := range p.candidates {
		if c.name == node {
			return true
		}
	}
	return false
}

// Owner returns the node on which the actor lives, "" if no member is up. The proxies of a region's
// parties live in that region while any of its members is up.
func (p *Placement) Owner(kind, id string) string {
	key := keyOf(kind, id)
	var region messages.Region
	if ofParty, proxy := strings.CutPrefix(kind, actors.KindKMS("")); proxy {
		region = cmp.Or(p.regions.Proxies, messages.Region(ofParty))
	} else if kind == actors.KindRequest {
		region = p.regions.Requests
	}
	if region != "" {
		name := p.highestWeight(key, func(c candidate) bool { return c.region == region })
		if name != "" {
			return name
		}
	}
	return p.highestWeight(key, func(candidate) bool { return true })
}

// highestWeight returns the eligible candidate with the highest weight, the first by name if
// weights are equal.
func (p *Placement) highestWeight(key uint64, eligible func(candidate) bool) (name string) {
	var highest uint64
	for _, c := range p.candidates {
		if !eligible(c) {
			continue
		}
		weight := mix(key ^ c.hash)
		if name == "" || weight > highest || weight == highest && c.name < name {
			name, highest = c.name, weight
		}
	}
	return name
}

// keyOf hashes the kind and ID of an actor. The length prefix separates them.
func keyOf(kind, id string) uint64 {
	buffer := make([]byte, 0, 256) // on the stack
	buffer = binary.BigEndian.AppendUint64(buffer, uint64(len(kind)))
	buffer = append(append(buffer, kind...), id...)
	sum := sha256.Sum256(buffer)
	return binary.BigEndian.Uint64(sum[:])
}

// mix is the finalizer of SplitMix64 (Steele, Lea and Flood, OOPSLA 2014): a bijection in which
// each output bit depends on all input bits.
func mix(x uint64) uint64 {
	x = (x ^ x>>30) * 0xbf58476d1ce4e5b9
	x = (x ^ x>>27) * 0x94d049bb133111eb
	return x ^ x>>31
}
