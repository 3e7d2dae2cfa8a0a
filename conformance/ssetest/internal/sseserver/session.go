package sseserver

import (
	"context"
	"encoding/json"
	"math/rand/v2"
	"path"
	"slices"
	"sync/atomic"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/casecontext"
)

func sessionCases() []conformance.Case {
	return append(gapCases(), newCase("session/mixed", "readers stall, leave and resume beside each other", lawDelivery, inSteps(func(h *history) {
		// Every run plays the same steps, so that a baseline holds.
		cuts := possible(h.T.T, []step{{Do: stepCut, Count: 2, Reset: true}, {Do: stepCut}})
		h.play(append(cuts, drawSteps(rand.New(rand.NewPCG(1, 1)), 60)...))
	}), hasPublish))
}

func gapCases() []conformance.Case {
	needs := []string{hasPublish, hasIDs, hasReplay, hasLossless}
	return []conformance.Case{
		newCase("session/evicted-id", "an id that has left the replay buffer gets a notice", lawAnnounce, inSteps(evictedID), needs...),
		newCase("session/restart", "an id from before a restart gets the missed events or a notice", lawAnnounce, inSteps(acrossRestart), needs...),
	}
}

// feedGenerators are the generated sessions, and the cases whose situations those would reach only with luck.
func feedGenerators() []conformance.Case {
	sessions := newCase("fuzz/sessions", "generated sessions of several readers lose nothing silently", lawDelivery, nil, hasPublish)
	sessions = sessionGenerator(sessions, func(_ *conformance.T, r *rand.Rand) []step { return drawSession(r) })
	var all []conformance.Case
	for _, c := range slices.Concat(deploymentCases(), gapCases(), []conformance.Case{overflowCase(), workersCase(), churnCase()}) {
		all = append(all, asGenerator(c))
	}
	return slices.Concat(all, []conformance.Case{sessions, recoveriesGenerator(), growthGenerator()}, witnessGenerators())
}

// witnessGenerators play the cases of a witness round after round, since the feed is another input each time.
func witnessGenerators() []conformance.Case {
	cases := witnessCases()
	for i, c := range cases {
		cases[i].ID, cases[i].Explores = "eventbus/sse/witness-rounds/"+path.Base(c.ID), true
		cases[i].Run = func(ctx context.Context, t *conformance.T) {
			t.Rand() // a campaign plays further rounds only of a generator that draws
			t.Steps([]string{c.ID})
			c.Run(ctx, t)
		}
	}
	return cases
}

// sessionGenerator has a case play drawn sessions.
func sessionGenerator(c conformance.Case, draw func(*conformance.T, *rand.Rand) []step) conformance.Case {
	c.Laws, c.Explores = []string{lawDelivery, lawGap, lawAnnounce}, true
	c.Run = func(ctx context.Context, t *conformance.T) {
		t.Untested(lawGap, lawAnnounce) // a session can break them, but need not reach them
		if casecontext.ServerOf(ctx).Target().Kill == nil && replaysRestart(t) {
			t.Note(NoteNoRestart, restartNeedsStart)
		}
		fromInputs(c, func(r *rand.Rand) []step { return possible(t, draw(t, r)) }, playSession).Run(ctx, t)
	}
	return c
}

// possible leaves out what the target cannot take. A recorded session must hold only steps that were played, or its replay could never pass.
func possible(t *conformance.T, steps []step) []step {
	return slices.DeleteFunc(slices.Clone(steps), func(st step) bool { return st.impossible(t) != "" })
}

func playSession(h *history, steps []step) {
	inSteps(func(h *history) {
		h.play(steps)
		casecontext.SearchOf(h.Context()).Coverage.Reached(h.points...)
	})(h)
}

func replaysRestart(t *conformance.T) bool {
	var sessions [][]step
	if json.Unmarshal(t.Replaying(), &sessions) != nil {
		return false
	}
	return slices.ContainsFunc(slices.Concat(sessions...), func(st step) bool { return st.Do == stepRestart })
}

type onceKey string

const onceGroup = "eventbus/sse/once/"

// asGenerator has a campaign play a fixed case, until it has held once: it would only repeat itself.
func asGenerator(c conformance.Case) conformance.Case {
	run := c.Run
	c.ID, c.Explores = onceGroup+path.Base(c.ID), true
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
