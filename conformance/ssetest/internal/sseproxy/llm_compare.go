package sseproxy

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/defect/repro"
	"github.com/assay/assay/conformance/internal/suite/sse/eventdiff"
	"github.com/assay/assay/model/llmmodel"
)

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
		{llmmodel.TokensPart, c.tokens},
	} {
		if !slices.ContainsFunc(c.faults, func(f llmmodel.Fault) bool { return hides(f, part.Part) }) {
			part.compare()
		}
	}
	for i := range min(c.plan.Others, len(c.want.Others), len(c.got.Others)) {
		other := *c
		other.want, other.got, other.plan.Others, other.plan.Usage = c.want.Others[i], c.got.Others[i], 0, false
		c.found = other.differences()
	}
	return c.found
}

// lostChoices returns the deviation of a gateway that passes on fewer choices than its client asked for and got from the upstream.
func (c *comparison) lostChoices() (d deviation, lost bool) {
	want, got := 1+min(c.plan.Others, len(c.want.Others)), 1+len(c.got.Others)
	var headline string
	switch {
	case c.down != openAI || want == 1:
		return d, false
	case len(c.got.Text) > len(c.want.Text) && !c.reasoningInText() || len(c.got.Calls) > len(c.want.Calls):
		headline = "Passes on several choices as choice 0"
	case got < want && c.got.Ending != "":
		headline = "Drops the choices after the first"
	default:
		return d, false
	}
	d = c.differs(conformance.Fail, conformance.SymptomMissing, "choices", headline, fmt.Sprint(want, " choices; in the first ", shownChoice(c.want)), fmt.Sprint(got, "; in the first ", shownChoice(c.got)))
	d.named = true
	for _, spelling := range []string{`"index":1,"delta"`, `"index": 1, "delta"`} {
		d.claims = append(d.claims, atClient(true, "EVENT", spelling))
	}
	return d, true
}

func shownChoice(a llmmodel.Answer) string {
	return fmt.Sprintf("%q and %s", a.Text, shownCalls(a.Calls))
}

func (c *comparison) tokens() {
	want, got := c.want.Tokens, c.got.Tokens
	if !c.plan.Logprobs || c.down != openAI || slices.Equal(want, got) {
		return
	}
	kind, headline := conformance.SymptomChanged, "Changes logprobs"
	if len(got) < len(want) {
		kind, headline = conformance.SymptomMissing, "Drops logprobs"
	}
	d := c.differs(conformance.Fail, kind, "logprobs", headline, fmt.Sprint(want), fmt.Sprint(got))
	for _, token := range want {
		d.claims = append(d.claims, atClient(true, "EVENT", fmt.Sprint(token.Logprob)))
	}
	c.found = append(c.found, d)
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
	d.claims, d.Symptom.Effect = claims, whatBecomesOf(want, got)
	c.found = append(c.found, d)
}

// whatBecomesOf says what the client has of the first tool call that it cannot run as it was meant.
func whatBecomesOf(want, got []llmmodel.Call) string {
	for i, call := range want {
		which := "the tool call"
		if len(want) > 1 {
			which = fmt.Sprint("tool call ", 1+i, " of ", len(want))
		}
		switch {
		case i >= len(got):
			return which + " does not arrive"
		case got[i].Name != call.Name:
			return fmt.Sprintf("%s arrives for the tool %.40q", which, got[i].Name)
		case llmmodel.SameJSON(call.Arguments, got[i].Arguments):
		case got[i].Arguments == "" || got[i].Arguments == "{}":
			return which + " arrives with empty arguments"
		case !json.Valid([]byte(got[i].Arguments)):
			return which + " arrives with arguments that are not JSON"
		default:
			return which + " arrives with other arguments"
		}
	}
	if len(got) > len(want) {
		return fmt.Sprintf("%d tool calls arrive for %d", len(got), len(want))
	}
	return ""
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
	if want == got && !c.translated {
		c.value(conformance.Lax, "stop_sequence", c.want.Sequence, c.got.Sequence)
	}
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
	headline := "Reports a wrong reason for the end of an answer"
	if want.Cut() && !got.Cut() {
		headline = "Makes a cut answer look complete"
	}
	d := c.differs(v, conformance.SymptomChanged, "ending", headline, c.shownEnding(c.down.model.Nearest(want)), c.shownEnding(got))
	d.Symptom, d.claims = d.Symptom.For(endingClauses[want]), []repro.Expectation{atClient(true, "EVENT", strconv.Quote(word))}
	c.found = append(c.found, d)
}

// endingClauses name the endings in no format's words, since the upstream's word may mean nothing to the client.
var endingClauses = map[llmmodel.Ending]string{
	llmmodel.Stop:         "at its usual end",
	llmmodel.Length:       "at the token limit",
	llmmodel.ToolCalls:    "at a tool call",
	llmmodel.Filtered:     "at a content filter",
	llmmodel.StopSequence: "at a stop sequence",
	llmmodel.Paused:       "at a pause of the model",
	llmmodel.ContextFull:  "at the end of the context window",
}

// shownEnding returns an ending as the client's format has it.
func (c *comparison) shownEnding(e llmmodel.Ending) string {
	word := strconv.Quote(c.down.model.Word(e))
	if c.down == responses && e.Cut() {
		return `status "incomplete" with the reason ` + word
	}
	return c.field(llmmodel.EndingPart) + " " + word
}

func (c *comparison) usage() {
	want, got := c.want.Usage, c.got.Usage
	if !c.plan.Usage || c.played.Uncounted {
		return
	}
	v, kind, headline, lost := conformance.Fail, conformance.SymptomChanged, "", want.Output
	switch {
	case got == llmmodel.Usage{}:
		kind, headline = conformance.SymptomMissing, "Drops usage"
	case got.Output != want.Output:
		headline = "Changes the output tokens in usage"
	case got.Input != want.Input:
		v, headline = c.inputTokens()
		lost = want.Input
		if c.down == anthropic { // which counts the cached ones apart
			lost -= want.Cached + want.Written
		}
	case got.Cached != want.Cached:
		headline, lost = "Changes the cached tokens in usage", want.Cached
		if got.Cached == 0 {
			v, kind, headline = c.unlessTranslated(conformance.Lax), conformance.SymptomMissing, "Drops the cached tokens from usage"
		}
	case got.Total != want.Total:
		headline, lost = "Changes total_tokens in usage", want.Total
	case want.Reasoning > 0 && got.Reasoning != want.Reasoning:
		v, headline, lost = c.lostDetail(), "Loses the reasoning tokens from usage", want.Reasoning
	case want.Written > 0 && got.Written != want.Written && c.down == anthropic:
		v, headline, lost = c.lostDetail(), "Loses cache_creation_input_tokens from usage", want.Written
	case want.Written > 0 && got.Written != want.Written:
		v, headline, lost = c.lostDetail(), "Loses cache_write_tokens from usage", want.Written
	default:
		return
	}
	d := c.differs(v, kind, "usage", headline, shownUsage(want), shownUsage(got))
	if got.Input != want.Input && got != (llmmodel.Usage{}) {
		d.Symptom.Effect = fmt.Sprintf("of %d input tokens, %d of them cached, the client is told %d", want.Input, want.Cached, got.Input)
	}
	d.claims = []repro.Expectation{atClient(true, "EVENT", "usage", strconv.Itoa(lost))}
	c.found = append(c.found, d)
}

// lostDetail is the verdict on a lost count of reasoning tokens or cache writes. Neither vendor says that its counts mean the other's.
func (c *comparison) lostDetail() conformance.Verdict {
	if (c.up.format == anthropic) != (c.down == anthropic) {
		return conformance.Info
	}
	return conformance.Lax
}

// inputTokens names a wrong count of input tokens. OpenAI's includes the cached ones, and Anthropic's does not.
func (c *comparison) inputTokens() (conformance.Verdict, string) {
	const changes = "Changes the input tokens in usage"
	want, got := c.want.Usage, c.got.Usage
	switch missing := want.Input - got.Input; {
	case c.translated && c.down == anthropic && got.Input <= 1:
		return conformance.Info, changes // message_start is due before the upstream has counted
	case missing == -want.Cached, missing == -want.Cached-want.Written:
		return conformance.Fail, "Counts cached tokens twice in usage"
	case missing == want.Cached, missing == want.Cached+want.Written:
		return conformance.Fail, "Leaves cached tokens out of the input tokens in usage"
	case missing == want.Written:
		return c.unlessTranslated(conformance.Lax), "Leaves the tokens that were written to the cache out of the input tokens in usage"
	}
	return conformance.Fail, changes
}

func shownUsage(u llmmodel.Usage) string {
	return fmt.Sprintf("%d input tokens (%d cached, %d written to the cache), %d output (%d reasoning), %d in all",
		u.Input, u.Cached, u.Written, u.Output, u.Reasoning, u.Total)
}

func shownCalls(calls []llmmodel.Call) string {
	var shown []string
	for _, c := range calls {
		shown = append(shown, fmt.Sprintf("%s %s(%s)", c.ID, c.Name, c.Arguments))
	}
	return cmp.Or(strings.Join(shown, ", "), "no tool call")
}
