package conformance

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance/internal/crash"
	"github.com/assay/assay/conformance/internal/evidence"
)

// windUp cleans up, looks for a late death, and rechecks the programs. It returns what may remain on the target.
func (r *run) windUp(ctx context.Context, alive bool) (remains string) {
	remains = r.cleanUp(ctx, alive) // first, since a target may keep messages across a restart
	r.traceDeath(ctx)
	var programs []*Repro
	for _, res := range r.result.Cases {
		programs = append(programs, r.programs.Pending(res)...)
	}
	if programs == nil {
		return remains
	}
	reason := evidence.ErrNeedsRestart
	if r.restartAfresh(ctx) {
		r.programs.PlayAgain(ctx, programs, r.cfg.Parallel, func(ctx context.Context) bool { return !r.health.Going(ctx) || r.health.Check(ctx) })
		remains = r.cleanUp(ctx, alive)
		if r.health.Dead() == "" {
			reason = evidence.ErrNeedsState
		}
	}
	for i, res := range r.result.Cases {
		if r.programs.Pending(res) != nil {
			r.result.Cases[i] = evidence.Masked(r.programs.Rechecked(res, reason), r.masker)
		}
	}
	r.rewrite()
	return remains
}

// restartAfresh goes past the health monitor, for which a restart is a death. It leaves a target that has died as it is, so that
// the end of the run reports that.
func (r *run) restartAfresh(ctx context.Context) bool {
	if !r.health.Going(ctx) {
		return false
	}
	if alive, _ := r.health.Survives(ctx, r.health.Suspects.Settled()); !alive || ctx.Err() != nil {
		return false
	}
	if err := r.cfg.Revive(ctx); err != nil {
		cause, _, _ := strings.Cut(err.Error(), "\n")
		r.health.Stop("Assay stopped the target to try the scripts on a fresh one, and it did not start again: " + cause)
		return false
	}
	r.health.Started()
	return true
}

// cleanUp has the suite tidy the target, also after an interrupt, and returns what may remain there.
func (r *run) cleanUp(ctx context.Context, alive bool) (remains string) {
	if r.suite.Cleanup == nil || !alive || r.cfg.Target.Reference() {
		return ""
	}
	in := Instance{Case: &Case{ID: r.suite.Name + "/cleanup", Run: func(ctx context.Context, t *T) { remains = r.suite.Cleanup(ctx, t) }}}
	r.performAside(context.WithoutCancel(ctx), in, r.timing)
	return clip(r.masker.Text(remains))
}

// unspoken returns the versions that the selection or the profile asks for and that could not be judged.
func (r *run) unspoken() (versions []string) {
	asked := r.cfg.Profile.Versions
	if v := r.cfg.Selection.Version; v != "" {
		asked = []string{v}
	}
	for i, in := range r.instances {
		v := in.Version
		named := slices.ContainsFunc(r.cfg.Selection.Only, func(glob string) bool { return strings.HasSuffix(glob, "@"+v) })
		if r.selected[i] && (named || slices.Contains(asked, v)) && r.caps.Versions != nil && !slices.Contains(r.caps.Versions, v) {
			versions = append(versions, v)
		}
	}
	slices.Sort(versions)
	return slices.Compact(versions)
}

func (r *run) finish(ctx context.Context, remains string) (*Result, error) {
	// Where no case can be blamed for a death, none may have noticed it. A client is started anew for each case.
	if r.suite.Death == "" && !r.suite.Clients && r.health.Going(ctx) {
		if alive, why := r.health.Answers(ctx); !alive {
			r.health.Stop(why)
		}
	}
	r.health.CheckAtEnd(ctx)
	r.recordDeaths()
	unconfirmed := slices.ContainsFunc(r.result.Cases, func(c CaseResult) bool { return c.Unconfirmed != "" })
	if (r.unfinished > 0 || unconfirmed) && r.tooLateToBegin() && r.health.Going(ctx) {
		r.health.Stop(fmt.Sprintf("its time limit of %v was reached", r.cfg.TimeLimit))
	}
	if i := slices.IndexFunc(r.result.Cases, func(c CaseResult) bool { return c.WornOut }); i >= 0 && r.cfg.Accept && r.health.Going(ctx) {
		r.health.Stop(r.result.Cases[i].Reason) // a baseline would excuse a generator that tests nothing
	}
	f := Footer{
		Type: "footer", Finished: time.Now().UTC(), Millis: float64(time.Since(r.started).Microseconds()) / 1000,
		Counts: r.counts, Total: len(r.result.Cases), Exit: r.counts.Exit(), Stopped: r.masker.Text(r.health.Dead()),
		Remains: remains, Unspoken: r.unspoken(), Unfinished: r.unfinished,
		Silent: r.masker.Text(r.caps.Silent), Caveat: r.masker.Text(r.caps.Caveat), Unread: r.unread, Connections: r.connections,
	}
	if r.health.WearsOut() && !r.health.WearIsDefect() && r.health.Dead() != r.health.Wear() {
		f.Wear = r.health.Wear() + "; Assay restarted it ahead of that"
	}
	if ctx.Err() != nil {
		f.Stopped, f.Exit = "interrupted", ExitInconclusive
	} else if f.Stopped != "" && !slices.ContainsFunc(r.result.Cases, r.reportsLastOutput) {
		f.Output = r.keptOutput()
	}
	if r.cfg.For > 0 {
		f.Search = new(r.coverage.Summary())
	}
	if r.cfg.Accept && f.Silent != "" {
		f.Exit = ExitInconclusive // no baseline is made of it
	} else if r.cfg.Baseline != nil {
		f.Baseline, f.Exit = r.compare(f.Stopped != "")
		// Of what a run could not judge to its end it cannot say that nothing differs.
		if f.Stopped != "" && f.Exit != ExitBroken {
			f.Exit = ExitInconclusive
		}
	}
	if (f.Stopped != "" || f.Wear != "" || len(f.Unspoken) > 0 || r.testedNothing()) && f.Exit == ExitHeld {
		f.Exit = ExitInconclusive
	}
	r.result.Footer = f
	// The command ends with an error in these cases, whatever was found, and the report has to name the same status.
	if len(r.faults) > 0 || r.cfg.Accept && r.result.UnfitForBaseline() != "" {
		r.result.Footer.Exit = ExitInconclusive
	}
	if r.writer != nil && r.writeErr == nil {
		r.writeErr = r.writer.Footer(r.result.Footer)
	}
	if r.writeErr != nil {
		return nil, fmt.Errorf("result: %w", r.writeErr)
	}
	return &r.result, errors.Join(r.faults...)
}

// compare returns how the run differs from its baseline, and the exit status for that.
func (r *run) compare(endedEarly bool) (delta *BaselineDelta, exit int) {
	b, today, cases := r.cfg.Baseline, time.Now(), r.result.Cases
	if r.result.AboutFeatures() {
		return r.compareFeatures(endedEarly)
	}
	update, compare := (*Baseline).Update, (*Baseline).Compare
	if r.cfg.For > 0 {
		update, compare = (*Baseline).UpdateDefects, (*Baseline).CompareDefects
	}
	if r.cfg.Accept && !endedEarly {
		b, today = update(b, "", cases), time.Time{}
	}
	delta = compare(b, cases, today, endedEarly)
	if r.cfg.NewTriggers {
		rejectOtherTriggers(delta)
	}
	// What Assay cannot decide differs from run to run, and is no sign that the target has changed.
	differing := slices.Concat(delta.New, delta.Changed)
	shown := func(c CaseResult) bool {
		undecided := c.Verdict == Inconclusive || r.cfg.For > 0 && c.Verdict == Blocked
		return !undecided && slices.Contains(differing, c.ID)
	}
	if len(differing) > 0 && !slices.ContainsFunc(cases, shown) {
		return delta, ExitInconclusive
	}
	return delta, delta.Exit()
}

func (r *run) compareFeatures(endedEarly bool) (delta *BaselineDelta, exit int) {
	b := r.cfg.Baseline
	if r.cfg.Accept && !endedEarly {
		b = b.UpdateFeatures("", r.result.Cases)
	}
	delta = b.CompareFeatures(r.result.Cases)
	// The new baseline lacks what is undecided, and would stay green if that were lost.
	if r.cfg.Accept && r.counts[Inconclusive]+r.counts[Blocked] > 0 {
		return delta, ExitInconclusive
	}
	return delta, delta.Exit()
}

// testedNothing reports whether a run has shown too little to be green, whatever a baseline excuses.
func (r *run) testedNothing() bool {
	n := r.counts
	undecided := n[Inconclusive] + n[Blocked]
	if n[Pass]+n[Info]+n[Lax]+n[Fail] == 0 {
		return undecided == 0 || n[NotRun] == 0 // a part may have only cases that the baseline lists as undecided
	}
	// A silence that is a confirmed defect can be excused like any other.
	return r.caps.Silent != "" && n[Inconclusive] > 0 && n[Fail] == 0
}

// reportsLastOutput reports whether a defect quotes the output already, so that the footer need not.
func (r *run) reportsLastOutput(c CaseResult) bool {
	return c.Verdict == Fail && (slices.Equal(c.Output, r.keptOutput()) || c.Crash() != "" && c.Crash() == crash.KeyOf(r.health.LastCrash()))
}
