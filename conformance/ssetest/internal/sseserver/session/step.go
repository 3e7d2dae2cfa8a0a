package session

import (
	"math/rand/v2"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/generate"
	"github.com/assay/assay/conformance/internal/defect/repro"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/basic"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
)

// A step is one move of a generated session. One that does not fit the state of its reader is left out, so that any part of a session
// is a session.
type step struct {
	Do     string `json:"do,omitempty"`
	Reader uint8  `json:"reader,omitempty"`
	Count  uint16 `json:"count,omitempty"` // of events to publish, or that a reader has missed; of streams in a crowd
	Reset  bool   `json:"reset,omitempty"`
	Full   bool   `json:"full,omitempty"`   // an overflow goes on to the limit of the profile
	Others uint8  `json:"others,omitempty"` // readers that stall beside the one that overflows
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
	stepRetry    = "retry" // a resume from the same id as the reader's last
	stepCut      = "cut"
	stepCrowd    = "crowd"
)

func (st step) resumes() bool { return st.Do == stepResume || st.Do == stepRetry || st.Do == stepCut }

// impossible names the step and says why the target cannot take it; empty if it can.
func (st step) impossible(t *conformance.T) string {
	switch {
	case st.Do == stepRestart && casecontext.ServerOf(t.Context()).Target().Kill == nil:
		return basic.SkippedRestart
	case st.Do == stepOverflow && !feed.TargetHas(t, feed.HasLossless):
		return "an overflow, since the profile allows gaps"
	case st.Do == stepCrowd && !feed.TargetHas(t, feed.HasFanOut):
		return "several streams that leave, since the server serves one at a time"
	case st.resumes() && !feed.TargetHas(t, feed.HasLossless):
		return "a resume, since the profile allows gaps"
	case st.resumes() && !(feed.TargetHas(t, feed.HasIDs) && feed.TargetHas(t, feed.HasReplay)):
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

func (t *session) play(steps []step) {
	names := readerNames
	if limit := t.HTTP().Subscribers; !t.Has(feed.HasFanOut) {
		names = names[:1]
	} else if limit > 0 {
		names = names[:min(limit, len(names))]
	}
	resumes := basic.ResumesPlainly(t.T)
	within := t.Timing().Case / 2
	if t.IsSlow() {
		within = t.Allowance() / 3
	}
	for _, st := range steps {
		if time.Since(t.Began) > within && t.Last > 0 {
			t.Skipped("its last steps for lack of time; raise deadlines.case in the profile")
			break
		}
		switch why := st.impossible(t.Case()); {
		case why != "":
			t.Skipped("%s", why)
		case st.resumes() && !resumes:
			t.Skipped("a resume, since the server fails even the simplest one")
		default:
			name := names[int(st.Reader)%len(names)]
			state := t.state(name)
			t.take(st, name)
			t.reached(name, st.Do+" while "+state)
		}
	}
	for _, name := range t.names() {
		t.catchUp(name)
	}
}

func (t *session) state(name string) string {
	switch s := t.readers[name]; {
	case s == nil:
		return "absent"
	case s.Stalled:
		return "stalled"
	case s.Query.After != "":
		return "resumed"
	}
	return "live"
}

func (t *session) take(st step, name string) {
	switch s := t.readers[name]; {
	case st.Do == stepOpen && s == nil:
		if t.join(name) == nil {
			t.Skipped("a reader, which the server did not serve beside the others")
		}
	case st.Do == stepPublish:
		count := int(st.Count)
		if t.IsSlow() {
			count = min(count, 12)
		}
		if !t.burst(count) || count < int(st.Count) {
			t.Skipped("some events for lack of time; raise deadlines.case in the profile")
		}
	case st.Do == stepStall && s != nil:
		s.Hold()
		t.AddStep(repro.FeedStall, name, 0)
	case st.Do == stepRead:
		t.catchUp(name)
	case st.Do == stepLeave:
		t.part(name, st.Reset)
	case st.Do == stepResume:
		t.part(name, st.Reset)
		t.comeBack(name, int(st.Count))
	case st.Do == stepRetry && t.resumedAt[name].Event != nil:
		t.part(name, st.Reset)
		t.comeBack(name, t.Last-t.resumedAt[name].N)
	case st.Do == stepCut:
		t.part(name, false)
		t.cutAtEachEvent(name, int(st.Count), st.Reset)
	case st.Do == stepCrowd:
		t.leaveTogether(min(int(st.Count), basic.CrowdSize), st.Reset)
		t.part(older, false)
		t.part(younger, false)
	case st.Do == stepIdle:
		t.idle(t.Timing().Quiet)
	case st.Do == stepOverflow:
		t.overflow(st)
	case st.Do == stepRestart:
		t.restart()
	}
}

// overflow floods one reader while the others read. It then reads on, or vanishes with its queue full.
func (t *session) overflow(st step) {
	for _, name := range t.names() {
		t.catchUp(name)
	}
	names := t.names()
	if len(names) == 0 {
		return
	}
	var slow []*feed.Reader
	for i := range min(1+int(st.Others), len(names)) {
		slow = append(slow, t.readers[names[(int(st.Reader)+i)%len(names)]])
	}
	if t.hasRoom(1) {
		t.addBystander(younger)
	}
	for _, s := range slow[1:] {
		t.take(step{Do: stepStall}, s.Name)
	}
	if slow[0].Until(0, slow[0].Ended) {
		t.Skipped("an overflow of a stream that the server has ended")
	} else if st.Full {
		t.flood(slow[0], feed.FillsBuffers, t.HTTP().LimitsOrDefaults().Events)
	} else {
		t.flood(slow[0], feed.FillsBuffers, int(st.Count))
	}
	for _, s := range slow {
		if st.Reset {
			t.part(s.Name, true)
		} else {
			s.Release() // all at once, since the publisher may wait for each of them
		}
	}
	for _, s := range slow {
		if !st.Reset {
			t.drain(s)
		}
	}
	t.judgeBystanders(basic.WhenAnotherLags)
	t.part(younger, false)
}
