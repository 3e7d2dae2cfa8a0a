package property

import (
	"cmp"
	"math/rand"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/eventbustest/internal/driver"
	"github.com/assay/assay/model/eventbusmodel"
)

// This file has the moves that the dialect bounded adds: how they are drawn, and how they are played.

// longestWait is a day in ms, so that no sequence gives a timestamp another digit.
const longestWait = 86_400_000

// drawBounds adds bounds on the ring that a few events reach.
func drawBounds(r *rand.Rand, s driver.BusSettings) driver.BusSettings {
	s.RingSize += oneOf(r, 0, 3, 6)
	s.MaxQueuedBytes = unit * oneOf(r, 0, 8, 8, 16)
	s.ReplayBudgetBytes *= oneOf(r, 0, 2)
	s.MaxRingBytes, s.OversizedBytes = unit*oneOf(r, 0, 0, 4, 8, 12), unit*oneOf(r, 0, 2, 3, 3, 4)
	s.MaxOversizedBytes, s.OversizedRetentionMs = unit*oneOf(r, 0, 0, 4, 6, 8), oneOf(r, 0, 0, 20_000)
	return s
}

// varyForBounds turns a move of any dialect into one that aims at the bounds and the further operations.
func (s busScene) varyForBounds(r *rand.Rand, m Move) Move {
	retention := cmp.Or(s.settings.OversizedRetentionMs, int(eventbusmodel.DefaultOversizedRetention.Milliseconds()))
	clients := []string{"", "a", "a", "b"}
	switch n := r.Intn(100); {
	case n < 7:
		return Move{Op: moveWait, Millis: oneOf(r, 1, retention/2, retention-1, retention, retention)}
	case n < 16:
		return Move{Op: moveCanReplay, Back: r.Intn(7) - 1}
	case n < 19:
		return Move{Op: moveCloseClient, Client: clients[r.Intn(len(clients))]}
	case m.Op == MoveSubscribe:
		m.Client = clients[r.Intn(len(clients))]
	case m.Op == MovePublish && n < 80:
		m.Count, m.Size, m.App = 1, unit*oneOf(r, 1, 2, 2, 3, 4, 6)+oneOf(r, 0, 0, 0, 1, -1), r.Intn(3) == 0
		if n < 32 {
			m.Op = moveRetain
		}
	}
	return m
}

func (l *lockstep) retain(m Move) *conformance.Break {
	event, in := m.event(l.oracle.State.LastEventID() + 1)
	got, supported := l.bus.TryRetain(event)
	if !supported {
		return nil
	}
	return l.stored(eventbusmodel.OpRetain, in, got)
}

func (l *lockstep) wait(m Move) {
	l.now += int64(m.Millis)
	l.b.Clock(l.now)
	l.do(eventbusmodel.BusAction{Op: eventbusmodel.OpWait, Wait: time.Duration(m.Millis) * time.Millisecond})
}

func (l *lockstep) canReplay(m Move) *conformance.Break {
	cursor := max(0, l.oracle.State.LastEventID()-int64(m.Back))
	got, supported := l.bus.TryCanReplayFrom(cursor)
	if !supported || l.oracle.trace.expiryUnnoticed {
		return nil
	}
	found := l.observe(func(o *Oracle) *conformance.Break {
		if want := o.Do(eventbusmodel.BusAction{Op: eventbusmodel.OpCanReplay, After: cursor}).Replayable; want != got {
			return broken("REPLAY-012", "canReplayFrom says whether a resume would be complete", want, got)
		}
		return nil
	})
	if found != nil {
		// A resume shows whether the cause is a wrong ring.
		return cmp.Or(l.resumeAlone(m.Back), found)
	}
	return nil
}

// resumeAlone plays a resume, for which all subscriptions leave, so that the subscriber limit cannot refuse it.
func (l *lockstep) resumeAlone(back int) *conformance.Break {
	for slot := range l.subs {
		if found := l.leave(Move{Op: MoveAbort, Sub: slot}); found != nil {
			return found
		}
	}
	return cmp.Or(l.subscribe(Move{Op: MoveSubscribe, Back: back}), l.read(0, everything))
}

func (l *lockstep) closeClient(m Move) *conformance.Break {
	// Otherwise a wrong eviction would look like a wrong count of closed subscriptions.
	if found := l.counts(); found != nil {
		return found
	}
	got, supported := l.bus.TryCloseClient(m.Client)
	if !supported {
		return nil
	}
	left := l.bus.Subscribers()
	return l.observe(func(o *Oracle) *conformance.Break {
		out := o.Do(eventbusmodel.BusAction{Op: eventbusmodel.OpCloseClient, Client: m.Client})
		if want, seen := [2]int{out.ClosedSubs, out.Count}, [2]int{got, left}; want != seen {
			return broken("ABORT-007", "the numbers of subscriptions that are closed and that stay are those of the model", want, seen)
		}
		return nil
	})
}
