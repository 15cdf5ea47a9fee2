package main

import (
	"cmp"
	"context"
	"encoding/hex"
	"errors"
	"fmt"
	"os"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"kmsgateway/actors/ethereum"
	"kmsgateway/bootstrap/admin"
	"kmsgateway/bootstrap/cli"
	"kmsgateway/messages"
)

func listRequestsCommand() *cobra.Command {
	list := &cobra.Command{
		Use:   "list",
		Short: "List the latest requests of a node",
		Long: "Shows what one process remembers since its start: up to 10,000 requests; closed ones " +
			"are dropped first. The audit log and the chain have the permanent record.",
	}
	state := list.Flags().String("state", "", "open, closed, fulfilled, rejected, expired, answered")
	limit := list.Flags().Int("limit", admin.DefaultLines, "maximum number of requests")
	return clientCommand(list, cli.Exactly(0), func(ctx context.Context, cmd *cobra.Command,
		client *admin.Client, form output, _ []string) error {
		requests, err := client.Requests(ctx, admin.Filter{State: *state}, *limit)
		if err != nil {
			return err
		}
		return form.print(cmd, requests, func(p *page) {
			var rows [][]string
			for _, r := range requests {
				number, digest := requestParts(r.Request)
				rows = append(rows, []string{number, digest, r.State, r.Stage, strconv.Itoa(r.Shares),
					took(r.Took), timestamp(r.First), r.Code})
			}
			p.table("NUMBER DIGEST STATE STAGE SHARES TOOK FIRST CODE", rows)
		})
	})
}

// digestShown is the length of an abbreviated digest, enough to identify a request in nearly every
// case.
const digestShown = 12

// requestParts returns the number and the abbreviated digest of a request id; request show accepts
// either.
func requestParts(id string) (number, digest string) {
	parts := strings.Split(id, "/")
	if len(parts) != 3 {
		return id, ""
	}
	return parts[1], parts[2][:min(digestShown, len(parts[2]))]
}

func showRequestCommand() *cobra.Command {
	show := &cobra.Command{
		Use:   "show ID",
		Short: "Show the history of one request and the response of each party",
		Long: "ID is a number, the start of a digest (0x and at least 8 hex digits), or " +
			"chain/number/digest. An alarm or a tally that is not due yet needs its whole id.",
	}
	artifact := show.Flags().String("abi", "",
		"file with the app's ABI, such as out/App.sol/App.json, to name the error of a failed callback")
	return clientCommand(show, cli.Exactly(1), func(ctx context.Context, cmd *cobra.Command,
		client *admin.Client, form output, args []string) error {
		timeline, err := client.Request(ctx, args[0])
		if errors.Is(err, admin.ErrNotFound) {
			return fmt.Errorf("%w (a handle is no request's id: gateway request list shows what the "+
				"process remembers)", err)
		}
		if err != nil {
			return err
		}
		if err := nameError(&timeline.Callback, *artifact); err != nil {
			return err
		}
		return form.print(cmd, timeline, func(p *page) { drawTimeline(p, timeline) })
	})
}

// nameError decodes the error with which a callback reverts by the app's ABI, if a file has it.
func nameError(callback *admin.Callback, path string) error {
	if path == "" {
		return nil
	}
	artifact, err := os.ReadFile(path)
	if err != nil {
		return messages.BadFile("--abi", err)
	}
	revert, err := hex.DecodeString(strings.TrimPrefix(callback.Revert, "0x"))
	if err != nil || len(revert) == 0 {
		return nil // it did not revert, or gave no reason
	}
	reason, err := ethereum.ExplainRevert(revert, artifact)
	if err == nil {
		callback.Explanation = "it reverts with " + reason
	}
	return err
}

func drawTimeline(p *page, t admin.Timeline) {
	p.line("request  %s", t.Request)
	if t.State == admin.StateOpen && len(t.Events) == 0 { // it is not due yet
		p.line("state    %s, %s", t.State, t.Stage)
		return
	}
	p.line("state    %s, %s after %s", t.State, t.Stage, took(t.Took))
	if t.Code != "" {
		p.line("because  %s", because(t.Code, ""))
	}
	p.line("sources  %s", strings.Join(t.Asked, ", "))
	if len(t.Silent) > 0 {
		p.line("missing  %s", strings.Join(t.Silent, ", "))
	}
	if text := callbackLine(t.Events); text != "" {
		p.line("callback %s", text)
	}
	if t.Callback.Explanation != "" {
		p.line("         %s", t.Callback.Explanation)
	}
	if t.Dropped > 0 {
		p.line("dropped  %d earlier events", t.Dropped)
	}
	var parties [][]string
	for _, a := range t.Responses {
		parties = append(parties, []string{fmt.Sprintf("party-%d", a.Party), a.Region, a.State,
			strconv.Itoa(a.Asked), took(a.Took), because(a.Code, a.Detail)})
	}
	p.line("")
	p.table("PARTY REGION STATE ASKED TOOK WHY", parties)
	var events [][]string
	for _, e := range t.Events {
		party := ""
		if e.Party != 0 {
			party = fmt.Sprintf("party-%d", e.Party)
		}
		events = append(events, []string{"+" + e.At.Sub(t.First).String(), e.Stage, e.Node, e.Component,
			party,
			e.Region, took(e.Took), strings.TrimSpace(e.Code + " " + e.Detail)})
	}
	p.line("")
	p.table("AT STAGE NODE COMPONENT PARTY REGION TOOK DETAIL", events)
}

// callbackLine says what became of the app's callback, "" if it is not known to have failed. A
// failed attempt to repeat it has a detail, which counts the attempts.
func callbackLine(events []admin.Event) (text string) {
	for _, e := range events {
		switch messages.FactName(e.Stage) {
		case messages.FactCallbackFailed:
			text = "failed; " + cmp.Or(e.Detail, "it is tried again until the request's deadline")
		case messages.FactCallbackRetried:
			text = "failed, then sent again"
		}
	}
	return text
}

// because describes an error code, with the detail that came with it.
func because(code, detail string) string {
	if code == "" {
		return detail
	}
	text := code + ": " + messages.ReasonOf(messages.Code(code)).Short
	if detail != "" {
		text += " (" + detail + ")"
	}
	return text
}
