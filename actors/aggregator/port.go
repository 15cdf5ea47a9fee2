package aggregator

import (
	"io"

	"kmsgateway/crypto/bls"
	"kmsgateway/crypto/threshold"
	"kmsgateway/crypto/vetkd"
	"kmsgateway/messages"
)

// Deriver computes values that depend only on public data and can be cached. It is safe for
// concurrent use.
type Deriver interface {
	// Derive returns the key of a contract for a purpose. The error means that master is not a valid
	// key.
	Derive(
		master [96]byte, purpose vetkd.Purpose, chain messages.ChainID, app messages.Address,
	) (vetkd.Derived, error)
	// Hash returns H(dpk, id).
	Hash(d vetkd.Derived, id []byte) (bls.HashPoint, error)
	// Coefficients returns the Lagrange coefficients at zero of the shares with these numbers.
	Coefficients(signers []threshold.Index) (threshold.Coefficients, error)
}

// Config configures an Aggregator. All fields but Workers and Queued are required.
type Config struct {
	Derive  Deriver
	Gateway messages.Address // the gateway contract, which attestations are bound to
	Workers int              // number of goroutines; GOMAXPROCS if 0
	Queued  func()           // called while longQueue requests wait; it must not block
	Publish messages.Publish
	Clock   messages.Clock
	Rand    io.Reader // cryptographically secure and safe for concurrent use
}

func (c Config) validate() error {
	for _, needed := range []struct {
		key     string
		missing bool
	}{
		{"aggregator.derive", c.Derive == nil},
		{"aggregator.gateway", c.Gateway == messages.Address{}},
		{"aggregator.publish", c.Publish == nil},
		{"aggregator.clock", c.Clock == nil},
		{"aggregator.rand", c.Rand == nil},
	} {
		if needed.missing {
			return messages.BadConfig(needed.key, "is missing")
		}
	}
	if c.Workers < 0 || c.Workers > maxWorkers {
		return messages.BadConfig("aggregator.workers", "is not a number of cores")
	}
	return nil
}
