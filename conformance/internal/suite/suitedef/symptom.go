package suitedef

import (
	"fmt"
	"strings"

	"github.com/assay/assay/conformance"
)

// Loses returns the symptom of a fault that loses, repeats or corrupts data.
func Loses(kind conformance.SymptomKind, subject, headline string) conformance.Symptom {
	return conformance.Symptom{Kind: kind, Subject: subject, Consequence: conformance.LosesData, Headline: headline}
}

// Misbehaves returns the symptom of a fault that leaves data intact.
func Misbehaves(kind conformance.SymptomKind, subject, headline string) conformance.Symptom {
	consequence := conformance.Misbehaves
	switch kind {
	case conformance.SymptomRefused:
		consequence = conformance.RefusesValid
	case conformance.SymptomAccepted:
		consequence = conformance.ToleratesInvalid
	}
	return conformance.Symptom{Kind: kind, Subject: subject, Consequence: consequence, Headline: headline}
}

// Example returns the [conformance.Symptom.Example] of a text that a target has changed. Long texts give none, since a secret that is
// cut short could not be masked.
func Example(sent, got string) string {
	const longest = 40
	if sent == got || len(sent) > longest || len(got) > longest {
		return ""
	}
	return quoted(sent) + " arrives as " + quoted(got)
}

// quoted writes a text so that each of its characters can be seen. In backquotes a backslash stands for itself.
func quoted(text string) string {
	if strings.Contains(text, `\`) && !strings.ContainsFunc(text, func(r rune) bool { return r < ' ' || r > '~' || r == '`' }) {
		return "`" + text + "`"
	}
	return fmt.Sprintf("%+q", text)
}

// Detail is [conformance.T.Expect] for behaviour that the original's code has and its description leaves out. A port that was written
// from the description cannot know it, so a difference is at most lax. Only the reference, which follows the code, fails.
func Detail(t *conformance.T, ok bool, b conformance.Break) bool {
	if ok || t.Target().Reference() {
		return t.Expect(ok, b)
	}
	t.Step()
	b.Reason += " (this comes from the original's code; its description does not say so)"
	t.Loose(b)
	return false
}
