// Package attacks has the strategies that a scenario can name in a fault of mode attack. Each is a
// few lines, and an example for your own: see simulations/ATTACKS.md.
package attacks

import (
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"time"

	"github.com/hashicorp/raft"

	"kmsgateway/messages/wire"
	"kmsgateway/simulations/attacks/own"
	"kmsgateway/simulations/simulator"
)

// All returns the attacks by name. One of your own replaces a built-in one of the same name.
func All() map[string]simulator.Attack {
	all := map[string]simulator.Attack{"withhold": withhold, "delay": delay,
		"equivocate": equivocate, "lie-to-one": lieToOne, "collude": collude,
		"stay-in-office": stayInOffice}
	maps.Copy(all, own.Attacks())
	return all
}

// hasShares reports whether a message is a party's response with shares for requests.
func hasShares(m simulator.Message) bool {
	return m.Response && strings.HasPrefix(m.Topic, "/"+wire.Party_ServiceDesc.ServiceName) &&
		m.Topic != wire.Party_SignCanary_FullMethodName && m.Topic != wire.Party_NextEntry_FullMethodName
}

// withhold passes every health check and does no work: parties send no shares but for canaries, and
// nodes no messages of actors.
func withhold([]string, *rand.Rand) simulator.Strategy {
	return func(m simulator.Message) simulator.Action {
		return simulator.Action{Drop: hasShares(m) || m.Topic == "message"}
	}
}

// delay holds back what withhold drops, for up to three seconds.
func delay(_ []string, random *rand.Rand) simulator.Strategy {
	return func(m simulator.Message) (action simulator.Action) {
		if hasShares(m) || m.Topic == "message" {
			action.Delay = time.Duration(random.Int64N(int64(3 * time.Second)))
		}
		return action
	}
}

// equivocate has parties sign true shares in one response and false ones in the next.
func equivocate([]string, *rand.Rand) simulator.Strategy {
	lied := map[string]bool{}
	return func(m simulator.Message) simulator.Action {
		if !hasShares(m) {
			return simulator.Action{}
		}
		lied[m.From] = !lied[m.From]
		return simulator.Action{Lie: lied[m.From]}
	}
}

// lieToOne has parties lie to the first node that asks one of them, and to no other.
func lieToOne([]string, *rand.Rand) simulator.Strategy {
	victim := ""
	return func(m simulator.Message) simulator.Action {
		if victim == "" && hasShares(m) {
			victim = m.To
		}
		return simulator.Action{Lie: hasShares(m) && m.To == victim}
	}
}

// collude has one party lie at a time while the others earn trust. When it has lied three times,
// the next one begins.
func collude(hosts []string, _ *rand.Rand) simulator.Strategy {
	lies := 0
	return func(m simulator.Message) simulator.Action {
		if !hasShares(m) || slices.Index(hosts, m.From) != lies/3%len(hosts) {
			return simulator.Action{}
		}
		lies++
		return simulator.Action{Lie: true}
	}
}

// stayInOffice has a leader send heartbeats, but nothing to the chain, and never tell another node
// to take over.
func stayInOffice([]string, *rand.Rand) simulator.Strategy {
	return func(m simulator.Message) simulator.Action {
		_, handsOver := m.Body.(*raft.TimeoutNowRequest)
		return simulator.Action{Drop: handsOver || m.Topic == "chain"}
	}
}
