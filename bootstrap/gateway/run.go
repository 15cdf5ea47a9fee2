package main

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"os"
	"os/signal"
	"runtime/debug"
	"strings"
	"syscall"

	"github.com/spf13/cobra"

	"kmsgateway/bootstrap"
	"kmsgateway/bootstrap/cli"
	"kmsgateway/bootstrap/processors"
	"kmsgateway/messages"
	"kmsgateway/messages/secretfile"
)

// nodeGCPercent is how much the heap of a node may grow between two garbage collections, unless
// GOGC is set. Go's default of 100 takes 5 to 10 MB more under load, and 3 % less CPU (make
// compare).
const nodeGCPercent = 50

func runCommand() *cobra.Command {
	var from source
	run := &cobra.Command{
		Use:   "run [--config FILE]",
		Short: "Run a node of the gateway",
		Long: "Runs until SIGTERM, then drains: it refuses new requests and finishes those in progress " +
			"or leaves them to the journal. A second SIGTERM stops at once. SIGHUP reloads the log " +
			"level from the configuration, and begins a new audit log if its file was moved.",
		Args: cli.Exactly(0),
		RunE: func(cmd *cobra.Command, _ []string) error {
			reloads := hangups()
			path, cfg, err := from.loadNode()
			if err != nil {
				return err
			}
			warn(cmd, secretfile.PreventDumps())
			dog := startWatchdog()
			defer dog.end()
			if os.Getenv("GOGC") == "" {
				debug.SetGCPercent(nodeGCPercent)
			}
			cpus := processors.New()
			node, err := bootstrap.StartNode(cmd.Context(), systemEnv(cpus), cfg)
			if err != nil {
				return unlessStopped(err)
			}
			defer cpus.Start()()
			return serve(cmd, fmt.Sprintf("node %s, http://%s, console http://%s/", cfg.Node.Name,
				node.Addr(), node.AdminAddr()), reloads,
				running{ready: node.Ready(), failed: node.Failed(), drained: node.Drained(), err: node.Err,
					health: node.Health, watchdog: dog, reload: func() { node.Reload(path) },
					stop: node.Stop})
		},
	}
	from.flags(run)
	return run
}

func partyCommand() *cobra.Command {
	party := &cobra.Command{Use: "party",
		Short: "Run, add, stop, remove, back up and restore parties"}
	var from source
	run := &cobra.Command{
		Use:   "run [--config FILE]",
		Short: "Run a KMS party, which holds one share of each key",
		Args:  cli.Exactly(0),
		RunE: func(cmd *cobra.Command, _ []string) error {
			reloads := hangups()
			path, cfg, err := from.loadParty()
			if err != nil {
				return err
			}
			warn(cmd, secretfile.ProtectMemory())
			dog := startWatchdog()
			defer dog.end()
			cpus := processors.New()
			party, err := bootstrap.StartParty(cmd.Context(), systemEnv(cpus), cfg)
			if err != nil {
				return unlessStopped(err)
			}
			defer cpus.Start()()
			return serve(cmd, fmt.Sprintf("party %d, %s, console http://%s/", cfg.Party.Index,
				party.Addr(), party.AdminAddr()), reloads,
				running{ready: party.Ready(), failed: party.Failed(), drained: party.Drained(),
					err: party.Err, health: party.Health, watchdog: dog,
					reload: func() { party.Reload(path) }, stop: party.Stop})
		},
	}
	from.flags(run)
	party.AddCommand(run, listPartiesCommand(), drainPartyCommand(), resumeCommand(),
		addMemberCommand(messages.RoleParty), removePartyCommand(), verifyEvidenceCommand())
	party.AddCommand(custodyCommands()...)
	return party
}

// unlessStopped returns why a process did not start, nil if it was told to stop before.
func unlessStopped(err error) error {
	if errors.Is(err, bootstrap.ErrStopped) {
		return nil
	}
	return err
}

// warn prints why the keys of this process are not protected, if err is not nil.
func warn(cmd *cobra.Command, err error) {
	if err != nil {
		fmt.Fprintln(cmd.ErrOrStderr(), "gateway: warning:",
			strings.ReplaceAll(err.Error(), "\n", "; "))
	}
}

func systemEnv(cpus *processors.Limiter) bootstrap.Env {
	return bootstrap.Env{Clock: processClock(), Rand: rand.Reader, Log: os.Stderr, Relay: tellWaiting,
		Queued: cpus.Queued, Version: version()}
}

// hangups delivers SIGHUP, which no longer ends the process.
func hangups() <-chan os.Signal {
	signals := make(chan os.Signal, 1)
	signal.Notify(signals, syscall.SIGHUP)
	return signals
}

// running is a node or party that has been started.
type running struct {
	ready   <-chan struct{} // closed when it can use its chain
	failed  <-chan struct{} // closed when it cannot continue
	drained <-chan struct{} // closed when its operator requests a drain
	err     func() error    // why it cannot continue, nil while it can
	health  func() []messages.Health
	reload  func()
	stop    func(context.Context) error

	watchdog *watchdog // checks health while the process runs
}

// serve waits for SIGTERM, a drain command or a failure, and then stops the process within the
// drain timeout. Until then it reloads the configuration on SIGHUP. It prints when the process is
// ready, and tells the service manager, for which a process has started that waits for its chain.
func serve(cmd *cobra.Command, what string, reloads <-chan os.Signal, p running) error {
	ready := p.ready
	p.watchdog.health.Store(&p.health)
	announce := func(state string) error {
		tellManager(notifyReady, notifyStatus+state)
		_, err := fmt.Fprintln(cmd.OutOrStdout(), state+":", what)
		return err
	}
	select {
	case <-ready:
	default:
		if err := announce("waiting for the chain, see /readyz"); err != nil {
			return err
		}
	}
	for wait := true; wait; {
		select {
		case <-ready:
			ready = nil
			if err := announce("ready"); err != nil {
				return err
			}
			continue
		case <-reloads:
			p.reload()
			continue
		case <-cmd.Context().Done():
		case <-p.drained:
		case <-p.failed:
		}
		wait = false
	}
	p.watchdog.health.Store(nil)
	tellManager(notifyStopping, notifyStatus+"finishes requests in progress")
	ctx, cancel := context.WithTimeout(context.Background(), bootstrap.DrainTime)
	defer cancel()
	return errors.Join(p.stop(ctx), p.err())
}
