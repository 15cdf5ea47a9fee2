package scenario

import (
	"errors"
	"fmt"
	"strconv"
	"strings"
)

// maxSeeds is the max number of seeds in a sweep.
const maxSeeds = 100_000

// SeedRange parses the flags --seed and --seeds. Both ends are included.
func (s Scenario) SeedRange(seed, seeds string) (first, last uint64, err error) {
	first = s.Seeds.First
	from, to, ranged := strings.Cut(seeds, "..")
	switch {
	case seed != "" && seeds != "":
		return 0, 0, errors.New("--seed or --seeds, not both")
	case seed != "":
		first, err = strconv.ParseUint(seed, 10, 64)
		last = first
	case seeds == "":
		last = first
	case ranged:
		var invalid error
		first, err = strconv.ParseUint(from, 10, 64)
		last, invalid = strconv.ParseUint(to, 10, 64)
		err = errors.Join(err, invalid)
	default:
		var count uint64
		count, err = strconv.ParseUint(seeds, 10, 32)
		last = first + count - 1
	}
	if err != nil {
		return 0, 0, fmt.Errorf("seeds are numbers, and --seeds is A..B or N: %w", err)
	}
	if last < first || last-first >= maxSeeds {
		return 0, 0, fmt.Errorf("seeds %d..%d: want 1 to %d of them", first, last, maxSeeds)
	}
	return first, last, nil
}
