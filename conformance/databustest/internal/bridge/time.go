package bridge

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/assay/assay/conformance/databustest/internal/driver"
)

// A timer is a tab's one-shot or repeating timer.
type timer struct {
	p       *Page
	at      int64
	made    int
	every   int64 // repeat interval in ms; 0 for a one-shot timer
	f       func()
	stopped bool
}

// pageClock is the clock of one tab.
type pageClock struct{ p *Page }

// Now returns the simulated time in ms, which all tabs share.
func (c pageClock) Now() int64 { return c.p.Bridge.Now }

// After starts a timer.
func (c pageClock) After(ms int64, f func()) (stop func()) { return c.p.timer(ms, false, f) }

// Every starts a repeating timer.
func (c pageClock) Every(ms int64, f func()) (stop func()) { return c.p.timer(ms, true, f) }

func (p *Page) timer(ms int64, repeats bool, f func()) (stop func()) {
	if h := p.Bridge.hooks.Timer; h != nil {
		ms = h(p, ms, repeats)
	}
	p.Bridge.made++
	t := &timer{p: p, at: p.Bridge.Now + max(ms, 0), made: p.Bridge.made, f: f, stopped: p.dead}
	if repeats {
		t.every = max(ms, 1)
	}
	if !p.dead {
		p.timers = append(p.timers, t)
	}
	return t.stop
}

func (t *timer) stop() {
	t.stopped = true
	t.p.timers = slices.DeleteFunc(t.p.timers, func(other *timer) bool { return other == t })
}

// fire runs the timer as a task.
func (t *timer) fire() {
	if t.stopped {
		return
	}
	if t.every > 0 {
		t.at = t.p.Bridge.Now + t.every
	} else {
		t.stop()
	}
	t.f()
}

// A due is a timer or server message that became due while its tab was frozen.
type due struct {
	at   int64
	made int
	do   func()
}

// next returns the earliest timer due by until, or nil. It ignores frozen tabs.
func (b *Bridge) next(until int64) *timer {
	var first *timer
	for _, p := range b.Pages {
		if p.frozen {
			continue
		}
		for _, t := range p.timers {
			if t.at <= until && (first == nil || t.at < first.at || t.at == first.at && t.made < first.made) {
				first = t
			}
		}
	}
	return first
}

// advance moves the clock forward and fires each timer at its due time. Timers due at the same time fire in creation order.
func (b *Bridge) advance(q driver.AdvanceRequest) error {
	if q.MS < 0 {
		return fmt.Errorf("time does not pass by %d ms", q.MS)
	}
	end := b.Now + q.MS
	for restless := 0; ; restless++ {
		if q.Drain {
			if err := b.drain(0); err != nil {
				return err
			}
		}
		t := b.next(end)
		if t == nil {
			b.Now = max(b.Now, end) // a slow handler may have moved the clock past end
			return nil
		}
		if t.at > b.Now {
			b.Now, restless = t.at, 0
		}
		if restless > mostAtOnce {
			return errLivelock("timers")
		}
		t.fire()
		if err := b.settle(); err != nil {
			return err
		}
	}
}

// thaw resumes a frozen tab and runs its overdue timers and held messages in order, each once.
func (p *Page) thaw() error {
	p.frozen = false
	all := p.held
	p.held = nil
	for _, t := range p.timers {
		if t.at <= p.Bridge.Now {
			all = append(all, due{t.at, t.made, t.fire})
		}
	}
	slices.SortFunc(all, func(a, b due) int { return cmp.Or(cmp.Compare(a.at, b.at), cmp.Compare(a.made, b.made)) })
	for _, d := range all {
		d.do()
		if err := p.Bridge.settle(); err != nil {
			return err
		}
	}
	return nil
}
