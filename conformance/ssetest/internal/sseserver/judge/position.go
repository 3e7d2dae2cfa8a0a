package judge

import (
	"github.com/assay/assay/conformance/internal/sse/wire"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
)

// PositionFollows reports whether each new id of a feed comes behind an event of another type that has none. known is false if the events
// are too few to tell.
func PositionFollows(events []*wire.Event) (follows, known bool) {
	const enough = 3
	id, pairs := "", 0
	for i, e := range events {
		if e.LastID == "" || e.LastID == id {
			continue
		}
		isFirst := id == "" // which may be the position at which the stream begins
		id = e.LastID
		if isFirst {
			continue
		}
		if before := events[i-1]; before.LastID != "" || before.Kind() == e.Kind() || feed.IsControl(before) {
			return false, true
		}
		if pairs++; pairs == enough {
			return true, true
		}
	}
	return false, false
}
