package engine

import (
	"github.com/assay/assay/impl/substrate/observe"
	"github.com/assay/assay/impl/substrate/store"
)

// An Effect is an action that the engine's caller must perform. It is one of [Transmit], [EndConn], [Deliver], [Arrive], [Settle],
// [Refuse], [Event], [StoreOp] and [Resume]. Effects come in the order in which they were caused.
type Effect interface{ effect() }

// Transmit asks the caller to send Bytes as one message, only on the named connection (SUBSTRATE-ACK-007). If that connection is gone, the
// message is dropped.
type Transmit struct {
	Conn  string
	Bytes []byte
}

// EndConn asks the caller to close a connection with a close code. The engine already treats the connection as closed.
type EndConn struct {
	Conn string
	Code uint16
}

// Deliver hands an op from the peer to the application. The object's next op is delivered after [Engine.Handled] or after the application answers
// (SUBSTRATE-SEQ-003).
type Deliver struct{ Delivery }

// Arrive says that an op was added to the inbox of a queue that the host reads itself (SUBSTRATE-OBJ-008).
type Arrive struct {
	Obj string
	N   uint64
}

// Settle reports the result of a call. It is emitted once per call.
type Settle struct {
	Call Call
	// Kind is the kind of the frame that settled the call: ack for send and close; accept, reject, res, end or err. Empty if none did.
	Kind      string
	Code, Msg string // the error from a reject or err frame, or the reason why no answer will come
	Body      []byte // body of the accept, res or end that answered the call
	Retryable bool   // the error is temporary (SUBSTRATE-FINALITY-007)
	Unknown   bool   // the peer may have committed the op despite the error
	// Err is a store error or an [*Error], and means that the op was never queued and used no seq (SUBSTRATE-OUTBOX-009).
	Err error
}

// OK reports whether the call succeeded.
func (s *Settle) OK() bool { return s.Err == nil && s.Code == "" }

// Refuse reports that the store write for an answer or for Handled failed. Nothing has changed: the delivery must still be answered.
type Refuse struct {
	Delivery Delivery
	Verb     string // accept, reject, res, err, end, or handled
	Err      error
}

// Event is an event of package observe. It has already been sent to the observers.
type Event struct{ observe.Event }

// StoreOp asks the caller to store an op in the sink, and to pass the result and Token to [Engine.Stored] (SUBSTRATE-RELAY-002).
type StoreOp struct {
	Token uint64
	Peer  string // the sender's id; Peer, Class and Row.ID form the sink's idempotency key (SUBSTRATE-RELAY-006)
	Class store.Class
	Row   store.Inbound // N and Incarnation are 0
}

// Resume asks the caller to push an object's stream through [Engine.Feed], starting at seq From (SUBSTRATE-FEED-003).
type Resume struct {
	Obj, ObjKind string
	From         uint64
}

func (Transmit) effect() {}
func (EndConn) effect()  {}
func (Deliver) effect()  {}
func (Arrive) effect()   {}
func (Settle) effect()   {}
func (Refuse) effect()   {}
func (Event) effect()    {}
func (StoreOp) effect()  {}
func (Resume) effect()   {}

// A Delivery is an op of the peer that the application is to handle.
type Delivery struct {
	N            uint64 // commit order, or arrival order for a feed
	Obj, ObjKind string
	Kind         string // open, send, req or close; a feed may also deliver answers
	ID           string
	Seq          uint64
	Cap          []byte // capability token of an open (SUBSTRATE-AUTHZ-010)
	Code, Msg    string // error code and message of an err or reject from a feed
	Body         []byte // nil if absent; empty but not nil for a zero-length body (SUBSTRATE-WIRE-004)
	Redelivered  bool   // the op was committed before this process started (SUBSTRATE-DEDUPE-008)
	Feed         bool   // the op came from a feed
}

// Take returns the effects released since the previous Take. The caller owns them.
func (e *Engine) Take() []Effect {
	out := e.out
	e.out = nil
	return out
}

// emit queues an effect, to be released once the current batch is written.
func (e *Engine) emit(x Effect) { e.pending = append(e.pending, x) }
