package conformance

import (
	"context"
	"fmt"
)

// With lets a suite write its cases against its own helper type C, usually a struct that embeds [*T]. The returned function converts a
// func(C) to a [Case.Run] function, which calls begin to create the C for each run. Use [T.Cleanup] to release what begin acquires.
func With[C any](begin func(*T) C) func(run func(C)) func(context.Context, *T) {
	return func(run func(C)) func(context.Context, *T) {
		return func(_ context.Context, t *T) { run(begin(t)) }
	}
}

// Cleanup registers f to be called after the case has ended and before its connections are closed. Functions are called in last added,
// first called order. f must not report a verdict.
func (t *T) Cleanup(f func()) { t.cleanups = append(t.cleanups, f) }

// CleanupRun has f called when the whole run has ended. It is for the probe, if that starts something which all cases share.
func (t *T) CleanupRun(f func()) { t.env.atEnd = append(t.env.atEnd, f) }

func (t *T) cleanUp() {
	for _, f := range t.cleanups {
		defer f()
	}
}

// Check counts a step and, unless ok, records that law is broken; the case continues. An empty law marks a prerequisite: if it does not
// hold, the case ends as blocked. Check returns ok.
func (t *T) Check(ok bool, law, reason, expected, seen string) bool {
	return t.Expect(ok, Break{Law: law, Reason: reason, Expected: expected, Seen: seen})
}

// Expect is like [T.Check], but takes a [Break], so that the check can name its symptom.
func (t *T) Expect(ok bool, b Break) bool {
	t.Step()
	switch {
	case ok:
	case b.Law == "":
		t.lacks(b)
	default:
		t.Broken(b)
	}
	return ok
}

// Equal is like [T.Check], and compares two values as formatted by fmt.Sprint.
func (t *T) Equal(law, reason string, expected, seen any) bool {
	want, got := fmt.Sprint(expected), fmt.Sprint(seen)
	return t.Check(want == got, law, reason, want, got)
}

// Missed ends the case because expected data did not arrive; end is the state of the connection. It records that b.Law is broken or, if
// the law is empty, blocks the case as [T.Check] does.
//
// If the connection was reset or broken, the data may have been lost in transit (ambiguity: lingering), so the case is inconclusive
// instead. A case that tests how the connection ends should call [T.Stopped].
func (t *T) Missed(b Break, end Ending) {
	switch {
	case b.Law == "":
		t.lacks(b)
	case end == Reset || end == Broken:
		t.Inconclusive("%s: expected %s, but the connection was reset, which may have swallowed it", b.Reason, b.Expected)
	}
	t.Stopped(b)
}

// lacks ends the case over a prerequisite that does not hold.
func (t *T) lacks(b Break) {
	t.pace.unanswered.Store(b.Timed)
	t.Blocked("prerequisite", "%s: expected %s, seen %s", b.Reason, b.Expected, b.Seen)
}
