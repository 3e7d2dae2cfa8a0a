package parts

import (
	"math/rand/v2"
	"slices"
)

// A quantity is a size, a time or a range of numbers that a contract states. Its level is 0 in a new part, and its edge is where the
// level reaches size.
type quantity struct {
	size int64
	// calls is about how many calls it takes to reach the edge.
	calls int64
	// raise takes the level from one value to a higher one.
	raise func(from, to int64) []Step

	// enter adds the entry that is looked at later, and raises the level by perEntry. Without enter, raise does that.
	enter    []Step
	perEntry int64
	// look asks the part about an entry.
	look func(entry) []Step
}

// An entry is what the steps of an edge have added to a part, as seen from a later step.
type entry struct {
	index int // among the entries of its edge
	// distance is how far the level has risen since it came.
	distance int64
	// later is how many keys or events have come after it.
	later int
}

// An edge is one way to take a quantity to its size: an entry comes, perhaps a second one follows, and each is looked at when the
// level has risen by about the size since it came.
type edge struct {
	quantity
	// gap is the level at which the second entry comes; 0: there is none.
	gap int64
	// offsets are the levels of the looks, counted from the size.
	offsets []int64
	// between is played after the first entry.
	between []Step
}

// around are the offsets just below, at and just above an edge.
var around = []int64{-1, 0, 1}

// gaps returns how far apart two entries come. After the second shortest, a look just past the first entry's edge is still before
// that of the second entry.
func (q quantity) gaps() []int64 {
	moment := max(1, q.perEntry)
	gaps := slices.DeleteFunc([]int64{moment, 3 * moment, q.size / 2}, func(gap int64) bool { return gap < moment || gap >= q.size })
	slices.Sort(gaps)
	return append([]int64{0}, slices.Compact(gaps)...)
}

// A climb collects the steps that raise one quantity.
type climb struct {
	quantity
	level int64
	steps []Step
}

func (c *climb) raiseTo(level int64) {
	if level > c.level {
		c.steps, c.level = append(c.steps, c.raise(c.level, level)...), level
	}
}

// addEntry returns a function that looks at the new entry.
func (c *climb) addEntry(index int) (look func()) {
	if c.enter == nil {
		c.raiseTo(c.level + c.perEntry)
	} else {
		c.steps, c.level = append(c.steps, c.enter...), c.level+c.perEntry
	}
	level, steps := c.level, len(c.steps)
	return func() {
		e := entry{index: index, distance: c.level - level}
		for _, step := range c.steps[steps:] {
			if step.Op == stepFill || step.Op == stepAppend {
				e.later += step.N
			}
		}
		c.steps = append(c.steps, c.look(e)...)
	}
}

func (e edge) steps() []Step {
	c := &climb{quantity: e.quantity}
	lookAtFirst := c.addEntry(0)
	c.steps = append(c.steps, e.between...)
	var lookAtSecond func()
	if e.gap > 0 {
		c.raiseTo(e.gap)
		lookAtSecond = c.addEntry(1)
	}
	for _, offset := range e.offsets {
		c.raiseTo(e.size + offset)
		lookAtFirst()
	}
	if e.gap > 0 {
		c.raiseTo(c.level + e.gap)
		lookAtSecond()
	}
	// A look may have renewed the first entry, and what was left of the old one must not harm the new.
	lookAtFirst()
	return c.steps
}

func (r *Role) edges() Check {
	return Check{
		Name: "edges", Title: "calls just below, at and above each size and time of the contract", Laws: r.Laws,
		Unreached: r.checks[0].Unreached, provokes: r.checks[0].provokes,
		excludes: func(c Contract) string {
			return when(len(c.quantities()) == 0 && !c.Undecided, "the contract has no size within the volume, and no time on the test's clock")
		},
		skips:   func(c Contract) string { return when(len(c.quantities()) == 0, c.ClockAdvice()) },
		scripts: edgeScripts, drawn: crossedEdges, anyVolume: true,
	}
}

// quantities returns those whose edge a sequence can reach.
func (c Contract) quantities() []quantity {
	return slices.DeleteFunc(c.Role.quantities(c), func(q quantity) bool { return q.size == 0 || q.calls > int64(c.FullVolume()) })
}

// costly reports whether the edge of a quantity takes too many calls to be reached again and again.
func (c Contract) costly(q quantity) bool { return q.calls > int64(max(32, c.FullVolume()/50)) }

// edgeScripts takes each quantity to its edge by itself.
func edgeScripts(c Contract) (scripts [][]Step) {
	for _, q := range c.quantities() {
		if c.costly(q) {
			scripts = append(scripts, append(edge{quantity: q, gap: q.perEntry, offsets: around}.steps(), c.Role.closing...))
			continue
		}
		for _, gap := range q.gaps() {
			// A look may change the part, so each offset gets a part of its own.
			for _, offset := range around {
				scripts = append(scripts, append(edge{quantity: q, gap: gap, offsets: []int64{offset}}.steps(), c.Role.closing...))
			}
		}
	}
	return scripts
}

// crossedEdges draws a few edges in a row, with other quantities near their own edges before and within them.
func crossedEdges(c Contract, random *rand.Rand) (steps []Step) {
	quantities := c.quantities()
	if cheap := slices.DeleteFunc(slices.Clone(quantities), c.costly); len(cheap) > 0 {
		quantities = cheap
	}
	// nearEdge stops short of an edge by nothing, by a little, or by about as much as q will then rise.
	nearEdge := func(q quantity) []Step {
		other := &climb{quantity: pick(random, quantities)}
		other.raiseTo(other.size - pick(random, []int64{0, 2, q.size / 2, q.size}) + pick(random, around))
		return other.steps
	}
	for range 1 + random.IntN(3) {
		q := pick(random, quantities)
		e := edge{quantity: q, gap: pick(random, q.gaps()), offsets: []int64{pick(random, around)}}
		if random.IntN(3) > 0 {
			steps = append(steps, nearEdge(q)...)
		}
		if random.IntN(3) == 0 {
			e.between = nearEdge(q)
		}
		steps = append(steps, e.steps()...)
	}
	return append(steps, c.Role.closing...)
}

func pick[V any](random *rand.Rand, choices []V) V { return choices[random.IntN(len(choices))] }
