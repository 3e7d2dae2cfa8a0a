package substrate

import (
	"context"
	"errors"
	"sync"
	"time"

	"github.com/assay/assay/impl/substrate/engine"
	"github.com/assay/assay/impl/substrate/observe"
	"github.com/assay/assay/impl/substrate/wire"
)

// lanes are per-object queues of application callbacks. Each queue runs serially, in a goroutine that exits when it is empty. The engine
// delivers one op per object at a time, so the queues stay short.
type lanes struct {
	mu  sync.Mutex
	all map[string][]func() // waiting callbacks by object; an object has an entry while its goroutine runs
}

// lane queues a callback behind the object's earlier callbacks. It is called by the loop.
func (p *Peer) lane(obj string, do func()) {
	if p.stopping {
		return
	}
	l := &p.lanes
	l.mu.Lock()
	defer l.mu.Unlock()
	waiting, busy := l.all[obj]
	if busy {
		l.all[obj] = append(waiting, do)
		return
	}
	if l.all == nil {
		l.all = map[string][]func(){}
	}
	l.all[obj] = nil
	p.workers.Go(func() {
		for do != nil {
			do()
			do = l.next(obj, p.isClosing())
		}
	})
}

// next returns the object's next callback, or nil if its goroutine should exit. Ops skipped during shutdown remain in the store.
func (l *lanes) next(obj string, closing bool) func() {
	l.mu.Lock()
	defer l.mu.Unlock()
	waiting := l.all[obj]
	if len(waiting) == 0 || closing {
		delete(l.all, obj)
		return nil
	}
	l.all[obj] = waiting[1:]
	return waiting[0]
}

// deliver hands an op to its handler. It is called by the loop.
func (p *Peer) deliver(d engine.Delivery) {
	obj := p.of(&d)
	h := &p.cfg.Handler
	p.lane(d.Obj, func() {
		switch {
		case d.Kind == wire.Close:
			p.tellClosed(d.Obj, wire.Closed)
			p.handled(d)
		case d.Kind == wire.Open && h.Open == nil:
			p.refuseOp(d, wire.Unsupported, "")
		case d.Kind == wire.Open:
			h.Open(p.handlerCtx, &Opening{Peer: p, Object: obj, ID: d.ID, Redelivered: d.Redelivered, delivery: d, Kind: d.ObjKind, Cap: d.Cap})
			p.handled(d)
		case d.Kind == wire.Req:
			p.request(&Request{Peer: p, Object: obj, ID: d.ID, Redelivered: d.Redelivered, delivery: d, Body: d.Body})
		default:
			p.message(&Message{Peer: p, Object: obj, ID: d.ID, Redelivered: d.Redelivered, delivery: d, Body: d.Body, Kind: d.Kind, Seq: d.Seq, Feed: d.Feed})
		}
	})
}

func (p *Peer) tellClosed(obj, code string) {
	if p.cfg.Handler.Closed != nil {
		p.cfg.Handler.Closed(p, obj, code)
	}
}

// message runs the Send handler and records the outcome.
func (p *Peer) message(m *Message) {
	var err error = &Failure{Code: wire.Unsupported}
	if p.cfg.Handler.Send != nil {
		_, err = p.callWithRetry(m.delivery, func() ([]byte, error) { return nil, p.cfg.Handler.Send(p.handlerCtx, m) })
	}
	switch {
	case err == nil:
		p.handled(m.delivery)
	case p.handlerCtx.Err() != nil:
		// The peer is closing. The op stays unhandled and is redelivered after a restart (SUBSTRATE-DEDUPE-008).
	case m.Feed:
		p.log(observe.Warn, "the handler failed on a feed event", observe.Fields{Obj: m.delivery.Obj, ID: m.ID, Err: err})
		p.handled(m.delivery)
	default:
		p.fail(m.delivery, err)
	}
}

// request runs the Req handler and sends its answer.
func (p *Peer) request(r *Request) {
	var body []byte
	var err error = &Failure{Code: wire.Unsupported}
	if p.cfg.Handler.Req != nil {
		body, err = p.callWithRetry(r.delivery, func() ([]byte, error) { return p.cfg.Handler.Req(p.handlerCtx, r) })
	}
	d := r.delivery
	switch {
	case err == nil:
		p.conclude(d, func(now time.Time) error { return p.eng.Respond(now, d, body) })
	case errors.Is(err, ErrEnd):
		p.conclude(d, func(now time.Time) error { return p.eng.End(now, d) })
	case p.handlerCtx.Err() != nil:
	default:
		p.fail(d, err)
	}
}

// callWithRetry calls a handler, and repeats the call after a pause for as long as it returns ErrRetry.
func (p *Peer) callWithRetry(d engine.Delivery, do func() ([]byte, error)) ([]byte, error) {
	for {
		body, err := do()
		if !errors.Is(err, ErrRetry) || p.handlerCtx.Err() != nil {
			return body, err
		}
		p.log(observe.Warn, "the handler returned ErrRetry: retrying the op", observe.Fields{Obj: d.Obj, ObjKind: d.ObjKind, Verb: d.Kind, ID: d.ID, Err: err})
		if !p.pause(retryDelay) {
			return nil, err
		}
	}
}

// retryDelay is the delay before a retry.
const retryDelay = time.Second

// pause waits, and reports false if the peer is closed meanwhile.
func (p *Peer) pause(d time.Duration) bool {
	timer := time.NewTimer(d)
	defer timer.Stop()
	select {
	case <-timer.C:
		return !p.isClosing()
	case <-p.closing:
		return false
	}
}

// fail answers an op with the error of its handler.
func (p *Peer) fail(d engine.Delivery, err error) {
	code, msg := failure(err)
	p.log(observe.Info, "the handler returned an error for an op", observe.Fields{Obj: d.Obj, ObjKind: d.ObjKind, Verb: d.Kind, ID: d.ID, Code: code, Err: err})
	p.refuseOp(d, code, msg)
}

func (p *Peer) refuseOp(d engine.Delivery, code, msg string) {
	p.conclude(d, func(now time.Time) error { return p.eng.Fail(now, d, code, msg) })
}

// conclude answers an op. If the engine refuses the answer, for example because the object has ended or the op was already answered, the
// op is just marked handled.
func (p *Peer) conclude(d engine.Delivery, do func(now time.Time) error) {
	err := p.untilWritten(d, do)
	var refused *engine.Error
	if errors.As(err, &refused) && (refused.Code == wire.PayloadTooLarge || refused.Code == wire.BadFrame) {
		p.log(observe.Warn, "the handler's answer is invalid or too large: sending an err instead", observe.Fields{Obj: d.Obj, ID: d.ID, Err: err})
		err = p.untilWritten(d, func(now time.Time) error { return p.eng.Fail(now, d, refused.Code, "") })
	}
	if errors.As(err, &refused) {
		p.handled(d)
	}
}

// handled marks an op as handled. It has no effect if an answer to the op has already done so.
func (p *Peer) handled(d engine.Delivery) {
	_ = p.untilWritten(d, func(now time.Time) error { return p.eng.Handled(now, d) })
}

// untilWritten calls reply, and retries while the store fails. It gives up when the peer is closed; the op is then redelivered after a
// restart.
func (p *Peer) untilWritten(d engine.Delivery, do func(now time.Time) error) error {
	for {
		err := p.reply(context.Background(), d, do)
		var unwritten *storeError
		if !errors.As(err, &unwritten) {
			return err
		}
		if !p.pause(retryDelay) {
			return err
		}
	}
}

// reply runs do on the loop to answer an op, and returns when the answer is written.
func (p *Peer) reply(ctx context.Context, d engine.Delivery, do func(now time.Time) error) error {
	a := &answer{delivery: d, done: make(chan error, 1)}
	err := p.post(ctx, func(now time.Time) {
		if err := do(now); err != nil {
			a.done <- err
			return
		}
		p.answers = append(p.answers, a)
	})
	if err != nil {
		return err
	}
	select {
	case err := <-a.done:
		return err
	case <-p.stopped:
		select {
		case err := <-a.done:
			return err
		default:
			return ErrClosed
		}
	}
}

// answerOpen accepts or rejects an open from the peer.
func (p *Peer) answerOpen(ctx context.Context, o *Opening, verb string, do func(*engine.Engine, time.Time, engine.Delivery) error) error {
	d := o.delivery
	err := p.reply(ctx, d, func(now time.Time) error { return do(p.eng, now, d) })
	if err != nil {
		return failed(verb, d.Obj, err)
	}
	return nil
}
