package witness

import (
	"fmt"
	"math"
	"slices"
	"strconv"
	"time"

	"github.com/assay/assay/conformance/internal/defect/repro"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/check"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
)

// An edge is where ids grow longer. It has the marks of three ids in a row, such as 998, 999 and 1000.
type edge struct{ before, short, long mark }

// longerID resumes where the feed's ids gain a digit, which has just happened or is at most so many allowances away.
func longerID(t *check.T, allowances int) {
	t.ReportKnownTextualIDs()
	t.Unmonitored = true
	w := watchReplays(t, severalMissed)
	w.Await(severalMissed)
	e, found := w.recentEdge()
	if !found {
		e = w.awaitEdge(time.Duration(allowances) * t.Allowance())
	}
	t.Claim(repro.FeedLongerIDs, "", 0)
	t.Step()
	// Each further digit takes ten times as many events, so the experiment is repeated at once.
	var s *feed.Reader
	for range 2 {
		var served bool
		if s, served = w.crosses(e); served {
			return
		}
	}
	w.t.ShowAround(s, max(e.long.N, 1))
	t.ReportTextualIDs(fmt.Sprintf("after the id %q, the event with the id %q", e.short.Event.LastID, e.long.Event.LastID), firstID(s))
}

// crosses resumes from the last short id, and reports whether the replay has the first long one. If not, it ends the case unless the
// length of the ids is the only explanation.
func (w *witness) crosses(e edge) (s *feed.Reader, served bool) {
	t := w.t
	s, served = w.serves(e.short)
	if served {
		s.Close()
		return s, true
	}
	live := w.follow(s)
	s.Until(t.Timing().Quiet, func() bool { return hasID(s, e.long.Event.LastID) }) // a server may send new events first
	s.Close()
	switch {
	case hasID(s, e.long.Event.LastID):
		return s, true
	case !live || w.Notices(s).Sure != nil:
		t.CannotTest("a resume from the last of the shorter ids got a notice, a refusal or no new event")
	case hasID(s, e.long.next.LastID):
		t.CannotTest("a replay has longer ids than its Last-Event-ID, but not the first of them")
	}
	// The controls come later, so they show that the buffer has reached back far enough, and has had what the replay lacks.
	for _, m := range []mark{e.before, e.long} {
		control, served := w.serves(m)
		control.Close()
		if !served {
			t.CannotTest("the events around the first longer id are not replayed, whatever the length of Last-Event-ID")
		}
	}
	return s, false
}

func hasID(s *feed.Reader, id string) bool {
	return slices.ContainsFunc(s.Events, func(e *wire.Event) bool { return e.LastID == id })
}

func firstID(s *feed.Reader) string {
	return fmt.Sprintf("later events only, from the id %.80q on", s.Events[max(0, slices.IndexFunc(s.Events, (*wire.Event).HasID))].LastID)
}

// recentEdge counts back to where the ids have last grown longer, and reports whether the server still replays from there.
func (w *witness) recentEdge() (e edge, found bool) {
	if !w.Counts() {
		return e, false
	}
	prefix, newest, _ := feed.SplitCounter(w.Entry(w.t.Last).LastID)
	long := int(math.Pow10(len(strconv.Itoa(newest)) - 1))
	if long == 1 || long == newest || newest-long > w.t.HTTP().LimitsOrDefaults().Events {
		return e, false
	}
	at := func(n int) mark {
		return mark{Cursor: feed.Cursor{Event: &wire.Event{LastID: prefix + strconv.Itoa(n)}}, next: &wire.Event{LastID: prefix + strconv.Itoa(n+1)}}
	}
	e = edge{at(long - 2), at(long - 1), at(long)}
	s, served := w.serves(e.before)
	s.Close()
	return e, served
}

// awaitEdge watches the feed until its ids grow longer. It ends the case if that would take longer than the limit.
func (w *witness) awaitEdge(limit time.Duration) edge {
	t := w.t
	if e, found := w.recordedEdge(); found {
		return e
	}
	var ids []string
	for _, e := range w.Entries[max(w.First-1, t.Last-severalMissed):] {
		ids = append(ids, e.LastID)
	}
	events, counts := feed.EventsUntilLonger(slices.Compact(ids))
	if !counts {
		t.Unsupported("the ids do not end in a rising number")
	}
	const mostOctets = 64 << 20 // that the witness keeps
	if events > float64(min(t.EventsWithin(limit), feed.MaxWitnessed/2, mostOctets/max(1, t.Known.Own.Size))) {
		t.NoOccasion("the ids keep their length for more than %v; a counter grows soonest on a feed that has just started", limit)
	}
	for deadline := time.Now().Add(limit + t.Allowance()); time.Now().Before(deadline); {
		w.Await(1)
		if e, found := w.recordedEdge(); found {
			return e
		}
	}
	t.NoOccasion("the ids have kept their length for longer than their count suggested")
	return edge{}
}

// recordedEdge returns the latest edge among the events of this witness.
func (w *witness) recordedEdge() (e edge, found bool) {
	t := w.t
	for long := t.Last - 1; long >= w.First+2; long-- {
		if len(w.Entry(long).LastID) <= len(w.Entry(long-1).LastID) {
			continue
		}
		var ids []string
		for _, entry := range w.Entries[long-3 : long+1] {
			ids = append(ids, entry.LastID)
		}
		if _, counts := feed.EventsUntilLonger(ids); !counts {
			continue // random ids differ in length too
		}
		at := func(n int) mark {
			return mark{Cursor: feed.Cursor{N: n, Event: w.Entry(n).Event}, next: w.Entry(n + 1).Event}
		}
		return edge{at(long - 2), at(long - 1), at(long)}, true
	}
	return e, false
}
