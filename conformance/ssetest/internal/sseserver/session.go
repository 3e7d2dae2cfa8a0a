package sseserver

import (
	"context"
	"encoding/json"
	"math/rand/v2"
	"path"
	"slices"
	"sync/atomic"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/generate"
	"github.com/assay/assay/conformance/internal/casecontext"
	"github.com/assay/assay/conformance/internal/repro"
)

func sessionCases() []conformance.Case {
	return append(gapCases(), newCase("session/mixed", "readers stall, leave and resume beside each other", lawDelivery, onFeed(func(f *feed) {
		// Every run plays the same steps, so that a baseline holds.
		f.play(drawSteps(rand.New(rand.NewPCG(1, 1)), 60))
	}), hasPublish))
}

func gapCases() []conformance.Case {
	needs := []string{hasPublish, hasIDs, hasReplay, hasLossless}
	return []conformance.Case{
		newCase("session/evicted-id", "an id that has left the replay buffer gets a notice", lawAnnounce, onFeed(evictedID), needs...),
		newCase("session/restart", "an id from before a restart gets the missed events or a notice", lawAnnounce, onFeed(acrossRestart), needs...),
	}
}

// feedGenerators are the generated sessions, and the cases whose situations those would reach only with luck.
func feedGenerators() []conformance.Case {
	sessions := newCase("fuzz/sessions", "generated sessions of several readers lose nothing silently", lawDelivery, nil, hasPublish)
	sessions.Laws = append(sessions.Laws, lawGap, lawAnnounce)
	sessions.Explores = true
	sessions.Run = func(ctx context.Context, t *conformance.T) {
		t.Untested(lawGap, lawAnnounce) // a session can break them, but need not reach them
		if casecontext.From(ctx).Target.Kill == nil && replaysRestart(t) {
			t.Note(NoteNoRestart, restartNeedsStart)
		}
		// A recorded session must hold only steps that were played, or its replay could never pass.
		draw := func(r *rand.Rand) []step {
			return slices.DeleteFunc(drawSession(r), func(st step) bool { return st.impossible(t) != "" })
		}
		fromInputs(sessions, draw, func(h *history, steps []step) { onFeed(func(f *feed) { f.play(steps) })(h) }).Run(ctx, t)
	}
	var all []conformance.Case
	for _, c := range slices.Concat(deploymentCases(), gapCases(), []conformance.Case{overflowCase(), workersCase(), churnCase()}) {
		all = append(all, asGenerator(c))
	}
	return append(all, sessions)
}

func replaysRestart(t *conformance.T) bool {
	var sessions [][]step
	if json.Unmarshal(t.Replaying(), &sessions) != nil {
		return false
	}
	return slices.ContainsFunc(slices.Concat(sessions...), func(st step) bool { return st.Do == stepRestart })
}

type onceKey string

// asGenerator has a campaign play a fixed case, until it has held once: it would only repeat itself.
func asGenerator(c conformance.Case) conformance.Case {
	run := c.Run
	c.ID, c.Explores = "eventbus/sse/once/"+path.Base(c.ID), true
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

// A step is one move of a generated session. One that does not fit the state of its reader is left out, so that any part of a session
// is a session.
type step struct {
	Do     string `json:"do,omitempty"`
	Reader uint8  `json:"reader,omitempty"`
	Count  uint16 `json:"count,omitempty"` // of events to publish, or that a reader has missed
	Reset  bool   `json:"reset,omitempty"`
}

const (
	stepOpen     = "open"
	stepPublish  = "publish"
	stepStall    = "stall"
	stepRead     = "read"
	stepLeave    = "leave"
	stepResume   = "resume"
	stepIdle     = "idle"
	stepOverflow = "overflow"
	stepRestart  = "restart"
)

// impossible names the step and says why the target cannot take it; empty if it can.
func (st step) impossible(t *conformance.T) string {
	switch {
	case st.Do == stepRestart && casecontext.From(t.Context()).Target.Kill == nil:
		return skippedRestart
	case st.Do == stepOverflow && !targetHas(t, hasLossless):
		return "an overflow, since the profile allows gaps"
	case st.Do == stepResume && !targetHas(t, hasLossless):
		return "a resume, since the profile allows gaps"
	case st.Do == stepResume && !(targetHas(t, hasIDs) && targetHas(t, hasReplay)):
		return "a resume, since the server replays nothing, or the profile says so"
	}
	return ""
}

var readerNames = []string{"a", "b", "c", "d"}

func drawSteps(r *rand.Rand, n int) []step {
	steps := []step{{Do: stepOpen}}
	for range n {
		steps = append(steps, step{
			Do:     generate.OneOf(r, stepOpen, stepOpen, stepPublish, stepPublish, stepStall, stepRead, stepLeave, stepResume, stepResume),
			Reader: uint8(r.IntN(len(readerNames))), Count: uint16(r.IntN(generate.OneOf(r, 3, 3, 12, 12, 40, 150))), Reset: r.IntN(2) == 0,
		})
	}
	return steps
}

// drawSession gives one session in four a step that takes long.
func drawSession(r *rand.Rand) []step {
	steps := drawSteps(r, 16)
	if r.IntN(4) == 0 {
		slow := &steps[1+r.IntN(len(steps)/2)]
		slow.Do, slow.Count = generate.OneOf(r, stepIdle, stepOverflow, stepRestart), uint16(r.IntN(300))
	}
	return steps
}

func (f *feed) play(steps []step) {
	names := readerNames
	if limit := f.HTTP().Subscribers; !f.has(hasFanOut) {
		names = names[:1]
	} else if limit > 0 {
		names = names[:min(limit, len(names))]
	}
	resumes := f.resumesPlainly()
	for _, st := range steps {
		if time.Since(f.began) > f.Timing().Case/2 && f.last > 0 {
			f.Skipped("its last steps for lack of time; raise deadlines.case in the profile")
			break
		}
		switch why := st.impossible(f.T.T); {
		case why != "":
			f.Skipped("%s", why)
		case st.Do == stepResume && !resumes:
			f.Skipped("a resume, since the server fails even the simplest one")
		default:
			f.take(st, names[int(st.Reader)%len(names)])
		}
	}
	for _, name := range f.names() {
		f.catchUp(name)
	}
}

func (f *feed) take(st step, name string) {
	switch s := f.readers[name]; {
	case st.Do == stepOpen && s == nil:
		if f.join(name) == nil {
			f.Skipped("a reader, which the server did not serve beside the others")
		}
	case st.Do == stepPublish:
		if !f.burst(int(st.Count)) {
			f.Skipped("some events for lack of time; raise deadlines.case in the profile")
		}
	case st.Do == stepStall && s != nil:
		s.Conn.Hold()
		f.record(repro.FeedStall, name, 0)
	case st.Do == stepRead:
		f.catchUp(name)
	case st.Do == stepLeave:
		f.part(name, st.Reset)
	case st.Do == stepResume:
		f.part(name, st.Reset)
		f.comeBack(name, int(st.Count))
	case st.Do == stepIdle:
		f.idle(f.Timing().Quiet)
	case st.Do == stepOverflow:
		f.overflow(st)
	case st.Do == stepRestart:
		f.restart()
	}
}

// overflow floods one reader while the others read. It then reads on, or vanishes with its queue full.
func (f *feed) overflow(st step) {
	for _, name := range f.names() {
		f.catchUp(name)
	}
	names := f.names()
	if len(names) == 0 {
		return
	}
	s := f.readers[names[int(st.Reader)%len(names)]]
	f.flood(s, fillsBuffers, int(st.Count))
	if st.Reset {
		f.part(s.Name, true)
	} else {
		f.drain(s)
	}
	// A burst this large may overflow the queue of any reader.
	for _, name := range f.names() {
		f.drain(f.readers[name])
	}
}
