package llmmodel

import (
	"encoding/json"
	"maps"
	"reflect"
	"slices"
)

// An Answer is what a client assembles from a stream, in terms that fit all formats.
type Answer struct {
	Reasoning string `json:"reasoning,omitempty"`
	// Signature is what a client must send back with the reasoning: Anthropic's signature, or encrypted_content.
	Signature string `json:"signature,omitempty"`
	// Redacted is the data of Anthropic's redacted_thinking.
	Redacted string `json:"redacted,omitempty"`
	Text     string `json:"text,omitempty"`
	Refusal  string `json:"refusal,omitempty"`
	Calls    []Call `json:"calls,omitempty"`
	Ending   Ending `json:"ending,omitempty"`
	// Sequence is the stop sequence that ended the answer. Only Anthropic tells it.
	Sequence string `json:"sequence,omitempty"`
	Usage    Usage  `json:"usage,omitzero"`
	// Tokens are the log probabilities of the text. Only chat completions are read for them.
	Tokens []Token `json:"tokens,omitempty"`
	// Others are the further choices of a chat completion. Usage counts for all, so they have none.
	Others []Answer `json:"others,omitempty"`
}

// A Token is a piece of the text with its log probability.
type Token struct {
	Text    string  `json:"token"`
	Logprob float64 `json:"logprob"`
}

// A Call asks the client to run a tool.
type Call struct {
	ID        string `json:"id,omitempty"`
	Name      string `json:"name,omitempty"`
	Arguments string `json:"arguments,omitempty"` // JSON
}

// Usage counts tokens. Input includes Cached and Written, and Output includes Reasoning.
type Usage struct {
	Input  int `json:"input,omitempty"`
	Cached int `json:"cached,omitempty"`
	Output int `json:"output,omitempty"`
	Total  int `json:"total,omitempty"`
	// Written are the tokens that were put into the cache.
	Written int `json:"written,omitempty"`
	// Reasoning is what Anthropic calls thinking_tokens.
	Reasoning int `json:"reasoning,omitempty"`
}

// An Ending is the reason for which an answer ended; empty if the stream gives none.
type Ending string

// The endings. Only Anthropic has StopSequence, Paused and ContextFull.
const (
	Stop         Ending = "stop"
	Length       Ending = "length"
	ToolCalls    Ending = "tool_calls"
	Filtered     Ending = "content_filter"
	StopSequence Ending = "stop_sequence"
	Paused       Ending = "pause_turn"
	ContextFull  Ending = "model_context_window_exceeded"
	// Unknown is a word that the format does not have.
	Unknown Ending = "unknown"
)

// The endings with which a server gives an answer up. Anthropic has the first three, and Responses the others.
const (
	SchemaFailed      Ending = "schema_enforcement_failed"
	ServerTimeout     Ending = "server_timeout"
	Compacted         Ending = "compaction"
	MessageLimit      Ending = "max_messages"
	Steered           Ending = "steered"
	ReasoningDeadline Ending = "reasoning_deadline_exceeded"
)

// Abandoned reports whether the server has given the answer up for a reason of its own.
func (e Ending) Abandoned() bool {
	return slices.Contains([]Ending{SchemaFailed, ServerTimeout, Compacted, MessageLimit, Steered, ReasoningDeadline}, e)
}

// Cut reports whether the ending tells an application that the model had more to say.
func (e Ending) Cut() bool {
	return slices.Contains([]Ending{Length, Filtered, Paused, ContextFull}, e) || e.Abandoned()
}

// endingWords has each format's word for the endings that it can tell apart.
var endingWords = [...]map[Ending]string{
	Chat: {Stop: "stop", Length: "length", ToolCalls: "tool_calls", Filtered: "content_filter"},
	Messages: {
		Stop: "end_turn", Length: "max_tokens", ToolCalls: "tool_use", Filtered: "refusal",
		StopSequence: "stop_sequence", Paused: "pause_turn", ContextFull: "model_context_window_exceeded",
		SchemaFailed: "schema_enforcement_failed", ServerTimeout: "server_timeout", Compacted: "compaction",
	},
	Responses: {
		Stop: "completed", Length: "max_output_tokens", ToolCalls: "completed", Filtered: "content_filter",
		MessageLimit: "max_messages", Steered: "steered", ReasoningDeadline: "reasoning_deadline_exceeded",
	},
}

// Endings returns those that the format has a word for.
func (f Format) Endings() []Ending { return slices.Sorted(maps.Keys(endingWords[f])) }

// Nearest returns the ending itself if the format has it, and otherwise the one that it takes in its place.
func (f Format) Nearest(e Ending) Ending {
	switch {
	case endingWords[f][e] != "":
		return e
	case e == ContextFull, e.Abandoned():
		return Length
	}
	return Stop
}

// Word returns how the format spells an ending; empty if it does not have it.
func (f Format) Word(e Ending) string { return endingWords[f][e] }

func (f Format) ending(word string) Ending {
	for e, w := range endingWords[f] {
		if w == word {
			return e
		}
	}
	return Unknown
}

// A Part is one part of an answer.
type Part int

// The parts.
const (
	// Envelope is what a stream has around the answer.
	Envelope Part = iota
	ReasoningPart
	SignaturePart
	TextPart
	RefusalPart
	CallsPart
	EndingPart
	UsagePart
	// AnyPart stands for an event that could not be read, and so may have held any.
	AnyPart
	TokensPart
)

// Field returns the format's name for the field that holds a part; empty if it has none.
func (f Format) Field(p Part) string {
	return [...]map[Part]string{
		Chat: {
			ReasoningPart: "reasoning_content", TextPart: "content", RefusalPart: "refusal", CallsPart: "tool_calls",
			EndingPart: "finish_reason", UsagePart: "usage", TokensPart: "logprobs",
		},
		Messages: {
			ReasoningPart: "thinking", SignaturePart: "signature", TextPart: "text", CallsPart: "tool_use", EndingPart: "stop_reason", UsagePart: "usage",
		},
		Responses: {
			ReasoningPart: "summary_text", SignaturePart: "encrypted_content", TextPart: "output_text", RefusalPart: "refusal",
			CallsPart: "function_call", EndingPart: "status", UsagePart: "usage",
		},
	}[f][p]
}

// SameJSON reports whether two texts are equal, or are the same JSON value. A gateway may write the arguments of a call anew.
func SameJSON(a, b string) bool {
	var first, second any
	return a == b || json.Unmarshal([]byte(a), &first) == nil && json.Unmarshal([]byte(b), &second) == nil && reflect.DeepEqual(first, second)
}
