package conformance

import (
	"context"
	"slices"

	"github.com/assay/assay/conformance/internal/defect/evidence"
	"github.com/assay/assay/conformance/internal/runner/confirm"
	"github.com/assay/assay/conformance/internal/runner/plan"
	"github.com/assay/assay/conformance/internal/runner/schedule"
)

// windUp cleans up, looks for a late death, and rechecks the programs. It returns what may remain on the target.
func (r *runner) windUp(ctx context.Context, probed bool) (remains string) {
	remains = r.player.cleanUp(ctx, probed) // first, since a target may keep messages across a restart
	r.traceDeaths(ctx)
	programs, cases := &r.explainer.programs, r.recorder.result.Cases
	var pending []*Repro
	for _, res := range cases {
		pending = append(pending, programs.Pending(res)...)
	}
	if pending == nil {
		return remains
	}
	reason := evidence.ErrNeedsRestart
	if r.target.restartAfresh(ctx) {
		programs.PlayAgain(ctx, pending, r.cfg.Parallel, func(ctx context.Context) bool { return !r.health.Going(ctx) || r.health.Check(ctx) })
		remains = r.player.cleanUp(ctx, probed)
		if r.health.Dead() == "" {
			reason = evidence.ErrNeedsState
		}
	}
	for i, res := range cases {
		if programs.Pending(res) != nil {
			cases[i] = evidence.Masked(programs.Rechecked(res, reason), r.masker)
		}
	}
	r.recorder.rewrite()
	return remains
}

// traceDeaths looks for the cases behind the deaths that no result reports: a target may die a while after the case that harms it, when
// that has passed and others run. If it finds none, a crash gets a result of its own, and after any other death the run is inconclusive.
func (r *runner) traceDeaths(ctx context.Context) {
	if r.cfg.Revive == nil || r.suite.Death == "" || r.health.Suspects.Settling == 0 || r.cfg.For > 0 || !r.health.Going(ctx) {
		return
	}
	r.trace(ctx, r.target.unblamedSuspects(ctx), "")
	defer r.health.Triggers.Spend()()
	for _, c := range r.target.unreportedCrashes(r.recorder.result.Cases) {
		r.trace(ctx, c.Suspects, c.Key)
	}
}

// trace looks among some cases for the one that causes the crash with that key, or without a key any death.
func (r *runner) trace(ctx context.Context, ids []string, key string) {
	var suspects []plan.Job
	for i, in := range r.cases.all {
		if slices.Contains(ids, in.ID()) {
			suspects = append(suspects, plan.Single(i, flagsOf(in), true))
		}
	}
	d := &driver{runner: r, instances: r.cases.all, record: r.recorder.amend, crashKey: key}
	d.drive(ctx, schedule.Trace(r.scheduleRules(), r.scheduleCases(r.cases.all...), suspects), d.perform)
}

// recordUnblamed records the crashes, hangs and data races that no case reports.
func (r *runner) recordUnblamed() {
	for _, unblamed := range []func([]CaseResult) []CaseResult{r.player.unblamed, r.player.raced, r.target.unblamed, r.settledOfProcess} {
		for _, res := range unblamed(r.recorder.result.Cases) {
			r.recorder.record(res)
		}
	}
}

// settledOfProcess returns the settled results that belong to no case, and that this run has not found again.
func (r *runner) settledOfProcess(cases []CaseResult) (own []CaseResult) {
	for _, res := range r.cfg.Settled {
		if !slices.ContainsFunc(cases, func(c CaseResult) bool { return c.ID == res.ID }) {
			res.OfRun = true
			own = append(own, res)
		}
	}
	return own
}

// doubtUnreported takes back the verdicts of the cases that have left a defect to others, if none of those has found one. A baseline
// with entries may list it for a case that has not run.
func (r *runner) doubtUnreported() {
	cases := slices.Clone(r.recorder.result.Cases)
	if b := r.cfg.Baseline; r.cfg.For > 0 || slices.ContainsFunc(cases, confirm.Accuses) || b != nil && len(b.Entries) > 0 {
		return
	}
	for _, res := range cases {
		if res.LeftToOthers != "" && !res.Verdict.Deviation() {
			res.Verdict, res.Reason, res.Unanswered = Inconclusive, "it has met a defect that no other case reports: "+res.LeftToOthers, true
			r.recorder.amend(res)
		}
	}
}

// finish checks the target a last time, and completes the result.
func (r *runner) finish(ctx context.Context, remains string) (*Result, error) {
	// Where no case can be blamed for a death, none may have noticed it. A client is started anew for each case.
	if r.suite.Death == "" && !r.suite.Clients && r.health.Going(ctx) {
		if alive, why := r.health.Answers(ctx); !alive {
			r.health.Stop(why)
		}
	}
	r.health.CheckAtEnd(ctx)
	r.recordUnblamed()
	r.doubtUnreported()
	return r.recorder.finish(ctx, remains, r.target.keptOutput(), r.player.faults)
}
