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
func (f *feed) measureRing() (size ringSize) {
	limit := f.HTTP().LimitsOrDefaults().Events + 1
	for missed := min(16, limit); size.kept < limit && f.witness(missed-len(f.seen)); missed = min(2*missed, limit) {
		r := f.visit(missed)
		if !r.complete {
			size.kept += sort.Search(missed-size.kept-1, func(i int) bool { return !f.visit(size.kept + i + 1).complete })
			size.beyond = r.answer
			f.suspectAge()
			clear(f.seen) // the events of those trials lie behind the known ids, and have no numbers here
			break
		}
		size.kept, size.paged = missed, r.paged
	}
	f.memory().ring.Store(&size)
	return size
}

func bufferSize(f *feed) {
	f.requirePlainResume()
	size := f.measureRing()
	if size == (ringSize{}) {
		f.OutOfTime("there was no time to measure the replay buffer")
	}
	f.Note("replay buffer", "%s", size)
	f.Chose(lawResume, "the standard does not say how many events are kept", size.String())
}

func evictedID(f *feed) {
	f.requirePlainResume()
	size := f.memory().ring.Load()
	if size == nil {
		size = new(f.measureRing())
	}
	const beyond = 20
	if size.beyond == "" || !f.witness(size.kept+beyond-len(f.seen)) {
		f.unreached(f.last, size.kept+beyond, "%d missed events were replayed, and no older id was tried; %s", size.kept, goFurther)
	}
	// A test for a gap is often off by one.
	far := f.visit(size.kept + beyond)
	for missed := size.kept + 2; missed >= max(1, size.kept-1); missed-- {
		f.visit(missed)
	}
	if far.complete {
		f.Unsupported("the size of the replay buffer varies, and no id was evicted after %d events", size.kept+beyond)
	}
	f.doubtNotice(far)
}

func (f *feed) doubtNotice(r replay) {
	if r.unsure {
		f.Chose(lawAnnounce, "events were skipped, and the only notice may be a greeting; http.gap in a profile names the real one", r.answer)
	}
}

// acrossRestart resumes while ids that start again would be below the old one, and again when they have passed it. The first restart
// keeps the old id small enough for that.
func acrossRestart(f *feed) {
	f.requirePlainResume()
	if !f.canRestart() {
		f.Skipped(skippedRestart)
		f.tryLargerID()
		f.Unsupported(restartNeedsStart)
	}
	f.needDepth(8)
	f.resumes = true
	f.suspectAge() // a restart would hide that
	f.restart()
	f.witness(1)
	old := f.cursorBehind(0).n
	f.burst(1)
	f.restart()
	f.burst(1)
	f.doubtNotice(f.visit(f.last - old))
	f.burst(old)
	f.visit(f.last - old)
}

// tryLargerID shows what a restart might do. It accuses nobody, since a server that stores its counter never meets such an id.
func (f *feed) tryLargerID() {
	id, err := strconv.ParseUint(f.leave().event.LastID, 10, 30)
	if err != nil {
		return
	}
	s := f.open("ahead", fmt.Sprint(id+1000), "identity")
	if outcome := s.outcome(); !s.ended() && f.noticeOn(s) == nil {
		f.Chose(lawAnnounce, "an id above the newest gets no notice, which loses events if ids start again after a restart; --start tests that", outcome)
		f.Note(NoteNoRestart, restartNeedsStart)
		f.Stop()
	}
}
