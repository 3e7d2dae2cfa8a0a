package cases

import (
	"github.com/assay/assay/conformance/internal/suite/leak"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
)

// A bookmark spares clients the history that some servers send to every new stream. The cycles that flood such a server add to its
// history, so their cost would grow with the square of their number.
type bookmark struct {
	id string // of a recent event; empty until a new stream has begun with a long history
}

// note moves the bookmark to the newest event of a live stream.
func (b *bookmark) note(s *feed.Reader) {
	newest, canResume := s.ByNumber[s.Newest], s.Feed.Has(feed.HasIDs) && s.Feed.Has(feed.HasReplay)
	if newest != nil && canResume && (b.id != "" || feed.Octets(s.Events) > leak.Flood/2) {
		b.id = newest.LastID
	}
}

// join is [feed.Feed.Join] from the bookmark on.
func (b *bookmark) join(f *feed.Feed, name string) *feed.Reader {
	s := f.JoinAfter(name, b.id)
	b.note(s)
	return s
}

// newest returns the id after which a client gets no history; empty if a new stream gets little or none.
func (b *bookmark) newest(f *feed.Feed) string {
	if b.id != "" {
		b.join(f, "scout").Close()
	}
	return b.id
}
