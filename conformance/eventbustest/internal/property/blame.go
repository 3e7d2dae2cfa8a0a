package property

import (
	"cmp"
	"slices"

	"github.com/assay/assay/conformance/eventbustest/internal/driver"
	"github.com/assay/assay/model/eventbusmodel"
)

// A stream is the rest of a subscription's items, sorted by the rules that govern them.
type stream struct {
	replayed, live []int64
	warnedAfter    []int64 // for each warning, the id before it; 0: none of these items
	warnedOf       []int64 // for each warning, the id that it names
	resyncs        []string
	completes      int
	evictions      []*driver.Frame
}

func split(items driver.Items, joinedAt int64) (s stream) {
	var last int64
	for _, f := range items.Frames {
		switch f.Type() {
		case eventbusmodel.TypeWarning:
			s.warnedAfter, s.warnedOf = append(s.warnedAfter, last), append(s.warnedOf, f.DataInt("lastEventId"))
		case eventbusmodel.TypeResync:
			s.resyncs = append(s.resyncs, cmp.Or(f.DataText("detail"), f.DataText("reason")))
		case eventbusmodel.TypeReplayComplete:
			s.completes++
		case eventbusmodel.TypeEvicted:
			s.evictions = append(s.evictions, f)
		default:
			if last = f.ID(); last > joinedAt {
				s.live = append(s.live, last)
			} else {
				s.replayed = append(s.replayed, last)
			}
		}
	}
	return s
}

// blame names the law that a difference between two streams breaks. It looks at events before the frames that comment on them, and
// not at the first difference, so that a fault gets the same law wherever a sequence happens to meet it.
func blame(sub subTrace, expected, got driver.Items) (law, reason string) {
	want, seen := split(expected, sub.joinedAt), split(got, sub.joinedAt)
	resync := resyncLaw(want, seen)
	const ends = "a subscription ends as the model's does"
	const evictsEarly = "a subscriber within its caps is not evicted"
	switch {
	case slices.ContainsFunc(seen.live, func(id int64) bool { return slices.Contains(sub.retained, id) }):
		return "PUBLISH-009", "a retained event is not delivered"
	case len(seen.evictions) > 0 && slices.Contains(sub.fallbacks, seen.evictions[0].DataInt("droppedAfter")):
		return "QUEUE-012", "an app whose text fallback fits evicts nobody"
	case len(want.evictions) == 0 && slices.ContainsFunc(seen.evictions, isOverflow):
		return capLaw(seen), evictsEarly
	case sub.endLaw != "" && droppedOrKept(sub, want, got):
		return sub.endLaw, ends
	case len(want.evictions) > 0 && evictsSooner(seen, want) && sameMeasurements(want.evictions[0], seen.evictions[0]) && len(got.Frames) <= 2:
		// All but an event that a waiting consumer already had is gone.
		return "EVICT-002", ends
	case exceededBound(sub, seen) != "":
		return exceededBound(sub, seen), "an event beyond a bound of the ring is not replayed"
	case !slices.Equal(want.replayed, seen.replayed):
		return replayLaw(resync), "a cursor replays exactly the retained events behind it"
	case evictsSooner(want, seen):
		return capLaw(want), "a subscriber is evicted by the first event that exceeds a cap"
	case evictsSooner(seen, want):
		return capLaw(seen), evictsEarly
	case !slices.Equal(want.live, seen.live):
		return "PUBLISH-006", "a subscriber gets each live event once, in order"
	case len(want.evictions) > 0 && (len(seen.evictions) != 1 || got.State != expected.State):
		return "EVICT-002", ends
	case resync != "":
		return resync, "state_resync_required comes exactly when a replay is incomplete"
	case want.completes != seen.completes:
		return "REPLAY-002", "one replay_complete ends each replay"
	case misplaced(want, seen):
		return "WARN-007", "a warning stands right behind the event that caused it"
	case !slices.Equal(want.warnedAfter, seen.warnedAfter):
		return warningLaw(sub, want, seen), "one warning follows the event that fills a queue to 75 %, and none until it was down to 37.5 %"
	case got.State != expected.State || len(seen.evictions) > len(want.evictions):
		return cmp.Or(sub.endLaw, "PUBLISH-006"), ends
	}
	return "QUEUE-010", "frames leave in the order in which they were queued"
}

// exceededBound returns the law of the bound on bytes or age for which the model has dropped an event that the target replays.
func exceededBound(sub subTrace, seen stream) (law string) {
	for _, drop := range slices.Backward(sub.missed) {
		if gap, bounded := gaps[drop.Bound]; bounded && slices.Contains(seen.replayed, drop.ID) {
			return gap.law
		}
	}
	return ""
}

// droppedOrKept reports whether a subscription that has ended yields what it should have dropped, or nothing of what it should have kept.
func droppedOrKept(sub subTrace, want stream, got driver.Items) bool {
	if sub.endLaw == "CLOSE-001" || sub.endLaw == "EVICT-006" {
		return len(got.Frames) == 0 && len(want.live)+want.completes+len(want.evictions) > 0
	}
	return true
}

func isOverflow(eviction *driver.Frame) bool {
	reason := eviction.DataText("reason")
	return reason == eventbusmodel.ReasonOverflow || reason == eventbusmodel.ReasonBytesOverflow
}

// sameMeasurements reports whether two evictions have happened at the same point, as far as they tell.
func sameMeasurements(want, seen *driver.Frame) bool {
	same := func(member string) bool { return want.DataInt(member) == seen.DataInt(member) }
	return same("queueSize") && same("queuedBytes") && (!seen.DataHas("droppedAfter") || same("droppedAfter"))
}

// evictsSooner reports whether a is evicted where b gets further events.
func evictsSooner(a, b stream) bool {
	return len(a.evictions) > 0 && len(a.live) < len(b.live) && slices.Equal(a.live, b.live[:len(a.live)])
}

func capLaw(evicted stream) string {
	if evicted.evictions[0].DataText("reason") == eventbusmodel.ReasonBytesOverflow {
		return "QUEUE-004"
	}
	return "QUEUE-001"
}

// resyncLaw is empty if both streams have the same resync frames.
func resyncLaw(want, seen stream) string {
	if slices.Equal(want.resyncs, seen.resyncs) {
		return ""
	}
	for _, rule := range []struct{ reason, law string }{
		{eventbusmodel.DetailMismatch, "RESYNC-008"},
		{eventbusmodel.ReasonEpochReset, "RESYNC-005"},
		{eventbusmodel.ReasonNotInRing, "RESYNC-012"},
		{eventbusmodel.ReasonRingEvicted, "RESYNC-001"},
		{eventbusmodel.ReasonBudget, "REPLAY-010"},
	} {
		if slices.Contains(want.resyncs, rule.reason) != slices.Contains(seen.resyncs, rule.reason) {
			return rule.law
		}
	}
	return "RESYNC-001"
}

// replayLaw names the law for a replay of other events, given the law for its resync frames.
func replayLaw(resync string) string {
	switch resync {
	case "RESYNC-001":
		return "RING-001"
	case "RESYNC-012":
		return "RING-006"
	}
	return cmp.Or(resync, "REPLAY-001")
}

// misplaced reports whether the warnings name the right events, and stand elsewhere.
func misplaced(want, seen stream) bool {
	return slices.Equal(want.warnedOf, seen.warnedOf) && !slices.Equal(want.warnedAfter, seen.warnedAfter)
}

func warningLaw(sub subTrace, want, seen stream) string {
	// The streams were read to their ends, so the warnings expected are the last ones that the model queued.
	at := 0
	for at < min(len(want.warnedAfter), len(seen.warnedAfter)) && want.warnedAfter[at] == seen.warnedAfter[at] {
		at++
	}
	switch {
	case at < len(want.warnedAfter) && len(seen.warnedAfter) <= len(want.warnedAfter):
		return sub.warningLaws[len(sub.warningLaws)-len(want.warnedAfter)+at]
	case len(sub.warningLaws) > 0:
		return "WARN-003"
	}
	return "WARN-001"
}
