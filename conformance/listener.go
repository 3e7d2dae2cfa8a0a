package conformance

import (
	"fmt"
	"net"
	"time"

	"github.com/assay/assay/conformance/internal/connection/network"
	"github.com/assay/assay/conformance/internal/connection/transport"
)

// DefaultListen is the address on which a client suite listens if [Config.Listen] is empty.
const DefaultListen = "127.0.0.1:0"

// A Listener accepts connections for a case that acts as the server. Call its methods only from the case's goroutine.
type Listener struct {
	t        *T
	listener *transport.Listener
}

// Listen opens a listener for a client that the case runs itself; it is closed with the case.
func (t *T) Listen() *Listener {
	l, err := t.listen()
	if err != nil {
		t.Inconclusive("%v", err)
	}
	t.connections.listeners = append(t.connections.listeners, l.listener)
	return l
}

// ListenRun returns the listener that a proxy under test dials. It is for the probe, and is closed with the run.
func (t *T) ListenRun() net.Listener {
	if ref := t.env.reference; ref != nil && ref.Upstream != nil {
		return ref.Upstream
	}
	l, err := network.Listen(t.ctx, t.env.cfg.Listen)
	if err != nil {
		t.Inconclusive("Assay cannot play the upstream; stop whatever listens there: %v", err)
	}
	t.CleanupRun(func() { _ = l.Close() })
	return l
}

func (t *T) listen() (*Listener, error) {
	nl, err := transport.Listen(t.ctx, t.env.cfg.Listen, t.env.suite.WebSocket, t.env.suite.Subprotocols)
	if err != nil {
		return nil, fmt.Errorf("play the server at %s: %w", t.env.cfg.Listen, err)
	}
	return &Listener{t, nl}, nil
}

// Address returns host:port.
func (x *Listener) Address() string { return x.listener.Address() }

// ChooseSubprotocol sets the subprotocol that later WebSocket handshakes are answered with, in place of the first of
// [Suite.Subprotocols] that the client offers. choose returns "" for none, and is called from another goroutine.
func (x *Listener) ChooseSubprotocol(choose func(offered []string) string) { x.listener.Choose(choose) }

// Accept returns the next connection on which the client has sent data. A non-nil error is an [*AcceptError].
func (x *Listener) Accept(name string) (*Conn, error) {
	return x.take(name, x.t.pace.timing.Reply, x.t.record, nil)
}

// AcceptWithin is like [Listener.Accept], with the timeout d.
func (x *Listener) AcceptWithin(name string, d time.Duration) (*Conn, error) {
	return x.take(name, d, x.t.record, nil)
}

// Unused reports whether no client connects and sends data during the quiet window.
func (x *Listener) Unused() bool {
	c, err := x.take("uninvited", x.t.pace.timing.Quiet, x.t.record, nil)
	if err == nil {
		c.Close()
		return false
	}
	x.t.Watched(x.t.pace.timing.Quiet)
	return true
}

// Dismiss closes the connections that have sent data and have not been accepted.
func (x *Listener) Dismiss() {
	for range len(x.listener.Ready()) {
		if c, err := x.Accept("uninvited"); err == nil {
			c.Close()
		}
	}
}

// An AcceptError reports that the testee did not open a connection.
type AcceptError struct {
	Name   string        // the connection's name in the transcript
	Within time.Duration // the timeout
	Ended  string        // how the testee exited; empty if it is still running
}

// Error names the expected connection and, if the testee has exited, says how.
func (e *AcceptError) Error() string {
	if e.Ended != "" {
		return fmt.Sprintf("no connection %s: the client ended: %s", e.Name, e.Ended)
	}
	return fmt.Sprintf("no connection %s within %v", e.Name, e.Within)
}

func (x *Listener) take(name string, within time.Duration, record *Transcript, by *Testee) (*Conn, error) {
	timer := time.NewTimer(within)
	defer timer.Stop()
	fail := &AcceptError{Name: name, Within: within}
	var over <-chan struct{}
	if by != nil {
		over = by.over
	}
	for {
		select {
		case <-x.listener.Ready():
			return x.t.connections.wrap(name, x.listener.Take(), record), nil
		case <-over:
			// What it opened before its end may still be on its way in.
			over, fail.Ended = nil, by.Ended()
			timer.Reset(x.t.pace.timing.Quiet)
		case <-timer.C:
			return nil, fail
		case <-x.t.ctx.Done():
			return nil, fail
		}
	}
}
