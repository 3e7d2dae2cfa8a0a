package play

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/assay/assay/conformance/deliverytest/internal/driver"
	"github.com/assay/assay/conformance/deliverytest/internal/proxy"
	"github.com/assay/assay/conformance/internal/concurrent/longlock"
)

// A generation is the driver's processes from their start to their end. Most runs share one. A run that outlives its generation says
// nothing about the library.
type generation struct {
	ctx   context.Context // ends with the reason
	end   context.CancelCauseFunc
	split bool          // each side has a process of its own
	slots chan struct{} // of the runs that it serves at once
	// abandoned is when a void run was last closed in the middle of its schedule, in Unix nanoseconds.
	abandoned atomic.Int64

	mu        sync.Mutex
	processes map[string]*driver.Process // by side; none for a library in this process
	runs      map[*run]bool              // whether the run is suspected of having ended it
	most      int                        // runs that it has served at once
	lent      map[int]bool               // ports

	controlling longlock.Mutex
	controlled  time.Time
	controlErr  error
}

// Why a generation ends, if its runs are to be played again.
var (
	errPortTaken = errors.New("the driver was restarted, because another program had taken a port that it was to listen at")
	errBackedOff = errors.New("the driver was restarted, to serve fewer runs at a time")
)

const (
	maxPortRestarts = 10
	maxSuspects     = 8 // of one exit
)

// newGeneration starts the driver, with split once for each side and worker. The caller holds s.mu, and must end the generation.
func (s *Setup) newGeneration(split bool, workers int) *generation {
	g := &generation{
		split: split, slots: make(chan struct{}, s.atOnce), processes: map[string]*driver.Process{}, runs: map[*run]bool{}, lent: map[int]bool{},
	}
	g.ctx, g.end = context.WithCancelCause(s.epoch)
	switch {
	case s.Library != nil:
	case workers > 0:
		s.startProcess(g, Sender)
		for n := 1; n < workers; n++ {
			s.startProcess(g, workerName(n))
		}
		s.startProcess(g, workerName(workers), Receiver) // which a control has
	case split:
		s.startProcess(g, Sender)
		s.startProcess(g, Receiver)
	default:
		s.startProcess(g, Sender, Receiver)
	}
	return g
}

// privateGeneration is newGeneration for runs that keep apart from the others.
func (s *Setup) privateGeneration(split bool, workers int) *generation {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.newGeneration(split, workers)
}

// sharedGeneration returns the one that serves ordinary runs, and starts it if the last has ended.
func (s *Setup) sharedGeneration() *generation {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.shared == nil || s.shared.ctx.Err() != nil && s.epoch.Err() == nil {
		s.shared = s.newGeneration(false, 0)
	}
	return s.shared
}

func (s *Setup) isShared(g *generation) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return g == s.shared
}

// startProcess starts a driver for some sides of a generation. The caller holds s.mu.
func (s *Setup) startProcess(g *generation, sides ...string) {
	if g.ctx.Err() != nil {
		return
	}
	p, err := driver.Start(s.Command)
	if err != nil {
		s.endEpoch(fmt.Errorf("the driver cannot be started: %w", err))
		return
	}
	g.mu.Lock()
	defer g.mu.Unlock()
	for _, side := range sides {
		g.processes[side] = p
	}
	s.watchers.Go(func() {
		select {
		case <-p.Done():
			if g.process(sides[0]) == p {
				s.driverEnded(g, p)
			}
		case <-g.ctx.Done():
		}
		p.Close()
	})
}

func (g *generation) process(side string) *driver.Process {
	g.mu.Lock()
	defer g.mu.Unlock()
	return g.processes[side]
}

// release returns the process of one side, whose end then leaves the generation alive.
func (g *generation) release(side string) *driver.Process {
	g.mu.Lock()
	defer g.mu.Unlock()
	p := g.processes[side]
	delete(g.processes, side)
	return p
}

// driverEnded ends the generation of a driver that can no longer be used, and all others unless a new one may do better.
func (s *Setup) driverEnded(g *generation, p *driver.Process) {
	suspects := g.lastFaulted()
	exit, crashed := errors.AsType[*driver.ExitError](p.Err())
	hidden := errors.New(s.Hide(p.Err().Error()))
	p.Close()
	taken := g.portIsTaken()

	s.mu.Lock()
	defer s.mu.Unlock()
	switch {
	case taken && s.portRestarts < maxPortRestarts:
		s.portRestarts++
		g.end(errPortTaken)
	case crashed && s.works:
		s.exits.counts[exitKey(exit)]++
		s.exits.output = exit.Output
		if g == s.shared {
			s.exits.first = cmp.Or(s.exits.first, hidden)
			s.exits.suspects += g.suspect(suspects)
		}
		g.end(exit)
	default:
		s.lastWords = p.LastLines()
		s.endEpoch(hidden)
	}
}

// portIsTaken reports whether a port of a driver that has ended is in use. Assay has to release a port before the driver can bind
// it, and most drivers do not survive a failed bind.
func (g *generation) portIsTaken() bool {
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.split {
		return false // the other side may still listen
	}
	return slices.ContainsFunc(slices.Collect(maps.Keys(g.lent)), func(port int) bool { return proxy.InUse(g.ctx, port) })
}

// lastFaulted returns the runs whose faults came last.
func (g *generation) lastFaulted() []*run {
	g.mu.Lock()
	runs := slices.Collect(maps.Keys(g.runs))
	g.mu.Unlock()
	faulted := map[*run]time.Time{}
	for _, r := range runs {
		r.mu.Lock()
		faulted[r] = r.lastFault
		r.mu.Unlock()
	}
	slices.SortFunc(runs, func(a, b *run) int { return faulted[b].Compare(faulted[a]) })
	return runs[:min(len(runs), maxSuspects)]
}

// suspect marks those of the runs that are still being played, and counts them.
func (g *generation) suspect(runs []*run) (n int) {
	g.mu.Lock()
	defer g.mu.Unlock()
	for _, r := range runs {
		if _, playing := g.runs[r]; playing {
			g.runs[r] = true
			n++
		}
	}
	return n
}

// serve plays a run, and reports whether it is suspected of having ended the generation.
func (g *generation) serve(ctx context.Context, r *run) (outcome *Outcome, suspect bool) {
	g.mu.Lock()
	g.runs[r] = false
	g.most = max(g.most, len(g.runs))
	g.mu.Unlock()
	outcome = r.play(ctx)
	g.mu.Lock()
	defer g.mu.Unlock()
	defer delete(g.runs, r)
	return outcome, g.runs[r]
}

// wasCrowded reports whether the number of its runs may explain a stall.
func (g *generation) wasCrowded() bool {
	g.mu.Lock()
	defer g.mu.Unlock()
	return g.most > leastAtOnce
}

// lendPort returns a port for the driver to listen at, which counts as its own until release.
func (g *generation) lendPort() (port int, release func(), err error) {
	port, unclaim, err := proxy.FreePort(g.ctx)
	if err != nil {
		return 0, nil, err
	}
	g.mu.Lock()
	defer g.mu.Unlock()
	g.lent[port] = true
	return port, func() {
		g.mu.Lock()
		defer g.mu.Unlock()
		delete(g.lent, port)
		unclaim()
	}, nil
}
