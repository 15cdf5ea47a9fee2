package chainclient

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"kmsgateway/actors/ethereum"
	"kmsgateway/bootstrap/config"
	"kmsgateway/messages"
)

// Dial creates a chain client. It checks chain id, genesis and deployment.
func Dial(ctx context.Context, section config.ChainSection, clock messages.Clock,
	publish messages.Publish) (*ethereum.Client, error) {
	client, err := open(ctx, section, clock, publish, nil, nil)
	if err != nil {
		return nil, err
	}
	if err := client.Connect(ctx); err != nil {
		return nil, errors.Join(inChainSection(err), client.Close())
	}
	return client, nil
}

// open creates a chain client that has not checked the deployment yet. No endpoint has to respond.
// shared may be nil. final returns the final blocks of the ledger; it is nil without one.
func open(ctx context.Context, section config.ChainSection, clock messages.Clock,
	publish messages.Publish, shared ethereum.SharedCache, final func() []messages.BlockRef) (
	*ethereum.Client, error) {
	gateway, registry, err := section.Contracts()
	if err != nil {
		return nil, err
	}
	finality, err := section.FinalityRule()
	if err != nil {
		return nil, err
	}
	optional, err := section.OptionalAddresses()
	if err != nil {
		return nil, err
	}
	cfg := ethereum.Config{ChainID: messages.ChainID(section.ID), Gateway: gateway,
		Registry: registry, Tally: optional[messages.KindSum], Alarm: optional[messages.KindAlarm],
		Start: messages.Height(section.Start), Finality: finality,
		Timeout: section.Timeout, Poll: section.Poll, Quorum: section.Quorum,
		WSEndpoints: section.WSEndpoints, ReportedHashes: section.ReportedHashes(),
		Shared: shared, Final: final, Publish: publish, Clock: clock}
	if section.Genesis != "" {
		if err := cfg.Genesis.UnmarshalText([]byte(strings.ToLower(section.Genesis))); err != nil {
			return nil, fmt.Errorf("chain.genesis: %w", err)
		}
	}
	for _, endpoint := range section.Endpoints {
		cfg.Endpoints = append(cfg.Endpoints, endpoint.URL)
	}
	client, err := ethereum.Open(ctx, cfg)
	return client, inChainSection(err)
}

// inChainSection completes the key that a CONFIG error of the client names.
func inChainSection(err error) error {
	var bad *messages.GatewayError
	if errors.As(err, &bad) && bad.Code == messages.CodeConfig {
		bad.Field = "chain." + bad.Field
	}
	return err
}
