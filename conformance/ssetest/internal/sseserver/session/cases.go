package session

import (
	"context"
	"encoding/json"
	"math/rand/v2"
	"path"
	"slices"
	"sync/atomic"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/basic"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/check"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/judge"
)

// Cases are those about gaps, and one fixed session.
func Cases() []conformance.Case {
	return append(gapCases(), check.NewCase("session/mixed", "readers stall, leave and resume beside each other", judge.LawDelivery, inSteps(func(t *session) {
		// Every run plays the same steps, so that a baseline holds.
		cuts := possible(t.Case(), []step{{Do: stepCut, Count: 2, Reset: true}, {Do: stepCut}})
		t.play(append(cuts, drawSteps(rand.New(rand.NewPCG(1, 1)), 60)...))
	}), feed.HasPublish))
}

func gapCases() []conformance.Case {
	needs := []string{feed.HasPublish, feed.HasIDs, feed.HasReplay, feed.HasLossless}
	return []conformance.Case{
		check.NewCase("session/evicted-id", "an id that has left the replay buffer gets a notice", judge.LawAnnounce, inSteps(evictedID), needs...),
		check.NewCase("session/restart", "an id from before a restart gets the missed events or a notice", judge.LawAnnounce, inSteps(acrossRestart), needs...),
	}
}

// Generators are the generated sessions, and the cases whose situations those would reach only with luck.
func Generators() []conformance.Case {
	sessions := check.NewCase("fuzz/sessions", "generated sessions of several readers lose nothing silently", judge.LawDelivery, nil, feed.HasPublish)
	sessions = sessionGenerator(sessions, func(_ *conformance.T, r *rand.Rand) []step { return drawSession(r) })
	var all []conformance.Case
	for _, c := range slices.Concat(DeploymentCases(), gapCases(), []conformance.Case{OverflowCase(), WorkersCase(), churnCase()}) {
		all = append(all, AsGenerator(c))
	}
	return slices.Concat(all, []conformance.Case{sessions, recoveriesGenerator(), growthGenerator()})
}

// sessionGenerator has a case play drawn sessions.
func sessionGenerator(c conformance.Case, draw func(*conformance.T, *rand.Rand) []step) conformance.Case {
	c.Laws, c.Explores = []string{judge.LawDelivery, judge.LawGap, judge.LawAnnounce}, true
	c.Run = func(ctx context.Context, t *conformance.T) {
		t.Untested(judge.LawGap, judge.LawAnnounce) // a session can break them, but need not reach them
		if casecontext.ServerOf(ctx).Target().Kill == nil && replaysRestart(t) {
			t.Note(basic.NoteNoRestart, basic.RestartNeedsStart)
		}
		check.FromInputs(c, func(r *rand.Rand) []step { return possible(t, draw(t, r)) }, playSession).Run(ctx, t)
	}
	return c
}

// possible leaves out what the target cannot take. A recorded session must hold only steps that were played, or its replay could never pass.
func possible(t *conformance.T, steps []step) []step {
	return slices.DeleteFunc(slices.Clone(steps), func(st step) bool { return st.impossible(t) != "" })
}

func playSession(t *check.T, steps []step) {
	inSteps(func(t *session) {
		t.play(steps)
		casecontext.SearchOf(t.Context()).Coverage.Reached(t.points...)
	})(t)
}

func replaysRestart(t *conformance.T) bool {
	var sessions [][]step
	if json.Unmarshal(t.Replaying(), &sessions) != nil {
		return false
	}
	return slices.ContainsFunc(slices.Concat(sessions...), func(st step) bool { return st.Do == stepRestart })
}

type onceKey string

// AsGenerator has a campaign play a fixed case, until it has held once: it would only repeat itself.
func AsGenerator(c conformance.Case) conformance.Case {
	run := c.Run
	c.ID, c.Explores = check.OnceGroup+path.Base(c.ID), true
	c.Run = func(ctx context.Context, t *conformance.T) {
		played := casecontext.Shared[atomic.Bool](ctx, onceKey(c.ID))
		if played.Load() && t.Replaying() == nil {
			t.Unsupported("it has no input to vary, and was played before")
		}
		t.Steps([]string{c.ID})
		defer func() { played.Store(t.Verdict() != conformance.Inconclusive && t.Verdict() != conformance.Blocked) }()
		run(ctx, t)
	}
	return c
}

// Slow reports whether a generator is of no use to a coverage-guided fuzzer.
func Slow(in conformance.Instance) bool { return path.Base(path.Dir(in.Case.ID)) != "fuzz" }
