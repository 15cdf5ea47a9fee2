package pki

import (
	"bytes"
	"context"
	"crypto/ed25519"
	"crypto/sha256"
	"crypto/tls"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"google.golang.org/grpc/credentials"
	"google.golang.org/grpc/peer"

	"kmsgateway/messages"
)

// list signs a revocation list with the cluster's CA.
func (tc *testCluster) list(sequence uint64, names ...string) []byte {
	tc.t.Helper()
	before := map[string]int64{}
	for _, name := range names {
		before[name] = tc.clock.now().Unix()
	}
	signed, err := tc.authority().signRevocations(sequence, before)
	if err != nil {
		tc.t.Fatal(err)
	}
	return signed
}

// TestHandshakeRefuses connects an honest node with a peer that must be refused, in both
// directions.
func TestHandshakeRefuses(t *testing.T) {
	t.Parallel()
	tc := newTestCluster(t)
	honest := tc.first()
	good := tc.join(messages.RoleNode, "node-2")
	revoked := tc.join(messages.RoleNode, "node-3")
	party := tc.join(messages.RoleParty, "party-1")
	expired, err := tc.authority().Issue(messages.RoleNode, "node-4", -time.Second)
	if err != nil {
		t.Fatal(err)
	}
	authority, err := NewAuthority("test", time.Hour, tc.clock.now)
	if err != nil {
		t.Fatal(err)
	}
	foreign, err := authority.Issue(messages.RoleNode, "node-5", time.Hour)
	if err != nil {
		t.Fatal(err)
	}
	tc.revoke("node-3")
	if err := honest.Revocations().Reload(); err != nil {
		t.Fatal(err)
	}
	for _, row := range []struct {
		name    string
		peer    *Identity
		message string // "" if the peer is accepted
	}{
		{"valid", good, ""},
		{"expired", expired, "expired"},
		{"foreign", foreign, "unknown authority"},
		{"revoked", revoked, "node-3 is revoked"},
		{"party", party, "lacks the role node"},
	} {
		t.Run(row.name, func(t *testing.T) {
			// The peer accepts every certificate, so that only the honest node can refuse.
			server := row.peer.ServerTLS(messages.RoleNode)
			server.ClientAuth, server.VerifyConnection = tls.RequireAnyClientCert, nil
			client := row.peer.ClientTLS("node-1", messages.RoleNode)
			client.InsecureSkipVerify, client.VerifyConnection = true, nil
			calls := connect(t, client, honest.ServerTLS(messages.RoleNode)).serverErr
			serves := connect(t, honest.ClientTLS(row.peer.Name, messages.RoleNode), server).clientErr
			for end, err := range map[string]error{"calling": calls, "serving": serves} {
				if row.message == "" && err != nil || row.message != "" && err == nil ||
					err != nil && !strings.Contains(err.Error(), row.message) {
					t.Errorf("%s: %v, want %q", end, err, row.message)
				}
			}
		})
	}
}

// TestHandshakeToleratesAMinute sets the peers' clocks behind the CA's.
func TestHandshakeToleratesAMinute(t *testing.T) {
	t.Parallel()
	tc := newTestCluster(t)
	node, party := tc.join(messages.RoleNode, "node-2"), tc.join(messages.RoleParty, "party-1")
	for _, row := range []struct {
		behind time.Duration
		accept bool
	}{{0, true}, {clockSkew, true}, {clockSkew + time.Second, false}} {
		client, server := node.ClientTLS("party-1", messages.RoleParty), party.ServerTLS(messages.RoleNode)
		client.Time, server.Time = tc.clock.behind(row.behind), tc.clock.behind(row.behind)
		c := connect(t, client, server)
		if accepted := c.clientErr == nil && c.serverErr == nil; accepted != row.accept {
			t.Errorf("clocks %s behind: accepted %t: %v, %v", row.behind, accepted, c.clientErr, c.serverErr)
		}
	}
}

func TestRevocationListsOnlyGrow(t *testing.T) {
	t.Parallel()
	tc := newTestCluster(t)
	node := tc.join(messages.RoleNode, "node-2")
	list := node.Revocations()
	if err := list.Accept(tc.list(5, "node-3", "node-4")); err != nil {
		t.Fatal(err)
	}
	changed := list.Changed()
	foreign, err := NewAuthority("test", time.Hour, tc.clock.now)
	if err != nil {
		t.Fatal(err)
	}
	forged, err := foreign.signRevocations(6, nil)
	if err != nil {
		t.Fatal(err)
	}
	payload := []byte(`{"sequence":6,"revoked":[]}`)
	withoutDomain := encodeJSON(signedRevocations{List: payload, Authority: tc.authority().issuer(),
		Signature: ed25519.Sign(tc.authority().key, payload)})
	sign := func(payload string) []byte {
		return encodeJSON(signedRevocations{List: []byte(payload), Authority: tc.authority().issuer(),
			Signature: ed25519.Sign(tc.authority().key, []byte(revocationsDomain+payload))})
	}
	for _, row := range []struct {
		name   string
		signed []byte
		code   messages.Code // "" where it changes nothing
	}{
		{"the same again", tc.list(5, "node-3", "node-4"), ""},
		{"rolled back", tc.list(4, "node-3"), messages.CodeConflict},
		{"rolled back to an empty list", tc.list(1), messages.CodeConflict},
		{"another of the same number", tc.list(5, "node-3"), messages.CodeConflict},
		{"signed by another CA", forged, messages.CodeIdentityRefused},
		{"tampered", bytes.Replace(tc.list(6), []byte(`"list":"e`), []byte(`"list":"f`), 1),
			messages.CodeIdentityRefused},
		{"signed for something else", withoutDomain, messages.CodeIdentityRefused},
		{"not JSON", []byte("{"), messages.CodeMalformedInput},
		{"unknown field", []byte(`{"list":"","signature":"","more":1}`), messages.CodeMalformedInput},
		{"no sequence", sign(`{"revoked":[]}`), messages.CodeMalformedInput},
		{"unknown field inside", sign(`{"sequence":6,"more":1}`), messages.CodeMalformedInput},
		{"too long", make([]byte, maxRevocations+1), messages.CodeMalformedInput},
	} {
		err := list.Accept(row.signed)
		if messages.CodeOf(err) != row.code {
			t.Errorf("%s: %v, want %q", row.name, err, row.code)
		}
		if list.Sequence() != 5 || len(list.known.Load().before) != 2 {
			t.Fatalf("%s: sequence %d is known now", row.name, list.Sequence())
		}
	}
	select {
	case <-changed:
		t.Error("Changed fires without a change")
	default:
	}
	if err := list.Accept(tc.list(6)); err != nil {
		t.Fatal(err)
	}
	<-changed
	reopened := tc.load(MemberFiles(tc.request("node-2", Token{}).Data, "node-2"))
	if got := reopened.Revocations().Sequence(); got != 6 {
		t.Errorf("after a restart sequence %d is known", got)
	}
}

// TestNewerRevocationsReplaceARestoredFile restores an old file under a running process.
func TestNewerRevocationsReplaceARestoredFile(t *testing.T) {
	t.Parallel()
	tc := newTestCluster(t)
	node := tc.join(messages.RoleNode, "node-2")
	list := node.Revocations()
	old := tc.list(1, "node-3")
	if err := errors.Join(list.Accept(old), list.Accept(tc.list(2, "node-3", "node-4"))); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(list.path, old, 0o600); err != nil {
		t.Fatal(err)
	}
	wantErrorCode(t, list.Reload(), messages.CodeConflict)
	if err := list.Reload(); err != nil || list.Sequence() != 2 {
		t.Errorf("the file was not replaced: sequence %d, %v", list.Sequence(), err)
	}
	if err := os.WriteFile(list.path, []byte("{}"), 0o600); err != nil {
		t.Fatal(err)
	}
	files := MemberFiles(tc.request("node-2", Token{}).Data, "node-2")
	if _, err := LoadIdentity(files.CA, files.Certificate, files.Key, tc.clock.now); err == nil {
		t.Error("a process starts with an unsigned list")
	}
}

// TestTwoRevocationsInAShortTime receives the first list from a peer after the second is on disk.
func TestTwoRevocationsInAShortTime(t *testing.T) {
	t.Parallel()
	tc := newTestCluster(t)
	node := tc.join(messages.RoleNode, "node-2")
	tc.join(messages.RoleNode, "node-3")
	list := tc.first().Revocations()
	tc.revoke("node-3")
	received := tc.service.revocations().Signed()
	tc.revoke("node-2")
	wantErrorCode(t, list.Accept(received), messages.CodeConflict)
	if err := list.Reload(); err != nil {
		t.Error(err)
	}
	wantErrorCode(t, list.Check(node.Leaf()), messages.CodeIdentityRefused)
}

func TestRevokeRequiresAMember(t *testing.T) {
	t.Parallel()
	tc := newTestCluster(t)
	if _, err := Revoke(tc.data, "node-9", tc.clock.now); !errors.Is(err, ErrNotMember) {
		t.Errorf("revoking an unknown name: %v", err)
	}
	_, err := Revoke(tc.data, "../ca", tc.clock.now)
	wantErrorCode(t, err, messages.CodeMalformedInput)
	_, err = Revoke(t.TempDir(), "node-1", tc.clock.now)
	wantErrorCode(t, err, messages.CodeConfig)
}

// TestRevokedNameReturnsWithAnotherKey replaces a lost machine by another one of the same name.
func TestRevokedNameReturnsWithAnotherKey(t *testing.T) {
	t.Parallel()
	tc := newTestCluster(t)
	tc.clock.advance(2 * time.Hour)
	lost := tc.join(messages.RoleNode, "node-2")
	tc.clock.advance(-time.Hour) // the clock is set back, and the certificate is revoked all the same
	tc.revoke("node-2")
	_, err := Join(t.Context(), tc.request("node-2", tc.invite(messages.RoleNode)))
	wantErrorCode(t, err, messages.CodeIdentityRefused)
	data := tc.request("node-2", Token{}).Data
	if err := os.Rename(data, data+"-lost"); err != nil {
		t.Fatal(err)
	}
	found := tc.join(messages.RoleNode, "node-2")
	tc.clock.advance(2 * time.Hour)
	first := tc.first()
	c := connect(t, found.ClientTLS("node-1", messages.RoleNode), first.ServerTLS(messages.RoleNode))
	if c.clientErr != nil || c.serverErr != nil {
		t.Errorf("the new machine is refused: %v, %v", c.clientErr, c.serverErr)
	}
	if c := connect(t, lost.ClientTLS("node-1", messages.RoleNode), first.ServerTLS(messages.RoleNode)); c.serverErr == nil {
		t.Error("the lost machine is accepted")
	}
	c = connect(t, found.ClientTLS("node-2", messages.RoleNode), lost.ServerTLS(messages.RoleNode))
	if c.clientErr == nil || !strings.Contains(c.clientErr.Error(), "revoked") {
		t.Errorf("the new machine accepts the lost one: %v", c.clientErr)
	}
}

// TestListArrivesDuringAHandshake revokes a peer while its certificate is being verified, which reads
// the clock.
func TestListArrivesDuringAHandshake(t *testing.T) {
	t.Parallel()
	tc := newTestCluster(t)
	node, party := tc.join(messages.RoleNode, "node-2"), tc.join(messages.RoleParty, "party-1")
	client, server := node.ClientTLS("party-1", messages.RoleParty), party.ServerTLS(messages.RoleNode)
	if c := connect(t, client, server); c.clientErr != nil || c.serverErr != nil {
		t.Fatalf("before: %v, %v", c.clientErr, c.serverErr)
	}
	receive := func(by *Identity, revoked string) func() time.Time {
		list := tc.list(1, revoked)
		return func() time.Time {
			if err := by.Revocations().Accept(list); err != nil {
				t.Error(err)
			}
			return tc.clock.now()
		}
	}
	called, calling := server.Clone(), client.Clone()
	called.Time, calling.Time = receive(party, "node-2"), receive(node, "party-1")
	if err := connect(t, client, called).serverErr; err == nil || !strings.Contains(err.Error(), "revoked") {
		t.Errorf("the server accepts the client: %v", err)
	}
	if err := connect(t, calling, server).clientErr; err == nil || !strings.Contains(err.Error(), "revoked") {
		t.Errorf("the client accepts the server: %v", err)
	}
}

func TestRevokedIsRefusedOnAnOldConnection(t *testing.T) {
	t.Parallel()
	tc := newTestCluster(t)
	node, party := tc.join(messages.RoleNode, "node-2"), tc.join(messages.RoleParty, "party-1")
	c := connect(t, node.ClientTLS("party-1", messages.RoleParty), party.ServerTLS(messages.RoleNode))
	call := peer.NewContext(t.Context(), &peer.Peer{
		AuthInfo: credentials.TLSInfo{State: c.server.ConnectionState()}})
	if err := party.AuthorizeNode(call); err != nil {
		t.Fatal(err)
	}
	changed := party.Revocations().Changed()
	if err := party.Revocations().Accept(tc.list(1, "node-2")); err != nil {
		t.Fatal(err)
	}
	<-changed
	wantErrorCode(t, party.AuthorizeNode(call), messages.CodeIdentityRefused)
	for name, ctx := range map[string]context.Context{
		"no peer": t.Context(),
		"no TLS":  peer.NewContext(t.Context(), &peer.Peer{}),
		"a party": peer.NewContext(t.Context(), &peer.Peer{
			AuthInfo: credentials.TLSInfo{State: c.client.ConnectionState()}}),
	} {
		if party.AuthorizeNode(ctx) == nil {
			t.Errorf("%s is authorized", name)
		}
	}
}

// TestExpiredIsRefusedOnAnOldConnection keeps a connection open longer than its certificate is
// valid, at a party that does not get the revocation list.
func TestExpiredIsRefusedOnAnOldConnection(t *testing.T) {
	t.Parallel()
	tc := newTestCluster(t)
	node, party := tc.join(messages.RoleNode, "node-2"), tc.join(messages.RoleParty, "party-1")
	c := connect(t, node.ClientTLS("party-1", messages.RoleParty), party.ServerTLS(messages.RoleNode))
	call := peer.NewContext(t.Context(), &peer.Peer{
		AuthInfo: credentials.TLSInfo{State: c.server.ConnectionState()}})
	tc.clock.advance(certificateTTL)
	if err := party.AuthorizeNode(call); err != nil {
		t.Errorf("refused in the last second: %v", err)
	}
	tc.clock.advance(time.Second)
	wantErrorCode(t, party.AuthorizeNode(call), messages.CodeIdentityRefused)
}

// fakeNetwork holds the RPC handlers of several nodes by topic@node.
type fakeNetwork map[string]func(context.Context, string, []byte) ([]byte, error)

// fakeRPC is one node's access to a fakeNetwork.
type fakeRPC struct {
	network fakeNetwork
	name    string
}

func (f fakeRPC) Call(ctx context.Context, node, topic string, body []byte) ([]byte, error) {
	handler, found := f.network[topic+"@"+node]
	if !found {
		return nil, errors.New("unreachable")
	}
	return handler(ctx, f.name, body)
}

func (f fakeRPC) Handle(topic string, handler func(context.Context, string, []byte) ([]byte, error)) {
	f.network[topic+"@"+f.name] = handler
}

// TestRevocationsReachAllNodes changes the list on one node's disk. One member does not respond.
func TestRevocationsReachAllNodes(t *testing.T) {
	t.Parallel()
	tc := newTestCluster(t)
	net := fakeNetwork{}
	members := []string{"node-1", "node-2", "node-3", "node-4", "dead"}
	lists := map[string]*revocations{"node-1": tc.first().Revocations()}
	for _, name := range members[1:4] {
		lists[name] = tc.join(messages.RoleNode, name).Revocations()
	}
	ticks := map[string]chan time.Time{}
	ctx, cancel := context.WithCancel(t.Context())
	done := make(chan struct{})
	for i, name := range members[:4] {
		lists[name].Serve(fakeRPC{net, name})
		ticks[name] = make(chan time.Time)
		sync := RevocationSync{Revocations: lists[name], RPC: fakeRPC{net, name}, Tick: ticks[name],
			Members: func() []string { return members }, Rand: rand.New(rand.NewPCG(7, uint64(i))),
			Publish: tc.facts.publish, Clock: tc.clock.now}
		go func() {
			sync.Run(ctx)
			done <- struct{}{}
		}()
	}
	tc.revoke("node-4")
	rounds := 0
	for ; rounds < 20 && lists["node-2"].Sequence()*lists["node-3"].Sequence()*lists["node-4"].Sequence() == 0; rounds++ {
		for _, name := range members[:4] {
			ticks[name] <- testStart
		}
	}
	cancel()
	for range 4 {
		<-done
	}
	for name, list := range lists {
		if list.Sequence() != 1 {
			t.Errorf("%s knows list %d after %d rounds", name, list.Sequence(), rounds)
		}
	}
	if facts := tc.facts.of(messages.FactRevocationsAccepted); len(facts) < 4 {
		t.Errorf("%d nodes publish the new list", len(facts))
	}
}

// TestInvalidRevocationsArePublished receives lists from a member that forges them or is behind.
func TestInvalidRevocationsArePublished(t *testing.T) {
	t.Parallel()
	tc := newTestCluster(t)
	list := tc.join(messages.RoleNode, "node-2").Revocations()
	if err := list.Accept(tc.list(3, "node-3")); err != nil {
		t.Fatal(err)
	}
	answer := tc.list(2)
	net := fakeNetwork{}
	fakeRPC{net, "node-9"}.Handle(revocationsTopic, func(_ context.Context, from string, body []byte) ([]byte, error) {
		if known := sha256.Sum256(list.Signed()); from != "node-2" || !bytes.Equal(body, known[:]) {
			return nil, fmt.Errorf("%s calls with %x", from, body)
		}
		if answer == nil {
			return nil, messages.NewError(messages.CodeIdentityRefused, "call", "the certificate has expired")
		}
		return answer, nil
	})
	sync := RevocationSync{Revocations: list, RPC: fakeRPC{net, "node-2"},
		Members: func() []string { return []string{"node-9"} }, Rand: rand.New(rand.NewPCG(1, 1)),
		Publish: tc.facts.publish, Clock: tc.clock.now}
	sync.update(t.Context(), sync.Members())
	if got := tc.facts.of(messages.FactRevocationsRefused); len(got) != 0 || list.Sequence() != 3 {
		t.Errorf("an older list is published as invalid: %v, sequence %d", got, list.Sequence())
	}
	answer = nil
	sync.update(t.Context(), sync.Members())
	if got := tc.facts.of(messages.FactRevocationsRefused); len(got) != 0 {
		t.Errorf("a refused call is published as an invalid list: %v", got)
	}
	answer = bytes.Replace(tc.list(9), []byte(`"list":"e`), []byte(`"list":"f`), 1)
	sync.update(t.Context(), sync.Members())
	got := tc.facts.of(messages.FactRevocationsRefused)
	if len(got) != 1 || !strings.Contains(got[0].Detail, "node-9") || list.Sequence() != 3 {
		t.Errorf("a forged list: %v, sequence %d", got, list.Sequence())
	}
	list.Serve(fakeRPC{net, "node-2"})
	if _, err := (fakeRPC{net, "node-9"}).Call(t.Context(), "node-2", revocationsTopic, []byte{1}); err == nil {
		t.Error("a body of one byte is accepted")
	}
}

func TestRevocationListIsBounded(t *testing.T) {
	t.Parallel()
	clock := newTestClock()
	ca, err := NewAuthority("test", time.Hour, clock.now)
	if err != nil {
		t.Fatal(err)
	}
	before := map[string]int64{}
	for i := range 900 {
		before[fmt.Sprintf("%063d", i)] = clock.now().Unix()
	}
	signed, err := ca.signRevocations(1, before)
	if err != nil || len(signed) > maxRevocations/8 {
		t.Fatalf("a long list takes %d bytes: %v", len(signed), err)
	}
	for i := range 900 {
		before[fmt.Sprint("more", i)] = 1
	}
	_, err = ca.signRevocations(2, before)
	wantErrorCode(t, err, messages.CodeOverloaded)
	path := filepath.Join(t.TempDir(), "revoked.json")
	if err := os.WriteFile(path, make([]byte, maxRevocations+1), 0o600); err != nil {
		t.Fatal(err)
	}
	if _, err := openRevocations(path, nil, clock.now); err == nil {
		t.Error("a file above the limit is read")
	}
}
