package config

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"kmsgateway/actors/chain"
	"kmsgateway/actors/ethereum"
	"kmsgateway/messages"
)

func (c ChainSection) validateRelations() error {
	if c.Gateway == c.Registry {
		return messages.BadConfig("chain.registry", "is the same as chain.gateway")
	}
	if c.Tally == c.Gateway || c.Tally == c.Registry {
		return messages.BadConfig("chain.tally", "is the same as chain.gateway or chain.registry")
	}
	if c.Alarm != "" && slices.Contains([]string{c.Gateway, c.Registry, c.Tally}, c.Alarm) {
		return messages.BadConfig("chain.alarm", "is the same as another contract of the section")
	}
	if c.Quorum > len(c.Endpoints) {
		return messages.BadConfig("chain.quorum", fmt.Sprintf(
			"%d endpoints cannot agree where %d are listed", c.Quorum, len(c.Endpoints)))
	}
	if c.ReportedHashes() {
		return c.validateReported()
	}
	return nil
}

// IsDevChain reports whether a chain id is that of a development chain: the default of geth, or of
// anvil and Hardhat.
func IsDevChain(chain uint64) bool { return chain == 1337 || chain == 31337 }

// ReportedHashes reports whether block hashes do not follow from the headers. A block is then what
// a majority of independent endpoints reports.
func (c ChainSection) ReportedHashes() bool { return c.Hashes == HashesReported }

// HashesReported is the value of chain.hashes for such a chain.
const HashesReported = "reported"

// MinReporters is how many endpoints a chain with reported hashes needs at least, so that none is
// trusted alone and one may fail.
const MinReporters = 3

// validateReported checks that no operator alone decides what a block is.
func (c ChainSection) validateReported() error {
	const with = " where chain.hashes is reported"
	if c.Tally != "" {
		return messages.BadConfig("chain.tally", "want none"+with+": secret votes need proofs of the "+
			"chain's state")
	}
	if len(c.Endpoints) < MinReporters {
		return messages.BadConfig("chain.endpoints", fmt.Sprintf("want at least %d, of different "+
			"operators,%s", MinReporters, with))
	}
	if least := ethereum.Majority(len(c.Endpoints)); c.Quorum < least {
		return messages.BadConfig("chain.quorum", fmt.Sprintf("want %d or more, a majority,%s", least,
			with))
	}
	for at, endpoint := range c.Endpoints {
		for _, other := range c.Endpoints[:at] {
			key := ""
			if strings.EqualFold(strings.TrimSpace(other.Operator), strings.TrimSpace(endpoint.Operator)) {
				key = "operator"
			} else if other.URL == endpoint.URL {
				key = "url"
			}
			if key != "" {
				return messages.BadConfig(fmt.Sprintf("chain.endpoints[%d].%s", at, key),
					"is listed twice: want different operators"+with)
			}
		}
	}
	return nil
}

// FinalityRule parses the configured finality.
func (c ChainSection) FinalityRule() (chain.Finality, error) { return parseFinality(c.Finality) }

// parseFinality parses "latest", "safe", "finalized" or "confirmations:N".
func parseFinality(text string) (chain.Finality, error) {
	switch text {
	case "latest":
		return chain.Confirmations(0), nil
	case "safe":
		return chain.Safe(), nil
	case "finalized":
		return chain.Finalized(), nil
	}
	if count, found := strings.CutPrefix(text, "confirmations:"); found {
		if confirmations, err := strconv.ParseUint(count, 10, 16); err == nil {
			return chain.Confirmations(messages.Height(confirmations)), nil
		}
	}
	return chain.Finality{}, messages.BadConfig("chain.finality",
		"want finalized, safe, latest or confirmations:N")
}

// Contracts parses the addresses of the two contracts.
func (c ChainSection) Contracts() (gateway, registry messages.Address, err error) {
	if gateway, err = parseAddress(c.Gateway); err != nil {
		return gateway, registry, fmt.Errorf("chain.gateway: %w", err)
	}
	if registry, err = parseAddress(c.Registry); err != nil {
		return gateway, registry, fmt.Errorf("chain.registry: %w", err)
	}
	return gateway, registry, nil
}

func parseAddress(text string) (messages.Address, error) {
	var address messages.Address
	err := address.UnmarshalText([]byte(strings.ToLower(text)))
	return address, err
}
