package party_test

import (
	"errors"
	"path/filepath"
	"slices"
	"testing"

	"kmsgateway/actors/party"
	"kmsgateway/messages"
)

// refusal describes an error code of a party: its class, and how to cause it.
type refusal struct {
	class   messages.Class
	provoke func(*testParty, *messages.SignShare) // nil: covered by another test
}

func refusals() map[messages.Code]refusal {
	const permanent, transient = messages.Permanent, messages.Transient
	failChain := func(err error) func(*testParty, *messages.SignShare) {
		return func(p *testParty, _ *messages.SignShare) {
			p.chain.set(func(c *fakeChain) { c.err = err })
		}
	}
	return map[messages.Code]refusal{
		messages.CodeMalformedInput: {permanent, func(_ *testParty, a *messages.SignShare) { a.Party++ }},
		messages.CodeConfig: {permanent, func(_ *testParty, a *messages.SignShare) {
			a.Request.Chain++
		}},
		messages.CodeUnknownKey: {permanent, func(_ *testParty, a *messages.SignShare) {
			a.Key[0]++
		}},
		messages.CodeEventMismatch: {permanent, func(_ *testParty, a *messages.SignShare) {
			a.Log.LogIndex++
		}},
		messages.CodeWrongEpoch: {transient, func(_ *testParty, a *messages.SignShare) { a.Epoch++ }},
		messages.CodeEventNotFinal: {transient, func(_ *testParty, a *messages.SignShare) {
			a.Log.Block.Number += 1000
		}},
		messages.CodeChainUnavailable: {transient,
			failChain(messages.ChainUnavailable("read", errors.New("refused")))},
		messages.CodeChainInconsistent: {transient,
			failChain(messages.ChainInconsistent("read", "contradiction"))},
		messages.CodeCircuitOpen: {transient,
			failChain(messages.NewError(messages.CodeCircuitOpen, "read", "open"))},
		messages.CodeInternal: {transient, failChain(errors.New("unexpected"))},
		messages.CodeDeadline: {transient, func(_ *testParty, a *messages.SignShare) { a.Budget = 0 }},
		messages.CodeOverloaded: {transient, func(p *testParty, _ *messages.SignShare) {
			input := p.encrypt(app, "one", nil)
			p.shareRefusal(p.newRequest(100, input))
			p.shareRefusal(p.newRequest(101, input))
		}},
		messages.CodePaused: {transient, func(p *testParty, _ *messages.SignShare) {
			p.chain.set(func(c *fakeChain) { c.policy.Paused = true })
		}},
		messages.CodeStorage: {transient, func(p *testParty, _ *messages.SignShare) { p.breakJournal() }},

		messages.CodeEquivocation:    {permanent, nil}, // TestPartyNeverAttestsASecondOutcome
		messages.CodeOutcomeMismatch: {permanent, nil}, // TestPartyRefusesOutcomesUnderAFalseKey
		messages.CodeInWork:          {transient, nil}, // TestPartyReturnsABatchBeforeItsSlowestRequest
		messages.CodeShuttingDown:    {transient, nil}, // TestPartyStopsWhileTheChainHangs
		messages.CodeStandby:         {transient, nil}, // TestStandbySignsSharesButNoOutcomes
		messages.CodeTooEarly:        {transient, nil}, // TestTimeKeyNeedsBothClocks

		// Only for permits of users: TestPartyRefusesInvalidPermits.
		messages.CodeACLDenied:         {permanent, nil},
		messages.CodePolicy:            {permanent, nil},
		messages.CodePermitExpired:     {permanent, nil},
		messages.CodeBadSignature:      {permanent, nil},
		messages.CodeWalletNotDeployed: {permanent, nil}, // TestAWalletRunsThreeTimesAtMost
	}
}

// Every code has a row here or is listed as a code of other components. No error leads to an
// attestation.
func TestPartyErrorsHaveTheRightClass(t *testing.T) {
	rows := refusals()
	others := []messages.Code{messages.CodeMalformed, messages.CodeExpired,
		messages.CodePartyUnreachable, messages.CodePartyGarbage, messages.CodeBelowThreshold,
		messages.CodeCiphertextMissing, messages.CodeNotLeader, messages.CodeNoQuorum, messages.CodeConflict,
		messages.CodeUnderpriced, messages.CodeQuarantined, messages.CodeIdentityRefused,
		messages.CodeNotFound, messages.CodeChainRestarted, messages.CodeChainIdle,
		messages.CodeNoFinalBlock, messages.CodeFinalityLate}
	for _, reason := range messages.Reasons() {
		if _, ours := rows[reason.Code]; ours == slices.Contains(others, reason.Code) {
			t.Errorf("%s needs a row, or must be listed as a code of others", reason.Code)
		}
	}
	for code, row := range rows {
		if reason := messages.ReasonOf(code); reason.Code != code || reason.Class != row.class {
			t.Errorf("%s is %s, want %s", code, reason.Class, row.class)
		}
		if row.provoke == nil {
			continue
		}
		t.Run(string(code), func(t *testing.T) {
			p := newTestParty(t, func(c *party.Config) {
				c.RateLimit = party.RateLimit{Rate: 1, Burst: 2} // the share and the outcomes
				fixClock(c)
			})
			inputs := []testInput{p.encrypt(app, "one", nil)}
			good := p.newRequest(1, inputs...)
			bad := good
			row.provoke(p, &bad)
			if got := p.shareRefusal(bad); got != code {
				t.Errorf("the share request returns %q", got)
			}
			outcomes := p.outcomesRequest(good, inputs, messages.StatusOpened)
			outcomes.Request, outcomes.Party, outcomes.Key = bad.Request, bad.Party, bad.Key
			outcomes.Epoch, outcomes.Log, outcomes.Budget = bad.Epoch, bad.Log, bad.Budget
			if got := p.outcomeRefusal(outcomes); got != code {
				t.Errorf("the attestation request returns %q", got)
			}
			if signed := p.facts.byName(messages.FactOutcomeSigned); len(signed) != 0 {
				t.Errorf("outcomes were attested: %+v", signed)
			}
		})
	}
}

// breakJournal closes the journal of the running party, after a restart with an empty one.
func (p *testParty) breakJournal() {
	p.t.Helper()
	p.stop()
	p.config.Journal = filepath.Join(p.dir, "another", "party.db")
	p.start()
	if err := p.party.CloseJournal(); err != nil {
		p.t.Fatal(err)
	}
}
