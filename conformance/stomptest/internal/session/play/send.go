package play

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
func (p *Player) send(st Step) {
	c, h := session.Conn(st), handleOf(st)
	switch {
	case h.id != "" && generator.NeedsOpen(st) && !p.ids.isOpen(h): // it has ended with a connection that was refused
	case st.Sends("SEND"):
		frames := make([]*wire.Frame, st.Again+1)
		for i := range frames {
			frames[i], _ = p.message(st)
		}
		p.write(st, nil, frames...)
	case st.Sends("ACK", "NACK"):
		p.settle(st)
	case session.Opens(st):
		p.write(st, nil, p.opening(st)...)
	case st.Sends("UNSUBSCRIBE"):
		p.unsubscribe(st)
	default:
		f := p.frame(st)
		if st.Sends("COMMIT", "ABORT") {
			p.ids.end(h, f.Get(h.header))
		} else if st.Sends("SUBSCRIBE") {
			p.ids.take(h, f.Get(h.header)) // one of the two may outlive an UNSUBSCRIBE
		}
		if p.write(st, nil, f) && st.Sends("DISCONNECT") {
			p.leave(c)
		}
	}
}

// frame returns that of a step which has no body, without its receipt.
func (p *Player) frame(st Step) *wire.Frame {
	f := wire.NewFrame(st.Frame.Command)
	for _, h := range st.Frame.Headers {
		switch name := h.Name.String(); name {
		case "receipt":
		case "destination":
			f.With(name, p.places.of(st))
		case session.IDHeader(st):
			f.With(name, p.ids.onWire(handleOf(st)))
		default:
			f.With(name, h.Value.String())
		}
	}
	return f
}

// opening returns the frame that makes a subscription or a transaction, behind the others of its kind that stay open.
func (p *Player) opening(st Step) (frames []*wire.Frame) {
	h := handleOf(st)
	wanted := h.id
	if session.AnyNeeds(p.settings, scenario.DistinctIDs) && session.IsPlainID(wanted) {
		wanted += fmt.Sprint("c", h.conn, "n", p.peers[h.conn].opened)
	}
	p.ids.open(h, wanted, p.places.of(st))
	for range st.Again {
		other := p.frame(st)
		for i := range other.Headers {
			if other.Headers[i].Name == h.header {
				other.Headers[i].Value = p.ids.take(h, p.ids.unused(h, "", stemOf(h, "more")))
			}
		}
		frames = append(frames, other)
	}
	return append(frames, p.frame(st))
}

func (p *Player) unsubscribe(st Step) {
	h, f := handleOf(st), p.frame(st)
	id := f.Get("id")
	if h.id == "" {
		id = p.Judge.SubscriptionTo(h.conn, f.Get("destination"))
	}
	if id == "" {
		return
	}
	if st.Doubtful && p.Judge.HasTwins(h.conn, id) {
		p.Collect(2 * p.moment()) // what a subscription that is left gets has to come before a refusal ends the connection
	}
	if st.Unordered {
		p.retire(h, id, p.ids.opened[h].destination)
	}
	p.ids.end(h, id)
	p.write(st, nil, f)
}

// message returns the next SEND of a step, and its key.
func (p *Player) message(st Step) (f *wire.Frame, key string) {
	text, size := session.Body(st)
	f, key = p.Judge.NewSend(p.places.of(st), text, size, session.IsEmpty(st))
	isText := codec.IsText(string(f.Body))
	f.Uncounted = session.Uncounted(st) && isText
	switch contentType := st.Frame.Get("content-type"); {
	case session.MediaType(st) != "" && string(f.Body) == text && !p.profileHas("content-type"):
		f.With("content-type", contentType)
	case !isText:
		f.With("content-type", "application/octet-stream")
	case contentType == session.MadeUpType:
		f.With("content-type", contentType)
	}
	for _, h := range session.UserHeaders(st) {
		name := session.LiteralOf(h.Name)
		if _, repeated := f.Lookup(name); !repeated && !p.profileHas(name) {
			f.With(name, h.Value.String())
		}
	}
	if st.Frame.Value(session.RepeatedHeader) != nil && p.Version != "1.0" {
		f.With(session.RepeatedHeader, "first").With(session.RepeatedHeader, "second")
	}
	if st.Frame.Value(session.TagHeader) != nil {
		f.With(session.TagHeader, p.s.Unique("tag"))
	}
	return p.inTransaction(st, f), key
}

// profileHas reports whether the profile gives every SEND that header, which a drawn one must not override.
func (p *Player) profileHas(name string) bool {
	_, has := p.s.WithProfile(wire.NewFrame("SEND")).Lookup(name)
	return has
}

func (p *Player) inTransaction(st Step, f *wire.Frame) *wire.Frame {
	if session.InTransaction(st) {
		f.With("transaction", p.ids.onWire(handleOf(st)))
	}
	return f
}

func (p *Player) settle(st Step) {
	c := session.Conn(st)
	if st.Frame.Settles == scenario.SettlesUnknown {
		never := wire.NewFrame("MESSAGE", "message-id", "never", "ack", "never", "subscription", "never")
		p.write(st, nil, p.inTransaction(st, p.peers[c].AckFrame(st.Frame.Command, never)))
		return
	}
	if st.Frame.Settles != "" {
		p.settleOne(st, p.Judge.Doubtful(c, st.Frame.Settles))
		return
	}
	for left := st.Again; left >= 0; left-- {
		one := st
		if one.Unordered = st.Unordered || left > 0; !p.acknowledge(one) {
			return
		}
	}
}

// acknowledge sends ACK or NACK of one of the deliveries that wait for it on the connection, and reports whether there was one.
func (p *Player) acknowledge(st Step) bool {
	var waiting []*oracle.Delivery
	found := func() bool {
		waiting = p.Judge.Waiting(session.Conn(st))
		return len(waiting) > 0
	}
	// A message that the model does not count on, as after a consumer has left, gets a moment.
	if !p.until(func() bool { return found() || p.Judge.Unmet() == nil }, time.Now().Add(p.s.Timing().Quiet)) || len(waiting) == 0 {
		p.until(found, time.Now().Add(p.moment()))
	}
	if len(waiting) == 0 {
		return false
	}
	h := waiting[st.Frame.Pick%len(waiting)]
	return !(st.Sends("NACK") && p.Judge.NackIsAmbiguous(h)) && p.settleOne(st, h)
}

func (p *Player) settleOne(st Step, h *oracle.Delivery) bool {
	c := session.Conn(st)
	if h == nil || !p.open(c) {
		return false
	}
	f := p.peers[c].AckFrame(st.Frame.Command, h.Frame())
	// A MESSAGE may lack what an ACK has to repeat, which the monitor judges.
	return f.Headers[0].Value != "" && p.write(st, h, p.inTransaction(st, f))
}

// write sends the frames of a step. Unless that is unordered, the last asks for a receipt, which is waited for. hand is the delivery that
// an ACK or NACK names. It reports whether there is a point in going on with the connection.
func (p *Player) write(st Step, hand *oracle.Delivery, frames ...*wire.Frame) bool {
	c, last := session.Conn(st), frames[len(frames)-1]
	if !p.open(c) {
		return false
	}
	if !st.Unordered {
		last.With("receipt", p.receiptFor(st))
	}
	for _, f := range frames {
		p.Judge.Sent(c, f, hand)
		p.Observer.Wrote(c, f, hand)
	}
	if p.emit(c, st.Packing, frames); p.peers[c].WriteTimedOut {
		p.stop(NotRead, "the target did not read a frame within %v", p.s.Timing().Reply)
	}
	switch id := last.Get("receipt"); {
	case st.Unordered:
	case st.Doubtful:
		// A broker that ignores the frame may ignore its receipt too. Nothing then tells what it has done.
		if !p.await(c, id, 2*p.s.Timing().Quiet) && p.open(c) {
			p.stop(NoReceipt, "a doubtful %s is neither confirmed nor refused", last.Command)
		}
	case session.InTransaction(st):
		// A target may answer for a transactional frame at COMMIT only.
		p.tardy = p.tardy || !p.await(c, id, p.s.Timing().Quiet) && p.open(c)
	default:
		p.demandReceipt(c, last)
	}
	return p.open(c)
}

func (p *Player) receiptFor(st Step) string {
	c, id := session.Conn(st), session.Receipt(st)
	if last := p.Judge.LastReceipt(c); st.Frame.Value("receipt").Has(scenario.NameAgain) && p.Judge.HasAnswered(c, last) {
		return last
	}
	for id == "" || p.Judge.HasAsked(c, id) {
		p.serial++
		id = fmt.Sprint("r", p.serial)
	}
	return id
}
