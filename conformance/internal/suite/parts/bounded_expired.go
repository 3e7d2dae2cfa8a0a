package parts

import (
	"fmt"
	"slices"
	"time"

	"github.com/assay/assay/model/partlaw"
)

// afterExpiry is the ID of a flood that comes in bursts, each of which the part has had the stated time to free before it is measured.
// Only that time tells a leak from a late sweep, unless the test can let hours pass.
const afterExpiry = "after-expiry"

// burstEnds are the rounds after which the bursts end. A table keeps the room that it has once needed, so the first burst is by far the
// largest, and the others fit into its room.
var burstEnds = []int{7, firstRounds, 13, 16}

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

// playBursts judges what is left of bursts that have expired.
func (f *flood) playBursts() {
	f.play(1) // shows which gauges can be read
	if !f.isMeasurable() {
		return
	}
	for _, g := range f.gauges {
		g.readings = nil // they are of live entries
	}
	f.playBurst(burstEnds[0])
	units := (burstEnds[1] - burstEnds[0]) * f.perRound
	for _, end := range burstEnds[1:] {
		if f.playBurst(end); !f.ok() {
			return
		}
		// A gauge that has fallen is read again: room that the part has given back may have hidden a leak.
		f.keepGauges(func(g *gauge) bool { return !g.isSteady(units) })
		if i := slices.IndexFunc(f.gauges, func(g *gauge) bool { return g.keepsRising(units) }); i >= 0 {
			f.failToFree(f.whatIsLeft(f.gauges[i]), f.gauges[i].ofProcess)
			return
		}
		if len(f.gauges) == 0 {
			break
		}
	}
	rising := slices.IndexFunc(f.gauges, func(g *gauge) bool { return g.change(0) > 0 })
	switch {
	case f.keeps != nil && f.keeps(f.units()):
		f.failToFree(fmt.Sprintf("it still answers for nearly all of %d %s", f.units(), f.unit), false)
	case rising >= 0:
		f.endInDoubt(f.whatIsLeft(f.gauges[rising]) + ", which a part that makes room now and then may do too")
	default:
		f.reached[partlaw.Bounded] = f.ok()
	}
}

func (f *flood) playBurst(end int) {
	f.add((end - f.rounds) * f.perRound)
	f.rounds = end
	f.awaitSweep(f.freeingPause())
	f.read()
}

func (f *flood) whatIsLeft(g *gauge) string {
	text := fmt.Sprintf("%s is %d when %d %s have expired", g.name, g.readings[0], burstEnds[0]*f.perRound, f.unit)
	for i := 1; i < len(g.readings); i++ {
		text += fmt.Sprintf(", %d after %d", g.readings[i], burstEnds[i]*f.perRound)
	}
	return text
}

func (f *flood) failToFree(seen string, ofProcess bool) {
	if !f.ok() {
		return
	}
	f.fail(KeepsExpired.With(fmt.Sprintf("nothing is left of calls like these %v later", f.FreesAfter), seen))
	f.failure.doubtful = ofProcess || f.Clock == RealClock
}
