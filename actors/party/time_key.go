package party

import (
	"fmt"

	"kmsgateway/actors/audit"
	"kmsgateway/actors/party/journal"
	"kmsgateway/crypto/vetkd"
	"kmsgateway/messages"
)

// timeRate limits the calls of SignTime of one node, since each may add an entry to the log for
// free. An honest node makes at most twenty a second.
var timeRate = RateLimit{Rate: 32, Burst: 256}

// timeKey is the kind of requests for the share of a time key.
type timeKey struct {
	vetKey
	// The core writes these, and the worker reads them.
	block   messages.BlockRef // the final one whose time decides; zero at first
	decided int64             // the machine's time of the decision, in Unix seconds
}

func newTimeTask(s *settings, a messages.SignTime) *task {
	t := s.newTask(&timeKey{}, signRequest{Ask: a.Ask})
	t.about.TimeKey, t.cost, t.signed = a.TimeKey, 1, messages.FactTimeSigned
	t.denied = []bool{false} // the deny list names no times
	return t
}

func (*timeKey) recall(s *settings, t *task) (*journal.Record, bool, error) {
	return s.releasedBefore(t)
}

// missing reads the time of the final block, and the policies. A time counts as not reached only
// after a read of the heads since the request has arrived.
func (k *timeKey) missing(c *core, t *task, view *chainView) *read {
	if k.block.IsZero() {
		final, _ := view.headers.get(view.final)
		if !t.hasTip && (final.time < t.about.TimeKey.Time || c.now.Sub(view.tipAt) > maxAge) {
			return &read{id: tip{}, do: view.readTip}
		}
		k.block = view.final
	}
	if _, known := view.headers.get(k.block); !known {
		return &read{id: header{k.block}, do: view.readHeader(k.block)}
	}
	return view.missingPolicies(t)
}

// decide applies the pause, but not the deny list: one key serves all apps.
func (k *timeKey) decide(c *core, t *task, view *chainView) (journal.Record, error) {
	final, _ := view.headers.get(k.block)
	k.decided = c.now.Unix()
	now := clocks{block: final.time, machine: uint64(max(k.decided, 0))}
	if c.deployments[t.Request.Chain].TrustBlockTime {
		now.machine = now.block
	}
	if err := now.check(t.about.TimeKey); err != nil {
		return journal.Record{}, err
	}
	return journal.Record{Subject: t.subject, Key: t.Ask.Key, Block: k.block, Final: k.block.Number},
		t.checkPause(view.policies)
}

// clocks are the two times that a party knows, in Unix seconds. A node's clock counts nowhere.
type clocks struct{ block, machine uint64 }

// check refuses a key unless both clocks have reached its time. With the block's alone, a sequencer
// or lying endpoints could open letters early. With the machine's alone, a wrong clock could, and
// bids would open while the chain still takes some.
func (c clocks) check(key messages.TimeKey) error {
	switch {
	case c.block < key.Time:
		return key.TooEarly("the party's final block", c.block)
	case c.machine < key.Time:
		return key.TooEarly("the party's clock", c.machine)
	}
	return nil
}

func (*timeKey) sign(s *settings, t *task) (messages.Signed, error) {
	name, id := t.about.TimeKey, vetkd.TimeID(t.about.TimeKey.Time)
	key, err := s.deriver.Derive(t.served.Info.Master, vetkd.PurposeTime, name.Chain,
		messages.Address{})
	if err != nil {
		return messages.Signed{}, fmt.Errorf("derive the key of times: %w", err)
	}
	hash, err := s.deriver.Hash(key, id[:])
	if err != nil {
		return messages.Signed{}, fmt.Errorf("hash the time: %w", err)
	}
	share, err := s.signer.Sign(t.served.Info.ShareID(), key.Delta(), hash)
	if err != nil {
		return messages.Signed{}, err
	}
	encoded := share.Bytes()
	return messages.Signed{Kind: messages.ShareOfTime, Shares: [][]byte{encoded[:]}}, nil
}

// entry is that of a release to everybody, so that older versions can read it and its leaf. It has
// the time that was checked: a clock that is set back now would accuse the party.
func (k *timeKey) entry(s *settings, t *task) (*audit.Release, error) {
	release := s.entryOf(t)
	release.TimeKey, release.Time, release.Unlogged = t.about.TimeKey, k.decided, s.unlogged.take()
	release.Inputs = []audit.Input{{Handle: messages.Handle(t.Request.Digest),
		Identity: t.Request.Digest}}
	return release, nil
}
