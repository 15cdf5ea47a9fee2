// Package pagetest opens pages in Chromium, for tests. Only loopback is reachable from there.
package pagetest

import (
	"bufio"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/gorilla/websocket"
)

// callTime bounds each call, and with it what a test waits for in a page.
const callTime = 2 * time.Minute

// HasChromium reports whether pages can be opened. In CI they always are. Elsewhere, the Makefile
// says that they are not.
func HasChromium() bool {
	_, err := exec.LookPath("chromium")
	return err == nil || os.Getenv("CI") != ""
}

// Browser is a window of Chromium, controlled by the DevTools protocol. Its methods end the test if
// they fail.
type Browser struct {
	t       *testing.T
	conn    *websocket.Conn
	session string
	calls   int
}

// Open starts Chromium with an empty page. It ends with the test.
func Open(t *testing.T) *Browser {
	t.Helper()
	// Chromium's sandbox needs a user other than root.
	process := exec.Command("chromium", "--headless", "--no-sandbox", "--disable-gpu",
		"--no-first-run", "--no-proxy-server", "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1",
		"--remote-debugging-port=0", "--user-data-dir="+t.TempDir())
	process.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	output, err := process.StderrPipe()
	if err == nil {
		err = process.Start()
	}
	if err != nil {
		t.Fatal(err)
	}
	stop := func() { _ = syscall.Kill(-process.Process.Pid, syscall.SIGKILL) } // fails if it has ended
	timer := time.AfterFunc(callTime, stop)
	t.Cleanup(func() {
		stop()
		_ = process.Wait() // killed
	})
	b := &Browser{t: t}
	for lines := bufio.NewScanner(output); b.conn == nil; {
		if !lines.Scan() {
			t.Fatal("Chromium does not start")
		}
		if _, url, found := strings.Cut(lines.Text(), "DevTools listening on "); found {
			conn, response, err := websocket.DefaultDialer.Dial(url, nil)
			if err != nil {
				t.Fatal(err)
			}
			_ = response.Body.Close() // empty
			b.conn = conn
		}
	}
	timer.Stop()
	t.Cleanup(func() { _ = b.conn.Close() }) // Chromium ends with it
	var target struct{ TargetID, SessionID string }
	b.call("Target.createTarget", map[string]any{"url": "about:blank"}, &target)
	b.call("Target.attachToTarget", map[string]any{"targetId": target.TargetID, "flatten": true},
		&target)
	b.session = target.SessionID
	return b
}

func (b *Browser) call(method string, params map[string]any, result any) {
	b.t.Helper()
	b.calls++
	call := map[string]any{"id": b.calls, "method": method, "params": params}
	if b.session != "" {
		call["sessionId"] = b.session
	}
	err := b.conn.SetReadDeadline(time.Now().Add(callTime))
	if err == nil {
		err = b.conn.WriteJSON(call)
	}
	if err != nil {
		b.t.Fatal(err)
	}
	var answer struct {
		ID     int
		Result json.RawMessage
		Error  json.RawMessage
	}
	for answer.ID != b.calls { // others are events
		answer.ID = 0
		if err := b.conn.ReadJSON(&answer); err != nil {
			b.t.Fatalf("%s %.200v: %v", method, params, err)
		}
	}
	if answer.Error != nil {
		b.t.Fatalf("%s: %s", method, answer.Error)
	}
	if result != nil {
		if err := json.Unmarshal(answer.Result, result); err != nil {
			b.t.Fatal(err)
		}
	}
}

// Eval returns the value of a JavaScript expression, or of its promise.
func (b *Browser) Eval(expression string) string {
	b.t.Helper()
	var answer struct {
		Result           struct{ Value any }
		ExceptionDetails json.RawMessage
	}
	b.call("Runtime.evaluate", map[string]any{"expression": expression, "awaitPromise": true,
		"returnByValue": true}, &answer)
	if answer.ExceptionDetails != nil {
		b.t.Fatalf("%.80s: %s", expression, answer.ExceptionDetails)
	}
	return fmt.Sprint(answer.Result.Value)
}

// Await waits until a JavaScript expression is true.
func (b *Browser) Await(expression string) {
	b.t.Helper()
	b.Eval("new Promise((done) => { const look = () => (" + expression +
		") ? done() : setTimeout(look, 20); look(); })")
}

// AwaitText waits until the page shows all of these texts.
func (b *Browser) AwaitText(texts ...string) {
	b.t.Helper()
	wanted, err := json.Marshal(texts)
	if err != nil {
		b.t.Fatal(err)
	}
	b.Await(string(wanted) + ".every((text) => document.body.innerText.includes(text))")
}

// Show opens a page in a window of a width, in a colour scheme.
func (b *Browser) Show(url string, width int, scheme string) {
	b.t.Helper()
	b.size(width, 900, 1)
	b.call("Emulation.setEmulatedMedia", map[string]any{
		"features": []map[string]string{{"name": "prefers-color-scheme", "value": scheme}}}, nil)
	b.call("Page.navigate", map[string]any{"url": url}, nil)
	b.Await("document.readyState === 'complete'")
}

// Follow runs a JavaScript statement that leads to another page, and waits until that has loaded.
func (b *Browser) Follow(statement string) {
	b.t.Helper()
	b.call("Page.enable", nil, nil)
	b.Eval("setTimeout(() => { " + statement + " })") // after the answer, which skips events
	for event := (struct{ Method string }{}); event.Method != "Page.loadEventFired"; {
		if err := b.conn.ReadJSON(&event); err != nil {
			b.t.Fatalf("%.80s: %v", statement, err)
		}
	}
}

func (b *Browser) size(width, height int, scale float64) {
	b.t.Helper()
	b.call("Emulation.setDeviceMetricsOverride", map[string]any{"width": width, "height": height,
		"deviceScaleFactor": scale, "mobile": false}, nil)
}

// Picture writes what a window shows, with enough pixels to be read in a document.
func (b *Browser) Picture(file string, width, height int) {
	b.t.Helper()
	b.call("Emulation.setScrollbarsHidden", map[string]any{"hidden": true}, nil)
	b.size(width, height, 1.5)
	b.Eval("new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(drawn)))")
	var picture struct{ Data string }
	b.call("Page.captureScreenshot", map[string]any{"format": "png"}, &picture)
	png, err := base64.StdEncoding.DecodeString(picture.Data)
	if err == nil {
		err = os.WriteFile(file, png, 0o644)
	}
	if err != nil {
		b.t.Fatal(err)
	}
}
