package sweep

import (
	"fmt"
	"slices"

	"github.com/assay/assay/conformance/deliverytest/internal/play"
)

// A side with a store can be killed between two of its writes. Runs that share a kill hardly ever meet that moment, since the side works
// for one of them at most. So these schedules have a kill each, which the side's own reports place.

// workBursts are tried in turn. A faster side needs a larger one to be caught at it.
var workBursts = []int{12, 120, 600}

// workShares are the percentages of a side's work at which it is killed. No two are a simple fraction apart, so that they do not all meet
// the same step of a message.
var workShares = []int{37, 41, 13, 67, 59, 19, 79, 53, 29, 83, 47, 31, 5, 73, 71, 61}

const (
	// enoughAtWork kills all miss a gap that takes half of the work in one run of a thousand.
	enoughAtWork = 10
	// leastAtWork kills are needed for a pass.
	leastAtWork = 4
)

// hasStore reports whether a process has announced a store in the probe.
func (s *state) hasStore(process string) bool {
	return process == play.Receiver && s.measured.Stored || process == play.Sender && s.measured.Committed != nil
}

func (w *sweep) killsAtWork(burst int) series {
	name := fmt.Sprintf("at work on %d messages, by the percentage done", burst)
	return series{name: name, offsets: workShares, schedule: func(percent int) play.Schedule {
		work := &play.Work{Percent: percent, FromReport: slices.Index(workShares, percent)%2 == 0}
		return play.Schedule{Steps: []play.Step{{Burst: make(play.Messages, burst), Crash: &play.Crash{Process: w.crash, Work: work, During: make(play.Messages, 2)}}}}
	}}
}

func atWork(s play.Schedule) bool { return s.Crash() != nil && s.Crash().Work != nil }

// judgeKills is judge for the kills of a process, which pass only if some have fallen into the work of a side with a store.
func (w *sweep) judgeKills() {
	if w.replay() {
		return
	}
	outcomes := w.playSeries(w.kills())
	if w.hasStore(w.crash) && w.leaveNoDoubt(outcomes) {
		outcomes = append(outcomes, w.playKillsAtWork()...)
	}
	w.report(outcomes)
}

func (w *sweep) leaveNoDoubt(outcomes tally) bool {
	return w.going() && !slices.ContainsFunc(outcomes, func(o *play.Outcome) bool { return o != nil && w.doubt(o) != "" })
}

// playKillsAtWork leaves the case undecided if too few of them meet the work.
func (w *sweep) playKillsAtWork() (outcomes tally) {
	w.thorough = true
	met := 0
	for _, burst := range workBursts {
		outcomes = append(outcomes, w.playSeries([]series{w.killsAtWork(min(burst, max(workBursts[0], w.settings.Backlog)))})...)
		if !w.leaveNoDoubt(outcomes) || slices.ContainsFunc(outcomes, w.recorded) {
			return outcomes
		}
		if met = len(outcomes.where(func(o *play.Outcome) bool { return o != nil && o.AtWork })); met >= enoughAtWork {
			break
		}
	}
	w.t.Note("kills at work", "%d fell between the %s's reports of two messages", met, w.crash)
	// Points are the better way to the same moments, and have a case of their own.
	if met < leastAtWork && w.pilot(w.crash).Points == nil {
		w.undecided = fmt.Sprintf("only %d kills were seen to fall into the %s's work, so a kill between two of its writes is not tested: "+
			"name a point there, or have the driver report each message as soon as it is done (spec/driver.md)", met, w.crash)
	}
	return outcomes
}
