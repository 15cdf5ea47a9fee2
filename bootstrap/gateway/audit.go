package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"kmsgateway/actors/audit"
	"kmsgateway/actors/audit/mirror"
	"kmsgateway/bootstrap/auditlog"
	"kmsgateway/bootstrap/cli"
	"kmsgateway/bootstrap/keys"
	"kmsgateway/messages"
)

// defaultNode is the address of a node on this machine.
const defaultNode = "http://127.0.0.1:8080"

func nodeFlag(cmd *cobra.Command, into *string) {
	cmd.Flags().StringVar(into, "node", defaultNode, "HTTP address of any node")
}

func tailCommand() *cobra.Command {
	var address string
	var party uint16
	var form output
	tail := &cobra.Command{
		Use:   "tail",
		Short: "Follow what parties release",
		Long: "Prints the newest releases, then each new one until it is interrupted. A release to a " +
			"user shows neither the user nor the secret: gateway log who tells its owner.",
		Args: cli.Exactly(0),
		RunE: func(cmd *cobra.Command, _ []string) error {
			if err := form.check(); err != nil {
				return err
			}
			node, err := mirror.NewNode(address)
			if err != nil {
				return err
			}
			defer node.Close()
			out := cmd.OutOrStdout()
			err = node.Tail(cmd.Context(), messages.PartyIndex(party), func(e mirror.Entry) error {
				if form != outputTable {
					return json.NewEncoder(out).Encode(e)
				}
				_, err := fmt.Fprintf(out, "%s  %s  leaf %d  %s\n", timestamp(e.Time), e.Party, e.Leaf,
					describeEntry(e))
				return err
			})
			return cli.Interrupted(cmd.Context(), err)
		},
	}
	nodeFlag(tail, &address)
	tail.Flags().Uint16Var(&party, "party", 0, "number of one party; 0 means all")
	form.flag(tail)
	return tail
}

// describeEntry says what a party has released, and to whom.
func describeEntry(e mirror.Entry) string {
	switch {
	case e.Notice != nil:
		return e.Notice.String()
	case e.ToUser:
		return "to a user"
	case e.TimeKey != messages.TimeKey{}:
		return "to everybody  " + e.TimeKey.String()
	default:
		return fmt.Sprintf("to everybody  request %d, handles: %d", e.Request.Number, len(e.Handles))
	}
}

func proveCommand() *cobra.Command {
	var address, path string
	prove := &cobra.Command{
		Use:   "prove REQUEST",
		Short: "Write a proof of who has released a request to everybody",
		Long: "REQUEST is the number that the contract gave the request. Anybody can check the file " +
			"with gateway log verify. The owner of a secret gets proofs of all releases by gateway " +
			"log who.",
		Args: cli.Exactly(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			number, err := strconv.ParseUint(args[0], 10, 64)
			if err != nil || number == 0 {
				return messages.MalformedField("REQUEST", "want the number of a public request")
			}
			node, err := mirror.NewNode(address)
			if err != nil {
				return err
			}
			defer node.Close()
			proof, err := node.Prove(cmd.Context(), number)
			if err == nil {
				_, err = proof.Check()
			}
			if err != nil {
				return cli.Interrupted(cmd.Context(), err)
			}
			return writeDocument(cmd, path, mirror.Document{Release: &proof})
		},
	}
	nodeFlag(prove, &address)
	prove.Flags().StringVar(&path, "out", "", "file to write; by default the standard output")
	return prove
}

// writeDocument writes a document to a file that only this user can read, or to the standard output
// if path is empty.
func writeDocument(cmd *cobra.Command, path string, document mirror.Document) error {
	text, err := json.MarshalIndent(document, "", "  ")
	if err != nil {
		return err
	}
	if path == "" {
		_, err = fmt.Fprintf(cmd.OutOrStdout(), "%s\n", text)
		return err
	}
	return os.WriteFile(path, text, 0o600)
}

func verifyLogCommand() *cobra.Command {
	var from keys.KeyLogOptions
	var address string
	var save bool
	var form output
	verify := &cobra.Command{
		Use:   "verify FILE|FOLDER",
		Short: "Check a proof, or the logs of all parties against the chain",
		Long: "Works offline. FILE is what gateway log prove or who has written. FOLDER has the logs " +
			"of all parties and the requests of the chain. With --save it is filled before, from a node " +
			"and the chain.\n\n" +
			"A folder proves which party has released what nobody has requested, or the key of a time " +
			"before that time, or gives an index that " +
			"hides a release, or has changed its log after it was anchored on the chain. A request that " +
			"was decrypted, but is in too few logs, proves that one of the other parties has released " +
			"without logging, or has published nothing for ten minutes: its disk may be full. The node " +
			"adds shares that it got and that are in no log, which proves nothing yet: ask the party. " +
			"Compare the accounts of the parties with gateway key show. A lost log is listed as " +
			"unread.\n\n" +
			"At a party, FOLDER is its data folder, also while it runs. With --gateway, each permit is " +
			"checked for which the party has released something to a user.\n\n" +
			"Exits 0 if everything is right, 1 if a party is at fault, 2 if too few parties have answered " +
			"the owner, and 65 if files were changed.",
		Args: cli.Exactly(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			if err := form.check(); err != nil {
				return err
			}
			if save != (len(from.Endpoints) > 0) {
				return cli.Usage(errors.New("use --save and --rpc together"))
			}
			if save {
				node, err := mirror.NewNode(address)
				if err != nil {
					return err
				}
				defer node.Close()
				if err := auditlog.Collect(cmd.Context(), node, from, args[0]); err != nil {
					return cli.Interrupted(cmd.Context(), err)
				}
			}
			info, err := os.Stat(args[0])
			if err != nil {
				return messages.MalformedField("FILE", err.Error())
			}
			if !info.IsDir() {
				return verifyDocument(cmd, form, args[0])
			}
			if mirror.IsPartyFolder(args[0]) {
				return verifyParty(cmd, form, args[0], from.Gateway)
			}
			found, err := mirror.CheckFolder(cmd.Context(), args[0])
			if err != nil && !errors.Is(err, mirror.ErrFalse) {
				return cli.Interrupted(cmd.Context(), err)
			}
			return errors.Join(err, form.print(cmd, found, func(p *page) { drawComparison(p, found) }))
		},
	}
	flags := verify.Flags()
	flags.BoolVar(&save, "save", false, "fill FOLDER before, from --node and --rpc")
	flags.StringSliceVar(&from.Endpoints, "rpc", nil,
		"JSON-RPC endpoint of the chain; of several, a majority must agree")
	flags.StringVar(&from.Gateway, "gateway", "",
		"address of the gateway contract; by default, the node names it")
	flags.Uint64Var(&from.Start, "start", 0,
		"block of the gateway's deployment; saves time on long chains")
	flags.StringVar(&from.Finality, "finality", "finalized", "as chain.finality of a node")
	nodeFlag(verify, &address)
	form.flag(verify)
	return verify
}

// verifyParty checks what a party has released by its own data.
func verifyParty(cmd *cobra.Command, form output, folder, address string) error {
	var gateway messages.Address
	if err := gateway.UnmarshalText([]byte(address)); err != nil {
		return messages.MalformedField("--gateway",
			"want the address of the contract, for which users have signed their permits")
	}
	found, err := mirror.CheckParty(folder, gateway)
	if err != nil && !errors.Is(err, mirror.ErrFalse) {
		return err
	}
	return errors.Join(err, form.print(cmd, found, func(p *page) {
		p.line("releases  %d, of them %d to users", found.Releases, found.ToUsers)
		for _, fault := range found.Faults {
			p.line("FALSE     %s", describeFault(fault))
		}
		if found.ByContracts > 0 {
			p.line("wallets   only the chain knows whether contracts have signed %d permits",
				found.ByContracts)
		}
		if found.Verified {
			p.line("verified  each release to a user has a permit that names the secret")
		}
	}))
}

func drawComparison(p *page, c mirror.Comparison) {
	var rows [][]string
	for _, log := range c.Logs {
		cosigned := "not proven"
		if !log.Cosigned.IsZero() {
			cosigned = timestamp(log.Cosigned)
		}
		rows = append(rows, []string{log.Party.String(), log.Name, fmt.Sprint(log.Size),
			fmt.Sprint(log.Anchored), cosigned, log.Account.String()})
	}
	p.table("PARTY LOG LEAVES ANCHORED COSIGNED ACCOUNT", rows)
	p.line("")
	p.line("compared with %d requests up to block %d of gateway %s", c.Requests, c.Block, c.Gateway)
	if c.Skipped > 0 {
		p.line("skipped   %d requests: some parties had no log yet when these were decrypted, or have "+
			"published nothing since", c.Skipped)
	}
	for _, log := range c.Logs {
		if log.Unread != "" {
			p.line("unread    %s, log %s: %s", log.Party, log.Name, log.Unread)
		}
	}
	for _, fault := range c.Faults {
		p.line("FALSE     %s", describeFault(fault))
	}
	for _, fault := range c.Unproven {
		p.line("unproven  %s", describeFault(fault))
	}
	if c.Verified {
		p.line("verified  every leaf that was read, and that each decrypted request is in enough logs")
	}
}

// describeFault names log, leaf and request of a fault, as far as it has them.
func describeFault(fault audit.Fault) string {
	var about []string
	if fault.Party != 0 {
		about = append(about, fault.Party.String())
	}
	if fault.Log != "" {
		about = append(about, "log "+fault.Log)
	}
	if fault.Leaf != nil {
		about = append(about, fmt.Sprintf("leaf %d", *fault.Leaf))
	}
	if !fault.Request.IsZero() {
		about = append(about, fmt.Sprintf("request %d", fault.Request.Number))
	}
	return strings.Join(about, ", ") + ": " + fault.Problem
}

// verifyDocument checks a file without a connection.
func verifyDocument(cmd *cobra.Command, form output, path string) error {
	document, err := mirror.ReadDocument(path)
	if err != nil {
		return err
	}
	if document.Who != nil {
		return printReaders(cmd, form, *document.Who, false, nil)
	}
	released, err := document.Release.Check()
	if err != nil {
		return messages.MalformedField("FILE", err.Error())
	}
	return form.print(cmd, released, func(p *page) {
		p.line("request %s was released to everybody", document.Release.Request)
		var rows [][]string
		for _, r := range released {
			rows = append(rows, []string{timestamp(r.Time), r.Party.String(), fmt.Sprint(r.Leaf),
				r.Account.String()})
		}
		p.table("TIME PARTY LEAF ACCOUNT", rows)
	})
}
