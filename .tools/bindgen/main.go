// Command bindgen writes the Go bindings of messages/contracts from the committed artefacts
// (abi and bytecode, written by messages/contracts/build.js). Run it from the module's root:
//
//	go run .tools/bindgen/main.go            writes messages/contracts/bindings.go
//
// It calls abigen as a library: the command of that name pulls in most of a node's dependencies.
package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"

	"github.com/ethereum/go-ethereum/accounts/abi/abigen"
)

const (
	folder      = "messages/contracts"
	packageName = "contracts"
)

// artefact is one file of messages/contracts/artifacts.
type artefact struct {
	ABI      json.RawMessage `json:"abi"`
	Bytecode string          `json:"bytecode"`
}

func main() {
	if err := run(); err != nil {
		fmt.Fprintln(os.Stderr, "bindgen:", err)
		os.Exit(1)
	}
}

func run() error {
	generated, err := generate(filepath.Join(folder, "artifacts"))
	if err != nil {
		return err
	}
	target := filepath.Join(folder, "bindings.go")
	if committed, _ := os.ReadFile(target); bytes.Equal(committed, generated) {
		return nil // and write nothing: others may read it now
	}
	return os.WriteFile(target, generated, 0o644)
}

// generate binds every artefact of the folder, in the order of their names.
func generate(artifacts string) ([]byte, error) {
	paths, err := filepath.Glob(filepath.Join(artifacts, "*.json"))
	if err != nil {
		return nil, err
	}
	if len(paths) == 0 {
		return nil, fmt.Errorf("no artefacts in %s", artifacts)
	}
	var names, abis, bytecodes []string
	for _, path := range paths {
		content, err := os.ReadFile(path)
		if err != nil {
			return nil, err
		}
		var read artefact
		if err := json.Unmarshal(content, &read); err != nil {
			return nil, fmt.Errorf("read %s: %w", path, err)
		}
		var compact bytes.Buffer
		if err := json.Compact(&compact, read.ABI); err != nil {
			return nil, fmt.Errorf("read %s: %w", path, err)
		}
		names = append(names, strings.TrimSuffix(filepath.Base(path), ".json"))
		abis = append(abis, compact.String())
		bytecodes = append(bytecodes, read.Bytecode)
	}
	code, err := abigen.BindV2(names, abis, bytecodes, packageName, nil, nil)
	return []byte(withoutRepeatedOutputs(code)), err
}

// outputType matches the struct for the results of a function, with its comment.
var outputType = regexp.MustCompile(`(?m)^(//.*\n)+type \w+Output struct \{\n(\t.*\n)+\}\n\n`)

// withoutRepeatedOutputs keeps the first of equal structs. abigen names them after the function
// alone, so two contracts that inherit one function get the same declaration twice.
func withoutRepeatedOutputs(code string) string {
	seen := map[string]bool{}
	return outputType.ReplaceAllStringFunc(code, func(declaration string) string {
		if seen[declaration] {
			return ""
		}
		seen[declaration] = true
		return declaration
	})
}
