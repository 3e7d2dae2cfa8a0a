package conformance

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"sync/atomic"
	"time"

	"github.com/assay/assay/conformance/adapter"
	"github.com/assay/assay/conformance/internal/process/shell"
	"github.com/assay/assay/conformance/internal/text/mask"
)

// adapterName is what a transcript calls the conversation with an adapter.
const adapterName = "adapter"

// An adapted is a running adapter.
type adapted struct {
	conn   *adapter.Conn
	proc   *shell.Process             // nil: it runs in this process
	record atomic.Pointer[Transcript] // of the case that has it; nil between cases
}

// Adapter returns the connection to the target's adapter (spec/adapter.md). The adapter is either a process started from the target's
// command, or runs in-process (the reference or Config.Adapter). It is started once per case and stopped when the case ends, unless the
// case calls [T.ReuseAdapter]. If it cannot be started, the case ends as inconclusive.
func (t *T) Adapter() *adapter.Conn {
	if t.children.adapted == nil {
		t.children.adapted = t.usedAdapter()
	}
	if t.children.adapted == nil {
		a, err := t.startAdapter()
		if err != nil {
			t.Inconclusive("the adapter cannot be started: %v", err)
		}
		t.children.adapted = a
	}
	return t.children.adapted.conn
}

// KillAdapter ends the adapter's process without warning, so that the next request starts another. It reports whether there was a process.
func (t *T) KillAdapter() bool {
	if t.children.adapted == nil || t.children.adapted.proc == nil {
		return false
	}
	t.children.adapted.proc.Kill()
	_ = t.children.adapted.end() // its fault is the kill
	t.children.adapted = nil
	return true
}

var errNoAdapter = errors.New("the target is neither a command nor in this process")

func (t *T) startAdapter() (*adapted, error) {
	a := &adapted{}
	a.record.Store(t.record)
	cfg := adapter.Config{
		Timeout: startPatience,
		Record: func(dir byte, line []byte) {
			if record := a.record.Load(); record != nil {
				record.Octets(adapterName, string(dir), line)
			}
		},
	}
	local := t.env.cfg.Adapter
	if ref := t.env.reference; local == nil && ref != nil {
		local = ref.Adapter
	}
	switch f := t.env.fuzzer; {
	case f != nil && f.Direct != nil && t.attempt == 1:
		a.conn = adapter.Direct(f.Direct, cfg)
		return a, nil
	case local != nil:
		// In this process the race detector and a busy machine slow both sides down.
		cfg.Timeout = t.Deadline()
		a.conn = adapter.Local(local, cfg)
		return a, nil
	case t.env.cfg.Target.Scheme == "exec":
		env, err := t.env.raceVariables()
		if err != nil {
			return nil, err
		}
		proc, requests, replies, err := shell.StartPiped(t.env.cfg.Target.Command, env...)
		if err != nil {
			return nil, err
		}
		a.conn, a.proc = adapter.New(replies, requests, cfg), proc
		return a, nil
	}
	return nil, errNoAdapter
}

// end ends the adapter, waits for all that belongs to it, and returns its fault with the last error or line that the process printed;
// nil if there was none.
func (a *adapted) end() error {
	err := a.conn.Close()
	if a.proc != nil {
		unremoved := a.proc.Close()
		if out := shell.ErrorLine(a.proc.Process); err != nil && out != "" {
			err = fmt.Errorf("%w; the process printed: %s", err, out)
		}
		err = errors.Join(err, unremoved)
	}
	return err
}

func (a *adapted) lastLines() string {
	if a.proc == nil {
		return ""
	}
	return shell.LastLines(a.proc.Process)
}

// Greet sends the hello request and returns the adapter's reply. The case ends as inconclusive if the adapter reports another protocol or
// an unknown version, or lists as absent an option that is not in options.
func (t *T) Greet(protocol string, options []string) adapter.Greeting {
	var g adapter.Greeting
	t.MustAsk("hello", adapter.HelloRequest{Protocol: protocol}, &g)
	if err := g.Fits(protocol); err != nil {
		t.Inconclusive("the adapter's hello: %v", err)
	}
	for name := range g.Options {
		if !slices.Contains(options, name) {
			t.Inconclusive("the adapter's hello lists an unknown option %q as absent", name)
		}
	}
	return g
}

// Ask sends an operation to the adapter and returns the error that the target raised, if any. An adapter failure ends the case as
// inconclusive; an operation that the adapter does not implement ends it as unsupported.
func (t *T) Ask(op string, request, reply any) *adapter.TargetError {
	err := t.TryAsk(op, request, reply)
	if unsupported, ok := errors.AsType[*adapter.UnsupportedError](err); ok {
		t.Unsupported("%v", unsupported)
	}
	thrown, _ := errors.AsType[*adapter.TargetError](err)
	return thrown
}

// TryAsk is like [T.Ask], but returns an error for an unsupported operation instead of ending the case. A non-nil error is an
// [*adapter.TargetError] or an [*adapter.UnsupportedError].
func (t *T) TryAsk(op string, request, reply any) error {
	err := t.Adapter().Call(t.ctx, op, request, reply)
	_, thrown := errors.AsType[*adapter.TargetError](err)
	_, unsupported := errors.AsType[*adapter.UnsupportedError](err)
	switch {
	case err == nil || thrown || unsupported:
		return err
	case t.ctx.Err() != nil:
		t.Stop()
	}
	if t.children.adapted.exited(err) && t.children.onAdapterExit != nil {
		t.children.onAdapterExit(cmp.Or(shell.ErrorLine(t.children.adapted.proc.Process), t.children.adapted.proc.Exit().Status))
	}
	if fault, ok := errors.AsType[*adapter.FaultError](err); ok && fault.Kind == adapter.Silent {
		t.OutOfTime("%v", err)
	}
	t.Inconclusive("%v", t.children.adapted.explain(err))
	return nil
}

// exitPatience is how long a process that has closed its output is given to exit.
const exitPatience = time.Second

// exited reports whether the fault of a call is that the adapter's process has exited.
func (a *adapted) exited(err error) bool {
	fault, ok := errors.AsType[*adapter.FaultError](err)
	if !ok || a.proc == nil || fault.Kind != adapter.Ended && fault.Kind != adapter.Deaf {
		return false
	}
	select {
	case <-a.proc.Done():
		return true
	case <-time.After(exitPatience):
		return false
	}
}

// explain replaces the fault of an adapter whose process has exited, which says only that a pipe was closed, by the command, its
// exit status and what it printed.
func (a *adapted) explain(err error) error {
	if !a.exited(err) {
		return err
	}
	fault, _ := errors.AsType[*adapter.FaultError](err)
	exit := a.proc.Exit()
	what := fmt.Sprintf("ended before it answered %q (%s)", fault.Op, exit.Status)
	if fault.Op == "" {
		what = fmt.Sprintf("ended between two requests (%s)", exit.Status)
	}
	// These are the shell's statuses for a program that it could not start.
	switch a.proc.ExitCode() {
	case 126:
		what = "cannot be executed"
	case 127:
		what = "names a program that was not found"
	}
	if out := shell.ErrorLine(a.proc.Process); out != "" {
		what += ": " + out
	}
	return fmt.Errorf("the adapter's command `%s` %s", mask.Command(exit.Name), what)
}

// MustAsk is like [T.Ask], for an operation that is a prerequisite: if the target raises an error, the case ends as blocked.
func (t *T) MustAsk(op string, request, reply any) {
	if thrown := t.Ask(op, request, reply); thrown != nil {
		t.Blocked("prerequisite", "the target threw %s: %s", thrown.Name, thrown.Message)
	}
}

// ReuseAdapter lets the case share its adapter's process with earlier and later cases. Call it before the first request. Only a
// first attempt gets a used process, so that every finding is confirmed in a new one.
//
// reset is called when the case has ended and its connections are closed. It undoes what the case did, and reports whether the
// process is fit for another case. Its requests are not recorded.
func (t *T) ReuseAdapter(reset func(context.Context, *adapter.Conn) bool) {
	t.children.resetAdapter = reset
}

// usedAdapter returns the process of an earlier case, or nil if this case needs a new one.
func (t *T) usedAdapter() *adapted {
	if t.children.resetAdapter == nil || t.attempt > 1 {
		return nil
	}
	a, _ := t.env.adapters.Take().(*adapted)
	if a != nil {
		t.children.reusedAdapter = true
		a.record.Store(t.record)
	}
	return a
}
