package demo

import (
	"bytes"
	"context"
	"io"
	"strings"
	"testing"
)

// TestMessagesStayPrivate runs the private-message scenario on three nodes: the recipient reads all
// messages, all others are refused with the right code, and no key or plaintext occurs in files,
// logs, facts or HTTP responses.
func TestMessagesStayPrivate(t *testing.T) {
	t.Parallel()
	ctx, cancel := context.WithTimeout(t.Context(), testTimeout)
	defer cancel()
	n, err := startNetwork(ctx, Options{Scenario: privateMessage, Requests: 5, Nodes: 3, Parties: 3,
		Threshold: 2, Log: io.Discard, Progress: t.Output()})
	if err != nil {
		t.Fatal(err)
	}
	defer n.close()
	report, err := n.runMessages(ctx)
	if err != nil {
		t.Fatal(err)
	}
	if !report.Passed() || report.Fulfilled != 5 || len(report.Refusals) != 7 {
		t.Errorf("a check failed: %+v, %+v", report, report.PrivacyReport)
	}
	if report.Leader == "" {
		t.Error("the report names no leader, although requests were admitted")
	}
	for i, want := range []string{"ACL_DENIED", "BAD_SIGNATURE", "PERMIT_EXPIRED", "BAD_SIGNATURE",
		"MALFORMED_INPUT", "ACL_DENIED", "ACL_DENIED"} {
		if i < len(report.Refusals) && !strings.HasSuffix(report.Refusals[i], ": "+want) {
			t.Errorf("%s, want %s", report.Refusals[i], want)
		}
	}
	// The search must cover the ledgers: the reader's address is public and occurs in every node's
	// ledger.
	files, err := filesBelow(n.folder)
	if err != nil {
		t.Fatal(err)
	}
	public := search(files, map[string][]byte{"the reader": n.bidders[1].address[:]})
	for _, node := range []string{"node-1", "node-2", "node-3"} {
		if !strings.Contains(strings.Join(public, "|"), node+"/ledger") {
			t.Errorf("the ledger of %s was not searched: %v", node, public)
		}
	}
	if !bytes.Contains(n.log.all(), []byte("permit_admitted")) {
		t.Error("the searched log is empty")
	}
	checkOwnerLearnsReaders(ctx, t, n)
	checkSession(ctx, t, n)
	checkRule(ctx, t, n)
	checkNumbers(ctx, t, n)
	checkAuditLogs(ctx, t, n)
}
