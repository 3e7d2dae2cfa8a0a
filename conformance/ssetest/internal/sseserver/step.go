package sseserver

import (
	"math/rand/v2"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/generate"
	"github.com/assay/assay/conformance/internal/casecontext"
	"github.com/assay/assay/conformance/internal/repro"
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
		return skippedRestart
	case st.Do == stepOverflow && !targetHas(t, hasLossless):
		return "an overflow, since the profile allows gaps"
	case st.Do == stepCrowd && !targetHas(t, hasFanOut):
		return "several streams that leave, since the server serves one at a time"
	case st.resumes() && !targetHas(t, hasLossless):
		return "a resume, since the profile allows gaps"
	case st.resumes() && !(targetHas(t, hasIDs) && targetHas(t, hasReplay)):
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

func (h *history) play(steps []step) {
	names := readerNames
	if limit := h.HTTP().Subscribers; !h.has(hasFanOut) {
		names = names[:1]
	} else if limit > 0 {
		names = names[:min(limit, len(names))]
	}
	resumes := h.resumesPlainly()
	within := h.Timing().Case / 2
	if h.isSlow() {
		within = h.allowance() / 3
	}
	for _, st := range steps {
		if time.Since(h.began) > within && h.last > 0 {
			h.Skipped("its last steps for lack of time; raise deadlines.case in the profile")
			break
		}
		switch why := st.impossible(h.T.T); {
		case why != "":
			h.Skipped("%s", why)
		case st.resumes() && !resumes:
			h.Skipped("a resume, since the server fails even the simplest one")
		default:
			name := names[int(st.Reader)%len(names)]
			state := h.state(name)
			h.take(st, name)
			h.reached(name, st.Do+" while "+state)
		}
	}
	for _, name := range h.names() {
		h.catchUp(name)
	}
}

func (h *history) state(name string) string {
	switch s := h.readers[name]; {
	case s == nil:
		return "absent"
	case s.stalled:
		return "stalled"
	case s.request.After != "":
		return "resumed"
	}
	return "live"
}

func (h *history) take(st step, name string) {
	switch s := h.readers[name]; {
	case st.Do == stepOpen && s == nil:
		if h.join(name) == nil {
			h.Skipped("a reader, which the server did not serve beside the others")
		}
	case st.Do == stepPublish:
		count := int(st.Count)
		if h.isSlow() {
			count = min(count, 12)
		}
		if !h.burst(count) || count < int(st.Count) {
			h.Skipped("some events for lack of time; raise deadlines.case in the profile")
		}
	case st.Do == stepStall && s != nil:
		s.hold()
		h.record(repro.FeedStall, name, 0)
	case st.Do == stepRead:
		h.catchUp(name)
	case st.Do == stepLeave:
		h.part(name, st.Reset)
	case st.Do == stepResume:
		h.part(name, st.Reset)
		h.comeBack(name, int(st.Count))
	case st.Do == stepRetry && h.resumedAt[name].event != nil:
		h.part(name, st.Reset)
		h.comeBack(name, h.last-h.resumedAt[name].n)
	case st.Do == stepCut:
		h.part(name, false)
		h.cutAtEachEvent(name, int(st.Count), st.Reset)
	case st.Do == stepCrowd:
		h.leaveTogether(min(int(st.Count), crowdSize), st.Reset)
		h.part(older, false)
		h.part(younger, false)
	case st.Do == stepIdle:
		h.idle(h.Timing().Quiet)
	case st.Do == stepOverflow:
		h.overflow(st)
	case st.Do == stepRestart:
		h.restart()
	}
}

// overflow floods one reader while the others read. It then reads on, or vanishes with its queue full.
func (h *history) overflow(st step) {
	for _, name := range h.names() {
		h.catchUp(name)
	}
	names := h.names()
	if len(names) == 0 {
		return
	}
	var slow []*subscriber
	for i := range min(1+int(st.Others), len(names)) {
		slow = append(slow, h.readers[names[(int(st.Reader)+i)%len(names)]])
	}
	if h.hasRoom(1) {
		h.addBystander(younger)
	}
	for _, s := range slow[1:] {
		h.take(step{Do: stepStall}, s.Name)
	}
	if slow[0].until(0, slow[0].ended) {
		h.Skipped("an overflow of a stream that the server has ended")
	} else if st.Full {
		h.flood(slow[0], fillsBuffers, h.HTTP().LimitsOrDefaults().Events)
	} else {
		h.flood(slow[0], fillsBuffers, int(st.Count))
	}
	for _, s := range slow {
		if st.Reset {
			h.part(s.Name, true)
		} else {
			s.release() // all at once, since the publisher may wait for each of them
		}
	}
	for _, s := range slow {
		if !st.Reset {
			h.drain(s)
		}
	}
	h.judgeBystanders(whenAnotherLags)
	h.part(younger, false)
}
