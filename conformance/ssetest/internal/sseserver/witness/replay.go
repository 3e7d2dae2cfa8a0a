package witness

import (
	"fmt"
	"net/http"
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/defect/repro"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/internal/suite/sse/eventdiff"
	"github.com/assay/assay/conformance/internal/suite/sse/monitor"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/check"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/judge"
)

// accountsFor reports whether a stream that lacks event n has been told of a gap, or has got the event inside another. It ends the case
// if the stream may have got the event in a form that the witness does not know.
func (w *witness) accountsFor(s *feed.Reader, n int) bool {
	if w.Notices(s).Sure != nil || judge.HeldInAnother(w.Log, s.Events, n) {
		return true
	}
	if w.hasStandIn(s, n) {
		w.t.CannotTest("stream %s has other ids and data than the witness where it lacks an event, so the two cannot be compared", s.Name)
	}
	return false
}

// hasStandIn reports whether a stream has an unknown event that may be another form of event n. If the streams of the case leave that
// open, a replay may show the two side by side.
func (w *witness) hasStandIn(s *feed.Reader, n int) bool {
	isOpen := func() bool {
		var streams [][]*wire.Event
		for _, other := range w.t.Streams {
			streams = append(streams, other.Events)
		}
		return judge.HasStandIn(w.Witnessed, s.Record(), n, streams)
	}
	// A server that has lost events on two streams may lose one in a replay too.
	const replays = 4
	for range replays {
		if !isOpen() || s.Query.After == "" {
			break
		}
		control := w.Resume(max(1, s.After))
		w.awaitReplay(control)
		control.Close()
	}
	return isOpen()
}

// awaitReplay reads until a resumed stream has all that it has missed, or has shown that it gets no more of that. It reports whether the
// stream was served.
func (w *witness) awaitReplay(s *feed.Reader) (served bool) {
	t := w.t
	if s.Until(t.Timing().Quiet/10, s.Answered); s.Resp.Status < 300 && s.Reaches(s.Published, t.Timing().Quiet/10) && s.HasReplay() {
		return true
	}
	if w.requireLive(s) && !s.HasReplay() && (s.Oldest() > s.Published || !t.OrderIsJudged()) {
		s.Until(t.Timing().Quiet, s.HasReplay) // a server may send new events first
		w.Match(s)
	}
	switch status := s.Resp.Status; {
	case s.Busy():
		t.Unsupported("the server takes no further stream for now: %s", s.Answer())
	case (status == 0 || status >= http.StatusInternalServerError) && status != t.HTTP().Gap.Status:
		w.t.RequireSurvival()
		w.join("control")[0].Close()
		symptom := judge.NotResumed(s.Record())
		if status == 0 {
			symptom = judge.InItsWords(t.CursorName(), judge.Loses(conformance.SymptomCloses, "Last-Event-ID", "Closes the connection without an answer when a request has Last-Event-ID"))
		}
		w.t.ReportOn(s, s.After+1, conformance.Break{Law: judge.LawResume, Reason: judge.Exactly, Expected: "a stream", Seen: s.Answer(), Symptom: symptom})
	}
	return s.Resp.Status == http.StatusOK
}

// keeps reports whether the server still has event n, which a stream that was resumed after another event has lacked. Without that, the
// event may have left the buffer, or a later one may have replaced it.
func (w *witness) keeps(n, after int) bool {
	for _, from := range slices.Compact([]int{n - 1, max(1, after-fewMissed)}) {
		for from > 1 && w.Entry(from).LastID == w.Entry(n).LastID {
			from--
		}
		control := w.Resume(from)
		w.awaitReplay(control)
		control.Close()
		// What follows the notice of a gap is no replay, and need not leave out what a replay does.
		if control.ByNumber[n] != nil && w.Notices(control).Sure == nil || w.isBundled(control, n) {
			return true
		}
	}
	return false
}

// missedPart is [feed.Reader.MissedPart] with the events that have come inside another.
func (w *witness) missedPart(s *feed.Reader) (want, got []int) {
	const mostCompared = 100_000 // pairs of events; a long replay may lack thousands
	want, got = s.MissedPart()
	lost := feed.Lacking(want, got)
	if lost == nil || !slices.IsSorted(got) {
		return want, got
	}
	others := slices.DeleteFunc(slices.Clone(s.Events), func(e *wire.Event) bool { return !w.IsForeign(e) })
	for _, n := range lost[:min(len(lost), mostCompared/max(1, len(others)))] {
		if judge.HeldInAnother(w.Log, others, n) {
			got = append(got, n)
		}
	}
	slices.Sort(got)
	return want, got
}

// judgeReplay ends the case if a replay is provably wrong. It returns the events that the replay lacks and the server may not have.
func (w *witness) judgeReplay(s *feed.Reader) (lost []int) {
	t := w.t
	t.Step()
	if !w.awaitReplay(s) {
		return nil
	}
	s.Close()
	want, got := w.missedPart(s)
	lost = feed.Lacking(want, got)
	switch {
	case slices.Equal(want, got), w.Notices(s).Sure != nil:
		return nil
	case feed.Lacking(got, want) != nil:
	case lost != nil && w.accountsFor(s, lost[0]):
		return nil
	case lost == nil || judge.ReplayViolation(s.Record(), false, true) != nil:
	case t.HTTP().Ring > t.Last-s.After, w.keeps(lost[0], s.After):
	default:
		w.hasHoles = w.hasHoles || len(got) > 0 && lost[len(lost)-1] > got[0]
		return lost
	}
	w.t.ReportOn(s, feed.FirstDifference(want, got), conformance.Break{
		Law: judge.LawResume, Reason: judge.Exactly, Expected: t.Spans(want), Seen: t.Spans(got), Symptom: w.afterEarlierFault(s, judge.Difference(s.Record(), want, got)),
	})
	return nil
}

// afterEarlierFault puts a wrong replay down to the first of the run. One fault, as in the index of a ring, spoils each replay in another way.
func (w *witness) afterEarlierFault(s *feed.Reader, symptom conformance.Symptom) conformance.Symptom {
	if s.After == s.Published {
		return symptom // nothing was missed, which is a path of its own in most servers
	}
	id := casecontext.CaseOf(w.t.Context()).ID
	if first := w.firstWrongReplay; first.caseID != "" && first.caseID != id && first.Headline != symptom.Headline {
		return symptom.After(first.Symptom)
	} else if first.caseID == "" || first.caseID == id {
		w.firstWrongReplay = wrongReplay{symptom, id}
	}
	return symptom
}

// A wrongReplay is the finding of a case about a replay.
type wrongReplay struct {
	conformance.Symptom
	caseID string
}

// judgeFields compares the ids and types in a replay with those that the witness has got.
func (w *witness) judgeFields(s *feed.Reader) {
	t := w.t
	report := func(n int, reason, expected, seen string, symptom conformance.Symptom) {
		t.Claim("", "", 0)
		w.t.ReportOn(s, n, conformance.Break{Law: judge.LawResume, Reason: reason, Expected: expected, Seen: seen, Symptom: monitor.At(s.Line(n), symptom)})
	}
	_, got := s.MissedPart()
	for _, n := range got {
		switch live, again := w.Entry(n), s.ByNumber[n]; {
		case again.LastID == "" && t.Known.IDPlace.Follows(): // a replay may have other batches
		case again.LastID == "":
			report(n, "a replayed event keeps its id", "an id", "none", judge.WithoutIDs)
		case again.LastID != live.LastID:
			report(n, "a replayed event keeps its id", fmt.Sprintf("%.80q", live.LastID), fmt.Sprintf("%.80q", again.LastID),
				judge.Loses(conformance.SymptomChanged, "replayed id", "Replays events with the ids of other events"))
		case again.EventLines == nil && live.Kind() != again.Kind():
			report(n, "a replayed event keeps its type", fmt.Sprintf("%q", live.Kind()), "no event field",
				eventdiff.At(eventdiff.OnResumedStream, eventdiff.Value(eventdiff.Type, live.Kind(), "")))
		case w.ByData && live.Data() != again.Data():
			remembered(t).replay.Load().changesData = true
			t.ChoseOnce(judge.LawResume, "a replayed event has other data than it had live", fmt.Sprintf("%.200q", again.Data()))
		}
	}
	// An EventSource that is cut resumes from the last id that it has seen, whichever block has had it.
	for _, p := range t.CutPoints(s, s.After) {
		named := w.IDs[p.ID]
		if named <= p.N || named > s.Published || !p.Foreign && !w.ByData {
			continue
		}
		again := w.Resume(named)
		if w.awaitReplay(again) && again.ByNumber[p.N+1] == nil && s.ByNumber[p.N+1] != nil && named > p.N+1 {
			report(p.N+1, "each id that the server sends stands for the events before it", fmt.Sprintf("after the id %.80q, %s", p.ID, t.Spans([]int{p.N + 1})),
				again.String(), judge.MisplacedID())
		}
		return
	}
}

func claimResumes(t *check.T, missed, tries int) {
	t.Trace.Claim = repro.FeedStep{Do: repro.FeedResumes, N: missed, Size: tries}
}
