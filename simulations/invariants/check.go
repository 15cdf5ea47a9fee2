package invariants

import (
	"fmt"

	"kmsgateway/messages"
)

// violation is one violation of an invariant.
type violation struct {
	Invariant int
	Request   messages.RequestID // zero if no single request is concerned
	Detail    string
}

// String renders the violation on one line, with its invariant.
func (v violation) String() string { return fmt.Sprintf("invariant %d: %s", v.Invariant, v.Text()) }

// Text renders the violation on one line, without its invariant.
func (v violation) Text() string {
	if v.Request.IsZero() {
		return v.Detail
	}
	if v.Request.Number == 0 {
		return fmt.Sprintf("%s: %s", v.Request.Digest, v.Detail)
	}
	return fmt.Sprintf("request %d: %s", v.Request.Number, v.Detail)
}

// Invariant is a property that every run must have.
type Invariant struct {
	Number      int
	Name        string // a few words, for tables
	Description string
	// Missing names the evidence that a history lacks for the check, "" if it is complete.
	Missing func(History) string
	// Check returns the violations that the history shows.
	Check func(History) []violation
}

// All returns the invariants in order. Their numbers are stable: 9 is not implemented.
func All() []Invariant {
	return []Invariant{
		{1, "every request ends", "no admitted request is lost: each ends", pendingInTime,
			requestsEnd},
		{2, "one outcome", "at most one final outcome a request", nothing, oneOutcome},
		{3, "valid settlements", "every opening opens its c1; every rejection is signed by a quorum",
			nothing, settlementsValid},
		{4, "shares after finality", "no share leaves a party but for what its own final chain shows",
			noRelease, releasesFinal},
		{5, "no orphans settled", "nothing is settled for an event of an orphaned block", nothing,
			requestsCanonical},
		{6, "constant keys", "an epoch of a key has one result in use; the master key never changes",
			noServed, keysConstant},
		{7, "ledgers agree", "ledgers are prefixes of one another; the cursor moves back only by " +
			"Unwind, never below finalized", noLedgers, ledgersAgree},
		{8, "one payload a nonce", "one journaled payload per (sender, nonce, bump); at most one " +
			"Supersede a request per K blocks; wasted gas <= (1 + supersedes) skips", noJournal,
			transactionsValid},
		{10, "recovery in time", "after the faults heal, everything pending ends within a bound",
			noBound, requestsEndInTime},
		{11, "one sum a tally", "the sum of a tally is decrypted once, and its total is that of the " +
			"votes", noTotals, onlyTotalsDecrypted},
		{12, "one call an alarm", "every alarm is called once, and not before its time", noCallTimes,
			alarmsCalledOnce},
		{13, "one number a handle", "every settlement of a random number has the one that the key " +
			"gives its handle", nothing, oneNumber},
		{14, "time keys on time", "no quorum signs the key of a minute before it, and every key that " +
			"is asked for comes", nothing, timeKeysOnTime},
	}
}

// nothing is the Missing function of invariants that need only the evidence of every history.
func nothing(History) string { return "" }

// Violations checks every invariant and returns all violations, in the order of the invariants.
func Violations(history History) []violation {
	var violations []violation
	for _, invariant := range All() {
		violations = append(violations, invariant.Check(history)...)
	}
	return violations
}

// Status is the result of checking an invariant.
type Status uint8

const (
	// Held means that the evidence is complete and shows no violation.
	Held Status = iota + 1
	// Broken means that there is at least one violation.
	Broken
	// NotChecked means that evidence is missing, and what there is shows no violation.
	NotChecked
)

// String returns the status as reports print it.
func (s Status) String() string {
	switch s {
	case Held:
		return "held"
	case Broken:
		return "broken"
	default:
		return "not checked"
	}
}

// MarshalText implements encoding.TextMarshaler.
func (s Status) MarshalText() ([]byte, error) { return []byte(s.String()), nil }

// UnmarshalText implements encoding.TextUnmarshaler.
func (s *Status) UnmarshalText(text []byte) error {
	for _, known := range []Status{Held, Broken, NotChecked} {
		if known.String() == string(text) {
			*s = known
			return nil
		}
	}
	return fmt.Errorf("unknown status %q", text)
}

// verdict is the result for one invariant.
type verdict struct {
	Invariant   int
	Name        string
	Description string
	Status      Status
	Missing     string // the evidence that is missing, if it is not checked
	Violations  []violation
}

// Evaluate checks a history against every invariant, in order.
func Evaluate(history History) []verdict {
	var verdicts []verdict
	for _, invariant := range All() {
		v := verdict{Invariant: invariant.Number, Name: invariant.Name,
			Description: invariant.Description, Status: Held, Violations: invariant.Check(history)}
		if len(v.Violations) > 0 {
			v.Status = Broken
		} else if v.Missing = invariant.Missing(history); v.Missing != "" {
			v.Status = NotChecked
		}
		verdicts = append(verdicts, v)
	}
	return verdicts
}
