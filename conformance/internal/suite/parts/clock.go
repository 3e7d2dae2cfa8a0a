package parts

import (
	"errors"
	"fmt"
	"time"
)

// A ClockKind says how time passes for a part.
type ClockKind int

// The kinds of clock.
const (
	VirtualClock ClockKind = iota // by the call Advance, and at no other time
	RealClock                     // the test sleeps
	NoClock                       // in real time too, but the stated time is too long to wait for
)

const (
	// realTimeLimit is the longest stated time that a test waits for.
	realTimeLimit  = 5 * time.Second
	realTimeAdvice = "configure and state at most 5 s"
	// clockError allows for a store that rounds its clock to milliseconds.
	clockError = 2 * time.Millisecond
	// ReplacePause lies between two instances, whose epoch may be the time of their start in whole seconds.
	ReplacePause = time.Second
)

var errNoClock = errors.New("the sequence lets time pass, and the part does not follow the test's clock")

// period returns the time for which an entry is promised.
func (c Contract) period() time.Duration { return max(c.Replay.Age, c.Dedupe.Retention) }

// advances reports whether any sequence may let time pass.
func (c Contract) advances() bool { return c.Timed() && c.Clock == VirtualClock }

// forgetsAfter returns the age from which a key has to be new; 0 if that is not tested.
func (c Contract) forgetsAfter() time.Duration {
	stated := c.Dedupe.ForgetsAfter
	switch {
	case c.Clock == VirtualClock || stated == 0:
		return stated
	case c.Clock == NoClock || stated > realTimeLimit:
		return 0
	}
	return tolerant(stated)
}

// tolerant returns a stated time with room for a busy machine, which delays a sweep.
func tolerant(stated time.Duration) time.Duration { return stated + stated/4 + 200*time.Millisecond }

// realExpiry returns the real time after which all entries have expired; 0 if that is too long to wait for.
func (c Contract) realExpiry() time.Duration {
	if c.Role == ReplayBuffer {
		return tolerant(c.Replay.Age)
	}
	return c.forgetsAfter()
}

func (c Contract) forgetsTooLate() string {
	return c.Spell("ForgetsAfter") + " is too long to wait for in real time: " + realTimeAdvice
}

// Sleeps returns the real time that a sequence waits for.
func (c Contract) Sleeps(steps []Step) (total time.Duration) {
	for _, step := range steps {
		switch {
		case c.Clock != RealClock:
		case step.Op == stepAdvance:
			total += time.Duration(step.At) * time.Millisecond
		case step.Op == stepFlood && step.ID == afterExpiry:
			total += time.Duration(len(burstEnds)) * c.freeingPause()
		}
	}
	return total
}

// ClockAdvice says why no law about time can pass, and how to go on.
func (c Contract) ClockAdvice() string {
	const unseen = "the part was not seen to forget anything as the test's clock moved"
	realTime, virtualTime := c.Spell("RealTime"), c.Spell("VirtualTime")
	switch {
	case c.Undecided && !c.RealTime, c.Clock == NoClock && c.period() <= realTimeLimit:
		return fmt.Sprintf("the part has failed or was too slow before its clock was known: try again, or state %s or %s", realTime, virtualTime)
	case c.RealTime:
		return fmt.Sprintf("%v is too long to wait for: %s", c.period(), realTimeAdvice)
	case c.Clock == VirtualClock:
		return fmt.Sprintf("%s: it keeps everything, or has another clock. For real time, %s, and state %s. If it never forgets, state no time", unseen, realTimeAdvice, realTime)
	}
	return fmt.Sprintf("%s, and %v is too long to wait for. For real time, %s. If the part does follow the test's clock, state %s",
		unseen, c.period(), realTimeAdvice, virtualTime)
}

// findClock leaves the part without a clock if it finds no better.
func (c *Contract) findClock(play func(Contract, []Step) Outcome, in Surroundings) {
	short := c.period() <= realTimeLimit
	if !c.RealTime && in.Advances() {
		out := c.tryVirtualTime(play)
		// A pause of the machine looks like a hang, and must not put a part with a clock of its own on virtual time.
		c.Undecided = out.Undecided != nil || out.Stuck || out.Failure != nil && out.Failure.Fault == Hangs && !in.Trusted()
		switch {
		case out.Reached[markExpired]:
			c.Clock, c.Unfollowed = VirtualClock, false
			return
		case c.VirtualTime, !c.Undecided && (out.Failure != nil || !short && in.Trusted()):
			c.Clock = VirtualClock // what the part does wrong under virtual time is still found
			return
		case c.Undecided:
			return // it may follow virtual time alone
		}
	}
	if short {
		c.Clock, c.Unfollowed = RealClock, false
	}
}

// tryVirtualTime reaches markExpired if virtual time, and not the real time that has passed meanwhile, makes the part forget.
func (c Contract) tryVirtualTime(play func(Contract, []Step) Outcome) Outcome {
	c.Clock = VirtualClock
	began := time.Now()
	out := play(c, []Step{{Op: stepOutlast, N: len(outlastFactors), At: max(c.period(), c.Dedupe.ForgetsAfter).Milliseconds() + 1}})
	if took := time.Since(began); out.Reached[markExpired] && took > c.period()/2 && c.period() <= realTimeLimit {
		c.Clock = RealClock
		control := play(c, []Step{{Op: stepOutlast, N: 1, At: took.Milliseconds() + 1}})
		out.Reached[markExpired], out.Undecided = control.Undecided == nil && !control.Reached[markExpired], control.Undecided
	}
	return out
}

// outlastFactors are the pauses of stepOutlast, in multiples of the first. The last is for a time in the wrong unit.
var outlastFactors = []time.Duration{1, 3, 60}

// outlast lets time pass until an entry is no longer known. touch makes a call that may set off a lazy sweep.
func (s *session) outlast(step Step, known func() bool, touch func()) {
	if !known() {
		return
	}
	for _, factor := range outlastFactors[:min(step.N, len(outlastFactors))] {
		s.advance(advance(factor * time.Duration(step.At) * time.Millisecond))
		touch()
		if !known() {
			s.reached[markExpired] = s.ok()
			return
		}
	}
}

func (s *session) advance(step Step) {
	s.do(s.succeeds, Call{Method: Advance, Number: uint64(step.At)})
}

// call makes the first of the calls, and notes between which times it has happened. Real times are taken before and after it, so that
// a slow machine only widens them.
func (s *session) call(calls []Call) (r Result, err error) {
	pause := time.Duration(0)
	if calls[0].Method == Advance {
		pause = time.Duration(calls[0].Number) * time.Millisecond
	}
	if s.Clock == VirtualClock {
		r, err = s.target.Call(calls)
		r.from, r.to = s.now, s.now+r.took+pause
		s.now = r.to
		return r, err
	}
	sent := time.Now()
	switch {
	case calls[0].Method != Advance:
		r, err = s.target.Call(calls)
	case s.Clock == NoClock || pause > 2*realTimeLimit:
		err = errNoClock
	default:
		time.Sleep(pause)
	}
	if !r.Sent.IsZero() {
		sent = r.Sent
	}
	r.from, r.to = sent.Sub(s.began)-clockError, time.Since(s.began)+clockError
	s.now = r.to
	return r, err
}

// mayHaveExpired reports whether real time may have ended a promise of the sequence.
func (s *session) mayHaveExpired() bool {
	return s.Clock != VirtualClock && time.Since(s.began)+2*clockError >= s.period()
}

// noteAge takes the greatest age at which the part had to know an entry.
func (s *session) noteAge(age time.Duration) {
	if s.Clock == RealClock && age >= s.period()/2 {
		s.reached[markAged] = true
	}
}

// realLooks is how often towardsEnd looks.
const realLooks = 4

// towardsEnd looks after 50, 75, 87 and 93 % of a period. How many of the looks are in time depends on the machine.
func towardsEnd(period time.Duration, look func(i int) Step) (steps []Step) {
	for i := range realLooks {
		steps = append(steps, advance(period>>(i+1)), look(i))
	}
	return steps
}
