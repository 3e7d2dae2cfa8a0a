package witness

import (
	"cmp"
	"fmt"
	"math"
	"net/http"
	"slices"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/defect/repro"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/internal/suite/sse/eventdiff"
	"github.com/assay/assay/conformance/internal/suite/sse/monitor"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/basic"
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
		if !w.IsForeign(e) && w.Keys[w.Key(e)] == 0 {
			n++
		}
	}
	return n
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

func newestID(t *check.T) {
	const perRound = 3
	usual := t.Afford(perRound+fewMissed, 4*perRound, 8) / perRound
	w := watchReplays(t, 0)
	claimResumes(t, 0, 5)
	reached := false
	for range rounds(t, usual) {
		w.Behind(1)
		w.Await(1)
		s := w.Resume(w.Behind(0))
		s.Until(t.Timing().Quiet/10, s.Answered)
		// Many servers send the head of a stream only with its first event.
		served := time.Now()
		if w.requireLive(s) {
			reached = reached || s.After == s.Published && w.Entry(s.After+1).At.After(served)
		}
		if w.judgeReplay(s); s.Resp.Status != http.StatusOK || s.Newest <= s.Published {
			t.Chose(judge.LawResume, "a server may refuse or end a resumed stream", s.String())
			return
		}
	}
	if !reached {
		t.Unsupported("the feed is too fast: a newer event has always come before the resume was answered")
	}
}

// EveryID resumes from one id after another, each soon after its event has come.
func EveryID(t *check.T) {
	const missed = 3
	ids := t.Afford(missed+2, 32, 8)
	if t.CanPublish() {
		t.NeedDepth(8)
		ids = min(ids, t.Known.Depth/2)
	}
	w := watchReplays(t, 0)
	claimResumes(t, missed, 200)
	for range rounds(t, 1) {
		first := w.Behind(0)
		if t.CanPublish() {
			w.Await(max(missed, ids/max(1, t.HTTP().Publish.Events))) // at once, so that some fall into the same millisecond
		}
		for n := first; n < first+ids && (n < t.Last || !t.CanPublish()); n++ {
			for t.Last < n+missed && !t.CanPublish() {
				w.Await(1)
			}
			s := w.Resume(n)
			if lost := w.judgeReplay(s); !t.CanPublish() && slices.Contains(lost, s.Published) {
				w.judgeNewestLost(s)
			}
		}
		w.judgeSharedIDs()
	}
}

// judgeNewestLost ends the case if a replay has left out the newest event, which nothing can have replaced or pushed out of the buffer.
func (w *witness) judgeNewestLost(s *feed.Reader) {
	t, n := w.t, s.Published
	want, got := s.MissedPart()
	if len(got) == 0 || n == t.Last || !w.Entry(n+1).At.After(s.ByNumber[got[len(got)-1]].At) {
		return
	}
	w.t.ReportOn(s, n, conformance.Break{
		Law: judge.LawResume, Reason: judge.Exactly, Expected: t.Spans(want), Seen: t.Spans(got),
		Symptom: judge.Loses(conformance.SymptomMissing, "replay", "Leaves some events out of every replay"),
	})
}

// EveryIDOfABurst is the id of [EveryID] on a server to which Assay publishes.
const EveryIDOfABurst = "resume/every-id"

// judgeSharedIDs ends the case if two events that are replayed have one id. A client that is cut between them cannot say where it was.
func (w *witness) judgeSharedIDs() {
	const most = 3
	t, tried := w.t, 0
	for n := t.Last; n > 2 && tried < most; n-- {
		if e := w.Entry(n); !e.SharesID || e.Ambiguous || w.Entry(n-1).SharesID {
			continue
		}
		tried++
		if !w.keeps(n, n-1) || !w.keeps(n-1, n-1) {
			continue
		}
		s := w.Resume(n - 1)
		if !w.requireLive(s) || w.Notices(s).Sure != nil {
			continue
		}
		effect, seen := "skips one", "only later events"
		if s.ByNumber[n] != nil {
			effect, seen = "repeats one", "the second of them, which a client with that id may have already"
		}
		w.t.ReportOn(s, n, conformance.Break{
			Law: judge.LawResume, Reason: "an id names one event", Expected: "an id for each event", Seen: fmt.Sprintf("two events with the id %.80q, and after that id %s", s.Query.After, seen),
			Symptom: judge.Loses(conformance.SymptomDuplicate, eventdiff.ID, "Gives two events the same id, so that a resume "+effect),
		})
	}
}

// duringAReplay resumes at many moments before the next event is due, so that the event meets each phase of a replay.
func duringAReplay(t *check.T) {
	const missed, perRound = 3, 4
	usual := t.Afford(missed+2*perRound, missed+8*perRound, 8) / perRound
	w := watchReplays(t, 0)
	if w.losesLive {
		t.CannotTest("even streams that were not resumed lose events; see witness/same-events")
	}
	crowd := 12
	if limit := t.HTTP().Subscribers; limit > 0 || !t.MayExhaust() {
		crowd = max(1, min(basic.SmallCrowdSize, cmp.Or(limit, crowd)-1))
	}
	claimResumes(t, missed, 300)
	judged := 0
	for round := range rounds(t, usual) {
		w.Behind(missed)
		w.Await(1)
		due := w.Entry(t.Last).At.Add(t.Known.Own.Interval)
		var streams []*feed.Reader
		for i := range crowd {
			// The leads fall from the whole interval to a hundredth of it, and each round lies between the others.
			step := (float64(i) + math.Mod(float64(round)*math.Phi, 1)) / float64(crowd)
			t.Sleep(time.Until(due.Add(-time.Duration(float64(t.Known.Own.Interval) * math.Pow(0.01, step)))))
			streams = append(streams, w.Resume(w.Behind(missed)))
		}
		streams[crowd-1].Until(t.Timing().Quiet, streams[crowd-1].HasEvent)
		w.Await(2)
		// All are read before one is judged, since an event that the witness has lost is known only from the others.
		var live []*feed.Reader
		for _, s := range streams {
			if s.Until(0, s.Busy) || !w.requireLive(s) {
				s.Close()
				continue
			}
			live = append(live, s)
		}
		for _, s := range live {
			w.judgeSeam(s)
		}
		judged += len(live)
		t.Streams = nil
	}
	if judged == 0 {
		t.CannotTest("the server has refused or ended the resumed streams")
	}
}

// judgeSeam judges a resumed stream beyond its replay.
func (w *witness) judgeSeam(s *feed.Reader) {
	t := w.t
	w.judgeReplay(s)
	isOld := func(n int) bool { return n <= s.Published }
	want, got := s.Compare()
	lost := slices.DeleteFunc(feed.Lacking(want, got), isOld)
	b := conformance.Break{Law: judge.LawResume, Reason: judge.Exactly, Expected: t.Spans(want), Seen: t.Spans(got)}
	switch {
	case w.Notices(s).Sure != nil:
	case len(lost) > 0 && !w.accountsFor(s, lost[0]) && w.keeps(lost[0], s.After):
		if b.Symptom = judge.LostAtSeam; slices.ContainsFunc(got, func(n int) bool { return n > s.Published+t.Stride() && n < lost[0] }) {
			b.Symptom = judge.Difference(s.Record(), want, got)
		}
		w.t.ReportOn(s, lost[0], b)
	case judge.ReplayViolation(s.Record(), false, true) != nil:
		b.Symptom = judge.Difference(s.Record(), slices.DeleteFunc(want, func(n int) bool { return s.ByNumber[n] == nil }), got)
		w.t.ReportOn(s, feed.FirstDifference(want, got), b)
	}
}

func claimResumes(t *check.T, missed, tries int) {
	t.Trace.Claim = repro.FeedStep{Do: repro.FeedResumes, N: missed, Size: tries}
}
