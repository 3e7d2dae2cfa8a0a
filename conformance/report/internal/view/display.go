package view

import (
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/spec"
)

// ForPeople joins results for a form that people read, with the ids of [spec.Display]. What a target has said stays as it is.
func (o Options) ForPeople(results ...*conformance.Result) *Matrix {
	m := o.joinLaws(results...)
	m.displayed = map[string]spec.Law{}
	for _, r := range m.Rows {
		display(&r.ID, &r.Law.ID, &r.Law.Statement, &r.Law.Source, &r.Law.Check, &r.Law.Notes)
		r.Group = LawGroup(r.ID)
		if r.Known {
			m.displayed[r.ID] = r.Law
		}
	}
	for _, t := range m.Targets {
		t.display()
	}
	return m
}

// Page is ForPeople for the forms that show features.
func (o Options) Page(results ...*conformance.Result) *Matrix {
	return o.joinForPage(o.ForPeople, results)
}

func (t *Target) display() {
	display(&t.Stopped)
	for i := range t.Cases {
		t.Cases[i].display()
	}
	if b := t.Baseline; b != nil {
		displayAll(b.New, b.Changed, b.Fixed, b.Expired, b.OutOfTime)
		for i := range b.Listed {
			display(&b.Listed[i].Case)
		}
		for i := range b.Excused {
			display(&b.Excused[i].Case, &b.Excused[i].Link)
		}
	}
}

func (c *Case) display() {
	// Other words of a command may be paths that look like ids.
	id, _, _ := strings.Cut(c.ID, "@")
	c.Command = strings.ReplaceAll(c.Command, id, spec.Display(id))
	display(&c.ID, &c.Reason, &c.BlockedBy)
	c.Group = caseGroup(c.ID)
	displayAll(c.Laws)
	for i := range c.Findings {
		display(&c.Findings[i].Law)
	}
	if c.Excuse != nil {
		excuse := *c.Excuse
		display(&excuse.Case, &excuse.Link)
		c.Excuse = &excuse
	}
}

func display(texts ...*string) {
	for _, text := range texts {
		*text = spec.Display(*text)
	}
}

func displayAll(lists ...[]string) {
	for _, list := range lists {
		for i := range list {
			display(&list[i])
		}
	}
}
