//go:build npm

package demo

import (
	"bytes"
	"encoding/hex"
	"encoding/json"
	"io"
	"os/exec"
	"slices"
	"strings"
	"testing"

	"github.com/ethereum/go-ethereum/crypto"

	"kmsgateway/bootstrap/console/page/pagetest"
	"kmsgateway/bootstrap/devnet"
	"kmsgateway/messages/contracts"
)

// TestNpmPackagesReadAPrivateMessage runs unmodified viem and @dfinity/vetkeys against a gateway of
// three nodes: they write a message, sign a permit and decrypt the response. In Node they use a
// gateway below a path, and a chain server that limits logs; in a web page, gateway and chain
// directly. Without Node the test fails; it never skips.
func TestNpmPackagesReadAPrivateMessage(t *testing.T) {
	t.Parallel()
	n, err := startNetwork(t.Context(), Options{Requests: 1, Nodes: 3, Dealer: true, Parties: 3, Threshold: 2,
		Log: io.Discard, LogLevel: "error", Progress: t.Output()})
	if err != nil {
		t.Fatal(err)
	}
	defer n.close()
	app, err := n.user.deploy(t.Context(), contracts.PrivateMessageMetaData.Bin,
		contracts.NewPrivateMessage().PackConstructor(n.gateway))
	if err != nil {
		t.Fatal(err)
	}
	const message = "Dear Blaise, only you read this."
	key := func(a *account) string { return "0x" + hex.EncodeToString(crypto.FromECDSA(a.key)) }
	node := "http://" + n.others[0].Addr()
	where := map[string]any{"url": node, "rpc": n.chain.URL(), "chainId": devnet.ChainID,
		"gateway": n.gateway, "app": app, "mpk": hex.EncodeToString(n.key.Master[:]),
		"keyId": n.key.Key, "message": message, "author": key(n.bidders[0]),
		"reader": key(n.bidders[1]), "stranger": key(n.bidders[2])}
	if pagetest.HasChromium() {
		if text := openPage(t, buildPage(t), must(json.Marshal(where))(t)); text != message {
			t.Errorf("the web page reports %s", text)
		}
	}
	where["url"], where["rpc"] = belowPath(t, node), oneBlockOfLogs(t, n.chain.URL())
	checkJourney(t, where, message)
	checkLetters(t, n)
}

// checkJourney has a reader read a message with the npm package, and others fail.
func checkJourney(t *testing.T, where map[string]any, message string) {
	t.Helper()
	journey := exec.CommandContext(t.Context(), "node", "test/journey.mjs")
	journey.Dir, journey.Stdin = "../../messages/contracts", bytes.NewReader(must(json.Marshal(where))(t))
	var stderr bytes.Buffer
	journey.Stderr = &stderr
	out, err := journey.Output()
	if err != nil {
		t.Fatalf("node: %v\n%s", err, &stderr)
	}
	var texts struct {
		Answers, Texts                 []string
		Refused, Caught, Voided, Ended string
		Prompts                        int
	}
	if err := json.Unmarshal(out, &texts); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	if !slices.Equal(texts.Answers, []string{message, message, message}) ||
		texts.Refused != "ACL_DENIED" || texts.Voided != "PERMIT_EXPIRED" ||
		!strings.Contains(texts.Caught, "not the ciphertext") {
		t.Errorf("the packages say %s", out)
	}
	if !slices.Equal(texts.Texts, []string{message + ",second", message + ",second,third"}) ||
		texts.Prompts != 1 || texts.Ended != "PERMIT_EXPIRED" {
		t.Errorf("the session says %s", out)
	}
}
