package party

import (
	"fmt"
	"sync"
	"time"

	"golang.org/x/sys/unix"

	"kmsgateway/messages"
)

const (
	// diskWarning is how long before the disk is full the party warns. The parties of a committee log
	// alike, so that all their disks fill in the same days.
	diskWarning = 14 * 24 * time.Hour
	// diskWindow is the time over which the use of the disk is measured: between one and two of it,
	// and at least minDiskWindow after a start.
	diskWindow    = 12 * time.Hour
	minDiskWindow = time.Hour
)

// freeSpace is the free space of a disk at a time.
type freeSpace struct {
	at    time.Time
	bytes uint64
}

// diskUse foresees when the disk of the data folder is full. It measures when it is asked.
type diskUse struct {
	folder string
	clock  messages.Clock

	mutex        sync.Mutex
	older, newer freeSpace
}

// fullIn returns the time until the disk is full at the present rate. It is false if the disk does
// not fill up, or was not observed for long enough.
func (d *diskUse) fullIn() (time.Duration, bool) {
	var disk unix.Statfs_t
	if err := unix.Statfs(d.folder, &disk); err != nil {
		return 0, false
	}
	return d.measure(freeSpace{d.clock(), disk.Bavail * uint64(disk.Bsize)})
}

func (d *diskUse) measure(now freeSpace) (time.Duration, bool) {
	d.mutex.Lock()
	defer d.mutex.Unlock()
	if d.newer.at.IsZero() {
		d.older, d.newer = now, now
	}
	if now.at.Sub(d.newer.at) >= diskWindow {
		d.older, d.newer = d.newer, now
	}
	observed := now.at.Sub(d.older.at)
	if observed < minDiskWindow || now.bytes >= d.older.bytes {
		return 0, false
	}
	// In floating point, because bytes times nanoseconds exceed 64 bits.
	left := float64(now.bytes) / float64(d.older.bytes-now.bytes) * float64(observed)
	return time.Duration(min(left, float64(10*365*24*time.Hour))), true
}

// health returns a warning if the disk is soon full, or "".
func (d *diskUse) health() string {
	left, filling := d.fullIn()
	if !filling || left >= diskWarning {
		return ""
	}
	return fmt.Sprintf("the disk of the data folder is full in %d days at this rate",
		int(left.Hours()/24))
}

// DiskFullIn returns the time until the disk of the data folder is full at the present rate. It is
// 0 while the log of releases gets no more space, and false if the disk does not fill up or was not
// observed for an hour.
func (p *Party) DiskFullIn() (time.Duration, bool) {
	if p.releases.Short() != nil {
		return 0, true
	}
	return p.disk.fullIn()
}
