package parts

import (
	"fmt"
	"time"

	"github.com/assay/assay/model/partlaw"
)

// afterExpiry is the ID of a flood that comes in bursts, each of which the part has had the stated time to free before it is measured.
// Only that time tells a leak from a late sweep, unless the test can let hours pass.
const afterExpiry = "after-expiry"

// burstEnds are the rounds after which the bursts end. A table keeps the room that it has once needed, so the first burst is by far the
// largest, and the others fit into its room.
var burstEnds = []int{7, firstRounds, 13}

// freeingPause returns the time after which the part holds nothing of its entries; 0 if it states none that can be waited for.
func (c Contract) freeingPause() time.Duration {
	switch {
	case c.FreesAfter == 0 || c.Unfollowed:
		return 0
	case c.Clock == VirtualClock:
		return c.FreesAfter + time.Millisecond
	case c.FreesAfter > realTimeLimit:
		return 0
	}
	return tolerant(c.FreesAfter)
}

// playBursts judges what is left of bursts that have expired. A part fails only if more is left after each of them.
func (f *flood) playBursts() {
	f.play(1) // its reading is that of a part with live entries, and only says which gauges can be read
	if !f.isMeasurable() {
		return
	}
	for i, end := range burstEnds {
		added := (end - f.rounds) * f.perRound
		f.add(added)
		f.rounds = end
		f.awaitSweep(f.freeingPause())
		f.read()
		if i == 0 {
			continue
		}
		f.keepGauges(func(g *gauge) bool { return g.hasJustRisen(added) })
		if len(f.gauges) == 0 && (f.keeps == nil || !f.keeps(f.units())) {
			f.reached[partlaw.Bounded] = f.ok()
			return
		}
	}
	if !f.ok() {
		return
	}
	seen := fmt.Sprintf("it still answers for nearly all of %d %s", f.units(), f.unit)
	if len(f.gauges) > 0 {
		left := f.gauges[0].readings[1:]
		seen = fmt.Sprintf("%s is %d when %d %s have expired, %d after %d, and %d after %d", f.gauges[0].name,
			left[0], burstEnds[0]*f.perRound, f.unit, left[1], burstEnds[1]*f.perRound, left[2], burstEnds[2]*f.perRound)
	}
	f.fail(KeepsExpired.With(fmt.Sprintf("nothing is left of calls like these %v later", f.FreesAfter), seen))
	f.failure.doubtful = f.Clock == RealClock || len(f.gauges) > 0 && f.gauges[0].ofProcess
}
