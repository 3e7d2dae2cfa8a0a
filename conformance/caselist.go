package conformance

import (
	"slices"

	"github.com/assay/assay/conformance/internal/defect/evidence"
	"github.com/assay/assay/conformance/internal/runner/caseglob"
	"github.com/assay/assay/conformance/internal/runner/plan"
	"github.com/assay/assay/conformance/internal/runner/schedule"
)

// A caseList is every instance of a suite, and which of them a run has selected. Plan and schedule know an instance by its index.
type caseList struct {
	all      []Instance
	selected []bool
	chosen   int // how many are selected
}

func selectCases(suite *Suite, cfg Config) (list caseList, err error) {
	selection := cfg.Selection
	if cfg.For > 0 {
		selection.ShardIndex, selection.ShardCount = 0, 0 // a campaign shards its rounds
	}
	list.all = Instances(suite.Cases)
	list.selected, err = selection.Select(list.all)
	for _, yes := range list.selected {
		if yes {
			list.chosen++
		}
	}
	return list, err
}

// flagsOf returns an instance as the plan sees it.
func flagsOf(in Instance) plan.Case {
	c := in.Case
	return plan.Case{
		Name: c.ID, Version: in.Version,
		Alone: c.Alone, Idles: c.Idles, Explores: c.Explores, Long: c.Long, Last: c.Last, Final: c.Final, Endless: c.Endless, Opens: c.Opens,
		Lasts: c.Lasts > 0, HasBefore: c.Before != nil, NeedsReference: c.Needs.Reference,
	}
}

// planCases returns all instances for the plan, with what the probe has found.
func (e *environment) planCases() (cases []plan.Case) {
	for i, in := range e.cases.all {
		c := flagsOf(in)
		c.Selected = e.cases.selected[i]
		_, c.Unmet = e.withoutPlay(in)
		c.SideBySide = slices.ContainsFunc(e.caps.SideBySide, func(glob string) bool { return caseglob.Match(glob, in.ID()) })
		cases = append(cases, c)
	}
	return cases
}

// withoutPlay returns the result of an instance that the target cannot meet, or that is settled.
func (e *environment) withoutPlay(in Instance) (res CaseResult, has bool) {
	if res, unmet := e.unmet(in); unmet {
		return evidence.Masked(res, e.masker), true
	}
	return e.settled(in)
}

func (e *environment) settled(in Instance) (res CaseResult, has bool) {
	if i := slices.IndexFunc(e.cfg.Settled, func(c CaseResult) bool { return c.ID == in.ID() }); i >= 0 {
		return e.cfg.Settled[i], true
	}
	return CaseResult{}, false
}

func (e *environment) planOptions() plan.Options {
	return plan.Options{
		Reference: e.cfg.Target.Reference(), Named: len(e.cfg.Selection.Only) > 0, Campaign: e.cfg.For > 0, Limited: e.cfg.TimeLimit > 0,
		Replay: e.cfg.Steps != nil, OneByOne: e.cfg.Parallel == 1 || e.cases.chosen == 1, VersionsTogether: e.suite.Parallel > 0,
	}
}

// scheduleCases returns instances as the schedule sees them.
func (e *environment) scheduleCases(instances ...Instance) (cases []schedule.Case) {
	for _, in := range instances {
		cases = append(cases, schedule.Case{Blank: blank(in, "", ""), Options: in.Case.Needs.Options, Listed: e.isListed(in.ID())})
	}
	return cases
}

func (e *environment) scheduleRules() schedule.Rules {
	resting := e.cfg.Parallel // the open connections of many more would slow a target down
	if e.suite.Clients {
		resting /= 2 // a resting case still holds a process
	}
	return schedule.Rules{
		Parallel: e.cfg.Parallel, Resting: resting, Blames: e.suite.Death != "", DiesLate: e.health.Suspects.Settling > 0,
		Restartable: e.cfg.Revive != nil, OnlyCase: e.cases.chosen == 1, Campaign: e.cfg.For > 0, Accept: e.cfg.Accept,
		Contradicts: e.cfg.Baseline.Contradicts, Explainable: explainable,
	}
}

func (e *environment) isListed(id string) bool {
	return e.cfg.Baseline != nil && slices.ContainsFunc(e.cfg.Baseline.Entries, func(entry BaselineEntry) bool { return entry.Case == id })
}

func blank(in Instance, v Verdict, reason string) CaseResult {
	return CaseResult{
		Type: "case", ID: in.ID(), Title: in.Case.Title, Verdict: v, Laws: in.Case.Laws, Version: in.Version, Reason: reason,
		Feature: in.Case.Feature,
	}
}
