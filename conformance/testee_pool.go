package conformance

import (
	"context"
	"runtime"
	"slices"
	"strings"
	"sync"
)

// minStarts is how many testees may start at a time on a machine with fewer processors: part of a start is waiting.
const minStarts = 4

// A testeePool holds the processes that cases have kept, and bounds how many new ones start at a time. Starting is what takes the
// processors, so without the bound a JVM would miss its deadlines among dozens of others.
type testeePool struct {
	kept   chan *Testee // nil: none are kept
	starts slots
}

func newTesteePool(cfg Config) *testeePool {
	p := &testeePool{starts: make(slots, max(minStarts, runtime.GOMAXPROCS(0)))}
	// A kept process would hold a fixed port against the next one.
	if strings.HasSuffix(cfg.Listen, ":0") {
		p.kept = make(chan *Testee, cfg.Parallel)
	}
	return p
}

// A testeeTurn is what a case has waited for before its deadline began: a kept process, or its turn to start one.
type testeeTurn struct {
	kept    *Testee
	release func()
}

// started lets another case start a process.
func (u testeeTurn) started() {
	if u.release != nil {
		u.release()
	}
}

func (c *Case) reuses(attempt int) bool { return c.Reuses && attempt == 1 }

// await waits for a turn to start a process or, with reuse, for a kept one.
func (p *testeePool) await(ctx context.Context, reuse bool) testeeTurn {
	if p == nil {
		return testeeTurn{}
	}
	var kept chan *Testee
	if reuse {
		if x := p.take(); x != nil {
			return testeeTurn{kept: x}
		}
		kept = p.kept
	}
	select {
	case x := <-kept:
		return testeeTurn{kept: x}
	case p.starts <- struct{}{}:
		return testeeTurn{release: sync.OnceFunc(func() { <-p.starts })}
	case <-ctx.Done():
		return testeeTurn{}
	}
}

// take returns a kept process, or nil if there is none now.
func (p *testeePool) take() *Testee {
	select {
	case x := <-p.kept:
		return x
	default:
		return nil
	}
}

func (p *testeePool) put(x *Testee) {
	select {
	case p.kept <- x:
	default:
		x.end()
	}
}

func (p *testeePool) close() {
	for x := p.take(); x != nil; x = p.take() {
		x.end()
	}
}

// Keep offers the process to a later case that is marked [Case.Reuses], which gets state from [Testee.Kept]. control stays open. Call
// it last, when the testee is idle. The process is stopped all the same if a check of this case did not hold.
func (x *Testee) Keep(control *Conn, state any) { x.control, x.state = control, state }

// Kept returns the state that an earlier case passed to [Testee.Keep], or nil if the process is new.
func (x *Testee) Kept() any { return x.left }

// keptTestee returns a kept process for the case, or nil if it has to start one.
func (t *T) keptTestee() *Testee {
	x := t.turn.kept
	t.turn.kept = nil
	if x == nil && t.env.testees != nil && t.inst.Case.reuses(t.attempt) {
		x = t.env.testees.take()
	}
	if x == nil {
		return nil
	}
	t.turn.started()
	t.mu.Lock()
	defer t.mu.Unlock()
	t.conns = append(t.conns, x.control)
	x.t, x.reused, x.left, x.control, x.state = t, true, x.state, nil, nil
	return x
}

// keepsTestee reports whether the process outlives the case.
func (t *T) keepsTestee() bool {
	failed := slices.ContainsFunc(t.findings, func(f Finding) bool { return f.Expected != "" })
	return t.env.testees != nil && t.testee != nil && t.testee.control != nil && t.ctx.Err() == nil &&
		(t.verdict == Pass || t.verdict == Info) && !failed
}

// releaseTestee keeps or stops the case's process, and gives back what the case has waited for and not used.
func (t *T) releaseTestee(keep bool) {
	switch {
	case keep:
		t.env.testees.put(t.testee)
	case t.testee != nil:
		t.testee.end()
	}
	if t.turn.kept != nil {
		t.env.testees.put(t.turn.kept)
	}
	t.turn.started()
}
