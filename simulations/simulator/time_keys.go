package simulator

import (
	"context"
	"time"

	"kmsgateway/actors"
	"kmsgateway/messages"
	"kmsgateway/messages/wire"
	"kmsgateway/simulations/invariants"
)

const (
	// readerPause is the time between two calls of a reader who waits for a time key.
	readerPause = time.Second
	// strangerPause is the time between two attempts to get shares of time keys early.
	strangerPause = 3 * time.Second
)

// awaitFirstTime lets the years pass from 2000, where the clock of a bubble begins, until times
// have keys. Each seed begins at another second of a minute.
func awaitFirstTime(seed uint64) {
	time.Sleep(time.Until(time.Unix(messages.FirstTime+int64(seed%60), 0)))
}

// askForTimeKeys has a reader wait for the key of each of the next minutes, for letters and for the
// chain in turn.
func (s *simulation) askForTimeKeys() {
	first := uint64(time.Now().Unix())/60*60 + 60
	for n := range s.plan.Load.Minutes {
		name := messages.TimeKey{Chain: ChainID * messages.ChainID(n%2), Key: s.key.Key,
			Time: first + 60*uint64(n)}
		s.history.changeTimeKey(name, func(*invariants.TimeKey) {})
		s.readers.Add(1)
		s.work.Go(func() {
			defer s.readers.Add(-1)
			s.awaitTimeKey(name)
		})
		s.work.Go(func() { s.askEarly(name) })
	}
}

// awaitTimeKey asks the nodes in turn until one has the key.
func (s *simulation) awaitTimeKey(name messages.TimeKey) {
	for turn := 0; s.sleep(readerPause); turn++ {
		p := s.nodes[turn%len(s.nodes)].process()
		if p == nil {
			continue
		}
		if key, err := p.core.TimeKeys().Key(s.ctx, name); err == nil {
			s.history.changeTimeKey(name, func(k *invariants.TimeKey) { k.Key = key })
			return
		}
	}
}

// askEarly asks each party for its shares in all epochs until the time has come, as a corrupt node
// would. An honest one waits for its final block.
func (s *simulation) askEarly(name messages.TimeKey) {
	for s.sleep(strangerPause) && time.Now().Before(name.At()) {
		for _, p := range s.parties {
			running := p.process()
			if running == nil {
				continue
			}
			for _, key := range running.party.Keys() {
				call := &wire.SignTimeRequest{Request: messages.SignTimeToWire(messages.SignTime{
					TimeKey: name, Ask: messages.Ask{Request: name.Request(ChainID), Party: p.info.Index,
						Epoch: key.Info.Epoch, Budget: strangerPause}})}
				running.process.Go(func(ctx context.Context) {
					if reply, err := running.server.SignTime(ctx, call); err == nil {
						p.corruptTime(call, reply, partyFault{})
					}
				})
			}
		}
	}
}

// corruptTime records the share of a time key if it is early, and applies the party's faults.
func (p *Party) corruptTime(call *wire.SignTimeRequest, reply *wire.Answers, fault partyFault) {
	answers, err := messages.AnswersFromWire(messages.ShareOfTime, reply.Answers)
	request, malformed := messages.SignTimeFromWire(call.GetRequest())
	if err != nil || malformed != nil || fault.Half {
		reply.Answers = nil
		return
	}
	if answers[0].Signed != nil && time.Now().Before(request.TimeKey.At()) {
		p.simulation.history.changeTimeKey(request.TimeKey, func(k *invariants.TimeKey) {
			k.Early = append(k.Early, invariants.EarlyShare{Party: request.Party, Epoch: request.Epoch})
		})
	}
	p.falsify(answers[0].Signed, fault, p.keyIn, actors.About{TimeKey: request.TimeKey})
	reply.Answers = messages.AnswersToWire(answers...).Answers
}

// changeTimeKey changes what is recorded of a time key.
func (r *recorder) changeTimeKey(name messages.TimeKey, change func(*invariants.TimeKey)) {
	r.mu.Lock()
	defer r.mu.Unlock()
	for i := range r.timeKeys {
		if r.timeKeys[i].Name == name {
			change(&r.timeKeys[i])
			return
		}
	}
	r.timeKeys = append(r.timeKeys, invariants.TimeKey{Name: name})
	change(&r.timeKeys[len(r.timeKeys)-1])
}

// restartSkewed restarts a party with a clock that is so much further ahead. A process that runs
// measures durations by a monotonic clock, which a bubble does not have.
func (p *Party) restartSkewed(by time.Duration) error {
	p.skew.Add(int64(by))
	if err := p.Stop(); err != nil || p.simulation.held(p.host) {
		return err
	}
	return p.Start()
}

// clock returns the clock of a process that starts now.
func (p *Party) clock() messages.Clock {
	skew := time.Duration(p.skew.Load())
	return func() time.Time { return time.Now().Add(skew) }
}
