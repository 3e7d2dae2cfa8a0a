package parts

import "slices"

// A gauge is one measure of a part.
type gauge struct {
	name string
	// perUnit and floor are the least growth that counts. At ceiling more rounds would endanger the machine.
	perUnit        float64
	floor, ceiling int
	ofProcess      bool
	readings       []int
}

// grows reports whether the gauge has risen with the traffic, and has never fallen by much.
func (g *gauge) grows(units int) bool {
	rise := g.readings[len(g.readings)-1] - g.readings[0]
	fell := slices.Max(g.readings)-g.readings[len(g.readings)-1] > rise/10
	return rise >= g.leastRise(units) && !fell
}

// change returns by how much a reading differs from the one before it. back counts from the last reading.
func (g *gauge) change(back int) int {
	i := len(g.readings) - 1 - back
	return g.readings[i] - g.readings[i-1]
}

// isSteady reports whether the last change is too small to count after so many units.
func (g *gauge) isSteady(units int) bool { return max(g.change(0), -g.change(0)) < g.leastRise(units) }

// keepsRising reports whether the last two changes were rises that count after so many units each, and have led above the first reading.
func (g *gauge) keepsRising(units int) bool {
	last := len(g.readings) - 1
	return last >= 2 && min(g.change(0), g.change(1), g.readings[last]-g.readings[0]) >= g.leastRise(units)
}

func (g *gauge) leastRise(units int) int { return max(g.floor, int(g.perUnit*float64(units))) }

// goesOn reports whether the last two thirds of the traffic have had a good share of the growth. A table may double its room at once.
func (g *gauge) goesOn() bool {
	last := len(g.readings) - 1
	return 4*(g.readings[last]-g.readings[last/3]) >= g.readings[last]-g.readings[0]
}

// mayHaveDoubledOnce reports whether the growth after the first rounds may be that of a bounded table which makes room once, as a Go map
// does after many of its keys have come and gone. The new room may be twice the old, and may come all at once or little by little.
func (g *gauge) mayHaveDoubledOnce() bool {
	before, since := g.readings[1]-g.readings[0], g.readings[len(g.readings)-1]-g.readings[1]
	return g.ofProcess && since <= 2*before
}
