package substrate

import (
	"errors"
	"fmt"

	"github.com/assay/assay/impl/substrate/engine"
	"github.com/assay/assay/impl/substrate/wire"
)

// ErrClosed is the error of calls on a peer that has been closed or released. Ops already queued in a durable store are sent by the
// next Peer that uses the store.
var ErrClosed = errors.New("the peer is closed")

// ErrEnd is returned by a request handler to respond with an end, which has no body (SUBSTRATE-VERB-003).
var ErrEnd = errors.New("end of answer")

// ErrRetry is returned, possibly wrapped, by a handler after a temporary failure. The handler is called again with the same op after a
// second, and later ops wait.
var ErrRetry = errors.New("temporary failure, retry")

// An Error describes a failed call.
type Error struct {
	Verb string // open, send, req, close, accept, reject, follow or take
	Obj  string // empty if the address is invalid (SUBSTRATE-ADDR-003)
	ID   string // the op's id; empty if there is none
	// Code is the reason: a code of package wire or engine, or one that the peer chose. If it is empty, see Err.
	Code, Msg string
	// Remote reports that the call failed because of the peer's response, or the lack of one. If it is false, nothing was queued.
	Remote    bool
	Retryable bool // a retry may succeed (SUBSTRATE-FINALITY-007)
	// Unknown reports that the op may still take effect, or may already have: it is still queued, or was sent.
	Unknown bool
	Err     error
}

// Error returns a one line description.
func (e *Error) Error() string {
	text := "substrate " + e.Verb
	if e.Obj != "" {
		text += " on " + e.Obj
	}
	if e.Code != "" {
		text += ": " + e.Code
	}
	if e.Msg != "" {
		text += fmt.Sprintf(" (%s)", e.Msg)
	}
	if e.Err != nil {
		text += ": " + e.Err.Error()
	}
	if e.Unknown {
		text += "; the outcome is not known"
	}
	return text
}

// Unwrap returns the underlying error.
func (e *Error) Unwrap() error { return e.Err }

// failed returns the Error for a call that failed before it was queued.
func failed(verb, obj string, err error) *Error {
	e := &Error{Verb: verb, Obj: obj, Err: err}
	var refused *engine.Error
	switch {
	case errors.As(err, &refused):
		e.Obj, e.Code, e.Err = refused.Obj, refused.Code, nil
		if refused.Limit != 0 {
			e.Msg = fmt.Sprintf("limit %d, found %d", refused.Limit, refused.Found)
		}
		terminal, _ := wire.ClassOf(refused.Code)
		e.Retryable = !terminal
	case wire.ValidAddress(obj) != nil:
		e.Obj = ""
	}
	return e
}

// A Failure is returned by a handler to choose the error that the peer receives. For any other error the peer receives only app_error.
type Failure struct {
	Code string // 1 to 64 characters of a-z, 0-9 and "_"
	Msg  string // human-readable, at most 256 bytes
}

// Error returns a one line description.
func (f *Failure) Error() string {
	if f.Msg == "" {
		return f.Code
	}
	return f.Code + ": " + f.Msg
}

// failure returns the code and message to send to the peer for a handler's error.
func failure(err error) (code, msg string) {
	var f *Failure
	if !errors.As(err, &f) || !wire.ValidCode(f.Code) {
		return wire.AppError, ""
	}
	if len(f.Msg) > wire.MaxMsg {
		return f.Code, ""
	}
	return f.Code, f.Msg
}
