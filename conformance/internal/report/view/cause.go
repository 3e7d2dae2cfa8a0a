package view

import (
	"cmp"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
)

// symptom returns what the check found. A finding that names no symptom is known by its law alone.
func (d Deviation) symptom() conformance.Symptom {
	s := d.Finding.Symptom
	if s.Headline == "" {
		s.Headline, s.Cause = "Breaks the law: "+cmp.Or(d.Law.Title, d.Finding.Reason), d.Law.ID
	}
	s.Consequence = cmp.Or(s.Consequence, conformance.Misbehaves)
	return s
}

// A cause is the findings of one defect.
type cause struct {
	own       []Deviation // that name it
	explained []Deviation // that follow from it
}

// byCause groups findings by the rules of [conformance.Symptom].
func byCause(list []Deviation) (causes []*cause) {
	byName := map[string]*cause{}
	for _, d := range list {
		s := d.symptom()
		name := cmp.Or(s.Cause, s.Base())
		c := cmp.Or(byName[name], byName["headline "+s.Headline])
		if c == nil {
			c = &cause{}
			causes = append(causes, c)
		}
		c.own, byName[name], byName["headline "+s.Headline] = append(c.own, d), c, c
	}
	// A cause joins one other, never two: a finding that either of two faults would explain must not make them one.
	joined := map[*cause]*cause{}
	root := func(c *cause) *cause {
		for joined[c] != nil {
			c = joined[c]
		}
		return c
	}
	index := indexCauses(causes)
	for _, c := range causes {
		other := func(o *cause) bool { return root(o) != c }
		if !slices.ContainsFunc(c.own, func(d Deviation) bool { return index.explanation(d, other) == nil }) {
			joined[c] = index.explanation(c.own[0], other)
		}
	}
	for _, c := range causes {
		if r := root(c); r != c {
			r.explained = append(r.explained, c.own...)
		}
	}
	return slices.DeleteFunc(causes, func(c *cause) bool { return joined[c] != nil })
}

// A causeIndex finds the causes that may explain a finding, in their order.
type causeIndex struct {
	named  map[string][]*cause
	always map[fault][]versioned
}

type fault struct {
	kind    conformance.SymptomKind
	subject string
}

type versioned struct {
	cause   *cause
	version string
}

func indexCauses(causes []*cause) causeIndex {
	x := causeIndex{named: map[string][]*cause{}, always: map[fault][]versioned{}}
	for _, c := range causes {
		for _, d := range c.own {
			for _, name := range []string{d.Finding.Cause, d.Finding.Base()} {
				x.named[name] = appendNew(x.named[name], c)
			}
			if f := (fault{d.Finding.Kind, d.Finding.Subject}); d.Finding.Always {
				x.always[f] = appendNew(x.always[f], versioned{c, d.Case.Version})
			}
		}
	}
	return x
}

// appendNew appends v unless it is the last of the list already.
func appendNew[T comparable](list []T, v T) []T {
	if len(list) > 0 && list[len(list)-1] == v {
		return list
	}
	return append(list, v)
}

// explanation returns the first eligible cause that is more basic and would show a finding too; nil if there is none.
func (x causeIndex) explanation(d Deviation, eligible func(*cause) bool) *cause {
	s := d.Finding.Symptom
	if s.Crash != "" {
		return nil
	}
	for name := range strings.Lines(s.ExplainedBy) {
		named := x.named[strings.TrimSuffix(name, "\n")]
		if i := slices.IndexFunc(named, eligible); i >= 0 {
			return named[i]
		}
	}
	for _, b := range x.always[fault{s.Kind, s.Subject}] {
		// What always happens in one version says nothing of another.
		if (b.version == d.Case.Version || b.version == "" || d.Case.Version == "") && eligible(b.cause) {
			return b.cause
		}
	}
	return nil
}

// maxWhens is how many ways to show one fault a headline lists.
const maxWhens = 3

// withExample adds the values of a symptom to the headline of its defect.
func withExample(headline string, s conformance.Symptom) string {
	if s.Example == "" {
		return headline
	}
	if s.OnlyExample {
		headline = s.Base()
	}
	return headline + ": " + s.Example
}

// headline returns that of best, with the other ways in which the same was seen.
func (c *cause) headline(best conformance.Symptom) string {
	whens := []string{best.When}
	for _, d := range c.own {
		if s := d.symptom(); s.Base() == best.Base() && (s.Crash == "" || s.When != "") {
			whens = append(whens, s.When)
		}
	}
	slices.Sort(whens)
	whens = slices.Compact(whens)
	switch {
	case len(whens) == 1:
		return best.Headline
	case whens[0] == "":
		return best.Base()
	case strings.HasPrefix(best.When, "("):
		var items []string
		for _, when := range whens {
			items = append(items, strings.Split(strings.Trim(when, "()"), ", ")...)
		}
		slices.Sort(items)
		items = slices.Compact(items)
		if len(strings.Join(items, ", ")) > 60 {
			return best.Base()
		}
		return best.For("(" + strings.Join(items, ", ") + ")").Headline
	}
	// "for ACK" and "for NACK" make "for ACK or NACK".
	first, _, _ := strings.Cut(best.When, " ")
	for i := range whens[1:] {
		if strings.HasPrefix(whens[0], first+" ") {
			whens[i+1] = strings.TrimPrefix(whens[i+1], first+" ")
		}
	}
	if list := strings.Join(whens[:len(whens)-1], ", ") + " or " + whens[len(whens)-1]; len(list) <= 30*maxWhens {
		return best.For(list).Headline
	}
	if best.Conditional {
		return best.Headline // without a condition it would claim too much
	}
	return best.Base()
}

func caseName(id string) string {
	name, _, _ := strings.Cut(id, "@")
	return name
}
