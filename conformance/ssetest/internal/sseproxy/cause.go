package sseproxy

import (
	"bytes"
	"fmt"
	"net/http"
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/defect/triage"
	"github.com/assay/assay/conformance/internal/suite/sse/eventdiff"
	"github.com/assay/assay/conformance/internal/suite/sse/monitor"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
	"github.com/assay/assay/model/llmmodel"
)

// difference compares the two ends of an exchange that is over.
func (x *exchange) difference() (b conformance.Break, broken bool) {
	x.t.Step()
	b, broken = x.relay.Difference()
	if !broken {
		return b, false
	}
	if status := x.client.Resp.Status; status == http.StatusTooManyRequests || status == http.StatusServiceUnavailable {
		x.t.Inconclusive("the proxy is at a limit: %s", x.client.Answer())
	}
	return b, true
}

// described adds to the monitor's finding of a difference what the response and the case tell about it. control is the outcome of
// the exchanges that lack the circumstance.
func (x *exchange) described(b conformance.Break, with circumstance, control triage.Outcome) conformance.Break {
	resp, evidence := &x.client.Resp, b.Symptom.Evidence
	b.Symptom = x.symptom(b.Symptom, with, control)
	b.Symptom.Evidence, b.Symptom.BrokenOff = evidence, x.relay.BrokeOff()
	b.Symptom.Rare = slices.Contains(x.features, cr) || slices.Contains(x.features, byteOrderMark) // no server in use writes these
	if !resp.End.Clean() || resp.Status != http.StatusOK {
		b.Seen += fmt.Sprintf("; status %d, %s", resp.Status, resp.State())
	}
	// A relay may have a size limit, as long as the client can tell.
	want, got := x.relay.Want(), x.relay.Got()
	stopsShort := len(got) <= len(want) && slices.Equal(got, want[:len(got)])
	if len(x.sent) > 64<<10 && x.ended() && !resp.End.Malformed() && stopsShort && !resp.End.Clean() {
		b.Symptom = conformance.Symptom{Kind: conformance.SymptomRefused, Consequence: conformance.RefusesValid, Headline: "Breaks the stream at a large event"}
	}
	return b
}

// endsEachLine is the symptom of a relay that takes every line for an event.
var endsEachLine = loses(conformance.SymptomChanged, "", "Splits one event into several when the data has several lines")

// symptom names a difference. What is left of a damaged event varies with the reads, so the headline then names only the cause.
func (x *exchange) symptom(s conformance.Symptom, with circumstance, control triage.Outcome) conformance.Symptom {
	switch end := x.client.Resp.End; {
	case end == wire.BodyUndecodable:
		return loses(conformance.SymptomMalformed, "Content-Encoding", "Sends a body that cannot be decompressed as its Content-Encoding says")
	case end.Malformed():
		return loses(conformance.SymptomMalformed, "framing", "Sends a response with broken HTTP framing")
	case x.down.llm() && (with.when == "" || with.value != nil || control != triage.Passes):
		for _, f := range x.reading().Faults() {
			if hides(f, llmmodel.TextPart) {
				return monitor.AnswerSymptom(f)
			}
		}
	}
	s, inOwnWords := with.name(s, control)
	if !inOwnWords && s.Kind == conformance.SymptomMissing && (s.Subject == eventdiff.ID || s.Subject == eventdiff.Type) && with.value == nil {
		s.When = s.Subject
		if s.Subject == eventdiff.Type && bytes.Contains(x.received, []byte("event:")) {
			s = s.After(endsEachLine)
		}
	}
	return s
}

// try plays a script as a trial, and reports whether its events arrived changed.
func (t *T) try(s script, with circumstance, control triage.Outcome) (conformance.CaseResult, bool) {
	res, _ := t.Control(func(outwaits bool) conformance.CaseResult {
		return t.trial(func(t *T) {
			t.Outwaits = outwaits
			x := t.play(s)
			if b, broken := x.difference(); broken {
				t.report(x.described(b, with, control))
			}
		})
	})
	return res, len(res.Findings) > 0
}

func (t *T) report(b conformance.Break) {
	if b.Symptom.Kind == conformance.SymptomRefused {
		t.Loose(b)
	} else {
		t.Broken(b)
	}
}

// blame reports a difference. If a simpler stream with some of its features fails too, it reports that failure instead.
func (x *exchange) blame(b conformance.Break, with circumstance, features []feature, simpler []sample) {
	if res, ok, control := x.t.simplerFailure(features, simpler); ok {
		x.t.adopt(res, b.Monitored)
	} else {
		x.t.report(x.described(b, with, control))
	}
}

// adopt reports the findings of a trial in place of one of the case's own, which may have been the monitor's.
func (t *T) adopt(trial conformance.CaseResult, monitored bool) {
	findings := slices.Clone(trial.Findings)
	for i := range findings {
		findings[i].Monitored = monitored
	}
	t.Adopt(trial, findings...)
}

// simplerFailure returns the first sample that has none but these features and fails, or else the outcome of them all.
func (t *T) simplerFailure(features []feature, simpler []sample) (res conformance.CaseResult, ok bool, control triage.Outcome) {
	_, ok, control = triage.Simplest(simpler, func(s sample, control triage.Outcome) triage.Outcome {
		stream := s.script(t.format)
		if s.raw && t.format != plainText || slices.ContainsFunc(stream.features(), func(f feature) bool { return !slices.Contains(features, f) }) {
			return triage.Skipped
		}
		var broken bool
		res, broken = t.try(stream, s.with, control)
		if !broken {
			return triage.Of(res)
		}
		res = t.shortest(res, stream, s.with, control)
		return triage.Fails
	})
	return res, ok, control
}

// shortest replaces the evidence of a failed script by that of one of its events, if that fails alone in the same way.
func (t *T) shortest(res conformance.CaseResult, s script, with circumstance, control triage.Outcome) conformance.CaseResult {
	for _, i := range []int{len(s.Events) / 2, len(s.Events) - 1, 0} {
		one := s
		one.Events = s.Events[i : i+1]
		if alone, broken := t.try(one, with, control); broken && alone.Findings[0].Headline == res.Findings[0].Headline {
			return alone
		}
	}
	return res
}

// needIntact ends a case that is about something else if its events did not arrive as they were sent.
func (x *exchange) needIntact(features ...feature) {
	if b, broken := x.difference(); broken {
		x.blame(b, x.circumstance, slices.Concat(features, x.features, []feature{packed}), samples)
		x.t.Stop()
	}
}

// blameUnreadable is blame for a finding that is no difference between the two ends.
func (t *T) blameUnreadable(b conformance.Break, features []feature) {
	if res, ok, _ := t.simplerFailure(features, samples); ok {
		t.adopt(res, b.Monitored)
	} else {
		t.report(b)
	}
}
