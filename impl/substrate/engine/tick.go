package engine

import (
	"container/heap"
	"time"
)

// sweepEvery is how often entries older than store.Horizon are removed from the store.
const sweepEvery = time.Hour

// Next returns when the next Tick is due, if one is. It may be in the past.
func (e *Engine) Next() (time.Time, bool) {
	var first time.Time
	if len(e.timers) > 0 {
		first = e.timers[0].due
	}
	if e.cfg.Store != nil {
		if due := e.swept.Add(sweepEvery); first.IsZero() || due.Before(first) {
			first = due
		}
	}
	if first.IsZero() {
		return time.Time{}, false
	}
	if first.Before(e.hold) {
		first = e.hold
	}
	return first, true
}

// Tick tells the engine the current time, and fires each due timer once.
func (e *Engine) Tick(now time.Time) {
	if due, ok := e.Next(); ok && !now.Before(due) {
		_ = e.do(input{what: inTick, at: now})
	}
}

func (e *Engine) tick(now time.Time) {
	var due []*object
	for len(e.timers) > 0 && !now.Before(e.timers[0].due) {
		o, _ := heap.Pop(&e.timers).(*object)
		o.due = time.Time{}
		if !o.stale {
			o.stale = true
			e.stale = append(e.stale, o)
		}
		due = append(due, o)
	}
	for _, o := range due {
		e.tickHead(now, o)
		e.tickGap(now, o)
		e.tickFeed(now, o)
		e.tickChain(now, o)
	}
	e.tickTombstones(now)
	if e.cfg.Store != nil && !now.Before(e.swept.Add(sweepEvery)) {
		e.sweep(now)
	}
}

// sweep removes entries and records older than store.Horizon (SUBSTRATE-DEDUPE-002, SUBSTRATE-DEDUPE-003). If it reaches the limit per
// call, or the store fails, it runs again after storeRetry.
func (e *Engine) sweep(now time.Time) {
	e.swept = now
	if n, err := e.expireStore(); err != nil || n >= sweep {
		e.swept = now.Add(storeRetry - sweepEvery)
	}
	for _, o := range e.objects {
		if o.rec != nil && expired(now, o.rec.Ended) {
			o.rec = nil
			if !o.stale {
				o.stale = true
				e.stale = append(e.stale, o)
			}
		}
	}
}
