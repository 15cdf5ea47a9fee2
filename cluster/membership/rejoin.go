package membership

import (
	"context"
	"fmt"
	"maps"
	"net"
	"slices"
	"strings"

	"kmsgateway/messages"
	"kmsgateway/messages/tick"
)

// rejoin periodically joins the nodes that gossip does not see: memberlist itself never contacts
// dead nodes again.
func (m *Membership) rejoin(ctx context.Context) {
	for {
		m.join(m.unseen())
		m.syncKeyring(ctx)
		select {
		case <-ctx.Done():
			return
		case <-tick.After(m.config.Timing.Rejoin):
		}
	}
}

// syncKeyring copies the leader's keys while gossip does not see the leader. Raft finds the leader
// without these keys.
func (m *Membership) syncKeyring(ctx context.Context) {
	leader := m.config.Leader()
	if leader == "" || slices.ContainsFunc(m.Alive(), func(a Alive) bool { return a.Name == leader }) {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, m.config.Timing.Stream)
	defer cancel()
	_ = m.config.Keys.Follow(ctx, m.config.RPC, leader) // retried in the next round
}

// unseen returns the addresses of all known nodes that gossip does not see. If gossip sees another
// node at the address, it is left out: that node would refuse each attempt as addressed to a
// stranger.
func (m *Membership) unseen() []string {
	alive := m.Alive()
	seen := func(name, address string) bool {
		return slices.ContainsFunc(alive, func(a Alive) bool {
			return a.Name == name || a.Address == address
		})
	}
	table := m.config.Table()
	known := slices.Clone(m.config.Known())
	for _, member := range table.Members {
		known = append(known, member.Name+"/"+member.Address)
	}
	addresses := map[string]string{} // by name, or by address if the name is unknown
	for _, entry := range known {
		name, address, named := strings.Cut(entry, "/")
		if !named { // the transport may still find the name
			name, address = nameAt(table, entry), entry
		}
		switch {
		case seen(name, address):
		case name == "":
			addresses[address] = address
		default:
			// With a name memberlist resolves nothing, and the transport dials by name.
			host, port := hostPort(address)
			addresses[name] = fmt.Sprintf("%s/%s", name, net.JoinHostPort(host, fmt.Sprint(port)))
		}
	}
	return slices.Sorted(maps.Values(addresses))
}

// nameAt returns the name of the member at an address.
func nameAt(table messages.MemberTable, address string) string {
	for _, member := range table.Members {
		if member.Address == address {
			return member.Name
		}
	}
	return ""
}

// join starts a full state exchange with each address unless one is already running. It does not
// wait: nodes that have left for ever stay in the table, and some never answer.
func (m *Membership) join(addresses []string) {
	for _, address := range addresses {
		m.stopLock.Lock()
		done := m.left || m.stopped
		m.stopLock.Unlock()
		if done {
			return
		}
		if _, running := m.joining.LoadOrStore(address, true); running {
			continue
		}
		m.work.Go(func() {
			defer m.joining.Delete(address)
			_, _ = m.list.Join([]string{address}) // retried in the next round
		})
	}
}
