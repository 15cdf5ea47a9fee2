package scenario

import (
	"encoding/json"
	"fmt"
	"reflect"
	"time"

	"github.com/invopop/jsonschema"

	"kmsgateway/simulations/simulator"
)

// Schema returns the JSON Schema (2020-12) of a scenario file.
func Schema() ([]byte, error) {
	reflector := jsonschema.Reflector{
		FieldNameTag: "yaml", DoNotReference: true, RequiredFromJSONSchemaTags: true,
		Mapper: func(t reflect.Type) *jsonschema.Schema {
			switch t {
			case reflect.TypeFor[time.Duration]():
				return &jsonschema.Schema{Type: "string", Pattern: `^-?([0-9.]+(ns|us|ms|s|m|h))+$|^0$`}
			case reflect.TypeFor[mode]():
				return oneOf(modeNames()...)
			case reflect.TypeFor[simulator.Distribution]():
				return oneOf(string(simulator.Fixed), string(simulator.Uniform),
					string(simulator.Exponential))
			case reflect.TypeFor[direction]():
				return oneOf(string(both), string(out), string(in))
			}
			return nil
		},
		LookupComment: func(t reflect.Type, field string) string {
			return descriptions()[t.Name()+"."+field]
		},
	}
	schema := reflector.Reflect(Scenario{})
	schema.Title = "A scenario of gateway sim"
	text, err := json.MarshalIndent(schema, "", "  ")
	if err != nil {
		return nil, fmt.Errorf("render schema: %w", err)
	}
	return append(text, '\n'), nil
}

func oneOf(names ...string) *jsonschema.Schema {
	s := &jsonschema.Schema{Type: "string"}
	for _, name := range names {
		s.Enum = append(s.Enum, name)
	}
	return s
}

// descriptions documents the keys in the published schema, by type and field.
func descriptions() map[string]string {
	return map[string]string{
		"Scenario.Name":        "lower case letters, digits and hyphens",
		"Scenario.About":       "the question that the scenario answers, and what happens",
		"Scenario.Horizon":     "max duration of a run",
		"Topology.Parties":     "the region of party 1, 2, .. (p1, p2, ..)",
		"Topology.Threshold":   "t, the number of parties that must sign",
		"Topology.Voters":      "max number of nodes that vote in the Raft ledger",
		"Topology.Profile":     "the ledger's timeouts, for near or far nodes",
		"Topology.Near":        "within a region",
		"Topology.Far":         "between regions that links does not name",
		"Link.Jitter":          "max extra delay, random for each message",
		"Link.Loss":            "share of lost packets",
		"KeyPlan.Members":      "the first parties, which make the key; 0: a dealer makes it for all",
		"KeyPlan.Refresh":      "age at which the parties replace their shares",
		"ChainPlan.Period":     "time between blocks",
		"ChainPlan.Safe":       "blocks behind the latest",
		"ChainPlan.Finalized":  "blocks behind the latest",
		"ChainPlan.Nodes":      "confirmations that nodes wait for",
		"ChainPlan.Parties":    "confirmations that parties wait for",
		"Load.Handles":         "ciphertexts of each request",
		"Load.Minutes":         "whose time keys readers wait for, from the next whole minute on",
		"TallyPlan.Count":      "secret votes; they need keys.members",
		"TallyPlan.Ballots":    "of each tally; the sum of fewer than 5 is not decrypted",
		"TallyPlan.Closes":     "when the first tally closes",
		"TallyPlan.Every":      "time between the closing times of two tallies",
		"AlarmPlan.Count":      "calls that an app books at the start",
		"AlarmPlan.Due":        "the time of the first alarm",
		"AlarmPlan.Every":      "time between two alarms",
		"Load.Numbers":         "every n-th request has a random number as its first handle; 0 for none",
		"Load.Quorum":          "every n-th request needs a quorum's attestation; 0 for none",
		"Draws.Arrivals":       "time between requests; its mean is load.every",
		"Draws.Handles":        "ciphertexts of a request, 1 to 16; their mean is load.handles",
		"Draws.Blocks":         "time between blocks, at least 1s; its mean is chain.period",
		"Draws.Faults":         "delay of each fault, which keeps its duration; its mean is shift",
		"Scenario.Policy":      "replaces decisions of the nodes; see simulations/POLICIES.md",
		"Policy.AskNextAfter":  "time without a response after which the next party is asked too",
		"Policy.AskFirst":      "parties that are asked at once",
		"Policy.Attempt":       "time limit of one attempt to collect shares",
		"Policy.FirstRetry":    "max wait after the first attempt; it doubles with each one",
		"Policy.LastRetry":     "max wait between attempts",
		"Policy.RequestsIn":    "region of the nodes that collect and combine shares",
		"Policy.ProxiesIn":     "region of the nodes that call the parties",
		"Policy.Election":      "Raft's heartbeat and election timeout, in place of topology.profile",
		"Policy.SnapshotAfter": "Raft logs between two snapshots, and logs that are kept after one",
		"fault.Select": "names of nodes, parties (p1, ..) and regions, or leader, " +
			"follower, followers, node, nodes, parties, spare-parties (as many as may fail), " +
			"new-parties (those after keys.members)",
		"fault.To":       "default: the end of the run",
		"fault.Others":   "the other end of the links; default: all other hosts",
		"fault.Strategy": "of an attack: a built-in one or your own; see simulations/ATTACKS.md",
		"fault.Depth":    "blocks that are replaced",
		"fault.Keep":     "the new branch includes the same transactions",
		"Assertions.Bound": "max time until a request ends, from the last fault or its submission, " +
			"whichever is later; 0 for none",
		"Assertions.Supersedes": "K: min blocks between two Supersedes of a request",
		"Assertions.Checked":    "invariants that must be checked for a conclusive run; default: all",
		"Assertions.Fulfilled":  "min number of fulfilled requests",
		"Assertions.P99":        "max 99th percentile of the time from submission to end; 0 for none",
	}
}
