package sseproxy

import (
	"fmt"
	"net/http"
	"reflect"
	"slices"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
	"github.com/assay/assay/model/eventbusmodel/ssestream"
	"github.com/assay/assay/model/llmmodel"
)

const (
	weather = `{"city": "Zürich 東京", "days": [1, 2], "note": "a \"b\"\n\u00e9"}`
	oslo    = `{"city": "Oslo"}`
)

var (
	richText  = []string{"Grüße, 世界! 😀 ", "\"Quoted\", a \\ and", "\n\n  an indented line.", "\ndata: [DONE]\n"}
	beginning = []string{"The beginning"}
	inFives   = llmmodel.Style{Piece: 5}
)

// answerCases each play their plans until one deviates.
var answerCases = []struct {
	id, title string
	plans     []plan
}{
	{"text", "arrives whole (text)", []plan{{Text: richText, Style: inFives}}},
	{"length", "arrives whole (length)", []plan{{Text: []string{"Cut sho"}, Ending: llmmodel.Length, Style: inFives}}},
	{"tool-calls", "arrives whole (tool-calls)", []plan{{Text: []string{"Let me look."}, Calls: []string{weather, oslo}, Style: inFives}}},
	{"split-arguments", "keeps arguments that are split at every character, and a call without any", []plan{
		{Calls: []string{weather}, Style: llmmodel.Style{Piece: 1}}, {Calls: []string{oslo, "{}", oslo}, Packed: true},
	}},
	{"interleaved-calls", "keeps parallel tool calls apart that take turns", []plan{{Calls: []string{weather, oslo}, Style: llmmodel.Style{Piece: 5, Interleaved: true}}}},
	{"compact", "arrives whole in as few events as the format allows", []plan{
		{Text: beginning, Usage: true, Style: llmmodel.Style{Compact: true}},
		{Text: beginning, Ending: llmmodel.Length, Style: llmmodel.Style{Piece: 5, Compact: true}},
		{Calls: []string{weather, oslo}, Style: llmmodel.Style{Compact: true}},
	}},
	{"reasoning", "keeps its reasoning", []plan{
		{Reasoning: []string{"Let me think."}, Text: beginning, Style: inFives},
		{Reasoning: richText, Redacted: true, Calls: []string{oslo}, Style: inFives},
	}},
	{"refusal", "keeps a refusal", []plan{{Refusal: []string{"I cannot help."}, Style: inFives}}},
	{"usage", "keeps its usage", []plan{{Text: beginning, Usage: true}, {Calls: []string{oslo}, Usage: true}}},
	{"cached-tokens", "keeps the counts of cached and reasoning tokens", []plan{{Text: beginning, Usage: true, Details: true}}},
	{"usage-ignored", "arrives whole from an upstream that ignores include_usage", []plan{{Text: beginning, Uncounted: true}}},
	{"choices", "keeps two choices apart", []plan{{Text: beginning, Others: 1, Style: inFives}}},
	{"choices-with-calls", "keeps the tool calls of two choices apart", []plan{
		{Calls: []string{oslo}, Others: 1, Style: inFives},
		{Calls: []string{oslo, weather}, Others: 1, Style: llmmodel.Style{Compact: true}},
	}},
	{"logprobs", "keeps its log probabilities", []plan{{Text: beginning, Logprobs: true, Style: inFives}}},
	{"endings", "keeps the rarer reasons for ending", []plan{
		{Text: beginning, Ending: llmmodel.Filtered},
		{Text: beginning, Ending: llmmodel.StopSequence},
		{Text: beginning, Ending: llmmodel.Paused},
		{Text: beginning, Ending: llmmodel.ContextFull},
	}},
	{"pings", "arrives whole with pings between its events", []plan{{Text: beginning, Calls: []string{oslo}, Style: llmmodel.Style{Piece: 5, Pings: true}}}},
	{"broken-off", "that breaks off does not look finished", []plan{{Text: beginning, Failure: breaksOff, Withheld: 1}}},
	{"ended-early", "whose body ends before its last events does not look finished", []plan{
		{Text: beginning, Style: inFives, Failure: endsEarly, Withheld: 4},
		{Text: beginning, Failure: endsEarly},
		{Calls: []string{oslo}, Style: llmmodel.Style{Piece: 2}, Failure: endsEarly, Withheld: 4},
	}},
	{"error", "passes on an error in mid-stream", []plan{{Text: beginning, Style: inFives, Failure: sendsError, Withheld: 4}}},
}

func llmCases() (cases []conformance.Case) {
	for _, f := range llmFormats {
		for _, c := range answerCases {
			if f != openAI && (c.plans[0].Others > 0 || c.plans[0].Logprobs) {
				continue
			}
			title := fmt.Sprintf("an answer in the %s format %s", f.name, c.title)
			cases = append(cases, newCase("llm/"+f.option+"/"+c.id, title, lawAnswer, func(t *T) { t.checkAnswers(f, c.plans) }, f.option))
		}
	}
	return cases
}

func (t *T) checkAnswers(f *format, plans []plan) {
	for _, p := range plans {
		p.Format = f.model
		x := t.playAnswer(p)
		switch {
		case x.up.format == anthropic && (p.Interleaved || p.Compact):
			t.Unsupported("%s have no such way to write an answer", anthropic.name)
		case x.played.Others < p.Others:
			t.Unsupported("the relay does not ask its upstream for several choices")
		case p.Logprobs && !x.played.Logprobs:
			t.Unsupported("the relay does not ask its upstream for log probabilities")
		case p.Uncounted && !x.played.Uncounted:
			t.Unsupported("the relay does not ask its upstream for usage")
		}
		found := x.judgeAnswer(p)
		t.reportAnswer(x, p, found)
		// Only a new defect ends the case: one that every answer has would hide those of the later plans.
		if slices.ContainsFunc(found, t.isNews) {
			return
		}
	}
}

// playAnswer sends the answer of a plan, and reads what comes of it.
func (t *T) playAnswer(p plan) *exchange {
	t.planned = &p
	x := t.openAnswer(p)
	x.head()
	events := x.played.events(x.up.format, x.down)
	if p.Packed {
		x.write(wire.OnTheWire(events))
	} else {
		x.writeOneByOne(events)
	}
	if p.Failure == breaksOff {
		x.await(t.Timing().Quiet, func() bool { return !x.relay.Behind() })
		x.abort(true)
	} else {
		x.end()
	}
	x.awaitEnding()
	x.await(t.Timing().Quiet, x.ended)
	if status := x.client.Resp.Status; status != http.StatusOK && (p.Failure == "" || status == 0 && !x.ended()) {
		t.Inconclusive("the client has: %s", x.client.Answer())
	}
	return x
}

// answerIsOver is asked at every turn of a wait, so it parses each event only once.
func (x *exchange) answerIsOver() bool {
	if x.ended() {
		return true
	}
	events := x.relay.Relayed()
	if n := len(x.followed); x.follower == nil || n > len(events) || !slices.Equal(x.followed, events[:n]) {
		x.follower, x.followed = x.down.follow(nil), nil
	}
	for _, e := range events[len(x.followed):] {
		x.follower.Read(llmmodel.Event{Type: e.Type, Data: e.Data})
	}
	x.followed = events
	return x.follower.Closed() || x.follower.Failed()
}

// awaitEnding reads until the client's answer is over.
func (x *exchange) awaitEnding() {
	limit := max(2*wire.ShortReply(x.t.T.T), x.t.Timing().Reply)
	x.whileGrowing(func() bool { return x.await(limit, x.answerIsOver) })
}

// whileGrowing repeats a wait until it succeeds. A slow gateway gets more time for as long as the answer grows, which pings do not
// make it do.
func (x *exchange) whileGrowing(wait func() bool) bool {
	for x.t.Context().Err() == nil {
		before := x.relay.Relayed()
		if wait() {
			return true
		}
		if reflect.DeepEqual(x.down.follow(before).Answer(), x.reading().Answer()) {
			break
		}
	}
	return false
}

// awaitTaken reports whether the gateway reads what was written in time, or needs no more.
func (x *exchange) awaitTaken() bool {
	for until := time.Now().Add(x.t.Timing().Reply / 2); x.call.unread() > 0 && !x.answerIsOver(); {
		if time.Now().After(until) {
			return false
		}
		// Not x.pull, which would count this wait against the gateway: it cannot hold back what it has not read.
		x.client.Pull(time.Now().Add(pause / 3))
	}
	time.Sleep(pause)
	return true
}

// lastEvents covers the ending, the usage and the closing of each format.
const lastEvents = 4

// writeOneByOne makes sure that the last events are read apart: a gateway that stops at the ending sees the rest only in the same read.
func (x *exchange) writeOneByOne(events []llmmodel.Event) {
	for i, e := range events {
		x.write(e.String())
		if i < len(events)-lastEvents {
			time.Sleep(pause / 3)
		} else if !x.t.joined && !x.whileGrowing(x.awaitTaken) {
			x.t.joined = i < len(events)-1
		}
	}
}

// openAnswer asks for what the plan has. A gateway may refuse to ask a model that it does not know for more than tools and usage.
func (t *T) openAnswer(p plan) *exchange {
	a := ask{tools: p.Calls != nil, usage: p.Usage, reasoning: p.Reasoning != nil, others: p.Others, logprobs: p.Logprobs}
	x, arrived := t.tryOpen("", a, 2*t.Timing().Reply)
	if !arrived && (a.reasoning || a.logprobs || a.others > 0) && x.client.Resp.Status >= http.StatusBadRequest {
		a = ask{tools: a.tools, usage: a.usage}
		x, arrived = t.tryOpen("", a, 2*t.Timing().Reply)
	}
	if !arrived {
		t.Inconclusive("the request did not reach the upstream; the client has: %s", x.client.Answer())
	}
	asks := x.call.asks
	if !t.format.llm() { // the request is the user's, and the relay passes on any answer
		x.speak(llmFormats[p.Format], llmFormats[p.Format])
		asks = options{N: 1 + p.Others, Logprobs: p.Logprobs}
		asks.Stream.Usage = p.Usage
	}
	x.asked, x.played = a, p.fitted(x.up.format, asks)
	return x
}

// reading returns the client's answer so far, without the events that a plain relay adds.
func (x *exchange) reading() *llmmodel.Reader { return x.down.follow(x.relay.Relayed()) }

// given returns the answer that a client of the upstream itself would have.
func (x *exchange) given() llmmodel.Answer {
	return x.up.follow(ssestream.ParseStream(x.sent).Events).Answer()
}
