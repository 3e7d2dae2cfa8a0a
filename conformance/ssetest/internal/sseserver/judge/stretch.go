package judge

import (
	"strings"
	"unicode"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/sse/eventdiff"
	"github.com/assay/assay/conformance/internal/suite/sse/monitor"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
)

// An application may escape, wrap or trim a text, spread it over several values or events, and filter some kinds of characters out.
// None of that makes letters or digits fewer, so those are counted.

// mostMarkup is how many letters and digits a text with punctuation may lose, as escapes or placeholders that were interpreted.
const mostMarkup = 32

// longestPreview is the length up to which a text that ends in an ellipsis is taken for a preview, which is meant to be short.
const longestPreview = 1000

// lostStretch returns the symptom of an event that lacks a stretch of the published text; the zero Symptom if not.
func lostStretch(d feed.Delivery) conformance.Symptom {
	token, want := d.Token, d.Want()
	got := Unwrap(d.Event.Data(), token)
	lost, allowed := missingCharacters(want, valuesOf(d)), 0
	if strings.ContainsFunc(want, isMarkup) {
		allowed = mostMarkup
	}
	preview := len(got) <= longestPreview && (strings.HasSuffix(got, "...") || strings.HasSuffix(got, "\u2026"))
	// A filter of HTML removes whole elements.
	if lost <= allowed || preview || strings.Contains(want, "<") {
		return conformance.Symptom{}
	}
	want, got = want[strings.Index(want, token):], got[max(0, strings.Index(got, token)):]
	symptom := Loses(conformance.SymptomTruncated, eventdiff.Data, "Loses a part of the data")
	switch kept := strings.TrimRight(got, "\ufffd"); { // a cut may fall inside a character
	case strings.Count(got, "\x00") > strings.Count(want, "\x00"):
		symptom = Loses(conformance.SymptomChanged, eventdiff.Data, "Overwrites a part of the data with NULs")
	case len(got) == len(want):
		symptom = Loses(conformance.SymptomChanged, eventdiff.Data, "Overwrites a part of the data")
	case strings.HasPrefix(want, kept):
		symptom = eventdiff.Value(eventdiff.Data, want, kept)
	}
	return monitor.At(d.Line(), symptom)
}

func isMarkup(r rune) bool {
	return r <= unicode.MaxASCII && r != '-' && (unicode.IsPunct(r) || unicode.IsSymbol(r))
}

// valuesOf returns all that may hold a part of the text, with JSON strings decoded.
func valuesOf(d feed.Delivery) string {
	var all strings.Builder
	for _, e := range d.Parts {
		all.WriteString(monitor.Decoded(e.Data()))
	}
	return all.String()
}

// missingCharacters counts the letters, digits and other visible characters beyond ASCII that want has more often than got.
func missingCharacters(want, got string) (missing int) {
	count := func(text string) map[rune]int {
		counts := map[rune]int{}
		for _, r := range strings.ToLower(text) {
			counts[r]++
		}
		return counts
	}
	have := count(got)
	for r, sent := range count(want) {
		counted := unicode.IsLetter(r) || unicode.IsDigit(r)
		if r > unicode.MaxASCII {
			// One that is missing altogether may have been escaped or filtered out, and a few may have been normalised.
			counted = unicode.IsGraphic(r) && !unicode.IsSpace(r) && have[r] > 0 && sent-have[r] > mostMarkup
		}
		if counted {
			missing += max(0, sent-have[r])
		}
	}
	return missing
}
