package main

import (
	_ "embed" // for blsFile
	"path/filepath"
)

// blsFile is added to package bls. It has the functions that addShortcuts renames.
//
//go:embed bls.go.txt
var blsFile []byte

// addShortcuts saves computation in the code of a module. Computation takes no virtual time, and
// each function returns what it would return without them.
func (o overlay) addShortcuts(module string) error {
	module, err := filepath.Abs(module)
	if err != nil {
		return err
	}
	edits := []edit{
		// The totals of simulated votes are small.
		{"crypto/tally/search.go", "TableSize  = 1 << 20", "TableSize = 1 << 15"},
		// All hosts read the same key log. No two of them run at once.
		{"crypto/dkg/log.go", "func recoverSigner(", `var signers = map[[2]any]Address{}
			func recoverSigner(digest [32]byte, signature [64]byte) (Address, bool) {
				signer, valid := signers[[2]any{digest, signature}]
				if !valid { signer, valid = real_recoverSigner(digest, signature) }
				if valid { signers[[2]any{digest, signature}] = signer }
				return signer, valid
			}
			func real_recoverSigner(`},
	}
	for file, functions := range map[string][]string{
		"base.go":              {"mulBaseG2"},
		"decode.go":            {"decodeG1", "decodeG2"},
		"multi_scalar.go":      {"sumG1", "sumG2"},
		"point.go":             {"pairBytes"},
		"secret_mul_cgo.go":    {"hashToG1", "secretTimesG1"},
		"secret_mul_purego.go": {"hashToG1", "secretTimesG1"},
		"verify.go":            {"pairingsEqual"},
	} {
		for _, name := range functions {
			edits = append(edits,
				edit{"crypto/bls/" + file, "func " + name + "(", "func real_" + name + "("})
		}
	}
	o[filepath.Join(module, "crypto", "bls", "simulated.go")] = blsFile
	return o.apply(module, edits)
}
