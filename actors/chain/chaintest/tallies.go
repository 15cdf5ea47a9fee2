package chaintest

import (
	"errors"

	"kmsgateway/crypto/bls"
	"kmsgateway/crypto/tally"
	"kmsgateway/crypto/vetkd"
	"kmsgateway/messages"
)

// votes are the ballots of a tally. A new value replaces them with each ballot.
type votes struct {
	key        bls.Point
	minBallots uint32
	ballots    uint32
	sum        tally.Ciphertext
}

// ballot is an encrypted vote in a transaction. Its proof is not modelled.
type ballot struct {
	tally messages.RequestID
	vote  tally.Ciphertext
}

// CreateTally adds the creation of a tally to the pool. created is its event, without the place in
// the chain.
func (c *Chain) CreateTally(created messages.Requested, key bls.Point, minBallots uint32) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.pool = append(c.pool, Tx{Hash: c.unique("tally"), request: &created,
		votes: &votes{key: key, minBallots: minBallots, sum: tally.EmptySum(key)}})
}

// Cast adds a ballot to the pool and returns the hash of its transaction.
func (c *Chain) Cast(to messages.RequestID, vote tally.Ciphertext) messages.Hash {
	c.mu.Lock()
	defer c.mu.Unlock()
	tx := Tx{Hash: c.unique("ballot"), ballot: &ballot{to, vote}}
	c.pool = append(c.pool, tx)
	return tx.Hash
}

// create stores a tally or an alarm.
func (b *Block) create(tx *Tx, log messages.LogRef) {
	created := *tx.request
	created.Log, created.BlockTime = log, b.Head.Time
	if _, known := b.state.requests[placeOf(created.Request)]; known {
		return
	}
	b.state.requests[placeOf(created.Request)] = request{Requested: created, votes: tx.votes}
	b.Events = append(b.Events, messages.Event{Requested: &created})
}

// cast adds a ballot to the sum of its tally, unless that has closed.
func (b *Block) cast(tx *Tx) {
	place := placeOf(tx.ballot.tally)
	known := b.state.requests[place]
	if tx.Counted = known.votes != nil && b.Head.Time < known.DueAt; !tx.Counted {
		return
	}
	changed := *known.votes
	changed.ballots++
	changed.sum = changed.sum.Add(tx.ballot.vote)
	known.votes = &changed
	b.state.requests[place] = known
}

// verifyTotal returns why the contract refuses to end a tally, nil if it does not.
func (r request) verifyTotal(settle messages.Settle, time uint64) error {
	enough := r.votes.ballots >= r.votes.minBallots
	switch {
	case time < r.DueAt:
		return errors.New("the tally takes ballots")
	case settle.Expires && enough && time < r.Options.Deadline:
		return errors.New("the tally waits for its total")
	case settle.Expires:
		return nil
	case !enough:
		return errors.New("too few ballots")
	default:
		return tally.CheckTotal(r.votes.key, tally.ID(r.Request.Digest), r.votes.sum, settle.Total.Value,
			settle.Total.Proof)
	}
}

// Tally returns what the contract holds of a tally after a block.
func (v View) Tally(id messages.RequestID, at messages.BlockRef) (messages.StoredTally, error) {
	block, err := v.Block(at)
	if err != nil {
		return messages.StoredTally{}, err
	}
	stored := messages.StoredTally{Time: block.Head.Time}
	known := block.state.requests[placeOf(id)]
	if known.votes == nil {
		return stored, nil
	}
	key := known.votes.key.EVM()
	stored.KeyCode, stored.ClosesAt = vetkd.Keccak256([]byte{0}, key[:]), known.DueAt
	stored.Ballots, stored.MinBallots = known.votes.ballots, known.votes.minBallots
	stored.Sum = known.votes.sum.Bytes()
	switch known.outcome {
	case 0:
		stored.State = messages.TallyTaking
	case messages.OutcomeFulfilled:
		stored.State = messages.TallyOpened
	default:
		stored.State = messages.TallyEnded
	}
	return stored, nil
}
