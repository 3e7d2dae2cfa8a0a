package llmmodel

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"

	_ "github.com/assay/assay/spec/testtier" // fixes rapid's seed
)

func read(f Format, events []Event) *Reader {
	r := NewReader(f)
	for _, e := range events {
		if e != (Event{}) {
			r.Read(e)
		}
	}
	r.End()
	return r
}

// findings returns the faults that are more than remarks, in short.
func findings(r *Reader) (all []string) {
	for _, f := range r.Faults() {
		if f.Level != Remark {
			all = append(all, fmt.Sprint(map[Level]string{Deviates: "deviates ", Breaks: "breaks "}[f.Level], f.Name()))
		}
	}
	return slices.Compact(all)
}

func drawStream(t *rapid.T) (Format, Answer, []Event) {
	f := rapid.SampledFrom(Formats()).Draw(t, "format")
	a := Answer{
		Reasoning: rapid.String().Draw(t, "reasoning"), Text: rapid.String().Draw(t, "text"), Usage: Usage{Input: 9, Cached: 2, Written: 4, Output: 3, Reasoning: 1, Total: 12},
		Ending: f.Nearest(rapid.SampledFrom([]Ending{Stop, Length, Filtered, StopSequence, Paused, ContextFull}).Draw(t, "ending")),
	}
	if a.Reasoning != "" && f != Chat {
		a.Signature = "c2ln"
	}
	if f != Messages {
		a.Refusal = rapid.String().Draw(t, "refusal")
	}
	for i := range rapid.IntRange(0, 3).Draw(t, "calls") {
		arguments := object{"a", rapid.String().Draw(t, "argument")}.String()
		a.Calls, a.Ending = append(a.Calls, Call{ID: fmt.Sprint("call_", i), Name: "tool", Arguments: arguments}), ToolCalls
	}
	switch f {
	case Chat:
		for _, r := range a.Text {
			a.Tokens = append(a.Tokens, Token{string(r), -0.5})
		}
		for i := range rapid.IntRange(0, 2).Draw(t, "others") {
			a.Others = append(a.Others, Answer{Text: fmt.Sprint("choice ", i), Calls: a.Calls, Ending: a.Ending})
		}
	case Messages:
		if a.Ending == StopSequence {
			a.Sequence = "###"
		}
	}
	s := Style{rapid.IntRange(0, 4).Draw(t, "piece"), rapid.Bool().Draw(t, "pings"), rapid.Bool().Draw(t, "interleaved"), rapid.Bool().Draw(t, "compact"), rapid.Bool().Draw(t, "unasked"), rapid.Make[Habits]().Draw(t, "habits")}
	return f, a, Write(f, a, s)
}

func TestWhatIsWrittenIsReadBack(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		f, a, events := drawStream(t)
		r := read(f, events)
		if diff := cmp.Diff(a, r.Answer()); diff != "" || findings(r) != nil || !r.Closed() || !r.Recognised() {
			t.Fatalf("%s: %v\n%s", f, findings(r), diff)
		}
	})
}

// make llm-sdks compares the words with those of the real SDKs.
func TestAnAnswerThatTheServerGivesUpIsNoFault(t *testing.T) {
	for f, words := range map[Format][]string{
		Messages:  {"schema_enforcement_failed", "server_timeout", "compaction"},
		Responses: {"max_messages", "steered", "reasoning_deadline_exceeded"},
	} {
		for _, word := range words {
			r := read(f, Write(f, Answer{Text: "Hel", Ending: Ending(word)}, Style{}))
			if e := r.Answer().Ending; findings(r) != nil || f.Word(e) != word || !e.Cut() {
				t.Errorf("%s, %s: the ending is %q, with the faults %v", f, word, e, findings(r))
			}
		}
	}
}

func TestAStreamThatStopsShortHasAFaultUnlessItTellsOfAnError(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		f, _, events := drawStream(t)
		events = events[:rapid.IntRange(0, len(events)-1).Draw(t, "sent")]
		if findings(read(f, events)) == nil {
			t.Fatalf("%s: no fault in %v", f, events)
		}
		if r := read(f, append(events, Fail(f, len(events))...)); !r.Failed() || findings(r) != nil {
			t.Fatalf("%s: %v", f, findings(r))
		}
	})
}

// make llm-sdks tries every such change on the real SDKs.
func TestEachChangeIsOneFault(t *testing.T) {
	a := Answer{Text: "Hello", Calls: []Call{{"call_0", "tool", `{"a":1}`}}, Ending: ToolCalls, Usage: Usage{Input: 9, Output: 3, Total: 12}}
	for _, c := range []struct {
		format         Format
		old, new, want string
	}{
		{Chat, `"choices"`, `"Choices"`, "breaks choices"},
		{Chat, `"role":"assistant",`, "", "breaks choices[].delta.role"},
		{Chat, `"id":"call_0",`, "", "breaks choices[].delta.tool_calls[].id"},
		{Chat, `"tool_calls":[{"index":0`, `"tool_calls":[{"index":1`, "breaks choices[].delta.tool_calls[].index"},
		{Chat, `"index":0,"function"`, `"index":0,"type":null,"function"`, "breaks choices[].delta.tool_calls[].type"},
		{Chat, `"chat.completion.chunk"`, `"chat.completion"`, "breaks object"},
		{Chat, `"finish_reason":"tool_calls"`, `"finish_reason":"tool_use"`, "deviates choices[].finish_reason"},
		{Chat, `"created":1700000000,`, "", "deviates created"},
		{Chat, `"Hello"`, `"Hello\ud83d"`, "breaks choices[].delta.content"},
		{Chat, `"Hello"`, `"\uDE00Hello"`, "breaks choices[].delta.content"},
		{Chat, `"Hello"`, `"\ud83d\ude00 \\ud83d \ufffd"`, ""},
		{Chat, `"Hello"}`, `"\ufffd"},"logprobs":{"content":[{"token":"\udcf0","logprob":-1}]}`, ""},
		{Messages, `"Hello"`, `"\ud83d"`, "breaks delta.text"},
		{Responses, `"output":[{`, `"items":[{`, "breaks response.output"},
		{Chat, `,"finish_reason":null`, "", ""},
		{Chat, `"index":0,"function":{`, `"index":0,"id":null,"function":{"name":"",`, ""},
		{Messages, `"type":"text_delta",`, "", "breaks delta.type"},
		{Messages, `,"usage":{"output_tokens":3}`, "", "breaks usage"},
		{Messages, `:1}"`, `:1]"`, "breaks delta.partial_json"},
		{Messages, `"model":"assay",`, "", "deviates message.model"},
		{Messages, `"text":""}`, `"text":"","citations":[]}`, ""},
		{Responses, `"item_id":"msg_0","output_index":0,"content_index":0,"logprobs":[],"delta"`, `"output_index":0,"content_index":0,"delta"`, "breaks item_id"},
		{Responses, `"delta":"Hello"`, `"delta":"Hallo"`, "deviates text|deviates part.text|deviates item.content|breaks response.output"},
		{Responses, `"sequence_number":3`, `"sequence_number":2`, "deviates sequence_number"},
		{Responses, `"temperature":1,`, "", ""},
	} {
		events := Write(c.format, a, Style{})
		valid := slices.Clone(events)
		for i := range events {
			events[i].Data = strings.ReplaceAll(events[i].Data, c.old, c.new)
		}
		if got := strings.Join(findings(read(c.format, events)), "|"); got != c.want || slices.Equal(events, valid) {
			t.Errorf("%s, %s for %s: %q, want %q", c.format, c.new, c.old, got, c.want)
		}
	}
}

func TestAnErrorEventNeedsAnErrorMember(t *testing.T) {
	for data, want := range map[string][]string{`{"message":"no"}`: {"breaks error"}, `{"error":{"message":"no"}}`: nil, "no": nil} {
		r := read(Chat, append(NewWriter(Chat).Begin(), Event{"error", data}))
		if !r.Failed() || !slices.Equal(findings(r), want) {
			t.Errorf("%s: failed %v, with %q", data, r.Failed(), findings(r))
		}
	}
}

func TestClosingATextThatWasNeverOpenedIsOneFault(t *testing.T) {
	for _, index := range []int{-1, 0, 7} {
		events := Write(Responses, Answer{Calls: []Call{{"call_0", "tool", "{}"}}}, Style{Compact: true})
		closes := typed(outputText+".done", "item_id", "", "output_index", index, "content_index", 0, "text", "", "sequence_number", 99)
		r := read(Responses, slices.Insert(events, 2, closes))
		breaking := slices.DeleteFunc(r.Faults(), func(f Fault) bool { return f.Level != Breaks })
		if len(breaking) != 1 || breaking[0].Kind != Unopened {
			t.Errorf("output_index %d: %+v", index, breaking)
		}
	}
}

func TestWhatRealServersAddIsNoFault(t *testing.T) {
	for _, c := range []struct {
		format Format
		at     int
		Event
	}{
		{Chat, 0, Event{Data: `{"id":"","object":"","created":0,"model":"","choices":[],"prompt_filter_results":[]}`}},
		{Chat, 2, Event{Data: `{"id":"","object":"","created":0,"model":"","choices":[{"index":0,"finish_reason":null,"content_filter_results":{}}]}`}},
		{Messages, 0, Event{"ping", `{"type":"ping"}`}},
		{Messages, 2, Event{"new_kind", `{"type":"new_kind"}`}},
		{Messages, 2, Event{blockDelta, `{"type":"content_block_delta","index":0,"delta":{"type":"citations_delta","citation":{}}}`}},
		{Messages, 6, Event{Data: done}},
		{Responses, 5, Event{"keepalive", `{"type":"keepalive"}`}},
		{Responses, 9, Event{Data: done}},
	} {
		r := read(c.format, slices.Insert(Write(c.format, Answer{Text: "Hello"}, Style{}), c.at, c.Event))
		if findings(r) != nil || r.Answer().Text != "Hello" {
			t.Errorf("%s with %s: %v, %+v", c.format, c.Data, findings(r), r.Answer())
		}
	}
}

func TestAnyDataIsRead(t *testing.T) {
	values := rapid.SampledFrom([]string{"null", "7", `"x"`, "[]", "[null]", "[7]", "{}", "-1", "1e300", "true"})
	rapid.Check(t, func(t *rapid.T) {
		f, _, events := drawStream(t)
		for range 3 {
			e := &events[rapid.IntRange(0, len(events)-1).Draw(t, "event")]
			if keys := strings.Split(e.Data, `":`); len(keys) > 1 {
				i := rapid.IntRange(1, len(keys)-1).Draw(t, "member")
				keys[i] = values.Draw(t, "value") + `,"was":` + keys[i]
				e.Data = strings.Join(keys, `":`)
			}
		}
		r := read(f, rapid.Permutation(events).Draw(t, "order"))
		for _, fault := range r.Faults() {
			if fault.Kind == 0 || fault.At > r.Events() {
				t.Fatalf("%+v in %+v", fault, r.Answer())
			}
		}
	})
}

func TestAnErrorKeepsItsMessage(t *testing.T) {
	for _, f := range Formats() {
		events := Fail(f, 0)
		for from := range events {
			if got := read(f, append(events[from:], Event{Data: done})).ErrorMessage(); got != "The server had an error" {
				t.Errorf("%s, from event %d: %q", f, from, got)
			}
		}
	}
}

func TestAFilterChunkMayKeepItsEmptyID(t *testing.T) {
	events := Write(Chat, Answer{Text: "a"}, Style{Habits: Habits{PromptFilter: true}})
	events[0].Data = strings.Replace(events[0].Data, `"object":""`, `"object":"`+chunkObject+`"`, 1)
	if got := findings(read(Chat, events)); got != nil {
		t.Error(got)
	}
}
