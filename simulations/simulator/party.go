package simulator

import (
	"bytes"
	"context"
	"crypto/ed25519"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"sync"
	"sync/atomic"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/protobuf/proto"

	"kmsgateway/actors"
	"kmsgateway/actors/breaker"
	"kmsgateway/actors/ceremony"
	"kmsgateway/actors/kms"
	"kmsgateway/actors/kms/remote"
	"kmsgateway/actors/party"
	"kmsgateway/actors/party/vault"
	"kmsgateway/crypto/bls"
	"kmsgateway/crypto/dkg"
	"kmsgateway/crypto/threshold"
	"kmsgateway/messages"
	"kmsgateway/messages/wire"
)

// partyFault is a fault of a party's responses. The zero value means no fault.
type partyFault struct {
	Silent bool          // it never responds
	Slow   time.Duration // delay of each response
	Wrong  bool          // its shares are valid points but fail verification
	Epoch  bool          // its shares claim another epoch
	Replay bool          // it returns the response to the previous call
	Half   bool          // it leaves out half of a response
}

// And returns both faults as one.
func (f partyFault) And(g partyFault) partyFault {
	return partyFault{Silent: f.Silent || g.Silent, Slow: f.Slow + g.Slow,
		Wrong: f.Wrong || g.Wrong, Epoch: f.Epoch || g.Epoch, Replay: f.Replay || g.Replay,
		Half: f.Half || g.Half}
}

// Party is a KMS party: a party.Party with its share, behind the simulated network.
type Party struct {
	simulation *simulation
	info       messages.PartyInfo
	host       string
	dir        string // of its vault and journal
	lock       vault.Lock

	identity ed25519.PrivateKey
	faults   faultSet[partyFault]
	skew     atomic.Int64 // nanoseconds that the clock of its next process is ahead

	starting semaphore // held while a process starts or stops
	mu       sync.Mutex
	running  *partyProcess  // guarded by mu; nil while it is down
	previous []*wire.Answer // guarded by mu; the last response, for replays
}

// partyProcess is the party between a start and a stop.
type partyProcess struct {
	process *Process
	party   *party.Party
	server  wire.PartyServer
	vault   *vault.Vault
	member  *ceremony.Member // nil if a dealer has made the key
	log     *keyWatch        // as well
}

// registrar captures the gRPC server of a party, so that the simulated network can call it.
type registrar struct{ server wire.PartyServer }

// RegisterService implements grpc.ServiceRegistrar.
func (r *registrar) RegisterService(_ *grpc.ServiceDesc, implementation any) {
	r.server, _ = implementation.(wire.PartyServer)
}

// newParty makes a party with its identity, its account and, from a dealer, its share.
func newParty(s *simulation, info messages.PartyInfo, share *threshold.KeyShare) (*Party, error) {
	p := &Party{simulation: s, info: info, starting: newSemaphore(), host: info.Endpoints[0],
		dir: filepath.Join(s.dir, info.Endpoints[0])}
	if err := os.MkdirAll(p.dir, 0o700); err != nil {
		return nil, fmt.Errorf("make a party's folder: %w", err)
	}
	seed := make([]byte, ed25519.SeedSize)
	if _, err := s.entropy.Read(seed); err != nil {
		return nil, err
	}
	p.identity = ed25519.NewKeyFromSeed(seed)
	file := filepath.Join(p.dir, "identity")
	if err := vault.NewIdentity(file); err != nil {
		return nil, err
	}
	var err error
	if p.lock, err = vault.IdentityLock(file); err != nil {
		return nil, err
	}
	opened, err := p.openVault(s.entropy)
	if err != nil {
		return nil, err
	}
	defer opened.Close()
	if share == nil {
		p.info.Account, _, err = opened.Account()
		return p, err
	}
	return p, opened.Add(vault.Share{ShareID: s.key.ShareID(), Type: dkg.VetKD,
		Index: uint16(info.Index), Secret: share.Secret})
}

func (p *Party) openVault(entropy io.Reader) (*vault.Vault, error) {
	return vault.Open(vault.Config{Folder: filepath.Join(p.dir, "vault"), Lock: p.lock,
		Rand: entropy})
}

// Start starts a process of the party, unless one runs.
func (p *Party) Start() error {
	defer p.starting.acquire()()
	if p.process() != nil {
		return nil
	}
	s := p.simulation
	opened, err := p.openVault(s.entropy)
	if err != nil {
		return err
	}
	running := &partyProcess{process: s.network.Join(p.host), vault: opened}
	view := s.client(running.process, s.plan.Chain.Parties)
	config := party.Config{Index: p.info.Index, Region: p.info.Region,
		Deployments: []party.Deployment{{Chain: ChainID, Gateway: s.contract.address, Source: view,
			Tallies: view}},
		Vault:   opened,
		Journal: filepath.Join(p.dir, "journal.db"), Identity: p.identity, Deriver: s.derive,
		System: s.system, Publish: s.history.publisher(p.host), Clock: p.clock(), Rand: s.entropy,
		Authorize: func(context.Context) (string, error) { return "node", nil }, AllowBlinded: true}
	if s.plan.Keys.Members == 0 {
		config.Keys = []messages.ServedKey{{Info: s.key}}
	} else if err = p.takePart(running, view); err == nil {
		config.NextEntry = running.member.Next
	}
	if err == nil {
		running.party, err = party.New(config)
	}
	if err != nil {
		running.process.Leave()
		opened.Close()
		return errors.Join(fmt.Errorf("start %s: %w", p.host, err), running.leaveCeremonies())
	}
	s.history.recordKeys(p.host, infosOf(running.party.Keys()))
	var captured registrar
	running.party.Register(&captured)
	running.server = captured.server
	server, process := running.server, running.process
	process.Handle(wire.Party_SignShares_FullMethodName,
		serve(p, process, server.SignShares, p.corruptShares))
	process.Handle(wire.Party_SignOutcomes_FullMethodName,
		serve(p, process, server.SignOutcomes, p.corruptOutcome))
	process.Handle(wire.Party_SignUserShares_FullMethodName,
		serve(p, process, server.SignUserShares, p.corruptUserShares))
	process.Handle(wire.Party_DecryptSum_FullMethodName,
		serve(p, process, server.DecryptSum, p.corruptSum))
	process.Handle(wire.Party_SignTime_FullMethodName,
		serve(p, process, server.SignTime, p.corruptTime))
	process.Handle(wire.Party_SignCanary_FullMethodName,
		serve(p, process, server.SignCanary, p.corruptCanary))
	process.Handle(wire.Party_NextEntry_FullMethodName,
		serve(p, process, server.NextEntry,
			func(*wire.NextEntryRequest, *wire.NextEntryReply, partyFault) {}))
	if running.log != nil {
		running.log.follow(process, s.plan.Chain.period(), func(ctx context.Context) {
			err := running.member.Step(ctx, *s.registered.Load())
			if err != nil && ctx.Err() == nil {
				s.recordError(fmt.Errorf("%s takes part in ceremonies: %w", p.host, err))
			}
		})
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.running = running
	return nil
}

// Stop ends the process at once. The next one continues with its journal.
func (p *Party) Stop() error {
	defer p.starting.acquire()()
	running := p.process()
	if running == nil {
		return nil
	}
	p.mu.Lock()
	p.running = nil
	p.mu.Unlock()
	running.process.Leave()
	ended, cancel := context.WithCancel(context.Background())
	cancel()
	err := errors.Join(running.leaveCeremonies(), running.party.Close(ended))
	running.process.Wait()
	return err
}

func (p *partyProcess) leaveCeremonies() error {
	err := p.log.close()
	if p.member != nil {
		err = errors.Join(err, p.member.Close())
	}
	return err
}

func (p *Party) process() *partyProcess {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.running
}

// serve returns the handler of one kind of call, with the party's faults.
func serve[Request, Reply any](p *Party, process *Process,
	handle func(context.Context, *Request) (*Reply, error),
	corrupt func(*Request, *Reply, partyFault)) Handler {
	return func(_ string, request any, respond func(any, error)) {
		fault := p.faults.now()
		call, _ := request.(*Request)
		if fault.Silent {
			return
		}
		process.Go(func(ctx context.Context) {
			reply, err := handle(ctx, call)
			if err == nil {
				corrupt(call, reply, fault)
			}
			if fault.Slow > 0 {
				select {
				case <-time.After(fault.Slow):
				case <-ctx.Done():
				}
			}
			respond(forgeable{reply, func() {
				if err == nil && !fault.Wrong {
					corrupt(call, reply, partyFault{Wrong: true})
				}
			}}, err)
		})
	}
}

// signBit is the sign of a compressed point, in its first byte.
const signBit = 0x20

// keyIn returns the key in an epoch that the party serves.
func (p *Party) keyIn(epoch messages.KeyEpoch) messages.KeyInfo {
	if running := p.process(); running != nil {
		for _, key := range running.party.Keys() {
			if key.Info.Epoch == epoch {
				return key.Info
			}
		}
	}
	return messages.KeyInfo{}
}

// public returns the key that the real client reads from the party's certificate.
func (p *Party) public() ed25519.PublicKey { return p.identity.Public().(ed25519.PublicKey) }

// falsify applies the party's faults to shares and signs the result with its identity. The shares
// are of the key that keyIn returns for an epoch.
func (p *Party) falsify(
	signed *messages.Signed, fault partyFault, keyIn func(messages.KeyEpoch) messages.KeyInfo,
	about actors.About,
) {
	if signed == nil || !fault.Wrong && !fault.Epoch {
		return
	}
	for i := range signed.Shares {
		share := bytes.Clone(signed.Shares[i]) // the party keeps its answer, to send it again
		signed.Shares[i] = share
		switch {
		case !fault.Wrong:
		case signed.Kind == messages.ShareForReader:
			share[48+96] ^= signBit // of c3
		case signed.Kind == messages.ShareOfSum:
			share[bls.ScalarSize-1] ^= 1 // the response of its proof
		default:
			share[0] ^= signBit
		}
	}
	key := keyIn(signed.Epoch)
	if fault.Epoch {
		signed.Epoch++
	}
	signed.Identity = p.public()
	signed.Signature = actors.AnswerOf(*signed, key, about).Sign(p.identity)
}

func (p *Party) corruptShares(
	call *wire.SignSharesRequest, reply *wire.Answers, fault partyFault,
) {
	answers, err := messages.AnswersFromWire(messages.ShareOfKeys, reply.Answers)
	requests, malformed := messages.SignSharesFromWire(call)
	if err != nil || malformed != nil {
		return
	}
	for i, answer := range answers {
		p.falsify(answer.Signed, fault, p.keyIn,
			actors.About{Gateway: p.simulation.contract.address, Inputs: requests[i].Inputs})
	}
	reply.Answers = messages.AnswersToWire(answers...).Answers
	previous := p.replacePrevious(reply.Answers)
	if fault.Replay && previous != nil {
		reply.Answers = previous
	}
	if fault.Half {
		reply.Answers = reply.Answers[:len(reply.Answers)/2]
	}
}

// replacePrevious stores the answers of a call and returns those of the previous one.
func (p *Party) replacePrevious(answers []*wire.Answer) (previous []*wire.Answer) {
	p.mu.Lock()
	defer p.mu.Unlock()
	previous, p.previous = p.previous, answers
	return previous
}

func (p *Party) corruptOutcome(
	_ *wire.SignOutcomesRequest, reply *wire.SubjectAnswers, fault partyFault,
) {
	answers, err := messages.AnswersFromWire(messages.ShareOfOutcomes, reply.Answers)
	if err != nil || fault.Half {
		reply.Answers = nil
		return
	}
	p.falsify(answers[0].Signed, fault, p.keyIn,
		actors.About{Gateway: p.simulation.contract.address})
	reply.Answers = messages.SubjectAnswersToWire(answers...).Answers
}

func (p *Party) corruptUserShares(
	call *wire.SignUserSharesRequest, reply *wire.Answers, fault partyFault,
) {
	answers, err := messages.AnswersFromWire(messages.ShareForReader, reply.Answers)
	request, malformed := messages.SignUserSharesFromWire(call.GetRequest())
	if err != nil || malformed != nil || fault.Half {
		reply.Answers = nil
		return
	}
	p.falsify(answers[0].Signed, fault, p.keyIn, actors.About{Inputs: request.Inputs,
		Gateway: p.simulation.contract.address, To: request.Permit.TransportKey})
	reply.Answers = messages.AnswersToWire(answers...).Answers
}

func (p *Party) corruptCanary(
	_ *wire.SignCanaryRequest, reply *wire.SignCanaryReply, fault partyFault,
) {
	if fault.Wrong && len(reply.GetShare()) > 0 {
		reply.Share[0] ^= signBit
	}
}

// partyClient implements kms.Client over the simulated network, with the same circuit breaker as
// the real client.
type partyClient struct {
	process *Process
	info    messages.PartyInfo
	breaker *breaker.Breaker
}

// dialer returns the kms.Dial of one node.
func dialer(process *Process, publish messages.Publish) kms.Dial {
	return func(info messages.PartyInfo) (kms.Client, error) {
		return &partyClient{process: process, info: info, breaker: breaker.New(breaker.Config{
			Name: info.Index.String(), Component: messages.ComponentKMS, Party: info.Index,
			Region: info.Region, Calls: kms.MaxCalls, Publish: publish, Clock: time.Now,
			IsAnswer: func(err error) bool {
				return messages.CodeOf(err) == messages.CodeMalformedInput
			}})}, nil
	}
}

// Ask implements kms.Client.
func (c *partyClient) Ask(
	ctx context.Context, requests ...messages.PartyRequest,
) ([]messages.Answer, error) {
	return breaker.Get(ctx, c.breaker, "ask party",
		func(ctx context.Context) ([]messages.Answer, error) {
			answers, err := remote.Ask(ctx, wire.NewPartyClient(c), requests)
			return answers, c.failure(err)
		})
}

// SignCanary implements kms.Client.
func (c *partyClient) SignCanary(ctx context.Context, request messages.SignCanary) (
	messages.CanaryAnswer, error) {
	return breaker.Get(ctx, c.breaker, "sign canary",
		func(ctx context.Context) (messages.CanaryAnswer, error) {
			reply, err := wire.NewPartyClient(c).SignCanary(ctx, messages.SignCanaryToWire(request))
			if err != nil {
				return messages.CanaryAnswer{}, c.failure(err)
			}
			answer, err := messages.CanaryAnswerFromWire(reply)
			return answer, c.failure(err)
		})
}

// Usable implements the optional method of kms.Client.
func (c *partyClient) Usable() bool { return c.breaker.Usable() }

// Invoke implements grpc.ClientConnInterface.
func (c *partyClient) Invoke(
	ctx context.Context, method string, request, reply any, _ ...grpc.CallOption,
) error {
	value, err := c.process.Call(ctx, c.info.Endpoints[0], method, request)
	if err == nil {
		proto.Merge(reply.(proto.Message), value.(proto.Message))
		return nil
	}
	if errors.Is(err, context.DeadlineExceeded) {
		return &messages.GatewayError{Code: messages.CodeDeadline, Op: "call party",
			Party: c.info.Index, Region: c.info.Region, Cause: err}
	}
	return messages.PartyUnreachable(c.info.Index, c.info.Region, err)
}

// NewStream implements grpc.ClientConnInterface. The API has no streams.
func (c *partyClient) NewStream(
	context.Context, *grpc.StreamDesc, string, ...grpc.CallOption,
) (grpc.ClientStream, error) {
	return nil, errors.ErrUnsupported
}

// failure converts the error of a response that cannot be decoded.
func (c *partyClient) failure(err error) error {
	if messages.CodeOf(err) != messages.CodeMalformedInput {
		return err
	}
	return messages.PartyGarbage(c.info.Index, c.info.Region, err.Error())
}
