// Command overlay builds the deterministic simulator. It edits copies of a few files of the
// installed Go, and has the compiler read these in place of the originals. Each edit must fit
// exactly once, so a Go in which one of these places has changed is refused.
//
//	go run ./simulations/overlay [-attacks FOLDER] -- ARGUMENTS OF GO BUILD
//
// The program gets the build tag replay. simulations/DESIGN.md explains the edits.
package main

import (
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

func main() {
	attacks := flag.String("attacks", "", "folder with the Go files of your own attacks")
	flag.Parse()
	files := overlay{}
	err := errors.Join(files.addShortcuts("."), files.addAttacks(".", *attacks))
	if err == nil {
		err = build(files, flag.Args()...)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "overlay:", err)
		os.Exit(1)
	}
}

// addAttacks puts the Go files of a folder in place of package own of a module. "" has no effect.
func (o overlay) addAttacks(module, folder string) error {
	if folder == "" {
		return nil
	}
	own, err := filepath.Abs(filepath.Join(module, "simulations", "attacks", "own"))
	if err != nil {
		return err
	}
	o[filepath.Join(own, "own.go")] = []byte("package own\n")
	paths, _ := filepath.Glob(filepath.Join(folder, "*.go"))
	if len(paths) == 0 {
		return fmt.Errorf("-attacks: %s has no Go files", folder)
	}
	for _, path := range paths {
		text, err := os.ReadFile(path)
		if err != nil {
			return fmt.Errorf("-attacks: %w", err)
		}
		// The compiler's errors name the original.
		original, _ := filepath.Abs(path)
		o[filepath.Join(own, filepath.Base(path))] = fmt.Appendf(nil, "//line %s:1\n%s", original, text)
	}
	return nil
}

// build runs `go build` with these files and the deterministic runtime.
func build(files overlay, arguments ...string) (err error) {
	env, err := exec.Command("go", "env", "GOVERSION", "GOROOT").Output()
	if err != nil {
		return fmt.Errorf("find Go: %w", err)
	}
	version, installed, _ := strings.Cut(strings.TrimSpace(string(env)), "\n")
	dir, err := os.MkdirTemp("", "gateway-overlay-")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(dir)) }()

	// A Go that GOTOOLCHAIN has fetched is in the module cache, where overlays are forbidden.
	root := filepath.Join(dir, "go")
	if err := os.Symlink(installed, root); err != nil {
		return err
	}
	files[filepath.Join(root, "src", "runtime", "replay.go")] = replayFile
	if err := files.apply(filepath.Join(root, "src"), runtimeEdits()); err != nil {
		return fmt.Errorf("%s does not fit: %w; `make sim-bin REPLAY=no` builds a simulator whose "+
			"runs do not repeat exactly", version, err)
	}
	list, err := files.write(dir)
	if err != nil {
		return err
	}
	// Without -trimpath the name of the link would be in the keys of the build cache.
	compile := exec.Command(filepath.Join(root, "bin", "go"),
		append([]string{"build", "-trimpath", "-tags", "replay", "-overlay", list}, arguments...)...)
	compile.Env = append(os.Environ(), "GOROOT="+root, "GOTOOLCHAIN=local")
	compile.Stdout, compile.Stderr = os.Stdout, os.Stderr
	return compile.Run()
}
