package sseproxy

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/generate"
	"github.com/assay/assay/conformance/internal/defect/triage"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/internal/suite/sse/eventdiff"
	"github.com/assay/assay/conformance/ssetest/internal/crossed"
)

func generator() conformance.Case {
	c := newCase("fuzz/streams", "generated streams, in generated chunks, arrive unchanged", lawIntact, func(t *T) {
		inputs := generate.Inputs[script]{Runs: 32, AtOnce: 4, Draw: t.draw, Features: script.coverage, Check: func(s script) func(context.Context, *conformance.T) {
			return asCase(func(t *T) { t.checkGenerated(s) })
		}}
		if t.oneAtATime {
			inputs.AtOnce = 1
		}
		inputs.Judge(t.T.T)
	})
	c.Explores = true
	return c
}

func (t *T) draw(r *rand.Rand) script {
	raw := t.format == plainText
	rarely := func() bool { return r.IntN(5) == 0 }
	s := script{
		Packed: rarely(), NoSpace: rarely(), Comments: rarely(), BOM: raw && r.IntN(25) == 0, Gzip: r.IntN(25) == 0, Waits: rarely(),
	}
	if r.IntN(2) == 0 {
		s.LineEnd = generate.OneOf(r, crossed.LineEnds[1:]...).Text
	}
	words, worded := crossed.NewWords(casecontext.Words(t.Context())), r.IntN(3) == 0
	for range 1 + r.IntN(5) {
		e := event{Text: generate.UpTo(r, 5, "a", "word", " ", "\t", "\n", ":", "data: ", "é", "中", "😀", "\u2028", "\u0085", "\f", "\ufeff", `\`, `"`, "%s", "<&>")}
		switch r.IntN(10) {
		case 0:
			e.Repeat = uint16(r.IntN(2000))
		case 1:
			e.Text, e.Repeat = []string{"x"}, uint16(generate.OneOf(r, crossed.Sizes...).Bytes)
		case 2, 3:
			e.Text = []string{crossed.Draw(r)}
		}
		if raw {
			e.Type, e.ID = generate.OneOf(r, "", "", "update", "é", crossed.Draw(r)), generate.OneOf(r, "", "", "7", "a b", crossed.Draw(r))
		}
		if worded {
			e = event{Text: []string{words.Field(r, "data")}}
		}
		if worded && raw {
			e.Type, e.ID = generate.OneOf(r, "", words.Field(r, "event")), generate.OneOf(r, "", words.Field(r, "id"))
		}
		for range r.IntN(4) {
			e.Cuts = append(e.Cuts, uint16(1+r.IntN(min(len(s.encode(t.format.speaker(), e)), 5000))))
		}
		s.Events = append(s.Events, e)
	}
	return s
}

func (s script) coverage() (names []string) {
	for _, f := range s.features() {
		names = append(names, fmt.Sprint(f))
	}
	return names
}

// checkGenerated names a finding by its symptom, which stays the same while the stream is shrunk.
func (t *T) checkGenerated(s script) {
	if !slices.Contains([]string{"", "\r\n", "\r"}, s.LineEnd) || len(s.Events) == 0 {
		t.Unsupported("not a stream")
	}
	t.policy.Everything = true
	x := t.play(s)
	b, broken := x.difference()
	if !broken {
		return
	}
	features := s.features()
	res, ok, control := t.simplerFailure(features, samples)
	if ok {
		f := res.Findings[0]
		f.Reason += ": " + f.Headline
		t.Adopt(res, f)
		return
	}
	b = x.described(b, circumstance{}, control)
	b.Reason += ": " + b.Symptom.Headline
	if eventdiff.Vague(b.Symptom) && features != nil {
		b.Symptom = triage.Narrowed(b.Symptom, triage.Beside(control, "in a stream with "+listed(features)))
	}
	t.report(b)
}
