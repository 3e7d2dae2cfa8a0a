package parts

import (
	"fmt"
	"math"
	"slices"

	"github.com/assay/assay/model/partlaw"
	"github.com/assay/assay/model/sequencemodel"
)

// The steps of a sequencer. Distances count from the number that is expected when the step begins.
const (
	stepAscend  = "ascend"  // push N numbers, from At ahead upwards
	stepDescend = "descend" // push the same numbers downwards
	stepBehind  = "behind"  // push the number At before the last that was released
	stepFlush   = "flush"   // push what is missing, until N numbers are released beyond those pushed near the window
)

type sequencePlayer struct {
	*session
	model   *sequencemodel.Sequencer
	pushes  map[uint64]uint64 // by position
	highest uint64            // position that a flush has to pass
}

func newSequencePlayer(s *session) player {
	p := &sequencePlayer{session: s, model: sequencemodel.New(s.Sequencer), pushes: map[uint64]uint64{}}
	p.model.Reached = s.reached
	return p
}

func (p *sequencePlayer) play(step Step) {
	next, at := p.model.Released(), uint64(step.At)
	switch step.Op {
	case stepAscend, stepDescend:
		n := step.N
		if at > 0 || step.Op == stepDescend {
			n = int(min(uint64(n), max(p.horizon(), at)-at))
		}
		if n > 0 && at <= uint64(2*(window(p.Contract)+p.Sequencer.HoldBack)+2) {
			p.highest = max(p.highest, next+at+uint64(n))
		}
		distances := p.distances(step, n)
		p.repeat(p.dataJudge(step, p.judge), len(distances), func(i int) Call {
			call := p.pushCall(next + distances[i])
			if data, named := step.data(); named {
				call.Text = data
			}
			return call
		})
	case stepFlood:
		p.flood(step, p.traffic(step.At == beyondWindow))
	case stepBehind:
		p.pushBehind(at + 1)
	case stepFlush:
		var missing []uint64
		for position := next; position < max(p.highest, next)+uint64(step.N+p.Sequencer.HoldBack); position++ {
			if position-next >= p.Sequencer.Accepted() || p.model.Classify(p.Sequencer.Number(position)) == sequencemodel.Fresh {
				missing = append(missing, position)
			}
		}
		p.repeat(p.judge, len(missing), func(i int) Call { return p.pushCall(missing[i]) })
	case stepTogether:
		p.race(step.N, step.At%2 == 1)
	}
}

// distances returns how far ahead the n pushes of a step are, without those that a sequencer may either accept or ignore.
func (p *sequencePlayer) distances(step Step, n int) []uint64 {
	distances := make([]uint64, max(0, n))
	for i := range distances {
		distances[i] = uint64(step.At) + uint64(i)
	}
	if step.Op == stepAscend && step.At == 0 {
		return distances // each has its turn when it comes
	}
	if step.Op == stepDescend {
		slices.Reverse(distances)
	}
	return slices.DeleteFunc(distances, func(d uint64) bool { return d >= p.Sequencer.SurelyAccepted() && d < p.Sequencer.Accepted() })
}

// The kinds of a sequencer's traffic.
const (
	inPairs      = iota // two numbers out of order, and a duplicate
	beyondWindow        // numbers that are never due
)

func (p *sequencePlayer) traffic(beyond bool) traffic {
	var position uint64
	push := func(position uint64) Call {
		return Call{Method: Push, Number: p.Sequencer.Number(position), Text: numbered("m", position)}
	}
	return traffic{unit: "messages", next: func() []Call {
		position++
		switch window, disorders := p.Sequencer.Accepted(), p.Sequencer.SurelyAccepted() > 1; {
		case beyond:
			return []Call{push(window + position%(p.horizon()-window))}
		case position%2 == 1 && disorders:
			return []Call{push(position)}
		case disorders:
			return []Call{push(position - 2), push(position - 1)}
		}
		return []Call{push(position - 1)}
	}}
}

// horizon returns the distance from which a number ahead cannot be told from one behind.
func (p *sequencePlayer) horizon() uint64 {
	if p.Sequencer.WrapAfter == 0 {
		return math.MaxInt64
	}
	return p.Sequencer.WrapAfter - p.Sequencer.WrapAfter/2
}

// pushCall gives each push of a position other data, which shows which of them is released.
func (p *sequencePlayer) pushCall(position uint64) Call {
	prefix := "m"
	if earlier := p.pushes[position]; earlier > 0 && !p.IdenticalDuplicates {
		prefix = fmt.Sprintf("repeat%d-", earlier)
	}
	p.pushes[position]++
	return Call{Method: Push, Number: p.Sequencer.Number(position), Text: numbered(prefix, p.Sequencer.First+position)}
}

func (p *sequencePlayer) pushBehind(distance uint64) {
	switch next := p.model.Released(); {
	case distance >= p.horizon():
	case distance <= next:
		p.do(p.judge, p.pushCall(next-distance))
	case p.IdenticalDuplicates && distance <= uint64(p.Sequencer.HoldBack):
		// A message by which the factory has fixed the start may still be held back, and its data is not known.
	case distance-next <= p.Sequencer.First:
		number := p.Sequencer.First - (distance - next)
		p.do(p.judge, Call{Method: Push, Number: number, Text: numbered("old", number)})
	}
}

func (p *sequencePlayer) judge(call Call, r Result) *partlaw.Violation {
	if r.Error != "" && p.model.Classify(call.Number) == sequencemodel.Fresh {
		return p.refused(r)
	}
	due, v := p.model.Push(call.Number, call.Text.Value, r.Released)
	switch {
	case v == nil:
	case len(r.Released) < len(due) && p.Sequencer.HoldBack > 0:
		p.wrong = fmt.Sprintf("len(released) < %d", len(due))
	case len(r.Released) > len(due) && p.Sequencer.HoldBack > 0:
		p.wrong = fmt.Sprintf("len(released) > %d", len(due))
	case len(due) != len(r.Released):
		p.wrong = fmt.Sprintf("len(released) != %d", len(due))
	default:
		i := 0
		for due[i] == r.Released[i] {
			i++
		}
		p.wrong = fmt.Sprintf("released[%d] != %q", i, due[i])
	}
	return v
}

// race deals the numbers of one window out to the threads or, with duplicates, gives all of them to each.
func (p *sequencePlayer) race(n int, duplicates bool) {
	threads := make([][]Call, threadCount)
	for i := range min(2*n, window(p.Contract), 16, int(min(p.horizon()-1, MaxCount))) {
		call := p.pushCall(p.model.Released() + uint64(i))
		for thread := range threads {
			if duplicates || thread == i%threadCount {
				threads[thread] = append(threads[thread], call)
			}
		}
	}
	history := p.together(threads, func(op operation, _ []operation) permission {
		switch {
		case p.model.Classify(op.Number) != sequencemodel.Fresh:
			return mayRefuse
		case duplicates:
			return mayRefuseAsAlone
		}
		return mustSucceed
	})
	push := func(before *sequencemodel.Sequencer, op operation) (*sequencemodel.Sequencer, bool) {
		if op.Error != "" && before.Classify(op.Number) == sequencemodel.Fresh {
			return before, false
		}
		after := before.Clone()
		_, v := after.Push(op.Number, op.Text.Value, op.Released)
		return after, v == nil
	}
	if !linearizable(history, p.model, push) {
		slices.SortFunc(history, func(a, b operation) int { return int(a.End - b.End) })
		var released []string
		for _, op := range history {
			released = append(released, op.Released...)
		}
		p.fail(NotLinearizable.With("each message once, from the call that completes its turn", partlaw.List(released...)))
	}
}
