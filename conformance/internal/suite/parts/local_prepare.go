package parts

import (
	"errors"
	"runtime"
	"testing"
	"time"

	"github.com/assay/assay/model/queuemodel"
)

// Prepare makes a few parts, to find out how the others have to be run.
func (l *Local) Prepare(t *testing.T, limits Limits) error {
	l.bubble = l.Role == Queues && !l.RealTime
	var steps []Step
	if l.Role == Queues {
		l.onMutexes = l.RealTime // either way, only a look at each goroutine tells that the part is idle
		steps = []Step{subscribe(1), publish(min(l.queueCap(), 1))}
	}
	r, out := l.run(t, steps, limits, purpose{first: true})
	if out.Undecided != nil || out.Failure != nil {
		// A failure is found again, and shrunk, by the first check.
		l.bubble = l.bubble || l.Timed() && !l.RealTime
		return out.Undecided
	}
	l.Goroutines = len(r.goroutines)
	l.Queues.InFlight = max(l.Queues.InFlight, l.Goroutines)
	if l.Queues.Policy == queuemodel.Grow {
		// With a backlog it shows whether the goroutines of the part wait on mutexes, which makes each call much slower.
		l.run(t, []Step{subscribe(1), publish(3)}, limits, purpose{})
	}

	limits.Patience = min(limits.Patience, 2*time.Second)
	cgoCalls := runtime.NumCgoCall()
	var last *localRun
	l.Calibrate(Surroundings{
		Play: func(c Contract, steps []Step) (out Outcome) {
			trial := *l
			trial.Contract, trial.bubble = c, l.needsBubble(c, r.hasClock)
			last, out = trial.run(t, steps, limits, purpose{first: true})
			l.spinning, l.onMutexes = trial.spinning, trial.onMutexes
			l.networked = l.networked || errors.Is(out.Undecided, ErrSlowIO)
			return out
		},
		Networked: func(c Contract) bool {
			l.networked = l.networked || l.Role != Queues && l.seesNetwork(t, c, limits)
			return l.networked
		},
		// A bubble does not suit sockets, and Go ends the test if a channel of the bubble reaches a shared client.
		Advances: func() bool { return r.hasClock || l.VirtualTime || !l.networked },
		Trusted: func() bool {
			return !l.networked && (r.hasClock || runtime.NumCgoCall() == cgoCalls && (last == nil || !strangers(last.goroutines)))
		},
	})
	l.bubble = l.needsBubble(l.Contract, r.hasClock)
	return nil
}

// WarmUp makes the first part of a process outside any bubble, as [Local.Prepare] does. What a package starts at its first use would
// else belong to that bubble.
func (l *Local) WarmUp(t *testing.T, limits Limits) {
	if !l.bubble || l.Role == Queues {
		return
	}
	trial := *l
	trial.bubble, trial.Clock = false, NoClock
	trial.run(t, l.Role.traffic(trial.Contract, 1), limits, purpose{})
}

// InBubble reports whether the prepared part runs under testing/synctest.
func (l *Local) InBubble() bool { return l.bubble }

func (l *Local) needsBubble(c Contract, hasClock bool) bool {
	return c.Role == Queues && !c.RealTime || c.advances() && !hasClock
}

// seesNetwork looks at the goroutine that calls the part, a few dozen times.
func (l *Local) seesNetwork(t *testing.T, c Contract, limits Limits) (seen bool) {
	trial := *l
	trial.Contract, trial.bubble = c, false
	steps := c.Role.traffic(c, MaxCount)
	if !l.admits(steps) {
		return false
	}
	r := trial.start(t, steps, purpose{})
	for looks, tries := 0, 0; looks < 30 && tries < 1000 && !seen && r.outcome.Load() == nil; tries++ {
		time.Sleep(100 * time.Microsecond)
		if r.phase.Load() == calling {
			looks++
			seen = r.goroutine.Load().waitsForNetwork()
		}
	}
	r.late.Store(true)
	trial.watch(r, limits)
	return seen
}
