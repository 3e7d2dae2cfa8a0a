package sweep

import (
	"cmp"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/deliverytest/internal/play"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/model/deliverymodel"
)

// A stream without a fault of its own has to stay healthy: beside the faults of other streams, and after them.

// plain sends the first exchange one message at a time, so that no race of a burst shows.
var plain = play.Schedule{Steps: slices.Repeat(play.OneMessage.Steps, len(exchange))}

func lastCase() conformance.Case {
	c := newCase("delivery/no-fault/at-the-end", "a new stream works after all other cases as it did before them", kind{last: true}, func(w *sweep) {
		if w.replay() {
			return
		}
		if broken := w.first.where(w.showsForbidden); len(broken) > 0 && len(casecontext.SearchOf(w.ctx).Earlier.Cases) == 0 {
			w.undecided = "the first exchange of the run seemed to break a guarantee, and no case has shown that again: " + broken[0].Story()
		}
		if !w.heldAtFirst() && w.undecided != "" {
			w.endUndecided()
		} else if !w.heldAtFirst() {
			w.t.Unsupported("the first exchange of the run has broken a guarantee already")
		}
		w.report(w.playPlain())
	})
	c.Last = true
	return c
}

func (w *sweep) heldAtFirst() bool { return w.measured != nil && !w.showsForbidden(w.measured) }

func (w *sweep) showsForbidden(o *play.Outcome) bool {
	return slices.ContainsFunc(deliverymodel.Anomalies(), func(a deliverymodel.Anomaly) bool { return w.Expect.Forbid(a) && o.Shows[a] != nil })
}

// playPlain repeats the first exchange. If that now fails every time, the outcomes have the age of the target.
func (w *sweep) playPlain() tally {
	age, outcomes := w.Sent(), tally(w.decide([]play.Schedule{plain}, nil))
	if !w.recorded(outcomes[0]) {
		return outcomes
	}
	for range tries {
		outcomes = append(outcomes, w.decide([]play.Schedule{plain}, nil)...)
	}
	if len(outcomes.where(w.recorded)) == len(outcomes) {
		for _, o := range outcomes {
			o.Worn = age
		}
	}
	return outcomes
}

func isBystander(s play.Schedule) bool { return s.Bystander }

// besideBystanders is decide, with healthy streams beside the schedules and after them. It reports what those show.
func (w *sweep) besideBystanders(schedules []play.Schedule, going func() bool) []*play.Outcome {
	beside := w.aside(kind{generated: true})
	stop := func() tally { return nil }
	// A side that is killed has processes of its own, and shares only servers with other streams. A broker's kill spares none.
	if shares := w.crash == "" || w.crash != play.Broker && (w.Broker != "" || w.Database != ""); shares && w.RoundSize() >= 2*fewRuns {
		stop = beside.startBystanders()
	}
	outcomes := w.decide(schedules, going)
	watched := stop()
	w.ageWithin = 0 // a repeat has to get as old
	if w.heldAtFirst() && w.going() {
		after := w.aside(kind{generated: true, last: true})
		w.reportHealthy(after, after.playPlain())
	}
	beside.explained = w.explained
	for i, o := range watched {
		if beside.isNew(o) {
			// The stream may fail of its own age.
			alone := play.Schedule{Age: o.Schedule.Age, Steps: plain.Steps}
			if again := tally(beside.decide([]play.Schedule{alone, alone}, nil)).where(beside.recorded); len(again) == 2 {
				watched[i] = again[0]
			}
		}
	}
	w.reportHealthy(beside, watched)
	if slices.ContainsFunc(w.repeating, isBystander) {
		w.repeating = append(w.repeating, schedules[:min(len(schedules), several)]...)
	}
	return outcomes
}

// aside returns a sweep for other runs of the same round, whose waits say nothing of w's.
func (w *sweep) aside(k kind) *sweep {
	other := newSweep(w.t, w.t.Unique("healthy"), k)
	other.state = w.state
	return other
}

// startBystanders opens one stream before the schedules of a round, and one after the first of them. Both send until stop.
func (w *sweep) startBystanders() (stop func() tally) {
	var (
		wg      sync.WaitGroup
		stopped atomic.Bool
	)
	s, outcomes := play.Schedule{Age: play.MaxAge, Bystander: true, Steps: plain.Steps}, make(tally, 2)
	for i := range outcomes {
		release, ok := w.Reserve(w.ctx, false)
		if !ok {
			break
		}
		options := w.options(s)
		options.Linger, options.Aging = w.timing.Quiet, func(time.Duration) bool { return !stopped.Load() }
		wg.Go(func() {
			defer release()
			time.Sleep(time.Duration(2*i) * w.timing.Quiet)
			outcomes[i] = w.kept(w.Play(w.ctx, s, options))
		})
	}
	time.Sleep(w.timing.Quiet)
	return func() tally {
		stopped.Store(true)
		wg.Wait()
		return outcomes
	}
}

// isNew reports whether an outcome breaks a law in a way that has not been reported.
func (w *sweep) isNew(o *play.Outcome) bool {
	return slices.ContainsFunc(deliverymodel.Anomalies(), func(a deliverymodel.Anomaly) bool { return w.breaks(o, a) && !w.known(o.Schedule, a) })
}

// reportHealthy reports what the streams of another sweep have shown without a fault. No fault of w is then blamed for the same.
func (w *sweep) reportHealthy(other *sweep, outcomes tally) {
	played := outcomes.where(func(o *play.Outcome) bool { return o != nil })
	for _, a := range deliverymodel.Anomalies() {
		bad := played.where(func(o *play.Outcome) bool { return other.breaks(o, a) && !other.known(o.Schedule, a) })
		if len(bad) == 0 {
			continue
		}
		if replay := other.fail(a, bad, played); replay != nil {
			w.explained, w.repeating = append(w.explained, a), append(w.repeating, replay...)
		}
	}
	w.undecided = cmp.Or(w.undecided, other.undecided)
	if doubts := played.where(func(o *play.Outcome) bool { return other.doubt(o) != "" }); len(doubts) > 0 {
		w.undecided = "in a stream without faults: " + other.doubt(doubts[0])
	}
}
