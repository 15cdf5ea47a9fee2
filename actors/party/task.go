package party

import (
	"context"
	"slices"
	"sync/atomic"
	"time"

	"kmsgateway/actors"
	"kmsgateway/actors/party/journal"
	"kmsgateway/crypto/evidence"
	"kmsgateway/messages"
)

// result is the party's response to one request: an answer or an error.
type result struct {
	by     messages.ShareID // the key share that signed
	known  bool             // an earlier entry in the log of releases stands for this one
	signed *messages.Signed
	err    error
}

// shares returns the number of shares. It is zero if governance denies all handles.
func (r result) shares() (shares int) {
	for _, denied := range r.denied() {
		if !denied {
			shares++
		}
	}
	return shares
}

// denied reports, for each share, whether governance denies it.
func (r result) denied() []bool {
	if r.signed == nil {
		return nil
	}
	return r.signed.Denied()
}

// indexedResult is a result with its position in the batch.
type indexedResult struct {
	index  int
	result result
}

// waiter is a caller that waits for a result. Its channel has capacity for all results of the
// batch.
type waiter struct {
	index   int
	results chan<- indexedResult
	timer   *time.Timer // for late. Belongs to the mailbox.
}

// taskKey identifies equal requests, which are handled once. It includes the node and the event's
// position, so that a wrong hint of one node does not affect others.
type taskKey struct {
	node    string
	request messages.RequestID
	epoch   messages.KeyEpoch
	log     messages.LogRef
	content messages.Hash
}

// task is the work on one request.
type task struct {
	signRequest
	kind    askedKind
	about   actors.About
	key     taskKey
	subject messages.Hash     // of a release: signRequest.digest(), or userSubject
	event   *provenEvent      // from the receipt that the node sent; nil without one
	invalid error             // error that needs no chain
	cost    int               // of its signature, in public shares
	signed  messages.FactName // about an answer
	changed messages.FactName // about the refusal to give another answer than before; may be ""
	began   time.Time
	ctx     context.Context // with the values of the call; it does not end

	// binding answers cannot be taken back. The party never gives two different ones, and only its
	// active address gives any.
	binding bool

	// Found in the journal, or in the cache:
	decided    *journal.Record // earlier decision, or nil
	answered   bool            // the journal has the same answer, not only the decision
	journalErr error           // the journal refuses the request or cannot be read
	before     result          // cached result, or empty

	// Written by the core, read by the worker that signs:
	served *messages.ServedKey // the key in the requested epoch
	denied []bool              // by input: governance denies it
	proven journal.Record      // on which the release is based, once granted
	isNew  bool                // releasesMore
	over   atomic.Bool         // its time is over

	// Used by the core only:
	until   time.Time // end of its time
	waiters []waiter
	reading bool   // waits for a read of the chain
	hasTip  bool   // the heads were read since the request arrived
	heads   uint64 // lowest version of the heads for the decision; 0 if not known yet
}

// newTask prepares a task. It hashes, so it does not run in the mailbox.
func (s *settings) newTask(kind askedKind, q signRequest) *task {
	t := &task{signRequest: q, kind: kind, subject: q.digest(), cost: len(q.Inputs),
		signed: messages.FactShareReleased,
		about:  actors.About{Gateway: s.deployments[q.Request.Chain].Gateway, Inputs: q.Inputs}}
	t.key = taskKey{request: q.Request, epoch: q.Epoch, log: q.Log, content: t.subject}
	return t
}

// remember takes over a cached release. For a binding answer, it only shows that the request was
// decided, and the journal counts first.
func (t *task) remember(before released) {
	if !t.binding {
		t.before = before.result
	} else if t.decided != nil || t.journalErr != nil {
		return
	}
	t.decided, t.journalErr = &before.proven, nil
}

// isCached reports whether the cached result can be sent again: it exists, the same key share
// signed it, governance denies the same handles, and the node can read its signature.
func (t *task) isCached() bool {
	return t.before.signed != nil && t.before.by == t.served.Info.ShareID() &&
		slices.Equal(t.denied, t.before.denied()) &&
		(t.Joint || !evidence.IsJoint(t.before.signed.Signature))
}

// isRepeat reports whether the same was released before.
func (t *task) isRepeat() bool { return t.answered || t.before.signed != nil }

// releasesMore reports whether the shares that will be signed were not all released before. A
// denial that has ended may allow more of them.
func (t *task) releasesMore() bool {
	return !t.isRepeat() || t.before.signed != nil && !slices.Equal(t.denied, t.before.denied())
}

// maxTogether limits the shares that a worker signs before they are logged and leave together: 3 ms
// of work. What takes longer leaves alone.
const maxTogether = 16

// signedTogether returns how many of the first tasks a worker takes at once. They are of one node.
func signedTogether(tasks []*task) int {
	cost := 0
	for i, t := range tasks {
		cost += t.cost
		if i > 0 && (cost > maxTogether || t.key.node != tasks[0].key.node) {
			return i
		}
	}
	return len(tasks)
}
