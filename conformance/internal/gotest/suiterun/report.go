package suiterun

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"
	"testing"

	"github.com/dustin/go-humanize/english"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/gotest/defects"
	"github.com/assay/assay/conformance/internal/gotest/goadvice"
	"github.com/assay/assay/conformance/internal/gotest/known"
	"github.com/assay/assay/conformance/internal/gotest/second"
	"github.com/assay/assay/conformance/internal/gotest/testlog"
	"github.com/assay/assay/conformance/internal/report/plain"
	"github.com/assay/assay/conformance/internal/report/terminal"
	"github.com/assay/assay/conformance/internal/report/view"
	"github.com/assay/assay/conformance/internal/text/oneline"
	"github.com/assay/assay/conformance/result"
	"github.com/assay/assay/spec"
)

// A testLog has a result in the form in which a test prints it.
type testLog struct {
	matrix  *view.Matrix
	target  *view.Target
	defects []view.Defect
	told    map[string]string // the case that has given a reason, by that reason
}

// report prints each case in its subtest, and then the outcome.
func (r *run) report(out outcome, waiting subtests) {
	r.t.Helper()
	res := r.inTermsOfGo(out.Result)
	laws, err := spec.Load()
	if err != nil {
		testlog.Of(r.t).Fatal(err)
	}
	m := view.Options{Laws: laws, Dir: r.call.Artifacts()}.Page(res)
	log := &testLog{matrix: m, target: m.Targets[0], defects: m.Defects(m.Targets[0]), told: map[string]string{}}
	for _, c := range log.target.Cases {
		// The end of a run may block hundreds of cases, and is reported once.
		if c.Verdict != conformance.NotRun && (c.Verdict != conformance.Blocked || res.Footer.Stopped == "") {
			waiting.run(r.t, c.ID, func(t *testing.T) { log.subtest(t, c) })
		}
	}
	r.print(terminal.Opening(m, log.target, log.defects))
	r.judgeWholeRun(log.target, res)
	for _, d := range log.defects {
		if d.Verdict == conformance.Lax && !d.Known {
			r.announce("LAX  " + d.Headline + " (" + d.Shown.Case.ID + ")") // its subtest passes
		}
	}
	for _, remark := range r.remarks {
		for line := range strings.Lines(remark) {
			r.announce(oneline.Safe(r.secrets.Text(strings.TrimSuffix(line, "\n"))))
		}
	}
	if r.cfg.Accept {
		r.writeBaseline(out)
	} else if r.t.Failed() && out.Unfit == "" && res.Footer.Exit != conformance.ExitHeld {
		r.print(r.baselineAdvice(res))
	}
	r.writeArtifacts(m, res)
}

func (r *run) print(text string) { testlog.Print(r.t, text) }

// announce prints a line that is worth reading although the test passes, when go test would drop its log.
func (r *run) announce(line string) {
	if r.t.Failed() || testing.Verbose() {
		r.print(line)
	} else {
		testlog.Printf("%s: %s\n", r.t.Name(), line)
	}
}

// inTermsOfGo returns a result whose advice names Go fields, and whose commands are those of go test.
func (r *run) inTermsOfGo(original *conformance.Result) *conformance.Result {
	res, terms := *original, goadvice.Of(r.suite)
	res.Header.Command, res.Header.Name = second.Command(r.t.Name()), cmp.Or(r.cfg.Title, r.cfg.Profile.Title, r.call.Name())
	res.Header.Behaviour = terms.Notes(res.Header.Behaviour)
	res.Footer.Stopped, res.Footer.Silent, res.Footer.Caveat = terms.Text(res.Footer.Stopped), terms.Text(res.Footer.Silent), terms.Text(res.Footer.Caveat)
	if errors.Is(context.Cause(r.ctx), errTimeout) && res.Footer.Stopped != "" {
		res.Footer.Stopped = errTimeout.Error()
	}
	res.Cases = nil
	for _, c := range original.Cases {
		c = terms.Result(c)
		c.Command = second.Command(r.t.Name() + "/" + c.ID)
		// go test renames the subtests of a test's second call.
		if strings.Contains(c.ID, result.ProcessGroup) || r.call.Name() != r.t.Name() {
			c.Command = res.Header.Command
		}
		res.Cases = append(res.Cases, c)
	}
	return &res
}

// subtest reports one case. A defect is printed by the case that shows it best.
func (l *testLog) subtest(t *testing.T, c view.Case) {
	say := func(text string) { testlog.Print(t, text) }
	difference := l.target.Difference(c.ID)
	isNew := l.target.Baseline == nil || slices.Contains(l.target.Baseline.New, c.ID)
	if !isNew && difference != "" {
		say("baseline: this case" + cmp.Or(l.target.ChangeNote(c.ID), ": "+difference))
	}
	switch {
	case c.Excuse != nil:
		say("known: " + c.Excuse.Reason)
	case c.Verdict == conformance.Fail || c.Verdict == conformance.Lax:
		say(l.defectsOf(c))
	case c.Verdict != conformance.Pass:
		say(string(c.Verdict) + ": " + l.reasonOf(c))
	}
	switch {
	case c.Excuse == nil && c.Verdict.Deviation() && c.Verdict != conformance.Lax, difference != "" && c.Verdict != conformance.Lax:
		t.Fail()
	case c.Verdict == conformance.Unsupported:
		t.SkipNow()
	}
}

// defectsOf returns the defects that a case shows best, or else a line that names the case which does.
func (l *testLog) defectsOf(c view.Case) string {
	var own, others []string
	for _, d := range l.defects {
		if d.Shown.Case.ID == c.ID {
			own = append(own, terminal.Defect(l.matrix, l.target, d))
		} else if slices.Contains(d.Cases, c.ID) {
			others = append(others, "see "+d.Shown.Case.ID+": "+plain.Short(d.Headline, 60)+"\n")
		}
	}
	if own == nil && others == nil {
		return c.Reason
	}
	return strings.Join(slices.Concat(own, others), "")
}

// reasonOf returns why a case is undecided. A reason that fails many cases is spelled out once.
func (l *testLog) reasonOf(c view.Case) string {
	if !c.Verdict.Deviation() {
		return c.Reason
	}
	if first := l.told[c.Reason]; first != "" {
		return "see " + first
	}
	l.told[c.Reason] = c.ID
	return c.Reason + "\n" + terminal.Output(c.Output) + c.Command
}

// judgeWholeRun fails the test for what belongs to no subtest.
func (r *run) judgeWholeRun(target *view.Target, res *conformance.Result) {
	f := res.Footer
	if f.Stopped != "" {
		testlog.Fail(r.t, "The run ended early: "+target.Stopped+"\n"+terminal.Output(target.Output))
	}
	if f.Baseline != nil {
		for _, id := range f.Baseline.Fixed {
			if find(res.Cases, id) == nil {
				testlog.Fail(r.t, "baseline: "+oneline.Safe(id)+" is no case of this suite: remove its entry")
			}
		}
	}
	// Whoever has picked only cases that do not apply with -run sees them skipped.
	skipped := filtersSubtests() && f.Counts[conformance.Unsupported]+f.Counts[conformance.NotRun] == f.Total
	if f.Exit == conformance.ExitInconclusive && !r.t.Failed() && !skipped {
		testlog.Fail(r.t, "The run has tested too little to pass: "+view.Sum(target.Counts)+".")
	}
}

func (r *run) baselineAdvice(res *conformance.Result) string {
	command := second.Command(r.t.Name())
	if res.Footer.Exit == conformance.ExitBaseline {
		return "To bring the baseline up to date: " + defects.WriteVariable + "=1 " + command
	}
	return defects.Advice(command)
}

func (r *run) writeBaseline(out outcome) {
	file := known.Shown(r.cfg.Baseline)
	if out.Unfit != "" {
		testlog.Fail(r.t, file+" is not written: "+oneline.Safe(goadvice.Of(r.suite).Text(out.Unfit)))
		return
	}
	written, err := known.Update(r.cfg.Baseline, func(b *conformance.Baseline) *conformance.Baseline { return b.Update(r.call.Name(), out.Cases) })
	if err != nil {
		testlog.Fail(r.t, err.Error())
		return
	}
	r.announce("Wrote " + file + ": it excuses " + english.Plural(len(written.Entries), "case", "") + ".")
}
