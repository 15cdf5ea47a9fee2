package bootstrap_test

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"os/exec"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
)

// The import rules are checked on the source files. `go list` in a child process is invisible to
// the test cache, so that a breach could go unnoticed.

const (
	module     = "kmsgateway/"
	protoactor = "github.com/asynkron/protoactor-go/"
	goEthereum = "github.com/ethereum/go-ethereum"
)

// topLevel is the fixed top of the tree; dot-files are free.
var topLevel = []string{
	"CHANGELOG.md", "LICENSE", "Makefile", "README.md", "actors", "bootstrap", "cluster", "crypto", "findings",
	"go.mod", "go.sum", "messages", "simulations",
}

// levels lists the packages from the top down. A folder belongs to the level of its longest prefix;
// a package imports only packages of its own level and of the levels below.
var levels = [][]string{
	{"simulations"},
	{"bootstrap/gateway", "bootstrap/gateway-dev"},
	{"bootstrap/demo"},
	{"bootstrap/devnet"},
	{"bootstrap/bundle", "bootstrap/doctor", "bootstrap/upgrade"},
	{"bootstrap"},
	{"bootstrap/recovery"},
	{"bootstrap/auditlog", "bootstrap/chainclient", "bootstrap/letters"},
	{"bootstrap/api", "bootstrap/keys", "bootstrap/progress", "bootstrap/telemetry",
		"bootstrap/upgrade/program"},
	{"bootstrap/config", "bootstrap/console", "bootstrap/runbook"},
	{"bootstrap/admin"},
	{"bootstrap/cli", "bootstrap/strictyaml"},
	{"cluster/transport", "cluster/membership", "cluster/actorhost", "cluster/pki"},
	{"actors/ethereum", "actors/kms/remote", "cluster"},
	{"actors", "cluster/ledger", "cluster/ciphertexts", "cluster/sharedcache"},
	{"simulations/invariants"},
	{"messages", "crypto", "bootstrap/devchain"},
}

// subjects are the actor packages that build on each other, from the top down: a party signs with
// keys from ceremonies, and its public log says what, which nodes copy and compare. A party's secrets
// and its write-ahead log are below. Other actor packages share messages only.
var subjects = []string{
	"actors/audit/mirror", "actors/party", "actors/ceremony", "actors/audit",
	"actors/party/vault", "actors/party/wal",
}

// impure lists what crypto must not touch: its randomness is an io.Reader, its time an argument.
var impure = []string{"net", "log", "time", "os", "syscall", "context", "crypto/rand", "math/rand"}

// nameless lists names that say nothing about what is inside.
var nameless = []string{"util", "utils", "common", "helper", "helpers", "misc", "types"}

// source holds what the rules check of one Go file.
type source struct {
	path       string   // slash-separated, relative to the root of the tree
	imports    []string // import paths
	inits      bool     // declares func init()
	goroutines bool     // holds a go statement
}

func (s source) dir() string                  { return path.Dir(s.path) }
func (s source) test() bool                   { return strings.HasSuffix(s.path, "_test.go") }
func (s source) under(folders ...string) bool { return under(s.path, folders...) }

// suite reports whether the file belongs to a shared test suite such as chaintest or kmstest.
func (s source) suite() bool {
	return strings.HasSuffix(s.dir(), "test")
}

// rule is one rule for the source files. forbids checks each import, refuses the file as a whole.
type rule struct {
	name    string
	text    string
	forbids func(file source, imported string) bool
	refuses func(file source) bool
}

var rules = []rule{
	{
		name:    "imports point down",
		text:    "a package imports only its own level and the levels below",
		forbids: pointsUp,
	},
	{
		name: "actor packages apart",
		text: "no actor package imports another; only an adapter may, and never another adapter, " +
			"and a subject those below it",
		forbids: func(file source, imported string) bool {
			from, to := actorPackage(file.dir()), actorPackage(ours(imported))
			above := slices.Index(subjects, from)
			return file.under("actors") && to != "" && from != to && (!adapter(from) || adapter(to)) &&
				(above < 0 || slices.Index(subjects, to) < above)
		},
	},
	{
		name: "actors and cluster apart",
		text: "cluster imports only the root package of actors; actors import no cluster package, " +
			"but test suites may import cluster/ledger/state, and cluster/pki the vault's sealed key files",
		forbids: func(file source, imported string) bool {
			free := file.suite() && ours(imported) == "cluster/ledger/state" ||
				file.under("cluster/pki") && ours(imported) == "actors/party/vault"
			return !free && (file.under("cluster") && actorPackage(ours(imported)) != "" ||
				file.under("actors") && under(ours(imported), "cluster"))
		},
	},
	{
		name: "crypto is pure",
		text: "crypto imports no other package of this module, no clock, log, network, system or randomness, " +
			"and starts no goroutine",
		forbids: func(file source, imported string) bool {
			return file.under("crypto") && (ours(imported) != "" && !under(ours(imported), "crypto") ||
				!file.test() && under(imported, impure...))
		},
		refuses: func(file source) bool {
			return file.under("crypto") && !file.test() && file.goroutines
		},
	},
	{
		name: "messages is the lowest level",
		text: "messages imports no other package of this module; the contracts' tests use real crypto " +
			"and a real chain",
		forbids: func(file source, imported string) bool {
			free := file.test() && file.under("messages/contracts") &&
				under(ours(imported), "crypto", "bootstrap/devchain")
			return file.under("messages") && ours(imported) != "" &&
				!under(ours(imported), "messages") && !free
		},
	},
	{
		name: "contract bindings",
		text: "only actors/ethereum and bootstrap/demo import messages/contracts",
		forbids: func(file source, imported string) bool {
			return under(ours(imported), "messages/contracts") && !file.test() && !file.suite() &&
				!file.under("messages/contracts", "actors/ethereum", "bootstrap/demo")
		},
	},
	{
		name: "go-ethereum",
		text: "only actors/ethereum, messages/contracts, bootstrap/devchain, bootstrap/devnet and " +
			"bootstrap/demo import go-ethereum",
		forbids: func(file source, imported string) bool {
			return under(imported, goEthereum) && !file.test() && !file.suite() &&
				!file.under("messages/contracts", "actors/ethereum", "bootstrap/devchain",
					"bootstrap/devnet", "bootstrap/demo")
		},
	},
	{
		name: "protoactor",
		text: "of protoactor only actor is imported, and remote by cluster/transport/remoting",
		forbids: func(file source, imported string) bool {
			wire := file.under("cluster/transport/remoting") && imported == protoactor+"remote"
			return strings.HasPrefix(imported, protoactor) && imported != protoactor+"actor" && !wire
		},
	},
	{
		name: "testing stays in tests",
		text: "production code does not import testing",
		forbids: func(file source, imported string) bool {
			free := file.test() || file.suite() ||
				file.under("simulations") && !file.under("simulations/invariants")
			return under(imported, "testing") && !free
		},
	},
	{
		name: "no init",
		text: "importing a package has no effect: no func init()",
		refuses: func(file source) bool {
			return file.inits && !file.test() && !strings.HasSuffix(file.path, ".pb.go")
		},
	},
	{
		name: "invariants are pure",
		text: "of this module simulations/invariants imports only messages and crypto",
		forbids: func(file source, imported string) bool {
			return file.under("simulations/invariants") && ours(imported) != "" &&
				!under(ours(imported), "simulations/invariants", "messages", "crypto")
		},
	},
	{
		name: "names have a meaning",
		text: "a name says what is inside (not util, common, helpers, types)",
		refuses: func(file source) bool {
			stem := strings.TrimSuffix(path.Base(file.path), ".go")
			return slices.Contains(nameless, strings.TrimSuffix(stem, "_test")) ||
				slices.Contains(nameless, path.Base(file.dir()))
		},
	},
}

// ours returns the folder of a package of this module, "" for any other package.
func ours(imported string) string {
	folder, found := strings.CutPrefix(imported, module)
	if !found {
		return ""
	}
	return folder
}

// under reports whether name is one of the folders or lies inside one.
func under(name string, folders ...string) bool {
	return slices.ContainsFunc(folders, func(folder string) bool {
		return name == folder || strings.HasPrefix(name, folder+"/")
	})
}

func adapter(name string) bool { return name == "actors/ethereum" || name == "actors/kms/remote" }

// actorPackage returns the package below actors that a folder belongs to, "" for any other folder
// and for actors itself.
func actorPackage(folder string) string {
	for _, inner := range []string{"actors/audit/mirror", "actors/kms/remote", "actors/party/vault",
		"actors/party/wal"} {
		if under(folder, inner) {
			return inner
		}
	}
	parts := strings.Split(folder, "/")
	if len(parts) < 2 || parts[0] != "actors" {
		return ""
	}
	return strings.Join(parts[:2], "/")
}

// levelOf returns the level of a folder, 0 for the top, -1 for a folder in no level.
func levelOf(folder string) int {
	level, longest := -1, ""
	for i, names := range levels {
		for _, name := range names {
			if under(folder, name) && len(name) > len(longest) {
				level, longest = i, name
			}
		}
	}
	return level
}

// pointsUp reports whether an import leads to a higher level, or to a folder in no level.
func pointsUp(file source, imported string) bool {
	return ours(imported) != "" && levelOf(ours(imported)) < levelOf(file.dir())
}

// directions renders the levels for people whose import was refused.
func directions() string {
	text := "a package may import its own level and those below it:"
	for _, names := range levels {
		text += "\n\t" + strings.Join(names, ", ")
	}
	return text
}

// breaches checks every file against every rule and returns the breaches by rule.
func breaches(files []source) map[string][]string {
	broken := map[string][]string{}
	for _, file := range files {
		for _, rule := range rules {
			if rule.refuses != nil && rule.refuses(file) {
				broken[rule.name] = append(broken[rule.name], fmt.Sprintf("%s: %s", file.path, rule.text))
			}
			for _, imported := range file.imports {
				if rule.forbids != nil && rule.forbids(file, imported) {
					broken[rule.name] = append(broken[rule.name],
						fmt.Sprintf("%s imports %s: %s", file.path, imported, rule.text))
				}
			}
		}
	}
	return broken
}

// readTree parses every Go file below root but those in dot-folders, node_modules and testdata.
func readTree(root string) ([]source, error) {
	var files []source
	err := filepath.WalkDir(root, func(name string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		base := entry.Name()
		if entry.IsDir() {
			if name != root && (base[0] == '.' || base == "node_modules" || base == "testdata") {
				return filepath.SkipDir
			}
			return nil
		}
		if filepath.Ext(base) != ".go" {
			return nil
		}
		relative, err := filepath.Rel(root, name)
		if err != nil {
			return err
		}
		file, err := readSource(name, filepath.ToSlash(relative))
		files = append(files, file)
		return err
	})
	return files, err
}

func readSource(name, relative string) (source, error) {
	parsed, err := parser.ParseFile(token.NewFileSet(), name, nil, parser.SkipObjectResolution)
	if err != nil {
		return source{}, err
	}
	file := source{path: relative}
	for _, spec := range parsed.Imports {
		imported, err := strconv.Unquote(spec.Path.Value)
		if err != nil {
			return source{}, err
		}
		file.imports = append(file.imports, imported)
	}
	ast.Inspect(parsed, func(node ast.Node) bool {
		switch node := node.(type) {
		case *ast.GoStmt:
			file.goroutines = true
		case *ast.FuncDecl:
			file.inits = file.inits || node.Recv == nil && node.Name.Name == "init"
		}
		return true
	})
	return file, nil
}

// misplaced compares the visible names at the top of a tree with the fixed list.
func misplaced(names []string) (missing, extra []string) {
	for _, name := range topLevel {
		if !slices.Contains(names, name) {
			missing = append(missing, name)
		}
	}
	for _, name := range names {
		if name[0] != '.' && !slices.Contains(topLevel, name) {
			extra = append(extra, name)
		}
	}
	return missing, extra
}

func TestTopLevelIsFixed(t *testing.T) {
	var names []string
	for _, name := range listed(t, "..") {
		top, _, _ := strings.Cut(name, "/")
		if !slices.Contains(names, top) {
			names = append(names, top)
		}
	}
	missing, extra := misplaced(names)
	if len(missing)+len(extra) > 0 {
		t.Errorf("top level: missing %v, unexpected %v", missing, extra)
	}
}

func TestFoldersAreSeenAtAGlance(t *testing.T) {
	const most = 15 // Go files without tests
	for _, folder := range []string{"bootstrap", "cluster"} {
		var files []string
		for _, name := range listed(t, "..") {
			if path.Dir(name) == folder && path.Ext(name) == ".go" && !strings.HasSuffix(name, "_test.go") {
				files = append(files, path.Base(name))
			}
		}
		if len(files) == 0 || len(files) > most {
			t.Errorf("%s has %d files, want 1 to %d: move some to a package of their own", folder, len(files), most)
		}
	}
}

func TestImportRules(t *testing.T) {
	files, err := readTree("..")
	if err != nil {
		t.Fatal(err)
	}
	t.Run("small programs", areSmall)
	broken := breaches(files)
	for _, rule := range rules {
		t.Run(rule.name, func(t *testing.T) {
			for _, breach := range broken[rule.name] {
				t.Error(breach)
			}
			if t.Failed() && rule.name == "imports point down" {
				t.Log(directions())
			}
		})
	}
}

// areSmall checks that the program of nodes and parties has nothing of a development chain, which
// would double its memory, and that gateway-dev has no whole node of go-ethereum, which takes minutes
// to compile. Its caller reads all sources, so the test cache notices each change.
func areSmall(t *testing.T) {
	node := []string{goEthereum + "/node", "github.com/cockroachdb/pebble", "github.com/syndtr/goleveldb"}
	for program, avoided := range map[string][]string{
		"gateway-dev": node, "gateway": append(node, goEthereum+"/eth", goEthereum+"/core/vm")} {
		output, err := exec.Command("go", "list", "-deps", "./"+program).Output()
		if err != nil {
			t.Fatal(err)
		}
		for _, name := range strings.Fields(string(output)) {
			if under(name, avoided...) {
				t.Errorf("%s contains %s", program, name)
			}
		}
	}
}
