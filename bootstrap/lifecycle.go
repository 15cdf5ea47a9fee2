package bootstrap

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"sync"
	"time"

	sdktrace "go.opentelemetry.io/otel/sdk/trace"

	"kmsgateway/messages"
)

// Env is the environment of a process. Tests and the simulator replace it.
type Env struct {
	Clock messages.Clock
	Rand  io.Reader              // cryptographic, safe for concurrent use
	Log   io.Writer              // receives the structured log
	Relay messages.Publish       // receives every fact last; may be nil
	Spans sdktrace.SpanProcessor // receives every span; may be nil

	// Queued is called when shares wait to be signed or combined. It may be nil.
	Queued  func()
	Version string // of this program, for status and metrics
}

// part is a part of a process. start and stop may each be nil.
type part struct {
	name  string
	start func(context.Context) error
	stop  func(context.Context) error
}

// lifecycle records the started parts of a process, to stop them in reverse.
type lifecycle struct{ started []part }

// start starts the parts in order. If one fails, it stops those before it.
func (l *lifecycle) start(ctx context.Context, parts []part) error {
	for _, next := range parts {
		if next.start != nil {
			if err := next.start(ctx); err != nil {
				err = fmt.Errorf("start %s: %w", next.name, err)
				stopping, cancel := context.WithTimeout(context.WithoutCancel(ctx), DrainTime)
				defer cancel()
				return errors.Join(err, l.stop(stopping))
			}
		}
		l.started = append(l.started, next)
	}
	return nil
}

// stop stops the started parts in reverse and returns all errors.
func (l *lifecycle) stop(ctx context.Context) error {
	var failures []error
	for _, last := range slices.Backward(l.started) {
		if last.stop == nil {
			continue
		}
		if err := last.stop(ctx); err != nil {
			failures = append(failures, fmt.Errorf("stop %s: %w", last.name, err))
		}
	}
	l.started = nil
	return errors.Join(failures...)
}

// failure records why a process cannot continue.
type failure struct {
	failed chan struct{} // closed by fail
	cause  error         // set before failed is closed
	once   sync.Once
}

func newFailure() *failure { return &failure{failed: make(chan struct{})} }

// fail ends the process. Only the first cause is kept.
func (f *failure) fail(cause error) {
	f.once.Do(func() {
		f.cause = cause
		close(f.failed)
	})
}

// Failed is closed when the process cannot continue and must be stopped. Err returns the reason.
func (f *failure) Failed() <-chan struct{} { return f.failed }

// Err returns why the process cannot continue, nil while it can.
func (f *failure) Err() error {
	select {
	case <-f.failed:
		return f.cause
	default:
		return nil
	}
}

// DrainTime bounds a graceful stop. After it, remaining work is cancelled.
const DrainTime = 20 * time.Second
