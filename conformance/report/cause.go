package report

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
	for _, c := range causes {
		others := slices.DeleteFunc(slices.Clone(causes), func(o *cause) bool { return root(o) == c })
		if !slices.ContainsFunc(c.own, func(d Deviation) bool { return explanation(d, others) == nil }) {
			joined[c] = explanation(c.own[0], others)
		}
	}
	for _, c := range causes {
		if r := root(c); r != c {
			r.explained = append(r.explained, c.own...)
		}
	}
	return slices.DeleteFunc(causes, func(c *cause) bool { return joined[c] != nil })
}

// explanation returns the more basic cause that would show a finding too; nil if there is none.
func explanation(d Deviation, causes []*cause) *cause {
	s := d.Finding.Symptom
	if s.Crash != "" {
		return nil
	}
	find := func(explains func(Deviation) bool) *cause {
		for _, c := range causes {
			if slices.ContainsFunc(c.own, explains) {
				return c
			}
		}
		return nil
	}
	for name := range strings.Lines(s.ExplainedBy) {
		name = strings.TrimSuffix(name, "\n")
		if c := find(func(b Deviation) bool { return b.Finding.Cause == name || b.Finding.Base() == name }); c != nil {
			return c
		}
	}
	return find(func(b Deviation) bool {
		// What always happens in one version says nothing of another.
		sameVersion := b.Case.Version == d.Case.Version || b.Case.Version == "" || d.Case.Version == ""
		return b.Finding.Always && b.Finding.Kind == s.Kind && b.Finding.Subject == s.Subject && sameVersion
	})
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
