package party

import (
	"testing"
	"time"
)

func TestDiskUse(t *testing.T) {
	const gigabyte = 1 << 30
	start := time.Now()
	d := &diskUse{}
	for _, row := range []struct {
		after time.Duration
		free  uint64
		days  int // -1 means unknown
	}{
		{0, 100 * gigabyte, -1},
		{time.Minute, 99 * gigabyte, -1}, // too early to tell
		{12 * time.Hour, 98 * gigabyte, 24},
		{24 * time.Hour, 97 * gigabyte, 48},
		{36 * time.Hour, 87 * gigabyte, 4},
		{48 * time.Hour, 200 * gigabyte, -1}, // its operator has made room
	} {
		left, filling := d.measure(freeSpace{start.Add(row.after), row.free})
		if !filling && row.days >= 0 || filling && int(left.Hours()/24) != row.days {
			t.Errorf("after %v: %v, %v, want %d days", row.after, left, filling, row.days)
		}
	}
}

func TestDiskUseGoesByThePartysClock(t *testing.T) {
	start := time.Now()
	full := freeSpace{start, 1 << 62}
	d := &diskUse{folder: t.TempDir(), older: full, newer: full,
		clock: func() time.Time { return start.Add(minDiskWindow) }}
	if _, filling := d.fullIn(); !filling {
		t.Error("no forecast after an hour by that clock")
	}
}
