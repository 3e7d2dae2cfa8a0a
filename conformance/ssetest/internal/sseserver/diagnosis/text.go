package diagnosis

import (
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/defect/triage"
	"github.com/assay/assay/conformance/internal/suite/sse/eventdiff"
	"github.com/assay/assay/conformance/internal/suite/sse/traffic"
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

func endsALine(simple, _ conformance.Symptom) bool {
	return simple.Headline == judge.FalseLineEnd(eventdiff.Data).Headline
}

// textCause returns the symptom of the simplest text that has a feature of the attempt's and is damaged too, or else its own.
func (d *diagnosis) textCause(a check.Damaged) conformance.Symptom {
	own := a.Break.Symptom
	var e experiment
	_, found, control := triage.Simplest(d.simplerTexts(a), func(s simpleText, _ triage.Outcome) triage.Outcome {
		e = d.control(func(t *check.T) { basic.Survives(t, "one feature", s.before, s.after) })
		if e.failed && s.explains != nil && !s.explains(e.found.Symptom, own) {
			return triage.Skipped
		}
		return triage.Of(e.trial)
	})
	switch {
	case found:
		e.found.Evidence = own.Evidence
		return e.named(control)
	case isLongAndNotASCII(a.After) && own.Kind == conformance.SymptomRecoded && !endsALine(own, own):
		return triage.Narrowed(own, triage.Beside(control, "when the text is long"))
	}
	return triage.Narrowed(own, triage.Beside(control, d.Suspect))
}

func isLongAndNotASCII(text string) bool { return len(text) > feed.Large && judge.NotASCII(text) }

// simplerTexts returns the controls of a damaged text, the plainest first.
func (d *diagnosis) simplerTexts(a check.Damaged) []simpleText {
	simpler := slices.DeleteFunc(slices.Clone(simpleTexts), func(s simpleText) bool { return !s.in(a.Before + "x" + a.After) })
	if same := slices.IndexFunc(simpler, func(s simpleText) bool { return s.before == a.Before && s.after == a.After }); same >= 0 {
		simpler = simpler[:same]
	}
	switch i, own := strings.IndexAny(a.After, judge.Separators), a.Break.Symptom; {
	case isLongAndNotASCII(a.After):
		simpler = append(simpler, simpleText{after: d.Padding("x", len(a.After))})
	case i >= 0 && !endsALine(own, own):
		separator, _ := utf8.DecodeRuneInString(a.After[i:])
		simpler = append(simpler, simpleText{after: basic.Around(string(separator))[0], explains: endsALine})
	}
	return simpler
}
