package client

import (
	"errors"
	"fmt"
	"io"
	"strings"
	"time"

	"github.com/assay/assay/impl/stomp/frame"
	"github.com/assay/assay/impl/stomp/session"
)

// ErrClosed is the cause of a client's errors after [Client.Close], [Client.Disconnect] or a DISCONNECT frame has
// closed it.
var ErrClosed = errors.New("the client was closed")

// ErrTimeout matches every [*TimeoutError] in [errors.Is].
var ErrTimeout = errors.New("timeout")

// ErrBacklog is the cause of a [*TimeoutError] if the client could not read on to the answer, because unconsumed events
// fill Limits.Backlog. The connection stays open, and no event is lost.
var ErrBacklog = errors.New("the backlog is full")

// ErrLost matches the error of [Client.Close], [Client.Disconnect] or [Subscription.Unsubscribe] if messages of [AckAuto]
// were neither consumed nor left to the server. The call has had its effect all the same.
var ErrLost = errors.New("messages are lost")

// Code is the stable code of an [*Error] (STOMP-ERROR-010).
type Code string

const (
	// Invalid reports a frame that the protocol does not allow, from either side, or a limit that was exceeded. The
	// connection is closed.
	Invalid Code = "STOMP_INVALID"
	// Argument reports an invalid argument or configuration. Nothing was sent, and the connection is unaffected.
	Argument Code = "STOMP_ARGUMENT"
	// BrokerError reports an ERROR frame, which is in Error.Frame. The connection is closed.
	BrokerError Code = "STOMP_BROKER_ERROR"
	// Handle reports the use of a closed client, a finished transaction, a settled delivery, or a value that belongs to
	// another client. Nothing was sent, and the connection is unaffected.
	Handle Code = "STOMP_HANDLE"
)

// Error is a protocol violation, an ERROR from the server, or a misuse of the API.
type Error struct {
	// Op is what was attempted, such as "send", "receive", "wait" or "connect".
	Op string
	// Code classifies the error.
	Code Code
	// Reason is a keyword for the problem: one from the session, such as "ack-id" (see [session.Reason]), or one from
	// the client, such as "waiters".
	Reason string
	// Detail describes the problem, with the limit and the actual value if there are any. It may be empty.
	Detail string
	// Frame is the ERROR frame of a BrokerError, otherwise nil.
	Frame *frame.Frame
	// Cause is the error of the session, or why the client is closed, or nil.
	Cause error
}

// Error returns a one line description.
func (e *Error) Error() string {
	var b strings.Builder
	fmt.Fprintf(&b, "stomp client: %s: %s: %s", e.Op, e.Code, e.Reason)
	if e.Detail != "" {
		b.WriteString(": " + e.Detail)
	}
	if e.Cause != nil {
		b.WriteString(": " + e.Cause.Error())
	}
	return b.String()
}

// Unwrap returns Cause.
func (e *Error) Unwrap() error { return e.Cause }

// ConnectionError reports that the connection ended or failed: io.EOF for a stream that ended between frames,
// io.ErrUnexpectedEOF for one that ended inside a frame, otherwise the network error (STOMP-ERROR-011).
type ConnectionError struct {
	Op    string // such as "dial", "read" or "write"
	Cause error
}

// Error returns a one line description.
func (e *ConnectionError) Error() string { return "stomp client: " + e.Op + ": " + e.Cause.Error() }

// Unwrap returns Cause.
func (e *ConnectionError) Unwrap() error { return e.Cause }

// TimeoutError reports that a wait timed out. If the wait was for a receipt, the server may still have processed the
// frame, so sending it again is not safe (STOMP-WAIT-013).
type TimeoutError struct {
	Op    string
	After time.Duration
	Cause error // matches [ErrBacklog], or is nil
}

// Error returns a one line description.
func (e *TimeoutError) Error() string {
	text := fmt.Sprintf("stomp client: %s: no answer in %v", e.Op, e.After)
	if e.Cause != nil {
		text += ": " + e.Cause.Error()
	}
	return text
}

// Unwrap returns Cause.
func (e *TimeoutError) Unwrap() error { return e.Cause }

// Is reports whether target is ErrTimeout.
func (e *TimeoutError) Is(target error) bool { return target == ErrTimeout }

// Timeout returns true, following the convention of net.Error.
func (e *TimeoutError) Timeout() bool { return true }

func argument(op, reason, format string, args ...any) *Error {
	return &Error{Op: op, Code: Argument, Reason: reason, Detail: fmt.Sprintf(format, args...)}
}

func misuse(op, reason, format string, args ...any) *Error {
	return &Error{Op: op, Code: Handle, Reason: reason, Detail: fmt.Sprintf(format, args...)}
}

func interrupted(op string, cause error) error { return fmt.Errorf("stomp client: %s: %w", op, cause) }

// invalid is an error of the session that closes the connection.
func invalid(op string, err error) *Error {
	e := &Error{Op: op, Code: Invalid, Reason: "invalid", Cause: err}
	if p := (*session.Error)(nil); errors.As(err, &p) {
		e.Reason = p.Reason.String()
	}
	return e
}

// exceeded is a limit of the client that was exceeded, which closes the connection.
func exceeded(op, reason string, limit, found int) *Error {
	return &Error{Op: op, Code: Invalid, Reason: reason, Detail: fmt.Sprintf("limit %d, found %d", limit, found)}
}

// declined is a refusal of the session that leaves the connection as it was: whose fault it is depends on the reason.
func declined(op string, err error) *Error {
	e := invalid(op, err)
	e.Code = Argument
	if p := (*session.Error)(nil); errors.As(err, &p) {
		switch p.Reason {
		case session.ReasonAckID, session.ReasonStaged, session.ReasonOverlap, session.ReasonTransactionUnknown,
			session.ReasonUnsubscribeID, session.ReasonUnsubscribing, session.ReasonDisconnecting, session.ReasonClosed:
			e.Code = Handle
		}
	}
	return e
}

// brokerError is the typed error of an ERROR frame.
func brokerError(f *frame.Frame) *Error {
	// STOMP-ERROR-009
	e := &Error{Op: "receive", Code: BrokerError, Reason: "ERROR", Frame: f}
	if m, _ := f.Get("message"); m != "" {
		e.Detail = fmt.Sprintf("%.200q", m)
	}
	return e
}

// ended is the end of the stream: inside a frame if truncated is not nil.
func ended(truncated error) error {
	// STOMP-ERROR-011
	if truncated == nil {
		return &ConnectionError{Op: "read", Cause: io.EOF}
	}
	return &ConnectionError{Op: "read", Cause: fmt.Errorf("%w: %w", io.ErrUnexpectedEOF, truncated)}
}
