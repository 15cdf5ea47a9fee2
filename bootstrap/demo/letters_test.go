//go:build npm

package demo

import (
	"fmt"
	"os"
	"os/exec"
	"strings"
	"testing"
	"time"

	"kmsgateway/bootstrap/console/page/pagetest"
	"kmsgateway/bootstrap/devnet"
)

// checkLetters writes letters with the command, the npm package and the demo's page, and moves the
// chain's time on. Each program opens the letter of the other one, at another node.
func checkLetters(t *testing.T, n *inProcessNetwork) {
	const message = "Dear me, is it still raining?\n"
	first, second := "http://"+n.node.Addr(), "http://"+n.others[0].Addr()
	run := func(input, program string, args ...string) (string, int) {
		command := exec.CommandContext(t.Context(), program, args...)
		command.Dir, command.Stdin = contractsFolder, strings.NewReader(input)
		command.Env = append(os.Environ(), "GATEWAY_URL="+second, fmt.Sprintf("MASTER_PUBLIC_KEY=%x", n.key.Master))
		out, _ := command.CombinedOutput() // the status tells
		return string(out), command.ProcessState.ExitCode()
	}
	gateway := builtProgram(t)
	soon := time.Now().Add(10 * time.Minute).UTC().Truncate(time.Minute).Format(time.RFC3339)
	typed, _ := run(message, gateway, "encrypt", "--until", "10m", "--node", first)
	scripted, _ := run(message, "node", "examples/letter.mjs", "write", soon)
	byCommand := func() (string, int) { return run(scripted, gateway, "decrypt", "--letter", "-", "--node", first) }
	byScript := func() (string, int) { return run(typed, "node", "examples/letter.mjs", "open") }
	if out, status := byCommand(); status != 75 || !strings.Contains(out, "TOO_EARLY") {
		t.Fatalf("before its time, the letter %s gives exit status %d: %s", scripted, status, out)
	}
	if out, _ := byScript(); !strings.HasPrefix(out, "TOO_EARLY") {
		t.Fatalf("before its time, the letter %s gives: %s", typed, out)
	}
	opensInPage := sealInPage(t, n)
	if err := n.chain.AdvanceTime(12 * time.Minute); err != nil {
		t.Fatal(err)
	}
	for _, open := range []func() (string, int){byCommand, byScript} {
		var out string
		err := devnet.WaitFor(t.Context(), time.Second, func() bool {
			out, _ = open()
			return !strings.Contains(out, "TOO_EARLY") // until the block is final
		})
		if out != message {
			t.Errorf("at its time: %q, %v", out, err)
		}
	}
	opensInPage()
	// By the clocks of their machines the parties were ten minutes early, and their logs show it.
	var out string
	verify := []string{"audit", "verify", t.TempDir(), "--save", "--node", first, "--rpc", n.chain.URL(),
		"--finality", devnet.Finality}
	err := devnet.WaitFor(t.Context(), time.Second, func() bool {
		var status int
		out, status = run("", gateway, verify...)
		return status != 0 // until the node has the leaves
	})
	if !strings.Contains(out, "FALSE     party-") || !strings.Contains(out, "for letters early: its own clock had") {
		t.Errorf("the logs: %s, %v", out, err)
	}
}

// sealInPage writes a letter in the demo's page. The result waits until the page shows it.
func sealInPage(t *testing.T, n *inProcessNetwork) (opens func()) {
	if !pagetest.HasChromium() {
		return func() {} // make test says that it is missing
	}
	const message = "Dear <b>me</b>, in Zürich"
	page, stop, err := serveLetters(t.Context(), n.node.Addr())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(stop)
	b := pagetest.Open(t)
	b.Show(page, 320, "dark")
	seal := func(until string) {
		b.Follow("until.value = " + quoted(until) + "; document.querySelector('button').click()")
	}
	b.Eval("message.value = " + quoted(message))
	seal("2020-01-01")
	b.AwaitText("has passed")
	b.Check("the form")
	seal("10m") // the message is still there
	b.Eval("clearTimeout(again)")
	b.AwaitText("Sealed until")
	return func() {
		b.Follow("location.reload()") // as it does every ten seconds
		b.AwaitText(message)
		b.Check("an open letter")
	}
}
