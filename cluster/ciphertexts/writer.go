package ciphertexts

import (
	"context"
	"time"

	"kmsgateway/messages"
)

// writeRetryInterval is the time between two attempts after a failed write.
const writeRetryInterval = time.Second

// keep caches a checked registration in memory and queues it for the disk. Until it is written it
// is also served from unwritten, because ristretto accepts items with a delay and may reject them.
func (s *Store) keep(registered messages.Registered) {
	s.remember(registered)
	s.mu.Lock()
	defer s.mu.Unlock()
	select {
	case s.queue <- &registered:
		s.unwritten[registered.Handle] = registered
	default: // the queue is full: keep it in memory only
	}
}

// cached is a registration in memory. Ristretto's own expiry is not used: it holds memory for each
// item until the item's time, also after its eviction (findings/ristretto-ttl-memory.sh).
type cached struct {
	messages.Registered
	until int64 // Unix time in seconds
}

// remember caches a registration in memory.
func (s *Store) remember(registered messages.Registered) {
	cost := int64(len(registered.Ciphertext) + itemOverhead)
	until := s.config.Clock().Add(s.config.TTL).Unix()
	s.memory.Set(string(registered.Handle[:]), cached{registered, until}, cost)
}

// queued returns a registration that is not on disk yet.
func (s *Store) queued(handle messages.Handle) (messages.Registered, bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	registered, ok := s.unwritten[handle]
	return registered, ok
}

// writeQueued writes queued registrations in batches until the store closes, and then the rest.
// After a failed write it retries that batch before it reads further ones from the queue.
func (s *Store) writeQueued() {
	var failed []messages.Registered
	for {
		queue, retry := s.queue, (<-chan time.Time)(nil)
		if len(failed) > 0 {
			queue, retry = nil, time.After(writeRetryInterval)
		}
		select {
		case first := <-queue:
			failed = s.write(s.gather(first))
		case <-retry:
			failed = s.write(failed)
		case <-s.closing.Done():
			s.drain(failed)
			return
		}
	}
}

// drain writes the remaining registrations until a write fails. Registrations fetched later are not
// written.
func (s *Store) drain(batch []messages.Registered) {
	for {
		if len(batch) > 0 && len(s.write(batch)) > 0 {
			return
		}
		select {
		case first := <-s.queue:
			batch = s.gather(first)
		default:
			return
		}
	}
}

// gather adds queued registrations to a batch for one transaction.
func (s *Store) gather(first *messages.Registered) []messages.Registered {
	batch := []messages.Registered{*first}
	for len(batch) < maxWriteBatch {
		select {
		case next := <-s.queue:
			batch = append(batch, *next)
		default:
			return batch
		}
	}
	return batch
}

// write writes a batch in one transaction. It returns the batch if that fails.
func (s *Store) write(batch []messages.Registered) (failed []messages.Registered) {
	now := s.config.Clock()
	if err := s.disk.put(batch, now.Add(s.config.TTL), now); err != nil {
		fault := messages.StorageFailed("write ciphertexts",
			messages.WithPath(s.config.Path, err)).Error()
		s.fault.Store(&fault)
		return batch
	}
	s.fault.Store(nil)
	done := s.config.Clock()
	s.config.Publish(context.Background(), messages.Fact{Name: messages.FactDiskSynced,
		Component: messages.ComponentCiphertexts, At: done, Took: done.Sub(now), Count: boltSyncs})
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, registered := range batch {
		delete(s.unwritten, registered.Handle)
	}
	return nil
}
