package cases

import (
	"fmt"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/sse/monitor"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/basic"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/check"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/judge"
)

func dataCases() (cases []conformance.Case) {
	for _, c := range []struct{ id, what, before, after string }{
		{"line-feed", "a line feed", "", "\nsecond"},
		{"crlf", "CR LF", "", "\r\nsecond"},
		{"carriage-return", "a carriage return", "", "\rsecond"},
		{"blank-line", "a blank line", "", "\n\nthird"},
		{"final-line-feed", "a final line feed", "", "\n"},
		{"leading-spaces", "leading spaces", "  ", ""},
		{"punctuation", "punctuation", ":", basic.Punctuation},
		{"non-ascii", "non-ASCII characters", "", basic.NonASCII},
	} {
		cases = append(cases, check.NewCase("data/"+c.id, "text with "+c.what+" survives", judge.LawData, func(t *check.T) { basic.Survives(t, c.what, c.before, c.after) }, feed.HasPublish))
	}
	for _, c := range []struct {
		id, what string
		texts    func(*check.T) []string
	}{
		{"unicode-separators", "separators that end no SSE line", func(*check.T) []string { return basic.Around(judge.UnicodeSeparators) }},
		{"control-separators", "file, group and record separators", func(*check.T) []string { return basic.Around(judge.ControlSeparators) }},
		{"large", "90 KB", func(t *check.T) []string { return []string{t.Fit(strings.Repeat("0123456789", 9000))} }},
		{"long-non-ascii", "2,000 CJK characters", func(t *check.T) []string { return shifted(t.Fit(longCJK)) }},
		{"large-non-ascii", "90 KB of emoji", func(t *check.T) []string { return shifted(t.Fit(largeEmoji)) }},
	} {
		cases = append(cases, check.NewCase("data/"+c.id, "text with "+c.what+" survives", judge.LawData, func(t *check.T) { basic.AllSurvive(t, c.what, c.texts(t)) }, feed.HasPublish))
	}
	for _, c := range [][2]string{{"lf", "\n"}, {"cr", "\r"}, {"separators", judge.Separators}} {
		cases = append(cases, check.NewCase("data/cannot-forge-with-"+c[0], "text cannot add a field or an event", judge.LawForge, func(t *check.T) {
			if feed.FramesText(t.HTTP().Publish) {
				t.Unsupported("http.publish writes the fields of the event itself, and the server only relays them")
			}
			texts := basic.TextsOf(t)
			for _, eol := range c[1] {
				cannotForge(texts, string(eol))
			}
		}, feed.HasPublish))
	}
	return cases
}

// Long enough to cross the usual buffers of 4 KiB and of 64 KiB. An emoji is also two units of UTF-16.
var (
	longCJK    = strings.Repeat("\u65e5", 2000)
	largeEmoji = strings.Repeat("\U0001F600", 22_500)
)

// shifted returns a text at three offsets, so that a boundary between chunks falls inside a character in one of them.
func shifted(text string) []string {
	return []string{text + "end", "-" + text + "end", "--" + text + "end"}
}

func cannotForge(t *basic.Texts, eol string) {
	word := t.Unique("forged")
	text := strings.Join([]string{"", "event: " + word, "id: " + word, "", "data: " + word, ""}, eol)
	s, n := t.Deliver(judge.LawForge, "", text)
	// A server that holds the text back does so again. One that delivers it now has lost an event.
	if s != nil && s.ByNumber[n] == nil {
		if s, n = t.Deliver(judge.LawForge, "", text); s != nil && s.ByNumber[n] != nil && !t.HTTP().Lossy {
			t.VerifyOpen(s, "")
		}
	}
	if s == nil {
		return
	}
	for _, e := range s.Events {
		if slices.Contains(e.EventLines, word) || slices.Contains(e.IDLines, word) || strings.HasPrefix(e.Data(), word) {
			t.Damaged(n, conformance.Break{
				Law: judge.LawForge, Reason: "published text stays inside the data field", Expected: "each line prefixed with data:", Seen: fmt.Sprintf("%q", e.Raw),
				Symptom: monitor.At(e.Lines[slices.IndexFunc(e.Lines, judge.Containing(word))], judge.Injects("")),
			}, "", false)
			t.Stop()
		}
	}
	if s.ByNumber[n] == nil {
		t.ChoseOnce(judge.LawForge, "a text that is not delivered forges nothing", "the text was accepted and did not arrive")
	}
}
