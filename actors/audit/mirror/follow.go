package mirror

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"github.com/transparency-dev/tessera/api/layout"

	"kmsgateway/actors/audit"
	"kmsgateway/messages"
	"kmsgateway/messages/tick"
)

// maxLost is how many logs are kept of a party besides one for each address. It has lost them.
const maxLost = 4

func (m *Mirror) run(ctx context.Context) {
	if m.config.RPC == nil { // otherwise it does not know the other nodes yet
		m.poll(ctx)
	}
	for {
		select {
		case <-tick.After(m.config.Poll):
			m.askPeers(ctx)
			m.poll(ctx)
		case <-ctx.Done():
			return
		}
	}
}

// poll reads each log that is not left to other nodes.
func (m *Mirror) poll(ctx context.Context) {
	for _, party := range m.config.Parties() {
		var others []string // that copy one of its logs in this node's place
		for _, address := range party.Endpoints {
			if to := m.leave(party.Index, party.Name+" "+address); to != nil {
				others = to
			} else {
				m.start(ctx, party, address)
			}
		}
		if others != nil {
			m.searchAt(ctx, party.Index, others)
		}
	}
}

// start reads the log at an address, unless that is being done. A slow party holds up no other.
func (m *Mirror) start(ctx context.Context, party messages.PartyInfo, address string) {
	place := party.Name + " " + address
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.busy[place] {
		return
	}
	m.busy[place] = true
	m.work.Go(func() {
		m.follow(ctx, party, address)
		m.mu.Lock()
		defer m.mu.Unlock()
		delete(m.busy, place)
	})
}

// follow copies what is new in the log at an address.
func (m *Mirror) follow(ctx context.Context, party messages.PartyInfo, address string) {
	read := func(ctx context.Context, path string) ([]byte, error) {
		content, _, err := m.config.Read(ctx, party, address, path, 0)
		return content, err
	}
	place := party.Name + " " + address
	var next map[string][]byte // files that come with the checkpoint
	checkpoint, err := retrying(func(ctx context.Context, path string) (content []byte, err error) {
		content, next, err = m.config.Read(ctx, party, address, path, m.sizeAt(place))
		return content, err
	})(ctx, layout.CheckpointPath)
	if err != nil || m.unchanged(place, checkpoint) {
		return // if the party is down, others report it; or it publishes no log
	}
	from := partyFiles{checkpoint, next, retrying(read)}
	keys, err := from.file(ctx, keysFile)
	if err != nil {
		return
	}
	log, err := m.open(party, keys, read)
	if err == nil {
		m.replace(log, place)
	}
	if err == nil && log.updating.TryLock() {
		err = m.update(ctx, log, keys, from)
		copied := log.copy.stored(layout.CheckpointPath)
		log.updating.Unlock()
		if errors.Is(err, audit.ErrInvalid) && copied != nil && m.config.Show != nil {
			_ = m.config.Show(ctx, party, address, copied) // it is shown again at the next poll
		}
		if err == nil {
			err = m.checkReceipts(ctx, party)
		}
	}
	m.dropOldest(party)
	if err == nil || errors.Is(err, audit.ErrInvalid) { // other errors may be those of the network
		m.report(ctx, party, address, err)
	}
}

// sizeAt returns the number of copied leaves of the log at an address, 0 if it was not read yet.
func (m *Mirror) sizeAt(place string) uint64 {
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, log := range m.logs {
		if log.place == place {
			return log.Size
		}
	}
	return 0
}

// unchanged reports whether the log at an address has the checkpoint that was last read there. Its
// keys may have changed nevertheless, so it returns false once in keysPolls.
func (m *Mirror) unchanged(place string, checkpoint []byte) bool {
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, log := range m.logs {
		if log.place == place && bytes.Equal(log.checkpoint, checkpoint) {
			if log.polls++; log.polls%keysPolls == 0 {
				return false
			}
			log.Read = m.config.Clock()
			delete(m.failures, place)
			return true
		}
	}
	return false
}

// replace notes where a log is read. The party has lost the one that it had there before, and has
// other leaves now.
func (m *Mirror) replace(log *mirrored, place string) {
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, lost := range m.logs {
		if lost != log && lost.place == place {
			lost.place = ""
			lost.copy.party.Store(new(readFile(nothing)))
		}
	}
	log.place = place
}

// dropOldest removes copies of a party that has begun too many logs, first those that were read
// longest ago.
func (m *Mirror) dropOldest(party messages.PartyInfo) {
	m.mu.Lock()
	defer m.mu.Unlock()
	var logs []*mirrored
	for _, log := range m.logs {
		if log.Party == party.Index {
			logs = append(logs, log)
		}
	}
	slices.SortFunc(logs, func(a, b *mirrored) int {
		return cmp.Or(b.Read.Compare(a.Read), cmp.Compare(b.Size, a.Size))
	})
	for _, log := range logs[min(len(logs), len(party.Endpoints)+maxLost):] {
		if !log.updating.TryLock() {
			continue
		}
		if log.copy.remove() != nil {
			log.updating.Unlock()
			continue
		}
		delete(m.logs, log.Name) // it stays locked, so that nothing writes it again
	}
}

// retrying repeats calls that the party refuses because there are too many. Only copies wait so.
func retrying(read readFile) readFile {
	return func(ctx context.Context, path string) ([]byte, error) {
		for {
			content, err := read(ctx, path)
			if messages.CodeOf(err) != messages.CodeOverloaded {
				return content, err
			}
			select {
			case <-time.After(overloadWait):
			case <-ctx.Done():
				return nil, ctx.Err()
			}
		}
	}
}

// update copies what is new, and publishes what the party has signed although it is false.
func (m *Mirror) update(ctx context.Context, log *mirrored, keys []byte, from partyFiles) error {
	began := m.config.Clock()
	m.mu.Lock()
	before, published := log.Fault, log.notBefore
	m.mu.Unlock()
	changed, err := log.copy.update(ctx, keys, from)
	if err != nil {
		return err // the leaves will be read again
	}
	m.mu.Lock()
	if log.checkpoint = from.checkpoint; changed {
		log.published, log.notBefore = began, log.Read
	}
	log.Size, log.Fault, log.Read = log.copy.copy.Size(), log.copy.copy.Fault(), began
	now := log.AuditLog
	m.mu.Unlock()
	if before == "" && now.Fault != "" {
		m.publish(ctx, now.Party, now.Fault)
	}
	if late := lateRelease(log.copy.copy.Earliest(), published); changed && late != "" {
		m.accuse(ctx, now.Party, late)
	}
	return nil
}
