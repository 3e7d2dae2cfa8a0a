package conformance

import (
	"context"
	"sync"

	"github.com/assay/assay/conformance/adapter"
)

// ReuseAdapter lets the case share its adapter's process with earlier and later cases. Call it before the first request. Only a
// first attempt gets a used process, so that every finding is confirmed in a new one.
//
// reset is called when the case has ended and its connections are closed. It undoes what the case did, and reports whether the
// process is fit for another case. Its requests are not recorded.
func (t *T) ReuseAdapter(reset func(context.Context, *adapter.Conn) bool) { t.resetAdapter = reset }

// idleAdapters are the processes that wait for their next case.
type idleAdapters struct {
	mu  sync.Mutex
	all []*adapted
}

// take returns the process that was used last, or nil if there is none.
func (p *idleAdapters) take() *adapted {
	p.mu.Lock()
	defer p.mu.Unlock()
	if len(p.all) == 0 {
		return nil
	}
	a := p.all[len(p.all)-1]
	p.all = p.all[:len(p.all)-1]
	return a
}

// offer reports whether it keeps a, which it does unless it has limit processes.
func (p *idleAdapters) offer(a *adapted, limit int) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	if len(p.all) >= limit {
		return false
	}
	p.all = append(p.all, a)
	return true
}

func (p *idleAdapters) close() {
	var wg sync.WaitGroup
	for a := p.take(); a != nil; a = p.take() {
		wg.Go(func() { _ = a.end() }) // no case is left to blame
	}
	wg.Wait()
}

// usedAdapter returns the process of an earlier case, or nil if this case needs a new one.
func (t *T) usedAdapter() *adapted {
	if t.resetAdapter == nil || t.attempt > 1 {
		return nil
	}
	a := t.env.idleAdapters.take()
	if a != nil {
		t.reusedAdapter = true
		a.record.Store(t.record)
	}
	return a
}

// releaseAdapter passes the case's adapter on, or else ends it and returns its fault.
func (t *T) releaseAdapter() error {
	a := t.adapted
	if t.resetAdapter != nil && a.proc != nil && t.verdict.Decided() {
		a.record.Store(nil)
		ctx, cancel := context.WithTimeout(t.ctx, t.timing.Reply)
		defer cancel()
		if t.resetAdapter(ctx, a.conn) && t.env.idleAdapters.offer(a, t.env.cfg.Parallel) {
			return nil
		}
		if ctx.Err() != nil {
			a.proc.Kill() // it is stuck, and would only use up its time to exit
		}
	}
	return a.end()
}
