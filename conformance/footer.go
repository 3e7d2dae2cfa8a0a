package conformance

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance/internal/process/crash"
)

// finish completes the result with its footer and its exit status. output is that of the process whose failure was noticed last, and
// faults are those of Assay.
func (r *recorder) finish(ctx context.Context, remains string, output []string, faults []error) (*Result, error) {
	unconfirmed := slices.ContainsFunc(r.result.Cases, isLeftUnconfirmed)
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
		Silent: r.masker.Text(r.caps.Silent), Caveat: r.masker.Text(r.caps.Caveat),
	}
	if r.watch != nil {
		f.Unread, f.Connections = r.watch.unread, r.watch.connections
	}
	if r.health.WearsOut() && !r.health.WearIsDefect() && r.health.Dead() != r.health.Wear() {
		f.Wear = r.health.Wear() + "; Assay restarted it ahead of that"
	}
	if isInterrupted(ctx) {
		f.Stopped, f.Exit = "interrupted", ExitInconclusive
	} else if f.Stopped != "" && !r.quotes(output) {
		f.Output = output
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
	if len(faults) > 0 || r.cfg.Accept && r.result.UnfitForBaseline() != "" {
		r.result.Footer.Exit = ExitInconclusive
	}
	if r.writer != nil && r.writeErr == nil {
		r.writeErr = r.writer.Footer(r.result.Footer)
	}
	if r.writeErr != nil {
		return nil, fmt.Errorf("result: %w", r.writeErr)
	}
	return &r.result, errors.Join(faults...)
}

// isLeftUnconfirmed reports whether the end of the run has kept a finding from being repeated.
func isLeftUnconfirmed(c CaseResult) bool { return c.Unconfirmed != "" && !c.Intermittent }

// unspoken returns the versions that the selection or the profile asks for and that could not be judged.
func (r *recorder) unspoken() (versions []string) {
	asked := r.cfg.Profile.Versions
	if v := r.cfg.Selection.Version; v != "" {
		asked = []string{v}
	}
	for i, in := range r.cases.all {
		v := in.Version
		named := slices.ContainsFunc(r.cfg.Selection.Only, func(glob string) bool { return strings.HasSuffix(glob, "@"+v) })
		if r.cases.selected[i] && (named || slices.Contains(asked, v)) && r.caps.Versions != nil && !slices.Contains(r.caps.Versions, v) {
			versions = append(versions, v)
		}
	}
	slices.Sort(versions)
	return slices.Compact(versions)
}

// compare returns how the run differs from its baseline, and the exit status for that.
func (r *recorder) compare(endedEarly bool) (delta *BaselineDelta, exit int) {
	b, today, cases := r.cfg.Baseline, time.Now(), r.result.Cases
	if r.result.AboutFeatures() {
		return r.compareFeatures(endedEarly)
	}
	update, compare := (*Baseline).Update, (*Baseline).Compare
	if r.cfg.For > 0 {
		update, compare = (*Baseline).UpdateDefects, (*Baseline).CompareDefects
	}
	if r.cfg.Accept && !endedEarly && !slices.ContainsFunc(cases, func(c CaseResult) bool { return c.BarsBaseline }) {
		b, today = update(b, "", cases), time.Time{}
	}
	delta = compare(b, cases, today, endedEarly)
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

func (r *recorder) compareFeatures(endedEarly bool) (delta *BaselineDelta, exit int) {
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
func (r *recorder) testedNothing() bool {
	n := r.counts
	undecided := n[Inconclusive] + n[Blocked]
	if n[Pass]+n[Info]+n[Lax]+n[Fail] == 0 {
		return undecided == 0 || n[NotRun] == 0 // a part may have only cases that the baseline lists as undecided
	}
	// A silence that is a confirmed defect can be excused like any other.
	return r.caps.Silent != "" && n[Inconclusive] > 0 && n[Fail] == 0
}

// quotes reports whether a defect quotes the output of the last failure already, so that the footer need not.
func (r *recorder) quotes(output []string) bool {
	return slices.ContainsFunc(r.result.Cases, func(c CaseResult) bool {
		return c.Verdict == Fail && (slices.Equal(c.Output, output) || c.Crash() != "" && c.Crash() == crash.KeyOf(r.health.LastCrash()))
	})
}
