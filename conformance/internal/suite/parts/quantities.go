package parts

import (
	"math"
	"time"

	"github.com/assay/assay/model/queuemodel"
)

// counted returns a quantity that each call of add raises by one.
func counted(size int, add func(n int) Step, look func(entry) []Step) quantity {
	return quantity{
		size: int64(size), calls: int64(size), perEntry: 1, look: look,
		raise: func(from, to int64) []Step { return []Step{add(int(to - from))} },
	}
}

// timed returns a quantity in milliseconds. Only the test's clock is exact enough to meet its edge.
func (c Contract) timed(period time.Duration, enter Step, look func(entry) []Step) quantity {
	if !c.advances() || c.Unfollowed {
		return quantity{}
	}
	return quantity{
		size: period.Milliseconds(), enter: []Step{enter}, look: look,
		raise: func(from, to int64) []Step { return []Step{{Op: stepAdvance, At: to - from}} },
	}
}

// inPieces returns the way to raise a quantity by steps of at most so many units each.
func inPieces(most int64, step func(units int64) Step) func(from, to int64) []Step {
	return func(from, to int64) (steps []Step) {
		// Equal pieces leave no rest that is too small for a step.
		for pieces := (to - from + most - 1) / most; pieces > 0; pieces-- {
			units := (to - from) / pieces
			steps, from = append(steps, step(units)), from+units
		}
		return steps
	}
}

func replayQuantities(c Contract) []quantity {
	r := c.Replay
	look := func(e entry) []Step {
		return []Step{{Op: stepAfter, At: int64(e.later)}, {Op: stepEdge}, {Op: stepEdge, At: 1}}
	}
	const (
		shortestData = len("e1000000") // longer than any that an event has by itself, so that its size is known
		bytesPerCall = 64              // an append takes about twice as long with that many more
	)
	smallest := int64(shortestData + r.Overhead)
	event := func(bytes int64) Step { return Step{Op: stepAppend, N: 1, At: max(0, bytes-int64(r.Overhead))} }
	bytes := quantity{
		size: int64(r.Bytes), calls: int64(r.Bytes / bytesPerCall), perEntry: smallest, look: look,
		raise: inPieces(max(2*smallest, int64(r.Bytes/4)), event),
	}
	return []quantity{counted(r.Count, appendEvents, look), bytes, c.timed(r.Age, appendEvents(1), look)}
}

func queueQuantities(c Contract) []quantity {
	q := c.Queues
	// The entries are subscribers, whose queues fill from the moment at which each has come.
	backlog := func(size int) quantity {
		events := counted(size, publish, func(e entry) []Step { return []Step{{Op: stepPoll, N: 1, At: int64(e.index)}} })
		events.enter, events.perEntry = []Step{subscribe(1)}, 0
		return events
	}
	slots := counted(q.MaxSubscribers, subscribe, func(e entry) []Step {
		return []Step{publish(1), {Op: stepClose, At: int64(e.index)}, subscribe(1), publish(1), drain}
	})
	// Each event of any other edge goes to all of these subscribers.
	slots.calls *= int64(max(10, q.Cap))
	all := []quantity{backlog(q.Cap), slots}
	if q.InFlight > 0 && q.Policy != queuemodel.Grow {
		all = append(all, backlog(q.Cap+q.InFlight))
	}
	return all
}

func sequencerQuantities(c Contract) []quantity {
	s := c.Sequencer
	// The level of a window is how far ahead of a missing number the last push was.
	ahead := func(size int) quantity {
		return quantity{
			size: int64(size), calls: int64(size), perEntry: 1,
			raise: func(_, to int64) []Step { return []Step{ascend(1, int(to))} },
			look:  func(entry) []Step { return []Step{ascend(1, 0), behind(0)} },
		}
	}
	inOrder := func(size int) quantity {
		return counted(size, func(n int) Step { return ascend(n, 0) }, func(e entry) []Step {
			return []Step{behind(int(e.distance)), behind(0), descend(min(window(c), 2))}
		})
	}
	all := []quantity{ahead(s.Window), inOrder(s.HoldBack)}
	if s.Window > 0 && s.HoldBack > 0 {
		all = append(all, ahead(s.Window-s.HoldBack))
	}
	if s.WrapAfter > 0 {
		all = append(all, inOrder(int(min(s.WrapAfter-s.First, math.MaxInt32-1)+1)))
	}
	return all
}

func claimAgain(e entry) []Step { return []Step{{Op: stepAgain, N: 1, At: int64(e.later)}} }

func dedupeQuantities(c Contract) []quantity {
	d := c.Dedupe
	if d.Window > 0 {
		return windowQuantities(c)
	}
	all := []quantity{counted(d.Capacity, fill, claimAgain), c.timed(d.Retention, fill(1), claimAgain)}
	if d.ForgetsAfter > d.Retention {
		all = append(all, c.timed(d.ForgetsAfter, fill(1), claimAgain))
	}
	return all
}

// windowQuantities have no time: a table that has forgotten its highest number may begin its window anywhere.
func windowQuantities(c Contract) []quantity {
	// Numbers jump, so that the neighbours of an entry are still new.
	window := quantity{
		size: int64(c.Dedupe.Window), enter: []Step{fill(1)}, perEntry: 1,
		raise: func(from, to int64) []Step { return []Step{jump(int(to - from))} },
		look: func(e entry) []Step {
			return append(claimAgain(e), Step{Op: stepLate, At: max(0, e.distance-1)}, Step{Op: stepLate, At: 1})
		},
	}
	if c.WrapAfter == 0 {
		return []quantity{window}
	}
	last := int64(c.WrapAfter)
	window.raise = inPieces(last/4, func(distance int64) Step { return jump(int(distance)) })
	// Only stepNearWrap covers the long way, since a baseline knows a defect of the wrap-around by that step.
	wrap := window
	wrap.size = last + 1
	wrap.raise = func(from, to int64) (steps []Step) {
		if from < last {
			steps = append(steps, Step{Op: stepNearWrap, At: max(0, last-to)})
		}
		if beyond := to - max(from, last); beyond > 0 {
			steps = append(steps, window.raise(0, min(beyond, window.size))...)
		}
		return steps
	}
	return []quantity{window, wrap}
}
