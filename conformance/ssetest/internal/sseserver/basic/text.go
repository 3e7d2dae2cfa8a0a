package basic

import (
	"encoding/json"
	"strconv"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/sse/eventdiff"
	"github.com/assay/assay/conformance/internal/suite/sse/monitor"
	"github.com/assay/assay/conformance/internal/suite/sse/traffic"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/check"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/judge"
)

const (
	NonASCII    = " gr\u00f6\u00dfe \u65e5\u672c \U0001F600 end"
	Punctuation = ` a: "b" \n %s %41 &c=d+ end`
)

// Around returns a text for each character. In one text, a character that is refused or escaped would hide the others.
func Around(characters string) (texts []string) {
	for _, c := range characters {
		texts = append(texts, "a"+string(c)+"the-end")
	}
	return texts
}

// AllSurvive is [Survives] for several texts, up to the first that is damaged.
func AllSurvive(t *check.T, what string, texts []string) {
	x := TextsOf(t)
	for _, text := range texts {
		x.survives(what, "", text)
		if t.Verdict().Deviation() {
			return
		}
	}
}

// Texts publishes one text after another to a stream.
type Texts struct {
	*check.T
	reader *feed.Reader
}

// TextsOf returns those of a case.
func TextsOf(t *check.T) *Texts { return &Texts{T: t} }

// Close ends the stream. The next text gets a new one.
func (t *Texts) Close() {
	if t.reader != nil {
		t.reader.Close()
		t.reader = nil
	}
}

// Deliver publishes a text and returns a stream that has passed it, and its number. After a refusal, which it records,
// there is no stream.
func (t *Texts) Deliver(law, before, after string, fields ...string) (*feed.Reader, int) {
	if t.reader == nil || t.reader.Ended() {
		t.reader = t.Subscribe("stream")
	}
	s := t.reader
	if o := t.Offer(before, after, fields...); !o.Accepted {
		if o.Overdue {
			t.OutOfTime("the request to publish was not answered in time")
		}
		t.ChoseOnce(law, "a server may refuse to publish a text", o.Answer)
		return nil, 0
	}
	n := t.Last
	if !s.Sync() && s.ByNumber[n] == nil {
		t.VerifyOpen(s, judge.WhenText(before+"x"+after))
		t.Inconclusive("neither the event nor a later one arrived: %s", s)
	}
	s.Until(t.Timing().Reply, func() bool { return s.ByNumber[n] != nil })
	return s, n
}

func (t *Texts) survives(what, before, after string) {
	t.Policy.Cites = "" // this says all that there is to say about the text
	s, n := t.Deliver(judge.LawData, before, after)
	if s == nil {
		return
	}
	want := traffic.Normalise(before + t.Token(n) + after)
	quote := func(text string) string { return strconv.Quote(strings.ReplaceAll(text, t.Token(n), "TEXT")) }
	b := conformance.Break{Law: judge.LawData, Reason: "text with " + what + " arrives as published", Expected: quote(want), Seen: "no such event, though a later one arrived"}
	if s.ByNumber[n] == nil {
		b.Symptom, t.When = eventdiff.Lost(), judge.WhenText(before+"x"+after)
		t.Undelivered(b)
	}
	for _, e := range s.All(wire.Containing(t.Token(n))) {
		if e.Data() == want || !t.Known.Bare && monitor.Holds(e.Data(), want) {
			return
		}
	}
	got := s.ByNumber[n].Data()
	b.Seen = quote(got)
	if text := judge.Unwrap(got, t.Token(n)); len(want) > feed.Large {
		b.Expected, b.Seen = judge.Excerpts(want, text[max(0, strings.Index(text, t.Token(n))):])
	}
	d := s.Delivery(n)
	damaged := func(loose bool) {
		symptom, suspect := judge.Damage(d)
		b.Symptom = symptom
		t.Damaged(n, b, suspect, loose)
	}
	switch {
	case monitor.Escaped(got, want):
		t.ChoseOnce(judge.LawData, "the application escapes the text", b.Seen)
	case judge.Corruption(d).Kind != "":
		damaged(false)
	case !t.Known.Bare && (json.Valid([]byte(got)) || strings.Contains(got[strings.Index(got, t.Token(n)):], after[max(0, len(after)-3):])):
		t.ChoseOnce(judge.LawData, "the application changes the text inside a format of its own", b.Seen)
	case strings.TrimRight(got, "\n") == strings.TrimRight(want, "\n"):
		damaged(true) // many libraries take a final line feed for the end of the last line
	default:
		damaged(false)
	}
}

// Survives judges whether one text arrives as it was published.
func Survives(t *check.T, what, before, after string) { TextsOf(t).survives(what, before, after) }
