package simulator

import (
	"time"

	"kmsgateway/actors/dispatch"
	"kmsgateway/actors/request"
	"kmsgateway/bootstrap"
	"kmsgateway/cluster/actorhost"
	"kmsgateway/cluster/ledger"
	"kmsgateway/messages"
)

// Policy replaces decisions of the nodes. A zero field leaves the decision to the gateway's code.
// simulations/POLICIES.md explains each one.
type Policy struct {
	AskNextAfter  time.Duration   `yaml:"ask_next_after,omitempty" validate:"min=0,max=1h"`
	AskFirst      int             `yaml:"ask_first,omitempty" validate:"min=0,max=64"`
	Attempt       time.Duration   `yaml:"attempt,omitempty" validate:"omitempty,min=10ms,max=1h"`
	FirstRetry    time.Duration   `yaml:"first_retry,omitempty" validate:"omitempty,min=10ms,max=1h"`
	LastRetry     time.Duration   `yaml:"last_retry,omitempty" validate:"omitempty,min=10ms,max=1h"`
	RequestsIn    messages.Region `yaml:"requests_in,omitempty" validate:"omitempty,label"`
	ProxiesIn     messages.Region `yaml:"proxies_in,omitempty" validate:"omitempty,label"`
	Election      time.Duration   `yaml:"election,omitempty" validate:"omitempty,min=10ms,max=1m"`
	SnapshotAfter uint64          `yaml:"snapshot_after,omitempty" validate:"omitempty,min=8,max=4096"`
}

// ofCore returns the policy as a node takes it.
func (p Policy) ofCore() bootstrap.Policy {
	return bootstrap.Policy{Asking: request.Asking{NextAfter: p.AskNextAfter, First: p.AskFirst},
		Attempt: p.Attempt, Backoff: dispatch.Backoff{First: p.FirstRetry, Last: p.LastRetry},
		Regions:      actorhost.Regions{Requests: p.RequestsIn, Proxies: p.ProxiesIn},
		Timing:       ledger.TimingOf(p.Election),
		SnapshotLogs: p.SnapshotAfter}
}
