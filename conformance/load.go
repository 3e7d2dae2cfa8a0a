package conformance

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/assay/assay/conformance/internal/confirm"
	"github.com/assay/assay/conformance/internal/pool"
)

// The rules in this file keep the load of the machine, and that of the run itself, out of verdicts and baselines.

// A company says how many other cases run beside one.
type company int

const (
	amongMany company = iota
	amongFew          // for a case whose result the load may have caused
)

// fewAtATime is the number of cases that run amongFew.
const fewAtATime = 4

// maxDoubted is how many missing answers are put down to load while nothing else shows any. More are the work of a defect, which may
// touch hundreds of cases, and those would take long among few.
const maxDoubted = 16

// maxOutOfTime is how many cases in a row may run out of time even alone, before Assay stops trying that.
const maxOutOfTime = 3

func (r *run) turns(among company) *pool.Turns {
	switch {
	case among == amongFew:
		return pool.NewTurns(func() int { return min(fewAtATime, max(1, r.cfg.Parallel/2)) }, 0)
	case r.suite.Clients:
		return pool.NewTurns(r.throttle.Limit, r.cfg.Parallel/2) // a resting case still holds a process
	}
	return pool.NewTurns(r.throttle.Limit, r.cfg.Parallel) // the open connections of many more would slow a target down
}

// mayBeOfLoad reports whether a result that was reached among many cases, which began then, has to be reached again among few.
func (r *run) mayBeOfLoad(res CaseResult, began time.Time) bool {
	switch contradicts := r.cfg.Baseline.Contradicts(res); {
	case res.OutOfTime, res.CutShort, res.Verdict == Inconclusive && (r.cfg.Accept || contradicts):
		return true
	case contradicts && !confirm.Suspicious(res):
		return true
	case contradicts && (res.Verdict == Blocked || confirm.Timed(res)), r.cfg.Accept && res.Unanswered && res.Verdict != Unsupported:
		return r.throttle.BehindSince(r.started) || r.doubted.Add(1) <= maxDoubted
	}
	doubtful := confirm.Unsure(res) || res.Verdict == Unsupported || confirm.MissedPromise(res)
	return doubtful && r.throttle.BehindSince(began)
}

// mayStillBeOfLoad is mayBeOfLoad for a result that was reached among few. The next step is to play the case alone.
func (r *run) mayStillBeOfLoad(res CaseResult, began time.Time) bool {
	changesBaseline := res.Verdict == Inconclusive && (r.cfg.Accept || r.cfg.Baseline.Contradicts(res))
	return res.OutOfTime || changesBaseline || confirm.Unsure(res) && r.throttle.BehindSince(began)
}

// secondLook reports whether a result that accuses nobody, and so is not confirmed, has to be repeated, and with what patience.
func (r *run) secondLook(in Instance, res CaseResult) (with confirm.Patience, needed bool) {
	behind, contradicts := r.throttle.BehindSince(r.started), r.cfg.Baseline.Contradicts(res)
	switch {
	case res.Verdict == Unsupported:
		return confirm.ForDoubt, res.Reused || res.Unanswered || behind || contradicts
	case confirm.Suspicious(res) || in.Case.Lasts > 0:
		return confirm.Usual, false
	// On a slow machine a case may skip its last checks. The baseline has to list their findings too, or a faster machine would call them new.
	case r.cfg.Accept && res.UntestedLaws != nil && behind:
		return confirm.ForSlowMachine, true
	}
	return confirm.ForDoubt, contradicts || r.cfg.Accept && res.UntestedLaws != nil
}

// needsControl reports whether --write-baseline would record this undecided result as normal for the target.
func (r *run) needsControl(res CaseResult) bool {
	return r.cfg.Accept && r.cfg.For == 0 && confirm.Unsure(res) && !res.OutOfTime
}

// controlled checks an undecided result by replaying a case that passed earlier. A target that has run out of slots or quota leaves every
// later case undecided, and may still pass its health check. That ends the run, since a baseline would excuse all of those cases.
func (r *run) controlled(ctx context.Context, in Instance, res CaseResult) CaseResult {
	if !r.needsControl(res) || !r.health.Going(ctx) {
		return res
	}
	control, found := r.controlFor(in)
	if !found {
		return res
	}
	var again CaseResult
	for number := 2; number <= 3; number++ {
		again, _ = r.attempt(ctx, attempt{in: control, patience: confirm.ForDoubt, number: number})
		if !confirm.Suspicious(again) {
			return res
		}
	}
	switch {
	case again.OutOfTime:
		res.Verdict, res.OutOfTime, res.BlockedBy = Inconclusive, true, ""
	case r.health.Check(ctx):
		r.health.Stop(fmt.Sprintf("the target has changed during the run: %s passed at first, and is now %s: %s", control.ID(), again.Verdict, again.Reason))
	}
	return res
}

// controlFor returns the passed case that shares most required options with in, and of several such cases the quickest.
func (r *run) controlFor(in Instance) (control Instance, found bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	millis := map[string]float64{}
	for _, c := range r.result.Cases {
		if c.Verdict == Pass && c.Attempts == 1 && len(c.Transcript) > 0 {
			millis[c.ID] = c.Millis
		}
	}
	passed := slices.DeleteFunc(slices.Clone(r.instances), func(other Instance) bool {
		_, ok := millis[other.ID()]
		return !ok || other.Case.Lasts > 0 || other.Case.Last
	})
	if len(passed) == 0 {
		return Instance{}, false
	}
	shared := func(other Instance) (n int) {
		for _, option := range other.Case.Needs.Options {
			if slices.Contains(in.Case.Needs.Options, option) {
				n++
			}
		}
		return n
	}
	return slices.MinFunc(passed, func(a, b Instance) int {
		return cmp.Or(shared(b)-shared(a), cmp.Compare(millis[a.ID()], millis[b.ID()]))
	}), true
}
