package conformance

import (
	"slices"

	"github.com/assay/assay/conformance/internal/process/crash"
)

// An Explanation is the result of follow-up tests that diagnose a finding; see [T.Explain].
type Explanation struct {
	Symptom Symptom
	// Law is the law that is really broken, if the failure also occurs without the feature that the case tests; empty: the finding's law.
	Law      string
	Exchange []Record // the shortest exchange that shows the symptom; nil: the case's transcript
}

// Explain registers a function that diagnoses the case's deviations. Once the verdict is confirmed, it is called for each of them, with a
// new T. It cannot change the verdict.
func (t *T) Explain(explain func(*T, Finding) Explanation) { t.shown.explain = explain }

// Diagnose hands what the case has seen to [Suite.Diagnose], and reports whether the suite has that.
func (t *T) Diagnose(attempt any) bool {
	diagnose := t.env.suite.Diagnose
	if diagnose != nil {
		diagnose(t, attempt)
	}
	return diagnose != nil
}

// CanRevive reports whether the target can be restarted, so that a function passed to [T.Explain] may crash it. It turns false when the
// run's time for finding the triggers of crashes is used up.
func (t *T) CanRevive() bool { return t.server.canRevive() }

// Killed reports whether the target has stopped responding, and restarts it if so. While a crash is explained, another crash does not
// count. Call it only if [T.CanRevive] is true.
func (t *T) Killed() bool { return t.server.killed() }

// An origin is the case that a result stems from.
type origin struct {
	Instance
	explain func(*T, Finding) Explanation
	crash   *crash.Report // of its testee or adapter
	late    *lateWait     // nil: it does not listen on
}

func originOf(res CaseResult) origin {
	from, _ := res.Origin.(origin)
	return from
}

// Exhibit attaches the shortest exchange for the findings with that headline, for a case that has found it by itself. The first
// exchange also becomes the case's transcript.
func (t *T) Exhibit(headline string, exchange []Record) {
	if t.shown.minimal == nil {
		t.shown.minimal = map[string][]Record{}
		t.Adopt(CaseResult{Transcript: exchange})
	}
	t.shown.minimal[headline] = slices.Clone(exchange)
}
