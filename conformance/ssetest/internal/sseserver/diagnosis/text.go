package diagnosis

import (
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/sse/eventdiff"
	"github.com/assay/assay/conformance/internal/sse/traffic"
	"github.com/assay/assay/conformance/internal/triage"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/basic"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/check"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/judge"
)

// A simpleText has one feature.
type simpleText struct {
	before, after string
	in            func(text string) bool
	explains      func(simple, own conformance.Symptom) bool // nil: any failure does
}

// simpleTexts begin with the plainest.
var simpleTexts = []simpleText{
	{in: func(string) bool { return true }},
	{after: "\nsecond", in: judge.Containing("\n")},
	{after: "\nsecond", in: judge.Containing("\r"), explains: sameKind},
	{after: "\rsecond", in: judge.Containing("\r")},
	{after: "\r\nsecond", in: judge.Containing("\r\n")},
	{before: "  ", after: "  ", in: func(text string) bool { return strings.TrimSpace(text) != text }, explains: func(simple, own conformance.Symptom) bool {
		return own.Kind == conformance.SymptomTrimmed && simple.Headline == eventdiff.Value(eventdiff.Data, " x ", "x").Headline
	}},
	{before: "  ", in: func(text string) bool { return strings.HasPrefix(text, " ") }, explains: sameKind},
	{after: "\n\nthird", in: func(text string) bool { return strings.Contains(traffic.Normalise(text)+"\n", "\n\n") }},
	{after: basic.NonASCII, in: judge.NotASCII},
	{before: ":", after: basic.Punctuation, in: func(text string) bool { return strings.ContainsAny(text, `%\&+"`) }},
}

func sameKind(simple, own conformance.Symptom) bool { return simple.Kind == own.Kind }

// textCause returns the symptom of the simplest text that has a feature of this one and is damaged too, or else own.
func (d *diagnosis) textCause(before, after string, own conformance.Symptom) conformance.Symptom {
	simpler := slices.DeleteFunc(slices.Clone(simpleTexts), func(t simpleText) bool { return !t.in(before + "x" + after) })
	if same := slices.IndexFunc(simpler, func(t simpleText) bool { return t.before == before && t.after == after }); same >= 0 {
		simpler = simpler[:same]
	}
	var simple conformance.Symptom
	_, found := triage.Simplest(simpler, func(t simpleText, _ bool) triage.Outcome {
		_, f, failed := d.control(func(c *check.T) { basic.Survives(c, "one feature", t.before, t.after) })
		simple = f.Symptom
		return triage.If(failed && (t.explains == nil || t.explains(simple, own)))
	})
	if found {
		simple.Evidence = own.Evidence
		return simple
	}
	if len(after) <= feed.Large || !judge.NotASCII(after) {
		return d.separatorCause(after, own)
	}
	if _, f, failed := d.control(func(t *check.T) { basic.Survives(t, "its size", "", t.Padding("x", len(after))) }); failed {
		f.Evidence = own.Evidence
		return f.Symptom
	}
	if own.Kind == conformance.SymptomRecoded && own.Headline != judge.FalseLineEnd(eventdiff.Data).Headline && !d.IsControl {
		return eventdiff.When(own, "when the text is long")
	}
	return own
}

// separatorCause is textCause for the separators in a text that has more than one feature.
func (d *diagnosis) separatorCause(text string, own conformance.Symptom) conformance.Symptom {
	i, falseEnd := strings.IndexAny(text, judge.Separators), judge.FalseLineEnd(eventdiff.Data)
	if i < 0 || own.Headline == falseEnd.Headline {
		return own
	}
	separator, _ := utf8.DecodeRuneInString(text[i:])
	if _, f, failed := d.control(func(t *check.T) { basic.AllSurvive(t, "one feature", basic.Around(string(separator))) }); failed && f.Headline == falseEnd.Headline {
		falseEnd.Evidence = own.Evidence
		return falseEnd
	}
	return own
}
