//go:build verify

package packages_test

import (
	"bytes"
	"context"
	"encoding/json"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"
)

// These tests install what `make packages` has built. The network that they join runs on this machine.
const built = "../../.build/packages"

// limit bounds each command, and each wait for a process.
const limit = 8 * time.Minute

// shell runs a script and returns its standard output.
func shell(t *testing.T, folder, script string, env ...string) string {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), limit)
	defer cancel()
	command := exec.CommandContext(ctx, "bash", "-euo", "pipefail", "-c", script)
	command.Dir, command.Env = folder, append(os.Environ(), env...)
	var complaints bytes.Buffer
	command.Stderr = &complaints
	output, err := command.Output()
	if err != nil {
		t.Fatalf("%s\n%s%s\n%v", script, output, &complaints, err)
	}
	return string(output)
}

// absolute returns the path of the only file that a pattern matches.
func absolute(t *testing.T, pattern string) string {
	t.Helper()
	found, err := filepath.Glob(pattern)
	if err != nil || len(found) != 1 {
		t.Fatalf("%s matches %v, %v: want one file", pattern, found, err)
	}
	path, err := filepath.Abs(found[0])
	if err != nil {
		t.Fatal(err)
	}
	return path
}

// debian returns the root folder of a new Debian. It is downloaded once.
func debian(t *testing.T) string {
	t.Helper()
	root := t.TempDir()
	shell(t, "../../.build", `test -s debian.tar || {
		debootstrap --variant=minbase --include=systemd,logrotate bookworm debian
		tar -C debian -cf debian.part . && mv debian.part debian.tar && rm -r debian
	}
	tar -C "$ROOT" -xf debian.tar`, "ROOT="+root)
	return root
}

// buildPrograms builds gateway and gateway-dev, puts them first in the path of commands, and returns
// their folder. Other tests use it, too: go build does nothing there if nothing has changed.
func buildPrograms(t *testing.T) string {
	t.Helper()
	folder, err := filepath.Abs("../../.build/test")
	if err != nil {
		t.Fatal(err)
	}
	shell(t, "..", `go build -o "$FOLDER/" ./gateway ./gateway-dev`, "FOLDER="+folder)
	t.Setenv("PATH", folder+":"+os.Getenv("PATH"))
	return folder
}

// network starts a chain, three nodes and three parties, and returns their folder.
func network(t *testing.T) string {
	t.Helper()
	folder, programs := t.TempDir(), buildPrograms(t)
	t.Cleanup(func() {
		_ = exec.Command(programs+"/gateway", "dev", "down", "--data", folder).Run() // it may not be up
	})
	shell(t, folder, `gateway dev up --data . --nodes 3 --parties 3 --period 200ms
		awk '/^[a-z]/ { p = /^chain:/ } p' node-1/node.yaml | sed '/ws_endpoints/,$d' > chain.yaml`)
	return folder
}

// service is a running process of an installed service.
type service struct {
	*exec.Cmd
	told  *net.UnixConn // what it tells systemd
	ended chan error
}

// start starts a command in a root folder, as systemd does.
func start(t *testing.T, root, user string, args ...string) *service {
	t.Helper()
	path := filepath.Join(root, "notify")
	_ = os.Remove(path) // of the service before
	told, err := net.ListenUnixgram("unixgram", &net.UnixAddr{Name: path, Net: "unixgram"})
	if err == nil {
		err = os.Chmod(path, 0o666)
	}
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = told.Close() })
	s := &service{told: told, ended: make(chan error, 1),
		Cmd: exec.Command("chroot", append([]string{"--userspec=" + user, root}, args...)...)}
	s.Env = []string{"NOTIFY_SOCKET=/notify", "WATCHDOG_USEC=1000000"}
	s.Stderr, s.Stdout = t.Output(), t.Output()
	if err := s.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = s.Process.Kill() }) // if it still runs
	go func() { s.ended <- s.Wait() }()
	s.await(t, "READY=1")
	s.await(t, "WATCHDOG=1")
	return s
}

// await reads until the process tells systemd a state.
func (s *service) await(t *testing.T, state string) {
	t.Helper()
	if err := s.told.SetReadDeadline(time.Now().Add(limit)); err != nil {
		t.Fatal(err)
	}
	for buffer := make([]byte, 4096); ; {
		length, err := s.told.Read(buffer)
		if err != nil {
			t.Fatalf("it does not tell %s: %v", state, err)
		}
		if strings.HasPrefix(string(buffer[:length]), state) {
			return
		}
	}
}

// stop ends the process as systemctl stop does.
func (s *service) stop(t *testing.T) {
	t.Helper()
	if err := s.Process.Signal(syscall.SIGTERM); err != nil {
		t.Fatal(err)
	}
	s.await(t, "STOPPING=1")
	if err := <-s.ended; err != nil {
		t.Errorf("it ends with %v", err)
	}
}

// inside returns a function that runs a script as root of the system in a folder.
func inside(t *testing.T, root string) func(script string, env ...string) string {
	return func(script string, env ...string) string {
		t.Helper()
		return shell(t, root, `chroot . bash -euc "$SCRIPT"`,
			append(env, "SCRIPT="+script, "PATH=/usr/sbin:/usr/bin:/sbin:/bin")...)
	}
}

// installation returns the operator's lines from OPERATING.md.
func installation(t *testing.T) string {
	t.Helper()
	text, err := os.ReadFile("../OPERATING.md")
	found := regexp.MustCompile("(?s)<!-- run: debian -->\n```sh\n(.*?)```").FindSubmatch(text)
	if err != nil || found == nil {
		t.Fatalf("OPERATING.md does not say how to install: %v", err)
	}
	return string(found[1])
}

// command returns what a unit starts.
func command(t *testing.T, root, unit string) []string {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(root, "usr/lib/systemd/system", unit+".service"))
	found := regexp.MustCompile(`(?m)^ExecStart=(.*)$`).FindSubmatch(text)
	if err != nil || found == nil {
		t.Fatalf("%s starts nothing: %v", unit, err)
	}
	return strings.Fields(string(found[1]))
}

// TestInstalledMembersJoin adds members to a running cluster from each kind of package.
func TestInstalledMembersJoin(t *testing.T) {
	folder := network(t)
	t.Run("Debian", func(t *testing.T) { debianJoins(t, folder) })
	t.Run("image", func(t *testing.T) { imageJoins(t, folder) })
	t.Run("upgraded Debian", func(t *testing.T) { upgradeKeepsState(t, folder) })
}

// debianJoins takes the steps of OPERATING.md in a new Debian, starts what the units start, rotates
// the audit log, and removes the package.
func debianJoins(t *testing.T, folder string) {
	root := debian(t)
	in := inside(t, root)
	shell(t, folder, `cp "$DEB" chain.yaml keys/public.json "$ROOT"
		cp accounts/account-2.key "$ROOT/account.key"`, "ROOT="+root,
		"DEB="+absolute(t, built+"/*_amd64.deb"))
	join, began := invite(t, folder, "node", "new"), time.Now()
	in(strings.Replace(installation(t), "--now ", "", 1), "join="+join) // no systemd runs there
	in(`systemd-analyze verify --man=no /usr/lib/systemd/system/kmsgateway-{node,party}.service
		systemctl is-enabled kmsgateway-node
		gateway config set /etc/kmsgateway/node.yaml node.http=127.0.0.1:18299 \
			node.admin=127.0.0.1:18295 cluster.listen=127.0.0.1:17699 cluster.advertise= 'keys[0]=/public.json'`)
	node := start(t, root, "kmsgateway-node", command(t, root, "kmsgateway-node")...)
	in("until gateway status; do sleep 0.5; done 2> /dev/null")
	t.Logf("a new Debian has a healthy node after %.1f s and %d lines", time.Since(began).Seconds(),
		strings.Count(installation(t), "\n"))

	in("logrotate --force /etc/logrotate.d/kmsgateway")
	if err := node.Process.Signal(syscall.SIGHUP); err != nil { // there is no systemd to send it
		t.Fatal(err)
	}
	in("cd /var/lib/kmsgateway/node; test -s audit.jsonl.1; until test -e audit.jsonl; do sleep 0.1; done")
	node.stop(t)

	join = invite(t, folder, "party", "party-9")
	in(`$join --data /var/lib/kmsgateway/party --config /etc/kmsgateway/party.yaml
		gateway config set /etc/kmsgateway/party.yaml --from chain.yaml party.index=9 \
			party.listen=127.0.0.1:17698 party.advertise= party.http=127.0.0.1:18298 \
			party.admin=127.0.0.1:18294`, "join="+join)
	start(t, root, "kmsgateway-party", command(t, root, "kmsgateway-party")...).stop(t)

	in(`apt-get purge -y kmsgateway
		test ! -e /usr/bin/gateway
		test -s /etc/kmsgateway/node.yaml
		test -s /var/lib/kmsgateway/party/tls/party-9.key`)
}

// upgradeKeepsState upgrades a package while a node of the previous version has state. That version
// had no packages: its program takes the place of today's in one.
func upgradeKeepsState(t *testing.T, folder string) {
	previous := os.Getenv("PREVIOUS_GATEWAY")
	if previous == "" {
		t.Fatal("PREVIOUS_GATEWAY is not set: run make installs")
	}
	root := debian(t)
	in := inside(t, root)
	shell(t, folder, `dpkg-deb -R "$DEB" old
		cp "$PREVIOUS" old/usr/bin/gateway
		sed -i 's/^Version:.*/Version: 0.0.1/' old/DEBIAN/control
		dpkg-deb -Znone -b old "$ROOT/old.deb"
		cp "$DEB" keys/public.json "$ROOT"
		grep -vE '^ *(hashes|tally|alarm):' chain.yaml > "$ROOT/chain.yaml" # that version lacks them
		cp accounts/account-4.key "$ROOT/account.key"`, "ROOT="+root, "PREVIOUS="+previous,
		"DEB="+absolute(t, built+"/*_amd64.deb"))
	in(`apt-get install -y /old.deb
		echo '# by an operator' >> /etc/logrotate.d/kmsgateway
		cd /var/lib/kmsgateway/node
		gateway init --cluster old --data . --advertise 127.0.0.1
		install -D -m 600 /account.key keys/sender.key
		mv node.yaml /etc/kmsgateway/
		gateway config set /etc/kmsgateway/node.yaml --from /chain.yaml node.http=127.0.0.1:18291 \
			node.data=. tls.ca=ca/ca.pem tls.certificate=tls/node-1.pem tls.key=tls/node-1.key \
			cluster.keyring=tls/gossip.key sender.key_file=keys/sender.key \
			cluster.listen=127.0.0.1:17695 cluster.actor_listen=127.0.0.1:17693 \
			join.listen=127.0.0.1:17694 'join.servers[0]=127.0.0.1:17694' 'keys[0]=/public.json'
		chown -R kmsgateway-node: . /etc/kmsgateway/node.yaml
		runuser -u kmsgateway-node -- gateway run --config /etc/kmsgateway/node.yaml &
		until gateway members --config /etc/kmsgateway/node.yaml | grep leads; do sleep 0.2; done 2> /dev/null
		kill $!
		wait
		sha256sum /etc/kmsgateway/* /etc/logrotate.d/kmsgateway "$PWD"/{tls/*.key,ca/ca.*} > /before`)

	in("apt-get install -y /kmsgateway_*.deb; sha256sum --check --quiet /before")
	node := start(t, root, "kmsgateway-node", command(t, root, "kmsgateway-node")...)
	// The ledger counts the starts of each node.
	in(`until gateway node list -o json | tr -d ' ' | grep '"incarnation":2'; do sleep 0.2; done`)
	node.stop(t)

	in(`apt-get remove -y kmsgateway
		sha256sum --check --quiet /before
		apt-get purge -y kmsgateway
		test ! -e /etc/logrotate.d/kmsgateway -a ! -e /usr/bin/gateway
		grep -v logrotate /before | sha256sum --check --quiet`)
}

// invite returns the line that a new member types.
func invite(t *testing.T, folder, role, name string) string {
	t.Helper()
	return strings.TrimSpace(shell(t, folder, `gateway token create --ttl 1h --data node-1 \
		--role "$ROLE" --name "$NAME"`, "ROLE="+role, "NAME="+name))
}

// imageJoins starts node and party from the files of the image, in which there is no shell.
func imageJoins(t *testing.T, folder string) {
	root := t.TempDir()
	unpack(t, root)
	if _, err := os.Stat(filepath.Join(root, "usr/share/doc/kmsgateway/copyright")); err != nil {
		t.Errorf("the image has no licences: %v", err)
	}
	shell(t, folder, `cp chain.yaml keys/public.json "$ROOT"
		install -o 65532 -m 600 accounts/account-3.key "$ROOT/account.key"
		chmod 755 "$ROOT"`, "ROOT="+root)
	gateway := func(line string) {
		t.Helper()
		shell(t, folder, `chroot --userspec=65532:65532 "$ROOT" /usr/bin/`+line, "ROOT="+root)
	}
	const data = "/var/lib/kmsgateway/"
	gateway(invite(t, folder, "node", "contained") + " --data " + data + "node")
	gateway("gateway config set " + data + "node/node.yaml --from /chain.yaml sender.key_file=/account.key " +
		"node.http=127.0.0.1:18297 node.admin=127.0.0.1:18293 cluster.listen=127.0.0.1:17697 cluster.advertise= 'keys[0]=/public.json'")
	node := start(t, root, "65532:65532", "/usr/bin/gateway", "run", "--data", data+"node")
	shell(t, folder, `until chroot "$ROOT" /usr/bin/gateway status --data `+data+`node
		do sleep 0.5; done 2> /dev/null`, "ROOT="+root)
	node.stop(t)

	gateway(invite(t, folder, "party", "party-8") + " --data " + data + "party")
	gateway("gateway config set " + data + "party/party.yaml --from /chain.yaml party.index=8 " +
		"party.listen=127.0.0.1:17696 party.advertise= party.http=127.0.0.1:18296 " +
		"party.admin=127.0.0.1:18292")
	start(t, root, "65532:65532", "/usr/bin/gateway", "party", "run", "--data", data+"party").stop(t)
}

// unpack writes the files of the image for this machine to a folder.
func unpack(t *testing.T, root string) {
	t.Helper()
	layout := t.TempDir()
	shell(t, layout, `tar -xf "$IMAGE"`, "IMAGE="+absolute(t, built+"/*_image.tar"))
	type descriptor struct {
		Digest   string
		Platform struct{ Architecture string }
	}
	name := "index.json"
	for { // from the index to the image's index, its manifest and its layer
		var document struct{ Manifests, Layers []descriptor }
		text, err := os.ReadFile(filepath.Join(layout, name))
		if err == nil {
			err = json.Unmarshal(text, &document)
		}
		next := slices.IndexFunc(document.Manifests, func(d descriptor) bool {
			return d.Platform.Architecture == "" || d.Platform.Architecture == runtime.GOARCH
		})
		switch {
		case err != nil:
			t.Fatal(err)
		case next >= 0:
			name = blob(document.Manifests[next].Digest)
		case len(document.Layers) == 1:
			shell(t, root, `tar -xzf "$LAYER"`, "LAYER="+filepath.Join(layout, blob(document.Layers[0].Digest)))
			return
		default:
			t.Fatalf("%s has no image for %s: %s", name, runtime.GOARCH, text)
		}
	}
}

// blob returns the path of a part of an image.
func blob(digest string) string { return "blobs/" + strings.Replace(digest, ":", "/", 1) }

// TestUnitsAreHardened has systemd judge the units: 0 is safe, 10 is exposed.
func TestUnitsAreHardened(t *testing.T) {
	shell(t, ".", `for unit in *.service; do
		systemd-analyze security --offline=yes --threshold=30 $unit; done`)
}

// TestRPMInstalls runs the scripts of the rpm, too.
func TestRPMInstalls(t *testing.T) {
	root := debian(t)
	shell(t, ".", `rpm --root "$ROOT" --nodeps --install "$RPM"
		chroot "$ROOT" gateway version
		test "$(chroot "$ROOT" stat -c %U /var/lib/kmsgateway/party)" = kmsgateway-party
		rpm --root "$ROOT" --erase kmsgateway
		test ! -e "$ROOT/usr/bin/gateway" -a -d "$ROOT/var/lib/kmsgateway/party"`,
		"ROOT="+root, "RPM="+absolute(t, built+"/*.x86_64.rpm"))
}
