//go:build !race

package audit

import "testing"

// A release needs more searches the older the log is. The race detector moves buffers to the heap.
func TestSearchInAFileAllocatesNothing(t *testing.T) {
	var all []place
	for k := range uint64(maxInMemory + 1) {
		all = append(all, place{labelOf("a", k), k})
	}
	index, found := must(leafIndex{folder: t.TempDir()}.add(all))(t), false
	allocations := testing.AllocsPerRun(3, func() { _, found, _ = index.find(all[7].label) })
	if allocations > 0 || !found || index.runs[0].file == nil {
		t.Errorf("%v allocations, found: %v, file: %v", allocations, found, index.runs[0].file)
	}
}
