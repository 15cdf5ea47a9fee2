// Package live makes the console's document from what a process has in memory and what the other
// members answer.
//
// The document is made when somebody asks for it, and at most once a second for all who do. What
// other machines know is read beside that, so that one that does not answer delays nobody. While
// nobody asks, only the states of the members are looked at now and then, for their history.
package live

import (
	"context"
	"sync"
	"sync/atomic"
	"time"

	"kmsgateway/bootstrap/admin"
	"kmsgateway/bootstrap/console"
	"kmsgateway/messages"
	"kmsgateway/messages/tick"
)

const (
	// lookEvery is the time between two looks at the members while nobody asks.
	lookEvery = 5 * time.Second
	// documentEvery is the time between two documents. The page calls one old after 15 s.
	documentEvery = time.Second
	// keysEvery and membersEvery limit how often keys and the other members are asked about.
	keysEvery    = 5 * time.Second
	membersEvery = 10 * time.Second
	// firstWait is how long the first document waits for the other members.
	firstWait = 500 * time.Millisecond
	// readTime bounds the wait for other members.
	readTime = 5 * time.Second
	// newest is how many requests are shown.
	newest = 8
)

// Config names what a Console asks. Members, Logs and Votes may be nil: only a node has them.
type Config struct {
	Process admin.Process
	Cluster string
	Members func() []admin.Member
	Flow    func(now time.Time, window time.Duration) console.Flow
	Logs    func() map[string]console.Log
	Votes   func(context.Context) map[string]console.Vote
	Clock   messages.Clock
}

// Console has the newest document of a process. It is safe for concurrent use.
type Console struct {
	config Config
	stop   context.CancelFunc
	work   sync.WaitGroup
	ctx    context.Context // of reads that outlive the question; ends with Stop
	newest atomic.Pointer[revision]
	turn   chan struct{} // held by who makes the next document

	mutex    sync.Mutex // guards all below
	history  console.History
	facts    console.Facts // what was read last
	reading  chan struct{} // closed at the end of the read in progress; nil without one
	keysAt   time.Time
	othersAt time.Time
	known    map[string]admin.RequestSummary // that the history has, by id
}

// revision is a document with the time when it was made.
type revision struct {
	console.Revision
	made time.Time
}

// serves reports whether the revision is news for who has the document with a number.
func (r *revision) serves(number int) bool {
	return r.Number > number && time.Since(r.made) < documentEvery
}

// Start starts to look at the members.
func Start(config Config) *Console {
	c := &Console{config: config, turn: make(chan struct{}, 1),
		known: map[string]admin.RequestSummary{}}
	c.newest.Store(&revision{})
	c.ctx, c.stop = context.WithCancel(context.Background())
	c.work.Go(func() {
		for c.look(); ; c.look() {
			select {
			case <-tick.After(lookEvery):
			case <-c.ctx.Done():
				return
			}
		}
	})
	return c
}

// Stop ends all reads.
func (c *Console) Stop() {
	c.stop()
	c.work.Wait()
}

// look remembers who is up.
func (c *Console) look() {
	c.mutex.Lock()
	defer c.mutex.Unlock()
	if facts, err := c.present(); err == nil {
		c.history.Observe(facts)
	}
}

// present returns what costs little to know.
func (c *Console) present() (facts console.Facts, err error) {
	facts.At, facts.Cluster = c.config.Clock(), c.config.Cluster
	facts.Status, err = c.config.Process.Status(c.ctx)
	if c.config.Members != nil {
		facts.Members = c.config.Members()
	}
	return facts, err
}

// After returns a document that is newer than the one with a number, 0 for any. It waits until a
// second has passed since the newest one. The first who asks makes it for all.
func (c *Console) After(ctx context.Context, number int) (console.Revision, error) {
	if newest := c.newest.Load(); newest.serves(number) {
		return newest.Revision, nil
	}
	select {
	case c.turn <- struct{}{}:
		defer func() { <-c.turn }()
	case <-ctx.Done():
		return console.Revision{}, ctx.Err()
	}
	newest := c.newest.Load()
	if newest.serves(number) {
		return newest.Revision, nil
	}
	select {
	case <-time.After(documentEvery - time.Since(newest.made)):
	case <-ctx.Done():
		return console.Revision{}, ctx.Err()
	}
	document, err := c.document(ctx)
	if err != nil {
		return console.Revision{}, err
	}
	next := &revision{made: time.Now()}
	if next.Revision, err = newest.Next(document); err != nil {
		return console.Revision{}, err
	}
	c.newest.Store(next)
	return next.Revision, nil
}

// document describes the present.
func (c *Console) document(ctx context.Context) (console.Document, error) {
	c.mutex.Lock()
	defer c.mutex.Unlock()
	now := c.config.Clock()
	if reading := c.read(now); c.newest.Load().Number == 0 {
		c.mutex.Unlock()
		wait, cancel := context.WithTimeout(ctx, firstWait)
		select {
		case <-reading:
		case <-wait.Done():
		}
		cancel()
		c.mutex.Lock()
	}
	facts, err := c.present()
	if err != nil {
		return console.Document{}, err
	}
	if c.config.Members != nil {
		facts.Flow = c.config.Flow(facts.At, c.history.Window(facts.At))
	}
	if c.config.Logs != nil {
		facts.Logs = c.config.Logs()
	}
	facts.Keys, facts.Programs, facts.Votes = c.facts.Keys, c.facts.Programs, c.facts.Votes
	facts.Requests = c.facts.Requests
	c.facts.Requests = nil
	return c.history.Document(facts), nil
}

// read starts to read what may take time, unless a read is in progress. The caller holds the mutex.
func (c *Console) read(now time.Time) (done chan struct{}) {
	if c.reading != nil {
		return c.reading
	}
	done = make(chan struct{})
	c.reading = done
	keys, others := now.Sub(c.keysAt) >= keysEvery, now.Sub(c.othersAt) >= membersEvery
	c.work.Go(func() {
		ctx, cancel := context.WithTimeout(c.ctx, readTime)
		defer cancel()
		if keys {
			c.readKeys(ctx, now)
		}
		if others {
			c.readOthers(ctx, now)
			c.readVotes(ctx)
		}
		if c.config.Members != nil { // a party does not learn how a request ends
			c.readRequests(ctx)
		}
		c.mutex.Lock()
		defer c.mutex.Unlock()
		c.reading = nil
		close(done)
	})
	return done
}

func (c *Console) readKeys(ctx context.Context, now time.Time) {
	if keys, err := c.config.Process.Keys(ctx); err == nil {
		c.mutex.Lock()
		defer c.mutex.Unlock()
		c.facts.Keys, c.keysAt = keys.Keys, now
	}
}

func (c *Console) readOthers(ctx context.Context, now time.Time) {
	if programs, err := c.config.Process.Programs(ctx); err == nil {
		c.mutex.Lock()
		defer c.mutex.Unlock()
		c.facts.Programs, c.othersAt = programs, now
	}
}

func (c *Console) readVotes(ctx context.Context) {
	if c.config.Votes == nil {
		return
	}
	votes := c.config.Votes(ctx)
	c.mutex.Lock()
	defer c.mutex.Unlock()
	c.facts.Votes = votes
}

// readRequests reads the newest requests that have changed. Their facts are on several nodes.
func (c *Console) readRequests(ctx context.Context) {
	summaries, err := c.config.Process.Requests(ctx, admin.Filter{}, newest)
	if err != nil {
		return
	}
	known := map[string]admin.RequestSummary{}
	for _, summary := range summaries {
		c.mutex.Lock()
		before := c.known[summary.Request]
		c.mutex.Unlock()
		if before == summary && summary.State != admin.StateOpen {
			known[summary.Request] = summary
			continue
		}
		timeline, err := c.config.Process.Request(ctx, summary.Request)
		if err != nil {
			continue
		}
		known[summary.Request] = summary
		c.mutex.Lock()
		c.facts.Requests = append(c.facts.Requests, timeline)
		c.mutex.Unlock()
	}
	c.mutex.Lock()
	defer c.mutex.Unlock()
	c.known = known
}
