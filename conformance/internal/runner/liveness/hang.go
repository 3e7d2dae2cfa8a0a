package liveness

import (
	"context"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"github.com/assay/assay/conformance/internal/process/crash"
)

// A deadlock is mostly a race, which no case brings about a second time. Like a crash it is a defect even if it happens once. What
// proves it is a process that lives and stays silent for far longer than a pause lasts, although nothing else is asked of it.

// leastHangChecks keeps a stall of Assay itself, during one check, from filling the whole time.
const leastHangChecks = 2

// hangReplies is for how many reply deadlines the target has to be silent. By default these are 78 s,
// so that a pause of 75 s is no hang, and a run against a target that hangs ends within 90 s.
const hangReplies = 39

const hangName = "hang"

// hang is what is known of a target's hangs.
type hang struct {
	doubt   atomic.Bool // see Doubt; the next health check clears it
	present atomic.Bool // the latest check that failed has found one
	total   atomic.Bool // that one has also left the health checks unanswered
	forGood atomic.Bool // a total one has ended the run

	// waiting is when the first connection was opened since the target has last sent anything; nil if none was.
	waiting atomic.Pointer[time.Time]

	mu    sync.Mutex
	first *Defect
}

// Heard notes that the target has sent something.
func (m *Monitor) Heard() { m.hang.waiting.Store(nil) }

// silentSince returns when a silence has begun that is met by a check which began then. A case may wait several times before it asks for
// one. Only a little of that time counts, since a case may also open a connection and expect nothing on it.
func (m *Monitor) silentSince(asked time.Time) time.Time {
	const mostReplies = 5
	if waiting := m.hang.waiting.Load(); waiting != nil && waiting.Before(asked) {
		return asked.Add(-min(asked.Sub(*waiting), mostReplies*m.Reply))
	}
	return asked
}

// Doubt notes that a connection of a case has got no answer at all.
func (m *Monitor) Doubt() { m.hang.doubt.Store(true) }

// mayHang reports whether a hang of the present process, which has been silent since then, could be proven in the time that ctx leaves.
// One that has never answered may still be starting.
func (m *Monitor) mayHang(ctx context.Context, since time.Time) bool {
	needed := max(hangReplies*m.Reply-time.Since(since), (Patience+1)*m.Reply)
	if deadline, limited := ctx.Deadline(); limited && time.Until(deadline) < needed {
		return false
	}
	return m.Unanswered != nil && m.life.answered.Load() && !m.WearsOut()
}

// hangs reports whether the target hangs for good. The first check was at asked. suspected says that it has failed its health checks,
// which after a proven hang is nearly proof enough.
func (m *Monitor) hangs(ctx context.Context, asked time.Time, suspected bool) (hangs bool, why string) {
	if suspected {
		m.hang.present.Store(false)
	}
	began, suspects := m.silentSince(asked), m.Suspects.IDs()
	silent := func(scale float64) bool {
		hangs, why = m.Unanswered(ctx, scale)
		return hangs && ctx.Err() == nil
	}
	if !suspected || m.Hang() == nil {
		if !m.mayHang(ctx, began) {
			return false, ""
		}
		checks := leastHangChecks
		if suspected {
			checks-- // the most patient health check was one
		}
		for range checks {
			if !silent(Patience) {
				return false, ""
			}
		}
		// The check after this loop takes the last reply deadline.
		left := func() float64 { return hangReplies - 1 - float64(time.Since(began))/float64(m.Reply) }
		for left() > 0 {
			if !silent(min(Patience, max(1, left()))) {
				return false, ""
			}
		}
	}
	// A pause may have ended just after the target has given the last check up.
	if !silent(1) {
		return false, ""
	}
	m.hang.present.Store(true)
	m.hang.total.Store(suspected)
	m.hang.mu.Lock()
	defer m.hang.mu.Unlock()
	if m.hang.first == nil {
		m.hang.first = &Defect{
			Name: hangName, Symptom: crash.Keyed(hangName, "Hangs and leaves new connections unanswered"), Suspects: suspects,
			Seen: fmt.Sprintf("the port stayed open, and for %v every check was left waiting: %s", time.Since(began).Round(time.Second), why),
		}
	}
	return true, why
}

// HangsForGood reports whether the run has ended with a target that answers nothing, so that any further exchange would only wait.
func (m *Monitor) HangsForGood() bool { return m.hang.forGood.Load() }

// Hang returns the first hang that was proven; nil if there was none.
func (m *Monitor) Hang() *Defect {
	m.hang.mu.Lock()
	defer m.hang.mu.Unlock()
	return m.hang.first
}
