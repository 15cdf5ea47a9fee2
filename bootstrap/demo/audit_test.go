package demo

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"testing"
	"time"

	"github.com/ethereum/go-ethereum/crypto"

	"kmsgateway/actors/audit/mirror"
	"kmsgateway/bootstrap/api"
	"kmsgateway/bootstrap/auditlog"
	"kmsgateway/bootstrap/devnet"
	"kmsgateway/bootstrap/keys"
	"kmsgateway/messages"
)

// checkOwnerLearnsReaders has Blaise read one of Ada's messages. Ada then sees that release, and a
// proof that nobody has read another message. A party that hides the release is named.
func checkOwnerLearnsReaders(ctx context.Context, t *testing.T, n *inProcessNetwork) {
	t.Helper()
	ada, blaise := n.bidders[0], n.bidders[1]
	sent, err := n.sendMessages(ctx, ada, blaise)
	if err != nil {
		t.Fatal(err)
	}
	if _, _, err := n.readMessage(ctx, blaise, sent[0]); err != nil {
		t.Fatal(err)
	}
	node, err := mirror.NewNode("http://" + n.node.Addr())
	if err != nil {
		t.Fatal(err)
	}
	defer node.Close()
	owner := mirror.Owner{Address: messages.Address(ada.address),
		Sign: func(digest [32]byte) ([]byte, error) { return crypto.Sign(digest[:], ada.key) }}
	var answers mirror.Answers
	ask := func(of value) (readers mirror.Readers) {
		if answers, err = node.Who(ctx, owner, of.handle); err == nil {
			readers, err = answers.Readers()
		}
		return readers
	}
	var read mirror.Readers
	// parties answer an owner once a second
	if waited := devnet.WaitFor(ctx, time.Second, func() bool {
		read = ask(sent[0])
		return len(read.Releases) == 1 && len(read.Releases[0].Parties) >= read.Needed &&
			read.Answered == len(n.parties) && !read.Until.IsZero() // cosigned by the other parties
	}); waited != nil {
		t.Fatalf("Ada does not see who has read her message: %+v, %v", read, err)
	}
	if reader := read.Releases[0].Reader; reader != messages.Address(blaise.address) {
		t.Errorf("the message was read by %s: %+v", reader, read)
	}
	chain := n.deployment().Node("", "", "", "").Chain
	if err := auditlog.ReadCommittee(ctx, keys.KeyLogOptions{Endpoints: []string{n.chain.URL()},
		Finality: chain.Finality}, &answers); err != nil {
		t.Errorf("the chain does not name the parties: %v", err)
	}
	if flaws, err := node.CheckLogs(ctx, answers); err != nil || len(flaws) > 0 {
		t.Errorf("the whole logs of honest parties: %+v, %v", flaws, err)
	}
	file := filepath.Join(t.TempDir(), "answers.json")
	if text, err := json.Marshal(mirror.Document{Who: &answers}); err != nil ||
		os.WriteFile(file, text, 0o600) != nil {
		t.Fatal(err)
	}
	passed, err := mirror.ReadDocument(file)
	if err != nil {
		t.Fatal(err)
	}
	if offline, err := passed.Who.Readers(); err != nil || !reflect.DeepEqual(offline, read) {
		t.Errorf("somebody who gets the answers as a file sees %+v, %v", offline, err)
	}
	liar := read.Releases[0].Parties[0]
	for i := range answers.Parties {
		if answers.Parties[i].Party == liar {
			answers.Parties[i].Answer.ToUsers = nil
		}
	}
	read, err = answers.Readers()
	if err != nil || len(read.Problems) != 1 || read.Problems[0].Party != liar {
		t.Errorf("%s hides a release: %+v, %v", liar, read, err)
	}
	unread := ask(sent[1])
	if err != nil || len(unread.Releases) > 0 || unread.Answered < unread.Needed {
		t.Errorf("of a message that nobody has read: %+v, %v", unread, err)
	}
}

// checkAuditLogs checks the logs of all parties against the chain, as a stranger does.
func checkAuditLogs(ctx context.Context, t *testing.T, n *inProcessNetwork) {
	t.Helper()
	node, err := mirror.NewNode("http://" + n.node.Addr())
	if err != nil {
		t.Fatal(err)
	}
	defer node.Close()
	minute := time.Now().Add(-time.Minute).Truncate(time.Minute).Unix() // whose key is in time
	if err := node.Get(ctx, fmt.Sprintf("/v1/times/0/%d?key=%s", minute, n.key.Key), &api.TimeKey{}); err != nil {
		t.Fatal(err)
	}
	var logged error
	err = devnet.WaitFor(ctx, pollInterval, func() bool {
		logs, err := node.Logs(ctx)
		logged = err
		published := 0
		for _, log := range logs {
			if log.Size > 0 {
				published++
			}
		}
		return published == len(n.parties)
	})
	if err != nil {
		t.Fatalf("the node has not all logs: %v, %v", err, logged)
	}
	folder := t.TempDir()
	chain := n.deployment().Node("", "", "", "").Chain
	if err := auditlog.Collect(ctx, node, keys.KeyLogOptions{Endpoints: []string{n.chain.URL()},
		Finality: chain.Finality}, folder); err != nil {
		t.Fatal(err)
	}
	found, err := mirror.CheckFolder(ctx, folder)
	if err != nil || !found.Verified || len(found.Logs) != len(n.parties) {
		t.Errorf("the logs of honest parties: %+v, %v", found, err)
	}
	for _, log := range found.Logs {
		if !n.options.Dealer && log.Cosigned.IsZero() {
			t.Errorf("the other parties have not cosigned log %s", log.Name)
		}
	}
}
