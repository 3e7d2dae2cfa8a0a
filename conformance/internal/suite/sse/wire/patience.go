package wire

import (
	"slices"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/runner/liveness"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
)

// ShortReply is the reply deadline for a wait whose outcome something other than time confirms. The attempt that has ten reply
// deadlines needs only two for it.
func ShortReply(t *conformance.T) time.Duration {
	if casecontext.PaceOf(t.Context()).Patient() {
		return 2 * t.Timing().Reply / liveness.Patience
	}
	return t.Timing().Reply
}

// LongReply is the time after which what has not come is no longer late, in any attempt.
func LongReply(t *conformance.T) time.Duration {
	return max(t.Timing().Reply, liveness.Patience*t.Profile().Timing().Reply)
}

// Reply is how long the target may take to accept a request.
func (w *T) Reply() time.Duration {
	reply := time.Duration(max(w.Patience, 1)) * w.Timing().Reply
	if w.Outwaits {
		return max(reply, LongReply(w.T))
	}
	return reply
}

// Control returns the result of a trial on which a headline rests. If a pause of the target or of a connection may have caused that
// result, the trial is played again and has to set [T.Outwaits]. paused says that it then came to a result that no pause can cause.
func (w *T) Control(play func(outwaits bool) conformance.CaseResult) (trial conformance.CaseResult, paused bool) {
	trial = play(false)
	if !mayBeOfAPause(trial) {
		return trial, false
	}
	trial = play(true)
	if undecided(trial) && w.Context().Err() == nil {
		trial = play(true) // a server that has stood still may drop the request that waited for it
	}
	if w.Context().Err() != nil {
		w.OutOfTime("a control has used up the time of the case")
	}
	return trial, !mayBeOfAPause(trial)
}

func undecided(trial conformance.CaseResult) bool {
	return trial.Verdict == conformance.Inconclusive || trial.Verdict == conformance.Blocked
}

func mayBeOfAPause(trial conformance.CaseResult) bool {
	timed := func(f conformance.Finding) bool { return f.Timed && f.Verdict.Deviation() }
	return undecided(trial) || slices.ContainsFunc(trial.Findings, timed)
}

// noteUnanswered tells the runner if a case is about to be blocked by a response that may only be late.
func (st *Stream) noteUnanswered() {
	if !st.Resp.headed() && st.Resp.End == BodyOpen {
		casecontext.PaceOf(st.T.Context()).Unanswered()
		st.T.Unanswered = st
	}
}
