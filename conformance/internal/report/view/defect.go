package view

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/report/plain"
	"github.com/assay/assay/conformance/internal/report/speclink"
	"github.com/assay/assay/conformance/internal/report/wireview"
	"github.com/assay/assay/spec"
)

// A Defect is the findings of one target that appear to have one cause, shown by the simplest of them. Its headline, evidence and
// script are all of that one finding.
type Defect struct {
	Headline    string              `json:"headline"` // what the target did
	Verdict     conformance.Verdict `json:"verdict"`
	Consequence string              `json:"consequence"`
	Versions    []string            `json:"versions,omitempty"`
	Law         string              `json:"law"`
	Source      string              `json:"source,omitempty"`
	Link        string              `json:"link,omitempty"` // to the section of the specification
	Rule        string              `json:"rule"`
	Expected    string              `json:"expected,omitempty"`
	Seen        string              `json:"seen,omitempty"`
	Exchange    []wireview.Step     `json:"exchange,omitempty"`
	Command     string              `json:"command,omitempty"` // shows it again
	Laws        []string            `json:"laws"`
	Cases       []string            `json:"cases"`
	Blocks      []string            `json:"blocks,omitempty"` // cases that could not run because of it
	Known       bool                `json:"known"`            // the baseline excuses all of its cases

	Symptom      conformance.SymptomKind `json:"symptom,omitempty"`
	InvalidInput bool                    `json:"invalid_input,omitempty"` // a peer that follows the specification never meets it
	Rare         bool                    `json:"rare,omitempty"`          // it needs valid input that real peers hardly ever send
	Effect       string                  `json:"effect,omitempty"`        // what users get
	Occurred     string                  `json:"occurred,omitempty"`      // in a watch: how often, and when and with which client first
	Basis        spec.Basis              `json:"basis,omitempty"`         // of Law
	Exception    string                  `json:"exception,omitempty"`     // that the library raised
	Share        string                  `json:"share,omitempty"`         // of the schedules of a sweep that show it
	Output       []string                `json:"output,omitempty"`        // the last lines of the process that crashed

	// Repro is the path, from the folder of the report, of a Python script that shows the defect. NoRepro says why there is none.
	Repro   string `json:"repro,omitempty"`
	NoRepro string `json:"no_repro,omitempty"`
	// Scenario is the path of the same as a scenario, if one can express it.
	Scenario string `json:"scenario,omitempty"`

	Shown    Deviation `json:"-"` // the finding that stands for the defect
	name     string    // the headline without its example, which may differ between runs
	Python   string    `json:"-"` // the text of Repro
	scenario string
}

// Defects returns a target's defects: new before known, fail before lax, what hurts a correct peer before what needs invalid input,
// common input before rare, then by consequence.
func (m *Matrix) Defects(t *Target) []Defect {
	defects := []Defect{}
	others := relatedCases(t)
	for _, group := range byCause(append(m.Deviations(t, conformance.Fail), m.Deviations(t, conformance.Lax)...)) {
		defects = append(defects, m.defect(t, group, others))
	}
	slices.SortStableFunc(defects, func(a, b Defect) int {
		return cmp.Or(falseFirst(a.Known, b.Known), cmp.Compare(a.Verdict, b.Verdict), falseFirst(a.harmless(), b.harmless()),
			falseFirst(a.Rare, b.Rare),
			severity(conformance.Consequence(a.Consequence))-severity(conformance.Consequence(b.Consequence)),
			falseFirst(a.Symptom != conformance.SymptomMissing, b.Symptom != conformance.SymptomMissing), len(b.Cases)-len(a.Cases))
	})
	m.addScripts(t, defects)
	return defects
}

// harmless reports whether only a peer that sends invalid input suffers. A crash hurts everybody.
func (d Defect) harmless() bool {
	return d.InvalidInput && d.Consequence != string(conformance.Crashes)
}

func severity(c conformance.Consequence) int {
	order := []conformance.Consequence{conformance.Crashes, conformance.LosesData, conformance.RefusesValid, conformance.Misbehaves, conformance.ToleratesInvalid}
	return slices.Index(order, c)
}

// LawLine names the law and what it rests on.
func (d Defect) LawLine() string {
	if d.Basis.Describe() == "" {
		return d.Law
	}
	return d.Law + ", " + d.Basis.Describe()
}

func falseFirst(a, b bool) int {
	switch {
	case a == b:
		return 0
	case a:
		return 1
	}
	return -1
}

// related holds the cases that a defect may mention besides its own, so that not each defect looks through all.
type related struct {
	blocked map[string][]int // positions among the target's cases, by the name of the case that blocks them
	swept   []Case
}

func relatedCases(t *Target) related {
	r := related{blocked: map[string][]int{}}
	for i, c := range t.Cases {
		if by, _ := c.Blocker(); c.Verdict == conformance.Blocked {
			r.blocked[by] = append(r.blocked[by], i)
		}
		if len(c.Sweeps) > 0 {
			r.swept = append(r.swept, c)
		}
	}
	return r
}

func (m *Matrix) defect(t *Target, c *cause, others related) Defect {
	group := slices.Concat(c.own, c.explained)
	best := c.representative()
	s := best.symptom()
	law, rule := c.rule(best)
	f := best.Finding
	steps, abbreviated := exchange(best)
	d := Defect{
		name: c.headline(s), Verdict: f.Verdict, Consequence: string(s.Consequence), Symptom: s.Kind, InvalidInput: s.InvalidInput,
		Law: law.ID, Basis: law.Basis, Rule: rule, Expected: abbreviated.Text(f.Expected), Seen: abbreviated.Text(f.Seen),
		Source: law.Source, Link: speclink.For(law.Source, best.Case.Version), Exchange: steps,
		Command: cmp.Or(m.Published(best.Case)), Known: !slices.ContainsFunc(group, func(d Deviation) bool { return d.Case.Excuse == nil }),
	}
	d.Headline = withExample(d.name, s)
	names := map[string]bool{}
	for _, one := range group {
		names[caseName(one.Case.ID)] = true
		d.Cases, d.Laws = append(d.Cases, one.Case.ID), append(d.Laws, one.Finding.Law)
		if one.Case.Version != "" {
			d.Versions = append(d.Versions, one.Case.Version)
		}
	}
	for _, list := range []*[]string{&d.Cases, &d.Laws, &d.Versions} {
		slices.Sort(*list)
		*list = slices.Compact(*list)
	}
	var blocked []int
	for name := range names {
		blocked = append(blocked, others.blocked[name]...)
	}
	slices.Sort(blocked)
	for _, i := range blocked {
		d.Blocks = append(d.Blocks, t.Cases[i].ID)
	}
	d.Shown, d.Exception, d.Effect, d.Occurred = best, plain.Short(f.Exception, 300), plain.Short(f.Effect, 300), plain.Short(f.Occurred, 300)
	d.Rare = s.Rare && s.Consequence != conformance.Crashes && !slices.ContainsFunc(c.own, func(d Deviation) bool { return !d.Finding.Rare })
	d.Share, d.Output = sweepShare(others.swept, c.own, d.Symptom), best.Case.Output
	isCrash := func(g conformance.Finding) bool { return g.Consequence == conformance.Crashes }
	if !isCrash(f) && slices.ContainsFunc(best.Case.Findings, isCrash) {
		d.Output = nil // it is that of the crash
	}
	return d
}

// Scope says where a defect shows: "1.1, 1.2; 4 cases; blocks 2".
func (d Defect) Scope() string {
	s := plain.Count(len(d.Cases), "case")
	if d.Versions != nil {
		s = strings.Join(d.Versions, ", ") + "; " + s
	}
	if d.Share != "" {
		s += "; " + d.Share
	}
	if d.Blocks != nil {
		s += fmt.Sprintf("; blocks %d", len(d.Blocks))
	}
	if d.Known {
		s += "; in the baseline"
	}
	return s
}
