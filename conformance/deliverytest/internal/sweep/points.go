package sweep

import (
	"slices"

	"github.com/assay/assay/conformance/deliverytest/internal/play"
	"github.com/assay/assay/model/deliverymodel"
)

// killsAtPoints has a series for each point that the receiver's handler names. Its offset is how many messages pass the point first.
func (w *sweep) killsAtPoints() (all []series) {
	pilot := w.playOnce(play.Schedule{Steps: []play.Step{{Burst: exchange}}}, play.Options{FindsPoints: true, Linger: w.timing.Quiet})
	switch {
	case pilot.Err != nil:
		w.t.Inconclusive("%v", pilot.Err)
	case pilot.Points == nil:
		w.t.Unsupported("the receiver's handler names no points (spec/driver.md)")
	}
	for _, point := range pilot.Points {
		all = append(all, series{name: "at " + play.Quoted(point) + ", by the messages that pass before", offsets: []int{0, 1, 2}, schedule: func(passed int) play.Schedule {
			return crashing(play.Crash{Process: play.Receiver, Point: point, At: passed}, "", exchange)
		}})
	}
	return all
}

// retryPoints plays alone the first schedule of each point that no run has reached. A handler that waits may hold up all runs of its
// process.
func (w *sweep) retryPoints(schedules []play.Schedule, outcomes []*play.Outcome) {
	tried := map[string]bool{"": true}
	for i, o := range outcomes {
		if c := schedules[i].Crash(); c != nil && o != nil && !o.InVain {
			tried[c.Point] = true
		}
	}
	for i, s := range schedules {
		if c := s.Crash(); c != nil && !tried[c.Point] && w.going() && !w.recorded(outcomes[i]) {
			tried[c.Point], outcomes[i] = true, w.decide(schedules[i:i+1], nil)[0]
		}
	}
}

// reportUnproven says what the kills of a receiver leave open about its effects.
func (w *sweep) reportUnproven(played tally) {
	once := w.Expect.Forbid(deliverymodel.Lost) && w.Expect.Forbid(deliverymodel.Duplicated)
	if w.crash != play.Receiver || !once || slices.ContainsFunc(played, func(o *play.Outcome) bool { return o.Stored }) || len(played) == 0 {
		return
	}
	w.t.Chose(w.law(deliverymodel.Duplicated), "exactly-once is not proven for the message at a kill of the receiver. To prove it, "+
		`answer ready with "store":true, and name the points of the handler (spec/driver.md)`, "the receiver has no store")
}
