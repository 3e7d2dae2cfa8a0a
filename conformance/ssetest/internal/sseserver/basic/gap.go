package basic

import (
	"fmt"
	"slices"
	"strconv"

	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
	"github.com/assay/assay/conformance/result"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/check"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/judge"
)

// NoteNoRestart is the key of the note on a case that has left out a restart of the server.
const NoteNoRestart = "no restart"

// RestartNeedsStart is the text of [NoteNoRestart].
const RestartNeedsStart = "Assay restarts only a server that it has started: pass --start"

// SkippedRestart names the step that a case has left out.
const SkippedRestart = "a restart. If the finding needs a restart, stop the server, and let --start run it"

// A Resumption is what came of resuming.
type Resumption struct {
	Tried    bool // false: no id is known, or the server takes no stream for now
	Complete bool
	Paged    bool   // the server has ended the stream on the way, and the next went on
	Answer   string // what an incomplete one got, in words
	Unsure   bool   // that is an event which every stream gets
}

// Outcome describes what a stream brings when it is resumed from an id that the server never issued.
func Outcome(s *feed.Reader) string {
	before := s.Feed.Last
	s.Sync()
	isFeeds := func(e *wire.Event) bool {
		return s.Feed.Numbers(e) != nil || feed.IsPublished(e) || s.Feed.Witness != nil && !s.Feed.Witness.IsForeign(e)
	}
	switch {
	case s.Resp.Status/100 != 2:
		return s.Answer()
	case len(s.Got) == 0:
		return s.String()
	case slices.Min(s.Got) <= before, s.Feed.Numbers(s.Events[slices.IndexFunc(s.Events, isFeeds)]) == nil:
		return "older events, then new ones"
	case !isFeeds(s.Events[0]):
		return fmt.Sprintf("an event of type %q, then new events", s.Events[0].Kind())
	}
	return "new events only, without notice"
}

// A RingSize is how many missed events a server replays.
type RingSize struct {
	Kept   int
	Beyond string // what an older id gets; empty if Assay did not get that far
	Paged  bool
}

func (r RingSize) String() string {
	var pages string
	if r.Paged {
		pages = ", over several streams"
	}
	if r.Beyond == "" {
		return fmt.Sprintf("at least %d events%s", r.Kept, pages)
	}
	return fmt.Sprintf("%d events%s; an evicted id gets %s", r.Kept, pages, r.Beyond)
}

// Measured records for the baseline that the server keeps so many events, and not as many as tooMany; 0: no limit was met.
func Measured(t *check.T, kept, tooMany int) {
	casecontext.EvidenceOf(t.Context()).Measured(result.Limit{Works: kept, Fails: tooMany})
}

// DoubtNotice records that a gap may have had no notice after all.
func DoubtNotice(t *check.T, r Resumption) {
	if r.Unsure {
		t.Chose(judge.LawAnnounce, "events were skipped, and the only notice may be a greeting; http.gap in a profile names the real one", r.Answer)
	}
}

// TryIDsAbove shows what a restart might do: it resumes from an id just above the newest, and from one far above. It accuses nobody, since
// a server that stores its counter never meets such an id. It reports whether either has got no notice.
func TryIDsAbove(t *check.T, newest string, just int) (silent bool) {
	const far, largestCounter = 1000, 1 << 30
	prefix, counter, ok := feed.SplitCounter(newest)
	if !ok || counter > largestCounter {
		return false
	}
	var outcomes []string
	for _, above := range []int{just, far} {
		s := t.Request("ahead", prefix+strconv.Itoa(counter+above), "identity")
		s.Until(t.Timing().Quiet, s.Answered) // before a new event makes the id a real one
		outcomes = append(outcomes, Outcome(s))
		if t.Witness != nil {
			silent = silent || !s.Ended() && t.Witness.Notices(s) == feed.Notices{}
		} else {
			silent = silent || !s.Ended() && t.NoticeOn(s) == nil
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
	t.Note(idAboveNote, "gets %s", seen)
	t.Chose(judge.LawAnnounce, "an id above the newest gets no notice, which loses events if ids start again after a restart; --start tests that", seen)
	return true
}

const idAboveNote = "an id above the newest"
