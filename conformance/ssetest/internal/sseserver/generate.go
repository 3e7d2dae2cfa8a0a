package sseserver

import (
	"context"
	"math/rand/v2"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/generate"
	"github.com/assay/assay/conformance/internal/casecontext"
	"github.com/assay/assay/conformance/ssetest/internal/crossed"
)

// generators are the cases of a campaign.
func generators() []conformance.Case {
	return []conformance.Case{
		fromInputs(newCase("fuzz/text", "generated text survives", lawData, nil, hasPublish), drawText, checkText),
		valuesGenerator(),
		fromInputs(newCase("fuzz/resumes", "generated disconnects lose and repeat nothing", lawResume, nil, hasPublish, hasIDs, hasReplay), drawResumes, checkResumes),
	}
}

// fromInputs has a case check generated inputs, one at a time since all share the server's stream.
func fromInputs[I any](c conformance.Case, draw func(*rand.Rand) I, check func(*history, I)) conformance.Case {
	inputs := generate.Inputs[I]{Runs: 20, AtOnce: 1, Draw: draw, Check: func(input I) func(context.Context, *conformance.T) {
		return generatedCheck(check, input)
	}}
	c.Explores, c.Run = true, func(_ context.Context, t *conformance.T) { inputs.Judge(t) }
	return c
}

func generatedCheck[I any](check func(*history, I), input I) func(context.Context, *conformance.T) {
	return monitored(func(h *history) {
		h.policy.Everything, h.generated = true, true
		check(h, input)
	})
}

// Long pieces are drawn by name, which keeps a replay readable.
const (
	pieceCJK   = "{2,000 CJK characters}"
	pieceEmoji = "{90 KB of emoji}"
)

func drawText(r *rand.Rand) []string {
	separator := generate.OneOf(r, strings.Split(separators, "")...)
	return generate.UpTo(r, 6, "a", " ", ":", "\n", "\r", "\r\n", "data: ", "\ufeff", "\u2028", separator, "\U0001F600", `\`, `"`, "%", "\t", pieceCJK, pieceEmoji, crossed.Draw(r))
}

func checkText(h *history, pieces []string) {
	text, what := strings.Join(pieces, ""), "unusual characters"
	if strings.ContainsAny(text, "\r\n") {
		what = "line ends"
	}
	if long := strings.NewReplacer(pieceCJK, longCJK, pieceEmoji, largeEmoji).Replace(text); long != text {
		allSurvive(h, what, shifted(h.fit(long)))
		return
	}
	survives(h, what, "", h.fit(text)+"end")
}

func valuesGenerator() conformance.Case {
	plain := newCase("fuzz/values", "generated values arrive unchanged on every path", lawData, nil, hasPublish)
	c := plain
	c.Explores, c.Run = true, func(ctx context.Context, t *conformance.T) {
		draw := func(r *rand.Rand) []string {
			// An input that go test -fuzz has saved has to keep its meaning.
			if t.Input() != nil || r.IntN(2) == 0 {
				return drawValues(r)
			}
			words := crossed.NewWords(casecontext.Words(ctx))
			return []string{words.Field(r, "data"), words.Field(r, "data"), words.Field(r, "data"), words.Field(r, "id"), words.Field(r, "event")}
		}
		fromInputs(plain, draw, checkValues).Run(ctx, t)
	}
	return c
}

func drawValues(r *rand.Rand) []string {
	return []string{crossed.Draw(r), crossed.Draw(r), crossed.Draw(r)}
}

// A resumption is one connection of a client that keeps coming back.
type resumption struct {
	Missed uint8 `json:"missed,omitempty"` // events published before it
	Live   uint8 `json:"live,omitempty"`   // and during it
	Unread uint8 `json:"unread,omitempty"` // of those, at its end
	Reset  bool  `json:"reset,omitempty"`
}

func drawResumes(r *rand.Rand) (all []resumption) {
	for range 4 {
		all = append(all, resumption{uint8(r.IntN(10)), uint8(r.IntN(10)), uint8(r.IntN(2)), r.IntN(2) == 0})
	}
	return all
}

func checkResumes(h *history, all []resumption) {
	h.needDepth(8)
	h.when = "in a series of reconnections"
	at, room := h.leave(), h.known.depth/3
	for _, r := range all {
		h.publish(int(r.Missed) % room)
		s := h.resume(at)
		h.publish(int(r.Live) % room)
		s.verify(lawResume, exactly)
		if r.Reset {
			s.Conn.Reset()
		}
		s.Close()
		at = s.cursor(max(s.after, s.newest-int(r.Unread)))
	}
}
