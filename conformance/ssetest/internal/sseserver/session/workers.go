package session

import (
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/internal/suite/sse/eventdiff"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/basic"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/check"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/judge"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/probe"
)

// WorkersCase does not need hasPublish, which the probe takes away if it sees this fault.
func WorkersCase() conformance.Case {
	return check.NewCase(judge.WorkersID, "a stream gets events whichever worker took them", judge.LawDelivery, inSteps(workers), feed.HasEvents, feed.HasFanOut, feed.HasLossless)
}

// skipsSilently reports whether a stream lacks an event between two that it has got, and was not told so.
func (t *session) skipsSilently(s *feed.Reader) bool {
	skipped := func(n int) bool { return n > s.Got[0] && n < s.Newest && t.IsPlain(n) }
	return len(s.Got) > 0 && slices.ContainsFunc(feed.Lacking(s.Compare()), skipped) && t.NoticeOn(s) == nil
}

func workers(t *session) {
	if !t.CanPublish() {
		t.Unsupported(probe.NeedsPublish)
	}
	rounds, known := 1, t.Memory().Split.Load() != nil
	if known {
		rounds = 6
	}
	seen := probe.FindSplit(t.Feed, rounds)
	switch served := slices.DeleteFunc(slices.Clone(t.Streams), func(s *feed.Reader) bool { return s.Newest == 0 }); {
	case seen == "" && known:
		t.Inconclusive("earlier streams had no event in common, as if workers did not share them, but that did not happen again")
	case seen == "" && len(served) < 2:
		t.Unsupported("events arrived on fewer than two streams")
	case seen == "":
		if t.OrderIsJudged() && slices.ContainsFunc(served, t.skipsSilently) {
			casecontext.EvidenceOf(t.Context()).LeaveToOthers(eventdiff.Lost().Headline)
		}
		return
	case !known && !probe.Skips(t.Join("alone")):
		t.Unsupported("streams take turns, and one alone gets every event; see delivery/every-subscriber")
	}
	basic.ReportSplit(t.T, seen)
}
