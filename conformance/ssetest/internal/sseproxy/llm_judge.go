package sseproxy

import (
	"cmp"
	"fmt"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/repro"
	"github.com/assay/assay/conformance/internal/sse/eventdiff"
	"github.com/assay/assay/conformance/internal/sse/monitor"
	"github.com/assay/assay/model/eventbusmodel"
	"github.com/assay/assay/model/llmmodel"
)

const reasonWhole = "the answer must arrive as the upstream gave it"

// A deviation is one way in which the client's answer is not the upstream's.
type deviation struct {
	conformance.Break
	verdict conformance.Verdict
	// ofBytes says that a fault in passing on any events would show in the same way.
	ofBytes bool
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
	d.ofBytes = f.Kind == llmmodel.NotJSON || !x.t.Rewrites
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
	sent := x.up.follow(eventbusmodel.ParseStream(x.sent).Events)
	if slices.ContainsFunc(sent.Faults(), func(f llmmodel.Fault) bool { return f.Level == llmmodel.Breaks }) {
		return nil
	}
	for _, f := range monitor.Distinct(r.Faults()) {
		if f.Level == llmmodel.Breaks {
			all = append(all, x.faultDeviation(f).Break)
		}
	}
	return all
}

// always reports whether even the plainest stream shows a symptom.
func (t *T) always(s conformance.Symptom) bool { return slices.Contains(t.shown, s.Headline) }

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
		if unusual := p.unusual(); unusual != "" {
			d.Symptom = d.Symptom.For("when " + unusual)
		}
		return []deviation{d}
	}
	r.End()
	c := comparison{exchange: x, plan: p, want: x.given(), got: r.Answer(), faults: r.Faults(), translated: x.up.format != x.down}
	for _, f := range monitor.Distinct(c.faults) {
		if f.Level == llmmodel.Remark {
			continue
		}
		d := x.faultDeviation(f)
		d.claims = x.faultClaims(p, f)
		if f.Kind == llmmodel.WrongValue && c.got.Ending == llmmodel.Unknown && f.Detail == "" && c.keepsEnding() {
			d.verdict = conformance.Fail // the application does not learn why the answer ended
		}
		all = append(all, d)
	}
	all = append(all, c.differences()...)
	for i := range all {
		all[i].Timed = !x.ended() && !r.Closed()
		// The formats allow it, but the official servers finish one call before they begin the next.
		if p.Interleaved && all[i].verdict == conformance.Fail && !x.t.always(all[i].Symptom) {
			all[i].verdict = conformance.Lax
		}
	}
	return all
}

// unusual names what a plan has beyond text.
func (p plan) unusual() string {
	switch {
	case p.Reasoning != nil:
		return "it has reasoning"
	case p.Refusal != nil:
		return "it is a refusal"
	case p.Calls != nil:
		return "it has tool calls"
	case p.Ending != "":
		return "it ends with " + string(p.Ending)
	}
	return ""
}

func (x *exchange) lastWords() string {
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
	if broken || raises(r) {
		return nil
	}
	model, ending := x.down.model, r.Answer().Ending
	added, word := model.Field(llmmodel.EndingPart), model.Word(ending)
	verdict := conformance.Fail
	switch {
	case ending == llmmodel.Unknown, ending == llmmodel.Length && x.down == responses:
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

// A comparison holds the upstream's answer against the client's.
type comparison struct {
	*exchange
	plan       plan
	want, got  llmmodel.Answer
	faults     []llmmodel.Fault
	translated bool
	found      []deviation
}

func (c *comparison) differences() []deviation {
	for _, part := range []struct {
		llmmodel.Part
		compare func()
	}{
		{llmmodel.TextPart, c.text},
		{llmmodel.ReasoningPart, c.reasoning},
		{llmmodel.SignaturePart, c.signature},
		{llmmodel.RefusalPart, c.refusal},
		{llmmodel.CallsPart, c.calls},
		{llmmodel.EndingPart, c.ending},
		{llmmodel.UsagePart, c.usage},
	} {
		if !slices.ContainsFunc(c.faults, func(f llmmodel.Fault) bool { return hides(f, part.Part) }) {
			part.compare()
		}
	}
	return c.found
}

// field returns the name of a part at the client or, if its format has none, at the upstream.
func (c *comparison) field(p llmmodel.Part) string {
	return cmp.Or(c.down.model.Field(p), c.up.model.Field(p))
}

// value compares one text of the answers.
func (c *comparison) value(v conformance.Verdict, field, want, got string) {
	kind, verb := conformance.SymptomChanged, "Changes "
	switch {
	case want == got:
		return
	case got == "":
		kind, verb = conformance.SymptomMissing, "Drops "
	case want == "":
		kind, verb = conformance.SymptomUnexpected, "Adds "
	}
	d := c.differs(v, kind, field, verb+field, strconv.Quote(want), strconv.Quote(got))
	d.claims = lostWords(want)
	c.found = append(c.found, d)
}

// unlessTranslated returns fail for a gateway that keeps the format, and v for one that translates.
func (c *comparison) unlessTranslated(v conformance.Verdict) conformance.Verdict {
	if c.translated {
		return v
	}
	return conformance.Fail
}

// reasoningInText reports whether the reasoning stands before the text, as some gateways offer for clients that know no other place.
func (c *comparison) reasoningInText() bool {
	return c.want.Reasoning != "" && strings.Contains(c.got.Text, c.want.Reasoning) && strings.HasSuffix(c.got.Text, c.want.Text)
}

func (c *comparison) refusalInText() bool {
	return c.translated && c.want.Refusal != "" && c.got.Text == c.want.Text+c.want.Refusal
}

func (c *comparison) text() {
	if c.want.Text == c.got.Text || c.reasoningInText() || c.refusalInText() {
		return
	}
	d := c.differs(conformance.Fail, "", "", "", strconv.Quote(c.want.Text), strconv.Quote(c.got.Text))
	d.Symptom, d.ofBytes, d.claims = eventdiff.Value("answer's text", c.want.Text, c.got.Text), true, lostWords(c.want.Text)
	c.found = append(c.found, d)
}

func (c *comparison) reasoning() {
	v := c.unlessTranslated(conformance.Lax)
	// OpenAI's chat completions have no field of their own for it.
	unofficial := c.translated && (c.up.format == openAI || c.down == openAI)
	if unofficial || c.reasoningInText() || !c.asked.reasoning && c.down != openAI {
		v = conformance.Info
	}
	c.value(v, c.field(llmmodel.ReasoningPart), c.want.Reasoning, c.got.Reasoning)
}

// signature is judged only where it can be sent back as it is.
func (c *comparison) signature() {
	if c.want.Reasoning == "" || c.got.Reasoning != c.want.Reasoning {
		return
	}
	if c.want.Signature != "" && (!c.translated || c.got.Signature == "") {
		c.value(c.unlessTranslated(conformance.Info), c.field(llmmodel.SignaturePart), c.want.Signature, c.got.Signature)
	}
	if c.want.Redacted != "" {
		c.value(c.unlessTranslated(conformance.Info), "redacted_thinking", c.want.Redacted, c.got.Redacted)
	}
}

func (c *comparison) refusal() {
	v := conformance.Fail
	if c.translated && (c.down == anthropic || c.up.format == anthropic || c.refusalInText()) {
		v = conformance.Info
	}
	c.value(v, "refusal", c.want.Refusal, c.got.Refusal)
}

func (c *comparison) calls() {
	want, got := c.want.Calls, c.got.Calls
	same := func(equal func(a, b llmmodel.Call) bool) bool { return slices.EqualFunc(want, got, equal) }
	v, headline := conformance.Fail, ""
	var claims []repro.Expectation
	for _, call := range want {
		claims = slices.Concat(claims, lostWords(call.Name), lostWords(call.Arguments))
	}
	switch {
	case len(got) == 0 && len(want) > 0:
		headline = "Drops tool calls"
	case len(got) < len(want):
		headline = "Merges or drops parallel tool calls"
	case len(got) > len(want):
		headline = "Splits one tool call into several"
	case !same(func(a, b llmmodel.Call) bool { return a.Name == b.Name }):
		headline = "Changes the name of a tool call"
	case !same(func(a, b llmmodel.Call) bool { return llmmodel.SameJSON(a.Arguments, cmp.Or(b.Arguments, "{}")) }):
		headline = "Changes the arguments of a tool call"
	case !same(func(_, b llmmodel.Call) bool { return b.Arguments != "" }):
		v, headline = conformance.Lax, "Leaves the arguments of a tool call without parameters empty, which is not JSON"
		claims = []repro.Expectation{atClient(true, "EVENT", `"{}"`)}
	case !same(func(a, b llmmodel.Call) bool { return a.ID == b.ID }):
		v, headline = conformance.Info, "Changes the id of a tool call" // which works, since the next request has both the call and its result
	default:
		return
	}
	d := c.differs(v, conformance.SymptomChanged, "tool call", headline, shownCalls(want), shownCalls(got))
	d.claims = claims
	c.found = append(c.found, d)
}

// keepsEnding reports whether the client's format has a word that means just what the upstream's does.
func (c *comparison) keepsEnding() bool {
	if c.want.Ending == llmmodel.Filtered {
		return !c.translated || c.up.format != anthropic && c.down != anthropic
	}
	return c.down.model.Word(c.want.Ending) != ""
}

func (c *comparison) ending() {
	want, got := c.want.Ending, c.got.Ending
	refused := c.translated && c.want.Refusal != "" && got == llmmodel.Filtered
	// A response has no word for tool calls, and an unknown word is a fault of the stream.
	followsCalls := c.down == responses && len(c.want.Calls) != len(c.got.Calls)
	if want == got || refused || followsCalls || got == llmmodel.Unknown {
		return
	}
	v, word := conformance.Info, c.down.model.Word(c.down.model.Nearest(want))
	if c.keepsEnding() {
		v = conformance.Fail
	}
	field := c.field(llmmodel.EndingPart)
	d := c.differs(v, conformance.SymptomChanged, "ending", "Changes "+field+", the reason for which an answer ended,", c.up.model.Word(want), c.down.model.Word(got))
	d.Symptom, d.claims = d.Symptom.For("from "+c.up.model.Word(want)), []repro.Expectation{atClient(true, "EVENT", strconv.Quote(word))}
	c.found = append(c.found, d)
}

func (c *comparison) usage() {
	want, got := c.want.Usage, c.got.Usage
	if !c.plan.Usage || want == got {
		return
	}
	v, kind, headline, lost := conformance.Fail, conformance.SymptomChanged, "", want.Output
	switch {
	case got == llmmodel.Usage{}:
		kind, headline = conformance.SymptomMissing, "Drops usage"
	case got.Output != want.Output:
		headline = "Changes the output tokens in usage"
	case got.Cached != want.Cached:
		headline, lost = "Changes the cached tokens in usage", want.Cached
	case got.Input != want.Input:
		headline, lost = "Changes the input tokens in usage", want.Input
		if c.translated && c.down == anthropic && got.Input <= 1 {
			v = conformance.Info // message_start is due before the upstream has counted
		}
	default:
		headline, lost = "Changes total_tokens in usage", want.Total
	}
	d := c.differs(v, kind, "usage", headline, shownUsage(want), shownUsage(got))
	d.claims = []repro.Expectation{atClient(true, "EVENT", "usage", strconv.Itoa(lost))}
	c.found = append(c.found, d)
}

func shownUsage(u llmmodel.Usage) string {
	return fmt.Sprintf("%d input tokens (%d cached), %d output, %d in all", u.Input, u.Cached, u.Output, u.Total)
}

func shownCalls(calls []llmmodel.Call) string {
	var shown []string
	for _, c := range calls {
		shown = append(shown, fmt.Sprintf("%s %s(%s)", c.ID, c.Name, c.Arguments))
	}
	return cmp.Or(strings.Join(shown, ", "), "no tool call")
}

// reportAnswer reports deviations, or in their place a simpler failure that explains them.
func (t *T) reportAnswer(all []deviation) {
	if slices.ContainsFunc(all, func(d deviation) bool { return d.ofBytes && d.verdict != conformance.Info }) {
		if res, ok := t.simplerFailure([]feature{packed, split, nonASCII, multiLine, padded, fieldLike, withType}, samples); ok {
			t.adopt(res, false)
			t.Stop()
		}
	}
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
