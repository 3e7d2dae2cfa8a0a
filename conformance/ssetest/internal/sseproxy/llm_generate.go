package sseproxy

import (
	"context"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"sync/atomic"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/generate"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/model/llmmodel"
)

func answerGenerator() conformance.Case {
	c := newCase("fuzz/answers", "generated answers of an LLM arrive whole", lawAnswer, func(t *T) {
		if t.format == jsonText {
			t.Unsupported("this relay is tested with %s", t.format.name)
		}
		inputs := generate.Inputs[plan]{Runs: 32, AtOnce: 4, Draw: t.nextPlan, Features: plan.coverage, Check: func(p plan) func(context.Context, *conformance.T) {
			return asCase(func(t *T) { t.checkGeneratedAnswer(p) })
		}}
		if t.oneAtATime {
			inputs.AtOnce = 1
		}
		inputs.Judge(t.T.T)
	})
	c.Explores = true
	return c
}

// nextPlan begins a campaign with an ordinary answer of each provider. Those are most of real traffic, and a slow gateway may get only a
// few dozen answers in all.
func (t *T) nextPlan(r *rand.Rand) plan {
	p := drawPlan(r)
	if n := int(casecontext.Shared[atomic.Int64](t.Context(), "answers drawn").Add(1)); n < len(providers) {
		return plan{Format: p.Format, Text: beginning, Usage: true, Style: llmmodel.Style{Habits: providers[n]}}
	}
	return p
}

func drawPlan(r *rand.Rand) plan {
	rarely := func() bool { return r.IntN(5) == 0 }
	text := func() []string {
		return generate.UpTo(r, 5, "word", " ", "\n", "\t", "é", "中", "😀", "\u2028", `\`, `"`, "<think>", "[DONE]", "data: ", "null", "0", "{", "}")
	}
	p := plan{
		Format: generate.OneOf(r, llmmodel.Formats()...), Text: text(), Usage: r.IntN(2) == 0, Packed: rarely(),
		Style: llmmodel.Style{Piece: generate.OneOf(r, 0, 1, 2, 3, 7), Pings: rarely(), Interleaved: rarely(), Compact: rarely()},
	}
	if rarely() {
		p.Reasoning, p.Redacted = append(text(), "So"), rarely()
	}
	switch r.IntN(6) {
	case 0, 1:
		for range 1 + r.IntN(4) {
			arguments := object{}
			for _, key := range generate.UpTo(r, 3, "city", "a b", "é") {
				arguments[key] = generate.OneOf[any](r, strings.Join(text(), ""), 7, 0.5, nil, true, []any{}, object{"in": []any{1}})
			}
			p.Calls = append(p.Calls, toJSON(arguments))
		}
	case 2:
		p.Ending = generate.OneOf(r, llmmodel.Length, llmmodel.Filtered, llmmodel.StopSequence, llmmodel.Paused, llmmodel.ContextFull)
	case 3:
		if rarely() {
			p.Text, p.Refusal = nil, append(text(), "No")
		}
	}
	p.Details, p.Logprobs = p.Usage && r.IntN(2) == 0, rarely()
	if rarely() {
		p.Others = 1 + r.IntN(2)
	}
	if rarely() {
		p.Failure, p.Withheld = generate.OneOf(r, breaksOff, endsEarly, sendsError), r.IntN(8)
	}
	p.Habits = generate.OneOf(r, providers...)
	return p
}

// providers are the habits that occur together.
var providers = []llmmodel.Habits{
	{},
	{Nulls: true, Extras: true},             // OpenAI
	{PromptFilter: true, Nulls: true},       // Azure
	{PromptFilter: true, Annotations: true}, // Azure with its asynchronous filter
	{RunningUsage: true, Extras: true},      // Anthropic, vLLM
	{UsageChoice: true, EmptyDeltas: true},  // OpenRouter
	{Nulls: true, EmptyDeltas: true},        // DeepSeek
}

func (p plan) coverage() []string {
	return []string{
		fmt.Sprint("format ", p.Format), fmt.Sprint("ending ", p.Ending), fmt.Sprint("failure ", p.Failure), fmt.Sprint("calls ", len(p.Calls)),
		fmt.Sprint("reasoning ", p.Reasoning != nil), fmt.Sprint("refusal ", p.Refusal != nil), fmt.Sprint("usage ", p.Usage), fmt.Sprint("piece ", p.Piece),
		fmt.Sprint("details ", p.Details), fmt.Sprint("logprobs ", p.Logprobs), fmt.Sprint("others ", p.Others), fmt.Sprint("habits ", p.Habits),
	}
}

// valid reports whether a plan from a replay can be played.
func (p plan) valid() bool {
	notJSON := func(arguments string) bool { return !json.Valid([]byte(arguments)) }
	return slices.Contains(llmmodel.Formats(), p.Format) && !slices.ContainsFunc(p.Calls, notJSON) && p.Others >= 0 && p.Others <= maxOthers &&
		slices.Contains([]failure{"", breaksOff, endsEarly, sendsError}, p.Failure)
}

// checkGeneratedAnswer names a finding by its symptom, which stays the same while the answer is shrunk.
func (t *T) checkGeneratedAnswer(p plan) {
	if !p.valid() {
		t.Unsupported("not an answer")
	}
	x := t.playAnswer(p)
	found := x.judgeAnswer(p)
	for i, d := range found {
		found[i].Reason += ": " + d.Symptom.Base()
	}
	t.reportAnswer(x, p, found)
}
