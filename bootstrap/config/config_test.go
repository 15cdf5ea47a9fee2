package config

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"kmsgateway/messages"
)

func TestExampleConfigsLoad(t *testing.T) {
	node, err := LoadNode("node.yaml")
	if err != nil {
		t.Fatal(err)
	}
	if len(node.Parties) != 3 || node.Chain.Poll != time.Second || node.TLS.CA != "tls/ca.pem" {
		t.Errorf("node example read as %+v", node)
	}
	party, err := LoadParty("party.yaml")
	if err != nil {
		t.Fatal(err)
	}
	if party.Party.Index != 1 || party.Chain.Endpoints[0].Operator != "own" {
		t.Errorf("party example read as %+v", party)
	}
}

// TestInvalidConfigNamesTheKey edits one line of the example and expects an error with its key.
func TestInvalidConfigNamesTheKey(t *testing.T) {
	for _, row := range []struct{ name, old, new, key, message string }{
		{"unknown key", "  region: eu-west             #", "  regoin: eu-west             #",
			"node.regoin", "unknown key"},
		{"unknown key in a list", "      operator: own", "      operater: own",
			"chain.endpoints[0].operater", "node.yaml:26"},
		{"missing", "  name: node-1   ", "  #", "node.name", "is missing"},
		{"not an address", `"0x00000000000000000000000000000000000000a1"`, `"0xa1"`,
			"chain.gateway", "hexadecimal"},
		{"same contract twice", "0000a2", "0000a1", "chain.registry", "same as chain.gateway"},
		{"an alarm contract that is the registry", `alarm: "" `,
			`alarm: "0x00000000000000000000000000000000000000a2" `, "chain.alarm", "same as"},
		{"not a tally contract", `tally: "" `, `tally: "0xa3" `, "chain.tally", "hexadecimal"},
		{"a tally contract that is the registry", `tally: "" `,
			`tally: "0x00000000000000000000000000000000000000a2" `, "chain.tally", "same as"},
		{"not a duration", "poll: 1s ", "poll: soon ", "chain.poll", "want a duration"},
		{"too short", "poll: 1s ", "poll: 1ms ", "chain.poll", "min"},
		{"finality", "finality: finalized ", "finality: hopefully ", "chain.finality", "confirmations:N"},
		{"quorum above the number of endpoints", "quorum: 0 ", "quorum: 2 ", "chain.quorum", "1 are listed"},
		{"hashes", "hashes: computed ", "hashes: believed ", "chain.hashes", "oneof"},
		{"not a WebSocket URL", "ws_endpoints: [] ", "ws_endpoints: [http://chain] ", "chain.ws_endpoints[0]", ""},
		{"not host and port", `["127.0.0.1:9102"]`, `["127.0.0.1"]`,
			"parties[1].endpoints[0]", "host:port"},
		{"index zero", "  - index: 2", "  - index: 0", "parties[1].index", "min 1"},
		{"index twice", "  - index: 2", "  - index: 1", "parties[1].index", "twice"},
		{"level", "level: info  ", "level: loud  ", "log.level", "oneof"},
		{"advertises every address", "  advertise: \"\"               # host:port where members",
			"  advertise: 0.0.0.0:7400     #", "join.advertise", "names no machine"},
		{"list for section", "telemetry:\n  otlp: \"\"", "telemetry: []\n#", "telemetry", "section"},
		{"not YAML", "node:\n", "node: [\n", "", "yaml"},
	} {
		t.Run(row.name, func(t *testing.T) {
			text := string(Example(messages.RoleNode))
			edited := strings.Replace(text, row.old, row.new, 1)
			if edited == text {
				t.Fatalf("the example does not contain %q", row.old)
			}
			path := filepath.Join(t.TempDir(), "node.yaml")
			if err := os.WriteFile(path, []byte(edited), 0o600); err != nil {
				t.Fatal(err)
			}
			_, err := LoadNode(path)
			if messages.CodeOf(err) != messages.CodeConfig {
				t.Fatalf("have %v, want a CONFIG error", err)
			}
			if !strings.Contains(err.Error(), row.key) || !strings.Contains(err.Error(), row.message) {
				t.Errorf("error %q does not contain %q and %q", err, row.key, row.message)
			}
		})
	}
}

// TestInvalidCustodyNamesTheKey edits the party's example. A private key that was entered as a
// recipient is not repeated in the error, which is logged.
// TestPasswordWithoutEscapesIsRefused: without its escape, a special character ends the password early,
// and the rest would be taken for a host, port or path.
func TestPasswordWithoutEscapesIsRefused(t *testing.T) {
	load := func(redis string) error {
		path := filepath.Join(t.TempDir(), "node.yaml")
		text := strings.Replace(string(Example(messages.RoleNode)), `redis: ""`, "redis: '"+redis+"'", 1)
		if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		_, err := LoadNode(path)
		return err
	}
	if err := load("redis://:zebra%2Fquagga@cache.example/2"); err != nil {
		t.Errorf("an escaped password: %v", err)
	}
	for _, special := range []string{"/", "?", "#", "%", "%zz", "[", "^", " ", "/12/", `"`, `\`} {
		for _, redis := range []string{"redis://:zebra" + special + "quagga@cache.example:6379",
			"rediss://okapi:17" + special + "quagga@cache.example/1"} {
			err := load(redis)
			if messages.CodeOf(err) != messages.CodeConfig || !strings.Contains(err.Error(), "cache.redis") ||
				!strings.Contains(err.Error(), "%2F") {
				t.Errorf("%s: %v", redis, err)
				continue
			}
			shown := RedactURL(redis) + err.Error()
			for _, secret := range []string{"zebra", "quagga", "okapi", ":17"} {
				if strings.Contains(shown, secret) {
					t.Errorf("%s: a part of the password is shown: %s", redis, shown)
				}
			}
		}
	}
}

func TestOnlyDevelopmentChainsAreTheOnlyClock(t *testing.T) {
	cfg, err := LoadParty("party.yaml")
	if err != nil {
		t.Fatal(err)
	}
	cfg.Party.TrustBlockTime = true
	for chain, refused := range map[uint64]bool{1: true, 8453: true, 1337: false, 31337: false} {
		cfg.Chain.ID = chain
		if err := cfg.Validate(); strings.Contains(fmt.Sprint(err), "party.trust_block_time") != refused {
			t.Errorf("chain %d: %v", chain, err)
		}
	}
}

func TestInvalidCustodyNamesTheKey(t *testing.T) {
	const private = "AGE-SECRET-KEY-1QQQQQQQQQQQQ"
	for _, row := range []struct{ old, new, key string }{
		{"recipients: [] ", "recipients: [" + private + "] ", "custody.recipients[0]"},
		{"copies: [] ", "copies: [backup, ./keys/party-1] ", "custody.copies[1]"},
		{"copies: [] ", `copies: [""] `, "custody.copies[0]"},
	} {
		path := filepath.Join(t.TempDir(), "party.yaml")
		text := strings.Replace(string(Example(messages.RoleParty)), row.old, row.new, 1)
		if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		_, err := LoadParty(path)
		if messages.CodeOf(err) != messages.CodeConfig || !strings.Contains(err.Error(), row.key) ||
			strings.Contains(err.Error(), private) {
			t.Errorf("%s: %v", row.new, err)
		}
	}
}

func TestEnvironmentOverridesTheFile(t *testing.T) {
	t.Setenv("GATEWAY_CHAIN__POLL", "3s")
	t.Setenv("GATEWAY_NODE__HTTP", "127.0.0.1:0")
	cfg, err := LoadNode("node.yaml")
	if err != nil {
		t.Fatal(err)
	}
	if cfg.Chain.Poll != 3*time.Second || cfg.Node.HTTP != "127.0.0.1:0" {
		t.Errorf("poll %v, http %s", cfg.Chain.Poll, cfg.Node.HTTP)
	}
	t.Setenv("GATEWAY_CHAIN__POOL", "3s")
	if _, err := LoadNode("node.yaml"); err == nil ||
		!strings.Contains(err.Error(), "GATEWAY_CHAIN__POOL") {
		t.Errorf("have %v, want the variable named", err)
	}
}

// Kubernetes sets variables for every Service of the namespace. They must not change or spoil the
// configuration, whatever the Service is called.
func TestVariablesOfServicesAreIgnored(t *testing.T) {
	for _, service := range []string{"GATEWAY", "GATEWAY_NODE", "GATEWAY_PARTY", "GATEWAY_CHAIN",
		"GATEWAY_NODE__HTTP"} {
		for suffix, value := range map[string]string{"_SERVICE_HOST": "10.0.0.3", "_SERVICE_PORT": "80",
			"_SERVICE_PORT_HTTP_API": "80", "_PORT": "tcp://10.0.0.3:80", "_PORT_80_TCP": "tcp://10.0.0.3:80",
			"_PORT_80_TCP_PROTO": "tcp", "_PORT_80_TCP_PORT": "80", "_PORT_80_TCP_ADDR": "10.0.0.3"} {
			t.Setenv(service+suffix, value)
		}
	}
	if cfg, err := LoadNode("node.yaml"); err != nil || cfg.Node.HTTP != "127.0.0.1:8080" {
		t.Errorf("http %q, %v", cfg.Node.HTTP, err)
	}
	if _, err := LoadParty("party.yaml"); err != nil {
		t.Error(err)
	}
	if _, err := Explain("node.yaml"); err != nil {
		t.Error(err)
	}
}

// Helm renders large numbers as floats.
func TestWholeNumbersWrittenAsFloats(t *testing.T) {
	for text, want := range map[string]uint64{"1.1155111e+07": 11155111, "1337": 1337, "1.5": 0,
		"1.2345678901234567e+17": 0, "1e400": 0} {
		path := filepath.Join(t.TempDir(), "node.yaml")
		edited := strings.Replace(string(Example(messages.RoleNode)), "id: 1337 ", "id: "+text+" ", 1)
		if err := os.WriteFile(path, []byte(edited), 0o600); err != nil {
			t.Fatal(err)
		}
		cfg, err := LoadNode(path)
		if want == 0 && (messages.CodeOf(err) != messages.CodeConfig || !strings.Contains(err.Error(), "chain.id")) {
			t.Errorf("%s is refused with %v", text, err)
		}
		if want != 0 && (err != nil || cfg.Chain.ID != want) {
			t.Errorf("%s becomes %d, %v", text, cfg.Chain.ID, err)
		}
	}
}

// A configuration in a folder of its own names files there, above it and anywhere.
func TestPathsStartAtTheFile(t *testing.T) {
	dir := t.TempDir()
	path := filepath.Join(dir, "member", "node.yaml")
	if err := os.Mkdir(filepath.Dir(path), 0o700); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(path, Example(messages.RoleNode), 0o600); err != nil {
		t.Fatal(err)
	}
	t.Chdir(dir)
	for _, file := range []string{"shared.json", filepath.Join("member", "gossip.key")} {
		if err := os.WriteFile(file, nil, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	if err := Set("member/node.yaml", nil, []string{"node.data=member", "keys[0]=shared.json",
		"cluster.keyring=gossip.key", "sender.key_file=/run/secrets/sender", "node.region=shared.json"}); err != nil {
		t.Fatal(err)
	}
	text, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	for _, line := range []string{"data: .", "- ../shared.json", "keyring: gossip.key", "region: shared.json"} {
		if !strings.Contains(string(text), line) {
			t.Errorf("%q is not in\n%s", line, text)
		}
	}
	t.Chdir(t.TempDir())
	cfg, err := LoadNode(path)
	if err != nil {
		t.Fatal(err)
	}
	for got, want := range map[string]string{cfg.Node.Data: filepath.Join(dir, "member"),
		cfg.Keys[0]: filepath.Join(dir, "shared.json"), cfg.Sender.KeyFile: "/run/secrets/sender",
		cfg.Cluster.Keyring: filepath.Join(dir, "member", "gossip.key"),
		cfg.TLS.CA:          filepath.Join(dir, "member", "tls", "ca.pem")} {
		if got != want {
			t.Errorf("have %s, want %s", got, want)
		}
	}
}

func TestRenamedKeysAreRefusedWithTheirNewName(t *testing.T) {
	for old, now := range map[string]string{
		"chain.agree": "chain.quorum", "chain.sockets": "chain.ws_endpoints",
		"cluster.words": "cluster.actor_listen",
		"trust.serve":   "join.listen", "trust.renew": "join.servers",
	} {
		want := old + " is now " + now
		section, key, _ := strings.Cut(old, ".")
		path := filepath.Join(t.TempDir(), "node.yaml")
		text := "log:\n  level: info\n" + section + ":\n  " + key + ": \"\"\n"
		if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		if _, err := LoadNode(path); err == nil ||
			!strings.Contains(err.Error(), want+" ("+path+":4)") {
			t.Errorf("the file is refused with %v, want %q and the line", err, want)
		}
		if _, err := LoadParty(path); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("a party's file is refused with %v, want %q", err, want)
		}
		if err := Set(path, nil, []string{old + "=x"}); err == nil ||
			!strings.Contains(err.Error(), want) {
			t.Errorf("config set is refused with %v, want %q", err, want)
		}
		t.Run(old, func(t *testing.T) {
			t.Setenv("GATEWAY_"+strings.ToUpper(section+"__"+key), "x")
			if _, err := LoadNode("node.yaml"); err == nil || !strings.Contains(err.Error(), want) {
				t.Errorf("the variable is refused with %v, want %q", err, want)
			}
		})
	}
}

// TestQuorumDefaultsToAMajority loads a configuration with three endpoints and no quorum.
func TestQuorumDefaultsToAMajority(t *testing.T) {
	const endpoint = "    - url: http://127.0.0.1:8545\n" +
		"      operator: own\n"
	text := strings.Replace(string(Example(messages.RoleNode)), endpoint, strings.Repeat(endpoint, 3), 1)
	text = strings.Replace(text, "  quorum: 0 ", "  #quorum: 0 ", 1)
	path := filepath.Join(t.TempDir(), "node.yaml")
	if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	cfg, err := LoadNode(path)
	if err != nil || cfg.Chain.Quorum != 2 || len(cfg.Chain.Endpoints) != 3 {
		t.Errorf("%d of %d endpoints must agree, %v", cfg.Chain.Quorum, len(cfg.Chain.Endpoints), err)
	}
	origins, err := Explain(path)
	if err != nil || !slices.Contains(origins,
		valueOrigin{Key: "chain.quorum", Value: "2", From: originDefault}) {
		t.Errorf("explained: %+v, %v", origins, err)
	}
}

// TestReportedHashesNeedIndependentEndpoints begins with three operators, and takes something away.
func TestReportedHashesNeedIndependentEndpoints(t *testing.T) {
	chain := func() ChainSection {
		c := ChainSection{Gateway: "a", Registry: "b", Hashes: HashesReported, Quorum: 2}
		for _, name := range []string{"one", "two", "three"} {
			c.Endpoints = append(c.Endpoints, EndpointSection{URL: "https://" + name, Operator: name})
		}
		return c
	}
	if err := chain().validateRelations(); err != nil {
		t.Error(err)
	}
	for key, change := range map[string]func(*ChainSection){
		"chain.tally":                 func(c *ChainSection) { c.Tally = "c" },
		"chain.quorum":                func(c *ChainSection) { c.Quorum = 1 },
		"chain.endpoints":             func(c *ChainSection) { c.Endpoints = c.Endpoints[1:] },
		"chain.endpoints[2].operator": func(c *ChainSection) { c.Endpoints[2].Operator = "One " },
		"chain.endpoints[1].url":      func(c *ChainSection) { c.Endpoints[1].URL = "https://one" },
	} {
		c := chain()
		change(&c)
		var refused *messages.GatewayError
		if err := c.validateRelations(); !errors.As(err, &refused) || refused.Field != key {
			t.Errorf("%s: %v", key, err)
		}
	}
}

func TestNodeAdvertisesOneMachine(t *testing.T) {
	t.Setenv("GATEWAY_CLUSTER__LISTEN", "0.0.0.0:7410")
	t.Setenv("GATEWAY_CLUSTER__ACTOR_LISTEN", ":7420")
	for _, key := range []string{"cluster.advertise", "cluster.actor_advertise"} {
		_, err := LoadNode("node.yaml")
		if err == nil || !strings.Contains(err.Error(), key) || !strings.Contains(err.Error(), "set the host:port") {
			t.Errorf("have %v, want %s required", err, key)
		}
		t.Setenv("GATEWAY_"+strings.ToUpper(strings.ReplaceAll(key, ".", "__")), "kms.example.org:1")
	}
	if _, err := LoadNode("node.yaml"); err != nil {
		t.Error(err)
	}
}

func TestPartyAdvertisesOneMachine(t *testing.T) {
	t.Setenv("GATEWAY_PARTY__LISTEN", "0.0.0.0:9101") // nodes know its address from their configuration
	if _, err := LoadParty("party.yaml"); err != nil {
		t.Error(err)
	}
	t.Setenv("GATEWAY_PARTY__ADVERTISE", "[::]:9101")
	if _, err := LoadParty("party.yaml"); err == nil || !strings.Contains(err.Error(), "party.advertise") {
		t.Errorf("have %v, want party.advertise refused", err)
	}
}

func TestListenAddressOfAnotherMachineIsRefused(t *testing.T) {
	err := CheckListen("cluster.listen", "192.0.2.7:7410", "cluster.advertise")
	if messages.CodeOf(err) != messages.CodeConfig || !strings.Contains(err.Error(), "set cluster.advertise") {
		t.Errorf("have %v", err)
	}
	for _, own := range []string{"127.0.0.1:0", "localhost:7410", "0.0.0.0:7410", ":0"} {
		if err := CheckListen("cluster.listen", own, "cluster.advertise"); err != nil {
			t.Errorf("%s: %v", own, err)
		}
	}
}

// TestOperatorsPortFollowsFromHTTP: processes of one machine differ by the port of http.
func TestOperatorsPortFollowsFromHTTP(t *testing.T) {
	t.Parallel()
	for _, row := range []struct{ admin, http, want string }{
		{"", "127.0.0.1:8081", "127.0.0.1:8181 127.0.0.1:0"},
		{"", "0.0.0.0:8080", "127.0.0.1:8180 127.0.0.1:0"},
		{"", ":8080", "127.0.0.1:8180 127.0.0.1:0"},
		{"", "[::1]:8080", "[::1]:8180 [::1]:0"},
		{"", "127.0.0.1:0", "127.0.0.1:0"},
		{"", "127.0.0.1:65500", "127.0.0.1:0"},
		{"", "127.0.0.1:21001", "127.0.0.1:0"}, // 21101 may be the port of another process
		{"10.0.0.5:9000", "0.0.0.0:8080", "10.0.0.5:9000"},
	} {
		if got := strings.Join(AdminAddresses(row.admin, row.http), " "); got != row.want {
			t.Errorf("admin %q with http %s: %s, want %s", row.admin, row.http, got, row.want)
		}
	}
}
