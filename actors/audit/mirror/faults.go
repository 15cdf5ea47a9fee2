package mirror

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"kmsgateway/actors/audit"
	"kmsgateway/messages"
)

// suspicious is how often a log is not valid until that is reported.
const suspicious = 2

// failure is why the log at an address cannot be copied.
type failure struct {
	party messages.PartyIndex
	text  string
	times int // in a row
}

// lateRelease returns what accuses a party of a new leaf whose release is dated long before a
// checkpoint without it, "" if nothing does. An honest party publishes within seconds.
func lateRelease(release audit.Dated, published time.Time) string {
	at := time.Unix(release.Time, 0)
	if release.Time == 0 || published.Sub(at) <= stuckTime {
		return ""
	}
	return fmt.Sprintf("leaf %d is dated %s, but was not in the log at %s", release.Leaf,
		at.UTC().Format(time.RFC3339), published.UTC().Format(time.RFC3339))
}

// accuse publishes what the party has done, and keeps it for Health.
func (m *Mirror) accuse(ctx context.Context, party messages.PartyIndex, problem string) {
	m.mu.Lock()
	m.accused[party] = problem
	m.mu.Unlock()
	m.publish(ctx, party, problem)
}

// report remembers why a log is not valid. It publishes the reason when it finds it again: a
// party that has just begun another log is not at fault.
func (m *Mirror) report(ctx context.Context, party messages.PartyInfo, address string, err error) {
	place := party.Name + " " + address
	m.mu.Lock()
	before := m.failures[place]
	if err == nil {
		delete(m.failures, place)
		m.mu.Unlock()
		return
	}
	now := failure{party.Index, err.Error(), before.times + 1}
	m.failures[place] = now
	m.mu.Unlock()
	if now.times == suspicious {
		m.publish(ctx, party.Index, now.text)
	}
}

func (m *Mirror) publish(ctx context.Context, party messages.PartyIndex, why string) {
	m.config.Publish(ctx, messages.Fact{Name: messages.FactLogFalse, Component: component,
		At: m.config.Clock(), Party: party, Detail: why})
}

// Health reports parties whose logs are false, and a mirror that has no copies.
func (m *Mirror) Health() messages.Health {
	if m.broken != nil {
		return messages.Health{Component: component, Grade: messages.Degraded,
			Detail: "audit logs are not copied: " + m.broken.Error()}
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	var faults []string
	for _, log := range m.logs {
		if log.Fault != "" {
			faults = append(faults, fmt.Sprintf("%s: %s", log.Party, log.Fault))
		}
	}
	for party, problem := range m.accused {
		faults = append(faults, fmt.Sprintf("%s: %s", party, problem))
	}
	for _, p := range m.failures {
		if p.times >= suspicious {
			faults = append(faults, fmt.Sprintf("%s: %s", p.party, p.text))
		}
	}
	if len(faults) == 0 {
		return messages.Health{Component: component, Grade: messages.Healthy}
	}
	slices.Sort(faults)
	return messages.Health{Component: component, Grade: messages.Degraded,
		Detail: "false audit logs: " + strings.Join(faults, "; ")}
}
