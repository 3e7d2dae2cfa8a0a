package sseserver

import (
	"fmt"
	"sort"
	"strconv"
)

// A ringSize is how many missed events a server replays.
type ringSize struct {
	kept   int
	beyond string // what an older id gets; empty if Assay did not get that far
	paged  bool
}

func (r ringSize) String() string {
	var pages string
	if r.paged {
		pages = ", over several streams"
	}
	if r.beyond == "" {
		return fmt.Sprintf("at least %d events%s", r.kept, pages)
	}
	return fmt.Sprintf("%d events%s; an evicted id gets %s", r.kept, pages, r.beyond)
}

// measureRing doubles the missed events until a replay is incomplete, and then bisects.
func (h *history) measureRing() (size ringSize) {
	limit := func() int { return h.reach() + 1 } // it follows the server's rate
	for missed := min(16, limit()); size.kept < limit() && h.publishSeen(missed-len(h.seen)); missed = min(2*missed, limit()) {
		r := h.visit(missed)
		if !r.complete {
			size.kept += sort.Search(missed-size.kept-1, func(i int) bool { return !h.visit(size.kept + i + 1).complete })
			size.beyond = r.answer
			h.suspectAge()
			clear(h.seen) // the events of those trials lie behind the known ids, and have no numbers here
			break
		}
		size.kept, size.paged = missed, r.paged
	}
	h.memory().ring.Store(&size)
	return size
}

func bufferSize(h *history) {
	h.requirePlainResume()
	size := h.measureRing()
	if size == (ringSize{}) {
		h.OutOfTime("there was no time to measure the replay buffer")
	}
	h.Note("replay buffer", "%s", size)
	h.Chose(lawResume, "the standard does not say how many events are kept", size.String())
}

func evictedID(h *history) {
	h.requirePlainResume()
	size := h.memory().ring.Load()
	if size == nil {
		size = new(h.measureRing())
	}
	const beyond = 20
	if size.beyond == "" || !h.publishSeen(size.kept+beyond-len(h.seen)) {
		h.unreached(h.last, size.kept+beyond, "%d missed events were replayed, and no older id was tried; %s", size.kept, goFurther)
	}
	// A test for a gap is often off by one.
	far := h.visit(size.kept + beyond)
	for missed := size.kept + 2; missed >= max(1, size.kept-1); missed-- {
		h.visit(missed)
	}
	if far.complete {
		h.Unsupported("the size of the replay buffer varies, and no id was evicted after %d events", size.kept+beyond)
	}
	h.doubtNotice(far)
}

func (h *history) doubtNotice(r replay) {
	if r.unsure {
		h.Chose(lawAnnounce, "events were skipped, and the only notice may be a greeting; http.gap in a profile names the real one", r.answer)
	}
}

// acrossRestart resumes while ids that start again would be below the old one, and again when they have passed it. The first restart
// keeps the old id small enough for that.
func acrossRestart(h *history) {
	h.requirePlainResume()
	if !h.canRestart() {
		h.Skipped(skippedRestart)
		if h.tryIDsAbove(h.leave().event.LastID, 1) {
			h.Note(NoteNoRestart, restartNeedsStart)
			h.Stop()
		}
		h.Unsupported(restartNeedsStart)
	}
	h.needDepth(8)
	h.resumes = true
	h.suspectAge() // a restart would hide that
	h.restart()
	h.publishSeen(1)
	old := h.cursorBehind(0).n
	h.burst(1)
	h.restart()
	h.burst(1)
	h.doubtNotice(h.visit(h.last - old))
	h.burst(old)
	h.visit(h.last - old)
}

// tryIDsAbove shows what a restart might do: it resumes from an id just above the newest, and from one far above. It accuses nobody, since
// a server that stores its counter never meets such an id. It reports whether either has got no notice.
func (h *history) tryIDsAbove(newest string, just int) (silent bool) {
	const far, largestCounter = 1000, 1 << 30
	prefix, counter, ok := splitCounter(newest)
	if !ok || counter > largestCounter {
		return false
	}
	var outcomes []string
	for _, above := range []int{just, far} {
		s := h.open("ahead", prefix+strconv.Itoa(counter+above), "identity")
		s.until(h.Timing().Quiet, s.answered) // before a new event makes the id a real one
		outcomes = append(outcomes, s.outcome())
		if h.witness != nil {
			silent = silent || !s.ended() && h.witness.notices(s) == notices{}
		} else {
			silent = silent || !s.ended() && h.noticeOn(s) == nil
		}
		s.Close()
	}
	if !silent {
		return false
	}
	seen := outcomes[0]
	if outcomes[1] != seen {
		seen = fmt.Sprintf("%s, if it is just above; %s, if it is %d above", outcomes[0], outcomes[1], far)
	}
	h.Note(idAboveNote, "gets %s", seen)
	h.Chose(lawAnnounce, "an id above the newest gets no notice, which loses events if ids start again after a restart; --start tests that", seen)
	return true
}

const idAboveNote = "an id above the newest"
