package leak

import (
	"cmp"
	"slices"
	"time"

	"github.com/assay/assay/conformance/internal/process/gauge"
)

const (
	// A suspect has to grow in so many rounds before Assay waits for its release. Amounts are noisier than counts.
	countRounds, amountRounds = 3, 5
	// distance is how many cycles show that a gauge has no bound. Caches mostly hold up to 10,000 entries.
	distance = 12_000
	// longestRounds bounds the rounds of one cycle before the wait, and again those after it.
	longestRounds = 20 * time.Second
	// mostMemory is the growth at which a leak is driven no further.
	mostMemory = 256 << 20
)

// pursue reports the gauges that grow with one of the cycles, stay up and have no bound. If only is not nil, it looks at those gauges
// alone. It returns the names of the gauges in which one cycle may have hidden the leak of another, since they have fallen only in part or
// have reached a bound. It also returns the first cycle's suspects that a collector may explain.
func (r *run) pursue(cycles []*cycle, only []string) (mixed []string, memory []*series) {
	var suspects []*series
	initial := r.latest
	for _, c := range cycles {
		isOpen := func(one *series) bool {
			taken := slices.ContainsFunc(suspects, func(s *series) bool { return s.name == one.name }) || memory != nil && r.needsBursts(one)
			return !taken && (only == nil || slices.Contains(only, one.name))
		}
		if !r.hasRoom(suspects, c.AtOnce+c.Round*r.scale) {
			break
		}
		for _, s := range r.screen(c, isOpen) {
			if r.needsBursts(s) {
				memory = append(memory, s)
			} else {
				suspects = append(suspects, s)
			}
		}
	}
	if suspects == nil {
		return nil, memory
	}
	peak := r.latest
	isBack := func(s *series, now gauge.Reading) bool {
		return now[s.name].Value-initial[s.name].Value < max(leastGrowth, s.growth()/50)
	}
	hasFallen := func(s *series, now gauge.Reading) bool {
		return max(peak[s.name].Value, s.Value)-now[s.name].Value > s.growth()/4
	}
	after := r.awaitRelease(func(now gauge.Reading) bool {
		return !slices.ContainsFunc(suspects, func(s *series) bool {
			return !isBack(s, now) && !(s.isAmount() && hasFallen(s, now))
		})
	})
	var kept []*series
	for _, s := range suspects {
		switch {
		case !hasFallen(s, after):
			kept = append(kept, s)
		case !isBack(s, after) && !s.isAmount():
			mixed = append(mixed, s.name)
		}
	}
	for _, c := range cycles {
		r.report(r.unbounded(slices.DeleteFunc(slices.Clone(kept), func(s *series) bool { return s.cycle != c })))
	}
	for _, s := range kept {
		if !r.explained[s.name] {
			mixed = append(mixed, s.name)
		}
	}
	return mixed, memory
}

// screen returns the gauges that grow with each round of a cycle, and not in its control.
func (r *run) screen(c *cycle, isOpen func(*series) bool) (suspects []*series) {
	if !c.warm {
		if !r.warmUp(c, func() {}) {
			return nil
		}
		r.settle()
	}
	if c.failed != nil {
		return nil
	}
	before, start := r.latest, time.Now()
	size, err := r.round(c, c.Round*r.scale, r.time)
	if c.failed = err; err != nil {
		return nil
	}
	lasted := time.Since(start)
	c.screened = true
	suspects = r.suspects(c, size, before, r.settle(), isOpen)
	// A clock or a history of events would otherwise get all the rounds.
	if counts := slices.DeleteFunc(slices.Clone(suspects), (*series).isAmount); len(counts) > 0 {
		amounts := slices.DeleteFunc(suspects, func(s *series) bool { return !s.isAmount() })
		suspects = append(r.control(c, counts, size, lasted), amounts...)
	}
	for n := 2; len(suspects) > 0 && (n <= countRounds || n <= amountRounds && time.Since(start) < longestRounds && r.areLiveAmounts(suspects)); n++ {
		if !r.hasRoom(suspects, 2*size) && n > 2 {
			break
		}
		began := time.Now()
		grown, played, err := r.extend(suspects, 2*size, max(longestRounds, 4*lasted))
		if c.failed = err; err != nil && n <= 2 {
			r.doubt(suspects, "the next round could not be played: %v", err)
			return nil
		} else if err != nil {
			return r.afterExhaustion(c, suspects, size, lasted)
		}
		suspects, size, lasted = grown, played, time.Since(began)
	}
	if len(suspects) == 0 {
		return nil
	}
	return r.control(c, suspects, size, lasted)
}

// afterExhaustion returns the suspects of a cycle whose round has failed, as when a leak has used up the server. The counts have had their
// control. The amounts still need theirs, since a history of events that slows the server down looks the same.
func (r *run) afterExhaustion(c *cycle, suspects []*series, size int, lasted time.Duration) []*series {
	counts := slices.DeleteFunc(slices.Clone(suspects), (*series).isAmount)
	if len(counts) > 0 {
		return counts
	}
	return r.control(c, suspects, size, lasted)
}

func (r *run) areLiveAmounts(suspects []*series) bool {
	return !slices.ContainsFunc(suspects, func(s *series) bool { return !s.isAmount() || r.needsBursts(s) })
}

// suspects returns the gauges that have grown in the first round of a cycle.
func (r *run) suspects(c *cycle, size int, before, after gauge.Reading, isOpen func(*series) bool) (found []*series) {
	for _, name := range after.Names() {
		s := &series{name: name, cycle: c, values: []float64{before[name].Value}}
		s.add(size, after)
		switch {
		case !isOpen(s) || !s.grows():
		case s.Meaning == gauge.Unknown && s.growth() == float64(size):
			r.mayCount[name] = true
		case s.Meaning != gauge.Held:
		case !s.mayBeGarbage() || s.Named && s.name != gauge.Memory || r.needsBursts(s):
			found = append(found, s)
		case name == gauge.Memory:
			r.resident = cmp.Or(r.resident, s)
		}
	}
	return found
}

// extend plays a further round, and returns the suspects that have gone on growing.
func (r *run) extend(suspects []*series, size int, within time.Duration) (grown []*series, played int, err error) {
	before := r.latest
	if played, err = r.round(suspects[0].cycle, size, within); err != nil {
		return nil, played, err
	}
	after := r.settle()
	for _, s := range suspects {
		growth := after[s.name].Value - before[s.name].Value
		goesOn := s.goesOn(played, growth)
		if r.needsBursts(s) {
			goesOn = growth >= r.leastSlope()*float64(played) // garbage makes its rate uneven
		}
		// The series leaves out what controls and other cycles have added since its last round.
		s.add(played, after)
		s.values[len(s.values)-1] = s.values[len(s.values)-2] + growth
		if goesOn {
			grown = append(grown, s)
		}
	}
	return grown, played, nil
}

// hasRoom reports whether so many further cycles leave every suspect below its ceiling.
func (r *run) hasRoom(suspects []*series, cycles int) bool {
	const reserve = 100 // for the clients of a batch, and the server's own needs
	return !slices.ContainsFunc(suspects, func(s *series) bool {
		now := r.latest[s.name]
		return now.Ceiling > 0 && now.Value+s.slope()*float64(cycles)+reserve > now.Ceiling
	})
}

// unbounded plays a cycle on until a cache would be full, and returns the suspects that have grown all the way. It stops early rather than
// exhaust the server.
func (r *run) unbounded(suspects []*series) []*series {
	if len(suspects) == 0 {
		return nil
	}
	// A wait for a gauge is no time in which a cache could fill.
	start, initial, size := time.Now().Add(-r.sight.waited), r.latest, suspects[0].rounds[len(suspects[0].rounds)-1]
	for last := false; len(suspects) > 0 && !last; {
		played := suspects[0].played()
		size = min(2*size, distance-played)
		// A cache that has filled in the latest round shows only in one more.
		if last = size < played/4 || time.Since(start)-r.sight.waited > longestRounds || r.hasGrownMuch(initial) || !r.hasRoom(suspects, size); last {
			size = max(played/8, suspects[0].rounds[0]/2)
		}
		if !r.hasRoom(suspects, size) {
			break
		}
		grown, done, err := r.extend(suspects, size, longestRounds/2)
		if err != nil {
			r.t.Note("cut short", "%v", err)
			break
		}
		suspects, size = grown, done
	}
	return suspects
}

func (r *run) hasGrownMuch(since gauge.Reading) bool {
	for name, g := range r.latest {
		if g.Meaning == gauge.Held && !g.Lazy && g.Value-since[name].Value > mostMemory {
			return true
		}
	}
	return false
}
