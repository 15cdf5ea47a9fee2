package bootstrap

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	"kmsgateway/actors/ceremony"
	"kmsgateway/actors/ethereum"
	"kmsgateway/bootstrap/admin"
	"kmsgateway/bootstrap/api"
	"kmsgateway/bootstrap/config"
	"kmsgateway/bootstrap/keys"
	"kmsgateway/bootstrap/progress"
	"kmsgateway/bootstrap/upgrade/program"
	"kmsgateway/messages"
)

func (n *Node) startAPI(context.Context) (err error) {
	if err = n.watchMetrics(); err != nil {
		return err
	}
	n.public = progress.New(progress.Config{Status: n.chain.RequestStatus, Find: n.core.ledger.Find,
		Delay: n.delayOf, Every: n.cfg.Chain.Poll})
	n.api, err = startAPI(api.Config{Listen: n.cfg.Node.HTTP, Users: n.core.users,
		Keys: n.publicKeys, Audit: n.mirror, Owners: n.questions(),
		Public: n.public, Times: n.core.timeKeys,
		Operators: n.operators(func() any { return n.Status() })}, n.telemetry, n.chain, n.Health)
	return err
}

// delayOf returns the code of the error that delays a request, "" if it is not late. The node where
// the request's actor runs knows it.
func (n *Node) delayOf(ctx context.Context, request messages.RequestID) messages.Code {
	const late = 10 * time.Second // most requests have ended by then
	if own, err := n.admin.timeline.Request(request.String()); err == nil &&
		n.admin.clock().Sub(own.First) < late {
		return ""
	}
	found, err := nodeOperator{&n.admin, n}.gather(ctx, request.String())
	if err != nil || found.State != admin.StateOpen {
		return ""
	}
	return messages.Code(found.Code)
}

// operators configures the address for operators.
func (n *Node) operators(status func() any) api.Operators {
	own := n.cfg.Node
	return api.Operators{Listen: config.AdminAddresses(own.Admin, own.HTTP), Names: own.AdminNames,
		Metrics: n.telemetry.Metrics(), Status: status, Document: n.admin.Document,
		Moved: n.telemetry.Moved}
}

// publicKeys returns the keys for the users' API, and the chain's time if the chain responds.
func (n *Node) publicKeys() messages.PublicKeys {
	ctx, cancel := context.WithTimeout(context.Background(), ethereum.DefaultTimeout)
	defer cancel()
	now, _ := n.chain.Time(ctx) // 0 after an error
	public := messages.PublicKeys{Chain: n.core.cfg.Chain, Gateway: n.core.cfg.Gateway, Time: now}
	serving := n.partyClients.serveReads(ctx, n.ableParties(), n.core.cfg.Clock())
	for _, key := range n.keySet.Keys() {
		able := 0
		for party, reads := range serving {
			if reads && key.ShareOf(party) > 0 {
				able++
			}
		}
		public.Keys = append(public.Keys, messages.PublicKey{ID: key.Key, Epoch: key.Epoch,
			Threshold: key.Threshold, Parties: key.Parties, Master: key.Master[:],
			Reads: able >= key.Threshold})
	}
	return public
}

// ableParties returns the parties that have signed or answered lately.
func (n *Node) ableParties() []messages.PartyInfo {
	able := map[messages.PartyIndex]bool{}
	for _, health := range n.core.monitor.Parties(n.core.cfg.Clock()) {
		able[health.Party] = health.Able
	}
	return slices.DeleteFunc(slices.Clone(n.keySet.AllParties()), func(party messages.PartyInfo) bool {
		return !able[party.Index] || len(party.Endpoints) == 0
	})
}

// NodeStatus is the response of /v1/status.
type NodeStatus struct {
	Node      string   `json:"node"`
	Region    string   `json:"region"`
	Version   string   `json:"version"`
	Leader    string   `json:"leader"`
	Voters    []string `json:"voters"` // Raft voters in this node's replica
	Chain     uint64   `json:"chain"`
	Cursor    string   `json:"cursor"`
	Open      int      `json:"open"`
	Fulfilled uint64   `json:"fulfilled"`
	Rejected  uint64   `json:"rejected"`
	Expired   uint64   `json:"expired"`
	Keys      []string `json:"keys"`
	Parties   []string `json:"parties"`
}

// Status returns the node's state.
func (n *Node) Status() NodeStatus {
	counts := n.core.ledger.Counts()
	status := NodeStatus{Node: n.cfg.Node.Name, Region: n.cfg.Node.Region, Version: n.admin.version,
		Leader: n.Leader(), Chain: n.cfg.Chain.ID, Cursor: n.core.ledger.Cursor().String(),
		Open: counts.Open, Fulfilled: counts.Fulfilled, Rejected: counts.Rejected,
		Expired: counts.Expired}
	for _, server := range n.core.ledger.Servers() {
		if server.Voter {
			status.Voters = append(status.Voters, server.Name)
		}
	}
	for _, key := range n.keySet.Keys() {
		status.Keys = append(status.Keys, key.Key.String())
	}
	for _, party := range n.core.monitor.Parties(n.core.cfg.Clock()) {
		text := party.Party.String() + "@" + string(party.Region)
		if !party.Able {
			text += " cannot sign"
		}
		status.Parties = append(status.Parties, text)
	}
	return status
}

// partyOperator implements the admin API of a party.
type partyOperator struct {
	*adminEndpoint
	party *Party
	keys.Operator
}

// Renew implements admin.Ceremonies. The nodes learn the new account at once, since they post the
// entries of no other one.
func (o partyOperator) Renew(ctx context.Context) (ceremony.Renewal, error) {
	renewal, err := o.Operator.Renew(ctx)
	if err == nil {
		err = o.party.announce(ctx)
	}
	return renewal, err
}

// Pause implements admin.Serving.
func (o partyOperator) Pause(ctx context.Context, force, end bool) error {
	if !force && !o.party.party.Draining() {
		if err := o.party.renewer.mayLeave(ctx); err != nil {
			return err
		}
	}
	if err := o.party.party.Drain(ctx); err != nil || !end {
		return err
	}
	return o.Drain(ctx)
}

// Resume implements admin.Serving.
func (o partyOperator) Resume(context.Context) error {
	o.party.party.Resume()
	return nil
}

// Status implements admin.Process.
func (o partyOperator) Status(context.Context) (admin.Status, error) {
	p := o.party
	var served []messages.KeyInfo
	for _, key := range p.party.Keys() {
		served = append(served, key.Info)
	}
	return admin.Status{Kind: admin.KindParty, Name: p.cfg.Name(), Region: p.cfg.Party.Region,
		Address: cmp.Or(p.cfg.Party.Advertise, p.Addr()), Version: o.version,
		Draining: o.draining() || p.party.Draining(), Chain: p.cfg.Chain.ID,
		Components:  admin.ComponentsOf(p.telemetry.Health(p.Health())),
		Keys:        servedKeys(served, p.adminKeys),
		Certificate: adminCertificate(p.identity, p.renewer.standing())}, nil
}

// program describes the program of this party.
func (p *Party) program() admin.Program {
	own := program.Describe(messages.RoleParty, p.admin.version)
	own.Name, own.Tally = p.identity.Name, p.cfg.Chain.Tally
	own.Proven = p.party.HasSigned() || len(p.party.Keys()) == 0
	own.Upkeep = upkeep(p.cfg.Party.Data, p.identity, p.chain, p.admin.clock())
	return own
}

// Internals implements admin.Process.
func (o partyOperator) Internals(context.Context) (admin.Internals, error) {
	return o.party.telemetry.Internals()
}

// Programs implements admin.Process.
func (o partyOperator) Programs(context.Context) ([]admin.Program, error) {
	return []admin.Program{o.party.program()}, nil
}

// Keys implements admin.Process.
func (o partyOperator) Keys(context.Context) (admin.Keys, error) {
	all := keys.Describe(o.Log, o.Parties())
	keys.AddDealt(&all, o.party.adminKeys)
	return all, o.Member.AddPart(&all)
}

// Request implements admin.Process.
func (o partyOperator) Request(_ context.Context, id string) (admin.Timeline, error) {
	return o.timeline.Request(id)
}

// Request implements admin.Process.
func (o nodeOperator) Request(ctx context.Context, id string) (admin.Timeline, error) {
	found, err := o.gather(ctx, id)
	if waiting, is := o.waiting(id); is && errors.Is(err, admin.ErrNotFound) {
		return waiting, nil
	}
	failed := slices.ContainsFunc(found.Events, func(e admin.Event) bool {
		return e.Stage == string(messages.FactCallbackFailed)
	})
	if request, parseErr := messages.ParseRequestID(found.Request); failed && parseErr == nil {
		found.Callback = o.callbackOf(ctx, request)
	}
	return found, err
}

// waiting looks up a request by its whole digest in the ledger. One that is not due has no history.
func (o nodeOperator) waiting(digest string) (found admin.Timeline, is bool) {
	id := messages.RequestID{Chain: messages.ChainID(o.node.cfg.Chain.ID)}
	if id.Digest.UnmarshalText([]byte(strings.ToLower(digest))) != nil {
		return found, false
	}
	row, open, _, _ := o.node.core.ledger.Row(id)
	found.Request, found.State = id.String(), admin.StateOpen
	found.Asked = []string{o.node.cfg.Node.Name}
	found.Stage = "due at " + time.Unix(int64(row.DueAt), 0).UTC().Format(time.RFC3339)
	return found, open
}

// callbackOf says how a failed callback would end now; nothing if that cannot be read.
func (o nodeOperator) callbackOf(ctx context.Context, request messages.RequestID) admin.Callback {
	if request.Number > 0 {
		now, _ := o.node.public.Of(ctx, request.Number) // zero after an error
		return now.Callback
	}
	if failure, err := o.node.chain.AlarmFailure(ctx, request.Digest); err == nil && failure != nil {
		return progress.Callback(failure)
	}
	return admin.Callback{}
}

// gather returns what the cluster's nodes remember of a request.
func (o nodeOperator) gather(ctx context.Context, id string) (admin.Timeline, error) {
	if o.node.network == nil {
		return o.timeline.Request(id)
	}
	return o.timeline.Gather(ctx, o.node.network.RPC(), o.node.core.others(), id)
}
