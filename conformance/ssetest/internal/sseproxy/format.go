package sseproxy

import (
	"encoding/json"
	"strings"

	"github.com/assay/assay/conformance/internal/suite/sse/eventdiff"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
	"github.com/assay/assay/model/eventbusmodel/ssestream"
	"github.com/assay/assay/model/llmmodel"
)

// A format is how a stream carries text. A relay that parses what it passes on takes only its own.
type format struct {
	name string
	// option stands for the format of an LLM in case ids and in profiles; empty for any other.
	option string
	model  llmmodel.Format
}

var (
	plainText = &format{name: "any events"}
	jsonText  = &format{name: "JSON"}

	openAI    = llmFormat("openai", llmmodel.Chat)
	anthropic = llmFormat("anthropic", llmmodel.Messages)
	responses = llmFormat("responses", llmmodel.Responses)

	// llmFormats is in the order of the model's.
	llmFormats = []*format{openAI, anthropic, responses}
)

func llmFormat(option string, f llmmodel.Format) *format {
	return &format{name: f.String(), option: option, model: f}
}

type object = map[string]any

func (f *format) llm() bool { return f.option != "" }

// formatAt returns the LLM format that is served at a path; nil if there is none.
func formatAt(path string) *format {
	if f, found := llmmodel.FormatAt(path); found {
		return llmFormats[f]
	}
	return nil
}

// A speaker writes one stream of texts in a format.
type speaker struct {
	*format
	opening string
	writer  *llmmodel.Writer
}

func (f *format) speaker() *speaker { return f.speakerFor(options{}) }

// speakerFor returns a speaker that answers a request with those options.
func (f *format) speakerFor(asks options) *speaker {
	s := &speaker{format: f}
	if f.llm() {
		s.writer = llmmodel.NewWriter(f.model)
		if asks.Stream.Usage {
			s.writer.Count(plainUsage)
		}
		s.opening = wire.OnTheWire(s.writer.Begin())
	}
	return s
}

// wrap returns the type and the data of the event that carries the next text.
func (s *speaker) wrap(text string) (kind, data string) {
	switch {
	case s.llm():
		e := s.writer.Text(text)
		return e.Type, e.Data
	case s.format == jsonText:
		return "", toJSON(object{"text": text})
	}
	return "", text
}

func (s *speaker) event(text string) string { return encode(s.wrap(text)) }

func (s *speaker) closing() string {
	if !s.llm() {
		return ""
	}
	return wire.OnTheWire(s.writer.End())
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

// Heeds reports whether an application reads events of a type. Only OpenAI's SDKs read all.
func (f *format) Heeds(kind string) bool {
	own, _ := f.speaker().wrap("")
	return kind == "message" || kind == own || f == openAI || f == responses
}

// Read returns what an application takes from the events. Of an answer that is its whole text, since a gateway may merge chunks.
func (f *format) Read(events []ssestream.StreamEvent) (out []eventdiff.Event) {
	if f.llm() {
		if text := f.follow(events).Answer().Text; text != "" {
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

// follow reads the events of an answer with the model.
func (f *format) follow(events []ssestream.StreamEvent) *llmmodel.Reader {
	r := llmmodel.NewReader(f.model)
	for _, e := range events {
		r.Read(llmmodel.Event{Type: e.Type, Data: e.Data})
	}
	return r
}
