package guide

import (
	"fmt"
	"time"

	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/connection/codec"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/session"
	"github.com/assay/assay/conformance/stomptest/internal/session/generator"
	"github.com/assay/assay/conformance/stomptest/internal/session/oracle"
)

// send plays a step that is a frame.
func (g *Guide) send(st Step) {
	c, h := session.Conn(st), handleOf(st)
	switch {
	case h.id != "" && generator.NeedsOpen(st) && !g.ids.isOpen(h): // it has ended with a connection that was refused
	case st.Sends("SEND"):
		frames := make([]*wire.Frame, st.Again+1)
		for i := range frames {
			frames[i], _ = g.message(st)
		}
		g.write(st, nil, frames...)
	case st.Sends("ACK", "NACK"):
		g.settle(st)
	case session.Opens(st):
		g.write(st, nil, g.opening(st)...)
	case st.Sends("UNSUBSCRIBE"):
		g.unsubscribe(st)
	default:
		f := g.frame(st)
		if st.Sends("COMMIT", "ABORT") {
			g.ids.end(h, f.Get(h.header))
		} else if st.Sends("SUBSCRIBE") {
			g.ids.take(h, f.Get(h.header)) // one of the two may outlive an UNSUBSCRIBE
		}
		if g.write(st, nil, f) && st.Sends("DISCONNECT") {
			g.leave(c)
		}
	}
}

// frame returns that of a step which has no body, without its receipt.
func (g *Guide) frame(st Step) *wire.Frame {
	f := wire.NewFrame(st.Frame.Command)
	for _, h := range st.Frame.Headers {
		switch name := h.Name.String(); name {
		case "receipt":
		case "destination":
			f.With(name, g.places.of(st))
		case session.IDHeader(st):
			f.With(name, g.ids.onWire(handleOf(st)))
		default:
			f.With(name, h.Value.String())
		}
	}
	return f
}

// opening returns the frame that makes a subscription or a transaction, behind the others of its kind that stay open.
func (g *Guide) opening(st Step) (frames []*wire.Frame) {
	h := handleOf(st)
	wanted := h.id
	if session.AnyNeeds(g.settings, scenario.DistinctIDs) && session.IsPlainID(wanted) {
		wanted += fmt.Sprint("c", h.conn, "n", g.peers[h.conn].opened)
	}
	g.ids.open(h, wanted, g.places.of(st))
	for range st.Again {
		other := g.frame(st)
		for i := range other.Headers {
			if other.Headers[i].Name == h.header {
				other.Headers[i].Value = g.ids.take(h, g.ids.unused(h, "", stemOf(h, "more")))
			}
		}
		frames = append(frames, other)
	}
	return append(frames, g.frame(st))
}

func (g *Guide) unsubscribe(st Step) {
	h, f := handleOf(st), g.frame(st)
	id := f.Get("id")
	if h.id == "" {
		id = g.Judge.SubscriptionTo(h.conn, f.Get("destination"))
	}
	if id == "" {
		return
	}
	if st.Doubtful && g.Judge.HasTwins(h.conn, id) {
		g.Collect(2 * g.moment()) // what a subscription that is left gets has to come before a refusal ends the connection
	}
	if st.Unordered {
		g.retire(h, id, g.ids.opened[h].destination)
	}
	g.ids.end(h, id)
	g.write(st, nil, f)
}

// message returns the next SEND of a step, and its key.
func (g *Guide) message(st Step) (f *wire.Frame, key string) {
	text, size := session.Body(st)
	f, key = g.Judge.NewSend(g.places.of(st), text, size, session.IsEmpty(st))
	isText := codec.IsText(string(f.Body))
	f.Uncounted = session.Uncounted(st) && isText
	switch contentType := st.Frame.Get("content-type"); {
	case session.MediaType(st) != "" && string(f.Body) == text && !g.profileHas("content-type"):
		f.With("content-type", contentType)
	case !isText:
		f.With("content-type", "application/octet-stream")
	case contentType == session.MadeUpType:
		f.With("content-type", contentType)
	}
	for _, h := range session.UserHeaders(st) {
		name := session.LiteralOf(h.Name)
		if _, repeated := f.Lookup(name); !repeated && !g.profileHas(name) {
			f.With(name, h.Value.String())
		}
	}
	if st.Frame.Value(session.RepeatedHeader) != nil && g.Version != "1.0" {
		f.With(session.RepeatedHeader, "first").With(session.RepeatedHeader, "second")
	}
	if st.Frame.Value(session.TagHeader) != nil {
		f.With(session.TagHeader, g.s.Unique("tag"))
	}
	return g.inTransaction(st, f), key
}

// profileHas reports whether the profile gives every SEND that header, which a drawn one must not override.
func (g *Guide) profileHas(name string) bool {
	_, has := g.s.WithProfile(wire.NewFrame("SEND")).Lookup(name)
	return has
}

func (g *Guide) inTransaction(st Step, f *wire.Frame) *wire.Frame {
	if session.InTransaction(st) {
		f.With("transaction", g.ids.onWire(handleOf(st)))
	}
	return f
}

func (g *Guide) settle(st Step) {
	c := session.Conn(st)
	if st.Frame.Settles == scenario.SettlesUnknown {
		never := wire.NewFrame("MESSAGE", "message-id", "never", "ack", "never", "subscription", "never")
		g.write(st, nil, g.inTransaction(st, g.peers[c].AckFrame(st.Frame.Command, never)))
		return
	}
	if st.Frame.Settles != "" {
		g.settleOne(st, g.Judge.Doubtful(c, st.Frame.Settles))
		return
	}
	for left := st.Again; left >= 0; left-- {
		one := st
		if one.Unordered = st.Unordered || left > 0; !g.acknowledge(one) {
			return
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
	if !g.until(func() bool { return found() || g.Judge.Unmet() == nil }, time.Now().Add(g.s.Timing().Quiet)) || len(waiting) == 0 {
		g.until(found, time.Now().Add(g.moment()))
	}
	if len(waiting) == 0 {
		return false
	}
	h := waiting[st.Frame.Pick%len(waiting)]
	return !(st.Sends("NACK") && g.Judge.NackIsAmbiguous(h)) && g.settleOne(st, h)
}

func (g *Guide) settleOne(st Step, h *oracle.Delivery) bool {
	c := session.Conn(st)
	if h == nil || !g.open(c) {
		return false
	}
	f := g.peers[c].AckFrame(st.Frame.Command, h.Frame())
	// A MESSAGE may lack what an ACK has to repeat, which the monitor judges.
	return f.Headers[0].Value != "" && g.write(st, h, g.inTransaction(st, f))
}

// write sends the frames of a step. Unless that is unordered, the last asks for a receipt, which is waited for. hand is the delivery that
// an ACK or NACK names. It reports whether there is a point in going on with the connection.
func (g *Guide) write(st Step, hand *oracle.Delivery, frames ...*wire.Frame) bool {
	c, last := session.Conn(st), frames[len(frames)-1]
	if !g.open(c) {
		return false
	}
	if !st.Unordered {
		last.With("receipt", g.receiptFor(st))
	}
	for _, f := range frames {
		g.Judge.Sent(c, f, hand)
		g.Observer.Wrote(c, f, hand)
	}
	if g.emit(c, st.Packing, frames); g.peers[c].WriteTimedOut {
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
		g.demandReceipt(c, last)
	}
	return g.open(c)
}

func (g *Guide) receiptFor(st Step) string {
	c, id := session.Conn(st), session.Receipt(st)
	if last := g.Judge.LastReceipt(c); st.Frame.Value("receipt").Has(scenario.NameAgain) && g.Judge.HasAnswered(c, last) {
		return last
	}
	for id == "" || g.Judge.HasAsked(c, id) {
		g.serial++
		id = fmt.Sprint("r", g.serial)
	}
	return id
}
