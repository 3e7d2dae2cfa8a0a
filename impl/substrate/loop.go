package substrate

import (
	"context"
	"time"

	"github.com/assay/assay/impl/substrate/engine"
	"github.com/assay/assay/impl/substrate/observe"
	"github.com/assay/assay/impl/substrate/wire"
)

const (
	// mailbox is how many calls and frames may be queued for the loop while it writes to the store.
	mailbox = 256
	// maxBatch is the most calls and frames that are batched into one transaction.
	maxBatch = 256
)

// A loop is the state owned by the goroutine that drives a peer's engine. Within borrows it while that goroutine is paused.
type loop struct {
	eng      *engine.Engine
	waiting  map[string]*Call // pending calls, by op id
	round    []*Call          // calls that the next transaction makes durable
	answers  []*answer        // answers that the next transaction writes
	turn     uint64           // accept order of the latest connection; see link.Conn.Turn
	stopping bool             // shutting down: start no more workers
	queues   map[string]bool  // objects whose inbox the host reads itself
	ours     map[string]bool  // objects that this side has just closed
	feeds    map[string]context.CancelFunc

	delivered map[string]string // by object, the id of the peer's delivered open, until the object ends
}

// An answer is a reply from the application that waits to be written.
type answer struct {
	delivery engine.Delivery
	err      error
	done     chan error // receives the result of the write; capacity 1
}

func (l *loop) init(eng *engine.Engine) {
	l.eng = eng
	l.waiting, l.queues, l.ours = map[string]*Call{}, map[string]bool{}, map[string]bool{}
	l.feeds = map[string]context.CancelFunc{}
	l.delivered = map[string]string{}
}

// post queues do to run on the loop. It fails if ctx ends or the loop stops before the queue has room.
func (p *Peer) post(ctx context.Context, do func(now time.Time)) error {
	select {
	case p.in <- do:
		return nil
	case <-p.stopped:
		return ErrClosed
	case <-ctx.Done():
		return context.Cause(ctx)
	}
}

// run is the peer's event loop: it batches the waiting calls and frames, writes them in one transaction, and performs the resulting
// effects. Its work blocks only on the store.
func (p *Peer) run() {
	defer close(p.stopped)
	p.perform()
	timer := time.NewTimer(0)
	defer timer.Stop()
	for {
		if due, ok := p.eng.Next(); ok {
			timer.Reset(time.Until(due))
		}
		select {
		case do := <-p.in:
			do(time.Now())
			p.gather(maxBatch - 1)
		case <-timer.C:
		case <-p.stop:
			p.gather(mailbox)
			p.commit(time.Now())
			p.abandon()
			return
		}
		now := time.Now()
		p.eng.Tick(now)
		p.commit(now)
	}
}

// gather runs functions that are already queued, stopping at the limit, most. It does not wait for more.
func (p *Peer) gather(most int) {
	for range most {
		select {
		case do := <-p.in:
			do(time.Now())
		default:
			return
		}
	}
}

// commit writes the current batch and performs its effects.
func (p *Peer) commit(now time.Time) {
	if err := p.eng.Commit(now, nil); err != nil {
		p.log(observe.Error, "a transaction failed", observe.Fields{Err: err})
	}
	p.perform()
}

// perform carries out the engine's released effects, and wakes the callers whose calls and answers were in the batch.
func (p *Peer) perform() {
	for _, x := range p.eng.Take() {
		switch x := x.(type) {
		case engine.Transmit:
			if c := p.carrierOf(x.Conn); c != nil {
				c.push(x.Bytes)
			}
		case engine.EndConn:
			if c := p.carrierOf(x.Conn); c != nil {
				c.end(x.Code)
			}
		case engine.Deliver:
			p.deliver(x.Delivery)
		case engine.Arrive:
			p.arrived(x.Obj)
		case engine.Settle:
			p.settle(&x)
		case engine.Refuse:
			p.refuse(&x)
		case engine.Event:
			p.handleEvent(x.Event)
		case engine.StoreOp:
			p.storeOp(&x)
		case engine.Resume:
			p.resumeFeed(&x)
		}
	}
	for i, c := range p.round {
		close(c.durable)
		p.round[i] = nil
	}
	for i, a := range p.answers {
		a.done <- a.err
		p.answers[i] = nil
	}
	p.round, p.answers = p.round[:0], p.answers[:0]
}

// settle passes the engine's result to the pending Call.
func (p *Peer) settle(s *engine.Settle) {
	c := p.waiting[s.Call.ID]
	if c == nil {
		return
	}
	delete(p.waiting, s.Call.ID)
	if s.OK() && s.Kind == wire.Accept {
		c.object = p.opened(s.Call.Obj, s.Call.ID)
	}
	c.settle(s)
}

// refuse marks the answer that could not be written.
func (p *Peer) refuse(x *engine.Refuse) {
	if x.Delivery.Kind == wire.Open {
		delete(p.queues, x.Delivery.Obj) // it was not accepted after all
	}
	for _, a := range p.answers {
		if a.err == nil && a.delivery.Obj == x.Delivery.Obj && a.delivery.N == x.Delivery.N && a.delivery.Feed == x.Delivery.Feed {
			a.err = &storeError{x.Err}
			return
		}
	}
}

// A storeError is a write failure that may be temporary.
type storeError struct{ err error }

func (e *storeError) Error() string { return "store_unavailable: " + e.err.Error() }
func (e *storeError) Unwrap() error { return e.err }

// handleEvent forwards an event to the handler. For a close event it first ends the Object.
func (p *Peer) handleEvent(e Event) {
	if e.Name == observe.EventClosed {
		ours, queue := p.ours[e.Obj], p.queues[e.Obj]
		delete(p.ours, e.Obj)
		delete(p.queues, e.Obj)
		p.finish(e.Obj, e.ID, e.Code)
		if p.delivered[e.Obj] == e.ID {
			delete(p.delivered, e.Obj)
		}
		// The peer's close reaches Handler.Closed in order, through deliver. Local closes, queue closes and errors are reported here.
		if ours || queue || e.Code != wire.Closed {
			p.lane(e.Obj, func() { p.tellClosed(e.Obj, e.Code) })
		}
	}
	p.emit(e)
}

// emit queues an event for Handler.Event, and drops it if the backlog is full.
func (p *Peer) emit(e Event) {
	if p.cfg.Handler.Event == nil || p.stopping {
		return
	}
	select {
	case p.events <- e:
	default:
		p.log(observe.Warn, "the event handler is too slow: dropping an event", observe.Fields{Obj: e.Obj, ID: e.ID, Code: e.Code})
	}
}

// eventBacklog is how many events may wait for their handler.
const eventBacklog = 1024

// dispatchEvents calls Handler.Event for each queued event until the peer is closed.
func (p *Peer) dispatchEvents() {
	for {
		select {
		case e := <-p.events:
			p.cfg.Handler.Event(e)
		case <-p.closing:
			return
		}
	}
}

// abandon fails all pending calls with ErrClosed.
func (p *Peer) abandon() {
	for _, c := range p.waiting {
		c.abandon()
	}
	clear(p.waiting)
}
