package parts

import "time"

// Traits are what [Contract.Calibrate] has seen of a part. The zero value is a fast part that follows virtual time.
type Traits struct {
	Clock ClockKind
	// Unfollowed says that the part was not seen to forget as virtual time passed, so that no law about time can pass.
	Unfollowed bool
	// Undecided says that the calibration ended before the clock was known, as on a slow machine.
	Undecided bool

	volume       int
	formedScopes bool // scopes have the form of the keys
}

// Surroundings say how a part can be tried.
type Surroundings struct {
	Play func(Contract, []Step) Outcome
	// Networked reports whether the part is seen to use a socket.
	Networked func(Contract) bool
	// Advances reports whether virtual time can be offered to the part.
	Advances func() bool
	// Trusted reports whether the part can have no other clock than the one that was offered.
	Trusted func() bool
}

// The time that the entries of the largest sequence may take. A part in a store gets less, as all its other checks are slow too.
const (
	localVolumeTime = 5 * time.Second
	storeVolumeTime = 1500 * time.Millisecond
	leastVolume     = 128
	// A call that is faster than this cannot have used a socket.
	networkCost = 8 * time.Microsecond
)

// A Sighting is a failure that no wrong guess about the clock or the keys explains, with the contract under which it came.
type Sighting struct {
	Contract Contract
	Failure  *Failure
}

// Calibrate sets the form of keys, the clock and the volume. It judges nothing: the checks find a failure again, and shrink it.
// It returns the first that it has met, or nil.
func (c *Contract) Calibrate(in Surroundings) (seen *Sighting) {
	// After a hang each further try would only use up its patience.
	var stuck *Outcome
	play := func(c Contract, steps []Step) Outcome {
		if stuck != nil {
			return *stuck
		}
		out := in.Play(c, steps)
		f := out.Failure
		ends := f != nil && (f.Fault == Hangs || f.Fault == Exits)
		if out.Stuck || ends {
			stuck = &out
		}
		if seen == nil && f != nil && (ends || f.Fault != Errs && !f.uses(Advance)) {
			seen = &Sighting{c, f}
		}
		return out
	}
	if c.Timed() {
		c.Clock, c.Unfollowed = NoClock, true
	}
	if c.Role == DedupeTable {
		c.findKeyForm(play)
	}
	cost, fails := c.callCost(play)
	// A part that has not completed a sequence may be one whose server is slow or down.
	networked := cost == unknownCost || cost > networkCost && in.Networked(*c)
	c.Undecided = cost == unknownCost && !fails
	if c.Timed() && (cost != unknownCost || c.RealTime || c.VirtualTime) {
		c.findClock(play, in)
	}
	budget := localVolumeTime
	if networked || c.Clock != VirtualClock {
		budget = storeVolumeTime
	} else if c.Timed() && budget/cost < MaxCount {
		cost, fails = c.callCost(play) // its sleeps may now be virtual
	}
	// A failure shall not lower the volume at which others are looked for.
	if !fails {
		c.volume = int(min(MaxCount, max(leastVolume, budget/cost)))
	}
	return seen
}

const unknownCost = time.Hour

// callCost returns the least time that a call has taken on average, since a busy machine only adds to it.
func (c *Contract) callCost(play func(Contract, []Step) Outcome) (least time.Duration, fails bool) {
	const enough = 40 * time.Millisecond
	least = unknownCost
	shortest := unknownCost
	for n, long := 8, 0; n <= 4096 && long < 2; {
		began := time.Now()
		out := play(*c, c.Role.traffic(*c, n))
		took := time.Since(began)
		if out.Failure != nil || out.Undecided != nil {
			return least, out.Failure != nil
		}
		least = min(least, max(1, took/time.Duration(max(1, out.Calls))))
		shortest = min(shortest, took)
		// Until a sequence takes twice as long as the shortest, most of its time may be that of the factory.
		if took > max(enough, 2*shortest) || took > 10*enough {
			long++
		} else {
			n *= 8
		}
	}
	return least, false
}
