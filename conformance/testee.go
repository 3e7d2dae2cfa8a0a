package conformance

import (
	"context"
	"errors"
	"net"
	"slices"
	"time"

	"github.com/assay/assay/conformance/internal/connection/transcript"

	"github.com/assay/assay/conformance/internal/process/shell"
)

// Bounds of one testee.
const (
	startPatience   = 15 * time.Second // until its first connection; how fast an interpreter starts is not judged
	referencePassed = "the reference returned without an error"
)

// A Testee is the client under test during one case: a process started from the target's command, or the reference in a goroutine. It
// connects to the case's own listener. spec/testee.md defines its contract with the suite. Call its methods only from the case's
// goroutine.
type Testee struct {
	*Listener
	proc *shell.Process
	stop context.CancelFunc // ends the reference
	over <-chan struct{}    // closed when the process or the reference has ended
	err  error              // why the reference ended; read after over

	reused  bool  // by this case
	left    any   // by the case before
	control *Conn // set by Keep
	state   any
}

// Testee returns the client under test. It is started once per case and stopped when the case ends, but see [Testee.Keep]. If it
// cannot be started, the case ends as inconclusive.
func (t *T) Testee() *Testee {
	if t.children.testee != nil {
		return t.children.testee
	}
	t.children.testee = t.keptTestee()
	if t.children.testee != nil {
		return t.children.testee
	}
	x, err := t.startTestee()
	if err != nil {
		t.Inconclusive("the client cannot be started: %v", err)
	}
	t.children.testee = x
	return x
}

func (t *T) startTestee() (*Testee, error) {
	l, err := t.listen()
	if err != nil {
		return nil, err
	}
	x := &Testee{Listener: l}
	if t.env.cfg.Target.Reference() {
		address := l.Address()
		if t.inst.Case.needsWebSocket() && slices.Contains(t.env.reference.Transports, "ws") {
			address = "ws://" + address + "/"
		}
		x.startReference(address)
		return x, nil
	}
	if err := x.startProcess(); err != nil {
		x.end()
		return nil, err
	}
	return x, nil
}

func (x *Testee) startReference(address string) {
	ctx, stop := context.WithCancel(context.WithoutCancel(x.t.ctx))
	over := make(chan struct{})
	x.stop, x.over = stop, over
	go func() {
		defer close(over)
		x.err = x.t.env.reference.Testee(ctx, address)
	}()
}

func (x *Testee) startProcess() error {
	host, port, err := net.SplitHostPort(x.Address())
	if err != nil {
		return err
	}
	env, err := x.t.env.raceVariables()
	if err != nil {
		return err
	}
	x.proc, err = shell.Start(x.t.env.cfg.Target.Command, append(env, "ASSAY_HOST="+host, "ASSAY_PORT="+port, "ASSAY_URL=ws://"+x.Address()+"/")...)
	if err != nil {
		return err
	}
	x.over = x.proc.Done()
	return nil
}

// Accept returns the next connection on which the testee has sent data. Its traffic is recorded in the transcript. A non-nil error is an
// [*AcceptError].
func (x *Testee) Accept(name string) (*Conn, error) {
	return x.AcceptWithin(name, x.t.pace.timing.Reply)
}

// AcceptWithin is like [Testee.Accept], with the timeout d.
func (x *Testee) AcceptWithin(name string, d time.Duration) (*Conn, error) {
	c, err := x.take(name, d, x.t.record, x)
	if err == nil {
		x.t.children.turn.Started() // not at the control connection: a library may load most of its code to connect
	}
	return c, err
}

// AcceptControl is like [Testee.Accept], for the connection over which the suite controls the testee. It waits long enough for an
// interpreter to start, and does not record the traffic.
func (x *Testee) AcceptControl(name string) (*Conn, error) {
	return x.take(name, startPatience, transcript.New(), x)
}

// Ended describes how the testee exited, with the last error or line that it printed. It returns "" while the testee is running.
func (x *Testee) Ended() string {
	select {
	case <-x.over:
	default:
		return ""
	}
	if x.proc == nil {
		if x.err == nil {
			return referencePassed
		}
		return x.err.Error()
	}
	text := x.proc.Exit().Error()
	if out := shell.ErrorLine(x.proc.Process); out != "" {
		text += "; it printed: " + out
	}
	return text
}

// EndedWithin is like [Testee.Ended], but first waits up to d for the testee to exit.
func (x *Testee) EndedWithin(d time.Duration) string {
	timer := time.NewTimer(d)
	defer timer.Stop()
	select {
	case <-x.over:
	case <-timer.C:
	}
	return x.Ended()
}

// Output returns the last 2 KiB of the process's output, or "" for the reference.
func (x *Testee) Output() string {
	if x.proc == nil {
		return ""
	}
	return x.proc.Output()
}

// lastLines returns the end of the output of a process that has exited by itself.
func (x *Testee) lastLines() string {
	if x == nil || x.proc == nil || x.proc.Alive() {
		return ""
	}
	return shell.LastLines(x.proc.Process)
}

// end ends the testee and waits for all that belongs to it.
func (x *Testee) end() {
	x.listener.Refuse()
	if x.control != nil {
		x.control.Close()
	}
	if x.stop != nil {
		x.stop()
		<-x.over
	}
	if x.proc != nil {
		_ = x.proc.Close()
	}
	x.listener.Close()
}

var errNoTestee = errors.New("the suite judges clients, and its reference has none")

func (c *Case) reuses(attempt int) bool { return c.Reuses && attempt == 1 }

// Keep offers the process to a later case that is marked [Case.Reuses], which gets state from [Testee.Kept]. control stays open. Call
// it last, when the testee is idle. The process is stopped all the same if a check of this case did not hold.
func (x *Testee) Keep(control *Conn, state any) { x.control, x.state = control, state }

// Kept returns the state that an earlier case passed to [Testee.Keep], or nil if the process is new.
func (x *Testee) Kept() any { return x.left }

// keptTestee returns a kept process for the case, or nil if it has to start one.
func (t *T) keptTestee() *Testee {
	x, _ := t.children.turn.Kept.(*Testee)
	t.children.turn.Kept = nil
	if x == nil && t.inst.Case.reuses(t.attempt) {
		x, _ = t.env.testees.Take().(*Testee)
	}
	if x == nil {
		return nil
	}
	t.children.turn.Started()
	t.connections.add(x.control)
	x.t, x.reused, x.left, x.control, x.state = t, true, x.state, nil, nil
	return x
}
