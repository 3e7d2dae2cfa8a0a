package parts

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
)

// FullVolume returns how many entries the largest sequences must have for a check to pass.
func (c Contract) FullVolume() int { return cmp.Or(c.StatedVolume, MaxCount) }

// Volume returns how many entries the part is fast enough for, up to the full volume.
func (c Contract) Volume() int { return min(cmp.Or(c.volume, MaxCount), c.FullVolume()) }

// scaled returns the part of n that the part is fast enough for.
func (c Contract) scaled(n int) int { return max(min(n, 20), int(int64(n)*int64(c.Volume())/MaxCount)) }

// allScripts returns the scripts of the check at the full volume. A slow part may not get through those, so it first gets smaller ones,
// which can show a failure and cannot earn a pass.
func (k Check) allScripts(c Contract) [][]Step {
	if k.scripts == nil {
		return nil
	}
	if k.anyVolume {
		return k.scripts(c)
	}
	var smaller [][]Step
	if 4*c.Volume() < c.FullVolume() {
		smaller = k.scripts(c)
	}
	c.volume = 0
	return append(smaller, slices.DeleteFunc(k.scripts(c), func(script []Step) bool {
		return slices.ContainsFunc(smaller, func(other []Step) bool { return slices.Equal(script, other) })
	})...)
}

// callsPerEntry allows for the call that adds an entry, the call that probes it, and a margin.
const callsPerEntry = 4

// AtTheSpeedOf returns the contract with a volume that fits into the time in which a check has run out, and false if that would not help.
// Calibration takes the least cost of a call, and a machine may be much busier later.
func (c Contract) AtTheSpeedOf(k Check, out Outcome) (Contract, bool) {
	fitting := max(leastVolume, out.Calls/callsPerEntry)
	if !errors.Is(out.Undecided, ErrTooSlow) || k.Drawn() || k.Timed || fitting >= c.Volume() {
		return c, false
	}
	c.StatedVolume = fitting
	return c, true
}

// Unfinished says how far a check got before its time ran out, and which volume it would have had time for.
func (c Contract) Unfinished(out Outcome) string {
	text := fmt.Sprintf("out of time after %d calls, all of them right", out.Calls)
	fitting := max(leastVolume, min(c.Volume(), out.Calls/callsPerEntry))
	if fitting >= c.FullVolume() {
		return text
	}
	return fmt.Sprintf("%s: if the part is too slow for %d entries, state %s: %d in its contract", text, c.FullVolume(), c.Spell("Volume"), fitting)
}
