package sseproxy

import (
	"cmp"
	"encoding/json"
	"fmt"
	"net/http"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/sse/eventdiff"
)

const answerText = "Grüße, 世界! 😀 \"Quoted\", a \\ and\n\n  an indented line.\ndata: [DONE]\n"

var answers = []struct {
	id string
	answer
}{
	{"text", answer{text: answerText, reason: "stop"}},
	{"length", answer{text: "Cut sho", reason: "length"}},
	{"tool-calls", answer{text: "Let me look.", reason: "tool_calls", calls: []toolCall{
		{toolNames[0], `{"city": "Zürich 東京", "days": [1, 2], "note": "a \"b\"\n"}`}, {toolNames[1], `{"city": "Oslo"}`},
	}}},
}

func llmCases() (cases []conformance.Case) {
	for _, f := range []*format{openAI, anthropic} {
		option := strings.ToLower(strings.Fields(f.name)[0])
		for _, a := range answers {
			title := fmt.Sprintf("an answer in the %s format arrives whole (%s)", f.name, a.id)
			cases = append(cases, newCase("llm/"+option+"/"+a.id, title, lawAnswer, func(t *T) { relaysAnswer(t, f, a.answer) }, option))
		}
		title := "an answer in the " + f.name + " format that breaks off does not look finished"
		cases = append(cases, newCase("llm/"+option+"/broken-off", title, lawAnswer, func(t *T) { brokenAnswer(t, f) }, option))
	}
	return cases
}

// openAnswer opens a stream in a format, which a relay of any events is not told of.
func (t *T) openAnswer(f *format, tools bool) *exchange {
	x := t.open("", ask{tools: tools})
	if !t.format.llm() {
		x.speak(f, f)
	}
	x.head()
	return x
}

// assembled returns the client's answer, without the events that a plain relay adds.
func (x *exchange) assembled() answer {
	return x.down.assemble(x.relay.Relayed())
}

func relaysAnswer(t *T, f *format, want answer) {
	x := t.openAnswer(f, want.calls != nil)
	for _, event := range x.up.answer(want) {
		x.write(event)
		time.Sleep(pause / 3)
	}
	x.end()
	x.await(2*t.Timing().Reply, func() bool { return x.ended() || x.assembled().closed })
	got := x.assembled()
	b := conformance.Break{Law: lawAnswer, Reason: "the answer must arrive as the upstream gave it", Timed: !x.ended() && !got.closed}
	t.Step()
	switch {
	case x.client.Resp.Status != http.StatusOK:
		t.Inconclusive("the client has: %s", x.client.Answer())
	case got.misuse != "":
		b.Symptom, b.Expected, b.Seen = loses(conformance.SymptomMalformed, "answer", got.misuse), strconv.Quote(want.text), strconv.Quote(got.text)
	case got.text != want.text:
		b.Symptom, b.Expected, b.Seen = eventdiff.Value("answer's text", want.text, got.text), strconv.Quote(want.text), strconv.Quote(got.text)
	case !slices.EqualFunc(got.calls, want.calls, sameCall):
		b.Symptom, b.Expected, b.Seen = changedCalls(want.calls, got.calls), fmt.Sprint(want.calls), fmt.Sprint(got.calls)
	case got.reason != want.reason:
		b.Symptom = loses(conformance.SymptomChanged, "ending", "Changes the reason for which an answer ended")
		b.Expected, b.Seen = want.reason, cmp.Or(got.reason, "none")
		if got.reason == "" {
			b.Symptom.Headline = "Drops the reason for which an answer ended"
		}
	case !got.closed:
		b.Symptom, b.Expected, b.Seen = loses(conformance.SymptomMissing, "ending", "Does not end an answer with message_stop"), "its closing event", "none"
		if x.down == openAI {
			// OpenAI's SDKs also take the end of the response, but other clients wait for the marker.
			b.Symptom = misbehaves(conformance.SymptomMissing, "ending", "Does not end an answer with data: [DONE]")
			t.Loose(b)
			return
		}
	default:
		return
	}
	if got.failed != "" {
		b.Seen += "; then the client fails on: " + got.failed
	}
	t.blame(b, []feature{packed, split, nonASCII, multiLine, padded, fieldLike, withType}, samples)
}

// sameCall compares arguments as JSON, since a gateway may write them anew.
func sameCall(a, b toolCall) bool {
	var first, second any
	return a.name == b.name && json.Unmarshal([]byte(a.arguments), &first) == nil && json.Unmarshal([]byte(b.arguments), &second) == nil && reflect.DeepEqual(first, second)
}

func changedCalls(want, got []toolCall) conformance.Symptom {
	headline := "Changes the arguments of a tool call"
	switch {
	case len(got) == 0:
		headline = "Drops tool calls"
	case len(got) < len(want):
		headline = "Merges or drops parallel tool calls"
	case len(got) > len(want):
		headline = "Splits one tool call into several"
	case !slices.EqualFunc(want, got, func(a, b toolCall) bool { return a.name == b.name }):
		headline = "Changes the name of a tool call"
	}
	return loses(conformance.SymptomChanged, "tool call", headline)
}

func brokenAnswer(t *T, f *format) {
	x := t.openAnswer(f, false)
	x.write(x.up.opening)
	x.say("The beginning")
	x.await(t.Timing().Quiet, func() bool { return x.assembled().text != "" })
	x.abort(true)
	x.await(t.Timing().Reply, x.ended)
	got := x.assembled()
	t.Expect(got.reason == "" || got.reason == "error" || got.failed != "" || !x.client.Resp.End.Clean() && !got.closed, conformance.Break{
		Law: lawAnswer, Reason: "an answer that broke off must not get a reason for ending", Expected: "an error, or no such reason",
		Seen: "the reason " + strconv.Quote(got.reason), Symptom: inventsEnding,
	})
}
