package cases

import (
	"context"
	"math/rand/v2"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/generate"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/ssetest/internal/crossed"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/basic"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/check"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/judge"
)

// textGenerators are the cases of a campaign.
func textGenerators() []conformance.Case {
	return []conformance.Case{
		check.FromInputs(check.NewCase("fuzz/text", "generated text survives", judge.LawData, nil, feed.HasPublish), drawText, checkText),
		valuesGenerator(),
		check.FromInputs(check.NewCase("fuzz/resumes", "generated disconnects lose and repeat nothing", judge.LawResume, nil, feed.HasPublish, feed.HasIDs, feed.HasReplay), drawResumes, checkResumes),
	}
}

// Long pieces are drawn by name, which keeps a replay readable.
const (
	pieceCJK   = "{2,000 CJK characters}"
	pieceEmoji = "{90 KB of emoji}"
)

func drawText(r *rand.Rand) []string {
	separator := generate.OneOf(r, strings.Split(judge.Separators, "")...)
	return generate.UpTo(r, 6, "a", " ", ":", "\n", "\r", "\r\n", "data: ", "\ufeff", "\u2028", separator, "\U0001F600", `\`, `"`, "%", "\t", pieceCJK, pieceEmoji, crossed.Draw(r))
}

func checkText(t *check.T, pieces []string) {
	text, what := strings.Join(pieces, ""), "unusual characters"
	if strings.ContainsAny(text, "\r\n") {
		what = "line ends"
	}
	if long := strings.NewReplacer(pieceCJK, longCJK, pieceEmoji, largeEmoji).Replace(text); long != text {
		basic.AllSurvive(t, what, shifted(t.Fit(long)))
		return
	}
	basic.Survives(t, what, "", t.Fit(text)+"end")
}

func valuesGenerator() conformance.Case {
	plain := check.NewCase("fuzz/values", "generated values arrive unchanged on every path", judge.LawData, nil, feed.HasPublish)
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
		check.FromInputs(plain, draw, checkValues).Run(ctx, t)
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

func checkResumes(t *check.T, all []resumption) {
	t.NeedDepth(8)
	t.When = "in a series of reconnections"
	at, room := t.Leave(), t.Known.Depth/3
	for _, r := range all {
		t.Publish(int(r.Missed) % room)
		s := t.Resume(at)
		t.Publish(int(r.Live) % room)
		t.Verify(s, judge.LawResume, judge.Exactly)
		if r.Reset {
			s.Conn.Reset()
		}
		s.Close()
		at = s.Cursor(max(s.After, s.Newest-int(r.Unread)))
	}
}
