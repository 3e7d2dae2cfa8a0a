package judge

import (
	"slices"

	"github.com/assay/assay/conformance/internal/suite/sse/wire"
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

// IDBlocksCompared is how many ids have to show where a server writes them.
const IDBlocksCompared = 2

// PlaceOfIDBlocks tells from the events from an index on, and from the ids in blocks of their own, which event each id belongs to. An id
// is sent together with its event, so it is nearer in time to that one than to the event on its other side.
func PlaceOfIDBlocks(events []*wire.Event, ids []wire.BareID, from int) wire.IDPlace {
	if slices.ContainsFunc(events[from:], func(e *wire.Event) bool { return len(e.IDLines) > 0 && !feed.IsControl(e) }) {
		return wire.InEvent
	}
	votes := map[wire.IDPlace]int{}
	for i, id := range ids {
		if id.Events <= from || id.Events >= len(events) || i > 0 && ids[i-1].ID == id.ID {
			continue
		}
		switch since, until := id.At.Sub(events[id.Events-1].At), events[id.Events].At.Sub(id.At); {
		case 2*since < until:
			votes[wire.BlockBehind]++
		case 2*until < since:
			votes[wire.BlockBefore]++
		}
	}
	for place, n := range votes {
		if n >= IDBlocksCompared && 2*n > votes[wire.BlockBehind]+votes[wire.BlockBefore] {
			return place
		}
	}
	return wire.InEvent
}
