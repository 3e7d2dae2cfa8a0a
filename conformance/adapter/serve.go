package adapter

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"runtime/debug"
	"time"
)

// maxRequest bounds a request line that Serve accepts, in octets.
const maxRequest = 64 << 20

// A Request is one operation sent to an adapter.
type Request struct {
	N  int64
	Op string

	raw   []byte // nil if it has come through [Direct]
	value any    // what the caller of such a connection has passed
}

// Decode decodes the request into v, a pointer to a struct with the operation's fields. An unknown field gives an
// *UnsupportedError, so that no part of a request is silently ignored.
func (r *Request) Decode(v any) error {
	rest, err := r.fields()
	if err != nil {
		return err
	}
	dec := json.NewDecoder(bytes.NewReader(rest))
	dec.DisallowUnknownFields()
	refusal := dec.Decode(v)
	if refusal == nil {
		return nil
	}
	if err := json.Unmarshal(rest, v); err != nil {
		return fmt.Errorf("request %q: %w", r.Op, err)
	}
	// What only the strict decoder refuses is a member that v does not have.
	return &UnsupportedError{Op: r.Op, Reason: refusal.Error()}
}

// fields returns the request object without n and op.
func (r *Request) fields() ([]byte, error) {
	// Assay writes these two first, which spares two passes over every request of a fuzzer.
	if rest, ok := bytes.CutPrefix(r.JSON(), fmt.Appendf(nil, `{"n":%d,"op":%q,`, r.N, r.Op)); ok {
		return append([]byte("{"), rest...), nil
	}
	var members map[string]json.RawMessage
	if err := json.Unmarshal(r.JSON(), &members); err != nil {
		return nil, err
	}
	delete(members, "n")
	delete(members, "op")
	return json.Marshal(members)
}

// Op decodes a request into a Q, as [Request.Decode] does, and calls f with it.
func Op[Q any](r *Request, f func(Q) (any, error)) (any, error) {
	if q, ok := r.value.(Q); ok {
		return f(q)
	}
	var q Q
	if err := r.Decode(&q); err != nil {
		return nil, err
	}
	return f(q)
}

// JSON returns the whole request object as received. The caller must not modify it.
func (r *Request) JSON() []byte {
	if r.raw != nil {
		return r.raw
	}
	line, _ := requestLine(r.N, r.Op, r.value) // Decode refuses the empty line of a value that cannot be encoded
	return bytes.TrimSuffix(line, []byte("\n"))
}

// A Handler carries out one request and returns the reply's ok field: a value that encodes as a JSON object, or nil for
// an empty one. Return a *TargetError for an error raised by the target and an *UnsupportedError for an operation that
// the adapter lacks. Any other error means that the adapter itself failed.
type Handler func(ctx context.Context, request *Request) (any, error)

// Serve is the main loop of a Go adapter. It reads requests from r, passes them to the handler one at a time, and
// writes each reply to w, until r ends, w fails or ctx is done. A panic in the handler is reported as an adapter
// failure. ctx does not interrupt a read: close r for that.
func Serve(ctx context.Context, r io.Reader, w io.Writer, handler Handler) error {
	in := bufio.NewReaderSize(r, readBuffer)
	for ctx.Err() == nil {
		line, err := readLine(in, maxRequest)
		switch {
		case errors.Is(err, io.EOF), errors.Is(err, io.ErrClosedPipe):
			return nil
		case err != nil:
			return fmt.Errorf("adapter: read a request: %w", err)
		}
		var request Request
		if err := json.Unmarshal(line, &request); err != nil {
			return fmt.Errorf("adapter: request is not a JSON object with n and op: %s: %w", quote(line), err)
		}
		request.raw = line
		if _, err := w.Write(replyLine(request.N, request.Op, guarded(ctx, handler, &request))); err != nil {
			if errors.Is(err, io.ErrClosedPipe) {
				return nil
			}
			return fmt.Errorf("adapter: write a reply: %w", err)
		}
	}
	return context.Cause(ctx)
}

// replyLine makes the line that answers a request.
func replyLine(n int64, op string, out outcome) []byte {
	err := out.err
	if err == nil {
		var ok []byte
		if ok, err = encodeOK(out.value); err == nil {
			return fmt.Appendf(nil, "{\"n\":%d,\"ok\":%s}\n", n, ok)
		}
	}
	bad := map[string]any{}
	target, isTarget := errors.AsType[*TargetError](err)
	unsupported, isUnsupported := errors.AsType[*UnsupportedError](err)
	switch {
	case isTarget:
		for k, v := range target.Members {
			bad[k] = v
		}
		bad["name"], bad["message"] = target.Name, target.Message
		if target.Limit != nil {
			bad["limit"] = *target.Limit
		}
	case isUnsupported:
		bad["name"], bad["message"] = nameUnsupported, unsupported.Reason
	default:
		bad["name"], bad["message"] = nameAdapter, fmt.Sprintf("%s: %v", op, err)
	}
	text, err := json.Marshal(bad)
	if err != nil { // a member that is no JSON
		text, _ = json.Marshal(map[string]string{"name": nameAdapter, "message": fmt.Sprintf("%s: error members: %v", op, err)})
	}
	return fmt.Appendf(nil, "{\"n\":%d,\"error\":%s}\n", n, text)
}

// An outcome is what a handler has returned.
type outcome struct {
	value any
	err   error
}

func guarded(ctx context.Context, handler Handler, request *Request) (out outcome) {
	defer func() {
		if v := recover(); v != nil {
			out.err = fmt.Errorf("panic: %v\n%s", v, debug.Stack())
		}
	}()
	out.value, out.err = handler(ctx, request)
	return out
}

func encodeOK(value any) ([]byte, error) {
	if value == nil {
		return []byte("{}"), nil
	}
	var buf bytes.Buffer
	enc := json.NewEncoder(&buf)
	enc.SetEscapeHTML(false)
	if err := enc.Encode(value); err != nil {
		return nil, err
	}
	ok := bytes.TrimSpace(buf.Bytes())
	if !isObject(ok) {
		return nil, fmt.Errorf("reply is no object: %s", quote(ok))
	}
	return ok, nil
}

// An Adapter is a complete Go adapter: a function that serves requests until r ends, such as a closure that calls
// [Serve].
type Adapter func(ctx context.Context, r io.Reader, w io.Writer) error

// Local runs an adapter in this process, over pipes, so that it uses the same code path as an external one. Close
// closes its input, cancels its context and waits for it. An adapter that does not return within Config.Grace is
// abandoned and reported as a fault.
func Local(run Adapter, cfg Config) *Conn {
	requests, toAdapter := io.Pipe()
	fromAdapter, replies := io.Pipe()
	c := New(fromAdapter, toAdapter, cfg)
	c.after = start(func(ctx context.Context) {
		err := run(ctx, requests, replies)
		_ = replies.CloseWithError(errOr(err, io.EOF))
		_ = requests.CloseWithError(io.ErrClosedPipe)
	})
	return c
}

// start runs an adapter on a goroutine, and returns the function that cancels its context and waits for it.
func start(run func(context.Context)) (end func(grace time.Duration) error) {
	ctx, stop := context.WithCancel(context.Background())
	done := make(chan struct{})
	go func() {
		defer close(done)
		run(ctx)
	}()
	return func(grace time.Duration) error {
		stop()
		timer := time.NewTimer(grace)
		defer timer.Stop()
		select {
		case <-done:
			return nil
		case <-timer.C:
			return &FaultError{Kind: Ended, Text: fmt.Sprintf("the adapter did not come back within %v of the end of its input", grace)}
		}
	}
}

func errOr(err, otherwise error) error {
	if err != nil {
		return err
	}
	return otherwise
}
