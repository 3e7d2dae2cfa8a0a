package vary

import (
	"context"
	"maps"
	"slices"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/defect/triage"
	"github.com/assay/assay/conformance/internal/runner/confirm"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
)

// controlled returns o with only the findings that are new, and that its case does not have as it is written. A plain run reports those.
func (s *search) controlled(ctx context.Context, o outcome) outcome {
	o.found = slices.DeleteFunc(o.found, func(f conformance.Finding) bool { return s.known(o, f) || s.shared.TooLateFor(f) })
	if len(o.found) == 0 {
		return o
	}
	if instance := s.instance(o.input); unlisted(instance) {
		listed := o.input
		listed.Version = slices.Max(instance.Case.Versions)
		other := s.play(ctx, listed)
		if slices.ContainsFunc(other.found, sameAs(o.found[0])) {
			return s.controlled(ctx, other)
		}
		// What a monitor finds may follow from the case being invalid in that version, which is no condition of the defect.
		if !o.found[0].Monitored {
			o.Needs = triage.Compare(triage.Fails, other.showing(o.found[0]), triage.Need{When: "the version is " + instance.Version, Family: "version " + instance.Version})
		}
		return o
	}
	plain := s.play(ctx, input{Case: o.Case, Version: o.input.Version})
	o.found = slices.DeleteFunc(o.found, func(f conformance.Finding) bool {
		return !plain.Verdict.Decided() || slices.ContainsFunc(plain.found, sameAs(f))
	})
	if len(o.found) == 0 && ctx.Err() == nil {
		s.retire(o.ID)
	}
	return o
}

func sameAs(f conformance.Finding) func(conformance.Finding) bool {
	return func(g conformance.Finding) bool {
		return g.Law == f.Law && g.Verdict == f.Verdict && g.Reason == f.Reason
	}
}

// pursue finds out which choices the failure of an outcome needs, and reports it under a headline that names them.
func (s *search) pursue(o outcome) (reported bool) {
	i := slices.IndexFunc(o.found, func(f conformance.Finding) bool { return !s.known(o, f) })
	if i < 0 || s.t.Context().Err() != nil {
		return false
	}
	first := o.found[i]
	release := s.triggers.Claim(triage.KindOf(first), o.input, "")
	if release == nil {
		return false
	}
	failure := triage.Failure[input, choice, outcome]{
		Input: o.input, Play: s.playFor(first), Shrink: s.shrink, Plays: 2, AtOnce: min(s.AtOnce, s.t.Parallel()),
		Budget: time.Until(s.shared.ShrinkUntil(first, 2*s.t.Timing().Case)),
	}
	found := failure.Triage()
	least := failure.Evidence
	explained := found.Shows == triage.Always && len(found.Needs) == len(least.Choices) && (len(found.Needs) > 0 || unlisted(s.instance(o.input)))
	release(found.Needs, explained)
	if !explained {
		s.retire(o.ID) // what it finds comes and goes
		return found.Shows != triage.Always && s.reportUnsteady(o, first)
	}
	least.Needs = slices.Concat(found.Conditions, least.Needs)
	if found.Unfinished {
		least.Needs = triage.Unnamed(least.Needs)
	}
	finding := least.found[slices.IndexFunc(least.found, sameAs(first))]
	if s.OfCase != nil {
		least.Needs = append(least.Needs, s.OfCase(s.t, finding, least.Choices)...)
	}
	named := s.conditioned(finding, least.Needs)
	if s.t.Reported(named.Law, named.Reason) || s.sample && triage.FoundEarlier(s.t, finding, triage.Needs(least.Needs)) {
		return false
	}
	s.report(least, finding)
	return true
}

// reportUnsteady reports a finding that has not come in every repeat, unless a delay could explain it.
func (s *search) reportUnsteady(o outcome, f conformance.Finding) (reported bool) {
	o.Needs = triage.Select(nil, []triage.Need{{Family: "chance"}})
	if named := s.conditioned(f, o.Needs); s.t.Reported(named.Law, named.Reason) || s.sample && triage.FoundEarlier(s.t, f, nil) {
		return false
	}
	if ctx := s.t.Context(); !confirm.IsOfContent(f.Symptom) && !casecontext.PaceOf(ctx).Lost(ctx, o.CaseResult) {
		return false
	}
	f.Timed = false // no repeat may put it down to a pause
	s.report(o, f)
	return true
}

// known reports whether pursuing a finding would show nothing new.
func (s *search) known(o outcome, f conformance.Finding) bool {
	if s.sample {
		return slices.Contains(s.shared.Earlier.Cases, o.ID) || s.shared.Earlier.Breaks(f.Law) || slices.Contains(s.shared.Earlier.Headlines, f.Base())
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.retired[o.ID] || s.triggers.Explains(triage.KindOf(f), o.input, "")
}

func (s *search) retire(id string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.retired[id] = true
}

// postpone has the next round begin with failures for which this one has no room.
func (s *search) postpone(failed []outcome) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, o := range failed {
		s.waiting = append(s.waiting, input{Case: o.Case, Version: o.input.Version, Choices: o.Choices})
	}
}

// playFor returns the way to play an input for one finding.
func (s *search) playFor(f conformance.Finding) func(input, bool) (triage.Outcome, outcome) {
	return func(in input, _ bool) (triage.Outcome, outcome) {
		if s.shared.TooLateFor(f) {
			return triage.Undecided, outcome{}
		}
		ctx, cancel := context.WithCancel(s.t.Context())
		defer cancel()
		if !s.shared.Until.IsZero() && s.shared.Listed(f) {
			defer time.AfterFunc(time.Until(s.shared.End), cancel).Stop()
		}
		o := s.play(ctx, in)
		return o.showing(f), o
	}
}

// showing says whether a play has shown a finding.
func (o outcome) showing(f conformance.Finding) triage.Outcome {
	switch {
	case slices.ContainsFunc(o.found, sameAs(f)):
		return triage.Fails
	case o.Verdict.Decided():
		return triage.Passes
	}
	return triage.Undecided
}

func (in input) with(dimension, value string) input {
	in.Choices = maps.Clone(in.Choices)
	in.Choices[dimension] = Text(value)
	if value == "" {
		delete(in.Choices, dimension)
	}
	return in
}

// A choice is the feature of having a value in a dimension.
type choice struct {
	Dimension
	needs []triage.Need // what a failure needs of that value
}

func (c choice) Needs() []triage.Need { return c.needs }

func (c choice) Without(in input) (input, bool) {
	if in.Choices[c.Name] == "" {
		return in, false
	}
	return in.with(c.Name, ""), true
}

func (s *search) shrink(shrinker *triage.Shrinker[input]) (needed []choice) {
	for _, d := range s.Dimensions {
		needed = append(needed, triage.Remove(shrinker, choice{Dimension: d})...)
	}
	for i, c := range needed {
		from := shrinker.Least
		least, needs := c.Reduce(string(from.Choices[c.Name]), func(value string) bool { return shrinker.Keep(from.with(c.Name, value)) })
		shrinker.Least, needed[i].needs = from.with(c.Name, least), needs
	}
	return needed
}
