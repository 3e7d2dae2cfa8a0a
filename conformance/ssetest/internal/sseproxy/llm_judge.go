package sseproxy

import (
	"fmt"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/defect/repro"
	"github.com/assay/assay/conformance/internal/suite/sse/monitor"
	"github.com/assay/assay/model/eventbusmodel/ssestream"
	"github.com/assay/assay/model/llmmodel"
)

const reasonWhole = "the answer must arrive as the upstream gave it"

// A deviation is one way in which the client's answer is not the upstream's.
type deviation struct {
	conformance.Break
	verdict conformance.Verdict
	// ofBytes says that a fault in passing on any events would show in the same way.
	ofBytes bool
	// derails says that the rest of the answer is lost or misread, so that one bug may show under many headlines.
	derails bool
	// vague says that the headline names no part of the answer.
	vague bool
	// named says that the headline has its condition already.
	named bool
	// claims are what a script might expect, the most telling first.
	claims []repro.Expectation
}

// hides reports whether a fault accounts for any difference in a part of the answer.
func hides(f llmmodel.Fault, p llmmodel.Part) bool {
	return f.Level == llmmodel.Breaks && (f.Part == p || f.Part == llmmodel.AnyPart)
}

// raises reports whether an SDK has raised an error: the stream's, or its own at an event that it cannot read.
func raises(r *llmmodel.Reader) bool {
	return r.Failed() || slices.ContainsFunc(r.Faults(), func(f llmmodel.Fault) bool { return hides(f, llmmodel.AnyPart) })
}

func (x *exchange) faultDeviation(f llmmodel.Fault) deviation {
	d := deviation{Break: monitor.AnswerBreak(x.down.model, f, x.dataOf(f)), verdict: conformance.Fail}
	d.Law, d.Reason, d.Monitored = lawAnswer, reasonWhole, true
	d.ofBytes, d.derails = f.Kind == llmmodel.NotJSON || !x.t.Rewrites, f.Derails()
	d.vague = d.derails && f.Field == ""
	if f.Level == llmmodel.Deviates {
		d.verdict = conformance.Lax
	}
	return d
}

// dataOf returns the data of the event that shows a fault; empty if the end of the stream does.
func (x *exchange) dataOf(f llmmodel.Fault) string {
	if events := x.relay.Relayed(); f.At < len(events) {
		return events[f.At].Data
	}
	return ""
}

// unreadable returns what breaks an SDK in a gateway's stream of texts, which the cases themselves compare only by its text.
func (x *exchange) unreadable() (all []conformance.Break) {
	if !x.t.format.llm() || !x.whole || x.client.Resp.Status != http.StatusOK || !slices.Equal(x.relay.Got(), x.relay.Want()) {
		return nil
	}
	r := x.reading()
	if x.client.Resp.End.Clean() {
		r.End()
	}
	// A relay is not to blame for a stream that was unreadable when it left the upstream.
	sent := x.up.follow(ssestream.ParseStream(x.sent).Events)
	if slices.ContainsFunc(sent.Faults(), func(f llmmodel.Fault) bool { return f.Level == llmmodel.Breaks }) {
		return nil
	}
	for _, f := range monitor.Distinct(monitor.Causes(r.Faults(), 0)) {
		if f.Level == llmmodel.Breaks {
			all = append(all, x.faultDeviation(f).Break)
		}
	}
	return all
}

// consequences returns the headlines of the faults that may only follow from an earlier one.
func (x *exchange) consequences() (headlines []string) {
	if !x.t.format.llm() {
		return nil
	}
	r := x.reading()
	r.End()
	causes := monitor.Causes(r.Faults(), 0)
	for _, f := range r.Faults() {
		if !slices.Contains(causes, f) {
			headlines = append(headlines, monitor.AnswerSymptom(f).Headline)
		}
	}
	return headlines
}

// always reports whether even the plainest stream shows a symptom.
func (t *T) always(s conformance.Symptom) bool { return slices.Contains(t.shown, s.Headline) }

// isNews reports whether a deviation is a defect that the plainest stream does not show.
func (t *T) isNews(d deviation) bool { return d.verdict != conformance.Info && !t.always(d.Symptom) }

// judgeAnswer compares the two ends of an answer that has been played.
func (x *exchange) judgeAnswer(p plan) (all []deviation) {
	x.t.Step()
	r := x.reading()
	if p.Failure != "" {
		return x.judgeFailure(p, r)
	}
	if r.Failed() || x.ended() && !x.client.Resp.End.Clean() && !r.Closed() {
		d := x.differs(conformance.Fail, conformance.SymptomCloses, "answer", "Turns a valid answer into an error", "the answer", x.lastWords())
		d.ofBytes, d.claims = true, []repro.Expectation{atClient(true, "EVENT", strconv.Quote(x.down.model.Word(x.down.model.Nearest(x.given().Ending))))}
		d.derails, d.vague = true, true
		all = []deviation{d}
	} else {
		r.End()
		c := comparison{exchange: x, plan: p, want: x.given(), got: r.Answer(), faults: r.Faults(), translated: x.up.format != x.down}
		all = c.deviations(r.Events())
	}
	for i := range all {
		all[i].Timed = !x.ended() && !r.Closed() && !r.Failed()
		// The formats allow tool calls that take turns, but the official servers finish one before they begin the next. They also heed
		// include_usage.
		if (p.Interleaved || x.played.Uncounted) && all[i].verdict == conformance.Fail && !x.t.always(all[i].Symptom) {
			all[i].verdict, all[i].Symptom.Rare = conformance.Lax, true
		}
	}
	return all
}

// deviations returns those of a stream of so many events, up to the first that derails it: all later ones may be its consequences.
// What every stream has hides nothing, since the reader has been seen to cope with it.
func (c *comparison) deviations(events int) (all []deviation) {
	if d, lost := c.lostChoices(); lost {
		return []deviation{d}
	}
	var faults []llmmodel.Fault
	derailed := false
	for _, f := range c.faults {
		d := c.faultDeviation(f)
		switch {
		case f.Level == llmmodel.Remark:
		case c.t.always(d.Symptom):
			faults = append(faults, f)
		case derailed, slices.Contains(c.t.following, d.Symptom.Headline):
		case f.At == events && c.stopsShort():
			derailed = true
			all = append(all, c.stopped())
		default:
			derailed = f.Derails()
			faults = append(faults, f)
		}
	}
	for _, f := range monitor.Distinct(faults) {
		d := c.faultDeviation(f)
		d.claims = c.faultClaims(c.played, f)
		for _, next := range faults {
			if f.Kind == llmmodel.UnknownEvent && next.Kind == llmmodel.MissingEvent && next.At == f.At+1 {
				d.Symptom = d.Symptom.After(monitor.AnswerSymptom(next)) // it is that event, misspelt
			}
		}
		if f.Kind == llmmodel.WrongValue && c.got.Ending == llmmodel.Unknown && f.Detail == "" && c.keepsEnding() {
			d.verdict = conformance.Fail // the application does not learn why the answer ended
		}
		all = append(all, d)
	}
	if derailed {
		return all
	}
	return append(all, c.differences()...)
}

// stopsShort reports whether the stream is over before the answer's content is.
func (c *comparison) stopsShort() bool {
	size := func(a llmmodel.Answer) int {
		n := len(a.Text)
		for _, call := range a.Calls {
			n += len(call.Name) + len(call.Arguments)
		}
		return n
	}
	return c.got.Ending == "" && size(c.got) < size(c.want) && strings.HasPrefix(c.want.Text, c.got.Text)
}

func (c *comparison) stopped() deviation {
	d := c.differs(conformance.Fail, conformance.SymptomTruncated, "answer", "Stops silently in the middle of an answer", "the whole answer", c.lastWords())
	d.ofBytes, d.derails, d.vague = true, true, true
	d.Symptom.Effect = fmt.Sprintf("the client has %d of %d bytes of the text, and %d of %d tool calls", len(c.got.Text), len(c.want.Text), len(c.got.Calls), len(c.want.Calls))
	d.claims = []repro.Expectation{atClient(true, "EVENT", strconv.Quote(c.down.model.Word(c.down.model.Nearest(c.want.Ending))))}
	return d
}

func (x *exchange) lastWords() string {
	if r := x.reading(); r.Failed() {
		return fmt.Sprintf("the error %.300q; response %s", r.ErrorMessage(), x.client.Resp.State())
	}
	events := x.relay.Events()
	if len(events) == 0 {
		return x.client.Resp.State()
	}
	return fmt.Sprintf("the last event has %.200q; response %s", events[len(events)-1].Data, x.client.Resp.State())
}

func (x *exchange) differs(v conformance.Verdict, kind conformance.SymptomKind, subject, headline, expected, seen string) deviation {
	return deviation{
		verdict: v, ofBytes: !x.t.Rewrites,
		Break: conformance.Break{Law: lawAnswer, Reason: reasonWhole, Expected: expected, Seen: seen, Symptom: loses(kind, subject, headline)},
	}
}

var inventsEnding = conformance.Symptom{Cause: "invented ending"}

// judgeFailure sees that the client can tell that the answer is not finished.
func (x *exchange) judgeFailure(p plan, r *llmmodel.Reader) []deviation {
	broken := x.client.Resp.Status != http.StatusOK || x.ended() && !x.client.Resp.End.Clean() && !r.Closed()
	unraised := func(f llmmodel.Fault) bool { return f.Kind == llmmodel.Omitted && f.Event == "error" }
	if i := slices.IndexFunc(r.Faults(), unraised); i >= 0 && !broken {
		d := x.faultDeviation(r.Faults()[i])
		d.claims = []repro.Expectation{atClient(true, "EVENT", `"error":`)}
		return []deviation{d}
	}
	if broken || raises(r) {
		return nil
	}
	model, ending := x.down.model, r.Answer().Ending
	added, word := model.Field(llmmodel.EndingPart), model.Word(ending)
	verdict := conformance.Fail
	switch {
	case ending == llmmodel.Unknown, ending.Abandoned(), ending == llmmodel.Length && x.down == responses:
		return nil // these say that something is wrong
	case ending == llmmodel.Length:
		verdict = conformance.Lax // the client knows that the answer is cut, but not that it may try again
	case ending != "":
	case r.Closed() && x.down == anthropic:
		added, word = "message_stop", "message_stop" // without it the JavaScript SDK raises an error
	case p.Failure == sendsError:
		unnamed := func(f llmmodel.Fault) bool { return f.Kind == llmmodel.Unnamed && f.Level == llmmodel.Breaks }
		if i := slices.IndexFunc(r.Faults(), unnamed); i >= 0 {
			return []deviation{x.faultDeviation(r.Faults()[i])} // the SDKs skip an error without a name, like any other event
		}
		if x.down == responses {
			verdict = conformance.Lax // both SDKs miss the last event
		}
		d := x.differs(verdict, conformance.SymptomMissing, "error", "Drops an error that the upstream sends in mid-stream", "an error event, or a broken response", x.lastWords())
		d.Reason, d.Timed, d.claims = "an error in mid-stream must reach the client", !x.ended(), []repro.Expectation{atClient(true, "EVENT", `"error"`)}
		return []deviation{d}
	default:
		return nil
	}
	headline := "Adds " + added + ", so that half an answer looks finished, although the upstream"
	d := x.differs(verdict, conformance.SymptomUnexpected, "ending", headline, "an error, or no such reason", "the reason "+strconv.Quote(word))
	d.Reason, d.Symptom.Cause, d.ofBytes = "an answer that broke off must not get a reason for ending", inventsEnding.Cause, false
	d.Symptom, d.claims = d.Symptom.For(string(p.Failure)), []repro.Expectation{atClient(false, "EVENT", strconv.Quote(word))}
	return []deviation{d}
}

// reportAnswer reports deviations. If a simpler stream fails in a way that explains them, it reports that failure instead.
func (t *T) reportAnswer(x *exchange, p plan, all []deviation) {
	if slices.ContainsFunc(all, func(d deviation) bool { return d.ofBytes && d.verdict != conformance.Info }) {
		features := []feature{packed, split, nonASCII, multiLine, padded, fieldLike, withType}
		if p.Pings && x.up.format != anthropic {
			features = append(features, commented)
		}
		if res, ok, _ := t.simplerFailure(features, samples); ok {
			t.adopt(res, false)
			t.Stop()
		}
	}
	t.findCauses(p, all)
	for _, d := range all {
		if slices.Contains(t.told, d.Symptom.Headline) {
			continue
		}
		t.told = append(t.told, d.Symptom.Headline)
		switch d.verdict {
		case conformance.Fail:
			t.Broken(d.Break)
		case conformance.Lax:
			t.Loose(d.Break)
		default:
			t.Chose(lawAnswer, "a gateway may do this: "+d.Symptom.Headline, d.Seen)
		}
	}
}
