package engine

import (
	"slices"

	"github.com/assay/assay/impl/substrate/store"
	"github.com/assay/assay/impl/substrate/wire"
)

// An inbox holds an object's received ops until the application has handled them.
type inbox struct {
	queue  []*item  // committed but not yet handled, in commit order
	handed bool     // queue[0] has been delivered to the application
	asked  []string // ids of the reqs that were delivered and have no answer yet
	kept   int      // upper bound on the rows waiting for the host to take them from the store
}

// An item is a received op that the application has not finished handling. It is immutable.
type item struct {
	store.Inbound
	redelivered, feed bool
}

// hand puts an op into the inbox of its object (SUBSTRATE-DEDUPE-007).
func (e *Engine) hand(o *object, f *wire.Frame, fed bool) {
	x := &item{Inbound: inboundOf(f), feed: fed}
	x.Incarnation = e.incarnation(o)
	s := e.touch(o)
	if fed {
		x.N = next(&e.feedN)
	} else if kept := s.rec != nil && s.rec.Queued; kept && f.Kind == wire.Close {
		// A queue's inbox holds only messages for the host. The close shows in the object's record and as an event.
		return
	} else {
		x.N = next(&e.lastN)
		e.batch.Inbound = append(e.batch.Inbound, x.Inbound)
		e.batch.Durable = true
		if kept {
			s.in.kept++
			e.emit(Arrive{Obj: o.name, N: x.N})
			return
		}
	}
	s.in.queue = append(s.in.queue, x)
	e.deliverNext(o)
}

// inboundOf converts a frame to an inbox row.
func inboundOf(f *wire.Frame) store.Inbound {
	return store.Inbound{
		Obj: f.Obj, ObjKind: f.ObjKind, Class: classOf(f.Kind), Kind: f.Kind, ID: f.ID, Seq: f.Seq,
		Code: f.Code, Msg: f.Msg, Cap: f.Cap, Body: f.Body,
	}
}

// deliverNext delivers the next op, unless the application is still handling the previous one (SUBSTRATE-SEQ-003).
func (e *Engine) deliverNext(o *object) {
	s := e.touch(o)
	if s.in.handed || len(s.in.queue) == 0 {
		return
	}
	s.in.handed = true
	x := s.in.queue[0]
	if r := e.record(o); x.Kind == wire.Req && (x.feed || alive(r) && r.Incarnation == x.Incarnation) {
		s.in.asked = append(slices.Clone(s.in.asked), x.ID)
	}
	e.emit(Deliver{x.delivery()})
}

func (x *item) delivery() Delivery {
	return Delivery{
		N: x.N, Obj: x.Obj, ObjKind: x.ObjKind, Kind: x.Kind, ID: x.ID, Seq: x.Seq, Cap: x.Cap, Code: x.Code, Msg: x.Msg, Body: x.Body,
		Redelivered: x.redelivered, Feed: x.feed,
	}
}

// holds reports whether d is the op that the application is currently handling.
func (o *object) holds(d *Delivery) bool {
	return o.in.handed && o.in.queue[0].N == d.N && o.in.queue[0].feed == d.Feed
}

// done removes the handled op from the inbox and delivers the next. The removal need not be synced: if a crash loses it, the op is
// redelivered as though its handler had not finished (SUBSTRATE-DEDUPE-008).
func (e *Engine) done(o *object) {
	s := e.touch(o)
	x := s.in.queue[0]
	if !x.feed {
		e.batch.DropInbound = append(e.batch.DropInbound, x.N)
	} else {
		s.feed.handled = x.Seq
	}
	s.in.handed = false
	s.in.queue = s.in.queue[1:]
	if len(s.in.queue) == 0 {
		s.in.queue = nil
	}
	e.deliverNext(o)
}
