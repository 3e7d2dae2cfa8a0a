package conformance

import (
	"context"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/assay/assay/conformance/internal/connection/dial"
	"github.com/assay/assay/conformance/internal/connection/neterr"
	"github.com/assay/assay/conformance/internal/connection/network"
	"github.com/assay/assay/conformance/internal/connection/transcript"
	"github.com/assay/assay/conformance/internal/connection/transport"
	"github.com/assay/assay/conformance/internal/runner/liveness"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
)

// connections are the [casecontext.Connections] of one attempt. They are closed with it.
type connections struct {
	env    *environment
	of     *Case
	ctx    context.Context
	pace   *pace
	record *Transcript

	elsewhere *transport.Dialer // replaces that of the target
	narrow    bool
	listeners []*transport.Listener

	sawClose atomic.Bool
	isLoad   atomic.Bool           // many have been opened
	timedOut atomic.Bool           // a dial has; a doubt of the case is then put down to that
	denied   atomic.Pointer[error] // why Assay itself has kept one from being opened

	mu        sync.Mutex
	all       []*Conn
	unreached bool // the first could not be opened
	dialError error
}

// manyConnections is the number from which an attempt is a load on the target.
const manyConnections = 50

func (c *connections) Dial(ctx context.Context) (transport.Stream, error) {
	return c.dialer().Dial(ctx)
}

func (c *connections) DialAt(url string) (restore func(), err error) {
	target, err := ParseTarget(url)
	if err == nil {
		c.elsewhere, err = dial.New(target, c.env.cfg.Profile, nil)
	}
	return func() { c.elsewhere = nil }, err
}

func (c *connections) Narrow() (restore func()) {
	c.narrow = true
	return func() { c.narrow = false }
}

func (c *connections) SawClose() { c.sawClose.Store(true) }

func (c *connections) dialer() *transport.Dialer {
	if c.elsewhere != nil {
		return c.elsewhere
	}
	if c.env.webSocket != nil && c.of.needsWebSocket() {
		return c.env.webSocket
	}
	return c.env.dialer
}

func (c *Case) needsWebSocket() bool {
	by := c.Needs.Transports
	return by != nil && !slices.Contains(by, "tcp")
}

// open opens a connection that the transcript records under name.
func (c *connections) open(name string, dial func(context.Context) (transport.Stream, error)) (*Conn, error) {
	ctx, cancel := context.WithTimeout(c.ctx, c.pace.timing.Reply)
	defer cancel()
	if c.narrow {
		ctx = network.Narrow(ctx)
	}
	if err := c.env.health.Connect(c.of.healthCheck); err != nil {
		c.denied.Store(&err)
		return nil, err
	}
	s, err := dial(ctx)
	if err != nil {
		c.record.Event(name, "not connected: "+err.Error())
		if neterr.Timeout(err) {
			c.timedOut.Store(true)
		}
		c.mu.Lock()
		defer c.mu.Unlock()
		c.unreached, c.dialError = c.unreached || len(c.record.Records()) == 1, err
		return nil, err
	}
	return c.wrap(name, s, c.record), nil
}

// wrap records s, and closes it with the case.
func (c *connections) wrap(name string, s transport.Stream, record *Transcript) *Conn {
	conn := &Conn{Name: name, stream: s, log: transcript.Conn{Transcript: record, Name: name}, write: c.pace.timing.Reply, awaiting: c, narrow: c.narrow}
	if tap := casecontext.TapOf(c.ctx); tap != nil {
		conn.tap = new(func(p []byte) { tap(name, c.env.masker.Text(wholeLines(p))) })
	}
	conn.log.Event(transport.EventConnected)
	conn.reader = transport.NewReader(s, heardLog{conn.log, &c.env.health})
	c.add(conn)
	return conn
}

// A heardLog also tells the health monitor of all that a connection reads.
type heardLog struct {
	transport.Log
	health *liveness.Monitor
}

func (l heardLog) Bytes(direction string, p []byte) {
	l.health.Heard()
	l.Log.Bytes(direction, p)
}

func (c *connections) add(conn *Conn) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.all = append(c.all, conn)
	if len(c.all) == manyConnections {
		c.isLoad.Store(true)
	}
	if len(c.all) > manyConnections && len(c.all) == cap(c.all) {
		c.forgetClosed()
	}
}

// forgetClosed frees the memory of a case that makes thousands of requests, each on a connection of its own. The lock is held.
func (c *connections) forgetClosed() {
	var open []*Conn
	for _, conn := range c.all {
		if !conn.reader.Closed() {
			open = append(open, conn)
		} else if conn.endedByTarget() {
			c.SawClose()
		}
	}
	c.all = open
}

// answered tells the throttle how long the first answer on a connection took. A target that needs more than the quiet window for it
// can get a frame past any such window. A client or a relay answers when its case lets it, which says nothing about load.
func (c *connections) answered(asked, at time.Time) {
	slow := at.Sub(asked) > c.pace.timing.Quiet && !c.env.suite.Clients && !c.env.suite.Proxies
	c.env.throttle.Answered(asked, slow)
}

func (c *connections) countOpen() (n int) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, conn := range c.all {
		if !conn.reader.Closed() {
			n++
		}
	}
	return n
}

// noteCloses returns the connections, after noting whether the target has ended one.
func (c *connections) noteCloses() []*Conn {
	c.mu.Lock()
	all := c.all
	c.mu.Unlock()
	if slices.ContainsFunc(all, (*Conn).endedByTarget) {
		c.SawClose()
	}
	return all
}

// closeAllBut closes the connections, except one that may be nil, and reports whether there were any.
func (c *connections) closeAllBut(kept *Conn) (connected bool) {
	all := c.noteCloses()
	for _, conn := range all {
		if conn != kept {
			conn.Close()
		}
	}
	return len(all) > 0
}

func (c *connections) closeListeners() {
	for _, l := range c.listeners {
		l.Close()
	}
}
