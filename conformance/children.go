package conformance

import (
	"cmp"
	"context"
	"time"

	"github.com/assay/assay/conformance/adapter"
	"github.com/assay/assay/conformance/internal/concurrent/pool"
	"github.com/assay/assay/conformance/internal/process/child"
	"github.com/assay/assay/conformance/internal/process/crash"
	"github.com/assay/assay/conformance/internal/process/shell"
)

// children are the [casecontext.Children] of one attempt. Only the case's goroutine uses them.
type children struct {
	testee *Testee
	turn   pool.Turn

	adapted       *adapted
	reusedAdapter bool
	resetAdapter  func(context.Context, *adapter.Conn) bool
	onAdapterExit func(lastError string)
}

func (c *children) Client() *child.Process {
	switch {
	case c.testee != nil && c.testee.proc != nil:
		return c.testee.proc.Process
	case c.adapted != nil && c.adapted.proc != nil:
		return c.adapted.proc.Process
	}
	return nil
}

func (c *children) OnAdapterExit(handle func(lastError string)) { c.onAdapterExit = handle }

// reused reports whether a process has served another case before.
func (c *children) reused() bool { return c.testee != nil && c.testee.reused || c.reusedAdapter }

// offered returns the control connection of a testee that the case has offered to later ones; nil if there is none.
func (c *children) offered() *Conn {
	if c.testee == nil {
		return nil
	}
	return c.testee.control
}

// releaseTestee keeps or stops the testee, and gives back what the case has waited for and not used. If the testee has ended by
// itself, shown is told how.
func (c *children) releaseTestee(kept *pool.Processes, keep bool, shown *exhibits) {
	if c.testee != nil {
		shown.output, shown.crash = cmp.Or(shown.output, c.testee.lastLines()), cmp.Or(shown.crash, crashOf(c.testee.proc))
		if !keep || !kept.Offer(c.testee) {
			c.testee.end()
		}
	}
	if unused, awaited := c.turn.Kept.(*Testee); awaited && !kept.Offer(unused) {
		unused.end()
	}
	c.turn.Started()
}

// releaseAdapter passes the adapter on if it may be kept and is reset in time. Otherwise it ends the adapter and returns its fault.
func (c *children) releaseAdapter(ctx context.Context, kept *pool.Processes, keep bool, within time.Duration, shown *exhibits) error {
	a := c.adapted
	if a == nil {
		return nil
	}
	shown.crash = cmp.Or(shown.crash, crashOf(a.proc))
	if keep && c.resetAdapter != nil && a.proc != nil {
		a.record.Store(nil)
		ctx, cancel := context.WithTimeout(ctx, within)
		defer cancel()
		if c.resetAdapter(ctx, a.conn) && kept.Offer(a) {
			return nil
		}
		if ctx.Err() != nil {
			a.proc.Kill() // it is stuck, and would only use up its time to exit
		}
	}
	err := a.end()
	if err != nil {
		shown.output = a.lastLines()
	}
	return err
}

// crashOf returns the crash of a testee or an adapter; nil if it has had none.
func crashOf(p *shell.Process) *crash.Report {
	if p == nil || p.Alive() {
		return nil
	}
	return crash.Of(*p.Exit())
}
