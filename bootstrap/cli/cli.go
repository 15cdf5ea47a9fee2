// Package cli has what the command lines of gateway and gateway-dev share: signals, exit statuses
// and checks of arguments.
package cli

import (
	"context"
	"fmt"
	"os"
	"os/signal"
	"slices"
	"strings"
	"syscall"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"kmsgateway/messages"
)

// Root returns the root of the commands of a program. It is called gateway in both programs, since
// users start gateway-dev through gateway.
func Root(short string, commands ...*cobra.Command) *cobra.Command {
	root := &cobra.Command{Use: "gateway", Short: short, SilenceUsage: true, SilenceErrors: true}
	root.SetFlagErrorFunc(func(cmd *cobra.Command, err error) error {
		if cmd.HasSubCommands() { // the flag may be one of an unknown subcommand
			if unknown := knownCommand(cmd, cmd.Flags().Args()); unknown != nil {
				return unknown
			}
		}
		return Usage(err)
	})
	root.AddCommand(commands...)
	for _, group := range commands {
		if group.HasSubCommands() { // without RunE cobra accepts unknown subcommands
			group.Args, group.SuggestionsMinimumDistance = knownCommand, 2
			group.RunE = func(cmd *cobra.Command, _ []string) error { return cmd.Help() }
		}
	}
	return root
}

// knownCommand refuses an unknown subcommand of a group, and names similar ones.
func knownCommand(group *cobra.Command, args []string) error {
	if len(args) == 0 {
		return nil
	}
	hint := "see " + group.CommandPath() + " --help"
	if near := group.SuggestionsFor(args[0]); len(near) > 0 {
		hint = "did you mean " + strings.Join(near, " or ") + "?"
	}
	return Usage(fmt.Errorf("unknown command %q for %q: %s", args[0], group.CommandPath(), hint))
}

// Run executes the command line of this process and returns its error. The first SIGTERM or
// interrupt cancels the command's context for a graceful stop; a second one ends the process at
// once.
func Run(root *cobra.Command) error {
	ctx, stop := context.WithCancel(context.Background())
	defer stop()
	signals := make(chan os.Signal, 1)
	signal.Notify(signals, os.Interrupt, syscall.SIGTERM)
	go func() {
		<-signals
		// before the drain begins, so that a second signal works from the first log line on
		signal.Stop(signals)
		stop()
	}()
	err := root.ExecuteContext(ctx)
	if err != nil {
		fmt.Fprintln(os.Stderr, "gateway:", err)
	}
	return err
}

// Exactly is cobra.ExactArgs with the exit status of a usage error.
func Exactly(n int) cobra.PositionalArgs {
	return func(cmd *cobra.Command, args []string) error {
		if err := cobra.ExactArgs(n)(cmd, args); err != nil {
			return Usage(err)
		}
		return nil
	}
}

// AtLeast is cobra.MinimumNArgs with the exit status of a usage error.
func AtLeast(n int) cobra.PositionalArgs {
	return func(cmd *cobra.Command, args []string) error {
		if err := cobra.MinimumNArgs(n)(cmd, args); err != nil {
			return Usage(err)
		}
		return nil
	}
}

// Require marks flags as required; each must be declared.
func Require(cmd *cobra.Command, flags ...string) {
	for _, flag := range flags {
		cobra.CheckErr(cmd.MarkFlagRequired(flag))
	}
}

// SecondForm gives a command another form, which run executes. own are its flags, of which the
// first selects it. It refuses the flags in other, and requires none of the first form.
func SecondForm(
	cmd *cobra.Command, own, other []string, run func(*cobra.Command) error,
) *cobra.Command {
	given := cmd.Flags().Changed
	cmd.PreRunE = func(*cobra.Command, []string) error { // before cobra looks for required flags
		if !given(own[0]) {
			if at := slices.IndexFunc(own, given); at >= 0 {
				return Usage(fmt.Errorf("--%s needs --%s", own[at], own[0]))
			}
			return nil
		}
		if at := slices.IndexFunc(other, given); at >= 0 {
			return Usage(fmt.Errorf("use --%s or --%s, not both", own[0], other[at]))
		}
		cmd.Flags().VisitAll(func(f *pflag.Flag) { delete(f.Annotations, cobra.BashCompOneRequiredFlag) })
		cmd.RunE = func(*cobra.Command, []string) error { return run(cmd) }
		return nil
	}
	return cmd
}

// Malformed reports a flag with an invalid value.
func Malformed(flag, problem string) error {
	return messages.MalformedField("--"+flag, problem)
}
