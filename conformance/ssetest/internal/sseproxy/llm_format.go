package sseproxy

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"github.com/assay/assay/model/eventbusmodel"
)

// An answer is what a client library assembles from a stream.
type answer struct {
	text   string
	calls  []toolCall
	reason string // for ending: stop, length or tool_calls, in OpenAI's words
	closed bool   // by [DONE] or message_stop
	failed string // the error that the library would raise
	misuse string // a headline, if the events break the format in a way that has one
}

type toolCall struct{ name, arguments string }

var (
	toolNames  = []string{"get_weather", "get_time"}
	toolSchema = object{"type": "object", "properties": object{"city": object{"type": "string"}}}
)

// pieces cuts a text as a model does, at any character.
func pieces(text string) (out []string) {
	for piece := range slices.Chunk([]rune(text), 5) {
		out = append(out, string(piece))
	}
	return out
}

func chunk(delta object, reason any) string {
	return toJSON(object{
		"id": "chatcmpl-assay", "object": "chat.completion.chunk", "created": 1700000000, "model": "assay",
		"choices": []object{{"index": 0, "delta": delta, "finish_reason": reason}},
	})
}

var chatOpening = encode("", chunk(object{"role": "assistant", "content": ""}, nil))

var openAI = &format{
	name: "OpenAI chat completions", path: "/chat/completions",
	opening: chatOpening, closing: encode("", chunk(object{}, "stop")) + encode("", "[DONE]"),
	wrap: func(text string) (string, string) { return "", chunk(object{"content": text}, nil) },
	tools: []object{
		{"type": "function", "function": object{"name": toolNames[0], "parameters": toolSchema}},
		{"type": "function", "function": object{"name": toolNames[1], "parameters": toolSchema}},
	},
	answer: func(a answer) []string {
		events := []string{chatOpening}
		add := func(delta object) { events = append(events, encode("", chunk(delta, nil))) }
		for _, piece := range pieces(a.text) {
			add(object{"content": piece})
		}
		for i, c := range a.calls {
			add(object{"tool_calls": []object{{"index": i, "id": fmt.Sprint("call_", i), "type": "function", "function": object{"name": c.name, "arguments": ""}}}})
			for _, piece := range pieces(c.arguments) {
				add(object{"tool_calls": []object{{"index": i, "function": object{"arguments": piece}}}})
			}
		}
		return append(events, encode("", chunk(object{}, a.reason)), encode("", "[DONE]"))
	},
	assemble: assembleChat,
}

func assembleChat(events []eventbusmodel.StreamEvent) (a answer) {
	var text strings.Builder
	at := map[int]int{} // in a.calls, by index
	for _, e := range events {
		var c struct {
			Error   any
			Choices []struct {
				FinishReason string `json:"finish_reason"`
				Delta        struct {
					Content   string
					ToolCalls []struct {
						Index    int
						Function struct{ Name, Arguments string }
					} `json:"tool_calls"`
				}
			}
		}
		a.closed = strings.HasPrefix(e.Data, "[DONE]")
		if a.closed {
			break
		}
		if err := json.Unmarshal([]byte(e.Data), &c); err != nil || c.Error != nil {
			a.failed = e.Data + " "
			break
		}
		for _, choice := range c.Choices {
			text.WriteString(choice.Delta.Content)
			a.reason = cmp.Or(choice.FinishReason, a.reason)
			for _, part := range choice.Delta.ToolCalls {
				if _, begun := at[part.Index]; !begun {
					at[part.Index], a.calls = len(a.calls), append(a.calls, toolCall{})
				}
				c := &a.calls[at[part.Index]]
				c.name, c.arguments = c.name+part.Function.Name, c.arguments+part.Function.Arguments
			}
		}
	}
	a.text = text.String()
	return a
}

func typed(kind string, members object) string {
	members["type"] = kind
	return encode(kind, toJSON(members))
}

var (
	stopReasons  = map[string]string{"stop": "end_turn", "length": "max_tokens", "tool_calls": "tool_use"}
	messageStart = typed("message_start", object{"message": object{
		"id": "msg_assay", "type": "message", "role": "assistant", "model": "assay", "content": []any{},
		"stop_reason": nil, "stop_sequence": nil, "usage": object{"input_tokens": 1, "output_tokens": 1},
	}})
	textStart = typed("content_block_start", object{"index": 0, "content_block": object{"type": "text", "text": ""}})
)

func blockStop(index int) string { return typed("content_block_stop", object{"index": index}) }

func textDelta(text string) (kind, data string) {
	const kindOfDelta = "content_block_delta"
	return kindOfDelta, toJSON(object{"type": kindOfDelta, "index": 0, "delta": object{"type": "text_delta", "text": text}})
}

func messageEnd(reason string) []string {
	return []string{
		typed("message_delta", object{"delta": object{"stop_reason": stopReasons[reason], "stop_sequence": nil}, "usage": object{"output_tokens": 9}}),
		typed("message_stop", object{}),
	}
}

var anthropic = &format{
	name: "Anthropic messages", path: "/v1/messages", header: map[string]string{"Anthropic-Version": "2023-06-01"},
	opening: messageStart + textStart, closing: blockStop(0) + strings.Join(messageEnd("stop"), ""),
	wrap:  textDelta,
	tools: []object{{"name": toolNames[0], "input_schema": toolSchema}, {"name": toolNames[1], "input_schema": toolSchema}},
	answer: func(a answer) []string {
		events := []string{messageStart, textStart, typed("ping", object{})}
		for _, piece := range pieces(a.text) {
			events = append(events, encode(textDelta(piece)))
		}
		events = append(events, blockStop(0))
		for i, c := range a.calls {
			block := object{"type": "tool_use", "id": fmt.Sprint("toolu_", i), "name": c.name, "input": object{}}
			events = append(events, typed("content_block_start", object{"index": i + 1, "content_block": block}))
			for _, piece := range append([]string{""}, pieces(c.arguments)...) {
				events = append(events, typed("content_block_delta", object{"index": i + 1, "delta": object{"type": "input_json_delta", "partial_json": piece}}))
			}
			events = append(events, blockStop(i+1))
		}
		return append(events, messageEnd(a.reason)...)
	},
	assemble: assembleMessage,
}

// assembleMessage goes by the event field, as the SDKs do.
func assembleMessage(events []eventbusmodel.StreamEvent) (a answer) {
	var text strings.Builder
	at := map[int]int{}       // in a.calls, by the index of a block
	given := map[int]string{} // the input of a block's start, which deltas replace
	started, blocks := false, 0
	for _, e := range events {
		var m struct {
			Index int
			Block struct {
				Type, Name, Text string
				Input            json.RawMessage
			} `json:"content_block"`
			Delta struct {
				Text        string
				PartialJSON string `json:"partial_json"`
				StopReason  string `json:"stop_reason"`
			}
		}
		known := strings.HasPrefix(e.Type, "message_") || strings.HasPrefix(e.Type, "content_block_")
		if e.Type == "error" || known && json.Unmarshal([]byte(e.Data), &m) != nil {
			a.failed = e.Data + " "
			break
		}
		started = started || e.Type == "message_start"
		if e.Type == "content_block_start" {
			blocks++
		}
		switch {
		case e.Type == "message" && strings.Contains(e.Data, `"message_start"`):
			a.misuse = "Drops the event type, without which Anthropic's SDK ignores an event"
		case known && !started:
			a.misuse = "Does not begin an answer with message_start"
		case strings.HasPrefix(e.Type, "content_block_") && m.Index >= blocks:
			a.misuse = "Sends events of a content block without its content_block_start"
		}
		if a.misuse != "" {
			a.failed = e.Data + " "
			break
		}
		text.WriteString(m.Block.Text + m.Delta.Text)
		if m.Block.Type == "tool_use" {
			at[m.Index], given[len(a.calls)], a.calls = len(a.calls), string(m.Block.Input), append(a.calls, toolCall{name: m.Block.Name})
		} else if i, ok := at[m.Index]; ok {
			a.calls[i].arguments += m.Delta.PartialJSON
		}
		a.reason, a.closed = cmp.Or(m.Delta.StopReason, a.reason), a.closed || e.Type == "message_stop"
	}
	for i := range a.calls {
		a.calls[i].arguments = cmp.Or(a.calls[i].arguments, given[i])
	}
	for ours, theirs := range stopReasons {
		if a.reason == theirs {
			a.reason = ours
		}
	}
	a.text = text.String()
	return a
}
