package eventbusmodel

import (
	"fmt"
	"slices"
	"time"
)

// boundedRules are about what the dialect Bounded adds.
func boundedRules() []edgeRule {
	return []edgeRule{
		{"EVENTBUS-RING-008", "bounded: the ring is within its octets, or has one event", func(e *busEdge) (bool, error) {
			return e.keepsBound(e.withinBytes)
		}},
		{"EVENTBUS-RING-009", "bounded: oversized events are within their share, or only the newest event is one", func(e *busEdge) (bool, error) {
			return e.keepsBound(e.withinShare)
		}},
		{"EVENTBUS-RING-010", "bounded: no oversized event has reached its age", func(e *busEdge) (bool, error) {
			return e.keepsBound(e.withinAge)
		}},
		{"EVENTBUS-RING-002", "bounded: the ring loses its oldest events, and no more of them than its bounds demand", func(e *busEdge) (bool, error) {
			all, changes := e.candidates()
			if !changes {
				return idle()
			}
			dropped := len(all) - len(e.after.ring)
			if dropped < 0 || !slices.Equal(ids(all[dropped:]), ids(e.after.ring)) {
				return true, fmt.Errorf("ring %v of %v", e.after.ring, all)
			}
			if dropped == 0 {
				return true, nil
			}
			more := all[dropped-1:]
			fits := len(more) <= e.m.cfg.RingSize && e.withinBytes(more) && e.withinShare(more) && e.withinAge(more)
			return unless(!fits, "ring %v, although %v is within all bounds", e.after.ring, more)
		}},
		{"EVENTBUS-PUBLISH-009", "bounded: retain stores an event, and changes no subscription", func(e *busEdge) (bool, error) {
			if e.a.Op != OpRetain || !e.stored() {
				return idle()
			}
			for _, t := range e.turns() {
				if !t.unchanged() {
					return true, fmt.Errorf("#%d: %v became %v", t.slot, t.before, t.after)
				}
			}
			return unless(slices.Contains(ids(e.after.ring), e.o.Event.ID), "%d is not in the ring %v", e.o.Event.ID, e.after.ring)
		}},
		{"EVENTBUS-REPLAY-012", "bounded: canReplayFrom is true if and only if a resume gets no resync", func(e *busEdge) (bool, error) {
			if e.a.Op != OpCanReplay {
				return idle()
			}
			trial := e.before
			trial.subs, trial.count = make([]busSub, 1), 0
			trial, _, _ = e.m.Do(trial, BusAction{Op: OpSubscribe, Cursor: true, After: e.a.After})
			resync := slices.ContainsFunc(trial.subs[0].queue, func(entry busEntry) bool { return entry.frame.Type == TypeResync })
			return unless(e.o.Replayable == (!e.before.closed && !resync), "answers %t, and a resume opens with %v", e.o.Replayable, trial.subs[0])
		}},
		{"EVENTBUS-QUEUE-012", "bounded: an event that the byte cap refuses is queued as its text fallback, if that fits", func(e *busEdge) (bool, error) {
			return e.each(func(t turn) (bool, error) {
				small := e.form(t)
				if small == *e.o.Event || t.before.live >= t.before.limit || t.before.bytes+small.Size > e.m.cfg.MaxQueuedBytes {
					return idle()
				}
				return unless(len(t.added) > 0 && t.added[0].frame == small, "%v became %v, want %v queued", t.before, t.after, small)
			})
		}},
		{"EVENTBUS-ABORT-007", "bounded: closing a client aborts its subscriptions, counts them, and changes no other", func(e *busEdge) (bool, error) {
			if e.a.Op != OpCloseClient {
				return idle()
			}
			owned := 0
			for _, t := range e.turns() {
				right := t.unchanged()
				if e.a.Client != "" && t.before.client == e.a.Client {
					owned++
					right = t.after.ended && !t.after.attached && len(t.after.queue) == 0 && e.done(t.slot) == t.before.asks
				}
				if !right {
					return true, fmt.Errorf("#%d of %q: %v became %v", t.slot, t.before.client, t.before, t.after)
				}
			}
			return unless(e.o.ClosedSubs == owned, "counts %d of %d", e.o.ClosedSubs, owned)
		}},
	}
}

// unchanged says that a subscriber has got nothing and lost nothing.
func (t turn) unchanged() bool {
	return t.inOrder && len(t.added) == 0 && len(t.handed) == 0 && t.after.attached && t.after.live == t.before.live && t.after.bytes == t.before.bytes
}

// candidates returns the events that the ring could hold after the step, and whether the step is one that applies the bounds.
func (e *busEdge) candidates() (all []Frame, changes bool) {
	switch {
	case e.m.cfg.Dialect < Bounded:
	case e.stored():
		return append(slices.Clone(e.before.ring), *e.o.Event), true
	case e.a.Op == OpWait:
		return e.before.ring, true
	}
	return nil, false
}

// keepsBound checks one bound, in a step that would exceed it if the ring lost nothing.
func (e *busEdge) keepsBound(within func([]Frame) bool) (bool, error) {
	if all, changes := e.candidates(); !changes || within(all) {
		return idle()
	}
	return unless(within(e.after.ring), "ring %v", e.after.ring)
}

func (e *busEdge) withinBytes(ring []Frame) bool {
	return len(ring) <= 1 || octets(ring) <= e.m.cfg.MaxRingBytes
}

func (e *busEdge) withinShare(ring []Frame) bool {
	large := e.oversized(ring)
	return octets(large) <= e.m.cfg.MaxOversizedBytes || len(large) == 1 && large[0].ID == e.after.published
}

func (e *busEdge) withinAge(ring []Frame) bool {
	return !slices.ContainsFunc(e.oversized(ring), func(f Frame) bool { return e.age(f.ID) >= e.m.cfg.OversizedRetention })
}

func (e *busEdge) oversized(ring []Frame) []Frame {
	return slices.DeleteFunc(slices.Clone(ring), func(f Frame) bool { return f.Size < e.m.cfg.OversizedBytes })
}

// age returns the age that an oversized event has after the step.
func (e *busEdge) age(id int64) time.Duration {
	for _, o := range e.before.oversized {
		if o.id == id {
			return o.age + e.a.Wait
		}
	}
	return 0
}

func octets(frames []Frame) (sum int64) {
	for _, f := range frames {
		sum += f.Size
	}
	return sum
}
