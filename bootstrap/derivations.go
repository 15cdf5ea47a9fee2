package bootstrap

import (
	"encoding/binary"
	"fmt"
	"sync/atomic"

	"github.com/dgraph-io/ristretto/v2"

	"kmsgateway/crypto/bls"
	"kmsgateway/crypto/threshold"
	"kmsgateway/crypto/vetkd"
	"kmsgateway/messages"
)

// cacheMemory is the size of all results in bytes, as estimated below: 16,000 hashes, four times as
// many as a node has requests in flight. Results never become invalid.
const cacheMemory = 4 << 20

// Memory of one result in bytes.
const (
	derivedSize      = 512
	hashSize         = 256
	coefficientsSize = 2048 // of a large signer set
)

// Derivations derives keys, hashes identities and computes the coefficients of signer sets. All
// requests of an app use the same derived key. Aggregator and party share it. One cache has all
// results, because an empty one takes memory, too.
type Derivations struct {
	results                       *ristretto.Cache[string, any]
	derived, hashes, coefficients usage
}

// usage counts the results of one kind that were in the cache, and those that were not.
type usage struct{ hits, misses atomic.Uint64 }

func (u *usage) ratio() float64 {
	hits, misses := u.hits.Load(), u.misses.Load()
	return float64(hits) / float64(max(1, hits+misses))
}

// NewDerivations creates an empty cache.
func NewDerivations() (*Derivations, error) {
	results, err := ristretto.NewCache(&ristretto.Config[string, any]{
		// One for each result if all are small. Ristretto recommends 10 times as many, which costs as
		// much memory as the results of a quiet node.
		NumCounters:        cacheMemory / hashSize,
		MaxCost:            cacheMemory,
		BufferItems:        64,
		IgnoreInternalCost: true,
	})
	if err != nil {
		return nil, fmt.Errorf("make cache: %w", err)
	}
	return &Derivations{results: results}, nil
}

// ratios returns functions that return the hit ratio of each kind of result.
func (d *Derivations) ratios() map[string]func() float64 {
	return map[string]func() float64{
		"derived_keys": d.derived.ratio,
		"hashes":       d.hashes.ratio,
		"coefficients": d.coefficients.ratio,
	}
}

// Derive derives the key of a contract for a purpose.
func (d *Derivations) Derive(master [96]byte, purpose vetkd.Purpose, chain messages.ChainID,
	app messages.Address) (vetkd.Derived, error) {
	name := append(make([]byte, 0, 128), master[:]...)
	name = append(name, byte(purpose))
	name = binary.BigEndian.AppendUint64(name, uint64(chain))
	key := string(append(name, app[:]...))
	return cached(d.results, &d.derived, key, derivedSize, func() (vetkd.Derived, error) {
		point, err := bls.ParsePublicKey(master[:])
		if err != nil {
			return vetkd.Derived{}, fmt.Errorf("master key: %w", err)
		}
		appID := vetkd.NewAppID(uint64(chain), app)
		return vetkd.DerivePurpose(point, purpose, appID)
	})
}

// Hash hashes an identity under a derived key.
func (d *Derivations) Hash(key vetkd.Derived, id []byte) (bls.HashPoint, error) {
	return cached(d.results, &d.hashes, key.HashKey(id).String(), hashSize,
		func() (bls.HashPoint, error) { return key.Hash(id) })
}

// Coefficients computes the Lagrange coefficients of a signer set. They depend only on the numbers
// of the shares, so all keys and committees use the same ones.
func (d *Derivations) Coefficients(signers []threshold.Index) (threshold.Coefficients, error) {
	return cached(d.results, &d.coefficients, string(threshold.KeyOf(signers)), coefficientsSize,
		func() (threshold.Coefficients, error) { return threshold.NewCoefficients(signers) })
}

// Close closes the cache.
func (d *Derivations) Close() { d.results.Close() }

// cached returns the cached result with this key and type, or makes it.
func cached[V any](results *ristretto.Cache[string, any], usage *usage, key string, size int64,
	make func() (V, error)) (V, error) {
	found, _ := results.Get(key)
	if value, hit := found.(V); hit {
		usage.hits.Add(1)
		return value, nil
	}
	usage.misses.Add(1)
	value, err := make()
	if err == nil {
		results.Set(key, value, size)
	}
	return value, err
}
