package conformance

import (
	"context"
	"fmt"
	"slices"

	"github.com/dustin/go-humanize/english"

	"github.com/assay/assay/conformance/internal/defect/evidence"
	"github.com/assay/assay/conformance/internal/process/crash"
	"github.com/assay/assay/conformance/internal/runner/liveness"
	"github.com/assay/assay/conformance/result"
)

// A crash or a hang is a defect whether or not a case can be blamed. One that no case reports gets a result of its own, SUITE/process/NAME.

// unblamed returns those results, given the ones that cases have.
func (s *supervisor) unblamed(cases []CaseResult) (own []CaseResult) {
	if s.crashLaw() == "" {
		return nil
	}
	s.health.Crashes.Collect(s.health.Suspects.IDs())
	defects := s.health.Defects()
	// A result that says when the target stops serving is the better account of a hang.
	if hang := s.health.Hang(); hang != nil && defects == nil && !slices.ContainsFunc(cases, reportsDeathWithoutCrash) {
		defects = append(defects, *hang)
	}
	for _, d := range defects {
		output := s.keptOutput()
		if d.Crash != nil {
			output = s.crashOutput(d.Crash)
		}
		f := s.deathFinding(d.Symptom, d.Seen)
		if d.Expected != "" {
			f.Reason, f.Expected = "what has worked at the start of the run works at its end", d.Expected
		}
		if d.Suspects != nil {
			addDoubt(&f, liveness.UnknownTrigger(d.Suspects))
		}
		own = append(own, s.ofProcess(d.Name, CaseResult{Findings: []Finding{f}, Output: output}))
	}
	for _, c := range s.unreportedCrashes(slices.Concat(cases, own)) {
		f := s.deathFinding(c.Symptom(), fmt.Sprintf("the process crashed %s (%s)", english.Plural(len(c.At), "time", ""), c.Status))
		addDoubt(&f, liveness.UnknownTrigger(c.Suspects))
		own = append(own, s.ofProcess(c.Key, CaseResult{Findings: []Finding{f}, Output: s.crashOutput(c.Report)}))
	}
	return own
}

func reportsDeathWithoutCrash(c CaseResult) bool {
	return c.Verdict == Fail && slices.ContainsFunc(c.Findings, func(f Finding) bool { return f.Check == crash.Check && f.Crash == "" })
}

func (s *supervisor) unreportedCrashes(cases []CaseResult) []crash.Seen {
	return slices.DeleteFunc(s.health.Crashes.All(), func(seen crash.Seen) bool {
		key := s.masker.Text(seen.Key)
		return slices.ContainsFunc(cases, func(c CaseResult) bool { return c.Crash() == key })
	})
}

// unblamedSuspects waits for the target to die late of the cases so far, and returns the suspects of the deaths without a crash that no
// result reports.
func (s *supervisor) unblamedSuspects(ctx context.Context) (ids []string) {
	ids = s.health.Unblamed()
	if d := s.check(ctx, "", s.health.Suspects.Settled()); d != nil && d.Details.(death).report == nil {
		ids = append(d.Details.(death).others, ids...)
		s.health.Blamed.Store(false) // an earlier death does not explain this one
	}
	return ids
}

// unblamed returns a result for each crash of a testee or an adapter that none of the cases reports.
func (p *player) unblamed(cases []CaseResult) (own []CaseResult) {
	reported := map[string]bool{}
	for _, seen := range p.testeeCrashes {
		// A campaign does not record a round whose findings it has already.
		i := slices.IndexFunc(cases, func(c CaseResult) bool { return c.ID == seen.ID })
		if i < 0 || cases[i].Verdict == Fail || isLeftUnconfirmed(cases[i]) {
			reported[seen.Findings[0].Crash] = true
		}
	}
	for _, seen := range p.testeeCrashes {
		if key := seen.Findings[0].Crash; !reported[key] {
			reported[key] = true
			own = append(own, p.ofProcess(key, seen))
		}
	}
	return own
}

func (e *environment) processID(name string) string {
	return result.ProcessID(e.suite.Name, e.masker.Text(name))
}

// ofProcess completes a result with one finding that belongs to no case of the suite.
func (e *environment) ofProcess(name string, res CaseResult) CaseResult {
	res.Type, res.ID, res.Title = "case", e.processID(name), "the process keeps running"
	res.Verdict, res.Reason, res.Laws = Fail, res.Findings[0].Reason, []string{res.Findings[0].Law}
	res.OfRun, res.Intermittent = true, true
	return evidence.Masked(res, e.masker)
}
