package substrate

import (
	"context"
	"errors"
	"time"

	"github.com/assay/assay/impl/substrate/engine"
	"github.com/assay/assay/impl/substrate/wire"
)

// A Call is a queued outgoing operation (op). Waiting for it is optional.
type Call struct {
	verb, obj string
	id        string
	durable   chan struct{} // closed when the op has been written, or the write has failed
	done      chan struct{} // closed when the call has succeeded or failed
	result    engine.Settle
	err       error
	object    *Object // the opened object, if the call is an open that the peer accepted
}

func newCall(verb, obj string) *Call {
	return &Call{verb: verb, obj: obj, durable: make(chan struct{}), done: make(chan struct{})}
}

// ID returns the id of the op, which never changes (SUBSTRATE-OUTBOX-003).
func (c *Call) ID() string { return c.id }

// Done returns a channel that is closed when the outcome is known: for a send or close, when the remote peer has committed it; for an
// open or req, when the response has arrived.
func (c *Call) Done() <-chan struct{} { return c.done }

// Err returns an [*Error] if the call failed. It returns nil on success and before Done is closed.
func (c *Call) Err() error {
	select {
	case <-c.done:
		return c.err
	default:
		return nil
	}
}

// Body returns the response to a req once Done is closed. It is nil for a response without a body, for an end, and for other kinds of
// call.
func (c *Call) Body() []byte {
	select {
	case <-c.done:
		return c.result.Body
	default:
		return nil
	}
}

// Wait waits for Done and returns Err. If ctx ends first the op stays queued, and the error says that the outcome is not known.
func (c *Call) Wait(ctx context.Context) error {
	select {
	case <-c.done:
		return c.err
	case <-ctx.Done():
		return &Error{Verb: c.verb, Obj: c.obj, ID: c.id, Unknown: true, Err: context.Cause(ctx)}
	}
}

// settle completes the call with the engine's result.
func (c *Call) settle(s *engine.Settle) {
	c.result = *s
	switch {
	case s.Err != nil:
		c.err = failed(c.verb, c.obj, s.Err)
	case s.Code != "":
		c.err = &Error{
			Verb: c.verb, Obj: c.obj, ID: c.id, Code: s.Code, Msg: s.Msg, Remote: true, Retryable: s.Retryable, Unknown: s.Unknown,
		}
	}
	close(c.done)
}

// abandon fails a call that is still pending when the peer shuts down.
func (c *Call) abandon() {
	c.err = &Error{Verb: c.verb, Obj: c.obj, ID: c.id, Unknown: true, Err: ErrClosed}
	close(c.done)
}

// registerCall records a call that the engine has accepted, until its result arrives. It runs on the peer's loop goroutine.
func (p *Peer) registerCall(c *Call, made engine.Call) {
	c.id = made.ID
	p.waiting[made.ID] = c
	p.round = append(p.round, c)
	if made.Kind == wire.Close {
		p.ours[made.Obj] = true
	}
}

// call runs do on the loop to queue an op, and returns once the op is durable.
func (p *Peer) call(ctx context.Context, verb, obj string, do func(now time.Time) (engine.Call, error)) (*Call, error) {
	c := newCall(verb, obj)
	if p.isClosing() {
		return nil, &Error{Verb: verb, Obj: obj, Err: ErrClosed}
	}
	err := p.post(ctx, func(now time.Time) {
		made, err := do(now)
		if err != nil {
			c.err = failed(verb, obj, err)
			close(c.done)
			close(c.durable) // last, because the goroutine waiting on durable then reads the outcome
			return
		}
		p.registerCall(c, made)
	})
	if err != nil {
		return nil, &Error{Verb: verb, Obj: obj, Err: err}
	}
	select {
	case <-c.durable:
	case <-p.stopped:
		// The loop may have written the op just before it stopped.
		select {
		case <-c.durable:
		default:
			return nil, &Error{Verb: verb, Obj: obj, Err: ErrClosed}
		}
	case <-ctx.Done():
		return nil, &Error{Verb: verb, Obj: obj, Unknown: true, Err: context.Cause(ctx)}
	}
	// An op that the engine refused, or that could not be written, has already failed and was never queued.
	var refused *Error
	if errors.As(c.Err(), &refused) && !refused.Remote && !refused.Unknown {
		return nil, refused
	}
	return c, nil
}

func (p *Peer) isClosing() bool {
	select {
	case <-p.closing:
		return true
	default:
		return false
	}
}
