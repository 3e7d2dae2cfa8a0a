package play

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
func (p *Player) conns() (open []*check.Conn) {
	for _, c := range p.peers {
		if c.Conn != nil {
			open = append(open, c.Conn)
		}
	}
	return open
}

// open reports whether there is a point in going on with connection c.
func (p *Player) open(c int) bool { return p.peers[c].Conn != nil && p.Going() }

func (p *Player) connectAll() {
	for c := range p.peers {
		if !p.dial(c) {
			return
		}
		if o := p.peers[c].Await(wire.Is("CONNECTED"), p.s.Timing().Reply); o.Frame == nil {
			p.stop(NotConnected, "connecting was answered with %s", o)
			return
		}
	}
}

// dial opens a connection and sends CONNECT; false if it cannot be opened.
func (p *Player) dial(c int) bool {
	name := scenario.ModelConns[c]
	p.peers[c] = peer{opened: p.peers[c].opened + 1}
	if n := p.peers[c].opened; n > 1 {
		name = fmt.Sprint(name, "-", n)
	}
	socket, err := p.s.TryDial(name)
	if err != nil {
		p.stop(NotConnected, "connection %s cannot be opened: %v", name, err)
		return false
	}
	conn := p.s.Wrap(name, socket)
	conn.Version, conn.Sinks, p.peers[c].Conn = p.Version, append(conn.Sinks, &p.reads), conn
	conn.Send(p.s.ConnectFrame(p.Version))
	return true
}

func (p *Player) connect(c int) {
	if p.peers[c].Conn != nil || !p.dial(c) {
		return
	}
	p.ids.forget(c)
	p.Judge.Sent(c, wire.NewFrame("CONNECT"), nil)
	for deadline := time.Now().Add(p.s.Timing().Reply); ; {
		p.take(c)
		if p.Judge.Greeted(c) || !p.open(c) {
			return
		}
		if !p.read(c, deadline) || time.Now().After(deadline) {
			p.stop(NotConnected, "CONNECT is not answered")
		}
	}
}

// replaceRefused lets a session go on behind a refusal that was the broker's right. The steps about what the old connection had open
// then do nothing.
func (p *Player) replaceRefused() {
	for c := range p.peers {
		if p.peers[c].refused && p.Going() {
			p.connect(c)
		}
	}
}

func invalidFrame(st Step) string {
	return session.InvalidFrames[int(st.Packing.Position)%len(session.InvalidFrames)]
}

func (p *Player) drop(st Step) {
	c := session.Conn(st)
	if p.drain(); !p.open(c) {
		return
	}
	switch conn := p.peers[c].Conn; {
	case st.Argument == scenario.ByCutting && p.places.all != nil:
		whole := conn.Encode(wire.NewFrame("SEND", "destination", p.places.all[0]).Carrying(oracle.Unfinished))
		conn.Raw(whole[:len(whole)-1-int(st.Packing.Position)%4])
	case st.Argument == scenario.ByRefusal:
		// Other generators judge the answer. To the model this is a connection that is lost, with whatever was under way to it.
		conn.CloseAfter(invalidFrame(st))
	case st.Argument == scenario.ByReset:
		conn.Reset()
	}
	p.leave(c)
}

// leave closes connection c.
func (p *Player) leave(c int) {
	if p.open(c) {
		p.peers[c].Close()
		p.peers[c].Conn = nil
		p.Judge.Dropped(c)
	}
}

// Close ends what is still open.
func (p *Player) Close() {
	p.visitors.close()
	for _, conn := range p.conns() {
		conn.CloseAtEnd()
		conn.TakeRefusal() // one that came behind a finding, or behind the end, belongs to no step
	}
	clear(p.peers)
}
