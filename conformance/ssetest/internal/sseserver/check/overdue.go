package check

import (
	"context"
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
)

// verifyLeftOpen is for the end of a case that has found nothing. A stream that it has left open must have got the plain events, even if
// the case was about something else.
func (t *T) verifyLeftOpen() {
	// A flood may overflow a queue, and workers that share no events are known to lose them.
	judged := t.Known.Sign == feed.PublishedEvent && t.Witness == nil && !t.HTTP().Lossy && t.Largest <= feed.Large && t.Memory().Split.Load() == nil
	if !judged || t.IsControl || t.Verdict() != conformance.Pass && t.Verdict() != conformance.Info || !t.Has(feed.HasFanOut) {
		return
	}
	for _, s := range slices.Clone(t.Streams) {
		if s.IsClosed() || s.Stalled || s.Newest == 0 || s.Ended() {
			continue
		}
		if t.IsPlain(t.Last) && !s.Reaches(t.Last, t.Timing().Quiet) {
			s.Sync()
		}
		if s.Query.After == "" && s.After > 0 && t.OrderIsJudged() && slices.ContainsFunc(feed.Lacking(s.Compare()), t.IsPlain) {
			t.VerifyOpen(s, "")
		}
	}
}

// ReportOverdue is for the end of a case in which an event or an answer has been awaited in vain. That may be how the server treats such a
// request, or a pause, or a loss. A repeat shows the first, and the connection itself tells the other two apart.
func (t *T) ReportOverdue() {
	st, word := t.Overdue()
	if st == nil || t.IsControl && !t.StandsForCase {
		return
	}
	for _, other := range t.Streams {
		if other.Stream != st {
			other.Stream.Close() // it may hold the slot that is being waited for
		}
	}
	if !t.Verdict().Deviation() {
		casecontext.PaceOf(t.Context()).Unanswered()
	}
	if !t.HasSpareStream() {
		return
	}
	casecontext.PaceOf(t.Context()).MayLinger()
	// A stream that had to make room for another can no longer show that its event was only late.
	if st.IsClosed() && word != "" && !t.sawPause {
		casecontext.PaceOf(t.Context()).Overdue(func(context.Context) bool { return false })
		return
	}
	st.Overdue(word)
}
