package guide

import (
	"fmt"
	"time"

	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/session"
	"github.com/assay/assay/conformance/stomptest/internal/session/oracle"
)

// A peer is one of the connections that the model judges.
type peer struct {
	*check.Conn        // nil while it is closed
	opened      int    // how often so far
	framing     string // the latest unusual one
	refused     bool   // for a doubtful frame, so that a new connection is to take its place
}

// conns returns those that are open.
func (g *Guide) conns() (open []*check.Conn) {
	for _, c := range g.peers {
		if c.Conn != nil {
			open = append(open, c.Conn)
		}
	}
	return open
}

// open reports whether there is a point in going on with connection c.
func (g *Guide) open(c int) bool { return g.peers[c].Conn != nil && g.Going() }

func (g *Guide) connectAll() {
	for c := range g.peers {
		if !g.dial(c) {
			return
		}
		if o := g.peers[c].Await(wire.Is("CONNECTED"), g.s.Timing().Reply); o.Frame == nil {
			g.stop(NotConnected, "connecting was answered with %s", o)
			return
		}
	}
}

// dial opens a connection and sends CONNECT; false if it cannot be opened.
func (g *Guide) dial(c int) bool {
	name := scenario.ModelConns[c]
	g.peers[c] = peer{opened: g.peers[c].opened + 1}
	if n := g.peers[c].opened; n > 1 {
		name = fmt.Sprint(name, "-", n)
	}
	socket, err := g.s.TryDial(name)
	if err != nil {
		g.stop(NotConnected, "connection %s cannot be opened: %v", name, err)
		return false
	}
	conn := g.s.Wrap(name, socket)
	conn.Version, conn.Sinks, g.peers[c].Conn = g.Version, append(conn.Sinks, &g.reads), conn
	conn.Send(g.s.ConnectFrame(g.Version))
	return true
}

func (g *Guide) connect(c int) {
	if g.peers[c].Conn != nil || !g.dial(c) {
		return
	}
	g.ids.forget(c)
	g.Judge.Sent(c, wire.NewFrame("CONNECT"), nil)
	for deadline := time.Now().Add(g.s.Timing().Reply); ; {
		g.take(c)
		if g.Judge.Greeted(c) || !g.open(c) {
			return
		}
		if !g.read(c, deadline) || time.Now().After(deadline) {
			g.stop(NotConnected, "CONNECT is not answered")
		}
	}
}

// replaceRefused lets a session go on behind a refusal that was the broker's right. The steps about what the old connection had open
// then do nothing.
func (g *Guide) replaceRefused() {
	for c := range g.peers {
		if g.peers[c].refused && g.Going() {
			g.connect(c)
		}
	}
}

func invalidFrame(st Step) string {
	return session.InvalidFrames[int(st.Packing.Position)%len(session.InvalidFrames)]
}

func (g *Guide) drop(st Step) {
	c := session.Conn(st)
	if g.drain(); !g.open(c) {
		return
	}
	switch conn := g.peers[c].Conn; {
	case st.Argument == scenario.ByCutting && g.places.all != nil:
		whole := conn.Encode(wire.NewFrame("SEND", "destination", g.places.all[0]).Carrying(oracle.Unfinished))
		conn.Raw(whole[:len(whole)-1-int(st.Packing.Position)%4])
	case st.Argument == scenario.ByRefusal:
		// Other generators judge the answer. To the model this is a connection that is lost, with whatever was under way to it.
		conn.CloseAfter(invalidFrame(st))
	case st.Argument == scenario.ByReset:
		conn.Reset()
	}
	g.leave(c)
}

// leave closes connection c.
func (g *Guide) leave(c int) {
	if g.open(c) {
		g.peers[c].Close()
		g.peers[c].Conn = nil
		g.Judge.Dropped(c)
	}
}

// Close ends what is still open.
func (g *Guide) Close() {
	g.visitors.close()
	for _, conn := range g.conns() {
		conn.CloseAtEnd()
		conn.TakeRefusal() // one that came behind a finding, or behind the end, belongs to no step
	}
	clear(g.peers)
}
