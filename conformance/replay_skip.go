package conformance

import "fmt"

// Skipped records that the case or one of its trials has left out a step, as in "a restart, since …". The case continues. A replay
// that then does not show its finding is inconclusive; any other run is not affected.
func (t *T) Skipped(format string, args ...any) {
	if cfg := &t.env.cfg; cfg.replay != nil || cfg.Steps != nil {
		t.env.skipped.CompareAndSwap(nil, new(fmt.Sprintf(format, args...)))
	}
}

// doubtSkipped makes the result of an attempt inconclusive, if a skipped step may be why it is better than the recorded one.
func (e *environment) doubtSkipped(res CaseResult) CaseResult {
	step := e.skipped.Swap(nil)
	failedBefore := e.cfg.replay != nil && e.cfg.replay.Verdict == Fail
	if step != nil && (res.Verdict == Pass || res.Verdict == Info || res.Verdict == Lax && failedBefore) {
		res.Verdict, res.Reason = Inconclusive, clip(e.masker.Text("the replay skipped "+*step))
	}
	return res
}
