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
	return rise >= max(g.floor, int(g.perUnit*float64(units))) && !fell
}

// goesOn reports whether the last two thirds of the traffic have had a good share of the growth. A table may double its room at once.
func (g *gauge) goesOn() bool {
	last := len(g.readings) - 1
	return 4*(g.readings[last]-g.readings[last/3]) >= g.readings[last]-g.readings[0]
}

// mayHaveDoubledOnce reports whether the growth after the first rounds may be that of a bounded table which makes room once, as a Go map
// does after many of its keys have come and gone. A leak grows in every third of the traffic, or by far more.
func (g *gauge) mayHaveDoubledOnce() bool {
	later := g.readings[1:]
	last := len(later) - 1
	before, since := later[0]-g.readings[0], later[last]-later[0]
	if !g.ofProcess || last < 3 || since > 2*before {
		return false
	}
	for third := range 3 {
		if 8*(later[(third+1)*last/3]-later[third*last/3]) < since {
			return true
		}
	}
	return false
}
