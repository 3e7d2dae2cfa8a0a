package adapter

import (
	"bytes"
	"context"
	"io"
	"reflect"
)

// An Opener makes the handler of one connection. When the connection is over, ctx ends and then stop is called.
type Opener func(ctx context.Context) (handler Handler, stop func())

// Adapter returns the adapter that serves a handler of o.
func (o Opener) Adapter() Adapter {
	return func(ctx context.Context, r io.Reader, w io.Writer) error {
		ctx, cancel := context.WithCancel(ctx)
		handler, stop := o(ctx)
		defer stop()
		defer cancel()
		return Serve(ctx, r, w, handler)
	}
}

// Direct is [Local] for a fuzzer, which would spend most of its time on JSON. A request or a reply is encoded only if the two sides have
// different Go types for it, so neither side may change one that it has passed. Only the context of a call bounds it, and Config.Record
// gets lines only when that ends a call: they show what hangs.
func Direct(open Opener, cfg Config) *Conn {
	d := &direct{requests: make(chan Request, 1), outcomes: make(chan outcome, 1)}
	c := newConn(cfg)
	c.direct, c.hangUp = d, func() { close(d.requests) }
	c.after = start(func(ctx context.Context) {
		ctx, cancel := context.WithCancel(ctx)
		handler, stop := open(ctx)
		defer stop()
		defer cancel()
		// The handler has a goroutine of its own, so that a call can give up on it.
		for request := range d.requests {
			d.outcomes <- guarded(ctx, handler, &request)
		}
	})
	return c
}

// keptCalls is how many of its latest calls a direct connection can show.
const keptCalls = 200

type direct struct {
	requests chan Request
	outcomes chan outcome
	answered []answeredCall
}

type answeredCall struct {
	request Request
	outcome outcome
}

// line returns the reply as [Serve] writes it, without the line feed.
func (a answeredCall) line() []byte {
	return bytes.TrimSuffix(replyLine(a.request.N, a.request.Op, a.outcome), []byte("\n"))
}

func (c *Conn) callDirectly(ctx context.Context, op string, request, reply any) error {
	c.n++
	d, call := c.direct, answeredCall{request: Request{N: c.n, Op: op, value: request}}
	d.requests <- call.request // there is room, since the last one was answered
	select {
	case call.outcome = <-d.outcomes:
	case <-ctx.Done():
		for _, earlier := range d.answered {
			c.cfg.Record('>', earlier.request.JSON())
			c.cfg.Record('<', earlier.line())
		}
		c.cfg.Record('>', call.request.JSON())
		return c.end(context.Cause(ctx))
	}
	d.answered = append(d.answered[max(0, len(d.answered)+1-keptCalls):], call)

	if call.outcome.err == nil && (reply == nil || assign(reply, call.outcome.value)) {
		return nil
	}
	r, err := c.answer(op, incoming{line: call.line()}, true)
	if err != nil {
		return c.end(err)
	}
	return c.decode(op, r, reply)
}

// assign stores value where pointer points, if it has that type.
func assign(pointer, value any) bool {
	to := reflect.ValueOf(pointer)
	if to.Kind() != reflect.Pointer || to.Type().Elem() != reflect.TypeOf(value) {
		return false
	}
	to.Elem().Set(reflect.ValueOf(value))
	return true
}
