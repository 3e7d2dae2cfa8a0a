package parts

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/assay/assay/model/partlaw"
)

// A bound is what a contract implies about the size of a part. Without kinds it implies nothing.
type bound struct {
	entries   int
	byTime    bool    // only expiry bounds the part
	bytesEach int     // of an entry's data, if it is padded
	kinds     []int64 // of traffic, which the role's player knows
}

const (
	// A part is measured after one round and after firstRounds. Only if it has grown are there more rounds, which outlast a lazy cleanup.
	firstRounds = 10
	mostRounds  = 120
	mostUnits   = 400_000
	// furtherTimes as many rounds make a leak that is just large enough to be noticed outgrow one doubling.
	furtherTimes = 8
	// largestBound keeps the first rounds within about a second.
	largestBound = mostUnits / (2 * firstRounds)
	// lazyPause is the least virtual time after each of the later rounds.
	lazyPause = time.Minute
)

func (r *Role) bounded() Check {
	return Check{
		Name: "bounded", Title: "ten times the traffic that the contract has room for", Laws: []string{partlaw.Bounded}, anyVolume: true,
		excludes: func(c Contract) string { return when(r.bound(c).kinds == nil, "the contract implies no bound") },
		skips: func(c Contract) string {
			switch b := r.bound(c); {
			case b.byTime && c.Unfollowed:
				return c.ClockAdvice()
			case b.byTime && c.Clock == RealClock && c.realExpiry() == 0:
				return c.forgetsTooLate()
			case b.entries > min(largestBound, c.FullVolume()) || b.entries*b.bytesEach > maxBytes/(2*firstRounds):
				return "the bound is too large to exceed twenty times: configure a smaller one"
			}
			return ""
		},
		scripts: func(c Contract) (scripts [][]Step) {
			b := r.bound(c)
			for _, kind := range b.kinds {
				step := Step{Op: stepFlood, N: max(b.entries, min(1100, c.Volume()/60), 25), At: kind}
				if c.freeingPause() > 0 {
					scripts = append(scripts, []Step{step.with(afterExpiry)})
				}
				if c.freeingPause() > 0 && b.byTime && c.Clock == RealClock {
					continue // the plain flood would wait as long again, and could decide less
				}
				scripts = append(scripts, []Step{step})
				if !b.byTime && c.advances() && c.period() > time.Millisecond {
					scripts = append(scripts, []Step{step.with(beforeExpiry)})
				}
			}
			return scripts
		},
	}
}

// A traffic is an endless series of calls that a bounded part can take. They are neither judged nor kept, so that only the part grows.
type traffic struct {
	unit string // what next adds one of, in the plural
	next func() []Call
	seen func(Result) // may be nil
	// keeps reports whether the part still answers for nearly all units so far. It is nil if no answer tells.
	keeps func(units int) bool
	// again makes keeps count only the units from now on. It is nil if keeps is.
	again func()
}

type flood struct {
	*session
	traffic
	perRound, rounds int
	accepted         int  // calls without an error
	unexpired        bool // no time passes between the rounds
	inBursts         bool // time passes only between the bursts
	// realPause is waited for before each reading, if only real time bounds the part.
	realPause time.Duration

	size, heap, goroutines *gauge
	first                  *usage
	gauges                 []*gauge // those that can be read, and later those that still grow
}

func (s *session) flood(step Step, t traffic) {
	f := &flood{
		session: s, traffic: t, perRound: max(1, step.N), unexpired: step.ID == beforeExpiry && s.advances(),
		size:       &gauge{name: "its size", perUnit: 0.01, floor: 10, ceiling: 1 << 30},
		heap:       &gauge{name: "the live heap in bytes", perUnit: 4, floor: 24 << 10, ceiling: 256 << 20, ofProcess: true},
		goroutines: &gauge{name: "the number of goroutines", perUnit: 0.01, floor: 50, ceiling: 25_000, ofProcess: true},
	}
	f.gauges = []*gauge{f.size, f.heap, f.goroutines}
	if f.unexpired {
		f.gauges = []*gauge{f.size} // the others are too coarse to show a sweep
	}
	if f.inBursts = step.ID == afterExpiry && s.freeingPause() > 0; f.inBursts {
		f.playBursts()
		return
	}
	if s.Clock == RealClock && s.Role.bound(s.Contract).byTime && (t.keeps != nil || s.inspect(Call{Method: Size}).Error == "") {
		f.realPause = s.realExpiry()
	}
	f.play(1)
	f.play(firstRounds)
	if !f.isMeasurable() {
		return
	}
	keeps := f.keeps != nil && f.keeps(f.units())
	if f.realPause > 0 {
		f.concludeInRealTime(keeps)
		return
	}
	last := min(mostRounds, max(2*firstRounds, min(mostUnits, maxBytes/max(1, s.Role.bound(s.Contract).bytesEach))/f.perRound))
	for f.dropSteady(f.units()); f.ok() && f.rounds < last && (keeps || len(f.gauges) > 0) && !f.atCeiling(); f.dropSteady(f.units()) {
		f.play(min(last, f.rounds+firstRounds))
	}
	f.conclude(keeps)
}

// isMeasurable ends the sequence unless the rounds so far have shown a way to tell what the part retains.
func (f *flood) isMeasurable() bool {
	switch {
	case !f.ok():
	case f.accepted == 0:
		f.unreached = "the part refuses all of the traffic"
	case f.unexpired: // the other flood says whether anything can be measured
	// The heap of this process says nothing about a store.
	case f.keeps == nil && !slices.Contains(f.gauges, f.size) && (len(f.gauges) == 0 || f.first.networked):
		f.unreached = "nothing tells what the part retains: give it a method that returns its size"
		if f.first != nil && !f.first.networked && f.Clock == RealClock && f.FreesAfter == 0 {
			f.unreached += ", or state " + f.Spell("FreesAfter") + ", so that the heap can be read when all has expired"
		}
	}
	return f.ok()
}

func (f *flood) units() int { return f.rounds * f.perRound }

// play plays on up to a round, and reads the gauges. Only the first round is among the printed calls.
func (f *flood) play(upTo int) {
	for ; f.rounds < upTo && f.ok(); f.rounds++ {
		if f.rounds == 0 {
			f.do(func(_ Call, r Result) *partlaw.Violation {
				f.note(r)
				return nil
			}, f.callsOf(f.perRound)...)
		} else {
			f.add(f.perRound)
		}
		f.pause()
	}
	if f.realPause > 0 {
		f.awaitSweep(f.realPause)
	}
	f.read()
}

func (f *flood) awaitSweep(pause time.Duration) {
	f.inspect(Call{Method: Advance, Number: uint64(pause.Milliseconds())})
	f.add(1) // a call may be what starts a sweep that is due
}

func (f *flood) callsOf(units int) (calls []Call) {
	for range units {
		calls = append(calls, f.next()...)
	}
	return calls
}

func (f *flood) add(units int) {
	for _, r := range f.alone(f.callsOf(units)) {
		f.note(r)
	}
}

func (f *flood) note(r Result) {
	if r.Error == "" {
		f.accepted++
	}
	if f.seen != nil {
		f.seen(r)
	}
}

// pause lets everything expire, since a part may apply its other limits only when it sweeps.
func (f *flood) pause() {
	if !f.advances() || f.unexpired || f.inBursts {
		return
	}
	pause := max(f.period(), f.Dedupe.ForgetsAfter, f.FreesAfter) + time.Millisecond
	if f.rounds == 0 {
		f.advance(advance(pause))
		return
	}
	if f.rounds >= firstRounds {
		pause = max(pause, lazyPause)
	}
	f.inspect(Call{Method: Advance, Number: uint64(pause.Milliseconds())})
}

func (f *flood) read() {
	size, u := f.inspect(Call{Method: Size}), f.inspect(Call{Method: Measure}).usage
	if f.first == nil {
		f.first = u
	}
	if size.Error != "" && size.Error != NoSize.Error {
		f.endInDoubt(fmt.Sprintf("asking for the size gives the error %.200q", size.Error))
	}
	f.gauges = slices.DeleteFunc(f.gauges, func(g *gauge) bool {
		switch {
		case g == f.size && size.Error == "":
			g.readings = append(g.readings, size.Size)
		// Timers that are not yet due are no leak.
		case !g.ofProcess || u == nil || u.cleanups > f.first.cleanups+firstRounds || f.Timed() && !f.advances() && (!f.inBursts || u.networked):
			return true
		case g == f.heap:
			g.readings = append(g.readings, u.heap)
		default:
			g.readings = append(g.readings, u.goroutines)
		}
		return false
	})
}

func (f *flood) keepGauges(keep func(*gauge) bool) {
	f.gauges = slices.DeleteFunc(f.gauges, func(g *gauge) bool { return !keep(g) })
}

func (f *flood) dropSteady(units int) { f.keepGauges(func(g *gauge) bool { return g.grows(units) }) }

func (f *flood) dropSettled() { f.keepGauges((*gauge).goesOn) }

func (f *flood) mayHaveDoubledOnce() bool {
	return len(f.gauges) > 0 && !slices.ContainsFunc(f.gauges, func(g *gauge) bool { return !g.mayHaveDoubledOnce() })
}

// outlastDoubling plays on while one doubling explains the growth. After it a bounded table settles, and a leak goes on.
func (f *flood) outlastDoubling() {
	// Growth that has counted so far shall not become too little because more rounds are played.
	units, last := f.units(), furtherTimes*f.rounds
	for ; f.ok() && f.rounds < last && f.mayHaveDoubledOnce() && !f.atCeiling(); f.dropSteady(units) {
		growth := f.growth(f.gauges[0])
		if f.play(f.rounds + firstRounds); errors.Is(f.undecided, ErrTooSlow) {
			f.endInDoubt(growth + ", and the check ran out of time before that could be told from a table that makes room once")
		}
	}
	f.dropSettled()
}

func (f *flood) growth(g *gauge) string {
	return fmt.Sprintf("%s rises from %d after %d %s to %d after %d", g.name, g.readings[0], f.perRound, f.unit, g.readings[len(g.readings)-1], f.units())
}

func (f *flood) atCeiling() bool {
	return slices.ContainsFunc(f.gauges, func(g *gauge) bool {
		return len(g.readings) > 3 && g.readings[len(g.readings)-1]-g.readings[0] > g.ceiling
	})
}

func (f *flood) conclude(keeps bool) {
	if !f.advances() && f.Role != Queues && (keeps || len(f.gauges) > 0) && f.ok() {
		time.Sleep(time.Second) // for a store that trims in the background
		f.play(f.rounds + 1)
		f.dropSteady(f.units())
	}
	f.dropSettled()
	stillKeeps := keeps && f.keeps(f.units())
	if !stillKeeps {
		f.outlastDoubling()
	}
	var (
		seen                 string
		doubtful, mayBeAStep bool
	)
	switch {
	case stillKeeps:
		seen = fmt.Sprintf("it still answers for nearly all of %d %s", f.units(), f.unit)
	case len(f.gauges) > 0:
		// The gauge that a doubling does not explain is the one to name.
		g := f.gauges[max(0, slices.IndexFunc(f.gauges, func(g *gauge) bool { return !g.mayHaveDoubledOnce() }))]
		seen, doubtful, mayBeAStep = f.growth(g), g.ofProcess, g.mayHaveDoubledOnce()
	}
	if f.unexpired && seen != "" && f.ok() {
		seen = f.unlessSwept(seen, keeps)
	}
	switch {
	case !f.ok(), f.unexpired && seen == "" && f.keeps == nil && f.size.readings == nil:
	case seen == "":
		f.reached[partlaw.Bounded] = true
	case mayBeAStep:
		f.endInDoubt(seen + ", which a table that makes room once may do too")
	case f.first != nil && f.first.unseenTimers:
		f.doubtContract(seen + ", but it has a goroutine that may clean up later. State a time, so that the test can let it pass")
	default:
		f.fail(Grows.With(fmt.Sprintf("about as much after %d rounds of these calls as after one", f.rounds), seen))
		f.failure.doubtful = doubtful
	}
}
