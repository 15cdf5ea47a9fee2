package aggregator

import (
	"errors"

	"kmsgateway/messages"
)

// QueueLength is the number of requests that may wait.
const QueueLength = queueLength

// Open processes a Combine without the mailbox, for benchmarks.
func (r *Aggregator) Open(msg messages.Combine) any {
	opened, unverified, err := r.combiner.open(msg)
	if err == nil && len(unverified) == 0 {
		return opened
	}
	return r.combiner.verifyBatch([]*job{{combine: &msg, opened: opened, unverified: unverified}})[0]
}

// FindTotals returns the totals of sums that arrive at once, in the order in which they are found
// with a table of this size.
func FindTotals(size int, sums ...messages.CombineSum) (found []uint64, err error) {
	t := totals{size: size}
	add := func(reply any, failed error) {
		if combined, ok := reply.(messages.SumCombined); ok {
			found = append(found, combined.Total.Value)
		}
		err = errors.Join(err, failed)
	}
	for i := range sums {
		if j := (&job{sum: &sums[i]}); !t.replace(j) {
			add(t.combine(j))
		}
	}
	for len(t.searches) > 0 {
		add(t.advance(t.next()))
	}
	return found, err
}

// Attest processes a batch without the mailbox and returns the number of failures.
func (r *Aggregator) Attest(msgs []messages.CombineAttestation) (failed int) {
	batch := make([]*job, len(msgs))
	for i := range msgs {
		batch[i] = &job{signature: attestation(msgs[i], r.cfg.Gateway)}
	}
	for _, msg := range r.combiner.verifyBatch(batch) {
		if _, ok := msg.(messages.Attested); !ok {
			failed++
		}
	}
	return failed
}
