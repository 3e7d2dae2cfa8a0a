package stall

import (
	"errors"
	"fmt"
	"time"
)

// least is the shortest stall that voids an attempt. Shorter ones are the usual lot of a process on a busy machine.
const least = 100 * time.Millisecond

// scales lengthen the deadlines of an attempt that is played again. A single stall needs no more time, and stalls that keep coming stop
// mattering beside longer windows.
var scales = []float64{1, 1, 2, 4, 8}

// ErrStoodStill marks the error of [Repeat].
var ErrStoodStill = errors.New("Assay itself stood still") //lint:ignore ST1005 a name

// Repeat calls attempt until no stall voids it, and returns an error if it gives up. An attempt multiplies its deadlines by scale, and
// returns the stall that has voided it, or 0. One below tolerated does not. quiet is the shortest window that it watches.
func Repeat(quiet time.Duration, attempt func(scale float64, tolerated time.Duration) (voidedBy time.Duration)) error {
	var voidedBy time.Duration
	for _, scale := range scales {
		voidedBy = attempt(scale, time.Duration(scale*float64(max(least, quiet/3))))
		if voidedBy == 0 {
			return nil
		}
	}
	return fmt.Errorf("in each of %d attempts %w, at last for %v; give it a machine with less load", len(scales), ErrStoodStill, voidedBy.Round(time.Millisecond))
}
