package substrate

import (
	"context"
	"time"

	"github.com/assay/assay/impl/substrate/engine"
	"github.com/assay/assay/impl/substrate/observe"
	"github.com/assay/assay/impl/substrate/store"
)

// A Handler receives the operations of remote peers. Its functions run on separate goroutines: one at a time and in queue order for one
// object of one peer, and concurrently for different objects. Their context ends when the peer is closed or released.
//
// When a function returns, the op is recorded as handled. If the process ends before that, or the function returns an error after its
// context has ended, the op is delivered again with Redelivered set (SUBSTRATE-DEDUPE-008). For an op to take effect exactly once even
// then, write its effects and mark it handled in one transaction; see [Peer.Within].
type Handler struct {
	// Open is called when the peer opens an object. A method of Opening must be called to accept or reject it, either during the call
	// or later. If Open is nil, the object is rejected with unsupported.
	Open func(ctx context.Context, o *Opening)
	// Send handles a message. A returned error is sent to the peer; see [Failure]. If Send is nil, the peer gets the error code unsupported.
	Send func(ctx context.Context, m *Message) error
	// Req handles a request and returns the response: a body, which may be nil; [ErrEnd]; or an error, see [Failure]. If Req is nil,
	// the response is unsupported.
	Req func(ctx context.Context, r *Request) ([]byte, error)
	// Closed is called when an object ends: by the peer's close, after all earlier ops were delivered; by a local close; or by an error
	// code that applies to the whole object.
	Closed func(p *Peer, obj, code string)
	// Event receives events in order. If the function is too slow, some events are dropped.
	Event func(e Event)
}

// An Event is a notification that the application may act on: an event of package observe or of this package.
type Event = observe.Event

// Events of this package.
const (
	EventReady = "link/ready" // a connection is ready; fields: peer, conn
	EventEnded = "link/ended" // a connection has ended; fields: peer, conn, the close code if there was one, err
)

// An Opening is an object that the peer wants to open.
type Opening struct {
	Peer        *Peer
	Object      *Object
	ID          string // unique among the peer's ops
	Redelivered bool   // the op was stored before a restart, so a handler may have seen it already
	delivery    engine.Delivery

	Kind string // session or queue
	Cap  []byte // the peer's capability token, for authorization; nil if none (SUBSTRATE-AUTHZ-010)
}

// A Message is a send op received from the peer.
type Message struct {
	Peer        *Peer
	Object      *Object
	ID          string // unique among the peer's ops
	Redelivered bool   // the op was stored before a restart, so a handler may have seen it already
	delivery    engine.Delivery

	Body []byte // nil if absent; empty but not nil if it has zero bytes (SUBSTRATE-WIRE-004)
	// Kind is send, or another kind of op from an edge's feed.
	Kind string
	Seq  uint64 // sequence number in the object or, for a feed, in its stream
	Feed bool   // the message came from a feed
}

// A Request is a req op received from the peer.
type Request struct {
	Peer        *Peer
	Object      *Object
	ID          string // unique among the peer's ops
	Redelivered bool   // the op was stored before a restart, so a handler may have seen it already
	delivery    engine.Delivery

	Body []byte // nil if absent
}

// An Item is a message in the inbox of a queue.
type Item struct {
	N    uint64 // position in the commit order of all ops from this peer
	ID   string
	Seq  uint64
	Body []byte // nil if absent
}

func itemOf(r store.Inbound) Item { return Item{N: r.N, ID: r.ID, Seq: r.Seq, Body: r.Body} }

// Accept accepts the object and returns once that is stored. If the write fails, the opening remains unanswered.
func (o *Opening) Accept(ctx context.Context) error {
	return o.Peer.answerOpen(ctx, o, "accept", (*engine.Engine).Accept)
}

// AcceptQueue accepts a queue whose messages stay in the store until they are taken from [Peer.Inbox] (SUBSTRATE-OBJ-008). Handler.Send is
// not called for them.
func (o *Opening) AcceptQueue(ctx context.Context) error {
	return o.Peer.answerOpen(ctx, o, "accept", func(e *engine.Engine, now time.Time, d engine.Delivery) error {
		err := e.AcceptQueue(now, d)
		if err == nil {
			o.Peer.queues[d.Obj] = true
		}
		return err
	})
}

// Reject rejects the object with a code and a human-readable message.
func (o *Opening) Reject(ctx context.Context, code, msg string) error {
	err := o.Peer.answerOpen(ctx, o, "reject", func(e *engine.Engine, now time.Time, d engine.Delivery) error {
		return e.Reject(now, d, code, msg)
	})
	if err == nil {
		o.Peer.finish(o.Object.addr, o.ID, code)
	}
	return err
}
