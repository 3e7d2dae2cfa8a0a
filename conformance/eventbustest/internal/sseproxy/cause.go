package sseproxy

import (
	"bytes"
	"fmt"
	"net/http"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/eventbustest/internal/eventdiff"
	"github.com/assay/assay/conformance/eventbustest/internal/wire"
)

// difference compares the two ends of an exchange that is over. with is the circumstance for a headline that says little without.
func (x *exchange) difference(with string) (b conformance.Break, broken bool) {
	want, got, resp := x.want(), x.got(), &x.client.Resp
	if x.t.Step(); slices.Equal(want, got) && !resp.End.Malformed() {
		return b, false
	}
	if resp.Status == http.StatusTooManyRequests || resp.Status == http.StatusServiceUnavailable {
		x.t.Inconclusive("the proxy is at a limit: %s", x.client.Answer())
	}
	s := x.symptom(want, got, with)
	i := 0
	for i < min(len(want), len(got)) && want[i] == got[i] {
		i++
	}
	b = conformance.Break{Law: lawIntact, Reason: "events must arrive unchanged, once and in order", Symptom: s, Timed: !x.ended() && len(got) < len(want)}
	b.Expected, b.Seen = shown(want, got, i), shown(got, want, i)
	if !resp.End.Clean() || resp.Status != http.StatusOK {
		b.Seen += fmt.Sprintf("; status %d, %s", resp.Status, resp.State())
	}
	if n := slices.IndexFunc(got[i:], func(e eventdiff.Event) bool { return e.Data != "" }); n >= 0 && !x.down.llm() {
		// The evidence ends early, since the line may go on in another chunk.
		line, _, _ := strings.Cut(got[i+n].Data, "\n")
		if at := strings.Index(line, "\ufffd"); at >= 0 {
			line = line[:at+len("\ufffd")]
		}
		b.Symptom.Evidence = conformance.Escape([]byte("data: " + line[:min(len(line), 60)]))
	}
	// A relay may have a size limit, as long as the client can tell.
	if len(x.sent) > 64<<10 && x.ended() && !resp.End.Malformed() && i == len(got) && !resp.End.Clean() {
		b.Symptom = conformance.Symptom{Kind: conformance.SymptomRefused, Consequence: conformance.RefusesValid, Headline: "Breaks the stream at a large event"}
	}
	return b, true
}

// endsEachLine is the symptom of a relay that takes every line for an event.
var endsEachLine = loses(conformance.SymptomChanged, "", "Splits one event into several when the data has several lines")

// symptom names a difference. What is left of a damaged event varies with the reads, so the headline then names only the cause.
func (x *exchange) symptom(want, got []eventdiff.Event, with string) conformance.Symptom {
	s := eventdiff.Compare(want, got)
	switch malformed := x.client.Resp.End.Malformed(); {
	case malformed && x.client.Gzipped():
		return loses(conformance.SymptomMalformed, "Content-Encoding", "Sends Content-Encoding: gzip with a body that is not compressed")
	case malformed:
		return loses(conformance.SymptomMalformed, "framing", "Sends a response with broken HTTP framing")
	case x.down.llm():
		if misuse := x.assembled().misuse; misuse != "" && with == "" {
			return loses(conformance.SymptomMalformed, "answer", misuse)
		}
		if s.Kind == conformance.SymptomTruncated {
			s = eventdiff.Lost() // the text is that of many events
		}
	}
	switch {
	case strings.Contains(with, "character is split"):
		return loses(conformance.SymptomRecoded, eventdiff.Data, "Destroys a multi-byte character that is split between reads")
	case strings.Contains(with, "event is split"):
		return loses(conformance.SymptomChanged, "split event", "Loses or damages an event that is split between reads")
	case strings.Contains(with, "separators") && s.Kind == conformance.SymptomTruncated:
		s.Headline = "Cuts the data off at a Unicode line separator such as U+2028"
	case s.Kind == conformance.SymptomMissing && (s.Subject == eventdiff.ID || s.Subject == eventdiff.Type):
		if s.When = s.Subject; s.Subject == eventdiff.Type && bytes.Contains(x.received, []byte("event:")) {
			s = s.After(endsEachLine)
		}
	case strings.HasPrefix(with, "when lines end") && eventdiff.Vague(s):
		s = eventdiff.When(s, "when lines end with").For(strings.TrimPrefix(with, "when lines end with "))
	case eventdiff.Vague(s) || strings.Contains(with, "split"):
		s = eventdiff.When(s, with)
	}
	return s
}

// shown returns event i of a list, from a little before where it differs from the other's.
func shown(events, other []eventdiff.Event, i int) string {
	if i >= len(events) {
		return fmt.Sprintf("no event %d", i+1)
	}
	e, from := events[i], 0
	for i < len(other) && from < min(len(e.Data), len(other[i].Data)) && e.Data[from] == other[i].Data[from] {
		from++
	}
	data := wire.Clip(strings.ToValidUTF8(e.Data[max(0, from-20):], ""), 80)
	if from > 20 {
		data = "…" + data
	}
	text := fmt.Sprintf("event %d: data %q", i+1, data)
	if e.Type != "message" && e.Type != "" {
		text += fmt.Sprintf(", type %q", e.Type)
	}
	if e.ID != "" {
		text += fmt.Sprintf(", id %q", e.ID)
	}
	return text
}

// try plays a script as a trial, and reports whether its events arrived changed.
func (t *T) try(s script, with string) (conformance.CaseResult, bool) {
	res := t.T.T.Try(asCase(func(t *T) {
		if b, broken := t.play(s).difference(with); broken {
			t.report(b)
		}
	}))
	return res, len(res.Findings) > 0
}

func (t *T) report(b conformance.Break) {
	if b.Symptom.Kind == conformance.SymptomRefused {
		t.Loose(b)
	} else {
		t.Broken(b)
	}
}

// blame reports a difference, or in its place the simpler failure that explains it.
func (t *T) blame(b conformance.Break, features []string, simpler []sample) {
	if res, ok := t.simplerFailure(features, simpler); ok {
		t.Adopt(res, res.Findings...)
	} else {
		t.report(b)
	}
}

// simplerFailure returns the first sample that has none but these features and fails.
func (t *T) simplerFailure(features []string, simpler []sample) (res conformance.CaseResult, ok bool) {
	for _, s := range simpler {
		stream := s.script(t.format)
		if s.raw && t.format != plainText || slices.ContainsFunc(stream.features(), func(f string) bool { return !slices.Contains(features, f) }) {
			continue
		}
		if res, ok = t.try(stream, s.with); ok {
			return t.shortest(res, stream, s.with), true
		}
	}
	return res, false
}

// shortest replaces the evidence of a failed script by that of one of its events, if that fails alone in the same way.
func (t *T) shortest(res conformance.CaseResult, s script, with string) conformance.CaseResult {
	for _, i := range []int{len(s.Events) / 2, len(s.Events) - 1, 0} {
		one := s
		one.Events = s.Events[i : i+1]
		if alone, broken := t.try(one, with); broken && alone.Findings[0].Headline == res.Findings[0].Headline {
			return alone
		}
	}
	return res
}

// needIntact ends a case that is about something else if its events did not arrive as they were sent.
func (x *exchange) needIntact(features ...string) {
	if b, broken := x.difference(x.circumstance); broken {
		x.t.blame(b, append(features, packed), samples)
		x.t.Stop()
	}
}
