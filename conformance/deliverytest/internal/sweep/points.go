package sweep

import (
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/deliverytest/internal/play"
	"github.com/assay/assay/model/deliverymodel"
)

// pilot plays an exchange in which one side names its points.
func (w *sweep) pilot(side string) *play.Outcome {
	o := w.playOnce(play.Schedule{Steps: []play.Step{{Burst: exchange}}}, play.Options{FindsPoints: side, Linger: w.timing.Quiet})
	if play.OutOfTime(o.Err) {
		w.t.OutOfTime("%v", o.Err)
	} else if o.Err != nil {
		w.t.Inconclusive("%v", o.Err)
	}
	return o
}

// findPoints returns the pilot of a side, and ends the case if that has no points.
func (w *sweep) findPoints(side string) *play.Outcome {
	w.thorough = true
	o := w.pilot(play.Receiver)
	if side == play.Sender {
		// A driver that knows nothing of a sender's store may not know how to let a sender go on from a point either.
		if o.Committed == nil {
			w.t.Unsupported("the sender has no store (spec/driver.md)")
		}
		o = w.pilot(play.Sender)
	}
	if o.Points == nil {
		w.t.Unsupported("the %s names no points (spec/driver.md)", side)
	}
	return o
}

// atPoint returns a series whose offset is how many messages pass a point first.
func atPoint(point play.Point, schedule func(passed int) play.Schedule) series {
	return series{name: "at " + play.Quoted(point.Name) + ", by the messages that pass before", offsets: []int{0, 1, 2}, schedule: schedule}
}

func (w *sweep) killsAtPoints() []series { return w.killsAtPointsOf(w.findPoints(w.crash)) }

func (w *sweep) killsAtPointsOf(pilot *play.Outcome) (all []series) {
	for _, point := range pilot.Points {
		all = append(all, atPoint(point, func(passed int) play.Schedule {
			return crashing(play.Crash{Process: w.crash, Point: point.Name, At: passed}, "", exchange)
		}))
		// Only a store tells whether a killed receiver still owes the message.
		if w.Expect.Forbid(deliverymodel.Stranded) && (w.crash == play.Sender || pilot.Stored) {
			all = append(all, series{name: "at " + play.Quoted(point.Name) + ", and nothing sent afterwards", offsets: []int{0, 1}, schedule: func(passed int) play.Schedule {
				return crashing(play.Crash{Process: w.crash, Point: point.Name, At: passed, Idle: true}, "", exchange[:passed+1])
			}})
		}
	}
	return all
}

func raiseCases() []conformance.Case {
	judge := func(w *sweep) { w.judge((*sweep).raises) }
	return []conformance.Case{
		newCase("delivery/sender-error/rollback", "the sender fails once at each failpoint, and rolls back", kind{held: play.Sender}, judge),
		newCase("delivery/receiver-error/raise", "the receiver's handler fails once at each failpoint", kind{held: play.Receiver}, judge),
	}
}

func (w *sweep) raises() (all []series) {
	for _, point := range w.findPoints(w.held).Points {
		if point.Raises {
			all = append(all, atPoint(point, func(passed int) play.Schedule {
				return play.Schedule{Steps: []play.Step{{Burst: exchange, Hold: &play.Hold{Side: w.held, Point: point.Name, At: passed, Raise: true}}}}
			}))
		}
	}
	if all == nil {
		w.t.Unsupported("the %s names no failpoints (spec/driver.md)", w.held)
	}
	return all
}

// How two workers that are held at a point go on. These are the offsets of races.
const (
	firstGoesFirst = iota
	secondGoesFirst
	firstFails
)

// races hold one worker at each point until a second has the same message.
func (w *sweep) races() (all []series) {
	pilot := w.findPoints(play.Receiver)
	if !pilot.Stored {
		w.t.Unsupported("the receiver has no store (spec/driver.md)")
	}
	ways := []string{play.ByLease}
	if slices.Contains(w.Links(), play.Sender) {
		ways = []string{play.ByRetry, play.ByLease}
	}
	for _, point := range pilot.Points {
		orders := []int{firstGoesFirst, secondGoesFirst}
		if point.Raises {
			orders = append(orders, firstFails)
		}
		for _, way := range ways {
			name := "at " + play.Quoted(point.Name) + ", with a second worker by " + way + ", by the order of release"
			all = append(all, series{name: name, offsets: orders, schedule: func(order int) play.Schedule {
				hold := &play.Hold{Side: play.Receiver, Point: point.Name, Second: way, SecondFirst: order != firstGoesFirst, Raise: order == firstFails}
				return play.Schedule{Workers: w.settings.Receivers, Steps: []play.Step{{Burst: exchange[:1], Hold: hold}}}
			}})
		}
	}
	return all
}

// retryPoints plays alone the first schedule of each point that no run has reached. A handler that waits may hold up all runs of its
// process.
func (w *sweep) retryPoints(schedules []play.Schedule, outcomes []*play.Outcome) {
	tried := map[string]bool{"": true}
	for i, o := range outcomes {
		if _, point := schedules[i].Point(); o != nil && !o.InVain {
			tried[point] = true
		}
	}
	for i, s := range schedules {
		if _, point := s.Point(); !tried[point] && w.going() && !w.recorded(outcomes[i]) {
			tried[point], outcomes[i] = true, w.decide(schedules[i:i+1], nil)[0]
		}
	}
}
