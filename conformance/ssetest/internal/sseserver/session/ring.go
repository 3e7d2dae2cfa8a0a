package session

import (
	"sort"

	"github.com/assay/assay/conformance/ssetest/internal/sseserver/basic"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/check"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/judge"
)

// measureRing doubles the missed events until a replay is incomplete, and then bisects.
func (t *session) measureRing() (size basic.RingSize) {
	limit := func() int { return t.Reach() + 1 } // it follows the server's rate
	for missed := min(16, limit()); size.Kept < limit() && t.publishSeen(missed-len(t.seen)); missed = min(2*missed, limit()) {
		r := t.visit(missed)
		if !r.Complete {
			size.Kept += sort.Search(missed-size.Kept-1, func(i int) bool { return !t.visit(size.Kept + i + 1).Complete })
			size.Beyond = r.Answer
			basic.SuspectAge(t.T)
			clear(t.seen) // the events of those trials lie behind the known ids, and have no numbers here
			break
		}
		size.Kept, size.Paged = missed, r.Paged
	}
	t.remembered().ring.Store(&size)
	return size
}

func bufferSize(t *session) {
	basic.RequirePlainResume(t.T)
	size := t.measureRing()
	if size == (basic.RingSize{}) {
		t.OutOfTime("there was no time to measure the replay buffer")
	}
	t.Note("replay buffer", "%s", size)
	tooMany := 0
	if size.Beyond != "" {
		tooMany = size.Kept + 1
	}
	basic.Measured(t.T, size.Kept, tooMany)
	t.Chose(judge.LawResume, "the standard does not say how many events are kept", size.String())
}

func evictedID(t *session) {
	basic.RequirePlainResume(t.T)
	size := t.remembered().ring.Load()
	if size == nil {
		size = new(t.measureRing())
	}
	const beyond = 20
	if size.Beyond == "" && t.PromisesNotice() {
		t.CannotTest("http.gap promises a notice, but %d missed events were replayed, and no older id was tried; %s", size.Kept, basic.GoFurther)
	}
	if size.Beyond == "" || !t.publishSeen(size.Kept+beyond-len(t.seen)) {
		t.Unreached(t.Last, size.Kept+beyond, "%d missed events were replayed, and no older id was tried; %s", size.Kept, basic.GoFurther)
	}
	// A test for a gap is often off by one.
	far := t.visit(size.Kept + beyond)
	for missed := size.Kept + 2; missed >= max(1, size.Kept-1); missed-- {
		t.visit(missed)
	}
	if far.Complete {
		t.Unsupported("the size of the replay buffer varies, and no id was evicted after %d events", size.Kept+beyond)
	}
	basic.DoubtNotice(t.T, far)
}

// acrossRestart resumes while ids that start again would be below the old one, and again when they have passed it. The first restart
// keeps the old id small enough for that.
func acrossRestart(t *session) {
	basic.RequirePlainResume(t.T)
	if !t.CanRestart() {
		t.Skipped(basic.SkippedRestart)
		if basic.TryIDsAbove(t.T, t.Leave().Event.LastID, 1) {
			t.Note(basic.NoteNoRestart, basic.RestartNeedsStart)
			t.Stop()
		}
		t.Unsupported(basic.RestartNeedsStart)
	}
	t.NeedDepth(8)
	t.Resumes = true
	basic.SuspectAge(t.T) // a restart would hide that
	t.restart()
	t.publishSeen(1)
	old := t.cursorBehind(0).N
	t.burst(1)
	t.restart()
	t.burst(1)
	basic.DoubtNotice(t.T, t.visit(t.Last-old))
	t.burst(old)
	t.visit(t.Last - old)
}

// BufferSize measures the replay buffer.
func BufferSize(t *check.T) { inSteps(bufferSize)(t) }
