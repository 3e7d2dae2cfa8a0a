package property

import (
	"fmt"
	"math/rand"

	"github.com/assay/assay/conformance/eventbustest/internal/driver"
	"github.com/assay/assay/model/eventbusmodel"
)

// features say what the sequences of one generator may do on one target.
type features struct{ history, seeds, later, port, bounds, waits bool }

// A busScene is the state after a sequence of moves, as far as the generator can know it without playing them. It is a value.
type busScene struct {
	features
	settings      driver.BusSettings
	slots         int // that moves are drawn for
	left          int // moves still to come
	subs          [busSlots]sceneSub
	closed, ended bool
}

// A sceneSub steers moves towards the thresholds of a queue. Its backlog is an estimate, which no check relies on.
type sceneSub struct {
	open           bool
	limit, backlog int
}

// unit divides the byte caps, their thresholds and the sizes of events, so that a backlog often meets a threshold exactly.
const unit = 100

func oneOf(r *rand.Rand, choices ...int) int { return choices[r.Intn(len(choices))] }

// drawScene returns a bus whose limits a few events reach.
func (f features) drawScene(r *rand.Rand, moves int) busScene {
	s := busScene{features: f, left: moves, slots: oneOf(r, 1, 1, 2, 2, 3, busSlots), settings: driver.BusSettings{
		RingSize: oneOf(r, 1, 2, 2, 3, 4, 6, 9), MaxSubscribers: oneOf(r, 0, 0, 0, 0, 1, 2), MaxQueuedBytes: unit * oneOf(r, 0, 0, 0, 4, 8, 8, 16),
	}}
	if f.history && f.later {
		s.settings.ReplayBudgetBytes = unit * oneOf(r, 0, 0, 1, 2, 4)
	}
	if f.bounds {
		s.settings = drawBounds(r, s.settings)
	}
	return s
}

// String tells the settings of the bus.
func (s busScene) String() string {
	return fmt.Sprintf("ringSize %d", s.settings.RingSize) + ifSet("maxSubscribers", s.settings.MaxSubscribers) +
		ifSet("maxQueuedBytes", s.settings.MaxQueuedBytes) + ifSet("replayBudgetBytes", s.settings.ReplayBudgetBytes) +
		ifSet("maxRingBytes", s.settings.MaxRingBytes) + ifSet("oversizedFrameThresholdBytes", s.settings.OversizedBytes) +
		ifSet("maxOversizedRingBytes", s.settings.MaxOversizedBytes) + ifSet("oversizedFrameRetentionMs", s.settings.OversizedRetentionMs)
}

func ifSet(name string, n int) string {
	if n <= 0 {
		return ""
	}
	return fmt.Sprintf(", %s %d", name, n)
}

// Allows reports whether m makes sense.
func (s busScene) Allows(m Move) bool {
	if s.ended || m.Sub < 0 || m.Sub >= busSlots || (m.App || m.Client != "") && !s.bounds {
		return false
	}
	switch open := s.subs[m.Sub].open; m.Op {
	case MoveEnd:
		return true
	case MovePublish:
		return m.Count >= 1 && m.Count <= roomyQueue && m.Size >= 0 && m.Size <= 100*unit && (!m.Unserialisable || s.history)
	case moveRetain:
		return s.bounds && m.Count == 1 && m.Size >= 0 && m.Size <= 100*unit
	case moveWait:
		return s.waits && m.Millis > 0 && m.Millis <= longestWait
	case moveCanReplay:
		return s.bounds
	case moveCloseClient:
		return m.Client != ""
	case MoveSeed:
		return s.seeds && m.Count >= 1 && m.Count <= 4
	case MoveClose:
		return s.history
	case MoveSubscribe:
		return !open && m.MaxQueued >= defaultQueue && (!m.Wrong || s.history && s.later) && (!m.Aborted || s.history)
	case MoveTake:
		return open && m.Count >= 1
	case MoveAbort, moveReturn:
		return open
	}
	return false
}

// After returns the scene that m leads to.
func (s busScene) After(m Move) busScene {
	s.left--
	switch sub := &s.subs[m.Sub]; m.Op {
	case MoveSubscribe:
		*sub = sceneSub{open: true, limit: m.MaxQueued}
		if m.MaxQueued == defaultQueue {
			sub.limit = eventbusmodel.DefaultMaxQueued
		}
	case MovePublish:
		for i := range s.subs {
			s.subs[i].backlog += m.Count
		}
	case MoveTake:
		if sub.backlog <= sub.limit {
			sub.backlog = max(0, sub.backlog-m.Count)
		}
	case MoveAbort, moveReturn:
		sub.open = false
	case MoveClose:
		s.closed = true
	case MoveEnd:
		s.ended = true
	}
	return s
}

// Draw returns a move that makes sense in s; the last one of a sequence is the end.
func (s busScene) Draw(r *rand.Rand) Move {
	if s.left == 1 {
		return Move{Op: MoveEnd}
	}
	for {
		m := s.drawMove(r)
		if s.bounds {
			m = s.varyForBounds(r, m)
		}
		if s.Allows(m) {
			return m
		}
	}
}

// drawMove returns a random move, which need not make sense.
func (s busScene) drawMove(r *rand.Rand) Move {
	slot := r.Intn(s.slots)
	sub := s.subs[slot]
	switch n := r.Intn(100); {
	case n < 4, s.closed && n > 80:
		return Move{Op: MoveSeed, Count: 1 + r.Intn(4)}
	case n < 10 && s.left < 8: // little can happen afterwards
		return Move{Op: MoveClose}
	case !sub.open && n < 75:
		return drawSubscribe(r, slot)
	case n < 12 && r.Intn(2) == 0:
		return Move{Op: moveReturn, Sub: slot}
	case n < 14, sub.backlog > sub.limit && n < 45:
		return Move{Op: MoveAbort, Sub: slot}
	case n < 45, 4*sub.backlog >= 3*sub.limit && n < 75:
		toRearm := sub.backlog - 3*sub.limit/8 + r.Intn(3)
		return Move{Op: MoveTake, Sub: slot, Count: oneOf(r, 1, 1+r.Intn(8), toRearm, toRearm, sub.backlog+1, sub.backlog+12)}
	}
	return s.drawPublish(r, sub)
}

func drawSubscribe(r *rand.Rand, slot int) Move {
	m := Move{
		Op: MoveSubscribe, Sub: slot, MaxQueued: oneOf(r, 1, 2, 3, 3, 4, 4, 5, 8, 8, 8, 1+r.Intn(17)),
		Live: r.Intn(3) == 0, Back: r.Intn(10) - 2, Wrong: r.Intn(8) == 0, Aborted: r.Intn(16) == 0,
	}
	if r.Intn(400) == 0 { // to fill this one costs as much as dozens of sequences
		m.MaxQueued = defaultQueue
	}
	return m
}

func (s busScene) drawPublish(r *rand.Rand, sub sceneSub) Move {
	m := Move{Op: MovePublish, Count: oneOf(r, 1, 1, 2, 3, 4), Unserialisable: r.Intn(16) == 0}
	switch byteCap := s.settings.MaxQueuedBytes; {
	case m.Unserialisable:
		m.Count = 1
	case byteCap != 0 && r.Intn(2) == 0:
		m.Count, m.Rich = 1, r.Intn(3) == 0
		m.Size = byteCap/8*oneOf(r, 2, 2, 3, 3, 4, 6, 6, 9) + oneOf(r, 0, 0, 0, 1, -1)
	case sub.open && r.Intn(2) == 0:
		warnsAt := (3*sub.limit + 3) / 4
		m.Count = oneOf(r, warnsAt, warnsAt, sub.limit, sub.limit+1) - sub.backlog
	}
	if m.Size == 0 && !m.Unserialisable && s.settings.MaxQueuedBytes+s.settings.ReplayBudgetBytes != 0 {
		m.Size = unit
	}
	return m
}
