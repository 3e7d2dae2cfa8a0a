package conformance

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"github.com/assay/assay/conformance/internal/casecontext"
	"github.com/assay/assay/conformance/internal/confirm"
	"github.com/assay/assay/spec"
)

// prepareLast calls [Case.Before]. A replay has its steps, and needs nothing of the young target. It returns the cases that are still
// to be judged.
func (r *run) prepareLast(ctx context.Context, last []Instance) []Instance {
	for i, in := range last {
		if in.Case.Before == nil || r.cfg.Steps != nil {
			continue
		}
		c := *in.Case
		c.Run = c.Before
		res, fault := r.attempt(ctx, attempt{in: Instance{&c, in.Version}, number: 1})
		switch {
		case fault != nil:
		case r.cfg.Revive == nil && r.killer(ctx, in, &res):
			r.record(res) // no other case will get to show that crash
			return slices.Delete(last, i, i+1)
		default:
			r.health.Check(ctx) // or the first cases would be suspected of a crash
		}
	}
	return last
}

// endCampaign judges the cases that come last, unless an interrupt or a crash has ended the campaign.
func (r *run) endCampaign(ctx context.Context, last []Instance) {
	if r.health.Going(ctx) {
		r.judgeLast(ctx, last)
		return
	}
	for _, in := range last {
		r.record(blank(in, NotRun, "the campaign ended first"))
	}
}

// judgeLast records the results of the cases that come last. They mostly wait, so they are tried side by side. One that does not pass
// there runs alone, and then knows what those before it have found.
func (r *run) judgeLast(ctx context.Context, last []Instance) {
	var final []Instance
	var jobs []job
	for _, in := range last {
		if in.Case.Final {
			final = append(final, in)
		} else {
			jobs = append(jobs, job{in: in, optional: true})
		}
	}
	last = slices.DeleteFunc(last, func(in Instance) bool { return in.Case.Final })
	if len(last) > 1 && !r.oneByOne() {
		r.earlier = r.foundBefore(last)
		unpassed := r.judgeTogether(ctx, jobs)
		last = slices.DeleteFunc(last, func(in Instance) bool { return !slices.Contains(unpassed, in) })
	}
	last = append(last, final...)
	for i, in := range last {
		toCome := last[i:]
		if !r.isListed(in) {
			toCome = toCome[:1] // it must not report as new what the baseline lists for a later case
		}
		r.earlier = r.foundBefore(toCome)
		res, final := r.first(ctx, job{in: in})
		if !final && confirm.Suspicious(res) {
			c := *in.Case
			c.steps = res.ReplaySteps
			res = r.settle(ctx, Instance{&c, in.Version}, res)
		}
		r.record(r.explained(ctx, res))
	}
}

func (e *environment) isListed(in Instance) bool {
	return e.cfg.Baseline != nil && slices.ContainsFunc(e.cfg.Baseline.Entries, func(entry BaselineEntry) bool {
		return entry.Case == in.ID() || entry.Case == spec.Display(in.ID())
	})
}

// foundBefore includes the baseline, since a shard has seen only some of the cases. What it lists for those that are still to come
// has to be found again.
func (r *run) foundBefore(toCome []Instance) (e casecontext.Earlier) {
	apart := func(id string) bool {
		name, _, _ := strings.Cut(id, "@")
		return slices.ContainsFunc(r.suite.Cases, func(c Case) bool { return c.Apart && (c.ID == name || spec.Display(c.ID) == name) })
	}
	for _, c := range r.result.Cases {
		if !c.Verdict.Deviation() || apart(c.ID) {
			continue
		}
		e.Cases = append(e.Cases, c.ID)
		for _, f := range c.Findings {
			if f.Verdict.Deviation() {
				e.Laws, e.Headlines = append(e.Laws, f.Law, cmp.Or(f.Checked, f.Law)), append(e.Headlines, f.Base())
			}
		}
	}
	if b := r.cfg.Baseline; b != nil {
		for _, entry := range b.Entries {
			named := func(id string) bool { return id == entry.Case || spec.Display(id) == entry.Case }
			ran := slices.ContainsFunc(r.result.Cases, func(c CaseResult) bool { return c.Verdict != NotRun && named(c.ID) })
			if !ran && !apart(entry.Case) && !slices.ContainsFunc(toCome, func(in Instance) bool { return named(in.ID()) }) {
				e.Cases, e.Laws = append(e.Cases, entry.Case), append(e.Laws, entry.ListedLaws()...)
			}
		}
	}
	return e
}
