package judge

import (
	"fmt"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/sse/eventdiff"
	"github.com/assay/assay/conformance/internal/suite/sse/monitor"
	"github.com/assay/assay/conformance/internal/suite/sse/traffic"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
)

// NotASCII reports whether a text has other characters than those of ASCII.
func NotASCII(text string) bool {
	return strings.ContainsFunc(text, func(r rune) bool { return r > unicode.MaxASCII })
}

// Containing returns the test for a part of a text.
func Containing(part string) func(string) bool {
	return func(text string) bool { return strings.Contains(text, part) }
}

// Damage says what became of a published text. If that says little by itself, suspect is the feature of the text that may be to blame.
func Damage(d feed.Delivery) (symptom conformance.Symptom, suspect string) {
	want, got := d.Want(), d.Event.Data()
	if symptom = brokenCharacters(d); symptom.Kind != "" {
		return symptom, ""
	}
	if symptom = Corruption(d); symptom.Kind != "" {
		if len(want) > feed.Large {
			suspect = WhenText(want)
		}
		return symptom, suspect
	}
	if !d.Bare {
		want, got = want[len(traffic.Normalise(d.Before)):], got[max(0, strings.Index(got, d.Token)):]
	}
	for _, line := range strings.Split(want, "\n")[1:] {
		if line != "" && slices.Contains(d.Lines, line) {
			return unsplit(d.After, line), ""
		}
	}
	symptom = eventdiff.Value(eventdiff.Data, want, got)
	if eventdiff.Vague(symptom) {
		suspect = WhenText(d.Before + "x" + d.After)
	}
	return monitor.At(changedLine(d), symptom), suspect
}

// changedLine returns the first data line of the event that is not the line of the text at its place, or else the last, behind which
// the rest is missing. Inside a format of the application the places say nothing.
func changedLine(d feed.Delivery) string {
	lines := slices.DeleteFunc(slices.Clone(d.Event.Lines), func(line string) bool { return !strings.HasPrefix(line, "data") })
	got, sent := strings.Split(d.Event.Data(), "\n"), strings.Split(d.Want(), "\n")
	if !d.Bare || len(got) != len(lines) {
		return d.Line()
	}
	i := 0
	for i < min(len(got)-1, len(sent)) && got[i] == sent[i] {
		i++
	}
	return lines[i]
}

// WhenText names the most unusual feature of a text.
func WhenText(text string) string {
	switch {
	case len(text) > feed.Large:
		return "when the data is large"
	case strings.ContainsAny(text, "\r\n"):
		return "when the data has several lines"
	case NotASCII(text):
		return "when the data is not ASCII"
	case text != "x":
		return "when the data has spaces or punctuation"
	}
	return ""
}

// Excerpts quotes two long texts where they begin to differ.
func Excerpts(want, got string) (string, string) {
	i := 0
	for i < min(len(want), len(got)) && want[i] == got[i] {
		i++
	}
	for i = max(0, i-12); i > 0 && !utf8.RuneStart(want[i]); i-- {
	}
	quote := func(text string) string {
		return fmt.Sprintf("%d octets; from octet %d: %.12q", len(text), i, text[i:])
	}
	return quote(want), quote(got)
}
