package timekeys_test

import (
	"context"
	"crypto/sha512"
	"log/slog"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/asynkron/protoactor-go/actor"
	"go.uber.org/goleak"

	"kmsgateway/actors"
	"kmsgateway/actors/timekeys"
	"kmsgateway/messages"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

const (
	chain = messages.ChainID(5)
	final = messages.FirstTime + 30*86_400 // time of the final block
)

var signing, forTallies = messages.KeyID{1}, messages.KeyID{2}

func at(seconds uint64) messages.TimeKey { return messages.TimeKey{Key: signing, Time: seconds} }

// node has the service, and in place of the parties an actor that needs 50 ms for a key.
type node struct {
	*timekeys.Keys
	actors.Router   // only Send is called
	t               *testing.T
	config          timekeys.Config
	master          [96]byte
	attempts, reads atomic.Int64
	reply           func(messages.TimeKey) any // nil for no reply
}

func keyOf(name messages.TimeKey) [48]byte { return sha512.Sum384([]byte(name.String())) }

func inNode(t *testing.T, test func(*node)) {
	synctest.Test(t, func(t *testing.T) {
		system := actor.NewActorSystem(actor.WithLoggerFactory(func(*actor.ActorSystem) *slog.Logger {
			return slog.New(slog.DiscardHandler)
		}))
		defer system.Shutdown()
		n := &node{t: t, reply: func(name messages.TimeKey) any { return messages.Attested{Signature: keyOf(name)} }}
		n.config = timekeys.Config{Path: filepath.Join(t.TempDir(), "times.db"), Chain: chain, Router: n,
			System: system, Clock: time.Now,
			FinalTime: func(context.Context) (uint64, error) { n.reads.Add(1); return final, nil },
			Key: func(id messages.KeyID) (messages.KeyInfo, bool) {
				if id == forTallies {
					return messages.KeyInfo{Kind: messages.TallyKey}, true
				}
				return messages.KeyInfo{Master: n.master}, id == signing
			}}
		n.open()
		defer func() { _ = n.Close() }() // a test may have closed it
		test(n)
	})
}

func (n *node) open() {
	var err error
	if n.Keys, err = timekeys.Open(n.config); err != nil {
		n.t.Fatal(err)
	}
}

// Send implements actors.Router.
func (n *node) Send(_, _ string, message any, sender *actor.PID) {
	n.attempts.Add(1)
	if n.reply != nil {
		reply := n.reply(message.(messages.MakeTimeKey).TimeKey)
		time.AfterFunc(50*time.Millisecond, func() { n.config.System.Root.Send(sender, reply) })
	}
}

// code asks for a key, checks it, and returns the code of the error.
func (n *node) code(name messages.TimeKey) messages.Code {
	key, err := n.Key(n.t.Context(), name)
	if err == nil && key != keyOf(name) {
		n.t.Errorf("%s is another key", name)
	}
	return messages.CodeOf(err)
}

func TestAKeyIsMadeOnce(t *testing.T) {
	inNode(t, func(n *node) {
		var callers sync.WaitGroup
		for range 100 {
			callers.Go(func() {
				if code := n.code(at(final)); code != "" {
					n.t.Error(code)
				}
			})
		}
		callers.Wait()
		if err := n.Close(); err != nil {
			n.t.Fatal(err)
		}
		n.open()
		reads := n.reads.Load()
		if code := n.code(at(final)); code != "" || n.attempts.Load() != 1 || n.reads.Load() != reads {
			n.t.Errorf("after a restart: %q, %d attempts, %d reads", code, n.attempts.Load(), n.reads.Load()-reads)
		}
		n.code(messages.TimeKey{Chain: chain, Key: signing, Time: final})
		n.master[0]++ // the name now belongs to another key
		if n.code(at(final)); n.attempts.Load() != 3 {
			n.t.Errorf("%d attempts for two chains and two master keys", n.attempts.Load())
		}
	})
}

func TestPartiesAreNotAskedForWhatTheyRefuse(t *testing.T) {
	inNode(t, func(n *node) {
		for name, want := range map[messages.TimeKey]messages.Code{
			at(final + 60):              messages.CodeTooEarly,
			at(final - 1):               messages.CodeMalformedInput,
			at(messages.FirstTime - 60): messages.CodeMalformedInput,
			{Chain: chain + 1, Key: signing, Time: final}: messages.CodeMalformedInput,
			{Key: messages.KeyID{9}, Time: final}:         messages.CodeUnknownKey,
			{Key: forTallies, Time: final}:                messages.CodeUnknownKey,
		} {
			if code := n.code(name); code != want {
				n.t.Errorf("%+v: %q, want %s", name, code, want)
			}
		}
		for minute := range uint64(1000) {
			n.code(at(final + 60*(1+minute)))
			<-time.After(time.Millisecond) // virtual time
		}
		if n.attempts.Load() > 0 || n.reads.Load() > 11 {
			n.t.Errorf("%d attempts, %d reads of the chain in a second", n.attempts.Load(), n.reads.Load())
		}
	})
}

// A thousand old minutes a second cause three attempts, and do not delay the newest key.
func TestFloodOfOldMinutes(t *testing.T) {
	inNode(t, func(n *node) {
		var callers sync.WaitGroup
		for minute := range uint64(2000) {
			callers.Go(func() {
				if code := n.code(at(messages.FirstTime + 60*minute)); code != "" && code != messages.CodeOverloaded {
					n.t.Error(code)
				}
			})
			<-time.After(time.Millisecond) // virtual time
		}
		if code := n.code(at(final)); code != "" {
			n.t.Errorf("the newest key: %s", code)
		}
		callers.Wait()
		if attempts := n.attempts.Load(); attempts < 15 || attempts > 17 {
			n.t.Errorf("%d attempts in two seconds, want 10 at once, 3 a second, and the newest", attempts)
		}
	})
}

func TestFailuresAreReportedAndNotKept(t *testing.T) {
	inNode(t, func(n *node) {
		healthy := n.reply
		n.reply = func(messages.TimeKey) any { return messages.NewError(messages.CodePaused, "", "") }
		paused := n.code(at(final))
		n.reply = nil
		silent := n.code(at(final))
		n.reply = healthy
		if again := n.code(at(final)); paused != messages.CodePaused || silent != messages.CodeDeadline || again != "" {
			n.t.Errorf("paused: %s, without a reply: %s, then: %q", paused, silent, again)
		}
		if err := n.Close(); err != nil { // no write succeeds any more
			n.t.Fatal(err)
		}
		code, health := n.code(at(final-60)), n.Health()
		if code != "" || health.Grade != messages.Degraded || !strings.Contains(health.Detail, "not stored") {
			n.t.Errorf("without a disk: %q, %+v", code, health)
		}
	})
}
