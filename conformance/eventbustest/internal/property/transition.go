package property

import (
	"slices"
	"strings"

	"github.com/assay/assay/conformance/eventbustest/internal/driver"
	"github.com/assay/assay/conformance/internal/search/sequence"
	"github.com/assay/assay/model/eventbusmodel"
)

// The transitions of the model.
const (
	published       = "publish"
	queued          = "event queued"
	handedOver      = "event handed to a waiting consumer"
	oversized       = "oversized event on an empty queue"
	frameWarning    = "warning for frames"
	byteWarning     = "warning for bytes"
	warningHeld     = "no second warning in an episode"
	warnedAgain     = "warning after re-arming"
	frameEviction   = "eviction at the frame cap"
	byteEviction    = "eviction at the byte cap"
	replayed        = "replay"
	emptyReplay     = "empty replay"
	ringGap         = "resume behind the ring"
	futureCursor    = "resume beyond the last id"
	limitReached    = "subscriber limit"
	aborted         = "abort with a backlog"
	abortedEvicted  = "abort after eviction"
	returned        = "return"
	closed          = "close with a subscriber"
	publishClosed   = "publish after close"
	subscribeClosed = "subscribe after close"
	abortedBefore   = "subscribe with an aborted signal"
	unsizedQueued   = "unserialisable event queued"
	unsizedRefused  = "unserialisable event refused"
	wrongEpoch      = "resume with another epoch"
	budgetCut       = "replay cut by its budget"
	seededGap       = "resume into seeded history"
	bytesGap        = "resume behind the ring's byte bound"
	shareGap        = "resume behind the share of oversized events"
	expiredGap      = "resume behind an expired event"
	retainedPast    = "event retained past a subscriber"
	replayable      = "canReplayFrom is true"
	notReplayable   = "canReplayFrom is false"
	fallbackQueued  = "text fallback queued"
	clientClosed    = "client closed"
)

const lawPrefix = "EVENTBUS-"

// transitions returns those that sequences with these features can reach.
func (f features) transitions() (all []sequence.Transition) {
	add := func(possible bool, name, laws string) {
		if possible {
			t := sequence.Transition{Name: name}
			for law := range strings.FieldsSeq(laws) {
				t.Laws = append(t.Laws, lawPrefix+law)
			}
			all = append(all, t)
		}
	}
	add(true, published, "ID-001 ID-002 PUBLISH-001 PUBLISH-003")
	add(true, queued, "PUBLISH-005 PUBLISH-006 ID-003")
	add(true, handedOver, "QUEUE-003")
	add(true, oversized, "QUEUE-005")
	add(true, frameWarning, "WARN-001 WARN-007")
	add(true, byteWarning, "WARN-002 WARN-007")
	add(!f.port && !f.later, eventbusmodel.TypeWarning, "WARN-008")
	add(f.later, eventbusmodel.TypeWarning, "WARN-008 WARN-009")
	add(true, warningHeld, "WARN-003")
	add(true, warnedAgain, "WARN-004")
	add(true, frameEviction, "QUEUE-001 EVICT-001 EVICT-002 EVICT-003 ID-004 SUBSCRIBE-007")
	add(true, byteEviction, "QUEUE-004 EVICT-001 EVICT-002 EVICT-003 ID-004 SUBSCRIBE-007")
	add(!f.port, eventbusmodel.TypeEvicted, "EVICT-004 EVICT-005")
	add(true, replayed, "REPLAY-001 REPLAY-002 REPLAY-003 REPLAY-008 QUEUE-010")
	add(true, emptyReplay, "REPLAY-002")
	add(true, ringGap, "RING-001 RESYNC-001 RESYNC-002")
	add(true, futureCursor, "RESYNC-005")
	add(!f.port, eventbusmodel.ReasonEpochReset, "RESYNC-006")
	add(true, limitReached, "LIMIT-001")
	add(true, aborted, "ABORT-001 ABORT-004 SUBSCRIBE-007")
	add(true, abortedEvicted, "EVICT-006")
	add(true, returned, "ABORT-005 SUBSCRIBE-007")
	add(f.history, closed, "CLOSE-001")
	add(f.history, publishClosed, "PUBLISH-002")
	add(f.history, subscribeClosed, "CLOSE-003")
	add(f.history, abortedBefore, "ABORT-003")
	add(f.history && !f.later, unsizedQueued, "PUBLISH-007")
	add(f.history && f.later, unsizedRefused, "PUBLISH-008")
	add(f.history && f.later, wrongEpoch, "RESYNC-008")
	add(f.history && f.later, budgetCut, "REPLAY-010 RESYNC-011")
	add(f.seeds, seededGap, "RING-006 RESYNC-012")
	add(f.bounds, bytesGap, "RING-008")
	add(f.bounds, shareGap, "RING-009")
	add(f.waits, expiredGap, "RING-010")
	add(f.bounds, retainedPast, "PUBLISH-009")
	add(f.bounds, replayable, "REPLAY-012")
	add(f.bounds, notReplayable, "REPLAY-012")
	add(f.bounds, fallbackQueued, "QUEUE-012")
	add(f.bounds, clientClosed, "ABORT-007")
	return all
}

// laws returns every law that the sequences of a generator can test.
func laws(bounds bool) (laws []string) {
	generators := []features{{history: true, later: true, seeds: true, bounds: bounds, waits: bounds}}
	if !bounds {
		generators = append(generators, features{history: true})
	}
	for _, f := range generators {
		for _, t := range f.transitions() {
			laws = append(laws, t.Laws...)
		}
	}
	slices.Sort(laws)
	return slices.Compact(laws)
}

// A trace names the transitions that the model takes. What happens in a queue counts only once that queue has been read to its end,
// because nothing of it is compared with the target before.
type trace struct {
	cfg     eventbusmodel.BusConfig
	reached []string
	subs    [busSlots]subTrace
	dropped []eventbusmodel.BusDrop // since the ring was last emptied by seeding
	// expiryUnnoticed says that an event has expired, and that no call has made the target look at its clock since (EVENTBUS-REPLAY-012).
	expiryUnnoticed bool
}

// gaps names, for each bound on bytes or age, the transition of a resume behind it and the law of the bound.
var gaps = map[eventbusmodel.RingBound]struct{ transition, law string }{
	eventbusmodel.BoundBytes: {bytesGap, "RING-008"}, eventbusmodel.BoundShare: {shareGap, "RING-009"}, eventbusmodel.BoundAge: {expiredGap, "RING-010"},
}

type subTrace struct {
	unread      []string                // transitions
	warningLaws []string                // for each warning so far, the law that demands it
	joinedAt    int64                   // the last id when it subscribed: later events are live
	endLaw      string                  // the law that says what it yields, now that it was aborted or its bus closed
	missed      []eventbusmodel.BusDrop // the events that had left the ring when it subscribed
	retained    []int64                 // the events that were retained while it was attached
	fallbacks   []int64                 // the events that were queued for it as their text fallback
}

func (t *trace) reach(happened bool, name string) {
	if happened {
		t.reached = append(t.reached, name)
	}
}

func (s *subTrace) expect(happened bool, name string) {
	if happened && !slices.Contains(s.unread, name) {
		s.unread = append(s.unread, name)
	}
}

func (t *trace) step(before eventbusmodel.BusState, a eventbusmodel.BusAction, after eventbusmodel.BusState, out eventbusmodel.BusOutput) {
	sub, was := &t.subs[a.Sub], before.Sub(a.Sub)
	t.stepBounds(before, a, out)
	switch a.Op {
	case eventbusmodel.OpPublish:
		t.reach(!out.Refused, published)
		t.reach(before.Closed(), publishClosed)
		t.reach(out.Refused && out.Unsized, unsizedRefused)
		for slot := range t.subs {
			if !out.Refused && after.Sub(slot).Attached {
				t.delivered(&t.subs[slot], before.Sub(slot), after.Sub(slot), out.Event)
			}
		}
	case eventbusmodel.OpSubscribe:
		t.reach(out.Limit != 0, limitReached)
		*sub = subTrace{joinedAt: before.LastEventID(), missed: t.dropped}
		if n := len(t.dropped); a.Cursor && n > 0 && a.After < t.dropped[n-1].ID {
			gap, bounded := gaps[t.dropped[n-1].Bound]
			sub.expect(bounded, gap.transition)
		}
		if before.Closed() {
			sub.unread, sub.endLaw = []string{subscribeClosed}, "CLOSE-003"
		} else if a.Aborted {
			sub.unread, sub.endLaw = []string{abortedBefore}, "ABORT-003"
		}
	case eventbusmodel.OpAbort:
		if was.Attached {
			sub.unread, sub.endLaw = nil, "ABORT-001"
			sub.expect(was.Buffered > 0, aborted)
		} else if was.Evicted && was.Buffered > 0 {
			sub.unread, sub.endLaw = append(sub.unread, abortedEvicted), "EVICT-006"
		}
	case eventbusmodel.OpCloseClient:
		for slot := range t.subs {
			if before.Sub(slot).Attached && !after.Sub(slot).Attached {
				t.subs[slot].unread, t.subs[slot].endLaw = []string{clientClosed}, "ABORT-007"
			}
		}
	case eventbusmodel.OpReturn:
		t.reach(was.Attached, returned)
	case eventbusmodel.OpClose:
		for slot := range t.subs {
			if sub := &t.subs[slot]; before.Sub(slot).Attached {
				sub.unread, sub.endLaw = append(sub.unread, closed), "CLOSE-001"
			}
		}
	}
}

// stepBounds follows what the dialect bounded adds.
func (t *trace) stepBounds(before eventbusmodel.BusState, a eventbusmodel.BusAction, out eventbusmodel.BusOutput) {
	t.dropped = append(t.dropped, out.Dropped...)
	switch {
	case a.Op == eventbusmodel.OpWait:
		t.expiryUnnoticed = t.expiryUnnoticed || len(out.Dropped) > 0
	case a.Op == eventbusmodel.OpCanReplay:
		t.reach(out.Replayable, replayable)
		t.reach(!out.Replayable, notReplayable)
	case len(out.Events) > 0:
		t.dropped, t.expiryUnnoticed = nil, false
	case out.Event != nil, a.Op == eventbusmodel.OpSubscribe && a.Cursor && !a.Aborted && out.Limit == 0:
		t.expiryUnnoticed = false
	}
	for slot := range t.subs {
		if sub := &t.subs[slot]; a.Op == eventbusmodel.OpRetain && out.Event != nil && before.Sub(slot).Attached {
			sub.retained = append(sub.retained, out.Event.ID)
			sub.expect(true, retainedPast)
		}
	}
}

// delivered names what an accepted event has done to one subscription.
func (t *trace) delivered(sub *subTrace, was, is eventbusmodel.SubView, event *eventbusmodel.Frame) {
	if was.Asks > 0 {
		sub.expect(true, handedOver)
		return
	}
	manyFrames, manyBytes := 4*is.Live >= 3*is.MaxQueued, 4*is.Bytes >= 3*t.cfg.MaxQueuedBytes
	sub.expect(true, queued)
	if is.Bytes-was.Bytes < event.Size {
		sub.fallbacks = append(sub.fallbacks, event.ID)
		sub.expect(true, fallbackQueued)
	}
	sub.expect(event.Unserialisable, unsizedQueued)
	sub.expect(event.Size > t.cfg.MaxQueuedBytes, oversized)
	sub.expect(was.Warned && (manyFrames || manyBytes), warningHeld)
	if was.Warned || !is.Warned {
		return
	}
	sub.expect(!manyBytes, frameWarning)
	sub.expect(!manyFrames, byteWarning)
	sub.expect(len(sub.warningLaws) > 0, warnedAgain)
	law := "WARN-002"
	if len(sub.warningLaws) > 0 {
		law = "WARN-004"
	} else if manyFrames {
		law = "WARN-001"
	}
	sub.warningLaws = append(sub.warningLaws, law)
}

var byReason = map[string]string{
	eventbusmodel.ReasonOverflow: frameEviction, eventbusmodel.ReasonBytesOverflow: byteEviction, eventbusmodel.ReasonRingEvicted: ringGap,
	eventbusmodel.ReasonEpochReset: futureCursor, eventbusmodel.ReasonNotInRing: seededGap, eventbusmodel.ReasonBudget: budgetCut,
}

func (t *trace) read(slot int, got Items) {
	sub := &t.subs[slot]
	for _, f := range got.Frames {
		c, complete := f.Control, f.Type == eventbusmodel.TypeReplayComplete
		// These three record that the frame's data was compared, which is not done for a port.
		t.reach(f.Type == eventbusmodel.TypeWarning || f.Type == eventbusmodel.TypeEvicted, f.Type)
		t.reach(c.Reason == eventbusmodel.ReasonEpochReset, c.Reason)
		sub.expect(complete && c.ReplayedCount > 0, replayed)
		sub.expect(complete && c.ReplayedCount == 0, emptyReplay)
		sub.expect(c.Detail != "", wrongEpoch)
		sub.expect(c.Detail == "" && c.Reason != "", byReason[c.Reason])
	}
	if got.State != driver.StateReady {
		t.reached, sub.unread = append(t.reached, sub.unread...), nil
	}
}
