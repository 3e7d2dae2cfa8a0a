package property

import (
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/defect/reducer"
	"github.com/assay/assay/conformance/internal/defect/triage"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/session"
	"github.com/assay/assay/conformance/stomptest/internal/session/generator"
	"github.com/assay/assay/conformance/stomptest/internal/session/guide"
	"github.com/assay/assay/conformance/stomptest/internal/session/stored"
)

// A broker's timers fire only in a session that waits. The sessions of this file are short, apart from one pause.

// exploreSlowly plays the same sessions with each pause that the campaign has time for, all at once. So the first to fail has the
// shortest pause that will do. It reports whether it has a finding.
func (x *search) exploreSlowly() bool {
	if !check.NewT(x.t).MakesUpNames() {
		x.t.Unsupported("sessions that wait would keep the profile's destinations from all others")
	}
	sessions, began := x.WithPause(x.t.Rand()), time.Now()
	sessions = sessions[:min(len(sessions), x.shared.Parallel, x.t.Sessions(len(sessions)))]
	var (
		wg     sync.WaitGroup
		failed atomic.Pointer[pausedFailure]
		all    []stored.Session
	)
	for i, seconds := range generator.Pauses {
		if i > 0 && time.Until(x.shared.Until) < time.Duration(seconds)*time.Second+2*session.PauseMargin {
			x.t.Note("pauses", "the run is too short for those of %d s or more", seconds)
			break
		}
		for _, shortest := range sessions {
			steps := session.EditIf(shortest, session.IsPause, func(st *step) { *st = session.Pause(seconds) })
			all = append(all, steps)
			wg.Go(func() {
				o := x.playWith(steps, false, guide.Options{Needless: func() bool { return failed.Load() != nil }})
				if conditions := x.needsPause(o); conditions != nil {
					failed.CompareAndSwap(nil, &pausedFailure{o, conditions})
				}
				x.mu.Lock()
				defer x.mu.Unlock()
				x.tally(o, nil)
			})
		}
	}
	wg.Wait()
	x.t.Played(all)
	o := failed.Load()
	if o != nil {
		x.reportSlow(o.outcome, o.conditions, began.Add(x.t.Deadline()-x.t.Timing().Case))
	}
	return o != nil
}

// A pausedFailure is one that needs the pause of its session.
type pausedFailure struct {
	outcome
	conditions []triage.Condition
}

// showsAgain plays other steps, and reports whether they fail as an outcome has.
func (x *search) showsAgain(o outcome, steps []step) (outcome, bool) {
	again := x.play(x.tidy(steps), false)
	again.found = slices.DeleteFunc(again.found, func(f conformance.Finding) bool { return kindOf(f) != kindOf(o.found[0]) })
	return again, len(again.found) > 0
}

// needsPause leaves a failure to the other generators if they know it, or if it shows with a mere moment in place of the pause.
func (x *search) needsPause(o outcome) []triage.Condition {
	if len(o.found) == 0 || !o.paused || x.isKnown(o.found[0], o.steps) {
		return nil
	}
	// A race that has nothing to do with the pause may pass a few controls by luck.
	passed := make([]bool, triage.RacyPlays)
	triage.SideBySide(len(passed), min(steadyPlays, x.t.Parallel()), func(i int) {
		control, shows := x.showsAgain(o, session.EditIf(o.steps, session.IsPause, func(st *step) { *st = session.Watch }))
		passed[i] = !shows && control.end == complete
	})
	at := slices.IndexFunc(o.steps, session.IsPause)
	need := triage.Need{When: fmt.Sprintf("the connections have been idle for %d s", o.steps[at].Time.Fixed/time.Second), Family: "pause"}
	return triage.Compare(triage.Fails, triage.If(slices.Contains(passed, false)), need)
}

// reportSlow shrinks a session if there is the time for two more of its pauses.
func (x *search) reportSlow(o outcome, conditions []triage.Condition, deadline time.Time) {
	if x.t.Input() == nil && !x.shared.Listed(o.found[0]) && time.Until(deadline) > 2*(session.Pauses(o.steps)+x.t.Timing().Reply) {
		needed := reducer.WithoutNeedless(o.steps, func(steps []step) bool {
			_, shows := x.showsAgain(o, steps)
			return shows && slices.ContainsFunc(steps, session.IsPause)
		})
		if less, shows := x.showsAgain(o, needed); shows {
			o = less
		}
	}
	f := o.found[0]
	x.report(counterexample{Steps: o.steps, Law: f.Law, Base: f.Base(), Needs: conditions, Timed: f.Timed}, o.res, f)
}
