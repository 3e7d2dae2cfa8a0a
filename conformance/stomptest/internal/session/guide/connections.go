package guide

import (
	"fmt"
	"time"

	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/connection/codec"
	"github.com/assay/assay/conformance/stomptest/internal/session"
	"github.com/assay/assay/conformance/stomptest/internal/session/oracle"
)

// A peer is one of the connections that the model judges.
type peer struct {
	name    string // by which the player knows it
	state   peerState
	opened  int              // how often so far
	framing string           // the latest unusual one
	settles *oracle.Delivery // by the ACK or NACK that is being played
}

type peerState int

const (
	closed peerState = iota
	connected
	refused // for a doubtful frame, so that a new connection is to take its place
)

// open reports whether there is a point in going on with connection c.
func (g *Guide) open(c int) bool { return g.peers[c].state == connected && g.Going() }

var connectFrame = scenario.Frame{Command: "CONNECT"}

// connectAll opens the connections that the judge takes for open from the start.
func (g *Guide) connectAll() {
	for c := range g.peers {
		if !g.dial(c) {
			return
		}
		if reply := g.player.Ask(Step{Of: g.peers[c].name, Frame: connectFrame}); reply.Frame == nil {
			g.stop(NotConnected, "connecting was answered with %s", reply)
			return
		}
	}
}

// dial reports whether a connection could be opened.
func (g *Guide) dial(c int) bool {
	p := &g.peers[c]
	if *p = (peer{name: scenario.ModelConns[c], opened: p.opened + 1}); p.opened > 1 {
		p.name = fmt.Sprint(p.name, "-", p.opened)
	}
	if err := g.player.Open(p.name); err != nil {
		g.stop(NotConnected, "connection %s cannot be opened: %v", p.name, err)
		return false
	}
	p.state = connected
	return true
}

// connect opens a connection again, unless it is open.
func (g *Guide) connect(c int) { g.connectBy(c, connectFrame) }

func (g *Guide) connectBy(c int, f scenario.Frame) {
	if g.peers[c].state == connected || !g.dial(c) {
		return
	}
	g.compose.ids.forget(c)
	g.player.Do(Step{Of: g.peers[c].name, Frame: f, Unordered: true})
	deadline := time.Now().Add(g.s.Timing().Reply)
	if !g.readUntil(c, func() bool { return g.Judge.Greeted(c) }, func() time.Time { return deadline }) && g.open(c) {
		g.stop(NotConnected, "CONNECT is not answered")
	}
}

// replaceRefused lets a session go on behind a refusal that was the broker's right. The steps about what the old connection had open
// then do nothing.
func (g *Guide) replaceRefused() {
	for c := range g.peers {
		if g.peers[c].state == refused && g.Going() {
			g.connect(c)
		}
	}
}

func invalidFrame(st Step) string {
	return session.InvalidFrames[int(st.Packing.Position)%len(session.InvalidFrames)]
}

// drop takes a step by which a connection leaves without DISCONNECT.
func (g *Guide) drop(st Step) {
	c := session.Conn(st)
	if g.drain(); !g.open(c) {
		return
	}
	name, end := g.peers[c].name, Step{Do: scenario.Close}
	switch {
	case st.Argument == scenario.ByCutting && g.places.all != nil:
		whole := g.s.WithProfile(codec.NewFrame("SEND", "destination", g.places.all[0]).Carrying(oracle.Unfinished)).Encode(g.Version)
		g.player.Do(raw(name, string(whole[:len(whole)-1-int(st.Packing.Position)%4])))
	case st.Argument == scenario.ByRefusal:
		// Other generators judge the answer. To the model this is a connection that is lost, with whatever was under way to it.
		end = Step{Do: scenario.CloseAfter, Frame: scenario.Frame{Body: scenario.Literal(invalidFrame(st))}}
	case st.Argument == scenario.ByReset:
		end.Do = scenario.Reset
	}
	g.leaveBy(c, end)
}

// leave closes connection c.
func (g *Guide) leave(c int) { g.leaveBy(c, Step{Do: scenario.Close}) }

func (g *Guide) leaveBy(c int, end Step) {
	if g.open(c) {
		end.Of, g.peers[c].state = g.peers[c].name, closed
		g.player.Do(end)
		g.Judge.Dropped(c)
	}
}

// Close ends what is still open.
func (g *Guide) Close() {
	g.visitors.endBy(scenario.Close)
	g.player.Close()
	clear(g.peers)
}
