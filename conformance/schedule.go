package conformance

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/assay/assay/conformance/internal/caseglob"
	"github.com/assay/assay/conformance/internal/confirm"
	"github.com/assay/assay/conformance/internal/pool"
)

// A job is a case that has no final result yet.
type job struct {
	in   Instance
	seen CaseResult // its suspicious result; zero: it has not been played
	// void says that the target has died since the case began, so that seen may be another case's doing.
	void bool
	// restartsBefore is how often the target had been restarted when the case began; nil if seen is from a run alone.
	restartsBefore *int
	// optional marks an Alone case that is tried beside others, where only a pass counts.
	optional bool
	// crowded says that the load of other cases may have caused what was seen.
	crowded bool
	// outOfTime is the outcome of its repeats beside other cases, if they ran out of time.
	outOfTime *CaseResult
}

// judge records a result for each of the instances.
func (r *run) judge(ctx context.Context, together, alone []Instance) {
	if r.oneByOne() {
		for _, in := range slices.Concat(together, alone) {
			r.judgeAlone(ctx, job{in: in})
		}
		return
	}
	var jobs []job
	for _, in := range together {
		jobs = append(jobs, job{in: in})
	}
	for _, in := range alone {
		switch one := (job{in: in, optional: true}); {
		case in.Case.Idles && in.Case.Long && r.cfg.TimeLimit == 0:
			jobs = slices.Insert(jobs, 0, one)
		case r.idles(in):
			jobs = append(jobs, one)
		}
	}
	unpassed := r.judgeTogether(ctx, jobs)
	alone = slices.DeleteFunc(alone, func(in Instance) bool { return r.idles(in) && !slices.Contains(unpassed, in) })
	// Those that load the target or measure time come last, and each is settled at once: what one of them does to the target must not
	// be laid at the next one's door.
	for len(alone) > 0 {
		versions := []job{{in: alone[0]}}
		for alone = alone[1:]; r.suite.Parallel > 0 && len(alone) > 0 && alone[0].Case == versions[0].in.Case; alone = alone[1:] {
			versions = append(versions, job{in: alone[0]})
		}
		if len(versions) == 1 {
			r.judgeAlone(ctx, versions[0])
		} else {
			r.judgeTogether(ctx, versions)
		}
	}
}

// idles reports whether an Alone case is first tried beside others.
func (r *run) idles(in Instance) bool {
	return in.Case.Idles || slices.ContainsFunc(r.caps.SideBySide, func(glob string) bool { return caseglob.Match(glob, in.ID()) })
}

// oneByOne reports whether no two cases run at the same time, so that what happens to the target is the doing of one of them.
func (r *run) oneByOne() bool { return r.cfg.Parallel == 1 || r.chosen == 1 }

// judgeTogether judges jobs side by side as far as that can be done, and the rest alone. It returns the optional ones that have not passed.
func (r *run) judgeTogether(ctx context.Context, jobs []job) (unpassed []Instance) {
	var left, crowded, survivors, moved []job
	for _, j := range r.sideBySide(ctx, jobs, amongMany) {
		if j.crowded {
			crowded = append(crowded, j)
		} else {
			left = append(left, j)
		}
	}
	for _, j := range append(left, r.sideBySide(ctx, crowded, amongFew)...) {
		switch {
		case j.optional:
			unpassed = append(unpassed, j.in)
		case !j.void || !r.health.Going(ctx):
			moved = append(moved, j)
		default:
			// Only a run alone shows whether the case kills the target. Those that do not need not wait for each other.
			if res, final := r.first(ctx, j); final {
				r.record(r.explained(ctx, res))
			} else {
				survivors = append(survivors, job{in: j.in, seen: res})
			}
		}
	}
	for _, j := range append(moved, r.sideBySide(ctx, survivors, amongMany)...) {
		r.judgeAlone(ctx, j)
	}
	return unpassed
}

// sideBySide judges jobs at the same time, and confirms their findings as they come. It returns those whose verdict has moved, or that
// the load or a death of the target has touched.
func (r *run) sideBySide(ctx context.Context, jobs []job, among company) (left []job) {
	var (
		wg         sync.WaitGroup
		mu         sync.Mutex
		turns      = r.turns(among)
		explaining = make(pool.Slots, max(4, r.cfg.Parallel/2))
	)
	for _, j := range jobs {
		rest, end := turns.Take()
		wg.Go(func() {
			defer end()
			if res, done := r.judgeBeside(ctx, &j, rest, explaining); done {
				r.record(r.controlled(ctx, j.in, res))
				return
			}
			mu.Lock()
			defer mu.Unlock()
			left = append(left, j)
		})
	}
	wg.Wait()
	return left
}

// judgeBeside judges a job while others run. Unless done, j holds what has been seen of it.
func (r *run) judgeBeside(ctx context.Context, j *job, rest func(), explaining pool.Slots) (res CaseResult, done bool) {
	tries, began := j.seen.Attempts, time.Now()
	// postponed reports whether the job has to wait until fewer cases are running. A campaign never postpones a job.
	postponed := func(res CaseResult) bool {
		if j.in.Case.Lasts > 0 && !res.OutOfTime || r.cfg.For > 0 || ctx.Err() != nil {
			return false
		}
		if j.crowded {
			return j.in.Case.Lasts == 0 && r.mayStillBeOfLoad(res, began)
		}
		j.crowded = r.mayBeOfLoad(res, began)
		return j.crowded
	}
	again := func(p confirm.Patience) (CaseResult, bool) {
		restarts := r.health.Restarts()
		if !r.health.Going(ctx) || tries == 0 && r.tooLateToBegin() {
			return CaseResult{}, true
		}
		tries++
		res, fault := r.try(ctx, attempt{in: j.in, patience: p, number: tries, rest: rest})
		j.void = fault == nil && !r.outlived(ctx, res, restarts)
		return res, fault != nil || j.void || ctx.Err() != nil
	}
	if !confirm.Suspicious(j.seen) || j.crowded && j.in.Case.Lasts > 0 {
		j.restartsBefore = new(r.health.Restarts())
		res, stop := again(confirm.Usual)
		switch {
		case j.optional:
			return res, !stop && res.Verdict == Pass && !r.mayBeOfLoad(res, began)
		case res.Verdict == "" || j.void || !stop && postponed(res):
			j.seen = res
			return res, false
		case stop && ctx.Err() == nil || !confirm.Suspicious(res) || j.in.Case.Lasts > 0:
			return res, true
		}
		j.seen = res
	}
	rest()
	if res, known := r.knownCause(ctx, j.seen, explaining); known {
		return res, true
	}
	res, moved := confirm.Outcome(j.seen, again)
	if j.void || res.Verdict == "" || ctx.Err() != nil {
		return res, false
	}
	// A process that is exiting can cut its connections and still pass a health check. So what only the process before a crash has
	// shown may be that crash.
	j.void = moved && j.restartsBefore != nil && r.health.Restarts() > *j.restartsBefore
	if res.OutOfTime {
		j.outOfTime = &res
	}
	if postponed(res) || moved {
		return res, false
	}
	defer explaining.Take()()
	return r.confirmed(ctx, res), true
}

// try is an attempt that tells the health monitor how it went.
func (r *run) try(ctx context.Context, a attempt) (CaseResult, *FaultError) {
	began := time.Now()
	res, fault := r.attempt(ctx, a)
	if (res.OutOfTime || res.CutShort) && !r.health.WearsOut() {
		r.throttle.FellBehind(began)
	}
	if with, needed := r.secondLook(a.in, res); needed && fault == nil && a.number == 1 && ctx.Err() == nil {
		a.patience, a.number = with, 2
		res, fault = r.attempt(ctx, a)
		res.NeedsTime = true
	}
	if r.suite.Responds != nil && confirm.Silent(res) && hasUnansweredConnection(res) {
		r.health.Doubt()
	}
	switch {
	case confirm.Silent(res) && !a.checked:
		r.health.Silent(ctx)
	case res.Verdict == Pass:
		r.health.Passed()
	}
	return res, fault
}

// outlived reports whether a result that was reached beside other cases is not the effect of a crash. A case that expects the target
// to close a connection also passes if another has just killed it. restarts were those before the attempt.
func (r *run) outlived(ctx context.Context, res CaseResult, restarts int) bool {
	closed := res.ClosedByTarget && r.health.Suspects.Settling > 0
	switch {
	case r.suite.Death != "" && (confirm.Suspicious(res) || closed), res.Attempts > 1 && confirm.Silent(res):
		return r.health.Outlived(ctx, restarts, time.Now())
	case confirm.Suspicious(res):
		return r.health.Restarts() == restarts && r.health.Dead() == ""
	}
	return true
}

// judgeAlone records the result of a job, with no other case running.
func (r *run) judgeAlone(ctx context.Context, j job) {
	if j.outOfTime != nil && !j.void && r.outOfTime >= maxOutOfTime {
		r.record(*j.outOfTime)
		return
	}
	res, final := j.seen, false
	if !confirm.Suspicious(j.seen) || j.void && (ctx.Err() != nil || r.health.Dead() == "") {
		res, final = r.first(ctx, j)
	}
	if !final {
		if known, ok := r.knownCause(ctx, res, make(pool.Slots, 1)); ok {
			r.record(known)
			return
		}
		res = r.settle(ctx, j.in, res)
	}
	r.outOfTime++
	if !res.OutOfTime {
		r.outOfTime = 0
	}
	r.record(r.confirmed(ctx, r.controlled(ctx, j.in, res)))
}

// first runs a job alone. Unless final, its verdict has to be confirmed.
func (r *run) first(ctx context.Context, j job) (res CaseResult, final bool) {
	in := j.in
	if ctx.Err() != nil || j.seen.Verdict == "" && r.tooLateToBegin() {
		return confirm.Interrupted(blank(in, Pass, "")), true
	}
	if r.health.Dead() == "" {
		r.health.Check(ctx)
	}
	if dead := r.health.Dead(); dead != "" {
		return blank(in, Blocked, dead), true
	}
	res, fault := r.try(ctx, attempt{in: in, number: 1, rest: func() {}})
	mayHaveKilled := confirm.Suspicious(res) && (r.cfg.Revive == nil || j.void || in.Case.Lasts > 0) ||
		j.void && res.ClosedByTarget || r.chosen == 1 && r.health.Suspects.Settling > 0
	if fault != nil || mayHaveKilled && r.killer(ctx, in, &res) {
		return res, true
	}
	return res, !confirm.Suspicious(res) || in.Case.Lasts > 0
}

// settle confirms a suspicious result with no other case running.
func (r *run) settle(ctx context.Context, in Instance, first CaseResult) CaseResult {
	tries := first.Attempts
	again := func(p confirm.Patience) (CaseResult, bool) {
		if dead := r.health.Dead(); dead != "" || ctx.Err() != nil {
			res := first
			res.Verdict, res.Reason = Inconclusive, fmt.Sprintf("%s once, could not be judged again: %s", first.Verdict, dead)
			if first.Verdict.Decided() && !confirm.Silent(first) { // a silence may be that of the dead target
				res = confirm.Left(first, "the target died before it could be confirmed: ")
			}
			return res, true
		}
		tries++
		res, fault := r.try(ctx, attempt{in: in, patience: p, number: tries, checked: r.suite.Death != "", rest: func() {}})
		return res, fault != nil || ctx.Err() != nil || (r.health.HasDied() || confirm.Silent(res)) && r.killer(ctx, in, &res)
	}
	res, stop := first, false
	switch {
	case !r.health.Going(ctx):
	case in.Case.Alone && r.cfg.Revive == nil:
		stop = r.killer(ctx, in, &res) // it may have had room for one more health check
	case !r.health.Check(ctx) && r.health.Dead() == "":
		res, stop = again(confirm.Usual) // another case may have killed the target under this one
	}
	if !stop && confirm.Suspicious(res) {
		res, _ = confirm.Outcome(res, again)
	}
	if ctx.Err() != nil {
		if context.Cause(ctx) == errTimeLimit {
			return confirm.Left(first, "the time limit was reached before it could be confirmed: ")
		}
		return confirm.Left(first, "interrupted before it could be confirmed: ")
	}
	return res
}
