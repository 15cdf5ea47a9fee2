package party

import (
	"slices"

	"kmsgateway/actors/party/journal"
	"kmsgateway/messages"
)

// released is an earlier decision and, if shares were released, the response. Shares are
// deterministic, so a repeated request gets the same bytes.
type released struct {
	proven journal.Record
	result result // with shares, or empty
}

// releaseCache holds the newest releases. It is bounded and drops the oldest.
type releaseCache struct {
	releases map[messages.RequestID]int // positions in ring
	ring     []cachedRelease            // circular once it is full
	oldest   int                        // position in a full ring
}

// cachedRelease is a release with one pointer instead of five, since each garbage collection reads
// the whole cache.
type cachedRelease struct {
	bytes     []byte // the shares and then the signature; nil without a response
	request   messages.RequestID
	proven    journal.Record
	by        messages.ShareID
	subject   messages.Hash
	epoch     messages.KeyEpoch
	party     messages.PartyIndex
	kind      messages.ShareKind
	shares    uint16
	shareSize uint16 // all shares of a response have the same
}

func newReleaseCache() *releaseCache {
	return &releaseCache{releases: map[messages.RequestID]int{}}
}

// find returns the earlier decision on a request.
func (m *releaseCache) find(id messages.RequestID, subject messages.Hash) (released, bool) {
	at, found := m.releases[id]
	if !found || m.ring[at].proven.Subject != subject {
		return released{}, false
	}
	return released{m.ring[at].proven, m.ring[at].result()}, true
}

// put stores a release and replaces an older one of the same request.
func (m *releaseCache) put(id messages.RequestID, r released) {
	at, known := m.releases[id]
	switch {
	case known:
		if r.result.signed == nil && r.proven.Subject == m.ring[at].proven.Subject {
			r.result = m.ring[at].result()
		}
	case len(m.ring) < maxReleases:
		if at = len(m.ring); at == cap(m.ring) { // append would grow it in many small steps
			m.ring = append(make([]cachedRelease, 0, max(1, 2*at)), m.ring...)
		}
		m.ring = m.ring[:at+1]
	default:
		at, m.oldest = m.oldest, (m.oldest+1)%maxReleases
		delete(m.releases, m.ring[at].request)
	}
	m.releases[id], m.ring[at] = at, newCachedRelease(id, r)
}

func newCachedRelease(id messages.RequestID, r released) cachedRelease {
	c := cachedRelease{request: id, proven: r.proven, by: r.result.by}
	if s := r.result.signed; s != nil {
		c.subject, c.epoch, c.party, c.kind = s.Subject, s.Epoch, s.Party, s.Kind
		c.shares, c.shareSize = uint16(len(s.Shares)), uint16(len(s.Shares[0]))
		c.bytes = slices.Concat(append(slices.Clip(s.Shares), s.Signature)...)
	}
	return c
}

func (c *cachedRelease) result() result {
	if c.bytes == nil {
		return result{}
	}
	end := int(c.shares) * int(c.shareSize)
	return result{by: c.by, signed: &messages.Signed{Request: c.request, Party: c.party,
		Epoch: c.epoch, Kind: c.kind, Subject: c.subject, Signature: c.bytes[end:],
		Shares: slices.Collect(slices.Chunk(c.bytes[:end], int(c.shareSize)))}}
}
