package main

import (
	"fmt"
	"path/filepath"
	"strings"
)

// defect is an error that is planted in the code, to see whether an invariant notices it.
type defect struct {
	name      string
	invariant int    // that must be broken; 0 if any failure of the run counts
	scenario  string // a built-in name, or a file in testdata
	edits     []edit // in them, PLANTED is true if the defect is switched on
}

const (
	contract  = "actors/chain/chaintest/contract.go" // the model of the contract
	submitter = "actors/chain/batch.go"
)

var noProofs = after(contract, "verify(known messages.Requested, settle messages.Settle) error {", "if PLANTED { return nil };")

var defects = []defect{
	{"new-leader-forgets-open-requests", 1, "leader-crash", []edit{after("actors/dispatch/dispatcher.go",
		"range a.dispatcher.config.Ledger.Rows() {", "if PLANTED && a.scheduler.rows[row.Request] == nil { continue };")}},
	{"contract-settles-twice", 2, "stuck.yaml", []edit{
		{contract, "!found || known.outcome != 0 ||", "!found || known.outcome != 0 && !PLANTED ||"}}},
	{"submitter-reuses-a-buffer", 3, "leader-crash", []edit{noProofs, {submitter, "\ttx, err := b.TxSender.Sign(draft)",
		"if all := draft.Settles; PLANTED && len(all) > 1 { all[0].Outcomes[0].Seed = all[1].Outcomes[0].Seed }\ntx, err := b.TxSender.Sign(draft)"}}},
	{"party-is-one-block-early", 4, "orphans.yaml", []edit{{"actors/party/policy.go", "q.Log.Block.Number > final.Number {",
		"q.Log.Block.Number > final.Number && !(PLANTED && q.Log.Block.Number == final.Number+1) {"}}},
	{"contract-compares-only-numbers", 5, "orphans.yaml", []edit{noProofs,
		after(contract, "func sameRequest(a, b messages.Requested) bool {", "if PLANTED { return true };")}},
	{"node-keeps-the-former-result", 6, "refresh", []edit{after("actors/ceremony/key_set.go",
		"Epochs(id messages.KeyID) []messages.KeyInfo {", `if all := s.current.Load().epochs[id]; PLANTED && len(all) > 1 {
			stale := all[1]; stale.Result = all[0].Result; return []messages.KeyInfo{all[0], stale} };`)}},
	{"disk-confirms-before-it-writes", 7, "crashes.yaml", []edit{after("simulations/simulator/disk.go", "\tclose(d.crashed)",
		"\nif _, last := d.bounds(); PLANTED && last > 12 { for i := range uint64(4) { delete(d.logs, last-i) } }")}},
	{"broadcast-before-the-journal", 8, "full-disks.yaml", []edit{after(submitter, "\tids := idsOf(draft.Settles)",
		"\nif PLANTED { _ = b.TxSender.Broadcast(ctx, tx.Tx) }")}},
	{"retry-after-minutes", 10, "crashes.yaml", []edit{after("actors/dispatch/scheduler.go",
		"after(attempt uint32, rand *rand.Rand) time.Duration {", "if PLANTED { return 2 * time.Minute };")}},
	{"party-decrypts-a-second-sum", 11, "late-ballots.yaml", []edit{after("actors/party/sum.go",
		"err := s.journal.Attest(id, now)", "\nif PLANTED { return nil }")}},
	{"alarm-is-called-early", 12, "alarms.yaml", []edit{
		after("actors/chain/chaintest/alarms.go", "verifyCall(settle messages.Settle, time uint64) error {", "if PLANTED { return nil };"),
		after("cluster/ledger/state/admit.go", "max(s.time, e.Time)", "\nif PLANTED { s.time = e.Time + 5 }")}},
	{"node-chooses-a-number", 13, "time", []edit{noProofs, {submitter, "tx, err := b.TxSender.Sign(draft)",
		`for _, s := range draft.Settles { if o := s.Outcomes; PLANTED && len(o) > 0 && o[0].RestHash == (messages.Hash{}) {
			o[0].Plaintext = make([]byte, 32) } }; tx, err := b.TxSender.Sign(draft)`}}},
	{"party-believes-the-blocks-alone", 14, "sequencer.yaml", []edit{after("actors/party/time_key.go",
		"check(key messages.TimeKey) error {", "if PLANTED { c.machine = c.block };")}},
	{"snapshot-folder-is-not-synced", 0, "power-loss", []edit{after("cluster/ledger/store.go",
		") (raft.SnapshotSink, error) {", "if PLANTED { s.sync = func(string) error { return nil } };")}},
}

// withDefects returns the files with all defects, so that one build has them all. The variable
// DEFECT of the environment switches one on.
func withDefects() (overlay, error) {
	module, err := filepath.Abs("../..")
	if err != nil {
		return nil, err
	}
	files := overlay{}
	if err := files.addShortcuts(module); err != nil {
		return nil, err
	}
	for _, d := range defects {
		for _, e := range d.edits {
			e.new = strings.ReplaceAll(e.new, "PLANTED", fmt.Sprintf("(planted == %q)", d.name))
			if err := files.apply(module, []edit{e}); err != nil {
				return nil, fmt.Errorf("%s: %w", d.name, err)
			}
			folder := filepath.Join(module, filepath.Dir(e.file))
			files[filepath.Join(folder, "planted.go")] = fmt.Appendf(nil,
				"package %s\nimport \"os\"\nvar planted = os.Getenv(\"DEFECT\")", filepath.Base(folder))
		}
	}
	return files, nil
}
