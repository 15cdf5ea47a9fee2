package bootstrap_test

import (
	"errors"
	"fmt"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// pages are the documents whose command blocks are run, from the root of the tree.
var pages = []string{"README.md", "messages/contracts/README.md", operating, "simulations/README.md",
	"simulations/POLICIES.md", "simulations/ATTACKS.md", "bootstrap/CERTIFICATES.md", secretsPage, chainsPage, "bootstrap/packages/chart/README.md"}

// tutorial has the pages for authors of dApps: each continues the one before, in the same project.
var tutorial = []string{"messages/contracts/README.md", "messages/contracts/docs/recipes.md",
	"messages/contracts/docs/alarms.md", "messages/contracts/docs/votes.md", "messages/contracts/docs/letters.md"}

const (
	operating   = "bootstrap/OPERATING.md" // has the operator's tutorial
	secretsPage = "bootstrap/SECRETS.md"   // has the steps for a token
	chainsPage  = "bootstrap/CHAINS.md"    // has the table of tested chains
)

// A comment on the line above the fence says where a block runs:
//
//	<!-- run: clone -->     in a new clone of the committed tree
//	<!-- run: empty -->     in the directory of the dApp tutorial, which is empty at first; a clone
//	                        named kmsgateway is beside it, as ../kmsgateway
//	<!-- run: operator -->  in the shell of the operator's tutorial, in a clone; all these blocks
//	                        share one shell, and their background processes keep running
//	<!-- run: token -->     in that shell too, when the cluster is up; only by `make services`
//	<!-- run: debian -->    in a new Debian; only by `make installs`
//	<!-- run: kubernetes --> with the Helm chart; only by `make installs`
//	<!-- run: none -->      not at all; only for `make check`, which runs this test
//	<!-- file: NAME -->     not commands: the block is written to NAME in the dApp tutorial's directory

const (
	runClone    = "clone"
	runEmpty    = "empty"
	runOperator = "operator"
	runToken    = "token"
	runDebian   = "debian"
	runCluster  = "kubernetes"
	runNone     = "none"
	runFile     = "file"
)

// block is one fenced block of a page to run or to save.
type block struct {
	line int    // of the opening fence, from 1
	run  string // one of the run constants
	file string // where runFile writes the text
	text string // commands, or the file's content
}

var (
	marker  = regexp.MustCompile(`^<!-- (run|file): (\S+) -->$`)
	closing = regexp.MustCompile("^```+\\s*$")
	shells  = []string{"sh", "bash", "shell", "console"}
)

// blocksOf returns every marked block of a page.
func blocksOf(page string) ([]block, error) {
	text, err := os.ReadFile(filepath.Join("..", page))
	if err != nil {
		return nil, err
	}
	found, err := blocks(string(text))
	if err != nil {
		return nil, fmt.Errorf("%s: %w", page, err)
	}
	return found, nil
}

// blocks returns every marked block. A command block without a marker is an error.
func blocks(markdown string) ([]block, error) {
	var found []block
	lines := strings.Split(markdown, "\n")
	for i := 0; i < len(lines); i++ {
		language, fenced := strings.CutPrefix(lines[i], "```")
		if !fenced && strings.HasPrefix(strings.TrimSpace(lines[i]), "```") {
			return nil, fmt.Errorf("line %d: an indented block would not be run", i+1)
		}
		if !fenced {
			continue
		}
		end := i + 1 + slices.IndexFunc(lines[i+1:], closing.MatchString)
		if end == i {
			return nil, fmt.Errorf("line %d: the block never ends", i+1)
		}
		mark := []string(nil)
		if i > 0 {
			mark = marker.FindStringSubmatch(strings.TrimSpace(lines[i-1]))
		}
		one, err := newBlock(strings.TrimSpace(language), mark, lines[i+1:end])
		if err != nil {
			return nil, fmt.Errorf("line %d: %w", i+1, err)
		}
		if one.run != "" {
			one.line = i + 1
			found = append(found, one)
		}
		i = end
	}
	return found, nil
}

// newBlock parses one block. Its run is "" if there is nothing to run or write.
func newBlock(language string, mark, lines []string) (block, error) {
	text := strings.Join(lines, "\n") + "\n"
	isShell := slices.Contains(shells, language)
	switch {
	case mark == nil && isShell:
		return block{}, errors.New("the command block has no marker: " + lines[0])
	case mark == nil:
		return block{}, nil
	case mark[1] == "file" && !filepath.IsLocal(mark[2]):
		return block{}, fmt.Errorf("file %s leaves the directory", mark[2])
	case mark[1] == "file":
		return block{run: runFile, file: mark[2], text: text}, nil
	case !isShell:
		return block{}, fmt.Errorf("a block of %q cannot be run", language)
	case !slices.Contains([]string{runClone, runEmpty, runOperator, runToken, runDebian,
		runCluster, runNone}, mark[2]):
		return block{}, fmt.Errorf("unknown place %q", mark[2])
	case mark[2] == runNone && !strings.Contains(text, "make check"):
		return block{}, errors.New("only make check may stay unrun")
	}
	if language == "console" {
		text = typed(lines)
	}
	return block{run: mark[2], text: text}, nil
}

// typed returns the commands of a console transcript.
func typed(lines []string) string {
	var commands strings.Builder
	for _, line := range lines {
		if command, found := strings.CutPrefix(line, "$ "); found {
			commands.WriteString(command + "\n")
		}
	}
	return commands.String()
}

// terminal joins the operator's blocks into one script. It prints the line of each block, so that a
// failure shows which block it was.
func terminal(found []block) string {
	var script strings.Builder
	for _, block := range found {
		if block.run == runOperator {
			fmt.Fprintf(&script, "echo '== line %d' >&2\n%s", block.line, block.text)
		}
	}
	return script.String()
}

func TestOperatorBlocksShareATerminal(t *testing.T) {
	markdown := strings.Join([]string{"<!-- run: operator -->", "```sh", "a=1 &", "```",
		"<!-- run: clone -->", "```sh", "ls", "```", "<!-- run: operator -->", "```sh", "wait", "```"}, "\n")
	found, err := blocks(markdown)
	want := "echo '== line 2' >&2\na=1 &\necho '== line 10' >&2\nwait\n"
	if got := terminal(found); err != nil || got != want {
		t.Errorf("the terminal is %q, %v", got, err)
	}
}

func TestReadmeBlocksAreFound(t *testing.T) {
	markdown := strings.Join([]string{
		"# Title", "<!-- run: clone -->", "```sh", "make demo", "make test", "```",
		"<!-- file: src/A.sol -->", "```solidity", "contract A {}", "```",
		"```text", "a drawing", "```",
		"<!-- run: empty -->", "```console", "$ forge build", "Compiling...", "$ ls", "```",
		"<!-- run: none -->", "```sh", "make check", "```",
	}, "\n")
	want := []block{
		{line: 3, run: runClone, text: "make demo\nmake test\n"},
		{line: 8, run: runFile, file: "src/A.sol", text: "contract A {}\n"},
		{line: 15, run: runEmpty, text: "forge build\nls\n"},
		{line: 21, run: runNone, text: "make check\n"},
	}
	got, err := blocks(markdown)
	if err != nil || !slices.Equal(got, want) {
		t.Errorf("blocks are %+v, %v; want %+v", got, err, want)
	}
}

func TestReadmeBlocksAreRefused(t *testing.T) {
	rows := []struct{ name, markdown, want string }{
		{"no marker", "text\n```sh\nmake demo\n```", "line 2: the command block has no marker: make demo"},
		{"no marker on the first line", "```bash\nls\n```", "line 1: the command block has no marker: ls"},
		{"marker not adjacent", "<!-- run: clone -->\n\n```sh\nls\n```", "no marker"},
		{"unrun without reason", "<!-- run: none -->\n```sh\nmake demo\n```", "only make check"},
		{"unknown place", "<!-- run: nowhere -->\n```sh\nls\n```", "unknown place"},
		{"not commands", "<!-- run: clone -->\n```go\nx\n```", "cannot be run"},
		{"file outside", "<!-- file: ../x -->\n```go\nx\n```", "leaves the directory"},
		{"indented", "1. do\n   ```sh\n   ls\n   ```", "line 2: an indented block"},
		{"endless", "```text\nx", "never ends"},
	}
	for _, row := range rows {
		t.Run(row.name, func(t *testing.T) {
			got, err := blocks(row.markdown)
			if err == nil || !strings.Contains(err.Error(), row.want) {
				t.Errorf("blocks are %+v, %v; want an error with %q", got, err, row.want)
			}
		})
	}
}

// Limits of lines, so that everybody reads all of README, and a page has one subject.
const (
	maxReadme = 180
	maxDesign = 200
)

var (
	link    = regexp.MustCompile(`\]\(([^)\s]*)\)`)
	heading = regexp.MustCompile(`(?m)^#+ (.*)$`)
	inWords = regexp.MustCompile(`[^\w\s-]`)
)

func TestPagesHaveMarkedBlocks(t *testing.T) {
	for _, page := range slices.Concat(pages, tutorial) {
		if _, err := blocksOf(page); err != nil {
			t.Error(err)
		}
	}
}

func TestPagesAreShort(t *testing.T) {
	limits := map[string]int{"README.md": maxReadme}
	for _, name := range markdownFiles(t) {
		if path.Base(name) == "DESIGN.md" {
			limits[name] = maxDesign
		}
	}
	for name, limit := range limits {
		if lines := strings.Count(readText(t, filepath.Join("..", name)), "\n"); lines > limit {
			t.Errorf("%s has %d lines; want at most %d", name, lines, limit)
		}
	}
}

// TestLinksLeadSomewhere follows all links between the tree's documents.
func TestLinksLeadSomewhere(t *testing.T) {
	for _, name := range markdownFiles(t) {
		for _, found := range link.FindAllStringSubmatch(readText(t, filepath.Join("..", name)), -1) {
			target, anchor, _ := strings.Cut(found[1], "#")
			if strings.Contains(target, "://") {
				continue
			}
			file := name
			if target != "" {
				file = path.Join(path.Dir(name), target)
			}
			if _, err := os.Stat(filepath.Join("..", file)); err != nil {
				t.Errorf("%s: %v", name, err)
			} else if anchor != "" && !slices.Contains(anchorsOf(readText(t, filepath.Join("..", file))), anchor) {
				t.Errorf("%s: %s has no heading %s", name, file, anchor)
			}
		}
	}
}

// TestReadmeShowsTestedCode compares README's example with the tutorial, whose commands compile it.
func TestReadmeShowsTestedCode(t *testing.T) {
	_, rest, found := strings.Cut(readText(t, "../README.md"), "```solidity\n")
	example, _, _ := strings.Cut(rest, "```")
	tutorial := strings.Fields(readText(t, "../messages/contracts/README.md"))
	for line := range strings.Lines(example) {
		if !strings.Contains(strings.Join(tutorial, " "), strings.Join(strings.Fields(line), " ")) {
			t.Errorf("the tutorial lacks the line %s", line)
		}
	}
	if !found {
		t.Error("README shows no contract")
	}
}

// TestReviewNamesTests checks that the tests exist which pages name, and that each command of the page
// for cryptographers selects some in the packages that it names. make check runs all of them.
func TestReviewNamesTests(t *testing.T) {
	tests, all := map[string]string{}, "" // by folder
	for _, name := range listed(t, "..") {
		if strings.HasSuffix(name, "_test.go") || strings.HasSuffix(name, ".t.sol") {
			found := strings.Join(testFunction.FindAllString(readText(t, filepath.Join("..", name)), -1), " ")
			tests[path.Dir(name)] += " " + found
			all += " " + found
		}
	}
	for _, page := range markdownFiles(t) {
		for _, named := range testName.FindAllStringSubmatch(readText(t, filepath.Join("..", page)), -1) {
			if !strings.Contains(all+" ", " "+named[1]+" ") {
				t.Errorf("%s: there is no %s", page, named[1])
			}
		}
	}
	commands := goTest.FindAllStringSubmatch(readText(t, "../crypto/REVIEW.md"), -1)
	for _, command := range commands {
		selected := ""
		for _, folder := range strings.Fields(command[2]) {
			root, below := strings.CutSuffix(strings.TrimPrefix(folder, "./"), "/...")
			for name, found := range tests {
				if name == root || below && strings.HasPrefix(name, root+"/") {
					selected += found
				}
			}
		}
		for _, part := range strings.Split(command[1], "|") {
			if !strings.Contains(selected, part) {
				t.Errorf("%s: no test is called %s", command[0], part)
			}
		}
	}
	if len(commands) < 5 {
		t.Errorf("the page has %d commands", len(commands))
	}
}

var (
	testFunction = regexp.MustCompile(`\bfunc Test\w+|\bfunction test_\w+`)
	testName     = regexp.MustCompile("`((?:Test|test_)\\w+)`")
	goTest       = regexp.MustCompile(`(?m)^go test .*-run '?([^ ']+)'? (.*)$`)
)

func markdownFiles(t *testing.T) []string {
	t.Helper()
	return slices.DeleteFunc(listed(t, ".."), func(name string) bool {
		return path.Ext(name) != ".md" && path.Base(name) != "llms.txt"
	})
}

// anchorsOf returns the anchors that a page's headings get where it is shown.
func anchorsOf(page string) (anchors []string) {
	for _, found := range heading.FindAllStringSubmatch(page, -1) {
		words := inWords.ReplaceAllString(strings.ToLower(found[1]), "")
		anchors = append(anchors, strings.ReplaceAll(strings.TrimSpace(words), " ", "-"))
	}
	return anchors
}
