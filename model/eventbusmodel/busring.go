package eventbusmodel

import (
	"slices"
	"time"

	"github.com/assay/assay/model/replaymodel"
)

// An oversizedEvent is an event of the ring that has its own bounds.
type oversizedEvent struct {
	id, size int64
	age      time.Duration
}

// trim drops the oldest events until the ring is within its bounds on bytes and age.
func (m *Bus) trim(s *BusState, o *BusOutput) {
	if m.cfg.Dialect < Bounded {
		return
	}
	for {
		s.oversized = slices.DeleteFunc(slices.Clone(s.oversized), func(e oversizedEvent) bool { return len(s.ring) == 0 || e.id < s.ring[0].ID })
		bound, exceeded := m.exceeded(*s)
		if !exceeded {
			return
		}
		o.Dropped = append(o.Dropped, BusDrop{ID: s.ring[0].ID, Bound: bound})
		s.ring = s.ring[1:]
	}
}

// exceeded returns a bound that the ring exceeds. The ring is one replay buffer, and its oversized events are another.
func (m *Bus) exceeded(s BusState) (RingBound, bool) {
	var ringBytes, oversizedBytes int
	for _, f := range s.ring {
		ringBytes += int(f.Size)
	}
	for _, e := range s.oversized {
		oversizedBytes += int(e.size)
	}
	// EVENTBUS-RING-008
	if len(s.ring) > 1 && !(replaymodel.Contract{Bytes: int(m.cfg.MaxRingBytes)}).Admits(len(s.ring), ringBytes, 0) {
		return BoundBytes, true
	}
	if len(s.oversized) == 0 {
		return 0, false
	}
	oldest := s.oversized[0]
	// EVENTBUS-RING-009
	if oldest.id < s.published && !(replaymodel.Contract{Bytes: int(m.cfg.MaxOversizedBytes)}).Admits(len(s.oversized), oversizedBytes, 0) {
		return BoundShare, true
	}
	// EVENTBUS-RING-010
	return BoundAge, !(replaymodel.Contract{Age: m.cfg.OversizedRetention}).Admits(len(s.oversized), 0, oldest.age)
}

// wait lets time pass. EVENTBUS-RING-010
func (m *Bus) wait(s *BusState, a BusAction, o *BusOutput) {
	s.oversized = slices.Clone(s.oversized)
	for i := range s.oversized {
		s.oversized[i].age += a.Wait
	}
	m.trim(s, o)
}

// canReplay says whether a resume would be complete. EVENTBUS-REPLAY-012
func (m *Bus) canReplay(s BusState, after int64) bool {
	if s.closed || after > s.published {
		return false
	}
	var count, sum int64
	for _, f := range s.ring {
		if f.ID > after {
			count, sum = count+1, sum+f.Size
		}
	}
	return count == s.published-after && (count == 1 || sum <= m.cfg.ReplayBudgetBytes)
}
