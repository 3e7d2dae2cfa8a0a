package parts

import (
	"slices"
	"sort"
)

// The steps of a table whose keys are numbers in a window. A position is a number as it would be without a wrap-around.
const (
	stepLate     = "late"      // claim the number At before the highest
	stepJump     = "jump"      // claim the number At after the highest
	stepNearWrap = "near-wrap" // jump on to the number At before the last
)

type numberWindow struct {
	highest   uint64
	positions []uint64 // of the keys of all fills
}

// add takes the next new key. Scattered keys leave room for late ones.
func (w *numberWindow) add(style uint8) {
	w.highest++
	if style == scatteredKeys {
		w.highest++
	}
	w.positions = append(w.positions, w.highest)
}

func (p *dedupePlayer) numberCall(scope Text, position uint64) Call {
	number := position
	if p.WrapAfter > 0 {
		number %= p.WrapAfter + 1
	}
	call := p.claimCall(scope, numbered("", number))
	call.Number = position
	return call
}

// tooOld reports whether a position is so far back that its number stands for one ahead.
func (p *dedupePlayer) tooOld(position uint64) bool {
	return p.WrapAfter > 0 && p.window.highest-position >= p.WrapAfter/2
}

// oldestDistinct returns the index of the first key, from an index on, that is not too old.
func (p *dedupePlayer) oldestDistinct(from int) int {
	positions := p.window.positions
	return max(from, sort.Search(len(positions), func(i int) bool { return !p.tooOld(positions[i]) }))
}

func (p *dedupePlayer) moveInWindow(step Step) {
	w, distance := &p.window, uint64(step.At)
	switch {
	case p.Dedupe.Window == 0:
	case step.Op == stepJump:
		p.jump(distance)
	case step.Op == stepNearWrap && distance < p.WrapAfter:
		count := p.WrapAfter + 1
		goal := w.highest + (2*count-1-distance-w.highest%count)%count
		for w.highest < goal && p.ok() {
			p.jump(goal - w.highest)
		}
	case step.Op == stepLate && distance < w.highest && !p.tooOld(w.highest-distance):
		position := w.highest - distance
		p.do(p.judge, p.numberCall(p.scope(0), position))
		if p.WrapAfter > 0 && position/(p.WrapAfter+1) < w.highest/(p.WrapAfter+1) {
			p.reached[markWrapped] = true
		}
	}
}

func (p *dedupePlayer) jump(distance uint64) {
	if p.WrapAfter > 0 {
		distance = min(distance, p.WrapAfter/4)
	}
	judge := p.judge
	if distance > uint64(p.Dedupe.Window) {
		judge = p.unlessRefused("a number far ahead", judge)
	}
	p.window.highest += distance
	p.do(judge, p.numberCall(p.scope(0), p.window.highest))
}

func jump(distance int) Step { return Step{Op: stepJump, At: int64(distance)} }

// lateTwice claims each of some late numbers twice, and then all of them again.
func lateTwice(distances ...int) (steps []Step) {
	for _, distance := range distances {
		late := Step{Op: stepLate, At: int64(max(0, distance))}
		steps = append(steps, late, late)
	}
	return append(steps, steps...)
}

// windowEdges returns distances at the ends of a window, and where a bitmap begins another word.
func windowEdges(c Contract) []int {
	w := c.Dedupe.Window
	return []int{0, 1, 2, 31, 32, 63, 64, w / 2, w - 2, w - 1, w, w + 1, 2 * w}
}

func numberWindowScripts(c Contract) (scripts [][]Step) {
	w, edges := c.Dedupe.Window, lateTwice(windowEdges(c)...)
	full := min(w, c.Volume())
	for _, distance := range append(windowEdges(c), 1<<16) {
		scripts = append(scripts,
			slices.Concat([]Step{jump(1), jump(w), jump(w)}, edges, []Step{jump(distance)}, lateTwice(distance, distance+1, distance+2), edges),
			slices.Concat([]Step{fill(full), jump(distance)}, edges, []Step{againLast(full)}))
	}
	return scripts
}

func numberWrapScripts(c Contract) (scripts [][]Step) {
	w := c.Dedupe.Window
	for _, before := range []int{0, 1, 2, w / 2, w - 1} {
		for _, after := range []int{1, 2, w / 2} {
			across := []Step{jump(1), {Op: stepNearWrap, At: int64(before)}, jump(before + after)}
			lates := lateTwice(append([]int{after, after + 1, after - 1, before + after}, windowEdges(c)...)...)
			scripts = append(scripts, slices.Concat(across, lates, across, lates))
		}
	}
	return scripts
}

func drawNumbers(c Contract, src *source) []Step {
	w := c.Dedupe.Window
	switch choice := src.below(16); {
	case choice < 3:
		return []Step{{Op: stepFill, N: src.count(w), At: int64(src.below(2))}}
	case choice < 6:
		return []Step{jump(src.count(w))}
	case choice == 6:
		return []Step{jump(src.below(256))}
	case choice == 7:
		return []Step{{Op: stepNearWrap, At: int64(src.count(w) - 1)}}
	case choice == 8 && c.Durable:
		return []Step{reopen}
	case choice < 11:
		return []Step{{Op: stepLate, At: int64(src.below(256) % (w + 2))}}
	case choice < 14:
		return []Step{{Op: stepLate, At: int64(src.count(w) - 1)}}
	}
	return []Step{{Op: stepAgain, N: 1 + src.below(3), At: int64(src.count(w) - 1)}}
}
