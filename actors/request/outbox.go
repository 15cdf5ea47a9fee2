package request

import (
	"sync"
	"time"

	"kmsgateway/actors"
)

// maxHold is the longest time that questions wait for those of other requests. It is about what a
// node needs to prepare its share of a full block, and far below hedgeMargin.
const maxHold = 10 * time.Millisecond

// outbox sends the questions of a node's requests to the proxies. Requests that arrive together, as
// those of a block do, send their first questions together: each node gets one message, and each
// party one call with one sync and one signature. A request that is alone does not wait, nor do
// later questions. It is safe for concurrent use.
type outbox struct {
	router actors.Router

	mu      sync.Mutex        // guards the following fields
	awaited map[*request]bool // they have not asked yet
	held    []actors.Message
	timer   *time.Timer // set while questions are held
}

func newOutbox(router actors.Router) *outbox {
	return &outbox{router: router, awaited: map[*request]bool{}}
}

// await holds the first questions of other requests until this one calls send.
func (o *outbox) await(r *request) {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.awaited[r] = true
}

// send sends the questions of a request. One that will not ask passes none.
func (o *outbox) send(r *request, questions []actors.Message) {
	if !o.hold(r, questions) && len(questions) > 0 {
		o.router.SendAll(questions) // without the lock, which all requests of the node share
	}
}

// hold takes the questions of a request if it is awaited, and reports whether it was.
func (o *outbox) hold(r *request, questions []actors.Message) bool {
	o.mu.Lock()
	defer o.mu.Unlock()
	if !o.awaited[r] {
		return false
	}
	delete(o.awaited, r)
	o.held = append(o.held, questions...)
	switch {
	case len(o.awaited) == 0:
		o.flush()
	case o.timer == nil && len(o.held) > 0:
		o.timer = time.AfterFunc(maxHold, func() {
			o.mu.Lock()
			defer o.mu.Unlock()
			o.flush()
		})
	}
	return true
}

// flush sends what is held, and awaits no request any longer. The caller holds mu.
func (o *outbox) flush() {
	if o.timer != nil {
		o.timer.Stop()
	}
	o.router.SendAll(o.held)
	o.held, o.timer = nil, nil
	clear(o.awaited)
}
