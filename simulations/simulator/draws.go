package simulator

import (
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"time"
)

// Distribution names how a value is drawn whose mean is given. "" means Fixed.
type Distribution string

// The distributions.
const (
	Fixed       Distribution = "fixed"       // always the mean
	Uniform     Distribution = "uniform"     // from 0 to twice the mean
	Exponential Distribution = "exponential" // as between the events of a Poisson process
)

// Draws says which values of a plan each seed draws, and how.
type Draws struct {
	Arrivals Distribution  `yaml:"arrivals" validate:"oneof=fixed uniform exponential"`
	Handles  Distribution  `yaml:"handles" validate:"oneof=fixed uniform exponential"`
	Blocks   Distribution  `yaml:"blocks" validate:"oneof=fixed uniform exponential"`
	Faults   Distribution  `yaml:"faults" validate:"oneof=fixed uniform exponential"`
	Shift    time.Duration `yaml:"shift" validate:"min=0,max=1h"` // mean delay of a fault
}

// draw returns a value of at least least, with this mean.
func draw[T int | time.Duration](d Distribution, random *rand.Rand, least, mean T) T {
	factor := 1.0
	switch d {
	case Uniform:
		factor = 2 * random.Float64()
	case Exponential:
		factor = random.ExpFloat64()
	}
	return least + T(math.Round(factor*float64(mean-least)))
}

// stream returns random numbers for one purpose. They depend on nothing else, so that two runs of a
// seed have the same load and faults if their policies or their other faults differ.
func stream(seed uint64, purpose string) *rand.Rand {
	return rand.New(rand.NewPCG(mix(seed), hashed(purpose)))
}

// Arrival is a request of the load.
type Arrival struct {
	Handles int
	Pause   time.Duration // until the next one
}

// Arrivals draws the requests of the load, and returns how long it lasts.
func (p Plan) Arrivals(seed uint64) (all []Arrival, lasts time.Duration) {
	pauses, sizes := stream(seed, "arrivals"), stream(seed, "handles")
	for range p.Load.Requests {
		next := Arrival{Handles: draw(p.Draws.Handles, sizes, 1, max(1, p.Load.Handles)),
			Pause: draw(p.Draws.Arrivals, pauses, 0, p.Load.Every)}
		all, lasts = append(all, next), lasts+next.Pause
	}
	return all, lasts
}

// Shifted returns the plan with each fault delayed by a draw of its own.
func (p Plan) Shifted(seed uint64) Plan {
	p.Faults = slices.Clone(p.Faults)
	for i, f := range p.Faults {
		random := stream(seed, fmt.Sprint(f.Kind, f.At, f.Targets))
		p.Faults[i].At += draw(p.Draws.Faults, random, 0, p.Draws.Shift)
	}
	return p
}
