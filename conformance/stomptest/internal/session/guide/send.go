package guide

import (
	"fmt"

	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/connection/codec"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/session"
	"github.com/assay/assay/conformance/stomptest/internal/session/generator"
	"github.com/assay/assay/conformance/stomptest/internal/session/oracle"
)

// send takes a step that is a frame.
func (g *Guide) send(st Step) {
	c, h, ids := session.Conn(st), handleOf(st), &g.compose.ids
	switch {
	case h.id != "" && generator.NeedsOpen(st) && !ids.isOpen(h): // it has ended with a connection that was refused
	case session.IsRaw(st):
		g.player.Do(raw(g.peers[c].name, st.Frame.Body.String()))
	case st.Sends("SEND"):
		frames := make([]scenario.Frame, st.Again+1)
		for i := range frames {
			frames[i], _ = g.compose.message(st)
		}
		g.write(st, frames...)
	case st.Sends("ACK", "NACK"):
		g.settle(st)
	case session.Opens(st):
		wanted := h.id
		if session.AnyNeeds(g.settings, scenario.DistinctIDs) && session.IsPlainID(wanted) {
			wanted += fmt.Sprint("c", c, "n", g.peers[c].opened)
		}
		g.write(st, g.compose.opening(st, wanted, g.places.of(st))...)
	case st.Sends("UNSUBSCRIBE"):
		g.unsubscribe(st)
	default:
		f := g.compose.frame(st)
		if st.Sends("COMMIT", "ABORT") {
			ids.end(h, f.Get(h.header))
		} else if st.Sends("SUBSCRIBE") {
			ids.take(h, f.Get(h.header)) // one of the two may outlive an UNSUBSCRIBE
		}
		if g.write(st, f) && st.Sends("DISCONNECT") {
			g.leave(c)
		}
	}
}

func (g *Guide) unsubscribe(st Step) {
	h, f := handleOf(st), g.compose.frame(st)
	id := f.Get("id")
	if h.id == "" {
		id = g.Judge.SubscriptionTo(h.conn, g.places.of(st))
	}
	if id == "" {
		return
	}
	if st.Doubtful && g.Judge.HasTwins(h.conn, id) {
		g.Collect(2 * g.moment()) // what a subscription that is left gets has to come before a refusal ends the connection
	}
	if st.Unordered {
		g.retire(h, id, g.compose.ids.opened[h].destination)
	}
	g.compose.ids.end(h, id)
	g.write(st, f)
}

func (g *Guide) settle(st Step) {
	switch st.Frame.Settles {
	case scenario.SettlesUnknown:
		g.settleMessage(st, nil, codec.NewFrame("MESSAGE", "message-id", "never", "ack", "never", "subscription", "never"))
	case scenario.SettlesAgain, scenario.SettlesLate:
		if h := g.Judge.Doubtful(session.Conn(st), st.Frame.Settles); h != nil {
			g.settleMessage(st, h, h.Frame())
		}
	default:
		for left := st.Again; left >= 0; left-- {
			one := st
			if one.Unordered = st.Unordered || left > 0; !g.acknowledge(one) {
				return
			}
		}
	}
}

// acknowledge sends ACK or NACK of one of the deliveries that wait for it on the connection, and reports whether there was one.
func (g *Guide) acknowledge(st Step) bool {
	var waiting []*oracle.Delivery
	found := func() bool {
		waiting = g.Judge.Waiting(session.Conn(st))
		return len(waiting) > 0
	}
	// A message that the model does not count on, as after a consumer has left, gets a moment.
	if !g.waitFor(g.s.Timing().Quiet, func() bool { return found() || g.Judge.Unmet() == nil }) || len(waiting) == 0 {
		g.waitFor(g.moment(), found)
	}
	if len(waiting) == 0 {
		return false
	}
	h := waiting[st.Frame.Pick%len(waiting)]
	return !(st.Sends("NACK") && g.Judge.NackIsAmbiguous(h)) && g.settleMessage(st, h, h.Frame())
}

// settleMessage sends the ACK or NACK of a MESSAGE. h is its delivery; nil if it has never come.
func (g *Guide) settleMessage(st Step, h *oracle.Delivery, message *codec.Frame) bool {
	// A MESSAGE may lack what an ACK has to repeat, which the monitor judges.
	if traits.AckFrame(st.Frame.Command, message, g.Version, false).Headers[0].Value == "" {
		return false
	}
	f := g.compose.frame(st)
	f.Settles, g.peers[session.Conn(st)].settles = "message", h
	g.player.Capture(f.Settles, message)
	return g.write(st, f)
}

// write has the frames of a step played. Unless that is unordered, the last asks for a receipt, which is waited for. It reports whether
// there is a point in going on with the connection.
func (g *Guide) write(st Step, frames ...scenario.Frame) bool {
	c, last := session.Conn(st), &frames[len(frames)-1]
	if !g.open(c) {
		return false
	}
	if !st.Unordered {
		add(last, "receipt", g.compose.receipt(st))
	}
	if st.Packing.Framing != "" {
		g.peers[c].framing = st.Packing.Framing
	}
	if g.player.Do(unordered(g.peers[c].name, st.Packing, frames...)...); g.player.NotRead(g.peers[c].name) {
		g.stop(NotRead, "the target did not read a frame within %v", g.s.Timing().Reply)
	}
	switch id := last.Get("receipt"); {
	case st.Unordered:
	case st.Doubtful:
		// A broker that ignores the frame may ignore its receipt too. Nothing then tells what it has done.
		if !g.await(c, id, 2*g.s.Timing().Quiet) && g.open(c) {
			g.stop(NoReceipt, "a doubtful %s is neither confirmed nor refused", last.Command)
		}
	case session.InTransaction(st):
		// A target may answer for a transactional frame at COMMIT only.
		g.tardy = g.tardy || !g.await(c, id, g.s.Timing().Quiet) && g.open(c)
	default:
		g.demandReceipt(c, id, last.Command)
	}
	return g.open(c)
}
