package party

import (
	"context"
	"errors"
	"sync/atomic"

	"kmsgateway/actors/party/journal"
	"kmsgateway/actors/party/wal"
	"kmsgateway/messages"
)

// Health returns the party's health from its last reads and writes. It is down if it holds no key
// and takes part in no ceremonies that would give it one, and degraded by failures of journal or
// chain. It is safe for concurrent use.
func (p *Party) Health() messages.Health {
	health := messages.Health{Component: messages.ComponentParty, Grade: messages.Healthy}
	keyless := len(*p.keys.Load()) == 0
	journalErr, logErr := p.health.journal.Load(), p.health.log.Load()
	unpublished, filling := p.public.health(), p.disk.health()
	switch chain, short := p.health.chain.Load(), p.releases.Short(); {
	case p.Draining():
		health.Grade = messages.Degraded
		health.Detail = "refuses new requests until gateway party resume"
	case keyless && p.nextEntry == nil:
		health.Grade, health.Detail = messages.Down, "holds no key"
	case journalErr != nil:
		health.Grade, health.Detail = messages.Down, "journal: "+(*journalErr).Error()
	case logErr != nil:
		health.Grade, health.Detail = messages.Down, "log of releases: "+(*logErr).Error()
	case short != nil:
		health.Grade = messages.Degraded
		health.Detail = "the log of releases refuses users, as it has no next file: " + short.Error()
	case unpublished != "":
		health.Grade, health.Detail = messages.Degraded, unpublished
	case filling != "":
		health.Grade, health.Detail = messages.Degraded, filling
	case chain != nil:
		health.Grade, health.Detail = messages.Degraded, "chain: "+(*chain).Error()
	case p.health.paused.Load():
		health.Detail = messages.ReasonOf(messages.CodePaused).Short
	case keyless:
		health.Detail = "holds no key yet"
	}
	return health
}

// healthState holds the last error of each kind, or nil.
type healthState struct {
	journal atomic.Pointer[error]
	log     atomic.Pointer[error]
	chain   atomic.Pointer[error]
	checked atomic.Int64 // when a canary last caused a read of the chain, in Unix nanoseconds
	paused  atomic.Bool  // by governance, at the last read
	signed  atomic.Bool  // at least once since the start
}

// noteJournal records the result of a write to the journal.
func (s *settings) noteJournal(err error) {
	s.noteWrite(&s.health.journal, err, journal.SyncsOfWrite)
}

// noteLog records the result of a write to the log of releases. After a lost write, only a restart
// finds out what is on disk.
func (s *settings) noteLog(err error) {
	s.noteWrite(&s.health.log, err, 1)
	s.public.notify()
	if errors.Is(err, wal.ErrBroken) && s.fail != nil {
		s.fail(messages.StorageFailed("log releases", err))
	}
}

// noteWrite keeps the last error and publishes the number of syncs.
func (s *settings) noteWrite(last *atomic.Pointer[error], err error, syncs int) {
	if err == nil {
		last.Store(nil)
	} else {
		last.Store(&err)
	}
	s.publish(context.Background(), messages.Fact{Name: messages.FactDiskSynced,
		Component: messages.ComponentParty, At: s.clock(), Count: syncs})
}

// noteRead records the result of a read of the chain. A refusal because of what was read is no
// error.
func (p *healthState) noteRead(err error) {
	switch messages.CodeOf(err) {
	case messages.CodeChainUnavailable, messages.CodeChainInconsistent, messages.CodeDeadline,
		messages.CodeCircuitOpen:
		p.chain.Store(&err)
	case "":
		p.chain.Store(nil)
	}
}
