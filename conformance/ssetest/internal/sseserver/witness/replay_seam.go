package witness

import (
	"cmp"
	"math"
	"slices"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/basic"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/check"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/judge"
)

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
