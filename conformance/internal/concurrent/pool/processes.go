package pool

import (
	"context"
	"runtime"
	"sync"
)

// minStarts is how many processes may start at a time on a machine with fewer processors: part of a start is waiting.
const minStarts = 4

// A Process is what one pool keeps. As a type parameter it would have the pool compiled again in every package that has cases.
type Process any

// Processes holds those that wait for their next case, and bounds how many new ones start at a time. Starting is what takes the
// processors, so without the bound a JVM would miss its deadlines among dozens of others. A nil pool keeps and bounds nothing.
type Processes struct {
	kept   chan Process
	starts Slots
	end    func(Process)
}

// NewProcesses returns a pool with room for so many. end stops a process.
func NewProcesses(room int, end func(Process)) *Processes {
	p := &Processes{starts: make(Slots, max(minStarts, runtime.GOMAXPROCS(0))), end: end}
	if room > 0 {
		p.kept = make(chan Process, room)
	}
	return p
}

// A Turn is what a case has waited for before its deadline began: a kept process, or its turn to start one.
type Turn struct {
	Kept    Process
	release func()
}

// Started lets another case start a process.
func (t Turn) Started() {
	if t.release != nil {
		t.release()
	}
}

// Await waits for a turn to start a process or, with reuse, for a kept one.
func (p *Processes) Await(ctx context.Context, reuse bool) Turn {
	if p == nil {
		return Turn{}
	}
	var kept chan Process
	if reuse {
		if x := p.Take(); x != nil {
			return Turn{Kept: x}
		}
		kept = p.kept
	}
	select {
	case x := <-kept:
		return Turn{Kept: x}
	case p.starts <- struct{}{}:
		return Turn{release: sync.OnceFunc(func() { <-p.starts })}
	case <-ctx.Done():
		return Turn{}
	}
}

// Take returns a kept process, or nil if there is none now.
func (p *Processes) Take() Process {
	if p == nil {
		return nil
	}
	select {
	case x := <-p.kept:
		return x
	default:
		return nil
	}
}

// Offer keeps a process if there is room, and reports whether there was.
func (p *Processes) Offer(x Process) bool {
	if p == nil {
		return false
	}
	select {
	case p.kept <- x:
		return true
	default:
		return false
	}
}

// Close ends the kept processes.
func (p *Processes) Close() {
	var wg sync.WaitGroup
	for x := p.Take(); x != nil; x = p.Take() {
		wg.Go(func() { p.end(x) })
	}
	wg.Wait()
}
