package main

import _ "embed" // for replayFile

// replayFile is added to package runtime. It has the functions that runtimeEdits call.
//
//go:embed runtime.go.txt
var replayFile []byte

// runtimeEdits make a synctest bubble deterministic. Files are relative to GOROOT/src.
func runtimeEdits() []edit {
	const source, context = "runtime_rand runtime.rand\n", "context/context.go"
	return []edit{
		after("runtime/proc.go", "func runqput(pp *p, gp *g, next bool) {",
			"if replayPut(gp) { return }"),
		after("runtime/proc.go", "func runqget(pp *p) (gp *g, inheritTime bool) {",
			"if replayReady() { return replayGet(), false }"),
		after("runtime/proc.go", "func runqempty(pp *p) bool {", "if replayReady() { return false }"),
		after("runtime/proc.go", "// Schedule it back, never returns.\n\t\t}\n\t}\n", "replayPark(gp)"),
		after("runtime/proc.go", "func gosched_m(gp *g) {", "if replayEnd(gp) { goyield_m(gp) }"),
		after("runtime/proc.go", "func goexit0(gp *g) {", "replayEnd(gp)"),
		after("runtime/coro.go", "setGNoWB(&mp.curg, gnext)", "; replaySwitch(gnext)"),

		{"runtime/select.go", "cheaprandn(", "replayChoose("},
		// A select queues its timers in the order of its channels, which Go takes from their addresses.
		after("runtime/chan.go", "\tlock mutex\n", "number uintptr\n"),
		after("runtime/chan.go", "c.dataqsiz = uint(size)", "; c.number = replay.channels.Add(1)"),
		after("runtime/select.go", "func (c *hchan) sortkey() uintptr {",
			"return c.number }\nfunc _(c *hchan) uintptr {"),
		{"runtime/time.go", "t.rand = cheaprand()", "t.rand = replayOrder()"},
		{"runtime/time.go", "tw.timer.rand < other.timer.rand", "tw.replayRank() < other.replayRank()"},
		// A mutex changes its order when a goroutine has waited for a millisecond.
		after("runtime/sema.go", "func internal_sync_nanotime() int64 {",
			"if bubble := getg().bubble; bubble != nil { return bubble.now }"),
		// Libraries start a goroutine for each CPU.
		after("runtime/debug.go", "func NumCPU() int {", "if replay.on { return 1 }"),

		// A collection must not show. It would empty pools, by whose content ristretto wakes a
		// goroutine, and start finalizers, which take mutexes from outside of the bubble.
		{"runtime/mgc.go", "if poolcleanup != nil {", "if poolcleanup != nil && !replay.on {"},
		after("runtime/mfinal.go", "func SetFinalizer(obj any, finalizer any) {",
			"if replay.on && finalizer != nil { return }"),
		after("runtime/mcleanup.go", "cleanup func(S), arg S) Cleanup {",
			"if replay.on { return Cleanup{} }"),
		// The keys of hash functions are the same in each process.
		{"runtime/rand.go", "globalRand.state.Init(*seed)", "globalRand.state.Init([32]byte{})"},
		after("runtime/rand.go", "func rand() uint64 {",
			"return replayOfMaps() }\n\n//go:linkname threadRand\nfunc threadRand() uint64 {"),
		{"os/tempfile.go", source, "runtime_rand runtime.threadRand\n"},
		{"math/rand/rand.go", source, "runtime_rand runtime.replayNumber\n"},
		{"math/rand/v2/rand.go", source, "runtime_rand runtime.replayNumber\n"},

		// A context cancels its children in the order of a map of pointers, which addresses decide.
		after(context, "\t\"errors\"\n", "\"maps\"; \"slices\"\n"),
		{context, "children map[canceler]struct{}", "added int; children map[canceler]int"},
		{context, "make(map[canceler]struct{})", "make(map[canceler]int)"},
		{context, "p.children[child] = struct{}{}", "p.added++; p.children[child] = p.added"},
		{context, "for child := range c.children {", "for _, child := range slices.SortedFunc(" +
			"maps.Keys(c.children), func(a, b canceler) int { return c.children[a] - c.children[b] }) {"},

		// The simulator sees each sync of a file or folder, and so knows what a power loss keeps.
		after("syscall/syscall_linux.go", "\t\"unsafe\"\n)\n", "var SyncHook func(fd int) Errno\n"),
		after("syscall/syscall_linux.go",
			"func Syscall(trap, a1, a2, a3 uintptr) (r1, r2 uintptr, err Errno) {",
			"if SyncHook != nil && (trap == SYS_FSYNC || trap == SYS_FDATASYNC) "+
				"{ return 0, 0, SyncHook(int(a1)) }"),
	}
}
