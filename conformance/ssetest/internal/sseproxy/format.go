package sseproxy

import (
	"encoding/json"
	"maps"
	"strings"

	"github.com/assay/assay/conformance/internal/sse/eventdiff"
	"github.com/assay/assay/model/eventbusmodel"
)

// A format is how a stream carries text. A relay that parses what it passes on takes only its own.
type format struct {
	name             string
	opening, closing string
	// wrap returns the type and the data of the event that carries a text.
	wrap func(text string) (kind, data string)

	// Of an LLM format:
	path     string
	header   map[string]string
	tools    any
	answer   func(answer) []string // the events of a whole answer
	assemble func([]eventbusmodel.StreamEvent) answer
}

var (
	plainText = &format{name: "any events", wrap: func(text string) (string, string) { return "", text }}
	jsonText  = &format{name: "JSON", wrap: func(text string) (string, string) { return "", toJSON(object{"text": text}) }}
)

type object = map[string]any

func (f *format) llm() bool { return f.assemble != nil }

// formatAt returns the LLM format that is served at a path; nil if there is none.
func formatAt(path string) *format {
	path, _, _ = strings.Cut(path, "?")
	for _, f := range []*format{openAI, anthropic} {
		if strings.HasSuffix(path, f.path) {
			return f
		}
	}
	return nil
}

func (f *format) event(text string) string {
	kind, data := f.wrap(text)
	return encode(kind, data)
}

func encode(kind, data string) string {
	data = "data: " + strings.ReplaceAll(data, "\n", "\ndata: ") + "\n\n"
	if kind != "" {
		return "event: " + kind + "\n" + data
	}
	return data
}

// Joins reports whether an application joins the events to one text.
func (f *format) Joins() bool { return f.llm() }

// Heeds reports whether an application reads events of a type. Only OpenAI's SDK reads all.
func (f *format) Heeds(kind string) bool {
	own, _ := f.wrap("")
	return kind == "message" || kind == own || f == openAI
}

// Read returns what an application takes from the events. Of an answer that is its whole text, since a gateway may merge chunks.
func (f *format) Read(events []eventbusmodel.StreamEvent) (out []eventdiff.Event) {
	if f.llm() {
		if text := f.assemble(events).text; text != "" {
			return []eventdiff.Event{{Data: text}}
		}
		return nil
	}
	for _, e := range events {
		var inner struct{ Text *string }
		if f == jsonText && json.Unmarshal([]byte(e.Data), &inner) == nil && inner.Text != nil {
			e.Data = *inner.Text
		}
		out = append(out, eventdiff.Event{Type: e.Type, Data: e.Data, ID: e.LastEventID})
	}
	return out
}

// request completes the user's body, if there is one, to a request for a streamed answer.
func (f *format) request(body object, token string, tools bool) object {
	whole := object{"model": "assay", "max_tokens": 1024}
	if f == openAI {
		delete(whole, "max_tokens")
	}
	maps.Copy(whole, body)
	// The token makes each prompt new, so that no cache answers it.
	whole["stream"], whole["messages"] = true, []object{{"role": "user", "content": token}}
	if tools {
		whole["tools"] = f.tools
	}
	return whole
}
