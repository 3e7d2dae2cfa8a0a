// Package generate makes a case of random input, which it draws from the run's seed and shrinks if it fails.
//
// This package is for authors of suites that have generated cases. Start with [Inputs].
package generate

import (
	"context"
	"encoding/json"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/defect/triage"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
)

// Inputs is a generator whose inputs are independent of each other. An input is shrunk by removing fields and elements
// from its JSON form, so Check must accept zero values.
type Inputs[I any] struct {
	Runs, AtOnce int
	Draw         func(*rand.Rand) I
	// Check returns the test for one input, which reports as a case does. Findings are identified by their reasons, so
	// a reason must not quote the input.
	Check func(I) func(context.Context, *conformance.T)
	// Features, if not nil, names what an input has. Each pair of them that a campaign plays counts as coverage.
	Features func(I) []string
}

// Judge tries generated inputs, or those of a replay, until one gives a finding that the campaign has not yet reported.
func (g Inputs[I]) Judge(t *conformance.T) {
	inputs, start := g.inputs(t), time.Now()
	var decided int
	var last conformance.CaseResult
	width := min(g.AtOnce, t.Parallel())
	for at := 0; at < len(inputs); at += width {
		if at > 0 && t.Replaying() == nil && (t.TimeUp() || time.Since(start) > t.Timing().Reply) {
			break
		}
		end, before := min(at+width, len(inputs)), decided
		t.Played(inputs[:end])
		for i, res := range g.try(t, inputs[at:end]) {
			if len(unreported(t, res)) > 0 {
				t.Steps(inputs[at:end])
				if t.Replaying() != nil {
					// The replay of a crash must get to the input that caused it.
					for rest := range slices.Chunk(inputs[end:], width) {
						g.try(t, rest)
					}
				}
				g.report(t, inputs[at+i], res, end-at == 1)
				return
			}
			last = res
			casecontext.SearchOf(t.Context()).Coverage.Played(g.points(inputs[at+i])...)
			if res.Verdict.Decided() {
				decided++
			}
		}
		if decided == before && last.Verdict == conformance.Inconclusive {
			t.Skipped("the inputs from number %d on: %s", at+1, last.Reason)
			break // the target may be dead
		}
	}
	t.Adopt(last)
	t.Note("inputs", "%d decided", decided)
	if decided == 0 && last.Verdict == conformance.Unsupported {
		t.Unsupported("%s", last.Reason)
	} else if decided == 0 {
		t.Inconclusive("no input could be judged: %s", last.Reason)
	}
}

func (g Inputs[I]) points(input I) (points []string) {
	if g.Features == nil {
		return nil
	}
	features := slices.Compact(slices.Sorted(slices.Values(g.Features(input))))
	for i, feature := range features {
		for _, other := range features[:i+1] {
			points = append(points, other+" with "+feature)
		}
	}
	return points
}

func (g Inputs[I]) inputs(t *conformance.T) (inputs []I) {
	if raw := t.Replaying(); raw == nil {
		for range t.Sessions(g.Runs) {
			inputs = append(inputs, g.Draw(t.Rand()))
		}
	} else if err := json.Unmarshal(raw, &inputs); err != nil {
		t.Inconclusive("the steps of the replay cannot be read: %v", err)
	}
	return inputs
}

func (g Inputs[I]) try(t *conformance.T, inputs []I) []conformance.CaseResult {
	results := make([]conformance.CaseResult, len(inputs))
	triage.SideBySide(len(inputs), len(inputs), func(i int) {
		results[i] = t.Try(g.Check(inputs[i]))
		// The load of the search may have delayed the target. A repeat now is cheaper than a confirmation, for which the search must stop.
		if found := unreported(t, results[i]); len(found) == 1 && found[0].Kind == conformance.SymptomDelayed && searching(t) {
			results[i] = t.Try(g.Check(inputs[i]))
		}
	})
	return results
}

func unreported(t *conformance.T, res conformance.CaseResult) []conformance.Finding {
	return slices.DeleteFunc(slices.Clone(res.Findings), func(f conformance.Finding) bool {
		return f.Verdict != conformance.Fail && f.Verdict != conformance.Lax || t.Reported(f.Law, f.Reason)
	})
}

// report shrinks an input for as long as it keeps its first finding. alone says that no other input ran beside it.
func (g Inputs[I]) report(t *conformance.T, input I, res conformance.CaseResult, alone bool) {
	first := unreported(t, res)[0]
	// Later inputs avoid nothing that shrinking finds here, so a listed defect is not worth the time.
	if (searching(t) || t.Input() != nil) && allListed(t, unreported(t, res)) {
		t.Steps([]I{input})
		t.Adopt(res, unreported(t, res)...)
		return
	}
	// Each step of shrinking waits out a silence. A promised time is no deadline of the profile, and cannot be hurried.
	hurries := first.Timed && first.Kind != conformance.SymptomDelayed
	play := func(input I, shrinking bool) (triage.Outcome, conformance.CaseResult) {
		again := t.Try(func(ctx context.Context, t *conformance.T) {
			if shrinking && hurries {
				casecontext.PaceOf(ctx).Hurry()
			}
			g.Check(input)(ctx, t)
		})
		return triage.If(slices.ContainsFunc(again.Findings, func(f conformance.Finding) bool { return f.Law == first.Law && f.Reason == first.Reason })), again
	}
	failure := triage.Failure[I, triage.Feature[I], conformance.CaseResult]{Input: input, Evidence: res, Confirmed: true, Budget: shrinkBudget(t, first)}
	failure.Play = func(input I, shrinking bool) (triage.Outcome, conformance.CaseResult) {
		outcome, again := play(input, shrinking)
		// Something that stays away may be a race. An input that showed it once by luck would not be confirmed.
		if outcome == triage.Fails && shrinking && first.Timed {
			return play(input, shrinking)
		}
		return outcome, again
	}
	shrunk := failure.Budget > 0 && failure.Triage().Shrunk
	alone = alone || shrunk || failure.Count(1, input, false) > 0
	res = failure.Evidence
	// Otherwise the steps remain the whole batch, in which another input may have crashed the target.
	if alone {
		t.Steps([]I{failure.Input})
	} else if t.Replaying() != nil {
		t.Adopt(res)
		t.Inconclusive("seen only beside other inputs, so a limit on connections may be the cause: %s", first.Reason)
	}
	t.Adopt(res, unreported(t, res)...)
}

// searching reports whether the inputs are drawn for a campaign that runs against the clock.
func searching(t *conformance.T) bool {
	return t.Replaying() == nil && !casecontext.SearchOf(t.Context()).Until.IsZero()
}

func allListed(t *conformance.T, findings []conformance.Finding) bool {
	search := casecontext.SearchOf(t.Context())
	return !slices.ContainsFunc(findings, func(f conformance.Finding) bool { return !search.Listed(f) })
}

func shrinkBudget(t *conformance.T, f conformance.Finding) time.Duration {
	switch {
	case t.Replaying() != nil:
		return 0
	case t.Input() == nil:
		return time.Until(casecontext.SearchOf(t.Context()).ShrinkUntil(f, 4*t.Timing().Reply))
	case f.Verdict == conformance.Fail && !f.Timed:
		return t.Timing().Reply / 2
	}
	return 0
}

// OneOf returns one of the choices at random.
func OneOf[V any](r *rand.Rand, choices ...V) V { return choices[r.IntN(len(choices))] }

// UpTo returns 0 to n of the choices at random, possibly with repeats.
func UpTo[V any](r *rand.Rand, n int, choices ...V) (drawn []V) {
	for range r.IntN(n + 1) {
		drawn = append(drawn, OneOf(r, choices...))
	}
	return drawn
}
