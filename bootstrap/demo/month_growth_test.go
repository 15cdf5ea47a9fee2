//go:build verify

package demo

import (
	"context"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"kmsgateway/bootstrap/devnet"
)

const megabyte = 1 << 20

// cachesFull is the number of requests after which memory must not grow.
const cachesFull = 50_000

// Growth in the second half of the days that is a fault.
const (
	fileGrowth   = megabyte      // of a file that no page lists
	memoryGrowth = 32 * megabyte // the heap varies by as much between two collections
	keptGrowth   = 16 * megabyte // without garbage; caches and free pages vary by as much
)

// monthDay is what was measured at the end of a day.
type monthDay struct {
	day, requests int
	cpu           time.Duration // of all processes, a request
	node, party   roleUsage
}

// roleUsage has the highest values among the processes of a role.
type roleUsage struct {
	memory int64            // resident and not of files, in bytes
	kept   int64            // the same after garbage was collected and returned
	files  map[string]int64 // bytes on disk, by name in the data folder
	start  time.Duration    // until a restarted process is ready; 0 if none was restarted
}

const monthHeading = "DAY  REQUESTS  CPU MS A REQUEST   NODE MB  KEPT MB  DISK MB  START S" +
	"  PARTY MB  KEPT MB  DISK MB  START S"

func (d monthDay) String() string {
	line := fmt.Sprintf("%3d  %8d  %16.1f", d.day, d.requests, millis(d.cpu))
	for _, role := range []roleUsage{d.node, d.party} {
		disk, start := int64(0), ""
		for _, size := range role.files {
			disk += size
		}
		if role.start > 0 {
			start = fmt.Sprintf("%.2f", role.start.Seconds())
		}
		line += fmt.Sprintf("  %8d  %7d  %7d  %7s", role.memory/megabyte, role.kept/megabyte,
			disk/megabyte, start)
	}
	return line
}

// cpu returns the processor time that all processes have used.
func (m *month) cpu() (all time.Duration) {
	for _, member := range m.members() {
		all += must(m.network.Process(member.Name))(m.t).CPU()
	}
	return all
}

func (m *month) measure(day int, cpu time.Duration) monthDay {
	return monthDay{day, m.sent, cpu, m.usage(day, devnet.RoleNode), m.usage(day, devnet.RoleParty)}
}

func (m *month) usage(day int, role string) roleUsage {
	usage := roleUsage{files: map[string]int64{}}
	for _, member := range m.network.OfRole(role) {
		process := must(m.network.Process(member.Name))(m.t)
		usage.memory = max(usage.memory, process.Memory()-process.FileMemory())
		m.collect(process, fmt.Sprintf("%s-day-%d.heap", member.Name, day))
		usage.kept = max(usage.kept, process.Memory()-process.FileMemory())
		for _, entry := range must(os.ReadDir(m.path(member.Name)))(m.t) {
			name := strings.TrimSuffix(entry.Name(), ".old")
			size := bytesOnDisk(m.path(filepath.Join(member.Name, name))) +
				bytesOnDisk(m.path(filepath.Join(member.Name, name+".old")))
			usage.files[name] = max(usage.files[name], size)
		}
	}
	return usage
}

// collect has a process return its garbage to the system, and write a heap profile with this name.
func (m *month) collect(process devnet.Process, name string) {
	ctx, cancel := context.WithTimeoutCause(m.t.Context(), maxWait, devnet.ErrTimeout)
	defer cancel()
	err := process.Signal(syscall.SIGUSR2)
	if err == nil {
		err = devnet.WaitFor(ctx, receiptInterval, func() bool {
			return os.Rename(m.path("heap"), m.path(name)) == nil
		})
	}
	if err != nil {
		m.t.Fatalf("%s: %v", name, err)
	}
}

// bytesOnDisk returns what a file takes, or the files below a folder.
func bytesOnDisk(path string) (bytes int64) {
	_ = filepath.WalkDir(path, func(_ string, entry fs.DirEntry, err error) error {
		if err != nil {
			return nil // it was removed meanwhile
		}
		if info, err := entry.Info(); err == nil {
			bytes += info.Sys().(*syscall.Stat_t).Blocks * 512 // its unit, see stat(2)
		}
		return nil
	})
	return bytes
}

// restart stops and starts the last node and the last party. The others show a month's memory.
func (m *month) restart(ctx context.Context, day *monthDay) {
	for name, usage := range map[string]*roleUsage{devnet.NodeName(3): &day.node,
		devnet.PartyName(3): &day.party} {
		must(m.network.Stop(ctx, name))(m.t)
		began := time.Now()
		err := m.network.Start(name)
		if err == nil {
			err = m.network.AwaitReady(ctx, name)
		}
		if err != nil {
			m.t.Fatal(err)
		}
		usage.start = time.Since(began)
	}
}

// judgeGrowth compares the last day with the one in the middle. A file may grow if the operators'
// page says so, and memory may not.
func judgeGrowth(t *testing.T, days []monthDay) {
	page := string(must(os.ReadFile("../OPERATING.md"))(t))
	_, listed, _ := strings.Cut(page, "These files of the data folder grow:\n\n")
	listed, _, _ = strings.Cut(listed, "\n\n")
	half, last := days[len(days)/2-1], days[len(days)-1]
	fmt.Printf("\nROLE   FILE                 MB  BYTES A REQUEST SINCE DAY %d\n", half.day)
	for _, role := range []struct {
		name       string
		half, last roleUsage
	}{{"node", half.node, last.node}, {"party", half.party, last.party}} {
		for _, name := range slices.Sorted(maps.Keys(role.last.files)) {
			size := role.last.files[name]
			grown := size - role.half.files[name]
			if grown > 0 || size >= megabyte {
				fmt.Printf("%-5s  %-14s  %7.1f  %15d\n", role.name, name, float64(size)/megabyte,
					grown/int64(last.requests-half.requests))
			}
			if grown > fileGrowth && !strings.Contains(listed, "`"+name+"`") {
				t.Errorf("%s of a %s grows, and OPERATING.md does not say so", name, role.name)
			}
		}
		if half.requests < cachesFull {
			t.Logf("the memory of a %s is not judged: its caches were not full on day %d", role.name, half.day)
			continue
		}
		if grown := role.last.memory - role.half.memory; grown > memoryGrowth {
			t.Errorf("the memory of a %s has grown by %d MB since day %d", role.name, grown/megabyte,
				half.day)
		}
		if grown := role.last.kept - role.half.kept; grown > keptGrowth {
			t.Errorf("a %s keeps %d MB more than on day %d: compare the files *.heap with go tool pprof -base",
				role.name, grown/megabyte, half.day)
		}
	}
}
