package aggregator

import (
	"context"
	"fmt"
	"runtime"
	"sync"
	"sync/atomic"
	"time"

	"github.com/asynkron/protoactor-go/actor"

	"kmsgateway/messages"
)

// Limits.
const (
	// maxWorkers is more than the cores of any machine.
	maxWorkers = 1024
	// queueLength is the number of requests that a node has in flight. Beyond it the reply is
	// OVERLOADED.
	queueLength = 4096
	// longQueue is the number of requests that one processor opens in about 25 ms.
	longQueue = 24
	// maxBatch bounds the requests verified together. The cost per request hardly falls beyond it, and
	// one invalid share causes a search through the whole batch.
	maxBatch = 64
)

// Aggregator combines the shares of a node's requests.
type Aggregator struct {
	cfg      Config
	combiner combiner
	running  atomic.Bool
	waiting  atomic.Int64 // requests queued or in progress
}

// New validates the configuration. The error is a *messages.GatewayError with code CONFIG.
func New(cfg Config) (*Aggregator, error) {
	if err := cfg.validate(); err != nil {
		return nil, err
	}
	if cfg.Workers == 0 {
		cfg.Workers = runtime.GOMAXPROCS(0)
	}
	combiner := combiner{derive: cfg.Derive, gateway: cfg.Gateway, rand: cfg.Rand}
	return &Aggregator{cfg: cfg, combiner: combiner}, nil
}

// Props describes the actor. Spawn one on each node.
func (a *Aggregator) Props() *actor.Props {
	return actor.PropsFromProducer(func() actor.Actor { return &aggregatorActor{aggregator: a} })
}

// Health is down while the actor does not run, and degraded while more than half the queue is used.
func (a *Aggregator) Health() messages.Health {
	waiting := a.waiting.Load()
	h := messages.Health{Component: messages.ComponentAggregator, Grade: messages.Healthy,
		Detail: fmt.Sprintf("%d waiting for %d workers", waiting, a.cfg.Workers)}
	switch {
	case !a.running.Load():
		h.Grade, h.Detail = messages.Down, "not running"
	case waiting > queueLength/2:
		h.Grade = messages.Degraded
	}
	return h
}

// aggregatorActor is the mailbox of an Aggregator.
//
// Handles: Combine, CombineAttestation, CombineTime, CombineUser, CombineSum, Closed and the
// results of its workers.
// Sends: Opened, Blamed, Attested, UserCombined, SumCombined or a *messages.GatewayError to the
// sender.
// On restart: queued requests get no reply; their actors send them again.
//
// The mailbox owns all fields but queue, which the workers read.
type aggregatorActor struct {
	aggregator *Aggregator
	queue      queue
	workers    sync.WaitGroup
	cache      resultCache
}

// queue holds the jobs for the workers.
type queue struct {
	combines      chan *job // to decrypt, or to combine for a user
	verifications chan *job // keys to verify, in batches
	sums          chan *job // of tallies, one after the other
	stopped       chan struct{}
}

// job is a request with its sender. One of the first four fields is set.
type job struct {
	combine    *messages.Combine
	signature  *signature
	user       *messages.CombineUser
	sum        *messages.CombineSum
	opened     messages.Opened // of combine: the result so far
	unverified []int           // of combine: inputs whose keys must be verified
	sender     *actor.PID
	receivedAt time.Time
}

// request returns the id of the request.
func (j *job) request() messages.RequestID {
	switch {
	case j.combine != nil:
		return j.combine.Request
	case j.user != nil:
		return j.user.Request
	case j.sum != nil:
		return j.sum.Request
	default:
		return j.signature.request
	}
}

// jobResult passes a worker's reply through the mailbox.
type jobResult struct {
	*job
	reply any
}

// Receive handles one message.
func (a *aggregatorActor) Receive(ctx actor.Context) {
	switch msg := ctx.Message().(type) {
	case *actor.Started:
		a.start(ctx)
	case *actor.Stopping, *actor.Restarting:
		a.stop()
	case messages.Combine:
		a.onCombine(ctx, msg)
	case messages.CombineAttestation:
		a.enqueue(ctx, a.queue.verifications, &job{signature: attestation(msg, a.aggregator.cfg.Gateway)})
	case messages.CombineTime:
		a.enqueue(ctx, a.queue.verifications, &job{signature: timeKey(msg)})
	case messages.CombineUser:
		a.enqueue(ctx, a.queue.combines, &job{user: &msg})
	case messages.CombineSum:
		a.enqueue(ctx, a.queue.sums, &job{sum: &msg})
	case messages.Closed:
		a.cache.remove(msg.Request)
	case jobResult:
		a.onResult(ctx, msg)
	}
}

// start creates queue and cache and starts the workers.
func (a *aggregatorActor) start(ctx actor.Context) {
	a.cache = newResultCache()
	a.queue = queue{combines: make(chan *job, queueLength),
		verifications: make(chan *job, queueLength), sums: make(chan *job, queueLength),
		stopped: make(chan struct{})}
	w := worker{aggregator: a.aggregator, queue: a.queue, system: ctx.ActorSystem(),
		mailbox: ctx.Self()}
	for range a.aggregator.cfg.Workers {
		a.workers.Go(w.run)
	}
	a.workers.Go(w.runSums)
	a.aggregator.running.Store(true)
}

// stop waits for the workers. Each finishes its current job, which takes milliseconds, or a second
// while the table for totals is computed.
func (a *aggregatorActor) stop() {
	a.aggregator.running.Store(false)
	close(a.queue.stopped)
	a.workers.Wait()
	a.aggregator.waiting.Add(-int64(len(a.queue.combines) + len(a.queue.verifications) +
		len(a.queue.sums)))
}

// onCombine replies from the cache or queues the request.
func (a *aggregatorActor) onCombine(ctx actor.Context, msg messages.Combine) {
	if opened, known := a.cache.get(msg); known && ctx.Sender() != nil {
		ctx.Send(ctx.Sender(), opened)
		return
	}
	into := a.queue.combines
	if msg.Prove {
		into = a.queue.verifications
	}
	a.enqueue(ctx, into, &job{combine: &msg})
}

// enqueue queues a job, or replies OVERLOADED if the queue is full.
func (a *aggregatorActor) enqueue(ctx actor.Context, into chan<- *job, j *job) {
	j.sender, j.receivedAt = ctx.Sender(), a.aggregator.cfg.Clock()
	if j.sender == nil {
		return
	}
	select {
	case into <- j:
		if a.aggregator.waiting.Add(1) >= longQueue && a.aggregator.cfg.Queued != nil {
			a.aggregator.cfg.Queued()
		}
	default:
		err := messages.NewError(messages.CodeOverloaded, "combine",
			fmt.Sprintf("%d requests wait", queueLength))
		err.Request = j.request()
		ctx.Send(j.sender, err)
	}
}

// onResult publishes a worker's result and sends the reply. It runs in the mailbox, so the cache
// needs no lock.
func (a *aggregatorActor) onResult(ctx actor.Context, done jobResult) {
	took := a.aggregator.cfg.Clock().Sub(done.receivedAt)
	fact := messages.Fact{Component: messages.ComponentAggregator, Request: done.request(),
		At: done.receivedAt.Add(took), Took: took}
	switch reply := done.reply.(type) {
	case messages.Opened:
		reply.Took = took
		done.reply = reply
		a.cache.put(reply, done.combine.Prove)
		fact.Name, fact.Count = messages.FactRequestOpened, len(reply.Outcomes)
	case messages.Attested:
		about := done.signature.fact
		fact.Name, fact.Digest, fact.Detail = about.Name, about.Digest, about.Detail
		fact.Component, fact.Count = about.Component, len(done.signature.parties)
	case messages.UserCombined:
		reply.Took = took
		done.reply = reply
		fact.Name, fact.Count = messages.FactKeysSealed, len(reply.Keys)
	case messages.SumCombined:
		fact.Name, fact.Count = messages.FactRequestOpened, 1
	}
	if fact.Name != "" {
		a.aggregator.cfg.Publish(context.Background(), fact)
	}
	ctx.Send(done.sender, done.reply)
}
