package config

import (
	"fmt"

	"kmsgateway/messages"
)

// OptionalContract is a contract beside the gateway. Its requests are served if it is configured.
type OptionalContract struct {
	Kind     messages.RequestKind
	Key      string // in the configuration
	Request  string // what one of its requests is called
	Requests string // and several
	Address  string // "" if it is not configured
}

// Optional returns the contracts beside the gateway, configured or not.
func (c ChainSection) Optional() []OptionalContract {
	return []OptionalContract{{messages.KindSum, "chain.tally", "tally", "tallies", c.Tally},
		{messages.KindAlarm, "chain.alarm", "alarm", "alarms", c.Alarm}}
}

// OptionalAddresses parses the addresses of the configured contracts beside the gateway.
func (c ChainSection) OptionalAddresses() (map[messages.RequestKind]messages.Address, error) {
	addresses := map[messages.RequestKind]messages.Address{}
	for _, contract := range c.Optional() {
		if contract.Address == "" {
			continue
		}
		address, err := parseAddress(contract.Address)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", contract.Key, err)
		}
		addresses[contract.Kind] = address
	}
	return addresses, nil
}
