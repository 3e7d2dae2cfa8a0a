package sseserver

import (
	"cmp"
	"fmt"
	"math"
	"net/http"
	"slices"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/casecontext"
	"github.com/assay/assay/conformance/internal/repro"
	"github.com/assay/assay/conformance/internal/sse/eventdiff"
	"github.com/assay/assay/conformance/internal/sse/monitor"
)

// A replayTrait is what the plainest resume has shown of a feed.
type replayTrait struct {
	lacking     string // what a resume gets in place of a replay; empty if there is one
	faulty      bool
	getsHistory bool // a new stream begins with earlier events
	changesData bool // of the events that it replays
}

// The events that a reader misses in the plainest resumes.
const fewMissed, severalMissed = 2, 8

// stride is how many events count as one. A fast feed moves on between a request and its answer.
func (h *history) stride() int { return 1 + h.eventsWithin(20*time.Millisecond) }

// behind returns the newest event of this witness that so many other ids have followed, and waits for them if need be.
func (w *witness) behind(ids int) int {
	for w.catchUp(); ; w.await(1) {
		followed := 0
		for n := w.h.last; n >= w.first; n-- {
			if e := w.entry(n); followed >= ids && !e.ambiguous {
				return n
			} else if !e.sharesID {
				followed++
			}
		}
	}
}

// resume opens a stream after event n.
func (w *witness) resume(n int) *subscriber {
	w.catchUp()
	return w.h.resume(cursor{n, w.entry(n).Event})
}

// awaitReplay reads until a resumed stream has all that it has missed, or has shown that it gets no more of that. It reports whether the
// stream was served.
func (w *witness) awaitReplay(s *subscriber) (served bool) {
	h := w.h
	if s.until(h.Timing().Quiet/10, s.answered); s.Resp.Status < 300 && s.reaches(s.published, h.Timing().Quiet/10) && s.hasReplay() {
		return true
	}
	if w.requireLive(s) && !s.hasReplay() && (s.oldest() > s.published || !h.orderIsJudged()) {
		s.until(h.Timing().Quiet, s.hasReplay) // a server may send new events first
		w.match(s)
	}
	switch status := s.Resp.Status; {
	case s.busy():
		h.Unsupported("the server takes no further stream for now: %s", s.Answer())
	case (status == 0 || status >= http.StatusInternalServerError) && status != h.HTTP().Gap.Status:
		w.requireAlive()
		w.join("control")[0].Close()
		symptom := s.notResumed()
		if status == 0 {
			symptom = h.inItsWords(loses(conformance.SymptomCloses, "Last-Event-ID", "Closes the connection without an answer when a request has Last-Event-ID"))
		}
		w.report(s, s.after+1, conformance.Break{Law: lawResume, Reason: exactly, Expected: "a stream", Seen: s.Answer(), Symptom: symptom})
	}
	return s.Resp.Status == http.StatusOK
}

// missedPart is compare for the events from before the request.
func (s *subscriber) missedPart() (want, got []int) {
	s.h.witness.match(s)
	want, got = s.compare()
	isNew := func(n int) bool { return n > s.published }
	return slices.DeleteFunc(want, isNew), slices.DeleteFunc(got, isNew)
}

func (s *subscriber) hasReplay() bool {
	return s.newest >= s.published && lacking(s.missedPart()) == nil
}

// keeps reports whether the server still has event n, which a stream that was resumed after another event has lacked. Without that, the
// event may have left the buffer, or a later one may have replaced it.
func (w *witness) keeps(n, after int) bool {
	for _, from := range slices.Compact([]int{n - 1, max(1, after-fewMissed)}) {
		for from > 1 && w.entry(from).LastID == w.entry(n).LastID {
			from--
		}
		control := w.resume(from)
		w.awaitReplay(control)
		control.Close()
		// What follows the notice of a gap is no replay, and need not leave out what a replay does.
		if control.events[n] != nil && w.notices(control).sure == nil {
			return true
		}
	}
	return false
}

// judgeReplay ends the case if a replay is provably wrong. It returns the events that the replay lacks and the server may not have.
func (w *witness) judgeReplay(s *subscriber) (lost []int) {
	h := w.h
	h.Step()
	if !w.awaitReplay(s) {
		return nil
	}
	s.Close()
	want, got := s.missedPart()
	lost = lacking(want, got)
	switch {
	case slices.Equal(want, got), w.notices(s).sure != nil:
		return nil
	case lacking(got, want) != nil:
	case lost != nil && w.accountsFor(s, lost[0]):
		return nil
	case lost == nil || s.replayViolation(false, true) != nil:
	case h.HTTP().Ring > h.last-s.after, w.keeps(lost[0], s.after):
	default:
		w.hasHoles = w.hasHoles || len(got) > 0 && lost[len(lost)-1] > got[0]
		return lost
	}
	h.requireComparableIDs()
	w.report(s, firstDifference(want, got), conformance.Break{
		Law: lawResume, Reason: exactly, Expected: h.spans(want), Seen: h.spans(got), Symptom: w.afterEarlierFault(s, s.difference(want, got)),
	})
	return nil
}

// afterEarlierFault puts a wrong replay down to the first of the run. One fault, as in the index of a ring, spoils each replay in another way.
func (w *witness) afterEarlierFault(s *subscriber, symptom conformance.Symptom) conformance.Symptom {
	if s.after == s.published {
		return symptom // nothing was missed, which is a path of its own in most servers
	}
	id := casecontext.CaseOf(w.h.Context()).ID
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

// oldest returns the first recorded event that a stream has brought, or the next to come.
func (s *subscriber) oldest() int {
	s.h.witness.match(s)
	return slices.Min(append(slices.Clone(s.got), s.published+1))
}

// missedEvents finds out whether the feed has a replay, which the standard does not require, and judges the plainest.
func missedEvents(h *history) {
	stride := h.stride()
	h.need(severalMissed*stride + 3)
	w := h.watch()
	h.claimResumes(severalMissed, 3)
	for range h.rounds(1) {
		far, near := w.resume(w.behind(severalMissed*stride)), w.resume(w.behind(fewMissed*stride))
		plain := h.open("new", "", "identity")
		trait := &replayTrait{faulty: true}
		h.memory().replay.Store(trait)
		w.awaitReplay(far)
		w.awaitReplay(near)
		w.requireLive(near)
		w.requireLive(plain)
		trait.lacking, trait.getsHistory = w.inPlaceOfReplay(far, near, plain), plain.oldest() <= plain.published
		if trait.lacking != "" && h.HTTP().Ring > severalMissed*stride {
			w.report(far, far.after+1, conformance.Break{Law: lawResume, Reason: exactly, Expected: "the events that http.ring promises", Seen: trait.lacking, Symptom: far.notResumed()})
		}
		if trait.lacking != "" {
			h.Note(hasReplay, "%s", trait.lacking)
			h.Unsupported("%s", trait.lacking)
		}
		w.learnRoutine(near)
		w.judgeReplay(far)
		w.judgeReplay(near)
		w.judgeFields(far)
		plain.Close()
		trait.faulty = false
	}
}

// inPlaceOfReplay compares two resumed streams and a new one. It says what a resume gets, or nothing if that depends on its id.
func (w *witness) inPlaceOfReplay(far, near, plain *subscriber) string {
	h := w.h
	margin := 3 * h.stride()
	likeNew := max(far.oldest()-plain.oldest(), plain.oldest()-far.oldest()) < margin
	found := w.notices(far)
	switch other := cmp.Or(found.sure, found.unsure); {
	case far.Resp.Status != http.StatusOK:
		return fmt.Sprintf("a resume after %d events is answered with status %d", far.published-far.after, far.Resp.Status)
	case near.oldest()-far.oldest() >= margin, !likeNew && far.oldest() <= far.after && found.sure == nil:
		return ""
	case other != nil:
		return fmt.Sprintf("a resume gets an event of type %.60q, such as a snapshot, in place of the missed events", other.Kind())
	case likeNew && far.oldest() <= far.published:
		return fmt.Sprintf("none; every stream begins with a snapshot of the latest events, whatever its %s", h.cursorName())
	case min(far.oldest(), near.oldest()) <= far.published:
		return fmt.Sprintf("a resume gets only the latest events: a snapshot, or a buffer of fewer than %d", severalMissed)
	}
	return fmt.Sprintf("none; %s is ignored, and a resume gets new events only", h.cursorName())
}

// judgeFields compares the ids and types in a replay with those that the witness has got.
func (w *witness) judgeFields(s *subscriber) {
	h := w.h
	report := func(n int, reason, expected, seen string, symptom conformance.Symptom) {
		h.claim("", "", 0)
		w.report(s, n, conformance.Break{Law: lawResume, Reason: reason, Expected: expected, Seen: seen, Symptom: monitor.At(s.line(n), symptom)})
	}
	_, got := s.missedPart()
	for _, n := range got {
		switch live, again := w.entry(n), s.events[n]; {
		case again.LastID == "":
			report(n, "a replayed event keeps its id", "an id", "none", withoutIDs)
		case again.LastID != live.LastID:
			report(n, "a replayed event keeps its id", fmt.Sprintf("%.80q", live.LastID), fmt.Sprintf("%.80q", again.LastID),
				loses(conformance.SymptomChanged, "replayed id", "Replays events with the ids of other events"))
		case again.EventLines == nil && live.Kind() != again.Kind():
			report(n, "a replayed event keeps its type", fmt.Sprintf("%q", live.Kind()), "no event field",
				eventdiff.When(eventdiff.Value(eventdiff.Type, live.Kind(), ""), "on a resumed stream"))
		case w.byData && live.Data() != again.Data():
			h.memory().replay.Load().changesData = true
			h.choseOnce(lawResume, "a replayed event has other data than it had live", fmt.Sprintf("%.200q", again.Data()))
		}
	}
	// An EventSource that is cut resumes from the last id that it has seen, whichever block has had it.
	for _, p := range h.cutPoints(s, s.after) {
		named := w.ids[p.id]
		if named <= p.n || named > s.published || !p.foreign && !w.byData {
			continue
		}
		again := w.resume(named)
		if w.awaitReplay(again) && again.events[p.n+1] == nil && s.events[p.n+1] != nil && named > p.n+1 {
			report(p.n+1, "each id that the server sends stands for the events before it", fmt.Sprintf("after the id %.80q, %s", p.id, h.spans([]int{p.n + 1})),
				again.String(), misplacedID())
		}
		return
	}
}

// watchReplays is watch for a case that needs a replay, and that a fault in the plainest one would fail too.
func (h *history) watchReplays(events int) *witness {
	h.need(events)
	if h.canPublish() {
		h.requirePlainResume()
		return h.watch()
	}
	var trial conformance.CaseResult
	if h.memory().replay.Load() == nil {
		trial = h.T.T.Try(monitored(missedEvents))
	}
	switch trait := h.memory().replay.Load(); {
	case trait == nil:
		alive(h.T)
		h.Unsupported("%s", trial.Reason)
	case trait.lacking != "":
		h.Unsupported("%s", trait.lacking)
	case trait.faulty:
		alive(h.T)
		h.Unsupported("even the plainest replay is wrong or undecided; see witness/missed-events")
	}
	return h.watch()
}

func newestID(h *history) {
	const perRound = 3
	rounds := h.afford(perRound+fewMissed, 4*perRound, 8) / perRound
	w := h.watchReplays(0)
	h.claimResumes(0, 5)
	reached := false
	for range h.rounds(rounds) {
		w.behind(1)
		w.await(1)
		s := w.resume(w.behind(0))
		s.until(h.Timing().Quiet/10, s.answered)
		// Many servers send the head of a stream only with its first event.
		served := time.Now()
		if w.requireLive(s) {
			reached = reached || s.after == s.published && w.entry(s.after+1).At.After(served)
		}
		if w.judgeReplay(s); s.Resp.Status != http.StatusOK || s.newest <= s.published {
			h.Chose(lawResume, "a server may refuse or end a resumed stream", s.String())
			return
		}
	}
	if !reached {
		h.Unsupported("the feed is too fast: a newer event has always come before the resume was answered")
	}
}

// everyID resumes from one id after another, each soon after its event has come.
func everyID(h *history) {
	const missed = 3
	ids := h.afford(missed+2, 32, 8)
	if h.canPublish() {
		h.needDepth(8)
		ids = min(ids, h.known.depth/2)
	}
	w := h.watchReplays(0)
	h.claimResumes(missed, 200)
	for range h.rounds(1) {
		first := w.behind(0)
		if h.canPublish() {
			w.await(max(missed, ids/max(1, h.HTTP().Publish.Events))) // at once, so that some fall into the same millisecond
		}
		for n := first; n < first+ids && (n < h.last || !h.canPublish()); n++ {
			for h.last < n+missed && !h.canPublish() {
				w.await(1)
			}
			s := w.resume(n)
			if lost := w.judgeReplay(s); !h.canPublish() && slices.Contains(lost, s.published) {
				w.judgeNewestLost(s)
			}
		}
		w.judgeSharedIDs()
	}
}

// judgeNewestLost ends the case if a replay has left out the newest event, which nothing can have replaced or pushed out of the buffer.
func (w *witness) judgeNewestLost(s *subscriber) {
	h, n := w.h, s.published
	want, got := s.missedPart()
	if len(got) == 0 || n == h.last || !w.entry(n+1).At.After(s.events[got[len(got)-1]].At) {
		return
	}
	w.report(s, n, conformance.Break{
		Law: lawResume, Reason: exactly, Expected: h.spans(want), Seen: h.spans(got),
		Symptom: loses(conformance.SymptomMissing, "replay", "Leaves some events out of every replay"),
	})
}

const everyIDOfABurst = "resume/every-id"

// noteSharedID has the case about each id try harder, if event i of any stream has the id of the one before. That may be rare.
func (s *subscriber) noteSharedID(i int) {
	if i == 0 || len(s.Events[i].IDLines) == 0 || len(s.Events[i-1].IDLines) == 0 {
		return
	}
	e, before := s.Events[i], s.Events[i-1]
	if e.LastID == before.LastID && e.Data() != before.Data() && !isControl(e) && !isControl(before) && i > 1 {
		s.h.memory().sighted.Store("eventbus/sse/"+everyIDOfABurst, true)
	}
}

// judgeSharedIDs ends the case if two events that are replayed have one id. A client that is cut between them cannot say where it was.
func (w *witness) judgeSharedIDs() {
	const most = 3
	h, tried := w.h, 0
	for n := h.last; n > 2 && tried < most; n-- {
		if e := w.entry(n); !e.sharesID || e.ambiguous || w.entry(n-1).sharesID {
			continue
		}
		tried++
		if !w.keeps(n, n-1) || !w.keeps(n-1, n-1) {
			continue
		}
		s := w.resume(n - 1)
		if !w.requireLive(s) || w.notices(s).sure != nil {
			continue
		}
		effect, seen := "skips one", "only later events"
		if s.events[n] != nil {
			effect, seen = "repeats one", "the second of them, which a client with that id may have already"
		}
		w.report(s, n, conformance.Break{
			Law: lawResume, Reason: "an id names one event", Expected: "an id for each event", Seen: fmt.Sprintf("two events with the id %.80q, and after that id %s", s.request.After, seen),
			Symptom: loses(conformance.SymptomDuplicate, eventdiff.ID, "Gives two events the same id, so that a resume "+effect),
		})
	}
}

// duringAReplay resumes at many moments before the next event is due, so that the event meets each phase of a replay.
func duringAReplay(h *history) {
	const missed, perRound = 3, 4
	rounds := h.afford(missed+2*perRound, missed+8*perRound, 8) / perRound
	w := h.watchReplays(0)
	if w.losesLive {
		h.Unsupported("even streams that were not resumed lose events; see witness/same-events")
	}
	crowd := 12
	if limit := h.HTTP().Subscribers; limit > 0 || !h.mayExhaust() {
		crowd = max(1, min(smallCrowdSize, cmp.Or(limit, crowd)-1))
	}
	h.claimResumes(missed, 300)
	judged := 0
	for round := range h.rounds(rounds) {
		w.behind(missed)
		w.await(1)
		due := w.entry(h.last).At.Add(h.known.feed.interval)
		var streams []*subscriber
		for i := range crowd {
			// The leads fall from the whole interval to a hundredth of it, and each round lies between the others.
			step := (float64(i) + math.Mod(float64(round)*math.Phi, 1)) / float64(crowd)
			h.Sleep(time.Until(due.Add(-time.Duration(float64(h.known.feed.interval) * math.Pow(0.01, step)))))
			streams = append(streams, w.resume(w.behind(missed)))
		}
		streams[crowd-1].until(h.Timing().Quiet, streams[crowd-1].hasEvent)
		w.await(2)
		for _, s := range streams {
			if s.until(0, s.busy) || !w.requireLive(s) {
				s.Close()
				continue
			}
			judged++
			w.judgeSeam(s)
		}
		h.subscribers = nil
	}
	if judged == 0 {
		h.Unsupported("the server has refused or ended the resumed streams")
	}
}

var lostAtSeam = conformance.Symptom{
	Kind: conformance.SymptomMissing, Subject: "events during a replay", Consequence: conformance.LosesData,
	Headline: "Loses events between the replay and the live events",
}

// judgeSeam judges a resumed stream beyond its replay.
func (w *witness) judgeSeam(s *subscriber) {
	h := w.h
	w.judgeReplay(s)
	isOld := func(n int) bool { return n <= s.published }
	want, got := s.compare()
	lost := slices.DeleteFunc(lacking(want, got), isOld)
	b := conformance.Break{Law: lawResume, Reason: exactly, Expected: h.spans(want), Seen: h.spans(got)}
	switch {
	case w.notices(s).sure != nil:
	case len(lost) > 0 && !w.accountsFor(s, lost[0]) && w.keeps(lost[0], s.after):
		if b.Symptom = lostAtSeam; slices.ContainsFunc(got, func(n int) bool { return n > s.published+h.stride() && n < lost[0] }) {
			b.Symptom = s.difference(want, got)
		}
		w.report(s, lost[0], b)
	case s.replayViolation(false, true) != nil:
		b.Symptom = s.difference(slices.DeleteFunc(want, func(n int) bool { return s.events[n] == nil }), got)
		w.report(s, firstDifference(want, got), b)
	}
}

var withoutIDs = misbehaves(conformance.SymptomMissing, "replayed id", "Replays events without their ids")

// lacking returns the numbers of all that are not among some.
func lacking(all, some []int) (rest []int) {
	has := map[int]bool{}
	for _, n := range some {
		has[n] = true
	}
	for _, n := range all {
		if !has[n] {
			rest = append(rest, n)
		}
	}
	return rest
}

// firstDifference returns the first event that is wrong or missing in got.
func firstDifference(want, got []int) int {
	for i, n := range got {
		if i >= len(want) {
			return n
		} else if n != want[i] {
			return min(n, want[i])
		}
	}
	return want[min(len(got), len(want)-1)]
}

func (h *history) claimResumes(missed, tries int) {
	h.trace.claim = repro.FeedStep{Do: repro.FeedResumes, N: missed, Size: tries}
}
