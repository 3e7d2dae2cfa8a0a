package sseserver

import (
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/sse/eventdiff"
	"github.com/assay/assay/conformance/internal/sse/monitor"
	"github.com/assay/assay/conformance/internal/sse/traffic"
	"github.com/assay/assay/conformance/internal/sse/wire"
)

const (
	nonASCII    = " gr\u00f6\u00dfe \u65e5\u672c \U0001F600 end"
	punctuation = ` a: "b" \n %s %41 &c=d+ end`
)

func dataCases() (cases []conformance.Case) {
	for _, c := range []struct{ id, what, before, after string }{
		{"line-feed", "a line feed", "", "\nsecond"},
		{"crlf", "CR LF", "", "\r\nsecond"},
		{"carriage-return", "a carriage return", "", "\rsecond"},
		{"blank-line", "a blank line", "", "\n\nthird"},
		{"final-line-feed", "a final line feed", "", "\n"},
		{"leading-spaces", "leading spaces", "  ", ""},
		{"punctuation", "punctuation", ":", punctuation},
		{"non-ascii", "non-ASCII characters", "", nonASCII},
	} {
		cases = append(cases, newCase("data/"+c.id, "text with "+c.what+" survives", lawData, func(h *history) { survives(h, c.what, c.before, c.after) }, hasPublish))
	}
	for _, c := range []struct {
		id, what string
		texts    func(*history) []string
	}{
		{"unicode-separators", "separators that end no SSE line", func(*history) []string { return around(unicodeSeparators) }},
		{"control-separators", "file, group and record separators", func(*history) []string { return around(controlSeparators) }},
		{"large", "90 KB", func(h *history) []string { return []string{h.fit(strings.Repeat("0123456789", 9000))} }},
		{"long-non-ascii", "2,000 CJK characters", func(h *history) []string { return shifted(h.fit(longCJK)) }},
		{"large-non-ascii", "90 KB of emoji", func(h *history) []string { return shifted(h.fit(largeEmoji)) }},
	} {
		cases = append(cases, newCase("data/"+c.id, "text with "+c.what+" survives", lawData, func(h *history) { allSurvive(h, c.what, c.texts(h)) }, hasPublish))
	}
	for _, c := range [][2]string{{"lf", "\n"}, {"cr", "\r"}, {"separators", separators}} {
		cases = append(cases, newCase("data/cannot-forge-with-"+c[0], "text cannot add a field or an event", lawForge, func(h *history) {
			if framesText(h.HTTP().Publish) {
				h.Unsupported("http.publish writes the fields of the event itself, and the server only relays them")
			}
			for _, eol := range c[1] {
				cannotForge(h, string(eol))
			}
		}, hasPublish))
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

// around returns a text for each character. In one text, a character that is refused or escaped would hide the others.
func around(characters string) (texts []string) {
	for _, c := range characters {
		texts = append(texts, "a"+string(c)+"the-end")
	}
	return texts
}

func allSurvive(h *history, what string, texts []string) {
	for _, text := range texts {
		survives(h, what, "", text)
		if h.Verdict().Deviation() {
			return
		}
	}
}

// choseOnce records a choice that several texts of a case may show.
func (h *history) choseOnce(law, reason, seen string) {
	if !slices.Contains(h.choices, reason) {
		h.choices = append(h.choices, reason)
		h.Chose(law, reason, seen)
	}
}

// deliver publishes a text and returns a stream that has passed it, and its number. After a refusal, which it records,
// there is no stream.
func (h *history) deliver(law, before, after string, fields ...string) (*subscriber, int) {
	if h.reader == nil || h.reader.ended() {
		h.reader = h.subscribe("stream")
	}
	s := h.reader
	if o := h.offer(before, after, fields...); !o.accepted {
		if o.overdue {
			h.OutOfTime("the request to publish was not answered in time")
		}
		h.choseOnce(law, "a server may refuse to publish a text", o.answer)
		return nil, 0
	}
	n := h.last
	if !s.sync() && s.events[n] == nil {
		s.verifyOpen(whenText(before + "x" + after))
		h.Inconclusive("neither the event nor a later one arrived: %s", s)
	}
	s.until(h.Timing().Reply, func() bool { return s.events[n] != nil })
	return s, n
}

var normalise = traffic.Normalise

func survives(h *history, what, before, after string) {
	h.policy.Cites = "" // this says all that there is to say about the text
	s, n := h.deliver(lawData, before, after)
	if s == nil {
		return
	}
	want := normalise(before + h.token(n) + after)
	quote := func(text string) string { return strconv.Quote(strings.ReplaceAll(text, h.token(n), "TEXT")) }
	b := conformance.Break{Law: lawData, Reason: "text with " + what + " arrives as published", Expected: quote(want), Seen: "no such event, though a later one arrived"}
	explained := func() conformance.Break {
		b.Symptom = h.textCause(before, after, s.damage(n, before, after))
		return b
	}
	if s.events[n] == nil {
		b.Symptom, h.when = eventdiff.Lost(), whenText(before+"x"+after)
		h.undelivered(b)
	}
	for _, e := range s.All(wire.Containing(h.token(n))) {
		if e.Data() == want || !h.known.bare && monitor.Holds(e.Data(), want) {
			return
		}
	}
	got := s.events[n].Data()
	b.Seen = quote(got)
	if text := unwrap(got, h.token(n)); len(want) > large {
		b.Expected, b.Seen = excerpts(want, text[max(0, strings.Index(text, h.token(n))):])
	}
	switch {
	case monitor.Escaped(got, want):
		h.choseOnce(lawData, "the application escapes the text", b.Seen)
	case s.corruption(n, want).Kind != "":
		h.Broken(explained())
	case !h.known.bare && (json.Valid([]byte(got)) || strings.Contains(got[strings.Index(got, h.token(n)):], after[max(0, len(after)-3):])):
		h.choseOnce(lawData, "the application changes the text inside a format of its own", b.Seen)
	case strings.TrimRight(got, "\n") == strings.TrimRight(want, "\n"):
		h.Loose(explained()) // many libraries take a final line feed for the end of the last line
	default:
		h.Broken(explained())
	}
}

// excerpts quotes two long texts where they begin to differ.
func excerpts(want, got string) (string, string) {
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

func cannotForge(h *history, eol string) {
	word := h.Unique("forged")
	text := strings.Join([]string{"", "event: " + word, "id: " + word, "", "data: " + word, ""}, eol)
	s, n := h.deliver(lawForge, "", text)
	if s == nil {
		return
	}
	for _, e := range s.Events {
		if slices.Contains(e.EventLines, word) || slices.Contains(e.IDLines, word) || strings.HasPrefix(e.Data(), word) {
			own := injects("")
			h.Stopped(conformance.Break{
				Law: lawForge, Reason: "published text stays inside the data field", Expected: "each line prefixed with data:", Seen: fmt.Sprintf("%q", e.Raw),
				Symptom: h.textCause("", text, monitor.At(e.Lines[slices.IndexFunc(e.Lines, containing(word))], own)),
			})
		}
	}
	if s.events[n] == nil {
		h.choseOnce(lawForge, "a text that is not delivered forges nothing", "the text was accepted and did not arrive")
	}
}
