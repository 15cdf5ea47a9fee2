package request

import (
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"kmsgateway/messages"
)

const ms = time.Millisecond

// partyIn returns a party of a region, and state a measured state.
func partyIn(index messages.PartyIndex, region messages.Region) messages.PartyInfo {
	return messages.PartyInfo{Index: index, Region: region}
}

func state(index messages.PartyIndex, usable bool, p50 time.Duration) messages.PartyState {
	return messages.PartyState{Party: index, Usable: usable, P50: p50, P95: 2 * p50}
}

func TestOrder(t *testing.T) {
	three := []messages.PartyInfo{partyIn(1, "ap"), partyIn(2, "eu"), partyIn(3, "us")}
	six := []messages.PartyInfo{partyIn(1, "ap"), partyIn(2, "eu"), partyIn(3, "us"),
		partyIn(4, "ap"), partyIn(5, "eu"), partyIn(6, "us")}
	for _, row := range []struct {
		name    string
		parties []messages.PartyInfo
		states  []messages.PartyState
		home    messages.Region
		turn    uint64
		want    []messages.PartyIndex
	}{
		{"nothing measured: home first, then by name", three, nil, "us", 0,
			[]messages.PartyIndex{3, 1, 2}},
		{"measured regions before unmeasured ones", three,
			[]messages.PartyState{state(3, true, 80*ms)}, "eu", 0, []messages.PartyIndex{2, 3, 1}},
		{"a nearer region before home once home is measured", three,
			[]messages.PartyState{state(1, true, 5*ms), state(2, true, 80*ms), state(3, true, 300*ms)},
			"eu", 0, []messages.PartyIndex{1, 2, 3}},
		{"equally near: home first", three,
			[]messages.PartyState{state(1, true, 5*ms), state(2, true, 6*ms), state(3, true, 7*ms)},
			"us", 0, []messages.PartyIndex{3, 1, 2}},
		{"unusable last, even at home", three,
			[]messages.PartyState{state(2, false, 5*ms)}, "eu", 0, []messages.PartyIndex{1, 3, 2}},
		{"several unusable: still nearest first", three,
			[]messages.PartyState{state(1, false, 80*ms), state(2, false, 5*ms)}, "eu", 0,
			[]messages.PartyIndex{3, 2, 1}},
		{"within a region the faster first", six,
			[]messages.PartyState{state(2, true, 40*ms), state(5, true, 4*ms)}, "eu", 0,
			[]messages.PartyIndex{5, 2, 1, 4, 6, 3}},
		{"equals are rotated", six, nil, "eu", 1, []messages.PartyIndex{5, 2, 1, 4, 6, 3}},
		{"equals are rotated further", six, nil, "eu", 4, []messages.PartyIndex{2, 5, 4, 1, 3, 6}},
		{"parties outside the committee and duplicates are left out",
			[]messages.PartyInfo{partyIn(0, "eu"), partyIn(2, "eu"), partyIn(2, "us"), partyIn(7, "eu")}, nil,
			"eu", 0, []messages.PartyIndex{2}},
		{"no parties", nil, nil, "eu", 0, nil},
	} {
		t.Run(row.name, func(t *testing.T) {
			size := 6
			if len(row.parties) == 3 {
				size = 3
			}
			var got []messages.PartyIndex
			for _, p := range preferred(row.parties, row.states, row.home, keyOf(2, size), row.turn) {
				got = append(got, p.Index)
			}
			if !slices.Equal(got, row.want) {
				t.Errorf("got %v, want %v", got, row.want)
			}
		})
	}
}

func TestHedgeAfter(t *testing.T) {
	states := []messages.PartyState{
		state(1, true, 100*ms), state(2, true, ms), state(3, true, time.Minute), {Party: 4}}
	for party, want := range map[messages.PartyIndex]time.Duration{
		1: 200 * ms,        // its 95th percentile
		2: 20 * ms,         // minimum
		3: 2 * time.Second, // maximum
		4: 250 * ms,        // never measured
		5: 250 * ms,        // unknown
	} {
		if got := hedgeAfter(states, party); got != want {
			t.Errorf("party %d: %s, want %s", party, got, want)
		}
	}
}

// The ratios are uniformly distributed between 0 and max.
func TestSlowdownFollowsThe95thPercentile(t *testing.T) {
	picks := rand.New(rand.NewPCG(1, 2))
	for _, row := range []struct {
		name      string
		max       float64
		low, high float64
	}{
		{"fast", 0.9, 1, 1},
		{"busy", 10, 8, 10},
		{"overloaded", 10_000, 100, 100},
	} {
		slowdown := 0.0
		for range 4000 {
			slowdown = nextSlowdown(slowdown, row.max*picks.Float64())
		}
		if slowdown < row.low || slowdown > row.high*1.2 {
			t.Errorf("%s: slowdown %.1f, want %.0f to %.0f", row.name, slowdown, row.low, row.high)
		}
	}
	for _, row := range []struct {
		delay    time.Duration
		slowdown float64
		want     time.Duration
	}{{20 * ms, 0, 220 * ms}, {20 * ms, 5, 300 * ms}, {time.Second, 5, 2 * time.Second}} {
		if got := slowed(row.delay, row.slowdown); got != row.want {
			t.Errorf("%s slowed by %.0f is %s, want %s", row.delay, row.slowdown, got, row.want)
		}
	}
}

func TestExtra(t *testing.T) {
	for _, row := range []struct {
		name       string
		k, n, want int
		rate       float64
	}{
		{"no failures", 9, 13, 0, 0},
		{"one in a hundred", 9, 13, 0, 0.01},
		{"one in ten", 9, 13, 1, 0.1},
		{"a quarter", 9, 13, 3, 0.25},
		{"half, limited by the committee", 9, 13, 4, 0.5},
		{"all: as many as for half", 2, 9, 2, 1},
		{"small committee, one in ten", 2, 3, 0, 0.1},
		{"small committee, a third", 2, 3, 1, 0.34},
		{"all are needed", 5, 5, 0, 0.5},
	} {
		if got := extraParties(row.k, row.n, row.rate); got != row.want {
			t.Errorf("%s: %d, want %d", row.name, got, row.want)
		}
	}
}

func TestNextRateConverges(t *testing.T) {
	rate := 0.0
	for range 200 {
		rate = nextRate(rate, true)
	}
	if rate < 0.99 || rate > 1 {
		t.Errorf("rate %v after 200 failures", rate)
	}
	for range 200 {
		rate = nextRate(rate, false)
	}
	if rate > 0.01 || rate < 0 {
		t.Errorf("rate %v after 200 responses", rate)
	}
}

func TestNext(t *testing.T) {
	now := time.Unix(1_800_000_000, 0)
	order := []messages.PartyInfo{partyIn(3, "eu"), partyIn(1, "eu"), partyIn(5, "us"), partyIn(2, "us")}
	type tracker = *shareTracker
	sent := func(parties ...messages.PartyIndex) func(tracker) {
		return func(t tracker) {
			for _, p := range parties {
				t.request(p, now.Add(ms))
			}
		}
	}
	for _, row := range []struct {
		name     string
		extra    int
		happen   []func(tracker)
		later    time.Duration
		want     []messages.PartyIndex
		progress progress
	}{
		{"the nearest t parties", 0, nil, 0, []messages.PartyIndex{3, 1}, waiting},
		{"and extra parties", 1, nil, 0, []messages.PartyIndex{3, 1, 5}, waiting},
		{"enough requests are pending", 0, []func(tracker){sent(3, 1)}, 0, nil, waiting},
		{"a refusal is replaced", 0, []func(tracker){sent(3, 1),
			func(t tracker) { t.refuse(messages.ShareRefused{Party: 3, Code: messages.CodePolicy}) }}, 0,
			[]messages.PartyIndex{5}, waiting},
		{"a blamed party is replaced", 0, []func(tracker){sent(3, 1),
			func(t tracker) { t.add(messages.Signed{Party: 3}); t.add(messages.Signed{Party: 1}); t.blame(3) }}, 0,
			[]messages.PartyIndex{5}, waiting},
		{"slow parties are hedged", 0, []func(tracker){sent(3, 1)}, ms,
			[]messages.PartyIndex{5, 2}, waiting},
		{"slow responses may still arrive", 0, []func(tracker){sent(3, 1, 5, 2)}, ms, nil, waiting},
		{"slow responses count", 0, []func(tracker){sent(3, 1),
			func(t tracker) { t.add(messages.Signed{Party: 3}); t.add(messages.Signed{Party: 1}) }}, ms, nil, reached},
		{"all refused", 0, []func(tracker){sent(3, 1, 5, 2), func(t tracker) {
			t.add(messages.Signed{Party: 3})
			for _, p := range []messages.PartyIndex{1, 5, 2} {
				t.refuse(messages.ShareRefused{Party: p, Code: messages.CodePolicy})
			}
		}}, 0, nil, outOfReach},
		{"one pending request cannot reach two", 0, []func(tracker){sent(3, 1, 5, 2), func(t tracker) {
			for _, p := range []messages.PartyIndex{1, 5, 2} {
				t.refuse(messages.ShareRefused{Party: p, Code: messages.CodePolicy})
			}
		}}, 0, nil, outOfReach},
		{"the last party is contacted all the same", 0, []func(tracker){sent(3, 1, 5), func(t tracker) {
			for _, p := range []messages.PartyIndex{3, 1, 5} {
				t.refuse(messages.ShareRefused{Party: p, Code: messages.CodePolicy})
			}
		}}, 0, []messages.PartyIndex{2}, outOfReach},
	} {
		t.Run(row.name, func(t *testing.T) {
			tracker := newShareTracker(keyOf(2, 5))
			for _, happen := range row.happen {
				happen(tracker)
			}
			parties, progress := nextParties(tracker, order, row.extra, now.Add(row.later))
			var got []messages.PartyIndex
			for _, p := range parties {
				got = append(got, p.Index)
			}
			if !slices.Equal(got, row.want) || progress != row.progress {
				t.Errorf("request from %v and progress %d, want %v and %d", got, progress, row.want, row.progress)
			}
		})
	}
}
