package cli

import (
	"context"
	"errors"
	"io/fs"
	"net"
	"strings"

	"kmsgateway/messages"
)

// Exit statuses, from sysexits.h where it has one.
const (
	ExitOK          = 0   // done
	ExitError       = 1   // failed for a reason that has no status of its own
	ExitDegraded    = 2   // the process serves, but something is degraded
	ExitBelow       = 3   // requests cannot be served: too few parties, or no leader
	ExitNotFound    = 4   // what the command names does not exist
	exitConflict    = 5   // another state than the command needs
	ExitUsage       = 64  // wrong command line, or a scenario that cannot be run
	ExitMalformed   = 65  // malformed input
	ExitTryAgain    = 75  // something is away for now: try again
	ExitPermission  = 77  // no permission
	ExitConfig      = 78  // invalid configuration; a restart does not help
	ExitInterrupted = 130 // stopped by a signal before it was done
)

// ErrInterrupted reports that a signal stopped a command before it was done.
var ErrInterrupted = errors.New("interrupted")

// Interrupted returns ErrInterrupted if the user cancelled the command, else err.
func Interrupted(ctx context.Context, err error) error {
	if ctx.Err() != nil {
		return ErrInterrupted
	}
	return err
}

// usageError is an invalid command line.
type usageError struct{ error }

// Usage marks err as one of an invalid command line.
func Usage(err error) error { return usageError{err} }

// ExitStatus maps an error to the exit status that scripts rely on.
func ExitStatus(err error) int {
	var misuse usageError
	var netErr *net.OpError
	switch {
	case err == nil:
		return ExitOK
	case errors.Is(err, ErrInterrupted):
		return ExitInterrupted
	case errors.As(err, &misuse), strings.HasPrefix(err.Error(), "unknown command"),
		strings.HasPrefix(err.Error(), "required flag"):
		return ExitUsage
	case errors.As(err, &netErr) && netErr.Op == "dial":
		return ExitTryAgain
	case errors.Is(err, fs.ErrPermission) && messages.CodeOf(err) == messages.CodeInternal:
		return ExitPermission
	}
	switch messages.CodeOf(err) {
	case messages.CodeMalformedInput:
		return ExitMalformed
	case messages.CodeConfig, messages.CodeChainRestarted:
		return ExitConfig
	case messages.CodeBelowThreshold, messages.CodeNotLeader, messages.CodeNoQuorum:
		return ExitBelow
	case messages.CodeConflict:
		return exitConflict
	case messages.CodeOverloaded, messages.CodeDeadline, messages.CodeChainUnavailable,
		messages.CodeShuttingDown, messages.CodeInWork, messages.CodeTooEarly:
		return ExitTryAgain
	case messages.CodeUnknownKey:
		return ExitNotFound
	case messages.CodeACLDenied, messages.CodePolicy, messages.CodeIdentityRefused:
		return ExitPermission
	default:
		return ExitError
	}
}
