package basic

import (
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/check"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/judge"
)

// ResumesPlainly is the control of all steps that resume: a fault in the plainest replay is for the resume cases to report.
func ResumesPlainly(t *check.T) bool {
	if !t.Has(feed.HasIDs) || !t.Has(feed.HasReplay) || !t.Has(feed.HasLossless) {
		return false
	}
	known := &Remembered(t.Context()).plainResume
	if known.Load() == nil {
		try := func() conformance.CaseResult {
			return t.Case().Try(check.RunControl(func(c *check.T) {
				c.Unmonitored = true
				PlainResume(c)
			}))
		}
		trial := try()
		if !trial.Verdict.Decided() {
			return true
		}
		if slices.ContainsFunc(trial.Findings, func(f conformance.Finding) bool { return f.Timed }) {
			t.LeaveToOthers(trial)
			return false // for now
		}
		// The resume cases may never meet a fault that comes now and then, so it is reported where it was seen.
		if trial.Verdict == conformance.Fail && try().Verdict == conformance.Pass {
			t.AdoptShared(trial)
		}
		known.Store(&conformance.CaseResult{Verdict: trial.Verdict, Findings: trial.Findings})
	}
	if known.Load().Verdict != conformance.Fail {
		return true
	}
	t.LeaveToOthers(*known.Load())
	return false
}

// RequirePlainResume ends the case unless [ResumesPlainly] holds.
func RequirePlainResume(t *check.T) {
	if !ResumesPlainly(t) {
		t.CannotTest("even the plainest replay is wrong; see resume/missed-events")
	}
}

// ManyMissed is the circumstance of a long replay.
const ManyMissed = "when the client has missed many"

// PlainResume is the plainest replay.
func PlainResume(t *check.T) {
	MissAndResume(t, t.Leave(), t.Few())
	Held(t, Replay)
}

// MissAndResume publishes so many events, resumes, and judges the stream.
func MissAndResume(t *check.T, at feed.Cursor, missed int) {
	t.Publish(missed)
	s := t.Resume(at)
	if !s.Reaches(t.Last, t.Timing().Quiet+t.Known.Delay) && (s.Resp.Status >= 400 && !s.Busy()) {
		SuspectAge(t)
		t.Stopped(conformance.Break{Law: judge.LawResume, Reason: judge.Exactly, Expected: "a stream", Seen: s.String(), Symptom: judge.NotResumed(s.Record())})
	}
	t.Verify(s, judge.LawResume, judge.Exactly)
}
