package witness

import (
	"cmp"
	"fmt"
	"net/http"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/basic"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/check"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/judge"
)

// A replayTrait is what the plainest resume has shown of a feed.
type replayTrait struct {
	lacking     string // what a resume gets in place of a replay; empty if there is one
	bundles     bool   // that is one event which holds the missed ones
	faulty      bool
	getsHistory bool // a new stream begins with earlier events
	changesData bool // of the events that it replays
}

// The events that a reader misses in the plainest resumes.
const fewMissed, severalMissed = 2, 8

// missedEvents finds out whether the feed has a replay, which the standard does not require, and judges the plainest.
func missedEvents(t *check.T) {
	stride := t.Stride()
	t.Need(severalMissed*stride + 3)
	w := watch(t)
	claimResumes(t, severalMissed, 3)
	for range rounds(t, 1) {
		far, near := w.Resume(w.Behind(severalMissed*stride)), w.Resume(w.Behind(fewMissed*stride))
		plain := t.Request("new", "", "identity")
		trait := &replayTrait{faulty: true}
		remembered(t).replay.Store(trait)
		w.awaitReplay(far)
		w.awaitReplay(near)
		w.requireLive(near)
		w.requireLive(plain)
		trait.lacking, trait.getsHistory = w.inPlaceOfReplay(far, near, plain), plain.Oldest() <= plain.Published
		if trait.lacking != "" && w.judgeBundles(far, near, plain) {
			trait.lacking, trait.bundles = "a resume gets the missed events in one event", true
		}
		if trait.lacking != "" && !trait.bundles && t.HTTP().Ring > severalMissed*stride {
			w.t.ReportOn(far, far.After+1, conformance.Break{Law: judge.LawResume, Reason: judge.Exactly, Expected: "the events that http.ring promises", Seen: trait.lacking, Symptom: judge.NotResumed(far.Record())})
		}
		if trait.lacking != "" {
			t.Note(feed.HasReplay, "%s", trait.lacking)
			stopWithoutReplay(t, trait)
		}
		w.LearnRoutine(near)
		w.judgeReplay(far)
		w.judgeReplay(near)
		w.judgeFields(far)
		plain.Close()
		trait.faulty = false
	}
}

// stopWithoutReplay ends a case on a feed that sends something else in place of a replay.
func stopWithoutReplay(t *check.T, trait *replayTrait) {
	if trait.bundles {
		t.CannotTest("%s, which Assay compares in full only with events of its own; set http.publish in a profile", trait.lacking)
	}
	if key := t.ReplayPromise(); key != "" {
		t.Blocked("profile", "%s is stated, but the replay is: %s", key, trait.lacking)
	}
	t.Unsupported("%s", trait.lacking)
}

// inPlaceOfReplay compares two resumed streams and a new one. It says what a resume gets, or nothing if that depends on its id.
func (w *witness) inPlaceOfReplay(far, near, plain *feed.Reader) string {
	t := w.t
	margin := 3 * t.Stride()
	likeNew := max(far.Oldest()-plain.Oldest(), plain.Oldest()-far.Oldest()) < margin
	found := w.Notices(far)
	switch other := cmp.Or(found.Sure, found.Unsure); {
	case far.Resp.Status != http.StatusOK:
		return fmt.Sprintf("a resume after %d events is answered with status %d", far.Published-far.After, far.Resp.Status)
	case near.Oldest()-far.Oldest() >= margin, !likeNew && far.Oldest() <= far.After && found.Sure == nil:
		return ""
	case other != nil:
		return fmt.Sprintf("a resume gets an event of type %.60q, such as a snapshot, in place of the missed events", other.Kind())
	case likeNew && far.Oldest() <= far.Published:
		return fmt.Sprintf("none; every stream begins with a snapshot of the latest events, whatever its %s", t.CursorName())
	case min(far.Oldest(), near.Oldest()) <= far.Published:
		return fmt.Sprintf("a resume gets only the latest events: a snapshot, or a buffer of fewer than %d", severalMissed)
	case w.unknownEvents(far) > w.unknownEvents(plain)+fewMissed:
		return "a resume gets events with new ids in place of the missed ones, so the two cannot be compared"
	}
	return fmt.Sprintf("none; %s is ignored, and a resume gets new events only", t.CursorName())
}

// unknownEvents counts the events of the feed that a stream has got and the witness has not.
func (w *witness) unknownEvents(s *feed.Reader) (n int) {
	for _, e := range s.Events {
		if w.IsUnrecorded(e) {
			n++
		}
	}
	return n
}

// watchReplays is watch for a case that needs a replay, and that a fault in the plainest one would fail too.
func watchReplays(t *check.T, events int) *witness {
	t.Need(events)
	if t.CanPublish() {
		basic.RequirePlainResume(t)
		return watch(t)
	}
	if remembered(t).replay.Load() == nil {
		tryPlainReplay(t)
	}
	switch trait := remembered(t).replay.Load(); {
	case trait != nil && trait.lacking != "":
		stopWithoutReplay(t, trait)
	case trait == nil || trait.faulty:
		t.RequireAlive()
		if trial := remembered(t).trial.Load(); trial != nil {
			t.LeaveToOthers(*trial)
		}
		t.CannotTest("even the plainest replay is wrong or undecided; see witness/missed-events")
	}
	return watch(t)
}

// tryPlainReplay finds the replay trait for a run that has not yet. It ends the case unless it finds one, or a fault.
func tryPlainReplay(t *check.T) {
	trial := t.Case().Try(check.Run(missedEvents))
	remembered(t).trial.Store(&conformance.CaseResult{Findings: trial.Findings})
	if trial.Unanswered {
		casecontext.PaceOf(t.Context()).Unanswered()
	}
	trait := remembered(t).replay.Load()
	if trial.Verdict.Deviation() || trait != nil && (!trait.faulty || trait.lacking != "") {
		return
	}
	remembered(t).replay.Store(nil) // a repeat has to try again
	t.RequireAlive()
	switch {
	case trial.OutOfTime:
		t.OutOfTime("%s", trial.Reason)
	case trial.Verdict != conformance.Unsupported:
		t.Inconclusive("%s", trial.Reason)
	case trial.Applies:
		t.CannotTest("%s", trial.Reason)
	}
	t.Unsupported("%s", trial.Reason)
}
