package parts

import (
	"fmt"
	"time"

	"github.com/assay/assay/model/partlaw"
)

// beforeExpiry is the ID of a flood in which nothing gets old enough to expire. It shows whether a part applies its other limits.
const beforeExpiry = "before-expiry"

// slowestSweep is the longest time between two sweeps that is waited for.
const slowestSweep = time.Hour

// concludeInRealTime judges a part that only real time bounds. Its growth is no failure, since a test cannot wait for a slow sweep.
func (f *flood) concludeInRealTime(keeps bool) {
	advice := fmt.Sprintf(", although they have expired. That is a leak or a late sweep: to tell which, state a %s of at most 5 s, "+
		"or let the part follow the test's clock", f.Spell("FreesAfter"))
	switch f.dropSteady(f.units()); {
	case !f.ok():
	case keeps:
		f.endInDoubt(fmt.Sprintf("it still answers for nearly all of %d %s%s", f.units(), f.unit, advice))
	case len(f.gauges) > 0:
		f.endInDoubt(f.growth(f.gauges[0]) + advice)
	default:
		f.reached[partlaw.Bounded] = true
	}
}

// unlessSwept returns what a flood before expiry has seen, or nothing if the part applies its limits on a timer. One burst follows
// another, and each is looked at just before it expires, so that any sweep meets one. byAnswers is false if only the size has grown.
func (f *flood) unlessSwept(seen string, byAnswers bool) string {
	life, burst := f.period()-time.Millisecond, 2*firstRounds*max(1, f.Role.bound(f.Contract).entries)
	holds := func() bool {
		if byAnswers {
			return f.keeps(burst)
		}
		return 2*f.inspect(Call{Method: Size}).Size*f.units() >= burst*f.size.readings[len(f.size.readings)-1]
	}
	least, waited := max(lazyPause, 2*f.period()), time.Duration(0)
	for units := 0; waited <= least && units < mostUnits || waited <= slowestSweep && units < f.units(); units += burst {
		if f.again != nil {
			f.again()
		}
		f.add(burst)
		f.inspect(Call{Method: Advance, Number: uint64(life.Milliseconds())})
		f.add(1) // a call may be what starts a sweep that is due
		if waited += life; !f.ok() || !holds() {
			return ""
		}
	}
	if waited <= lazyPause {
		f.doubtContract(fmt.Sprintf("%s, but they expire too soon to wait for a sweep: state a time of %v or more", seen, lazyPause))
		return ""
	}
	return seen + ", as long as they have not expired"
}
