// Package llmmodel models the formats in which language models stream an answer: OpenAI chat completions, Anthropic messages and
// OpenAI Responses. A [Reader] says which event may come next, which fields a client needs, and what answer results. [Write] makes the
// valid stream of an answer.
//
// This package serves Assay's suites, and those who want to study the model. To check your code against the model, use ssetest.
//
// The readers follow the stream helpers of the official Python and JavaScript SDKs; make llm-sdks compares them.
package llmmodel

import "strings"

// A Format is one of the formats of a streamed answer.
type Format int

// The formats.
const (
	Chat Format = iota
	Messages
	Responses
)

// Formats returns all formats.
func Formats() []Format { return []Format{Chat, Messages, Responses} }

// String returns the name of the format.
func (f Format) String() string {
	return [...]string{"OpenAI chat completions", "Anthropic messages", "OpenAI Responses"}[f]
}

// Path returns the end of the paths at which the format is served.
func (f Format) Path() string {
	return [...]string{"/chat/completions", "/v1/messages", "/responses"}[f]
}

// FormatAt returns the format that is served at a path, which may have a query.
func FormatAt(path string) (f Format, found bool) {
	path, _, _ = strings.Cut(path, "?")
	for _, f := range Formats() {
		if strings.HasSuffix(strings.TrimSuffix(path, "/"), f.Path()) {
			return f, true
		}
	}
	return f, false
}

// An Event is a Server-Sent Event. Type is empty or "message" if it has no event field. [Write] uses the zero Event for a comment.
type Event struct{ Type, Data string }

// String returns the event as it is on the wire.
func (e Event) String() string {
	if e == (Event{}) {
		return ": ping\n\n"
	}
	data := "data: " + strings.ReplaceAll(e.Data, "\n", "\ndata: ") + "\n\n"
	if e.Type == "" {
		return data
	}
	return "event: " + e.Type + "\n" + data
}

func (e Event) named() bool { return e.Type != "" && e.Type != "message" }

// done is the data of the event that closes a stream of chat completions.
const done = "[DONE]"
