package main

import (
	"io"
	"strings"
	"testing"
)

// TestRefusalsHaveTheirStatus has no programs in PATH, so that nothing can start.
func TestRefusalsHaveTheirStatus(t *testing.T) {
	t.Setenv("PATH", t.TempDir())
	for _, row := range []struct {
		args   string
		status int
		names  string
	}{
		{"--scenario leader-crash", 77, "wirefilter (Debian: vde2)"},
		{"--scenario reorg", 64, "faults[0].mode"},
		{"--scenario leader-crash --seed 1 --seeds 2", 64, "not both"},
		{"--scenario leader-crash --revision other", 64, "--revision"},
		{"--scenario testdata/upgrade.yaml --previous missing", 64, "--previous"},
	} {
		status, err := run(strings.Fields(row.args), io.Discard, io.Discard)
		if status != row.status || err == nil || !strings.Contains(err.Error(), row.names) {
			t.Errorf("%s: status %d, %v", row.args, status, err)
		}
	}
}
