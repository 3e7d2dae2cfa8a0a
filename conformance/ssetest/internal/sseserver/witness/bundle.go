package witness

import (
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/judge"
)

// isBundled reports whether a stream has got event n inside another, and no other event could be taken for it.
func (w *witness) isBundled(s *feed.Reader, n int) bool {
	return w.HasOwnData(n) && judge.HeldInAnother(w.Log, s.Events, n)
}

// judgeBundles reports whether two resumed streams have got all their missed events in one. Only for the later of them may an older id still
// be in the buffer, which shows that the server has an event that it has left out.
func (w *witness) judgeBundles(far, near, plain *feed.Reader) bool {
	complete := w.judgeBundle(far, plain)
	return w.judgeBundle(near, plain) && complete
}

// judgeBundle reports whether a resumed stream has got all its missed events inside another. It ends the case if that event lacks one which
// the server still has. What a new stream gets too is a snapshot.
func (w *witness) judgeBundle(resumed, plain *feed.Reader) (complete bool) {
	var want, got []int
	for n := resumed.After + 1; n <= resumed.Published; n++ {
		if e := w.Entry(n); !e.Ambiguous && w.HasOwnData(n) && !feed.IsControl(e.Event) {
			want = append(want, n)
		}
	}
	got = slices.DeleteFunc(slices.Clone(want), func(n int) bool { return resumed.ByNumber[n] == nil && !w.isBundled(resumed, n) })
	isSnapshot := slices.ContainsFunc(want, func(n int) bool { return w.isBundled(plain, n) })
	if isSnapshot || !slices.ContainsFunc(got, func(n int) bool { return resumed.ByNumber[n] == nil }) {
		return false
	}
	lost := feed.Lacking(want, got)
	if lost != nil && w.keeps(lost[0], resumed.After) {
		w.t.Claim("", "", 0) // a script does not look into events
		w.t.ReportOn(resumed, lost[0], conformance.Break{
			Law: judge.LawResume, Reason: judge.Exactly, Expected: w.t.Spans(want), Seen: w.t.Spans(got) + ", in one event",
			Symptom: judge.Difference(resumed.Record(), want, got),
		})
	}
	return lost == nil
}
