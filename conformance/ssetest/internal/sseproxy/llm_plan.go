package sseproxy

import (
	"fmt"
	"slices"
	"strings"

	"github.com/assay/assay/model/llmmodel"
)

// A plan is an answer and the way it is written. Zero values are the simplest, so that it can be shrunk as JSON.
type plan struct {
	// Format is for a relay of any events; a gateway has its own.
	Format    llmmodel.Format `json:"format,omitempty"`
	Reasoning []string        `json:"reasoning,omitempty"`
	Redacted  bool            `json:"redacted,omitempty"`
	Text      []string        `json:"text,omitempty"`
	Refusal   []string        `json:"refusal,omitempty"`
	Calls     []string        `json:"calls,omitempty"` // their arguments
	Ending    llmmodel.Ending `json:"ending,omitempty"`
	Usage     bool            `json:"usage,omitempty"` // is asked for
	// Details gives usage all counts that the upstream's format has.
	Details bool `json:"details,omitempty"`
	// Uncounted has the upstream send no usage, although the gateway asks for it.
	Uncounted bool `json:"uncounted,omitempty"`
	Logprobs  bool `json:"logprobs,omitempty"`
	Others    int  `json:"others,omitempty"` // choices beyond the first
	llmmodel.Style
	Packed bool `json:"packed,omitempty"` // all in one write

	Failure failure `json:"failure,omitempty"`
	// Withheld is how many more events than the one with the ending a failure keeps back.
	Withheld int `json:"withheld,omitempty"`
}

// A failure is how an upstream fails to finish an answer, as the end of a headline.
type failure string

const (
	breaksOff  failure = "broke off"
	endsEarly  failure = "ended early"
	sendsError failure = "sent an error"
)

// maxOthers bounds what a gateway can make the upstream write.
const maxOthers = 7

// fitted returns the plan as an upstream plays it that was sent those options. Only chat completions have any.
func (p plan) fitted(up *format, asks options) plan {
	if up != openAI {
		asks = options{}
	}
	p.Others, p.Logprobs = min(max(0, asks.N-1), maxOthers), asks.Logprobs
	p.Uncounted = p.Uncounted && asks.Stream.Usage
	p.Unasked = up == openAI && !asks.Stream.Usage
	p.Usage = (p.Usage || asks.Stream.Usage) && !p.Uncounted
	return p
}

var plainUsage = llmmodel.Usage{Input: 4711, Output: 815, Total: 5526}

// answer returns the plan's answer, as an upstream of that format gives it.
func (p plan) answer(up, down *format) llmmodel.Answer {
	a := p.choice(0, up)
	for i := range p.Others {
		a.Others = append(a.Others, p.choice(1+i, up))
	}
	if !p.Usage {
		return a
	}
	a.Usage = plainUsage
	switch {
	case p.Details:
		a.Usage.Cached, a.Usage.Written, a.Usage.Reasoning = 4096, 256, 640
	case up == down: // the formats count cached tokens in different ways
		a.Usage.Cached = 1024
	}
	return a
}

// choice returns one choice. Each has a text and ids of its own, so that they can be told apart.
func (p plan) choice(index int, up *format) llmmodel.Answer {
	a := llmmodel.Answer{Reasoning: strings.Join(p.Reasoning, ""), Text: strings.Join(p.Text, ""), Refusal: strings.Join(p.Refusal, ""), Ending: p.Ending}
	for i, arguments := range p.Calls {
		id := fmt.Sprint("call_assay", index*len(p.Calls)+i)
		a.Calls = append(a.Calls, llmmodel.Call{ID: id, Name: toolNames[(index+i)%len(toolNames)], Arguments: arguments})
	}
	if a.Text+a.Refusal == "" && a.Calls == nil {
		a.Text = probeText
	}
	if a.Text != "" && index > 0 {
		a.Text += fmt.Sprintf(" (choice %d)", index)
	}
	if p.Logprobs {
		for i, r := range a.Text {
			a.Tokens = append(a.Tokens, llmmodel.Token{Text: string(r), Logprob: -float64(1+i) / 8})
		}
	}
	if a.Ending == llmmodel.StopSequence {
		a.Sequence = "THE END"
	}
	if a.Reasoning != "" {
		a.Signature = "c2lnbmF0dXJl"
	}
	if p.Redacted {
		a.Redacted = "cmVkYWN0ZWQx"
	}
	switch {
	case a.Calls != nil:
		a.Ending = llmmodel.ToolCalls
	case a.Refusal != "" && up == anthropic:
		a.Ending = llmmodel.Filtered
	}
	return a
}

// events returns what the upstream sends.
func (p plan) events(up, down *format) []llmmodel.Event {
	events := llmmodel.Write(up.model, p.answer(up, down), p.Style)
	if p.Failure == "" {
		return events
	}
	// The events that are sent are those before the ending, and at least as far as the first piece of the answer.
	r, first, ending, numbered := llmmodel.NewReader(up.model), 0, len(events), 0
	for i, e := range events {
		if e != (llmmodel.Event{}) {
			r.Read(e)
		}
		a := r.Answer()
		if a.Ending != "" || slices.ContainsFunc(a.Others, func(other llmmodel.Answer) bool { return other.Ending != "" }) {
			ending = i
			break
		}
		if a.Reasoning+a.Text+a.Refusal == "" && a.Calls == nil {
			first = i + 1
		}
	}
	events = events[:min(ending, max(first+1, ending-p.Withheld))]
	if p.Failure != sendsError {
		return events
	}
	for _, e := range events {
		if e != (llmmodel.Event{}) {
			numbered++
		}
	}
	return append(events, llmmodel.Fail(up.model, numbered)...)
}
