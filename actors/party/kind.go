package party

import (
	"kmsgateway/actors/audit"
	"kmsgateway/actors/party/journal"
	"kmsgateway/messages"
)

// askedKind is what differs between the kinds of requests. Each has a file: decryption.go,
// attestation.go, read.go, session.go, sum.go and time_key.go. The next kind is one more.
type askedKind interface {
	// key returns the key in the epoch that the node asks for.
	key(s *settings, q signRequest) (*messages.ServedKey, error)
	// recall finds an earlier decision in the journal, and reports whether the same was answered. The
	// core gets the request after that, because it reads the disk.
	recall(s *settings, t *task) (decided *journal.Record, answered bool, err error)
	// missing returns the next read of the chain that the decision needs, or nil.
	missing(c *core, t *task, view *chainView) *read
	// decide returns the record on which the release is based, or refuses it.
	decide(c *core, t *task, view *chainView) (journal.Record, error)
	// sign signs in a worker. What the party may say only once is in the journal before.
	sign(s *settings, t *task) (messages.Signed, error)
	// entry returns the entry about a release, which must be on disk before the answer leaves. It is
	// nil if the journal has the answer, and without inputs if an earlier entry stands for it.
	entry(s *settings, t *task) (*audit.Release, error)
}

// vetKey is part of the kinds that need a share of a vetKD key.
type vetKey struct{}

func (vetKey) key(s *settings, q signRequest) (*messages.ServedKey, error) {
	return s.served(q.Party, q.Key, q.Epoch)
}
