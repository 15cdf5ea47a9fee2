package timekeys

import (
	"encoding/binary"
	"fmt"
	"sync/atomic"

	"go.etcd.io/bbolt"

	"kmsgateway/messages"
	"kmsgateway/messages/durable"
)

// store keeps time keys for ever: at most 525,600 a year for each master key and chain, in about
// 70 MB. It has a bucket for each master key and chain, not for each name of a key: on a chain for
// development, a name may be given to another key.
type store struct {
	db     *bbolt.DB
	failed atomic.Pointer[error] // of the last write; nil if it succeeded
}

func openStore(path string) (*store, error) {
	db, err := durable.OpenDatabase(path)
	if err != nil {
		return nil, messages.StorageFailed("open time keys "+path,
			fmt.Errorf("%w (in use, or broken: it is a cache and may be removed)", err))
	}
	return &store{db: db}, nil
}

func (s *store) close() error { return s.db.Close() }

// place returns the bucket of a key, and its name there.
func place(master [96]byte, name messages.TimeKey) (bucket, minute []byte) {
	return binary.BigEndian.AppendUint64(master[:], uint64(name.Chain)),
		binary.BigEndian.AppendUint64(nil, name.Time)
}

// get returns a key, and whether it is there.
func (s *store) get(master [96]byte, name messages.TimeKey) (key [48]byte, found bool) {
	bucket, minute := place(master, name)
	_ = s.db.View(func(tx *bbolt.Tx) error { // fails only if the file is closed
		if keys := tx.Bucket(bucket); keys != nil {
			found = copy(key[:], keys.Get(minute)) == len(key)
		}
		return nil
	})
	return key, found
}

// put stores a key. A failure loses nothing, so only failed records it.
func (s *store) put(master [96]byte, name messages.TimeKey, key [48]byte) {
	bucket, minute := place(master, name)
	err := s.db.Update(func(tx *bbolt.Tx) error {
		keys, err := tx.CreateBucketIfNotExists(bucket)
		if err != nil {
			return err
		}
		return keys.Put(minute, key[:])
	})
	if err == nil {
		s.failed.Store(nil)
	} else {
		s.failed.Store(&err)
	}
}
