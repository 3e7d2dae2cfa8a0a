package liveness

import (
	"context"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"github.com/assay/assay/conformance/internal/crash"
)

// A deadlock is mostly a race, which no case brings about a second time. Like a crash it is a defect even if it happens once. What
// proves it is a process that lives and stays silent for far longer than a pause lasts, although nothing else is asked of it.

// leastHangChecks keeps a stall of Assay itself, during one check, from filling the whole time.
const leastHangChecks = 2

const hangName = "hang"

// hang is what is known of a target's hangs.
type hang struct {
	doubt   atomic.Bool // see Doubt; the next health check clears it
	present atomic.Bool // the latest check that failed has found one

	mu    sync.Mutex
	first *Defect
}

// Doubt notes that a connection of a case has got no answer at all.
func (m *Monitor) Doubt() { m.hang.doubt.Store(true) }

// mayHang reports whether a hang of the present process could be proven in the time that ctx leaves. One that has never answered may
// still be starting.
func (m *Monitor) mayHang(ctx context.Context) bool {
	if deadline, limited := ctx.Deadline(); limited && time.Until(deadline) < 2*m.Recovery {
		return false
	}
	return m.Unanswered != nil && m.life.answered.Load() && !m.WearsOut()
}

// hangs reports whether the target hangs for good. suspected says that it has failed its health checks, which after a proven hang
// is nearly proof enough.
func (m *Monitor) hangs(ctx context.Context, suspected bool) (hangs bool, why string) {
	if suspected {
		m.hang.present.Store(false)
	}
	began, suspects := time.Now(), m.Suspects.IDs()
	silent := func(scale float64) bool {
		hangs, why = m.Unanswered(ctx, scale)
		return hangs && ctx.Err() == nil
	}
	if !suspected || m.Hang() == nil {
		if !m.mayHang(ctx) {
			return false, ""
		}
		for checks := 0; checks < leastHangChecks || time.Since(began) < m.Recovery; checks++ {
			if !silent(Patience) {
				return false, ""
			}
		}
	}
	// A pause may have ended just after the target has given the last check up.
	if !silent(1) {
		return false, ""
	}
	m.hang.present.Store(true)
	m.hang.mu.Lock()
	defer m.hang.mu.Unlock()
	if m.hang.first == nil {
		m.hang.first = &Defect{
			Name: hangName, Symptom: crash.Keyed(hangName, "Hangs and leaves new connections unanswered"), Suspects: suspects,
			Seen: fmt.Sprintf("the port stayed open, and for %v every further check was left waiting: %s", time.Since(began).Round(time.Second), why),
		}
	}
	return true, why
}

// Hang returns the first hang that was proven; nil if there was none.
func (m *Monitor) Hang() *Defect {
	m.hang.mu.Lock()
	defer m.hang.mu.Unlock()
	return m.hang.first
}
