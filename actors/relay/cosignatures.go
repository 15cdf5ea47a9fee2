package relay

import (
	"context"
	"slices"
	"sync"
	"time"

	"kmsgateway/messages"
	"kmsgateway/messages/tick"
)

// CosignConfig configures CarryCosignatures. All fields are required.
type CosignConfig struct {
	Parties func() []messages.PartyInfo
	Leads   func() bool // whether this node leads
	// Call brings messages to one address of a party and returns what that sends.
	Call func(ctx context.Context, party messages.PartyInfo, address string,
		in messages.WitnessMessages) (messages.WitnessMessages, error)
}

const (
	// quietPoll is the time between two rounds while no party publishes anything.
	quietPoll = 4 * time.Second
	// reserveFactor is how much longer the nodes pause that do not lead, while they hold no messages.
	// They help if the leader cannot reach a party or holds messages back.
	reserveFactor = 3
)

// CarryCosignatures brings the requests for cosignatures from party to party, and the responses
// back, until ctx ends. On the leader it calls each address of each party every second, and less
// often while none has a message. It keeps nothing: parties repeat what is lost.
func CarryCosignatures(ctx context.Context, config CosignConfig) {
	next := map[string]messages.WitnessMessages{} // by address
	for poll := defaultPoll; ; {
		pause := poll
		if !config.Leads() && len(next) == 0 {
			pause *= reserveFactor
		}
		select {
		case <-tick.After(pause):
			next = config.round(ctx, next)
		case <-ctx.Done():
			return
		}
		if poll = min(2*poll, quietPoll); len(next) > 0 {
			poll = defaultPoll
		}
	}
}

// sent is what one party has sent.
type sent struct {
	party messages.PartyInfo
	messages.WitnessMessages
}

// round calls all addresses at the same time, and returns what the next round brings to each.
func (c CosignConfig) round(
	ctx context.Context, in map[string]messages.WitnessMessages,
) map[string]messages.WitnessMessages {
	ctx, cancel := context.WithTimeout(ctx, callTimeout)
	defer cancel()
	parties := c.Parties()
	var calls sync.WaitGroup
	var mutex sync.Mutex
	var all []sent
	for _, party := range parties {
		for _, address := range party.Endpoints {
			calls.Go(func() {
				out, err := c.Call(ctx, party, address, in[address])
				if err == nil { // the party's proxy reports errors
					mutex.Lock()
					defer mutex.Unlock()
					all = append(all, sent{party, out})
				}
			})
		}
	}
	calls.Wait()
	return deliver(parties, all)
}

// deliver sorts messages by the address that receives them. Only a party's active address cosigns,
// which is the first, and any may have a log. A party speaks for its own account only.
func deliver(parties []messages.PartyInfo, all []sent) map[string]messages.WitnessMessages {
	next := map[string]messages.WitnessMessages{}
	addresses := func(account messages.Address) []string {
		at := slices.IndexFunc(parties, func(p messages.PartyInfo) bool { return p.Owns(account) })
		if at < 0 {
			return nil
		}
		return parties[at].Endpoints
	}
	for _, from := range all {
		for _, request := range from.Requests {
			if to := addresses(request.Witness); len(to) > 0 && from.party.Owns(request.Log) {
				m := next[to[0]]
				if len(m.Requests) < messages.MaxWitnessMessages {
					m.Requests = append(m.Requests, request)
				}
				next[to[0]] = m
			}
		}
		for _, response := range from.Responses {
			if !from.party.Owns(response.Witness) {
				continue
			}
			for _, address := range addresses(response.Log) {
				m := next[address]
				if len(m.Responses) < messages.MaxWitnessMessages {
					m.Responses = append(m.Responses, response)
				}
				next[address] = m
			}
		}
	}
	return next
}
