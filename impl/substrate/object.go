package substrate

import (
	"context"
	"sync"
	"time"

	"github.com/assay/assay/impl/substrate/engine"
	"github.com/assay/assay/impl/substrate/wire"
)

// The kinds of objects.
const (
	Session = wire.Session // carries messages, requests and responses
	Queue   = wire.Queue   // carries only messages
)

// An Object is a handle to an object shared with a peer; the object need not be open. It is safe for concurrent use, and the ops that
// one goroutine queues are delivered in order.
type Object struct {
	peer *Peer
	addr string

	openID string // id of the op that opened it; empty if no open is known. Guarded by peer.mu
	done   chan struct{}
	once   sync.Once
	err    error
}

// OpenOptions holds the options of an open.
type OpenOptions struct {
	// Cap is a capability token for the peer's authorization check, at most 4096 bytes. It is passed on without being inspected
	// (SUBSTRATE-AUTHZ-010).
	Cap []byte
}

// Open opens an object and waits until the peer has accepted it. If ctx ends first the open stays queued: the object may still become
// live, and [Object.Close] withdraws it.
func (p *Peer) Open(ctx context.Context, kind, addr string, o OpenOptions) (*Object, error) {
	c, err := p.EnqueueOpen(ctx, kind, addr, o)
	if err != nil {
		return nil, err
	}
	if err := c.Wait(ctx); err != nil {
		return nil, err
	}
	return c.object, nil
}

// EnqueueOpen queues an open and returns once it is durable. The call ends when the peer has accepted or rejected it.
func (p *Peer) EnqueueOpen(ctx context.Context, kind, addr string, o OpenOptions) (*Call, error) {
	return p.call(ctx, wire.Open, addr, func(now time.Time) (engine.Call, error) {
		return p.eng.Open(now, kind, addr, o.Cap)
	})
}

// Object returns a handle to the named object. If the object is not open, calls on it report that.
func (p *Peer) Object(addr string) *Object {
	p.mu.Lock()
	defer p.mu.Unlock()
	o := p.objects[addr]
	if o == nil {
		o = &Object{peer: p, addr: addr, done: make(chan struct{})}
		p.objects[addr] = o
	}
	return o
}

// opened returns the Object for an open. An Object from an earlier open of the same name is ended, if that has not happened yet.
func (p *Peer) opened(addr, openID string) *Object {
	p.mu.Lock()
	o := p.objects[addr]
	stale := o != nil && o.openID != "" && o.openID != openID
	if o == nil || stale {
		p.objects[addr] = &Object{peer: p, addr: addr, done: make(chan struct{})}
	}
	next := p.objects[addr]
	next.openID = openID
	p.mu.Unlock()
	if stale {
		o.end(wire.Closed)
	}
	return next
}

// of returns the Object for a delivered op. If the object was closed since the op arrived, it returns an ended Object, unless the name
// has been reused.
func (p *Peer) of(d *engine.Delivery) *Object {
	switch {
	case d.Kind == wire.Open:
		p.delivered[d.Obj] = d.ID
		return p.opened(d.Obj, d.ID)
	case d.Feed:
		return p.Object(d.Obj)
	}
	p.mu.Lock()
	o := p.objects[d.Obj]
	p.mu.Unlock()
	if d.Kind == wire.Close {
		// The peer may close an object before its open has been delivered to the handler.
		if id := p.delivered[d.Obj]; id != "" {
			delete(p.delivered, d.Obj)
			p.finish(d.Obj, id, wire.Closed)
		}
	}
	if o == nil {
		o = &Object{peer: p, addr: d.Obj, done: make(chan struct{})}
		o.end(wire.Closed)
	}
	return o
}

// finish ends and unregisters the Object created by the given open. Reopening the name creates a new Object.
func (p *Peer) finish(addr, openID, code string) {
	p.mu.Lock()
	o := p.objects[addr]
	if o == nil || o.openID != "" && o.openID != openID {
		p.mu.Unlock()
		return
	}
	delete(p.objects, addr)
	p.mu.Unlock()
	o.end(code)
}

func (o *Object) end(code string) {
	o.once.Do(func() {
		o.err = &Error{Verb: "use", Obj: o.addr, Code: code}
		close(o.done)
	})
}

// Address returns the object's name.
func (o *Object) Address() string { return o.addr }

// Peer returns the peer with which the object is shared.
func (o *Object) Peer() *Peer { return o.peer }

// Done returns a channel that is closed when the object ends: by a close from either side, or by an error code that applies to the
// whole object.
func (o *Object) Done() <-chan struct{} { return o.done }

// Err returns why the object has ended, and nil before Done is closed.
func (o *Object) Err() error {
	select {
	case <-o.done:
		return o.err
	default:
		return nil
	}
}

// Send queues a message and waits until the peer has committed it, which happens before its handler runs (SUBSTRATE-ACK-001). If ctx
// ends first the message stays queued. The body must not be changed.
func (o *Object) Send(ctx context.Context, body []byte) error {
	c, err := o.Enqueue(ctx, body)
	if err != nil {
		return err
	}
	return c.Wait(ctx)
}

// Enqueue queues a message and returns once it is durable.
func (o *Object) Enqueue(ctx context.Context, body []byte) (*Call, error) {
	return o.peer.call(ctx, wire.Send, o.addr, func(now time.Time) (engine.Call, error) {
		return o.peer.eng.Send(now, o.addr, body)
	})
}

// Req sends a request and waits for the response body, which is nil for a response without one and for an end. If ctx ends first, the
// request stays queued.
func (o *Object) Req(ctx context.Context, body []byte) ([]byte, error) {
	c, err := o.EnqueueReq(ctx, body)
	if err != nil {
		return nil, err
	}
	if err := c.Wait(ctx); err != nil {
		return nil, err
	}
	return c.Body(), nil
}

// EnqueueReq queues a request and returns once it is durable. The call ends when the response has arrived; see [Call.Body].
func (o *Object) EnqueueReq(ctx context.Context, body []byte) (*Call, error) {
	return o.peer.call(ctx, wire.Req, o.addr, func(now time.Time) (engine.Call, error) {
		return o.peer.eng.Req(now, o.addr, body)
	})
}

// Close closes the object locally at once, and waits until the peer has committed the close. Ops queued earlier are still sent.
func (o *Object) Close(ctx context.Context) error {
	c, err := o.EnqueueClose(ctx)
	if err != nil {
		return err
	}
	return c.Wait(ctx)
}

// EnqueueClose closes the object locally and returns once that is durable. The call ends when the peer has committed it.
func (o *Object) EnqueueClose(ctx context.Context) (*Call, error) {
	return o.peer.call(ctx, wire.Close, o.addr, func(now time.Time) (engine.Call, error) {
		return o.peer.eng.Close(now, o.addr)
	})
}
