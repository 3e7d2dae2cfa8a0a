package parts

import (
	"slices"

	"github.com/assay/assay/model/partlaw"
)

// Sequencer is the role that sequencemodel judges.
var Sequencer = &Role{
	Name: "sequencer", Title: "Sequencer", Laws: []string{partlaw.SequenceOrder, partlaw.SequenceDuplicate, partlaw.SequenceWindow},
	newPlayer: newSequencePlayer, draw: drawSequencer, closing: []Step{flush(2)}, bound: sequencerBound, quantities: sequencerQuantities,
	traffic: func(_ Contract, n int) []Step { return []Step{ascend(n, 0)} },
	checks: []Check{
		{Name: "order", Title: "numbers within the window, out of order", Laws: []string{partlaw.SequenceOrder}, scripts: flushed(orderScripts)},
		{Name: "duplicates", Title: "numbers that are held or released", Laws: []string{partlaw.SequenceDuplicate}, scripts: flushed(duplicateScripts)},
		{
			Name: "window", Title: "numbers beyond the window", scripts: flushed(windowScripts),
			Laws: []string{partlaw.SequenceWindow}, Unreached: "no number lies beyond the window", provokes: onAnyPart,
			Needs: func(c Contract) string { return unless(c.Sequencer.Window > 0, "Window") },
		},
		{
			Name: "wrap-around", Title: "disorder and duplicates where numbers start again", scripts: flushed(wrapScripts),
			Laws:      []string{partlaw.SequenceOrder, partlaw.SequenceDuplicate},
			Unreached: "the wrap-around is over 100,000 numbers away: start the sequencer nearer to it",
			Needs:     func(c Contract) string { return unless(c.Sequencer.WrapAfter > 0, "WrapAfter") },
		},
		{
			Name: "payloads", Title: "messages with equal and with empty data", scripts: flushed(sequencePayloadScripts),
			Laws: []string{partlaw.SequenceOrder}, mark: markPayloads,
		},
		resultsCheck(partlaw.SequenceOrder, sequencerRounds),
		{
			Name: "volume", Title: "100,000 messages, or the stated volume", scripts: flushed(sequenceVolumeScripts),
			Laws: []string{partlaw.SequenceOrder, partlaw.SequenceDuplicate},
		},
	},
}

func ascend(n, ahead int) Step { return Step{Op: stepAscend, N: n, At: int64(ahead)} }

func descend(n int) Step { return Step{Op: stepDescend, N: n} }

func behind(distance int) Step { return Step{Op: stepBehind, At: int64(distance)} }

func flush(n int) Step { return Step{Op: stepFlush, N: n} }

// flushed ends each script with so many messages that none of its own can still be held back, unseen.
func flushed(scripts func(Contract) [][]Step) func(Contract) [][]Step {
	return func(c Contract) [][]Step {
		if c.Sequencer.HoldBack == 0 {
			return scripts(c)
		}
		return mapped(scripts(c), func(script []Step) []Step { return append(script, flush(0)) })
	}
}

// window returns how many numbers are sure to be accepted, or how many of them to use.
func window(c Contract) int {
	if c.Sequencer.Window == 0 {
		return int(min(c.Sequencer.SurelyAccepted(), 1100))
	}
	return int(min(c.Sequencer.SurelyAccepted(), MaxCount))
}

// farDistances look small to a sequencer that keeps too few bits of a number.
var farDistances = []int64{1 << 8, 1 << 15, 1 << 16, 1 << 31, 1 << 32}

func orderScripts(c Contract) [][]Step {
	w := window(c)
	return [][]Step{{descend(min(w, 3)), ascend(2, 0), ascend(1, w-1), flush(1), descend(w), ascend(w-1, 1), flush(1)}}
}

func duplicateScripts(c Contract) [][]Step {
	w := window(c)
	return [][]Step{
		{behind(0), ascend(2, 0), behind(0), behind(1), flush(w + 1), behind(w), descend(w)},
		append(slices.Repeat([]Step{ascend(1, min(1, w-1))}, 3), behind(0), flush(1), descend(w)),
	}
}

func windowScripts(c Contract) [][]Step {
	w := c.Sequencer.Window
	held := ascend(min(window(c)-1, 2), 1)
	far := []Step{held}
	for _, distance := range farDistances {
		far = append(far, Step{Op: stepAscend, N: 4, At: distance})
	}
	return [][]Step{{ascend(1, w), flush(1), held, ascend(3, w), flush(1), descend(window(c))}, append(far, flush(4))}
}

func wrapScripts(c Contract) [][]Step {
	distance := c.Sequencer.WrapAfter - c.Sequencer.First
	if distance > MaxCount {
		return nil
	}
	w := window(c)
	scripts := [][]Step{{ascend(int(distance), 0), ascend(min(w-1, 3), 1), ascend(1, w), behind(0), ascend(1, 0), behind(min(w-1, 3)), flush(1), descend(w)}}
	// A full window with the wrap-around in its middle: two of its numbers share a slot if slots go by remainder.
	scripts = append(scripts, []Step{ascend(max(1, int(distance)+1-w/2), 0), descend(w), descend(w)})
	if c.Sequencer.WrapAfter <= MaxCount {
		// A late duplicate that is kept comes out when its number is next due.
		scripts = append(scripts, []Step{ascend(1, 0), behind(0), ascend(int(c.Sequencer.WrapAfter)+2, 0)})
	}
	return scripts
}

func sequenceVolumeScripts(c Contract) [][]Step {
	disorder := min(window(c), 6)
	var steps []Step
	count := 0
	for _, milestone := range c.milestones() {
		steps = append(steps, ascend(milestone-count-(disorder+1)/2, 0), descend(disorder), behind(0), behind(milestone-2))
		count = milestone + disorder/2
	}
	scripts := [][]Step{steps, slices.Repeat([]Step{descend(disorder)}, 300)}
	if c.Sequencer.Window == 0 {
		scripts = append(scripts, []Step{descend(c.scaled(11_000))})
	}
	return scripts
}

func sequencePayloadScripts(c Contract) (scripts [][]Step) {
	for _, data := range []string{equalData, emptyData} {
		scripts = append(scripts, []Step{ascend(2, 0).with(data), descend(min(window(c), 3)).with(data), ascend(1, 0), ascend(1, 0).with(data)})
	}
	return scripts
}

func sequencerBound(c Contract) bound {
	s := c.Sequencer
	if s.Window > 0 && (s.WrapAfter == 0 || s.Accepted() < s.WrapAfter/2) {
		return bound{entries: s.Window, kinds: []int64{inPairs, beyondWindow}}
	}
	return bound{entries: max(s.Window, s.HoldBack), kinds: []int64{inPairs}}
}

func drawSequencer(c Contract, src *source) []Step {
	w := c.Sequencer.Window
	switch choice := src.below(16); {
	case choice < 4:
		return []Step{ascend(src.count(w), 0)}
	case choice < 10:
		return []Step{ascend(1, src.count(w))}
	case choice < 12:
		return []Step{{Op: stepDescend, N: src.count(w), At: int64(src.below(8))}}
	case choice == 12 && w > 0:
		return []Step{{Op: stepAscend, N: 1, At: oneOf(src, farDistances...) + int64(src.below(3))}}
	case choice == 13:
		return []Step{flush(0)}
	}
	return []Step{behind(src.count(w) - 1)}
}
