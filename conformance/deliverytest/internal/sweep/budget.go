package sweep

import (
	"sync"
	"time"

	"github.com/assay/assay/conformance/deliverytest/internal/play"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
)

// thoroughFactor is how many times the usual time a case gets in which no schedule can stand in for another.
const thoroughFactor = 4

// allowance returns for how long a case starts schedules. Under a time limit that is half of what is left, once a long wait is set
// aside, so that later cases get their turn.
func (w *sweep) allowance() time.Duration {
	usual := 2 * w.timing.Case
	if w.thorough {
		usual *= thoroughFactor
	}
	if until := casecontext.SearchOf(w.ctx).Until; w.crash == play.Broker && !until.IsZero() {
		return min(usual, until.Sub(w.began)/3) // no other generator plays meanwhile
	}
	left := casecontext.LimitsOf(w.ctx).TimeLimit - time.Since(w.began)
	return max(usual, min((left-w.longWait(play.Missing))/2, longestCase/2))
}

// budget returns a function that reports whether there is still time to start a schedule.
func (w *sweep) budget() func() bool {
	until := time.Now().Add(w.allowance())
	return func() bool { return time.Now().Before(until) }
}

// A pace is how fast schedules get started. Cases that share the driver share one, since each speeds up as the others end.
type pace struct {
	mu               sync.Mutex
	planned, started int
	first, last      time.Time
}

func (p *pace) plan(schedules int) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.planned == 0 {
		p.first = time.Now()
	}
	p.planned += schedules
}

func (p *pace) start() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.started, p.last = p.started+1, time.Now()
}

// timeForAll estimates how long all planned schedules would take.
func (p *pace) timeForAll() time.Duration {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.last.Sub(p.first) / time.Duration(max(1, p.started)) * time.Duration(p.planned)
}

// playPlanned is decide within the budget. If that leaves schedules out, it estimates the time limit under which it would not.
func (w *sweep) playPlanned(schedules []play.Schedule) (outcomes tally, needed time.Duration) {
	shared, began := !inRounds(schedules), time.Now()
	if shared {
		w.pace.plan(len(schedules))
	}
	outcomes = w.decide(schedules, w.budget())
	played := len(outcomes.where(func(o *play.Outcome) bool { return o != nil }))
	if played == 0 || played == len(schedules) {
		return outcomes, 0
	}
	all := time.Since(began) / time.Duration(played) * time.Duration(len(schedules))
	if shared {
		all = w.pace.timeForAll()
	}
	return outcomes, 2*all + w.longWait(play.Missing) // the inverse of allowance
}
