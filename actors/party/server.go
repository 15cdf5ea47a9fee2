package party

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"runtime"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
	"google.golang.org/grpc/tap"

	"kmsgateway/actors"
	"kmsgateway/crypto/dkg"
	"kmsgateway/messages"
	"kmsgateway/messages/wire"
)

// MaxMessage limits a call's size in bytes: a full batch of full requests is 64 * 16 * 200, and
// their receipts are messages.MaxReceipts.
const MaxMessage = 512 << 10

// server serves the RPC. An error of a whole call is a gRPC status; an error of one request is a
// refusal in its response.
type server struct {
	wire.UnimplementedPartyServer
	*Party
}

// Register connects the party to a gRPC server, which must use mutual TLS and Options.
func (p *Party) Register(registrar grpc.ServiceRegistrar) {
	wire.RegisterPartyServer(registrar, &server{Party: p})
}

// Options limit what a node can make the server hold before a call has arrived completely: the
// number of its calls, and their size.
//
// Each window has room for a call, so that gRPC need not measure the connection: it would send a
// ping with each call. Calls run on goroutines that are kept, with stacks of the right size.
func (p *Party) Options() []grpc.ServerOption {
	return []grpc.ServerOption{grpc.MaxRecvMsgSize(MaxMessage), grpc.InTapHandle(p.begin),
		grpc.StaticStreamWindowSize(MaxMessage), grpc.StaticConnWindowSize(4 * MaxMessage),
		grpc.NumStreamWorkers(uint32(runtime.GOMAXPROCS(0)))}
}

// begin takes a slot for a call of which only the header has arrived. The call keeps it until it
// ends.
func (p *Party) begin(ctx context.Context, _ *tap.Info) (context.Context, error) {
	node, err := p.authorize(ctx)
	if err != nil {
		return ctx, status.Error(codes.PermissionDenied, err.Error())
	}
	if !p.started.take(node) {
		return ctx, status.Error(codes.ResourceExhausted,
			fmt.Sprintf("%s: %s has too many calls", messages.CodeOverloaded, node))
	}
	context.AfterFunc(ctx, func() { p.started.release(node) })
	return ctx, nil
}

// SignShares handles up to MaxBatch requests in parallel. Requests that take much longer than the
// others get IN_WORK, so the others do not wait for them.
func (s *server) SignShares(
	ctx context.Context, call *wire.SignSharesRequest,
) (reply *wire.Answers, err error) {
	node, release, err := s.enter(ctx)
	if err != nil {
		return nil, err
	}
	defer release(&err)
	requests, err := messages.SignSharesFromWire(call)
	if err != nil {
		return nil, status.Error(codes.InvalidArgument, err.Error())
	}
	tasks := make([]*task, len(requests))
	for i, request := range requests {
		tasks[i] = newShareTask(s.settings, request)
	}
	s.findEvents(tasks...)
	return messages.AnswersToWire(s.submit(ctx, node, tasks...)...), nil
}

// SignOutcomes handles one request.
func (s *server) SignOutcomes(
	ctx context.Context, call *wire.SignOutcomesRequest,
) (reply *wire.SubjectAnswers, err error) {
	node, release, err := s.enter(ctx)
	if err != nil {
		return nil, err
	}
	defer release(&err)
	request, err := messages.SignOutcomesFromWire(call.GetRequest())
	if err != nil {
		return nil, status.Error(codes.InvalidArgument, err.Error())
	}
	t := newOutcomesTask(s.settings, request)
	s.findEvents(t)
	return messages.SubjectAnswersToWire(s.submit(ctx, node, t)...), nil
}

// SignUserShares handles one request.
func (s *server) SignUserShares(
	ctx context.Context, call *wire.SignUserSharesRequest,
) (reply *wire.Answers, err error) {
	node, release, err := s.enter(ctx)
	if err != nil {
		return nil, err
	}
	defer release(&err)
	request, err := messages.SignUserSharesFromWire(call.GetRequest())
	if err != nil {
		return nil, status.Error(codes.InvalidArgument, err.Error())
	}
	return messages.AnswersToWire(s.submit(ctx, node, newUserTask(s.settings, request))...), nil
}

// SignReadShares handles one request.
func (s *server) SignReadShares(
	ctx context.Context, call *wire.SignReadSharesRequest,
) (reply *wire.Answers, err error) {
	node, release, err := s.enter(ctx)
	if err != nil {
		return nil, err
	}
	defer release(&err)
	request, err := messages.SignReadSharesFromWire(call.GetRequest())
	if err != nil {
		return nil, status.Error(codes.InvalidArgument, err.Error())
	}
	return messages.AnswersToWire(s.submit(ctx, node, newReadTask(s.settings, request))...), nil
}

// DecryptSum handles one request.
func (s *server) DecryptSum(
	ctx context.Context, call *wire.DecryptSumRequest,
) (reply *wire.SubjectAnswers, err error) {
	node, release, err := s.enter(ctx)
	if err != nil {
		return nil, err
	}
	defer release(&err)
	request, err := messages.DecryptSumFromWire(call.GetRequest())
	if err != nil {
		return nil, status.Error(codes.InvalidArgument, err.Error())
	}
	if !s.sums.charge(node, s.clock()) {
		return messages.SubjectAnswersToWire(messages.Answer{
			Refused: s.refusal(request.Request, rateLimited(node, sumRate))}), nil
	}
	return messages.SubjectAnswersToWire(s.submit(ctx, node, newSumTask(s.settings, request))...), nil
}

// SignTime handles one request.
func (s *server) SignTime(
	ctx context.Context, call *wire.SignTimeRequest,
) (reply *wire.Answers, err error) {
	node, release, err := s.enter(ctx)
	if err != nil {
		return nil, err
	}
	defer release(&err)
	request, err := messages.SignTimeFromWire(call.GetRequest())
	if err != nil {
		return nil, status.Error(codes.InvalidArgument, err.Error())
	}
	if !s.times.charge(node, s.clock()) {
		return messages.AnswersToWire(messages.Answer{
			Refused: s.refusal(request.Request, rateLimited(node, timeRate))}), nil
	}
	return messages.AnswersToWire(s.submit(ctx, node, newTimeTask(s.settings, request))...), nil
}

// Describe returns the party's identity, its keys, and the final height of its first chain.
func (s *server) Describe(
	ctx context.Context, _ *wire.DescribeRequest,
) (reply *wire.Description, err error) {
	_, release, err := s.enter(ctx)
	if err != nil {
		return nil, err
	}
	defer release(&err)
	description := messages.PartyDescription{
		Party: s.index, Region: s.region, Chain: s.first.Chain, Gateway: s.first.Gateway,
		Reads: true,
	}
	for _, key := range s.signing() {
		description.Keys = append(description.Keys,
			messages.HeldKey{Key: key.Info.Key, Epoch: key.Info.Epoch})
	}
	limited, cancel := context.WithTimeout(ctx, s.timeout)
	defer cancel()
	if final, err := s.first.Source.Final(limited); err == nil {
		description.Final = final.Number // 0 without a chain
	}
	return messages.DescriptionToWire(description), nil
}

// NextEntry returns the entry that the party wants in the key log, if there is one. A party has no
// coins, so the nodes post for it.
func (s *server) NextEntry(
	ctx context.Context, _ *wire.NextEntryRequest,
) (reply *wire.NextEntryReply, err error) {
	node, release, err := s.enter(ctx)
	if err != nil {
		return nil, err
	}
	defer release(&err)
	if !s.polls.charge(node, s.clock()) {
		return nil, status.Error(codes.ResourceExhausted, rateLimited(node, pollRate).Error())
	}
	reply = &wire.NextEntryReply{}
	if s.nextEntry != nil {
		entry, wanted := s.nextEntry()
		switch encoded := actors.EntryToWire(entry); {
		case !wanted:
		case bytes.HasPrefix(entry.Message, []byte{dkg.KindAnchor}):
			reply.Anchor = encoded
		default:
			reply.Entry = encoded
		}
	}
	return reply, nil
}

// enter authorizes the caller and takes a slot. release frees the slot and turns a panic of the
// handler into an error.
func (s *server) enter(ctx context.Context) (node string, release func(*error), err error) {
	if node, err = s.authorize(ctx); err != nil {
		return "", nil, status.Error(codes.PermissionDenied, err.Error())
	}
	if !s.calls.take(node) {
		return "", nil, status.Error(codes.ResourceExhausted,
			fmt.Sprintf("%s: %s has too many calls in progress", messages.CodeOverloaded, node))
	}
	return node, func(err *error) {
		s.calls.release(node)
		if caught := recover(); caught != nil {
			*err = status.Error(codes.Internal, fmt.Sprint(messages.CodeInternal, ": panic: ", caught))
		}
	}, nil
}

// batchWait is the time that a call waits for its next result after one has arrived. The workers
// sign several shares in that time, and the node has not yet called another party.
const batchWait = 20 * time.Millisecond

// submit passes requests to the mailbox and collects the answers. It returns when all are there,
// when none has arrived for batchWait, or when the time of one request is over. It always responds
// before the caller's deadline, because a node treats a silent party as failed. Unfinished work
// continues within its own time, also if the caller has gone: others may have joined.
func (s *server) submit(ctx context.Context, node string, tasks ...*task) []messages.Answer {
	results := make([]result, len(tasks))
	finished := make(chan indexedResult, len(tasks))
	now, timeout := s.clock(), s.timeout
	var submitted asked
	for i, t := range tasks {
		if t.Budget <= 0 {
			results[i].err = messages.NewError(messages.CodeDeadline, "sign share", "no time is left")
			continue
		}
		t.Budget = min(t.Budget, s.timeout)
		timeout = min(timeout, t.Budget)
		t.key.node, t.began, t.until = node, now, now.Add(t.Budget)
		t.ctx = messages.WithRequest(context.WithoutCancel(ctx), t.Request)
		results[i].err = messages.NewError(messages.CodeInWork, "sign share",
			"still in progress: retry")
		t.decided, t.answered, t.journalErr = t.kind.recall(s.settings, t)
		t.waiters = []waiter{{index: i, results: finished}}
		submitted = append(submitted, t)
	}
	s.root.Send(s.pid, submitted)
	limited, cancel := context.WithTimeout(ctx, timeToAnswer(ctx, timeout))
	defer cancel()
	ended := s.collect(limited, results, finished, len(submitted))
	answers := make([]messages.Answer, len(tasks))
	for i, r := range results {
		t := tasks[i]
		if !ended && messages.CodeOf(r.err) == messages.CodeInWork && t.Budget <= timeout {
			r.err = s.outOfTime(t.Request)
		}
		answers[i].Signed = r.signed
		if r.err != nil {
			answers[i].Refused = s.refusal(t.Request, r.err)
		}
	}
	return answers
}

// collect waits for the results of a call. It is false if ctx has ended before.
func (s *server) collect(
	ctx context.Context, results []result, finished <-chan indexedResult, left int,
) bool {
	var enough <-chan time.Time
	for ; left > 0; left-- {
		select {
		case r := <-finished:
			results[r.index] = r.result
		case <-enough:
			return true
		case <-ctx.Done():
			return false
		}
		enough = time.After(batchWait)
	}
	return true
}

// timeToAnswer returns how long a call may take within timeout. It leaves the response time to
// arrive before the caller's deadline.
func timeToAnswer(ctx context.Context, timeout time.Duration) time.Duration {
	if end, ends := ctx.Deadline(); ends {
		return min(timeout, time.Until(end)*7/8)
	}
	return timeout
}

// refusal converts an error for the node. It drops causes, which name the party's own endpoints and
// files; those are in the party's published facts.
func (s *server) refusal(request messages.RequestID, err error) *messages.ShareRefused {
	refused := &messages.ShareRefused{
		Request: request, Party: s.index, Code: messages.CodeOf(err),
		Detail: messages.ReasonOf(messages.CodeOf(err)).Short,
	}
	var gatewayErr *messages.GatewayError
	if errors.As(err, &gatewayErr) {
		outer := *gatewayErr
		outer.Cause = nil
		refused.Detail = outer.Error()
	}
	return refused
}
