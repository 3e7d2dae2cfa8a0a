package leak

import (
	"slices"
	"time"

	"github.com/assay/assay/conformance/internal/process/gauge"
)

// Resident memory and an uncollected heap do not fall when a server lets go of something, so waiting shows nothing. But what has been let go
// is used again. Assay therefore plays equal bursts with a wait for the release between them. A server that holds one burst at a time stays
// below a multiple of that: Go's collector allows twice what is in use, and V8's four times, unless it has been idle for some seconds.
const (
	fewestBursts, mostBursts = 3, 6
	// idleEnough is the wait during which V8 collects.
	idleEnough = 30 * time.Second
	// The bursts add up to so many bytes, and to so many times the gauge's value before them.
	leastTotal, mostTotal, timesInitial = 512 << 20, 2 << 30, 6
	// leastSlope is the growth for each cycle, in bytes, that is pursued. A campaign goes down to a quarter of it.
	leastSlope   = 32 << 10
	longestBurst = time.Minute
)

// needsBursts reports a suspect that a collector may explain, and that grows fast enough to go beyond that.
func (r *run) needsBursts(s *series) bool {
	return s.mayBeGarbage() && (!s.Lazy || s.Named) && s.slope() >= r.leastSlope()
}

func (r *run) leastSlope() float64 {
	if r.scale > 1 {
		return leastSlope / 4
	}
	return leastSlope
}

// pursueMemory reports the suspects of one cycle if no collector explains their growth. If that soon ends, it tries the later cycles.
func (r *run) pursueMemory(suspects []*series) {
	if len(suspects) == 0 {
		return
	}
	later := r.cycles[slices.Index(r.cycles, suspects[0].cycle)+1:]
	// The gauges of one server's memory rise together, so the one that says most stands for all.
	if r.bursts(slices.MaxFunc(suspects, func(a, b *series) int { return rank(a) - rank(b) })) {
		return
	}
	for _, c := range later {
		if suspects = r.screen(c, r.needsBursts); len(suspects) > 0 {
			r.pursueMemory(suspects)
			return
		}
	}
}

func rank(s *series) int {
	switch {
	case s.Named:
		return 2
	case s.name == gauge.Memory:
		return 1
	}
	return 0
}

// bursts reports a gauge that grows in each burst. It returns false if the growth has ended within the first.
func (r *run) bursts(suspect *series) (concluded bool) {
	c, name := suspect.cycle, suspect.name
	if r.server.Target().Kill != nil {
		r.restart() // a small process needs small bursts
		if !r.warmUp(c, func() {}) {
			r.doubt([]*series{suspect}, "the restarted server has refused them: %v", c.failed)
			return true
		}
	}
	count := fewestBursts
	if r.release() < idleEnough {
		count = mostBursts
	}
	s := &series{name: name, cycle: c, values: []float64{r.settle()[name].Value}}
	total := max(leastTotal, timesInitial*s.values[0])
	if total > mostTotal {
		r.doubt([]*series{suspect}, "a collector may explain that in so large a process")
		return true
	}
	if !r.firstBurst(s, total/float64(count), suspect.slope()) {
		return r.doubted[name]
	}
	each, size := s.growth(), s.played()
	for range count - 1 {
		fallen := func(now gauge.Reading) bool { return s.Value-now[name].Value > s.growth()/2 }
		if fallen(r.awaitRelease(fallen)) {
			return true
		}
		played, err := r.round(c, size, 4*longestBurst)
		if err != nil || played < size {
			r.doubt([]*series{s}, "a further burst could not be played to its end")
			return true
		}
		before := s.Value
		if s.add(played, r.settle()); s.Value-before < 0.6*each {
			return true
		}
	}
	// Free memory may have hidden a history of events from the small control of the first rounds.
	r.report(r.control(c, []*series{s}, size, 0))
	return true
}

// firstBurst plays cycles until the gauge has grown by so much, and reports whether it has.
func (r *run) firstBurst(s *series, goal, slope float64) bool {
	const parts = 8 // so that a heap which has reached its size costs little time
	c, played, start := s.cycle, 0, time.Now()
	for r.latest[s.name].Value-s.values[0] < goal {
		before := r.latest[s.name].Value
		n, err := r.round(c, max(c.AtOnce, int(goal/parts/slope)), longestBurst/parts)
		played += n
		if err != nil || time.Since(start) > longestBurst {
			s.add(max(1, played), r.settle())
			r.doubt([]*series{s}, "the server is too slow, or has refused further %s, to go beyond what a collector may explain", c.Plural)
			return false
		}
		if r.settle()[s.name].Value-before < r.leastSlope()*float64(n) {
			return false
		}
	}
	s.add(played, r.latest)
	return true
}
