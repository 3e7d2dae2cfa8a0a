package probe

import (
	"slices"

	"github.com/assay/assay/conformance/internal/sse/wire"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/judge"
)

// positionFollows reports whether http.id finds the id of an event in another that follows it.
func positionFollows(s *feed.Reader) bool {
	f := s.Feed
	if f.HTTP().ID == "" {
		return false
	}
	if f.CanPublish() {
		published := s.ByNumber[s.Newest]
		isPosition := func(e *wire.Event) bool { return e.LastID != "" && !feed.IsPublished(e) }
		return published.LastID == "" && s.Until(f.Timing().Quiet, func() bool {
			return slices.ContainsFunc(s.Events[slices.Index(s.Events, published):], isPosition)
		})
	}
	var follows, known bool
	s.Until(f.Allowance()/4, func() bool {
		follows, known = judge.PositionFollows(s.Events)
		return known
	})
	return follows
}

// reopen returns a new stream that has had an event.
func reopen(f *feed.Feed) *feed.Reader {
	if f.CanPublish() {
		return f.Join("probe")
	}
	s := f.Request("probe", "", "identity")
	s.Until(3*f.Timing().Reply, s.HasEvent)
	return s
}
