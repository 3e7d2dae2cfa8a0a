package probe

import (
	"slices"

	"github.com/assay/assay/conformance/internal/suite/sse/wire"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/judge"
)

// findIDPlace finds out where the server writes its ids, on a stream that has had an event. For a feed that makes its own events, blocks
// with ids show in [probeWitness].
func findIDPlace(s *feed.Reader) wire.IDPlace {
	switch f := s.Feed; {
	case f.HTTP().ID != "" && positionFollows(s):
		return wire.EventBehind
	case f.HTTP().ID == "" && f.CanPublish() && !s.ByNumber[s.Newest].HasID():
		return findIDBlocks(s)
	}
	return wire.InEvent
}

// findIDBlocks publishes events with pauses between them, if the server has sent an id in a block of its own.
func findIDBlocks(s *feed.Reader) wire.IDPlace {
	pause := s.Feed.Profile().Timing().Quiet / 3
	if !s.Until(pause, func() bool { return s.Blocks.BareIDs != nil }) {
		return wire.InEvent
	}
	opening := len(s.Events)
	for range judge.IDBlocksCompared + 2 {
		s.Follow().Read(pause)
	}
	return judge.PlaceOfIDBlocks(s.Events, s.Blocks.BareIDs, opening)
}

// positionFollows reports whether http.id finds the id of an event in another that follows it.
func positionFollows(s *feed.Reader) bool {
	f := s.Feed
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
