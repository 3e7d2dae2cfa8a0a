package scripted

import (
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/record"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
)

// A Guided play gets its steps a few at a time, from a caller that chooses them by what has come so far. The caller knows a connection
// only by its name.
type Guided struct {
	player   *player
	listener Listener
	written  []writtenFrame // by the latest steps
	news     chan struct{}  // of any connection
	reads    record.Reads
}

// A Listener is told what happens on the connections of a [Guided] play, in the order of each connection.
type Listener interface {
	// Going reports whether it wants to hear more of the broker.
	Going() bool
	// Sent tells of the frame of an unordered step.
	Sent(conn string, f *wire.Frame)
	Received(conn string, f *wire.Frame)
	// Ended tells that the broker has ended a connection.
	Ended(conn string, how conformance.Ending)
}

type writtenFrame struct {
	*wire.Frame
	on *conn
}

// Guide begins a play in a version. names has the values of {queue} and the like.
func Guide(s *check.T, version string, names map[string]string, listener Listener) *Guided {
	g := &Guided{listener: listener, news: make(chan struct{}, 1)}
	g.player = &player{T: s, scenario: &scenario.Scenario{}, speaks: version, guided: g, names: names, captures: map[string]*capture{}}
	return g
}

// Open is the step of that name, except that a failure does not end the attempt.
func (g *Guided) Open(name string) error {
	socket, err := g.player.TryDial(name)
	if err != nil {
		return err
	}
	socket.Notify(g.news)
	p := g.player.add(g.player.Wrap(name, socket))
	p.Version, p.Sinks = g.player.speaks, append(p.Sinks, &g.reads)
	return nil
}

// Do plays steps. The listener hears of their frames only behind the last, so that its work does not draw out a burst.
func (g *Guided) Do(steps ...scenario.Step) {
	g.player.scenario.Steps, g.written = steps, nil
	g.player.takeSteps()
	for _, f := range g.written {
		g.listener.Sent(f.on.Name, f.Frame)
	}
}

func (g *Guided) wrote(p *conn, f *wire.Frame) {
	if g != nil {
		g.written, p.latest = append(g.written, writtenFrame{f, p}), f
	}
}

// Ask plays a step that sends a frame, and returns whether the broker has accepted that. The listener hears of neither.
func (g *Guided) Ask(st scenario.Step) wire.Reply {
	g.Do(st, scenario.Step{Do: scenario.Expect, Of: st.Of, Outcomes: []scenario.Outcome{{Event: scenario.Accepted}, {Event: scenario.Anything}}})
	p := g.player.conn(st.Of)
	p.Version = g.player.speaks // the caller chooses its steps for that version, whatever a CONNECTED says
	return *p.answer
}

// Capture gives a MESSAGE a name, by which an ACK or a NACK can settle it.
func (g *Guided) Capture(name string, f *wire.Frame) { g.player.captures[name] = &capture{Frame: f} }

// Read tells the listener what comes next on one connection, its end included. It reports false if nothing has come by the deadline.
func (g *Guided) Read(name string, deadline time.Time) bool {
	return g.read(g.player.conn(name), deadline)
}

func (g *Guided) read(p *conn, deadline time.Time) bool {
	if !g.follows(p) {
		return false
	}
	inTime := len(p.Inbox) > 0 || p.Pull(deadline)
	g.tell(p)
	how, at := p.Socket.Ending()
	if inTime || how == conformance.Open {
		return inTime
	}
	// An ERROR and the end may both have come since the deadline.
	for g.follows(p) && p.Pull(at) {
		g.tell(p)
	}
	if g.follows(p) {
		p.Close()
		p.closed = true
		g.listener.Ended(p.Name, how)
	}
	return true
}

func (g *Guided) follows(p *conn) bool { return !p.closed && g.listener.Going() }

func (g *Guided) tell(p *conn) {
	for g.follows(p) && len(p.Inbox) > 0 {
		f := p.Inbox[0]
		p.Inbox = p.Inbox[1:]
		g.listener.Received(p.Name, f)
	}
}

// Until tells the listener what comes on all connections until done holds, which it reports.
func (g *Guided) Until(done func() bool, deadline time.Time) bool {
	for ctx := g.player.Context(); ; {
		// Only what has come by now is read, so that a broker which never stops sending does not hold the play.
		now := time.Now()
		for _, p := range g.player.conns {
			for g.read(p, now) {
			}
		}
		if done() {
			return true
		}
		if !now.Before(deadline) || !g.listener.Going() || ctx.Err() != nil {
			return false
		}
		if wait := time.Until(deadline); wait > 0 {
			select {
			case <-g.news:
			case <-ctx.Done():
			case <-time.After(wait):
			}
		}
	}
}

// LastProgress returns when more than heart-beats last came on any connection.
func (g *Guided) LastProgress() time.Time { return g.reads.Latest }

// NotRead reports whether the broker has stopped reading a connection, and may have half a frame.
func (g *Guided) NotRead(name string) bool { return g.player.conn(name).WriteTimedOut }

// TooBig reports whether the broker has closed a WebSocket for the size of a message.
func (g *Guided) TooBig(name string) bool {
	return wire.Reply{Code: g.player.conn(name).Socket.CloseCode()}.TooBig()
}

// TakeRefusal is [check.Conn.TakeRefusal].
func (g *Guided) TakeRefusal(name string) *check.Refusal { return g.player.conn(name).TakeRefusal() }

// ReceiptOvertaken is [wire.Conn.ReceiptOvertaken] for the latest frame of a connection.
func (g *Guided) ReceiptOvertaken(name string) bool {
	p := g.player.conn(name)
	return p.ReceiptOvertaken(p.latest)
}

// CatchUp is [wire.Client.CatchUp] for all connections.
func (g *Guided) CatchUp() (prompt bool) { return g.player.CatchUp(g.open()...) }

// ExpectLate is [wire.Conn.ExpectLate] for all connections.
func (g *Guided) ExpectLate() {
	for _, p := range g.open() {
		p.ExpectLate()
	}
}

// Close ends the connections that are still open.
func (g *Guided) Close() {
	for _, p := range g.open() {
		p.CloseAtEnd()
		p.TakeRefusal() // one that came behind a finding, or behind the end, belongs to no step
	}
	g.player.conns = nil
}

func (g *Guided) open() (open []*check.Conn) {
	for _, p := range g.player.conns {
		if !p.closed {
			open = append(open, p.Conn)
		}
	}
	return open
}
