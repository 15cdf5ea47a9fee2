package main

import (
	"strings"
	"time"

	"github.com/spf13/cobra"

	"kmsgateway/bootstrap/cli"
	"kmsgateway/bootstrap/keys"
	"kmsgateway/messages"
)

func deployCommand() *cobra.Command {
	var what keys.DeployOptions
	var dry bool
	var alarmFor string
	var form output
	deploy := &cobra.Command{
		Use:   "deploy --rpc URL --sender FILE",
		Short: "Deploy registry and gateway; print the chain section of the configurations",
		Args:  cli.Exactly(0),
		RunE: func(cmd *cobra.Command, _ []string) error {
			if err := form.check(); err != nil {
				return err
			}
			for _, name := range []string{"delay", "min-lifetime"} { // 0 stands for their defaults
				if value, _ := cmd.Flags().GetDuration(name); cmd.Flags().Changed(name) && value < time.Second {
					return cli.Malformed(name, "want at least 1s, or leave it out for the default")
				}
			}
			what.Progress = func(line string) { cmd.PrintErrln(line) }
			if alarmFor != "" {
				return deployAlarm(cmd, what, alarmFor, form)
			}
			if dry {
				chain, account, err := what.Preview(cmd.Context())
				if err != nil {
					return cli.Interrupted(cmd.Context(), err)
				}
				return form.print(cmd, map[string]any{"chain": chain, "sender": account.String()},
					func(p *page) {
						p.line("would deploy KMSRegistry and GatewayContract to chain %d from %s", chain, account)
					})
			}
			deployed, err := keys.Deploy(cmd.Context(), what)
			if err != nil {
				return cli.Interrupted(cmd.Context(), err)
			}
			if form == outputTable {
				form = outputYAML // configurations are YAML
			}
			return form.print(cmd, map[string]keys.Deployed{"chain": deployed}, nil)
		},
	}
	flags := deploy.Flags()
	flags.StringSliceVar(&what.RPC, "rpc", nil, "JSON-RPC endpoint of the chain; repeat it where "+
		"block hashes do not follow from the headers")
	flags.StringVar(&what.SenderKey, "sender", "",
		"key file of the account that deploys the contracts and governs them")
	flags.StringVar(&what.PublicKey, "key", "", "public key file to register")
	flags.Uint64Var(&what.Chain, "chain-id", 0,
		"refuse an endpoint of another chain; default: any chain")
	flags.DurationVar(&what.Grace, "grace", 10*time.Minute,
		"time after a request's deadline in which it can still be settled")
	flags.DurationVar(&what.MinLifetime, "min-lifetime", 0,
		"least time between a request and its deadline; default: measured, longer than the chain takes "+
			"to finalize a block")
	flags.DurationVar(&what.Delay, "delay", 0,
		"delay of governance actions; default 48h, none on development chains")
	flags.StringVar(&alarmFor, "alarm-for", "",
		"address of the registry of an earlier deployment: deploy only an alarm contract for it")
	flags.BoolVar(&dry, "dry-run", false, "print what would be deployed and do nothing")
	form.flag(deploy)
	cli.Require(deploy, "rpc", "sender")
	for _, other := range []string{"key", "grace", "min-lifetime", "delay", "dry-run"} {
		deploy.MarkFlagsMutuallyExclusive("alarm-for", other)
	}
	return deploy
}

// deployAlarm adds an alarm contract to a deployment, and prints its key of the configurations.
func deployAlarm(cmd *cobra.Command, what keys.DeployOptions, registry string, form output) error {
	var address messages.Address
	if address.UnmarshalText([]byte(strings.ToLower(registry))) != nil {
		return cli.Malformed("alarm-for", "want the address of the registry: 0x and 40 hex digits")
	}
	alarm, err := keys.DeployAlarm(cmd.Context(), what, address)
	if err != nil {
		return cli.Interrupted(cmd.Context(), err)
	}
	if form == outputTable {
		form = outputYAML
	}
	return form.print(cmd, map[string]any{"chain": map[string]any{"alarm": alarm}}, nil)
}
