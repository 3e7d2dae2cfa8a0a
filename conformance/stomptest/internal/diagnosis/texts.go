package diagnosis

import (
	"cmp"
	"slices"
	"strings"

	"github.com/assay/assay/conformance/internal/defect/shrink"
	"github.com/assay/assay/conformance/internal/defect/triage"
	"github.com/assay/assay/conformance/internal/search/words"
	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/cases/grammar"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
)

// A textPlace is where the steps of a scenario have texts that an experiment may change.
type textPlace struct {
	grammar.Part
	subject string // of a difference in it
	plain   string
	each    func(change func(string) string) func(*scenario.Step)
}

var bodies = textPlace{grammar.BodyText, monitor.Bodies, "hello", func(change func(string) string) func(*scenario.Step) {
	return func(st *scenario.Step) {
		if st.Frame.Command == "SEND" {
			changeBody(st, change(st.Frame.Body.String()))
		}
	}
}}

func (m *minimiser) headerNames() textPlace {
	return textPlace{grammar.HeaderName, monitor.HeaderNames, "name", func(change func(string) string) func(*scenario.Step) {
		return m.eachHeader(func(h wire.Header) wire.Header {
			if !slices.Contains(ownHeaders, h.Name) {
				h.Name = change(h.Name)
			}
			return h
		})
	}}
}

func (m *minimiser) headerValues() textPlace {
	return textPlace{grammar.HeaderValue, monitor.HeaderValues, "value", func(change func(string) string) func(*scenario.Step) {
		return m.eachHeader(func(h wire.Header) wire.Header {
			if h.Name == "receipt" || !slices.Contains(ownHeaders, h.Name) {
				h.Value = change(h.Value)
			}
			return h
		})
	}}
}

// in returns the different texts of a scenario.
func (p textPlace) in(sc *scenario.Scenario) (texts []string) {
	changed(sc, p.each(func(text string) string {
		if !slices.Contains(texts, text) {
			texts = append(texts, text)
		}
		return text
	}))
	return texts
}

func exchanging(text, other string) func(string) string {
	return func(s string) string {
		if s == text {
			return other
		}
		return s
	}
}

// rewrite makes a scenario with other texts the least one, if the anomaly stays.
func (m *minimiser) rewrite(from *scenario.Scenario, p textPlace, change func(string) string) bool {
	if sc := changed(from, p.each(change)); sc != nil {
		return m.Keep(sc)
	}
	m.Least = from
	return true
}

func (m *minimiser) dropBodies() {
	body := "hell"
	distinct := func(string) string {
		body += "o"
		return body
	}
	if !m.rewrite(m.Least, bodies, distinct) {
		m.reduceTexts(bodies)
	}
}

// reduceTexts makes the texts of a place as plain as they can be, and notes what the anomaly needs of the others.
func (m *minimiser) reduceTexts(p textPlace) {
	texts := p.in(m.Least)
	// What differed must still differ: two receipts, say.
	plain := func(text string) string { return p.plain + strings.Repeat("s", slices.Index(texts, text)) }
	if m.rewrite(m.Least, p, plain) || m.reduceLength(p, texts) || m.reduceRelated(p, texts) {
		return
	}
	for _, text := range texts {
		from := m.Least
		taken := p.in(from)
		shows := func(other string) bool {
			meansMore := slices.Contains(taken, other) || p.subject == monitor.HeaderNames && monitor.IsServerHeader(other)
			return (other == text || !meansMore) && m.rewrite(from, p, exchanging(text, other))
		}
		if shows(plain(text)) {
			continue
		}
		least, traits := p.Reduce(text, shows)
		shows(least)
		for _, t := range traits {
			if n := m.needOf(p, t, least); !slices.ContainsFunc(m.needs, func(o need) bool { return o.family == n.family }) {
				m.needs = append(m.needs, n)
			}
		}
	}
}

// reduceRelated reports whether the anomaly needs only that two texts are related. Tried one by one, each would seem needed as it is.
func (m *minimiser) reduceRelated(p textPlace, texts []string) bool {
	from := m.Least
	both := func(a, b, first, second string) func(string) string {
		return func(text string) string { return cmp.Or(map[string]string{a: first, b: second}[text], text) }
	}
	for _, rel := range words.Relations {
		for _, a := range texts {
			for _, b := range texts {
				// Unrelated texts are the control, and stay if the anomaly does.
				if a == b || !rel.Holds(a, b) || !m.rewrite(from, p, both(a, b, rel.A, rel.B)) || m.rewrite(from, p, both(a, b, "d", rel.B)) {
					m.Least = from
					continue
				}
				n := need{when: p.Name + " " + rel.Verb + " another", family: "similar ids", remove: p.each(exchanging(rel.A, "d"))}
				if p.subject == monitor.HeaderNames {
					n.laws = []string{"SEND-003", "HDR-006"}
				}
				m.needs = append(m.needs, n)
				return true
			}
		}
	}
	return false
}

// reduceLength reports whether only the length of the texts matters. It cuts them all at once, since a limit may be on their sum.
func (m *minimiser) reduceLength(p textPlace, texts []string) bool {
	const short = 16
	from, longest := m.Least, len(slices.MaxFunc(texts, func(a, b string) int { return len(a) - len(b) }))
	shows := func(n int) bool {
		return m.rewrite(from, p, func(text string) string { return strings.Repeat("a", min(n, len(text)+max(0, n-longest))) })
	}
	if longest <= short || !shows(longest) || shows(short) {
		m.Least = from
		return false
	}
	least := shrink.Least(short, longest, shows)
	n := m.needOf(p, p.Length(least, shows), "")
	shows(least)
	n.family, n.laws = m.size("header"), []string{"SEND-003", "LIMIT"}
	if p.subject == monitor.Bodies {
		n.family, n.laws = m.size("body"), []string{"SEND-004", "LIMIT"}
	}
	n.remove = p.each(func(text string) string {
		if p.subject == monitor.Bodies {
			return text[:min(len(text), least-1)]
		}
		return strings.ToValidUTF8(text[:min(len(text), least-1)], "")
	})
	m.needs = append(m.needs, n)
	return true
}

// needOf returns the need for a trait of a text.
func (m *minimiser) needOf(p textPlace, t grammar.Trait, text string) need {
	n := need{when: t.When, family: t.Family, since11: p.subject != monitor.Bodies, remove: p.each(t.Remove)}
	if t.Literal {
		n.quotes = p.subject
	}
	switch target := marked(m.Least); {
	case t.IsWord() && p.subject == monitor.HeaderNames:
		n.family, n.laws = "name "+strings.ToLower(text), []string{"SEND-003", "HDR-006"}
		if text != strings.ToLower(text) {
			n.follows = "capital" // a target that folds names meets one of its own
		}
	case t.Family == "escape" && target != nil && target.Packing.Version == "1.0":
		n.when = "a STOMP 1.0" + strings.TrimPrefix(strings.Replace(t.When, "an escaped", "a", 1), "a")
		n.family, n.laws, n.since11 = "raw character in 1.0", []string{"ESC-010", "HDR-003", "FRAME-007"}, false
		if t.In(":") {
			n.family, n.laws = "raw colon in 1.0", []string{"HDR-004"}
		}
	case t.Character:
		for _, law := range t.Laws {
			n.laws = append(n.laws, strings.TrimPrefix(law, "STOMP-"))
		}
	}
	return n
}

// sparesItsClass reports whether a difference names a class of texts, of which a usual member arrives as it was sent.
func (m *minimiser) sparesItsClass(d *diagnosis) bool {
	p := bodies
	if d.Change.Subject == monitor.HeaderValues {
		p = m.headerValues()
	}
	member := monitor.UsualMember(p.subject, d.Symptom)
	sc := changed(m.Least, p.each(exchanging(d.Change.Sent, member)))
	return member != "" && d.Change.Subject != "" && sc != nil && m.Test(sc) == triage.Passes
}
