package witness

import (
	"fmt"
	"net/http"
	"slices"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/sse/eventdiff"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/check"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/judge"
)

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
