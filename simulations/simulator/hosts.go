package simulator

import (
	"cmp"
	"slices"

	"kmsgateway/messages"
)

// Which hosts and links the names in a plan mean. The testbed uses the same functions.

// Hosts returns the names of the nodes, then of the parties, and the region of each.
func (t Topology) Hosts() (names []string, regions []messages.Region) {
	for _, node := range t.Nodes {
		names, regions = append(names, node.Name), append(regions, node.Region)
	}
	for i := range t.Parties {
		names = append(names, PartyName(messages.PartyIndex(i+1)))
	}
	return names, append(regions, t.Parties...)
}

// Between returns the healthy link from one region to another.
func (t Topology) Between(from, to messages.Region) Link {
	for _, link := range t.Links {
		if link.From == from && link.To == to {
			return link.Link
		}
	}
	if from == to {
		return t.Near
	}
	return t.Far
}

// Resolve returns the hosts that names and selectors mean, each once. leaders are the nodes that
// consider themselves the leader; random decides where a selector means any one of several.
func (p Plan) Resolve(names, leaders []string, random uint64) (hosts []string) {
	for _, name := range names {
		for _, host := range p.hostsOf(name, leaders, random) {
			if !slices.Contains(hosts, host) {
				hosts = append(hosts, host)
			}
		}
	}
	return hosts
}

func (p Plan) hostsOf(name string, leaders []string, random uint64) (hosts []string) {
	all, regions := p.Topology.Hosts()
	nodes, parties := all[:len(p.Topology.Nodes)], all[len(p.Topology.Nodes):]
	followers := slices.DeleteFunc(slices.Clone(nodes), func(node string) bool {
		return slices.Contains(leaders, node)
	})
	one := func(of []string) []string {
		if len(of) == 0 {
			return nil
		}
		at := random % uint64(len(of))
		return of[at : at+1]
	}
	members := cmp.Or(p.Keys.Members, len(parties))
	switch name {
	case TargetLeader:
		if len(leaders) == 0 {
			return one(nodes)
		}
		return leaders[len(leaders)-1:]
	case TargetFollower:
		return one(followers)
	case TargetFollowers:
		return followers
	case TargetNode:
		return one(nodes)
	case TargetNodes:
		return nodes
	case TargetParties:
		return parties
	case TargetSpareParties:
		return parties[p.Topology.Threshold:members]
	case TargetNewParties:
		return parties[members:]
	}
	for i, host := range all {
		if host == name || regions[i] == messages.Region(name) {
			hosts = append(hosts, host)
		}
	}
	return hosts
}

// LinksOf returns the directed links, as sender and receiver, that a fault affects at one of its
// Targets, which are resolved.
func (p Plan) LinksOf(f Fault, host string, leaders []string) (links [][2]string) {
	others := p.Resolve(f.Others, leaders, 0)
	if len(f.Others) == 0 {
		others, _ = p.Topology.Hosts()
	}
	for _, other := range others {
		if other == host || len(f.Others) == 0 && slices.Contains(f.Targets, other) {
			continue
		}
		if f.Direction != DirectionIn {
			links = append(links, [2]string{host, other})
		}
		if f.Direction != DirectionOut {
			links = append(links, [2]string{other, host})
		}
	}
	return links
}
